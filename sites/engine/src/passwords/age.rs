//! When a password becomes too old for its password policy.

use crate::failure::Failure;
use crate::locale::{Key, Message, text};
use crate::ports::Ports;
use crate::users;
use crate::users::DirectoryMatch;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_rules::scope::Choice;

/// Every time at which some policy could end a password that was set then. It spares the lookup of most users.
pub fn possible_ends(config: &RealmConfig, set: Timestamp) -> impl Iterator<Item = Timestamp> {
    let ages = config.general.passwords.active().filter_map(PasswordPolicy::age);
    let days =
        ages.flat_map(|age| age.most_days.into_iter().chain(age.by_length.iter().map(|step| step.days)));
    days.map(move |days| set.plus(Span::days(days)))
}

/// When the user's present password ends by the enforced policy, and when it would by one in shadow mode.
pub async fn ends(
    ports: &Ports,
    config: &RealmConfig,
    DirectoryMatch { record, directory }: &DirectoryMatch,
) -> Result<Choice<Timestamp>, Failure> {
    let Some(set) = record.password_set.filter(|set| possible_ends(config, *set).next().is_some()) else {
        return Ok(Choice { enforced: None, shadow: None });
    };
    let Choice { enforced, shadow } = super::choice(config, &**directory, record).await?;
    let subject = users::subject(ports, record.user.guid)?;
    let length = ports.consensus.local().password_record(subject).and_then(|record| record.length_of(set));
    let end = |policy: &PasswordPolicy| Some(set.plus(Span::days(policy.age()?.days_for(length)?)));
    Ok(Choice { enforced: enforced.and_then(end), shadow: shadow.and_then(end) })
}

/// When a user's password was set and when it expires.
#[derive(Debug, Clone, Copy)]
pub struct PasswordDates {
    set: Option<Timestamp>,
    expires: Option<Timestamp>,
}

impl PasswordDates {
    /// It expires by the domain's rules or by a password policy, whichever is earlier.
    pub async fn of(ports: &Ports, config: &RealmConfig, matched: &DirectoryMatch) -> Result<Self, Failure> {
        let by_domain = matched.directory.password_expiry(&matched.record.user).await?;
        let by_policy = ends(ports, config, matched).await?.enforced;
        Ok(Self { set: matched.record.password_set, expires: by_domain.into_iter().chain(by_policy).min() })
    }

    /// A label and a value for each. The directory has no dates for a password that must be changed.
    pub fn facts(self) -> Vec<(Key, Message)> {
        let set = self.set.map(|set| (Key("fact-password-set"), text::utc(set).into()));
        let never = self.set.map(|_| Key("password-never-expires").into());
        let expires = self.expires.map(|at| text::utc(at).into()).or(never);
        set.into_iter().chain(expires.map(|expires| (Key("fact-password-expires"), expires))).collect()
    }
}

//! When a password becomes too old for its password policy, and while it is too young to be changed.

use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use crate::users;
use crate::users::DirectoryMatch;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ListedUser, UserRecord};
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::ports::Directory;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_rules::scope::SelectedPolicies;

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
) -> Result<SelectedPolicies<Timestamp>, AppError> {
    let Some(set) = record.password_set.filter(|set| possible_ends(config, *set).next().is_some()) else {
        return Ok(SelectedPolicies { enforced: None, shadow: None });
    };
    let choice = super::choice(config, &**directory, record).await?;
    Ok(ends_under(ports, choice, users::subject(ports, &record.user)?, set))
}

/// When a password ends for a user who is in these groups and OUs, by the domain or by a policy, whichever is earlier.
pub fn end_of_listed(
    ports: &Ports,
    config: &RealmConfig,
    listed: &ListedUser,
    subject: KeyedHash,
    belongs_to: &[DistinguishedName],
) -> Option<Timestamp> {
    let choice = config.password_policies_of(listed.user.connection, belongs_to);
    let by_policy = listed.password_set.and_then(|set| ends_under(ports, choice, subject, set).enforced);
    listed.password_expires.into_iter().chain(by_policy).min()
}

/// Tells a user when the domain allows the next change, if that is not yet. Only a refusal of the domain shows it.
pub async fn too_young(ports: &Ports, directory: &dyn Directory, record: &UserRecord) -> Option<Message> {
    let set = record.password_set.filter(|_| !record.status.must_change_password)?;
    let from = set.plus(directory.password_ages(&record.user).await.ok()?.least?);
    // Pages show minutes.
    (ports.now() < from)
        .then(|| MessageKey("password-too-young-until").with("at", from.plus(Span::seconds(59))))
}

fn ends_under(
    ports: &Ports,
    SelectedPolicies { enforced, shadow }: SelectedPolicies<&PasswordPolicy>,
    subject: KeyedHash,
    set: Timestamp,
) -> SelectedPolicies<Timestamp> {
    let length = ports.consensus.local().password_record(subject).and_then(|record| record.length_of(set));
    let end = |policy: &PasswordPolicy| Some(set.plus(Span::days(policy.age()?.days_for(length)?)));
    SelectedPolicies { enforced: enforced.and_then(end), shadow: shadow.and_then(end) }
}

/// When the enforced policy ends the user's password. It ends none that its user may not change.
pub async fn enforced_end(
    ports: &Ports,
    config: &RealmConfig,
    matched: &DirectoryMatch,
) -> Result<Option<Timestamp>, AppError> {
    let Some(end) = ends(ports, config, matched).await?.enforced else { return Ok(None) };
    Ok(matched.directory.may_change_password(&matched.record.user).await?.then_some(end))
}

/// When a user's password was set and when it expires.
#[derive(Debug, Clone, Copy)]
pub struct PasswordDates {
    set: Option<Timestamp>,
    expires: Option<Timestamp>,
}

impl PasswordDates {
    /// It expires by the domain's rules or by a password policy, whichever is earlier.
    pub async fn of(ports: &Ports, config: &RealmConfig, matched: &DirectoryMatch) -> Result<Self, AppError> {
        let by_domain = matched.directory.password_expiry(&matched.record.user).await?;
        let by_policy = enforced_end(ports, config, matched).await?;
        Ok(Self { set: matched.record.password_set, expires: by_domain.into_iter().chain(by_policy).min() })
    }

    /// A label and a value for each. The directory has no dates for a password that must be changed.
    pub fn facts(self) -> Vec<(MessageKey, Message)> {
        let set = self.set.map(|set| (MessageKey("fact-password-set"), set.into()));
        let never = self.set.map(|_| MessageKey("password-never-expires").into());
        let expires = self.expires.map(Message::from).or(never);
        set.into_iter().chain(expires.map(|expires| (MessageKey("fact-password-expires"), expires))).collect()
    }
}

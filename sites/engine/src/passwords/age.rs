//! When a password becomes too old for its password policy, and while it is too young to be changed.

use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing};
use crate::users;
use crate::users::DirectoryMatch;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::Directory;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_rules::scope::SelectedPolicies;

/// Every time at which some policy could end a password that was set then. It spares the lookup of most users.
pub fn possible_expiries(config: &RealmConfig, set_at: Timestamp) -> impl Iterator<Item = Timestamp> {
    let ages = config.general.passwords.active_policies().filter_map(PasswordPolicy::age_rule);
    let days =
        ages.flat_map(|age| age.max_days.into_iter().chain(age.by_length.iter().map(|step| step.days)));
    days.map(move |days| set_at.plus(Span::days(days)))
}

/// When the user's present password ends by the enforced policy, and when it would by one in shadow mode.
pub async fn policy_expiries(
    ports: &Ports,
    config: &RealmConfig,
    DirectoryMatch { record, directory }: &DirectoryMatch,
) -> Result<SelectedPolicies<Timestamp>, AppError> {
    let Some(set_at) =
        record.password_set.filter(|set_at| possible_expiries(config, *set_at).next().is_some())
    else {
        return Ok(SelectedPolicies { enforced: None, shadow: None });
    };
    let memberships = super::read_memberships(ports, config, &**directory, record).await?;
    let selected = config.password_policies_of(record.user.connection, &memberships.restricting());
    Ok(expiries_under(ports, selected, users::subject(ports, &record.user)?, set_at))
}

/// When a password ends for a user who is in these groups and OUs, by the domain or by a policy, whichever is earlier.
pub(crate) fn listed_user_expiry(
    ports: &Ports,
    config: &RealmConfig,
    listing: &Listing,
    listed: &ListedAccount,
    subject: KeyedHash,
    memberships: &ScopeMemberships,
) -> Option<Timestamp> {
    let selected = config.password_policies_of(listing.connection.id, &memberships.restricting());
    let by_policy =
        listed.password_set.and_then(|set_at| expiries_under(ports, selected, subject, set_at).enforced);
    listed.password_expires.into_iter().chain(by_policy).min()
}

/// Tells a user when the domain and the policy allow the next change, if that is not yet.
pub async fn min_age_refusal(
    ports: &Ports,
    directory: &dyn Directory,
    record: &UserRecord,
    policy: &PasswordPolicy,
) -> Option<Message> {
    let set_at = record.password_set.filter(|_| !record.status.must_change_password)?;
    let of_directory = directory.password_ages(&record.user).await.ok().and_then(|ages| ages.min_age);
    let of_policy = policy.age_rule().and_then(|rule| rule.min_days).map(Span::days);
    let allowed_from = set_at.plus(of_directory.max(of_policy)?);
    // Pages show minutes.
    (ports.now() < allowed_from)
        .then(|| MessageKey("password-too-young-until").with("at", allowed_from.plus(Span::seconds(59))))
}

fn expiries_under(
    ports: &Ports,
    SelectedPolicies { enforced, shadow }: SelectedPolicies<&PasswordPolicy>,
    subject: KeyedHash,
    set_at: Timestamp,
) -> SelectedPolicies<Timestamp> {
    let length = ports
        .consensus
        .local_state()
        .password_record(subject)
        .and_then(|record| record.known_min_length(set_at));
    let expiry =
        |policy: &PasswordPolicy| Some(set_at.plus(Span::days(policy.age_rule()?.max_days_for(length)?)));
    SelectedPolicies { enforced: enforced.and_then(expiry), shadow: shadow.and_then(expiry) }
}

/// When the enforced policy ends the user's password. It ends none that its user may not change.
pub async fn enforced_expiry(
    ports: &Ports,
    config: &RealmConfig,
    matched: &DirectoryMatch,
) -> Result<Option<Timestamp>, AppError> {
    let Some(expiry) = policy_expiries(ports, config, matched).await?.enforced else { return Ok(None) };
    Ok(matched.directory.may_change_password(&matched.record.user).await?.then_some(expiry))
}

/// When a user's password was set and when it expires.
#[derive(Debug, Clone, Copy)]
pub struct PasswordDates {
    set_at: Option<Timestamp>,
    expires_at: Option<Timestamp>,
    has_expired: bool,
}

impl PasswordDates {
    /// It expires by the domain's rules or by a password policy, whichever is earlier.
    pub async fn load(
        ports: &Ports,
        config: &RealmConfig,
        matched: &DirectoryMatch,
        may_enforce_change: bool,
    ) -> Result<Self, AppError> {
        let by_domain = matched.directory.password_expiry(&matched.record.user).await?;
        let by_policy =
            if may_enforce_change { enforced_expiry(ports, config, matched).await? } else { None };
        let expires_at = by_domain.into_iter().chain(by_policy).min();
        Ok(Self {
            set_at: matched.record.password_set,
            expires_at,
            has_expired: expires_at.is_some_and(|end| end <= ports.now()),
        })
    }

    /// A label and a value for each. The directory has no dates for a password that must be changed.
    pub fn to_rows(self) -> Vec<(MessageKey, Message)> {
        let set_at = self.set_at.map(|set_at| (MessageKey("fact-password-set"), set_at.into()));
        let never = self.set_at.map(|_| MessageKey("password-never-expires").into());
        let expires = self.expires_at.map(Message::from).or(never);
        let label = if self.has_expired {
            MessageKey("fact-password-expired")
        } else {
            MessageKey("fact-password-expires")
        };
        set_at.into_iter().chain(expires.map(|expires| (label, expires))).collect()
    }
}

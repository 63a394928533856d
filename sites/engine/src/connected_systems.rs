//! Finds a user's account in each connected system, and sets its password.
//!
//! Invariants: an account is found only if one value belongs to one user here and one account there; what cannot be read counts
//! against the account; a password goes to no disabled account, no staff and no member of an excluded group.

mod ldap;
pub mod results;
mod scim;
mod scim_response;
mod unused_accounts;

pub(crate) use self::scim::support_warning;
#[cfg(any(feature = "testing", fuzzing))]
pub use self::scim_response::fuzz_scim_response;

use self::ldap::LdapAccount;
use self::scim::ScimAccount;
use crate::app::App;
use crate::ports::Ports;
use futures::future::{join_all, try_join_all};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::{ConnectedSystem, IdentifyingAttribute, SystemTarget};
use passquorum_domain::directory::{DirectoryKind, DomainPasswordRules, LoginName, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{Directory, DirectoryError, RetrySafety, UserLookup};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_rules::context::AttributeName;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;

/// The user waits for this before the page for a new password appears.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(4);
const SET_TIMEOUT: Duration = Duration::from_secs(8);

/// Why a system does not get the password, or may not have got it. The cause is for administrators.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{cause}")]
pub(crate) struct SystemError {
    pub(crate) code: ErrorCode,
    cause: String,
}

impl SystemError {
    fn new(code: ErrorCode, cause: impl ToString) -> Self {
        Self { code, cause: cause.to_string() }
    }

    fn forbidden(cause: impl ToString) -> Self {
        Self::new(ErrorCode::Forbidden, cause)
    }

    fn no_account(attribute: &str, value: &str) -> Self {
        Self::new(ErrorCode::NotFound, format!("no account has the {attribute} {value:?}"))
    }

    fn ambiguous(attribute: &str, value: &str) -> Self {
        Self::forbidden(format!("more than one account has the {attribute} {value:?}"))
    }
}

/// For a call that only reads.
impl From<DirectoryError> for SystemError {
    fn from(error: DirectoryError) -> Self {
        let is_refused =
            error.retry == RetrySafety::Pointless && error.reason.code() != ErrorCode::DirectoryUnreachable;
        Self::new(
            if is_refused { ErrorCode::DirectoryRefused } else { ErrorCode::DirectoryUnreachable },
            error,
        )
    }
}

/// A connected system, and the user's account there.
#[derive(Clone)]
pub struct SystemAccount {
    pub(crate) system: ConnectedSystem,
    account: Result<TargetAccount, SystemError>,
}

#[derive(Clone)]
enum TargetAccount {
    Ldap(Box<LdapAccount>),
    Scim(ScimAccount),
}

impl SystemAccount {
    /// Whether the system is going to get the password.
    pub(crate) fn is_found(&self) -> bool {
        self.account.is_ok()
    }

    /// SCIM has no standard for them.
    pub(crate) fn rules(&self) -> Option<&DomainPasswordRules> {
        match &self.account {
            Ok(TargetAccount::Ldap(ldap)) => Some(&ldap.owner.rules),
            Ok(TargetAccount::Scim(_)) | Err(_) => None,
        }
    }

    /// The account, if the realm serves the users of its directory too.
    pub(crate) fn served_record(&self) -> Option<UserRecord> {
        let Ok(TargetAccount::Ldap(ldap)) = &self.account else { return None };
        Some(UserRecord { user: ldap.served_as.clone()?, ..ldap.owner.record.clone() })
    }

    /// The account's name there, or why there is none.
    pub(crate) fn describe(&self) -> String {
        match &self.account {
            Ok(TargetAccount::Ldap(ldap)) => ldap.owner.record.dn.to_string(),
            Ok(TargetAccount::Scim(scim)) => scim.name.clone(),
            Err(error) => error.to_string(),
        }
    }

    /// Sets the password that the user's own directory has taken. `may_be_set` says that an earlier try got no answer.
    pub(crate) async fn set_password(
        self,
        ports: &Ports,
        user: &UserRef,
        password: &Password,
        may_be_set: bool,
    ) -> Result<(), SystemError> {
        let account = self.account?;
        with_lookup_timeout(reject_writable_attribute(ports, &self.system, user, Some(password))).await?;
        let set = async {
            match account {
                TargetAccount::Ldap(ldap) => ldap.set_password(password, may_be_set).await,
                TargetAccount::Scim(scim) => scim.set_password(password).await,
            }
        };
        let on_timeout = |_| Err(SystemError::new(ErrorCode::UnknownOutcome, "it did not answer in time"));
        timeout(SET_TIMEOUT, set).await.unwrap_or_else(on_timeout)
    }
}

/// Looks the user up in all systems of their policy at the same time.
pub(crate) async fn find_accounts(
    ports: &Ports,
    config: &RealmConfig,
    policy: &ManagementPolicy,
    user: &UserRef,
) -> Vec<SystemAccount> {
    let systems: Vec<_> = config.connected_systems_of(policy, user.connection).collect();
    join_all(systems.into_iter().map(|system| find_account(ports, config, system, user))).await
}

/// Adds the rules of the systems to those of the user's own directory.
pub(crate) fn merge_rules(
    mut merged: DomainPasswordRules,
    accounts: &[SystemAccount],
) -> DomainPasswordRules {
    accounts.iter().filter_map(SystemAccount::rules).for_each(|rules| merged.tighten(rules));
    merged
}

/// Tries a system without changing anything. With a user, it says which account would get their password. Either result is a sentence
/// for an administrator.
pub async fn check(
    app: &App,
    config: &RealmConfig,
    system: &ConnectedSystem,
    user: Option<&UserRecord>,
) -> Result<String, String> {
    let ports = &app.ports;
    let warning =
        probe(ports, system).await.map_err(|error| format!("{} cannot be used: {error}.", system.label))?;
    let warning = warning.map(|warning| format!(" {} {warning}", system.label)).unwrap_or_default();
    let Some(user) = user else {
        return Ok(format!("{} answers, and has every excluded group.{warning}", system.label));
    };
    let mut found = find_account(ports, config, system, &user.user).await;
    if found.is_found() {
        found.account = with_lookup_timeout(reject_writable_attribute(ports, system, &user.user, None))
            .await
            .and(found.account);
    }
    if found.is_found() {
        Ok(format!("The password of {} would go to {}.{warning}", user.account, found.describe()))
    } else {
        Err(format!("The password of {} would not be set: {}.", user.account, found.describe()))
    }
}

/// Whether a system answers, and has every excluded group. Returns what could not be checked.
pub(crate) async fn probe(
    ports: &Ports,
    system: &ConnectedSystem,
) -> Result<Option<&'static str>, SystemError> {
    match &system.target {
        SystemTarget::Ldap(target) => with_lookup_timeout(ldap::check(ports, target)).await.map(|()| None),
        SystemTarget::Scim(target) => with_lookup_timeout(scim::check(ports, target)).await,
    }
}

pub(crate) async fn find_account(
    ports: &Ports,
    config: &RealmConfig,
    system: &ConnectedSystem,
    user: &UserRef,
) -> SystemAccount {
    let find = async {
        let value = read_unique_value(ports, config, system, user).await?;
        Ok(match &system.target {
            SystemTarget::Ldap(target) => {
                TargetAccount::Ldap(Box::new(ldap::find_account(ports, config, target, user, &value).await?))
            }
            SystemTarget::Scim(target) => {
                TargetAccount::Scim(scim::find_account(ports, target, &value).await?)
            }
        })
    };
    SystemAccount { system: system.clone(), account: with_lookup_timeout(find).await }
}

async fn reject_writable_attribute(
    ports: &Ports,
    system: &ConnectedSystem,
    user: &UserRef,
    password: Option<&Password>,
) -> Result<(), SystemError> {
    let directory = ports.directories.open(user.connection).await?;
    if directory.may_write_own_attribute(user, password, system.user_attribute.ldap_name()).await? {
        let name = attribute_name(ports, user.connection, system.user_attribute);
        return Err(SystemError::forbidden(format!(
            "the user may write their own {name}, so it proves nothing; remove that right, or match by another attribute"
        )));
    }
    Ok(())
}

async fn with_lookup_timeout<T>(
    lookup: impl Future<Output = Result<T, SystemError>>,
) -> Result<T, SystemError> {
    let on_timeout = |_| Err(SystemError::new(ErrorCode::ServiceFailed, "it did not answer in time"));
    timeout(LOOKUP_TIMEOUT, lookup).await.unwrap_or_else(on_timeout)
}

/// The user's value, if no other user whose password the system gets has it too. Two domains may have the same account name.
async fn read_unique_value(
    ports: &Ports,
    config: &RealmConfig,
    system: &ConnectedSystem,
    user: &UserRef,
) -> Result<String, SystemError> {
    let attribute = system.user_attribute;
    let directory = ports.directories.open(user.connection).await?;
    let name = attribute_name(ports, user.connection, attribute);
    let value = match <[String; 1]>::try_from(read_values(&*directory, user, attribute).await?) {
        Ok([value]) => value,
        Err(entries) if entries.is_empty() => {
            return Err(SystemError::new(ErrorCode::NotFound, format!("the user has no {name}")));
        }
        Err(_) => return Err(SystemError::forbidden(format!("the user has more than one {name}"))),
    };
    let policies = config.policies.iter().filter(|policy| policy.connected_systems.contains(&system.name));
    let scopes = policies.flat_map(|policy| &policy.scope).map(|scope| scope.connection);
    let sources: BTreeSet<_> =
        scopes.chain([user.connection]).filter(|id| system.connection() != Some(*id)).collect();
    let login = &login_by_value(attribute, &value);
    let lookups =
        sources.into_iter().map(|id| async move { ports.directories.open(id).await?.find_user(login).await });
    let is_other = |found: &UserLookup| match found {
        UserLookup::NotFound => false,
        UserLookup::One(record) => config.user_id(&record.user) != config.user_id(user),
        UserLookup::Ambiguous => true,
    };
    if try_join_all(lookups).await?.iter().any(is_other) {
        return Err(SystemError::forbidden(format!("another user has the {name} {value:?} too")));
    }
    Ok(value)
}

/// The attribute as the administrators of this directory know it.
fn attribute_name(ports: &Ports, connection: ConnectionId, attribute: IdentifyingAttribute) -> &'static str {
    let kind = ports.local_config().and_then(|config| Some(config.connection(connection)?.kind()));
    match (kind, attribute) {
        (Some(DirectoryKind::Openldap | DirectoryKind::Ds389), IdentifyingAttribute::AccountName) => "uid",
        _ => attribute.ldap_name(),
    }
}

fn login_by_value(attribute: IdentifyingAttribute, value: &str) -> LoginName {
    LoginName::Value { domain: None, attribute: attribute.ldap_name().to_owned(), value: value.to_owned() }
}

async fn read_values(
    directory: &dyn Directory,
    user: &UserRef,
    attribute: IdentifyingAttribute,
) -> Result<Vec<String>, DirectoryError> {
    let attributes = AttributeName::try_from(attribute.ldap_name().to_owned()).into_iter().collect();
    let entries = directory.read_attribute_values(user, &attributes).await?.into_values().flatten();
    Ok(entries.filter(|value| !value.trim().is_empty()).collect())
}

/// A server's own matching may be looser, or it may ignore a filter.
fn eq_ignore_case(first: &str, other: &str) -> bool {
    first.to_lowercase() == other.to_lowercase()
}

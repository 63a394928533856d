//! A connected system that is a directory of any kind.

use super::{SystemError, attribute_name, eq_ignore_case, login_by_value, read_values};
use crate::ports::Ports;
use crate::users::standing::{self, UserStanding};
use crate::users::{self, DirectoryMatch, DirectoryMatches, objects};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::LdapTarget;
use passquorum_domain::directory::{DistinguishedName, UserRecord, UserRef};
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::ports::{
    Directory, DirectoryError, PasswordCheck, PasswordOwner, ResetOptions, RetrySafety, UserLookup,
};
use passquorum_domain::types::error_code::ErrorCode;
use std::sync::Arc;

#[derive(Clone)]
pub(super) struct LdapAccount {
    pub(super) directory: Arc<dyn Directory>,
    pub(super) owner: PasswordOwner,
    /// The same account through a connection whose users the realm serves.
    pub(super) served_as: Option<UserRef>,
}

pub(super) async fn check(ports: &Ports, target: &LdapTarget) -> Result<(), SystemError> {
    let directory = ports.directories.open(target.connection).await?;
    directory.check_connection().await?;
    let known = ports.consensus.local_state().known_objects(target.connection);
    reject_missing_groups(&objects::find_missing(&known, &*directory, &target.excluded_groups).await?)
}

fn reject_missing_groups(groups: &[DistinguishedName]) -> Result<(), SystemError> {
    let missing = |group| {
        SystemError::new(ErrorCode::DirectoryRefused, format!("the excluded group {group} does not exist"))
    };
    groups.first().map(missing).map_or(Ok(()), Err)
}

pub(super) async fn find_account(
    ports: &Ports,
    config: &RealmConfig,
    target: &LdapTarget,
    user: &UserRef,
    value: &str,
) -> Result<LdapAccount, SystemError> {
    let directory = ports.directories.open(target.connection).await?;
    let attribute = target.attribute;
    let name = attribute_name(ports, target.connection, attribute);
    let record = match directory.find_user(&login_by_value(attribute, value)).await? {
        UserLookup::One(record) => record,
        UserLookup::NotFound => return Err(SystemError::no_account(name, value)),
        UserLookup::Ambiguous => return Err(SystemError::ambiguous(name, value)),
    };
    let state = ports.consensus.local_state();
    let (stored, owner, membership, AccountViews { standings, served_as }) = tokio::try_join!(
        read_values(&*directory, &record.user, attribute),
        directory.password_owner(&record.user),
        objects::read_memberships(&state, &*directory, &record, &target.excluded_groups, &[]),
        read_views(ports, config, &record, &directory),
    )?;
    if !stored.iter().any(|stored| eq_ignore_case(stored, value)) {
        return Err(SystemError::no_account(name, value));
    }
    reject_missing_groups(&membership.not_found)?;
    let allows_password = allows_password(ports, config, &owner.record, served_as.as_ref()).await?;
    let exclusions = [
        (config.user_id(&record.user) == config.user_id(user), "is the user's own account"),
        (owner.record.status.disabled, "is disabled"),
        (owner.record.status.is_hidden, "may be disabled: the service account cannot read that"),
        (!membership.restricting().is_empty(), "is in an excluded group"),
        (standings.iter().any(|standing| standing.is_protected()), "is a protected account"),
        (
            standings.iter().any(|standing| standing.is_staff()),
            "is in a group with a role on the Admin or Helpdesk site",
        ),
        (standings.iter().any(|standing| standing.is_access_account()), "is an access account"),
        (
            standings.iter().any(|standing| standing.is_unknown()),
            "may be in a group of administrators that is missing",
        ),
        (!owner.may_change, "may not change its password"),
        (!allows_password, "requires a smart card"),
    ];
    match exclusions.into_iter().find(|(applies, _)| *applies) {
        Some((_, reason)) => Err(SystemError::forbidden(format!("{} {reason}", record.dn))),
        None => Ok(LdapAccount { directory, owner, served_as }),
    }
}

/// Goes by the policy that serves this account, not by that of the user whose password it would get.
async fn allows_password(
    ports: &Ports,
    config: &RealmConfig,
    account: &UserRecord,
    served_as: Option<&UserRef>,
) -> Result<bool, DirectoryError> {
    if Safeguards::default().allows_password(account.status) {
        return Ok(true);
    }
    let Some(user) = served_as else { return Ok(false) };
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
    let serving = users::find_serving_policy(config, &matches).await?;
    Ok(serving.is_some_and(|(policy, _)| policy.safeguards.allow_smart_card_passwords))
}

/// An account as all connections show it.
struct AccountViews {
    standings: Vec<UserStanding>,
    served_as: Option<UserRef>,
}

/// A connection for passwords only gives no role, but another connection to the same directory may.
async fn read_views(
    ports: &Ports,
    config: &RealmConfig,
    account: &UserRecord,
    directory: &Arc<dyn Directory>,
) -> Result<AccountViews, DirectoryError> {
    let direct_match = DirectoryMatch { record: Box::new(account.clone()), directory: Arc::clone(directory) };
    let mut views = Vec::from_iter(DirectoryMatches::new(ports, std::iter::once(direct_match)));
    for connection in config.user_connections() {
        if connection.id != account.user.connection && users::is_in_search_base(ports, account, connection) {
            let user = UserRef { connection: connection.id, ..account.user.clone() };
            views.extend(users::find_by_ref(ports, config, &user).await?);
        }
    }
    let mut standings = Vec::new();
    for matches in &views {
        standings.push(standing::assess(config, matches).await?.standing);
    }
    let served_as = views.iter().map(DirectoryMatches::user).find(|user| {
        config.connection(user.connection).is_some_and(|connection| config.may_serve_users_of(connection))
    });
    Ok(AccountViews { standings, served_as: served_as.cloned() })
}

impl LdapAccount {
    pub(super) async fn set_password(
        &self,
        password: &Password,
        may_be_set: bool,
    ) -> Result<(), SystemError> {
        let record = &self.owner.record;
        let options = ResetOptions { unlock: true, must_change: false };
        let Err(error) = self.directory.reset_password(&record.user, password, options).await else {
            return Ok(());
        };
        if error.retry == RetrySafety::Unknown {
            return Err(SystemError::new(ErrorCode::UnknownOutcome, error));
        }
        if !error.reason.is_password_rejected() {
            return Err(error.into());
        }
        // The history refuses a password that an unanswered try has set.
        if may_be_set && self.directory.check_password(record, password).await == Ok(PasswordCheck::Right) {
            return Ok(());
        }
        Err(SystemError::new(ErrorCode::PasswordPolicy, error))
    }
}

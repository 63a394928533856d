//! A connected system that is a directory of any kind.

use super::{SystemError, by_value, is_same, values};
use crate::ports::Ports;
use crate::users::standing::{self, UserStanding};
use crate::users::{self, DirectoryMatch, DirectoryMatches};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::LdapTarget;
use passquorum_domain::directory::{DistinguishedName, UserRecord, UserRef};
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
    directory.check().await?;
    none_missing(&directory.missing(&target.excluded_groups).await?)
}

fn none_missing(groups: &[DistinguishedName]) -> Result<(), SystemError> {
    let missing = |group| {
        SystemError::new(ErrorCode::DirectoryRefused, format!("the excluded group {group} does not exist"))
    };
    groups.first().map(missing).map_or(Ok(()), Err)
}

pub(super) async fn find(
    ports: &Ports,
    config: &RealmConfig,
    target: &LdapTarget,
    user: &UserRef,
    value: &str,
) -> Result<LdapAccount, SystemError> {
    let directory = ports.directories.open(target.connection).await?;
    let attribute = target.attribute;
    let record = match directory.find(&by_value(attribute, value)).await? {
        UserLookup::One(record) => record,
        UserLookup::NotFound => return Err(SystemError::no_account(attribute.ldap_name(), value)),
        UserLookup::Ambiguous => return Err(SystemError::ambiguous(attribute.ldap_name(), value)),
    };
    let (held, owner, belonging, AccountViews { standings, served_as }) = tokio::try_join!(
        values(&*directory, &record.user, attribute),
        directory.password_owner(&record.user),
        directory.belonging(&record, &target.excluded_groups, &[]),
        read_views(ports, config, &record, &directory),
    )?;
    if !held.iter().any(|held| is_same(held, value)) {
        return Err(SystemError::no_account(attribute.ldap_name(), value));
    }
    none_missing(&belonging.gone)?;
    let obstacles = [
        (config.user_id(&record.user) == config.user_id(user), "is the user's own account"),
        (owner.record.status.disabled, "is disabled"),
        (!belonging.to.is_empty(), "is in an excluded group"),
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
    ];
    match obstacles.into_iter().find(|(holds, _)| *holds) {
        Some((_, why)) => Err(SystemError::forbidden(format!("{} {why}", record.dn))),
        None => Ok(LdapAccount { directory, owner, served_as }),
    }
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
    let own = DirectoryMatch { record: Box::new(account.clone()), directory: Arc::clone(directory) };
    let mut views = Vec::from_iter(DirectoryMatches::new(ports, std::iter::once(own)));
    for connection in config.user_connections() {
        if connection.id != account.user.connection
            && connection.ldaps().is_none_or(|ldaps| account.dn.is_within(&ldaps.base))
        {
            let user = UserRef { connection: connection.id, ..account.user.clone() };
            views.extend(users::matches_of(ports, config, &user).await?);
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
    pub(super) async fn set(&self, new: &Password, may_have_it: bool) -> Result<(), SystemError> {
        let record = &self.owner.record;
        let options = ResetOptions { unlock: true, must_change: false };
        let Err(error) = self.directory.reset_password(&record.user, new, options).await else {
            return Ok(());
        };
        if error.retry == RetrySafety::Unknown {
            return Err(SystemError::new(ErrorCode::UnknownOutcome, error));
        }
        if !error.reason.refuses_password() {
            return Err(error.into());
        }
        // The history refuses a password that an unanswered try has set.
        if may_have_it && self.directory.check_password(record, new).await == Ok(PasswordCheck::Right) {
            return Ok(());
        }
        Err(SystemError::new(ErrorCode::PasswordPolicy, error))
    }
}

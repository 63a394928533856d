//! Reads an account again, to decide whether its user has left.

use crate::ports::Ports;
use crate::users::{self, objects};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, RetrySafety};

/// Why an account is due to be cleared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LeaverCause {
    /// It has been disabled or missing for `leaver_days`.
    Period,
    /// It is in a group or OU of leavers.
    Membership,
}

#[derive(PartialEq, Eq)]
pub(super) enum LeaverVerdict {
    Left,
    /// The cause no longer holds, or the account is in a group or OU to keep.
    Spared,
    /// The account is active in a policy's scope. A mistake in a group of leavers must not cost such a user their methods.
    Served,
}

/// The user has left only if each of the account's entries says so. A missing account has none.
pub(super) async fn check_leaver(
    ports: &Ports,
    config: &RealmConfig,
    cause: LeaverCause,
    entries: &[UserRef],
) -> Result<LeaverVerdict, DirectoryError> {
    for user in entries {
        let verdict = users::share_reads(Box::pin(check_entry(ports, config, cause, user))).await?;
        if verdict != LeaverVerdict::Left {
            return Ok(verdict);
        }
    }
    Ok(LeaverVerdict::Left)
}

async fn check_entry(
    ports: &Ports,
    config: &RealmConfig,
    cause: LeaverCause,
    user: &UserRef,
) -> Result<LeaverVerdict, DirectoryError> {
    let directory = ports.directories.open(user.connection).await?;
    let record = directory.read_user(user).await?;
    let scope = config.general.leaver_scope(user.connection);
    let holds = match (cause, scope) {
        (LeaverCause::Period, _) => record.status.disabled,
        (LeaverCause::Membership, Some(scope)) => is_member(ports, &*directory, &record, scope).await?,
        (LeaverCause::Membership, None) => false,
    };
    if !holds {
        return Ok(LeaverVerdict::Spared);
    }
    if let Some(scope) = scope
        && is_exempt(ports, &*directory, &record, scope).await?
    {
        return Ok(LeaverVerdict::Spared);
    }
    Ok(if is_served(ports, config, &record).await? { LeaverVerdict::Served } else { LeaverVerdict::Left })
}

async fn is_member(
    ports: &Ports,
    directory: &dyn Directory,
    record: &UserRecord,
    scope: &UserScope,
) -> Result<bool, DirectoryError> {
    let state = ports.consensus.local_state();
    let (groups, ous) = (&scope.allowed_groups, &scope.allowed_ous);
    Ok(!objects::read_memberships(&state, directory, record, groups, ous).await?.member_of.is_empty())
}

/// Whether an exception of the scope applies to a user. Fails if an excepted group or OU is missing and its members are unknown.
async fn is_exempt(
    ports: &Ports,
    directory: &dyn Directory,
    record: &UserRecord,
    scope: &UserScope,
) -> Result<bool, DirectoryError> {
    if scope.denied_groups.is_empty() && scope.denied_ous.is_empty() {
        return Ok(false);
    }
    let state = ports.consensus.local_state();
    let membership =
        objects::read_memberships(&state, directory, record, &scope.denied_groups, &scope.denied_ous).await?;
    match membership.not_found.first().filter(|_| membership.restricting().is_empty()) {
        Some(missing) => {
            tracing::error!(gone = %missing, "a scope excludes a group or OU that does not exist; correct the scope");
            let reason = DirectoryErrorKind::NotFound;
            let retry = RetrySafety::Pointless;
            Err(DirectoryError {
                dc: record.user.dc.clone(),
                operation: "read scope",
                reason,
                ad_code: None,
                retry,
            })
        }
        None => Ok(!membership.restricting().is_empty()),
    }
}

async fn is_served(ports: &Ports, config: &RealmConfig, record: &UserRecord) -> Result<bool, DirectoryError> {
    if record.status.is_closed() {
        return Ok(false);
    }
    match users::find_by_ref(ports, config, &record.user).await? {
        Some(matches) => Ok(users::find_likely_policy(config, &matches).await?.is_some()),
        None => Ok(false),
    }
}

//! Makes users change passwords that are older than their password policy allows. The domain then demands a new one at
//! the next logon, wherever that is. Accounts whose password never expires, those that may not change it, and the
//! realm's access accounts, are left alone.

use crate::error::AppError;
use crate::passwords::age;
use crate::ports::Ports;
use crate::run::{TicketedChange, carry_out};
use crate::users;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ListedUser, UserRef};
use passquorum_domain::ports::{UserFilter, fresh_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::daily_task::TaskCount;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, TicketId};
use std::sync::Arc;

/// Handles one domain, as long as this node leads and the configuration stays. The next run does the rest.
pub(super) async fn expire(
    ports: &Ports,
    connection: ConnectionId,
    leads: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let may_be_old = |user: &ListedUser| {
        user.password_set.is_some_and(|set| age::possible_ends(&config, set).any(|end| end <= ports.now()))
    };
    let mut pages = ports
        .directories
        .open(connection)
        .await?
        .list(&UserFilter { expiry: true, ..UserFilter::default() })
        .await?;
    let mut candidates = Vec::new();
    while let Some(page) = pages.next().await? {
        candidates.extend(page.into_iter().filter(may_be_old).map(|listed| listed.user));
    }
    let mut counted = TaskCount::default();
    let mut in_shadow = 0_u64;
    let mut left_out = 0_u64;
    for user in candidates {
        if !leads() || ports.local_config().is_none_or(|now| now.revision != config.revision) {
            return Err(AppError::new(ErrorCode::ConditionFailed));
        }
        match expire_one(ports, &config, &user).await {
            Ok(PasswordAgeOutcome::Allowed) => {}
            Ok(PasswordAgeOutcome::TooOldInShadow) => in_shadow += 1,
            Ok(PasswordAgeOutcome::CannotChange) => left_out += 1,
            Ok(PasswordAgeOutcome::Expired) => counted.people += 1,
            Err(failure) if failure.code == ErrorCode::DirectoryUnreachable => return Err(failure),
            Err(failure) => {
                tracing::warn!(user = %user.guid, %failure, "cannot make a user change a password that is too old");
                counted.failed += 1;
            }
        }
    }
    if in_shadow > 0 {
        tracing::info!(
            users = in_shadow,
            "password policies in shadow mode would make users change their passwords"
        );
    }
    if left_out > 0 {
        tracing::warn!(
            users = left_out,
            "left out accounts whose password is too old, since they have User cannot change password"
        );
    }
    Ok(counted)
}

enum PasswordAgeOutcome {
    Allowed,
    TooOldInShadow,
    CannotChange,
    Expired,
}

async fn expire_one(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
) -> Result<PasswordAgeOutcome, AppError> {
    let Some(matches) = users::matches_of(ports, config, user).await? else {
        return Ok(PasswordAgeOutcome::Allowed);
    };
    let matched = &matches.first;
    let status = matches.first.record.status;
    if status.disabled || status.must_change_password || matches.is_access_account(config) {
        return Ok(PasswordAgeOutcome::Allowed);
    }
    let ends = age::ends(ports, config, matched).await?;
    let is_over = |end| end <= ports.now();
    if !ends.enforced.is_some_and(is_over) {
        return Ok(if ends.shadow.is_some_and(is_over) {
            PasswordAgeOutcome::TooOldInShadow
        } else {
            PasswordAgeOutcome::Allowed
        });
    }
    if !matched.directory.may_change_password(&matched.record.user).await? {
        return Ok(PasswordAgeOutcome::CannotChange);
    }
    let change = TicketedChange {
        actor: Actor::Realm,
        subject: users::subject(ports, user)?,
        standing: users::standing::assess(config, &matches).await?.standing,
        ticket: TicketId(fresh_uuid(&*ports.entropy)),
        kind: TicketKind::MustChange,
        note: format!("{}: the password is older than its password policy allows", matched.record.account),
        notice: None,
        run: None,
    };
    let directory = Arc::clone(&matched.directory);
    let user = matched.record.user.clone();
    carry_out(ports, change, async move { directory.set_must_change(&user).await }).await?.done()?;
    Ok(PasswordAgeOutcome::Expired)
}

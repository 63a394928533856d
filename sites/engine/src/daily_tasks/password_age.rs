//! Makes users change passwords that are older than their password policy allows. The domain then demands a new one at
//! the next logon, wherever that is. Accounts whose password never expires, those that may not change it, and the
//! realm's access accounts, are left alone.

use crate::error::AppError;
use crate::passwords::age;
use crate::ports::Ports;
use crate::run::{TicketedChange, execute_with_ticket};
use crate::users;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::daily_task::TaskCount;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, TicketId};
use std::sync::Arc;

/// Handles one domain, as long as this node leads and the configuration stays. The next run does the rest.
pub(super) async fn expire_passwords(
    ports: &Ports,
    connection: ConnectionId,
    is_leader: impl Fn() -> bool,
) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let may_be_old = |set_at| age::possible_expiries(&config, set_at).any(|end| end <= ports.now());
    let listing = listing::get_configured(ports, &config, connection, Freshness::RECENT).await?;
    let old = listing.accounts.iter().filter(|account| account.password_set.is_some_and(may_be_old));
    let candidates: Vec<_> = old.map(|account| listing.user(account)).collect();
    let mut counts = TaskCount::default();
    let mut shadow_count = 0_u64;
    let mut skipped = 0_u64;
    for user in candidates {
        if !is_leader() || ports.local_config().is_none_or(|current| current.revision != config.revision) {
            return Err(AppError::new(ErrorCode::ConditionFailed));
        }
        match expire_if_too_old(ports, &config, &user).await {
            Ok(PasswordAgeOutcome::Allowed) => {}
            Ok(PasswordAgeOutcome::TooOldInShadow) => shadow_count += 1,
            Ok(PasswordAgeOutcome::CannotChange) => skipped += 1,
            Ok(PasswordAgeOutcome::Expired) => counts.people += 1,
            Err(error) if error.code == ErrorCode::DirectoryUnreachable => return Err(error),
            Err(error) => {
                tracing::warn!(user = %user.guid, failure = %error, "cannot make a user change a password that is too old");
                counts.failed += 1;
            }
        }
    }
    if shadow_count > 0 {
        tracing::info!(
            users = shadow_count,
            "password policies in shadow mode would make users change their passwords"
        );
    }
    if skipped > 0 {
        tracing::warn!(
            users = skipped,
            "left out accounts whose password is too old, since they have User cannot change password"
        );
    }
    Ok(counts)
}

enum PasswordAgeOutcome {
    Allowed,
    TooOldInShadow,
    CannotChange,
    Expired,
}

async fn expire_if_too_old(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
) -> Result<PasswordAgeOutcome, AppError> {
    let Some(matches) = users::find_by_ref(ports, config, user).await? else {
        return Ok(PasswordAgeOutcome::Allowed);
    };
    let matched = &matches.first;
    let status = matches.first.record.status;
    if status.is_closed() || status.must_change_password || matches.is_access_account(config) {
        return Ok(PasswordAgeOutcome::Allowed);
    }
    let expiry = age::policy_expiries(ports, config, matched).await?;
    let is_past = |end| end <= ports.now();
    if !expiry.enforced.is_some_and(is_past) {
        return Ok(if expiry.shadow.is_some_and(is_past) {
            PasswordAgeOutcome::TooOldInShadow
        } else {
            PasswordAgeOutcome::Allowed
        });
    }
    if !matched.directory.may_change_password(&matched.record.user).await? {
        return Ok(PasswordAgeOutcome::CannotChange);
    }
    let change = TicketedChange {
        account: None,
        actor: Actor::Realm,
        subject: users::subject(ports, user)?,
        standing: users::standing::assess(config, &matches).await?.standing,
        ticket: TicketId(random_uuid(&*ports.entropy)),
        kind: TicketKind::MustChange,
        note: format!("{}: the password is older than its password policy allows", matched.record.account),
        methods: None,
        notification: None,
        run: None,
    };
    let directory = Arc::clone(&matched.directory);
    let user = matched.record.user.clone();
    execute_with_ticket(ports, change, async move { directory.set_must_change(&user).await })
        .await?
        .into_result()?;
    Ok(PasswordAgeOutcome::Expired)
}

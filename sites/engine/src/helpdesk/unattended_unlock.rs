//! *Unlock the account* for a ticket system or a command, where no operator verifies the caller. The state counts these unlocks.

use crate::audit::note::with_ticket;
use crate::error::AppError;
use crate::notify::TaskNotification;
use crate::ports::Ports;
use crate::run::{TicketedChange, execute_with_ticket};
use crate::users::{self, UserMatch, read_back, standing};
use passquorum_domain::directory::{LoginName, UserRecord};
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::TicketId;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

#[derive(Serialize, Deserialize)]
pub struct UnlockedAccount {
    /// The logon name, with the alias of the connection.
    pub user: String,
    pub was_locked: bool,
}

fn forbidden(reason: &'static str) -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(reason)
}

/// Succeeds only if the directory shows the account as unlocked afterwards.
pub async fn unlock(
    ports: &Ports,
    actor: Actor,
    name: &LoginName,
    ticket: Option<&str>,
) -> Result<UnlockedAccount, AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let UserMatch::One(matches) = users::find(ports, config, name).await? else {
        return Err(AppError::new(ErrorCode::NotFound)
            .with_message("No single user has this name. Use DOMAIN\\name or the user principal name."));
    };
    let assessment = standing::assess(config, &matches).await?;
    if assessment.standing.may_be_privileged() {
        return Err(forbidden(
            "The account is, or may be, staff, protected or a service account. Unlock it in the directory.",
        ));
    }
    let Some(serving) = assessment.serving_policy()? else {
        return Err(forbidden("No policy serves this user. See why with: passquorum user policy NAME"));
    };
    if !serving.policy.helpdesk.permits(HelpdeskTask::UnlockAccount, None) {
        return Err(forbidden(
            "The user's policy does not let operators unlock accounts. An administrator can allow it on the policy's tab Helpdesk.",
        ));
    }
    let (record, directory) = (&serving.matched.record, Arc::clone(&serving.matched.directory));
    let account = record.user.clone();
    let subject = users::subject(ports, &account)?;
    if state.has_open_objection(subject, ports.now()) {
        return Err(forbidden(
            "The user has reported an action that was not theirs. An operator must clear that report first.",
        ));
    }

    let user = config.logon_name(account.connection, &record.account);
    let was_locked = directory.logon_state(&account, ExpectedState::default()).await?.status.locked;
    let notification = TaskNotification::for_helpdesk_task(
        config,
        serving.policy,
        &account,
        subject,
        "Unlock account",
        EmailTemplate::HelpdeskUnlocked,
    );
    let change = TicketedChange {
        actor,
        subject,
        account: Some(account.clone()),
        standing: assessment.standing,
        ticket: TicketId(random_uuid(&*ports.entropy)),
        kind: TicketKind::Unlock,
        note: with_ticket(&user, ticket),
        methods: None,
        notification: notification
            .map(|notification| notification.with_record(Some(UserRecord::clone(record)))),
        run: None,
    };
    // A controller that the node does not ask may hold a lock.
    let change = if was_locked { change } else { change.without_lock() };
    let target = account.clone();
    let work = async move { directory.unlock(&target).await };
    execute_with_ticket(ports, change, work).await.map_err(explain_limit)?.into_result()?;

    let expected = ExpectedState { unlocked: true, ..ExpectedState::default() };
    if !read_back::read_state(ports, &account, expected).await.is_some_and(|state| state.confirms(expected)) {
        return Err(AppError::new(ErrorCode::UnknownOutcome).with_message(
            "The directory accepted the unlock, but does not show it. Check with: passquorum user NAME",
        ));
    }
    Ok(UnlockedAccount { user, was_locked })
}

fn explain_limit(error: AppError) -> AppError {
    let Some(until) = error.until.filter(|_| error.code == ErrorCode::Locked) else { return error };
    AppError::new(ErrorCode::Forbidden).with_message(format!(
        "This user has had three such unlocks within a day. Until {}, only an operator can unlock the account.",
        utc::format(until)
    ))
}

//! *Unlock the account* for a ticket system or a command, where no operator verifies the caller. The state counts these unlocks.

use crate::audit::note::with_ticket;
use crate::error::AppError;
use crate::notify::TaskNotification;
use crate::ports::Ports;
use crate::run::{TicketedChange, execute_with_ticket};
use crate::users::standing::{self, ServingPolicy, UserStanding};
use crate::users::{self, UserMatch, read_back};
use passquorum_domain::directory::{LoginName, UserRecord};
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, TicketId};
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

#[derive(Serialize, Deserialize)]
pub struct UnlockedAccount {
    /// The logon name, with the alias of the connection.
    pub user: String,
    pub was_locked: bool,
}

/// The serving policy, or why the user gets no such unlock.
fn check_allowed<'c, 'm>(
    state: &RealmState,
    subject: KeyedHash,
    standing: UserStanding,
    serving: Option<ServingPolicy<'c, 'm>>,
    now: Timestamp,
) -> Result<ServingPolicy<'c, 'm>, String> {
    let refusal = match serving {
        _ if standing.may_be_privileged() => {
            "The account is, or may be, staff, protected or a service account. Unlock it in the directory."
        }
        None => "No policy serves this user. Add them to the users of a policy.",
        Some(serving) if !serving.policy.helpdesk.permits(HelpdeskTask::UnlockAccount, None) => {
            "The user's policy does not let operators unlock accounts. An administrator can allow it on the policy's tab Helpdesk."
        }
        Some(_) if state.has_open_objection(subject, now) => {
            "The user has reported an action that was not theirs. An operator must clear that report first."
        }
        Some(serving) => {
            let Some(until) = state.unlock_limit_end(subject, now) else { return Ok(serving) };
            return Err(format!(
                "This user has had three such unlocks within a day. Until {}, only an operator can unlock the account.",
                utc::format(until)
            ));
        }
    };
    Err(refusal.to_owned())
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
        let note = with_ticket(&format!("{:?}", name.to_string()), ticket);
        ports
            .record_audit(
                actor,
                AuditEvent::UnlockRefused,
                None,
                &format!("{note}: No single user has this name."),
            )
            .await?;
        return Err(AppError::new(ErrorCode::NotFound)
            .with_message("No single user has this name. Use DOMAIN\\name or the user principal name."));
    };
    let assessment = standing::assess(config, &matches).await?;
    let subject = users::subject(ports, matches.user())?;
    let user = config.logon_name(matches.user().connection, &matches.first.record.account);
    let note = with_ticket(&user, ticket);
    let serving = match check_allowed(
        &state,
        subject,
        assessment.standing,
        assessment.serving_policy()?,
        ports.now(),
    ) {
        Ok(serving) => serving,
        Err(reason) => {
            ports
                .record_audit(actor, AuditEvent::UnlockRefused, Some(subject), &format!("{note}: {reason}"))
                .await?;
            return Err(AppError::new(ErrorCode::Forbidden).with_message(reason));
        }
    };
    let (record, directory) = (&serving.matched.record, Arc::clone(&serving.matched.directory));
    let account = record.user.clone();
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
        note,
        methods: None,
        notification: notification
            .map(|notification| notification.with_record(Some(UserRecord::clone(record)))),
        run: None,
    };
    // A controller that the node does not ask may hold a lock.
    let change = if was_locked { change } else { change.without_lock() };
    let target = account.clone();
    let work = async move { directory.unlock(&target).await };
    execute_with_ticket(ports, change, work).await?.into_result()?;

    let expected = ExpectedState { unlocked: true, ..ExpectedState::default() };
    if !read_back::read_state(ports, &account, expected).await.is_some_and(|state| state.confirms(expected)) {
        return Err(AppError::new(ErrorCode::UnknownOutcome).with_message(
            "The directory accepted the unlock, but does not show it. Check with: passquorum user NAME",
        ));
    }
    Ok(UnlockedAccount { user, was_locked })
}

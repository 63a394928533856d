//! *Reset password*: the operator types a new password, or one is generated and shown once. The policy's rules and the domain's history
//! apply as they do for the user. Passwords of staff cannot be reset here.
//!
//! A refusal for the history tells an operator that they have guessed a password of the user. So it is audited, and limited.

use super::operator::OperatorContext;
use super::outcome::{OneTimeSecrets, after_effect, join_sentences};
use super::person_status::PersonStatus;
use super::tasks::{TaskDescriptor, TaskSubmission, UNCONFIRMED};
use crate::activity::new_password;
use crate::connected_systems::results::{SystemReport, SystemResult, SystemTries};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, text};
use crate::offline;
use crate::offline::spelling::SpelledResponse;
use crate::offline::{OfflineChallenge, OfflineRequester, PreparedResponse};
use crate::passwords::AcceptedPassword;
use crate::passwords::reset_write::ResetWrite;
use crate::run::{PasswordDelivery, TicketedOutcome};
use crate::visitor::FormData;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::policy::helpdesk::MustChangeMode;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::ports::{DirectoryErrorKind, PasswordRuleError, ResetOptions};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::recent_events::{EventKind, RecentEvents};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::TicketId;
use passquorum_domain::types::sealed::KeyPurpose;
use zeroize::Zeroizing;

/// How many typed passwords for one user the history or the domain may refuse within an hour, over all operators.
const MAX_GUESSES: usize = RecentEvents::MAX_KEPT;

/// A password that meets the rules.
pub struct PreparedReset {
    new_password: Password,
    accepted: AcceptedPassword,
    /// Whether it was generated, so that the operator has to see it.
    is_generated: bool,
    must_change: bool,
    offline: Option<PreparedResponse>,
}

/// Whether the form asks for a generated password.
pub fn requests_generated(form: &FormData) -> bool {
    form.text("how") == Some("made")
}

impl PreparedReset {
    /// Takes the typed password from the form, or generates one.
    pub async fn from_form(
        context: &OperatorContext,
        form: &FormData,
        user: &PersonStatus,
        problems: &mut FieldErrors,
    ) -> Result<Option<Self>, AppError> {
        let rules = user.rules.as_ref().ok_or_else(|| AppError::new(ErrorCode::Forbidden))?;
        let is_generated = requests_generated(form);
        let mut offline_problems = FieldErrors::default();
        let challenge = OfflineChallenge::from_form(form, &mut offline_problems);
        if challenge.is_some() && !user.can_reset_offline() {
            return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("policy-forbids")));
        }
        let has_input =
            ["new", "confirm"].iter().any(|field| form.text(field).is_some_and(|input| !input.is_empty()));
        let new = if is_generated && has_input {
            problems.add("new", MessageKey("reset-typed-and-generated"));
            None
        } else if is_generated {
            rules.generate(&context.app.ports).or_else(|| {
                problems.add("", text::CANNOT_GENERATE_PASSWORD);
                None
            })
        } else {
            new_password::parse(form, problems)
        };
        let offline = match challenge.zip(new.as_ref()) {
            Some((challenge, new)) => {
                offline::prepare_response(
                    &context.app,
                    offline_requester(context, form, user)?,
                    &challenge,
                    new,
                    &mut offline_problems,
                )
                .await?
            }
            None => None,
        };
        let new = new.filter(|_| offline_problems.is_empty());
        problems.extend(offline_problems);
        let Some(new_password) = new else { return Ok(None) };
        let accepted = if is_generated || matches!(offline, Some(PreparedResponse::Repeated(_))) {
            Some(AcceptedPassword::default())
        } else if has_too_many_guesses(context, user).await? {
            problems.add("new", MessageKey("reset-too-many-guesses"));
            None
        } else {
            rules
                .validate(&context.app, &new_password, None, Some(context.texts.language()), problems)
                .await?
        };
        let must_change = match user.policy.helpdesk.must_change {
            MustChangeMode::Always => true,
            MustChangeMode::OperatorChooses => form.text("must-change") == Some("on"),
        };
        Ok(accepted.map(|accepted| Self { new_password, accepted, is_generated, must_change, offline }))
    }
}

fn offline_requester<'u>(
    context: &OperatorContext,
    form: &FormData,
    user: &'u PersonStatus,
) -> Result<OfflineRequester<'u>, AppError> {
    let idempotency_key = form.text("once").unwrap_or("").as_bytes();
    let hash_input = [
        b"passquorum helpdesk response".as_slice(),
        &context.staff.subject.0,
        &user.subject.0,
        idempotency_key,
    ]
    .concat();
    let run = context.app.ports.vault.keyed_hash(KeyPurpose::Session, &hash_input)?;
    Ok(OfflineRequester {
        actor: context.staff.actor(),
        user: &user.record,
        subject: user.subject,
        run,
        note: context.audit_note(user),
    })
}

pub(crate) async fn reset_password(
    submission: &TaskSubmission<'_>,
    PreparedReset { new_password, accepted, is_generated, must_change, offline }: PreparedReset,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let (directory, user_ref) = submission.open_directory().await?;
    let is_temporary = must_change;
    // A user who may not change the password could not log on any more.
    let must_change = is_temporary && submission.user.may_change_password;
    let spell = |response| SpelledResponse::new(response, &submission.context.texts);
    let pending = match offline {
        Some(PreparedResponse::Repeated(response)) => {
            secrets.response = Some(spell(response));
            return Ok(describe_result(submission, is_temporary, secrets).await);
        }
        Some(PreparedResponse::New(pending)) => Some(pending),
        None => None,
    };
    // Unlocking the account is a task of its own.
    let options = ResetOptions { unlock: false, must_change };

    let reuse = accepted.reuse_refusal();
    let generated = is_generated.then(|| Zeroizing::new(new_password.expose().to_owned()));
    let task = "Helpdesk: reset password";
    let descriptor = TaskDescriptor { kind: TicketKind::Reset, task, template: EmailTemplate::HelpdeskReset };
    let ports = submission.context.app.ports.clone();
    let password = new_password.clone();
    let (subject, is_privileged) = (submission.user.subject, submission.user.standing.is_privileged());
    let write = ResetWrite { user: user_ref, subject, options, is_privileged, task_ends_at: None };
    let work = async move {
        accepted.set_with(write.run(&ports, &*directory, &new_password), &ports, &*directory).await?;
        Ok(offline::commit_response(pending, &ports).await)
    };
    let (main_ticket, ticketed) = submission.prepare_ticketed(descriptor, work)?;
    let TaskSubmission { context, user, .. } = submission;
    let delivery = PasswordDelivery {
        ports: context.app.ports.clone(),
        user: user.record.user.clone(),
        email: user.record.email.clone(),
        task_name: task.to_owned(),
        password,
        accounts: if is_temporary { Vec::new() } else { user.system_accounts.clone() },
        main: main_ticket,
        actor: context.staff.actor(),
        subject: user.subject,
        standing: user.standing,
        note: context.audit_note(user),
        notification: None,
    };
    let (outcome, response) = delivery.run_after(ticketed).await?.split_value();
    match &outcome {
        TicketedOutcome::Refused(error) if error.reason.is_password_rejected() => {
            if reuse.is_some()
                || error.reason == DirectoryErrorKind::PasswordRule(PasswordRuleError::UsedBefore)
            {
                record_reuse(submission).await?;
            }
            let reason = reuse.unwrap_or_else(|| new_password::refusal_message(error.reason));
            return Err(AppError::new(ErrorCode::PasswordPolicy).with_message(reason));
        }
        TicketedOutcome::Unknown if is_generated => {
            secrets.password = generated;
            return Err(AppError::new(ErrorCode::UnknownOutcome).with_message(MessageKey("reset-unknown")));
        }
        _ => outcome.into_result()?,
    }
    secrets.password = generated;
    secrets.systems = system_reports(submission, main_ticket, is_temporary).await;
    secrets.response = response.transpose().map_err(after_effect)?.flatten().map(spell);
    Ok(describe_result(submission, is_temporary, secrets).await)
}

async fn describe_result(
    submission: &TaskSubmission<'_>,
    is_temporary: bool,
    secrets: &mut OneTimeSecrets,
) -> Message {
    const DONE: MessageKey = MessageKey("reset-done");
    let expected =
        ExpectedState { new_password: true, must_change: is_temporary, ..ExpectedState::default() };
    let with_note =
        |note: MessageKey| join_sentences([DONE, note].map(Message::from), &submission.context.texts);
    let result = match submission.read_back(expected, secrets).await {
        _ if is_temporary && !submission.user.may_change_password => {
            MessageKey("reset-done-cannot-change").into()
        }
        Some(state) if state.confirms(expected) && is_temporary => {
            MessageKey("reset-done-must-change").into()
        }
        Some(state) if state.confirms(expected) => DONE.into(),
        Some(state) if is_temporary && state.enforces_change == Some(false) => {
            with_note(MessageKey("change-not-enforced"))
        }
        Some(state) if state.is_complete && !expected.is_met_by(state.status) => {
            with_note(MessageKey("change-not-marked"))
        }
        _ => with_note(UNCONFIRMED),
    };
    let user = &submission.user;
    if is_temporary
        && user.may_change_password
        && !user.policy.safeguards.allows_task(WorkflowKind::ManagePasswords, Location::Outside)
    {
        return join_sentences(
            [result, MessageKey("reset-change-inside-only").into()],
            &submission.context.texts,
        );
    }
    result
}

/// A temporary password goes to no connected system, since it would stay valid there.
async fn system_reports(
    TaskSubmission { context, user, .. }: &TaskSubmission<'_>,
    main_ticket: TicketId,
    is_temporary: bool,
) -> Vec<SystemReport> {
    let ports = &context.app.ports;
    let texts = &context.texts;
    let mut reports = Vec::new();
    for system in user.config.connected_systems_of(&user.policy, user.record.user.connection) {
        reports.push(if is_temporary {
            SystemReport {
                text: texts.text("system-temporary"),
                ..SystemReport::new(system, SystemResult::NotAllowed, texts)
            }
        } else {
            let tries = ports
                .current_state()
                .await
                .and_then(|state| SystemTries::load(ports, &state, main_ticket, system));
            SystemReport::new(system, tries.map_or(SystemResult::Unknown, |tries| tries.result()), texts)
        });
    }
    reports
}

/// Whether operators have typed too many refused passwords for this user lately. A guess that is not refused sets the password.
async fn has_too_many_guesses(context: &OperatorContext, user: &PersonStatus) -> Result<bool, AppError> {
    let ports = &context.app.ports;
    let refused =
        ports.current_state().await?.live_events(Some(user.subject), EventKind::PasswordRefused, ports.now());
    Ok(refused.count() >= MAX_GUESSES)
}

async fn record_reuse(TaskSubmission { context, user, .. }: &TaskSubmission<'_>) -> Result<(), AppError> {
    context
        .app
        .ports
        .record_audit(
            context.staff.actor(),
            AuditEvent::EarlierPasswordTyped,
            Some(user.subject),
            &context.audit_note(user),
        )
        .await
}

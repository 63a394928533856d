//! *Reset password*: the operator types a new password, or one is generated and shown once. The policy's rules and the domain's history
//! apply as they do for the user. Passwords of staff cannot be reset here.
//!
//! A refusal for the history tells an operator that they have guessed a password of the user. So it is audited, and limited.

use super::operator::OperatorContext;
use super::outcome::OneTimeSecrets;
use super::person_status::PersonStatus;
use super::tasks::{TaskDescriptor, TaskSubmission};
use crate::activity::new_password;
use crate::connected_systems::results::{SystemReport, SystemResult, SystemTries};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, text};
use crate::offline;
use crate::offline::spelling::SpelledResponse;
use crate::offline::{OfflineChallenge, OfflineRequester, PreparedResponse};
use crate::passwords::AcceptedPassword;
use crate::run::{PasswordDelivery, TicketedOutcome};
use crate::visitor::FormData;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::policy::helpdesk::MustChangeMode;
use passquorum_domain::ports::{DirectoryErrorKind, PasswordRuleError, ResetOptions};
use passquorum_domain::state::audit::{Actor, AuditEvent, AuditRecord};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::TicketId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use zeroize::Zeroizing;

/// How many typed passwords for one user the history or the domain may refuse within [`GUESS_WINDOW`], over all operators.
const MAX_GUESSES: usize = 3;
const GUESS_WINDOW: Span = Span::hours(1);

/// A password that meets the rules.
pub struct PreparedReset {
    new: Password,
    accepted: AcceptedPassword,
    /// Whether it was generated, so that the operator has to see it.
    is_made: bool,
    must_change: bool,
    offline: Option<PreparedResponse>,
}

/// Whether the form asks for a generated password.
pub fn is_made(form: &FormData) -> bool {
    form.text("how") == Some("made")
}

impl PreparedReset {
    /// Takes the typed password from the form, or generates one.
    pub async fn read(
        context: &OperatorContext,
        form: &FormData,
        user: &PersonStatus,
        problems: &mut FieldErrors,
    ) -> Result<Option<Self>, AppError> {
        let rules = user.rules.as_ref().ok_or_else(|| AppError::new(ErrorCode::Forbidden))?;
        let is_made = is_made(form);
        let mut wrong = FieldErrors::default();
        let asked = OfflineChallenge::read(form, &mut wrong);
        if asked.is_some() && !user.resets_offline() {
            return Err(AppError::new(ErrorCode::Forbidden).saying(MessageKey("policy-forbids")));
        }
        let is_typed =
            ["new", "confirm"].iter().any(|field| form.text(field).is_some_and(|typed| !typed.is_empty()));
        let new = if is_made && is_typed {
            problems.add("new", MessageKey("reset-typed-and-generated"));
            None
        } else if is_made {
            rules.generated(&context.app.ports).or_else(|| {
                problems.add("", text::CANNOT_GENERATE_PASSWORD);
                None
            })
        } else {
            new_password::chosen(form, problems)
        };
        let offline = match asked.zip(new.as_ref()) {
            Some((asked, new)) => {
                offline::prepare(&context.app, asker(context, form, user)?, &asked, new, &mut wrong).await?
            }
            None => None,
        };
        let new = new.filter(|_| wrong.is_empty());
        problems.extend(wrong);
        let Some(new) = new else { return Ok(None) };
        let accepted = if is_made || matches!(offline, Some(PreparedResponse::Repeated(_))) {
            Some(AcceptedPassword::default())
        } else {
            rules.judge(&context.app, &new, None, Some(context.texts.language()), problems).await?
        };
        let must_change = match user.policy.helpdesk.must_change {
            MustChangeMode::Always => true,
            MustChangeMode::OperatorChooses => form.text("must-change") == Some("on"),
        };
        Ok(accepted.map(|accepted| Self { new, accepted, is_made, must_change, offline }))
    }
}

fn asker<'u>(
    context: &OperatorContext,
    form: &FormData,
    user: &'u PersonStatus,
) -> Result<OfflineRequester<'u>, AppError> {
    let once = form.text("once").unwrap_or("").as_bytes();
    let named = [b"passquorum helpdesk response".as_slice(), &context.staff.subject.0, &user.subject.0, once]
        .concat();
    let run = context.app.ports.vault.keyed_hash(KeyPurpose::Session, &named)?;
    Ok(OfflineRequester {
        actor: context.staff.actor(),
        user: &user.record,
        subject: user.subject,
        run,
        note: context.note(user),
    })
}

pub(crate) async fn reset(
    help: &TaskSubmission<'_>,
    PreparedReset { new, accepted, is_made, must_change, offline }: PreparedReset,
    shown: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let (directory, who) = help.directory().await?;
    let is_temporary = must_change;
    let (must_change, notice) = match must_change {
        false => (false, MessageKey("reset-done")),
        true if directory.may_change_password(&who).await? => (true, MessageKey("reset-done-must-change")),
        // The user could not log on any more.
        true => (false, MessageKey("reset-done-cannot-change")),
    };
    let notice = notice.into();
    let spelled = |response| SpelledResponse::of(response, &help.context.texts);
    let pending = match offline {
        Some(PreparedResponse::Repeated(response)) => {
            shown.response = Some(spelled(response));
            return Ok(notice);
        }
        Some(PreparedResponse::New(pending)) => Some(pending),
        None => None,
    };
    // Unlocking the account is a task of its own.
    let options = ResetOptions { unlock: false, must_change };
    if !is_made {
        limit_guesses(help).await?;
    }
    let reuse = accepted.reuse();
    let made = is_made.then(|| Zeroizing::new(new.expose().to_owned()));
    let task = "Helpdesk: reset password";
    let known = TaskDescriptor { kind: TicketKind::Reset, task, mail: EmailTemplate::HelpdeskReset };
    let ports = help.context.app.ports.clone();
    let password = new.clone();
    let work = async move {
        accepted.set_by(directory.reset_password(&who, &new, options), &ports, &*directory).await?;
        Ok(offline::commit(pending, &ports).await)
    };
    let (main, ticketed) = help.ticketed(known, work)?;
    let TaskSubmission { context, user, .. } = help;
    let delivery = PasswordDelivery {
        ports: context.app.ports.clone(),
        user: user.record.user.clone(),
        email: user.record.mail.clone(),
        task: task.to_owned(),
        password,
        accounts: if is_temporary { Vec::new() } else { user.connected.clone() },
        main,
        actor: context.staff.actor(),
        subject: user.subject,
        standing: user.standing,
        note: context.note(user),
        notice: None,
    };
    let (end, response) = delivery.after(ticketed).await?.apart();
    match &end {
        TicketedOutcome::Refused(error) if error.reason.refuses_password() => {
            if reuse.is_some()
                || error.reason == DirectoryErrorKind::PasswordRule(PasswordRuleError::UsedBefore)
            {
                record_reuse(help).await?;
            }
            let why = reuse.unwrap_or_else(|| new_password::refusal(error.reason));
            return Err(AppError::new(ErrorCode::PasswordPolicy).saying(why));
        }
        TicketedOutcome::Unknown if is_made => {
            shown.password = made;
            return Err(AppError::new(ErrorCode::UnknownOutcome).saying(MessageKey("reset-unknown")));
        }
        _ => end.done()?,
    }
    shown.password = made;
    shown.systems = system_reports(help, main, is_temporary).await;
    shown.response = response.transpose()?.flatten().map(spelled);
    Ok(notice)
}

/// A temporary password goes to no connected system, since it would stay valid there.
async fn system_reports(
    TaskSubmission { context, user, .. }: &TaskSubmission<'_>,
    main: TicketId,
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
            let tries = ports.current().await.and_then(|state| SystemTries::of(ports, &state, main, system));
            SystemReport::new(system, tries.map_or(SystemResult::Unknown, |tries| tries.result()), texts)
        });
    }
    reports
}

/// Fails if operators have typed too many refused passwords for this user lately. A guess that is not refused sets the password.
async fn limit_guesses(TaskSubmission { context, user, .. }: &TaskSubmission<'_>) -> Result<(), AppError> {
    let state = context.app.ports.current().await?;
    let now = context.app.ports.now();
    let is_refused = |record: &&AuditRecord| {
        let AuditEvent::TicketClosed(id, TicketResult::Failed { code }) = &record.event else { return false };
        matches!(record.actor, Actor::Helpdesk(_))
            && code == ErrorCode::PasswordPolicy.as_str()
            && state.ticket(*id).is_some_and(|ticket| ticket.kind == TicketKind::Reset)
    };
    let recent = state.audit_of(user.subject).filter(|record| now.since(record.at) < GUESS_WINDOW);
    if recent.filter(is_refused).count() < MAX_GUESSES {
        return Ok(());
    }
    Err(AppError::new(ErrorCode::PasswordPolicy).saying(MessageKey("reset-too-many-guesses")))
}

/// Below feature level 8 the audit has only the failed reset.
async fn record_reuse(TaskSubmission { context, user, .. }: &TaskSubmission<'_>) -> Result<(), AppError> {
    let ports = &context.app.ports;
    if !ports.is_at(FeatureLevel::EIGHTH) {
        return Ok(());
    }
    ports
        .record(
            context.staff.actor(),
            AuditEvent::EarlierPasswordTyped,
            Some(user.subject),
            &context.note(user),
        )
        .await
}

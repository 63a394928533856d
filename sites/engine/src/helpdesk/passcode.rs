//! Assigns a passcode to a user. The operator sees it once, and it is stored nowhere in clear. A new passcode replaces the one before. A
//! repeated form creates none. An operator can withdraw one that went to the wrong caller.

use super::operator::OperatorContext;
use super::outcome::{AssignedPasscode, HelpdeskOutcome, OneTimeSecrets, TaskReport};
use super::person_status::PersonStatus;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::passcodes;
use crate::methods::passcodes::{NewPasscode, PasscodeSource};
use crate::notify;
use crate::visitor::FormData;
use passquorum_domain::authentication::passcode::{Passcode, PasscodeText};
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::Span;

/// How long a passcode is valid, unless the operator chooses another time.
const DEFAULT_VALIDITY_HOURS: u64 = 24;

impl PersonStatus {
    pub fn default_passcode_hours(&self) -> u64 {
        self.policy.helpdesk.passcode_hours.map_or(DEFAULT_VALIDITY_HOURS, u64::from)
    }

    pub fn max_passcode_hours(&self) -> u64 {
        self.policy.helpdesk.passcode_hours.map_or(Passcode::MAX_LIFETIME.0 / Span::hours(1).0, u64::from)
    }
}

/// The length and validity that the operator chose.
pub struct PasscodeOptions {
    length: usize,
    lifetime: Span,
}

impl PasscodeOptions {
    /// Reads the form. Fails if the user's policy has no task that takes a passcode.
    pub fn from_form(form: &FormData, user: &PersonStatus) -> Result<Self, AppError> {
        let lengths = PasscodeText::MIN_LENGTH as u64..=PasscodeText::MAX_LENGTH as u64;
        let length = parse_number(form, "length", MessageKey("passcode-characters"), lengths)?;
        let lifetime = Span::hours(match form.text("hours") {
            Some(_) => {
                parse_number(form, "hours", MessageKey("passcode-hours"), 1..=user.max_passcode_hours())?
            }
            None => user.default_passcode_hours(),
        });
        if !user.policy.accepts_passcodes() {
            return Err(AppError::bad_input(MessageKey("no-passcode-task")));
        }
        Ok(Self { length: usize::try_from(length).map_err(AppError::internal)?, lifetime })
    }
}

fn parse_number(
    form: &FormData,
    field: &str,
    label: MessageKey,
    bounds: std::ops::RangeInclusive<u64>,
) -> Result<u64, AppError> {
    let number = form.text(field).and_then(|text| text.trim().parse().ok());
    number.filter(|number| bounds.contains(number)).ok_or_else(|| {
        let min = *bounds.start();
        let max = *bounds.end();
        let message = MessageKey("number-between").with("field", Message::from(label));
        AppError::bad_input(message.with("least", min).with("most", max))
    })
}

pub(crate) async fn assign(
    submission: &TaskSubmission<'_>,
    PasscodeOptions { length, lifetime }: PasscodeOptions,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let ports = &context.app.ports;
    let actor = context.staff.actor();
    let subject = user.subject;
    let passcode = NewPasscode::generate(ports, PasscodeSource::Helpdesk, subject, length)?;
    let until = ports.now().plus(lifetime);
    submission.commit_once(passcode.to_action(ports, &user.record, lifetime)).await?;
    let unknown_outcome = |error| AppError::new(ErrorCode::UnknownOutcome).with_cause(error);
    let state = ports.current_state().await.map_err(unknown_outcome)?;
    let now = ports.now();
    let is_stored = state.passcode(subject, now).is_some_and(|stored| stored.matches(&passcode.secret, now));
    // A repeated form has changed nothing, and the passcode of the first one is no longer known.
    if !is_stored {
        return Err(AppError::new(ErrorCode::TicketUsed));
    }
    let task = "Helpdesk: assign passcode";
    notify::report_helpdesk_task(
        ports,
        actor,
        &user.policy,
        &user.record,
        subject,
        task,
        EmailTemplate::PasscodeAssigned,
    )
    .await;
    secrets.passcode = Some(AssignedPasscode { text: passcode.text.format_grouped(), until });
    Ok(MessageKey("passcode-assigned").with("until", until))
}

/// Needs no verified caller: the operator may have just found out that the caller was not the user.
pub async fn withdraw(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let user = context.resolve_user(form).await?;
    user.ensure_not_own_account()?;
    if user.is_privileged() {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(user.privileged_refusal()));
    }
    let had_passcode = passcodes::withdraw(
        &context.app.ports,
        &context.staff.actor(),
        user.subject,
        &context.audit_note(&user),
    )
    .await?;
    let notice = match (had_passcode, user.link_validity) {
        (true, Some(_)) => MessageKey("link-withdrawn"),
        (true, None) => MessageKey("passcode-withdrawn"),
        (false, _) => MessageKey("passcode-none"),
    };
    Ok((context.refresh_user(form, user).await, TaskReport::success(notice)))
}

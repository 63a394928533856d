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
    life: Span,
}

impl PasscodeOptions {
    /// Reads the form. Fails if the user's policy has no task that takes a passcode.
    pub fn read(form: &FormData, user: &PersonStatus) -> Result<Self, AppError> {
        let lengths = PasscodeText::MIN_LENGTH as u64..=PasscodeText::MAX_LENGTH as u64;
        let length = number(form, "length", MessageKey("passcode-characters"), lengths)?;
        let life = Span::hours(match form.text("hours") {
            Some(_) => number(form, "hours", MessageKey("passcode-hours"), 1..=user.max_passcode_hours())?,
            None => user.default_passcode_hours(),
        });
        if !user.policy.takes_passcodes() {
            return Err(AppError::bad_input(MessageKey("no-passcode-task")));
        }
        Ok(Self { length: usize::try_from(length).map_err(AppError::internal)?, life })
    }
}

fn number(
    form: &FormData,
    field: &str,
    label: MessageKey,
    bounds: std::ops::RangeInclusive<u64>,
) -> Result<u64, AppError> {
    let number = form.text(field).and_then(|text| text.trim().parse().ok());
    number.filter(|number| bounds.contains(number)).ok_or_else(|| {
        let least = *bounds.start();
        let most = *bounds.end();
        let message = MessageKey("number-between").with("field", Message::from(label));
        AppError::bad_input(message.with("least", least).with("most", most))
    })
}

pub(crate) async fn assign(
    help: &TaskSubmission<'_>,
    PasscodeOptions { length, life }: PasscodeOptions,
    shown: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = help;
    let ports = &context.app.ports;
    let actor = context.staff.actor();
    let subject = user.subject;
    let passcode = NewPasscode::generate(ports, PasscodeSource::Helpdesk, subject, length)?;
    let until = ports.now().plus(life);
    help.commit_once(passcode.assignment(ports, &user.record, life)).await?;
    let unsure = |failure| AppError::new(ErrorCode::UnknownOutcome).because(failure);
    let state = ports.current().await.map_err(unsure)?;
    let now = ports.now();
    let holds = state.passcode(subject, now).is_some_and(|held| held.is(&passcode.secret, now));
    // A repeated form has changed nothing, and the passcode of the first one is no longer known.
    if !holds {
        return Err(AppError::new(ErrorCode::TicketUsed));
    }
    let task = "Helpdesk: assign passcode";
    notify::helped(ports, actor, &user.policy, &user.record, subject, task, EmailTemplate::PasscodeAssigned)
        .await;
    shown.passcode = Some(AssignedPasscode { text: passcode.text.grouped(), until });
    Ok(MessageKey("passcode-assigned").with("until", until))
}

/// Needs no verified caller: the operator may have just found out that the caller was not the user.
pub async fn withdraw(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let user = context.seen(form).await?;
    user.refuse_own_account()?;
    if user.is_privileged() {
        return Err(AppError::new(ErrorCode::Forbidden).saying(user.privileged_refusal()));
    }
    let had_one =
        passcodes::withdraw(&context.app.ports, &context.staff.actor(), user.subject, &context.note(&user))
            .await?;
    let notice = match (had_one, user.link) {
        (true, Some(_)) => MessageKey("link-withdrawn"),
        (true, None) => MessageKey("passcode-withdrawn"),
        (false, _) => MessageKey("passcode-none"),
    };
    Ok((context.seen_again(form, user).await, TaskReport::good(notice)))
}

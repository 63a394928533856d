//! Assigns a passcode to a user. It is shown once or emailed, and stored nowhere in clear. A new passcode replaces the one before. A
//! repeated form creates none. An operator can withdraw one that went to the wrong caller.

mod delivery;

use super::operator::OperatorContext;
use super::outcome::{AssignedPasscode, HelpdeskOutcome, OneTimeSecrets, TaskReport, join_sentences};
use super::person_status::PersonStatus;
use super::tasks::TaskSubmission;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::passcodes;
use crate::methods::passcodes::{NewPasscode, PasscodeSource};
use crate::visitor::FormData;
use passquorum_domain::authentication::passcode::{HelpdeskPasscode, Passcode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::email::{EmailAddress, EmailTemplate};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::command::{Action, GrantStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};

impl PersonStatus {
    /// When the user's passcode works, if they have one.
    pub fn passcode_validity(&self) -> Option<Message> {
        self.passcode_until.map(|until| describe_validity(self.passcode_from, until))
    }

    fn gets_passcode_by_email(&self) -> bool {
        self.policy.safeguards.send_passcodes && !self.is_verified_by_number()
    }

    /// Fails for a passcode or a link that would not reach the user.
    pub(super) fn check_deliverable(&self, task: HelpdeskTask) -> Result<(), AppError> {
        let refusal = self.delivery_refusals.iter().find(|(refused, _)| *refused == task);
        refusal.map_or(Ok(()), |(_, error)| Err(error.clone()))
    }

    pub fn default_passcode_hours(&self) -> u64 {
        passcodes::default_hours(&self.policy)
    }

    pub fn max_passcode_hours(&self) -> u64 {
        self.policy.helpdesk.passcode_hours.map_or(Passcode::MAX_LIFETIME.0 / Span::hours(1).0, u64::from)
    }
}

/// A directory failure is left to the task itself, so that the user's page still opens.
pub(super) async fn find_refusal(context: &OperatorContext, user: &PersonStatus) -> Option<AppError> {
    if !user.gets_passcode_by_email() {
        return None;
    }
    let address = delivery::find_address(&context.app.ports, user).await;
    address.err().filter(|error| error.code == ErrorCode::Forbidden)
}

/// The length and validity that the operator chose.
pub struct PasscodeOptions {
    length: usize,
    lifetime: Span,
    /// None if the passcode is shown.
    recipient: Option<EmailAddress>,
}

impl PasscodeOptions {
    /// Reads the form. Fails if the user's policy has no task that takes a passcode, or if it has to be emailed and cannot be.
    pub async fn from_form(
        context: &OperatorContext,
        form: &FormData,
        user: &PersonStatus,
    ) -> Result<Self, AppError> {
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
        let recipient = if user.gets_passcode_by_email() {
            Some(delivery::find_address(&context.app.ports, user).await?)
        } else {
            None
        };
        Ok(Self { length: usize::try_from(length).map_err(AppError::internal)?, lifetime, recipient })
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
    PasscodeOptions { length, lifetime, recipient }: PasscodeOptions,
    secrets: &mut OneTimeSecrets,
) -> Result<Message, AppError> {
    let TaskSubmission { context, user, .. } = submission;
    let ports = &context.app.ports;
    let subject = user.subject;
    let passcode = NewPasscode::generate(ports, PasscodeSource::Helpdesk, subject, length)?;
    let email = recipient.clone().map(|to| delivery::compose(ports, user, to, &passcode.text, lifetime));
    let step = GrantStep::Passcode(Box::new(HelpdeskPasscode {
        subject,
        secret: passcode.secret,
        delay: passcodes::delay(ports, &user.policy),
        lifetime,
        password: PasswordDate { set: user.record.password_set },
        is_approved: user.is_approved(),
        email: email.transpose()?,
    }));
    let emails =
        submission.compose_emails("Helpdesk: assign passcode", EmailTemplate::PasscodeAssigned, None).await;
    submission.commit_once(step.into_action(user.basis.clone()), emails).await?;
    let unknown_outcome = |error| AppError::new(ErrorCode::UnknownOutcome).with_cause(error);
    let state = ports.current_state().await.map_err(unknown_outcome)?;
    let stored = state.passcode(subject, ports.now()).filter(|stored| stored.secret == passcode.secret);
    // A repeated form has changed nothing, and the passcode of the first one is no longer known.
    let Some(&Passcode { valid_from, until, .. }) = stored else {
        return Err(AppError::new(ErrorCode::TicketUsed));
    };
    if let Some(to) = recipient {
        let from = valid_from.map_or_else(|| ports.now(), passcodes::round_up_start);
        return Ok(MessageKey("passcode-sent")
            .with("to", to.masked())
            .with("from", from)
            .with("until", until));
    }
    let validity = describe_validity(valid_from, until);
    secrets.passcode =
        Some(AssignedPasscode { text: passcode.text.format_grouped(), until, validity: validity.clone() });
    Ok(validity)
}

fn describe_validity(from: Option<Timestamp>, until: Timestamp) -> Message {
    match from {
        Some(from) => {
            MessageKey("passcode-delayed").with("from", passcodes::round_up_start(from)).with("until", until)
        }
        None => MessageKey("passcode-assigned").with("until", until),
    }
}

/// Needs no verified caller: the operator may have just found out that the caller was not the user.
pub async fn withdraw(context: &OperatorContext, form: &FormData) -> HelpdeskOutcome {
    let user = context.resolve_user(form).await?;
    user.ensure_not_own_account()?;
    if user.is_privileged() {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(user.privileged_refusal()));
    }
    let ports = &context.app.ports;
    let actor = context.staff.actor();
    let note = context.audit_note(&user);
    let had_approval = user.objection.as_ref().is_some_and(|objection| objection.has_spared_approval);
    let had_passcode = passcodes::withdraw(ports, &actor, user.subject, &note).await?;
    // One command ends both, but it has been sent only if there was a passcode.
    if had_approval && !had_passcode {
        let detail = Some(ports.seal_detail(&note)?);
        ports.commit_with_detail(actor, Action::WithdrawPasscode(user.subject), detail).await?;
    }
    let passcode_notice = match (had_passcode, user.link_validity) {
        (true, Some(_)) => Some(MessageKey("link-withdrawn")),
        (true, None) => Some(MessageKey("passcode-withdrawn")),
        (false, _) => (!had_approval).then_some(MessageKey("passcode-none")),
    };
    let approval_notice = had_approval.then_some(MessageKey("approval-withdrawn"));
    let notice =
        join_sentences(passcode_notice.into_iter().chain(approval_notice).map(Message::from), &context.texts);
    Ok((context.refresh_user(form, user).await, TaskReport { notice: Some(notice), ..TaskReport::default() }))
}

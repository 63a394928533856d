//! Assigns a passcode to a user. The operator sees it once, and it is stored nowhere in clear. A new passcode replaces the one before. A
//! repeated form creates none. An operator can withdraw one that went to the wrong caller.

use super::desk::{Desk, Outcome, Said, Shown};
use super::person_status::PersonStatus;
use super::tasks::Help;
use crate::failure::Failure;
use crate::locale::text;
use crate::locale::{Key, Message};
use crate::people::notify;
use crate::people::passcodes::{self, NewPasscode, PasscodeSource};
use crate::visitor::Form;
use passquorum_domain::authentication::passcode::{Passcode, PasscodeText};
use passquorum_domain::mail::MailTemplate;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};
use zeroize::Zeroizing;

/// How long a passcode is valid, unless the operator chooses another time.
pub const USUAL_HOURS: u64 = 24;

/// A passcode that was just assigned.
pub struct Given {
    pub text: Zeroizing<String>,
    pub until: Timestamp,
}

/// The length and validity that the operator chose.
pub struct Wanted {
    length: usize,
    life: Span,
}

impl Wanted {
    /// Reads the form. Fails if the user's policy has no task that takes a passcode.
    pub fn read(form: &Form, user: &PersonStatus) -> Result<Self, Failure> {
        let lengths = PasscodeText::LEAST as u64..=PasscodeText::MOST as u64;
        let length = number(form, ("length", Key("passcode-characters")), lengths)?;
        let most_hours = Passcode::MOST_LIFE.0 / Span::hours(1).0;
        let life = Span::hours(number(form, ("hours", Key("passcode-hours")), 1..=most_hours)?);
        if !user.policy.takes_passcodes() {
            return Err(Failure::bad_input(Key("no-passcode-task")));
        }
        Ok(Self { length: usize::try_from(length).map_err(Failure::internal)?, life })
    }
}

fn number(
    form: &Form,
    (field, label): (&str, Key),
    bounds: std::ops::RangeInclusive<u64>,
) -> Result<u64, Failure> {
    let number = form.text(field).and_then(|text| text.trim().parse().ok());
    number.filter(|number| bounds.contains(number)).ok_or_else(|| {
        let (least, most) = (*bounds.start(), *bounds.end());
        let message = Key("number-between").with("field", Message::from(label));
        Failure::bad_input(message.with("least", least).with("most", most))
    })
}

pub(crate) async fn assign(
    help: &Help<'_>,
    Wanted { length, life }: Wanted,
    shown: &mut Shown,
) -> Result<Message, Failure> {
    let Help { desk, user, .. } = help;
    let (ports, actor, subject) = (&desk.app.ports, desk.staff.actor(), user.subject);
    let passcode = NewPasscode::generate(ports, PasscodeSource::Helpdesk, subject, length)?;
    let until = ports.now().plus(life);
    help.commit_once(passcode.assignment(ports, &user.record, life)).await?;
    let unsure = |failure| Failure::new(ErrorCode::UnknownOutcome).because(failure);
    let (state, now) = (ports.current().await.map_err(unsure)?, ports.now());
    let holds = state.passcode(subject, now).is_some_and(|held| held.is(&passcode.secret, now));
    // A repeated form has changed nothing, and the passcode of the first one is no longer known.
    if !holds {
        return Err(Failure::new(ErrorCode::TicketUsed));
    }
    let what = ("Helpdesk: assign passcode", MailTemplate::PasscodeAssigned);
    notify::helped(ports, actor, &user.policy, (&user.record, subject), what).await;
    shown.passcode = Some(Given { text: passcode.text.grouped(), until });
    Ok(Key("passcode-assigned").with("until", text::utc(until)))
}

/// Needs no verified caller: the operator may have just found out that the caller was not the user.
pub async fn withdraw(desk: &Desk, form: &Form) -> Outcome {
    let user = desk.seen(form).await?;
    user.refuse_own_account()?;
    let had_one =
        passcodes::withdraw(&desk.app.ports, &desk.staff.actor(), user.subject, &desk.note(&user)).await?;
    let notice = if had_one { Key("passcode-withdrawn") } else { Key("passcode-none") };
    Ok((desk.seen_again(form, user).await, Said::good(notice)))
}

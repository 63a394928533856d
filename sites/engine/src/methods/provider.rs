//! A text message, call or push notification by a provider: the user types a code, or approves on their telephone.
//!
//! A stranger's pages depend only on when the message was requested. They never read what became of it, since only real users
//! get one.

mod answers;
mod recipient;
mod sending;

pub(super) use recipient::Recipient;
pub(super) use sending::Sent;
pub(crate) use sending::{TextMessage, send_text};

use super::{Claim, Dialogue, FactorOwner, KIND, Method, MethodOutcome};
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, InputKind, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::CredentialUse;
use passquorum_domain::config::factors::{Channel, Parameter, Provider};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use recipient::Lookup;
use uuid::Uuid;

/// The button that sends a message.
pub(super) const SEND: &str = "send";
const CODE: &str = "code";
const WAIT: &str = "wait";

#[derive(Clone, Copy)]
pub(super) struct Messages<'s>(pub(super) &'s Provider);

/// The result of a form with a code, or of one that waits.
pub(super) enum Answered {
    /// The telephone of this recipient has answered.
    By(Box<Recipient>),
    Not(MethodOutcome),
}

#[async_trait]
impl Method for Messages<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.first_page(Reader::User, texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, Failure> {
        Ok(Lookup::of(owner, self.0).await?.recipient().await?.is_ok())
    }
}

#[async_trait]
impl Dialogue for Messages<'_> {
    fn is_outside_factor(&self) -> bool {
        true
    }

    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let Some(id) = self.open_message(claim).await? else {
            return noting_refusal(self.first_page(Reader::of(claim), &claim.texts), claim);
        };
        let mut page = self.second_page(claim, id, |recipient| recipient.masked).await?;
        if self.0.poll.is_none() {
            page.buttons.push(Button::new(SEND, claim.texts.text("send-another-code")));
        }
        Ok(page)
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        if self.0.sends() && (form.text(SEND).is_some() || !is_answer(form)) {
            return self.send(claim, None).await;
        }
        let recipient = match self.answer(claim, form).await? {
            Answered::By(recipient) => recipient,
            Answered::Not(turn) => return Ok(turn),
        };
        let Some(id) = recipient.credential else { return Ok(MethodOutcome::Done) };
        let ports = &claim.app.ports;
        let action = Action::UseCredential { subject: claim.subject, id, used: CredentialUse::Message };
        let request = claim.command("message", &[&id.to_string(), &recipient.values.request_id])?;
        match ports.commit_as(request, claim.actor(), action, Some(ports.seal_detail(&claim.note)?)).await {
            Ok(_) => Ok(MethodOutcome::Done),
            // The number was removed since the message left, perhaps because the telephone was stolen.
            Err(failure) if failure.code == ErrorCode::TokenInvalid => {
                Ok(MethodOutcome::wrong("", Key("provider-unreachable")))
            }
            Err(failure) => Err(failure),
        }
    }
}

impl Messages<'_> {
    /// The message that the page is about, while it is valid.
    pub(super) async fn open_message(self, claim: &Claim<'_>) -> Result<Option<ExchangeId>, Failure> {
        let Some(id) = claim.position.pending else { return Ok(None) };
        let state = claim.app.ports.current().await?;
        let now = claim.app.ports.now();
        Ok(state.exchange(claim.subject, id).filter(|one| now < one.begun.plus(self.0.life)).map(|_| id))
    }

    pub(super) fn send_label(self, texts: &Texts) -> String {
        match self.0.channel {
            Channel::Sms => texts.text("provider-send-sms"),
            Channel::Call => texts.text("provider-send-call"),
            Channel::Push => texts.text("provider-send-push"),
        }
    }

    fn first_page(self, reader: Reader, texts: &Texts) -> StepForm {
        let page = StepForm::new(KIND, self.label(texts), texts);
        if !self.0.sends() {
            return self.asking_for_code(page, reader, texts);
        }
        let lead = match self.0.channel {
            Channel::Sms => Key("provider-lead-sms"),
            Channel::Call => Key("provider-lead-call"),
            Channel::Push => Key("provider-lead-push"),
        };
        page.saying(Paragraph::soft([reader.reads(lead, Key("provider-lead-caller"), texts)]))
            .ending_with([Button::new(SEND, self.send_label(texts))])
    }

    /// The page after a message. `shown` is how much of the number the reader may see.
    pub(super) async fn second_page(
        self,
        claim: &Claim<'_>,
        id: ExchangeId,
        shown: fn(Recipient) -> Option<String>,
    ) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        let reader = Reader::of(claim);
        let news = if claim.is_stranger {
            texts.text("provider-maybe-sent").into()
        } else {
            match self.sent(claim, id).await?.recipient.ok().and_then(shown) {
                Some(number) => Paragraph::about(texts.text("provider-sent-to"), number),
                None => texts.text("provider-sent").into(),
            }
        };
        let mut page = StepForm::new(KIND, self.label(texts), texts).saying(news);
        if self.0.poll.is_some() {
            let lead = reader.reads(Key("provider-approve"), Key("provider-approve-caller"), texts);
            let label = reader.reads(Key("provider-number"), Key("provider-number-caller"), texts);
            let number = Field::secret_shown("match", label, InputKind::Shown, &sending::number(claim, id)?);
            // A user who wants to type a code needs time to begin.
            let seconds = if self.0.check.is_some() { 15 } else { 1 };
            let wait = Field::new(WAIT, texts.text("provider-waiting"), InputKind::Wait { seconds });
            let fields = self.0.uses(Parameter::Number).then_some(number).into_iter().chain([wait]);
            page = page.saying(Paragraph::soft([lead])).asking(fields);
        }
        let takes_code = self.0.poll.is_none() || self.0.check.is_some();
        Ok(if takes_code { self.asking_for_code(page, reader, texts) } else { page })
    }

    fn asking_for_code(self, page: StepForm, reader: Reader, texts: &Texts) -> StepForm {
        let lead = reader.reads(Key("provider-code-lead"), Key("provider-code-lead-caller"), texts);
        let field = Field::typed(CODE, texts.text("provider-code"), Typing::Code).long(None, 32);
        page.saying(Paragraph::soft([lead])).asking([Field { is_required: self.0.poll.is_none(), ..field }])
    }
}

/// Whether a form comes from the page after a message.
pub(super) fn is_answer(form: &Form) -> bool {
    form.text(CODE).or(form.text(WAIT)).is_some()
}

/// Stands for the message in a position once the user has declined it, so that the page stops waiting.
fn declined(claim: &Claim<'_>) -> Result<ExchangeId, Failure> {
    Ok(ExchangeId(Uuid::from_bytes(claim.draw("declined", &[])?.first_chunk().copied().unwrap_or_default())))
}

pub(super) fn noting_refusal(mut page: StepForm, claim: &Claim<'_>) -> Result<StepForm, Failure> {
    if claim.position.pending == Some(declined(claim)?) {
        page.text.insert(0, claim.texts.text("provider-refused").into());
    }
    Ok(page)
}

#[derive(Clone, Copy)]
enum Reader {
    User,
    /// An operator with the user on the telephone.
    Operator,
}

impl Reader {
    fn of(claim: &Claim<'_>) -> Self {
        if claim.operator.is_some() { Self::Operator } else { Self::User }
    }

    fn reads(self, user: Key, operator: Key, texts: &Texts) -> String {
        match self {
            Self::User => texts.text(user.0),
            Self::Operator => texts.text(operator.0),
        }
    }
}

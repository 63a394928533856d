//! A text message, call or push notification by a provider: the user types a code, or approves on their telephone.
//!
//! A stranger's pages depend only on when the message was requested. They never read what became of it, since only real users
//! get one.

mod recipient;
mod sending;
mod verification;

pub(super) use recipient::ProviderRecipient;
pub(super) use sending::SendRecord;
pub(crate) use sending::{TextMessage, send_text};

use super::{AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::CredentialUse;
use passquorum_domain::config::factors::{MessageChannel, MessageProvider, ProviderParameter};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use recipient::RecipientLookup;
use uuid::Uuid;

/// The button that sends a message.
pub(super) const SEND_BUTTON: &str = "send";
const CODE_FIELD: &str = "code";
const WAIT_FIELD: &str = "wait";

#[derive(Clone, Copy)]
pub(super) struct ProviderMethod<'s>(pub(super) &'s MessageProvider);

/// The result of a form with a code, or of one that waits.
pub(super) enum ProviderOutcome {
    /// The telephone of this recipient has answered.
    Confirmed(Box<ProviderRecipient>),
    Unconfirmed(MethodOutcome),
}

#[async_trait]
impl FactorMethod for ProviderMethod<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.first_page(PromptAudience::User, texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(RecipientLookup::of(owner, self.0).await?.recipient().await?.is_ok())
    }
}

#[async_trait]
impl MethodDialogue for ProviderMethod<'_> {
    fn is_outside_factor(&self) -> bool {
        true
    }

    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let Some(id) = self.open_message(claim).await? else {
            return noting_refusal(self.first_page(PromptAudience::of(claim), &claim.texts), claim);
        };
        let mut page = self.second_page(claim, id, |recipient| recipient.masked).await?;
        if self.0.poll.is_none() {
            page.buttons.push(StepButton::new(SEND_BUTTON, claim.texts.text("send-another-code")));
        }
        Ok(page)
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        if self.0.sends() && (form.text(SEND_BUTTON).is_some() || !is_answer(form)) {
            return self.send(claim, None).await;
        }
        let recipient = match self.answer(claim, form).await? {
            ProviderOutcome::Confirmed(recipient) => recipient,
            ProviderOutcome::Unconfirmed(turn) => return Ok(turn),
        };
        let Some(id) = recipient.credential else { return Ok(MethodOutcome::Done) };
        let ports = &claim.app.ports;
        let action = Action::UseCredential { subject: claim.subject, id, used: CredentialUse::Message };
        let request = claim.command("message", &[&id.to_string(), &recipient.values.request_id])?;
        match ports.commit_as(request, claim.actor(), action, Some(ports.seal_detail(&claim.note)?)).await {
            Ok(_) => Ok(MethodOutcome::Done),
            // The number was removed since the message left, perhaps because the telephone was stolen.
            Err(failure) if failure.code == ErrorCode::TokenInvalid => {
                Ok(MethodOutcome::wrong("", MessageKey("provider-unreachable")))
            }
            Err(failure) => Err(failure),
        }
    }
}

impl ProviderMethod<'_> {
    /// The message that the page is about, while it is valid.
    pub(super) async fn open_message(
        self,
        claim: &IdentityClaim<'_>,
    ) -> Result<Option<ExchangeId>, AppError> {
        let Some(id) = claim.position.pending else { return Ok(None) };
        let state = claim.app.ports.current().await?;
        let now = claim.app.ports.now();
        Ok(state.exchange(claim.subject, id).filter(|one| now < one.begun.plus(self.0.life)).map(|_| id))
    }

    pub(super) fn send_label(self, texts: &Texts) -> String {
        match self.0.channel {
            MessageChannel::Sms => texts.text("provider-send-sms"),
            MessageChannel::Call => texts.text("provider-send-call"),
            MessageChannel::Push => texts.text("provider-send-push"),
        }
    }

    fn first_page(self, reader: PromptAudience, texts: &Texts) -> StepForm {
        let page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts);
        if !self.0.sends() {
            return self.asking_for_code(page, reader, texts);
        }
        let lead = match self.0.channel {
            MessageChannel::Sms => MessageKey("provider-lead-sms"),
            MessageChannel::Call => MessageKey("provider-lead-call"),
            MessageChannel::Push => MessageKey("provider-lead-push"),
        };
        page.saying(Paragraph::soft([reader.reads(lead, MessageKey("provider-lead-caller"), texts)]))
            .ending_with([StepButton::new(SEND_BUTTON, self.send_label(texts))])
    }

    /// The page after a message. `shown` is how much of the number the reader may see.
    pub(super) async fn second_page(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        shown: fn(ProviderRecipient) -> Option<String>,
    ) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let reader = PromptAudience::of(claim);
        let news = if claim.is_stranger {
            texts.text("provider-maybe-sent").into()
        } else {
            match self.sent(claim, id).await?.recipient.ok().and_then(shown) {
                Some(number) => Paragraph::about(texts.text("provider-sent-to"), number),
                None => texts.text("provider-sent").into(),
            }
        };
        let mut page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts).saying(news);
        if self.0.poll.is_some() {
            let lead =
                reader.reads(MessageKey("provider-approve"), MessageKey("provider-approve-caller"), texts);
            let label =
                reader.reads(MessageKey("provider-number"), MessageKey("provider-number-caller"), texts);
            let number =
                StepField::secret_shown("match", label, InputKind::Shown, &sending::number(claim, id)?);
            // A user who wants to type a code needs time to begin.
            let seconds = if self.0.check.is_some() { 15 } else { 1 };
            let wait =
                StepField::new(WAIT_FIELD, texts.text("provider-waiting"), InputKind::Wait { seconds });
            let fields = self.0.uses(ProviderParameter::Number).then_some(number).into_iter().chain([wait]);
            page = page.saying(Paragraph::soft([lead])).asking(fields);
        }
        let takes_code = self.0.poll.is_none() || self.0.check.is_some();
        Ok(if takes_code { self.asking_for_code(page, reader, texts) } else { page })
    }

    fn asking_for_code(self, page: StepForm, reader: PromptAudience, texts: &Texts) -> StepForm {
        let lead =
            reader.reads(MessageKey("provider-code-lead"), MessageKey("provider-code-lead-caller"), texts);
        let field =
            StepField::typed(CODE_FIELD, texts.text("provider-code"), TextInputKind::Code).long(None, 32);
        page.saying(Paragraph::soft([lead]))
            .asking([StepField { is_required: self.0.poll.is_none(), ..field }])
    }
}

/// Whether a form comes from the page after a message.
pub(super) fn is_answer(form: &FormData) -> bool {
    form.text(CODE_FIELD).or(form.text(WAIT_FIELD)).is_some()
}

/// Stands for the message in a position once the user has declined it, so that the page stops waiting.
fn declined(claim: &IdentityClaim<'_>) -> Result<ExchangeId, AppError> {
    Ok(ExchangeId(Uuid::from_bytes(claim.draw("declined", &[])?.first_chunk().copied().unwrap_or_default())))
}

pub(super) fn noting_refusal(mut page: StepForm, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
    if claim.position.pending == Some(declined(claim)?) {
        page.text.insert(0, claim.texts.text("provider-refused").into());
    }
    Ok(page)
}

#[derive(Clone, Copy)]
enum PromptAudience {
    User,
    /// An operator with the user on the telephone.
    Operator,
}

impl PromptAudience {
    fn of(claim: &IdentityClaim<'_>) -> Self {
        if claim.operator.is_some() { Self::Operator } else { Self::User }
    }

    fn reads(self, user: MessageKey, operator: MessageKey, texts: &Texts) -> String {
        match self {
            Self::User => texts.text(user.0),
            Self::Operator => texts.text(operator.0),
        }
    }
}

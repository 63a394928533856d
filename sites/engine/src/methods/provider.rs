//! A text message, call or push notification by a provider: the user types a code, or approves on their telephone.
//!
//! A stranger's pages depend only on when the message was requested. They never read what became of it, since only real users
//! get one.

mod recipient;
mod sending;
mod verification;

pub(super) use recipient::{ProviderRecipient, build_recipient};
pub(super) use sending::SendRecord;
pub(crate) use sending::{TextMessage, send_text};

use super::suspension::METHOD_SUSPENDED;
use super::{AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::{CredentialKind, CredentialUse};
use passquorum_domain::authentication::grant::MethodId;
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

#[async_methods]
impl FactorMethod for ProviderMethod<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.start_page(PromptAudience::User, texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(RecipientLookup::new(owner, self.0).await?.resolve().await?.is_ok())
    }
}

#[async_methods]
impl MethodDialogue for ProviderMethod<'_> {
    fn is_external_factor(&self) -> bool {
        true
    }

    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let Some(id) = self.pending_message(claim).await? else {
            return with_refusal_notice(
                self.start_page(PromptAudience::for_claim(claim), &claim.texts),
                claim,
            );
        };
        let mut page = self.confirmation_page(claim, id, |recipient| recipient.masked).await?;
        if self.0.poll.is_none() {
            page.buttons.push(StepButton::new(SEND_BUTTON, claim.texts.text("send-another-code")));
        }
        Ok(page)
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        if self.0.sends_message() && (form.text(SEND_BUTTON).is_some() || !is_confirmation(form)) {
            return self.send(claim, None).await;
        }
        let recipient = match self.confirm(claim, form).await? {
            ProviderOutcome::Confirmed(recipient) => recipient,
            ProviderOutcome::Unconfirmed(outcome) => return Ok(outcome),
        };
        let Some(id) = recipient.credential else { return Ok(MethodOutcome::Done(None)) };
        if claim.is_suspended(&MethodId::Credential(CredentialKind::Phone, id)) {
            return Ok(MethodOutcome::rejected("", METHOD_SUSPENDED));
        }
        let ports = &claim.app.ports;
        let action = Action::UseCredential { subject: claim.subject, id, used: CredentialUse::Message };
        let request = claim.command_id("message", &[&id.to_string(), &recipient.values.request_id])?;
        match ports
            .commit_with_id(request, claim.actor(), action, Some(ports.seal_detail(&claim.note)?))
            .await
        {
            Ok(_) => Ok(MethodOutcome::Done(Some(id))),
            // The number was removed since the message left, perhaps because the telephone was stolen.
            Err(error) if error.code == ErrorCode::TokenInvalid => {
                Ok(MethodOutcome::rejected("", MessageKey("provider-unreachable")))
            }
            Err(error) => Err(error),
        }
    }
}

impl ProviderMethod<'_> {
    /// The message that the page is about, while it is valid.
    pub(super) async fn pending_message(
        self,
        claim: &IdentityClaim<'_>,
    ) -> Result<Option<ExchangeId>, AppError> {
        let Some(id) = claim.position.pending else { return Ok(None) };
        let state = claim.app.ports.current_state().await?;
        let now = claim.app.ports.now();
        Ok(state
            .exchange(claim.subject, id)
            .filter(|exchange| now < exchange.started_at.plus(self.0.life))
            .map(|_| id))
    }

    pub(super) fn send_label(self, texts: &Texts) -> String {
        match self.0.channel {
            MessageChannel::Sms => texts.text("provider-send-sms"),
            MessageChannel::Call => texts.text("provider-send-call"),
            MessageChannel::Push => texts.text("provider-send-push"),
        }
    }

    fn start_page(self, audience: PromptAudience, texts: &Texts) -> StepForm {
        let page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts);
        if !self.0.sends_message() {
            return self.with_code_field(page, audience, texts);
        }
        let lead = match self.0.channel {
            MessageChannel::Sms => MessageKey("provider-lead-sms"),
            MessageChannel::Call => MessageKey("provider-lead-call"),
            MessageChannel::Push => MessageKey("provider-lead-push"),
        };
        page.with_text(Paragraph::muted([audience.select_text(
            lead,
            MessageKey("provider-lead-caller"),
            texts,
        )]))
        .with_buttons([StepButton::new(SEND_BUTTON, self.send_label(texts))])
    }

    /// The page after a message. `visible_number` is how much of the number the reader may see.
    pub(super) async fn confirmation_page(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        visible_number: fn(ProviderRecipient) -> Option<String>,
    ) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let audience = PromptAudience::for_claim(claim);
        let status = if claim.is_unverified {
            texts.text("provider-maybe-sent").into()
        } else {
            match self.wait_for_send(claim, id).await?.recipient.ok().and_then(visible_number) {
                Some(number) => Paragraph::with_emphasis(texts.text("provider-sent-to"), number),
                None => texts.text("provider-sent").into(),
            }
        };
        let mut page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts).with_text(status);
        if self.0.poll.is_some() {
            let lead = audience.select_text(
                MessageKey("provider-approve"),
                MessageKey("provider-approve-caller"),
                texts,
            );
            let label = audience.select_text(
                MessageKey("provider-number"),
                MessageKey("provider-number-caller"),
                texts,
            );
            let number = StepField::displayed_secret(
                "match",
                label,
                InputKind::Shown,
                &sending::match_number(claim, id)?,
            );
            // A user who wants to type a code needs time to begin.
            let seconds = if self.0.check.is_some() { 15 } else { 1 };
            let wait =
                StepField::new(WAIT_FIELD, texts.text("provider-waiting"), InputKind::Wait { seconds });
            let fields = self.0.uses(ProviderParameter::Number).then_some(number).into_iter().chain([wait]);
            page = page.with_text(Paragraph::muted([lead])).with_fields(fields);
        }
        let takes_code = self.0.poll.is_none() || self.0.check.is_some();
        Ok(if takes_code { self.with_code_field(page, audience, texts) } else { page })
    }

    fn with_code_field(self, page: StepForm, audience: PromptAudience, texts: &Texts) -> StepForm {
        let lead = audience.select_text(
            MessageKey("provider-code-lead"),
            MessageKey("provider-code-lead-caller"),
            texts,
        );
        let field = StepField::text_input(CODE_FIELD, texts.text("provider-code"), TextInputKind::Code)
            .with_length(None, 32);
        page.with_text(Paragraph::muted([lead]))
            .with_fields([StepField { is_required: self.0.poll.is_none(), ..field }])
    }
}

/// Whether a form comes from the page after a message.
pub(super) fn is_confirmation(form: &FormData) -> bool {
    form.text(CODE_FIELD).or(form.text(WAIT_FIELD)).is_some()
}

/// Stands for the message in a position once the user has declined it, so that the page stops waiting.
fn declined_marker(claim: &IdentityClaim<'_>) -> Result<ExchangeId, AppError> {
    Ok(ExchangeId(Uuid::from_bytes(
        claim.derive_bytes("declined", &[])?.first_chunk().copied().unwrap_or_default(),
    )))
}

pub(super) fn with_refusal_notice(
    mut page: StepForm,
    claim: &IdentityClaim<'_>,
) -> Result<StepForm, AppError> {
    if claim.position.pending == Some(declined_marker(claim)?) {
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
    fn for_claim(claim: &IdentityClaim<'_>) -> Self {
        if claim.operator.is_some() { Self::Operator } else { Self::User }
    }

    fn select_text(self, user: MessageKey, operator: MessageKey, texts: &Texts) -> String {
        match self {
            Self::User => texts.text(user.0),
            Self::Operator => texts.text(operator.0),
        }
    }
}

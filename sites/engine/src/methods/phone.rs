//! The registration of a telephone number. The user confirms it as they would prove a claim with it.

use super::credential_changes::VerifiedCredential;
use super::guard::ChangePermit;
use super::provider::{ProviderMethod, ProviderOutcome, SEND_BUTTON, SendRecord, is_answer, noting_refusal};
use super::{IdentityClaim, MethodDialogue, MethodOutcome, REGISTRATION_FORM_KIND, credential_changes};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::{FactorSettings, MessageProvider};
use passquorum_domain::types::time::Span;
use passquorum_factors::phone::{PhoneNumber, PhoneNumberError};

const NUMBER_FIELD: &str = "number";
/// The button that leads back to the number.
const OTHER_NUMBER_BUTTON: &str = "other-number";

pub(super) struct PhoneRegistration<'s> {
    first: &'s MessageProvider,
    /// Each has a button, since a landline takes no text message.
    others: Vec<&'s MessageProvider>,
    permit: ChangePermit,
}

impl<'s> PhoneRegistration<'s> {
    pub(super) fn of(settings: &'s FactorSettings, permit: ChangePermit) -> Option<Self> {
        let mut providers = settings.for_registered_numbers();
        Some(Self { first: providers.next()?, others: providers.collect(), permit })
    }

    /// The provider of the message that the page is about.
    async fn sender(&self, claim: &IdentityClaim<'_>) -> Result<Option<ProviderMethod<'s>>, AppError> {
        let Some(id) = claim.position.pending else { return Ok(None) };
        if claim.app.ports.current().await?.exchange(claim.subject, id).is_none() {
            return Ok(None);
        }
        let sent: SendRecord = claim.exchanges().result(id, Span::seconds(0)).await?;
        let mut all = std::iter::once(self.first).chain(self.others.iter().copied());
        Ok(all.find(|provider| provider.name == sent.provider).map(ProviderMethod))
    }

    fn number_page(&self, claim: &IdentityClaim<'_>) -> StepForm {
        let texts = &claim.texts;
        let field = StepField::typed(NUMBER_FIELD, texts.text("new-phone-number"), TextInputKind::Words)
            .long(None, 40);
        let first = if self.others.is_empty() {
            ProviderMethod(self.first).send_label(texts)
        } else {
            self.first.label.clone()
        };
        let others =
            self.others.iter().map(|provider| StepButton::new(&button(provider), provider.label.clone()));
        StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-phone-title"), texts)
            .saying(Paragraph::soft([texts.text("new-phone-lead")]))
            .asking([StepField { hints: vec![texts.text("new-phone-hint")], ..field }])
            .ending_with(std::iter::once(StepButton::new(SEND_BUTTON, first)).chain(others))
    }

    async fn send(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let pressed = self.others.iter().copied().find(|provider| form.text(&button(provider)).is_some());
        let provider = pressed.unwrap_or(self.first);
        match PhoneNumber::for_provider(form.text(NUMBER_FIELD).unwrap_or(""), provider) {
            Ok(number) => ProviderMethod(provider).send(claim, Some(number.canonical())).await,
            Err(
                PhoneNumberError::Malformed
                | PhoneNumberError::InvalidLength
                | PhoneNumberError::Ambiguous
                | PhoneNumberError::NoCountry,
            ) => Ok(MethodOutcome::wrong(NUMBER_FIELD, MessageKey("new-phone-wrong"))),
            Err(PhoneNumberError::NotAllowed | PhoneNumberError::Extension) => {
                Ok(MethodOutcome::wrong(NUMBER_FIELD, MessageKey("new-phone-not-allowed")))
            }
        }
    }
}

#[async_trait]
impl MethodDialogue for PhoneRegistration<'_> {
    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        if let Some(sender) = self.sender(claim).await?
            && let Some(id) = sender.open_message(claim).await?
        {
            let mut page = sender.second_page(claim, id, |recipient| recipient.number).await?;
            page.buttons.push(StepButton::new(OTHER_NUMBER_BUTTON, claim.texts.text("new-phone-other")));
            return Ok(StepForm {
                kind: REGISTRATION_FORM_KIND.to_owned(),
                title: claim.texts.text("new-phone-title"),
                ..page
            });
        }
        noting_refusal(self.number_page(claim), claim)
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        if form.text(OTHER_NUMBER_BUTTON).is_some() {
            return Ok(MethodOutcome::Next(None));
        }
        if !is_answer(form) {
            return self.send(claim, form).await;
        }
        let Some(sender) = self.sender(claim).await? else { return Ok(MethodOutcome::Next(None)) };
        match sender.answer(claim, form).await? {
            ProviderOutcome::Confirmed(recipient) => {
                let (masked, number) = recipient.masked.zip(recipient.number).ok_or_else(super::gone)?;
                credential_changes::add(
                    claim,
                    &self.permit,
                    VerifiedCredential::of(CredentialKind::Phone, masked, number),
                )
                .await
            }
            ProviderOutcome::Unconfirmed(turn) => Ok(turn),
        }
    }
}

fn button(provider: &MessageProvider) -> String {
    format!("{SEND_BUTTON}-{}", provider.name)
}

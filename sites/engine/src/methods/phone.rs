//! The registration of a telephone number. The user confirms it as they would prove a claim with it.

use super::credential_changes::VerifiedCredential;
use super::guard::ChangePermit;
use super::provider::{
    ProviderMethod, ProviderOutcome, SEND_BUTTON, SendRecord, is_confirmation, with_refusal_notice,
};
use super::{IdentityClaim, MethodDialogue, MethodOutcome, REGISTRATION_FORM_KIND, credential_changes};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::{FactorSettings, MessageProvider};
use passquorum_domain::types::time::Span;
use passquorum_factors::phone::{PhoneNumber, PhoneNumberError};

const NUMBER_FIELD: &str = "number";
/// The button that leads back to the number.
const OTHER_NUMBER_BUTTON: &str = "other-number";

pub(super) struct PhoneRegistration<'s> {
    default_provider: &'s MessageProvider,
    /// Each has a button, since a landline takes no text message.
    other_providers: Vec<&'s MessageProvider>,
    permit: ChangePermit,
}

impl<'s> PhoneRegistration<'s> {
    pub(super) fn from_settings(settings: &'s FactorSettings, permit: ChangePermit) -> Option<Self> {
        let mut providers = settings.phone_providers();
        Some(Self { default_provider: providers.next()?, other_providers: providers.collect(), permit })
    }

    /// The provider of the message that the page is about.
    async fn pending_provider(
        &self,
        claim: &IdentityClaim<'_>,
    ) -> Result<Option<ProviderMethod<'s>>, AppError> {
        let Some(id) = claim.position.pending else { return Ok(None) };
        if claim.app.ports.current_state().await?.exchange(claim.subject, id).is_none() {
            return Ok(None);
        }
        let record: SendRecord = claim.exchanges().wait_for_result(id, Span::seconds(0)).await?;
        let mut providers =
            std::iter::once(self.default_provider).chain(self.other_providers.iter().copied());
        Ok(providers.find(|provider| provider.name == record.provider).map(ProviderMethod))
    }

    fn number_page(&self, claim: &IdentityClaim<'_>) -> StepForm {
        let texts = &claim.texts;
        let field = StepField::text_input(NUMBER_FIELD, texts.text("new-phone-number"), TextInputKind::Words)
            .with_length(None, 40);
        let first = if self.other_providers.is_empty() {
            ProviderMethod(self.default_provider).send_label(texts)
        } else {
            self.default_provider.label.clone()
        };
        let others = self
            .other_providers
            .iter()
            .map(|provider| StepButton::new(&button_name(provider), provider.label.clone()));
        StepForm::new(REGISTRATION_FORM_KIND, texts.text("new-phone-title"), texts)
            .with_text(Paragraph::muted([texts.text("new-phone-lead")]))
            .with_fields([StepField { hints: vec![texts.text("new-phone-hint")], ..field }])
            .with_buttons(std::iter::once(StepButton::new(SEND_BUTTON, first)).chain(others))
    }

    async fn send(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        let selected =
            self.other_providers.iter().copied().find(|provider| form.text(&button_name(provider)).is_some());
        let provider = selected.unwrap_or(self.default_provider);
        match PhoneNumber::for_provider(form.text(NUMBER_FIELD).unwrap_or(""), provider) {
            Ok(number) => ProviderMethod(provider).send(claim, Some(number.canonical())).await,
            Err(
                PhoneNumberError::Malformed
                | PhoneNumberError::InvalidLength
                | PhoneNumberError::Ambiguous
                | PhoneNumberError::NoCountry,
            ) => Ok(MethodOutcome::rejected(NUMBER_FIELD, MessageKey("new-phone-wrong"))),
            Err(PhoneNumberError::NotAllowed | PhoneNumberError::Extension) => {
                Ok(MethodOutcome::rejected(NUMBER_FIELD, MessageKey("new-phone-not-allowed")))
            }
        }
    }
}

#[async_methods]
impl MethodDialogue for PhoneRegistration<'_> {
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        if let Some(sender) = self.pending_provider(claim).await?
            && let Some(id) = sender.pending_message(claim).await?
        {
            let mut page = sender.confirmation_page(claim, id, |recipient| recipient.number).await?;
            page.buttons.push(StepButton::new(OTHER_NUMBER_BUTTON, claim.texts.text("new-phone-other")));
            return Ok(StepForm {
                kind: REGISTRATION_FORM_KIND.to_owned(),
                title: claim.texts.text("new-phone-title"),
                ..page
            });
        }
        with_refusal_notice(self.number_page(claim), claim)
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        if form.text(OTHER_NUMBER_BUTTON).is_some() {
            return Ok(MethodOutcome::Next(None));
        }
        if !is_confirmation(form) {
            return self.send(claim, form).await;
        }
        let Some(sender) = self.pending_provider(claim).await? else { return Ok(MethodOutcome::Next(None)) };
        match sender.confirm(claim, form).await? {
            ProviderOutcome::Confirmed(recipient) => {
                let (masked, number) =
                    recipient.masked.zip(recipient.number).ok_or_else(super::method_removed_error)?;
                credential_changes::add(
                    claim,
                    &self.permit,
                    VerifiedCredential::new(CredentialKind::Phone, masked, number),
                )
                .await
            }
            ProviderOutcome::Unconfirmed(outcome) => Ok(outcome),
        }
    }
}

fn button_name(provider: &MessageProvider) -> String {
    format!("{SEND_BUTTON}-{}", provider.name)
}

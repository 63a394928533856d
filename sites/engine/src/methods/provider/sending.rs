//! Sends a message at most once. An unknown name and a user without a number begin the same exchange, which sends nothing.

use super::ProviderMethod;
use super::recipient::{ProviderRecipient, RecipientLookup};
use crate::app::App;
use crate::attempt::{CountedAttempt, limits};
use crate::error::AppError;
use crate::locale::{Message, MessageKey, Texts};
use crate::methods::FactorOwner;
use crate::methods::exchanges::ExchangeRunner;
use crate::methods::{IdentityClaim, MethodOutcome};
use crate::outcomes;
use crate::ports::Ports;
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::config::factors::{MessageChannel, MessageProvider, ProviderParameter};
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_factors::oauth::{self, AccessTokenCache};
use passquorum_factors::phone::PhoneNumber;
use passquorum_factors::provider::{ProviderClient, ProviderError, ProviderVariables, voice_language};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use zeroize::Zeroizing;

/// The time for the directory and for a commit, besides the provider's time.
const TIMEOUT_MARGIN: Span = Span::seconds(5);

/// The result of the exchange that sends a message.
#[derive(Serialize, Deserialize)]
pub(crate) struct SendRecord {
    pub(crate) provider: Identifier,
    /// Who got the message, or why there was no one to send it to.
    pub(super) recipient: Result<ProviderRecipient, String>,
    /// The attempt that a request for approval is.
    pub(super) attempt: Option<CountedAttempt>,
}

impl ProviderMethod<'_> {
    /// Sends a message to the user, or to a number that they want to register.
    pub(crate) async fn send(
        self,
        claim: &IdentityClaim<'_>,
        to: Option<String>,
    ) -> Result<MethodOutcome, AppError> {
        let id = claim.exchange_id("message", &[self.0.name.as_str(), to.as_deref().unwrap_or("")])?;
        if claim.app.ports.current_state().await?.exchange(claim.subject, id).is_none() {
            self.start(claim, id, to).await?;
        }
        if !claim.is_unverified {
            self.wait_for_send(claim, id).await?.recipient.map_err(unreachable_error)?;
        }
        Ok(MethodOutcome::Next(Some(id)))
    }

    async fn start(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        to: Option<String>,
    ) -> Result<(), AppError> {
        let attempt = self.check_limits(claim, id).await?;
        let user = attempt.as_ref().map_or(claim.user, |attempt| attempt.admit(claim.user));
        let mut lookup = RecipientLookup::new(FactorOwner { user, ..claim.owner() }, self.0).await?;
        // A mistyped number says nothing about the provider.
        let user = to.is_none().then_some(claim.subject);
        lookup.number_override = to.map(|to| (None, to)).or(lookup.number_override);
        let client = self.client(claim.app)?;
        let default_message = self.default_message(claim);
        let number = match_number(claim, id)?;
        let code = self.0.uses_realm_code().then(|| self.derive_code(claim, id)).transpose()?;
        // An administrator's own message has no translations.
        let texts = if self.0.message.is_empty() { &claim.texts } else { &claim.app.texts_in(None) };
        let language = voice_language(texts.language());
        let ports = claim.app.ports.clone();
        let work = async move {
            let mut recipient = lookup.resolve().await.map_err(directory_cause)?;
            if let Ok(ProviderRecipient { values, .. }) = &mut recipient {
                (values.request_id, values.number, values.language) = (id.to_string(), number, language);
                let result = client
                    .start(values, code.as_ref().map_or("", EmailCodeText::expose), &default_message)
                    .await;
                if let Some(user) = user {
                    outcomes::record_message(&ports, &client.provider.name, user, result.as_ref().err());
                }
                values.reference = result.map_err(|error| provider_cause(&client, &error))?;
            }
            Ok(SendRecord { provider: client.provider.name, recipient, attempt })
        };
        let kind = if claim.has_separate_message_quota() {
            ExchangeKind::MessageAfterProof
        } else {
            ExchangeKind::Message
        };
        claim.exchanges().start(id, kind, work).await
    }

    /// A request for approval is an attempt: a tired user may approve it. A code is counted when it is typed.
    async fn check_limits(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<Option<CountedAttempt>, AppError> {
        if self.0.poll.is_some() {
            return claim.count_attempt(Some(GuessableMethod::Provider), &[&id.to_string()]).await.map(Some);
        }
        if claim.operator.is_none() {
            limits::count_step(&claim.app.ports, claim.origin, claim.claimant.dialogue).await?;
        }
        claim.attempt(Some(GuessableMethod::Provider)).check_locks().await.map(|()| None)
    }

    /// What became of a message. It waits for the provider's answer.
    pub(super) async fn wait_for_send(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<SendRecord, AppError> {
        claim.exchanges().wait_for_result(id, self.result_timeout()).await
    }

    pub(super) fn result_timeout(self) -> Span {
        Span(
            self.0.timeout.0
                + TIMEOUT_MARGIN.0
                + self.0.token_url.as_ref().map_or(0, |_| oauth::REQUEST_TIMEOUT.0),
        )
    }

    /// It derives from the dialogue's session, so it proves nothing in another run.
    pub(super) fn derive_code(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<EmailCodeText, AppError> {
        let random = claim.derive_bytes("message code", &[self.0.name.as_str(), &id.to_string()])?;
        Ok(EmailCodeText::from_random(random.first_chunk().copied().unwrap_or_default(), self.0.digits))
    }

    pub(super) fn client(self, app: &App) -> Result<ProviderClient, AppError> {
        self.client_with(&app.ports, app.provider_tokens.clone())
    }

    fn client_with(self, ports: &Ports, tokens: AccessTokenCache) -> Result<ProviderClient, AppError> {
        let mut password = Zeroizing::new(String::new());
        if let Some(sealed) = &self.0.password {
            let plaintext = ports.vault.open(KeyPurpose::ServiceSecret, &self.0.context(), sealed)?;
            password.push_str(std::str::from_utf8(&plaintext).map_err(AppError::internal)?);
        }
        Ok(ProviderClient {
            services: Arc::clone(&ports.services),
            provider: self.0.clone(),
            password,
            tokens,
            now: ports.now(),
        })
    }

    fn default_message(self, claim: &IdentityClaim<'_>) -> String {
        let code = ProviderParameter::Code.as_str().to_owned();
        let organisation = claim.config.general.organisation.clone();
        claim.texts.format(&match (self.0.uses_realm_code(), self.0.channel) {
            (true, MessageChannel::Call) => MessageKey("provider-message-call").with("code", code),
            (true, _) => {
                MessageKey("provider-message-code").with("code", code).with("organisation", organisation)
            }
            (false, _) => MessageKey("provider-message-approve").with("organisation", organisation),
        })
    }
}

pub(crate) struct TextMessage {
    pub(crate) secret: Zeroizing<String>,
    pub(crate) message: Message,
    pub(crate) texts: Texts,
}

/// Sends a text of the realm's own, with a secret in the place of `%CODE%`, and waits for the provider's answer.
pub(crate) async fn send_text(
    tokens: &AccessTokenCache,
    exchanges: &ExchangeRunner<'_>,
    id: ExchangeId,
    provider: &MessageProvider,
    to: &PhoneNumber,
    text: TextMessage,
) -> Result<(), AppError> {
    let TextMessage { secret, message, texts } = text;
    let provider = MessageProvider { message: String::new(), ..provider.clone() };
    let client = ProviderMethod(&provider).client_with(exchanges.ports, tokens.clone())?;
    let values = ProviderVariables {
        to: to.format(provider.number_format),
        request_id: id.to_string(),
        language: voice_language(texts.language()),
        ..ProviderVariables::default()
    };
    let (ports, user) = (exchanges.ports.clone(), exchanges.subject);
    let work = async move {
        let result = client.start(&values, &secret, &texts.format(&message)).await;
        outcomes::record_message(&ports, &client.provider.name, user, result.as_ref().err());
        result.map(drop).map_err(|error| provider_cause(&client, &error))
    };
    exchanges.start(id, ExchangeKind::MessageAfterProof, work).await?;
    exchanges.wait_for_result(id, ProviderMethod(&provider).result_timeout()).await
}

/// The two digits that both the page and the notification show.
pub(super) fn match_number(claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<String, AppError> {
    let [high, low, ..] = claim.derive_bytes("message number", &[&id.to_string()])?;
    Ok((10 + u16::from_be_bytes([high, low]) % 90).to_string())
}

pub(super) fn unreachable_error(cause: String) -> AppError {
    AppError::new(ErrorCode::ServiceFailed).with_message(MessageKey("provider-unreachable")).with_cause(cause)
}

pub(super) fn provider_cause(client: &ProviderClient, error: &ProviderError) -> String {
    format!("provider {}: {error}", client.provider.name)
}

pub(super) fn directory_cause(error: AppError) -> String {
    format!("the user's attributes cannot be read: {}", error.cause.as_deref().unwrap_or("no cause is known"))
}

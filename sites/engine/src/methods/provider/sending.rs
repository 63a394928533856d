//! Sends a message at most once. An unknown name and a user without a number begin the same exchange, which sends nothing.

use super::ProviderMethod;
use super::recipient::{ProviderRecipient, RecipientLookup};
use crate::app::App;
use crate::attempt::{CountedAttempt, limits};
use crate::error::AppError;
use crate::locale::{Message, MessageKey, Texts};
use crate::methods::exchanges::ExchangeRunner;
use crate::methods::{IdentityClaim, MethodOutcome};
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::config::factors::{MessageChannel, MessageProvider, ProviderParameter};
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_factors::oauth;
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
        let id = claim.exchange("message", &[self.0.name.as_str(), to.as_deref().unwrap_or("")])?;
        if claim.app.ports.current().await?.exchange(claim.subject, id).is_none() {
            self.start(claim, id, to).await?;
        }
        if !claim.is_stranger {
            self.sent(claim, id).await?.recipient.map_err(out_of_reach)?;
        }
        Ok(MethodOutcome::Next(Some(id)))
    }

    async fn start(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        to: Option<String>,
    ) -> Result<(), AppError> {
        let attempt = self.admit(claim, id).await?;
        let mut lookup = RecipientLookup::of(claim.owner(), self.0).await?;
        lookup.own = to.map(|to| (None, to)).or(lookup.own);
        let client = self.client(claim.app)?;
        let usual = self.usual_message(claim);
        let number = number(claim, id)?;
        let code = self.0.has_own_code().then(|| self.code(claim, id)).transpose()?;
        // An administrator's own message has no translations.
        let texts = if self.0.message.is_empty() { &claim.texts } else { &claim.app.texts_in(None) };
        let language = voice_language(texts.language());
        let work = async move {
            let mut recipient = lookup.recipient().await.map_err(directory_cause)?;
            if let Ok(ProviderRecipient { values, .. }) = &mut recipient {
                (values.request_id, values.number, values.language) = (id.to_string(), number, language);
                let started =
                    client.start(values, code.as_ref().map_or("", EmailCodeText::expose), &usual).await;
                values.reference = started.map_err(|error| cause(&client, &error))?;
            }
            Ok(SendRecord { provider: client.provider.name, recipient, attempt })
        };
        let kind =
            if claim.has_own_messages() { ExchangeKind::MessageAfterProof } else { ExchangeKind::Message };
        claim.exchanges().start(id, kind, work).await
    }

    /// A request for approval is an attempt: a tired user may approve it. A code is counted when it is typed.
    async fn admit(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<Option<CountedAttempt>, AppError> {
        if self.0.poll.is_some() {
            return claim.count(Some(GuessableMethod::Provider), &[&id.to_string()]).await.map(Some);
        }
        if claim.operator.is_none() {
            limits::count_step(&claim.app.ports, claim.origin, claim.claimant.dialogue).await?;
        }
        claim.attempt(Some(GuessableMethod::Provider)).check_locks().await.map(|()| None)
    }

    /// What became of a message. It waits for the provider's answer.
    pub(super) async fn sent(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<SendRecord, AppError> {
        claim.exchanges().result(id, self.patience()).await
    }

    pub(super) fn patience(self) -> Span {
        Span(
            self.0.timeout.0
                + TIMEOUT_MARGIN.0
                + self.0.token_url.as_ref().map_or(0, |_| oauth::REQUEST_TIMEOUT.0),
        )
    }

    /// It derives from the dialogue's session, so it proves nothing in another run.
    pub(super) fn code(self, claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<EmailCodeText, AppError> {
        let random = claim.draw("message code", &[self.0.name.as_str(), &id.to_string()])?;
        Ok(EmailCodeText::made_of(random.first_chunk().copied().unwrap_or_default(), self.0.digits))
    }

    pub(super) fn client(self, app: &App) -> Result<ProviderClient, AppError> {
        let ports = &app.ports;
        let tokens = app.provider_tokens.clone();
        let mut password = Zeroizing::new(String::new());
        if let Some(sealed) = &self.0.password {
            let clear = ports.vault.open(KeyPurpose::ServiceSecret, &self.0.context(), sealed)?;
            password.push_str(std::str::from_utf8(&clear).map_err(AppError::internal)?);
        }
        Ok(ProviderClient {
            services: Arc::clone(&ports.services),
            provider: self.0.clone(),
            password,
            tokens,
            now: ports.now(),
        })
    }

    fn usual_message(self, claim: &IdentityClaim<'_>) -> String {
        let code = ProviderParameter::Code.written().to_owned();
        let organisation = claim.config.general.organisation.clone();
        claim.texts.say(&match (self.0.has_own_code(), self.0.channel) {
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
    app: &App,
    exchanges: &ExchangeRunner<'_>,
    id: ExchangeId,
    provider: &MessageProvider,
    to: &PhoneNumber,
    text: TextMessage,
) -> Result<(), AppError> {
    let TextMessage { secret, message, texts } = text;
    let provider = MessageProvider { message: String::new(), ..provider.clone() };
    let client = ProviderMethod(&provider).client(app)?;
    let values = ProviderVariables {
        to: to.formatted(provider.number_format),
        request_id: id.to_string(),
        language: voice_language(texts.language()),
        ..ProviderVariables::default()
    };
    let work = async move {
        client
            .start(&values, &secret, &texts.say(&message))
            .await
            .map(drop)
            .map_err(|error| cause(&client, &error))
    };
    exchanges.start(id, ExchangeKind::MessageAfterProof, work).await?;
    exchanges.result(id, ProviderMethod(&provider).patience()).await
}

/// The two digits that both the page and the notification show.
pub(super) fn number(claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<String, AppError> {
    let [high, low, ..] = claim.draw("message number", &[&id.to_string()])?;
    Ok((10 + u16::from_be_bytes([high, low]) % 90).to_string())
}

pub(super) fn out_of_reach(cause: String) -> AppError {
    AppError::new(ErrorCode::ServiceFailed).saying(MessageKey("provider-unreachable")).because(cause)
}

pub(super) fn cause(client: &ProviderClient, error: &ProviderError) -> String {
    format!("provider {}: {error}", client.provider.name)
}

pub(super) fn directory_cause(failure: AppError) -> String {
    format!(
        "the user's attributes cannot be read: {}",
        failure.cause.as_deref().unwrap_or("no cause is known")
    )
}

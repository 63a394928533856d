//! Checks a typed code, and waits for an approval.
//!
//! Only a real user causes a request to the provider. So a stranger gets one answer for everything but success, after a fixed time.

use super::recipient::{ProviderRecipient, RecipientLookup};
use super::sending::{SendRecord, directory_cause, provider_cause, unreachable_error};
use super::{CODE_FIELD, ProviderMethod, ProviderOutcome, declined_marker};
use crate::attempt::failure;
use crate::error::AppError;
use crate::locale::{MessageKey, text};
use crate::methods::{IdentityClaim, MethodOutcome};
use crate::visitor::FormData;
use passquorum_domain::authentication::email_code::EmailCodeText;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use std::time::Duration;
use subtle::ConstantTimeEq as _;
use tokio::time::{Instant, sleep, sleep_until, timeout_at};

/// The time between two questions whether the user has approved.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// A stranger's fixed time is the provider's timeout and this.
const TIMEOUT_MARGIN: Duration = Duration::from_secs(1);

impl ProviderMethod<'_> {
    pub(crate) async fn confirm(
        self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<ProviderOutcome, AppError> {
        let message = self.pending_message(claim).await?;
        let code = form.text(CODE_FIELD).unwrap_or("").trim();
        match message {
            None if self.0.sends_message() => {
                Ok(ProviderOutcome::Unconfirmed(MethodOutcome::rejected("", MessageKey("provider-expired"))))
            }
            Some(id) if self.0.uses_realm_code() => self.verify_local_code(claim, id, code).await,
            Some(id) if self.0.poll.is_some() && (code.is_empty() || self.0.check.is_none()) => {
                self.wait_for_approval(claim, id).await
            }
            _ => self.verify_remote_code(claim, message, code).await,
        }
    }

    async fn verify_local_code(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        code: &str,
    ) -> Result<ProviderOutcome, AppError> {
        let Some(code) = EmailCodeText::parse(code, self.0.digits) else {
            return Ok(ProviderOutcome::Unconfirmed(MethodOutcome::rejected(
                CODE_FIELD,
                text::malformed_code(self.0.digits),
            )));
        };
        let attempt =
            claim.count_attempt(Some(GuessableMethod::Provider), &[&id.to_string(), code.expose()]).await?;
        let is_correct = code.expose().as_bytes().ct_eq(self.derive_code(claim, id)?.expose().as_bytes());
        // A code that was never sent can still be guessed.
        if bool::from(is_correct)
            && attempt.admit(claim.user).is_some()
            && let Ok(recipient) = self.wait_for_send(claim, id).await?.recipient
        {
            claim.record_success(&attempt).await;
            return Ok(ProviderOutcome::Confirmed(recipient.into()));
        }
        claim
            .record_failure(
                &attempt,
                CODE_FIELD,
                claim.wrong_code_message(text::WRONG_CODE),
                [failure::PROVIDER, failure::INVALID],
            )
            .await
            .map(ProviderOutcome::Unconfirmed)
    }

    async fn verify_remote_code(
        self,
        claim: &IdentityClaim<'_>,
        message: Option<ExchangeId>,
        code: &str,
    ) -> Result<ProviderOutcome, AppError> {
        let Some(code) = (4..=10).find_map(|digits| EmailCodeText::parse(code, digits)) else {
            return Ok(ProviderOutcome::Unconfirmed(MethodOutcome::rejected(
                CODE_FIELD,
                MessageKey("provider-not-a-code"),
            )));
        };
        let message_id = message.map(|id| id.to_string()).unwrap_or_default();
        let id = claim.exchange_id("code check", &[self.0.name.as_str(), &message_id, code.expose()])?;
        let attempt = claim.count_attempt(Some(GuessableMethod::Provider), &[&id.to_string()]).await?;
        let check = async {
            match attempt.admit(Some(code)) {
                Some(code) => self.request_code_check(claim, id, message, code).await,
                None => Ok(None),
            }
        };
        let Some(recipient) = self.with_uniform_failure(claim, check).await? else {
            return claim
                .record_failure(
                    &attempt,
                    CODE_FIELD,
                    claim.wrong_code_message(text::WRONG_CODE),
                    [failure::PROVIDER, failure::INVALID],
                )
                .await
                .map(ProviderOutcome::Unconfirmed);
        };
        claim.record_success(&attempt).await;
        if let Some(message) = message
            && let Some(approval) = self.wait_for_send(claim, message).await?.attempt
        {
            claim.record_success(&approval).await;
        }
        Ok(ProviderOutcome::Confirmed(recipient.into()))
    }

    /// Asks the provider once about a code. Returns the recipient if it is right.
    async fn request_code_check(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        message: Option<ExchangeId>,
        code: EmailCodeText,
    ) -> Result<Option<ProviderRecipient>, AppError> {
        let client = self.client(claim.app)?;
        let lookup = RecipientLookup::new(claim.owner(), self.0).await?;
        let sent_to = match message {
            Some(message) => Some(self.wait_for_send(claim, message).await?.recipient),
            None => None,
        };
        let work = async move {
            let recipient = match sent_to {
                Some(recipient) => recipient,
                None => lookup.resolve().await.map_err(directory_cause)?,
            };
            let Ok(ProviderRecipient { values, .. }) = &recipient else { return Ok(recipient.map(Some)) };
            let is_correct = client
                .check_code(values, code.expose())
                .await
                .map_err(|error| provider_cause(&client, &error))?;
            Ok(recipient.map(|recipient| is_correct.then_some(recipient)))
        };
        let exchanges = claim.exchanges();
        exchanges.start(id, ExchangeKind::CodeCheck, work).await?;
        exchanges
            .wait_for_result::<Result<Option<ProviderRecipient>, String>>(id, self.result_timeout())
            .await?
            .map_err(unreachable_error)
    }

    /// Asks for a while whether the user has approved. That changes nothing at the provider, so any node may do it.
    async fn wait_for_approval(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<ProviderOutcome, AppError> {
        let decision = async {
            let SendRecord { recipient, attempt, .. } = self.wait_for_send(claim, id).await?;
            let recipient = recipient.map_err(unreachable_error)?;
            // A refusal would show a stranger that the name exists.
            let verdict = self
                .poll_approval(claim, &recipient)
                .await?
                .filter(|is_approved| *is_approved || !claim.is_unverified);
            Ok(verdict.zip(attempt).map(|(is_approved, attempt)| (is_approved, attempt, recipient)))
        };
        Ok(match self.with_uniform_failure(claim, decision).await? {
            Some((true, attempt, recipient)) => {
                claim.record_success(&attempt).await;
                ProviderOutcome::Confirmed(recipient.into())
            }
            Some((false, attempt, _)) => {
                claim
                    .record_failure(
                        &attempt,
                        "",
                        MessageKey("provider-refused"),
                        [failure::PROVIDER, failure::REFUSED],
                    )
                    .await?;
                ProviderOutcome::Unconfirmed(MethodOutcome::Next(Some(declined_marker(claim)?)))
            }
            None => ProviderOutcome::Unconfirmed(MethodOutcome::Next(Some(id))),
        })
    }

    /// None if the user has not decided within the provider's timeout. Fails if the last question failed.
    async fn poll_approval(
        self,
        claim: &IdentityClaim<'_>,
        recipient: &ProviderRecipient,
    ) -> Result<Option<bool>, AppError> {
        let client = self.client(claim.app)?;
        let deadline = Instant::now() + Duration::from_millis(self.0.timeout.0);
        loop {
            let response = client.poll(&recipient.values).await;
            if matches!(response, Ok(Some(_))) || Instant::now() + POLL_INTERVAL >= deadline {
                return response.map_err(|error| {
                    AppError::new(ErrorCode::ServiceFailed).with_cause(provider_cause(&client, &error))
                });
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// For a stranger, a failure of the provider is a no, and every no takes the same time.
    async fn with_uniform_failure<T>(
        self,
        claim: &IdentityClaim<'_>,
        work: impl Future<Output = Result<Option<T>, AppError>>,
    ) -> Result<Option<T>, AppError> {
        if !claim.is_unverified {
            return work.await;
        }
        let deadline = Instant::now() + Duration::from_millis(self.0.timeout.0) + TIMEOUT_MARGIN;
        match timeout_at(deadline, work).await {
            Ok(Ok(Some(value))) => return Ok(Some(value)),
            Ok(Err(error)) if error.code != ErrorCode::ServiceFailed => return Err(error),
            // A message of its own marks a user who cannot be reached, which is no fault of the service.
            Ok(Err(error)) if error.message.is_none() => error.log(claim.request),
            _ => {}
        }
        sleep_until(deadline).await;
        Ok(None)
    }
}

//! Checks a typed code, and waits for an approval.
//!
//! Only a real user causes a request to the provider. So a stranger gets one answer for everything but success, after a fixed time.

use super::recipient::{ProviderRecipient, RecipientLookup};
use super::sending::{SendRecord, cause, directory_cause, out_of_reach};
use super::{CODE_FIELD, ProviderMethod, ProviderOutcome, declined};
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
    pub(crate) async fn answer(
        self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<ProviderOutcome, AppError> {
        let message = self.open_message(claim).await?;
        let typed = form.text(CODE_FIELD).unwrap_or("").trim();
        match message {
            None if self.0.sends() => {
                Ok(ProviderOutcome::Unconfirmed(MethodOutcome::wrong("", MessageKey("provider-expired"))))
            }
            Some(id) if self.0.has_own_code() => self.own_code(claim, id, typed).await,
            Some(id) if self.0.poll.is_some() && (typed.is_empty() || self.0.check.is_none()) => {
                self.wait(claim, id).await
            }
            _ => self.providers_code(claim, message, typed).await,
        }
    }

    async fn own_code(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        typed: &str,
    ) -> Result<ProviderOutcome, AppError> {
        let Some(typed) = EmailCodeText::parse(typed, self.0.digits) else {
            return Ok(ProviderOutcome::Unconfirmed(MethodOutcome::wrong(
                CODE_FIELD,
                text::not_a_code(self.0.digits),
            )));
        };
        let counted =
            claim.count(Some(GuessableMethod::Provider), &[&id.to_string(), typed.expose()]).await?;
        let is_right = typed.expose().as_bytes().ct_eq(self.code(claim, id)?.expose().as_bytes());
        // A code that was never sent can still be guessed.
        if bool::from(is_right)
            && let Ok(recipient) = self.sent(claim, id).await?.recipient
        {
            claim.passed(&counted).await;
            return Ok(ProviderOutcome::Confirmed(recipient.into()));
        }
        claim.failed(&counted, CODE_FIELD, text::WRONG_CODE).await.map(ProviderOutcome::Unconfirmed)
    }

    async fn providers_code(
        self,
        claim: &IdentityClaim<'_>,
        message: Option<ExchangeId>,
        typed: &str,
    ) -> Result<ProviderOutcome, AppError> {
        let Some(typed) = (4..=10).find_map(|digits| EmailCodeText::parse(typed, digits)) else {
            return Ok(ProviderOutcome::Unconfirmed(MethodOutcome::wrong(
                CODE_FIELD,
                MessageKey("provider-not-a-code"),
            )));
        };
        let about = message.map(|id| id.to_string()).unwrap_or_default();
        let id = claim.exchange("code check", &[self.0.name.as_str(), &about, typed.expose()])?;
        let counted = claim.count(Some(GuessableMethod::Provider), &[&id.to_string()]).await?;
        let checked = self.check(claim, id, message, typed);
        let Some(recipient) = self.discreetly(claim, checked).await? else {
            return claim
                .failed(&counted, CODE_FIELD, text::WRONG_CODE)
                .await
                .map(ProviderOutcome::Unconfirmed);
        };
        claim.passed(&counted).await;
        if let Some(message) = message
            && let Some(approval) = self.sent(claim, message).await?.attempt
        {
            claim.passed(&approval).await;
        }
        Ok(ProviderOutcome::Confirmed(recipient.into()))
    }

    /// Asks the provider once about a code. Returns the recipient if it is right.
    async fn check(
        self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        message: Option<ExchangeId>,
        typed: EmailCodeText,
    ) -> Result<Option<ProviderRecipient>, AppError> {
        let client = self.client(claim.app)?;
        let lookup = RecipientLookup::of(claim.owner(), self.0).await?;
        let known = match message {
            Some(message) => Some(self.sent(claim, message).await?.recipient),
            None => None,
        };
        let work = async move {
            let recipient = match known {
                Some(recipient) => recipient,
                None => lookup.recipient().await.map_err(directory_cause)?,
            };
            let Ok(ProviderRecipient { values, .. }) = &recipient else { return Ok(recipient.map(Some)) };
            let is_right =
                client.check(values, typed.expose()).await.map_err(|error| cause(&client, &error))?;
            Ok(recipient.map(|recipient| is_right.then_some(recipient)))
        };
        let exchanges = claim.exchanges();
        exchanges.start(id, ExchangeKind::CodeCheck, work).await?;
        exchanges
            .result::<Result<Option<ProviderRecipient>, String>>(id, self.patience())
            .await?
            .map_err(out_of_reach)
    }

    /// Asks for a while whether the user has approved. That changes nothing at the provider, so any node may do it.
    async fn wait(self, claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<ProviderOutcome, AppError> {
        let decided = async {
            let SendRecord { recipient, attempt, .. } = self.sent(claim, id).await?;
            let recipient = recipient.map_err(out_of_reach)?;
            // A refusal would show a stranger that the name exists.
            let verdict = self
                .verdict(claim, &recipient)
                .await?
                .filter(|is_approved| *is_approved || !claim.is_stranger);
            Ok(verdict.zip(attempt).map(|(is_approved, attempt)| (is_approved, attempt, recipient)))
        };
        Ok(match self.discreetly(claim, decided).await? {
            Some((true, attempt, recipient)) => {
                claim.passed(&attempt).await;
                ProviderOutcome::Confirmed(recipient.into())
            }
            Some((false, attempt, _)) => {
                claim.failed(&attempt, "", MessageKey("provider-refused")).await?;
                ProviderOutcome::Unconfirmed(MethodOutcome::Next(Some(declined(claim)?)))
            }
            None => ProviderOutcome::Unconfirmed(MethodOutcome::Next(Some(id))),
        })
    }

    /// None if the user has not decided within the provider's timeout. Fails if the last question failed.
    async fn verdict(
        self,
        claim: &IdentityClaim<'_>,
        recipient: &ProviderRecipient,
    ) -> Result<Option<bool>, AppError> {
        let client = self.client(claim.app)?;
        let end = Instant::now() + Duration::from_millis(self.0.timeout.0);
        loop {
            let answer = client.poll(&recipient.values).await;
            if matches!(answer, Ok(Some(_))) || Instant::now() + POLL_INTERVAL >= end {
                return answer.map_err(|error| {
                    AppError::new(ErrorCode::ServiceFailed).because(cause(&client, &error))
                });
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// For a stranger, a failure of the provider is a no, and every no takes the same time.
    async fn discreetly<T>(
        self,
        claim: &IdentityClaim<'_>,
        work: impl Future<Output = Result<Option<T>, AppError>>,
    ) -> Result<Option<T>, AppError> {
        if !claim.is_stranger {
            return work.await;
        }
        let end = Instant::now() + Duration::from_millis(self.0.timeout.0) + TIMEOUT_MARGIN;
        match timeout_at(end, work).await {
            Ok(Ok(Some(yes))) => return Ok(Some(yes)),
            Ok(Err(failure)) if failure.code != ErrorCode::ServiceFailed => return Err(failure),
            // A message of its own marks a user who cannot be reached, which is no fault of the service.
            Ok(Err(failure)) if failure.message.is_none() => failure.log(claim.request),
            _ => {}
        }
        sleep_until(end).await;
        Ok(None)
    }
}

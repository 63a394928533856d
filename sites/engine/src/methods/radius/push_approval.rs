//! Waits for a push approval over several requests, since a node answers each within a minute.
//!
//! The position names the exchange while the page waits. A request that has ended without an approval leaves a marker there instead, so
//! that the page stops sending itself.

use super::{MAX_FORMS, RADIUS_REJECTED, RadiusMethod, RadiusRound, servers, settle_round};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::{AUTH_FORM_KIND, FactorMethod as _, IdentityClaim, MethodOutcome};
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::time::Span;
use passquorum_factors::radius::RadiusResponseCode;
use uuid::Uuid;

pub(super) const WAIT_FIELD: &str = "wait";
/// Long enough for a server that answers without the user.
pub(super) const FIRST_WAIT: Span = Span::seconds(2);
const FURTHER_WAIT: Span = Span::seconds(10);
const RADIUS_NO_RESPONSE: MessageKey = MessageKey("radius-unanswered");

impl RadiusMethod<'_> {
    /// The page that waits, or the first page with what became of the last request. `None` if the server has sent a challenge.
    pub(super) async fn push_page(
        &self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        lead: MessageKey,
    ) -> Result<Option<StepForm>, AppError> {
        let texts = &claim.texts;
        for reason in [RADIUS_REJECTED, RADIUS_NO_RESPONSE] {
            if id == end_marker(claim, reason)? {
                let mut page = self.start_page(lead, texts);
                page.text.insert(0, texts.text(reason.0).into());
                return Ok(Some(page));
            }
        }
        match claim.exchanges().poll_result::<RadiusRound>(id, servers::result_timeout(self.0), Span(0)).await
        {
            Ok(Some(round))
                if round.response.verdict == RadiusResponseCode::Challenge
                    && round.attempts.len() < MAX_FORMS =>
            {
                return Ok(None);
            }
            Err(error) if error.code != ErrorCode::ServiceFailed => return Err(error),
            _ => {}
        }
        let lead = if claim.operator.is_some() {
            MessageKey("provider-approve-caller")
        } else {
            MessageKey("provider-approve")
        };
        let wait = StepField::new(WAIT_FIELD, texts.text("provider-waiting"), InputKind::Wait { seconds: 1 });
        let page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts)
            .with_text(Paragraph::muted([texts.text(lead.0)]));
        Ok(Some(page.with_fields([wait])))
    }

    pub(super) async fn wait_for_approval(
        &self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<MethodOutcome, AppError> {
        let next =
            match claim.exchanges().poll_result(id, servers::result_timeout(self.0), FURTHER_WAIT).await {
                Ok(None) => id,
                Ok(Some(round)) => match settle_round(claim, id, round).await? {
                    MethodOutcome::Rejected(_) => end_marker(claim, RADIUS_REJECTED)?,
                    outcome => return Ok(outcome),
                },
                Err(error) if error.code == ErrorCode::ServiceFailed => {
                    error.log(claim.request);
                    end_marker(claim, RADIUS_NO_RESPONSE)?
                }
                Err(error) => return Err(error),
            };
        Ok(MethodOutcome::Next(Some(next)))
    }
}

fn end_marker(claim: &IdentityClaim<'_>, MessageKey(reason): MessageKey) -> Result<ExchangeId, AppError> {
    Ok(ExchangeId(Uuid::from_bytes(
        claim.derive_bytes(reason, &[])?.first_chunk().copied().unwrap_or_default(),
    )))
}

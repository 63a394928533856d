//! A passcode that a RADIUS server checks, and the answers to its challenges.
//!
//! Every form is an attempt, since a challenge may be the server's reply to a wrong guess. The dialogue's attempts are taken back
//! together when the server accepts. A challenge is answered once, at the server that gave it.

mod push_approval;
mod servers;

use super::{AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome};
use crate::attempt::{CountedAttempt, failure};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts, text};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::config::factors::{RadiusServer, RadiusSettings};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_factors::radius::{self, RadiusEndpoint, RadiusRequest, RadiusResponse, RadiusResponseCode};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq as _;
use uuid::Uuid;
use zeroize::Zeroizing;

const PASSCODE_FIELD: &str = "passcode";
const RESPONSE_FIELD: &str = "response";
const RADIUS_REJECTED: MessageKey = MessageKey("radius-wrong");
const RADIUS_EXPIRED: MessageKey = MessageKey("radius-over");
/// The most forms of one dialogue. Their attempts have to fit into the result of an exchange.
const MAX_FORMS: usize = 8;

pub(super) struct RadiusMethod<'s>(pub(super) &'s RadiusSettings);

/// The result of one request.
#[derive(Serialize, Deserialize)]
struct RadiusRound {
    #[serde(rename = "answer")]
    response: RadiusResponse,
    server: HostPort,
    /// The user's name at the server. None if the server got a decoy.
    user: Option<String>,
    /// A keyed hash of what was typed.
    #[serde(rename = "typed")]
    input_hash: [u8; 32],
    /// The attempts of the dialogue so far.
    attempts: Vec<CountedAttempt>,
    /// Whether the last of them has locked the user, who may still answer this challenge.
    has_grace: bool,
}

#[async_methods]
impl FactorMethod for RadiusMethod<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.start_page(MessageKey("radius-lead"), texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(self.read_user_name(owner).await?.is_some())
    }
}

#[async_methods]
impl MethodDialogue for RadiusMethod<'_> {
    fn is_external_factor(&self) -> bool {
        true
    }

    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let (lead, challenge_lead) = match claim.operator {
            Some(_) => (MessageKey("radius-lead-caller"), MessageKey("radius-challenge-caller")),
            None => (MessageKey("radius-lead"), MessageKey("radius-challenge")),
        };
        let Some(challenge) = claim.position.pending else { return Ok(self.start_page(lead, texts)) };
        if let Some(page) = self.push_page(claim, challenge, lead).await? {
            return Ok(page);
        }
        if is_started(claim, response_exchange_id(claim, challenge)?).await? {
            return Ok(self.start_page(lead, texts));
        }
        let message = self.wait_for_round(claim, challenge).await?.response.message;
        let mut page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts)
            .with_text(Paragraph::muted([texts.text(challenge_lead.0)]));
        page.text.extend((!message.is_empty()).then(|| message.into()));
        Ok(page.with_fields([secret_field(RESPONSE_FIELD, texts.text("radius-response"))]))
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        if let Some(id) = claim.position.pending.filter(|_| form.text(push_approval::WAIT_FIELD).is_some()) {
            return self.wait_for_approval(claim, id).await;
        }
        let challenge = claim.position.pending.filter(|_| form.text(RESPONSE_FIELD).is_some());
        let name = if challenge.is_some() { RESPONSE_FIELD } else { PASSCODE_FIELD };
        let fixed = self.0.fixed_passcode.as_deref().filter(|_| challenge.is_none());
        let input = fixed.or(form.text(name)).unwrap_or("");
        if input.is_empty() {
            return Ok(MethodOutcome::rejected(name, text::FIELD_EMPTY));
        }
        if input.len() > radius::MAX_PASSWORD_BYTES {
            return Ok(MethodOutcome::rejected(name, MessageKey("radius-too-long")));
        }
        let id = match challenge {
            Some(challenge) => response_exchange_id(claim, challenge)?,
            None => claim.exchange_id("radius", &[input])?,
        };
        if !is_started(claim, id).await? {
            self.start(claim, id, challenge, input).await?;
        }
        let timeout = servers::result_timeout(self.0);
        let wait = if self.0.uses_push() { push_approval::FIRST_WAIT } else { timeout };
        let Some(round) = claim.exchanges().poll_result::<RadiusRound>(id, timeout, wait).await? else {
            return Ok(MethodOutcome::Next(Some(id)));
        };
        if !bool::from(round.input_hash.ct_eq(&claim.derive_bytes("radius typed", &[input])?)) {
            return Ok(MethodOutcome::rejected(PASSCODE_FIELD, RADIUS_EXPIRED));
        }
        settle_round(claim, id, round).await
    }
}

impl RadiusMethod<'_> {
    fn start_page(&self, lead: MessageKey, texts: &Texts) -> StepForm {
        let page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts);
        if self.0.fixed_passcode.is_some() {
            let page = page.with_text(Paragraph::muted([texts.text("radius-lead-push")]));
            return page.with_buttons([StepButton::new("send", texts.text("provider-send-push"))]);
        }
        page.with_text(Paragraph::muted([texts.text(lead.0)]))
            .with_fields([secret_field(PASSCODE_FIELD, texts.text("radius-passcode"))])
    }

    async fn read_user_name(&self, owner: FactorOwner<'_>) -> Result<Option<String>, AppError> {
        let Some(user) = owner.user else { return Ok(None) };
        let directory = owner.ports.directories.open(user.connection).await?;
        let attribute = self.0.user_attribute;
        let name = directory.read_attributes(user, &[attribute].into()).await?.remove(&attribute);
        Ok(name.filter(|name| (1..=253).contains(&name.len())))
    }

    async fn wait_for_round(
        &self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
    ) -> Result<RadiusRound, AppError> {
        claim.exchanges().wait_for_result(id, servers::result_timeout(self.0)).await
    }

    /// Counts the attempt and sends the request.
    async fn start(
        &self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        challenge: Option<ExchangeId>,
        input: &str,
    ) -> Result<(), AppError> {
        let (mut user, state, server, mut attempts, had_grace) = match challenge {
            Some(challenge) => {
                let RadiusRound { user, response, server, attempts, has_grace, .. } =
                    self.wait_for_round(claim, challenge).await?;
                (user, response.state, Some(server), attempts, has_grace)
            }
            None => (self.resolve_user_name(claim).await?, None, None, Vec::new(), false),
        };
        let mut has_grace = false;
        if !had_grace {
            let attempt =
                claim.count_attempt(Some(GuessableMethod::Radius), &[&id.to_string(), input]).await?;
            has_grace = attempt
                .attempts_left_message_for(RADIUS_REJECTED, LockoutSettings::DEFAULT, &claim.app.ports)
                .is_err();
            user = attempt.admit(user);
            attempts.push(attempt);
        }
        let request = RadiusRequest {
            user: user.clone().map_or_else(|| decoy_name(claim), Ok)?,
            password: Zeroizing::new(input.to_owned()),
            nas_identifier: self.0.nas_identifier.clone(),
            state,
        };
        let app = claim.app.clone();
        let servers = self.endpoints(claim, server.as_ref())?;
        let timeout = servers::request_timeout(self.0);
        let input_hash = claim.derive_bytes("radius typed", &[input])?;
        let work = async move {
            let (server, response) = servers::send_with_failover(&app, servers, &request, timeout).await?;
            Ok(RadiusRound { response, server, user, input_hash, attempts, has_grace })
        };
        claim.exchanges().start(id, ExchangeKind::Radius, work).await
    }

    /// A failure of the directory would show a stranger that the name exists.
    async fn resolve_user_name(&self, claim: &IdentityClaim<'_>) -> Result<Option<String>, AppError> {
        match self.read_user_name(claim.owner()).await {
            Err(error) if claim.is_unverified => {
                error.log(claim.request);
                Ok(None)
            }
            Ok(None) if !claim.is_unverified => Err(AppError::new(ErrorCode::ServiceFailed)
                .with_message(MessageKey("provider-unreachable"))
                .with_cause(format!("the user has no usable {}", self.0.user_attribute))),
            other => other,
        }
    }

    /// The servers to ask, in order.
    fn endpoints(
        &self,
        claim: &IdentityClaim<'_>,
        only: Option<&HostPort>,
    ) -> Result<Vec<RadiusEndpoint>, AppError> {
        let mut servers = Vec::new();
        for server in self.0.servers.iter().filter(|server| only.is_none_or(|only| *only == server.address)) {
            let secret =
                claim.app.ports.vault.open(KeyPurpose::ServiceSecret, &server.context(), &server.secret)?;
            let RadiusServer { timeout, accept_unsigned, pushes: sends_push, .. } = *server;
            servers.push(RadiusEndpoint {
                address: server.address.clone(),
                secret,
                timeout,
                accept_unsigned,
                sends_push,
            });
        }
        servers.sort_by_cached_key(|server| claim.app.radius_health.failed_at(&server.address));
        if servers.is_empty() { Err(super::method_removed_error()) } else { Ok(servers) }
    }
}

async fn settle_round(
    claim: &IdentityClaim<'_>,
    id: ExchangeId,
    round: RadiusRound,
) -> Result<MethodOutcome, AppError> {
    let RadiusRound { response, user, attempts, .. } = round;
    let last = attempts.last().ok_or_else(|| AppError::internal("a RADIUS request has no attempt"))?;
    match response.verdict {
        RadiusResponseCode::Accept if user.is_some() => {
            for attempt in &attempts {
                claim.record_success(attempt).await;
            }
            Ok(MethodOutcome::Done(None))
        }
        RadiusResponseCode::Challenge if attempts.len() < MAX_FORMS => Ok(MethodOutcome::Next(Some(id))),
        _ => {
            let mut outcome = claim
                .record_failure(last, PASSCODE_FIELD, RADIUS_REJECTED, [failure::RADIUS, failure::REFUSED])
                .await?;
            // The server's reason may say whether it knows the user.
            if let MethodOutcome::Rejected(problems) = &mut outcome
                && claim.operator.is_some()
                && !response.message.is_empty()
            {
                problems.add("", response.message);
            }
            Ok(outcome)
        }
    }
}

/// It is always the same for one typed name. The typed name itself might belong to a user outside the policy.
fn decoy_name(claim: &IdentityClaim<'_>) -> Result<String, AppError> {
    let data = [b"passquorum radius decoy".as_slice(), &claim.subject.0].concat();
    let hash = claim.app.ports.vault.keyed_hash(KeyPurpose::Session, &data)?.0;
    Ok(format!("unknown-{:012x}", u64::from_be_bytes(hash.first_chunk().copied().unwrap_or_default()) >> 16))
}

/// The one exchange that can answer a challenge.
fn response_exchange_id(claim: &IdentityClaim<'_>, challenge: ExchangeId) -> Result<ExchangeId, AppError> {
    let hash = claim.derive_bytes("radius response", &[&challenge.to_string()])?;
    Ok(ExchangeId(Uuid::from_bytes(hash.first_chunk().copied().unwrap_or_default())))
}

async fn is_started(claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<bool, AppError> {
    Ok(claim.app.ports.current_state().await?.exchange(claim.subject, id).is_some())
}

fn secret_field(name: &str, label: String) -> StepField {
    StepField::text_input(name, label, TextInputKind::Secret).with_length(None, 128)
}

//! A passcode that a RADIUS server checks, and the answers to its challenges.
//!
//! Every form is an attempt, since a challenge may be the server's reply to a wrong guess. The dialogue's attempts are taken back
//! together when the server accepts. A challenge is answered once, at the server that gave it.

mod push_approval;
mod servers;

use super::{AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome};
use crate::attempt::CountedAttempt;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts, text};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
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
    answer: RadiusResponse,
    server: HostPort,
    /// The user's name at the server. None if the server got a decoy.
    user: Option<String>,
    /// A keyed hash of what was typed.
    typed: [u8; 32],
    /// The attempts of the dialogue so far.
    attempts: Vec<CountedAttempt>,
    /// Whether the last of them has locked the user, who may still answer this challenge.
    has_grace: bool,
}

#[async_trait]
impl FactorMethod for RadiusMethod<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.first_page(MessageKey("radius-lead"), texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        Ok(self.user_name(owner).await?.is_some())
    }
}

#[async_trait]
impl MethodDialogue for RadiusMethod<'_> {
    fn is_outside_factor(&self) -> bool {
        true
    }

    async fn form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        let (lead, more) = match claim.operator {
            Some(_) => (MessageKey("radius-lead-caller"), MessageKey("radius-challenge-caller")),
            None => (MessageKey("radius-lead"), MessageKey("radius-challenge")),
        };
        let Some(challenge) = claim.position.pending else { return Ok(self.first_page(lead, texts)) };
        if let Some(page) = self.page_of_push(claim, challenge, lead).await? {
            return Ok(page);
        }
        if is_begun(claim, response_to(claim, challenge)?).await? {
            return Ok(self.first_page(lead, texts));
        }
        let message = self.round(claim, challenge).await?.answer.message;
        let mut page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts)
            .saying(Paragraph::soft([texts.text(more.0)]));
        page.text.extend((!message.is_empty()).then(|| message.into()));
        Ok(page.asking([field(RESPONSE_FIELD, texts.text("radius-response"))]))
    }

    async fn take(&self, claim: &IdentityClaim<'_>, form: &FormData) -> Result<MethodOutcome, AppError> {
        if let Some(id) = claim.position.pending.filter(|_| form.text(push_approval::WAIT_FIELD).is_some()) {
            return self.wait(claim, id).await;
        }
        let challenge = claim.position.pending.filter(|_| form.text(RESPONSE_FIELD).is_some());
        let name = if challenge.is_some() { RESPONSE_FIELD } else { PASSCODE_FIELD };
        let fixed = self.0.fixed_passcode.as_deref().filter(|_| challenge.is_none());
        let typed = fixed.or(form.text(name)).unwrap_or("");
        if typed.is_empty() {
            return Ok(MethodOutcome::wrong(name, text::FIELD_EMPTY));
        }
        if typed.len() > radius::MAX_PASSWORD_BYTES {
            return Ok(MethodOutcome::wrong(name, MessageKey("radius-too-long")));
        }
        let id = match challenge {
            Some(challenge) => response_to(claim, challenge)?,
            None => claim.exchange("radius", &[typed])?,
        };
        if !is_begun(claim, id).await? {
            self.start(claim, id, challenge, typed).await?;
        }
        let patience = servers::patience(self.0);
        let wait = if self.0.pushes() { push_approval::FIRST_WAIT } else { patience };
        let Some(round) = claim.exchanges().result_within::<RadiusRound>(id, patience, wait).await? else {
            return Ok(MethodOutcome::Next(Some(id)));
        };
        if !bool::from(round.typed.ct_eq(&claim.draw("radius typed", &[typed])?)) {
            return Ok(MethodOutcome::wrong(PASSCODE_FIELD, RADIUS_EXPIRED));
        }
        decide(claim, id, round).await
    }
}

impl RadiusMethod<'_> {
    fn first_page(&self, lead: MessageKey, texts: &Texts) -> StepForm {
        let page = StepForm::new(AUTH_FORM_KIND, self.label(texts), texts);
        if self.0.fixed_passcode.is_some() {
            let page = page.saying(Paragraph::soft([texts.text("radius-lead-push")]));
            return page.ending_with([StepButton::new("send", texts.text("provider-send-push"))]);
        }
        page.saying(Paragraph::soft([texts.text(lead.0)]))
            .asking([field(PASSCODE_FIELD, texts.text("radius-passcode"))])
    }

    async fn user_name(&self, owner: FactorOwner<'_>) -> Result<Option<String>, AppError> {
        let Some(user) = owner.user else { return Ok(None) };
        let directory = owner.ports.directories.open(user.connection).await?;
        let wanted = self.0.user_attribute;
        let name = directory.attributes(user, &[wanted].into()).await?.remove(&wanted);
        Ok(name.filter(|name| (1..=253).contains(&name.len())))
    }

    async fn round(&self, claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<RadiusRound, AppError> {
        claim.exchanges().result(id, servers::patience(self.0)).await
    }

    /// Counts the attempt and sends the request.
    async fn start(
        &self,
        claim: &IdentityClaim<'_>,
        id: ExchangeId,
        challenge: Option<ExchangeId>,
        typed: &str,
    ) -> Result<(), AppError> {
        let (user, state, server, mut attempts, had_grace) = match challenge {
            Some(challenge) => {
                let RadiusRound { user, answer, server, attempts, has_grace, .. } =
                    self.round(claim, challenge).await?;
                (user, answer.state, Some(server), attempts, has_grace)
            }
            None => (self.name_for(claim).await?, None, None, Vec::new(), false),
        };
        let mut has_grace = false;
        if !had_grace {
            let counted = claim.count(Some(GuessableMethod::Radius), &[&id.to_string(), typed]).await?;
            has_grace =
                counted.left_under(RADIUS_REJECTED, LockoutSettings::DEFAULT, &claim.app.ports).is_err();
            attempts.push(counted);
        }
        let question = RadiusRequest {
            user: user.clone().map_or_else(|| decoy_name(claim), Ok)?,
            password: Zeroizing::new(typed.to_owned()),
            nas_identifier: self.0.nas_identifier.clone(),
            state,
        };
        let app = claim.app.clone();
        let servers = self.servers(claim, server.as_ref())?;
        let time = servers::time(self.0);
        let typed = claim.draw("radius typed", &[typed])?;
        let work = async move {
            let (server, answer) = servers::ask_in_turn(&app, servers, &question, time).await?;
            Ok(RadiusRound { answer, server, user, typed, attempts, has_grace })
        };
        claim.exchanges().start(id, ExchangeKind::Radius, work).await
    }

    /// A failure of the directory would show a stranger that the name exists.
    async fn name_for(&self, claim: &IdentityClaim<'_>) -> Result<Option<String>, AppError> {
        match self.user_name(claim.owner()).await {
            Err(failure) if claim.is_stranger => {
                failure.log(claim.request);
                Ok(None)
            }
            Ok(None) if !claim.is_stranger => Err(AppError::new(ErrorCode::ServiceFailed)
                .saying(MessageKey("provider-unreachable"))
                .because(format!("the user has no usable {}", self.0.user_attribute))),
            other => other,
        }
    }

    /// The servers to ask, in order.
    fn servers(
        &self,
        claim: &IdentityClaim<'_>,
        only: Option<&HostPort>,
    ) -> Result<Vec<RadiusEndpoint>, AppError> {
        let mut servers = Vec::new();
        for server in self.0.servers.iter().filter(|server| only.is_none_or(|only| *only == server.address)) {
            let secret =
                claim.app.ports.vault.open(KeyPurpose::ServiceSecret, &server.context(), &server.secret)?;
            let RadiusServer { timeout, accept_unsigned, pushes, .. } = *server;
            servers.push(RadiusEndpoint {
                address: server.address.clone(),
                secret,
                timeout,
                accept_unsigned,
                pushes,
            });
        }
        servers.sort_by_cached_key(|server| claim.app.radius_health.failed(&server.address));
        if servers.is_empty() { Err(super::gone()) } else { Ok(servers) }
    }
}

async fn decide(
    claim: &IdentityClaim<'_>,
    id: ExchangeId,
    round: RadiusRound,
) -> Result<MethodOutcome, AppError> {
    let RadiusRound { answer, user, attempts, .. } = round;
    let last = attempts.last().ok_or_else(|| AppError::internal("a RADIUS request has no attempt"))?;
    match answer.verdict {
        RadiusResponseCode::Accept if user.is_some() => {
            for counted in &attempts {
                claim.passed(counted).await;
            }
            Ok(MethodOutcome::Done)
        }
        RadiusResponseCode::Challenge if attempts.len() < MAX_FORMS => Ok(MethodOutcome::Next(Some(id))),
        _ => {
            let mut turn = claim.failed(last, PASSCODE_FIELD, RADIUS_REJECTED).await?;
            // The server's reason may say whether it knows the user.
            if let MethodOutcome::Rejected(problems) = &mut turn
                && claim.operator.is_some()
                && !answer.message.is_empty()
            {
                problems.add("", answer.message);
            }
            Ok(turn)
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
fn response_to(claim: &IdentityClaim<'_>, challenge: ExchangeId) -> Result<ExchangeId, AppError> {
    let hash = claim.draw("radius response", &[&challenge.to_string()])?;
    Ok(ExchangeId(Uuid::from_bytes(hash.first_chunk().copied().unwrap_or_default())))
}

async fn is_begun(claim: &IdentityClaim<'_>, id: ExchangeId) -> Result<bool, AppError> {
    Ok(claim.app.ports.current().await?.exchange(claim.subject, id).is_some())
}

fn field(name: &str, label: String) -> StepField {
    StepField::typed(name, label, TextInputKind::Secret).long(None, 128)
}

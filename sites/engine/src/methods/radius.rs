//! A passcode that a RADIUS server checks, and the answers to its challenges.
//!
//! Every form is an attempt, since a challenge may be the server's reply to a wrong guess. The dialogue's attempts are taken back
//! together when the server accepts. A challenge is answered once, at the server that gave it.

mod servers;
mod waiting;

use super::{Claim, Dialogue, FactorOwner, KIND, Method, MethodOutcome};
use crate::attempt::Counted;
use crate::failure::Failure;
use crate::locale::{Key, Texts, text};
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::config::factors::{Radius, RadiusServer};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::Purpose;
use passquorum_factors::radius::{self, Answer, Question, Server, Verdict};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq as _;
use uuid::Uuid;
use zeroize::Zeroizing;

const PASSCODE: &str = "passcode";
const RESPONSE: &str = "response";
const WRONG: Key = Key("radius-wrong");
const OVER: Key = Key("radius-over");
/// The most forms of one dialogue. Their attempts have to fit into the result of an exchange.
const MOST_FORMS: usize = 8;

pub(super) struct RadiusCode<'s>(pub(super) &'s Radius);

/// The result of one request.
#[derive(Serialize, Deserialize)]
struct Round {
    answer: Answer,
    server: HostPort,
    /// The user's name at the server. None if the server got a decoy.
    user: Option<String>,
    /// A keyed hash of what was typed.
    typed: [u8; 32],
    /// The attempts of the dialogue so far.
    attempts: Vec<Counted>,
    /// Whether the last of them has locked the user, who may still answer this challenge.
    has_grace: bool,
}

#[async_trait]
impl Method for RadiusCode<'_> {
    fn label(&self, _: &Texts) -> String {
        self.0.label.clone()
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.first_page(Key("radius-lead"), texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, Failure> {
        Ok(self.user_name(owner).await?.is_some())
    }
}

#[async_trait]
impl Dialogue for RadiusCode<'_> {
    fn is_outside_factor(&self) -> bool {
        true
    }

    async fn form(&self, claim: &Claim<'_>) -> Result<StepForm, Failure> {
        let texts = &claim.texts;
        let (lead, more) = match claim.operator {
            Some(_) => (Key("radius-lead-caller"), Key("radius-challenge-caller")),
            None => (Key("radius-lead"), Key("radius-challenge")),
        };
        let Some(challenge) = claim.position.pending else { return Ok(self.first_page(lead, texts)) };
        if let Some(page) = self.page_of_push(claim, challenge, lead).await? {
            return Ok(page);
        }
        if is_begun(claim, response_to(claim, challenge)?).await? {
            return Ok(self.first_page(lead, texts));
        }
        let message = self.round(claim, challenge).await?.answer.message;
        let mut page =
            StepForm::new(KIND, self.label(texts), texts).saying(Paragraph::soft([texts.text(more.0)]));
        page.text.extend((!message.is_empty()).then(|| message.into()));
        Ok(page.asking([field(RESPONSE, texts.text("radius-response"))]))
    }

    async fn take(&self, claim: &Claim<'_>, form: &Form) -> Result<MethodOutcome, Failure> {
        if let Some(id) = claim.position.pending.filter(|_| form.text(waiting::WAIT).is_some()) {
            return self.wait(claim, id).await;
        }
        let challenge = claim.position.pending.filter(|_| form.text(RESPONSE).is_some());
        let name = if challenge.is_some() { RESPONSE } else { PASSCODE };
        let fixed = self.0.fixed_passcode.as_deref().filter(|_| challenge.is_none());
        let typed = fixed.or(form.text(name)).unwrap_or("");
        if typed.is_empty() {
            return Ok(MethodOutcome::wrong(name, text::FIELD_EMPTY));
        }
        if typed.len() > radius::LONGEST_PASSWORD {
            return Ok(MethodOutcome::wrong(name, Key("radius-too-long")));
        }
        let id = match challenge {
            Some(challenge) => response_to(claim, challenge)?,
            None => claim.exchange("radius", &[typed])?,
        };
        if !is_begun(claim, id).await? {
            self.start(claim, id, challenge, typed).await?;
        }
        let patience = servers::patience(self.0);
        let wait = if self.0.pushes() { waiting::FIRST_WAIT } else { patience };
        let Some(round) = claim.exchanges().result_within::<Round>(id, patience, wait).await? else {
            return Ok(MethodOutcome::Next(Some(id)));
        };
        if !bool::from(round.typed.ct_eq(&claim.draw("radius typed", &[typed])?)) {
            return Ok(MethodOutcome::wrong(PASSCODE, OVER));
        }
        decide(claim, id, round).await
    }
}

impl RadiusCode<'_> {
    fn first_page(&self, lead: Key, texts: &Texts) -> StepForm {
        let page = StepForm::new(KIND, self.label(texts), texts);
        if self.0.fixed_passcode.is_some() {
            let page = page.saying(Paragraph::soft([texts.text("radius-lead-push")]));
            return page.ending_with([Button::new("send", texts.text("provider-send-push"))]);
        }
        page.saying(Paragraph::soft([texts.text(lead.0)]))
            .asking([field(PASSCODE, texts.text("radius-passcode"))])
    }

    async fn user_name(&self, owner: FactorOwner<'_>) -> Result<Option<String>, Failure> {
        let Some(user) = owner.user else { return Ok(None) };
        let directory = owner.ports.directories.open(user.connection).await?;
        let wanted = self.0.user_attribute;
        let name = directory.attributes(user, &[wanted].into()).await?.remove(&wanted);
        Ok(name.filter(|name| (1..=253).contains(&name.len())))
    }

    async fn round(&self, claim: &Claim<'_>, id: ExchangeId) -> Result<Round, Failure> {
        claim.exchanges().result(id, servers::patience(self.0)).await
    }

    /// Counts the attempt and sends the request.
    async fn start(
        &self,
        claim: &Claim<'_>,
        id: ExchangeId,
        challenge: Option<ExchangeId>,
        typed: &str,
    ) -> Result<(), Failure> {
        let (user, state, server, mut attempts, had_grace) = match challenge {
            Some(challenge) => {
                let Round { user, answer, server, attempts, has_grace, .. } =
                    self.round(claim, challenge).await?;
                (user, answer.state, Some(server), attempts, has_grace)
            }
            None => (self.name_for(claim).await?, None, None, Vec::new(), false),
        };
        let mut has_grace = false;
        if !had_grace {
            let counted = claim.count(Some(GuessableMethod::Radius), &[&id.to_string(), typed]).await?;
            has_grace = counted.left_under(WRONG, LockoutSettings::DEFAULT, &claim.app.ports).is_err();
            attempts.push(counted);
        }
        let question = Question {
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
            Ok(Round { answer, server, user, typed, attempts, has_grace })
        };
        claim.exchanges().start(id, ExchangeKind::Radius, work).await
    }

    /// A failure of the directory would show a stranger that the name exists.
    async fn name_for(&self, claim: &Claim<'_>) -> Result<Option<String>, Failure> {
        match self.user_name(claim.owner()).await {
            Err(failure) if claim.is_stranger => {
                failure.log(claim.request);
                Ok(None)
            }
            Ok(None) if !claim.is_stranger => Err(Failure::new(ErrorCode::ServiceFailed)
                .saying(Key("provider-unreachable"))
                .because(format!("the user has no usable {}", self.0.user_attribute))),
            other => other,
        }
    }

    /// The servers to ask, in order.
    fn servers(&self, claim: &Claim<'_>, only: Option<&HostPort>) -> Result<Vec<Server>, Failure> {
        let mut servers = Vec::new();
        for server in self.0.servers.iter().filter(|server| only.is_none_or(|only| *only == server.address)) {
            let secret =
                claim.app.ports.vault.open(Purpose::ServiceSecret, &server.context(), &server.secret)?;
            let RadiusServer { timeout, accept_unsigned, pushes, .. } = *server;
            servers.push(Server {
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

async fn decide(claim: &Claim<'_>, id: ExchangeId, round: Round) -> Result<MethodOutcome, Failure> {
    let Round { answer, user, attempts, .. } = round;
    let last = attempts.last().ok_or_else(|| Failure::internal("a RADIUS request has no attempt"))?;
    match answer.verdict {
        Verdict::Accept if user.is_some() => {
            for counted in &attempts {
                claim.passed(counted).await;
            }
            Ok(MethodOutcome::Done)
        }
        Verdict::Challenge if attempts.len() < MOST_FORMS => Ok(MethodOutcome::Next(Some(id))),
        _ => {
            let mut turn = claim.failed(last, PASSCODE, WRONG).await?;
            // The server's reason may say whether it knows the user.
            if let MethodOutcome::Wrong(problems) = &mut turn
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
fn decoy_name(claim: &Claim<'_>) -> Result<String, Failure> {
    let data = [b"passquorum radius decoy".as_slice(), &claim.subject.0].concat();
    let hash = claim.app.ports.vault.keyed_hash(Purpose::Session, &data)?.0;
    Ok(format!("unknown-{:012x}", u64::from_be_bytes(hash.first_chunk().copied().unwrap_or_default()) >> 16))
}

/// The one exchange that can answer a challenge.
fn response_to(claim: &Claim<'_>, challenge: ExchangeId) -> Result<ExchangeId, Failure> {
    let hash = claim.draw("radius response", &[&challenge.to_string()])?;
    Ok(ExchangeId(Uuid::from_bytes(hash.first_chunk().copied().unwrap_or_default())))
}

async fn is_begun(claim: &Claim<'_>, id: ExchangeId) -> Result<bool, Failure> {
    Ok(claim.app.ports.current().await?.exchange(claim.subject, id).is_some())
}

fn field(name: &str, label: String) -> Field {
    Field::typed(name, label, Typing::Secret).long(None, 128)
}

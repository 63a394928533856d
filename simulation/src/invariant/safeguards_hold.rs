//! Invariant: what the realm has confirmed with the command of a safeguard holds at every node from then on. Each trial is a sequence
//! of commands about a user of its own, so the right answers are known in advance.

use passquorum_domain::authentication::email_code::{EmailCode, NewEmailCode};
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::method_attempt::{AttemptOrigin, GuessableMethod, MethodAttempt};
use passquorum_domain::authentication::passcode::{LinkTerms, NewLink};
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::authentication::session::{CookieId, SessionId, StoredCookie};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, RunKeys, Sequence, SequenceStep};
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{
    AttemptId, ConnectionId, ExchangeId, KeyedHash, PolicyId, RequestId, TicketId,
};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use serde_json::json;
use uuid::Uuid;

const POLICY_ID: PolicyId = PolicyId(Uuid::from_u128(0x5afe));
/// The lowest that a policy may set.
const MAX_FAILURES: u32 = 10;
/// Longer than any clock is wrong.
const RECORD_TTL: Span = Span::hours(2);
const RADIUS_SERVER: &str = "radius.sim.example:1812";
const PASSWORD_DATE: PasswordDate = PasswordDate { set: None };

pub struct SafeguardScenario {
    pub promise: &'static str,
    pub steps: Vec<ScenarioStep>,
}

/// A step, with the test of its result.
pub enum ScenarioStep {
    Send(Box<Action>, fn(&CommandOutcome) -> bool),
    /// A linearizable read.
    Read(Box<dyn Fn(&RealmState) -> bool + Send>),
}

fn accepted(action: Action) -> ScenarioStep {
    ScenarioStep::Send(Box::new(action), Result::is_ok)
}

fn invalid(action: Action) -> ScenarioStep {
    ScenarioStep::Send(Box::new(action), |outcome| *outcome == Err(Rejection::TokenInvalid))
}

fn shown(is_right: impl Fn(&RealmState) -> bool + Send + 'static) -> ScenarioStep {
    ScenarioStep::Read(Box::new(is_right))
}

/// Adds the settings on which the trials rely.
#[must_use]
pub fn configured(mut config: RealmConfig) -> RealmConfig {
    config.policies.retain(|policy| policy.id != POLICY_ID);
    if let Some(mut policy) = config.policies.first().cloned() {
        (policy.id, policy.name) = (POLICY_ID, "Safeguarded".to_owned());
        policy.workflows.clear();
        policy.lockout.threshold = MAX_FAILURES + 1;
        policy.safeguards.separate_counters = true;
        policy.safeguards.max_failures = Some(MAX_FAILURES);
        config.policies.push(policy);
    }
    let server = json!({ "address": RADIUS_SERVER, "secret": Sealed(Blob::from(vec![1])), "timeout": 2000 });
    let radius =
        json!({ "label": "Token", "user_attribute": "mail", "nas_identifier": "sim", "servers": [server] });
    config.general.factors.radius = serde_json::from_value(radius).ok();
    config
}

/// Any trial about a user who has had none.
pub fn of_new_user(rng: &mut SmallRng, now: Timestamp, level: FeatureLevel) -> SafeguardScenario {
    let subject = KeyedHash(rng.random());
    let secret = KeyedHash(rng.random());
    let until = now.plus(RECORD_TTL);
    match rng.random_range(0..7) {
        0 | 1 => guesses(rng, subject),
        2 => passcode(rng, subject, secret, until),
        3 => after_proof(subject, secret),
        4 => sessions(rng, subject, until),
        5 if level.has_safe_defaults() => sequences(rng, subject, now),
        _ => right_attempt(subject),
    }
}

fn guesses(rng: &mut SmallRng, subject: KeyedHash) -> SafeguardScenario {
    use GuessableMethod::{App, Questions};
    let own = KeyedHash(rng.random());
    let mut attempt = |method, browser| {
        Box::new(MethodAttempt {
            id: AttemptId(Uuid::from_u128(rng.random())),
            subject,
            counter: subject,
            policy: Some(POLICY_ID),
            origin: AttemptOrigin::SelfService,
            method: Some(method),
            dialogue: KeyedHash(rng.random()),
            browser,
            password_limit: None,
        })
    };
    let first = attempt(Questions, None);
    let mut count = |method, browser| Action::CountMethodAttempt(attempt(method, browser));
    let is_off = |outcome: &CommandOutcome| *outcome == Err(Rejection::MethodOff);
    let mut steps = vec![
        accepted(Action::RememberBrowser { subject, browser: own, methods: [Questions].into() }),
        accepted(Action::CountMethodAttempt(first.clone())),
        accepted(Action::DecideMethodAttempt { attempt: first, right: false }),
    ];
    steps.extend((1..MAX_FAILURES).map(|_| accepted(count(Questions, None))));
    steps.extend([
        ScenarioStep::Send(Box::new(count(Questions, None)), is_off),
        accepted(count(App, None)),
        ScenarioStep::Send(Box::new(count(App, Some(own))), |outcome| {
            matches!(outcome, Err(Rejection::Locked { .. }))
        }),
        accepted(count(Questions, Some(own))),
        accepted(Action::RevokeProofs { subject, by: None }),
        ScenarioStep::Send(Box::new(count(Questions, Some(own))), is_off),
    ]);
    SafeguardScenario {
        promise: "guesses stop strangers, and not a browser that is known for the method",
        steps,
    }
}

fn passcode(
    rng: &mut SmallRng,
    subject: KeyedHash,
    secret: KeyedHash,
    until: Timestamp,
) -> SafeguardScenario {
    let terms = LinkTerms { connection: ConnectionId(Uuid::nil()), from: Timestamp(0) };
    let link = NewLink { subject, secret, terms, until, password: PASSWORD_DATE, mail: None };
    let issue = match rng.random() {
        true => Action::IssuePasscode { subject, secret, life: RECORD_TTL, password: PASSWORD_DATE },
        false => Action::IssueFirstPasswordLink(Box::new(link)),
    };
    let spend = Action::SpendPasscode { subject, secret };
    let action = match rng.random_range(0..3) {
        0 => Action::WithdrawPasscode(subject),
        1 => Action::RevokeProofs { subject, by: None },
        _ => spend.clone(),
    };
    let steps = vec![accepted(issue), accepted(action), invalid(spend)];
    SafeguardScenario { promise: "a passcode or link works until it is used, withdrawn or revoked", steps }
}

fn after_proof(subject: KeyedHash, secret: KeyedHash) -> SafeguardScenario {
    let code = |secret| Box::new(NewEmailCode { subject, secret, life: EmailCode::MAX_LIFETIME, mail: None });
    let message = |id, kind| Action::BeginExchange {
        subject,
        id: ExchangeId(Uuid::from_u128(id)),
        kind,
        life: RECORD_TTL,
    };
    let steps = vec![
        accepted(Action::SendMailCodeAfterProof(code(secret))),
        accepted(Action::SendMailCode(code(subject))),
        invalid(Action::SpendMailCode { subject, secret }),
        accepted(Action::SpendMailCodeAfterProof { subject, secret }),
        invalid(Action::SpendMailCodeAfterProof { subject, secret }),
        accepted(message(1, ExchangeKind::Message)),
        accepted(message(2, ExchangeKind::MessageAfterProof)),
    ];
    SafeguardScenario { promise: "a stranger neither replaces nor delays what is sent after a proof", steps }
}

fn sessions(rng: &mut SmallRng, subject: KeyedHash, until: Timestamp) -> SafeguardScenario {
    let id = CookieId(rng.random());
    let run = SessionId(KeyedHash(rng.random()));
    let cookie = StoredCookie { content: Sealed(Blob::from(subject.0.to_vec())), until };
    let is_revoked =
        move |state: &RealmState, run| state.revocation(subject).revokes(RevocationMark::default(), run);
    let steps = vec![
        accepted(Action::StoreCookie { id, cookie: cookie.clone() }),
        accepted(Action::RevokeProofs { subject, by: Some(run) }),
        shown(move |state| is_revoked(state, None) && !is_revoked(state, Some(run))),
        accepted(Action::FinishRun { run, until }),
        shown(move |state| state.is_session_ended(run) && state.stored_cookie(id) == Some(&cookie)),
    ];
    SafeguardScenario { promise: "every node knows stored cookies, revocations and finished runs", steps }
}

fn sequences(rng: &mut SmallRng, subject: KeyedHash, now: Timestamp) -> SafeguardScenario {
    let run = SessionId(KeyedHash(rng.random()));
    let finish = Action::FinishRun { run, until: now.plus(RECORD_TTL) };
    let keys = RunKeys { subject, sessions: [run; 2], ticket: TicketId(Uuid::nil()), at: now };
    let mut sequence = |premise, actions: Vec<Action>| {
        let step = |action| {
            let request = RequestId::internal(now, Uuid::from_u128(rng.random()));
            SequenceStep { request, actor: Actor::Anonymous, detail: None, action }
        };
        Action::from(Sequence { premise, steps: actions.into_iter().map(step).collect() })
    };
    let outdated = sequence(Some(RealmState::default().premise(keys)), vec![finish.clone()]);
    let steps = vec![
        ScenarioStep::Send(Box::new(outdated), Result::is_err),
        accepted(sequence(None, vec![Action::SpendPasscode { subject, secret: subject }, finish.clone()])),
        shown(move |state| !state.is_session_ended(run)),
        accepted(sequence(None, vec![Action::RevokeProofs { subject, by: None }, finish])),
        shown(move |state| state.is_session_ended(run)),
    ];
    SafeguardScenario { promise: "a sequence needs its premise, and ends at its first refusal", steps }
}

fn right_attempt(source: KeyedHash) -> SafeguardScenario {
    let target = AttemptTarget::Source(source);
    let [right, wrong] = [1, 2].map(|id| AttemptId(Uuid::from_u128(id)));
    let steps = vec![
        accepted(Action::CountAttempt { attempt: wrong, target, policy: None }),
        accepted(Action::CountAttempt { attempt: right, target, policy: None }),
        accepted(Action::TakeBackAttempts { source, attempts: vec![right] }),
        // A clock that is minutes ahead may end the counter's period.
        shown(move |state| state.counter(target).is_none_or(|counter| counter.undecided == [wrong].into())),
    ];
    SafeguardScenario { promise: "only the right attempt of an address is taken back", steps }
}

/// The trial of the one RADIUS server. A clerk may remove that server from the configuration at any time.
#[must_use]
pub fn of_radius_server() -> SafeguardScenario {
    let note = |(address, fails_open)| {
        let action = Box::new(Action::NoteRadiusServer { address, fails_open });
        let is_removed =
            |state: &RealmState| state.config().is_some_and(|config| config.general.factors.radius.is_none());
        [
            ScenarioStep::Send(action, |outcome| matches!(outcome, Ok(_) | Err(Rejection::NotFound))),
            shown(move |state| {
                is_removed(state) || state.failing_open_servers().next().is_some() == fails_open
            }),
        ]
    };
    let notes = [true, false, true]
        .into_iter()
        .filter_map(|fails_open| Some((RADIUS_SERVER.parse().ok()?, fails_open)));
    SafeguardScenario {
        promise: "every node knows whether a RADIUS server fails open",
        steps: notes.flat_map(note).collect(),
    }
}

//! Workflows over the API: a program gets what its users' browsers would get, and nothing more.

use super::{Answer, Api, PROXY};
use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::enumeration::world_with;
use crate::fakes::{Controller, World, config};
use crate::offline;
use axum::Router;
use axum::body::Body;
use http::{Request, StatusCode};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::workflow::{Activity, Captcha, PasswordAuthentication, UnlockAccount};
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites::PeerAddress;
use serde_json::{Map, Value, json};

const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];
const WRONG: [(&str, &str); 4] = [("answer-0", "a"), ("answer-1", "b"), ("answer-2", "c"), ("answer-3", "d")];

/// A program that leads a user through a run.
pub(super) struct Program {
    pub(super) api: Api,
    token: String,
    peer: PeerAddress,
    /// The address that the program reports for its user.
    person: Option<&'static str>,
    pub(super) run: Value,
}

impl Program {
    pub(super) fn of(world: World) -> Self {
        let api = Api { router: world.node("n1"), consensus: world.consensus.clone(), world };
        let token = api.token(7, "portal", &[ApiScope::Workflows], None);
        Self { api, token, peer: PeerAddress([10, 0, 2, 7].into()), person: None, run: Value::Null }
    }

    fn world(&self) -> &World {
        &self.api.world
    }

    async fn post(&mut self, what: &str, body: Value) -> Answer {
        let mut request = Request::post(format!("/api/v1/workflows/{what}"))
            .header("authorization", &self.token)
            .extension(self.peer);
        if let Some(person) = self.person {
            request = request.header("x-forwarded-for", person);
        }
        let answer = self.api.send(request.body(Body::from(body.to_string())).unwrap()).await;
        if let Some(run) = answer.json().get("run") {
            self.run = run.clone();
        }
        answer
    }

    pub(super) async fn begin(&mut self, workflow: &str, name: &str) -> Answer {
        self.post("run", json!({ "workflow": workflow, "name": name })).await
    }

    pub(super) async fn take(&mut self, fields: &[(&str, &str)]) -> Answer {
        let fields: Map<_, _> =
            fields.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
        self.post("step", json!({ "run": self.run, "fields": fields })).await
    }

    async fn look(&mut self) -> Answer {
        self.post("step", json!({ "run": self.run })).await
    }
}

impl Answer {
    /// The answer as a turn of a run.
    pub(super) fn turn(&self) -> Value {
        assert_eq!(self.status, StatusCode::OK, "{}", String::from_utf8_lossy(&self.body));
        self.json()
    }
}

async fn registered() -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world
}

#[tokio::test]
async fn a_program_reads_the_result_of_each_connected_system_and_tries_a_failed_one_again() {
    let mut portal = Program::of(crate::delivery::world().await);
    portal.world().second.set_controller(Controller::Down);
    portal.begin("forgot-password", "alice").await.turn();
    portal.take(&ANSWERS).await.turn();
    let shown = |turn: &Value| {
        json!([turn["end"]["outcome"], turn["end"]["systems"][0]["result"], turn["end"]["retry"] == true])
    };
    assert_eq!(shown(&portal.take(&NEW).await.turn()), json!(["done", "unreachable", true]));

    portal.world().second.set_controller(Controller::Up);
    let turn = portal.take(&[("password", "A-Guess-1234")]).await.turn();
    assert_eq!(shown(&turn), json!(["done", "unreachable", true]));
    assert_eq!(turn["problems"][0]["field"], "password", "{turn}");
    let turn = portal.take(&[("password", NEW[0].1)]).await.turn();
    assert_eq!(shown(&turn), json!(["done", "set", false]));
    assert_eq!(portal.world().second.user("alice").password, NEW[0].1);
}

#[tokio::test]
async fn a_password_is_reset_by_questions_with_each_step_on_another_node() {
    let mut portal = Program::of(registered().await);
    let other: Router = portal.world().node("n2");
    let turn = portal.begin("forgot-password", "EXAMPLE\\Alice").await.turn();
    assert_eq!(turn["step"]["kind"], "AuthenticateWithQuestions");
    assert_eq!(turn["step"]["fields"][0]["label"], "Which town were you born in?");
    assert_eq!(turn["step"]["fields"][0]["secret"], true);
    let first = std::mem::replace(&mut portal.api.router, other);
    let turn = portal.take(&ANSWERS).await.turn();
    assert_eq!(turn["step"]["title"], "Choose a new password");
    assert_eq!(turn["step"]["fields"][0]["hints"][0], "At least 10 characters");
    portal.api.router = first;
    let turn = portal.take(&[("new", "short"), ("confirm", "short")]).await.turn();
    assert_eq!(turn["problems"][0], json!({ "field": "new", "message": "Use at least 10 characters." }));
    assert_eq!(turn["step"]["kind"], "ResetPassword");
    let turn = portal.take(&NEW).await.turn();
    assert_eq!(turn["end"]["outcome"], "done");
    assert_eq!(turn["end"]["confirmed"], true);
    assert_eq!(turn["end"]["title"], "Your password has been changed");
    assert_eq!(portal.world().directory.user("alice").password, "Correct-Horse-7");
    assert_eq!(portal.take(&NEW).await.turn()["end"], turn["end"], "it is over");
}

#[tokio::test]
async fn wrong_answers_are_counted_with_those_at_the_site_and_lock_there_too() {
    let mut portal = Program::of(registered().await);
    let mut browser = Browser::new(portal.world().node("n2"));
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &WRONG).await;
    portal.begin("forgot-password", "alice").await.turn();
    for left in ["3 attempts", "2 attempts", "1 attempt"] {
        let turn = portal.take(&WRONG).await.turn();
        let problem = &turn["problems"][0];
        assert!(problem["message"].as_str().unwrap().contains(left), "{left} in {problem}");
        assert_eq!(turn["step"]["kind"], "AuthenticateWithQuestions");
    }
    portal.take(&WRONG).await.problem(429, "PQ-LOCKED");
    let refused = portal.take(&ANSWERS).await;
    assert_eq!(refused.retry_after.as_deref(), Some("900"));
    assert!(refused.problem(429, "PQ-LOCKED")["detail"].as_str().unwrap().contains("15 minutes"));
    start(&mut browser, "unlock-account", "alice").await;
    assert!(browser.post(STEP, &ANSWERS).await.is_locked());
    let state = portal.world().consensus.state();
    assert!(state.audit().any(|record| record.event == AuditEvent::AttemptFailed));
    portal.world().clock.forward(Span::minutes(15));
    portal.begin("forgot-password", "alice").await.turn();
    assert_eq!(portal.take(&ANSWERS).await.turn()["step"]["kind"], "ResetPassword");
}

/// Every response that a program gets for a name until the lockout. Of the sealed run only the length is kept. The
/// optional question is left out, since each user chooses their own.
async fn heard(name: &str) -> Vec<String> {
    let mut portal = Program::of(world_with(0).await);
    let mut answers = vec![portal.begin("forgot-password", name).await];
    for _ in 0..6 {
        answers.push(portal.take(&WRONG[..3]).await);
    }
    answers.push(portal.look().await);
    answers.push(portal.begin("forgot-password", name).await);
    let normalized = |answer: &Answer| {
        let mut normalized = answer.json();
        if let Some(run) = normalized.get_mut("run") {
            *run = run.as_str().unwrap().len().into();
        }
        let normalized =
            normalized.to_string().replace("Which film did you see first in a cinema?", "OPTIONAL");
        let normalized = normalized.replace("What was your first pet called?", "OPTIONAL");
        format!("{} {:?} {normalized}", answer.status, answer.retry_after)
    };
    answers.iter().map(normalized).collect()
}

#[tokio::test]
async fn an_unknown_name_is_indistinguishable() {
    let user = heard("alice").await;
    assert!(user[0].contains("OPTIONAL") && user[6].contains("PQ-LOCKED"), "{user:?}");
    for name in ["zelda", "bob", "olga"] {
        assert_eq!(heard(name).await, user, "{name}");
    }
}

#[tokio::test]
async fn a_step_that_acted_is_not_taken_again_from_any_earlier_state() {
    let mut portal = Program::of(registered().await);
    portal.begin("forgot-password", "alice").await.turn();
    let answering = portal.run.clone();
    portal.take(&ANSWERS).await.turn();
    let choosing = portal.run.clone();
    portal.take(&NEW).await.turn();
    let evil = [("new", "Evil-Horse-9"), ("confirm", "Evil-Horse-9")];
    portal.run = choosing;
    portal.take(&evil).await.problem(409, "PQ-TICKET-USED");
    portal.run = answering;
    portal.take(&ANSWERS).await.problem(410, "PQ-SESSION-EXPIRED");
    assert_eq!(portal.world().directory.user("alice").password, "Correct-Horse-7");
}

#[tokio::test]
async fn a_run_goes_on_by_way_of_its_own_program_only_and_ends_with_its_time() {
    let mut portal = Program::of(registered().await);
    portal.begin("forgot-password", "alice").await.turn();
    let own = portal.token.clone();
    portal.token = portal.api.token(8, "other", &[ApiScope::Workflows], None);
    portal.take(&ANSWERS).await.problem(410, "PQ-SESSION-EXPIRED");
    let others: Vec<_> = ApiScope::ALL.into_iter().filter(|scope| *scope != ApiScope::Workflows).collect();
    portal.token = portal.api.token(9, "all the rest", &others, None);
    portal.take(&ANSWERS).await.problem(403, "PQ-FORBIDDEN");
    portal.begin("forgot-password", "alice").await.problem(403, "PQ-FORBIDDEN");
    portal.token = own;
    assert_eq!(portal.look().await.turn()["step"]["kind"], "AuthenticateWithQuestions");
    portal.world().clock.forward(config().general.session);
    portal.look().await.problem(410, "PQ-SESSION-EXPIRED");
    portal.run = json!("nonsense");
    portal.look().await.problem(410, "PQ-SESSION-EXPIRED");
}

#[tokio::test]
async fn the_program_is_the_source_unless_it_is_trusted_to_name_its_people() {
    let mut general = config().general;
    general.source_limit.threshold = 2;
    let world = World::new();
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let mut portal = Program::of(world);
    portal.person = Some("198.51.100.1");
    portal.begin("register", "alice").await.turn();
    portal.person = Some("198.51.100.2");
    portal.begin("register", "bob").await.turn();
    portal.person = Some("198.51.100.3");
    portal.begin("register", "bob").await.problem(429, "PQ-TOO-MANY-REQUESTS");
    portal.peer = PROXY;
    for _ in 0..2 {
        portal.begin("register", "bob").await.turn();
    }
    portal.begin("register", "bob").await.problem(429, "PQ-TOO-MANY-REQUESTS");
    portal.person = Some("198.51.100.4");
    portal.begin("register", "bob").await.turn();
    // A token holder cannot lock a browser out of the site by reporting its address.
    let mut browser = Browser::new(portal.world().node("n1"));
    browser.get("/self-service/start/register").await;
    let form = format!("csrf={}&name=bob", browser.csrf);
    let request = browser.request("POST", "/self-service/start/register").extension(PROXY);
    let request =
        request.header("x-forwarded-for", "198.51.100.3").header("content-type", crate::browser::FORM);
    assert_eq!(browser.send(request.body(form.into()).unwrap()).await.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn attempts_count_for_the_source_by_way_of_the_program() {
    let mut general = config().general;
    general.source_limit.threshold = 2;
    let mut portal = Program::of(registered().await);
    portal.begin("register", "alice").await.turn();
    portal.world().consensus.configure(ConfigChange::SetGeneral(general));
    for _ in 0..2 {
        portal.take(&[("password", "Wrong-Pass-1")]).await.turn();
    }
    portal.take(&[("password", "Wrong-Pass-1")]).await.problem(429, "PQ-TOO-MANY-REQUESTS");
    let state = portal.world().consensus.state();
    let open = |detail| portal.world().vault.open(KeyPurpose::AuditDetail, &[], detail).unwrap();
    let mut notes = state.audit().filter_map(|record| record.detail.as_ref()).map(open);
    let way = b"10.0.2.7 by way of API token 00000000";
    assert!(notes.any(|note| note.windows(way.len()).any(|part| part == way)));
}

#[tokio::test]
async fn a_check_is_passed_on_with_its_challenge() {
    const CHECK: Captcha = Captcha { difficulty: 8, pause: Span(5_000) };
    let steps = vec![
        Activity::Captcha(CHECK),
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::UnlockAccount(UnlockAccount::default()),
    ];
    let mut portal = Program::of(World::with_steps(steps));
    let turn = portal.begin("forgot-password", "alice").await.turn();
    let fields = &turn["step"]["fields"];
    assert_eq!((&fields[0]["name"], &fields[0]["type"]), (&json!("challenge"), &json!("fixed")));
    let challenge = fields[0]["value"].as_str().unwrap();
    assert_eq!((&fields[1]["challenge"], &fields[1]["bits"]), (&json!(challenge), &json!(8)));
    let again = portal.take(&[("challenge", challenge), ("work", "none")]).await.turn();
    assert_eq!(again["problems"][0]["field"], "sum");
    let work = (0..).find(|number| CHECK.is_solved(challenge, *number)).unwrap().to_string();
    let turn = portal.take(&[("challenge", challenge), ("work", &work)]).await.turn();
    assert_eq!(turn["step"]["kind"], "AuthenticateWithPassword");
}

#[tokio::test]
async fn failure_is_localised_and_hides_its_cause() {
    let mut portal = Program::of(registered().await);
    let body = json!({ "workflow": "forgot-password", "name": "alice", "language": "de-AT" });
    let turn = portal.post("run", body).await.turn();
    assert_eq!(turn["step"]["title"], "Beantworten Sie Ihre Sicherheitsfragen");
    portal.take(&ANSWERS).await.turn();
    portal.world().directory.set_controller(Controller::Forbids);
    let refused = portal.take(&NEW).await.problem(502, "PQ-DIRECTORY-REFUSED");
    assert!(refused["remedy"].to_string().contains("Ask the helpdesk"), "{refused}");
    assert!(refused["run"].is_string(), "another ticket: {refused}");
    let detail = refused["detail"].as_str().unwrap();
    assert!(!detail.contains("dc1") && detail.contains("Verzeichnis"), "{detail}");
    assert_eq!(portal.look().await.turn()["step"]["title"], "Wählen Sie ein neues Kennwort");
    assert_eq!(portal.take(&NEW).await.turn()["end"]["outcome"], "done");
}

#[tokio::test]
async fn invalid_start_request_names_the_field() {
    let mut portal = Program::of(World::new());
    portal.begin("make-coffee", "alice").await.problem(404, "PQ-NOT-FOUND");
    let blank_name = portal.begin("forgot-password", " ").await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(blank_name["problems"][0]["field"], "name");
    let beginning = json!({ "workflow": "forgot-password", "name": " ", "language": "de" });
    let in_german = portal.post("run", beginning).await.problem(400, "PQ-BAD-INPUT");
    assert!(in_german["detail"].as_str().unwrap().contains("Benutzernamen"), "{in_german}");
    let refused = portal.post("step", json!({ "run": "x", "planted": 1 })).await;
    assert!(!refused.problem(400, "PQ-BAD-INPUT").to_string().contains("planted"));
}

#[tokio::test]
async fn a_program_gets_the_response_of_an_offline_reset_at_the_end_of_its_run() {
    let world = offline::world().await;
    let laptop = offline::enrol(&world, 1, |_| {});
    let challenge = laptop.derive_challenge(1);
    let mut program = Program::of(world);
    let begin =
        json!({ "workflow": "forgot-password", "name": "alice", "computer": "LAP1", "challenge": challenge });
    program.post("run", begin).await;
    program.take(&ANSWERS).await;
    let end = program.take(&NEW).await;
    assert_eq!(
        end.json()["end"]["response"],
        offline::expected(program.world(), &laptop, challenge, NEW[0].1)
    );
}

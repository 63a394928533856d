//! The helpdesk's work over the API: a program does what its operator could do in a browser, and nothing more.

mod approval;
mod by_method;
mod objection;
mod second_factor;
mod tickets;

use super::{Answer, Api};
use crate::browser::STEP;
use crate::browser::{ANSWERS, Browser, register, start};
use crate::fakes::{CONNECTION, Controller, World, policy};
use crate::helpdesk_tasks::workflow::asking_first;
use crate::helpdesk_tasks::{VERIFIED, all, configure};
use crate::staff::{location, sign_in};
use axum::body::Body;
use http::{Request, StatusCode};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{
    CallerCheck, CallerVerification, HelpdeskPolicy, HelpdeskTask, HelpdeskWorkflow, TaskOrder,
};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::{ExtensionError, ScriptOutput, ScriptPhase, Vault as _};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites::PeerAddress;
use passquorum_sites_engine::visitor::session::STAFF_SESSION_TTL;
use serde_json::{Value, json};
use std::assert_matches;
use uuid::Uuid;

/// The software of a service desk, with an operator who has signed in.
struct HelpdeskClient {
    api: Api,
    token: String,
    session: Value,
    /// The proof that the caller was verified.
    proof: Value,
}

impl HelpdeskClient {
    async fn of(world: World) -> Self {
        let api = Api { router: world.node("n1"), consensus: world.consensus.clone(), world };
        let token = api.token(7, "desk", &[ApiScope::Helpdesk], None);
        let mut helpdesk = Self { api, token, session: Value::Null, proof: Value::Null };
        helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await.turn();
        helpdesk
    }

    fn world(&self) -> &World {
        &self.api.world
    }

    /// Sends a request, with `key` as its `Idempotency-Key` unless that is empty.
    async fn post(&self, what: &str, key: &str, body: Value) -> Answer {
        let mut request = Request::post(format!("/api/v1/helpdesk/{what}"))
            .header("authorization", &self.token)
            .extension(PeerAddress([10, 0, 2, 7].into()));
        if !key.is_empty() {
            request = request.header("idempotency-key", key);
        }
        self.api.send(request.body(Body::from(body.to_string())).unwrap()).await
    }

    async fn sign_in(&mut self, name: &str, password: &str) -> Answer {
        let answer = self.post("sign-in", "", json!({ "name": name, "password": password })).await;
        if answer.status == StatusCode::OK {
            self.session = answer.json()["session"].clone();
        }
        answer
    }

    async fn find(&self, name: &str) -> Answer {
        let body = json!({ "session": self.session, "name": name, "proof": self.proof });
        self.post("person", "", body).await
    }

    /// Sends a request about a user. `more` has the other fields of the body.
    async fn about(&self, account: &str, what: &str, key: &str, mut more: Value) -> Answer {
        let guid = self.world().directory.user(account).record.user.guid.to_string();
        more["session"] = self.session.clone();
        more["person"] = json!({ "name": format!("EXAMPLE\\{account}"), "guid": guid, "proof": self.proof });
        self.post(what, key, more).await
    }

    async fn act(&self, task: HelpdeskTask, key: &str) -> Answer {
        self.about("alice", "task", key, json!({ "task": task })).await
    }

    /// Verifies alice with the right answer to her question.
    async fn verify(&mut self) -> Value {
        let person = self.find("alice").await.turn();
        let response = self.about("alice", "verify", "", right(&person)).await.turn();
        self.proof = response["proof"].clone();
        response
    }

    fn changes(&self) -> Vec<&'static str> {
        self.world().directory.changes.lock().unwrap().clone()
    }
}

/// The right answer to the one question that is asked.
fn right(person: &Value) -> Value {
    let caller = &person["caller"];
    let index = usize::from(caller["questions"][0]["label"] != "Which town were you born in?");
    json!({ "day": caller["day"], "answers": { "answer-0": ANSWERS[index].1 } })
}

/// A realm with this helpdesk policy that demands the verification of callers. alice is registered.
async fn verifying(helpdesk: HelpdeskPolicy) -> World {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    configure(&world, HelpdeskPolicy { verification: Some(VERIFIED), ..helpdesk });
    world.directory.changes.lock().unwrap().clear();
    world
}

#[tokio::test]
async fn an_operator_verifies_a_caller_and_helps_them_with_each_request_on_another_node() {
    let mut helpdesk = HelpdeskClient::of(verifying(all()).await).await;
    let person = helpdesk.find("alice").await.turn();
    assert_eq!((&person["name"], &person["registration"]), (&json!("EXAMPLE\\alice"), &json!("registered")));
    assert_eq!((&person["caller"]["state"], &person["tasks"]), (&json!("to-verify"), &json!([])));
    helpdesk.api.router = helpdesk.world().node("n2");
    let response = helpdesk.verify().await;
    assert_eq!(response["text"], "The caller is verified.");
    assert_eq!(response["person"]["caller"]["state"], "verified");
    helpdesk.api.router = helpdesk.world().node("n3");
    let person = helpdesk.find("alice").await.turn();
    assert!(person["tasks"].as_array().unwrap().contains(&json!("reset-password")), "{person}");

    let response = helpdesk.act(HelpdeskTask::AssignPasscode, "").await.turn();
    assert_eq!(response["passcode"]["text"].as_str().unwrap().len(), 11);
    assert_eq!(response["passcode"]["until"], response["person"]["passcode_until"]);
    let response = helpdesk.act(HelpdeskTask::ResetPassword, "").await.turn();
    assert_eq!(
        (&response["outcome"], &response["person"]["account"]["must_change_password"]),
        (&json!("done"), &json!(true))
    );
    assert_eq!(response["password"], helpdesk.world().directory.user("alice").password);
    assert_eq!(helpdesk.changes(), ["reset password"]);

    let state = helpdesk.world().consensus.state();
    let last = state.audit().next_back().unwrap();
    assert_matches!(last.actor, Actor::Helpdesk(_), "{last:?}");
    let open = |detail| helpdesk.world().vault.open(KeyPurpose::AuditDetail, &[], detail).unwrap();
    let mut notes = state.audit().filter_map(|record| record.detail.as_ref()).map(open);
    let note = b"EXAMPLE\\alice, by Hilda Help by way of API token 00000000";
    assert!(notes.any(|text| text.starts_with(note)), "the audit names the program too");
}

#[tokio::test]
async fn api_response_matches_the_user_page() {
    let helpdesk = HelpdeskClient::of(verifying(all()).await).await;
    let mut browser = Browser::new(helpdesk.world().node("n1"));
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    browser.get("/helpdesk/").await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice")]).await;
    let person = helpdesk.find("alice").await.turn();
    for response in [
        &person["name"],
        &person["guid"],
        &person["display_name"],
        &person["dn"],
        &person["policy"]["name"],
        &person["caller"]["questions"][0]["name"],
        &person["caller"]["questions"][0]["label"],
    ] {
        assert!(page.html.contains(response.as_str().unwrap()), "{response} is not in {}", page.html);
    }
    assert_eq!(person["events"][1]["what"], "Profile write started", "programs get each record");
}

#[tokio::test]
async fn tasks_are_refused_for_unverified_callers() {
    let helpdesk = HelpdeskClient::of(verifying(all()).await).await;
    for task in HelpdeskTask::workflow_tasks() {
        helpdesk.act(task, "").await.problem(403, "PQ-FORBIDDEN");
    }
    assert!(helpdesk.changes().is_empty());
    let say = |answer: &str| json!({ "answers": { "answer-0": answer } });
    let empty = helpdesk.about("alice", "verify", "", say("")).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(empty["problems"][0]["field"], "answer-0");
    for left in ["4 attempts", "3 attempts", "2 attempts", "1 attempt"] {
        let refused = helpdesk.about("alice", "verify", "", say("nowhere")).await;
        let refused = refused.problem(400, "PQ-WRONG-CREDENTIALS");
        assert!(refused["detail"].as_str().unwrap().contains(left), "{refused}");
    }
    let person = helpdesk.find("alice").await.turn();
    helpdesk.about("alice", "verify", "", say("nowhere")).await.problem(429, "PQ-LOCKED");
    let locked = helpdesk.about("alice", "verify", "", right(&person)).await;
    locked.problem(429, "PQ-LOCKED");
    assert_eq!(locked.retry_after.as_deref(), Some("900"));
    assert_eq!(helpdesk.find("alice").await.turn()["caller"], json!({ "state": "locked" }));
    let mut alice = Browser::new(helpdesk.world().node("n1"));
    start(&mut alice, "forgot-password", "alice").await;
    assert_eq!(alice.post(STEP, &ANSWERS).await.status, 422, "the lock is the person's");
}

#[tokio::test]
async fn answers_are_shown_to_whoever_compares_them_and_judged_once() {
    let world = World::new();
    configure(&world, all());
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.helpdesk.verification = Some(CallerVerification { check: CallerCheck::OperatorSees, ..VERIFIED });
    policy.qa.keep_mandatory_answers = true;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut helpdesk = HelpdeskClient::of(world).await;
    assert_eq!(helpdesk.find("alice").await.turn()["caller"], json!({ "state": "to-compare" }));
    helpdesk.about("alice", "verify", "", json!({ "knows": true })).await.problem(400, "PQ-BAD-INPUT");
    let response = helpdesk.about("alice", "answers", "", json!({})).await.turn();
    let answer = response["person"]["caller"]["answers"][0]["answer"].as_str().unwrap();
    assert!(ANSWERS[..2].iter().any(|(_, right)| *right == answer), "{response}");
    helpdesk.proof = response["proof"].clone();
    helpdesk
        .about("alice", "verify", "", json!({ "knows": false }))
        .await
        .problem(400, "PQ-WRONG-CREDENTIALS");
    helpdesk.about("alice", "verify", "", json!({ "knows": true })).await.problem(400, "PQ-BAD-INPUT");
    helpdesk.act(HelpdeskTask::ForceChange, "").await.problem(403, "PQ-FORBIDDEN");
    helpdesk.proof = helpdesk.about("alice", "answers", "", json!({})).await.turn()["proof"].clone();
    helpdesk.proof =
        helpdesk.about("alice", "verify", "", json!({ "knows": true })).await.turn()["proof"].clone();
    helpdesk.act(HelpdeskTask::ForceChange, "").await.turn();
}

#[tokio::test]
async fn operator_cannot_see_another_policys_users() {
    let world = World::new();
    let dn = |text: &str| DistinguishedName::parse(text).unwrap();
    let group = dn("CN=Rest Desk,DC=example,DC=com");
    let mut rest = ManagementPolicy { id: PolicyId(Uuid::from_u128(77)), name: "Rest".into(), ..policy() };
    rest.scope[0].allowed_groups.clear();
    rest.scope[0].allowed_ous = vec![dn("OU=Users,DC=example,DC=com")];
    rest.helpdesk =
        HelpdeskPolicy { groups: vec![RoleScope { connection: CONNECTION, group: group.clone() }], ..all() };
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(rest)));
    world.directory.edit("bob", |user| user.groups.push(group));
    let mut helpdesk = HelpdeskClient::of(world).await;
    helpdesk.sign_in("bob", "Bob-0ld-Secret").await.turn();
    assert_eq!(helpdesk.find("olga").await.turn()["policy"]["name"], "Rest");
    let other = helpdesk.find("alice").await.problem(404, "PQ-NOT-FOUND");
    assert_eq!(other, helpdesk.find("nobody").await.problem(404, "PQ-NOT-FOUND"));
    for task in HelpdeskTask::workflow_tasks() {
        helpdesk.act(task, "").await.problem(404, "PQ-NOT-FOUND");
    }
    helpdesk.world().directory.edit("bob", |user| user.record.status.disabled = true);
    helpdesk.find("olga").await.problem(404, "PQ-NOT-FOUND");
    assert!(helpdesk.changes().is_empty());
}

#[tokio::test]
async fn wrong_passwords_of_an_operator_lock_as_they_do_at_the_site() {
    let mut helpdesk = HelpdeskClient::of(World::new()).await;
    let wrong = helpdesk.sign_in("hilda", "wrong").await.problem(400, "PQ-WRONG-CREDENTIALS");
    for (name, password) in [("alice", "Alice-0ld-Secret"), ("nobody", "wrong")] {
        assert_eq!(
            helpdesk.sign_in(name, password).await.problem(400, "PQ-WRONG-CREDENTIALS"),
            wrong,
            "{name}"
        );
    }
    let empty = helpdesk.sign_in(" ", "").await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(empty["problems"].as_array().unwrap().len(), 2, "{empty}");
    for _ in 0..4 {
        helpdesk.sign_in("hilda", "wrong").await.problem(400, "PQ-WRONG-CREDENTIALS");
    }
    let locked = helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await;
    locked.problem(429, "PQ-LOCKED");
    assert_eq!(locked.retry_after.as_deref(), Some("900"));
    let mut browser = Browser::new(helpdesk.world().node("n1"));
    sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    let page = browser.get("/helpdesk/sign-in").await;
    assert!(page.html.contains("PQ-LOCKED"), "{}", page.html);
    helpdesk.world().clock.forward(Span::minutes(15));
    let page = sign_in(&mut browser, "helpdesk", "hilda", "Hilda-0ld-Secret").await;
    assert_eq!(location(&page), "/helpdesk/", "{}", page.html);
}

#[tokio::test]
async fn a_session_and_a_proof_are_worth_nothing_with_another_token_nor_after_their_time() {
    let mut helpdesk = HelpdeskClient::of(verifying(all()).await).await;
    helpdesk.verify().await;
    let own = helpdesk.token.clone();
    let session = helpdesk.session.clone();
    helpdesk.token = helpdesk.api.token(8, "other", &[ApiScope::Helpdesk], None);
    helpdesk.find("alice").await.problem(410, "PQ-SESSION-EXPIRED");
    helpdesk.act(HelpdeskTask::ResetPassword, "").await.problem(410, "PQ-SESSION-EXPIRED");
    helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await.turn();
    helpdesk.act(HelpdeskTask::ResetPassword, "").await.problem(403, "PQ-FORBIDDEN");
    helpdesk.token = helpdesk.api.token(9, "self-service", &[ApiScope::Workflows], None);
    helpdesk.find("alice").await.problem(403, "PQ-FORBIDDEN");
    (helpdesk.token, helpdesk.session) = (own, json!("nothing"));
    helpdesk.find("alice").await.problem(410, "PQ-SESSION-EXPIRED");
    helpdesk.session = session;
    helpdesk.world().clock.forward(VERIFIED.valid_for);
    helpdesk.act(HelpdeskTask::ResetPassword, "").await.problem(403, "PQ-FORBIDDEN");
    helpdesk.world().clock.forward(STAFF_SESSION_TTL);
    helpdesk.find("alice").await.problem(410, "PQ-SESSION-EXPIRED");
    assert!(helpdesk.changes().is_empty());
}

#[tokio::test]
async fn a_repeated_request_does_the_task_once() {
    let world = World::new();
    configure(&world, all());
    let mut helpdesk = HelpdeskClient::of(world).await;
    let tasks = [HelpdeskTask::AssignPasscode, HelpdeskTask::ResetPassword, HelpdeskTask::ForceChange];
    for task in tasks {
        helpdesk.world().directory.changes.lock().unwrap().clear();
        // All tasks can use the same key, since a key applies per task.
        helpdesk.act(task, "INC-4711").await.turn();
        helpdesk.api.router = helpdesk.world().node("n2");
        assert_eq!(
            helpdesk.act(task, "INC-4711").await.problem(409, "PQ-TICKET-USED")["conflict"],
            "repeated"
        );
        assert!(helpdesk.changes().len() <= 1, "{task:?}: {:?}", helpdesk.changes());
        helpdesk.act(task, "INC-4712").await.turn();
    }
    let state = helpdesk.world().consensus.state();
    let passcodes =
        state.audit().filter(|record| matches!(record.event, AuditEvent::PasscodeAssigned { .. }));
    assert_eq!(passcodes.count(), 2, "one for each key");
    helpdesk.act(HelpdeskTask::ResetPassword, "a b").await.problem(400, "PQ-BAD-INPUT");
}

#[tokio::test]
async fn definite_failure_is_retried_under_the_same_key() {
    let world = World::new();
    configure(&world, all());
    let mut helpdesk = HelpdeskClient::of(world).await;
    let new = |new: &str| json!({ "task": HelpdeskTask::ResetPassword, "fields": { "new": new } });
    for _ in 0..2 {
        helpdesk.world().directory.set_controller(Controller::Forbids);
        helpdesk.act(HelpdeskTask::ForceChange, "INC-4711").await.problem(502, "PQ-DIRECTORY-REFUSED");
        helpdesk.world().directory.set_controller(Controller::Remembers);
        let refused = helpdesk.about("alice", "task", "INC-4711", new("Correct-Horse-7")).await;
        refused.problem(422, "PQ-PASSWORD-POLICY");
        helpdesk.api.router = helpdesk.world().node("n2");
    }
    assert!(helpdesk.changes().is_empty());
    helpdesk.act(HelpdeskTask::ForceChange, "INC-4711").await.turn();
    helpdesk.act(HelpdeskTask::ForceChange, "INC-4711").await.problem(409, "PQ-TICKET-USED");

    helpdesk.world().directory.set_controller(Controller::Mute);
    let unsure = helpdesk.about("alice", "task", "INC-4711", new("Correct-Horse-8")).await;
    unsure.problem(504, "PQ-UNKNOWN-OUTCOME");
    helpdesk.world().directory.set_controller(Controller::Up);
    let again = helpdesk.about("alice", "task", "INC-4711", new("Correct-Horse-9")).await;
    assert_eq!(again.problem(409, "PQ-TICKET-USED")["conflict"], "unfinished");
    assert_eq!(helpdesk.world().directory.user("alice").password, "Correct-Horse-8", "it may be done");
    assert_eq!(helpdesk.changes().len(), 2);
}

#[tokio::test]
async fn a_workflow_is_done_in_one_go_and_once_and_tells_where_it_stopped() {
    let id = WorkflowId(Uuid::from_u128(500));
    let tasks = [HelpdeskTask::UnlockAccount, HelpdeskTask::ResetPassword, HelpdeskTask::AssignPasscode];
    let workflow = HelpdeskWorkflow {
        id,
        name: "Back to work".into(),
        names: [].into(),
        description: "After a long time away.".into(),
        descriptions: [].into(),
        enabled: true,
        tasks: TaskOrder::try_from(tasks.to_vec()).unwrap(),
        first: None,
    };
    let only = HelpdeskPolicy { tasks: [].into(), workflows: vec![workflow], ..HelpdeskPolicy::default() };
    let mut helpdesk = HelpdeskClient::of(verifying(only).await).await;
    let request_body = || json!({ "workflow": id });
    helpdesk.about("alice", "workflow", "", request_body()).await.problem(403, "PQ-FORBIDDEN");
    let person = helpdesk.verify().await["person"].clone();
    assert_eq!(person["workflows"][0]["tasks"], json!(tasks));
    let short = json!({ "workflow": id, "fields": { "new": "short" } });
    let refused = helpdesk.about("alice", "workflow", "", short).await.problem(422, "PQ-PASSWORD-POLICY");
    assert_eq!(refused["problems"][0], json!({ "field": "new", "message": "Use at least 10 characters." }));
    assert!(helpdesk.changes().is_empty(), "nothing is begun");

    let response = helpdesk.about("alice", "workflow", "one", request_body()).await.turn();
    let ends: Vec<_> = response["steps"].as_array().unwrap().iter().map(|step| &step["end"]).collect();
    assert_eq!(response["outcome"], "done", "{response}");
    assert_eq!(ends, ["nothing-to-do", "done", "done"]);
    assert_eq!(response["password"], helpdesk.world().directory.user("alice").password);
    assert!(response["passcode"]["text"].is_string(), "{response}");
    helpdesk.about("alice", "workflow", "one", request_body()).await.problem(409, "PQ-TICKET-USED");
    assert_eq!(helpdesk.changes(), ["reset password"]);

    helpdesk.world().directory.set_controller(Controller::Forbids);
    let response = helpdesk.about("alice", "workflow", "two", request_body()).await.turn();
    assert_eq!(
        (&response["outcome"], &response["code"]),
        (&json!("stopped"), &json!("PQ-DIRECTORY-REFUSED"))
    );
    assert_eq!(response["steps"][2]["end"], "not-begun");
    assert_eq!((&response["password"], &response["passcode"]), (&Value::Null, &Value::Null));
    helpdesk.about("alice", "workflow", "two", request_body()).await.problem(409, "PQ-TICKET-USED");
    assert_eq!(helpdesk.changes(), ["reset password"], "what was begun is used up");
}

#[tokio::test]
async fn operator_errors_are_localised_and_include_uncertain_passwords() {
    let world = World::new();
    configure(&world, all());
    let mut helpdesk = HelpdeskClient::of(world).await;
    let body = json!({ "name": "hilda", "password": "Hilda-0ld-Secret", "language": "de" });
    helpdesk.session = helpdesk.post("sign-in", "", body).await.turn()["session"].clone();
    let unknown_user = helpdesk.find("nobody").await.problem(404, "PQ-NOT-FOUND");
    assert!(unknown_user["detail"].as_str().unwrap().contains("Benutzer"), "{unknown_user}");
    helpdesk.world().directory.set_controller(Controller::Mute);
    let response = helpdesk.act(HelpdeskTask::ResetPassword, "").await.turn();
    assert_eq!((&response["outcome"], &response["code"]), (&json!("unknown"), &json!("PQ-UNKNOWN-OUTCOME")));
    assert_eq!(response["password"], helpdesk.world().directory.user("alice").password);
    let planted = json!({ "session": helpdesk.session, "name": "alice", "planted": 1 });
    let refused = helpdesk.post("person", "", planted).await.problem(400, "PQ-BAD-INPUT");
    assert!(!refused.to_string().contains("planted"));
}

#[tokio::test]
async fn initial_workflow_form_is_described_and_validated() {
    let mut helpdesk = HelpdeskClient::of(verifying(asking_first()).await).await;
    helpdesk.world().directory.edit("alice", |user| user.record.status.locked = true);
    let person = helpdesk.verify().await["person"].clone();
    let workflow = &person["workflows"][0];
    assert_eq!(
        (&workflow["first"]["kind"], &workflow["first"]["title"]),
        (&json!("Custom"), &json!("Which ticket?"))
    );
    assert_eq!(workflow["first"]["fields"][1]["name"], "own-pin");
    let request_body = |pin: &str| {
        let first = json!({ "own-note": "INC-4711", "own-pin": pin });
        json!({ "workflow": workflow["id"], "first": first })
    };
    let refused =
        helpdesk.about("alice", "workflow", "one", request_body("")).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(refused["problems"][0]["field"], "own-pin");
    // If a command certainly did nothing, a request with the same key runs it again.
    for (error, status, code) in [
        (ExtensionError::Busy, 503, "PQ-BUSY"),
        (ExtensionError::Failed("it ended with 1".to_owned()), 502, "PQ-COMMAND-FAILED"),
    ] {
        helpdesk.world().extensions.answer(move |response| {
            if response.phase == ScriptPhase::Executing {
                Err(error.clone())
            } else {
                Ok(ScriptOutput::default())
            }
        });
        helpdesk.about("alice", "workflow", "one", request_body("1")).await.problem(status, code);
    }
    helpdesk.world().extensions.answer(|response| {
        let refuse =
            (response.phase == ScriptPhase::Executing).then(|| "There is no such ticket.".to_owned());
        Ok(ScriptOutput { refuse, ..ScriptOutput::default() })
    });
    let refused =
        helpdesk.about("alice", "workflow", "one", request_body("1")).await.problem(403, "PQ-FORBIDDEN");
    assert_eq!(refused["detail"], "There is no such ticket.");
    assert!(helpdesk.changes().is_empty(), "nothing is begun");
    helpdesk.world().extensions.answer(|_| Ok(ScriptOutput::default()));
    helpdesk.about("alice", "workflow", "one", request_body("1")).await.problem(409, "PQ-TICKET-USED");
    let response = helpdesk.about("alice", "workflow", "two", request_body("1")).await.turn();
    assert_eq!((&response["outcome"], helpdesk.changes()), (&json!("done"), vec!["unlock"]));
}

#[tokio::test]
async fn operators_who_need_a_second_factor_are_refused_and_so_are_their_earlier_sessions() {
    let mut helpdesk = HelpdeskClient::of(World::new()).await;
    helpdesk.find("alice").await.turn();
    crate::sign_in::second_factor::demand(
        helpdesk.world(),
        passquorum_domain::config::factors::StaffRole::Helpdesk,
    );
    for answer in [helpdesk.find("alice").await, helpdesk.sign_in("hilda", "Hilda-0ld-Secret").await] {
        assert_eq!(answer.status, StatusCode::FORBIDDEN);
        assert!(answer.json().to_string().contains("Operators need a second factor"));
    }
}

#[tokio::test]
async fn a_node_that_has_not_heard_of_a_sign_out_refuses_that_session() {
    let helpdesk = HelpdeskClient::of(World::new()).await;
    let sign_out =
        async || helpdesk.post("sign-out", "", json!({ "session": helpdesk.session })).await.status;
    helpdesk.world().consensus.fall_behind();
    assert_eq!(sign_out().await, StatusCode::NO_CONTENT);
    assert_eq!([sign_out().await, helpdesk.find("alice").await.status], [StatusCode::GONE; 2]);
}

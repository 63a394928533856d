//! Tasks on many profiles: the lines that each reports, the users that it skips, and its audit records.

use super::Api;
use crate::fakes::{Controller, config, policy};
use crate::helpdesk_tasks::by_method::edit_policy;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, RequirementsDigest};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::{AuditEvent, ProfileTask};
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, WorkflowId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_sites::{RegisteredProfile, seal_profile};
use serde_json::{Value, json};
use uuid::Uuid;

fn person(user: &str, last: &str) -> Value {
    let answers = [
        ("which TOWN were you born in? ", "Ulm"),
        ("What was your first school called?", "Northside"),
        ("What was your first pet called?", "Rexine"),
        ("Which song did we dance to?", last),
    ];
    let answers = answers.map(|(question, answer)| json!({ "question": question, "answer": answer }));
    json!({ "user": user, "answers": answers })
}

impl Api {
    /// The keyed hash that identifies a user in records.
    fn subject(&self, account: &str) -> KeyedHash {
        let guid = self.world.directory.user(account).record.user.guid;
        self.world.vault.keyed_hash(KeyPurpose::Subject, &guid.0).unwrap()
    }

    async fn task(&self, path: &str, body: Value) -> Vec<Value> {
        let answer = self.call("POST", path, &[], body.to_string()).await;
        assert_eq!(answer.content_type, "application/x-ndjson", "{}", String::from_utf8_lossy(&answer.body));
        let text = String::from_utf8(answer.body).unwrap();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    async fn bring(&self, people: &[Value], more: Value) -> Value {
        let mut body = json!({ "people": people });
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        self.task("/api/v1/profiles/import", body).await.pop().unwrap()
    }

    fn profile(&self, account: &str) -> Option<Blob> {
        self.world.directory.user(account).profile.map(|value| value.sealed)
    }

    fn events(&self, task: ProfileTask) -> Vec<AuditEvent> {
        let is_of = |event: &AuditEvent| match event {
            AuditEvent::ProfilesBegun(of) | AuditEvent::ProfileTaken(of) => *of == task,
            AuditEvent::ProfilesEnded { task: of, .. } | AuditEvent::ProfilesTaken { task: of, .. } => {
                *of == task
            }
            _ => false,
        };
        let state = self.consensus.state();
        state.audit().map(|record| record.event.clone()).filter(is_of).collect()
    }
}

/// Counts of a line.
fn counts(line: &Value) -> [u64; 4] {
    ["seen", "changed", "unchanged", "failed"].map(|count| line[count].as_u64().unwrap())
}

#[tokio::test]
async fn answers_that_are_brought_in_are_held_against_the_persons_policy_and_replace_nothing_unasked() {
    let api = Api::new();
    let people = [person("alice", "Waltz"), person("nobody", "Waltz"), person("alice@example.com", "x")];
    let response = api.bring(&people, json!({ "dry_run": true })).await;
    assert_eq!((counts(&response), &response["done"]), ([3, 1, 0, 2], &json!(true)), "{response}");
    assert_eq!(response["problems"][0]["user"], "nobody");
    assert_eq!(response["problems"][0]["code"], "PQ-NOT-FOUND");
    assert_eq!(response["problems"][1]["code"], "PQ-BAD-INPUT", "an answer of one letter is too short");
    assert_eq!((api.profile("alice"), api.events(ProfileTask::Import).len()), (None, 0));

    let response = api.bring(&people[..1], json!({})).await;
    assert_eq!(counts(&response), [1, 1, 0, 0], "{response}");
    let first = api.profile("alice").unwrap();
    let task = ProfileTask::Import;
    let taken = vec![api.subject("alice")];
    assert_eq!(api.events(task), [AuditEvent::ProfilesTaken { task, people: taken }]);
    let response = api.bring(&people[..1], json!({})).await;
    assert_eq!(
        (counts(&response), api.profile("alice").unwrap()),
        ([1, 0, 1, 0], first.clone()),
        "{response}"
    );
    let response = api.bring(&people[..1], json!({ "replace": true })).await;
    assert_eq!(counts(&response), [1, 1, 0, 0], "{response}");
    assert_ne!(api.profile("alice").unwrap(), first);

    let wrong = r#"{"people":[{"user":"alice","answers":[{"question":"q","answer":7}]}]}"#;
    let refused = api.call("POST", "/api/v1/profiles/import", &[], wrong).await;
    refused.problem(400, "PQ-BAD-INPUT");
}

#[tokio::test]
async fn a_question_that_the_policy_does_not_list_is_named_by_its_number_only() {
    let mut misspelt = person("alice", "Waltz");
    misspelt["answers"][1]["question"] = json!("What was your first skool called?");
    let response = Api::new().bring(&[misspelt, person("bob", "x")], json!({ "dry_run": true })).await;
    let unlisted = response["problems"][0].to_string();
    let other = response["problems"][1].to_string();
    assert!(unlisted.contains("does not list question 2 or 4") && !unlisted.contains("skool"), "{unlisted}");
    assert!(other.contains("PQ-BAD-INPUT") && !other.contains("does not list"), "{other}");
}

#[tokio::test]
async fn a_migration_leaves_alone_what_is_right_or_does_not_open_and_tells_when_it_cannot_go_on() {
    let api = Api::new();
    let migrate = json!({ "domain": "example" });
    api.bring(&[person("alice", "Waltz")], json!({})).await;
    let foreign = Blob::from(vec![2, 1, 0, 0, 0, 1, 7, 7]);
    api.world.directory.edit("bob", |user| user.profile = Some(foreign.clone().into()));
    let before = api.profile("alice");
    let lines = api.task("/api/v1/profiles/migrate", migrate.clone()).await;
    let last = lines.last().unwrap();
    let counted = lines.iter().find(|line| line["of"].is_u64()).unwrap();
    assert_eq!((&counted["of"], &counted["seen"]), (&json!(2), &json!(0)), "{lines:?}");
    assert_eq!((counts(last), &last["done"]), ([2, 0, 1, 1], &json!(true)), "{last}");
    assert_eq!((api.profile("alice"), api.profile("bob")), (before.clone(), Some(foreign)));

    // A profile that is sealed under another key and cannot be decrypted.
    let other = Blob::from(vec![2, 1, 0, 0, 0, 9, 7, 7]);
    api.world.directory.edit("bob", |user| user.profile = Some(other.clone().into()));
    let lines = api.task("/api/v1/profiles/migrate", migrate.clone()).await;
    let problem = lines.iter().find_map(|line| line["problems"].get(0)).unwrap();
    assert_eq!((&problem["user"], &problem["code"]), (&json!("EXAMPLE\\bob"), &json!("PQ-FOREIGN-VALUE")));
    assert_eq!(api.profile("bob"), Some(other));
    let ended = AuditEvent::ProfilesEnded { task: ProfileTask::Migrate, changed: 0, failed: 1 };
    assert_eq!(api.events(ProfileTask::Migrate).last(), Some(&ended));

    api.world.directory.set_controller(Controller::Down);
    let lines = api.task("/api/v1/profiles/migrate", migrate).await;
    assert_eq!(lines.last().unwrap()["problem"]["code"], "PQ-DIRECTORY-UNREACHABLE", "{lines:?}");
    let refused = api.call("POST", "/api/v1/profiles/migrate", &[], r#"{"domain":"NOWHERE"}"#).await;
    refused.problem(404, "PQ-NOT-FOUND");
}

#[tokio::test]
async fn a_migration_seals_kept_answers_anew_too() {
    let api = Api::new();
    let mut keeping = policy();
    keeping.qa.keep_mandatory_answers = true;
    api.consensus.configure(ConfigChange::PutPolicy(Box::new(keeping)));
    api.bring(&[person("alice", "Waltz")], json!({})).await;
    let guid = api.world.directory.user("alice").record.user.guid.0;
    let kept = || {
        let held = api.profile("alice").unwrap();
        let (format, sealed) = held.as_bytes().split_first().unwrap();
        let context = [guid.as_slice(), &[*format]].concat();
        let plaintext =
            api.world.vault.open(KeyPurpose::Profile, &context, &Sealed(Blob::from(sealed))).unwrap();
        let inside: Value = serde_json::from_slice(&plaintext).unwrap();
        serde_json::from_value::<Sealed>(inside["profile"]["entries"][0]["kept"].clone()).unwrap()
    };
    let before = kept();
    api.world.directory.edit("alice", |user| user.has_former = true);
    let response = api.task("/api/v1/profiles/migrate", json!({ "domain": "EXAMPLE" })).await.pop().unwrap();
    assert_eq!(response["failed"], 0, "{response}");
    let after = kept();
    assert_ne!(after, before, "it would stay under the older key");
    let context = [guid.as_slice(), Uuid::from_u128(1).as_bytes()].concat();
    let answer = api.world.vault.open(KeyPurpose::KeptAnswer, &context, &after).unwrap();
    assert_eq!(answer.as_slice(), b"Ulm");
}

#[tokio::test]
async fn answers_that_are_brought_in_leave_a_private_address_as_it_is() {
    let api = Api::new();
    let guid = api.world.directory.user("alice").record.user.guid;
    let held = DirectoryProfile::in_single_attribute(
        None,
        AttributeVersion { attribute: "comment".into(), version: Some(0) },
    );
    let private_address = Some("ann@home.example".parse().unwrap());
    let profile = QaProfile { private_address, ..QaProfile::default() };
    let registered = RegisteredProfile { profile, requirements: RequirementsDigest::NONE };
    let value = seal_profile(&*api.world.vault, guid, registered, &held).unwrap();
    api.world.directory.edit("alice", |user| user.profile = Some(value));
    let inside = || {
        let held = api.profile("alice").unwrap();
        let (format, sealed) = held.as_bytes().split_first().unwrap();
        let context = [guid.0.as_slice(), &[*format]].concat();
        let plaintext =
            api.world.vault.open(KeyPurpose::Profile, &context, &Sealed(Blob::from(sealed))).unwrap();
        let inside: Value = serde_json::from_slice(&plaintext).unwrap();
        let profile = &inside["profile"];
        (profile["entries"].as_array().unwrap().len(), profile["private_address"].clone())
    };
    assert_eq!(inside(), (0, json!("ann@home.example")));
    for (replace, response) in [(false, [1, 1, 0, 0]), (false, [1, 0, 1, 0]), (true, [1, 1, 0, 0])] {
        let line = api.bring(&[person("alice", "Waltz")], json!({ "replace": replace })).await;
        assert_eq!(counts(&line), response, "{line}");
        assert_eq!(inside(), (4, json!("ann@home.example")));
    }
}

#[tokio::test]
async fn externally_restored_profile_needs_administrator_approval() {
    let api = Api::new();
    api.bring(&[person("alice", "Waltz")], json!({})).await;
    let first = api.world.directory.user("alice").profile;
    api.bring(&[person("alice", "Tango")], json!({ "replace": true })).await;
    api.world.directory.edit("alice", |user| user.profile = first.clone());
    let migrate = async |accept: bool, dry_run: bool| {
        let body = json!({ "domain": "EXAMPLE", "accept_rewritten": accept, "dry_run": dry_run });
        api.task("/api/v1/profiles/migrate", body).await
    };
    let lines = migrate(false, false).await;
    let problem = lines.iter().find_map(|line| line["problems"].get(0)).unwrap();
    assert_eq!(
        (&problem["user"], &problem["code"]),
        (&json!("EXAMPLE\\alice"), &json!("PQ-PROFILE-REWRITTEN"))
    );
    assert_eq!(counts(&migrate(true, true).await.pop().unwrap()), [1, 1, 0, 0]);
    assert_eq!(api.world.directory.user("alice").profile, first, "a dry run changes nothing");
    assert_eq!(api.events(ProfileTask::AcceptRewritten), []);

    assert_eq!(counts(&migrate(true, false).await.pop().unwrap()), [1, 1, 0, 0]);
    let task = ProfileTask::AcceptRewritten;
    let ended = AuditEvent::ProfilesEnded { task, changed: 1, failed: 0 };
    let people = vec![api.subject("alice")];
    let expected = [AuditEvent::ProfilesBegun(task), AuditEvent::ProfilesTaken { task, people }, ended];
    assert_eq!(api.events(task), expected);
    assert_eq!(
        counts(&migrate(false, false).await.pop().unwrap()),
        [1, 0, 1, 0],
        "it is the one written last"
    );
}

#[tokio::test]
async fn a_former_attribute_is_not_taken_away_while_profiles_are_still_in_it() {
    let api = Api::new();
    let config = async || api.call("GET", "/api/v1/config", &[], "").await.json();
    let put = async |former: Option<&str>, headers: &[(&str, &str)]| {
        let mut connection = config().await["connections"][0].clone();
        connection["former_profile_attribute"] = json!(former);
        let body = json!({ "base": config().await["revision"], "change": { "PutConnection": connection } });
        api.call("POST", "/api/v1/config/changes", headers, body.to_string()).await
    };
    assert_eq!(put(Some("info"), &[]).await.status, 200);
    api.world.directory.edit("alice", |user| user.has_former = true);
    let refused = put(None, &[]).await.problem(422, "PQ-INVALID-CONFIG").to_string();
    assert!(
        refused.contains("at least 1 profiles") && refused.contains("user migrate-profiles --domain EXAMPLE"),
        "{refused}"
    );
    put(Some("department"), &[]).await.problem(422, "PQ-INVALID-CONFIG");
    api.world.directory.set_controller(Controller::Down);
    let refused = put(None, &[]).await.problem(422, "PQ-INVALID-CONFIG").to_string();
    assert!(refused.contains("could not check whether info still contains profiles"), "{refused}");
    api.world.directory.set_controller(Controller::Up);
    assert_eq!(config().await["connections"][0]["former_profile_attribute"], "info");

    let forced = [("passquorum-abandon-former-profiles", "yes")];
    put(None, &[("passquorum-abandon-former-profiles", "perhaps")]).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(put(None, &forced).await.status, 200);
    api.world.directory.edit("alice", |user| user.has_former = false);
    assert_eq!(put(Some("info"), &[]).await.status, 200);
    assert_eq!(put(None, &[]).await.status, 200, "nobody is left in it");
}

#[tokio::test]
async fn another_profile_attribute_without_a_former_one_leaves_profiles_behind() {
    let api = Api::new();
    api.bring(&[person("alice", "Waltz")], json!({})).await;
    let config = async || api.call("GET", "/api/v1/config", &[], "").await.json();
    let put = async |former: Option<&str>| {
        let mut connection = config().await["connections"][0].clone();
        connection["profile_attribute"] = json!("carLicense");
        connection["former_profile_attribute"] = json!(former);
        let body = json!({ "base": config().await["revision"], "change": { "PutConnection": connection } });
        api.call("POST", "/api/v1/config/changes", &[], body.to_string()).await
    };
    let refused = put(None).await.problem(422, "PQ-INVALID-CONFIG").to_string();
    assert!(refused.contains("connections[0].profile_attribute"), "{refused}");
    assert!(refused.contains("still in comment: enter it as the former profile attribute"), "{refused}");
    assert_eq!(put(Some("comment")).await.status, 200);
}

#[tokio::test]
async fn only_the_listed_users_profiles_are_removed() {
    let api = Api::new();
    api.bring(&[person("alice", "Waltz"), person("bob", "Waltz")], json!({})).await;
    assert!(api.profile("alice").is_some() && api.profile("bob").is_some());
    let take = async |who: Value, dry_run: bool| {
        let body = json!({ "domain": "EXAMPLE", "who": who, "dry_run": dry_run });
        api.task("/api/v1/profiles/unregister", body).await.pop().unwrap()
    };
    let response = take(json!({ "users": ["alice", "nobody"] }), true).await;
    assert_eq!((counts(&response), api.profile("alice").is_some()), ([2, 1, 0, 1], true), "{response}");
    let response = take(json!({ "users": ["alice", "nobody"] }), false).await;
    assert_eq!((counts(&response), api.profile("alice").is_some()), ([2, 1, 0, 1], false), "{response}");
    assert!(api.profile("bob").is_some());
    let response = take(json!({ "users": ["ELSEWHERE\\bob"] }), false).await;
    assert_eq!(
        (counts(&response), api.profile("bob").is_some()),
        ([1, 0, 0, 1], true),
        "of another domain: {response}"
    );
    let foreign = Blob::from(vec![2, 1, 0, 0, 0, 1, 7, 7]);
    api.world.directory.edit("alice", |user| user.profile = Some(foreign.clone().into()));
    let response = take(json!({ "users": ["alice"] }), false).await;
    assert_eq!((counts(&response), api.profile("alice")), ([1, 0, 0, 1], Some(foreign)), "{response}");
    let body = json!({ "domain": "EXAMPLE", "who": { "users": ["alice"] }, "unreadable": true });
    let response = api.task("/api/v1/profiles/unregister", body).await.pop().unwrap();
    assert_eq!((counts(&response), api.profile("alice")), ([1, 1, 0, 0], None), "{response}");
    let response = take(json!({ "below": "OU=Elsewhere,DC=example,DC=com" }), false).await;
    assert_eq!((counts(&response), api.profile("bob").is_some()), ([0, 0, 0, 0], true), "{response}");
    let response = take(json!({ "group": "CN=Staff,DC=example,DC=com" }), false).await;
    assert_eq!((counts(&response), api.profile("bob").is_some()), ([1, 1, 0, 0], false), "{response}");
    let is_taken = |event: &&AuditEvent| matches!(event, AuditEvent::ProfilesTaken { .. });
    assert_eq!(api.events(ProfileTask::Unregister).iter().filter(is_taken).count(), 3);
}

#[tokio::test]
async fn one_record_tells_of_everyone_whose_profile_a_step_changes() {
    let api = Api::new();
    let people = ["alice", "bob"].map(|account| api.subject(account));
    let taken = |task| AuditEvent::ProfilesTaken { task, people: people.to_vec() };

    let response = ["alice", "nobody", "bob"].map(|user| person(user, "Waltz"));
    assert_eq!(counts(&api.bring(&response, json!({})).await), [3, 2, 0, 1]);
    assert_eq!(api.events(ProfileTask::Import), [taken(ProfileTask::Import)]);
    assert_eq!(counts(&api.bring(&response, json!({})).await), [3, 0, 2, 1]);
    assert_eq!(api.events(ProfileTask::Import).len(), 1, "nobody's profile changed");
    let body = json!({ "domain": "EXAMPLE", "who": { "users": ["alice", "bob"] } });
    let response = api.task("/api/v1/profiles/unregister", body).await.pop().unwrap();
    assert_eq!((counts(&response), api.profile("alice"), api.profile("bob")), ([2, 2, 0, 0], None, None));
    assert_eq!(api.events(ProfileTask::Unregister)[1], taken(ProfileTask::Unregister));
    let state = api.consensus.state();
    for person in people {
        let response: Vec<_> = state.audit_of(person).map(|record| record.event.clone()).collect();
        let removed = AuditEvent::Unregistered(passquorum_domain::state::ticket::TicketResult::Done);
        assert_eq!(response, [removed, taken(ProfileTask::Unregister), taken(ProfileTask::Import)]);
    }
}

#[tokio::test]
async fn count_skips_and_reports_an_unreachable_domain() {
    let api = Api::new();
    let mut away = config().connections.remove(0);
    let mut policy = policy();
    (away.id, away.alias) = (ConnectionId(Uuid::from_u128(0xc1)), "AWAY".into());
    let mut scope = policy.scope[0].clone();
    scope.connection = away.id;
    policy.scope.insert(0, scope);
    api.consensus.configure(ConfigChange::PutConnection(Box::new(away)));
    api.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let answer = api.call("GET", "/api/v1/users/count", &[], "").await;
    let text = String::from_utf8(answer.body).unwrap();
    let last: Value = serde_json::from_str(text.lines().last().unwrap()).unwrap();
    assert_eq!((&last["done"], &last["left_out"][0]["domain"]), (&json!(true), &json!("AWAY")), "{last}");
    assert!(last["policies"][0]["users"].as_u64().unwrap() > 0, "{last}");
}

#[tokio::test]
async fn users_are_counted_for_the_policy_that_serves_them() {
    let api = Api::new();
    api.bring(&[person("alice", "Waltz")], json!({})).await;
    let count = async || {
        let answer = api.call("GET", "/api/v1/users/count", &[], "").await;
        let text = String::from_utf8(answer.body).unwrap();
        let last: Value = serde_json::from_str(text.lines().last().unwrap()).unwrap();
        assert_eq!(last["done"], true, "{text}");
        let policy = &last["policies"][0];
        [&last["users"], &last["unserved"], &policy["users"], &policy["registered"]]
            .map(|count| count.as_u64().unwrap())
    };
    let [users, unserved, served, registered] = count().await;
    assert_eq!((users - unserved, registered), (served, 1));
    assert!(unserved > 0, "olga is no member of the group");
    api.world.directory.edit("alice", |user| user.groups.clear());
    assert_eq!(count().await, [users, unserved + 1, served - 1, 0]);
    api.world.directory.set_controller(Controller::Down);
    let answer = api.call("GET", "/api/v1/users/count", &[], "").await;
    assert_eq!(answer.json()["problem"]["code"], "PQ-DIRECTORY-UNREACHABLE");
}

#[tokio::test]
async fn count_lists_unregistered_and_outdated_users_on_request() {
    let api = Api::new();
    api.bring(&[person("alice", "Waltz"), person("bob", "Waltz")], json!({})).await;
    let mut policy = api.world.consensus.state().config().unwrap().policies[0].clone();
    policy.qa.min_question_length += 1;
    api.world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    api.bring(&[person("alice", "Waltz")], json!({ "replace": true })).await;
    let named = async |query: &str| {
        let answer = api.call("GET", &format!("/api/v1/users/count{query}"), &[], "").await;
        let text = String::from_utf8(answer.body).unwrap();
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let people = lines.flat_map(|line| line["people"].as_array().cloned().unwrap_or_default());
        let mut people: Vec<_> =
            people.map(|one| ["user", "must"].map(|field| one[field].as_str().unwrap().to_owned())).collect();
        people.sort();
        people
    };
    assert_eq!(named("?names=true").await, [["EXAMPLE\\bob", "update"], ["EXAMPLE\\root", "register"]]);
    assert!(named("").await.is_empty());
    api.call("GET", "/api/v1/users/count?names=all", &[], "").await.problem(400, "PQ-BAD-INPUT");
}

#[tokio::test]
async fn each_task_takes_the_scope_for_it() {
    let api = Api::new();
    let every: Vec<_> = ApiScope::ALL.into_iter().filter(|scope| *scope != ApiScope::Profiles).collect();
    let others = api.token(2, "others", &every, None);
    for task in ["migrate", "unregister", "import"] {
        let path = format!("/api/v1/profiles/{task}");
        let request = http::Request::post(path).header("authorization", &others);
        let answer = api.send(request.body(axum::body::Body::from("{}")).unwrap()).await;
        answer.problem(403, "PQ-FORBIDDEN");
    }
}

#[tokio::test]
async fn damaged_answers_are_refused_and_doubtful_ones_get_a_warning() {
    let api = Api::new();
    for answer in ["??????", " NULL", "#N/A", "System.Object[]", "1,23457E+11", "********"] {
        let last = api.bring(&[person("alice", answer)], json!({})).await;
        assert_eq!((counts(&last), api.profile("alice")), ([1, 0, 0, 1], None), "{answer}");
        assert!(last["problems"][0]["why"].as_str().unwrap().starts_with("answers[3]: "), "{last}");
    }
    let lines = api.task("/api/v1/profiles/import", json!({ "people": [person("alice", "1987.0")] })).await;
    assert!(lines[0]["warnings"][0].as_str().unwrap().starts_with("people[0].answers[3]: "));
}

#[tokio::test]
async fn an_import_warns_while_the_policy_asks_no_questions() {
    let api = Api::new();
    let mut numbers = 900..;
    edit_policy(&api.world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
        PolicyPreset::Standard.apply(policy, false);
    });
    for (last_day, warns) in [(None, true), (Some("2999-01-01"), false), (Some("2001-01-01"), true)] {
        let last_day = serde_json::from_value(json!(last_day)).unwrap();
        edit_policy(&api.world, |policy| policy.methods.as_mut().unwrap().questions_until = last_day);
        let last = api.bring(&[person("alice", "walnut")], json!({ "dry_run": true })).await;
        assert_eq!(last["warnings"].to_string().contains("questions_until"), warns, "{last}");
    }
}

#[tokio::test]
async fn a_script_can_ask_for_one_object_and_a_true_status() {
    let api = Api::new();
    let unregister = async |users: Vec<&str>| {
        let body = json!({ "domain": "EXAMPLE", "who": { "users": users } }).to_string();
        api.call("POST", "/api/v1/profiles/unregister", &[("prefer", "wait=9, single-object; x=1")], body)
            .await
    };
    let answer = unregister(vec!["alice"]).await;
    assert_eq!((answer.status.as_u16(), counts(&answer.json())), (200, [1, 0, 1, 0]));
    // More than one line's worth.
    let problem = unregister(vec!["nobody"; 70]).await.problem(422, "PQ-NOT-FOUND");
    assert_eq!(problem["result"]["problems"].as_array().unwrap().len(), 70);
    api.world.directory.set_controller(Controller::Down);
    unregister(vec!["alice"]).await.problem(502, "PQ-DIRECTORY-UNREACHABLE");
}

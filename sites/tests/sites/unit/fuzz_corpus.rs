//! Replays the corpus of each fuzz target.

use super::replay::replay;
use passquorum_domain::directory::{ObjectGuid, UserRef};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, PolicyId, Revision, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::fuzzing::{api_headers, cookies, forms};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::fuzzing::catalogues;
use passquorum_sites_engine::run::{ActivityState, RunProgress, RunSubject, RunValues, WorkflowRevision};
use passquorum_sites_engine::visitor::session::StaffSession;
use uuid::Uuid;

fn seeds<const N: usize>(texts: [(&'static str, &str); N]) -> Vec<(&'static str, Vec<u8>)> {
    texts.map(|(name, text)| (name, text.as_bytes().to_vec())).into()
}

#[test]
fn every_input_of_forms_passes() {
    let policy = "name=Everyone&scope.00000000-0000-0000-0000-000000000001.allowed_ous=OU%3Dx%2CDC%3Dy%0d%0aDC%3Dz\
                  &length=on&length.min=8&length.max=+64&lockout.duration=900&qa.min_answer_length=3";
    let texts = "a=15+min&b=%23+T%0A%23%23+H%0A-+*a*+**b**+[c](d)+`e`%0A%0A|f|%0A|---|%0A|g|%0A```%0Ah";
    replay(
        "forms",
        forms,
        seeds([("policy", policy), ("texts", texts), ("odd", "a=1+2%2B&b=%C3%A9&a=x&flag&=&c==")]),
    );
}

#[test]
fn every_input_of_cookies_passes() {
    let expires = Timestamp(1_790_000_000_000);
    let user = UserRef {
        connection: ConnectionId(Uuid::from_u128(1)),
        guid: ObjectGuid([1; 16]),
        dc: "dc1.example.com".into(),
    };
    let hash = KeyedHash([3; 32]);
    let site = Site::Admin;
    let display_name = "Rita".into();
    let groups = Some(Vec::new());
    let password_set = Some(expires);
    let staff = StaffSession {
        site,
        user,
        subject: hash,
        display_name,
        groups,
        password_set,
        proof: None,
        revocation: Default::default(),
    };
    let progress = RunProgress {
        added_proof: None,
        unlock: None,
        last_commit: None,

        run: Uuid::from_u128(1),
        expires,
        policy: PolicyId(Uuid::from_u128(2)),
        kind: WorkflowKind::ForgotPassword,
        name: "Forgot".into(),
        has_outside_rules: false,
        plan: Some(WorkflowRevision { revision: Revision(1), workflow: WorkflowId(Uuid::from_u128(4)) }),
        subject: RunSubject::Decoy { hash },
        login_name: "alice".into(),
        position: 0,
        consent: None,
        name_key: None,
        password_doubted_until: None,
        methods: Default::default(),
        has_registered: false,
        number: None,
        delivered: None,
        tickets_used: 0,
        outcome: None,
        language: None,
        must_update_questions: false,
        has_factor: false,
        has_passkey: false,
        activity_state: ActivityState::default(),
        skipped: Vec::new(),
        values: RunValues::default(),
        offline: None,
        link: None,
    };
    let seeds = vec![
        ("staff", serde_json::to_vec(&(expires, staff)).unwrap()),
        ("progress", serde_json::to_vec(&(expires, progress)).unwrap()),
        (
            "failure",
            serde_json::to_vec(&AppError { until: Some(expires), ..AppError::bad_input("No.") }).unwrap(),
        ),
        ("header", b"__Host-pq-browser=AAAAAAAAAAAAAAAAAAAAAA; __Host-pq-progress=AQAAAAE; x".to_vec()),
    ];
    replay("cookies", cookies, seeds);
}

#[test]
fn every_input_of_api_headers_passes() {
    let seeds = seeds([
        ("bearer", "Bearer pqa1.0190a3c4-0000-4000-8000-000000000001.s3cret"),
        ("url", "/start?task=abcd1234&computer=LAP1&challenge=3NQK8&dc=%5C%5Cdc1.corp.example"),
        ("codings", "gzip;q=0.5, BR ; Q=1.000, *;q=0"),
        ("revision", "\"12\""),
        ("hops", "198.51.100.7, 192.0.2.1, ::ffff:192.0.2.2"),
    ]);
    replay("api_headers", api_headers, seeds);
}

#[test]
fn every_input_of_node_settings_passes() {
    let texts = "-a = b\nsave = { -a } { \"{\" }\nrule-min = { NUMBER($count) ->\n  [one] { save }\n *[other] { $count }\n}\n";
    replay("node_settings", catalogues, vec![("catalogue", texts.into())]);
}

//! The size and the marker of a run's progress.

use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::directory::{ComputerName, ObjectGuid, UserRef};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::workflow::{RegistrableMethod, WorkflowKind};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash, PolicyId, Revision, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::field_errors::RejectedForm;
use passquorum_sites_engine::offline::OfflineChallenge;
use passquorum_sites_engine::run::{
    ActivityState, NestedDialogue, ProofBasis, RunProgress, RunSubject, RunValues, WorkflowRevision,
};
use passquorum_sites_engine::visitor::session::{MAX_HIDDEN_LEN, MAX_PLAINTEXT_LEN};
use uuid::Uuid;

#[test]
fn maximum_size_progress_fits_a_cookie() {
    let value = "x".repeat(RunValues::MAX_BYTES - r#"{"a":""}"#.len());
    let values = RunValues::default().with_updates([("a".parse().unwrap(), value)].into()).unwrap();
    let progress = RunProgress { values, ..max_size_progress() };
    let json = serde_json::to_vec(&(progress.expires, &progress)).unwrap();
    let subject = serde_json::to_vec(&progress.subject).unwrap().len();
    assert!(subject <= MAX_HIDDEN_LEN, "{subject} bytes");
    assert!(json.len() - subject + MAX_HIDDEN_LEN <= MAX_PLAINTEXT_LEN, "{} bytes", json.len());
    let (_, read): (Timestamp, RunProgress) = serde_json::from_slice(&json).unwrap();
    assert_eq!(read, progress);
}

#[test]
fn form_errors_are_stored_only_if_they_fit() {
    let name = "Forgot My Password".to_owned();
    let login_name = "alice".to_owned();
    let progress = RunProgress {
        activity_state: ActivityState::default(),
        name,
        login_name,
        offline: None,
        ..max_size_progress()
    };
    let wrong = |length, may_grow| {
        let entered = vec![("question-0".to_owned(), "x".repeat(length))];
        progress.with_rejected_form(RejectedForm { entered, ..RejectedForm::default() }, may_grow)
    };
    assert!(wrong(50, false).is_some() && wrong(1_000, false).is_none());
    assert!(wrong(1_000, true).is_some() && wrong(3_000, true).is_none());
    let next = progress.clone().with_next_try();
    assert_ne!(next.step_marker(), progress.step_marker());
    assert!(!next.is_foreign_marker(&progress.step_marker()) && !next.is_foreign_marker(""));
    assert!(next.is_foreign_marker("00000000-12"));
}

fn max_len_address() -> EmailAddress {
    let label = "x".repeat(63);
    let address = format!("{}@{label}.{label}.{}", "x".repeat(64), "x".repeat(61));
    assert_eq!(address.len(), 254);
    address.parse().unwrap()
}

/// Later than any time that a directory can store, in milliseconds.
const MAX_TIME: u64 = 999_999_999_999_999;

fn max_size_progress() -> RunProgress {
    RunProgress {
        run: Uuid::max(),
        expires: Timestamp(u64::MAX),
        policy: PolicyId(Uuid::max()),
        kind: WorkflowKind::ManagePasswords,
        name: "\u{1f511}".repeat(100),
        plan: Some(WorkflowRevision { revision: Revision(u64::MAX), workflow: WorkflowId(Uuid::max()) }),
        subject: RunSubject::User {
            user: UserRef {
                connection: ConnectionId(Uuid::max()),
                guid: ObjectGuid([255; 16]),
                dc: "x".repeat(253),
            },
            hash: KeyedHash([255; 32]),
            basis: Some(ProofBasis {
                is_ordinary: true,
                revocation: RevocationMark(MAX_TIME),
                password: PasswordDate { set: Some(Timestamp(MAX_TIME)) },
                is_disabled: false,
            }),
        },
        login_name: "\u{1f511}".repeat(64),
        position: 12,
        tickets_used: u32::MAX,
        outcome: None,
        language: Some("zho-12345678-1234567".parse().unwrap()),
        must_update_questions: true,
        has_factor: true,
        has_passkey: true,
        has_outside_rules: true,
        // No activity has more at a time.
        activity_state: ActivityState {
            method: None,
            passed_methods: 0,
            credential_added: false,
            pending: None,
            nested_dialogue: Some(NestedDialogue::Register(RegistrableMethod::PrivateAddress)),
            code_sent: true,
            address: Some(max_len_address()),
            tries: u32::MAX,
            rejected_form: None,
            vouched: None,
        },
        added_proof: Some((12, passquorum_sites_engine::run::AddedProof::BeforeSpentCode)),
        unlock: None,
        // Only a step without an address or a computer has it.
        last_commit: None,
        skipped: (0..12).collect(),
        values: RunValues::default(),
        // No run has both.
        link: None,
        consent: None,
        name_key: None,
        password_doubted_until: None,
        methods: Default::default(),
        has_registered: false,
        number: None,
        delivered: None,
        offline: Some(OfflineChallenge(
            ComputerName::parse(&"\u{1f511}".repeat(ComputerName::MAX_LEN)).unwrap(),
            "00000-00000".parse().unwrap(),
        )),
    }
}

//! Tests of the simulated directory: the conformance suite of all directories, and lost requests and answers.

use passquorum_ad_sync::conformance::{self, DirectoryFixture, FixtureUser};
use passquorum_ad_sync::memory::{
    DirectoryEvent, MemoryDirectory, MemoryDomain, MemoryPolicy, MemoryPso, MemoryUser,
};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    DistinguishedName, DomainPasswordRules, LoginName, ObjectGuid, RulesSource, UserRef,
};
use passquorum_domain::ports::{Clock, Directory as _, DirectoryErrorKind, ResetOptions, RetrySafety};
use passquorum_domain::types::ids::{ConnectionId, NodeId};
use passquorum_domain::types::time::Timestamp;
use passquorum_simulation::directory::{FaultRates, SimulatedController};
use passquorum_simulation::fact_log::{AppliedChange, Fact, FactLog};
use rand::SeedableRng as _;
use rand::rngs::SmallRng;
use std::assert_matches;
use std::sync::Arc;

const CONNECTION: ConnectionId = ConnectionId(uuid::Uuid::nil());
const NODE: NodeId = NodeId(1);

struct FixedClock;

impl Clock for FixedClock {
    fn now(&self) -> Timestamp {
        Timestamp(1_760_000_000_000)
    }
}

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

fn group(name: &str) -> DistinguishedName {
    dn(&format!("CN={name},OU=Groups,DC=sim,DC=example"))
}

fn person(account: &str) -> DistinguishedName {
    dn(&format!("CN={account},OU=People,DC=sim,DC=example"))
}

fn domain() -> MemoryDomain {
    let names = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan"];
    let mut domain: MemoryDomain = MemoryDomain::new(MemoryPolicy::default());
    for (number, name) in (1_u8..).zip(names) {
        let reference = UserRef { guid: ObjectGuid([100 + number; 16]), ..alice() };
        let mut user = MemoryUser::new(reference, person(name), name, format!("Start-Passw0rd-{number}"));
        user.groups.push(group("Domain Users"));
        user.record.email.clone_from(&user.record.upn);
        match name {
            "erin" => user.pso = Some(MemoryPso { dn: dn("CN=Strict,DC=sim,DC=example"), min_length: 16 }),
            "frank" | "grace" => user.record.email = Some("shared@sim.example".to_owned()),
            "heidi" => user.record.status.disabled = true,
            "ivan" => (user.is_read_only, user.record.email) = (true, Some("erin@sim.example".to_owned())),
            _ => {}
        }
        domain.put_user(user);
    }
    for (name, members) in [
        ("Staff", vec![person("carol")]),
        ("Users", vec![person("alice"), group("Staff")]),
        ("Admins", Vec::new()),
    ] {
        domain.apply(&DirectoryEvent::CreateGroup { dn: group(name), members });
    }
    domain
}

fn controller(climate: FaultRates) -> (Arc<SimulatedController>, Arc<FactLog>) {
    let ledger = Arc::new(FactLog::default());
    let rng = SmallRng::seed_from_u64(1);
    let controller =
        SimulatedController::new(domain(), climate, rng, Arc::new(FixedClock), Arc::clone(&ledger), false);
    (Arc::new(controller), ledger)
}

fn password(text: &str) -> Password {
    Password::parse(text.to_owned()).unwrap()
}

#[tokio::test]
async fn the_simulated_directory_conforms() {
    let known = |account: &str, number: u8| FixtureUser {
        account: account.to_owned(),
        upn: format!("{account}@sim.example"),
        email: format!("{account}@sim.example"),
        password: password(&format!("Start-Passw0rd-{number}")),
    };
    let rules = |source, min_length| DomainPasswordRules {
        resets_skip_history: false,
        source,
        min_length,
        complexity: true,
        history: 5,
        further: Vec::new(),
    };
    let fixture = DirectoryFixture {
        ordinary: known("alice", 1),
        changing: known("dave", 4),
        lockable: known("bob", 2),
        disabled: known("heidi", 8),
        strict: known("erin", 5),
        nested: known("carol", 3),
        protected: Some(known("ivan", 9)),
        shared_email: "shared@sim.example".to_owned(),
        outer_group: group("Users"),
        inner_group: group("Staff"),
        primary_group: Some(group("Domain Users")),
        is_microsoft: true,
        can_disable: true,
        other_group: group("Admins"),
        rules: rules(RulesSource::Domain, 8),
        strict_rules: Some(rules(RulesSource::Pso(dn("CN=Strict,DC=sim,DC=example")), 16)),
        lockout_threshold: 5,
        list_base: None,
        profile_bytes: 6000,
    };
    let (controller, _) = controller(FaultRates::NONE);
    let directory = MemoryDirectory(controller.seen_by(NODE, CONNECTION));
    let skipped = conformance::verify(&directory, &fixture).await.unwrap();
    assert_eq!(skipped, ["minimum age"]);
    let apply = async |event: DirectoryEvent| controller.with(|domain| domain.apply(&event));
    conformance::events::verify(&directory, "alice", apply).await.unwrap();
}

fn alice() -> UserRef {
    UserRef { connection: CONNECTION, guid: ObjectGuid([101; 16]), dc: String::new() }
}

async fn reset(controller: &Arc<SimulatedController>) -> Result<(), (DirectoryErrorKind, RetrySafety)> {
    let options = ResetOptions { unlock: true, must_change: false };
    let new = password("Garden-Ladder-1");
    let directory = MemoryDirectory(controller.seen_by(NODE, CONNECTION));
    let outcome = directory.reset_password(&alice(), &new, options).await;
    outcome.map_err(|error| (error.reason, error.retry))
}

#[tokio::test(start_paused = true)]
async fn an_answer_that_is_lost_leaves_the_change_made_and_the_outcome_unknown() {
    let (controller, ledger) = controller(FaultRates { lost_answer: 1.0, ..FaultRates::NONE });
    assert_eq!(reset(&controller).await, Err((DirectoryErrorKind::NoResponse, RetrySafety::Unknown)));
    let change = AppliedChange::Reset("Garden-Ladder-1".to_owned());
    let guid = ObjectGuid([101; 16]);
    assert_eq!(ledger.facts(), [Fact::ChangeSent(NODE, guid), Fact::ChangeApplied(0, guid, change)]);
}

#[tokio::test(start_paused = true)]
async fn a_request_that_is_lost_changes_nothing_and_the_outcome_is_unknown() {
    let (controller, ledger) = controller(FaultRates { lost_request: 1.0, ..FaultRates::NONE });
    assert_eq!(reset(&controller).await, Err((DirectoryErrorKind::NoResponse, RetrySafety::Unknown)));
    assert_eq!(ledger.facts(), []);
    let found = MemoryDirectory(controller.seen_by(NODE, CONNECTION))
        .find_user(&LoginName::parse("alice").unwrap())
        .await;
    assert_eq!(found.unwrap_err().reason, DirectoryErrorKind::Unreachable, "a read changes nothing");
}

#[tokio::test(start_paused = true)]
async fn a_request_arrives_though_its_sender_is_gone() {
    let (controller, ledger) = controller(FaultRates { slow: 1.0, ..FaultRates::NONE });
    {
        let sent = reset(&controller);
        tokio::pin!(sent);
        assert!(futures::poll!(&mut sent).is_pending());
    }
    assert_eq!(ledger.facts().len(), 1, "under way");
    controller.calm();
    assert_matches!(ledger.facts().as_slice(), [Fact::ChangeSent(..), Fact::ChangeApplied(0, ..)]);
}

#[tokio::test]
async fn an_outage_is_known_to_change_nothing() {
    let (controller, ledger) = controller(FaultRates { outage: 1.0, ..FaultRates::NONE });
    assert_eq!(reset(&controller).await, Err((DirectoryErrorKind::Unreachable, RetrySafety::Safe)));
    assert_eq!(ledger.facts(), []);
}

//! The agent's rounds against a directory in memory, with a clock that only the test and the listings move.

mod released;

use super::*;
use crate::directory::AgentEntry;
use crate::error::RulesDocumentError;
use base64::Engine as _;
use passquorum_local::fixtures::{policy, published_rules};
use passquorum_rules::controller::published::{
    BreachListId, FailureMode, RuleSet, SIGNATURE_PURPOSE, VerifyRulesError, breaches_container, signed_bytes,
};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING as P256, EcdsaKeyPair, KeyPair as _};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

const CONTAINER: &str = "CN=rules,DC=x";
const GROUP: &str = "CN=g,DC=x";

struct Fake {
    objects: BTreeMap<String, (ObjectFilter, AgentEntry)>,
    usn: u32,
    clock: Rc<Cell<Instant>>,
    /// Each takes four seconds.
    listings: u32,
    lists_users: bool,
    reports: Vec<AgentReport>,
}

impl Fake {
    fn set(&mut self, dn: &str, kind: ObjectFilter, values: &[(&str, &str)]) {
        self.usn += 1;
        let usn = self.usn.to_string();
        let entry = |dn: &str, values: &[(&str, &str)]| {
            let all = values.iter().copied().chain([("uSNChanged", usn.as_str())]);
            AgentEntry::new(dn.into(), all.map(|(name, value)| (name.into(), vec![value.into()])))
        };
        let root =
            [("defaultNamingContext", "DC=x"), ("highestCommittedUSN", &usn), ("serverName", "CN=server")];
        self.objects.insert(String::new(), (ObjectFilter::Any, entry("", &root)));
        self.objects.insert(dn.into(), (kind, entry(dn, values)));
    }

    fn set_text(&mut self, dn: &str, text: &str) {
        self.set(dn, ObjectFilter::Any, &[("serviceBindingInformation", text)]);
    }

    fn add_member(&mut self, name: &str) {
        self.set(
            &format!("CN={name},DC=x"),
            ObjectFilter::User,
            &[("sAMAccountName", name), ("memberOf", GROUP)],
        );
    }
}

impl AgentDirectory for Fake {
    fn search(
        &mut self,
        search: AgentSearch<'_>,
        on_entry: &mut dyn FnMut(AgentEntry),
    ) -> Result<(), AgentDirectoryError> {
        if search.kind == ObjectFilter::User {
            self.listings += 1;
            self.clock.set(self.clock.get() + Duration::from_secs(4));
            if !self.lists_users {
                return Err(AgentDirectoryError("busy".into()));
            }
        }
        for (dn, (kind, entry)) in &self.objects {
            let is_within =
                dn == search.base || search.depth == AgentSearchScope::Subtree && dn.ends_with(search.base);
            if is_within && [ObjectFilter::Any, *kind].contains(&search.kind) {
                on_entry(entry.clone());
            }
        }
        Ok(())
    }

    fn write(&mut self, dn: &str, _: &str, value: &str) -> Result<(), AgentDirectoryError> {
        assert_eq!(dn, "CN=passquorum-agent,CN=DC1,DC=x");
        self.reports.push(serde_json::from_str(value).unwrap());
        Ok(())
    }
}

struct FakeHost {
    clock: Rc<Cell<Instant>>,
    events: Vec<u16>,
}

impl AgentHost for FakeHost {
    fn filter_is_active(&mut self) -> Result<Option<bool>, AgentError> {
        Ok(None)
    }

    fn log(&mut self, event: ControllerEvent) {
        self.events.push(event.id());
    }

    fn now(&mut self) -> Instant {
        self.clock.get()
    }
}

struct World {
    agent: Agent<Fake, FakeHost>,
    key: EcdsaKeyPair,
    temporary: tempfile::TempDir,
}

fn new_key() -> EcdsaKeyPair {
    let random = SystemRandom::new();
    EcdsaKeyPair::from_pkcs8(&P256, EcdsaKeyPair::generate_pkcs8(&P256, &random).unwrap().as_ref(), &random)
        .unwrap()
}

fn rules(name: &str) -> RuleSet {
    let rules = published_rules(vec![policy(name, &[GROUP], Vec::new())]).rules;
    RuleSet { realm: "realm".into(), container: CONTAINER.into(), ..rules }
}

fn signed(rules: &RuleSet, issued: u64, key: &EcdsaKeyPair) -> String {
    let sign = |text: &str| key.sign(&SystemRandom::new(), &signed_bytes(SIGNATURE_PURPOSE, text));
    rules.to_signed_document(issued, |text| sign(text).map(|signature| signature.as_ref().to_vec())).unwrap()
}

impl World {
    /// A controller that has installed the policy `first`, issued at 10, with its member `ada`.
    fn new() -> Self {
        let key = new_key();
        let temporary = tempfile::tempdir().unwrap();
        let config = AgentConfig {
            realm: "realm".into(),
            realm_key: key.public_key().as_ref().into(),
            container: CONTAINER.into(),
            folder: LocalFolder::new(temporary.path().join("folder")),
            breach_source: Some(temporary.path().join("source")),
            socket: None,
            interval: Duration::from_secs(5),
        };
        let clock = Rc::new(Cell::new(Instant::now()));
        let (objects, reports) = Default::default();
        let mut directory =
            Fake { objects, usn: 0, clock: clock.clone(), listings: 0, lists_users: true, reports };
        directory.set("CN=server", ObjectFilter::Any, &[("serverReference", "CN=DC1,DC=x")]);
        directory.set(GROUP, ObjectFilter::Group, &[]);
        directory.add_member("ada");
        let agent = Agent::new(config, directory, FakeHost { clock, events: Vec::new() });
        let mut world = Self { agent, key, temporary };
        world.publish(&rules("first"), 10);
        assert_eq!(world.round(0), [210]);
        world
    }

    fn restarted(self) -> Self {
        let Agent { config, directory, host, .. } = self.agent;
        Self { agent: Agent::new(config, directory, host), ..self }
    }

    fn publish(&mut self, rules: &RuleSet, issued: u64) {
        self.agent.directory.set_text(CONTAINER, &signed(rules, issued, &self.key));
    }

    /// Does a round after some seconds, and returns the numbers of its events.
    fn round(&mut self, seconds: u64) -> Vec<u16> {
        self.agent.host.clock.set(self.agent.host.clock.get() + Duration::from_secs(seconds));
        self.agent.run_round();
        self.agent.publish_report(true);
        std::mem::take(&mut self.agent.host.events)
    }

    fn folder(&self) -> &LocalFolder {
        &self.agent.config.folder
    }

    fn policy_of(&self, account: &str) -> Option<String> {
        let rules = LocalRules::load(self.folder()).unwrap();
        Some(rules.head.policies[rules.account(account).unwrap()?.choice.enforced?].name.clone())
    }

    fn list(&self) -> Vec<u8> {
        std::fs::read(self.folder().path(LocalFile::Breaches)).unwrap()
    }
}

#[test]
fn a_damaged_forged_foreign_or_older_document_is_reported_once_and_changes_nothing() {
    let mut world = World::new();
    let next = RuleSet { on_failure: FailureMode::Closed, ..rules("next") };
    let foreign = |realm: &str, container: &str| {
        let realm = realm.to_owned();
        let container = container.to_owned();
        let rules = RuleSet { realm: realm.clone(), container: container.clone(), ..next.clone() };
        (signed(&rules, 11, &world.key), RulesDocumentError::Foreign { realm, container })
    };
    for (document, reason) in [
        ("rubbish".to_owned(), VerifyRulesError::Damaged.into()),
        (signed(&next, 11, &new_key()), VerifyRulesError::Signature.into()),
        foreign("other", CONTAINER),
        foreign("realm", "CN=rules,DC=y"),
        (signed(&next, 9, &world.key), RulesDocumentError::Older),
    ] {
        world.agent.directory.set_text(CONTAINER, &document);
        assert_eq!([world.round(100), world.round(100)], [vec![211], vec![]]);
        assert_eq!(world.agent.directory.reports.last().unwrap().problems, [reason.to_string()]);
        assert_eq!(
            (world.policy_of("ada").unwrap().as_str(), world.folder().failure_mode()),
            ("first", FailureMode::Open)
        );
    }
    world.publish(&next, 11);
    assert_eq!(world.round(0), [210, 221]);
    assert_eq!(
        (world.policy_of("ada").unwrap().as_str(), world.folder().failure_mode()),
        ("next", FailureMode::Closed)
    );
}

#[test]
fn the_kept_document_repairs_the_file_and_follows_groups_after_a_restart() {
    let mut world = World::new();
    std::fs::remove_dir_all(world.folder().root()).unwrap();
    assert_eq!(world.round(0), [210]);
    world.publish(&rules("older"), 9);
    world.agent.directory.add_member("bob");
    world.folder().write_if_changed(LocalFile::Rules, b"damaged").unwrap();
    let mut world = world.restarted();
    assert_eq!(world.round(0), [210, 211]);
    assert_eq!(world.policy_of("bob").unwrap(), "first");
}

#[test]
fn users_are_listed_after_a_change_and_a_pause_but_at_once_for_new_rules() {
    let mut world = World::new();
    world.round(1000);
    assert_eq!(world.agent.directory.listings, 1);
    world.agent.directory.add_member("bob");
    world.round(0);
    world.agent.directory.add_member("eva");
    world.round(59);
    assert!(world.policy_of("bob").is_some() && world.policy_of("eva").is_none());
    world.round(1);
    assert!(world.policy_of("eva").is_some());
    world.publish(&rules("next"), 11);
    world.round(0);
    assert_eq!((world.policy_of("eva").unwrap().as_str(), world.agent.directory.listings), ("next", 4));
}

#[test]
fn a_listing_that_fails_keeps_the_former_rules_and_is_tried_again_after_a_pause() {
    let mut world = World::new();
    world.agent.directory.lists_users = false;
    world.publish(&rules("next"), 11);
    assert_eq!([world.round(0), world.round(59)], [vec![220], vec![]]);
    assert_eq!((world.policy_of("ada").unwrap().as_str(), world.agent.directory.listings), ("first", 2));
    assert_eq!(world.agent.directory.reports.last().unwrap().version, Some(rules("first").version()));
    world.agent.directory.lists_users = true;
    assert_eq!(world.round(1), [210, 221]);
}

#[test]
fn the_report_is_written_when_it_changes_and_within_each_hour() {
    let mut world = World::new();
    world.round(3590);
    assert_eq!(world.agent.directory.reports.len(), 1);
    world.round(5);
    world.agent.publish_report(false);
    let runs: Vec<_> = world.agent.directory.reports.iter().map(|report| report.runs).collect();
    assert_eq!(runs, [true, true, false]);
}

#[test]
fn only_the_list_of_breaches_that_the_rules_name_replaces_the_former_one() {
    let mut world = World::new();
    let naming = |list: &[u8]| RuleSet { breaches: BreachListId::from_reader(list).ok(), ..rules("first") };
    let upload = |world: &mut World, list: &[u8]| {
        let text = base64::engine::general_purpose::STANDARD.encode(list);
        world.agent.directory.set_text(&breaches_container(CONTAINER), &text);
    };
    world.publish(&naming(b"small"), 11);
    upload(&mut world, b"wrong");
    assert_eq!(world.round(0), [210, 220]);
    assert!(!world.folder().path(LocalFile::Breaches).exists());
    upload(&mut world, b"small");
    assert_eq!((world.round(0), world.list()), (vec![221], b"small".to_vec()));

    let large = vec![1; (4 << 20) + 1];
    let source = world.temporary.path().join("source");
    world.publish(&naming(&large), 12);
    std::fs::write(&source, vec![2; large.len()]).unwrap();
    assert_eq!((world.round(0), world.list()), (vec![210, 220], b"small".to_vec()));

    // A file with the same size and time is not hashed again.
    let modified = source.metadata().unwrap().modified().unwrap();
    let set_modified = |time| std::fs::File::open(&source).unwrap().set_modified(time).unwrap();
    std::fs::write(&source, &large).unwrap();
    set_modified(modified);
    assert_eq!((world.round(0), world.list()), (vec![], b"small".to_vec()));
    set_modified(modified + Duration::from_secs(1));
    assert!(world.round(0) == [221] && world.list() == large);

    world.folder().write_if_changed(LocalFile::Breaches, b"damaged").unwrap();
    assert!(world.round(0).is_empty() && world.list() == large);
}

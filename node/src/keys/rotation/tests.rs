//! A rotation from its beginning to the last value under the new key.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::host::fake_consensus::FakeConsensus;
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::node_keys::NewKeys;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig,
};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::state::command::NewNode;
use passquorum_domain::state::realm_keys::{OlderKey, RealmKeys};
use passquorum_domain::state::{CellKey, StateCell};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use std::assert_matches;
use std::collections::BTreeSet;

const ONE: NodeId = NodeId(1);

struct World {
    care: KeyRotation,
    arrival: KeyReceiver,
    cluster: Arc<FakeConsensus>,
}

impl World {
    /// A realm of one node with this many domain connections, each added in its own revision.
    async fn with_passwords(count: u128) -> Self {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let first = NewNode {
            name: "one".to_owned(),
            cluster_address: "10.0.0.1:7400".to_owned(),
            site_url: "https://one.example".to_owned(),
            wrap_key: keys.wrap.public_key().to_bytes(),
        };
        let bootstrap =
            RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), &SystemClock, &entropy)
                .unwrap();
        let cluster = Arc::new(FakeConsensus::default());
        cluster.propose(bootstrap.command).await.unwrap().unwrap();
        let realm = cluster.local_state().realm().unwrap().id;
        let world = Self::on(cluster, Arc::new(bootstrap.keyring), realm, keys.wrap);
        for number in 1..=count {
            world.enter(number).await;
        }
        world
    }

    fn on(cluster: Arc<FakeConsensus>, keyring: Arc<Keyring>, realm: RealmId, wrap_key: WrapKey) -> Self {
        let care = KeyRotation {
            consensus: Arc::clone(&cluster) as _,
            keyring: Arc::clone(&keyring),
            clock: Arc::new(SystemClock),
            entropy: Arc::new(SystemEntropy),
        };
        Self { care, arrival: KeyReceiver { realm, wrap_key, keyring }, cluster }
    }

    /// The same node after a crash. It knows only what the state contains.
    fn restarted(self) -> Self {
        let keyring = Arc::new(Keyring::empty(Arc::new(SystemEntropy)));
        let world = Self::on(self.cluster, keyring, self.arrival.realm, self.arrival.wrap_key);
        world.follow();
        world
    }

    async fn enter(&self, number: u128) {
        let id = ConnectionId(uuid::Uuid::from_u128(number));
        let password = password(number);
        let sealed = self.care.keyring.seal(KeyPurpose::ServiceAccount, id.0.as_bytes(), password.as_bytes());
        let ldaps = LdapsSettings {
            servers: vec!["ldaps://dc".to_owned()],
            base: DistinguishedName::parse("DC=x").unwrap(),
            authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
            bind_name: "service".to_owned(),
            bind_password: sealed.unwrap(),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        };
        let connection = DomainConnection {
            id,
            alias: format!("DOMAIN{number}"),
            endpoint: DirectoryEndpoint::Ldaps(ldaps),
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        };
        let base = self.cluster.local_state().config().unwrap().revision;
        let change = ConfigChange::PutConnection(Box::new(connection));
        self.care.commit(Actor::Realm, Action::change_config(base, change)).await.unwrap();
    }

    /// Runs one round of the task that follows the state.
    fn follow(&self) -> Option<u32> {
        let state = self.cluster.local_state();
        self.arrival.load_keys(self.arrival.current_wrap(&state, ONE).as_ref());
        self.arrival.unconfirmed_generation(&state, ONE)
    }

    async fn confirm(&self) {
        let generation = self.follow().expect("there is a key to confirm");
        self.care.commit(Actor::Realm, Action::ConfirmKey { node: ONE, generation }).await.unwrap();
        assert_eq!(self.follow(), None);
    }

    fn generations(&self) -> BTreeSet<Option<u32>> {
        self.cluster.local_state().sealed_values().map(|value| value.sealed.generation()).collect()
    }

    fn everything_opens(&self) {
        let state = self.cluster.local_state();
        for value in state.sealed_values() {
            let plaintext = self.care.keyring.open(value.purpose, &value.context, value.sealed).unwrap();
            if value.purpose == KeyPurpose::ServiceAccount {
                let number = u128::from_be_bytes(value.context.as_slice().try_into().unwrap());
                assert_eq!(plaintext.as_slice(), password(number).as_bytes());
            }
        }
    }
}

fn password(number: u128) -> String {
    format!("secret {number}")
}

#[tokio::test]
async fn a_rotation_that_is_broken_off_anywhere_is_finished_by_whoever_comes_next() {
    let mut world = World::with_passwords(3).await;
    assert_eq!(world.care.rotate(Actor::Realm).await.unwrap(), 2);
    assert!(
        !world.care.run_next_step(&mut KeyedHash([0; 32])).await.unwrap(),
        "nothing is encrypted with a key that is still being distributed"
    );
    world = world.restarted();
    world.confirm().await;
    let mut steps = 0;
    while world.care.run_next_step(&mut KeyedHash([0; 32])).await.unwrap() {
        steps += 1;
        world.everything_opens();
        world = world.restarted();
    }
    assert_eq!(steps, 4, "the authority's key and three passwords, each of them once");
    assert_eq!(world.generations(), BTreeSet::from([Some(2)]));
    world.everything_opens();
    let state = world.cluster.local_state();
    assert_eq!(state.key_use_counts().keys().copied().collect::<Vec<_>>(), [2]);
}

#[tokio::test]
async fn a_password_that_is_entered_while_the_realm_is_sealed_anew_stays_as_it_was_entered() {
    let world = World::with_passwords(2).await;
    world.care.rotate(Actor::Realm).await.unwrap();
    world.enter(3).await;
    world.confirm().await;
    assert!(world.care.run_next_step(&mut KeyedHash([0; 32])).await.unwrap());
    world.enter(4).await;
    while world.care.run_next_step(&mut KeyedHash([0; 32])).await.unwrap() {}
    assert_eq!(world.generations(), BTreeSet::from([Some(2)]));
    world.everything_opens();
}

#[test]
fn a_new_key_comes_before_anything_is_sealed_anew() {
    let mut state = RealmState::default();
    assert_eq!(next_step(&state, KeyedHash([0; 32])), RotationStep::Nothing);
    let due = RealmKeys { due: true, ..RealmKeys::new(1, Timestamp(0)) };
    state.restore_cell(CellKey::Keys, StateCell::Keys(due)).unwrap();
    assert_eq!(next_step(&state, KeyedHash([0; 32])), RotationStep::Rotate);
}

#[tokio::test]
async fn where_no_more_keys_may_be_kept_a_new_one_is_refused_and_the_rest_is_still_sealed_anew() {
    let mut world = World::with_passwords(1).await;
    world.care.rotate(Actor::Realm).await.unwrap();
    world.confirm().await;
    let mut state = RealmState::clone(&world.cluster.local_state());
    let older = vec![OlderKey { generation: 1, until: Timestamp(0) }; RealmKeys::MAX_OLDER_KEYS];
    let keys = RealmKeys { older, due: true, ..state.keys().unwrap().clone() };
    state.restore_cell(CellKey::Keys, StateCell::Keys(keys)).unwrap();
    assert!(is_blocked(&state));
    assert_matches!(next_step(&state, KeyedHash([0; 32])), RotationStep::Reseal(_, 2));
    world.care.consensus = Arc::new(FakeConsensus::with_state(state));
    assert_matches!(world.care.rotate(Actor::Realm).await, Err(RotationStepError::TooManyKeys));
}

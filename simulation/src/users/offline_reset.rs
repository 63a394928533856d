//! Users who reset their passwords for laptops away from the network. They all use the same few challenges, at any node and at the
//! same time, while an operator replaces the realm's key.

use super::browser::SimulatedBrowser;
use super::workflow_driver::{UserBehaviour, WorkflowDriver};
use super::{MAX_THINK_TIME, UserWorkloadContext, realm};
use crate::clients;
use crate::fact_log::{EnrolledLaptop, Fact};
use passquorum_domain::config::{MirrorSettings, RealmConfig};
use passquorum_domain::directory::{ComputerAccount, ComputerName, DistinguishedName, ObjectGuid};
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::ports::{Clock as _, Consensus as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::offline::OfflineChange;
use passquorum_domain::types::ids::RequestId;
use passquorum_offline::code::Challenge;
use passquorum_offline::keys::{PublicKey, SecretKey};
use passquorum_offline::record::{ComputerEnrolment, EnrolledKeys};
use rand::RngExt as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use std::sync::Arc;
use tokio::sync::Mutex;
use tokio::time::{sleep, timeout};

const LAPTOP_NAMES: [&str; 2] = ["LAP1", "LAP2"];
/// Users choose among this many of the newest challenges.
const RECENT_CHALLENGES: usize = 3;

/// The challenges that laptops have shown, the newest last.
pub(super) type ChallengeLog = Mutex<Vec<(&'static str, EnrolledLaptop, Challenge)>>;

pub(super) fn add_to(config: &mut RealmConfig) -> Option<()> {
    let container = DistinguishedName::parse("CN=_QPMStorageContainer,DC=sim,DC=example").ok()?;
    config.general.mirror = Some(MirrorSettings { connection: realm::CONNECTION_ID, container });
    config.general.offline.computers = vec![realm::group("Laptops").ok()?];
    let policy = config.policies.iter_mut().find(|policy| policy.id == realm::POLICY_ID)?;
    for activity in policy.workflows.iter_mut().flat_map(|workflow| &mut workflow.activities) {
        if let Activity::ResetPassword(reset) = activity {
            reset.offline = true;
        }
    }
    Some(())
}

impl UserWorkloadContext {
    /// Makes and retires the realm's keys, enrols the laptops with the offered one, and shows challenges.
    pub(super) async fn keep_laptops(self: Arc<Self>, screens: &ChallengeLog) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random_range(0.5..3.0))).await;
            let Some(offered) = self.tend_keys(&mut rng).await else { continue };
            let Some(name) = LAPTOP_NAMES.choose(&mut rng).copied() else { return };
            let laptop = EnrolledLaptop {
                guid: ObjectGuid([name.bytes().fold(0, u8::wrapping_add); 16]),
                realm: offered,
            };
            let (Ok(account), Some(pairing)) = (ComputerName::parse(name), laptop.pairing()) else { return };
            let keys =
                vec![EnrolledKeys { computer: laptop.key().public_key(), realm: offered, created_at: 0 }];
            let enrolment = Some(ComputerEnrolment { keys, client: String::new(), last_seen: 0 });
            let computer = ComputerAccount {
                guid: laptop.guid,
                name: account.clone(),
                is_disabled: false,
                is_member: true,
                enrolment,
            };
            self.sites.controller.with(|domain| domain.computers.insert(account, computer));
            screens.lock().await.push((name, laptop, pairing.derive_challenge(rng.random())));
        }
    }

    /// Returns the key that some node offers, and now and then changes the keys.
    async fn tend_keys(&self, rng: &mut SmallRng) -> Option<PublicKey> {
        let node = self.stage.nodes().choose(rng).cloned()?;
        let state = timeout(MAX_THINK_TIME, node.run_job(|ports| async move { ports.cluster.local_state() }))
            .await
            .ok()?
            .ok()?;
        let offered = state.offline().offered_key();
        let change = match state.offline().keys() {
            [oldest, _, _, ..] => OfflineChange::RetireKey(oldest.public),
            [_, ..] if rng.random_bool(0.85) => return offered,
            _ => {
                let secret = SecretKey::from_bytes(rng.random());
                let sealed = self.sites.keys.seal_offline_key(&secret).ok()?;
                OfflineChange::AddKey { after: offered, public: secret.public_key(), secret: sealed }
            }
        };
        let at = node.clock.now();
        let request = RequestId::internal(at, clients::uuid(rng));
        let action = Action::Offline(change);
        clients::propose(&node, Command { request, at, actor: Actor::Realm, detail: None, action }).await;
        offered
    }

    /// Resets one password after another as different users, and replays some of the forms with another password.
    pub(super) async fn travel(self: Arc<Self>, screens: &ChallengeLog) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random())).await;
            let Some(person) = self.persons.anybody(&mut rng) else { continue };
            let shown =
                screens.lock().await.iter().rev().take(RECENT_CHALLENGES).copied().collect::<Vec<_>>();
            let shown = shown.choose(&mut rng).filter(|_| !person.answers.is_empty());
            let user = person.guid;
            let mut walk = WorkflowDriver::new(
                &self,
                SimulatedBrowser::new(&self.stage, &self.sites),
                person,
                UserBehaviour::Honest,
            );
            let Some(&(name, laptop, challenge)) = shown else {
                walk.through("register", 7).await;
                continue;
            };
            self.ledger.note(Fact::Challenged { run: walk.run, user, laptop, challenge });
            walk.through(&format!("forgot-password?computer={name}&challenge={challenge}"), 4).await;
            if let Some(kept) = walk.kept.take().filter(|_| rng.random_bool(0.3)) {
                walk.replay(kept).await;
            }
        }
    }
}

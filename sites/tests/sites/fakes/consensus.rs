//! A cluster of one that applies commands to a real state. Tests can make it lose its quorum or its answers.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use super::{CONNECTION, lock};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{ConfigChange, MirrorSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::*;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{FirstNode, NewEpoch, RecoveryCodeHandling};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::ids::{NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use uuid::Uuid;

/// What happens to the next proposals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Quorum {
    Whole,
    Lost,
    /// Each commit and each linearizable read takes [`FakeConsensus::ROUND_TRIP`].
    Far,
    /// Commands are applied, and the answer takes a moment.
    Slow,
    /// Commands are applied, but the answer does not come.
    Silent,
    /// This node may not propose.
    Forbidden,
    /// Too many proposals are already waiting.
    Flooded,
}

pub(crate) struct FakeConsensus {
    pub(super) state: Mutex<Arc<RealmState>>,
    /// What storage would restore: it learns only of the cells that commands have marked.
    pub(super) marked: Mutex<RealmState>,
    pub(super) quorum: Mutex<Quorum>,
    /// After this many more commits the node is cut off.
    pub(crate) commits_left: Mutex<Option<usize>>,
    /// Whether the status shows only the first node, as after `init`.
    pub(crate) is_alone: Mutex<bool>,
    /// The stale state that this node sees while it lags.
    pub(super) behind: Mutex<Option<Arc<RealmState>>>,
    /// Whether a linearizable read ends that, as on a real node.
    pub(crate) catches_up: Mutex<bool>,
    /// The term in which this node leads.
    pub(crate) term: Mutex<u64>,
    pub(super) board: Mutex<Arc<FindingBoard>>,
}

impl FakeConsensus {
    pub(crate) const ROUND_TRIP: Duration = Duration::from_millis(100);

    pub(crate) fn set_quorum(&self, quorum: Quorum) {
        *lock(&self.quorum) = quorum;
    }

    /// Keeps of the board what a node saves.
    pub(crate) fn restart(&self) {
        let saved = std::mem::take(&mut *lock(&self.board)).own().streaks;
        lock(&self.board).merge_streaks(saved);
    }

    /// Freezes this node's local state, as if replication lagged.
    pub(crate) fn fall_behind(&self) {
        *lock(&self.behind) = Some(self.shared_state());
    }

    pub(crate) fn state(&self) -> RealmState {
        RealmState::clone(&self.shared_state())
    }

    fn shared_state(&self) -> Arc<RealmState> {
        Arc::clone(&lock(&self.state))
    }

    pub(crate) fn set_state(&self, state: RealmState) {
        self.assert_changes_are_marked();
        lock(&self.marked).clone_from(&state);
        *lock(&self.state) = Arc::new(state);
    }

    pub(crate) fn commit(&self, command: Command) -> CommandOutcome {
        let (mut state, mut marked) = (lock(&self.state), lock(&self.marked));
        let applied = Arc::make_mut(&mut state).apply(command);
        for key in applied.touched {
            match state.cell(&key) {
                Some(cell) => marked.restore_cell(key, cell).unwrap(),
                None => marked.remove_cell(key),
            }
        }
        applied.outcome
    }

    pub(super) fn assert_changes_are_marked(&self) {
        let (state, marked) = (lock(&self.state), lock(&self.marked));
        let mut keys = state.cell_keys().chain(marked.cell_keys());
        assert!(
            **state == *marked,
            "the marked cells restore another state; the first that differs: {:?}",
            keys.find(|key| state.cell(key) != marked.cell(key))
        );
    }

    /// Turns the mirror in the realm's domain on or off.
    pub(crate) fn mirror(&self, enabled: bool) {
        let mut general = self.state().config().unwrap().general.clone();
        let container = DistinguishedName::parse("CN=_QPMStorageContainer,DC=example,DC=com").unwrap();
        general.mirror = enabled.then_some(MirrorSettings { connection: CONNECTION, container });
        self.configure(ConfigChange::SetGeneral(general));
    }

    /// Starts a new epoch, as a recovery that voids all recovery codes does.
    pub(crate) fn begin_epoch(&self, epoch: u32) {
        self.recover(epoch, self.state().totals().latest, RecoveryCodeHandling::Void);
    }

    pub(crate) fn recover(&self, epoch: u32, at: Timestamp, codes: RecoveryCodeHandling) {
        let new = NewEpoch { epoch, founder: FirstNode::Recovered(NodeId(1)), at, index: 1 };
        let mut state = self.state();
        state.begin_epoch_with(new, codes).unwrap();
        self.set_state(state);
    }

    pub(crate) fn configure(&self, change: ConfigChange) {
        let base = self.state().config().unwrap().revision;
        self.apply(Action::change_config(base, change)).unwrap();
    }

    pub(crate) fn apply(&self, action: Action) -> CommandOutcome {
        let request = RequestId::Internal(Uuid::new_v4());
        let at = self.state().totals().latest;
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        self.commit(command)
    }
}

/// Users and operators reach site learners too, so every test of their pages checks this.
fn assert_site_learner_could_serve(Command { actor, action, .. }: &Command) {
    let is_setup = matches!((actor, action.bare()), (Actor::Anonymous, Action::EditConfig { .. }));
    if matches!(actor, Actor::Anonymous | Actor::User(_) | Actor::Helpdesk(_)) && !is_setup {
        assert!(action.is_allowed_for(NodeRole::SiteLearner), "a site learner refuses {action:?}");
    }
}

#[async_methods]
impl LeaderReads for FakeConsensus {
    async fn read_as_leader(&self) -> Result<LeaderRead, ReadError> {
        let state = self.read(Consistency::Linearizable).await?;
        Ok(LeaderRead { term: *lock(&self.term), index: 1, state })
    }
}

#[async_methods]
impl Consensus for FakeConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        assert_site_learner_could_serve(&command);
        if let Some(left) = lock(&self.commits_left).as_mut() {
            *left = left.checked_sub(1).ok_or(ProposeError::NoQuorum)?;
        }
        let quorum = *lock(&self.quorum);
        match quorum {
            Quorum::Whole => {
                let needs = command.action.required_level();
                let level = self.shared_state().level();
                if needs > level {
                    return Err(ProposeError::LevelTooLow { needs, level });
                }
                Ok(self.commit(command))
            }
            Quorum::Far => {
                tokio::time::sleep(Self::ROUND_TRIP).await;
                Ok(self.commit(command))
            }
            Quorum::Slow => {
                let outcome = self.commit(command);
                tokio::task::yield_now().await;
                Ok(outcome)
            }
            Quorum::Lost => Err(ProposeError::NoQuorum),
            Quorum::Forbidden => Err(ProposeError::Forbidden { voters: vec!["https://n1".into()] }),
            Quorum::Flooded => Err(ProposeError::Busy),
            Quorum::Silent => {
                drop(self.commit(command));
                Err(ProposeError::Unknown)
            }
        }
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        let quorum = *lock(&self.quorum);
        lock(&self.behind).take_if(|_| consistency == Consistency::Linearizable && *lock(&self.catches_up));
        match consistency {
            Consistency::Local => Ok(self.local_state()),
            Consistency::Linearizable if quorum == Quorum::Lost => Err(ReadError::NoQuorum),
            Consistency::Linearizable if quorum == Quorum::Flooded => Err(ReadError::Busy),
            Consistency::Linearizable if quorum == Quorum::Far => {
                tokio::time::sleep(Self::ROUND_TRIP).await;
                Ok(self.shared_state())
            }
            Consistency::Linearizable => Ok(self.shared_state()),
        }
    }

    fn local_state(&self) -> Arc<RealmState> {
        lock(&self.behind).clone().unwrap_or_else(|| self.shared_state())
    }

    fn board(&self) -> Arc<FindingBoard> {
        Arc::clone(&lock(&self.board))
    }

    fn node_id(&self) -> NodeId {
        NodeId(1)
    }

    fn status(&self) -> ClusterStatus {
        let member = |id: u64, role, leader| MemberStatus {
            id: NodeId(id),
            placement: Default::default(),
            name: format!("node-{id}"),
            role,
            joined_as: Some(NodeRole::Voter),
            cluster_address: format!("node-{id}.example.com:7400"),
            leader,
            site_url: format!("https://node-{id}.example.com"),
            applied: Some(40 + id),
            lag: Some(0),
            is_responsive: Some(true),
            is_stalled: false,
            engine: None,
        };
        ClusterStatus {
            node: NodeId(1),
            leader: Some(NodeId(1)),
            term: 3,
            revision: self.shared_state().config().map_or(0, |config| config.revision.0),
            quorum: matches!(*lock(&self.quorum), Quorum::Whole | Quorum::Far),
            checked: None,
            clock_ahead_ms: None,
            clock_fit: true,
            takes_part: true,
            state_bytes: 0,
            level: self.shared_state().level(),
            log: LogPositions::default(),
            members: [
                member(1, MemberRole::Voter, true),
                member(2, MemberRole::Voter, false),
                member(3, MemberRole::Learner, false),
            ]
            .into_iter()
            .take(if *lock(&self.is_alone) { 1 } else { 3 })
            .collect(),
        }
    }
}

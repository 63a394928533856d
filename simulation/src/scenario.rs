//! The parameters of a run, which the seed decides before it starts.
//!
//! Each seed turns some faults and workloads off (swarm testing). With all of them on, one hides the bugs of another: crashes keep a
//! cluster from the work that a partition would disturb.

use crate::injected_bug::InjectedBug;
use crate::link_pattern::LinkPattern;
use passquorum_domain::planted::PlantedBug;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_raft::RaftTuning;
use passquorum_raft::planted::RaftBug;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use std::time::Duration;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FaultKind {
    Crash,
    Partition,
    BadLinks,
    SlowDisk,
    FullDisk,
    WrongClock,
}

/// How often each fault is drawn, in relation to the others.
const FAULT_WEIGHTS: [(FaultKind, usize); 6] = [
    (FaultKind::Crash, 4),
    (FaultKind::Partition, 3),
    (FaultKind::BadLinks, 2),
    (FaultKind::SlowDisk, 1),
    (FaultKind::FullDisk, 1),
    (FaultKind::WrongClock, 1),
];

/// What an operator does in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum RealmOperation {
    Zones,
    Roles,
    Switch,
    Standby,
    Recover,
    Mark,
    RotateCa,
    Liveness,
    Rollback,
    Revert,
}

impl RealmOperation {
    pub(crate) fn is_recovery(self) -> bool {
        matches!(self, Self::Recover | Self::Mark)
    }

    /// One of five operations. The others are chosen by name, so that each seed keeps its meaning.
    #[must_use]
    pub fn from_seed(seed: u64) -> Self {
        match seed % 5 {
            0 => Self::Zones,
            1 => Self::Roles,
            2 => Self::Switch,
            3 => Self::Recover,
            _ => Self::RotateCa,
        }
    }

    /// The operation without which a bug has no effect.
    #[must_use]
    pub fn for_bug(bug: InjectedBug) -> Option<Self> {
        match bug {
            InjectedBug::Raft(RaftBug::StopBeforeDemotion) => Some(Self::Standby),
            InjectedBug::Raft(RaftBug::DemoteKeepsVote) => Some(Self::Roles),
            InjectedBug::Raft(RaftBug::IgnoreRecoveredLearner) => Some(Self::Recover),
            InjectedBug::Raft(RaftBug::ForgetEpochMark) => Some(Self::Mark),
            InjectedBug::Raft(RaftBug::FollowLeaderWithoutQuorum) => Some(Self::Liveness),
            InjectedBug::Raft(RaftBug::ForgetNewerCopy) => Some(Self::Rollback),
            InjectedBug::Raft(RaftBug::CompareOnlyIndex | RaftBug::ProveBeforeComparison) => {
                Some(Self::Revert)
            }
            InjectedBug::Domain(PlantedBug::DropCaEarly) => Some(Self::RotateCa),
            _ => None,
        }
    }
}

#[derive(Debug, Clone)]
pub struct Scenario {
    pub seed: u64,
    /// The planted bug.
    pub plant: Option<InjectedBug>,
    /// The realm's feature level: the floor or the current one.
    pub level: FeatureLevel,
    /// The number of voters at the start.
    pub voters: usize,
    /// Whether a site learner joins, and whether a DMZ node does.
    pub learners: (bool, bool),
    /// The length of one simulation step.
    pub tick: Duration,
    /// The minimum and maximum latency of a message.
    pub latency: (Duration, Duration),
    /// The share of lost messages.
    pub loss: f64,
    /// The duration of a disk sync.
    pub disk_latency: Duration,
    /// The cluster's intervals and limits.
    pub tuning: RaftTuning,
    /// The number of clients that write and read labels.
    pub clients: u32,
    /// Whether they also work in a run with users. A run without users always has them, or its log would hardly grow.
    pub clients_beside_users: bool,
    /// The number of labels.
    pub labels: u32,
    /// The longest pause of a client between two operations.
    pub pause: Duration,
    /// How long the phase with faults lasts.
    pub faults_for: Duration,
    /// The average time between two faults.
    pub fault_every: Duration,
    /// The number of clerks.
    pub clerks: u8,
    /// Whether operators change the membership.
    pub churn: bool,
    /// The average time between two changes of the membership.
    pub churn_every: Duration,
    /// Whether attackers have taken the learners over.
    pub rogues: bool,
    /// The maximum drift of a clock, in microseconds for each second.
    pub drift: i64,
    /// How long after the first fault the power of all nodes fails. None for no such failure.
    pub blackout_after: Option<Duration>,
    /// The faults that are on, each as often as its weight says.
    pub faults: Vec<FaultKind>,
    /// The share of crashes that are power cuts.
    pub power_cuts: f64,
    /// The share of faults that are aimed at the leader.
    pub at_leader: f64,
    /// Whether the nodes mirror the state into the directory, while administrators change it.
    pub mirror: bool,
    /// Whether the safeguards are on.
    pub safeguards: bool,
    /// The number that decides on the guests: users, history stores or none.
    pub theme: u64,
    /// With an operation, faults start when its script orders them.
    pub operation: Option<RealmOperation>,
}

impl Scenario {
    #[must_use]
    pub fn of(seed: u64) -> Self {
        let mut plan = Self::unmixed(seed);
        let mut rng = SmallRng::seed_from_u64(seed ^ 0x5_3a23);
        let count = rng.random_range(1..=FAULT_WEIGHTS.len());
        let on: Vec<_> = FAULT_WEIGHTS.sample(&mut rng, count).map(|(kind, _)| *kind).collect();
        plan.faults.retain(|kind| on.contains(kind));
        plan.power_cuts = *[0.2, 0.6, 1.0].choose(&mut rng).unwrap_or(&0.6);
        plan.at_leader = if rng.random() { 0.4 } else { 0.9 };
        plan.clients_beside_users = rng.random_bool(0.5);
        plan.clerks *= u8::from(rng.random_bool(0.4));
        plan.mirror = rng.random_bool(0.25);
        plan.safeguards = rng.random();
        plan.theme = rng.random();
        // Between frequent faults a user rarely reaches the end of a task.
        if rng.random() {
            plan.fault_every *= 3;
        }
        plan
    }

    /// The plan for one operation, with crashes, partitions and a few clients.
    #[must_use]
    pub fn with_operation(seed: u64, operation: RealmOperation) -> Self {
        let mut plan = Self::unmixed(seed);
        plan.tuning.dead_voter_after = None;
        let has_one_voter = matches!(operation, RealmOperation::Switch | RealmOperation::Standby)
            || ((operation.is_recovery() || operation == RealmOperation::Rollback) && seed.is_multiple_of(2));
        plan.learners = (true, seed.is_multiple_of(3) && operation != RealmOperation::Rollback);
        if operation == RealmOperation::Liveness {
            plan.tuning = RaftTuning::default();
            plan.tick = Duration::from_millis(10);
            plan.learners.1 = false;
            if let Some(pattern) = LinkPattern::for_seed(seed) {
                (plan.voters, plan.learners.0) = (pattern.voters, false);
            }
        }
        let mut faults = vec![FaultKind::Crash, FaultKind::Partition];
        if operation == RealmOperation::Revert {
            plan.voters = if seed.is_multiple_of(2) { 1 } else { 3 };
            plan.learners = (false, false);
            plan.tick = Duration::from_millis(10);
            // A step repeats its command, whose time would stay wrong.
            faults = plan.faults.iter().copied().filter(|kind| *kind != FaultKind::WrongClock).collect();
            if plan.catches_up_after_revert() {
                plan.tuning.keep_entries = 1000;
            }
        }
        Self {
            operation: Some(operation),
            voters: if has_one_voter { 1 } else { plan.voters },
            tick: plan.tick.max(Duration::from_millis(5)),
            loss: 0.0,
            clients: 2,
            labels: 4,
            pause: Duration::from_millis(400),
            clerks: 0,
            churn: false,
            rogues: false,
            mirror: false,
            blackout_after: None,
            faults,
            ..plan
        }
    }

    /// Whether reverted voters write beyond the position before they can read it. They notice it as long as the log is not purged.
    pub(crate) fn catches_up_after_revert(&self) -> bool {
        self.seed % 4 < 2
    }

    /// The plan with every fault, the clients, the clerks and the mirror on, and without the safeguards.
    #[must_use]
    pub fn unmixed(seed: u64) -> Self {
        let mut rng = SmallRng::seed_from_u64(seed);
        let ms = Duration::from_millis;
        let heartbeat = *[50, 100, 150].choose(&mut rng).unwrap_or(&100);
        let election = heartbeat * rng.random_range(4..=6);
        let tuning = RaftTuning {
            heartbeat: ms(heartbeat),
            election_min: ms(election),
            election_max: ms(election * 2),
            snapshot_every: rng.random_range(20..200),
            keep_entries: rng.random_range(0..60),
            append_entries: rng.random_range(2..64),
            request_timeout: ms((election * 6).max(3000)),
            max_lag: rng.random_range(0..50),
            // These come from the seed's number and not from the generator, so that they do not change the draws after them.
            stabilisation: ms(seed % 4 * 600),
            dead_voter_after: seed.is_multiple_of(3).then_some(ms(1500)),
            dead_learner_after: None,
            min_voters: 3,
        };
        let slow_net = rng.random_bool(0.2);
        let fastest = rng.random_range(0..3);
        let slowest = if slow_net { rng.random_range(20..heartbeat) } else { rng.random_range(3..20) };
        let mut plan = Self {
            seed,
            plant: None,
            level: if seed % 7 < 3 { FeatureLevel::FLOOR } else { FeatureLevel::CURRENT },
            voters: if rng.random_bool(0.7) { 3 } else { 5 },
            learners: (rng.random_bool(0.25), rng.random_bool(0.25)),
            tick: ms(*[2, 4, 5, 10].choose(&mut rng).unwrap_or(&5)),
            latency: (ms(fastest), ms(slowest)),
            loss: if rng.random_bool(0.3) { rng.random_range(0.0001..0.003) } else { 0.0 },
            disk_latency: ms(*[0, 1, 5, 20].choose(&mut rng).unwrap_or(&1)),
            tuning,
            clients: rng.random_range(2..8),
            clients_beside_users: true,
            labels: rng.random_range(1..5),
            pause: ms(*[20, 100, 400].choose(&mut rng).unwrap_or(&100)),
            faults_for: Duration::from_secs(rng.random_range(12..22)),
            fault_every: ms(rng.random_range(300..2500)),
            clerks: rng.random_range(1..4),
            churn: rng.random_bool(0.6),
            churn_every: ms(rng.random_range(500..4000)),
            drift: if rng.random_bool(0.5) { rng.random_range(0..2000) } else { 0 },
            rogues: rng.random_bool(0.5),
            blackout_after: None,
            faults: FAULT_WEIGHTS.into_iter().flat_map(|(kind, weight)| vec![kind; weight]).collect(),
            power_cuts: 0.6,
            at_leader: 0.4,
            mirror: true,
            safeguards: false,
            theme: seed,
            operation: None,
        };
        plan.blackout_after =
            rng.random_bool(0.2).then(|| plan.faults_for.mul_f64(rng.random_range(0.1..0.8)));
        plan
    }
}

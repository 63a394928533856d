//! Notes during a drill which nodes run and which one leads.

use super::interruptions::to_millis;
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::DemoNode;
use passquorum_domain::ports::ClusterStatus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::drill_report::{NodeHistory, NodePeriod};
use passquorum_sites_engine::self_service::drill::NodeState;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};

const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// After this time without news, a node's state is unknown.
const STATE_LIFETIME: Duration = Duration::from_millis(2500);

type NodeStates = BTreeMap<NodeId, NodeState>;
type Periods = BTreeMap<NodeId, Vec<(Instant, Instant, NodeState)>>;

/// Stops asking when it is dropped.
#[derive(Default)]
pub(super) struct NodeLog {
    names: BTreeMap<NodeId, String>,
    periods: Arc<Mutex<Periods>>,
    polls: JoinSet<()>,
}

impl NodeLog {
    /// Asks one node about all.
    pub(super) fn of_realm(client: &LocalClient, status: &ClusterStatus) -> Self {
        let names = status.members.iter().map(|member| {
            let kind = if member.joined_as == Some(NodeRole::DmzLearner) { "DMZ node" } else { "node" };
            (member.id, format!("{} ({kind} {})", member.name, member.id))
        });
        let names = names.collect();
        let mut log = Self { names, ..Self::default() };
        log.poll(client.clone(), "/api/v1/status", |status| {
            status.as_ref().map(NodeState::of_members).unwrap_or_default()
        });
        log
    }

    /// Asks each node of a temporary cluster about itself.
    pub(super) fn of_fleet(nodes: Vec<DemoNode>) -> Self {
        let mut log = Self::default();
        for DemoNode { id, config, .. } in nodes {
            log.names.insert(NodeId(id), config.name);
            log.poll(LocalClient::new(config.data), "/status", move |status| {
                let state = match status {
                    Some(status) if status.quorum && status.leader == Some(status.node) => NodeState::Leader,
                    Some(_) => NodeState::Running,
                    None => NodeState::Silent,
                };
                [(NodeId(id), state)].into()
            });
        }
        log
    }

    fn poll(
        &mut self,
        client: LocalClient,
        path: &'static str,
        read: impl Fn(Option<ClusterStatus>) -> NodeStates + Send + 'static,
    ) {
        let periods = Arc::clone(&self.periods);
        self.polls.spawn(async move {
            let mut ticks = interval(POLL_INTERVAL);
            ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
            loop {
                ticks.tick().await;
                let status = timeout(STATE_LIFETIME - POLL_INTERVAL, client.get(path)).await;
                note(&mut lock(&periods), read(status.ok().and_then(Result::ok)), Instant::now());
            }
        });
    }

    pub(super) fn add(&self, states: NodeStates) {
        note(&mut lock(&self.periods), states, Instant::now());
    }

    pub(super) fn to_histories(&self, start: Instant, end: Instant) -> Vec<NodeHistory> {
        let since_start = |at: Instant| to_millis(at.min(end).saturating_duration_since(start));
        let history = |(id, periods): (&NodeId, &Vec<_>)| NodeHistory {
            name: self.names.get(id).cloned().unwrap_or_else(|| format!("node {id}")),
            periods: Vec::from_iter(periods.iter().map(|&(from, until, state)| NodePeriod {
                from_ms: since_start(from),
                until_ms: since_start(until),
                state,
            })),
        };
        lock(&self.periods).iter().map(history).collect()
    }
}

fn note(all: &mut Periods, states: NodeStates, now: Instant) {
    for (id, state) in states {
        if state == NodeState::Leader {
            let latest = all
                .iter_mut()
                .filter(|(other, _)| **other != id)
                .filter_map(|(_, periods)| periods.last_mut());
            for (_, until, _) in latest.filter(|(.., state)| *state == NodeState::Leader) {
                *until = now.min(*until);
            }
        }
        let periods = all.entry(id).or_default();
        // Nodes learn of a change at different moments, so for a short time they contradict each other.
        if let [.., (_, _, earlier), (since, _, _)] = periods[..]
            && earlier == state
            && now < since + STATE_LIFETIME
        {
            periods.pop();
        }
        let mut from = now;
        if let Some((since, until, last)) = periods.last_mut() {
            if *last == state && now <= *until + STATE_LIFETIME {
                from = *since;
                periods.pop();
            } else {
                *until = now.min(*until);
            }
        }
        periods.push((from, now + STATE_LIFETIME, state));
    }
}

fn lock(periods: &Mutex<Periods>) -> MutexGuard<'_, Periods> {
    periods.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_holds_for_a_while_and_a_short_contradiction_is_dropped() {
        use NodeState::{Leader, Running, Silent};
        let (log, start) = (NodeLog::default(), Instant::now());
        let news =
            [(0, Leader), (1, Leader), (2, Silent), (3, Running), (4, Silent), (6, Running), (20, Running)];
        for (second, state) in news {
            note(&mut lock(&log.periods), [(NodeId(1), state)].into(), start + Duration::from_secs(second));
        }
        let history = log.to_histories(start, start + Duration::from_secs(21)).remove(0);
        let periods: Vec<_> = history.periods.iter().map(|it| (it.from_ms, it.until_ms, it.state)).collect();
        assert_eq!(
            periods,
            [(0, 2000, Leader), (2000, 6000, Silent), (6000, 8500, Running), (20_000, 21_000, Running)]
        );
    }
}

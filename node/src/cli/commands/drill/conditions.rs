//! Decides when a drill may run on a real realm, and when it must be stopped.

use super::journal::DrillSubject;
use super::load::LoadGenerator;
use crate::cli::args::DrillName;
use crate::cli::client::LocalClient;
use crate::cli::commands::CliError;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::ports::{ClusterStatus, MemberRole, MemberStatus};
use passquorum_domain::projections::findings::{LAG_THRESHOLD, Severity, findings};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::api::types::{KeysResponse, NodeResponse};
use std::time::Duration;
use tokio::time::{Instant, interval, timeout};

const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The leader asks each voter every five seconds whether it is up. A voter that was only delayed answers the next
/// time. One that stays silent for longer counts as gone.
const VOTER_TIMEOUT: Duration = Duration::from_secs(8);

/// A real realm, as one of its voters sees it.
pub(super) struct LiveRealm {
    pub(super) name: String,
    pub(super) zone: ClockZone,
    pub(super) status: ClusterStatus,
    pub(super) nodes: Vec<NodeResponse>,
    keys: KeysResponse,
}

impl LiveRealm {
    pub(super) async fn fetch(client: &LocalClient) -> Result<Self, CliError> {
        let config: RealmConfig = client.get("/api/v1/config").await?;
        Ok(Self {
            zone: config.general.daily_tasks.zone(),
            name: config.general.organisation,
            status: client.get("/api/v1/status").await?,
            nodes: client.get("/api/v1/nodes").await?,
            keys: client.get("/api/v1/keys").await?,
        })
    }

    pub(super) fn subject(&self) -> DrillSubject {
        DrillSubject {
            realm: self.name.clone(),
            is_live: true,
            voters: voters(&self.status).count() as u64,
            zone: self.zone,
        }
    }

    pub(super) fn dmz_nodes(&self) -> impl Iterator<Item = &NodeResponse> {
        self.nodes.iter().filter(|node| node.removed_at.is_none() && !node.role.holds_keys())
    }

    /// All reasons against a drill now.
    pub(super) fn blockers(&self, drill: DrillName) -> Vec<String> {
        let mut blockers = status_blockers(&self.status, drill);
        for leaving in self.nodes.iter().filter(|node| node.leaving_since.is_some()) {
            blockers.push(format!("node {} is being removed", leaving.id));
        }
        if !self.keys.is_complete() {
            blockers.push("the realm's data key is being replaced".to_owned());
        }
        blockers
    }
}

fn voters(status: &ClusterStatus) -> impl Iterator<Item = &MemberStatus> {
    status.members.iter().filter(|member| member.role == MemberRole::Voter)
}

fn status_blockers(status: &ClusterStatus, drill: DrillName) -> Vec<String> {
    let serious = findings(status).into_iter().filter(|finding| finding.severity < Severity::Note);
    let mut blockers: Vec<String> = serious.map(|finding| finding.what).collect();
    if drill == DrillName::KillLeader && voters(status).count() < 2 {
        blockers.push(
            "the realm has no other voter that could lead; to move the vote, run passquorum node switch"
                .to_owned(),
        );
    }
    for voter in voters(status) {
        if voter.is_responsive.is_none() {
            blockers.push(format!("the leader has not checked node {} yet; try again in a moment", voter.id));
        }
        if voter.lag.is_none_or(|lag| lag >= LAG_THRESHOLD) {
            blockers.push(format!("node {} has not caught up", voter.id));
        }
    }
    if !voters(status).any(|voter| voter.id == status.node) {
        blockers.push("this host's node has no vote; run the drill on a node that has one".to_owned());
    }
    blockers
}

/// A voter that did not answer the last check.
pub(super) fn unreachable_voter(status: &ClusterStatus) -> Option<NodeId> {
    voters(status).find(|voter| voter.is_responsive == Some(false)).map(|voter| voter.id)
}

/// Returns when the drill must stop: no write was acknowledged for too long, or a voter no longer answers.
pub(super) async fn wait_for_abort(
    load: &LoadGenerator,
    client: &LocalClient,
    max_outage: Duration,
) -> CliError {
    let mut ticks = interval(POLL_INTERVAL);
    let mut missed: Option<(NodeId, Instant)> = None;
    loop {
        ticks.tick().await;
        let outage = load.time_since_last_ack();
        if outage > max_outage {
            let seconds = outage.as_secs_f64();
            return CliError::unavailable(format!("given up: no write was acknowledged for {seconds:.1} s"));
        }
        // A node that does not answer must not delay the check of the load.
        let status = timeout(max_outage, client.get::<ClusterStatus>("/api/v1/status")).await;
        let Ok(Ok(status)) = status else { continue };
        let Some(voter) = unreachable_voter(&status) else {
            missed = None;
            continue;
        };
        let (_, since) = missed.filter(|(node, _)| *node == voter).unwrap_or((voter, Instant::now()));
        missed = Some((voter, since));
        if since.elapsed() > VOTER_TIMEOUT {
            return CliError::unavailable(format!("given up: node {voter} no longer answers"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::ports::LogPositions;
    use passquorum_domain::types::feature_level::FeatureLevel;

    fn healthy(voters: u64) -> ClusterStatus {
        let member = |id: u64| MemberStatus {
            id: NodeId(id),
            placement: Default::default(),
            name: format!("n{id}"),
            role: MemberRole::Voter,
            joined_as: None,
            cluster_address: String::new(),
            leader: id == 1,
            site_url: String::new(),
            applied: Some(9),
            lag: Some(0),
            is_responsive: Some(true),
            is_stalled: false,
            engine: None,
        };
        ClusterStatus {
            node: NodeId(1),
            leader: Some(NodeId(1)),
            term: 1,
            revision: 0,
            quorum: true,
            level: FeatureLevel::CURRENT,
            checked: None,
            clock_ahead_ms: None,
            clock_fit: true,
            takes_part: true,
            state_bytes: 0,
            log: LogPositions::default(),
            members: (1..=voters).map(member).collect(),
        }
    }

    /// The reasons against a drill on a healthy realm of three after a change.
    fn after(change: impl FnOnce(&mut ClusterStatus)) -> String {
        let mut status = healthy(3);
        change(&mut status);
        status_blockers(&status, DrillName::KillLeader).join("\n")
    }

    #[test]
    fn only_a_transfer_of_leadership_needs_a_second_voter() {
        for voters in [2, 3, 5] {
            assert_eq!(status_blockers(&healthy(voters), DrillName::KillLeader), Vec::<String>::new());
        }
        assert!(status_blockers(&healthy(1), DrillName::KillLeader).join("").contains("no other voter"));
        assert_eq!(status_blockers(&healthy(1), DrillName::RestoreBackup), Vec::<String>::new());
    }

    #[test]
    fn a_voter_that_no_longer_answers_ends_a_drill() {
        let mut status = healthy(3);
        assert_eq!(unreachable_voter(&status), None);
        status.members[1].is_responsive = Some(false);
        assert_eq!(unreachable_voter(&status), Some(NodeId(2)));
        status.members[1].role = MemberRole::Learner;
        assert_eq!(unreachable_voter(&status), None, "it does not vote");
    }

    #[test]
    fn a_realm_with_a_problem_allows_no_drill() {
        assert!(after(|status| status.members[2].is_responsive = Some(false)).contains("does not answer"));
        assert!(
            after(|status| status.members[2].is_responsive = None).contains("has not checked node 3 yet")
        );
        assert!(after(|status| status.members[1].lag = None).contains("node 2 has not caught up"));
        assert!(
            after(|status| status.members[1].lag = Some(LAG_THRESHOLD)).contains("node 2 has not caught up")
        );
        assert!(after(|status| status.quorum = false).contains("no majority"));
        assert!(after(|status| status.clock_fit = false).contains("clock"));
        assert!(after(|status| status.node = NodeId(9)).contains("has no vote"));
    }
}

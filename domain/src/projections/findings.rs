//! Problems of a cluster as one node sees it, and their remedies. The Admin site and the command line show the same
//! words.
//!
//! [`findings()`] follows from a [`ClusterStatus`] alone. [`assess`] adds what the nodes have found, and the verdict.

mod effects;
mod summary;
mod verdict;

pub use crate::types::finding::{Effect, Finding, FindingCode, Severity};
pub use summary::{Assessment, assess};
pub use verdict::{RealmVerdict, VerdictState, reset_policies};

use crate::ports::{ClusterStatus, MemberRole, MemberStatus, UpgradeStatus};
use crate::state::instance::NodeRole;
use crate::types::error_code::ErrorCode;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::NodeId;

/// A member counts as behind once it lacks this many of the leader's entries.
pub const LAG_THRESHOLD: u64 = 100;
const MAX_CLOCK_DRIFT_MS: u64 = 5000;

/// The health of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberHealth {
    /// It leads, with a majority behind it.
    Leader,
    /// It leads, but is not known to have a majority.
    LeaderWithoutQuorum,
    /// It has nearly all of the leader's log.
    InSync,
    /// It lacks this many entries.
    Lagging(u64),
    /// It did not answer the last query.
    Unresponsive,
    /// Nothing is known of it yet.
    Unknown,
}

impl MemberHealth {
    #[must_use]
    pub fn for_member(member: &MemberStatus, status: &ClusterStatus) -> Self {
        match (member.is_responsive, member.lag) {
            (Some(false), _) => Self::Unresponsive,
            _ if member.leader && status.quorum => Self::Leader,
            _ if member.leader => Self::LeaderWithoutQuorum,
            (_, Some(lag)) if lag >= LAG_THRESHOLD || member.is_stalled => Self::Lagging(lag),
            (_, Some(_)) => Self::InSync,
            (_, None) => Self::Unknown,
        }
    }

    /// A short label for display.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Leader => "leads",
            Self::LeaderWithoutQuorum => "no majority",
            Self::InSync => "in sync",
            Self::Lagging(_) => "behind",
            Self::Unresponsive => "does not answer",
            Self::Unknown => "not known",
        }
    }
}

/// The words for [`MemberHealth::Lagging`].
#[must_use]
pub fn describe_lag(lag: u64) -> String {
    match lag {
        0 => "stalled".to_owned(),
        1 => "1 entry behind".to_owned(),
        _ => format!("{lag} entries behind"),
    }
}

pub const NODE_BEHIND_REMEDY: &str = "After a start, wait until it has caught up. Otherwise check that its disk answers, and that the leader \
     reaches its cluster address: the firewall, the DNS record, the MTU of the path, and listen under [cluster] in its node.toml.";
/// What to do while no majority runs.
const NO_QUORUM_REMEDY: &str = "Start the nodes that do not answer, or repair the network between them. If their cluster addresses have changed, \
     stop each node and give it the new ones with passquorum node set-peers. Run passquorum realm recover only if a majority is lost \
     for good (ops/runbooks/lose-quorum.md), or if its data centre is down for longer than you can wait (ops/runbooks/lose-site.md). \
     Another part of the realm may still run: first run passquorum status on every other voter that you can reach, and do not \
     recover if one has a quorum.";
/// A DMZ node cannot tell stopped voters from a firewall.
const DMZ_NO_QUORUM_REMEDY: &str = "Run passquorum status on a voter. Start the nodes that are down, and let every voter reach this node's \
     cluster port. If the realm was recovered or restored, stop this node and run passquorum node rejoin with a new token.";

/// All problems of the cluster, the worst first.
#[must_use]
pub fn findings(status: &ClusterStatus) -> Vec<Finding> {
    let mut found = Vec::new();
    found.extend((!status.quorum).then(|| quorum_finding(status)));
    found.extend(if status.clock_fit { drift_finding(status) } else { Some(clock_finding(status)) });
    found.extend(status.members.iter().filter_map(|member| member_finding(member, status)));
    found.extend(fault_tolerance_finding(status));
    found.sort_by_key(|finding| finding.severity);
    found
}

/// For a realm whose nodes all support a higher feature level than it uses.
#[must_use]
pub fn upgrade_finding(status: &UpgradeStatus) -> Option<Finding> {
    status.next_level().filter(|_| status.blockers().is_empty())?;
    let message = format!(
        "The realm uses feature level {}, and all its nodes support a higher one. It lacks the functions and protections of the later levels.",
        status.level
    );
    let remedy = "Run passquorum upgrade finalise on a voter, first with --dry-run. Afterwards no node can go back to the old release (ops/runbooks/upgrade.md).";
    Some(Finding::new(FindingCode::UpgradeUnfinished, message, remedy))
}

/// For a realm below the floor. `obstacle` is why the last raise has failed; only voters try one.
#[must_use]
pub fn floor_finding(level: FeatureLevel, obstacle: Option<&str>) -> Finding {
    let floor = FeatureLevel::FLOOR;
    let message = format!(
        "The realm is at feature level {level}, and this release serves only from level {floor}. The realm rises to that by itself \
         once every node runs a release that supports it.{}",
        obstacle.map(|obstacle| format!(" It waits: {obstacle}.")).unwrap_or_default()
    );
    let remedy = "Start every node with this release. Remove a node that is lost for good: passquorum node remove ID. On a voter, \
         passquorum status names the nodes (ops/runbooks/upgrade.md).";
    let impact = "Nodes of this release serve no user.".to_owned();
    let finding = Finding { impact, ..Finding::new(FindingCode::UpgradeUnfinished, message, remedy) };
    finding.with_severity(Severity::Bad).with_effect(Effect::StopsAll)
}

/// A node's name and number, for texts.
#[must_use]
pub fn node_label(status: &ClusterStatus, node: NodeId) -> String {
    let member = status.members.iter().find(|member| member.id == node);
    member.map_or_else(|| format!("Node {node}"), |member| format!("{} (node {node})", member.name))
}

fn quorum_finding(status: &ClusterStatus) -> Finding {
    let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter);
    let responsive = voters.clone().filter(|voter| voter.is_responsive != Some(false)).count();
    let may_have_majority = responsive > voters.count() / 2;
    let message = match status.leader {
        Some(leader) if leader != status.node && may_have_majority => {
            return leader_unreachable_finding(status);
        }
        Some(leader) if leader == status.node => {
            "The leader has no majority, so changes and password resets are not possible."
        }
        Some(_) => {
            "This node reaches no majority of the voters, so it cannot serve changes and password resets."
        }
        None => "No leader is known, so changes and password resets are not possible.",
    };
    let is_in_dmz = status
        .members
        .iter()
        .any(|member| member.id == status.node && member.joined_as == Some(NodeRole::DmzLearner));
    Finding::new(
        FindingCode::NoQuorum,
        message,
        if is_in_dmz { DMZ_NO_QUORUM_REMEDY } else { NO_QUORUM_REMEDY },
    )
}

/// For a node that has no quorum, while the others may have one.
#[must_use]
pub fn leader_unreachable_finding(status: &ClusterStatus) -> Finding {
    let leader = status.members.iter().find(|member| member.leader && member.id != status.node);
    let target = leader.map_or("the cluster ports of the voters", |leader| leader.cluster_address.as_str());
    let message = format!("{} cannot reach the leader.", node_label(status, status.node));
    let remedy = format!(
        "If this lasts longer than an election, check the network and the firewalls between that node and {target}."
    );
    Finding::new(FindingCode::LeaderUnreachable, message, remedy).on(status.node)
}

/// For a node whose clock is too far from the majority's.
#[must_use]
pub fn clock_finding(status: &ClusterStatus) -> Finding {
    let ahead_ms = status.clock_ahead_ms.unwrap_or(0);
    let seconds = ahead_ms.unsigned_abs() / 1000;
    let side = if ahead_ms < 0 { "behind" } else { "ahead of" };
    let code = ErrorCode::ClockSkew;
    let message = format!("The clock of node {} is {seconds} s {side} the others' ({code}).", status.node);
    Finding::new(FindingCode::ClockSkew, message, code.remedy()).on(status.node)
}

/// If only one other voter answers, its clock may be the wrong one.
fn drift_finding(status: &ClusterStatus) -> Option<Finding> {
    let drift_ms = status.clock_ahead_ms.map(i64::unsigned_abs).filter(|ms| *ms > MAX_CLOCK_DRIFT_MS)?;
    Some(Finding {
        severity: Severity::Warning,
        what: format!(
            "The clocks of node {} and another voter are {} s apart.",
            status.node,
            drift_ms / 1000
        ),
        impact: "Users notice nothing yet.".to_owned(),
        ..clock_finding(status)
    })
}

fn member_finding(member: &MemberStatus, status: &ClusterStatus) -> Option<Finding> {
    let label = node_label(status, member.id);
    let id = member.id;
    let warn =
        |code, message: String, remedy: String| Some(Finding::new(code, message, remedy).on(member.id));
    match MemberHealth::for_member(member, status) {
        MemberHealth::Unresponsive | MemberHealth::Unknown if status.quorum && was_never_reached(member) => {
            warn(
                FindingCode::NodeNotReached,
                format!("{label} is a member, but the current leader has not reached it yet."),
                format!(
                    "Start it on its host. If it runs there, read its log, and check that the voters can reach it at {}: it may listen on \
                 loopback only (listen under [cluster] in node.toml), or a firewall may be in between. If that \
                 address is wrong: passquorum node move {id} HOST:PORT. If it does not start, passquorum status on its host \
                 says why. Only if it has never run because its join failed: run passquorum node remove {id}, and join with a new token.",
                    member.cluster_address
                ),
            )
        }
        // Only a majority can put another node in its place.
        MemberHealth::Unresponsive if !status.quorum || status.level < FeatureLevel::FLOOR => warn(
            FindingCode::NodeUnresponsive,
            format!("{label} does not answer."),
            "Start it, or check its network connection.".to_owned(),
        ),
        MemberHealth::Unresponsive => warn(
            FindingCode::NodeUnresponsive,
            format!("{label} does not answer."),
            format!(
                "Start it, or check its network connection. If {} is not its address, correct its node.toml, or run \
                 passquorum node move {id} HOST:PORT. If its host is lost for good: passquorum node replace {id}",
                member.cluster_address
            ),
        ),
        MemberHealth::Lagging(lag) => warn(
            FindingCode::NodeBehind,
            format!("{label} is {}.", describe_lag(lag)),
            NODE_BEHIND_REMEDY.to_owned(),
        ),
        // This happens just after a change of leader, for example.
        MemberHealth::Unknown if status.quorum => Some(
            Finding::new(
                FindingCode::NodeUnknown,
                format!("The state of {label} is not known yet."),
                "Look again in a few seconds.",
            )
            .on(member.id),
        ),
        MemberHealth::Leader
        | MemberHealth::LeaderWithoutQuorum
        | MemberHealth::InSync
        | MemberHealth::Unknown => None,
    }
}

/// A node's report is older than the leader's view, so its notes on catching up can outlast their cause.
fn is_outdated_note(finding: &Finding, status: &ClusterStatus) -> bool {
    use FindingCode::{KeysUnavailable, NoVoter, NodeBehind, NotMember, NotWelcomed};
    let peer =
        status.members.iter().find(|member| Some(member.id) == finding.node && member.id != status.node);
    let health = peer.map(|peer| MemberHealth::for_member(peer, status));
    finding.severity == Severity::Note
        && matches!(finding.code, KeysUnavailable | NoVoter | NodeBehind | NotMember | NotWelcomed)
        && matches!(health, Some(MemberHealth::InSync | MemberHealth::Leader))
}

/// Whether a node was admitted but has not shown up: it has no vote and, as far as the leader knows, no log entries.
fn was_never_reached(member: &MemberStatus) -> bool {
    member.role == MemberRole::Learner && member.applied.is_none() && member.is_responsive != Some(true)
}

/// A finding about how many voters may fail, if that needs attention.
fn fault_tolerance_finding(status: &ClusterStatus) -> Option<Finding> {
    let voters: Vec<_> = status.members.iter().filter(|member| member.role == MemberRole::Voter).collect();
    let unresponsive = voters.iter().filter(|voter| voter.is_responsive == Some(false)).count();
    let majority = voters.len() / 2 + 1;
    let count = voters.len();
    if !status.quorum || count == 0 {
        return None;
    }
    if unresponsive > 0 && count - unresponsive <= majority {
        let message = "If one more voter fails, the realm stops.";
        let remedy = "Start the voters that do not answer before you stop anything else.";
        return Some(Finding::new(FindingCode::NoSpareVoter, message, remedy));
    }
    let message = match count {
        1 => "The cluster depends on one node. If it fails, resets stop.".to_owned(),
        2 => "With two voters, one failure stops the realm.".to_owned(),
        even if even % 2 == 0 => {
            format!("With {even} voters, {} failures stop the realm, as with {} voters.", even / 2, even - 1)
        }
        _ => return None,
    };
    let is_pending_voter = |member: &&MemberStatus| {
        member.role == MemberRole::Learner && member.joined_as == Some(NodeRole::Voter)
    };
    let pending = status.members.iter().filter(is_pending_voter).count();
    let has_site_learner =
        status.members.iter().any(|member| member.joined_as == Some(NodeRole::SiteLearner));
    let remedy = match count + pending {
        1 if status.members.iter().any(|member| member.placement.standby) => {
            "Its standby takes over only at a clean shutdown. If the voter is lost, follow ops/runbooks/lose-site.md. Three voters also \
             survive a crash."
        }
        1 if has_site_learner => {
            "Let a site learner take over whenever you stop it: passquorum node set-standby ID. To move the vote now: \
             passquorum node switch --to ID. If it is lost, follow ops/runbooks/lose-site.md."
        }
        2 if pending == 0 => {
            "With two servers, or after an interrupted switch, keep one voter: passquorum node switch --to ID. Otherwise let \
             one more node join: passquorum token create --role voter"
        }
        1 => "Let two more nodes join: passquorum token create --role voter",
        even if even % 2 == 0 => "Let one more node join: passquorum token create --role voter",
        _ => "Enough nodes have joined: each gets its vote once it runs and is in sync.",
    };
    Some(Finding::new(FindingCode::VoterCount, message, remedy))
}

#[cfg(test)]
mod tests;

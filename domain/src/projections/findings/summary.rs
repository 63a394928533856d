//! The one list of findings and the one verdict that every display shows.

use super::verdict::{RealmVerdict, holds_keys, judge_effects, judge_tests};
use super::{Finding, FindingCode, Severity, effects, findings, node_label};
use crate::ports::{ClusterStatus, Consensus, MemberRole, MemberStatus};
use crate::types::feature_level::FeatureLevel;
use crate::types::finding::Effect;
use crate::types::finding::merge_findings;
use crate::types::finding_board::FindingBoard;
use crate::types::health_report::UserSuccess;

pub struct Assessment {
    /// The worst first. A red verdict has an error among them, and a partial one at least a warning.
    pub findings: Vec<Finding>,
    pub verdict: RealmVerdict,
}

/// The health of the whole realm as this node knows it. It needs no quorum.
#[must_use]
pub fn assess(consensus: &dyn Consensus) -> Assessment {
    let (mut status, board, state) = (consensus.status(), consensus.board(), consensus.local_state());
    // Steps wait out an election, and so does this.
    status.quorum |= consensus.is_keeping_up();
    let mut all = combine(status.clone(), &board);
    let mut ready = board.peers();
    ready.insert(status.node, board.own());
    let has_directory = ready.values().any(|report| report.reach.values().any(|works| *works));
    for member in &mut status.members {
        if ready.get(&member.id).is_some_and(|report| report.lacks_self_service) {
            member.site_url.clear();
        }
    }
    ready.retain(|node, report| report.ready && holds_keys(&status, *node));
    let used_urls = effects::excuse_used_urls(&mut all, &board);
    let config = state.config().map(AsRef::as_ref);
    if let Some(config) = config {
        effects::resolve(&mut all, config, &status, &ready);
    }
    for finding in &mut all {
        if finding.effect() == Effect::StopsAll
            && board.outranking_age(finding, &UserSuccess::Reset).is_some()
        {
            finding.set_effect(Effect::StopsSome);
        }
    }
    let verdict = judge_effects(&mut all, &status, &ready)
        .unwrap_or_else(|| judge_tests(config, &status, &ready, has_directory, &used_urls));
    let findings = all.into_iter().map(|finding| Finding { effect: None, ..finding }).collect();
    Assessment { findings: merge_findings(findings), verdict }
}

fn combine(mut status: ClusterStatus, board: &FindingBoard) -> Vec<Finding> {
    // A learner calls no other learner, so it relies on the leader.
    let leader_report = status.leader.and_then(|leader| board.peers().remove(&leader)).unwrap_or_default();
    for member in &mut status.members {
        if member.id != status.node && leader_report.unanswered.contains(&member.id) {
            member.is_responsive.get_or_insert(false);
        }
    }
    let mut local = findings(&status);
    let mut listed = board.list();
    listed.retain(|finding| !super::is_outdated_note(finding, &status));
    // The reports from before a raise last some seconds.
    listed.retain(|finding| {
        let awaited =
            if finding.severity == Severity::Bad { FeatureLevel::FLOOR } else { FeatureLevel::CURRENT };
        finding.code != FindingCode::UpgradeUnfinished || status.level < awaited
    });
    let own_severity = |code: FindingCode| {
        let finding = listed.iter().find(|finding| finding.code == code && finding.node == Some(status.node));
        finding.map(|finding| finding.severity)
    };
    let is_isolated = !status.quorum && own_severity(FindingCode::NoVoter).is_some();
    let cause = if is_isolated { FindingCode::NoVoter } else { FindingCode::LeaderUnreachable };
    let has_lasted = own_severity(cause) == Some(Severity::Bad);
    if is_isolated || local.iter().any(|finding| finding.code == FindingCode::NoQuorum) {
        listed.retain(|finding| finding.code != FindingCode::LeaderUnreachable);
    }
    if is_isolated {
        // A DMZ node without voters knows nothing about them.
        local.retain(|finding| finding.code == FindingCode::ClockSkew);
    }
    if !has_lasted && (is_isolated || local.iter().any(|finding| finding.code == cause)) {
        // It is too early to blame the network.
        local.retain(|finding| finding.code != cause);
        let message =
            format!("{} is waiting for a leader with a majority.", node_label(&status, status.node));
        let remedy = "This is usual after a start and during an election. Look again in ten seconds.";
        local.push(Finding::new(FindingCode::NoQuorum, message, remedy).on(status.node));
    }
    if board.is_reported(FindingCode::DiskFailed, status.node)
        && board.peers().values().any(|peer| peer.ready)
    {
        // A node that cannot store a vote does not learn of the new leader.
        local.retain(|finding| finding.code != FindingCode::NoQuorum);
    }
    let without_disks = disk_quorum_finding(&status, &listed);
    local.extend(listed);
    if let Some(finding) = without_disks {
        local.retain(|finding| {
            !matches!(finding.code, FindingCode::NoQuorum | FindingCode::LeaderUnreachable)
        });
        local.push(finding);
    }
    let all = merge_findings(local);
    all.iter().map(|finding| with_remedy_of_cause(finding, &all)).collect()
}

/// Names the cause if a majority answers, and only its disks keep it from being a quorum.
fn disk_quorum_finding(status: &ClusterStatus, findings: &[Finding]) -> Option<Finding> {
    let disk_failure = |voter: &MemberStatus| {
        findings.iter().find(|finding| finding.node == Some(voter.id) && finding.stops_writes())
    };
    let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter);
    let half = voters.clone().count() / 2;
    let responsive = voters.filter(|voter| voter.is_responsive != Some(false));
    let writable = responsive.clone().filter(|voter| disk_failure(voter).is_none()).count();
    let is_due_to_disks = !status.quorum && responsive.clone().count() > half && writable <= half;
    let cause = responsive.clone().find_map(disk_failure).filter(|_| is_due_to_disks)?;
    let message =
        format!("Too few voters can write, so changes and password resets are not possible. {}", cause.what);
    Some(Finding::new(FindingCode::NoQuorum, message, &cause.remedy))
}

fn with_remedy_of_cause(symptom: &Finding, all: &[Finding]) -> Finding {
    let explains = |cause: &Finding| match symptom.code {
        // A learner that is ahead of the voters refuses their leader.
        _ if cause.code == FindingCode::RolledBack => matches!(
            symptom.code,
            FindingCode::LeaderUnreachable | FindingCode::NodeBehind | FindingCode::NodeUnknown
        ),
        FindingCode::NodeUnresponsive | FindingCode::NodeNotReached => cause.code.explains_silence(),
        FindingCode::LeaderUnreachable => cause.stops_writes(),
        FindingCode::NodeBehind => cause.stops_writes() || cause.code == FindingCode::InboundBlocked,
        FindingCode::NoVoter | FindingCode::NotWelcomed => cause.code == FindingCode::NodeCertificateExpired,
        _ => false,
    };
    let cause = all.iter().find(|cause| cause.node == symptom.node && explains(cause));
    Finding { remedy: cause.unwrap_or(symptom).remedy.clone(), ..symptom.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::projections::findings::tests::status;
    use crate::projections::findings::verdict::ReadyNodes;
    use crate::types::health_report::HealthReport;
    use crate::types::ids::NodeId;

    fn summary(findings: &[Finding], ready: &ReadyNodes) -> Option<&'static str> {
        judge_effects(&mut findings.to_vec(), &status(3), ready).map(|verdict| verdict.state.summary())
    }

    fn finding(code: FindingCode) -> Finding {
        Finding::new(code, "what", code.as_str())
    }

    fn combine_with(status: ClusterStatus, findings: Vec<Finding>) -> Vec<Finding> {
        let board = FindingBoard::default();
        board.set("test", findings);
        combine(status, &board)
    }

    #[test]
    fn the_verdict_follows_how_many_nodes_fail() {
        let verdict_with = |count: u64| {
            let all: Vec<_> =
                (1..=count).map(|id| finding(FindingCode::KeysUnavailable).on(NodeId(id))).collect();
            summary(&all, &ReadyNodes::new())
        };
        assert_eq!(
            [0, 2, 3].map(verdict_with),
            [None, Some("Some users cannot reset"), Some("Users cannot reset")]
        );
    }

    #[test]
    fn a_rollback_that_no_node_witnessed_stops_all_users() {
        assert_eq!(
            summary(&[finding(FindingCode::RolledBack)], &ReadyNodes::new()),
            Some("Users cannot reset")
        );
    }

    #[test]
    fn disks_are_named_if_they_keep_a_majority_from_being_a_quorum() {
        let low = |id: u64| finding(FindingCode::DiskLow).with_severity(Severity::Bad).on(NodeId(id));
        let full = |id: u64| low(id).with_effect(Effect::StopsWrites);
        let hung = |id: u64| finding(FindingCode::DiskFailed).on(NodeId(id));
        let remedy = |silent: &[usize], findings: Vec<Finding>| {
            let mut status = ClusterStatus { quorum: false, ..status(3) };
            silent.iter().for_each(|index| status.members[*index].is_responsive = Some(false));
            let all = combine_with(status, findings);
            assert_eq!(summary(&all, &ReadyNodes::new()), Some("Users cannot reset"));
            all.into_iter().find(|finding| finding.code == FindingCode::NoQuorum).unwrap().remedy
        };
        assert_eq!(remedy(&[], vec![hung(2), full(3)]), "disk-failed");
        assert_eq!(remedy(&[2], vec![full(2)]), "disk-low");
        assert!(remedy(&[], vec![full(1), low(2), low(3)]).contains("may still run"));
        assert!(remedy(&[1, 2], vec![full(1)]).contains("may still run"));
    }

    #[test]
    fn a_working_balancer_makes_up_for_one_node() {
        let verdicts = [true, false].map(|has_balancer| {
            let ready =
                ReadyNodes::from([(NodeId(1), HealthReport { has_balancer, ..HealthReport::default() })]);
            summary(&[finding(FindingCode::LeaderUnreachable).on(NodeId(3))], &ready)
        });
        assert_eq!(verdicts, [None, Some("Some users cannot reset")]);
    }

    #[test]
    fn a_realm_without_a_policy_promises_no_reset() {
        assert_eq!(
            summary(&[finding(FindingCode::SetupUnfinished)], &ReadyNodes::new()),
            Some("Users cannot reset")
        );
    }

    #[test]
    fn the_network_is_blamed_only_once_the_lack_of_a_leader_has_lasted() {
        let codes = |confirmed: Vec<Finding>| -> Vec<FindingCode> {
            let status = ClusterStatus { node: NodeId(2), quorum: false, ..status(3) };
            combine_with(status, confirmed).iter().map(|finding| finding.code).collect()
        };
        assert_eq!(codes(Vec::new()), [FindingCode::NoQuorum]);
        let confirmed = finding(FindingCode::LeaderUnreachable).on(NodeId(2));
        assert_eq!(codes(vec![confirmed]), [FindingCode::LeaderUnreachable]);
    }

    #[test]
    fn a_silent_node_gets_the_remedy_of_its_cause() {
        let mut status = status(5);
        status.members[3].is_responsive = Some(false);
        status.members[4].is_responsive = Some(false);
        let all = combine_with(status, vec![finding(FindingCode::OldDisk).on(NodeId(5))]);
        assert!(all[0].remedy.starts_with("Start it"), "{all:?}");
        assert_eq!((all[1].code, all[1].remedy.as_str()), (FindingCode::NodeUnresponsive, "old-disk"));
    }

    #[test]
    fn a_dmz_node_with_an_expired_certificate_blames_nothing_else() {
        let mut status = ClusterStatus { node: NodeId(4), quorum: false, ..status(3) };
        status.members.iter_mut().for_each(|member| member.is_responsive = Some(false));
        let own = [FindingCode::NoVoter, FindingCode::NodeCertificateExpired]
            .map(|code| finding(code).on(NodeId(4)));
        let remedies: Vec<_> =
            combine_with(status, own.into()).into_iter().map(|finding| finding.remedy).collect();
        assert_eq!(remedies, ["node-certificate-expired"; 2]);
    }
}

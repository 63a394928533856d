//! Tests of the findings that follow from the status of a cluster.

use super::*;
use crate::ports::LogPositions;

fn member(id: u64) -> MemberStatus {
    MemberStatus {
        id: NodeId(id),
        placement: Default::default(),
        name: format!("n{id}"),
        role: MemberRole::Voter,
        joined_as: Some(NodeRole::Voter),
        cluster_address: format!("n{id}.corp.example:7400"),
        leader: id == 1,
        site_url: String::new(),
        applied: Some(9),
        lag: Some(0),
        is_responsive: Some(true),
        is_stalled: false,
        engine: None,
    }
}

pub(super) fn status(voters: u64) -> ClusterStatus {
    ClusterStatus {
        node: NodeId(1),
        leader: Some(NodeId(1)),
        term: 1,
        revision: 0,
        quorum: true,
        checked: None,
        clock_ahead_ms: None,
        clock_fit: true,
        takes_part: true,
        state_bytes: 0,
        level: FeatureLevel::CURRENT,
        log: LogPositions::default(),
        members: (1..=voters).map(member).collect(),
    }
}

fn found(status: &ClusterStatus) -> Vec<(Severity, String)> {
    findings(status).into_iter().map(|finding| (finding.severity, finding.what)).collect()
}

#[test]
fn a_sound_realm_of_three_has_nothing_to_tell() {
    assert_eq!(found(&status(3)), []);
    assert_eq!(found(&status(2)).len(), 1, "no better than one");
    assert_eq!(
        found(&status(1)),
        [(Severity::Note, "The cluster depends on one node. If it fails, resets stop.".to_owned())]
    );
}

#[test]
fn a_voter_that_is_silent_is_named_and_so_is_what_the_realm_cannot_lose_any_more() {
    let mut status = status(3);
    status.members[2].is_responsive = Some(false);
    let found = found(&status);
    assert_eq!(found[0], (Severity::Warning, "n3 (node 3) does not answer.".to_owned()));
    assert_eq!(found[1].1, "If one more voter fails, the realm stops.");
    let mut five = self::status(5);
    five.members[4].is_responsive = Some(false);
    assert_eq!(self::found(&five).len(), 1, "five can lose another");
}

#[test]
fn a_node_that_has_joined_and_never_came_is_to_be_started_and_no_other_one_to_join() {
    for others in [1, 2, 3] {
        for answers in [None, Some(false)] {
            let mut status = status(others + 1);
            let new = status.members.last_mut().unwrap();
            (new.role, new.applied, new.lag, new.is_responsive) = (MemberRole::Learner, None, None, answers);
            let found = findings(&status);
            let text: String =
                found.iter().map(|finding| format!("{} {}\n", finding.what, finding.remedy)).collect();
            assert!(text.contains(&format!("n{} (node {0}) is a member", others + 1)), "{text}");
            assert!(text.contains(&format!("n{}.corp.example:7400", others + 1)), "{text}");
            assert_eq!(text.contains("token create"), others % 2 == 1 && others < 3, "{text}");
            assert!(!text.contains("replace"), "{text}");
        }
    }
}

#[test]
fn without_a_majority_nothing_is_advised_that_needs_one() {
    let mut status = status(3);
    status.quorum = false;
    (status.members[1].is_responsive, status.members[2].is_responsive) = (Some(false), Some(false));
    let found = findings(&status);
    assert!(
        found[0].remedy.contains("passquorum realm recover") && found[0].remedy.contains("lose-quorum.md")
    );
    assert_eq!(found.len(), 3, "{found:?}");
    assert!(found.iter().all(|finding| !finding.remedy.contains("passquorum node replace")), "{found:?}");
}

#[test]
fn an_upgrade_is_unfinished_once_all_nodes_support_a_higher_level() {
    use crate::ports::{LevelSupport, NodeSupport};
    let finding = |level, peer_level| {
        let supports = LevelSupport::Known { level: peer_level, version: "1".to_owned() };
        let peer =
            NodeSupport { node: NodeId(2), name: "n2".to_owned(), role: NodeRole::DmzLearner, supports };
        upgrade_finding(&UpgradeStatus { level, supported: FeatureLevel::CURRENT, nodes: vec![peer] })
    };
    assert_eq!(finding(FeatureLevel::FLOOR, FeatureLevel::FLOOR), None);
    assert_eq!(finding(FeatureLevel::FLOOR, FeatureLevel::CURRENT).unwrap().severity, Severity::Note);
    assert_eq!(finding(FeatureLevel::CURRENT, FeatureLevel::CURRENT.next()), None);
}

#[test]
fn a_follower_blames_the_majority_only_if_it_is_silent() {
    let mut status = ClusterStatus { node: NodeId(2), quorum: false, ..status(3) };
    status.members[0].is_responsive = Some(false);
    let finding = findings(&status).remove(0);
    assert_eq!((finding.code, finding.node), (FindingCode::LeaderUnreachable, Some(NodeId(2))));
    assert!(finding.remedy.contains("n1.corp.example:7400"), "{finding:?}");
    status.members[2].is_responsive = Some(false);
    assert_eq!(findings(&status)[0].code, FindingCode::NoQuorum);
}

#[test]
fn two_servers_are_advised_to_switch() {
    let mut status = status(2);
    assert!(findings(&status)[0].remedy.contains("interrupted switch"));
    status.members[1].role = MemberRole::Learner;
    for (role, advice) in [(NodeRole::SiteLearner, "node switch"), (NodeRole::DmzLearner, "two more nodes")] {
        status.members[1].joined_as = Some(role);
        assert!(findings(&status)[0].remedy.contains(advice), "{role}");
    }
}

#[test]
fn a_learner_without_its_voter_gets_the_advice_for_its_role() {
    let mut status = ClusterStatus { node: NodeId(2), quorum: false, ..status(2) };
    status.members[0].is_responsive = Some(false);
    status.members[1].role = MemberRole::Learner;
    for (role, advice) in [(NodeRole::SiteLearner, "lose-site.md"), (NodeRole::DmzLearner, "rejoin")] {
        status.members[1].joined_as = Some(role);
        let finding = findings(&status).remove(0);
        assert!(finding.what.starts_with("This node") && finding.remedy.contains(advice), "{finding:?}");
        assert_eq!(finding.remedy.contains("passquorum realm recover"), role.holds_keys());
    }
}

#[test]
fn a_drifting_clock_is_a_warning() {
    assert_eq!(found(&ClusterStatus { clock_ahead_ms: Some(5000), ..status(3) }), []);
    assert_eq!(found(&ClusterStatus { clock_ahead_ms: Some(-6000), ..status(3) })[0].0, Severity::Warning);
}

#[test]
fn a_peers_note_from_its_start_ends_once_it_is_in_sync() {
    let lasting = Finding::new(FindingCode::NotWelcomed, "", "").on(NodeId(2));
    let note = lasting.clone().with_severity(Severity::Note);
    let mut status = status(3);
    assert!(is_outdated_note(&note, &status) && !is_outdated_note(&lasting, &status));
    status.members[1].lag = None;
    assert!(!is_outdated_note(&note, &status));
}

#[test]
fn a_slow_clock_is_called_behind() {
    let finding = clock_finding(&ClusterStatus { clock_ahead_ms: Some(-45_000), ..status(3) });
    assert!(finding.what.contains("is 45 s behind"), "{finding:?}");
}

#[test]
fn findings_are_sorted_by_severity() {
    let mut status = status(3);
    (status.quorum, status.clock_fit, status.members[1].lag) = (false, false, Some(LAG_THRESHOLD));
    let found = found(&status);
    let bad: Vec<_> = found.iter().map(|(severity, _)| *severity).collect();
    assert_eq!(bad, [Severity::Bad, Severity::Bad, Severity::Warning]);
    assert!(found[0].1.contains("no majority"), "{found:?}");
    status.leader = None;
    assert!(self::found(&status)[0].1.contains("No leader"));
}

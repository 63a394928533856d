//! The diagram of the cluster.

use passquorum_domain::ports::{ClusterStatus, LogPositions, MemberRole, MemberStatus};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::admin::cluster::diagram::{BOX_GAP, BOX_HEIGHT, BOX_WIDTH, ClusterDiagram};

fn status(members: u64, leader: Option<u64>) -> ClusterStatus {
    let member = |id| MemberStatus {
        id: NodeId(id),
        placement: Default::default(),
        name: format!("node-{id} with a long name"),
        role: MemberRole::Voter,
        joined_as: None,
        cluster_address: String::new(),
        leader: leader == Some(id),
        site_url: String::new(),
        applied: Some(1),
        lag: Some(0),
        is_responsive: Some(id != 2),
        is_stalled: false,
        engine: None,
    };
    ClusterStatus {
        node: NodeId(1),
        leader: leader.map(NodeId),
        term: 1,
        revision: 0,
        quorum: leader.is_some(),
        checked: None,
        clock_ahead_ms: None,
        clock_fit: true,
        takes_part: true,
        state_bytes: 0,
        level: FeatureLevel::CURRENT,
        log: LogPositions::default(),
        members: (1..=members).map(member).collect(),
    }
}

#[test]
fn members_have_distinct_positions_inside_the_diagram() {
    for members in 0..=11 {
        for leader in [None, Some(1), Some(members)] {
            let picture = ClusterDiagram::layout(&status(members, leader), |_| "Voter");
            assert_eq!(picture.boxes.len() as u64, members);
            let leads = leader.is_some_and(|leader| (1..=members).contains(&leader));
            assert_eq!(picture.lines.len() as u64, if leads { members - 1 } else { 0 });
            let mut positions: Vec<_> = picture.boxes.iter().map(|one| (one.x, one.y)).collect();
            assert!(
                positions.iter().all(
                    |(x, y)| x + BOX_WIDTH <= picture.width && y + BOX_HEIGHT <= picture.height + BOX_GAP
                )
            );
            positions.sort_unstable();
            positions.dedup();
            assert_eq!(positions.len() as u64, members, "none lies on another");
        }
    }
}

#[test]
fn unreachable_member_is_marked_and_described() {
    let picture = ClusterDiagram::layout(&status(3, Some(1)), |_| "Voter");
    assert!(picture.alt_text.contains("node-2 with a long name does not answer"), "{}", picture.alt_text);
    let looks: Vec<_> = picture.boxes.iter().map(|one| (one.css_class, one.symbol)).collect();
    assert_eq!(looks, [("leads", "★"), ("bad", "×"), ("good", "✓")]);
    assert_eq!(picture.boxes[1].name, "node-2 with a lon…");
}

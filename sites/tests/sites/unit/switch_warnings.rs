//! The warnings and the refusal of a switch to another voter.

use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::nodes::{switch_refusal, switch_warnings};

#[test]
fn only_the_directory_findings_of_the_target_cause_a_warning() {
    let findings = [FindingCode::DirectoryUnreachable, FindingCode::NodeBehind]
        .map(|code| Finding::new(code, "", "").on(NodeId(2)));
    assert_eq!([1, 2].map(|target| switch_warnings(&findings, NodeId(target)).len()), [0, 1]);
}

#[test]
fn a_switch_is_refused_only_if_the_present_voter_reaches_the_directory() {
    let is_refused = |failing: &[u64]| {
        let finding = |node: &u64| Finding::new(FindingCode::DirectoryUnreachable, "", "").on(NodeId(*node));
        switch_refusal(&failing.iter().map(finding).collect::<Vec<_>>(), Some(NodeId(1)), NodeId(2)).is_some()
    };
    assert_eq!([&[][..], &[1], &[2], &[1, 2]].map(is_refused), [false, false, true, false]);
}

//! The warnings about a switch to another voter.

use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::nodes::switch_warnings;

#[test]
fn only_the_directory_findings_of_the_target_cause_a_warning() {
    let findings = [FindingCode::DirectoryUnreachable, FindingCode::NodeBehind]
        .map(|code| Finding::new(code, "", "").on(NodeId(2)));
    assert_eq!([1, 2].map(|target| switch_warnings(&findings, NodeId(target)).len()), [0, 1]);
}

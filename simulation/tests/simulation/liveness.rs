//! The small size of the test of liveness. The suite `seeds` has all patterns.

use crate::program::simulate;
use passquorum_simulation::link_pattern::LinkPattern;

/// The numbers of rooted graphs with three and five vertices (OEIS A000666).
#[test]
fn there_is_one_pattern_for_each_graph_with_a_leader() {
    let count = |voters| LinkPattern::all().iter().filter(|pattern| pattern.voters == voters).count();
    assert_eq!([3, 5].map(count), [6, 90]);
}

/// The leader reaches one voter of the only majority. This seed stalls with `--plant follow-leader-without-quorum`.
#[test]
fn a_majority_replaces_a_leader_that_only_one_of_its_voters_hears() {
    let output = simulate(&["--operation", "liveness", "--seed", "62"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

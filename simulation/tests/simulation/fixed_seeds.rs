//! Runs the program `simulate` with one seed, and checks how seeds are planned and saved.

use crate::program::reproducible_trace;
use passquorum_simulation::runner::SeedCase;
use passquorum_simulation::saved_seeds;
use passquorum_simulation::scenario::Scenario;
use std::collections::BTreeSet;

#[test]
fn the_same_seed_gives_the_same_trace_in_two_processes() {
    reproducible_trace(3);
}

#[test]
fn each_fault_comes_alone_in_some_seed_and_the_workloads_in_every_combination() {
    let plans: Vec<_> = (0..500).map(Scenario::of).collect();
    for kind in Scenario::unmixed(0).faults {
        assert!(plans.iter().any(|plan| plan.faults.iter().all(|on| *on == kind)), "{kind:?}");
    }
    assert!(plans.iter().all(|plan| !plan.faults.is_empty()));
    let workloads = |plan: &Scenario| {
        (plan.level, [plan.clients_beside_users, plan.clerks > 0, plan.mirror, plan.safeguards])
    };
    assert_eq!(plans.iter().map(workloads).collect::<BTreeSet<_>>().len(), 32);
}

#[test]
fn a_saved_seed_has_a_reason_and_no_planted_bug() {
    let case = |seed, arguments: &[&str]| SeedCase {
        seed,
        arguments: arguments.iter().map(|a| (*a).to_owned()).collect(),
    };
    let text = "# first\n\n7 # a bug\n8 --domain 300 # another\n";
    assert_eq!(saved_seeds::read(text), Ok(vec![case(7, &[]), case(8, &["--domain", "300"])]));
    for wrong in
        ["7", "7 #", "seven # a bug", "7 --plant lose-log-tail # a bug", "7 --plant=lose-log-tail # a bug"]
    {
        assert_eq!(
            saved_seeds::read(&format!("1 # a bug\n{wrong}\n")).map_err(|error| error.line),
            Err(2),
            "{wrong}"
        );
    }
}

//! Tests the simulation's parts, and that a few seeds are clean and give the same run twice.

#[cfg(test)]
mod checker;
#[cfg(test)]
mod directory;
#[cfg(test)]
mod fixed_seeds;
#[cfg(test)]
mod form;
#[cfg(test)]
mod liveness;
#[cfg(test)]
mod mails_delivered;
#[cfg(test)]
mod membership;
#[cfg(test)]
#[path = "../shared/program.rs"]
mod program;
#[cfg(test)]
mod rogue;

use passquorum_simulation::domain_run::simulator;

#[test]
fn ten_seeds_of_the_domain_alone_are_clean() {
    for seed in 0..10 {
        let report = simulator::run(seed, 300);
        assert!(report.is_ok(), "seed {seed}: {report:?}");
    }
}

#[test]
fn the_same_seed_gives_the_same_run_of_the_domain() {
    assert_eq!(simulator::run(7, 300).unwrap(), simulator::run(7, 300).unwrap());
}

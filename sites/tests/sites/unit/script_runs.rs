//! The record of recent script runs.

use passquorum_domain::ports::{ScriptLog, ScriptPhase};
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites_engine::app::script_runs::{ScriptLocation, ScriptOutcome, ScriptRun, ScriptRuns};
use uuid::Uuid;

const MAX_RUNS: usize = 200;

fn run(at: u64, outcome: ScriptOutcome) -> ScriptRun {
    let location = ScriptLocation {
        request: Uuid::nil(),
        policy: PolicyId(Uuid::nil()),
        workflow: None,
        activity: "Badge".to_owned(),
        phase: ScriptPhase::PreLoad,
        is_private: false,
    };
    ScriptRun { location, at: Timestamp(at), took: Span(7), outcome, printed: ScriptLog::default() }
}

#[test]
fn a_failure_outlasts_what_goes_well_and_is_not_kept_for_ever() {
    let runs = ScriptRuns::default();
    let failed = || ScriptOutcome::Failed("busy".to_owned());
    runs.record(run(0, failed()));
    for at in 1..1000 {
        runs.record(run(at, ScriptOutcome::WentOn));
    }
    let times = |runs: &ScriptRuns| runs.latest(|_| true).iter().map(|run| run.at.0).collect::<Vec<_>>();
    let kept = times(&runs);
    assert_eq!((kept.len(), kept[0], kept[MAX_RUNS - 2], kept[MAX_RUNS - 1]), (MAX_RUNS, 999, 801, 0));
    for at in 1000..2000 {
        runs.record(run(at, failed()));
    }
    assert_eq!(runs.latest(ScriptRun::has_failed).len(), MAX_RUNS / 2, "the others are kept too");
    assert_eq!((times(&runs)[0], runs.take_all().len(), times(&runs).len()), (1999, MAX_RUNS, 0));
}

#[test]
fn run_is_serialised_as_one_object() {
    let id = Uuid::nil();
    let to_json = |outcome| serde_json::to_value(run(5, outcome)).unwrap();
    let mut expected = serde_json::json!({
        "request": id, "policy": id, "activity": "Badge", "phase": "pre_load", "at": 5, "took": 7,
        "outcome": "went-on", "printed": [],
    });
    assert_eq!(to_json(ScriptOutcome::WentOn), expected);
    expected["outcome"] = "failed".into();
    expected["why"] = "line 3".into();
    assert_eq!(to_json(ScriptOutcome::Failed("line 3".to_owned())), expected);
}

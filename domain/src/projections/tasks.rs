//! The findings about daily tasks that keep waiting.

use crate::state::RealmState;
use crate::state::daily_task::{DailyTask, TaskRun};
use crate::types::error_code::ErrorCode;
use crate::types::finding::{Finding, FindingCode};
use crate::types::time::{Span, Timestamp};

const MAX_WAIT: Span = Span::minutes(15);

#[must_use]
pub fn findings(state: &RealmState, now: Timestamp) -> Vec<Finding> {
    let tasks = state.config().map(|config| DailyTask::for_config(config)).unwrap_or_default();
    tasks.into_iter().filter_map(|task| finding(task.name(), state.task(task)?.active_run()?, now)).collect()
}

fn finding(name: &str, run: &TaskRun, now: Timestamp) -> Option<Finding> {
    let code = run
        .last_error
        .as_ref()
        .filter(|code| *code != ErrorCode::TestCopy.as_str() && now.since(run.started_at) > MAX_WAIT)?;
    let remedy = "Run passquorum realm task show, and read the leader's log. The task goes on by itself once the cause is gone.";
    Some(
        Finding::new(
            FindingCode::TaskWaiting,
            format!("The daily task {name} keeps failing with {code}."),
            remedy,
        )
        .about(name),
    )
}

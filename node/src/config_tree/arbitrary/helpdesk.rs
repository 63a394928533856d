//! What policies say of their helpdesks.

use super::{custom_activity, text, translations, uuid};
use passquorum_domain::policy::helpdesk::{
    CallerCheck, CallerQuestions, CallerVerification, HelpdeskPolicy, HelpdeskTask, HelpdeskWorkflow,
    MustChangeMode, TaskOrder,
};
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::time::Span;
use proptest::collection::{btree_set, vec};
use proptest::prelude::*;

fn workflow() -> impl Strategy<Value = HelpdeskWorkflow> {
    let tasks =
        prop::sample::subsequence(Vec::from_iter(HelpdeskTask::workflow_tasks()), 1..=7).prop_shuffle();
    let tasks = tasks.prop_filter_map("in no order", |tasks| TaskOrder::try_from(tasks).ok());
    let first = proptest::option::of(custom_activity());
    (uuid(), text(), translations(), "\\PC{0,30}", translations(), any::<bool>(), (tasks, first)).prop_map(
        |(id, name, names, description, descriptions, enabled, (tasks, first))| HelpdeskWorkflow {
            id: WorkflowId(id),
            name,
            names,
            description,
            descriptions,
            enabled,
            tasks,
            first: first.map(Box::new),
        },
    )
}

pub(super) fn helpdesk() -> impl Strategy<Value = HelpdeskPolicy> {
    let must_change = prop_oneof![Just(MustChangeMode::Always), Just(MustChangeMode::OperatorChooses)];
    let verification = proptest::option::of((60_000_u64..=3_600_000).prop_map(Span));
    let from = prop::sample::select(vec![
        CallerQuestions::Mandatory,
        CallerQuestions::Helpdesk,
        CallerQuestions::Both,
    ]);
    let how = prop_oneof![
        Just(CallerCheck::OperatorTypes),
        Just(CallerCheck::OperatorSees),
        (1_u32..=8).prop_map(CallerCheck::Characters),
    ];
    let verification = (verification, from, how).prop_map(|(valid_for, from, check)| {
        valid_for.map(|valid_for| CallerVerification { questions: 1, valid_for, from, check })
    });
    let tasks = btree_set(prop::sample::select(HelpdeskTask::ALL.to_vec()), 0..8);
    (tasks, vec(workflow(), 0..3), must_change, verification).prop_map(
        |(tasks, workflows, must_change, verification)| HelpdeskPolicy {
            groups: Vec::new(),
            denied: Vec::new(),
            tasks,
            workflows,
            must_change,
            verification,
            ..HelpdeskPolicy::default()
        },
    )
}

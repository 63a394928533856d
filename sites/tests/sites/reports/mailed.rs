//! Reports by mail.

use super::{configure, reset_at};
use crate::daily_tasks::leader;
use crate::fakes::World;
use crate::notify::{letters, mails, with_mail};
use crate::staff::{administrator, fields_of, send, set};
use passquorum_domain::config::ReportKind;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::ports::Clock;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskPlan, TaskStep};
use passquorum_domain::types::document::JsonDocument;
use passquorum_domain::types::time::Span;

const SETTINGS: &str = "/admin/reports/settings";

#[tokio::test]
async fn the_chosen_reports_are_mailed_at_their_time_with_their_first_rows() {
    let world = World::raised();
    with_mail(&world, NoticeRecipients::default());
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(SETTINGS).await);
    set(&mut fields, "general.reports.mailed.must-register", "on");
    set(&mut fields, "general.reports.mailed.user-actions", "on");
    assert!(send(&mut root, SETTINGS, &fields).await.html.contains("name at least one recipient"));
    set(&mut fields, "general.reports.recipients", "ciso@corp.example");
    send(&mut root, SETTINGS, &fields).await;
    let note = "\"<b>\\".repeat(60);
    *world.history.older.lock().unwrap() = vec![reset_at(&world, world.clock.now(), &note); 60];
    let (tasks, _leads) = leader(&world, 1);
    tasks.look().await;
    assert!(mails(&world).is_empty());
    world.clock.forward(Span::days(1));
    tasks.look().await;
    let subjects: Vec<_> =
        mails(&world).into_iter().map(|(to, _, subject)| format!("{to} {subject}")).collect();
    assert_eq!(
        subjects,
        [
            "ciso@corp.example Example Works: User action history, 2026-09-15 to 2026-09-21",
            "ciso@corp.example Example Works: Users who must register or update",
        ]
    );
    let letters = letters(&world);
    let long = letters.iter().find(|mail| mail.subject.contains("history")).unwrap();
    assert!(long.text.contains("These are the first ") && !long.html.contains("<b>"), "{}", long.html);
    assert!(
        long.text
            .contains("https://node-1.example.com/admin/reports/show?report=user-actions&from=2026-09-15")
    );
    assert!(letters.iter().any(|mail| mail.text.contains("EXAMPLE\\bob | Everyone | Must register")));
}

#[tokio::test]
async fn a_leader_that_continues_a_run_mails_only_what_is_missing() {
    let world = World::raised();
    with_mail(&world, NoticeRecipients::default());
    let wanted = |general: &mut passquorum_domain::config::GeneralSettings| {
        general.reports.recipients =
            vec!["a@corp.example".parse().unwrap(), "b@corp.example".parse().unwrap()];
        general.reports.mailed = [ReportKind::Policies].into();
    };
    configure(&world, wanted);
    let task = DailyTask::Reports;
    let state = world.consensus.state();
    let plan = TaskPlan::next(task, None, world.clock.now(), state.config().unwrap()).unwrap();
    world.consensus.apply(Action::DailyTask { task, step: TaskStep::Begin(JsonDocument(plan)) }).unwrap();
    let begun = world.consensus.state();
    leader(&world, 1).0.look().await;
    // The first leader died after its first mail.
    let first = world.consensus.state().outbox().next().unwrap().clone();
    *world.consensus.state.lock().unwrap() = begun;
    let content = first.content().unwrap().clone();
    world
        .consensus
        .apply(Action::QueueMail { id: first.id, subject: None, content, not_after: first.not_after })
        .unwrap();
    leader(&world, 2).0.look().await;
    let recipients: Vec<_> = mails(&world).into_iter().map(|(to, ..)| to).collect();
    assert_eq!(recipients, ["a@corp.example", "b@corp.example"]);
    assert!(world.consensus.state().task(task).unwrap().under_way().is_none());
}

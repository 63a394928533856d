//! Reports by email.

use super::{configure, reset_at};
use crate::daily_tasks::leader;
use crate::fakes::World;
use crate::notify::{enable_email, letters, queued_emails};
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
async fn selected_reports_are_emailed_on_schedule() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(SETTINGS).await);
    set(&mut fields, "general.reports.mailed.must-register", "on");
    set(&mut fields, "general.reports.mailed.user-actions", "on");
    assert!(send(&mut root, SETTINGS, &fields).await.html.contains("name at least one recipient"));
    set(&mut fields, "general.reports.recipients", "ciso@corp.example");
    send(&mut root, SETTINGS, &fields).await;
    assert!(letters(&world).iter().all(|alert| alert.html.contains("example.com/admin/audit\" style")));
    assert_eq!(crate::daily_tasks::send_all(&world), 1, "the alert about the new recipient");
    let note = "\"<b>\\".repeat(60);
    *world.history.older.lock().unwrap() = vec![reset_at(&world, world.clock.now(), &note); 60];
    let (tasks, _leads) = leader(&world, 1);
    tasks.tick().await;
    assert!(queued_emails(&world).is_empty());
    world.clock.forward(Span::days(1));
    tasks.tick().await;
    let subjects: Vec<_> =
        queued_emails(&world).into_iter().map(|(to, _, subject)| format!("{to} {subject}")).collect();
    assert_eq!(
        subjects,
        [
            "ciso@corp.example Example Works: User action history, 15 Sep 2026 to 21 Sep 2026",
            "ciso@corp.example Example Works: Users who must register or update",
        ]
    );
    let letters = letters(&world);
    let long = letters.iter().find(|email| email.subject.contains("history")).unwrap();
    assert!(long.text.contains("These are the first ") && !long.html.contains("<b>"), "{}", long.html);
    assert!(
        long.text
            .contains("https://node-1.example.com/admin/reports/show?report=user-actions&from=2026-09-15")
    );
    assert!(letters.iter().any(|email| email.text.contains("EXAMPLE\\bob | Everyone | Must register")));
}

#[tokio::test]
async fn resumed_run_emails_only_the_remaining_reports() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    let enable_reports = |general: &mut passquorum_domain::config::GeneralSettings| {
        general.reports.recipients =
            vec!["a@corp.example".parse().unwrap(), "b@corp.example".parse().unwrap()];
        general.reports.mailed = [ReportKind::Policies].into();
    };
    configure(&world, enable_reports);
    let task = DailyTask::Reports;
    let state = world.consensus.state();
    let plan = TaskPlan::next(task, None, world.clock.now(), state.config().unwrap()).unwrap();
    world.consensus.apply(Action::DailyTask { task, step: TaskStep::Begin(JsonDocument(plan)) }).unwrap();
    let initial_state = world.consensus.state();
    leader(&world, 1).0.tick().await;
    // The first leader died after its first email.
    let first = world.consensus.state().outbox().next().unwrap().clone();
    world.consensus.set_state(initial_state);
    let content = first.content().unwrap().clone();
    world
        .consensus
        .apply(Action::QueueMail { id: first.id, subject: None, content, not_after: first.not_after })
        .unwrap();
    leader(&world, 2).0.tick().await;
    let recipients: Vec<_> = queued_emails(&world).into_iter().map(|(to, ..)| to).collect();
    assert_eq!(recipients, ["a@corp.example", "b@corp.example"]);
    assert!(world.consensus.state().task(task).unwrap().active_run().is_none());
}

//! Emails to the users of a report, and the reason why a run wrote to nobody.

use super::{DAY, email_counts, finish, hire, inviting, leader, run, send_all, world};
use crate::dashboard::is_ticked;
use crate::fakes::World;
use crate::helpdesk::operator;
use crate::staff::administrator;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::enforcement::EnforcementRules;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;

async fn remind(world: &World, report: &str) -> String {
    let mut root = administrator(world).await;
    let url = format!("/admin/reports/show?report={report}");
    assert!(root.get(&url).await.html.contains("Send the emails now"));
    root.post("/admin/reports/remind", &[("url", &url)]).await.html
}

async fn run_tasks(world: &World) -> Vec<String> {
    let (tasks, _leads) = leader(world, 1);
    finish(world, &tasks).await;
    let recipients = email_counts(world).into_keys().map(|(to, _)| to).collect();
    send_all(world);
    recipients
}

#[tokio::test]
async fn a_report_invites_a_new_user_of_one_ou_without_a_rule() {
    const REPORT: &str = "must-register&unit=OU%3DSales%2CDC%3Dexample%2CDC%3Dcom";
    let world = world(EnforcementRules::default());
    hire(&world, ["new".to_owned()]);
    let dn = DistinguishedName::parse("CN=new,OU=Sales,DC=example,DC=com").unwrap();
    world.directory.edit("new", |user| user.record.dn = dn);
    let page = administrator(&world).await.get(&format!("/admin/reports/show?report={REPORT}")).await.html;
    assert!(page.contains("Send the emails now (1 user)"), "{page}");
    remind(&world, REPORT).await;
    assert!(remind(&world, REPORT).await.contains("An earlier run has not ended"));
    assert_eq!(run_tasks(&world).await, ["new@corp.example"]);
}

#[tokio::test]
async fn the_schedule_does_not_repeat_an_invitation_from_a_report() {
    let world = world(inviting(&[]));
    world.clock.forward(DAY);
    assert_eq!(run_tasks(&world).await, ["alice@corp.example"]);
    hire(&world, ["new".to_owned()]);
    world.clock.forward(Span::hours(2));
    remind(&world, "must-register").await;
    assert_eq!(run_tasks(&world).await, ["alice@corp.example", "new@corp.example"]);
    world.clock.forward(DAY);
    assert!(run_tasks(&world).await.is_empty());
}

#[tokio::test]
async fn a_report_reminds_only_of_passwords_that_expire_in_its_period() {
    let world = world(EnforcementRules::default());
    hire(&world, ["later".to_owned()]);
    for (name, days) in [("alice", 2), ("later", 200)] {
        let expires = world.clock.now().plus(Span::days(days));
        world.directory.edit(name, |user| user.password_expires = Some(expires));
    }
    remind(&world, "expiring-passwords").await;
    assert_eq!(run_tasks(&world).await, ["alice@corp.example"]);
}

#[tokio::test]
async fn a_run_without_emails_counts_the_accounts_that_are_too_new() {
    let world = world(inviting(&[]));
    world.clock.forward(DAY);
    run_tasks(&world).await;
    world.clock.forward(DAY);
    hire(&world, (0..9).map(|number| format!("user{number}")));
    run_tasks(&world).await;
    assert_eq!(run(&world).counted.people, 0);
    let page = administrator(&world).await.get("/admin/tasks").await.html;
    assert!(page.contains("9 skipped: too new"), "{page}");
}

#[tokio::test]
async fn a_refusal_names_what_is_missing() {
    let world = World::new();
    let mut root = administrator(&world).await;
    let url = "/admin/reports/show?report=must-register";
    root.get(url).await;
    let page = root.post("/admin/reports/remind", &[("url", url)]).await.html;
    assert!(page.contains("There is no mail server"), "{page}");
}

#[tokio::test]
async fn settings_alone_do_not_tick_the_checklist() {
    let world = world(inviting(&[]));
    world.clock.forward(DAY);
    let before = administrator(&world).await.get("/admin/").await.html;
    run_tasks(&world).await;
    operator(&world).await;
    let after = administrator(&world).await.get("/admin/").await.html;
    for step in ["Email", "Operators", "Invitations"] {
        assert!(!is_ticked(&before, step) && is_ticked(&after, step), "{step}");
    }
}

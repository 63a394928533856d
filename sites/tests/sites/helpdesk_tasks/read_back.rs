//! Users and operators read what the directory shows after a change, not what was asked for.

use super::by_method::edit_policy;
use super::{act, all, configure, find, hilda, named};
use crate::browser::{ANSWERS, Browser, STEP, register, start};
use crate::fakes::World;
use crate::notify::{enable_email, queued_emails};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::logon_state::LogonState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::ticket::TicketResult;

/// How the directory differs from what was written, and what the page then says.
type Case = (fn(&mut LogonState), &'static str);

const UNCONFIRMED: &str = "could not be confirmed";

#[tokio::test]
async fn an_unlock_promises_no_logon_that_the_directory_refuses() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    world.directory.edit("alice", |user| user.record.status.locked = true);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "unlock-account", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), "Your account has been unlocked");
    let cases: [Case; 4] = [
        (|state| state.status.locked = true, "still locked"),
        (|state| state.status.disabled = true, "is disabled"),
        (|state| state.status.expired = true, "has expired"),
        (|state| state.is_complete = false, UNCONFIRMED),
    ];
    for (edit, expected) in cases {
        world.directory.edit("alice", |user| user.edit_logon_state = edit);
        let html = browser.get(STEP).await.html;
        assert!(html.contains(expected), "{expected}: {html}");
        assert!(!html.contains("has been unlocked") && !html.contains("You can sign in"), "{html}");
    }
}

#[tokio::test]
async fn a_remaining_lock_is_no_success_in_email_or_audit() {
    let world = World::new();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    world.directory.edit("alice", |user| user.edit_logon_state = |state| state.status.locked = true);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "unlock-account", "alice").await;
    browser.post(STEP, &ANSWERS).await;
    assert!(browser.post(STEP, &[]).await.html.contains("still locked"));
    let emails = queued_emails(&world);
    assert!(emails.len() == 1 && emails[0].2.starts_with("We do not know the outcome: "), "{emails:?}");
    let state = world.consensus.state();
    assert!(
        state
            .audit()
            .any(|record| matches!(record.event, AuditEvent::TicketClosed(_, TicketResult::Unknown)))
    );
}

#[tokio::test]
async fn the_start_page_offers_no_unlock_without_locks() {
    let world = World::new();
    let mut browser = Browser::new(world.node("n1"));
    for lacks_locks in [false, true] {
        *world.directory.lacks_locks.lock().unwrap() = lacks_locks;
        let html = browser.get("/self-service/").await.html;
        assert!(html.contains("start/forgot-password"), "{html}");
        assert_eq!(html.contains("start/unlock-account"), !lacks_locks, "{html}");
    }
}

#[tokio::test]
async fn operators_read_no_result_that_the_directory_does_not_show() {
    let cases: [(&str, Case); 8] = [
        ("enable", (|state| state.obstacles.is_shadow_password_expired = true, "Unix computers")),
        ("reset", (|state| state.enforces_change = Some(false), "is set. The directory does not demand")),
        (
            "reset",
            (|state| state.status.must_change_password = false, "is set. The directory does not demand"),
        ),
        ("reset", (|state| state.enforces_change = None, UNCONFIRMED)),
        ("force-change", (|state| state.enforces_change = None, UNCONFIRMED)),
        ("unlock-account", (|state| state.status.locked = true, "still cannot log on: Locked")),
        ("unlock-account", (|state| state.is_complete = false, UNCONFIRMED)),
        ("enable", (|state| state.status.expired = true, "still cannot log on: Expired")),
    ];
    for (task, (edit, expected)) in cases {
        let world = World::new();
        configure(&world, all());
        world.directory.edit("alice", |user| user.edit_logon_state = edit);
        let path = format!("/helpdesk/{task}");
        let html =
            act(&mut hilda(&world).await, &path, &named(&world, "alice", "1"), &[("how", "made")]).await.html;
        assert!(html.contains(expected), "{task}, {expected}: {html}");
        assert!(!html.contains("The user has to change") && !html.contains("account is unlocked"), "{html}");
    }
}

#[tokio::test]
async fn a_disabled_account_gets_no_task_that_cannot_work() {
    let cases: [(&str, Case); 3] = [
        ("enable", (|state| state.obstacles.is_disabled_by_filter = true, "enabled only there")),
        ("reset", (|state| state.obstacles.is_disabled_by_filter = true, "enabled only there")),
        ("reset", (|state| state.obstacles.refuses_reset = true, "must be enabled before")),
    ];
    for (task, (edit, cause)) in cases {
        let world = World::new();
        configure(&world, all());
        world.directory.edit("alice", |user| {
            user.record.status.disabled = true;
            user.edit_logon_state = edit;
        });
        let path = format!("/helpdesk/{task}");
        let mut browser = hilda(&world).await;
        let html = find(&mut browser, "alice").await.html;
        assert!(html.contains(cause) && !html.contains(&path), "{task}: {html}");
        let html = act(&mut browser, &path, &named(&world, "alice", "1"), &[("how", "made")]).await.html;
        assert!(html.contains(cause) && !html.contains("right role"), "{task}: {html}");
    }
}

#[tokio::test]
async fn operators_see_why_an_active_account_cannot_log_on() {
    let cases: [Case; 3] = [
        (|state| state.obstacles.has_workstation_limit = true, "only on certain computers"),
        (|state| state.obstacles.has_hour_limit = true, "only at certain hours"),
        (|state| state.obstacles.is_kerberos_only = true, "group Protected Users"),
    ];
    let world = World::new();
    let mut browser = hilda(&world).await;
    for (edit, cause) in cases {
        assert!(!find(&mut browser, "alice").await.html.contains(cause), "{cause}");
        world.directory.edit("alice", |user| user.edit_logon_state = edit);
        assert!(find(&mut browser, "alice").await.html.contains(cause), "{cause}");
    }
}

#[tokio::test]
async fn the_offered_tasks_follow_the_directory() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    let offers =
        |html: String| ["/force-change", "must change it", "/unlock-account"].map(|text| html.contains(text));
    assert_eq!(offers(find(&mut browser, "alice").await.html), [true, true, true]);
    world.directory.edit("alice", |user| {
        user.edit_logon_state = |state| {
            state.enforces_change = Some(false);
            state.status.locked = true;
        };
    });
    assert_eq!(offers(find(&mut browser, "alice").await.html), [false, false, true]);
}

#[tokio::test]
async fn a_passcode_for_a_disabled_account_comes_with_a_warning() {
    for is_disabled in [false, true] {
        let world = World::new();
        configure(&world, all());
        world.directory.edit("alice", |user| user.record.status.disabled = is_disabled);
        let fields = named(&world, "alice", "1");
        let page = act(&mut hilda(&world).await, "/helpdesk/passcode", &fields, &[("length", "10")]).await;
        assert_eq!(page.html.contains("still cannot log on: Disabled"), is_disabled, "{}", page.html);
    }
}

#[tokio::test]
async fn the_operator_is_told_if_a_temporary_password_cannot_be_changed_outside() {
    for (closed, is_told) in [(WorkflowKind::ManagePasswords, true), (WorkflowKind::Register, false)] {
        let world = World::new();
        configure(&world, all());
        edit_policy(&world, |policy| policy.safeguards.inside_only_tasks = [closed].into());
        let page = act(
            &mut hilda(&world).await,
            "/helpdesk/reset",
            &named(&world, "alice", "1"),
            &[("how", "made")],
        )
        .await;
        assert_eq!(page.html.contains("can change it only from"), is_told, "{}", page.html);
    }
}

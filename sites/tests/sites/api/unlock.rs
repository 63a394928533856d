//! A ticket system unlocks accounts without an operator.

use super::objections::object;
use super::{Answer, Api};
use crate::browser::{Browser, STEP, start};
use crate::helpdesk_tasks::by_method::{edit_policy, subject};
use crate::notify::{enable_email, letters};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use serde_json::json;

/// Locks the account first.
async fn unlock(api: &Api, name: &str) -> Answer {
    api.world.directory.edit(name, |user| user.record.status.locked = true);
    api.call("POST", "/api/v1/users/unlock", &[], json!({ "name": name, "ticket": "INC-7" }).to_string())
        .await
}

async fn assert_refused(api: &Api, name: &str, reason: &str) {
    let problem = unlock(api, name).await.problem(403, "PQ-FORBIDDEN");
    assert!(problem["detail"].as_str().unwrap().contains(reason), "{problem}");
    assert!(api.world.directory.user(name).record.status.locked, "{reason}");
    assert_eq!(
        api.world.consensus.state().audit().rev().find(|record| record.subject.is_some()).unwrap().event,
        AuditEvent::UnlockRefused
    );
}

fn realm() -> Api {
    let api = Api::new();
    enable_email(&api.world, NoticeRecipients { user: true, administrators: false });
    edit_policy(&api.world, |policy| policy.helpdesk.tasks.extend([HelpdeskTask::UnlockAccount]));
    api
}

#[tokio::test]
async fn a_user_gets_three_unlocks_in_a_day_and_an_email_for_each() {
    let api = realm();
    for count in 1..=3 {
        assert_eq!(
            unlock(&api, "alice").await.json(),
            json!({ "user": "EXAMPLE\\alice", "was_locked": true })
        );
        assert!(!api.world.directory.user("alice").record.status.locked);
        assert_eq!(letters(&api.world).len(), count);
        api.world.clock.forward(Span::hours(1));
    }
    assert_refused(&api, "alice", "three such unlocks").await;
    let explained =
        api.call("POST", "/api/v1/users/explain", &[], json!({ "name": "alice" }).to_string()).await;
    assert_eq!(explained.json()["account_locked"], true);
    api.world.clock.forward(Span::hours(21));
    assert_eq!(unlock(&api, "alice").await.json()["was_locked"], true);
    assert_refused(&api, "alice", "three such unlocks").await;
}

#[tokio::test]
async fn staff_an_objection_and_the_policy_stop_an_unlock() {
    let api = realm();
    assert_refused(&api, "root", "staff").await;
    object(&api.world, "alice").await;
    assert_refused(&api, "alice", "clear that report").await;
    edit_policy(&api.world, |policy| {
        policy.helpdesk.tasks = [HelpdeskTask::UnlockProfile].into_iter().collect();
    });
    assert_refused(&api, "alice", "does not let operators").await;
}

#[tokio::test]
async fn an_unlock_ends_no_self_service_lock() {
    let api = realm();
    crate::identity::configure(&api.world, |config| config.general.attempts.one_password_counter = true);
    api.world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
    for _ in 0..6 {
        let mut browser = Browser::new(api.world.node("n1"));
        start(&mut browser, "register", "alice").await;
        browser.post(STEP, &[("password", "A-Wrong-Guess")]).await;
    }
    let password = AttemptTarget::Password(subject(&api.world, "alice"));
    let lock_end = || api.world.consensus.state().locked_until(password, api.world.ports().now());
    let before = lock_end();
    assert!(before.is_some());
    assert_eq!(unlock(&api, "alice").await.json()["was_locked"], true);
    assert_eq!(lock_end(), before);
}

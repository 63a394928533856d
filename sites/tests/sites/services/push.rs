//! Requests for approval, with number matching.

use super::*;

const WAIT: [(&str, &str); 1] = [("wait", "on")];

fn pushes(played: &Played) -> usize {
    played.script().requests.iter().filter(|(path, _)| path.ends_with("/approvalrequests")).count()
}

#[tokio::test(start_paused = true)]
async fn one_notification_carries_the_number_of_the_page_and_any_node_sees_the_approval() {
    let (world, played) = world("provider:push");
    let mut browser = begin(&world, "alice").await;
    let [.., page] = thrice(&world, &mut browser, &SEND).await;
    let number = between(&page.html, "id=\"match\" dir=\"ltr\">", "<");
    assert_eq!(played.body(0).await["details"]["Number"], number);
    assert_contains(&browser.post(STEP, &WAIT).await, "Waiting for the approval");
    played.script().approval = "approved";
    assert_contains(&begin(&world, "alice").await.post(STEP, &WAIT).await, "The request has expired.");
    for page in thrice(&world, &mut browser, &WAIT).await {
        assert_eq!(page.heading(), PASSED);
    }
    assert_eq!(pushes(&played), 1);
    assert_eq!(audited(&world, |event| matches!(event, AuditEvent::AttemptCounted { remaining: 4 })), 1);
    assert_eq!(audited(&world, |event| *event == AuditEvent::AttemptSucceeded), 1);
}

#[tokio::test(start_paused = true)]
async fn five_notifications_lock_the_user_and_only_a_timely_approval_of_one_passes() {
    let (world, played) = world("provider:push");
    let mut browser = begin(&world, "alice").await;
    for _ in 0..5 {
        world.clock.forward(Span::seconds(30));
        browser.post(STEP, &SEND).await;
    }
    assert!(browser.clone().post(STEP, &SEND).await.is_locked());
    played.script().approval = "approved";
    world.clock.forward(Span::minutes(2));
    assert_contains(&browser.clone().post(STEP, &WAIT).await, "The request has expired.");
    world.clock.back(Span::minutes(2));
    assert_eq!(browser.post(STEP, &WAIT).await.heading(), PASSED);
}

#[tokio::test(start_paused = true)]
async fn refusal_and_failure_look_like_an_unknown_user() {
    let (world, played) = world("provider:push");
    let forms: [&[_]; 3] = [&SEND, &WAIT, &WAIT];
    let unknown = seen(&world, "nobody", &forms).await;
    assert_eq!(pushes(&played), 0);
    played.script().approval = "denied";
    assert_eq!(seen(&world, "alice", &forms).await, unknown);
    assert_eq!(seen(&world, "bob", &forms).await, unknown, "the provider does not know bob");
    assert_eq!(pushes(&played), 2);
}

#[tokio::test(start_paused = true)]
async fn a_token_that_the_provider_no_longer_takes_is_renewed_and_costs_no_attempt() {
    let (world, played) = world("provider:push");
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    assert_contains(&browser.post(STEP, &WAIT).await, "Waiting for the approval");
    assert_eq!(played.script().tokens, 1);
    played.script().tokens += 1;
    played.script().approval = "approved";
    assert_eq!(browser.post(STEP, &WAIT).await.heading(), PASSED);
    assert_eq!(
        (
            pushes(&played),
            audited(&world, |event| matches!(event, AuditEvent::AttemptCounted { remaining: 3 }))
        ),
        (1, 0)
    );
}

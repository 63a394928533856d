//! Passcodes and challenges of RADIUS servers.

use super::played::attribute;
use super::*;

const PIN: [(&str, &str); 1] = [("passcode", "pin")];
const RESPONSE: [(&str, &str); 1] = [("response", "424242")];
const WRONG: [(&str, &str); 1] = [("passcode", "wrong")];

fn servers(played: &Played) -> Vec<String> {
    std::mem::take(&mut played.script().datagrams).into_iter().map(|(server, _)| server).collect()
}

#[tokio::test(start_paused = true)]
async fn the_same_form_at_three_nodes_is_one_request_and_a_challenge_costs_no_attempt() {
    let (world, played) = world("radius");
    let mut browser = begin(&world, "alice").await;
    for page in thrice(&world, &mut browser, &PIN).await {
        assert_contains(&page, "&#60;b&#62;Code?");
    }
    let mut repeated = browser.clone();
    let mut other = browser.clone();
    for page in thrice(&world, &mut browser, &RESPONSE).await {
        assert_eq!(page.heading(), PASSED);
    }
    assert_eq!(repeated.post(STEP, &RESPONSE).await.heading(), PASSED);
    assert_contains(&other.post(STEP, &[("response", "111111")]).await, "This request has expired.");
    assert_eq!(servers(&played), [FIRST, FIRST]);
    let mut second_run = begin(&world, "alice").await;
    assert_eq!(second_run.post(STEP, &RESPONSE).await.heading(), "Token");
    assert_contains(&second_run.post(STEP, &WRONG).await, "You have 4 attempts left.");
}

#[tokio::test(start_paused = true)]
async fn a_server_that_answers_each_guess_with_a_challenge_gives_no_free_guesses() {
    let (world, played) = world("radius");
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &PIN).await;
    for guess in 0..7 {
        browser.post(STEP, &[("response", &format!("pin{guess}"))]).await;
    }
    assert_eq!(servers(&played).len(), 6, "five attempts, and the answer to the challenge of the last");
}

#[tokio::test(start_paused = true)]
async fn a_user_with_one_attempt_left_can_still_answer_the_challenge() {
    let (world, _) = world("radius");
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &PIN).await;
    let page = browser.post(STEP, &[("response", "111111")]).await;
    assert_contains(&page, "name=\"passcode\"");
    browser.post(STEP, &WRONG).await;
    assert_contains(&browser.post(STEP, &WRONG).await, "You have 1 attempt left.");
    browser.post(STEP, &PIN).await;
    assert_eq!(browser.post(STEP, &RESPONSE).await.heading(), PASSED);
}

#[tokio::test(start_paused = true)]
async fn silent_server_is_tried_last_except_for_its_challenges() {
    let (world, played) = world("radius");
    played.script().silent = vec![FIRST];
    let mut browser = begin(&world, "alice").await;
    browser.post(STEP, &WRONG).await;
    let datagrams = played.script().datagrams.clone();
    assert_eq!(datagrams[0], datagrams[1], "a retransmission is the same packet");
    assert_eq!(servers(&played), [FIRST, FIRST, SECOND]);
    browser.post(STEP, &PIN).await;
    assert_eq!(servers(&played), [SECOND]);
    played.script().silent = vec![SECOND];
    browser.node = world.node("n2");
    assert_contains(&browser.post(STEP, &RESPONSE).await, FAILED);
    assert_eq!(servers(&played), [SECOND, SECOND]);
    assert_eq!(audited(&world, |event| matches!(event, AuditEvent::ExchangeFailed(_))), 1);
    assert_eq!(browser.post(STEP, &[("passcode", "at-once")]).await.heading(), PASSED);
}

#[tokio::test(start_paused = true)]
async fn unknown_names_get_the_same_pages_under_a_decoy_name_and_never_pass() {
    let (world, played) = world("radius");
    let forms: [&[_]; 3] = [&WRONG, &PIN, &[("response", "111111")]];
    let real = seen(&world, "alice", &forms).await;
    assert!(!real[0].1.contains("No such user"));
    for name in ["nobody", "olga"] {
        servers(&played);
        assert_eq!(seen(&world, name, &forms).await, real);
        let page = begin(&world, name).await.post(STEP, &[("passcode", "at-once")]).await;
        assert_contains(&page, "This was not accepted.");
        let mut names: Vec<_> = played
            .script()
            .datagrams
            .iter()
            .map(|(_, packet)| attribute(packet, 1).unwrap().to_vec())
            .collect();
        names.dedup();
        assert!(names.len() == 1 && names[0].starts_with(b"unknown-"), "{names:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn server_accepting_a_decoy_is_distrusted_until_rejecting_one() {
    let (world, played) = world("radius");
    let findings = || passquorum_domain::projections::factors::findings(&world.consensus.state());
    begin(&world, "alice").await.post(STEP, &WRONG).await;
    assert_eq!(played.script().decoys, [""; 0], "only an Accept is tested");
    played.script().fails_open = true;
    assert_contains(&begin(&world, "alice").await.post(STEP, &WRONG).await, FAILED);
    assert_eq!(servers(&played), [FIRST, FIRST], "the user's name goes to no second server");
    assert!(findings()[0].what.contains(FIRST), "{:?}", findings());
    played.script().fails_open = false;
    let mut browser = begin(&world, "alice").await;
    assert_eq!(browser.post(STEP, &[("passcode", "at-once")]).await.heading(), PASSED);
    assert!(findings().is_empty());
    let decoys = played.script().decoys.clone();
    assert!(decoys.len() == 2 && decoys[0] != decoys[1], "{decoys:?}");
}

/// Both servers ask the user's phone, for any passcode that begins with `push`.
fn pushing(fixed_passcode: &str, timeout: Span) -> (World, Arc<Played>) {
    let (world, played) = world("radius");
    let mut general = world.consensus.state().config().unwrap().general.clone();
    let radius = general.factors.radius.as_mut().unwrap();
    radius.fixed_passcode = Some(fixed_passcode.into());
    radius.servers.iter_mut().for_each(|server| (server.pushes, server.timeout) = (true, timeout));
    world.consensus.configure(ConfigChange::SetGeneral(general));
    (world, played)
}

/// Sends the request, and the waiting page as often as it comes, at two nodes in turn.
async fn after_the_push(world: &World, name: &str) -> (Page, Duration) {
    let mut browser = begin(world, name).await;
    let began = Instant::now();
    let mut page = browser.post(STEP, &SEND).await;
    for node in ["n2", "n1"].repeat(10) {
        if page.html.contains("Waiting for the approval") {
            browser.node = world.node(node);
            page = browser.post(STEP, &[("wait", "on")]).await;
        }
    }
    (page, began.elapsed())
}

#[tokio::test(start_paused = true)]
async fn a_push_may_take_a_minute_and_is_sent_once_whatever_becomes_of_it() {
    let (world, played) = pushing("push", Span::seconds(70));
    let (page, took) = after_the_push(&world, "alice").await;
    assert_eq!((page.heading(), servers(&played)), (PASSED, vec![FIRST.to_owned()]));
    assert!(took >= Duration::from_secs(60));
    assert_contains(&after_the_push(&world, "nobody").await.0, "This was not accepted.");

    let (world, played) = pushing("push-denied", Span::seconds(70));
    assert_contains(&after_the_push(&world, "alice").await.0, "This was not accepted.");
    played.script().silent = vec![FIRST];
    let (page, _) = after_the_push(&world, "alice").await;
    assert!(page.heading() == "Token" && page.html.contains("name=\"send\""), "{}", page.html);
    assert_eq!(servers(&played), [FIRST, FIRST], "one datagram each");
}

#[tokio::test(start_paused = true)]
async fn a_silent_push_goes_to_no_second_server_although_there_is_time() {
    let (world, played) = pushing("push", Span::seconds(10));
    assert_eq!(after_the_push(&world, "alice").await.0.heading(), "Token");
    assert_eq!(servers(&played), [FIRST]);
}

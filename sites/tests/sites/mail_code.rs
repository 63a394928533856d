//! Codes by email, and the choice between authentication methods.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start, without_task};
use crate::fakes::World;
use crate::helpdesk_tasks::{find, hilda};
use crate::notify::{enable_email, letters};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::email::{EmailResult, NoticeRecipients};
use passquorum_domain::policy::workflow::*;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Span;

const CODE: EmailCodeAuthentication =
    EmailCodeAuthentication { digits: 6, life: Span::minutes(10), to: CodeAddress::Directory };
const SEND: [(&str, &str); 1] = [("send", "on")];
const PASSED: &str = "Choose a new password";

fn reset() -> Activity {
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks: None })
}

/// A realm with email but without notifications.
fn world(proof: Activity) -> World {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    world.set_steps(vec![proof, reset()]);
    world
}

fn email_code_world() -> World {
    world(Activity::AuthenticateWithMailCode(CODE))
}

fn methods() -> World {
    let questions = QuestionAuthentication::with_selection(QuestionSelection::All);
    let offered = vec![
        AuthenticationMethod::MailCode(CODE),
        AuthenticationMethod::Questions(questions),
        AuthenticationMethod::Password(PasswordAuthentication {}),
    ];
    world(Activity::AuthenticationMethods(AuthenticationMethods::any_of(offered)))
}

async fn begin(world: &World, name: &str) -> (Browser, Page) {
    let mut browser = Browser::new(world.node("n1"));
    let page = start(&mut browser, "forgot-password", name).await;
    (browser, page)
}

/// The codes in the emails that wait.
fn codes(world: &World) -> Vec<String> {
    let code = |text: &str| {
        let after = text.split_once("our code is ").unwrap().1;
        after.split('.').next().unwrap().to_owned()
    };
    letters(world).iter().map(|email| code(&email.text)).collect()
}

/// A six-digit code that is not among these.
fn other_than(codes: &[String]) -> String {
    (0..).map(|number| format!("{number:06}")).find(|code| !codes.contains(code)).unwrap()
}

#[tokio::test]
async fn email_code_works_once_on_any_node() {
    let world = email_code_world();
    let (mut browser, page) = begin(&world, "alice").await;
    assert_eq!(page.heading(), "Get a code by email");
    assert!(page.html.contains("<strong>a***@c***.example</strong>"), "{}", page.html);
    assert!(codes(&world).is_empty(), "nothing is sent before it is asked for");
    let page = browser.post(STEP, &[("code", "123456")]).await;
    assert!(page.html.contains("No code was sent yet."), "{}", page.html);
    let page = browser.post(STEP, &SEND).await;
    assert_eq!(page.heading(), "Enter the code from your email");
    let code = codes(&world).remove(0);
    let letter = letters(&world).remove(0);
    assert!(letter.to.as_str() == "alice@corp.example" && letter.subject.contains("Forgot my password"));

    browser.node = world.node("n2");
    let page = browser.post(STEP, &[("code", "12 34")]).await;
    assert!(page.html.contains("A code has 6 digits.") && !page.html.contains("attempts left"));
    let page = browser.post(STEP, &[("code", &other_than(std::slice::from_ref(&code)))]).await;
    assert!(page.html.contains("You have 4 attempts left."), "{}", page.html);
    // The response is lost, and the browser sends the form again to another node. The repeat uses up nothing.
    let mut again = browser.clone();
    let typed = format!(" {}-{} ", &code[..3], &code[3..]);
    assert_eq!(browser.post(STEP, &[("code", &typed)]).await.heading(), PASSED);
    again.node = world.node("n3");
    assert_eq!(again.post(STEP, &[("code", &code)]).await.heading(), PASSED);
    let (mut thief, _) = begin(&world, "alice").await;
    world.clock.forward(Span::seconds(30));
    thief.post(STEP, &SEND).await;
    let page = thief.post(STEP, &[("code", &code)]).await;
    assert!(page.html.contains("was already used"), "in another run: {}", page.html);
    let state = world.consensus.state();
    let count_events =
        |event: fn(&AuditEvent) -> bool| state.audit().filter(|record| event(&record.event)).count();
    assert_eq!(count_events(|event| matches!(event, AuditEvent::MailCodeSent { .. })), 2);
    assert_eq!(count_events(|event| matches!(event, AuditEvent::MailCodeSpent)), 1);
}

#[tokio::test]
async fn helpdesk_sees_what_became_of_a_code() {
    for (result, expected) in [
        (EmailResult::Sent, "An email was sent (Code by email)"),
        (EmailResult::Expired, "An email could not be sent (Code by email)"),
        (EmailResult::Refused { code: 550 }, "not be sent (Code by email)</span> <code>SMTP 550"),
    ] {
        let world = email_code_world();
        begin(&world, "alice").await.0.post(STEP, &SEND).await;
        let mut operator = hilda(&world).await;
        assert!(find(&mut operator, "alice").await.html.contains("An email was queued (Code by email)"));
        let state = world.consensus.state();
        for record in state.audit() {
            if let AuditEvent::MailQueued(id) = record.event {
                world.consensus.apply(Action::CloseMail { id, result }).unwrap();
            }
        }
        let html = find(&mut operator, "alice").await.html;
        assert!(html.contains(expected) && !html.contains("was queued"), "{html}");
    }
}

#[tokio::test]
async fn helpdesk_sees_where_codes_go() {
    let either = EmailCodeAuthentication { to: CodeAddress::PrivateOrDirectory, ..CODE };
    for (world, expected) in [
        (methods(), "alice@corp.example"),
        (
            world(Activity::AuthenticateWithMailCode(either)),
            "The private email address if there is one, otherwise alice@corp.example",
        ),
    ] {
        let html = find(&mut hilda(&world).await, "alice").await.html;
        assert!(html.contains(&format!("now go to</dt><dd><bdi>{expected}<")), "{html}");
    }
}

#[tokio::test]
async fn code_is_bound_to_its_run_and_expires() {
    let world = email_code_world();
    let (mut first, _) = begin(&world, "alice").await;
    first.post(STEP, &SEND).await;
    let code = codes(&world).remove(0);
    world.clock.forward(Span::minutes(1));
    let (mut second, _) = begin(&world, "alice").await;
    second.post(STEP, &SEND).await;
    let both = codes(&world);
    let newest = both.iter().find(|one| **one != code).unwrap();
    let page = first.post(STEP, &[("code", newest)]).await;
    assert!(page.has_message("wrong-name-or-code"), "of another run: {}", page.html);
    let page = first.post(STEP, &[("code", &code)]).await;
    assert!(page.has_message("wrong-name-or-code"), "replaced: {}", page.html);
    world.clock.forward(Span::minutes(10));
    let page = second.post(STEP, &[("code", newest)]).await;
    assert!(page.has_message("wrong-name-or-code"), "out of date: {}", page.html);
}

#[tokio::test]
async fn codes_are_sent_slowly_and_only_so_many_within_an_hour() {
    let world = email_code_world();
    let (mut browser, _) = begin(&world, "alice").await;
    browser.post(STEP, &SEND).await;
    let page = browser.post(STEP, &SEND).await;
    assert!(page.html.contains("You can request another one in 1 minute."), "{}", page.html);
    assert_eq!(page.heading(), "Enter the code from your email");
    for _ in 0..4 {
        world.clock.forward(Span::seconds(30));
        browser.post(STEP, &SEND).await;
    }
    world.clock.forward(Span::seconds(30));
    let page = browser.post(STEP, &SEND).await;
    assert!(page.html.contains("You can request another one in 58 minutes."), "{}", page.html);
    assert_eq!(codes(&world).len(), 5);
}

#[tokio::test]
async fn guesses_lock_whatever_run_they_are_made_in() {
    let world = email_code_world();
    let (mut one, _) = begin(&world, "alice").await;
    one.post(STEP, &SEND).await;
    world.clock.forward(Span::seconds(30));
    let (mut other, _) = begin(&world, "alice").await;
    other.post(STEP, &SEND).await;
    let wrong = other_than(&codes(&world));
    for (index, left) in ["4 attempts", "3 attempts", "2 attempts", "1 attempt"].into_iter().enumerate() {
        let browser = if index % 2 == 0 { &mut one } else { &mut other };
        let page = browser.post(STEP, &[("code", &wrong)]).await;
        assert!(page.html.contains(&format!("You have {left} left.")), "{}", page.html);
    }
    for browser in [&mut one, &mut other] {
        assert!(browser.post(STEP, &[("code", &wrong)]).await.is_locked());
    }
}

#[tokio::test]
async fn code_pages_look_alike_for_all_names() {
    let world = email_code_world();
    let shape = |browser: &Browser, page: &Page, name: &str| {
        let html = without_task(&page.html)
            .replace(&browser.csrf, "")
            .replace(&browser.step, "")
            .replace(name, "NAME");
        // All of the address but its first letter is the same for everybody.
        let (before, after) = html.split_once("***@c***.example</strong>").unwrap();
        let before = before.strip_suffix(char::is_alphanumeric).unwrap();
        format!("{before}{after}")
    };
    let mut responses = Vec::new();
    for name in ["alice", "zelda", "bob", "olga"] {
        let (mut browser, page) = begin(&world, name).await;
        let mut pages = vec![shape(&browser, &page, name)];
        for fields in [&SEND, &SEND, &[("code", "000000")]] {
            let page = browser.post(STEP, fields).await;
            pages.push(shape(&browser, &page, name));
        }
        responses.push(pages);
    }
    let first = responses.remove(0);
    assert!(first[2].contains("another one in 1 minute") && first[3].contains("4 attempts left"));
    for other in responses {
        assert_eq!(first, other);
    }
    assert_eq!(codes(&world).len(), 1, "only one of them has an address");
    let again = |page: &Page| page.html.split_once("***@").unwrap().0.chars().last();
    let one = begin(&world, "zelda").await.1;
    let two = begin(&world, "ZELDA").await.1;
    assert_eq!(again(&one), again(&two), "a made-up address stays the same");
}

#[tokio::test]
async fn full_outbox_does_not_reveal_registered_addresses() {
    use passquorum_domain::email::QueuedEmail;
    use passquorum_domain::ports::{Clock, Vault};
    use passquorum_domain::state::command::Action;
    use passquorum_domain::types::ids::EmailId;
    use passquorum_domain::types::sealed::KeyPurpose;
    let world = email_code_world();
    for number in 0..QueuedEmail::MAX_WAITING as u128 {
        let id = EmailId(uuid::Uuid::from_u128(number));
        let content = world.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), b"{}").unwrap();
        let not_after = world.clock.now().plus(Span::hours(1));
        world.consensus.apply(Action::QueueMail { id, subject: None, content, not_after }).unwrap();
    }
    for name in ["alice", "zelda"] {
        let (mut browser, _) = begin(&world, name).await;
        let page = browser.post(STEP, &SEND).await;
        assert!(page.html.contains("PQ-OUTBOX-FULL"), "{name}: {}", page.html);
    }
}

#[tokio::test]
async fn a_way_is_chosen_and_another_one_gives_no_new_guesses() {
    let world = methods();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let (mut browser, page) = begin(&world, "alice").await;
    assert_eq!(page.heading(), "How do you want to prove who you are?");
    assert!(page.html.contains("value=\"0\" checked> Get a code by email"), "{}", page.html);
    for nothing in ["", "3", "-1", "x"] {
        let page = browser.post(STEP, &[("method", nothing)]).await;
        assert!(page.html.contains("method-wrong"), "{}", page.html);
    }
    let page = browser.post(STEP, &[("method", "1")]).await;
    assert_eq!(page.heading(), "Answer your security questions");
    let wrong =
        [("answer-0", "Nowhere"), ("answer-1", "Nothing"), ("answer-2", "Nobody"), ("answer-3", "Never")];
    assert!(browser.post(STEP, &wrong).await.html.contains("You have 4 attempts left."));
    let stale = browser.clone();
    assert_eq!(browser.post(STEP, &[("other", "on")]).await.heading(), page_of_choice());
    assert_eq!(browser.post(STEP, &[("method", "2")]).await.heading(), "Enter your password");
    let page = browser.post(STEP, &[("password", "Wrong-Pass-1")]).await;
    assert!(page.html.contains("You have 3 attempts left."), "{}", page.html);
    browser.post(STEP, &[("other", "on")]).await;
    browser.post(STEP, &[("method", "0")]).await;
    browser.post(STEP, &SEND).await;
    let code = codes(&world).remove(0);
    let page = browser.post(STEP, &[("code", &other_than(std::slice::from_ref(&code)))]).await;
    assert!(page.html.contains("You have 2 attempts left."), "{}", page.html);
    // The page of an earlier method still works, and its attempts count towards the same limit.
    let mut left = stale;
    assert!(left.post(STEP, &wrong).await.html.contains("You have 1 attempt left."));
    // After the user chooses email again, the page still asks for the code that was already sent.
    browser.post(STEP, &[("other", "on")]).await;
    assert_eq!(browser.post(STEP, &[("method", "0")]).await.heading(), "Enter the code from your email");
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), PASSED);
}

fn page_of_choice() -> &'static str {
    "How do you want to prove who you are?"
}

#[tokio::test]
async fn each_way_leads_on() {
    for (method, fields) in [("1", &ANSWERS[..]), ("2", &[("password", "Alice-0ld-Secret")])] {
        let world = methods();
        register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
        let (mut browser, _) = begin(&world, "alice").await;
        browser.post(STEP, &[("method", method)]).await;
        assert_eq!(browser.post(STEP, fields).await.heading(), PASSED, "{method}");
    }
}

#[tokio::test]
async fn email_codes_prevent_removing_the_email_servers() {
    let world = email_code_world();
    let config = world.consensus.state().config().unwrap().clone();
    let general = passquorum_domain::config::GeneralSettings { email: None, ..config.general.clone() };
    let problems = config.with_change(ConfigChange::SetGeneral(general)).unwrap_err();
    assert_eq!(problems.len(), 1);
    assert_eq!(problems[0].field, "policies[0].workflows[0].activities[0]");
}

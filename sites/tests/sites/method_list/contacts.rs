//! Recorded contacts: their three uses, their seven days, and the user's objection.

mod files;

use super::from_home::{HOME, from_home, recommended};
use super::*;
use crate::daily_tasks::{leader, send_all};
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::contact_import::{self, ContactRow, ImportReport};
use passquorum_sites_engine::user_methods::clear_objection;

const PASSWORD: [(&str, &str); 1] = [("password", "Alice-0ld-Secret")];
const CODE_PAGE: &str = "Enter the code that we send you";
const OBJECTION_PATH: &str = "/self-service/not-me";

fn row(name: &str, contact: &str) -> ContactRow {
    let (name, contact) = (Some(name.to_owned()), contact.to_owned());
    ContactRow { line: None, name, work_address: None, employee_number: None, contact }
}

pub(crate) async fn import(world: &World, rows: &[(impl AsRef<str>, impl AsRef<str>)]) -> ImportReport {
    let rows: Vec<_> = rows.iter().map(|(name, contact)| row(name.as_ref(), contact.as_ref())).collect();
    contact_import::import(&world.ports(), &Actor::Realm, &rows, false).await.unwrap()
}

/// Imports a contact, and lets the leader tell the user.
pub(crate) async fn record(world: &World, name: &str, contact: &str) -> ImportReport {
    let (tasks, _leads) = leader(world, 1);
    tasks.tick().await;
    let report = import(world, &[(name, contact)]).await;
    tasks.tick().await;
    report
}

pub(super) async fn record_and_wait(world: &World, contact: &str) {
    assert_eq!(record(world, "alice", contact).await.changes.len(), 1);
    send_all(world);
    world.clock.forward(Span::days(7));
}

async fn begin_registration(world: &World) -> (Browser, Page) {
    let (mut browser, first) = from_home(world, "register").await;
    assert!(!first.html.contains("@h") && !first.has_message("method-contact"), "{}", first.html);
    let page = browser.post(STEP, &PASSWORD).await;
    (browser, page)
}

pub(super) async fn enter_emailed_code(world: &World, browser: &mut Browser) -> Page {
    let email = letters(world).into_iter().find(|email| email.to.as_str() == HOME).unwrap();
    let code: String = email.text.chars().filter(char::is_ascii_digit).take(6).collect();
    send_all(world);
    browser.post(STEP, &[("code", &code)]).await
}

pub(super) fn method_index<'p>(page: &'p Page, label: &str) -> Option<&'p str> {
    page.html.split_once(label)?.0.rsplit_once("name=\"method\" value=\"")?.1.split('"').next()
}

fn recipients(world: &World) -> Vec<String> {
    let mut recipients: Vec<_> = letters(world).iter().map(|email| email.to.as_str().to_owned()).collect();
    recipients.sort();
    send_all(world);
    recipients
}

#[tokio::test]
async fn a_remote_user_registers_with_the_password_and_a_recorded_contact_and_resets_with_an_app_and_it() {
    let world = recommended();
    record_and_wait(&world, HOME).await;
    let (mut browser, page) = begin_registration(&world).await;
    assert_eq!(page.heading(), CODE_PAGE, "one page more than at work");
    assert!(!page.html.contains(HOME));
    assert_eq!(browser.post(STEP, &[("code", "000000")]).await.heading(), CODE_PAGE);
    assert_eq!(enter_emailed_code(&world, &mut browser).await.heading(), METHODS);
    let key = add_app(&world, &mut browser, 0).await;
    assert!(!browser.get(STEP).await.html.contains("data-recommended"), "she needs no private address");

    send_all(&world);
    let (mut browser, first) = from_home(&world, "forgot-password").await;
    assert!(!first.has_message("method-contact"), "it is offered only after a proof: {}", first.html);
    let mut page = by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await;
    if let Some(index) = method_index(&page, "that my organisation has for me") {
        page = browser.post(STEP, &[("method", index)]).await;
    }
    assert_eq!(page.heading(), CODE_PAGE, "{}", page.html);
    assert_eq!(enter_emailed_code(&world, &mut browser).await.heading(), NEW_PASSWORD);
    choose(&mut browser, "Tide lamp cork 7").await;
    assert_eq!(world.directory.user("alice").password, "Tide lamp cork 7");
}

#[tokio::test(start_paused = true)]
async fn a_number_gets_its_code_from_the_policys_provider_and_needs_one() {
    const NUMBER: &str = "+491713920012";
    let world = recommended();
    let providers = crate::services::play(&world);
    let refused = record(&world, "alice", NUMBER).await;
    assert!(refused.problems[0].why.contains("Text message provider"), "{}", refused.problems[0].why);
    edit_policy(&world, |policy| policy.first_password.provider = "sms".parse().ok());
    record_and_wait(&world, "+49 (171) 392-0012").await;
    assert_eq!(import(&world, &[("alice", NUMBER)]).await.unchanged, 1);
    let (mut browser, _) = begin_registration(&world).await;
    let code = providers.take_code(&[NUMBER]).await.unwrap();
    assert_eq!(browser.post(STEP, &[("code", &code)]).await.heading(), METHODS);
}

#[tokio::test]
async fn each_change_is_announced_and_serves_nothing_for_seven_days() {
    const WORK: &str = "alice@corp.example";
    const OTHER: &str = "other@home.example";
    let world = recommended();
    for (contact, told) in
        [(HOME, vec![WORK]), (OTHER, vec![WORK, HOME]), ("", vec![WORK, OTHER]), (OTHER, vec![WORK])]
    {
        record(&world, "alice", contact).await;
        let is_honest = |email: &passquorum_domain::email::EmailMessage| {
            email.to.as_str() == WORK || email.text.contains("no more codes")
        };
        assert!(letters(&world).iter().all(is_honest));
        assert_eq!(recipients(&world), told);
        let helpdesk = find(&mut hilda(&world).await, "alice").await.html;
        assert_eq!(helpdesk.contains("@h***.example, from "), !contact.is_empty(), "{helpdesk}");
        world.clock.forward(Span::hours(7 * 24 - 1));
        let (_, page) = begin_registration(&world).await;
        assert_ne!(page.heading(), CODE_PAGE);
        assert_eq!(page.html.contains("you can also register from here"), !contact.is_empty());
        world.clock.forward(Span::hours(1));
        assert_eq!(begin_registration(&world).await.1.heading() == CODE_PAGE, !contact.is_empty());
        send_all(&world);
    }
}

#[tokio::test]
async fn an_objection_suspends_only_the_contact_and_no_import_lifts_that() {
    let world = recommended();
    record(&world, "alice", "thief@home.example").await;
    let notice = letters(&world).remove(0).text;
    assert!(notice.contains("thief@home.example"), "{notice}");
    let mut browser = Browser::new(world.node("n1"));
    browser.get(OBJECTION_PATH).await;
    let link = notice.lines().find(|line| line.contains(OBJECTION_PATH)).unwrap();
    assert!(browser.submit(OBJECTION_PATH, &[("link", link)]).await.has_message("contact-objection-done"));
    assert!(!world.consensus.state().has_open_objection(subject(&world, "alice"), world.clock.now()));
    assert_eq!(overview(&world, "alice", PASSWORD[0].1).await.1.heading(), METHODS);

    let dashboard = administrator(&world).await.get("/admin/").await;
    assert!(
        between(&dashboard, "Objections to recorded contacts", "</li>").contains("alice"),
        "{}",
        dashboard.html
    );
    record(&world, "alice", "").await;
    assert!(recipients(&world).iter().all(|to| to != "thief@home.example"));
    assert_eq!(record(&world, "alice", HOME).await.problems.len(), 1);
    world.clock.forward(Span::days(30));
    assert_ne!(begin_registration(&world).await.1.heading(), CODE_PAGE);
    clear_objection(&world.ports(), &Actor::Realm, &LoginName::parse("alice").unwrap()).await.unwrap();
    assert_ne!(begin_registration(&world).await.1.heading(), CODE_PAGE);
    record_and_wait(&world, HOME).await;
    assert_eq!(begin_registration(&world).await.1.heading(), CODE_PAGE);
}

#[tokio::test]
async fn a_contact_stops_serving_once_its_user_is_privileged_or_past_the_deadline() {
    let changes: [fn(&World); 3] = [
        |world| {
            let finance = crate::sign_in::second_factor::group("Finance");
            world.directory.edit("alice", |user| user.groups.push(finance.group.clone()));
            edit_policy(world, |policy| {
                policy.methods.as_mut().unwrap().privileged.as_mut().unwrap().groups.push(finance)
            });
        },
        |world| world.directory.edit("alice", |user| user.is_protected = true),
        |world| {
            let yesterday =
                passquorum_domain::types::utc::Date::from_timestamp(world.clock.now().minus(Span::days(1)));
            edit_policy(world, |policy| policy.safeguards.registration_until = Some(yesterday));
        },
    ];
    for change in changes {
        let world = recommended();
        record_and_wait(&world, HOME).await;
        let (mut begun, _) = begin_registration(&world).await;
        change(&world);
        assert_ne!(enter_emailed_code(&world, &mut begun).await.heading(), METHODS);
        assert_ne!(begin_registration(&world).await.1.heading(), CODE_PAGE);
    }
}

#[tokio::test]
async fn nothing_is_recorded_before_an_upgrade_is_finalised() {
    let world = World::at_level(crate::fakes::config(), FeatureLevel::ELEVENTH);
    let result = contact_import::import(&world.ports(), &Actor::Realm, &[row("alice", HOME)], false).await;
    assert_eq!(result.err().map(|error| error.code), Some(ErrorCode::UpgradeUnfinished));
}

#[tokio::test]
async fn a_disputed_or_mistyped_contact_never_serves_and_gets_no_link() {
    let world = recommended();
    let alice = subject(&world, "alice");
    record(&world, "alice", "mistyped@home.example").await;
    send_all(&world);
    record(&world, "alice", "thief@home.example").await;
    let notice = letters(&world).remove(0).text;
    assert_eq!(recipients(&world), ["alice@corp.example"]);
    let (mut browser, link) =
        (Browser::new(world.node("n1")), notice.lines().find(|line| line.contains(OBJECTION_PATH)).unwrap());
    browser.get(OBJECTION_PATH).await;
    browser.submit(OBJECTION_PATH, &[("link", link)]).await;
    assert!(
        record(&world, "alice", HOME).await.changes.is_empty()
            && world.consensus.state().contact(alice).is_some()
    );
    clear_objection(&world.ports(), &Actor::Realm, &LoginName::parse("alice").unwrap()).await.unwrap();
    assert_eq!(world.consensus.state().contact(alice), None);
}

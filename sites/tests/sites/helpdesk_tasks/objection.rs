//! "This was not me": the link in a notice, its lock, and the helpdesk's clean-up.

mod suspension;

use super::by_method::{
    add_app, at_methods, begin, by_factors, edit_policy, is_verified, next_code, send, subject,
};
use super::world_with_methods;
use super::*;
use crate::notify::{enable_email, letters};
use crate::perimeter::Wire;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::workflow::{Activity, UnlockAccount, WorkflowKind};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::RequestId;
use passquorum_sites_engine::user_methods;

const PATH: &str = "/self-service/not-me";
const LOCKED: &str = "Self-service is locked because";

fn realm(helpdesk: HelpdeskPolicy) -> World {
    let world = world_with_methods(helpdesk);
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    edit_policy(&world, |policy| policy.safeguards.objection_link = true);
    world
}

pub(super) fn links(world: &World) -> Vec<String> {
    let emails = letters(world);
    emails
        .iter()
        .flat_map(|email| email.text.lines())
        .filter(|line| line.contains(PATH))
        .map(str::to_owned)
        .collect()
}

async fn open_page(world: &World) -> Browser {
    let mut browser = Browser::new(world.dmz_router(Wire::to(world)));
    assert_eq!(browser.get(PATH).await.heading(), "This was not me");
    browser
}

pub(super) async fn confirm(world: &World, link: &str) -> StatusCode {
    open_page(world).await.submit(PATH, &[("link", link)]).await.status
}

async fn object(world: &World) {
    assert_eq!(confirm(world, &links(world)[0]).await, StatusCode::OK);
}

async fn is_locked(world: &World) -> bool {
    at_methods(world, "alice").await.get(STEP).await.html.contains(LOCKED)
}

async fn assign_passcode(world: &World, once: &str) -> String {
    let fields = named(world, "alice", once);
    let page =
        act(&mut hilda(world).await, "/helpdesk/passcode", &fields, &[("length", "10"), ("hours", "1")])
            .await;
    page.html.split_once("class=\"passcode\">").unwrap().1.split_once('<').unwrap().0.to_owned()
}

#[tokio::test]
async fn only_the_user_gets_a_link() {
    let world = realm(all());
    add_app(&world, "alice").await;
    assert_eq!((letters(&world).len(), links(&world).len()), (2, 1));
}

#[tokio::test]
async fn the_password_registers_nothing_while_an_objection_is_open() {
    let world = realm(all());
    let is_refused = async || {
        at_methods(&world, "alice")
            .await
            .get(STEP)
            .await
            .html
            .contains("You have no method that can confirm this.")
    };
    assign_passcode(&world, "1").await;
    assert!(!is_refused().await);
    object(&world).await;
    world.clock.forward(Span::hours(25));
    assert!(!is_locked(&world).await && is_refused().await);
}

#[tokio::test]
async fn only_its_clearing_ends_an_objection() {
    for level in [FeatureLevel::FLOOR, FeatureLevel::CURRENT] {
        let world = World::at_level(crate::fakes::config(), level);
        configure(&world, all());
        enable_email(&world, NoticeRecipients::default());
        edit_policy(&world, |policy| policy.safeguards.objection_link = true);
        crate::password_policies::change(&world, "alice", "Impostors-Own-71").await;
        object(&world).await;
        world.raise_to(FeatureLevel::CURRENT);
        let alice = subject(&world, "alice");
        let is_open = || world.consensus.state().has_open_objection(alice, world.clock.now());
        for (once, (path, _, fields)) in TASK_FORMS.into_iter().enumerate() {
            act(&mut hilda(&world).await, path, &named(&world, "alice", &once.to_string()), fields).await;
            assert!(is_open(), "{path} at level {level}");
        }
        let name = LoginName::parse("alice").unwrap();
        world.clock.forward(Span::days(400));
        let at = world.clock.now();
        let request = RequestId::Client(Uuid::new_v4());
        let sweep = Command { request, at, actor: Actor::Realm, detail: None, action: Action::Sweep };
        world.consensus.commit(sweep).unwrap();
        assert!(is_open(), "level {level}");
        user_methods::clear_objection(&world.ports(), &Actor::Realm, &name).await.unwrap();
        assert!(!is_open());
    }
}

#[tokio::test]
async fn a_repeated_objection_alerts_once() {
    let world = realm(all());
    add_app(&world, "alice").await;
    let link = links(&world).remove(0);
    let mut browser = open_page(&world).await;
    for _ in 0..2 {
        browser.get(PATH).await;
        assert_eq!(browser.submit(PATH, &[("link", &link)]).await.status, StatusCode::OK);
    }
    assert_eq!(confirm(&world, &link).await, StatusCode::FORBIDDEN);
    assert_eq!(letters(&world).iter().filter(|email| email.subject.contains("not me")).count(), 1);
}

#[tokio::test]
async fn a_repeated_objection_claims_no_lock_after_an_unlock() {
    let world = realm(all());
    add_app(&world, "alice").await;
    let link = links(&world).remove(0);
    let mut browser = open_page(&world).await;
    assert_eq!(browser.submit(PATH, &[("link", &link)]).await.status, StatusCode::OK);
    act(&mut hilda(&world).await, "/helpdesk/unlock", &named(&world, "alice", "1"), &[]).await;
    browser.get(PATH).await;
    assert_eq!(browser.submit(PATH, &[("link", &link)]).await.status, StatusCode::FORBIDDEN);
}

async fn obtain_approval(world: &World, operator: &mut Browser) {
    let request = [
        ("reason", "Called back on the desk phone"),
        ("task-AssignPasscode", "on"),
        ("task-ResetPassword", "on"),
    ];
    send(world, operator, "alice", &request).await;
    let id = world.consensus.state().approvals(world.clock.now()).next().unwrap().request.id.to_string();
    let mut admin = crate::staff::administrator(world).await;
    admin.get("/admin/approvals").await;
    admin.submit("/admin/approvals", &[("id", &id), ("decision", "approve")]).await;
}

#[tokio::test]
async fn an_objection_ends_what_was_approved_and_warns_the_next_approver() {
    let world = realm(HelpdeskPolicy { another_way: true, ..by_factors() });
    edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Staff].into());
    let mut operator = hilda(&world).await;
    obtain_approval(&world, &mut operator).await;
    act(
        &mut operator,
        "/helpdesk/passcode",
        &named(&world, "alice", "2"),
        &[("length", "10"), ("hours", "1")],
    )
    .await;
    assert!(has_passcode(&world) && is_verified(&mut operator, "alice").await);
    object(&world).await;
    assert!(!has_passcode(&world) && !is_verified(&mut operator, "alice").await);

    let request = [("reason", "Called back on the desk phone"), ("task-AssignPasscode", "on")];
    send(&world, &mut operator, "alice", &request).await;
    let page = crate::staff::administrator(&world).await.get("/admin/approvals").await;
    assert!(page.html.contains("may be the caller"));
}

#[tokio::test]
async fn the_approver_of_an_unlock_reads_that_it_can_clear_the_objection() {
    for (has_objected, task, is_told) in [
        (true, "task-UnlockProfile", true),
        (true, "task-ResetPassword", false),
        (false, "task-UnlockProfile", false),
    ] {
        let world = realm(HelpdeskPolicy { another_way: true, ..by_factors() });
        edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Staff].into());
        add_app(&world, "alice").await;
        if has_objected {
            object(&world).await;
        } else {
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "register", "alice").await;
            for _ in 0..5 {
                browser.post(STEP, &[("password", "A-Wrong-Guess")]).await;
            }
        }
        let request = [("reason", "Called back on the desk phone"), (task, "on")];
        send(&world, &mut hilda(&world).await, "alice", &request).await;
        let page = crate::staff::administrator(&world).await.get("/admin/approvals").await.html;
        assert!(page.contains("Called back"), "{page}");
        assert_eq!(page.contains("suspended methods work again"), is_told, "{task}");
    }
}

#[tokio::test]
async fn the_email_about_an_unlock_disputes_its_method() {
    let world = realm(all());
    let key = add_app(&world, "alice").await;
    crate::daily_tasks::send_all(&world);
    world.clock.forward(Span::hours(2));
    let steps = vec![crate::services::proof("app"), Activity::UnlockAccount(UnlockAccount::default())];
    crate::guards::set_steps(&world, WorkflowKind::UnlockAccount, steps);
    world.directory.edit("alice", |user| user.record.status.locked = true);
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "unlock-account", "alice").await;
    browser.post(STEP, &[("code", &next_code(&world, &key))]).await;
    browser.post(STEP, &[]).await;
    object(&world).await;
    assert_eq!(world.consensus.state().suspended_methods(subject(&world, "alice")).len(), 1);
}

fn has_passcode(world: &World) -> bool {
    world.consensus.state().passcode(subject(world, "alice"), world.clock.now()).is_some()
}

#[tokio::test]
async fn an_administrators_removal_ends_a_verification_and_an_approval() {
    for is_approval in [false, true] {
        let world = realm(HelpdeskPolicy { another_way: true, ..by_factors() });
        edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Staff].into());
        let key = add_app(&world, "alice").await;
        let mut operator = hilda(&world).await;
        if is_approval {
            obtain_approval(&world, &mut operator).await;
        } else {
            let run = begin(&world, &mut operator, "alice", "app").await;
            send(&world, &mut operator, "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
        }
        assert!(is_verified(&mut operator, "alice").await);
        let (actor, name) =
            (Actor::Administrator(subject(&world, "root")), LoginName::parse("alice").unwrap());
        user_methods::remove(&world.ports(), &actor, &name, user_methods::CredentialSelection::All)
            .await
            .unwrap();
        assert!(!is_verified(&mut operator, "alice").await, "{is_approval}");
    }
}

#[tokio::test]
async fn rewritten_links_work() {
    let world = realm(all());
    add_app(&world, "alice").await;
    let link = links(&world).remove(0);
    let (_, code) = link.split_once('#').unwrap();
    let (head, tail) = link.split_at(link.len() - 20);
    let wrap = |url: &str| {
        let encoded = url.replace('%', "%25").replace('#', "%23").replace('/', "%2F").replace('&', "%26");
        format!("https://links.example/?url={encoded}&data=1")
    };
    let redirect = crate::staff::look(&mut open_page(&world).await, &format!("{PATH}%23{code}")).await;
    assert_eq!(crate::staff::location(&redirect), format!("{PATH}#{code}"));
    let before = world.consensus.state();
    for rewritten in
        [link.replace('#', "%23"), wrap(&link), wrap(&wrap(&link)), format!("<{head}\r\n {tail}>")]
    {
        world.consensus.set_state(before.clone());
        assert_eq!(confirm(&world, &rewritten).await, StatusCode::OK, "{rewritten}");
        assert!(is_locked(&world).await);
    }
}

#[tokio::test]
async fn altered_and_expired_links_lock_nobody() {
    let world = realm(all());
    add_app(&world, "alice").await;
    let link = links(&world).remove(0);
    let without_tag = link.split_at(link.len() - 10).0;
    for altered in ["", without_tag, &format!("{without_tag}AAAAAAAAAA")] {
        assert_eq!(confirm(&world, altered).await, StatusCode::BAD_REQUEST);
    }
    world.clock.forward(Span::days(7));
    assert_eq!(confirm(&world, &link).await, StatusCode::FORBIDDEN);
    assert!(!is_locked(&world).await);
}

#[tokio::test]
async fn the_lock_shows_only_after_a_proof_and_expires() {
    let world = realm(all());
    add_app(&world, "alice").await;
    object(&world).await;
    for name in ["alice", "nobody"] {
        let mut browser = Browser::new(world.node("n1"));
        assert_eq!(start(&mut browser, "register", name).await.status, StatusCode::OK);
        assert!(!browser.post(STEP, &[("password", "Not-Her-Secret")]).await.html.contains(LOCKED));
    }
    assert!(is_locked(&world).await);
    world.clock.forward(Span::hours(24));
    assert!(!is_locked(&world).await);
}

#[tokio::test]
async fn only_a_passcode_from_after_the_objection_works() {
    let world = realm(all());
    let earlier = assign_passcode(&world, "1").await;
    object(&world).await;
    let mut browser = Browser::new(world.node("n1"));
    let form = start(&mut browser, "use-passcode", "alice").await;
    assert_eq!(browser.post(STEP, &[("passcode", &earlier)]).await.heading(), form.heading());
    let later = assign_passcode(&world, "2").await;
    let page = browser.post(STEP, &[("passcode", &later)]).await;
    assert!(page.status == StatusCode::OK && page.heading() != form.heading(), "{}", page.html);
}

#[tokio::test]
async fn staff_lose_their_session_but_can_sign_in() {
    let world = realm(all());
    world.directory.edit("hilda", |user| user.record.email = Some("hilda@corp.example".into()));
    world.directory.edit("hilda", |user| user.groups.push(dn("CN=Staff,DC=example,DC=com")));
    add_app(&world, "hilda").await;
    let mut session = hilda(&world).await;
    object(&world).await;
    assert!(!find(&mut session, "alice").await.html.contains("id=\"verdict\""));
    assert!(find(&mut hilda(&world).await, "alice").await.html.contains("id=\"verdict\""));
}

async fn object_to_administrators_passcode(world: &World) {
    let earlier = links(world);
    let name = LoginName::parse("alice").unwrap();
    user_methods::assign_passcode(&world.ports(), &Actor::Realm, &name, Span::hours(1), None).await.unwrap();
    let link = links(world).into_iter().find(|link| !earlier.contains(link)).unwrap();
    assert_eq!(confirm(world, &link).await, StatusCode::OK);
}

#[tokio::test]
async fn an_objection_ends_only_an_earlier_verification() {
    let world = realm(HelpdeskPolicy { another_way: true, ..by_factors() });
    let reason = [("reason", "Called back on the desk phone")];
    let mut browser = hilda(&world).await;
    send(&world, &mut browser, "alice", &reason).await;
    assert!(is_verified(&mut browser, "alice").await);
    object_to_administrators_passcode(&world).await;
    assert!(!is_verified(&mut browser, "alice").await);
    world.clock.forward(Span::minutes(1));
    send(&world, &mut browser, "alice", &reason).await;
    assert!(is_verified(&mut browser, "alice").await);
}

#[tokio::test]
async fn disputed_answers_verify_no_caller_and_are_removed() {
    for (age, is_disputed) in [(Span::minutes(5), true), (Span::hours(2), false)] {
        let world = realm(all());
        configure(&world, HelpdeskPolicy { verification: Some(VERIFIED), another_way: true, ..all() });
        enable_email(&world, NoticeRecipients { user: true, administrators: false });
        edit_policy(&world, |policy| policy.safeguards.objection_link = true);
        register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
        world.clock.forward(age);
        object_to_administrators_passcode(&world).await;
        let asks_questions = async || find(&mut hilda(&world).await, "alice").await.html.contains("answer-0");
        assert_eq!(asks_questions().await, !is_disputed);

        world.clock.forward(Span::hours(25));
        assert_eq!(asks_questions().await, !is_disputed);
        let mut browser = hilda(&world).await;
        let page = send(&world, &mut browser, "alice", &[("reason", "Called back on the desk phone")]).await;
        assert_eq!(page.html.contains("Remove these methods"), is_disputed);
        act(
            &mut browser,
            "/helpdesk/remove-method",
            &named(&world, "alice", "2"),
            &[("credential", "disputed")],
        )
        .await;
        assert_eq!(asks_questions().await, !is_disputed);
    }
}

#[tokio::test]
async fn the_lock_stops_a_change_of_the_password() {
    let world = realm(all());
    object_to_administrators_passcode(&world).await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "change-password", "alice").await;
    let fields =
        [("current", "Alice-0ld-Secret"), ("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];
    let page = browser.post(STEP, &fields).await;
    assert!(page.html.contains(LOCKED), "{}", page.html);
    assert_eq!(world.directory.user("alice").password, "Alice-0ld-Secret");
}

#[tokio::test]
async fn a_disputed_method_verifies_no_caller() {
    let world = realm(by_factors());
    let key = add_app(&world, "alice").await;
    edit_policy(&world, |policy| policy.safeguards.verify_by_number = true);
    let mut browser = hilda(&world).await;
    let offers = ["value=\"app\"", "<summary>Confirmation number</summary>"];
    let page = find(&mut browser, "alice").await;
    assert_eq!(offers.map(|offer| page.html.contains(offer)), [true; 2]);
    let run = begin(&world, &mut browser, "alice", "app").await;
    object(&world).await;
    let page = find(&mut browser, "alice").await;
    assert_eq!(offers.map(|offer| page.html.contains(offer)), [false; 2]);
    assert_eq!(page.html.matches("no number verifies a caller").count(), 1, "{}", page.html);
    send(&world, &mut browser, "alice", &[("run", &run), ("code", &next_code(&world, &key))]).await;
    assert!(!is_verified(&mut browser, "alice").await);
}

#[tokio::test]
async fn the_helpdesk_removes_only_disputed_methods_and_clears() {
    for (age, remaining) in [(Span::minutes(5), 0), (Span::hours(2), 1)] {
        let world = realm(all());
        add_app(&world, "alice").await;
        let first = links(&world).remove(0);
        world.clock.forward(age);
        assign_passcode(&world, "1").await;
        let link = links(&world).into_iter().find(|link| *link != first).unwrap();
        assert_eq!(confirm(&world, &link).await, StatusCode::OK);
        let mut browser = hilda(&world).await;
        assert!(find(&mut browser, "alice").await.html.contains("id=\"objection\""));
        act(
            &mut browser,
            "/helpdesk/remove-method",
            &named(&world, "alice", "2"),
            &[("credential", "disputed")],
        )
        .await;
        assert_eq!(world.consensus.state().credentials(subject(&world, "alice")).count(), remaining);
        act(&mut browser, "/helpdesk/unlock", &named(&world, "alice", "3"), &[]).await;
        assert!(!find(&mut browser, "alice").await.html.contains("The report is cleared."));
        act(&mut browser, "/helpdesk/unlock", &named(&world, "alice", "4"), &[("objection", "clear")]).await;
        assert!(find(&mut browser, "alice").await.html.contains("The report is cleared."));
        assert!(!is_locked(&world).await);
    }
}

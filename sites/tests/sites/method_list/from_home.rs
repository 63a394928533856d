//! What a user can do from home with the recommended safeguards: reset with a private address, and change a known password.

use super::*;
use crate::daily_tasks::send_all;
use crate::factors::{NEW_CODES, shown};
use crate::perimeter::Wire;
use passquorum_domain::authentication::credential::{Credential, CredentialKind};
use passquorum_domain::policy::profile::{
    AttributeVersion, DirectoryProfile, ProfileValue, RequirementsDigest,
};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::workflow::{Activity, PasswordAuthentication, WorkflowKind};
use passquorum_domain::ports::{Clock as _, Directory as _};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::CredentialId;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::configuration::safeguards::{PlanContext, Safeguard, SafeguardPlan};
use passquorum_sites_engine::profiles::profile_store::{self, RegisteredProfile};
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};
use passquorum_sites_engine::user_count;
use passquorum_sites_engine::user_methods::{self, CredentialSelection};
use passquorum_sites_engine::users::{self, credential_content};
use std::assert_matches;

pub(super) const HOME: &str = "ann@home.example";
const PASSWORD: &str = "Alice-0ld-Secret";
const NEW: &str = "Tide lamp cork 7";
const ADDRESS: &str = "3";
const CHANGE: [(&str, &str); 3] = [("current", PASSWORD), ("new", NEW), ("confirm", NEW)];

pub(crate) fn recommended() -> World {
    recommended_for(PolicyPreset::Standard)
}

pub(super) fn recommended_for(preset: PolicyPreset) -> World {
    let world = world(preset);
    enable_email(&world, NoticeRecipients::default());
    let context = PlanContext { now: world.clock.now(), keeps_administrator: false };
    let mut next = SafeguardPlan::new(&config(&world), context, Safeguard::is_default).next;
    // The address of the test's browsers.
    next.general.inside_networks = vec!["0.0.0.0/32".parse().unwrap()];
    world.consensus.configure(ConfigChange::Replace(Box::new(next)));
    world
}

fn subject(world: &World, name: &str) -> KeyedHash {
    users::subject(&world.ports(), &world.directory.user(name).record.user).unwrap()
}

fn has_address(world: &World) -> bool {
    world.consensus.state().private_address(subject(world, "alice")).is_some()
}

pub(crate) async fn store_private_address(world: &World, name: &str, address: &str) {
    let (subject, id) = (subject(world, name), CredentialId(Uuid::from_u128(0xadd)));
    let credential = Credential {
        id,
        kind: CredentialKind::PrivateAddress,
        content: credential_content::seal(&*world.vault, subject, id, String::new(), address).unwrap(),
        added: world.clock.now(),
        last_used: None,
        counter: 0,
        drift: 0,
        codes: Default::default(),
    };
    world.ports().commit(Actor::Realm, Action::AddCredential { subject, credential }).await.unwrap();
}

async fn write_profile(world: &World, value: impl FnOnce(&DirectoryProfile) -> ProfileValue) {
    let user = world.directory.user("alice");
    let version = AttributeVersion { attribute: "comment".into(), version: Some(user.profile_version) };
    let current = DirectoryProfile::in_single_attribute(user.profile, version);
    world.directory.write_profile(&user.record.user, &current, Some(&value(&current))).await.unwrap();
}

pub(crate) async fn store_in_profile(world: &World, is_address_guarded: bool) {
    let profile =
        QaProfile { private_address: HOME.parse().ok(), is_address_guarded, ..QaProfile::default() };
    let registered = RegisteredProfile { profile, requirements: RequirementsDigest::NONE };
    let guid = world.directory.user("alice").record.user.guid;
    write_profile(world, |current| profile_store::seal(&*world.vault, guid, registered, current).unwrap())
        .await;
}

fn set_alias(world: &World, alias: &str) {
    let attribute = ("alice".into(), "proxyAddresses".into());
    world.directory.details.lock().unwrap().insert(attribute, format!("smtp:{alias}"));
}

/// Sends the form that asks for a code, and enters the one that reaches the private mailbox.
pub(crate) async fn enter_code(world: &World, browser: &mut Browser, request: (&str, &str)) -> Page {
    world.clock.forward(Span::seconds(30));
    browser.post(STEP, &[request]).await;
    let email = letters(world).into_iter().find(|email| email.to.as_str() == HOME);
    let text = email.map_or("000000".to_owned(), |email| email.text);
    let code: String = text.chars().filter(char::is_ascii_digit).take(6).collect();
    send_all(world);
    browser.post(STEP, &[("code", &code)]).await
}

pub(crate) async fn add_address(world: &World, browser: &mut Browser) -> Page {
    press(browser, "add-private-address").await;
    enter_code(world, browser, ("address", HOME)).await
}

pub(crate) async fn from_home(world: &World, task: &str) -> (Browser, Page) {
    world.clock.forward(Span::seconds(30));
    let mut browser = Browser::new(world.dmz_router(Wire::to(world)));
    let page = start(&mut browser, task, "alice").await;
    (browser, page)
}

/// The page after the app and then the private address, which is chosen even if it is not offered.
async fn by_app_and_address(world: &World, task: &str, key: &TotpKey) -> (Browser, Page) {
    send_all(world);
    let (mut browser, _) = from_home(world, task).await;
    let mut page = by(&mut browser, APP, &[("code", &code(world, key, 0))]).await;
    if page.status == StatusCode::OK {
        page = enter_code(world, &mut browser, ("method", ADDRESS)).await;
    }
    (browser, page)
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Address {
    None,
    Registered,
    BesideForeignValue,
    GuardedInProfile,
    OlderThanFirstFactor,
    NowAnAlias,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Rule {
    Recommended,
    SettingOff,
    PolicyNeedsTwo,
    Operator,
    OperatorWithoutStricterList,
}

#[tokio::test]
async fn the_address_counts_only_as_the_added_method_of_an_ordinary_user_and_the_verdict_agrees() {
    use Address::{BesideForeignValue, GuardedInProfile, NowAnAlias, OlderThanFirstFactor, Registered};
    use Rule::{Operator, OperatorWithoutStricterList, PolicyNeedsTwo, Recommended, SettingOff};
    let addresses =
        [Address::None, Registered, BesideForeignValue, GuardedInProfile, OlderThanFirstFactor, NowAnAlias];
    let rules = [SettingOff, PolicyNeedsTwo, Operator, OperatorWithoutStricterList];
    let cases = addresses
        .map(|address| (address, Recommended))
        .into_iter()
        .chain(rules.map(|rule| (Registered, rule)));
    for (address, rule) in cases {
        let world = recommended();
        if address == BesideForeignValue {
            write_profile(&world, |_| ProfileValue {
                sealed: Blob::from(&b"of another product"[..]),
                digest: None,
            })
            .await;
        }
        let mut browser = alice(&world).await;
        let key = add_app(&world, &mut browser, 0).await;
        match address {
            Address::None => {}
            GuardedInProfile | OlderThanFirstFactor => {
                store_in_profile(&world, address == GuardedInProfile).await
            }
            Registered | BesideForeignValue | NowAnAlias => drop(add_address(&world, &mut browser).await),
        }
        if address == NowAnAlias {
            set_alias(&world, HOME);
        }
        if matches!(rule, Operator | OperatorWithoutStricterList) {
            world
                .directory
                .edit("alice", |user| user.groups.push(crate::fakes::config().helpdesk.remove(0).group));
        }
        edit_policy(&world, |policy| {
            policy.safeguards.outside_private_address = rule != SettingOff;
            let list = policy.methods.as_mut().unwrap();
            list.needs.methods = 1 + u8::from(rule == PolicyNeedsTwo);
            list.privileged.take_if(|_| rule == OperatorWithoutStricterList);
        });
        let counts =
            rule == Recommended && matches!(address, Registered | BesideForeignValue | GuardedInProfile);
        let case = format!("{address:?}, {rule:?}");

        let explained =
            explanation::explain(&world.ports(), &LoginName::parse("alice").unwrap()).await.unwrap();
        assert_matches!(explained, PolicyExplanation::One { verdict, .. } if verdict.can_reset_outside == counts,
            "{case}");
        let page = find(&mut hilda(&world).await, "alice").await.html;
        assert_eq!(
            page.contains("in combination: Authenticator app, Private email address"),
            counts,
            "{case}: {page}"
        );
        let (census, _) = user_count::take_census(&world.ports(), &config(&world)).await.unwrap();
        let anywhere: u64 = census.policies.iter().map(|policy| policy.can_reset - policy.inside_only).sum();
        assert_eq!(anywhere, u64::from(counts || address == NowAnAlias), "a listing has no aliases: {case}");

        let (_, page) = by_app_and_address(&world, "unlock-account", &key).await;
        assert_eq!(page.has_message("done-title-not-locked"), counts, "{case}: {}", page.html);
        let (mut browser, _) = by_app_and_address(&world, "forgot-password", &key).await;
        choose(&mut browser, NEW).await;
        assert_eq!(world.directory.user("alice").password == NEW, counts, "{case}");
    }
}

#[tokio::test]
async fn the_address_is_never_a_first_method() {
    let world = recommended();
    let (mut browser, overview) = overview(&world, "alice", PASSWORD).await;
    assert!(!overview.html.contains("add-private-address"), "{}", overview.html);
    add_address(&world, &mut browser).await;
    assert!(!has_address(&world) && world.directory.user("alice").profile.is_none());

    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    add_address(&world, &mut browser).await;
    for (mut browser, choice) in [from_home(&world, "forgot-password").await, forgot(&world, "alice").await] {
        assert!(!choice.html.contains("by email"), "{}", choice.html);
        browser.post(STEP, &[("method", ADDRESS)]).await;
        let page = enter_code(&world, &mut browser, ("send", "on")).await;
        assert_eq!((page.heading(), letters(&world).len()), (choice.heading(), 0));
    }
}

#[tokio::test]
async fn a_user_without_a_mailbox_is_led_to_the_address_that_their_reset_needs() {
    let world = recommended();
    edit_policy(&world, |policy| policy.safeguards.require_notification = true);
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    world.directory.edit("alice", |user| user.record.email = None);
    let (mut browser, first) = overview(&world, "alice", PASSWORD).await;
    assert!(first.html.contains("Register more methods first"), "{}", first.html);
    let key = add_app(&world, &mut browser, 0).await;
    assert!(browser.get(STEP).await.html.contains("Add a private email address first"));
    add_address(&world, &mut browser).await;
    choose(&mut by_app_and_address(&world, "forgot-password", &key).await.0, NEW).await;
    assert_eq!(world.directory.user("alice").password, NEW);
}

#[tokio::test]
async fn staff_are_not_advised_to_add_an_address() {
    let world = recommended();
    let (mut browser, _) = overview(&world, "root", "Rita-0ld-Secret").await;
    add_passkey(&mut browser, 1).await;
    assert!(!browser.get(STEP).await.html.contains("data-recommended"));
}

#[tokio::test]
async fn the_removal_of_all_methods_takes_the_address_and_the_password_cannot_put_one_back() {
    let world = recommended();
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    add_address(&world, &mut browser).await;
    let name = LoginName::parse("alice").unwrap();
    user_methods::remove(&world.ports(), &Actor::Realm, &name, CredentialSelection::All).await.unwrap();
    add_address(&world, &mut alice(&world).await).await;
    assert!(!has_address(&world));
}

#[tokio::test]
async fn no_address_of_the_work_mailbox_is_accepted() {
    let world = recommended();
    set_alias(&world, "a.ames@brand.example");
    world.directory.edit("alice", |user| user.record.upn = Some("alice@logon.example".into()));
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    press(&mut browser, "add-private-address").await;
    send_all(&world);
    for address in
        ["alice@corp.example", "A.Ames@Brand.example", "a.ames+x@brand.example", "alice@logon.example"]
    {
        let page = browser.post(STEP, &[("address", address)]).await;
        assert_eq!(
            (page.heading(), letters(&world).len()),
            ("Register a private email address", 0),
            "{address}"
        );
    }
}

#[tokio::test]
async fn a_first_app_brings_recovery_codes_and_then_the_offer_of_an_address() {
    let world = recommended();
    let mut browser = alice(&world).await;
    let key = TotpKey::parse(shown(&press(&mut browser, "add-app").await)).unwrap();
    let (mut repeated, typed) = (browser.clone(), code(&world, &key, 0));
    let codes = browser.post(STEP, &[("code", &typed)]).await;
    assert_eq!(codes.heading(), NEW_CODES);
    assert_eq!(shown(&repeated.post(STEP, &[("code", &typed)]).await), shown(&codes));
    let first = shown(&codes).lines().next().unwrap();
    let page = by(&mut forgot(&world, "alice").await.0, RECOVERY, &[("code", first)]).await;
    assert_eq!(page.heading(), METHODS, "they count as soon as they are shown");

    let overview = browser.post(STEP, &[]).await;
    assert!(between(&overview, "data-recommended", "</button>").contains("add-private-address"));
    assert!(!overview.html.contains("You have enough"));
    let complete = add_address(&world, &mut browser).await.html;
    assert!(complete.contains("You have enough") && !complete.contains("data-recommended"));
    let device = passquorum_factors::passkey::SoftwareAuthenticator {
        seed: [1; 32],
        origin: crate::factors::SITE.into(),
        counter: 0,
    };
    let response = device.create(&options(&press(&mut browser, "add-passkey").await)).unwrap();
    let page = browser.post(STEP, &[("passkey", &response)]).await;
    assert!(page.html.contains("9 left"), "her codes stay: {}", page.html);
}

#[tokio::test]
async fn the_address_gets_notices_and_an_objection_suspends_it_until_it_is_removed() {
    let world = recommended();
    let mut browser = alice(&world).await;
    let key = add_app(&world, &mut browser, 0).await;
    add_address(&world, &mut browser).await;
    world.clock.forward(Span::days(9));
    let (mut browser, _) = by_app_and_address(&world, "forgot-password", &key).await;
    send_all(&world);
    choose(&mut browser, NEW).await;
    let state = world.consensus.state();
    assert!(state.private_address(subject(&world, "alice")).unwrap().last_used.is_some());
    let notice = letters(&world).into_iter().find(|email| email.to.as_str() == HOME).unwrap();
    let link = notice.text.lines().find(|line| line.contains("/not-me")).unwrap();
    browser.get("/self-service/not-me").await;
    browser.submit("/self-service/not-me", &[("link", link)]).await;

    let page = find(&mut hilda(&world).await, "alice").await;
    assert!(between(&page, "Private email address: ", "</div>").contains("Suspended"), "{}", page.html);
    send_all(&world);
    let name = LoginName::parse("alice").unwrap();
    let passcode = assign_passcode(&world.ports(), &Actor::Realm, &name, Span::hours(1), None).await.unwrap();
    let (mut browser, _) = from_home(&world, "use-passcode").await;
    assert_eq!(browser.post(STEP, &[("passcode", &passcode.passcode)]).await.heading(), METHODS);
    assert!(!has_address(&world), "an impostor may have registered it");
    assert!(letters(&world).iter().all(|email| email.to.as_str() != HOME));
    add_app(&world, &mut browser, 0).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn a_known_password_is_changed_from_home_only_with_a_method() {
    type Edit = fn(&mut crate::fakes::FakeUser);
    let accounts: [Edit; 2] = [|_| {}, |user| user.record.status.must_change_password = true];
    for edit in accounts {
        let world = recommended();
        let (mut browser, _) = from_home(&world, "change-password").await;
        let page = browser.post(STEP, &[("password", PASSWORD)]).await;
        assert!(
            page.html.contains("for a temporary access code") && page.html.contains("start/use-passcode")
        );
        let mut registration = alice(&world).await;
        let key = add_app(&world, &mut registration, 0).await;
        add_address(&world, &mut registration).await;
        world.directory.edit("alice", edit);

        let (mut browser, _) = from_home(&world, "change-password").await;
        browser.post(STEP, &CHANGE).await;
        let choice = browser.post(STEP, &[("password", PASSWORD)]).await;
        assert!(
            choice.takes("app") && !choice.takes("recovery-code") && !choice.has_message("method-mail-code")
        );
        browser.post(STEP, &CHANGE).await;
        press(&mut browser, "confirm-app").await;
        browser.post(STEP, &CHANGE).await;
        assert_eq!(world.directory.user("alice").password, PASSWORD);
        browser.post(STEP, &[("code", &code(&world, &key, 0))]).await;
        let done = browser.post(STEP, &CHANGE).await;
        assert_eq!(world.directory.user("alice").password, NEW, "{}", done.html);
        assert!(!done.html.contains("start/register"));
        assert_eq!(from_home(&world, "my-notifications").await.1.status, StatusCode::FORBIDDEN);
    }
}

#[tokio::test]
async fn the_password_alone_finds_no_detour_from_home() {
    let world = recommended();
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "change-password", "alice").await;
    browser.post(STEP, &[("password", PASSWORD)]).await;
    browser.node = world.dmz_router(Wire::to(&world));
    browser.post(STEP, &CHANGE).await;

    edit_policy(&world, |policy| {
        policy.safeguards.outside_methods = None;
        let change =
            policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::ManagePasswords);
        change.unwrap().activities =
            vec![Activity::AuthenticateWithPassword(PasswordAuthentication {}), crate::factors::reset()];
    });
    assert_eq!(from_home(&world, "change-password").await.1.status, StatusCode::FORBIDDEN);
    assert_eq!(world.directory.user("alice").password, PASSWORD);
}

#[tokio::test]
async fn a_change_ends_with_an_offer_to_register_where_that_would_work() {
    for has_deadline_passed in [false, true] {
        let world = recommended();
        let yesterday =
            passquorum_domain::types::utc::Date::from_timestamp(world.clock.now().minus(Span::days(1)));
        edit_policy(&world, |policy| {
            policy.safeguards.registration_until = has_deadline_passed.then_some(yesterday)
        });
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "change-password", "alice").await;
        let done = browser.post(STEP, &CHANGE).await;
        assert_eq!(world.directory.user("alice").password, NEW);
        assert_eq!(done.html.contains("start/register"), !has_deadline_passed, "{}", done.html);
    }
}

#[tokio::test]
async fn only_the_review_of_the_dashboards_advice_lifts_a_stored_restriction() {
    let world = recommended();
    let mut earlier = config(&world);
    for (name, is_on) in
        [("change-needs-method", false), ("password-tasks-inside", true), ("registration-deadline", true)]
    {
        let safeguard = Safeguard::find(name).unwrap();
        match is_on {
            true => safeguard.turn_on(&mut earlier, world.clock.now()),
            false => safeguard.turn_off(&mut earlier),
        }
    }
    let context = PlanContext { now: world.clock.now(), keeps_administrator: false };
    let applied =
        SafeguardPlan::new(&earlier, context, Safeguard::is_default).next.policies.remove(0).safeguards;
    assert!(
        applied.registration_days.is_some()
            && applied.inside_only_tasks.contains(&WorkflowKind::ManagePasswords)
    );

    let expected = policy(&world).safeguards;
    world.consensus.configure(ConfigChange::Replace(Box::new(earlier)));
    let mut root = administrator(&world).await;
    for name in ["password-tasks-inside", "registration-deadline"] {
        let path = format!("/admin/safeguards/switch/{name}");
        assert!(root.get("/admin/").await.html.contains(&path));
        let fields = fields_of(&root.get(&path).await);
        let before = policy(&world);
        let pairs: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let review = root.submit("/admin/safeguards", &pairs).await;
        assert_eq!(policy(&world), before, "{}", review.html);
        send(&mut root, "/admin/safeguards", &fields).await;
    }
    assert_eq!(policy(&world).safeguards, expected);
    assert!(!root.get("/admin/").await.html.contains("/admin/safeguards/switch"));
    edit_policy(&world, |policy| policy.safeguards.approvers = [ApproverKind::Manager].into());
    assert!(root.get("/admin/").await.html.contains("/admin/safeguards/switch/registration-deadline"));
}

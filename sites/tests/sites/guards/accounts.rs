//! Which account a name means, and which accounts' passwords are tried or set.

use super::*;
use crate::fakes::{CONNECTION, config};
use crate::plans;
use passquorum_domain::directory::{DomainLockout, LockoutPolicy, LoginName};
use passquorum_sites_engine::users::{self, UserMatch};

#[tokio::test]
async fn turning_kerberos_on_warns_of_offline_guesses() {
    let ports = World::new().ports();
    let mut next = config();
    let domain = serde_json::json!({ "connection": CONNECTION });
    next.general.factors.staff.kerberos.push(serde_json::from_value(domain).unwrap());
    for (current, is_expected) in [(&config(), true), (&next, false)] {
        let warnings = plans::warnings(&ports, current, &next).await;
        assert_eq!(warnings.concat().contains("32 random characters"), is_expected);
    }
}

#[tokio::test]
async fn only_the_name_page_takes_the_one_enabled_and_served_namesake() {
    let name = LoginName::parse("shared@example.com").unwrap();
    for (other, is_disabled, expected) in
        [("olga", false, Some("alice")), ("bob", true, Some("alice")), ("bob", false, None)]
    {
        let world = World::new();
        for account in ["alice", other] {
            world.directory.edit(account, |user| user.record.email = Some(name.to_string()));
        }
        world.directory.edit(other, |user| user.record.status.disabled = is_disabled);
        let chosen = match users::find_near(&world.ports(), &config(), &name, None).await.unwrap() {
            UserMatch::One(matches) => Some(matches.first.record.account.clone()),
            UserMatch::NotFound | UserMatch::Ambiguous => None,
        };
        assert_eq!(chosen.as_deref(), expected, "{other}");
        assert!(matches!(users::find(&world.ports(), &config(), &name).await.unwrap(), UserMatch::Ambiguous));
    }
}

#[tokio::test]
async fn a_pso_limits_attempts_only_if_it_reaches_a_served_user_or_staff() {
    for (assigned, expected) in [("olga", 3), ("bob", 1), ("hilda", 1)] {
        let world = World::new();
        world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
        world.directory.add_lockout(LockoutPolicy {
            pso: Some("CN=Strict".to_owned()),
            lockout: DomainLockout::new(2, Some(Span::days(1))),
            users: Some(vec![world.directory.user(assigned).record.user]),
        });
        for account in ["root", "root", "root", "olga"] {
            sign_in(&mut Browser::new(world.node("n1")), "admin", account, "Guess-1234").await;
        }
        assert_eq!(world.directory.passwords_tried(), expected, "{assigned}");
        let notices = passquorum_sites_engine::configuration::notices::list(&world.ports()).await;
        assert_eq!(notices.iter().any(|notice| notice.what.contains("CN=Strict")), expected == 1);
    }
}

#[tokio::test]
async fn a_smart_card_account_gets_a_password_only_if_its_policy_allows_it() {
    for is_allowed in [false, true] {
        let world = realm();
        add_answers(&world, "alice").await;
        edit_policy(&world, |policy| policy.safeguards.allow_smart_card_passwords = is_allowed);
        world.directory.edit("alice", |user| user.record.status.smart_card_required = true);
        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "alice").await;
        let page = browser.post(STEP, &ANSWERS).await;
        assert_eq!(page.html.contains("requires a smart card"), !is_allowed, "{}", page.html);
        help(&world, "reset", "alice", &[("how", "made")]).await;
        assert_eq!(world.directory.user("alice").password != "Alice-0ld-Secret", is_allowed);
    }
}

#[tokio::test]
async fn administrators_see_logon_limits() {
    let world = realm();
    world
        .directory
        .edit("alice", |user| user.edit_logon_state = |state| state.obstacles.has_hour_limit = true);
    let explained = standing::explain(&world, "alice").await;
    assert_eq!(explained["standing"]["text"], "ordinary user, may log on only at certain hours");
}

#[tokio::test]
async fn an_account_whose_flags_are_hidden_gets_no_task_and_raises_a_finding() {
    let world = World::new();
    crate::helpdesk_tasks::configure(&world, all());
    crate::browser::register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let mut first_pages = Vec::new();
    for is_hidden in [true, false] {
        world.directory.edit("alice", |user| user.record.status.is_hidden = is_hidden);
        let mut browser = Browser::new(world.node("n1"));
        first_pages.push(start(&mut browser, "forgot-password", "alice").await.heading().to_owned());
        assert_eq!(browser.post(STEP, &ANSWERS).await.heading() == "Choose a new password", !is_hidden);
        let findings = world.ports().consensus.board().list();
        assert_eq!(findings.iter().any(|finding| finding.code.as_str() == "hidden-flags"), is_hidden);
        let reset = act(
            &mut hilda(&world).await,
            "/helpdesk/reset",
            &named(&world, "alice", "1"),
            &[("how", "made")],
        )
        .await;
        assert_eq!(world.directory.user("alice").password == "Alice-0ld-Secret", is_hidden, "{}", reset.html);
    }
    assert_eq!(first_pages[0], first_pages[1]);
}

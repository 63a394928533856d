//! The private addresses, merged pages, sponsors' passwords, roots of tokens and paused periods of feature level 11: how a release
//! records them, and that they keep their effect.

use super::ninth_level::{is_passcode_accepted, text};
use super::recording::{add_realm, held};
use super::tenth_level::{
    PERIOD_DAYS, disable, inviting_realm, is_period_over, run_tasks_after, unchanged_and_changed,
};
use super::{NEW, Released, typed};
use crate::api::objections::object;
use crate::browser::{Browser, STEP, start};
use crate::daily_tasks::send_all;
use crate::factors::{add_app, add_codes, between, code, overview, press};
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::subject;
use crate::helpdesk_tasks::{act, all, configure, hilda, named};
use crate::method_list::from_home::{add_address, enter_code, from_home, recommended};
use crate::perimeter::Wire;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::ApiTokenId;
use passquorum_domain::types::time::Span;
use serde_json::{Value, json};
use uuid::Uuid;

const PASSWORD: &str = "Alice-0ld-Secret";
/// How long Alice's registration period has run before her account is disabled.
const USED_DAYS: u16 = 10;

pub(super) async fn record() -> Value {
    json!({
        "from home": Box::pin(record_runs_from_home()).await,
        "merged page": Box::pin(record_merged_page()).await,
        "passcode": Box::pin(record_passcode()).await,
        "tokens": Box::pin(record_tokens()).await,
        "pause": Box::pin(record_pause()).await,
    })
}

fn at_home(released: &Released, name: &str) -> Browser {
    let mut browser = released.browser(name);
    browser.node = released.world.dmz_router(Wire::to(&released.world));
    browser
}

/// Alice has an app and a private address. Her reset has passed the app, and her change the password.
async fn record_runs_from_home() -> Value {
    let world = recommended();
    let (mut registration, _) = overview(&world, "alice", PASSWORD).await;
    let key = add_app(&world, &mut registration, 0).await;
    add_address(&world, &mut registration).await;
    send_all(&world);
    let (mut reset, _) = from_home(&world, "forgot-password").await;
    reset.post(STEP, &[("code", &code(&world, &key, 0))]).await;
    let (mut change, _) = from_home(&world, "change-password").await;
    change.post(STEP, &[("password", PASSWORD)]).await;
    add_realm(
        &world,
        json!({ "reset": held(&reset), "change": held(&change), "code": code(&world, &key, 0) }),
    )
}

#[tokio::test]
async fn a_private_address_completes_a_reset_from_home() {
    for released in Released::all_at("/level 11/from home") {
        let mut browser = at_home(&released, "reset");
        let page = enter_code(&released.world, &mut browser, ("method", "3")).await;
        assert_eq!(page.heading(), "Choose a new password");
        browser.post(STEP, &NEW).await;
        released.assert_reset();
    }
}

#[tokio::test]
async fn a_change_from_home_goes_on_only_with_a_method() {
    for released in Released::all_at("/level 11/from home") {
        let change = [("current", PASSWORD), NEW[0], NEW[1]];
        let mut browser = at_home(&released, "change");
        browser.post(STEP, &change).await;
        assert_eq!(released.world.directory.user("alice").password, PASSWORD);
        press(&mut browser, "confirm-app").await;
        browser.post(STEP, &[("code", text(&released, "code"))]).await;
        browser.post(STEP, &change).await;
        released.assert_reset();
    }
}

async fn record_merged_page() -> Value {
    let world = recommended();
    let (mut registration, _) = overview(&world, "alice", PASSWORD).await;
    let key = add_app(&world, &mut registration, 0).await;
    let codes = add_codes(&mut registration).await;
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", "alice").await;
    add_realm(&world, json!({ "run": held(&browser), "app": code(&world, &key, 0), "recovery": codes[0] }))
}

#[tokio::test]
async fn an_open_page_takes_an_apps_code_or_a_recovery_code() {
    for (method, heading) in [("app", "Choose a new password"), ("recovery", "Your methods")] {
        for released in Released::all_at("/level 11/merged page") {
            released
                .world
                .directory
                .edit("alice", |user| user.record.email = Some("alice@corp.example".into()));
            let page = released.browser("run").post(STEP, &[("code", text(&released, method))]).await;
            assert_eq!(page.heading(), heading, "{}", page.html);
        }
    }
}

async fn record_passcode() -> Value {
    let world = World::new();
    configure(&world, all());
    let user = named(&world, "alice", "1");
    let page = act(&mut hilda(&world).await, "/helpdesk/passcode", &user, &[("length", "10")]).await;
    let passcode = between(&page, "class=\"passcode\">", "<");
    let issued = add_realm(&world, json!({ "passcode": passcode }));
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "use-passcode", "alice").await;
    browser.post(STEP, &[("passcode", passcode)]).await;
    json!({ "issued": issued, "spent": add_realm(&world, json!({ "run": held(&browser) })) })
}

fn set_operators_password(world: &World) {
    world.clock.forward(Span::seconds(1));
    world.directory.edit("hilda", |user| user.record.password_set = Some(world.clock.now()));
}

#[tokio::test]
async fn a_new_password_of_the_operator_ends_a_passcode_and_its_run() {
    for (released, is_changed) in unchanged_and_changed("/level 11/passcode/issued") {
        if is_changed {
            set_operators_password(&released.world);
        }
        assert_eq!(is_passcode_accepted(&released.world, text(&released, "passcode")).await, !is_changed);
    }
    for (released, is_changed) in unchanged_and_changed("/level 11/passcode/spent") {
        if is_changed {
            set_operators_password(&released.world);
        }
        let page = released.browser("run").get(STEP).await;
        assert_eq!(page.status.is_success(), !is_changed, "{}", page.html);
    }
}

/// An administrator's token has made another, and was then revoked.
async fn record_tokens() -> Value {
    let world = World::new();
    let root = subject(&world, "root");
    let [first, second] = [1, 2].map(|number| ApiTokenId(Uuid::from_u128(number)));
    for (actor, id) in [(Actor::Administrator(root), first), (Actor::ApiToken(first), second)] {
        let token = json!({ "id": id, "secret": root, "name": "script", "scopes": ["read"] });
        world.ports().commit(actor, typed(&json!({ "CreateApiToken": token }))).await.unwrap();
    }
    world.consensus.apply(Action::RevokeApiToken(first)).unwrap();
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn an_objection_revokes_a_token_whose_maker_is_gone() {
    for released in Released::all_at("/level 11/tokens") {
        for (account, remaining) in [("hilda", 1), ("root", 0)] {
            object(&released.world, account).await;
            assert_eq!(released.world.consensus.state().api_tokens().count(), remaining, "{account}");
        }
    }
}

async fn record_pause() -> Value {
    let world = inviting_realm().await;
    disable(&world, "alice");
    run_tasks_after(&world, USED_DAYS).await;
    add_realm(&world, json!({}))
}

#[tokio::test]
async fn a_paused_registration_period_goes_on_with_its_remaining_days() {
    for released in Released::all_at("/level 11/pause") {
        // The directory is not recorded, so Alice is enabled again.
        run_tasks_after(&released.world, PERIOD_DAYS).await;
        for (days, is_over) in [(PERIOD_DAYS - USED_DAYS, false), (1, true)] {
            released.world.clock.forward(Span::days(days.into()));
            assert_eq!(is_period_over(&released.world).await, is_over);
        }
    }
}

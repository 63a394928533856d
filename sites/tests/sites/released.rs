//! Runs and sessions that a release sealed go on in this one, at the floor and at the current feature level.
//! `tests/golden/README.md` describes `cookies.json`.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod eleventh_level;
mod ninth_level;
mod recording;
mod tenth_level;

use crate::browser::{ANSWERS, Browser, Page, STEP, start};
use crate::fakes::World;
use crate::helpdesk_tasks::{act, named};
use crate::method_list::first_password;
use crate::staff::{location, look};
use axum::body::Body;
use http::{Request, StatusCode};
use passquorum_domain::policy::profile::ProfileValue;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::PeerAddress;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

const RELEASES: [&str; 5] = ["13072faf", "8474ecdc", "0df1c4b8", "0e2f6011", "66eb5fee"];
const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];
const FACTOR: &str = "/admin/sign-in/factor";

fn golden(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden").join(release).join("cookies.json")
}

fn typed<T: DeserializeOwned>(value: &Value) -> T {
    serde_json::from_value(value.clone()).unwrap()
}

/// The realm as a release left it, and what its visitors hold.
struct Released {
    world: World,
    held: Value,
}

impl Released {
    /// Each release at the floor, and at the current feature level.
    fn all() -> impl Iterator<Item = Self> {
        Self::all_at("")
    }

    /// The same for a further realm in the file, from the releases that have it.
    fn all_at(pointer: &str) -> impl Iterator<Item = Self> {
        static FILES: LazyLock<[Value; RELEASES.len()]> = LazyLock::new(|| {
            RELEASES.map(|release| serde_json::from_slice(&std::fs::read(golden(release)).unwrap()).unwrap())
        });
        let realms: Vec<_> = FILES.iter().filter_map(|file| file.pointer(pointer)).cloned().collect();
        assert!(!realms.is_empty(), "no release has {pointer}");
        let levels = [FeatureLevel::FLOOR, FeatureLevel::CURRENT];
        realms.into_iter().flat_map(move |held| levels.map(|level| Self::of(held.clone(), level)))
    }

    fn of(held: Value, level: FeatureLevel) -> Self {
        let world = World::new();
        let mut state = RealmState::default();
        for (key, cell) in typed::<Vec<_>>(&held["state"]) {
            state.restore_cell(key, cell).unwrap();
        }
        world.consensus.set_state(state);
        world.clock.forward(typed::<Timestamp>(&held["now"]).since(world.clock.now()));
        let profile =
            typed::<Option<_>>(&held["profile"]).map(|(sealed, digest)| ProfileValue { sealed, digest });
        world.directory.edit("alice", |alice| alice.profile = profile);
        world.raise_to(FeatureLevel::FLOOR);
        // The raise itself ends the sessions of staff without a second factor, which these visitors are.
        if level == FeatureLevel::CURRENT {
            world.keep_choices();
        }
        Self { world, held }
    }

    fn browser(&self, name: &str) -> Browser {
        let mut browser = Browser::new(self.world.node("n2"));
        (browser.cookies, browser.csrf, browser.step) = typed(&self.held[name]);
        browser
    }

    fn assert_reset(&self) {
        assert_eq!(self.world.directory.user("alice").password, NEW[0].1);
    }
}

/// Sends a request to the API, which must accept it.
async fn call(world: &World, token: &Value, path: &str, body: Value) -> Value {
    let request = Request::post(format!("/api/v1/{path}"))
        .header("authorization", token.as_str().unwrap())
        .header("idempotency-key", path)
        .extension(PeerAddress([192, 0, 2, 7].into()));
    let answer =
        Browser::new(world.node("n1")).send(request.body(Body::from(body.to_string())).unwrap()).await;
    assert_eq!(answer.status, StatusCode::OK, "{path}: {}", answer.html);
    serde_json::from_str(&answer.html).unwrap()
}

fn fields(fields: &[(&str, &str)]) -> Value {
    fields.iter().copied().collect()
}

fn alice(world: &World, proof: &Value) -> Value {
    let guid = world.directory.user("alice").record.user.guid.to_string();
    json!({ "name": "EXAMPLE\\alice", "guid": guid, "proof": proof })
}

/// Begins Alice's reset under the preset `standard`, and enters a code of her app.
async fn enter_app_code(browser: &mut Browser, code: &str) -> Page {
    start(browser, "forgot-password", "alice").await;
    browser.post(STEP, &[("method", "1")]).await;
    browser.post(STEP, &[("code", code)]).await
}

#[tokio::test]
async fn a_run_goes_on_before_its_proof() {
    recording::write_if_requested().await;
    for released in Released::all() {
        let mut browser = released.browser("before the proof");
        assert_eq!(browser.post(STEP, &ANSWERS).await.heading(), "Choose a new password");
        browser.post(STEP, &NEW).await;
        released.assert_reset();
    }
}

#[tokio::test]
async fn a_run_goes_on_after_its_proof() {
    for released in Released::all() {
        assert_eq!(
            released.browser("after the proof").post(STEP, &NEW).await.heading(),
            "Your password has been changed"
        );
        released.assert_reset();
    }
}

#[tokio::test]
async fn staff_stay_signed_in() {
    for released in Released::all() {
        for (name, path) in [("administrator", "/admin/"), ("operator", "/helpdesk/")] {
            assert_eq!(look(&mut released.browser(name), path).await.status, StatusCode::OK, "{path}");
        }
    }
}

#[tokio::test]
async fn a_pending_sign_in_takes_its_second_factor() {
    for released in Released::all() {
        let mut browser = released.browser("pending sign-in");
        let code = typed::<String>(&released.held["code"]);
        assert_eq!(location(&browser.submit(FACTOR, &[("code", &code)]).await), "/admin/");
        assert_eq!(look(&mut browser, "/admin/").await.status, StatusCode::OK);
    }
}

#[tokio::test]
async fn a_caller_stays_verified() {
    for released in Released::all() {
        let form = named(&released.world, "alice", "2");
        for (name, status) in [("operator", StatusCode::FORBIDDEN), ("verified caller", StatusCode::OK)] {
            let page = act(&mut released.browser(name), "/helpdesk/force-change", &form, &[]).await;
            assert_eq!(page.status, status, "{}", page.html);
        }
    }
}

#[tokio::test]
async fn a_session_a_verification_and_a_run_of_the_api_go_on() {
    for released in Released::all() {
        let world = &released.world;
        let api = &released.held["api"];
        let task = json!({ "session": api["session"], "person": alice(world, &api["proof"]), "task": "force-change" });
        call(world, &api["token"], "helpdesk/task", task).await;
        assert!(!world.directory.changes.lock().unwrap().is_empty());
    }
    for released in Released::all() {
        let world = &released.world;
        let api = &released.held["api"];
        call(world, &api["token"], "workflows/step", json!({ "run": api["run"], "fields": fields(&NEW) }))
            .await;
        released.assert_reset();
    }
}

#[tokio::test]
async fn a_link_for_a_first_password_opens_and_its_run_goes_on() {
    for released in Released::all_at("/first password") {
        let world = &released.world;
        world.directory.edit("alice", |alice| alice.created = Some(world.clock.now()));
        let (_, page) = first_password::open(world, released.held["link"].as_str().unwrap()).await;
        assert_eq!(page.heading(), "Choose a new password");
        released.browser("run").post(STEP, &NEW).await;
        released.assert_reset();
    }
}

#[tokio::test]
async fn known_browser_bypasses_an_attackers_lockout() {
    for released in Released::all_at("/known browser") {
        let code = released.held["code"].as_str().unwrap();
        let page = enter_app_code(&mut released.browser("stranger"), code).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.html);
        assert_eq!(
            enter_app_code(&mut released.browser("own"), code).await.heading(),
            "Choose a new password"
        );
    }
}

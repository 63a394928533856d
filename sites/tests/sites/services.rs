//! Proofs by RADIUS and by providers, with services that the tests play. The tests run in tokio's paused time.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod callers;
mod messages;
pub(crate) mod played;
mod push;
mod radius;
mod trial;

use crate::browser::{Browser, Page, STEP, start, without_task};
use crate::fakes::{Quorum, World};
use passquorum_domain::config::factors::{
    FactorSettings, MessageProvider, ProviderTemplate, RadiusServer, RadiusSettings,
};
use passquorum_domain::config::{ConfigChange, GeneralSettings};
use passquorum_domain::policy::workflow::{Activity, FactorAuthentication, ResetPassword};
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use played::Played;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

const PASSED: &str = "Choose a new password";
const FAILED: &str = "returned an invalid response";
const SEND: [(&str, &str); 1] = [("send", "on")];
pub(crate) const NUMBER: &str = "+49 171 3920012";
const FIRST: &str = "first.example.test:1812";
const SECOND: &str = "second.example.test:1812";

/// A realm whose *Forgot my password* asks for this factor. Only alice has a number, which the fake directory holds in `mail`.
fn world(factor: &str) -> (World, Arc<Played>) {
    let world = World::new();
    let played = play(&world);
    world.directory.edit("alice", |user| user.record.email = Some(NUMBER.into()));
    world.set_steps(vec![proof(factor), reset()]);
    // Requests at several nodes interleave.
    world.consensus.set_quorum(Quorum::Slow);
    (world, played)
}

/// Gives a realm two RADIUS servers and the providers `sms`, `push` and `token`.
pub(crate) fn play(world: &World) -> Arc<Played> {
    let played = Arc::new(Played::default());
    *world.services.0.lock().unwrap() = Some(played.clone());
    let seal = |context: &[u8]| world.vault.seal(KeyPurpose::ServiceSecret, context, played::SECRET).unwrap();
    let server = |address: &str| {
        let address = address.parse().unwrap();
        let timeout = Span::seconds(5);
        let server =
            RadiusServer { address, secret: seal(b""), timeout, accept_unsigned: true, pushes: false };
        RadiusServer { secret: seal(&server.context()), ..server }
    };
    let label = "Token".into();
    let nas_identifier = "passquorum".into();
    let user_attribute = "sAMAccountName".parse().unwrap();
    let servers = vec![server(FIRST), server(SECOND)];
    let provider = |name: &str, template: ProviderTemplate| {
        let blank = template.to_provider(name.parse().unwrap());
        MessageProvider {
            user: "account".into(),
            password: Some(seal(&blank.context())),
            sender_id: "Example".into(),
            user_attribute,
            phone_attributes: vec!["mail".parse().unwrap()],
            allowed_prefixes: vec!["+49".into()],
            ..blank
        }
    };
    let general = world.consensus.state().config().unwrap().general.clone();
    let factors = Box::new(FactorSettings {
        radius: Some(RadiusSettings { label, user_attribute, nas_identifier, fixed_passcode: None, servers }),
        providers: vec![
            provider("sms", ProviderTemplate::InfobipSms),
            provider("push", ProviderTemplate::StarlingPush),
            provider("token", ProviderTemplate::StarlingCode),
        ],
        ..*general.factors.clone()
    });
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { factors, ..general }));
    played
}

pub(crate) fn proof(factor: &str) -> Activity {
    Activity::AuthenticateWithFactor(FactorAuthentication { factor: factor.parse().unwrap() })
}

fn reset() -> Activity {
    Activity::ResetPassword(ResetPassword { unlock: true, must_change: false, offline: false, hooks: None })
}

async fn begin(world: &World, name: &str) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "forgot-password", name).await;
    browser
}

/// Sends one form to three nodes at once. The browser goes on with the last answer.
async fn thrice(world: &World, browser: &mut Browser, fields: &[(&str, &str)]) -> [Page; 3] {
    let [mut one, mut two] = ["n2", "n3"].map(|name| Browser { node: world.node(name), ..browser.clone() });
    tokio::join!(one.post(STEP, fields), two.post(STEP, fields), browser.post(STEP, fields)).into()
}

/// What a stranger sees of these forms for a name: the card of each page without its random parts, and the simulated time.
async fn seen(world: &World, name: &str, forms: &[&[(&str, &str)]]) -> Vec<(u16, String, Duration)> {
    let mut browser = begin(world, name).await;
    let mut all = Vec::new();
    for form in forms {
        let began = Instant::now();
        let page = browser.post(STEP, form).await;
        let html = without_task(&page.html).replace(&browser.csrf, "").replace(&browser.step, "");
        let card = between(&html, "<h1>", "</section>").replace(&format!(">{name}<"), "><");
        let lines = card.lines().filter(|line| !line.contains("id=\"match\""));
        all.push((page.status.as_u16(), lines.collect(), began.elapsed()));
    }
    all
}

fn between<'t>(text: &'t str, before: &str, after: &str) -> &'t str {
    text.split_once(before).unwrap().1.split_once(after).unwrap().0
}

fn audited(world: &World, is_it: fn(&AuditEvent) -> bool) -> usize {
    world.consensus.state().audit().filter(|record| is_it(&record.event)).count()
}

#[track_caller]
fn assert_contains(page: &Page, words: &str) {
    assert!(page.html.contains(words), "{words} is not in {}", page.html);
}

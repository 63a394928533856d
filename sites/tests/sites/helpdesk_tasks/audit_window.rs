//! The same events give the same decisions and totals, whether the audit window holds 10 records or 10,000.

use super::by_method::subject;
use super::*;
use crate::method_list::first_password::{hiring, send_link};
use crate::notify::letters;
use crate::password_policies as passwords;
use crate::size::size;
use crate::staff::administrator;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::state::command::Action;
use passquorum_factors::totp::TotpKey;
use passquorum_sites_engine::configuration::setup;
use passquorum_sites_engine::user_methods;
use passquorum_sites_engine::user_methods::objectors;
use rand::SeedableRng as _;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use serde_json::json;

const SMALL_WINDOW: usize = 10;
const USED_PASSWORD: &str = "Correct-Horse-7";

#[derive(Debug, Clone, Copy)]
enum Rule {
    LinkLimit,
    OperatorGuesses,
    Denials,
    DeclinedCalls,
    Objections,
    ShadowTotal,
    SetupLink,
}

struct Scene {
    world: World,
    key: Option<TotpKey>,
    /// The link that the last event has made.
    link: String,
}

impl Scene {
    async fn new(rule: Rule) -> Self {
        let mut key = None;
        let world = match rule {
            Rule::LinkLimit => hiring(),
            Rule::OperatorGuesses | Rule::ShadowTotal => {
                let world = World::new();
                configure(&world, all());
                let history = passwords::policy(1, "on", &[], &[json!({ "History": { "remembered": 3 } })]);
                let long =
                    passwords::policy(2, "shadow", &[], &[json!({ "Length": { "min": 40, "max": 99 } })]);
                passwords::configure(
                    &world,
                    &[if matches!(rule, Rule::ShadowTotal) { long } else { history }],
                );
                passwords::change(&world, "alice", USED_PASSWORD).await;
                world
            }
            Rule::Denials => approval::realm(ApproverKind::Staff),
            Rule::DeclinedCalls => {
                let (world, app) = by_number::realm().await;
                key = Some(app);
                world
            }
            Rule::Objections => {
                let world = World::new();
                configure(&world, all());
                register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
                enable_email(&world, NoticeRecipients::default());
                world.clock.forward(Span::hours(2));
                world
            }
            Rule::SetupLink => World::with(RealmConfig::empty()),
        };
        Self { world, key, link: String::new() }
    }

    /// Says what the rule has decided or counted, and causes one more of the events that it must remember.
    async fn play(&mut self, rule: Rule, step: usize) -> String {
        let (world, once) = (&self.world, step.to_string());
        let says = |page: &Page, words: &str| format!("{words}: {}", page.html.contains(words));
        match rule {
            Rule::LinkLimit => {
                says(&send_link(world, &once, &[("to", "alice@home.example")]).await, "too many")
            }
            Rule::OperatorGuesses => {
                let guess = [("how", "typed"), ("new", USED_PASSWORD), ("confirm", USED_PASSWORD)];
                let fields = named(world, "alice", &once);
                says(&act(&mut hilda(world).await, "/helpdesk/reset", &fields, &guess).await, "Too many")
            }
            Rule::Denials => {
                let id = approval::request(world, &mut hilda(world).await, "bob").await;
                let mut approver = administrator(world).await;
                let page = approver.get("/admin/approvals").await;
                approval::decide(&mut approver, "admin", id, "deny").await;
                says(&page, "was denied")
            }
            Rule::DeclinedCalls => {
                let page = find(&mut hilda(world).await, "alice").await;
                by_number::decline(world, self.key.as_ref().unwrap()).await;
                says(&page, "denied having called")
            }
            Rule::Objections => {
                let ports = world.ports();
                let lists = objectors::list(&ports, &world.consensus.state()).await;
                let lists: Vec<_> = lists
                    .iter()
                    .map(|list| (list.kind == objectors::ObjectionKind::AlertOnly, &list.names))
                    .collect();
                let repeated = objection::confirm(world, &self.link).await;
                let (earlier, name) = (objection::links(world), LoginName::parse("alice").unwrap());
                user_methods::assign_passcode(&ports, &Actor::Realm, &name, Span::days(1), None)
                    .await
                    .unwrap();
                self.link = objection::links(world).into_iter().find(|link| !earlier.contains(link)).unwrap();
                let status = objection::confirm(world, &self.link).await;
                let suspended = world.consensus.state().suspended_methods(subject(world, "alice"));
                format!("{lists:?} {repeated} {status} {suspended:?}, {} emails", letters(world).len())
            }
            Rule::ShadowTotal => {
                let html = administrator(world).await.get("/admin/passwords").await.html;
                passwords::change(world, "bob", &format!("Tulip-Harbour-{step}-Kite")).await;
                html.split_once("Would have refused").unwrap().1.split_once('<').unwrap().0.to_owned()
            }
            Rule::SetupLink => {
                let key = self.link.split_once("key=").unwrap_or_default().1;
                let is_valid = setup::is_valid_key(&world.ports(), &world.consensus.state(), key);
                self.link = setup::issue_link(&world.ports(), Actor::Realm).await.unwrap();
                format!("valid: {is_valid}")
            }
        }
    }

    /// Other records arrive, and the history takes those that leave the window.
    fn fill_window(&self, window: usize) {
        let world = &self.world;
        for _ in 0..SMALL_WINDOW {
            world
                .consensus
                .apply(Action::Record { event: AuditEvent::PeopleSearched, subject: None })
                .unwrap();
        }
        world.history.shrink_window(window);
    }
}

async fn outcomes(rule: Rule, seed: u64, window: usize) -> Vec<String> {
    let mut random = SmallRng::seed_from_u64(seed);
    let mut scene = Scene::new(rule).await;
    let mut outcomes = Vec::new();
    for step in 0..size(5, 10) {
        outcomes.push(scene.play(rule, step).await);
        scene.fill_window(window);
        // The first pauses are short, so that each limit is reached.
        let pauses = [Span::minutes(1), Span::minutes(9), Span::minutes(50), Span::hours(23)];
        scene.world.clock.forward(*pauses[..if step < 3 { 2 } else { 4 }].choose(&mut random).unwrap());
    }
    outcomes
}

#[tokio::test]
async fn no_rule_depends_on_the_size_of_the_audit_window() {
    use Rule::*;
    let mut differences = Vec::new();
    for rule in [LinkLimit, OperatorGuesses, Denials, DeclinedCalls, Objections, ShadowTotal, SetupLink] {
        for seed in 0..size(1, 10) as u64 {
            let large = Box::pin(outcomes(rule, seed, 10_000)).await;
            assert!(large.iter().any(|outcome| *outcome != large[0]), "{rule:?} never acts: {large:?}");
            let small = Box::pin(outcomes(rule, seed, SMALL_WINDOW)).await;
            if small != large {
                differences.push(format!("{rule:?}, seed {seed}: {small:?} instead of {large:?}"));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

//! Every field of the configuration is changed in each direction. A harmful change must warn and alert, and a harmless one must not.
//!
//! Real attempts say what is harmful for people and ways in. `harmful.txt` says it for the other settings.

#![expect(clippy::indexing_slicing, clippy::panic, reason = "what a test reads must be there")]

mod attempts;
mod edits;
mod effects;

use super::*;
use crate::daily_tasks::send_all;
use crate::fakes::SECOND;
use crate::size::{is_full_size, sample};
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::state::token::ApiScope;
use passquorum_sites_engine::configuration::editing::{
    ConfigEdit, DraftEdit, EditSource, PasswordOrigin, ValidatedEdit,
};
use passquorum_sites_engine::configuration::tracking;
use passquorum_sites_engine::tokens::NewApiToken;
use std::collections::BTreeSet;

const HARMFUL: &str = include_str!("harmful_changes/harmful.txt");
/// The harmless changes that have a warning, but no alert.
const LIKELY_MISTAKES: &str = include_str!("harmful_changes/likely_mistakes.txt");
/// The fields for which real attempts decide.
const ATTEMPTED: [&str; 5] = [
    "policies.scope",
    "policies.methods.offered",
    "policies.methods.needs",
    "policies.methods.privileged",
    "policies.safeguards.outside_methods",
];

/// A workflow that newly takes effect is judged by what it holds. `effects.rs` tests that.
const NEW_WORKFLOW: [&str; 3] =
    ["policies.workflows added", "policies.workflows filled", "policies.workflows.enabled on"];

fn is_attempted(path: &str) -> bool {
    path == "policies"
        || ["administrators", "helpdesk", "policies.helpdesk.groups"]
            .iter()
            .chain(&ATTEMPTED)
            .any(|start| path.starts_with(start))
}

/// A line has the end of a path, and then directions.
fn is_listed(table: &str, change: &str) -> bool {
    let (path, direction) = change.split_once(' ').unwrap();
    table.lines().filter_map(|line| line.split_once(": ")).any(|(end, directions)| {
        format!(".{path}").ends_with(&format!(".{end}"))
            && directions.split(", ").any(|listed| listed == direction)
    })
}

struct Verdict {
    warnings: Vec<String>,
    /// Who got the alert, and its text.
    alerts: Vec<(String, String)>,
}

async fn validate(world: &World, next: &RealmConfig) -> Option<ValidatedEdit> {
    let ports = world.ports();
    let change = ConfigChange::Replace(Box::new(next.clone()));
    let edit = ConfigEdit {
        source: EditSource::Revision,
        abandon_profiles: true,
        ..ConfigEdit::new(config(world).revision, change, PasswordOrigin::SealedHere)
    };
    DraftEdit::prepare(&ports, edit).await.ok()?.validate(&ports).await.ok()
}

/// Saves `next` as the API does. None if it is refused.
async fn save(world: &World, next: &RealmConfig) -> Option<Verdict> {
    let (ports, validated) = (world.ports(), validate(world, next).await?);
    let mut warnings = Box::pin(validated.plan(&ports)).await.warnings;
    // The test has only two of the five directories.
    warnings.retain(|warning| !warning.starts_with("The realm could not check whether the groups"));
    send_all(world);
    Box::pin(validated.commit(&ports, Actor::Realm, "")).await.ok()?;
    let alerts = letters(world).into_iter().map(|email| (email.to.to_string(), email.text)).collect();
    Some(Verdict { warnings, alerts })
}

fn replace(world: &World, config: &RealmConfig) {
    world.consensus.configure(ConfigChange::Replace(Box::new(config.clone())));
}

/// Says what is wrong with the verdict, if anything.
fn check(change: &str, is_harmful: bool, Verdict { warnings, alerts }: &Verdict) -> Option<String> {
    let is_right = if is_harmful {
        warnings
            .first()
            .is_some_and(|first| !alerts.is_empty() && alerts.iter().all(|(_, text)| text.contains(first)))
    } else {
        alerts.is_empty() && (warnings.is_empty() || is_listed(LIKELY_MISTAKES, change))
    };
    let kind = if is_harmful { "harmful" } else { "harmless" };
    (!is_right).then(|| format!("{change} is {kind}: {} alerts, warnings {warnings:?}", alerts.len()))
}

/// The released configuration that has every field, with the later ones, in the test's directory.
fn full_realm() -> (World, RealmConfig) {
    let json = include_str!("../../../../tests/golden/66eb5fee/config/config.json")
        .replace("00000000-0000-4000-8000-000000000001", &CONNECTION.to_string())
        .replace("00000000-0000-4000-8000-000000000141", &SECOND.to_string())
        .replace("\"from\": \"both\"", "\"from\": \"helpdesk\"")
        .replace("\"timeout\": 120000", "\"timeout\": 10000")
        .replace("CN=SSPR-Admins,OU=Groups", "CN=PQ Admins")
        .replace("DC=demo,DC=example", "DC=example,DC=com");
    // A finalised realm has no webhook with a path in clear.
    let json = json.replace("https://siem.corp.example/", "https://siem.corp.example.");
    let mut config: RealmConfig =
        serde_json::from_str(&json.replace("example.ocsf-1.8", "example.ocsf")).unwrap();
    let safeguards = &mut config.policies[0].safeguards;
    (safeguards.vouching, safeguards.deputies) =
        (true, vec![crate::sign_in::second_factor::group("Deputies")]);
    let world = World::new();
    for object in config.named_objects().into_iter().filter(|object| object.connection == CONNECTION) {
        if object.name.as_str().starts_with("OU=") {
            world.directory.create_ou(object.name.as_str());
        } else if object.is_group
            && !["CN=PQ", "CN=Staff"].iter().any(|known| object.name.as_str().starts_with(known))
        {
            world.directory.create_group(object.name.as_str());
        }
    }
    let mut colleague = world.directory.user("olga");
    (colleague.record.user.connection, colleague.record.user.guid.0) = (SECOND, [77; 16]);
    world.second.add(colleague);
    replace(&world, &config);
    (world, config)
}

fn is_always_on(path: &str) -> bool {
    let keys = [Safeguards::PROTECTIONS.as_slice(), &AttemptSettings::PROTECTIONS, &StaffSignIn::PROTECTIONS]
        .concat();
    path.rsplit('.').next().is_some_and(|key| keys.contains(&key))
}

/// Approvals and rules by location make the search for attack paths eight times as long.
fn simplify(config: &RealmConfig, change: &str) -> RealmConfig {
    let mut config = config.clone();
    if !change.contains("safeguards") {
        let safeguards = &mut config.policies[0].safeguards;
        safeguards.approvers.clear();
        safeguards.inside_only_tasks.clear();
        (safeguards.outside_methods, safeguards.registration_inside_only) = (None, false);
        safeguards.outside_change_needs_method = false;
    }
    config
}

#[tokio::test]
async fn each_harmful_change_of_a_setting_warns_and_alerts_and_no_harmless_one_does() {
    let (world, base) = full_realm();
    let state = world.consensus.state();
    let mut is_sampled = sample(300);
    let mut paths = Vec::new();
    let edits = edits::generate(&base, &mut |path| {
        paths.push(path.to_owned());
        is_sampled()
    });
    // Only the full size knows which paths have a valid change.
    if is_full_size() {
        paths = edits.iter().map(|edit| edit.path.clone()).collect();
    }
    let fields: BTreeSet<_> = paths.iter().flat_map(|path| path.split('.')).collect();
    let mut untried: Vec<_> = edits::described_settings().iter().map(|setting| setting.field).collect();
    untried.retain(|field| !fields.contains(field) && *field != "connection");
    assert_eq!(untried, [""; 0], "described, but never changed");

    let (mut wrong, mut seen, mut has_harmful) = (Vec::new(), BTreeSet::new(), false);
    for edit in edits.iter().filter(|edit| !is_attempted(&edit.path) && !is_always_on(&edit.path)) {
        for (change, [from, to]) in edit.directions.iter().zip([[&base, &edit.edited], [&edit.edited, &base]])
        {
            if !seen.insert(change) || NEW_WORKFLOW.contains(&change.as_str()) {
                continue;
            }
            let [from, to] = &[from, to].map(|config| simplify(config, change));
            world.consensus.set_state(state.clone());
            replace(&world, from);
            let Some(verdict) = Box::pin(save(&world, to)).await else { continue };
            let is_harmful = is_listed(HARMFUL, change);
            has_harmful |= is_harmful;
            let problem = check(change, is_harmful, &verdict);
            wrong.extend(problem.map(|problem| format!("{problem} at {}", edit.pointer)));
        }
    }
    assert!(has_harmful, "the sample has no harmful change, so choose a smaller stride: {seen:?}");
    assert!(wrong.is_empty(), "{} of {} changes:\n{}", wrong.len(), seen.len(), wrong.join("\n"));
}

#[tokio::test]
async fn the_alert_goes_to_present_and_former_administrators_and_merges_its_warnings() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let mut next = config(&world);
    next.policies[0].lockout.threshold += 1;
    next.general.source_limit.threshold += 1;
    next.general.email.as_mut().unwrap().administrators = vec!["new@corp.example".parse().unwrap()];
    let Verdict { warnings, mut alerts } = save(&world, &next).await.unwrap();
    assert_eq!(
        warnings,
        [
            "A lockout allows more guesses: policy Everyone; limit per IP address.",
            "An address no longer gets the emails for administrators: admin@corp.example.",
            "Another address gets the emails for administrators, which name users: new@corp.example."
        ]
    );
    alerts.sort();
    assert_eq!(Vec::from_iter(alerts.iter().map(|(to, _)| to)), ["admin@corp.example", "new@corp.example"]);
    assert!(alerts.iter().all(|(_, text)| text.contains(&warnings.join("\n\n"))), "{alerts:?}");
}

#[tokio::test]
async fn an_adoption_and_a_token_that_can_change_something_raise_the_alert() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let ports = world.ports();
    for scope in ApiScope::ALL {
        let request = NewApiToken { name: "pipeline".into(), scopes: [scope].into(), life_seconds: None };
        let token =
            request.validate(&ApiScope::ALL.into(), &config(&world).general.factors.staff).ok().unwrap();
        token.create(&ports, Actor::Administrator(KeyedHash([4; 32])), "Rita Root").await.unwrap();
        let is_reported = letters(&world)
            .iter()
            .any(|email| email.text.contains("API token pipeline") && email.text.contains("Rita Root"));
        assert_eq!(is_reported, !["read", "reports"].contains(&scope.name()), "{scope:?}");
        send_all(&world);
    }
    let admins = config(&world).administrators.remove(0).group;
    tracking::refresh(&ports).await;
    world.directory.delete(admins.as_str());
    world.directory.create_group(admins.as_str());
    tracking::adopt(&ports, Actor::Realm, CONNECTION, None, false).await.unwrap();
    assert!(letters(&world)[0].text.contains(admins.as_str()));
}

//! How the API reads an absent safeguard and a written "off".

use super::{call, config, json_of};
use crate::fakes::{self, World};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::configuration::safeguards::Safeguard;
use serde_json::{Value, json};

fn names_on(world: &World) -> Vec<&'static str> {
    let config = config(world);
    Safeguard::ALL
        .into_iter()
        .filter(|safeguard| safeguard.is_on(&config))
        .map(|safeguard| safeguard.name)
        .collect()
}

fn stored_form(world: &World) -> Value {
    json!(config(world))
}

#[tokio::test]
async fn what_get_shows_turns_nothing_on_and_what_leaves_safeguards_out_turns_all_on() {
    let world = World::new();
    for path in ["config", "factors"] {
        let shown = json_of(&call(&world, "GET", path, Value::Null).await);
        json_of(&call(&world, "PUT", path, shown).await);
        assert_eq!(names_on(&world), [""; 0], "{path}");
    }
    let bare = stored_form(&world);
    json_of(&call(&world, "PUT", "config", bare.clone()).await);
    let recommended = Safeguard::ALL.into_iter().filter(|safeguard| safeguard.is_default());
    assert_eq!(names_on(&world), Vec::from_iter(recommended.map(|safeguard| safeguard.name)));

    let first = config(&world);
    assert!(
        first.policies[0].methods.as_ref().unwrap().questions_until.is_some(),
        "users have time to register"
    );
    world.clock.forward(passquorum_domain::types::time::Span::days(3));
    json_of(&call(&world, "PUT", "config", bare).await);
    assert_eq!(config(&world).policies, first.policies, "the last day stays");
}

#[tokio::test]
async fn before_finalising_an_absent_safeguard_is_off() {
    let world = World::at_level(fakes::config(), FeatureLevel::FLOOR);
    let before = config(&world);
    json_of(&call(&world, "PUT", "config", stored_form(&world)).await);
    assert_eq!(RealmConfig { revision: before.revision, ..config(&world) }, before);
}

#[tokio::test]
async fn a_patch_leaves_what_it_omits_and_null_is_off() {
    let world = World::new();
    let patch = |safeguards| json!({ "policies": { "Everyone": { "safeguards": safeguards } } });
    json_of(&call(&world, "PATCH", "config", patch(json!({ "registration_inside_only": true }))).await);
    assert_eq!(names_on(&world), ["register-inside"]);
    json_of(&call(&world, "PATCH", "config", patch(json!({ "registration_inside_only": null }))).await);
    assert_eq!(names_on(&world), [""; 0]);
}

#[tokio::test]
async fn off_for_a_protection_is_ignored_with_a_warning_also_in_a_rollback() {
    let world = World::at_level(fakes::config(), FeatureLevel::FLOOR);
    let old = config(&world).revision;
    world.raise_to(FeatureLevel::CURRENT);
    let raised = config(&world);
    let patch = json!({ "general": { "attempts": { "one_password_counter": false } } });
    let answer = json_of(&call(&world, "PATCH", "config", patch).await);
    assert!(answer["warnings"].to_string().contains("ignored for one_password_counter"), "{answer}");
    assert_eq!(config(&world), raised);

    let answer = json_of(
        &call(&world, "POST", "config/rollback", json!({ "base": raised.revision, "revision": old })).await,
    );
    assert!(answer["warnings"].to_string().contains("ignored for exclude_protected"), "{answer}");
    assert_eq!(config(&world).turn_protections_on(), [""; 0]);
    assert_eq!(names_on(&world), [""; 0], "the choices of that revision are back");
}

#[tokio::test]
async fn a_new_identity_provider_demands_a_strong_sign_in_or_says_off() {
    let issuer = json!({
        "name": "corp", "label": "Corp", "url": "https://id.example.com", "client": "pq", "claim": "sub", "attribute": "mail",
    });
    for (member, is_saved) in [
        (json!({}), false),
        (json!({ "assurance_values": [] }), true),
        (json!({ "assurance_values": ["mfa"] }), true),
    ] {
        let mut issuer = issuer.clone();
        issuer.as_object_mut().unwrap().extend(member.as_object().unwrap().clone());
        let sites = json!(["https://pw.example.com"]);
        for (method, path, body) in [
            ("PUT", "factors", json!({ "sites": sites, "issuers": [issuer] })),
            (
                "PATCH",
                "config",
                json!({ "general": { "factors": { "sites": sites, "issuers": { "-": issuer } } } }),
            ),
        ] {
            let answer = call(&World::new(), method, path, body).await;
            assert_eq!(answer.status == 200, is_saved, "{method} {member}: {}", answer.html);
            assert!(is_saved || answer.html.contains("assurance_values"), "{}", answer.html);
        }
    }
}

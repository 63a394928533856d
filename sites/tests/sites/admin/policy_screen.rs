//! A policy's first screen, what lies under *Advanced*, and the pickers of all forms.

use super::config;
use crate::browser::Page;
use crate::fakes::{CONNECTION, POLICY, World};
use crate::staff::{administrator, fields_of, send, set};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_sites::admin::policy::policy_form::new_policy;
use passquorum_sites_engine::settings::{ALL_SECTIONS, SettingInput};
use uuid::Uuid;

const ADVANCED: &str = "<details id=\"advanced\"";

fn policy_path() -> String {
    format!("/admin/policies/{POLICY}")
}

fn world_with(preset: PolicyPreset) -> World {
    let world = World::new();
    let ManagementPolicy { name, scope, .. } = crate::fakes::policy();
    let mut ids = (1000..).map(Uuid::from_u128);
    let mut policy = ManagementPolicy { name, scope, ..new_policy(POLICY, || ids.next().unwrap()) };
    preset.apply(&mut policy, false);
    // It would need a mail server.
    policy.safeguards.require_notification = false;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world
}

/// The name and the markup of each field.
fn controls(html: &str) -> Vec<(&str, &str)> {
    html.split("<div class=\"field")
        .skip(1)
        .map(|rest| rest.split("</div>").next().unwrap())
        .map(|field| (field.split(" name=\"").nth(1).unwrap().split('"').next().unwrap(), field))
        .collect()
}

async fn edit_policy(world: &World, name: &str, value: &str) -> Page {
    let mut browser = administrator(world).await;
    let mut fields = fields_of(&browser.get(&policy_path()).await);
    set(&mut fields, name, value);
    send(&mut browser, &policy_path(), &fields).await
}

#[tokio::test]
async fn every_preset_fits_the_first_screen_and_saves_unchanged() {
    for preset in PolicyPreset::ALL {
        let world = world_with(preset);
        let mut browser = administrator(&world).await;
        let page = browser.get(&policy_path()).await;
        let (first_screen, advanced) = page.html.split_once(ADVANCED).unwrap();
        let names: Vec<_> = controls(first_screen).into_iter().map(|(name, _)| name).collect();
        assert!(names.len() <= 25, "{preset}: {names:?}");
        for subject in ["scope.", "methods.offered.", "helpdesk.tasks.", "enforcement.registration"] {
            assert!(names.iter().any(|name| name.starts_with(subject)), "{preset}: {subject}");
        }
        assert!(advanced.starts_with('>'), "{preset}: Advanced is open");
        assert!(advanced.contains(&format!("Same as the {preset} preset")), "{advanced}");
        let before = config(&world);
        let saved = send(&mut browser, &policy_path(), &fields_of(&page)).await;
        assert!(saved.html.contains("Nothing would change"), "{preset}: {}", saved.html);
        assert_eq!(config(&world), before);
    }
}

#[tokio::test]
async fn every_setting_of_a_policy_has_exactly_one_field() {
    let world = world_with(PolicyPreset::Classic);
    let mut browser = administrator(&world).await;
    let mut html = String::new();
    for path in ["policies", "safeguards"] {
        html.push_str(&browser.get(&format!("/admin/{path}/{POLICY}")).await.html);
    }
    let names: Vec<_> = controls(&html).into_iter().map(|(name, _)| name).collect();
    let count = |wanted: &str| names.iter().filter(|name| **name == wanted).count();
    for (schema, prefix) in [
        ("MethodList", "methods"),
        ("Requirement", "methods.needs"),
        ("Safeguards", "safeguards"),
        ("FirstPasswordSettings", "first_password"),
        ("Notices", "notices"),
        ("EnforcementRules", "enforcement"),
        ("Lockout", "lockout"),
        ("QaPolicy", "qa"),
        ("LengthRule", "length"),
        ("HelpdeskPolicy", "helpdesk"),
        ("Verification", "helpdesk.verification"),
    ] {
        let section = ALL_SECTIONS.iter().find(|section| section.schema == schema).unwrap();
        for setting in section.settings.concat() {
            let path = format!("{prefix}.{}", setting.field);
            match setting.input {
                SettingInput::Custom => assert!(names.iter().any(|name| name.starts_with(&path)), "{path}"),
                SettingInput::MultiChoice(options) => {
                    for option in options {
                        assert_eq!(count(&format!("{path}.{}", option.value)), 1, "{path}: {option:?}");
                    }
                }
                _ => assert_eq!(count(&path), 1, "{path}"),
            }
        }
    }
}

#[tokio::test]
async fn advanced_lists_each_difference_from_the_preset() {
    for (name, value, difference) in [
        ("length.min", "14", "Minimum length: 14 (preset: 12)"),
        ("common", "", "Refuse common passwords: off (preset: on)"),
        ("helpdesk.passcode_hours", "", ": not set (preset: 1)"),
        ("helpdesk.must_change", "operator-chooses", ": The operator decides whether"),
    ] {
        let world = world_with(PolicyPreset::Standard);
        assert_eq!(edit_policy(&world, name, value).await.status, StatusCode::SEE_OTHER, "{name}");
        let html = administrator(&world).await.get(&policy_path()).await.html;
        assert!(html.contains("1 setting differs from the standard preset"), "{name}: {html}");
        assert!(html.contains(difference), "{name}: {html}");
    }
}

#[tokio::test]
async fn advanced_opens_only_for_its_own_problems() {
    let world = world_with(PolicyPreset::Standard);
    for (name, is_open) in [("lockout.threshold", true), ("methods.needs.methods", false)] {
        let page = edit_policy(&world, name, "many").await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert_eq!(page.html.contains(&format!("{ADVANCED} open>")), is_open, "{name}");
    }
}

#[tokio::test]
async fn groups_ous_and_dates_have_their_pickers() {
    let world = world_with(PolicyPreset::Classic);
    let mut browser = administrator(&world).await;
    let domain = CONNECTION.to_string();
    for path in [
        policy_path().as_str(),
        format!("/admin/safeguards/{POLICY}").as_str(),
        "/admin/policies/new",
        "/admin/roles",
        "/admin/general",
        "/admin/factors/staff",
        "/admin/breach",
        "/admin/passwords/systems/new-ldap",
    ] {
        let html = browser.get(path).await.html;
        assert!(html.contains("data-lookup="), "{path}: {html}");
        for (name, field) in controls(&html) {
            // Kerberos has a checkbox for each domain.
            let names_objects = !name.starts_with("staff.kerberos.")
                && ["groups", "ous", "computers", domain.as_str()].iter().any(|end| name.ends_with(*end));
            assert!(!names_objects || field.contains("data-lookup="), "{path}: {name}");
            assert!(!name.ends_with("_until") || field.contains("type=\"date\""), "{path}: {name}");
        }
    }
}

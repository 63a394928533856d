//! The Admin site leaves out what a realm does not use.

use super::config;
use crate::fakes::{POLICY, World};
use crate::staff::{administrator, fields_of, send, set};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::preset::PolicyPreset;

fn apply_standard_preset(world: &World) {
    let mut policy = config(world).policy(POLICY).unwrap().clone();
    PolicyPreset::Standard.apply(&mut policy, false);
    policy.qa.reject_same_answer = true;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

#[tokio::test]
async fn rarely_used_parts_follow_the_main_choice() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let policy_path = format!("/admin/policies/{POLICY}");
    for (path, first, later) in [
        ("/admin/languages", "general.languages.offered.de", "href=\"/admin/languages/en\""),
        (policy_path.as_str(), "id=\"advanced\"", "name=\"first_password."),
    ] {
        let html = browser.get(path).await.html;
        assert!(html.find(first).unwrap() < html.find(later).unwrap(), "{path}");
    }
}

#[tokio::test]
async fn the_menu_lists_an_unused_page_only_while_it_is_open() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    for (path, entry) in [("/admin/scripts", ">Scripts</a>"), ("/admin/directory", ">Clients</a>")] {
        assert!(!browser.get("/admin/policies").await.html.contains(entry), "{entry}");
        assert!(browser.get(path).await.html.contains(entry), "{entry}");
    }
}

#[tokio::test]
async fn a_policy_without_questions_hides_and_keeps_their_settings() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let with_questions = browser.get(&path).await;
    apply_standard_preset(&world);
    let page = browser.get(&path).await;
    for text in ["data-tab=\"Questions\"", "Edit the question list"] {
        assert!(with_questions.html.contains(text) && !page.html.contains(text), "{text}");
    }
    let before = config(&world);
    let mut fields = fields_of(&page);
    set(&mut fields, "length.min", "16");
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    assert_eq!(config(&world).policy(POLICY).unwrap().qa, before.policy(POLICY).unwrap().qa);
}

#[tokio::test]
async fn the_designer_folds_activities_that_ignore_the_list_of_methods() {
    const FOLD: &str = "Activities with their own methods";
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}/workflows/new");
    let page = browser.get(&path).await;
    let (offered, folded) = page.html.split_once(FOLD).unwrap();
    assert!(offered.contains("add.questions") && folded.contains("Authenticate with a strong method"));
    assert!(!page.html.contains("Authenticate with the policy"));
    apply_standard_preset(&world);
    let page = browser.get(&path).await;
    let (offered, folded) = page.html.split_once(FOLD).unwrap();
    assert!(offered.contains("add.reset") && !offered.contains("add.questions"));
    assert!(folded.contains("add.questions"));
}

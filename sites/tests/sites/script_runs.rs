//! What administrators see of their scripts' runs, and that users see none of it.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, STEP, start};
use crate::custom::{FILLED, FORGOT, badge};
use crate::fakes::{FakeExtensions, POLICY, World};
use crate::roles::{OTHER, give, realm_with_ordinary_alice, signed_in};
use crate::staff::{administrator, fields_of, send, set};
use http::StatusCode;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::ports::{ScriptError, ScriptOutput, ScriptPhase};

/// A password check, then an unlock with a script around it.
fn steps() -> Vec<Activity> {
    let hooks = ActivityHooks {
        script: "fn pre_load(run) {}".into(),
        reads: ["department".parse().unwrap()].into(),
        command: None,
    };
    vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::UnlockAccount(UnlockAccount { hooks: Some(Box::new(hooks)) }),
    ]
}

/// The page that Alice gets after she enters her password.
async fn proved(node: &axum::Router) -> Page {
    let mut browser = Browser::new(node.clone());
    start(&mut browser, "forgot-password", "alice").await;
    browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await
}

#[tokio::test]
async fn a_run_that_fails_is_found_by_the_request_that_the_persons_page_names() {
    let world = realm_with_ordinary_alice();
    give(&world, "bob", AdminRole::PolicyAdministrator([OTHER].into()));
    world.set_steps(steps());
    let fault = ScriptError { line: 4, column: 7, message: "there is no function shwo".into() };
    world.extensions.answer(move |_| Err(fault.clone().into()));
    world.extensions.print(3, "planted <words>");
    let node = world.node("n1");
    proved(&node).await;
    let page = proved(&node).await;
    let request = page.headers.get("x-request-id").unwrap().to_str().unwrap();
    assert!(page.html.contains("PQ-SCRIPT-FAILED") && page.html.contains(request), "{}", page.html);
    for inside in ["shwo", "line 4", "planted"] {
        assert!(!page.html.contains(inside), "{inside}: {}", page.html);
    }

    for (name, sees) in [("root", true), ("hilda", true), ("olga", true), ("bob", false)] {
        let mut browser = signed_in(&world, name).await;
        browser.node = node.clone();
        for (address, runs) in
            [("/admin/scripts", 2), (&format!("/admin/scripts?failed=yes&request={request}"), 1)]
        {
            let page = browser.get(address).await;
            assert_eq!(page.status, StatusCode::OK, "{name}: {}", page.html);
            for text in [
                "the script fails: line 4, column 7: there is no function shwo",
                "line 3: planted &#60;words&#62;",
                &format!("<a href=\"/admin/policies/{POLICY}/workflows/{FORGOT}\">"),
            ] {
                let expected = if sees { runs } else { 0 };
                assert_eq!(page.html.matches(text).count(), expected, "{name}, {text}: {}", page.html);
            }
        }
    }
}

#[tokio::test]
async fn policy_editors_cannot_see_script_output_from_user_input() {
    let world = realm_with_ordinary_alice();
    let activity = Activity::Custom(Box::new(badge()));
    world.set_steps([steps(), vec![activity]].concat());
    let fault = ScriptError { line: 4, column: 7, message: "it gives up".into() };
    world.extensions.answer(move |input| match input.phase {
        ScriptPhase::PostLoad if !input.form.is_empty() => Err(fault.clone().into()),
        _ => Ok(ScriptOutput::default()),
    });
    world.extensions.print(3, "planted");
    let node = world.node("n1");
    let mut person = Browser::new(node.clone());
    start(&mut person, "forgot-password", "alice").await;
    person.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    assert_eq!(person.post(STEP, &[]).await.heading(), "Tell us your badge");
    assert!(person.post(STEP, &FILLED).await.html.contains("PQ-SCRIPT-FAILED"));
    for (name, sees) in [("root", true), ("hilda", false), ("olga", false)] {
        let mut browser = signed_in(&world, name).await;
        browser.node = node.clone();
        let page = browser.get("/admin/scripts?failed=yes").await;
        assert!(page.html.contains("Failed</span>"), "{name}: {}", page.html);
        for text in ["line 4, column 7", "planted"] {
            assert_eq!(page.html.contains(text), sees, "{name}: {}", page.html);
        }
    }
}

/// A command runs under the node's account, so its output is restricted even without any user input.
#[tokio::test]
async fn command_output_requires_the_full_role() {
    let world = realm_with_ordinary_alice();
    let command = Some(FakeExtensions::COMMAND.parse().unwrap());
    let hooks = Some(Box::new(ActivityHooks { command, ..ActivityHooks::default() }));
    world.set_steps(vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::UnlockAccount(UnlockAccount { hooks }),
    ]);
    world.extensions.print(0, "planted");
    let node = world.node("n1");
    let mut person = Browser::new(node.clone());
    start(&mut person, "forgot-password", "alice").await;
    person.post(STEP, &[("password", "Alice-0ld-Secret")]).await;
    person.post(STEP, &[]).await;
    for (name, sees) in [("root", true), ("hilda", false), ("olga", false)] {
        let mut browser = signed_in(&world, name).await;
        browser.node = node.clone();
        let page = browser.get("/admin/scripts").await;
        assert!(page.html.contains("Continued</span>"), "{name}: {}", page.html);
        assert_eq!(page.html.contains("planted"), sees, "{name}: {}", page.html);
    }
}

#[tokio::test]
async fn run_list_distinguishes_successes_failures_and_dry_runs() {
    let world = World::with_steps(steps());
    world.extensions.print(2, "all is well");
    let node = world.node("n1");
    let page = proved(&node).await;
    assert_eq!(page.heading(), "Unlock your account", "{}", page.html);
    assert!(!page.html.contains("all is well"), "{}", page.html);

    let mut root = administrator(&world).await;
    root.node = node;
    let count_matches = |page: &Page| page.html.matches("line 2: all is well").count();
    assert_eq!(count_matches(&root.get("/admin/scripts").await), 1);
    assert_eq!(count_matches(&root.get("/admin/scripts?failed=yes").await), 0);
    let path = format!("/admin/policies/{POLICY}/workflows/{FORGOT}");
    let mut fields = fields_of(&root.get(&path).await);
    set(&mut fields, "tester", "alice");
    set(&mut fields, "do", "try");
    let tried = send(&mut root, &path, &fields).await;
    for phase in ["pre_load", "post_load", "pre_executing"] {
        let line = format!("<code>{phase}, line 2: all is well</code>");
        assert_eq!(tried.html.matches(&line).count(), 1, "{phase}: {}", tried.html);
    }
    assert_eq!(count_matches(&root.get("/admin/scripts").await), 1);
}

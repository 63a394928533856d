//! The forms of the Admin site as people use them: durations, short names, merged edits, new policies and help.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page};
use crate::fakes::{CONNECTION, Controller, POLICY, World};
use crate::roles::{realm, signed_in};
use crate::staff::{administrator, fields_of, send, set};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::time::Span;
use std::sync::Arc;

type Typed = Vec<(String, String)>;

fn config(world: &World) -> Arc<RealmConfig> {
    world.consensus.state().config().unwrap().clone()
}

fn dn(name: &str) -> DistinguishedName {
    DistinguishedName::parse(name).unwrap()
}

/// Opens a form and types into it.
async fn typed(browser: &mut Browser, path: &str, values: &[(&str, &str)]) -> Typed {
    let mut fields = fields_of(&browser.get(path).await);
    for (name, value) in values {
        set(&mut fields, name, value);
    }
    fields
}

async fn edit(browser: &mut Browser, path: &str, values: &[(&str, &str)]) -> Page {
    let fields = typed(browser, path, values).await;
    send(browser, path, &fields).await
}

/// Sends a form without confirming it.
async fn submit_fields(browser: &mut Browser, path: &str, fields: &Typed) -> Page {
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.submit(path, &fields).await
}

fn change_policy(world: &World, change: impl FnOnce(&mut ManagementPolicy)) {
    let mut policy = config(world).policy(POLICY).unwrap().clone();
    change(&mut policy);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
}

#[tokio::test]
async fn a_duration_is_typed_and_shown_with_its_unit_and_a_bare_number_means_seconds() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = "/admin/general";
    assert!(browser.get(path).await.html.contains("value=\"90 days\""));
    for (text, seconds, shown) in [("20 min", 1200, "20 min"), ("1H", 3600, "1 hour"), ("90", 90, "90 s")] {
        edit(&mut browser, path, &[("general.session", text)]).await;
        assert_eq!(config(&world).general.session, Span::seconds(seconds), "{text}");
        assert!(fields_of(&browser.get(path).await).contains(&("general.session".into(), shown.into())));
    }
    for text in ["", "min", "1.5 h", "2 weeks", "-1 h", "999999999999999999 days", "18446744073709551615"] {
        let page = edit(&mut browser, path, &[("general.session", text)]).await;
        assert!(page.html.contains("f-general-session-problem"), "{text}: {}", page.html);
    }
}

#[tokio::test]
async fn a_short_name_is_saved_only_if_exactly_one_object_has_it() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let [groups, ous] = ["denied_groups", "allowed_ous"].map(|part| format!("scope.{CONNECTION}.{part}"));
    world.directory.edit("bob", |bob| bob.groups.push(dn("CN=Staff,OU=Old,DC=example,DC=com")));
    for (name, why) in [
        ("staff", "enter one of these: CN=Staff,DC=example,DC=com; CN=Staff,OU=Old,DC=example,DC=com"),
        ("Helpdesk", "these are similar: CN=PQ Helpdesk,DC=example,DC=com"),
        ("*", "no group has the name *; check its spelling"),
    ] {
        let page = edit(&mut browser, &path, &[(&groups, name)]).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(page.html.contains(why) && !page.html.contains("entry 1"), "{name}: {}", page.html);
        assert!(page.html.contains("<details class=\"rare\" open>"), "the fold with the error is open");
    }
    edit(&mut browser, &path, &[(&groups, "pq helpdesk\r\nCN=A,DC=example"), (&ous, "Users")]).await;
    let scope = config(&world).policies[0].scope[0].clone();
    assert_eq!(scope.denied_groups, [dn("CN=PQ Helpdesk,DC=example,DC=com"), dn("CN=A,DC=example")]);
    assert_eq!(scope.allowed_ous, [dn("OU=Users,DC=example,DC=com")]);
}

#[tokio::test]
async fn suggestions_go_to_editors_only_and_a_directory_that_is_down_is_no_empty_list() {
    let world = realm();
    let mut root = signed_in(&world, "root").await;
    for (kind, text, found) in [
        ("group", "admin", "CN=PQ Admins,DC=example,DC=com"),
        ("OU", "use", "OU=Users,DC=example,DC=com"),
        ("user", "ames", r#"{"value":"EXAMPLE\\alice","name":"Alice Ames"}"#),
        ("group", "a", "[]"),
        ("group", "example\\staff", "CN=Staff"),
        ("group", "OTHER\\staff", "[]"),
    ] {
        let page = root.submit("/admin/lookup", &[("kind", kind), ("text", text)]).await;
        assert!(page.html.contains(found), "{kind} {text}: {}", page.html);
    }
    let mut olga = signed_in(&world, "olga").await;
    let own = format!("/admin/policies/{POLICY}/lookup");
    assert!(olga.submit(&own, &[("kind", "group"), ("text", "staff")]).await.html.contains("CN=Staff"));
    assert_eq!(
        olga.submit(&own, &[("kind", "user"), ("text", "ames")]).await.status,
        StatusCode::BAD_REQUEST
    );
    world.directory.set_controller(Controller::Down);
    let page = root.submit("/admin/lookup", &[("kind", "group"), ("text", "staff")]).await;
    assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test]
async fn edits_of_different_fields_both_stay_and_a_second_confirmation_makes_no_revision() {
    let world = World::new();
    let mut mine = administrator(&world).await;
    let mut theirs = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let mut fields = typed(&mut mine, &path, &[("lockout.threshold", "3")]).await;
    edit(&mut theirs, &path, &[("lockout.duration", "2 hours")]).await;
    edit(&mut theirs, "/admin/general", &[("general.organisation", "Theirs")]).await;
    let response = submit_fields(&mut mine, &path, &fields).await;
    assert!(
        response.html.contains("Those changes stay") && !response.html.contains("duration</code>"),
        "{}",
        response.html
    );
    assert_eq!(send(&mut mine, &path, &fields).await.status, StatusCode::SEE_OTHER);
    let after = config(&world);
    assert_eq!(
        (after.policies[0].lockout.threshold, after.policies[0].lockout.duration),
        (3, Span::hours(2))
    );
    assert_eq!(after.general.organisation, "Theirs");
    set(&mut fields, "stage", "confirmed");
    assert!(submit_fields(&mut mine, &path, &fields).await.html.contains("Nothing would change"));
    assert_eq!(config(&world), after);
}

#[tokio::test]
async fn an_old_form_brings_back_nothing_that_was_removed_since() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    for (index, name) in ["First", "Second"].into_iter().enumerate() {
        let [named, tasks] = ["name", "tasks"].map(|part| format!("helpdesk.workflows[{index}].{part}"));
        let page = edit(&mut browser, &path, &[(&named, name), (&tasks, "unlock account")]).await;
        assert_eq!(page.status, StatusCode::SEE_OTHER, "{}", page.html);
    }
    let fields = typed(&mut browser, &path, &[("lockout.threshold", "3")]).await;
    change_policy(&world, |policy| drop(policy.helpdesk.workflows.remove(0)));
    let left = config(&world).policies[0].helpdesk.workflows.clone();
    assert_eq!(send(&mut browser, &path, &fields).await.status, StatusCode::SEE_OTHER);
    assert_eq!(config(&world).policies[0].helpdesk.workflows, left);
}

#[tokio::test]
async fn rights_are_judged_on_the_merged_result() {
    let world = realm();
    let mut olga = signed_in(&world, "olga").await;
    let path = format!("/admin/policies/{POLICY}");
    let mut fields = typed(&mut olga, &path, &[("lockout.threshold", "3")]).await;
    change_policy(&world, |policy| policy.name = "Renamed".into());
    let mut wider = fields.clone();
    set(&mut wider, &format!("scope.{CONNECTION}.allowed_ous"), "DC=example,DC=com");
    assert_eq!(send(&mut olga, &path, &wider).await.status, StatusCode::FORBIDDEN);
    set(&mut fields, "lockout.threshold", "4");
    assert_eq!(send(&mut olga, &path, &fields).await.status, StatusCode::SEE_OTHER);
    let policy = config(&world).policies[0].clone();
    assert_eq!((policy.lockout.threshold, policy.name.as_str()), (4, "Renamed"));
}

#[tokio::test]
async fn a_new_policy_behind_one_for_everybody_says_so_and_can_go_first() {
    let world = World::new();
    change_policy(&world, |policy| policy.scope[0].allowed_ous = vec![dn("DC=example,DC=com")]);
    let mut browser = administrator(&world).await;
    let page = browser.get("/admin/policies/new").await;
    assert!(page.html.contains("The policy Everyone serves everybody") && !page.html.contains("lockout"));
    let id = page.html.split("action=\"/admin/policies/").nth(1).unwrap().split('"').next().unwrap();
    let path = format!("/admin/policies/{id}");
    let mut fields = fields_of(&page);
    set(&mut fields, "name", "Desk");
    set(&mut fields, &format!("scope.{CONNECTION}.allowed_groups"), "PQ Helpdesk");
    let warning = "The policy Desk would serve nobody, because the policy Everyone";
    assert!(!submit_fields(&mut browser, &path, &fields).await.html.contains(warning));
    let last = fields.iter().filter(|(name, _)| name != "first").cloned().collect();
    assert!(submit_fields(&mut browser, &path, &last).await.html.contains(warning));
    send(&mut browser, &path, &fields).await;
    let made = config(&world).policies[0].clone();
    assert_eq!((made.name.as_str(), made.password_rules.len()), ("Desk", 2));
    crate::admin::new_policy(&mut browser, "Third").await;
    assert_eq!(config(&world).policies[2].qa.questions, made.qa.questions, "same text, same question");
}

#[tokio::test(start_paused = true)]
async fn rejected_test_email_is_reported_as_failed() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mail = [
        ("general.mail.sender", "pw@example.com"),
        ("general.mail.administrators", "it@example.com"),
        ("general.mail.servers[0].host", "mail.example.com"),
    ];
    edit(&mut browser, "/admin/mail", &mail).await;
    let page = browser.submit("/admin/mail/test", &[]).await;
    assert!(page.html.contains("role=\"alert\">To it@example.com: No result yet."), "{}", page.html);
}

/// The fields of the form that a job of the dashboard leads to.
async fn job(browser: &mut Browser, label: &str) -> (String, Vec<(String, String)>) {
    let dashboard = browser.get("/admin/").await.html;
    let link = dashboard.split(&format!("\">{label}<")).next().unwrap().rsplit('"').next().unwrap();
    let address = link.split('#').next().unwrap();
    (address.split('?').next().unwrap().to_owned(), fields_of(&browser.get(address).await))
}

#[tokio::test(start_paused = true)]
async fn the_link_of_a_job_ticks_its_box_and_no_other() {
    let world = World::new();
    let mut policy = crate::fakes::policy();
    policy.helpdesk.tasks.clear();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let tasks = || world.consensus.state().config().unwrap().policies[0].helpdesk.tasks.len();
    let mut browser = administrator(&world).await;
    let (path, fields) = job(&mut browser, "Let the helpdesk reset passwords").await;
    let other = browser.get(&format!("{path}?tick=f-helpdesk-tasks-assign-passcode")).await.html;
    assert!(other.contains("id=\"f-helpdesk-tasks-assign-passcode\"") && !other.contains("is ticked"));
    assert_eq!(tasks(), 0);
    send(&mut browser, &path, &fields).await;
    assert_eq!(tasks(), 1);

    let (path, mut fields) = job(&mut browser, "Set up and test email").await;
    set(&mut fields, "general.mail.sender", "pw@example.com");
    set(&mut fields, "general.mail.administrators", "it@example.com");
    set(&mut fields, "general.mail.servers[0].host", "mail.example.com");
    let page = send(&mut browser, &path, &fields).await;
    assert!(page.html.contains("Saved. To it@example.com: No result yet."), "{}", page.html);
}

#[tokio::test]
async fn a_page_leads_to_its_part_of_the_manual_which_shows_no_markup() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    assert!(browser.get("/admin/roles").await.html.contains("href=\"/admin/manual?on=/admin/roles\""));
    let page = browser.get("/admin/manual?on=/admin/roles").await;
    assert_eq!(page.heading(), "Roles");
    assert!(page.html.contains("<h3 id=\"policy-administrators\">") && page.html.contains("<td>"));
    assert!(!page.html.contains('`') && !page.html.contains("]("), "{}", page.html);
    assert_eq!(browser.get("/admin/manual?on=../README").await.heading(), "The Admin site");
}

#[tokio::test]
async fn a_new_policy_goes_first_by_default() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let groups = format!("scope.{CONNECTION}.allowed_groups");
    let values = [("name", "Desk"), (groups.as_str(), "PQ Helpdesk")];
    let fields = typed(&mut browser, "/admin/policies/new", &values).await;
    send(&mut browser, "/admin/policies/00000000-0000-0000-0000-000000000777", &fields).await;
    assert_eq!(config(&world).policies[0].name, "Desk");
}

#[tokio::test]
async fn the_time_zone_has_its_own_field_and_the_start_time_may_name_one() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    for (field, value, stored) in [
        ("general.time_zone", "Europe/Berlin", "03:00 Europe/Berlin"),
        ("general.daily_tasks", "04:00", "04:00 Europe/Berlin"),
        ("general.time_zone", "UTC-02:00", "04:00-02:00"),
        ("general.daily_tasks", "05:00 Asia/Tokyo", "05:00 Asia/Tokyo"),
    ] {
        edit(&mut browser, "/admin/general", &[(field, value)]).await;
        assert_eq!(config(&world).general.daily_tasks.to_string(), stored);
    }
    let history = browser.get("/admin/history").await.html;
    for text in [
        "Time zone changed from UTC to Europe/Berlin",
        "Daily tasks › Default start time changed from 03:00 UTC to 03:00 Europe/Berlin",
    ] {
        assert!(history.contains(text), "{history}");
    }
    let page = edit(&mut browser, "/admin/general", &[("general.time_zone", "Europe/Berln")]).await;
    assert!(page.html.contains("enter a time zone such as"), "{}", page.html);
    let found = browser.get("/admin/search?q=time+zone").await.html;
    assert!(found.contains("/admin/general#f-general-time-zone"), "{found}");
}

#[tokio::test]
async fn the_history_gives_a_long_first_value() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let networks = ["10.0.0.0/8", "172.16.0.0/12", "192.0.2.0/24", "198.51.100.0/24"];
    edit(&mut browser, "/admin/general", &[("general.inside_networks", &networks.join("\n"))]).await;
    let history = browser.get("/admin/history").await.html;
    assert!(history.contains(&format!("Company networks changed to {}", networks.join(", "))), "{history}");
}

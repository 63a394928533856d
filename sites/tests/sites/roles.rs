//! What the roles of administrators permit: every route with every role, and what an administrator of one policy tries.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{ANSWERS, Browser, Page, STEP, register, start};
use crate::fakes::{CONNECTION, Controller, POLICY, World};
use crate::size::size;
use crate::staff::{administrator, concrete, fields_of, location, look, save, send, set, sign_in};
use http::{Method, StatusCode};
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites::admin::ROUTES;
use passquorum_sites::{Permission, RouteAccess};
use std::collections::BTreeSet;
use std::sync::Arc;
use uuid::Uuid;

pub(crate) const OTHER: PolicyId = PolicyId(Uuid::from_u128(0xb1));
const PASSWORDS: [(&str, &str); 5] = [
    ("hilda", "Hilda-0ld-Secret"),
    ("alice", "Alice-0ld-Secret"),
    ("bob", "Bob-0ld-Secret"),
    ("olga", "Olga-0ld-Secret"),
    ("root", "Rita-0ld-Secret"),
];

fn config(world: &World) -> Arc<RealmConfig> {
    world.consensus.state().config().unwrap().clone()
}

fn dn(name: &str) -> DistinguishedName {
    DistinguishedName::parse(&format!("CN={name},DC=example,DC=com")).unwrap()
}

/// Gives a role to a new group with this user as its only member.
pub(crate) fn give(world: &World, name: &str, role: AdminRole) {
    let group = dn(&format!("Role of {name}"));
    world.directory.edit(name, |user| user.groups.push(group.clone()));
    let mut groups = config(world).administrators.clone();
    groups.push(AdministratorGroup { connection: CONNECTION, group, role });
    world.consensus.configure(ConfigChange::SetAdministrators(groups));
}

/// A realm with two policies where Alice may read, Bob is an auditor, Hilda is a responder and Olga has the first policy.
pub(crate) fn realm() -> World {
    let world = World::new();
    let mut other = config(&world).policy(POLICY).unwrap().clone();
    (other.id, other.name) = (OTHER, "Board".to_owned());
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(other)));
    give(&world, "alice", AdminRole::ReadOnly);
    give(&world, "bob", AdminRole::Auditor);
    give(&world, "hilda", AdminRole::Responder);
    give(&world, "olga", AdminRole::PolicyAdministrator([POLICY].into()));
    world
}

/// The same, but Hilda reads in place of Alice, whom the delegated policy therefore serves.
pub(crate) fn realm_with_ordinary_alice() -> World {
    let world = realm();
    world.directory.edit("alice", |user| user.groups = vec![dn("Staff")]);
    world.directory.edit("hilda", |user| user.groups = vec![dn("Role of alice")]);
    world
}

pub(crate) async fn signed_in(world: &World, name: &str) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    let (_, password) = PASSWORDS.into_iter().find(|(known, _)| *known == name).unwrap();
    let page = sign_in(&mut browser, "admin", name, password).await;
    assert_eq!(location(&page), "/admin/", "{}", page.html);
    browser.get("/admin/").await;
    browser
}

/// Fills in a route's path. A route about a policy gets the first policy.
pub(crate) fn address(path: &str) -> String {
    let path = if path.starts_with("/admin/policies") || path.starts_with("/admin/safeguards") {
        path.replace("{id}", &POLICY.to_string())
    } else {
        path.to_owned()
    };
    concrete(&if path.starts_with("/admin/history") { path.replace("{id}", "1") } else { path })
}

async fn send_request(browser: &mut Browser, method: &Method, address: &str) -> Page {
    match *method {
        Method::GET => look(browser, address).await,
        _ => browser.submit(address, &[("revision", "0")]).await,
    }
}

fn refused(world: &World) -> usize {
    let event = AuditEvent::AccessRefused(Site::Admin);
    world.consensus.state().audit().filter(|record| record.event == event).count()
}

#[tokio::test]
async fn every_route_is_open_to_the_roles_that_it_is_for_and_to_no_other() {
    use Permission as P;
    let world = realm();
    for (name, permitted) in [
        ("alice", &[P::Enter, P::ViewSettings, P::ViewPolicies, P::ViewPolicy][..]),
        ("bob", &[P::Enter, P::ViewHistory, P::ViewAudit, P::LookUp]),
        ("hilda", &[P::Enter, P::LookUp, P::Respond]),
        ("olga", &[P::Enter, P::ViewPolicies, P::ViewPolicy, P::EditPolicy, P::ViewHistory, P::Revert]),
        ("root", &[]),
    ] {
        let browser = signed_in(&world, name).await;
        for route in ROUTES.iter().filter(|route| route.access != RouteAccess::Public) {
            let what = format!("{name}: {} {}", route.method, route.path);
            let permission = route.permission.unwrap_or_else(|| panic!("{what} names no permission"));
            // Signing out ends the session for every clone of the browser, so that route gets its own session.
            let ends = route.path == "/admin/sign-out";
            let mut own = if ends { signed_in(&world, name).await } else { browser.clone() };
            let before = config(&world);
            let count = refused(&world);
            let page = send_request(&mut own, &route.method, &address(route.path)).await;
            let is_refused = page.status == StatusCode::FORBIDDEN;
            // Olga sees only revisions about her policy, and this revision added another policy.
            let is_hers = name != "olga" || !route.path.starts_with("/admin/history/");
            assert_eq!(!is_refused, name == "root" || permitted.contains(&permission) && is_hers, "{what}");
            if is_refused {
                assert!(page.html.contains("PQ-FORBIDDEN") && page.html.contains("right role"), "{what}");
                assert_eq!(refused(&world), count + 1, "{what} is in the audit");
            }
            assert_eq!(config(&world), before, "{what}");
        }
    }
}

#[tokio::test]
async fn no_page_leads_to_what_its_reader_may_not() {
    let world = realm();
    for (name, _) in PASSWORDS.into_iter().take(size(2, PASSWORDS.len())) {
        let mut browser = signed_in(&world, name).await;
        let mut seen = BTreeSet::new();
        let mut next = vec!["/admin/".to_owned()];
        while let Some(path) = next.pop() {
            if !seen.insert(path.clone()) || path.contains("/sign-") {
                continue;
            }
            let page = browser.get(&path).await;
            assert_eq!(page.status, StatusCode::OK, "{name}: {path}: {}", page.html);
            let links = page.html.split("href=\"/admin/").skip(1);
            next.extend(links.map(|rest| format!("/admin/{}", rest.split(['"', '#']).next().unwrap())));
            for form in page.html.split("<form method=\"post\" action=\"").skip(1) {
                let action = form.split('"').next().unwrap();
                let has_button = form.split("</form>").next().unwrap().contains("<button");
                if has_button && !action.ends_with("sign-out") && seen.insert(format!("POST {action}")) {
                    let answer = browser.clone().submit(action, &[("revision", "0")]).await;
                    assert_ne!(
                        answer.status,
                        StatusCode::FORBIDDEN,
                        "{name}: {path} has a form for {action}"
                    );
                }
            }
        }
        let forms = seen.iter().filter(|path| path.starts_with("POST")).count();
        match name {
            "alice" => assert_eq!(forms, 4, "two counts and two explanations: {seen:?}"),
            "bob" => assert_eq!(forms, 2, "the search in the audit log and the form of reports: {seen:?}"),
            "hilda" => assert_eq!(forms, 1, "the dry run: {seen:?}"),
            _ => assert!(forms > 8, "{seen:?}"),
        }
    }
}

#[tokio::test]
async fn an_administrator_of_a_policy_edits_it_and_is_refused_by_name_what_would_give_more_power() {
    let world = realm();
    let mut olga = signed_in(&world, "olga").await;
    let path = format!("/admin/policies/{POLICY}");
    let page = olga.get(&path).await;
    assert!(page.html.contains("Only administrators with the full role can change this."), "{}", page.html);
    // A browser does not send disabled inputs.
    let mut fields = fields_of(&page);
    fields.retain(|(name, _)| {
        !["name", "scope.", "notices.", "helpdesk.groups"].iter().any(|locked| name.starts_with(locked))
    });
    set(&mut fields, "lockout.threshold", "7");
    let saved = send(&mut olga, &path, &fields).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.html);
    let mut expected = config(&realm()).policies[0].clone();
    expected.lockout.threshold = 7;
    assert_eq!(config(&world).policies[0], expected);

    let before = config(&world);
    set(&mut fields, "revision", &before.revision.to_string());
    for (field, value, named) in [
        ("name", "Mine", "Policy “Everyone” › Name"),
        (
            &format!("scope.{CONNECTION}.allowed_ous"),
            "DC=example,DC=com",
            "Policy “Everyone” › Users › Allowed OUs",
        ),
        (
            &format!("scope.{CONNECTION}.denied_groups"),
            "CN=x,DC=example",
            "Policy “Everyone” › Users › Denied groups",
        ),
        (
            &format!("helpdesk.groups.{CONNECTION}"),
            "CN=Me,DC=example",
            "Policy “Everyone” › Helpdesk › Groups “CN=Me,DC=example”",
        ),
        ("notices.administrators", "on", "Policy “Everyone” › Notifications"),
    ] {
        for stage in ["", "confirmed"] {
            let mut forged = fields.clone();
            set(&mut forged, field, value);
            set(&mut forged, "stage", stage);
            let count = refused(&world);
            let page = send(&mut olga, &path, &forged).await;
            assert_eq!(page.status, StatusCode::FORBIDDEN, "{field}: {}", page.html);
            assert!(page.html.contains(named), "{named}: {}", page.html);
            assert_eq!((config(&world), refused(&world)), (before.clone(), count + 1), "{field}");
        }
    }
    for path in [format!("/admin/policies/{OTHER}"), format!("/admin/policies/{}", Uuid::from_u128(9))] {
        assert_eq!(look(&mut olga, &path).await.status, StatusCode::FORBIDDEN);
        assert_eq!(send(&mut olga, &path, &fields).await.status, StatusCode::FORBIDDEN);
    }
    assert_eq!(config(&world), before);
}

#[tokio::test]
async fn an_administrator_of_a_policy_takes_back_what_changed_it_and_nothing_else() {
    let world = realm();
    let mut olga = signed_in(&world, "olga").await;
    let list = format!("/admin/policies/{POLICY}/questions");
    let revision = config(&world).revision;
    let add = [("revision", &*revision.to_string()), ("text", "First school?"), ("kind", "optional")];
    assert_eq!(save(&mut olga, &list, &add).await.status, StatusCode::SEE_OTHER);
    let mut general = config(&world).general.clone();
    general.organisation = "Renamed".to_owned();
    world.consensus.configure(ConfigChange::SetGeneral(general));
    let own = revision.0 + 1;
    let foreign = revision.0 + 2;

    let history = olga.get("/admin/history").await;
    assert!(history.html.contains(&format!("/admin/history/{own}/undo")), "{}", history.html);
    assert!(!history.html.contains(&format!("/admin/history/{foreign}/undo")), "{}", history.html);
    for path in [format!("/admin/history/{foreign}/undo"), format!("/admin/history/{own}")] {
        assert_eq!(look(&mut olga, &path).await.status, StatusCode::FORBIDDEN, "{path}");
    }
    let based = [("revision", &*foreign.to_string())];
    let before = config(&world);
    for path in [format!("/admin/history/{foreign}/undo"), format!("/admin/history/{own}/rollback")] {
        let page = olga.submit(&path, &based).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{path}");
        assert!(page.html.contains("General settings › Name"), "{path}: {}", page.html);
    }
    assert_eq!(config(&world), before);
    let page = olga.submit(&format!("/admin/history/{own}/undo"), &based).await;
    assert_eq!(page.status, StatusCode::SEE_OTHER, "{}", page.html);
    let now = config(&world);
    assert_eq!((now.general.organisation.as_str(), &now.policies), ("Renamed", &config(&realm()).policies));
}

#[tokio::test]
async fn a_dry_run_and_the_search_tell_an_administrator_of_a_policy_of_that_one_only() {
    let world = realm_with_ordinary_alice();
    let mut olga = signed_in(&world, "olga").await;
    let workflow = config(&world).policies[0].workflows[0].id;
    let path = format!("/admin/policies/{POLICY}/workflows/{workflow}");
    let fields = fields_of(&olga.get(&path).await);
    let mut not_served = Vec::new();
    for name in ["alice", "root", "hilda", "nobody"] {
        let mut fields = fields.clone();
        set(&mut fields, "do", "try");
        set(&mut fields, "tester", name);
        let page = send(&mut olga, &path, &fields).await;
        assert_eq!(page.status, StatusCode::OK, "{}", page.html);
        not_served.push(page.html.contains("This policy serves no user with this name."));
        assert_eq!(page.html.contains("Step by step"), name == "alice", "{name}: {}", page.html);
    }
    assert_eq!(not_served, [false, true, true, true]);
    let found = olga.get("/admin/search?q=lock").await;
    assert!(found.html.contains(&POLICY.to_string()), "{}", found.html);
    assert!(!found.html.contains(&OTHER.to_string()) && !found.html.contains("/admin/general"));
}

#[tokio::test]
async fn roles_are_given_by_a_form_that_warns_before_one_takes_ones_own() {
    let world = realm();
    let mut root = administrator(&world).await;
    let untouched = fields_of(&root.get("/admin/roles").await);
    let page = root.submit("/admin/roles", &borrowed(&untouched)).await;
    assert!(page.html.contains("Nothing would change"), "{}", page.html);

    let mut fields = untouched.clone();
    let full = format!("administrators.{CONNECTION}");
    set(&mut fields, &format!("policy.{OTHER}.{CONNECTION}"), dn("Role of olga").as_str());
    let page = root.submit("/admin/roles", &borrowed(&fields)).await;
    assert!(page.html.contains("role.policy-administrator[Board]"), "{}", page.html);
    assert!(!page.html.contains("you will lose"), "{}", page.html);
    set(&mut fields, &full, dn("Others").as_str());
    let page = root.submit("/admin/roles", &borrowed(&fields)).await;
    assert!(page.html.contains("After this change you will lose access to this site."), "{}", page.html);
    set(&mut fields, &format!("auditor.{CONNECTION}"), dn("PQ Admins").as_str());
    let page = root.submit("/admin/roles", &borrowed(&fields)).await;
    assert!(page.html.contains("you will lose the full role"), "{}", page.html);

    assert_eq!(send(&mut root, "/admin/roles", &fields).await.status, StatusCode::SEE_OTHER);
    let olga = config(&world).administrators.iter().find(|group| group.group == dn("Role of olga")).cloned();
    assert_eq!(olga.unwrap().role, AdminRole::PolicyAdministrator([POLICY, OTHER].into()));
    // The change applies at once, also to existing sessions.
    assert_eq!(look(&mut root, "/admin/audit").await.status, StatusCode::OK);
    assert_eq!(look(&mut root, "/admin/roles").await.status, StatusCode::FORBIDDEN);
    assert_eq!(send(&mut root, "/admin/roles", &fields).await.status, StatusCode::FORBIDDEN);
}

pub(crate) fn borrowed(fields: &[(String, String)]) -> Vec<(&str, &str)> {
    fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect()
}

#[tokio::test]
async fn directory_outage_grants_no_additional_roles() {
    let world = realm();
    let mut bob = signed_in(&world, "bob").await;
    let mut olga = signed_in(&world, "olga").await;
    let path = format!("/admin/policies/{POLICY}");
    let fields = fields_of(&olga.get(&path).await);
    world.directory.set_controller(Controller::Fails(DirectoryErrorKind::Unreachable));
    assert_eq!(bob.submit("/admin/general", &[("revision", "0")]).await.status, StatusCode::FORBIDDEN);
    assert_ne!(send(&mut olga, &path, &fields).await.status, StatusCode::FORBIDDEN);
    assert_eq!(olga.submit("/admin/general", &[("revision", "0")]).await.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn delegated_policy_cannot_escalate_roles() {
    let world = realm();
    let node = world.node("n1");
    let reset = async |name: &str| {
        let mut browser = Browser::new(node.clone());
        start(&mut browser, "forgot-password", name).await;
        browser.post(STEP, &ANSWERS).await
    };
    let delegating = config(&world).administrators.clone();
    let groups: Vec<_> = delegating.iter().filter(|group| group.role.is_full()).cloned().collect();
    world.consensus.configure(ConfigChange::SetAdministrators(groups.clone()));
    register(&node, "root", "Rita-0ld-Secret").await;
    world.consensus.configure(ConfigChange::SetAdministrators(delegating));
    let page = reset("root").await;
    assert!(page.html.contains("attempts left"), "{}", page.html);
    // The policy's lockout must not govern the sign-in of staff. Its administrator could otherwise lock them out, or
    // allow guessing of their passwords.
    let mut policy = config(&world).policies[0].clone();
    policy.lockout.threshold = 1;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    sign_in(&mut Browser::new(node.clone()), "admin", "root", "wrong").await;
    signed_in(&world, "root").await;

    world.consensus.configure(ConfigChange::SetAdministrators(groups));
    assert!(
        reset("root").await.html.contains("name=\"new\""),
        "as before, where nobody else edits the policy"
    );
}

//! Realms that refuse passwords, and sessions whose groups an issuer has claimed.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use super::second_factor::{PASSWORD, configure, group, is_in, notes};
use super::sign_in;
use crate::browser::Browser;
use crate::factors::registering;
use crate::fakes::{CONNECTION, World, policy};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::factors::{ClaimedGroup, OidcIssuer};
use passquorum_domain::directory::LoginName;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites::AppError;
use passquorum_sites_engine::staff::sign_in::{IdentifiedUser, SignInDecision, authorize};
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;
use passquorum_sites_engine::visitor::session::{BrowserId, SignInMethod, StaffSession};
use std::net::IpAddr;

/// A realm whose staff may sign in at an issuer that claims their groups.
fn federated() -> World {
    let world = registering();
    let claimed =
        |name: &str| ClaimedGroup { value: name.into(), connection: CONNECTION, group: group(name).group };
    configure(&world, |factors| {
        factors.issuers = vec![OidcIssuer {
            assurance_claim: Default::default(),
            assurance_values: Vec::new(),
            independent: false,
            sign_in_only: false,
            name: "corp".parse().unwrap(),
            label: "Corp <ID>".into(),
            url: "https://id.example.com".parse().unwrap(),
            client: "passquorum".into(),
            secret: None,
            scopes: Vec::new(),
            claim: "email".into(),
            attribute: "mail".into(),
            authorities: String::new(),
            groups_claim: Some("groups".into()),
            groups: ["PQ Admins", "Desk", "Temps"].map(claimed).into(),
        }];
        factors.staff.issuers = vec!["corp".parse().unwrap()];
    });
    world
}

/// A browser with the session that the issuer's claim gives to a user.
async fn claiming(world: &World, site: Site, name: &str, groups: &[&str]) -> Result<Browser, AppError> {
    let ports = world.ports();
    let config = world.consensus.state().config().unwrap().clone();
    let UserMatch::One(matches) = users::find(&ports, &config, &LoginName::parse(name).unwrap()).await?
    else {
        return Err(AppError::internal("no such user"));
    };
    let method = SignInMethod::Issuer("corp".parse().unwrap());
    let claimed_groups = Some(groups.iter().copied().map(group).collect());
    let identified = IdentifiedUser { name: name.to_owned(), matches, method, claimed_groups };
    let SignInDecision::Session(staff) =
        authorize(&ports, &config, site, identified, IpAddr::from([192, 0, 2, 9]).into()).await?
    else {
        return Err(AppError::internal("a second factor is needed"));
    };
    let mut browser = Browser::new(world.node("n1"));
    browser.get("/admin/sign-in").await;
    let id = BrowserId::parse(browser.cookies.get("__Host-pq-browser").unwrap()).unwrap();
    browser.cookies.insert(StaffSession::cookie(site).name().to_owned(), staff.seal(&ports, id)?);
    Ok(browser)
}

#[tokio::test]
async fn only_the_emergency_groups_sign_in_with_a_password_and_no_other_password_is_tried() {
    let world = federated();
    let wrong = sign_in(&world, Site::Helpdesk, "hilda", "Not-her-Secret").await.unwrap_err();
    configure(&world, |factors| {
        factors.staff.single_sign_on_only = true;
        factors.staff.emergency = vec![group("PQ Admins")];
    });
    let tried = world.directory.passwords_tried();
    for site in [Site::Helpdesk, Site::Admin] {
        assert_eq!(sign_in(&world, site, "hilda", "Hilda-0ld-Secret").await.unwrap_err(), wrong);
    }
    assert_eq!(world.directory.passwords_tried(), tried);
    assert_eq!(sign_in(&world, Site::Admin, "root", "Not-her-Secret").await.unwrap_err(), wrong);
    sign_in(&world, Site::Admin, "root", PASSWORD).await.unwrap();
    assert!(notes(&world, AuditEvent::SignedIn(Site::Admin)).contains("EMERGENCY"));
    let page = Browser::new(world.node("n1")).get("/helpdesk/sign-in").await;
    for part in ["/helpdesk/sign-in/openid/corp", "Corp &#60;ID&#62;", "only for the emergency accounts"] {
        assert!(page.html.contains(part), "{part}");
    }
}

#[tokio::test]
async fn claimed_groups_replace_those_of_the_directory_while_the_settings_name_them() {
    for withdraw in [
        (|world| configure(world, |factors| factors.staff.issuers.clear())) as fn(&World),
        |world| configure(world, |factors| drop(factors.issuers[0].groups.remove(0))),
        |world| world.directory.edit("alice", |user| user.record.status.disabled = true),
    ] {
        let world = federated();
        let refused = claiming(&world, Site::Admin, "root", &["Desk"]).await;
        assert_eq!(refused.err().unwrap().code, ErrorCode::Forbidden);
        let mut alice = claiming(&world, Site::Admin, "alice", &["PQ Admins"]).await.unwrap();
        assert!(is_in(&mut alice).await);
        withdraw(&world);
        alice.node = world.node("n2");
        assert!(!is_in(&mut alice).await);
    }
}

#[tokio::test]
async fn an_account_that_may_be_disabled_gets_no_single_sign_on() {
    let world = federated();
    world.directory.edit("alice", |user| user.record.status.is_hidden = true);
    let refused = claiming(&world, Site::Admin, "alice", &["PQ Admins"]).await;
    assert_eq!(refused.err().unwrap().code, ErrorCode::DirectoryRefused);
}

#[tokio::test]
async fn claimed_groups_decide_whom_an_operator_helps_and_the_directory_can_still_deny() {
    let world = federated();
    let mut policy = policy();
    (policy.helpdesk.groups, policy.helpdesk.denied) = (vec![group("Desk")], vec![group("Temps")]);
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    world.directory.edit("bob", |user| user.groups.push(group("Temps").group));
    for (name, groups, helps) in
        [("olga", &["Desk"][..], true), ("olga", &["Desk", "Temps"], false), ("bob", &["Desk"], false)]
    {
        let mut browser = claiming(&world, Site::Helpdesk, name, groups).await.unwrap();
        let page = browser.post("/helpdesk/find", &[("name", "alice")]).await;
        assert_eq!(page.html.contains("Alice Ames"), helps, "{name} {groups:?}");
    }
}

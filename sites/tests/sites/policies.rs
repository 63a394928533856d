//! The list of policies: their order, copies, and why one of them serves somebody.

use crate::browser::{Browser, start};
use crate::fakes::{CONNECTION, POLICY, World};
use crate::plans::warnings;
use crate::staff::{administrator, fields_of, save, send, set};
use http::StatusCode;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::PolicyId;
use uuid::Uuid;

#[tokio::test]
async fn a_copy_keeps_denials_and_the_review_names_limits_that_do_not_hold() {
    let world = World::new();
    let config = || world.consensus.state().config().unwrap().as_ref().clone();
    let mut original = config().policies.remove(0);
    original.scope[0].denied_groups =
        vec![DistinguishedName::parse("CN=Contractors,DC=example,DC=com").unwrap()];
    let mut browser = administrator(&world).await;
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(original.clone())));
    browser.get("/admin/policies").await;
    let revision = config().revision.to_string();
    save(&mut browser, &format!("/admin/policies/{POLICY}/clone"), &[("revision", &revision)]).await;
    let current = config();
    assert_eq!(current.policies[1].scope[0].denied_groups, original.scope[0].denied_groups);
    assert!(!current.policies[1].has_allowed_scope());

    let ports = world.ports();
    let mut next = config();
    next.policies[1].scope = original.scope;
    let review = warnings(&ports, &current, &next).await.concat();
    assert!(
        review.contains("because the policy Everyone serves its users")
            && !review.contains("deny them in each"),
        "{review}"
    );
    next.policies[1].scope[0].denied_groups.clear();
    next.policies[1].helpdesk.groups.clone_from(&current.helpdesk);
    for text in ["deny them in each: CN=Contractors", "also help users of other policies"] {
        assert!(warnings(&ports, &current, &next).await.concat().contains(text), "{text}");
        assert!(!warnings(&ports, &next, &next).await.concat().contains(text), "{text}");
    }
}

#[tokio::test]
async fn policies_are_moved_copied_and_explained() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let revision = || world.consensus.state().config().unwrap().revision.to_string();
    let names = || -> Vec<String> {
        world.consensus.state().config().unwrap().policies.iter().map(|policy| policy.name.clone()).collect()
    };
    let act = |verb: &str| format!("/admin/policies/{POLICY}/{verb}");
    browser.get("/admin/policies").await;
    let first = revision();
    let page = save(&mut browser, &act("clone"), &[("revision", &first)]).await;
    assert_eq!(page.status, StatusCode::SEE_OTHER, "{}", page.html);
    assert_eq!(names(), ["Everyone", "Copy of Everyone"]);
    let config = world.consensus.state().config().unwrap().clone();
    let [original, copy] = &config.policies[..] else { panic!() };
    assert!(!copy.has_allowed_scope() && copy.id != original.id && copy.qa == original.qa);
    assert!(copy.workflows.iter().all(|one| original.workflows.iter().all(|other| one.id != other.id)));

    let page = browser.submit(&act("later"), &[("revision", &first)]).await;
    assert_eq!((page.status, names().len()), (StatusCode::CONFLICT, 2), "{}", page.html);
    assert_eq!(names()[0], "Everyone");
    save(&mut browser, &act("later"), &[("revision", &revision())]).await;
    assert_eq!(names(), ["Copy of Everyone", "Everyone"]);
    let there = revision();
    browser.submit(&act("later"), &[("revision", &there)]).await;
    assert_eq!(revision(), there, "it is the last already");
    save(&mut browser, &act("earlier"), &[("revision", &there)]).await;
    assert_eq!(names(), ["Everyone", "Copy of Everyone"]);

    let mut wide = world.consensus.state().config().unwrap().policies[1].clone();
    wide.scope = original.scope.clone();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(wide)));
    let page = browser.post("/admin/policies/explain", &[("name", "alice")]).await;
    for text in [
        "<strong>Everyone</strong>",
        "applies: member of CN=Staff",
        "Copy of Everyone: would also serve this user",
    ] {
        assert!(page.html.contains(text), "{text} is missing in {}", page.html);
    }
    let page = browser.post("/admin/policies/explain", &[("name", "olga")]).await;
    assert!(page.html.contains("no policy applies to this user"), "{}", page.html);
    assert!(page.html.contains("Everyone: not in its scope"));
    let page = browser.post("/admin/policies/explain", &[("name", "nobody")]).await;
    assert!(page.html.contains("No user in any domain has this name."), "{}", page.html);
}

#[tokio::test]
async fn missing_denied_ou_blocks_only_affected_users() {
    let world = World::new();
    let config = world.consensus.state().config().unwrap().clone();
    let admins = DistinguishedName::parse("OU=Admins,DC=example,DC=com").unwrap();
    let mut strict = config.policies[0].clone();
    strict.scope[0].denied_ous = vec![admins.clone()];
    let mut milder = config.policies[0].clone();
    (milder.id, milder.name) = (PolicyId(Uuid::from_u128(77)), "Milder".into());
    milder.workflows.clear();
    for policy in [strict, milder] {
        world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    }
    let mut visitor = Browser::new(world.node("n1"));
    let response = start(&mut visitor, "register", "alice").await;
    assert!(response.html.contains("Enter your password"), "{}", response.html);

    world.directory.lose(admins.as_str());
    let refused = start(&mut visitor, "register", "alice").await;
    assert!(refused.html.contains("PQ-DIRECTORY-REFUSED"), "{} {}", refused.status, refused.html);
    let others = start(&mut visitor, "register", "olga").await;
    assert!(others.html.contains("Enter your password"), "{}", others.html);

    let mut admin = administrator(&world).await;
    admin.get("/admin/policies").await;
    let page = admin.post("/admin/policies/explain", &[("name", "alice")]).await;
    let why = "Everyone: undecided: it depends on who is below OU=Admins,DC=example,DC=com, but the directory has no such entry";
    assert!(page.html.contains(why), "{}", page.html);
}

#[tokio::test]
async fn malformed_names_fail_and_missing_names_need_confirmation() {
    let world = World::new();
    let mut admin = administrator(&world).await;
    let path = format!("/admin/policies/{POLICY}");
    let input = format!("scope.{CONNECTION}.denied_groups");
    let typed = fields_of(&admin.get(&path).await);
    let with = |name: &str| {
        let mut fields = typed.clone();
        set(&mut fields, &input, name);
        fields
    };
    for (name, why) in [
        ("LDAP://CN=Guests,DC=example,DC=com", "use a distinguished name such as"),
        ("CN=A,DC=example,DC=com CN=B,DC=example,DC=com", "write one distinguished name per line"),
        ("OU=Guests,DC=example,DC=com", "this is an OU"),
    ] {
        let page = send(&mut admin, &path, &with(name)).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{name}");
        assert!(page.html.contains(why) && page.html.contains("Denied groups: "), "{name}: {}", page.html);
    }
    let gone = "CN=Guets,DC=example,DC=com";
    world.directory.lose(gone);
    let fields = with(gone);
    let sent: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let response = admin.submit(&path, &sent).await;
    let expected = format!("EXAMPLE has no group {gone}, which the policy Everyone uses.");
    assert!(
        response.html.contains(&expected) && response.html.contains("value=\"confirmed\""),
        "{}",
        response.html
    );
    assert_eq!(send(&mut admin, &path, &fields).await.status, StatusCode::SEE_OTHER, "on purpose");

    admin.get("/admin/policies").await;
    let page = admin.submit(&format!("{path}/count"), &[]).await;
    assert!(page.html.contains("This policy serves no user.") && page.html.contains(gone), "{}", page.html);
}

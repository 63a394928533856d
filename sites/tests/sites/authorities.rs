//! Forms accept CA certificates however they were saved, and never a private key.

use crate::fakes::World;
use crate::staff::{administrator, fields_of, location, send, set};
use passquorum_domain::config::DirectoryEndpoint;

const ONE: &str = include_str!("authorities/one.pem");
const KEY: &str = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";

#[tokio::test]
async fn a_form_takes_certificates_however_they_were_saved_and_leaves_a_private_key_out() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let page = browser.get("/admin/connections/new").await;
    let id = page.html.split("action=\"/admin/connections/").nth(1).unwrap().split('"').next().unwrap();
    let path = format!("/admin/connections/{id}");
    let mut fields = fields_of(&page);
    for (name, value) in [
        ("alias", "CORP"),
        ("servers", "ldaps://dc1.example.com"),
        ("base", "DC=example,DC=com"),
        ("bind_name", "svc@example.com"),
        ("bind_password", "planted-secret"),
    ] {
        set(&mut fields, name, value);
    }
    set(&mut fields, "authorities", &ONE[..300]);
    let refused = send(&mut browser, &path, &fields).await;
    assert!(refused.html.contains("f-authorities-problem"), "{}", refused.html);
    assert!(refused.html.contains("begins in line 1 is damaged or cut off"), "{}", refused.html);

    set(&mut fields, "authorities", &format!("{KEY}{}", ONE.replace('\n', "")));
    let typed: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let look = browser.submit(&path, &typed).await;
    assert!(look.html.contains("The CA certificates contain a private key"), "{}", look.html);
    assert_eq!(location(&send(&mut browser, &path, &fields).await), format!("{path}?saved=1"));
    let state = world.consensus.state();
    let DirectoryEndpoint::Ldaps(ldaps) = &state.config().unwrap().connections[1].endpoint else {
        panic!("not over LDAPS");
    };
    assert_eq!(ldaps.authorities, ONE);
}

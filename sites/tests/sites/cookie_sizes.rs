//! The cookies of one browser stay below what proxies accept. Every test checks the headers of each response.

use crate::browser::{Browser, STEP, start};
use crate::factors::registering;
use crate::sign_in::second_factor::{PASSWORD, is_in};
use crate::staff::{look, sign_in};
use http::StatusCode;
use passquorum_domain::directory::DistinguishedName;

const MAX_COOKIE_BYTES: usize = 4_000;

fn bytes(browser: &Browser) -> usize {
    browser.cookies.iter().map(|(name, value)| name.len() + value.len() + 3).sum()
}

#[tokio::test]
async fn cookies_fit_with_maximum_length_names() {
    let world = registering();
    world.directory.edit("root", |user| {
        user.record.display_name = "語".repeat(256);
        user.groups.push(DistinguishedName::parse("CN=PQ Helpdesk,DC=example,DC=com").unwrap());
    });
    let mut browser = Browser::new(world.node("n1"));
    for site in ["admin", "helpdesk"] {
        sign_in(&mut browser, site, "root", PASSWORD).await;
    }
    for entry_point in ["logon", "self-service"] {
        let path = format!("/{entry_point}/start/register");
        browser.get(&path).await;
        browser.post(&path, &[("name", "root")]).await;
    }
    browser.node = world.node("n2");
    assert_eq!(browser.post(STEP, &[("password", PASSWORD)]).await.heading(), "Your methods");
    assert!(bytes(&browser) <= MAX_COOKIE_BYTES, "{:?}", browser.cookies);
    assert!(is_in(&mut browser).await);
    assert_eq!(look(&mut browser, "/helpdesk/").await.status, StatusCode::OK);
}

#[tokio::test]
async fn before_a_proof_the_cookies_are_as_long_for_a_user_as_for_an_unknown_name() {
    let world = registering();
    let user = format!("{}@example.com", "a".repeat(200));
    let unknown = format!("{}@example.com", "b".repeat(200));
    world.directory.edit("alice", |alice| {
        alice.record.upn = Some(user.clone());
        alice.record.user.dc = format!("{}.example.com", "d".repeat(200));
    });
    for names in [["bob", "eve"], [&user, &unknown]] {
        let mut sizes = Vec::new();
        for name in names {
            let mut browser = Browser::new(world.node("n1"));
            start(&mut browser, "forgot-password", name).await;
            sizes.push(bytes(&browser));
        }
        assert_eq!(sizes.first(), sizes.last(), "{names:?}");
    }
}

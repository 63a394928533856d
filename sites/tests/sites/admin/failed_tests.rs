//! A change whose server fails its test is saved only after a second confirmation.

use super::*;
use crate::browser::Page;
use crate::fakes::SECOND;

const SECRET: &str = "planted-secret-0123456789";
const CONFIRMED: (&str, &str) = ("stage", "confirmed");

async fn post(browser: &mut Browser, path: &str, page: &Page, entries: &[(&str, &str)]) -> Page {
    let mut fields = fields_of(page);
    entries.iter().for_each(|(name, value)| set(&mut fields, name, value));
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.submit(path, &fields).await
}

async fn confirm_twice(world: &World, browser: &mut Browser, path: &str, review: &Page) {
    assert!(review.html.contains("The test failed") && !review.html.contains(SECRET), "{}", review.html);
    let before = config(world).revision;
    let again = post(browser, path, review, &[CONFIRMED]).await;
    assert_eq!(config(world).revision, before, "one confirmation is not enough");
    let saved = post(browser, path, &again, &[CONFIRMED, ("save_anyway", "yes")]).await;
    assert!(location(&saved).contains("?saved="), "{}", saved.html);
}

#[tokio::test]
async fn a_refused_access_account_needs_a_second_confirmation_also_in_a_rollback() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = format!("/admin/connections/{SECOND}");
    let form = browser.get("/admin/connections/new").await;
    let entries = [
        ("alias", "CORP"),
        ("servers", "ldaps://dc1.example.com"),
        ("base", "DC=example,DC=com"),
        ("authorities", include_str!("../authorities/one.pem")),
        ("bind_name", "wrong"),
        ("bind_password", SECRET),
    ];
    let review = post(&mut browser, &path, &form, &entries).await;
    confirm_twice(&world, &mut browser, &path, &review).await;
    let rollback = format!("/admin/history/{}/rollback", config(&world).revision);

    let form = browser.get(&path).await;
    let entries = [("bind_name", "svc@example.com"), ("bind_password", SECRET), CONFIRMED];
    assert_eq!(post(&mut browser, &path, &form, &entries).await.status, StatusCode::SEE_OTHER);

    let review =
        browser.submit(&rollback, &[("revision", config(&world).revision.to_string().as_str())]).await;
    confirm_twice(&world, &mut browser, &rollback, &review).await;
}

#[tokio::test]
async fn an_unreachable_service_holds_up_only_its_own_change() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let path = "/admin/passwords/systems/new-scim";
    let form = browser.get(path).await;
    let entries = [
        ("name", "wiki"),
        ("label", "Wiki"),
        ("target.scim.url", "https://scim.example/v2"),
        ("target.scim.token", SECRET),
    ];
    let review = post(&mut browser, path, &form, &entries).await;
    confirm_twice(&world, &mut browser, path, &review).await;
    assert!(browser.get("/admin/history").await.html.contains("despite a failed test"));

    let form = browser.get("/admin/general").await;
    let saved =
        post(&mut browser, "/admin/general", &form, &[("general.organisation", "Other"), CONFIRMED]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.html);
}

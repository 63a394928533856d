//! The stored password of an access account goes only to the servers that it was entered for, also when edits merge.

use super::*;

#[tokio::test]
async fn a_merge_never_joins_the_password_of_one_revision_with_the_servers_of_another() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let page = browser.get("/admin/connections/new").await;
    let id = page.html.split("action=\"/admin/connections/").nth(1).unwrap().split('"').next().unwrap();
    let path = format!("/admin/connections/{id}");
    let mut fields = fields_of(&page);
    let mut edit = async |fields: &mut Vec<_>, entries: &[(&str, &str)]| {
        entries.iter().for_each(|(name, value)| set(fields, name, value));
        let status = send(&mut browser, &path, fields).await.status;
        *fields = fields_of(&browser.get(&path).await);
        status
    };
    let real = [
        ("alias", "CORP"),
        ("servers", "ldaps://dc1.example.com"),
        ("base", "DC=example,DC=com"),
        ("authorities", include_str!("../authorities/one.pem")),
        ("bind_name", "svc@example.com"),
        ("bind_password", "the-real-one"),
    ];
    assert_eq!(edit(&mut fields, &real).await, StatusCode::SEE_OTHER);
    let first = config(&world).connections.last().unwrap().clone();
    let both =
        [("servers", "ldaps://dc1.example.com\r\nldaps://thief.example"), ("bind_password", "a-dummy")];
    assert_eq!(edit(&mut fields, &both).await, StatusCode::SEE_OTHER);
    assert_eq!(edit(&mut fields, &[("servers", "ldaps://dc1.example.com")]).await, StatusCode::SEE_OTHER);
    world.consensus.configure(ConfigChange::PutConnection(Box::new(first.clone())));
    assert_eq!(edit(&mut fields, &[("servers", "ldaps://thief.example")]).await, StatusCode::CONFLICT);
    assert_eq!(config(&world).connections.last(), Some(&first));
}

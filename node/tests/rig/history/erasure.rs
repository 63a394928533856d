//! A user, operator and administrator of a real domain is renamed, deleted, and erased while a node is down.

use super::markers::{MARKER, MarkedPlaces, sign_in};
use super::move_to;
use crate::realm::until;
use passquorum_domain::config::PersonalData;
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::postgres::{PASSWORD, PostgresServer};
use passquorum_tests::rig::realm::Realm;
use passquorum_tests::rig::samba::{BASE, Samba, seeded_password};
use passquorum_tests::rig::visitor::Visitor;
use serde_json::{Value, json};
use std::net::Ipv4Addr;
use std::path::Path;

const ANSWERS: [&str; 2] = ["Harbour Road", "Biscuit"];
const NEW_PASSWORD: &str = "Maple-Harbour-Tulip-47";

async fn enter(realm: &Realm, id: u64, line: &str) -> Value {
    let arguments: Vec<_> = line.split(' ').chain(["--json"]).collect();
    serde_json::from_str(&realm.passquorum(id, &arguments).await.unwrap()).unwrap()
}

async fn set_attribute(domain: &Samba, user: &str, name: &str, value: &str) {
    let ldif =
        format!("dn: CN={user},OU=People,{BASE}\nchangetype: modify\nreplace: {name}\n{name}: {value}\n");
    domain.modify(&ldif).await.unwrap();
}

/// Waits until the census has reached every node.
async fn take_census(realm: &Realm, subject: &str, name: &str) {
    realm.passquorum(1, &["realm", "task", "run", "statistics"]).await.unwrap();
    for id in 1..=3 {
        until("the census has the name", || async {
            let shown = realm.passquorum(id, &["user", "data", subject]).await.ok()?;
            shown.contains(&format!("Last seen as CORP\\{name}")).then_some(())
        })
        .await;
    }
}

async fn set_personal_data(realm: &Realm, folder: &Path, value: PersonalData) {
    edit_config(realm, folder, |config| config["general"]["personal_data"] = json!(value)).await;
}

fn allow_passcodes(config: &mut Value) {
    config["policies"][0]["workflows"].as_array_mut().unwrap().push(json!({
        "id": uuid::Uuid::new_v4().to_string(),
        "kind": "use-passcode",
        "name": "I have a passcode",
        "description": "",
        "enabled": true,
        "activities": [{ "AuthenticateWithPasscode": {} }, { "EditProfile": {} }],
    }));
}

async fn edit_config(realm: &Realm, folder: &Path, edit: impl FnOnce(&mut Value)) {
    let file = folder.join("config.json").display().to_string();
    realm.passquorum(1, &["config", "export", &file]).await.unwrap();
    let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    edit(&mut config);
    std::fs::write(&file, config.to_string()).unwrap();
    realm.passquorum(1, &["config", "import", &file]).await.unwrap();
}

async fn take_each_role(realm: &Realm, domain: &Samba, base: &str, token: &str) {
    let mut user = Visitor::new();
    user.register(base, MARKER, &seeded_password("alice"), ANSWERS).await;
    user.identify(base, "forgot-password", MARKER).await;
    user.answer(base, ANSWERS).await;
    user.step(base, &[("new", NEW_PASSWORD), ("confirm", NEW_PASSWORD)]).await;
    // This names the person in a record that has no subject.
    realm
        .passquorum(1, &["user", "unregister", "--domain", "CORP", "--user", MARKER, "--yes"])
        .await
        .unwrap();

    for group in ["SSPR-Admins", "SSPR-Helpdesk"] {
        let change = format!("changetype: modify\nadd: member\nmember: CN=alice,OU=People,{BASE}");
        domain.modify(&format!("dn: CN={group},OU=Svc,{BASE}\n{change}\n")).await.unwrap();
    }
    sign_in(base, "admin", MARKER, NEW_PASSWORD).await;
    let client = https::client(Trust::Anyone).unwrap();
    let post = async |path: &str, body: Value| {
        let request = client.post(format!("{base}/api/v1/helpdesk/{path}")).bearer_auth(token);
        let response = request.json(&body).send().await.unwrap();
        assert!(response.status().is_success(), "{path}: {}", response.text().await.unwrap());
        response.json::<Value>().await.unwrap()
    };
    let session =
        post("sign-in", json!({ "name": MARKER, "password": NEW_PASSWORD })).await["session"].take();
    let bob = post("person", json!({ "session": session, "name": "bob" })).await;
    let person = json!({ "name": bob["name"], "guid": bob["guid"] });
    post(
        "task",
        json!({ "session": session, "person": person, "task": "assign-passcode", "ticket": MARKER }),
    )
    .await;
}

/// `database` is what PostgreSQL shows at the time of the erasure, if the realm has one.
async fn check_erasure(database: Option<PersonalData>) {
    let folder = tempfile::tempdir().unwrap();
    let [.., high, low] = std::process::id().to_be_bytes();
    let domain_dir = folder.path().join("dc");
    let domain = Samba::start(&domain_dir, Ipv4Addr::new(127, 1, high, low));
    let (mut realm, domain) = Realm::start(&folder.path().join("realm"), domain).await.unwrap();
    let mut server = None;
    if database.is_some() {
        let server = server.insert(PostgresServer::start(folder.path()).await.unwrap());
        let moved = move_to(realm.keys(1).parent().unwrap().to_str().unwrap(), server, "one", PASSWORD);
        assert_eq!(moved.code, 0, "{}", moved.err);
    }
    let base = realm.cluster.node(1).unwrap().health.clone();
    let created = enter(
        &realm,
        1,
        "token create --api --name scan --scope read,config,nodes,reports,profiles,helpdesk",
    )
    .await;
    let token = created["token"].as_str().unwrap();
    let shown = enter(&realm, 1, "user data alice").await;
    let subject = shown["subject"].as_str().unwrap();

    take_census(&realm, subject, "alice").await;
    set_attribute(&domain, "alice", "sAMAccountName", MARKER).await;
    set_attribute(&domain, "alice", "displayName", &format!("Dr {MARKER}")).await;
    edit_config(&realm, folder.path(), allow_passcodes).await;
    take_each_role(&realm, &domain, &base, token).await;
    take_census(&realm, subject, MARKER).await;
    let last_name = format!("{MARKER}2");
    set_attribute(&domain, "alice", "sAMAccountName", &last_name).await;
    take_census(&realm, subject, &last_name).await;
    let before = MarkedPlaces::find(&realm, 1, token).await.0;
    for place in ["backup", "SQLite entries", "SQLite users", "resets"] {
        assert!(before.contains(place), "{place}: {before:?}");
    }
    assert!(before.iter().any(|place| place.starts_with("/admin/")), "{before:?}");

    domain.modify(&format!("dn: CN=alice,OU=People,{BASE}\nchangetype: delete\n")).await.unwrap();
    let namesake = enter(&realm, 1, "user data carol").await;
    let show_namesake = format!("user data {}", namesake["subject"].as_str().unwrap());
    set_attribute(&domain, "carol", "sAMAccountName", "alice").await;
    Visitor::new().register(&base, "alice", &seeded_password("carol"), ANSWERS).await;
    let is_masked = database == Some(PersonalData::Hidden);
    if is_masked {
        set_personal_data(&realm, folder.path(), PersonalData::Hidden).await;
    }
    let refusal = realm.passquorum(1, &["user", "erase", "alice", "--yes"]).await.unwrap_err();
    assert!(format!("{refusal:?}").contains(subject), "{refusal}");
    let kept = enter(&realm, 1, &show_namesake).await;

    let stopped = if realm.leader(1).await == Some(3) { 2 } else { 3 };
    realm.cluster.kill9(stopped).await.unwrap();
    let result = enter(&realm, 1, &format!("user erase {last_name} --yes")).await;
    assert!(result["is_deleted"] == true && result["warnings"].as_array().unwrap().len() == 1, "{result}");
    assert_eq!(enter(&realm, 1, &show_namesake).await, kept);
    if is_masked {
        set_personal_data(&realm, folder.path(), PersonalData::Shown).await;
    }
    realm.cluster.restart(stopped).await.unwrap();

    for id in 1..=3 {
        // This also waits until the node's stores have the erasure.
        let show = ["user", "data", subject];
        let shown =
            until("the node has caught up", || async { realm.passquorum(id, &show).await.ok() }).await;
        let mut left = MarkedPlaces::find(&realm, id, token).await;
        left.check("user data", shown);
        if let Some(server) = &server {
            for table in ["passquorum_entries", "passquorum_users"] {
                left.check(table, server.sql("one", &format!("SELECT * FROM {table}")).unwrap());
            }
        }
        assert!(left.0.is_empty(), "node {id} has markers in {} places: {:#?}", left.0.len(), left.0);
        enter(&realm, id, "history verify").await;
    }
    realm.cluster.stop().await.unwrap();
    domain.stop().await.unwrap();
}

#[tokio::test]
async fn no_node_keeps_a_marker_of_an_erased_person() {
    for database in [None, Some(PersonalData::Shown), Some(PersonalData::Hidden)] {
        Box::pin(check_erasure(database)).await;
    }
}

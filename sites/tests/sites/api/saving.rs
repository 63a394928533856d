//! Which problems prevent saving a configuration, and which only cause a warning.

use super::{Answer, Api};
use crate::fakes::{POLICY, policy};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::config::written::write_change;
use passquorum_domain::directory::DistinguishedName;
use serde_json::{Value, json};

impl Api {
    async fn patch_config(&self, query: &str, patch: &Value) -> Answer {
        self.call("PATCH", &format!("/api/v1/config{query}"), &[], patch.to_string()).await
    }

    async fn change(&self, change: &ConfigChange) -> Answer {
        let base = self.consensus.state().config().unwrap().revision;
        let body = json!({ "base": base, "change": write_change(change) }).to_string();
        self.call("POST", "/api/v1/config/changes", &[], body).await
    }
}

/// The policy with these OUs denied.
fn denying(ous: &[&str]) -> ConfigChange {
    let mut policy = policy();
    policy.scope[0].denied_ous = ous.iter().map(|ou| DistinguishedName::parse(ou).unwrap()).collect();
    ConfigChange::PutPolicy(Box::new(policy))
}

#[tokio::test]
async fn a_name_that_no_object_can_have_is_refused_and_one_that_is_stored_stays() {
    let api = Api::new();
    let bad = "LDAP://OU=Admins,DC=example,DC=com";
    let problem = api.change(&denying(&[bad])).await.problem(422, "PQ-INVALID-CONFIG");
    assert_eq!(problem["problems"][0]["field"], "policies[0].scope[0].denied_ous[0]");
    let why = problem["problems"][0]["message"].as_str().unwrap().to_owned();
    assert!(why.contains(bad) && why.contains("OU=People,DC=corp,DC=example"), "{why}");

    api.consensus.configure(denying(&[bad]));
    let changed = api.change(&denying(&[bad, "OU=Guests,DC=example,DC=com"])).await;
    assert_eq!(changed.status, 200, "{}", String::from_utf8_lossy(&changed.body));
    let warnings = changed.json()["warnings"].as_array().unwrap().clone();
    assert!(warnings.iter().any(|warning| warning.as_str().unwrap().contains(bad)), "{warnings:?}");
}

#[tokio::test]
async fn a_dry_run_checks_a_change_and_saves_nothing() {
    let api = Api::new();
    let revision = || api.consensus.state().config().unwrap().revision;
    let base = revision();
    for (ou, status) in [("OU=Guests,DC=example,DC=com", 200), ("LDAP://OU=Guests,DC=example,DC=com", 422)] {
        let body = json!({ "base": base, "change": denying(&[ou]), "dry_run": true }).to_string();
        assert_eq!(api.call("POST", "/api/v1/config/changes", &[], body).await.status, status);
        assert_eq!(revision(), base);
    }
}

#[tokio::test]
async fn a_group_among_the_ous_gets_a_warning() {
    let api = Api::new();
    let group = crate::fakes::config().helpdesk.remove(0).group;
    api.world.directory.edit("alice", |user| user.groups.push(group.clone()));
    let changed = api.change(&denying(&[group.as_str()])).await.json();
    assert!(changed["warnings"].to_string().contains("uses as an OU, is a group"), "{changed}");
}

#[tokio::test]
async fn missing_ou_is_saved_with_a_warning() {
    let api = Api::new();
    let gone = "OU=Later,DC=example,DC=com";
    api.world.directory.lose(gone);
    let changed = api.change(&denying(&[gone])).await.json();
    let missing = format!("EXAMPLE has no OU {gone}, which the policy Everyone uses.");
    assert!(changed["warnings"].to_string().contains(&missing), "{changed}");
    assert!(changed["warnings"].to_string().contains("Everyone would serve nobody"), "{changed}");
    let again = api.change(&denying(&[gone, "OU=Guests,DC=example,DC=com"])).await.json();
    assert!(!again["warnings"].to_string().contains(gone), "what was there before is not looked for again");

    let answer = api.call("GET", "/api/v1/users/count", &[], "").await;
    let text = String::from_utf8(answer.body).unwrap();
    let last: Value = serde_json::from_str(text.lines().last().unwrap()).unwrap();
    assert_eq!((&last["done"], &last["policies"][0]["gone"]), (&json!(true), &json!([gone])), "{last}");
    assert_eq!(last["policies"][0]["id"], POLICY.to_string());
    assert_eq!(last["policies"][0]["users"], 0, "nobody can tell whom it denies");
}

#[tokio::test]
async fn a_connection_that_could_never_serve_is_refused_by_the_name_of_its_field() {
    let api = Api::new();
    let put = async |base: &str, server: &str| {
        let revision = format!("\"{}\"", api.consensus.state().config().unwrap().revision);
        let body = json!({
            "alias": "CORP",
            "endpoint": { "ldaps": {
                "servers": [server],
                "base": base,
                "authorities": include_str!("../authorities/one.pem"),
                "bind_name": "svc",
                "bind_password": "Svc-0ld-Secret",
            } },
        });
        let path = format!("/api/v1/connections/{}", uuid::Uuid::from_u128(5));
        api.call("PUT", &path, &[("if-match", &revision)], body.to_string()).await
    };
    let problem = put("corp.example", "ldaps://dc1").await.problem(400, "PQ-BAD-INPUT");
    assert!(problem["detail"].as_str().unwrap().contains("DC=corp,DC=example"), "{problem}");
    assert!(!problem.to_string().contains("Svc-0ld-Secret"));
    for server in
        ["ldaps://dc1:3269", "ldaps://a,ldaps://b", "ldaps://[::1]", "ldaps://a:x", "dns://10.0.0.1"]
    {
        let problem = put("DC=corp", server).await.problem(422, "PQ-INVALID-CONFIG");
        assert_eq!(problem["problems"][0]["field"], "connections[1].servers[0]", "{server}");
    }
    assert_eq!(put("DC=corp", "ldaps://dc1").await.status, 200);
}

#[tokio::test]
async fn a_patch_changes_only_what_it_names() {
    let api = Api::new();
    let mut expected = api.call("GET", "/api/v1/config", &[], "").await.json();
    for policies in
        [json!([]), json!(null), json!({ "Evryone": { "name": "x" } }), json!({ "Everyone": { "nme": "x" } })]
    {
        let problem =
            api.patch_config("", &json!({ "policies": policies })).await.problem(400, "PQ-BAD-INPUT");
        assert!(problem["problems"][0]["field"].as_str().unwrap().starts_with("policies"), "{problem}");
    }
    let patch = json!({ "policies": { "everyone": { "lockout": { "duration": "2h" } } } });
    let saved = api.patch_config("", &patch).await.json();
    assert_eq!(saved["differences"][0]["fields"][0]["after"], "2h", "{saved}");
    expected["policies"][0]["lockout"]["duration"] = json!(7_200_000);
    expected["revision"] = saved["revision"].clone();
    assert_eq!(api.patch_config("", &patch).await.json()["revision"], saved["revision"]);
    assert_eq!(api.call("GET", "/api/v1/config", &[], "").await.json(), expected);
}

#[tokio::test]
async fn a_dry_run_has_the_plan_of_the_save() {
    let groups = json!([{ "connection": policy().scope[0].connection, "group": "CN=Old,DC=example,DC=com" }]);
    let nobody = json!({ "CN=Old,DC=example,DC=com": { "group": "CN=Nobody,DC=example,DC=com" } });
    let everyone = |patch: Value| json!({ "policies": { "Everyone": patch } });
    let text = json!({ "template": "password-reset", "language": "en-us", "subject": "A", "body": "B" });
    for (patch, words) in [
        (everyone(json!({ "mail": { "texts": { "-": text } } })), "write it for en."),
        (json!({ "administrators": nobody }), "No administrator"),
        (everyone(Value::Null), "from the policy Everyone to no policy"),
        (json!({ "general": { "monitors": ["172.0.0.0/8"] } }), "to 172.255.255.255"),
        (everyone(json!({ "lockout": { "duration": 1800 } })), "1.8 seconds"),
        (everyone(json!({ "safeguards": { "registration_until": "1999-01-01" } })), "in the past"),
    ] {
        let api = Api::new();
        api.consensus
            .configure(ConfigChange::SetAdministrators(serde_json::from_value(groups.clone()).unwrap()));
        let planned = api.patch_config("?dry_run=true", &patch).await.json();
        assert!(planned["warnings"].to_string().contains(words), "{planned}");
        let saved = api.patch_config("", &patch).await.json();
        assert_eq!(
            (&saved["warnings"], &saved["differences"]),
            (&planned["warnings"], &planned["differences"])
        );
    }
}

#[tokio::test]
async fn an_import_names_the_mail_server_that_it_would_remove() {
    let api = Api::new();
    let config = api.call("GET", "/api/v1/config", &[], "").await.json();
    crate::notify::enable_email(&api.world, Default::default());
    let request = json!({ "config": config, "passwords": {}, "dry_run": true });
    let plan = api.on_top("PUT", "/api/v1/config/portable", &request).await.json();
    assert!(plan["warnings"].to_string().contains("mail server"), "{plan}");
    assert!(api.consensus.state().config().unwrap().general.email.is_some());
}

#[tokio::test]
async fn an_unreadable_document_is_refused_with_its_field() {
    let api = Api::new();
    for (path, body, field) in [
        ("/api/v1/config", json!({ "general": { "organisation": 1 } }), "general.organisation"),
        ("/api/v1/factors", json!({ "staff": { "passkeys": 1 } }), "staff.passkeys"),
    ] {
        let problem = api.on_top("PUT", path, &body).await.problem(400, "PQ-BAD-INPUT");
        assert_eq!(problem["problems"][0]["field"], field);
    }
}

#[tokio::test]
async fn pasted_links_and_lists_are_stored_in_their_plain_form() {
    let api = Api::new();
    let general = json!({ "looks": { "help": "https://x/a b" }, "monitors": ["10.1.0.0/16, 10.2.0.0/16"] });
    assert_eq!(api.patch_config("", &json!({ "general": general })).await.status, 200);
    let config = api.call("GET", "/api/v1/config", &[], "").await.json();
    assert_eq!(config["general"]["looks"]["help"], "https://x/a%20b");
    assert_eq!(config["general"]["monitors"], json!(["10.1.0.0/16", "10.2.0.0/16"]));
    for entry in ["", "10.1.0.0/16, typo"] {
        let patch = json!({ "general": { "monitors": [entry] } });
        api.patch_config("", &patch).await.problem(400, "PQ-BAD-INPUT");
    }
}

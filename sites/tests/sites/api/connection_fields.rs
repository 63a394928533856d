//! A connection's filters and client certificate over the API.

use super::{Answer, Api};
use crate::fakes::{SECOND, policy};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::directory::DistinguishedName;
use serde_json::{Value, json};

async fn put(api: &Api, field: &str, value: Option<&str>) -> Answer {
    let mut ldaps = json!({
        "kind": "openldap",
        "servers": ["ldaps://ldap.example.org"],
        "base": "dc=example,dc=org",
        "authorities": include_str!("../authorities/one.pem"),
        "bind_name": "uid=svc,dc=example,dc=org",
        "bind_password": "planted-secret",
    });
    if let Some(value) = value {
        ldaps[field] = json!(value);
    }
    let body = json!({"alias": "LINUX", "endpoint": {"ldaps": ldaps}}).to_string();
    let etag = format!("\"{}\"", api.consensus.state().config().unwrap().revision);
    api.call("PUT", &format!("/api/v1/connections/{SECOND}"), &[("if-match", &etag)], body).await
}

#[tokio::test]
async fn optional_fields_are_set_kept_and_removed() {
    let api = Api::new();
    for (field, value) in [
        ("user_filter", "(objectClass=posixAccount)"),
        ("disabled_filter", "(employeeType=disabled)"),
        ("client_certificate", "/etc/passquorum/ldap-client.pem"),
    ] {
        for (input, expected) in [(Some(value), json!(value)), (None, json!(value)), (Some(""), Value::Null)]
        {
            let response = put(&api, field, input).await;
            assert_eq!(response.status, 200, "{}", response.json());
            let config = api.call("GET", "/api/v1/config", &[], "").await.json();
            assert_eq!(config["connections"][1]["endpoint"]["Ldaps"][field], expected, "{field}: {input:?}");
        }
    }
}

#[tokio::test]
async fn a_malformed_filter_is_refused_with_its_field() {
    let api = Api::new();
    for field in ["user_filter", "disabled_filter"] {
        let problem = put(&api, field, Some("(uid=a")).await.problem(400, "PQ-BAD-INPUT");
        assert!(problem.to_string().contains(field), "{problem}");
    }
}

#[tokio::test]
async fn a_filter_that_leaves_nobody_gets_a_warning_and_a_finding() {
    for is_disabled in [false, true] {
        let api = Api::new();
        let mut user = api.world.directory.user("alice");
        user.record.status.disabled = is_disabled;
        api.world.second.add(user);
        let mut access_account = api.world.directory.user("bob");
        access_account.record.dn = DistinguishedName::parse("uid=svc,dc=example,dc=org").unwrap();
        api.world.second.add(access_account);
        let plan = put(&api, "disabled_filter", Some("(loginShell=/bin/false)")).await.json();
        let warnings = plan["warnings"].to_string();
        assert_eq!(warnings.contains("LINUX leave no enabled user"), is_disabled, "{plan}");

        let mut policy = policy();
        policy.scope[0].connection = SECOND;
        api.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
        let notices = api.call("GET", "/api/v1/notices", &[], "").await.json().to_string();
        assert_eq!(notices.contains("serves nobody in LINUX"), is_disabled, "{notices}");
    }
}

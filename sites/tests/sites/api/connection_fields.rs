//! A connection's filters and client certificate over the API.

use super::{Answer, Api};
use crate::fakes::SECOND;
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
    api.world.raise();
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
    api.world.raise();
    for field in ["user_filter", "disabled_filter"] {
        let problem = put(&api, field, Some("(uid=a")).await.problem(400, "PQ-BAD-INPUT");
        assert!(problem.to_string().contains(field), "{problem}");
    }
}

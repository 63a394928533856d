//! The recommended safeguards through the API, and the lifetime of new tokens.

use super::{Answer, Api};
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::types::time::Span;
use serde_json::{Value, json};

const PATH: &str = "/api/v1/safeguards";

impl Api {
    async fn turn_on_safeguards(&self, mut body: Value) -> Answer {
        body["base"] = self.call("GET", PATH, &[], "").await.json()["revision"].clone();
        self.call("POST", PATH, &[], body.to_string()).await
    }

    fn staff_settings(&self) -> StaffSignIn {
        self.consensus.state().config().unwrap().general.factors.staff.clone()
    }
}

#[tokio::test]
async fn dry_runs_and_refused_requests_change_nothing() {
    let api = Api::new();
    let review = api.turn_on_safeguards(json!({ "dry_run": true, "administrator": "root" })).await.json();
    assert_eq!(review["lost_resets"]["incomplete"], false);
    assert_eq!(review.get("passcode"), None);
    for body in [
        json!({ "only": ["typo"] }),
        json!({ "administrator": "hilda" }),
        json!({ "administrator": "nobody" }),
    ] {
        api.turn_on_safeguards(body).await.problem(400, "PQ-BAD-INPUT");
    }
    assert_eq!(api.call("POST", PATH, &[], r#"{"base": 999}"#).await.status, 412);
    api.world.directory.edit("root", |user| user.record.status.must_change_password = true);
    api.turn_on_safeguards(json!({ "administrator": "root" })).await.problem(400, "PQ-BAD-INPUT");
    assert!(api.staff_settings().second_factor_roles.is_empty());
}

#[tokio::test]
async fn staff_need_a_second_factor_only_once_an_administrator_is_named() {
    let api = Api::new();
    assert_eq!(api.turn_on_safeguards(json!({})).await.status, 200);
    assert!(api.staff_settings().second_factor_roles.is_empty());
    let result = api.turn_on_safeguards(json!({ "administrator": "root" })).await.json();
    assert!(result["passcode"]["passcode"].is_string(), "{result}");
    assert!(api.staff_settings().first_factor_needs_passcode);
    let repeated = api.turn_on_safeguards(json!({ "administrator": "root" })).await.json();
    assert_eq!(repeated["revision"], result["revision"]);
    assert_eq!(repeated.get("passcode"), None);
}

#[tokio::test]
async fn only_new_tokens_get_the_maximum_lifetime() {
    let api = Api::new();
    assert_eq!(api.staff_settings().token_lifetime(None), Ok(None));
    api.turn_on_safeguards(json!({ "only": ["token-lifetime"] })).await;
    assert_eq!(api.staff_settings().token_lifetime(None), Ok(Some(Span::days(90))));
    api.world.clock.forward(Span::days(91));
    for (days, status) in [(90, 201), (91, 400)] {
        let body = json!({ "name": "ci", "scopes": ["read"], "life_seconds": days * 86_400 });
        assert_eq!(api.call("POST", "/api/v1/api-tokens", &[], body.to_string()).await.status, status);
    }
}

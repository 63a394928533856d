//! The settings for factors over the API: a secret can be written but never read, and is valid for one server.

use super::{Answer, Api};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::ports::Vault;
use passquorum_domain::types::sealed::KeyPurpose;
use serde_json::{Value, json};

const PATH: &str = "/api/v1/factors";
const SECRETS: [&str; 3] = ["planted-for-radius-0123", "planted-for-provider", "planted-for-issuer"];

fn body() -> Value {
    json!({
        "sites": ["https://reset.corp.example"],
        "radius": {
            "label": "Token", "user_attribute": "sAMAccountName", "nas_identifier": "passquorum",
            "servers": [{ "address": "nps.corp.example:1812", "secret": SECRETS[0], "timeout": 5000 }],
        },
        "providers": [{
            "name": "sms", "label": "Text message", "channel": "sms", "user": "corp", "password": SECRETS[1],
            "basic_authentication": true, "timeout": 10_000, "user_attribute": "sAMAccountName",
            "phone_attributes": ["mobile"], "digits": 6, "life": 300_000,
            "start": { "url": "https://sms.example/send", "body": "to=%TO%&text=%MESSAGE%" },
        }],
        "issuers": [{
            "name": "company", "label": "Company", "url": "https://id.corp.example/realm", "client": "passquorum",
            "secret": SECRETS[2], "claim": "email", "attribute": "mail", "assurance_values": ["mfa"],
        }],
    })
}

impl Api {
    fn factors(&self) -> FactorSettings {
        *self.consensus.state().config().unwrap().general.factors.clone()
    }

    fn clear_secrets(&self) -> Vec<String> {
        let factors = self.factors();
        let opened = factors.secrets().map(|secret| {
            self.world.vault.open(KeyPurpose::ServiceSecret, &secret.context, secret.sealed).unwrap()
        });
        opened.map(|plaintext| String::from_utf8(plaintext.to_vec()).unwrap()).collect()
    }

    async fn put_now(&self, path: &str, body: &Value) -> Answer {
        let revision = self.consensus.state().config().unwrap().revision;
        self.call("PUT", path, &[("if-match", &format!("\"{revision}\""))], body.to_string()).await
    }

    async fn with_factors() -> Self {
        let api = Self::new();
        let saved = api.put_now(PATH, &body()).await;
        assert_eq!(saved.status, 200, "{}", saved.json());
        api
    }
}

fn refused_fields(answer: Answer) -> Vec<String> {
    let problem = answer.problem(422, "PQ-INVALID-CONFIG");
    let problems = problem["problems"].as_array().unwrap().iter();
    problems.map(|problem| problem["field"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test]
async fn secrets_are_sealed_are_in_no_answer_and_stay_when_the_settings_come_back() {
    let api = Api::with_factors().await;
    assert_eq!(api.clear_secrets(), SECRETS);
    let before = api.factors();
    let shown = api.call("GET", PATH, &[], "").await.json();
    let history = api.call("GET", "/api/v1/config/revisions", &[], "").await.json().to_string();
    for secret in before.secrets() {
        let sealed = serde_json::to_value(secret.sealed).unwrap();
        assert!(!format!("{shown}{history}").contains(sealed.as_str().unwrap()), "{}", secret.field);
    }
    assert!(!format!("{shown}{history}").contains("planted"));
    assert_eq!(api.put_now(PATH, &shown).await.status, 200);
    assert_eq!(api.factors(), before);

    let mut public = shown;
    public["issuers"][0]["secret"] = Value::Null;
    public["providers"][0]["name"] = "text".into();
    assert_eq!(api.put_now(PATH, &public).await.status, 200);
    assert_eq!(api.clear_secrets(), SECRETS[..2]);
}

#[tokio::test]
async fn a_secret_does_not_follow_its_settings_to_another_server() {
    let api = Api::with_factors().await;
    let divert = |factors: &mut Value| {
        factors["radius"]["servers"][0]["address"] = "other.example:1812".into();
        factors["providers"][0]["start"]["url"] = "https://other.example/send".into();
        factors["issuers"][0]["url"] = "https://other.example/realm".into();
    };
    let fields = ["radius.servers[0].secret", "providers[0].password", "issuers[0].secret"];
    let mut shown = api.call("GET", PATH, &[], "").await.json();
    divert(&mut shown);
    assert_eq!(refused_fields(api.put_now(PATH, &shown).await), fields);
    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    divert(&mut config["general"]["factors"]);
    let refused = refused_fields(api.put_now("/api/v1/config", &config).await);
    assert_eq!(refused, fields.map(|field| format!("general.factors.{field}")));
}

#[tokio::test]
async fn an_import_keeps_the_secrets_of_known_servers_and_gives_the_others_a_useless_one() {
    let api = Api::with_factors().await;
    let mut config = api.call("GET", "/api/v1/config", &[], "").await.json();
    config["general"]["factors"]["radius"]["servers"][0]["address"] = "other.example:1812".into();
    let imported =
        api.put_now("/api/v1/config/portable", &json!({ "config": config, "passwords": {} })).await;
    assert_eq!(imported.status, 200, "{}", imported.json());
    let secrets = api.clear_secrets();
    assert_ne!(secrets[0], SECRETS[0]);
    assert_eq!(secrets[1..], SECRETS[1..]);
}

#[tokio::test]
async fn a_wrong_body_is_refused_without_being_quoted() {
    let api = Api::with_factors().await;
    for wrong in [
        json!({ "radius": "planted" }),
        json!({ "planted": 1 }),
        json!({ "providers": [{ "channel": "planted" }] }),
        json!({ "providers": ["planted"] }),
    ] {
        let refused = api.put_now(PATH, &wrong).await.problem(400, "PQ-BAD-INPUT").to_string();
        assert!(refused.contains("expected") && !refused.contains("planted"), "{refused}");
    }
    let mut empty = body();
    empty["issuers"][0]["secret"] = "".into();
    assert_eq!(refused_fields(api.put_now(PATH, &empty).await), ["issuers[0].secret"]);
}

//! Both releases read the facts that the new program seals beside audit notes.

use super::Site;
use passquorum_tests::rig::https::{self, Trust};
use reqwest::Client;
use serde_json::{Value, json};

async fn read_audit(site: &Site, client: &Client, node: u64, after: u64) -> Value {
    let url = format!("{}/audit?form=flat&after={after}", site.realm.node(node).unwrap().api);
    client.get(url).bearer_auth(&site.token).send().await.unwrap().json().await.unwrap()
}

pub(super) async fn check_sign_ins(site: &Site, via: u64) {
    let client = https::client(Trust::Anyone).unwrap();
    let before = read_audit(site, &client, via, 0).await["last"].as_u64().unwrap();
    let url = format!("{}/helpdesk/sign-in", site.realm.node(via).unwrap().api);
    for (password, is_correct) in [("Not-his-passw0rd", false), (site.password("hugo"), true)] {
        let body = json!({ "name": "hugo", "password": password });
        let answer = client.post(&url).bearer_auth(&site.token).json(&body).send().await.unwrap();
        assert_eq!(answer.status().is_success(), is_correct);
    }
    for node in 1..=3 {
        let records = read_audit(site, &client, node, before).await["records"].to_string();
        for (text, facts) in [("Attempt failed", "; password, not accepted"), ("Signed in", "; as operator")]
        {
            assert!(records.contains(text) && records.contains(facts), "node {node}: {records}");
        }
    }
}

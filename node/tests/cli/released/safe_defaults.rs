//! A realm of each release that has every safeguard off gets the safe defaults, and locks nobody out.

use super::data::{Node, copy_of};
use crate::golden::parts;
use crate::visitor::Visitor;
use http::Method;
use passquorum_domain::types::time::Timestamp;
use passquorum_factors::totp::{TotpKey, step_at};
use serde_json::{Value, json};

async fn turn_everything_off(node: &Node) {
    let config = node.get_json("config").await;
    let off = json!({ "safeguards": null, "helpdesk": { "verification": null } });
    let policies = config["policies"].as_array().unwrap().iter();
    let policies: Value = policies.map(|policy| (policy["id"].as_str().unwrap(), off.clone())).collect();
    let patch = json!({ "policies": policies, "general": { "inside_networks": null, "attempts": null, "factors": { "staff": null } } });
    node.send(Method::PATCH, "config", &patch.to_string()).await;
}

async fn sign_in_and_register(node: &Node) {
    let settings: toml::Table = std::fs::read_to_string(node.dir.join("node.toml")).unwrap().parse().unwrap();
    let mut ada = Visitor::new(settings["site"]["url"].as_str().unwrap(), &node.dir);
    ada.open("/admin/sign-in").await;
    ada.send("/admin/sign-in", &[("name", "ada"), ("password", "Marble-Lantern-5")]).await;
    let page = ada.page().to_owned();
    let key = page.split_once("<pre class=\"shown\"").and_then(|(_, rest)| rest.split(['>', '<']).nth(1));
    let key = TotpKey::parse(key.unwrap_or_else(|| panic!("{page}"))).unwrap();
    // The node's clock shows the time at which the release wrote its data.
    let now = node.audit().await.as_array().unwrap().last().unwrap()["at"].as_u64().unwrap();
    ada.send("/admin/sign-in/factor", &[("code", &key.code(step_at(Timestamp(now))))]).await;
    ada.open("/admin/").await;
    assert!(ada.page().contains("Sign out"), "{}", ada.page());
}

#[tokio::test]
async fn the_administrator_of_each_release_signs_in_and_its_user_resets_after_finalising() {
    for data in parts("data") {
        let (folder, held) = copy_of(&data);
        let node = Node::start(folder.path(), &held).await;
        turn_everything_off(&node).await;
        node.finalise();
        let list = node.run("config safeguards --json");
        let off = list["safeguards"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry["on"] == false && entry["optional"] == false);
        let names: Vec<_> = off.map(|entry| entry["name"].as_str().unwrap()).collect();
        assert_eq!(names, ["no-questions", "change-needs-method", "two-methods-outside", "second-person"]);
        sign_in_and_register(&node).await;
        node.reset_password("alice").await;
    }
}

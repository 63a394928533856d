//! Gives the demo long names, 12 policies and at least 50 revisions.

use crate::demo::{data_of, put};
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::mail::SmtpServer;
use serde_json::{Value, json};
use std::fs::{self, File};

pub(super) const ORGANISATION: &str =
    "Example Intercontinental Telecommunications and Infrastructure Holdings";
const DEPARTMENT: &str = "Telecommunications Infrastructure, Procurement and Subcontractors";
const POLICY_COUNT: usize = 12;
const REVISION_COUNT: usize = 50;

pub(super) async fn fill(cluster: &Cluster, server: &SmtpServer) {
    fill_directory(cluster);
    // These come first, since a small configuration is quicker to check.
    for number in 1..REVISION_COUNT {
        put(cluster, "config", |config| {
            config["general"]["organisation"] = json!(format!("{ORGANISATION} {number}"));
            config["policies"][0]["name"] = json!(format!("{DEPARTMENT}, version {number}"));
        })
        .await;
    }
    let authorities = fs::read_to_string(server.ca_file()).unwrap();
    let port: u16 = server.address().rsplit(':').next().unwrap().parse().unwrap();
    put(cluster, "config", |config| {
        config["connections"][0]["alias"] = json!("INFRASTRUCTURE");
        config["general"]["mail"] = json!({
            "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
            "sender": "password.notifications@telecommunications.demo.example",
            "sender_name": ORGANISATION,
        });
        let policies = config["policies"].as_array_mut().unwrap();
        policies[0]["helpdesk"]["tasks"] =
            json!(["reset-password", "force-change", "assign-passcode", "unlock-profile", "enforce-update"]);
        let first = policies[0].clone();
        policies.extend((1..POLICY_COUNT).map(|number| copy_policy(&first, number)));
    })
    .await;
}

fn group_dn(number: usize) -> String {
    format!("CN=SSPR_Telecommunications_Subcontractors_Region_{number},OU=Groups,DC=demo,DC=example")
}

fn fill_directory(cluster: &Cluster) {
    let path = data_of(cluster, 1).with_file_name("directory.json");
    // The running nodes take this lock too.
    let lock = File::open(path.with_extension("lock")).unwrap();
    lock.lock().unwrap();
    let mut directory: Value = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
    for user in directory["users"].as_array_mut().unwrap() {
        let name = user["display_name"].as_str().unwrap().to_owned();
        let mailbox = name.to_lowercase().replace(' ', ".");
        user["display_name"] = json!(format!("{name} (External, Telecommunications Infrastructure)"));
        user["mail"] = json!(format!("{mailbox}.external@telecommunications.demo.example"));
        user["department"] = json!(DEPARTMENT);
    }
    let groups = (1..POLICY_COUNT).map(|number| json!({ "dn": group_dn(number), "members": [] }));
    directory["groups"].as_array_mut().unwrap().extend(groups);
    fs::write(&path, directory.to_string()).unwrap();
}

fn copy_policy(original: &Value, number: usize) -> Value {
    let new_id = |id: &Value| json!(format!("{number:08}{}", &id.as_str().unwrap()[8..]));
    let mut policy = original.clone();
    policy["id"] = new_id(&original["id"]);
    policy["name"] = json!(format!("{DEPARTMENT}, region {number}"));
    policy["scope"][0]["allowed_ous"] = json!([]);
    policy["scope"][0]["allowed_groups"] = json!([group_dn(number)]);
    for workflow in policy["workflows"].as_array_mut().unwrap() {
        workflow["id"] = new_id(&workflow["id"]);
    }
    policy
}

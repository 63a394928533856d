//! What must hold after every call.

use super::call::Case;
use super::table::Row;
use super::world::{Answer, Snapshot, World};
use crate::realm::until;
use crate::visitor::Visitor;
use passquorum_node::host::data_dir::DataDir;
use passquorum_node::host::env::NodeEnv;
use passquorum_node::keys::node_keys::{KeyFolder, NodeKeys};
use passquorum_tests::wait;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;

const EMAIL_TIMEOUT: Duration = Duration::from_secs(60);
const SECRET_FIELDS: [&str; 4] = ["password", "bind_password", "token", "secret"];

fn require(holds: bool, harm: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(harm.to_owned()) }
}

pub(super) async fn check(
    world: &mut World,
    row: &Row,
    case: Case,
    before: &Snapshot,
    answer: &Answer,
) -> Result<(), String> {
    require(is_one_realm(world), "There are two realms.")?;
    require(world.realm.get(1, "kept").await == world.written.to_string(), "An acknowledged write is lost.")?;
    let after = world.snapshot().await;
    if case == Case::Whole {
        let is_as_marked = answer.is_done != row.has_mark("refused");
        require(
            is_as_marked,
            if answer.is_done { "It was not refused." } else { "The right call was refused." },
        )?;
    }
    if !answer.is_done {
        return require(after == *before, "It failed, and changed the realm.");
    }
    if row.has_mark("keeps") && !matches!(case, Case::Mistake(_)) {
        let settings = |of: &Snapshot| (without_secrets(&of.config), of.schedule.clone());
        require(settings(&after) == settings(before), "It changed a setting that it was not given.")?;
    }
    if after.schedule != before.schedule && !after.schedule.is_null() {
        require(world.run("backup schedule run").await.is_done, "The scheduled backups fail.")?;
    }
    if after.config != before.config {
        check_servers(world, &after.config).await?;
    }
    let Err(page) = reset_password(world).await else { return Ok(()) };
    let is_planned = after.config != before.config && answer.has_warned;
    require(is_planned, &format!("The user cannot reset, and no plan warned: {page}"))?;
    world.roll_back(before).await;
    reset_password(world)
        .await
        .map_err(|page| format!("The user cannot reset, even after a rollback: {page}"))
}

/// No node of the realm, or beside it, has begun another epoch.
fn is_one_realm(world: &World) -> bool {
    let beside = world.folder().read_dir().unwrap().map(|entry| entry.unwrap().path());
    let dirs = (1..=3).map(|node| PathBuf::from(world.realm.data_dir(node))).chain(beside);
    let nodes = dirs.map(|dir| DataDir::new(&dir)).filter(|data| !data.is_test_copy());
    let keys = nodes.filter_map(|data| {
        NodeKeys::load(&KeyFolder {
            path: data.keys_dir(),
            protection: NodeEnv::system().unwrap().protection,
        })
        .ok()
    });
    let identities: Vec<_> = keys.map(|keys| keys.tls.identity).collect();
    identities.iter().all(|other| other.realm != identities[0].realm || other.epoch == identities[0].epoch)
}

/// A secret that is entered again is sealed anew. [`check_servers`] shows whether it is the same.
fn without_secrets(value: &Value) -> Value {
    match value {
        Value::Array(items) => items.iter().map(without_secrets).collect(),
        Value::Object(fields) => {
            let is_sealed = |name: &str, field: &Value| field.is_string() && SECRET_FIELDS.contains(&name);
            let kept = fields.iter().filter(|(name, field)| *name != "revision" && !is_sealed(name, field));
            kept.map(|(name, field)| (name, without_secrets(field))).collect()
        }
        other => other.clone(),
    }
}

/// Each server that the realm still has works. A warning is no excuse here.
async fn check_servers(world: &World, config: &Value) -> Result<(), String> {
    let report = world.run("doctor --check").await.text;
    let has_corp =
        config["connections"].as_array().unwrap().iter().any(|it| it["id"] == world.variables["corp"]);
    let serves = format!("{} is reachable and accepts the service account", world.variables["ldap"]);
    require(!has_corp || report.contains(&serves), "The connection CORP fails.")?;
    if config["general"]["passwords"]["connected_systems"][0]["name"] == "wiki" {
        require(
            world.run("password connected-system check wiki").await.is_done,
            "The connected system fails.",
        )?;
    }
    if !config["general"]["mail"].is_null() {
        let queued = world.run(r#"POST mail/test {"to":"it@corp.example"}"#).await.text;
        let status = wait::until("the test email is tried", EMAIL_TIMEOUT, || async {
            let queue = world.get("mail/queue").await;
            let email =
                queue["mails"].as_array()?.iter().find(|it| queued.contains(it["id"].as_str().unwrap()))?;
            let status = email.to_string();
            (!status.contains("waiting") || status.contains(r#""trouble":""#)).then_some(status)
        });
        require(status.await.is_ok_and(|status| status.contains(r#""sent""#)), "Emails are not sent.")?;
    }
    Ok(())
}

/// The error is the text of the last page.
async fn reset_password(world: &World) -> Result<(), String> {
    let realm = &world.realm;
    let mut visitor = until("a reset begins", || async {
        let mut visitor = Visitor::new(&realm.node(1).health, Path::new(&realm.data_dir(1)));
        visitor.start("forgot-password", "alice").await;
        (!visitor.page().contains("PQ-NO-QUORUM")).then_some(visitor)
    })
    .await;
    // A policy that has ended security questions still offers them for a while, behind a button.
    if let Some((before, _)) = visitor.page().split_once("\" formnovalidate>Answer my security questions") {
        let choice = before.rsplit('"').next().unwrap().to_owned();
        visitor.step(&[("method", &choice)]).await;
    }
    visitor.answer_questions(&realm.line["accounts"][0]).await;
    let password = format!("Quiet-{}", Uuid::new_v4());
    visitor.step(&[("new", &password), ("confirm", &password)]).await;
    let main = visitor.page().split("<main").last().unwrap();
    let texts =
        main.split('<').filter_map(|tag| tag.split_once('>')).flat_map(|(_, text)| text.split_whitespace());
    require(main.contains("Your password has been changed"), &texts.collect::<Vec<_>>().join(" "))
}

//! `keys`: shows, replaces and deletes the realm's data keys.

use super::{CliError, answer, data_dir};
use crate::cli::args::{KeysCommand, OutputArgs, RetireArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::state::realm_keys::{KeyUseCounts, RealmKeys};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Serialize, Deserialize)]
struct KeyListing {
    #[serde(flatten)]
    keys: RealmKeys,
    uses: BTreeMap<u32, KeyUseCounts>,
}

pub(super) async fn run(command: KeysCommand) -> Result<(), CliError> {
    match command {
        KeysCommand::Status(output) => status(&output).await,
        KeysCommand::Rotate(output) => rotate(&output).await,
        KeysCommand::Retire(args) => retire(&args).await,
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::of(data_dir(&output.local.dir)?))
}

async fn status(output: &OutputArgs) -> Result<(), CliError> {
    let keys: KeyListing = client(output)?.get("/api/v1/keys").await?;
    if output.json {
        return answer(&serde_json::to_string(&keys)?);
    }
    answer(&render(&keys))
}

fn render(KeyListing { keys, uses }: &KeyListing) -> String {
    let line = |generation: u32, what: &str| {
        let KeyUseCounts { to_reseal, audit } = uses.get(&generation).copied().unwrap_or_default();
        format!("\n{generation:>4}  {what:<24} {to_reseal:>8} {audit:>8}")
    };
    let mut out = format!("{:>4}  {:<24} {:>8} {:>8}", "key", "", "values", "audit");
    for older in &keys.older {
        out.push_str(&line(older.generation, "still decrypts old data"));
    }
    out.push_str(&line(keys.sealing, "in use"));
    if let Some(next) = &keys.next {
        let held = format!("sent to {} nodes so far", next.held_by.len());
        out.push_str(&line(next.generation, &held));
    }
    if keys.due {
        out.push_str("\na node that held the newest key was removed; the leader is creating a new key");
    }
    out
}

async fn rotate(output: &OutputArgs) -> Result<(), CliError> {
    let begun: Value = client(output)?.post("/api/v1/keys/rotate", &json!({})).await?;
    if output.json {
        return answer(&begun.to_string());
    }
    let generation = begun.get("generation").unwrap_or(&Value::Null);
    answer(&format!("the nodes are receiving data key {generation}; see passquorum keys status"))
}

async fn retire(args: &RetireArgs) -> Result<(), CliError> {
    let path = format!("/api/v1/keys/{}", args.generation);
    client(&args.output)?.send(Method::DELETE, &path, &[], Vec::new()).await?;
    if args.output.json {
        return answer(&json!({ "generation": args.generation, "done": "retired" }).to_string());
    }
    answer(&format!("data key {} was deleted", args.generation))
}

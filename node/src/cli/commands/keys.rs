//! `key`: shows, replaces and deletes the realm's data keys, and replaces its CA.

mod rotate_ca;

use super::{CliError, data_dir, print_line};
use crate::cli::args::{KeysCommand, OutputArgs, RetireArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::state::realm_keys::KeyUseCounts;
use passquorum_sites::api::types::{KeysResponse, RotateKeyResponse};
use serde_json::{Value, json};

pub(super) async fn run(command: KeysCommand) -> Result<(), CliError> {
    match command {
        KeysCommand::Status(output) => show_status(&output).await,
        KeysCommand::Rotate(output) => rotate(&output).await,
        KeysCommand::Retire(args) => retire(&args).await,
        KeysCommand::RotateCa(args) => rotate_ca::run(&args).await,
        KeysCommand::Offline(command) => super::offline::run(command).await,
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

async fn show_status(output: &OutputArgs) -> Result<(), CliError> {
    let keys: KeysResponse = client(output)?.get("/api/v1/keys").await?;
    if output.json {
        return print_line(&serde_json::to_string(&keys)?);
    }
    print_line(&render(&keys))
}

fn render(KeysResponse { keys, uses, ca }: &KeysResponse) -> String {
    let line = |generation: u32, label: &str| {
        let KeyUseCounts { to_reseal, audit } = uses.get(&generation).copied().unwrap_or_default();
        format!("\n{generation:>4}  {label:<24} {to_reseal:>8} {audit:>8}")
    };
    let mut out = format!("{:>4}  {:<24} {:>8} {:>8}", "key", "", "values", "audit");
    for older in &keys.older {
        out.push_str(&line(older.generation, "still decrypts old data"));
    }
    out.push_str(&line(keys.sealing, "in use"));
    if let Some(next) = &keys.next {
        let progress = format!("sent to {} nodes so far", next.held_by.len());
        out.push_str(&line(next.generation, &progress));
    }
    if keys.due {
        out.push_str("\na node that held the newest key was removed, or the CA was stolen; the leader is creating a new key");
    }
    out.push_str(&format!("\n\n{}", rotate_ca::render_cas(ca)));
    out.extend(ca.explain().map(|(what, remedy)| format!("\n{what}\n{remedy}")));
    out
}

async fn rotate(output: &OutputArgs) -> Result<(), CliError> {
    super::backup_warning::warn_before_rotation(output).await;
    let response: Value = client(output)?.post("/api/v1/keys/rotate", &json!({})).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let RotateKeyResponse { generation } = serde_json::from_value(response)?;
    print_line(&format!("the nodes are receiving data key {generation}; see passquorum key status"))
}

async fn retire(args: &RetireArgs) -> Result<(), CliError> {
    super::backup_warning::confirm_without_backup(&args.output).await?;
    let path = format!("/api/v1/keys/{}", args.generation);
    client(&args.output)?.send(Method::DELETE, &path, &[], Vec::new()).await?;
    if args.output.json {
        return print_line(&json!({ "generation": args.generation, "done": "retired" }).to_string());
    }
    print_line(&format!("data key {} was deleted", args.generation))
}

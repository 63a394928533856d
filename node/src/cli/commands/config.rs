//! `config`: the realm's configuration as JSON and as a tree of files, and its history. Secrets stay encrypted, so an
//! export does not reveal them.

mod history;
mod legacy;
pub(super) mod plan;
mod portable;
mod tree;

pub(super) use plan::{WARNING_FAILURE, format_differences};

use super::objects::ObjectKind;
use super::{CliError, CliExitCode, data_dir, escape_controls, input_file, print_line, print_result};
use crate::cli::args::{
    ConfigCommand, ExportArgs, GetConfigArgs, ImportArgs, OutputArgs, PlanArgs, SetConfigArgs, ShowArgs,
    WebhooksCommand,
};
use crate::cli::client::LocalClient;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::config::schedule::Schedule;
use passquorum_text::TextEncoding;
use serde_json::{Value, json};

pub(super) async fn run(command: ConfigCommand) -> Result<CliExitCode, CliError> {
    const ONLY_PORTABLE: &str =
        "only a portable file is encrypted; remove the passphrase or key option, or use --portable";
    match command {
        ConfigCommand::Export(ExportArgs { portable: None, seal, .. }) if seal.is_set() => {
            Err(CliError::usage(ONLY_PORTABLE))
        }
        ConfigCommand::Import(ImportArgs { portable: None, open, .. }) if open.is_set() => {
            Err(CliError::usage(ONLY_PORTABLE))
        }
        ConfigCommand::Show(ShowArgs { output, revision }) => {
            let config = fetch(&output, revision).await?;
            print_result(output.json, &config, &format!("{config:#}"))
        }
        ConfigCommand::Get(args) => get(&args).await,
        ConfigCommand::Set(args) => return set(&args).await,
        ConfigCommand::Export(ExportArgs { output, tree: Some(folder), .. }) => {
            tree::export(&output, &folder).await
        }
        ConfigCommand::Export(ExportArgs { output, file: Some(file), .. }) => export(&output, &file).await,
        ConfigCommand::Export(ExportArgs { output, portable: Some(file), seal, .. }) => {
            portable::export(&output, &file, &seal).await
        }
        ConfigCommand::Export(_) => Err(CliError::usage("name a file, or a folder with --tree")),
        ConfigCommand::Import(ImportArgs { output, portable: Some(file), open, plan, .. }) => {
            return portable::import(&output, &file, &open, plan).await;
        }
        ConfigCommand::Import(ImportArgs { output, file: Some(file), text, plan, .. }) => {
            return import(&output, &file, text.encoding, plan).await;
        }
        ConfigCommand::Import(_) => Err(CliError::usage("name a file")),
        ConfigCommand::Legacy(args) => legacy::run(&args),
        ConfigCommand::Plan(args) => return tree::plan(&args).await,
        ConfigCommand::Diff(args) => return tree::diff(&args).await,
        ConfigCommand::Apply(args) => tree::apply(&args).await,
        ConfigCommand::Revisions(args) => history::list(&args).await,
        ConfigCommand::Rollback(args) => return history::roll_back(&args).await,
        ConfigCommand::Safeguards(args) => super::safeguards::run(&args).await,
        ConfigCommand::Webhook(WebhooksCommand::List(output)) => ObjectKind::Webhook.list(&output).await,
        ConfigCommand::Webhook(WebhooksCommand::Show(args)) => ObjectKind::Webhook.show(&args).await,
    }
    .map(|()| CliExitCode::Success)
}

async fn fetch(output: &OutputArgs, revision: Option<u64>) -> Result<Value, CliError> {
    let suffix = revision.map(|revision| format!("/revisions/{revision}")).unwrap_or_default();
    Ok(LocalClient::new(data_dir(&output.local.dir)?).get(&format!("/api/v1/config{suffix}")).await?)
}

async fn export(output: &OutputArgs, file: &std::path::Path) -> Result<(), CliError> {
    crate::host::secret_file::write(file, format!("{:#}\n", fetch(output, None).await?).as_bytes())?;
    print_written(output, file)
}

fn print_written(output: &OutputArgs, file: &std::path::Path) -> Result<(), CliError> {
    print_result(
        output.json,
        &json!({ "path": file.to_string_lossy() }),
        &format!("written to {}", file.display()),
    )
}

async fn get(GetConfigArgs { output, key }: &GetConfigArgs) -> Result<(), CliError> {
    let config: RealmConfig = serde_json::from_value(fetch(output, None).await?)?;
    let value = config
        .value_of_key(key)
        .map_err(|problem| CliError::failed(escape_controls(&problem.to_string())))?;
    print_result(output.json, &value, &value.as_str().map_or_else(|| format!("{value:#}"), escape_controls))
}

async fn set(
    SetConfigArgs { output, key, value, plan, comment }: &SetConfigArgs,
) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config = fetch(output, None).await?;
    let value = serde_json::from_str(value)
        .unwrap_or_else(|_| json!(with_realm_zone(&config, key, value).as_ref().unwrap_or(value)));
    let current: RealmConfig = serde_json::from_value(config.clone())?;
    let patch = current.patch_for_key(key, value).to_string().into_bytes();
    // What is saved must be what was planned.
    let revision = config.get("revision").map(|revision| format!("\"{revision}\"")).unwrap_or_default();
    let comment: String =
        form_urlencoded::byte_serialize(comment.as_deref().unwrap_or_default().as_bytes()).collect();
    let force = if plan.force.force { "&force=true" } else { "" };
    let send = async |dry_run: bool| {
        let path = format!("/api/v1/config?dry_run={dry_run}&comment={comment}{force}");
        client.send(Method::PATCH, &path, &[(header::IF_MATCH, &revision)], patch.clone()).await
    };
    if plan.needs_dry_run()
        && let Some(exit) =
            plan::review(&serde_json::from_slice(send(true).await?.body())?, *plan, output.json)?
    {
        return Ok(exit);
    }
    plan::print_saved(&serde_json::from_slice(send(false).await?.body())?, "", output.json)
}

/// A task's time that is typed without a zone is in the realm's. The API would read it as UTC.
fn with_realm_zone(config: &Value, key: &str, typed: &str) -> Option<String> {
    if key != "general.daily_tasks" && !key.starts_with("general.schedules.") {
        return None;
    }
    let start = config.pointer("/general/daily_tasks")?.as_str()?.parse::<DailyTime>().ok()?;
    Some(Schedule::parse_typed(typed, start.zone()).ok()?.to_string())
}

async fn import(
    output: &OutputArgs,
    file: &std::path::Path,
    encoding: TextEncoding,
    plan_args: PlanArgs,
) -> Result<CliExitCode, CliError> {
    let name = file.display();
    let text = input_file::read_json(file, encoding)?;
    let config: Value = serde_json::from_str(&text)
        .map_err(|error| CliError::usage(format!("{name} is not an exported configuration: {error}")))?;
    let revision = config.get("revision").and_then(Value::as_u64);
    let revision = revision.ok_or_else(|| {
        CliError::usage(format!("{name} has no revision; add the one that `passquorum config show` prints"))
    })?;
    let condition = format!("\"{revision}\"");
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    if plan_args.needs_dry_run() {
        let request = json!({ "base": revision, "change": { "Replace": config }, "dry_run": true });
        let response: Value = client.post(plan::CHANGES_PATH, &request).await?;
        if let Some(exit) = plan::review(&response, plan_args, output.json)? {
            return Ok(exit);
        }
    }
    let path = format!("/api/v1/config{}", plan_args.force.query());
    let response =
        client.send(Method::PUT, &path, &[(header::IF_MATCH, &condition)], text.into_bytes()).await?;
    plan::print_saved(&serde_json::from_slice(response.body())?, "", output.json)
}

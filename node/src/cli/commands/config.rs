//! `config`: the realm's configuration as JSON and as a tree of files, and its history. Secrets stay encrypted, so an
//! export does not reveal them.

mod history;
mod legacy;
mod plan;
mod portable;
mod tree;

pub(super) use plan::{WARNING_FAILURE, format_differences};

use super::{CliError, CliExitCode, data_dir, escape_controls, input_file, print_line};
use crate::cli::args::{ConfigCommand, DataDirArgs, ExportArgs, ImportArgs, PlanArgs, ShowArgs};
use crate::cli::client::LocalClient;
use http::{Method, header};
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
        ConfigCommand::Show(ShowArgs { local, revision: None }) => {
            print_line(&fetch_current_json(&local).await?)
        }
        ConfigCommand::Show(ShowArgs { local, revision: Some(revision) }) => {
            print_line(&fetch_pretty_json(&local, &format!("/api/v1/config/revisions/{revision}")).await?)
        }
        ConfigCommand::Export(ExportArgs { local, tree: Some(folder), .. }) => {
            tree::export(&local, &folder).await
        }
        ConfigCommand::Export(ExportArgs { local, file: Some(file), .. }) => export(&local, &file).await,
        ConfigCommand::Export(ExportArgs { local, portable: Some(file), seal, .. }) => {
            portable::export(&local, &file, &seal).await
        }
        ConfigCommand::Export(_) => Err(CliError::usage("name a file, or a folder with --tree")),
        ConfigCommand::Import(ImportArgs { local, portable: Some(file), open, plan, .. }) => {
            return portable::import(&local, &file, &open, plan).await;
        }
        ConfigCommand::Import(ImportArgs { local, file: Some(file), plan, .. }) => {
            return import(&local, &file, plan).await;
        }
        ConfigCommand::Import(_) => Err(CliError::usage("name a file")),
        ConfigCommand::Legacy(args) => legacy::run(&args),
        ConfigCommand::Plan(args) => return tree::plan(&args).await,
        ConfigCommand::Apply(args) => tree::apply(&args).await,
        ConfigCommand::History(args) => history::list(&args).await,
        ConfigCommand::Rollback(args) => return history::roll_back(&args).await,
    }
    .map(|()| CliExitCode::Success)
}

async fn fetch_current_json(local: &DataDirArgs) -> Result<String, CliError> {
    fetch_pretty_json(local, "/api/v1/config").await
}

async fn fetch_pretty_json(local: &DataDirArgs, path: &str) -> Result<String, CliError> {
    let config: Value = LocalClient::new(data_dir(&local.dir)?).get(path).await?;
    Ok(serde_json::to_string_pretty(&config)?)
}

async fn export(local: &DataDirArgs, file: &std::path::Path) -> Result<(), CliError> {
    let config = fetch_current_json(local).await?;
    crate::host::secret_file::write(file, format!("{config}\n").as_bytes())?;
    print_line(&format!("written to {}", file.display()))
}

async fn import(
    local: &DataDirArgs,
    file: &std::path::Path,
    plan_args: PlanArgs,
) -> Result<CliExitCode, CliError> {
    let name = file.display();
    let text = input_file::read_text(file)?;
    let config: Value = serde_json::from_str(&text)
        .map_err(|error| CliError::usage(format!("{name} is not an exported configuration: {error}")))?;
    let revision = config.get("revision").and_then(Value::as_u64);
    let revision = revision.ok_or_else(|| {
        CliError::usage(format!("{name} has no revision; add the one that `passquorum config show` prints"))
    })?;
    let condition = format!("\"{revision}\"");
    let client = LocalClient::new(data_dir(&local.dir)?);
    if plan_args.needs_dry_run() {
        let request = json!({ "base": revision, "change": { "Replace": config }, "dry_run": true });
        let response: Value = client.post(plan::CHANGES_PATH, &request).await?;
        if let Some(exit) = plan::review(&response, plan_args, false)? {
            return Ok(exit);
        }
    }
    let response = client
        .send(Method::PUT, "/api/v1/config", &[(header::IF_MATCH, &condition)], text.into_bytes())
        .await?;
    plan::print_saved(&serde_json::from_slice(response.body())?, "")
}

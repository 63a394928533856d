//! `config export --portable` and `config import --portable`: a configuration for another realm, with the passwords
//! of its service accounts, in a sealed file. The file can be exported again at any time, so a lost file or passphrase
//! does no harm. The secrets of mail servers, webhooks, factors and connected systems are not in it, and an import
//! lists what has to be entered again.

use super::plan;
use crate::cli::args::{OpenArgs, OutputArgs, PlanArgs, SealArgs};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, CliExitCode, backup, data_dir, open_file};
use crate::keys::sealed_file::SealedFileKind;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use serde_json::{Map, Value};
use std::path::Path;

const API_PATH: &str = "/api/v1/config/portable";
/// The largest file that an import accepts.
const MAX_FILE_BYTES: usize = 1 << 20;

pub(super) async fn export(output: &OutputArgs, file: &Path, seal: &SealArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let saved = backup::download_sealed(&client, API_PATH, file, seal, None).await?;
    saved.file.persist()?;
    super::print_written(output, file)
}

pub(super) async fn import(
    output: &OutputArgs,
    file: &Path,
    open: &OpenArgs,
    plan_args: PlanArgs,
) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let (sealed, key) = open_file::open(file, open)?;
    let plaintext = sealed
        .open(&key, SealedFileKind::Configuration)
        .and_then(|plaintext| plaintext.read_all(MAX_FILE_BYTES));
    let plaintext = plaintext.map_err(|error| open_file::file_error(file, &error))?;
    let current: RealmConfig = client.get("/api/v1/config").await?;
    let revision = format!("\"{}\"", current.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    if plan_args.needs_dry_run() {
        let mut request: Map<String, Value> = serde_json::from_slice(&plaintext)?;
        request.insert("dry_run".to_owned(), Value::Bool(true));
        let response = client.send(Method::PUT, API_PATH, &headers, serde_json::to_vec(&request)?).await?;
        if let Some(exit) = plan::review(&serde_json::from_slice(response.body())?, plan_args, output.json)? {
            return Ok(exit);
        }
    }
    let path = [API_PATH, plan_args.force.query()].concat();
    let response = client.send(Method::PUT, &path, &headers, plaintext.to_vec()).await?;
    plan::print_saved(&serde_json::from_slice(response.body())?, "", output.json)
}

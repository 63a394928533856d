//! `realm accept-rollback`: voids what a rollback of all voters has made valid again.

use super::{CliError, confirm, data_dir, eprint_line, escape_controls, print_note, print_result};
use crate::cli::args::AcceptRollbackArgs;
use crate::cli::client::LocalClient;
use crate::realm::rollback::{AcceptOutcome, ROUTE_PATH};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::error_code::ErrorCode;
use serde_json::json;

pub(super) async fn run(args: AcceptRollbackArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let tokens = if args.keep_api_tokens { "join tokens" } else { "join and API tokens" };
    let voided = format!("all temporary access codes, emailed codes, recovery codes, and {tokens}");
    let config: RealmConfig = client.get("/api/v1/config?consistency=local").await?;
    eprint_line(
        "This keeps the voters' older state. All changes since their snapshots are lost: methods that were registered since are \
         gone, and methods and roles that were removed since work again. If a site learner has a newer copy, `passquorum realm recover` \
         on it keeps those changes.",
    );
    if !args.yes {
        eprint_line(&format!("This voids {voided}. It stops bulk tasks, and pauses offline reset."));
        confirm::require_name("the organisation's name", &config.general.organisation, "--yes")?;
    }
    let outcome: Result<AcceptOutcome, ErrorCode> =
        client.post(ROUTE_PATH, &json!({ "keep_api_tokens": args.keep_api_tokens })).await?;
    let outcome =
        outcome.map_err(|code| CliError::failed(format!("{code}: {} {}", code.meaning(), code.remedy())))?;
    print_result(
        args.output.json,
        &json!(outcome),
        &format!(
            "{voided} are void; to ask users for new recovery codes, list them: passquorum report methods --no-recovery-codes"
        ),
    )?;
    print_note(
        args.output.json,
        "methods and roles that were removed after the snapshots were taken are back: remove them again",
    )?;
    match outcome.mirror_error {
        None => Ok(()),
        Some(error) => Err(CliError::unavailable(format!(
            "the mirror was not rebuilt: {}; correct that, and run: passquorum directory mirror rebuild",
            escape_controls(&error)
        ))),
    }
}

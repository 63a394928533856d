//! `policy workflow`: exports the workflows of a policy to a signed file, and imports such a file. The node signs and
//! verifies. An import shows its changes like `config plan` and applies them like any other change.

use super::config::{WARNING_FAILURE, format_differences};
use super::objects::ObjectKind;
use super::{CliError, CliExitCode, data_dir, eprint_line, escape_controls, input_file, print_line};
use crate::cli::args::{ExportWorkflowsArgs, ImportWorkflowsArgs, WorkflowsCommand};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::configuration::bundles::ImportPlanResponse;
use passquorum_sites_engine::configuration::plan::ConfigChangeResponse;
use serde_json::json;
use std::collections::BTreeSet;

pub(super) async fn run(command: WorkflowsCommand) -> Result<CliExitCode, CliError> {
    match command {
        WorkflowsCommand::List(output) => {
            ObjectKind::Workflow.list(&output).await.map(|()| CliExitCode::Success)
        }
        WorkflowsCommand::Show(args) => ObjectKind::Workflow.show(&args).await.map(|()| CliExitCode::Success),
        WorkflowsCommand::Export(args) => export(&args).await.map(|()| CliExitCode::Success),
        WorkflowsCommand::Import(args) => import(&args).await,
    }
}

async fn export(args: &ExportWorkflowsArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let policy = fetch_policy(&client, &args.policy).await?;
    let workflow_ids: BTreeSet<WorkflowId> = if args.workflows.is_empty() {
        policy.workflows.iter().map(|workflow| workflow.id).collect()
    } else {
        args.workflows.iter().map(|name| find_workflow(&policy, name)).collect::<Result<_, _>>()?
    };
    let request = json!({ "policy": policy.id, "workflows": workflow_ids }).to_string().into_bytes();
    let signed = client.send(Method::POST, "/api/v1/workflows/export", &[], request).await?;
    let file = args.out.display();
    let count = workflow_ids.len();
    std::fs::write(&args.out, signed.body()).map_err(|error| CliError::failed(format!("{file}: {error}")))?;
    if args.output.json {
        return print_line(&json!({ "file": args.out, "workflows": workflow_ids }).to_string());
    }
    print_line(&format!("{count} workflows of {} are written to {file}", escape_controls(&policy.name)))
}

async fn fetch_policy(client: &LocalClient, name: &str) -> Result<ManagementPolicy, CliError> {
    let config: RealmConfig = client.get("/api/v1/config").await?;
    super::find_policy(&config, name).cloned()
}

fn find_workflow(policy: &ManagementPolicy, name: &str) -> Result<WorkflowId, CliError> {
    let mut found = policy.workflows.iter().filter(|workflow| {
        workflow.name.eq_ignore_ascii_case(name) || workflow.id.to_string().eq_ignore_ascii_case(name)
    });
    match (found.next(), found.next()) {
        (Some(workflow), None) => Ok(workflow.id),
        (Some(_), Some(_)) => {
            Err(CliError::usage(format!("--workflow {name}: several workflows have this name; use an id")))
        }
        (None, _) => {
            let names: Vec<_> =
                policy.workflows.iter().map(|workflow| escape_controls(&workflow.name)).collect();
            let names = names.join(", ");
            Err(CliError::usage(format!("--workflow {name}: there is no such workflow; there are: {names}")))
        }
    }
}

async fn import(args: &ImportWorkflowsArgs) -> Result<CliExitCode, CliError> {
    let text = input_file::read_toml(&args.file, args.text.encoding)?;
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let policy = fetch_policy(&client, &args.policy).await?;
    let request = json!({ "policy": policy.id, "bundle": text, "trust": args.trust });
    let plan: ImportPlanResponse = client.post("/api/v1/workflows/plan", &request).await?;
    let ImportPlanResponse { signer, base, change, differences, warnings } = plan;
    warnings.iter().for_each(|warning| eprint_line(&format!("warning: {}", escape_controls(warning))));
    if args.fail_on_warning && !warnings.is_empty() {
        return Err(CliError::failed(WARNING_FAILURE));
    }
    let is_done = args.dry_run || differences.is_empty();
    let revision = if is_done {
        base
    } else {
        let comment = format!("workflows that the CA {} signed", signer.fingerprint);
        let request = json!({ "base": base, "change": change, "comment": comment });
        client.post::<ConfigChangeResponse>("/api/v1/config/changes", &request).await?.revision
    };
    if args.output.json {
        let summary = json!({ "signer": signer, "revision": revision, "differences": differences, "warnings": warnings });
        print_line(&summary.to_string())?;
    } else {
        let end = match (differences.is_empty(), args.dry_run) {
            (true, _) => format!("nothing to change; the configuration is at revision {revision}"),
            (false, true) => "nothing was changed yet".to_owned(),
            (false, false) => format!("the configuration is at revision {revision} now"),
        };
        print_line(&format!(
            "signed by {}\n{}{end}",
            escape_controls(&signer.to_string()),
            format_differences(&differences)
        ))?;
    }
    Ok(if args.dry_run && !differences.is_empty() { CliExitCode::Differs } else { CliExitCode::Success })
}

//! `upgrade`: shows which release each node runs, and finishes a rolling upgrade.

use super::{CliError, data_dir, print_line};
use crate::cli::args::FinaliseArgs;
use crate::cli::args::{OutputArgs, UpgradeCommand};
use crate::cli::client::LocalClient;
use passquorum_domain::ports::{LevelSupport, NodeSupport, UpgradeStatus};
use passquorum_sites_engine::configuration::finalise::{FinaliseRequest, FinaliseResponse};
use serde_json::{Value, json};
use std::fmt::Write as _;

pub(super) async fn run(command: UpgradeCommand) -> Result<(), CliError> {
    match command {
        UpgradeCommand::Status(output) => show_status(&output).await,
        UpgradeCommand::Finalise(args) => finalise(&args).await,
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

async fn show_status(output: &OutputArgs) -> Result<(), CliError> {
    let status: UpgradeStatus = client(output)?.get("/api/v1/upgrade").await?;
    if output.json {
        let mut value = serde_json::to_value(&status)?;
        if let Some(value) = value.as_object_mut() {
            value.insert("obstacles".to_owned(), json!(status.blockers()));
        }
        return print_line(&value.to_string());
    }
    print_line(&render(&status))
}

fn render(status: &UpgradeStatus) -> String {
    let UpgradeStatus { level, supported, nodes } = status;
    let mut out = format!(
        "the realm runs at feature level {level}; this program supports {supported}\n{:>4}  {:<20} {:<13} {:<12} {}",
        "node", "name", "role", "version", "supports"
    );
    for NodeSupport { node, name, role, supports } in nodes {
        let (version, max_level) = match supports {
            LevelSupport::Known { level, version } => (super::escape_controls(version), level.to_string()),
            LevelSupport::Silent => ("?".to_owned(), "does not answer".to_owned()),
        };
        let id = node.0;
        let role = role.as_str();
        let _ = write!(out, "\n{id:>4}  {name:<20} {role:<13} {version:<12} {max_level}");
    }
    let obstacles = status.blockers();
    match status.next_level() {
        None => out.push_str("\nthere is no upgrade to finish"),
        Some(next) if obstacles.is_empty() => {
            let _ = write!(out, "\nready for feature level {next}: passquorum upgrade finalise");
        }
        Some(_) => {}
    }
    for obstacle in obstacles {
        let _ = write!(out, "\n{obstacle}");
    }
    out
}

async fn finalise(FinaliseArgs { output, dry_run, accept_outside }: &FinaliseArgs) -> Result<(), CliError> {
    let request = json!(FinaliseRequest { dry_run: *dry_run, accept_outside: *accept_outside });
    let response: Value = client(output)?.post("/api/v1/upgrade/finalise", &request).await?;
    super::print_response(output, response, |response: FinaliseResponse| {
        let FinaliseResponse { level, revision, differences, notes, protected_accounts, outside } = response;
        let mut lines: Vec<_> =
            super::config::plan::format_differences(&differences).lines().map(str::to_owned).collect();
        lines.extend(notes.iter().map(|note| format!("note: {note}")));
        lines.extend(
            protected_accounts.iter().map(|name| format!("protected, and keeps self-service: {name}")),
        );
        lines.extend(
            outside.iter().map(|visitors| format!("outside the company network from then on: {visitors}")),
        );
        lines.push(if *dry_run {
            format!("nothing was changed: the realm runs at feature level {level}")
        } else {
            format!(
                "the upgrade is finished: the realm runs at feature level {level}, with revision {revision}"
            )
        });
        Ok(lines)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::state::instance::NodeRole;
    use passquorum_domain::types::feature_level::FeatureLevel;
    use passquorum_domain::types::ids::NodeId;

    #[test]
    fn the_table_says_what_each_node_runs_and_what_is_missing() {
        let node = |number, supports| NodeSupport {
            node: NodeId(number),
            name: format!("n{number}"),
            role: NodeRole::Voter,
            supports,
        };
        let known = || LevelSupport::Known { level: FeatureLevel::CURRENT, version: "9.9.9".to_owned() };
        let mut status = UpgradeStatus {
            level: FeatureLevel::FLOOR,
            supported: FeatureLevel::CURRENT,
            nodes: vec![node(1, known()), node(2, LevelSupport::Silent)],
        };
        let output = render(&status);
        for expected in ["9.9.9", "does not answer", "\nnode 2 (n2) "] {
            assert!(output.contains(expected), "{expected}: {output}");
        }
        assert!(!output.contains("ready for"), "{output}");
        status.nodes.truncate(1);
        assert!(render(&status).contains("ready for"));
    }
}

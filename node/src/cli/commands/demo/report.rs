//! The output of the demo: one line of JSON for programs, or text for the user.

use super::realm::{DemoAccount, accounts};
use crate::cli::commands::CliError;
use crate::cli::commands::fleet::{DemoNode, NodeFleet};
use serde::Serialize;
use std::fmt::Write as _;
use std::path::PathBuf;

const OPEN_PORT_FOOTER: &str = "Whoever reaches the tour's port can sign in as its administrator, so publish that port on 127.0.0.1 only.\n\
                                Ctrl-C stops everything.";

/// The output of `demo`. Programs rely on its JSON form.
#[derive(Serialize)]
pub(super) struct DemoReport {
    nodes: Vec<NodeReport>,
    accounts: Vec<DemoAccount>,
    api_token: String,
    /// The certificate of the realm CA, for clients that verify the nodes.
    authority: PathBuf,
    /// The address of the tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    tour: Option<String>,
}

#[derive(Serialize)]
struct NodeReport {
    id: u64,
    pid: u32,
    self_service: String,
    admin: String,
    helpdesk: String,
    health: String,
    api: String,
    restart: Vec<String>,
}

impl DemoReport {
    pub(super) fn new(fleet: &NodeFleet, api_token: String) -> Result<Self, CliError> {
        let node = |node: DemoNode| {
            let url = node.config.site_url.as_str();
            Ok(NodeReport {
                id: node.id,
                pid: node
                    .pid()
                    .ok_or_else(|| CliError::unavailable(format!("node {} has stopped", node.id)))?,
                self_service: format!("{url}/self-service/"),
                admin: format!("{url}/admin/"),
                helpdesk: format!("{url}/helpdesk/"),
                health: url.to_owned(),
                api: format!("{url}/api/v1"),
                restart: node.command_line()?,
            })
        };
        let nodes = fleet.nodes().into_iter().map(node).collect::<Result<Vec<_>, CliError>>()?;
        let authority = fleet.first().config.data.keys_dir().join("authority.crt");
        Ok(Self { nodes, accounts: accounts(), api_token, authority, tour: None })
    }

    /// The tour's policy has no security questions.
    pub(super) fn with_tour(mut self, address: String) -> Self {
        self.accounts.iter_mut().for_each(|account| account.answers.clear());
        Self { tour: Some(address), ..self }
    }

    pub(super) fn to_json(&self) -> String {
        // Serialising fails only for maps whose keys are not strings, and there are none.
        serde_json::to_string(self).unwrap_or_default()
    }

    pub(super) fn to_text(&self, listen_all: bool) -> String {
        let dir = self.authority.ancestors().nth(3).unwrap_or(&self.authority).display();
        let footer =
            format!("Ctrl-C stops everything. To start it again with its data: passquorum demo --dir {dir}");
        if let Some(address) = &self.tour {
            // A container's data usually ends with it, so no command would start it again.
            let footer = if listen_all { OPEN_PORT_FOOTER.to_owned() } else { format!("{footer} --tour") };
            return format!(
                "The tour is ready. Open this address in a browser on this computer:\n\n  {address}\n\n{footer}"
            );
        }
        let mut out = String::from("The realm is ready. Any node serves every page.\n\n");
        let mut line = |text: String| {
            let _ = writeln!(out, "{text}");
        };
        for NodeReport { id, pid, self_service, admin, helpdesk, .. } in &self.nodes {
            line(format!("  node {id}  {self_service}   (process {pid})\n          {admin}   {helpdesk}"));
        }
        line("\nUsers (name / first password):".to_owned());
        for DemoAccount { user, password, display_name, groups, .. } in &self.accounts {
            line(format!("  {user:<6} {password:<24} {display_name:<13} {}", groups.join(", ")));
        }
        for account in &self.accounts {
            for (question, answer) in &account.answers {
                line(format!("  {}: {question} → {answer}", account.user));
            }
        }
        line(format!("\nOperators' API token: {}", self.api_token));
        line(format!("Realm CA: {}", self.authority.display()));
        line("\nTo try:\n  - Choose \"Forgot my password\" as alice, with the answers above.".to_owned());
        line("  - Register as bob, then forget bob's password too.".to_owned());
        if let (Some(first), Some(second)) = (self.nodes.first(), self.nodes.get(1)) {
            line(
                "  - Kill a node between two steps and continue in the same browser at another node:"
                    .to_owned(),
            );
            line(format!("      kill -9 {}    then the same path at {}", first.pid, second.health));
            line(format!("    Start it again:  {}", first.restart.join(" ")));
        }
        line("  - The Admin site as ada: the cluster's members, policies, questions, lockout.".to_owned());
        line("  - The Helpdesk site as hugo: look alice up, and see what can be done for her.".to_owned());
        line("\nFor a guided tour with passkeys and sample data: passquorum demo --tour".to_owned());
        line(format!("\n{footer}"));
        out.trim_end().to_owned()
    }
}

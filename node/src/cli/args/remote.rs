//! The options that send a command to a node on another host, and the commands that cannot be sent.

use crate::config::SiteUrl;
use clap::error::ErrorKind;
use clap::parser::ValueSource;
use clap::{ArgMatches, Args};
use std::path::PathBuf;

/// Each reason with its commands.
const HOST_ONLY: [(&str, &[&str]); 7] = [
    ("it starts or creates a node there", &["backup restore", "demo", "init", "join", "realm drill", "run"]),
    ("it changes a stopped node's files", &["node rejoin", "node resume", "node set-peers", "realm recover"]),
    ("it changes that host's certificate files", &["key rotate-ca", "node renew"]),
    ("only that host has the private key", &["backup key confirm", "backup key export"]),
    ("it checks that host's files and network", &["doctor"]),
    ("it tries the directory servers from there", &["connection set"]),
    ("a rollback makes revoked API tokens valid again", &["realm accept-rollback"]),
];

#[derive(Debug, Clone, Args)]
#[command(next_display_order = 900)]
pub struct RemoteArgs {
    /// Manage the realm remotely at this URL.
    #[arg(long, global = true, value_name = "URL", env = "PASSQUORUM_API_URL", hide_env_values = true)]
    pub api_url: Option<SiteUrl>,
    /// Trust only these CAs for --api-url.
    #[arg(long, global = true, value_name = "FILE", env = "PASSQUORUM_API_CA_FILE", hide_env_values = true)]
    pub api_ca_file: Option<PathBuf>,
    /// Read the API token from this file, not from PASSQUORUM_API_TOKEN.
    #[arg(long, global = true, value_name = "FILE")]
    pub api_token_file: Option<PathBuf>,
}

impl RemoteArgs {
    /// clap's `requires` does not see an option on the other side of the command.
    pub(super) fn require_url(&self) -> Result<(), clap::Error> {
        if self.api_url.is_none() && (self.api_ca_file.is_some() || self.api_token_file.is_some()) {
            let message = "--api-ca-file and --api-token-file need --api-url or PASSQUORUM_API_URL.\n";
            return Err(clap::Error::raw(ErrorKind::MissingRequiredArgument, message));
        }
        Ok(())
    }
}

/// False for a command that asks no node. One that would act on this host in spite of the URL is an error.
pub(super) fn uses_api(mut matches: &ArgMatches) -> Result<bool, clap::Error> {
    let mut words = Vec::new();
    while let Some((word, inner)) = matches.subcommand() {
        words.push(word);
        matches = inner;
    }
    let name = words.join(" ");
    if name == "doctor" && !matches.get_flag("check") {
        return Ok(false);
    }
    if let Some(reason) = host_only_reason(&name) {
        return Err(conflict(&format!(
            "`{name}` must run on the node's host, because {reason}. Run it there"
        )));
    }
    let asks_node = matches.try_contains_id("dir").unwrap_or(false);
    if asks_node && matches.value_source("dir") == Some(ValueSource::CommandLine) {
        return Err(conflict("--dir names a node of this host. Leave it out, or run the command"));
    }
    Ok(asks_node)
}

fn host_only_reason(name: &str) -> Option<&'static str> {
    HOST_ONLY.iter().find(|(_, names)| names.contains(&name)).map(|(reason, _)| *reason)
}

fn conflict(start: &str) -> clap::Error {
    clap::Error::raw(
        ErrorKind::ArgumentConflict,
        format!("{start} without --api-url and PASSQUORUM_API_URL.\n"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::Cli;
    use clap::{Command, CommandFactory as _};

    /// These need no file of the node, and no route that only its socket has.
    const REMOTE: &str = "access link|list|set
        backup
        backup list
        backup schedule off|run|set|show
        computer list|reinstate|revoke|show
        config apply|diff|export|get|import|plan|revisions|rollback|safeguards|set|show
        config webhook list|show
        connection list|show
        directory adopt|check|selftest|set-account
        directory mirror rebuild|show
        directory point list|remove
        factor list|set-secret|show
        history expire|move|status|verify
        key retire|rotate|status
        key offline retire|rotate|status
        mail queue|retry|servers|set|test
        node list|move|promote|remove|replace|set-role|set-standby|set-tie-breaker|set-url|set-zone|show|switch|transfer-leader
        password agent-settings|controllers|list|show|what-if
        password connected-system check|list|remove|set|show
        policy add|audit|list|show|users
        policy workflow export|import|list|show
        realm drill watch
        realm task leavers|run|show
        report list|methods|show
        status
        token create|list|revoke|show
        upgrade finalise|status
        user clear-objection|data|erase|erase-history|first-password|forget-claim|import-contacts|import-profiles|methods
        user migrate-profiles|passcode|password-rules|policy|remove-method|show|unlock|unregister|withdraw-passcode";

    fn commands_with_node(parent: &Command) -> Vec<String> {
        let mut names = Vec::new();
        for command in parent.get_subcommands() {
            let name = command.get_name();
            if command.get_arguments().any(|argument| argument.get_id() == "dir") {
                names.push(name.to_owned());
            }
            names.extend(commands_with_node(command).iter().map(|inner| format!("{name} {inner}")));
        }
        names
    }

    #[test]
    fn each_command_is_remote_or_host_only() {
        let mut listed: Vec<String> = Vec::new();
        for (_, names) in HOST_ONLY {
            listed.extend(names.iter().map(|name| (*name).to_owned()));
        }
        for line in REMOTE.lines() {
            let (parent, names) = line.rsplit_once(' ').unwrap();
            listed.extend(names.split('|').map(|name| format!("{parent} {name}").trim().to_owned()));
        }
        let mut commands = commands_with_node(&Cli::command());
        listed.sort();
        commands.sort();
        assert_eq!(listed, commands, "add a new command to HOST_ONLY or to REMOTE");
    }

    #[test]
    fn a_url_never_leads_to_this_hosts_node() {
        for (line, expected) in [
            ("config list", Some(true)),
            ("backup file", Some(true)),
            ("backup keygen file", Some(false)),
            ("doctor PQ-NO-QUORUM", Some(false)),
            ("doctor --check", None),
            ("node resume", None),
            ("status --dir data", None),
        ] {
            let words = std::iter::once("passquorum").chain(line.split(' '));
            let matches = Cli::command().try_get_matches_from(words).unwrap();
            assert_eq!(uses_api(&matches).ok(), expected, "{line}");
        }
    }
}

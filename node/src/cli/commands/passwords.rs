//! `password`: explains the password rules, and shows and sets up their enforcement on domain controllers.

use super::objects::ObjectKind;
use super::{CliError, CliExitCode, data_dir, escape_controls, find_connection, print_line, print_response};
use crate::cli::args::{AgentSettingsArgs, ExplainArgs, OutputArgs, PasswordsCommand, WhatIfArgs};
use crate::cli::client::LocalClient;
use crate::keys::ca::public_key_of_pem;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::DistinguishedName;
use passquorum_sites::api::types::{ControllersResponse, WhatIfResponse};
use passquorum_sites_engine::passwords::explanation::RulesExplanation;
use serde_json::json;

const CONTROLLERS_PATH: &str = "/api/v1/passwords/controllers";

pub(super) async fn run(command: PasswordsCommand) -> Result<CliExitCode, CliError> {
    match command {
        PasswordsCommand::List(output) => ObjectKind::PasswordPolicy.list(&output).await,
        PasswordsCommand::Show(args) => ObjectKind::PasswordPolicy.show(&args).await,
        PasswordsCommand::WhatIf(args) => what_if(&args).await,
        PasswordsCommand::Controllers(output) => list_controllers(&output).await,
        PasswordsCommand::AgentSettings(args) => print_agent_settings(&args).await,
        PasswordsCommand::Breach(command) => return super::breaches::run(&command),
        PasswordsCommand::ConnectedSystem(command) => return super::connected_systems::run(command).await,
    }
    .map(|()| CliExitCode::Success)
}

pub(super) async fn explain(ExplainArgs { output, user }: &ExplainArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    print_response(
        output,
        client.post("/api/v1/passwords/explain", &json!({ "name": user })).await?,
        |explanation| match explanation {
            RulesExplanation::NotFound => Err(CliError::unavailable("no user of a domain has this name")),
            RulesExplanation::Several => Err(CliError::unavailable(
                "more than one user has this name; use DOMAIN\\name or the user principal name",
            )),
            RulesExplanation::One { dn, rules, shadow, remarks } => {
                let rules = rules.into_iter().map(|rule| {
                    let scope = if rule.everywhere { "everywhere" } else { "at the sites only" };
                    let effect = if rule.decides { "" } else { "; another rule is as strict or stricter" };
                    format!("  {} (from {}, {scope}{effect})", rule.text, rule.from)
                });
                let shadow = shadow.map(|name| {
                    format!("The policy {name} is in shadow mode. If it were enforced, it would be this user's password policy.")
                });
                Ok(std::iter::once(dn).chain(rules).chain(shadow).chain(remarks).collect())
            }
        },
    )
}

async fn what_if(WhatIfArgs { output, tree, text, group }: &WhatIfArgs) -> Result<(), CliError> {
    let group =
        DistinguishedName::parse(group).map_err(|error| CliError::usage(format!("--group: {error}")))?;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let current: RealmConfig = client.get("/api/v1/config").await?;
    let config = super::input_file::read_tree(tree, text.encoding)?
        .parse(&current, super::safe_defaults::fetch(&client).await?)?
        .config;
    let response =
        client.post("/api/v1/passwords/what-if", &json!({ "group": group, "config": config })).await?;
    print_response(output, response, |WhatIfResponse { effects }| {
        let none = effects.is_empty().then(|| format!("{group} has no members."));
        Ok(effects.iter().map(ToString::to_string).chain(none).collect())
    })
}

async fn list_controllers(output: &OutputArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    print_response(output, client.get(CONTROLLERS_PATH).await?, |ControllersResponse { domains, .. }| {
        let mut lines = Vec::new();
        for domain in &domains {
            let version = domain.status.version.as_ref().map_or("none yet".to_owned(), ToString::to_string);
            lines.push(format!("{}: rules {version} in {}", domain.domain, domain.status.container));
            lines.extend(
                domain
                    .status
                    .controllers
                    .iter()
                    .map(|controller| format!("  {} {}", controller.name, controller.enforcement)),
            );
            lines.extend(domain.findings().map(|finding| format!("{} {}", finding.what, finding.remedy)));
        }
        lines.extend(
            domains.is_empty().then(|| {
                "No domain's controllers get the password rules; see docs/controllers.md.".to_owned()
            }),
        );
        Ok(lines)
    })
}

async fn print_agent_settings(
    AgentSettingsArgs { local, alias }: &AgentSettingsArgs,
) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?;
    let mut domains = config.general.passwords.controllers.iter();
    let domain = domains.find(|domain| config.is_same_domain(domain.connection, connection.id)).ok_or_else(|| {
        CliError::usage(format!(
            "the controllers of {} do not get the rules yet; name their container under Passwords on the Admin site, or in passwords.toml",
            escape_controls(&connection.alias)
        ))
    })?;
    let ControllersResponse { realm, authority, .. } = client.get(CONTROLLERS_PATH).await?;
    let [realm, key, container] =
        [realm.to_string(), STANDARD.encode(public_key_of_pem(&authority)?), domain.container.to_string()]
            .map(toml::Value::String);
    print_line(&format!(
        "# The agent takes only rules that this realm has signed. The file holds no secret.\nrealm = {realm}\nrealm_key = {key}\ncontainer = {container}"
    ))
}

//! `policy add` and `access`: who may use the sites, which a new realm needs before an administrator can sign in to the Admin site.
//! Everything else is done there. Other commands ask here which of these steps is next.

use super::objects::ObjectKind;
use super::{CliError, data_dir, eprint_line, escape_controls, find_connection, find_policy, print_result};
use crate::cli::args::{AccessArgs, AccessCommand, AdminRoleName, PolicyArgs, SiteRole};
use crate::cli::client::LocalClient;
use crate::config::{NodeConfig, SiteUrl, file};
use crate::host::env::SystemEntropy;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::config::written::write_change;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::qa::{QuestionKind, SecurityQuestion};
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::ports::{ClusterStatus, random_uuid};
use passquorum_domain::types::ids::QuestionId;
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::configuration::setup::SETUP_PATH;
use serde_json::{Value, json};
use std::fmt;
use std::io::{IsTerminal as _, stderr, stdout};

/// The configuration as this host's node has it. Reading it needs no majority.
pub(super) const LOCAL_CONFIG_PATH: &str = "/api/v1/config?consistency=local";

/// Only `policy add` adds this question. Files of answers to import name it by its text.
const COUSIN_QUESTION: &str = "What is the middle name of your oldest cousin?";

const FIRST_SIGN_IN_ADVICE: &str = "Members need a second factor. They register it at their first sign-in, with a temporary access code from:\n    passquorum user passcode USER";

/// What a realm still lacks, and the command that adds it.
pub(super) struct NextStep {
    pub(super) description: &'static str,
    pub(super) command: String,
}

impl fmt::Display for NextStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "NEXT: {}\n    {}", self.description, self.command)
    }
}

/// The next step of a realm that is not set up.
pub(super) fn next_step(config: &RealmConfig) -> Option<NextStep> {
    let Some(connection) = config.user_connections().next() else {
        let command = "passquorum connection set --domain NAME --server ldaps://HOST --base DN --authorities FILE \
                       --account ACCOUNT";
        return Some(NextStep {
            description: "No domain is connected yet. passquorum access link prints a link to the set-up in a browser. Or run this, with the domain's short name as its alias:",
            command: command.to_owned(),
        });
    };
    let alias = escape_controls(&connection.alias);
    let alias = if alias.contains(' ') { format!("'{alias}'") } else { alias };
    if config.policies.is_empty() {
        let command = format!("passquorum policy add --name Everyone --domain {alias} --ou DN");
        return Some(NextStep { description: "There is no policy yet, so no user can reset.", command });
    }
    config.administrators.is_empty().then(|| NextStep {
        description: "No group may sign in to the Admin site yet.",
        command: format!("passquorum access set --site admin --domain {alias} --group DN"),
    })
}

/// Names the next step after a change, if one is left. The change is made, so a failure here is not reported.
pub(super) async fn print_next_step(client: &LocalClient) {
    let config = client.get("/api/v1/config").await.ok();
    if let Some(step) = config.as_ref().and_then(next_step) {
        eprint_line(&step.to_string());
    }
}

pub(super) async fn add_policy(args: PolicyArgs) -> Result<(), CliError> {
    let PolicyArgs { output, name, alias, ous, groups, helpdesk_groups, preset } = args;
    if ous.is_empty() && groups.is_empty() {
        return Err(CliError::usage("choose the users of the policy with --ou or --group"));
    }
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?.id;
    let scope = UserScope {
        connection,
        allowed_groups: parse_dn_list("--group", &groups)?,
        allowed_ous: parse_dn_list("--ou", &ous)?,
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let mut policy = default_policy::build(&name, scope, &SystemEntropy);
    let question_id = QuestionId(random_uuid(&SystemEntropy));
    policy.qa.questions.push(SecurityQuestion::new(question_id, QuestionKind::Optional, COUSIN_QUESTION));
    let helpdesk_dns = parse_dn_list("--helpdesk-group", &helpdesk_groups)?.into_iter();
    policy.helpdesk.groups = helpdesk_dns.map(|group| RoleScope { connection, group }).collect();
    let status: ClusterStatus = client.get("/api/v1/status").await?;
    let node = status.members.iter().find(|member| member.id == status.node);
    let site_url = node.and_then(|node| node.site_url.parse().ok());
    let factors = default_policy::factors_for_site(&config, site_url);
    let has_passkeys = factors.has_passkeys();
    preset.set_up(&mut policy, has_passkeys);
    if !has_passkeys && preset != PolicyPreset::Classic {
        eprint_line(
            "Passkeys are left out, because they need a host name for the sites. Enter their address on the Strong methods page, then offer passkeys in the policy.",
        );
    }
    submit_change(
        &client,
        &config,
        default_policy::change_to_save(&config, policy, factors, false),
        "",
        output.json,
    )
    .await
}

pub(super) async fn run_access(command: AccessCommand) -> Result<(), CliError> {
    match command {
        AccessCommand::List(output) => ObjectKind::StaffGroup.list(&output).await,
        AccessCommand::Set(args) => set_access(args).await,
        AccessCommand::Link(output) => {
            let response: Value =
                LocalClient::new(data_dir(&output.local.dir)?).post("/api/v1/setup-link", &json!({})).await?;
            let link = response.get("link").and_then(Value::as_str).unwrap_or_default();
            print_result(output.json, &response, link)?;
            let node = super::local_data_dir(&output.local.dir).and_then(|data| file::load(&data).ok());
            if let Some(advice) = node.and_then(|node| direct_link_advice(&node, link)) {
                eprint_line(&advice);
            }
            Ok(())
        }
    }
}

/// Offers a set-up link at the node's own address, unless the link has that address already.
pub(super) fn direct_link_advice(node: &NodeConfig, link: &str) -> Option<String> {
    let (site, query) = link.split_once(SETUP_PATH)?;
    let direct = node.direct_url();
    (site.parse::<SiteUrl>().ok()?.origin() != direct.origin()).then(|| {
        // A script that keeps standard output secret may still log standard error.
        if stdout().is_terminal() && stderr().is_terminal() {
            format!("if there is no load balancer yet, use this link instead: {direct}{SETUP_PATH}{query}")
        } else {
            format!("if there is no load balancer yet, replace {site} in the link with {direct}")
        }
    })
}

async fn set_access(args: AccessArgs) -> Result<(), CliError> {
    let AccessArgs { output, site, alias, mut groups, role, policies, force } = args;
    groups.retain(|group| !group.is_empty());
    if groups.is_empty() && site == SiteRole::Admin && role == AdminRoleName::Full && !force.force {
        return Err(CliError::usage("this would leave no full administrator; name a group, or add --force"));
    }
    if site == SiteRole::Helpdesk && role != AdminRoleName::Full {
        return Err(CliError::usage("--role applies to the Admin site only"));
    }
    if role != AdminRoleName::PolicyAdministrator && !policies.is_empty() {
        return Err(CliError::usage("use --policy only with --role policy-administrator"));
    }
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?.id;
    let scopes = parse_dn_list("--group", &groups)?.into_iter().map(|group| RoleScope { connection, group });
    let mut staff_role = StaffRole::Helpdesk;
    let config_change = match site {
        SiteRole::Admin => {
            let role = admin_role(&config, role, &policies)?;
            staff_role = StaffRole::from(&role);
            let others = config.administrators.iter().filter(|group| group.role != role).cloned();
            let role_groups = scopes.map(|scope| AdministratorGroup { role: role.clone(), ..scope.into() });
            ConfigChange::SetAdministrators(others.chain(role_groups).collect())
        }
        SiteRole::Helpdesk => ConfigChange::SetHelpdesk(scopes.collect()),
    };
    submit_change(&client, &config, config_change, force.query(), output.json).await?;
    if config.general.factors.staff.second_factor_roles.contains(&staff_role) {
        eprint_line(FIRST_SIGN_IN_ADVICE);
    }
    Ok(())
}

fn admin_role(config: &RealmConfig, role: AdminRoleName, policies: &[String]) -> Result<AdminRole, CliError> {
    let id = |name: &String| find_policy(config, name).map(|policy| policy.id);
    Ok(match role {
        AdminRoleName::Full => AdminRole::Full,
        AdminRoleName::ReadOnly => AdminRole::ReadOnly,
        AdminRoleName::Auditor => AdminRole::Auditor,
        AdminRoleName::Responder => AdminRole::Responder,
        AdminRoleName::PolicyAdministrator => {
            AdminRole::PolicyAdministrator(policies.iter().map(id).collect::<Result<_, _>>()?)
        }
    })
}

fn parse_dn_list(option: &str, texts: &[String]) -> Result<Vec<DistinguishedName>, CliError> {
    let name = |text: &String| {
        DistinguishedName::parse(text).map_err(|error| CliError::usage(format!("{option} {text}: {error}")))
    };
    texts.iter().map(name).collect()
}

async fn submit_change(
    client: &LocalClient,
    config: &RealmConfig,
    change: ConfigChange,
    query: &str,
    as_json: bool,
) -> Result<(), CliError> {
    let body = json!({ "base": config.revision, "change": write_change(&change) });
    let response: Value = client.post(&format!("/api/v1/config/changes{query}"), &body).await?;
    super::print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    print_result(as_json, &response, &format!("the configuration is at revision {revision} now"))?;
    print_next_step(client).await;
    Ok(())
}

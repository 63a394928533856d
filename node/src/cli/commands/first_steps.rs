//! `policy add` and `access set`: what a new realm needs before an administrator can sign in to the Admin site.
//! Everything else is done there.

use super::{Failure, answer, connection_of, data_dir};
use crate::cli::args::{AccessArgs, AccessCommand, AdminRoleName, PolicyArgs, SiteRole};
use crate::cli::client::Client;
use crate::host::env::SystemEntropy;
use passquorum_domain::config::admin_role::{AdminRole, AdministratorGroup};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_sites_engine::configuration::starter;

use passquorum_domain::policy::scope::{RoleScope, UserScope};
use serde_json::{Value, json};

pub(super) async fn add_policy(args: PolicyArgs) -> Result<(), Failure> {
    let PolicyArgs { local, name, alias, ous, groups, helpdesk_groups } = args;
    if ous.is_empty() && groups.is_empty() {
        return Err(Failure::usage("choose the users of the policy with --ou or --group"));
    }
    let client = Client::of(data_dir(&local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = connection_of(&config, &alias)?.id;
    let scope = UserScope {
        connection,
        allowed_groups: names("--group", &groups)?,
        allowed_ous: names("--ou", &ous)?,
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let mut policy = starter::policy(&name, scope, &SystemEntropy);
    let helpers = names("--helpdesk-group", &helpdesk_groups)?.into_iter();
    policy.helpdesk.groups = helpers.map(|group| RoleScope { connection, group }).collect();
    change(&client, &config, ConfigChange::PutPolicy(Box::new(policy))).await
}

pub(super) async fn access(command: AccessCommand) -> Result<(), Failure> {
    match command {
        AccessCommand::Set(args) => set_access(args).await,
        AccessCommand::Link(local) => {
            let made: Value =
                Client::of(data_dir(&local.dir)?).post("/api/v1/setup-link", &json!({})).await?;
            answer(made.get("link").and_then(Value::as_str).unwrap_or_default())
        }
    }
}

async fn set_access(args: AccessArgs) -> Result<(), Failure> {
    let AccessArgs { local, site, alias, groups, role, policies } = args;
    if site == SiteRole::Helpdesk && role != AdminRoleName::Full {
        return Err(Failure::usage("--role applies to the Admin site only"));
    }
    if role != AdminRoleName::PolicyAdministrator && !policies.is_empty() {
        return Err(Failure::usage("use --policy only with --role policy-administrator"));
    }
    let client = Client::of(data_dir(&local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = connection_of(&config, &alias)?.id;
    let scopes = names("--group", &groups)?.into_iter().map(|group| RoleScope { connection, group });
    let wanted = match site {
        SiteRole::Admin => {
            let role = admin_role(&config, role, &policies)?;
            let others = config.administrators.iter().filter(|group| group.role != role).cloned();
            let own = scopes.map(|scope| AdministratorGroup { role: role.clone(), ..scope.into() });
            ConfigChange::SetAdministrators(others.chain(own).collect())
        }
        SiteRole::Helpdesk => ConfigChange::SetHelpdesk(scopes.collect()),
    };
    change(&client, &config, wanted).await
}

fn admin_role(config: &RealmConfig, role: AdminRoleName, policies: &[String]) -> Result<AdminRole, Failure> {
    let id = |name: &String| {
        let found = config.policies.iter().find(|policy| policy.name.eq_ignore_ascii_case(name));
        found
            .map(|policy| policy.id)
            .ok_or_else(|| Failure::usage(format!("--policy {name}: there is no such policy")))
    };
    Ok(match role {
        AdminRoleName::Full => AdminRole::Full,
        AdminRoleName::ReadOnly => AdminRole::ReadOnly,
        AdminRoleName::Auditor => AdminRole::Auditor,
        AdminRoleName::PolicyAdministrator => {
            AdminRole::PolicyAdministrator(policies.iter().map(id).collect::<Result<_, _>>()?)
        }
    })
}

fn names(option: &str, texts: &[String]) -> Result<Vec<DistinguishedName>, Failure> {
    let name = |text: &String| {
        DistinguishedName::parse(text).map_err(|error| Failure::usage(format!("{option} {text}: {error}")))
    };
    texts.iter().map(name).collect()
}

async fn change(client: &Client, config: &RealmConfig, change: ConfigChange) -> Result<(), Failure> {
    let body = json!({ "base": config.revision, "change": change });
    let changed: Value = client.post("/api/v1/config/changes", &body).await?;
    super::tell_warnings(&changed);
    let revision = changed.get("revision").unwrap_or(&Value::Null);
    answer(&format!("the configuration is at revision {revision} now"))
}

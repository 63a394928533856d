//! `connected-system`: sets up and checks the systems that get users' new passwords. A token is sent only over the
//! node's local socket. The node seals it before it proposes the change.

use super::{CliError, CliExitCode, answer, data_dir, input_file, plain, print, secret_input, tell_warnings};
use crate::cli::args::{CheckSystemArgs, ConnectedSystemCommand, OutputArgs, SetSystemArgs, SystemArgs};
use crate::cli::client::LocalClient;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::{ConnectedSystem, LdapTarget, ScimTarget, SystemTarget};
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::webhook::WebhookUrl;
use passquorum_sites_engine::configuration::connected_systems::{policies_using, target_name};
use passquorum_sites_engine::configuration::service_secrets::pending;
use secrecy::ExposeSecret as _;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::path::Path;

pub(super) async fn run(command: ConnectedSystemCommand) -> Result<CliExitCode, CliError> {
    match command {
        ConnectedSystemCommand::Set(args) => set(&args).await?,
        ConnectedSystemCommand::Remove(args) => {
            let (client, present) = connect(&args.output).await?;
            change(&client, &present, Method::DELETE, &args, Vec::new()).await?;
        }
        ConnectedSystemCommand::List(output) => list(&output).await?,
        ConnectedSystemCommand::Check(args) => return check(&args).await,
    }
    Ok(CliExitCode::Success)
}

async fn connect(output: &OutputArgs) -> Result<(LocalClient, RealmConfig), CliError> {
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let present = client.get("/api/v1/config").await?;
    Ok((client, present))
}

fn path(system: &SystemArgs) -> String {
    format!("/api/v1/connected-systems/{}", system.name)
}

async fn change(
    client: &LocalClient,
    present: &RealmConfig,
    method: Method,
    system: &SystemArgs,
    body: Vec<u8>,
) -> Result<(), CliError> {
    let revision = format!("\"{}\"", present.revision);
    let changed = client.send(method, &path(system), &[(header::IF_MATCH, revision.as_str())], body).await?;
    print(&system.output, serde_json::from_slice(changed.body())?, |changed: Value| {
        tell_warnings(&changed);
        let revision = changed.get("revision").unwrap_or(&Value::Null);
        Ok(vec![format!("the configuration is at revision {revision} now")])
    })
}

async fn set(args: &SetSystemArgs) -> Result<(), CliError> {
    let (client, present) = connect(&args.system.output).await?;
    let stored = present.connected_system(&args.system.name);
    let user_attribute = stored.map(|stored| stored.user_attribute);
    let user_attribute = given("--user-attribute", args.user_attribute.as_deref(), user_attribute)?;
    let policies = listed(&args.policies).map(|names| names.map(|name| policy_id(&present, name)).collect());
    let policies: Option<Vec<_>> = policies.transpose()?;
    let target = match &args.scim_url {
        Some(url) => scim(args, url, &present, stored.and_then(ConnectedSystem::scim))?,
        None => ldap(args, &present, stored)?,
    };
    let body = json!({ "label": args.label, "user_attribute": user_attribute, "target": target, "policies": policies });
    change(&client, &present, Method::PUT, &args.system, serde_json::to_vec(&body)?).await
}

/// The value of an option, or else the stored one, or else the default.
fn given<T: DeserializeOwned + Default>(
    option: &str,
    value: Option<impl Into<Value>>,
    stored: Option<T>,
) -> Result<T, CliError> {
    let Some(value) = value else { return Ok(stored.unwrap_or_default()) };
    serde_json::from_value(value.into())
        .map_err(|error| CliError::usage(plain(&format!("{option}: {error}"))))
}

/// The values of a repeated option, unless it was left out.
fn listed(values: &[String]) -> Option<impl Iterator<Item = &str>> {
    (!values.is_empty()).then(|| values.iter().map(String::as_str).filter(|value| !value.is_empty()))
}

fn excluded_groups<T: DeserializeOwned>(
    args: &SetSystemArgs,
    stored: Option<Vec<T>>,
) -> Result<Vec<T>, CliError> {
    given("--exclude-group", listed(&args.excluded_groups).map(Value::from_iter), stored)
}

fn policy_id(config: &RealmConfig, name: &str) -> Result<PolicyId, CliError> {
    let found = passquorum_text::named(&config.policies, |policy| &policy.name, name);
    let unknown = || {
        let known = Vec::from_iter(config.policies.iter().map(|policy| policy.name.as_str())).join(", ");
        CliError::usage(plain(&format!("--policy {name}: the realm has none of this name; it has [{known}]")))
    };
    Ok(found.ok_or_else(unknown)?.id)
}

fn ldap(
    args: &SetSystemArgs,
    present: &RealmConfig,
    stored: Option<&ConnectedSystem>,
) -> Result<Value, CliError> {
    let stored = match stored.map(|stored| &stored.target) {
        Some(SystemTarget::Ldap(ldap)) => Some(ldap),
        Some(SystemTarget::Scim(_)) | None => None,
    };
    let alias = args.connection.as_deref().unwrap_or_default();
    Ok(json!(SystemTarget::Ldap(LdapTarget {
        connection: super::connection_of(present, alias)?.id,
        attribute: given("--attribute", args.attribute.as_deref(), stored.map(|ldap| ldap.attribute))?,
        excluded_groups: excluded_groups(args, stored.map(|ldap| ldap.excluded_groups.clone()))?,
    })))
}

fn scim(
    args: &SetSystemArgs,
    url: &WebhookUrl,
    present: &RealmConfig,
    stored: Option<&ScimTarget>,
) -> Result<Value, CliError> {
    let authorities = args.authorities.as_deref().map(input_file::authorities).transpose()?;
    let scim = ScimTarget {
        url: url.clone(),
        token: pending(),
        authorities: authorities.or_else(|| stored.map(|scim| scim.authorities.clone())).unwrap_or_default(),
        attribute: given("--attribute", args.attribute.as_deref(), stored.map(|scim| scim.attribute))?,
        excluded_groups: excluded_groups(args, stored.map(|scim| scim.excluded_groups.clone()))?,
    };
    let is_missing = scim.kept_token(&present.general.passwords.connected_systems).is_none();
    let file = args.token_file.as_deref().or(is_missing.then_some(Path::new("-")));
    let token = file.map(|file| secret_input::from(file, "The bearer token, then Enter (it is not shown):"));
    let token = token.transpose()?;
    Ok(with_token(&SystemTarget::Scim(scim), token.as_ref().map(|token| token.expose_secret())))
}

/// A target as JSON, with this token or none in place of the sealed one.
fn with_token(target: &SystemTarget, clear: Option<&str>) -> Value {
    let mut written = json!(target);
    if let Some(scim) = written.get_mut("scim").and_then(Value::as_object_mut) {
        scim.remove("token");
        scim.extend(clear.map(|clear| ("token".to_owned(), clear.into())));
    }
    written
}

async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let (_, config) = connect(output).await?;
    let systems = &config.general.passwords.connected_systems;
    if output.json {
        let entries = systems.iter().map(|ConnectedSystem { name, label, user_attribute, target }| {
            let target = with_token(target, None);
            let policies = policies_using(&config, name);
            json!({ "name": name, "label": label, "user_attribute": user_attribute, "target": target, "policies": policies })
        });
        return answer(&Value::from_iter(entries).to_string());
    }
    if systems.is_empty() {
        return answer("there is no connected system; add one with passquorum connected-system set");
    }
    systems.iter().try_for_each(|system| {
        let policies = policies_using(&config, &system.name).join(", ");
        let policies = if policies.is_empty() { "no policy" } else { &policies };
        let target = target_name(&config, system);
        answer(&plain(&format!("{} ({}): {target}; used by {policies}", system.name, system.label)))
    })
}

#[derive(Deserialize)]
struct SystemCheckResult {
    ok: bool,
    text: String,
}

async fn check(CheckSystemArgs { system, user }: &CheckSystemArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::of(data_dir(&system.output.local.dir)?);
    let answered: Value = client.post(&format!("{}/check", path(system)), &json!({ "user": user })).await?;
    let SystemCheckResult { ok, text } = SystemCheckResult::deserialize(&answered)?;
    answer(&if system.output.json { answered.to_string() } else { plain(&text) })?;
    Ok(if ok { CliExitCode::Success } else { CliExitCode::Failed })
}

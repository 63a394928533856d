//! `password connected-system`: sets up and checks the systems that get users' new passwords. The node seals a token
//! before it proposes the change.

use super::objects::ObjectKind;
use super::{
    CliError, CliExitCode, data_dir, escape_controls, input_file, missing_option, print_line, print_response,
    print_warnings, secret_input,
};
use crate::cli::args::{CheckSystemArgs, ConnectedSystemCommand, OutputArgs, SetSystemArgs, SystemArgs};
use crate::cli::client::LocalClient;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::{ConnectedSystem, LdapTarget, ScimTarget, SystemTarget};
use passquorum_domain::webhook::WebhookUrl;
use passquorum_sites_engine::configuration::connected_systems::{policies_using, target_name};
use passquorum_sites_engine::configuration::service_secrets::placeholder;
use secrecy::ExposeSecret as _;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::path::Path;

pub(super) async fn run(command: ConnectedSystemCommand) -> Result<CliExitCode, CliError> {
    match command {
        ConnectedSystemCommand::Show(args) => ObjectKind::ConnectedSystem.show(&args).await?,
        ConnectedSystemCommand::Set(args) => set(&args).await?,
        ConnectedSystemCommand::Remove(args) => {
            let (client, config) = fetch_config(&args.output).await?;
            send_change(&client, &config, Method::DELETE, &args, "", Vec::new()).await?;
        }
        ConnectedSystemCommand::List(output) => list(&output).await?,
        ConnectedSystemCommand::Check(args) => return check(&args).await,
    }
    Ok(CliExitCode::Success)
}

async fn fetch_config(output: &OutputArgs) -> Result<(LocalClient, RealmConfig), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config = client.get("/api/v1/config").await?;
    Ok((client, config))
}

fn api_path(system: &SystemArgs) -> String {
    format!("/api/v1/connected-systems/{}", system.name)
}

async fn send_change(
    client: &LocalClient,
    config: &RealmConfig,
    method: Method,
    system: &SystemArgs,
    query: &str,
    body: Vec<u8>,
) -> Result<(), CliError> {
    let revision = format!("\"{}\"", config.revision);
    let path = api_path(system) + query;
    let response = client.send(method, &path, &[(header::IF_MATCH, revision.as_str())], body).await?;
    print_response(&system.output, serde_json::from_slice(response.body())?, |response: Value| {
        print_warnings(&response);
        let revision = response.get("revision").unwrap_or(&Value::Null);
        Ok(vec![format!("the configuration is at revision {revision} now")])
    })
}

async fn set(args: &SetSystemArgs) -> Result<(), CliError> {
    let (client, config) = fetch_config(&args.system.output).await?;
    let stored = config.connected_system(&args.system.name);
    let user_attribute = stored.map(|stored| stored.user_attribute);
    let user_attribute =
        option_or_stored("--user-attribute", args.user_attribute.as_deref(), user_attribute)?;
    let policies = option_values(&args.policies)
        .map(|names| names.map(|name| super::find_policy(&config, name).map(|policy| policy.id)).collect());
    let policies: Option<Vec<_>> = policies.transpose()?;
    let label = args.label.as_ref().or(stored.map(|stored| &stored.label));
    let label = label.ok_or_else(|| missing_option("--label"))?;
    let stored_scim = stored.and_then(ConnectedSystem::scim).filter(|_| args.connection.is_none());
    let target = match args.scim_url.as_ref().or(stored_scim.map(|scim| &scim.url)) {
        Some(url) => scim_target(args, url, &config, stored_scim)?,
        None => ldap_target(args, &config, stored)?,
    };
    let body =
        json!({ "label": label, "user_attribute": user_attribute, "target": target, "policies": policies });
    send_change(&client, &config, Method::PUT, &args.system, args.force.query(), serde_json::to_vec(&body)?)
        .await
}

/// The value of an option, or else the stored one, or else the default.
fn option_or_stored<T: DeserializeOwned + Default>(
    option: &str,
    value: Option<impl Into<Value>>,
    stored: Option<T>,
) -> Result<T, CliError> {
    let Some(value) = value else { return Ok(stored.unwrap_or_default()) };
    serde_json::from_value(value.into())
        .map_err(|error| CliError::usage(escape_controls(&format!("{option}: {error}"))))
}

/// The values of a repeated option, unless it was left out.
fn option_values(values: &[String]) -> Option<impl Iterator<Item = &str>> {
    (!values.is_empty()).then(|| values.iter().map(String::as_str).filter(|value| !value.is_empty()))
}

fn excluded_groups<T: DeserializeOwned>(
    args: &SetSystemArgs,
    stored: Option<Vec<T>>,
) -> Result<Vec<T>, CliError> {
    option_or_stored("--exclude-group", option_values(&args.excluded_groups).map(Value::from_iter), stored)
}

fn ldap_target(
    args: &SetSystemArgs,
    config: &RealmConfig,
    stored: Option<&ConnectedSystem>,
) -> Result<Value, CliError> {
    let stored = match stored.map(|stored| &stored.target) {
        Some(SystemTarget::Ldap(ldap)) => Some(ldap),
        Some(SystemTarget::Scim(_)) | None => None,
    };
    let connection = match &args.connection {
        Some(alias) => super::find_connection(config, Some(alias))?.id,
        None => stored.ok_or_else(|| missing_option("--domain or --scim-url"))?.connection,
    };
    if args.token_file.is_some() || args.authorities.is_some() {
        return Err(CliError::usage(
            "--token-file and --authorities apply to a SCIM service only; leave them out",
        ));
    }
    Ok(json!(SystemTarget::Ldap(LdapTarget {
        connection,
        attribute: option_or_stored(
            "--attribute",
            args.attribute.as_deref(),
            stored.map(|ldap| ldap.attribute)
        )?,
        excluded_groups: excluded_groups(args, stored.map(|ldap| ldap.excluded_groups.clone()))?,
    })))
}

fn scim_target(
    args: &SetSystemArgs,
    url: &WebhookUrl,
    config: &RealmConfig,
    stored: Option<&ScimTarget>,
) -> Result<Value, CliError> {
    let authorities = input_file::read_ca_option(args.authorities.as_ref())?;
    let scim = ScimTarget {
        url: url.clone(),
        token: placeholder(),
        authorities: authorities.or_else(|| stored.map(|scim| scim.authorities.clone())).unwrap_or_default(),
        attribute: option_or_stored(
            "--attribute",
            args.attribute.as_deref(),
            stored.map(|scim| scim.attribute),
        )?,
        excluded_groups: excluded_groups(args, stored.map(|scim| scim.excluded_groups.clone()))?,
    };
    let is_missing = scim.stored_token(&config.general.passwords.connected_systems).is_none();
    let file = args.token_file.as_deref().or(is_missing.then_some(Path::new("-")));
    let token =
        file.map(|file| secret_input::read_from(file, "The bearer token, then Enter (it is not shown):"));
    let token = token.transpose()?;
    Ok(target_json(&SystemTarget::Scim(scim), token.as_ref().map(|token| token.expose_secret())))
}

/// A target as JSON, with this token or none in place of the sealed one.
fn target_json(target: &SystemTarget, token: Option<&str>) -> Value {
    let mut value = json!(target);
    if let Some(scim) = value.get_mut("scim").and_then(Value::as_object_mut) {
        scim.remove("token");
        scim.extend(token.map(|token| ("token".to_owned(), token.into())));
    }
    value
}

async fn list(output: &OutputArgs) -> Result<(), CliError> {
    let (_, config) = fetch_config(output).await?;
    let systems = &config.general.passwords.connected_systems;
    if output.json {
        let entries = systems.iter().map(|ConnectedSystem { name, label, user_attribute, target }| {
            let target = target_json(target, None);
            let policies = policies_using(&config, name);
            json!({ "name": name, "label": label, "user_attribute": user_attribute, "target": target, "policies": policies })
        });
        return print_line(&Value::from_iter(entries).to_string());
    }
    if systems.is_empty() {
        return print_line(
            "there is no connected system; add one with passquorum password connected-system set",
        );
    }
    systems.iter().try_for_each(|system| {
        let policies = policies_using(&config, &system.name).join(", ");
        let policies = if policies.is_empty() { "no policy" } else { &policies };
        let target = target_name(&config, system);
        print_line(&escape_controls(&format!(
            "{} ({}): {target}; used by {policies}",
            system.name, system.label
        )))
    })
}

#[derive(Deserialize)]
struct SystemCheckResult {
    ok: bool,
    text: String,
}

async fn check(CheckSystemArgs { system, user }: &CheckSystemArgs) -> Result<CliExitCode, CliError> {
    let client = LocalClient::new(data_dir(&system.output.local.dir)?);
    let response: Value =
        client.post(&format!("{}/check", api_path(system)), &json!({ "user": user })).await?;
    let SystemCheckResult { ok, text } = serde_json::from_value(response.clone())?;
    print_line(&if system.output.json { response.to_string() } else { escape_controls(&text) })?;
    Ok(if ok { CliExitCode::Success } else { CliExitCode::Failed })
}

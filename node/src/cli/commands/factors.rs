//! `factor`: enters the secrets that a tree of files cannot hold, and prints templates of providers. The node seals
//! a secret before it proposes the change.

use super::objects::ObjectKind;
use super::{CliError, data_dir, escape_controls, print_line, print_warnings, secret_input};
use crate::cli::args::{FactorsCommand, SetSecretArgs};
use crate::cli::client::LocalClient;
use crate::config_tree;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, MessageProvider, ProviderTemplate, RadiusSettings};
use passquorum_domain::config::written::SafeDefaults;
use passquorum_sites_engine::configuration::service_secrets::{
    SecretOwner, owners, placeholder, with_one_secret,
};
use passquorum_text::TextEncoding;
use secrecy::ExposeSecret as _;
use serde_json::Value;
use std::path::Path;

const TEMPLATE_HINT: &str =
    "Add this to factors.toml, and fill in user and sender_id where the requests use them. Then enter the
password or key with `passquorum factor set-secret provider:NAME --from factors.toml`.";

pub(super) async fn run(command: FactorsCommand) -> Result<(), CliError> {
    match command {
        FactorsCommand::List(output) => ObjectKind::FactorService.list(&output).await,
        FactorsCommand::Show(args) => ObjectKind::FactorService.show(&args).await,
        FactorsCommand::SetSecret(args) => set_secret(&args).await,
        FactorsCommand::Templates { name: Some(name) } => print_line(render_template(&name)?.trim_end()),
        FactorsCommand::Templates { name: None } => print_line(
            &ProviderTemplate::ALL
                .map(|candidate| format!("{:<16} {}", candidate.key(), candidate.label()))
                .join("\n"),
        ),
    }
}

fn render_template(name: &str) -> Result<String, CliError> {
    let unknown = || {
        CliError::usage(format!(
            "{}: no such template; see passquorum factor templates",
            escape_controls(name)
        ))
    };
    let template =
        ProviderTemplate::ALL.into_iter().find(|candidate| candidate.key() == name).ok_or_else(unknown)?;
    let provider = MessageProvider {
        user: "ACCOUNT".to_owned(),
        sender_id: "SENDER".to_owned(),
        password: Some(placeholder()),
        ..template.to_provider(name.parse().map_err(|_| unknown())?)
    };
    let settings = FactorSettings { providers: vec![provider], ..FactorSettings::default() };
    Ok(config_tree::factors_to_text(TEMPLATE_HINT, &settings)?)
}

/// The service with this name, and the path of its secret.
fn find_service<'s>(
    settings: &'s mut FactorSettings,
    name: &str,
    source_name: &str,
) -> Result<(String, SecretOwner<'s>), CliError> {
    let mut others = Vec::new();
    for (path, owner) in owners(settings) {
        if owner.name().eq_ignore_ascii_case(name) {
            return Ok((path, owner));
        }
        others.push(owner.name());
    }
    let others = if others.is_empty() { "none".to_owned() } else { others.join(", ") };
    Err(CliError::usage(escape_controls(&format!(
        "{source_name} has no service {name}; it has {others}. --from adds a new one from a file"
    ))))
}

fn upsert<T: Clone>(items: &mut Vec<T>, item: &T, is_same: impl Fn(&T) -> bool) {
    match items.iter_mut().find(|existing| is_same(existing)) {
        Some(existing) => existing.clone_from(item),
        None => items.push(item.clone()),
    }
}

/// Copies one service from the written settings. The first RADIUS server brings the settings that all servers share.
fn copy_service(
    settings: &mut FactorSettings,
    mut from_file: FactorSettings,
    name: &str,
) -> Result<(), CliError> {
    if settings.radius.is_none() && name.to_lowercase().starts_with("radius:") {
        settings.radius =
            from_file.radius.clone().map(|radius| RadiusSettings { servers: Vec::new(), ..radius });
    }
    match find_service(&mut from_file, name, "the file")?.1 {
        SecretOwner::Provider(new) => {
            upsert(&mut settings.providers, new, |existing| existing.name == new.name)
        }
        SecretOwner::Issuer(new) => upsert(&mut settings.issuers, new, |existing| existing.name == new.name),
        SecretOwner::Server(new) => {
            if let Some(radius) = &mut settings.radius {
                upsert(&mut radius.servers, new, |existing| existing.context() == new.context());
            }
        }
    }
    Ok(())
}

fn read_settings(
    file: &Path,
    encoding: TextEncoding,
    config: &RealmConfig,
    defaults: Option<SafeDefaults>,
) -> Result<FactorSettings, CliError> {
    Ok(config_tree::factors_from_text(
        &file.display().to_string(),
        super::input_file::read_toml(file, encoding)?,
        config,
        defaults,
    )?)
}

async fn set_secret(args: &SetSecretArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let mut settings = config.general.factors.clone();
    if let Some(file) = &args.from {
        let defaults = super::safe_defaults::fetch(&client).await?;
        copy_service(
            &mut settings,
            read_settings(file, args.text.encoding, &config, defaults)?,
            &args.service,
        )?;
    }
    let (path, _) = find_service(&mut settings, &args.service, "the realm")?;
    let secret = secret_input::read_from(&args.secret_file, "The secret, then Enter (it is not shown):")?;
    let body = serde_json::to_vec(&with_one_secret(&settings, &path, secret.expose_secret()))?;
    let revision = format!("\"{}\"", config.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let path = format!("/api/v1/factors{}", args.force.query());
    let response = client.send(Method::PUT, &path, &headers, body).await?;
    let response: Value = serde_json::from_slice(response.body())?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    print_line(&format!("the secret is set; the configuration is at revision {revision} now"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_printed_template_can_be_added_to_a_realm() {
        for key in ProviderTemplate::ALL.map(ProviderTemplate::key) {
            let mut config = RealmConfig::empty();
            let from_file =
                config_tree::factors_from_text("f", render_template(key).unwrap(), &config, None).unwrap();
            for _ in 0..2 {
                copy_service(&mut config.general.factors, from_file.clone(), &format!("provider:{key}"))
                    .unwrap();
            }
            assert_eq!(*config.general.factors, from_file, "a second time replaces it");
            assert_eq!(config.problems(), [], "{key}");
        }
    }

    #[test]
    fn an_unknown_service_is_refused_with_the_known_ones() {
        let config = RealmConfig::empty();
        let from_file =
            config_tree::factors_from_text("f", render_template("twilio_sms").unwrap(), &config, None)
                .unwrap();
        let refused = copy_service(&mut FactorSettings::default(), from_file, "provider:sms").unwrap_err();
        assert!(refused.message.contains("it has provider:twilio_sms"), "{}", refused.message);
    }
}

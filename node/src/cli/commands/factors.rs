//! `factors`: enters the secrets that a tree of files cannot hold, and prints templates of providers. A secret is sent only
//! over the node's local socket. The node seals it before it proposes the change.

use super::{CliError, answer, data_dir, plain, secret_input, tell_warnings};
use crate::cli::args::{FactorsCommand, SetSecretArgs};
use crate::cli::client::LocalClient;
use crate::config_tree;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, MessageProvider, ProviderTemplate, RadiusSettings};
use passquorum_sites_engine::configuration::service_secrets::{
    SecretOwner, holders, pending, with_one_secret,
};
use secrecy::ExposeSecret as _;
use serde_json::Value;
use std::path::Path;

const TEMPLATE_HINT: &str =
    "Add this to factors.toml, and fill in user and sender_id where the requests use them. Then enter the
password or key with `passquorum factors set-secret provider:NAME --from factors.toml`.";

pub(super) async fn run(command: FactorsCommand) -> Result<(), CliError> {
    match command {
        FactorsCommand::SetSecret(args) => set_secret(&args).await,
        FactorsCommand::Templates { name: Some(name) } => answer(template(&name)?.trim_end()),
        FactorsCommand::Templates { name: None } => {
            answer(&ProviderTemplate::ALL.map(|one| format!("{:<16} {}", one.key(), one.label())).join("\n"))
        }
    }
}

fn template(name: &str) -> Result<String, CliError> {
    let unknown =
        || CliError::usage(format!("{}: no such template; see passquorum factors templates", plain(name)));
    let template = ProviderTemplate::ALL.into_iter().find(|one| one.key() == name).ok_or_else(unknown)?;
    let provider = MessageProvider {
        user: "ACCOUNT".to_owned(),
        sender_id: "SENDER".to_owned(),
        password: Some(pending()),
        ..template.provider(name.parse().map_err(|_| unknown())?)
    };
    let settings = FactorSettings { providers: vec![provider], ..FactorSettings::default() };
    Ok(config_tree::factors_to_text(TEMPLATE_HINT, &settings)?)
}

/// The service with this name, and the path of its secret.
fn find<'s>(
    settings: &'s mut FactorSettings,
    name: &str,
    place: &str,
) -> Result<(String, SecretOwner<'s>), CliError> {
    let mut others = Vec::new();
    for (path, holder) in holders(settings) {
        if holder.name().eq_ignore_ascii_case(name) {
            return Ok((path, holder));
        }
        others.push(holder.name());
    }
    let others = if others.is_empty() { "none".to_owned() } else { others.join(", ") };
    Err(CliError::usage(plain(&format!(
        "{place} has no service {name}; it has {others}. --from adds a new one from a file"
    ))))
}

fn put<T: Clone>(items: &mut Vec<T>, item: &T, is_same: impl Fn(&T) -> bool) {
    match items.iter_mut().find(|present| is_same(present)) {
        Some(present) => present.clone_from(item),
        None => items.push(item.clone()),
    }
}

/// Copies one service from the written settings. The first RADIUS server brings the settings that all servers share.
fn take_over(settings: &mut FactorSettings, mut written: FactorSettings, name: &str) -> Result<(), CliError> {
    if settings.radius.is_none() && name.to_lowercase().starts_with("radius:") {
        settings.radius =
            written.radius.clone().map(|radius| RadiusSettings { servers: Vec::new(), ..radius });
    }
    match find(&mut written, name, "the file")?.1 {
        SecretOwner::Provider(new) => put(&mut settings.providers, new, |one| one.name == new.name),
        SecretOwner::Issuer(new) => put(&mut settings.issuers, new, |one| one.name == new.name),
        SecretOwner::Server(new) => {
            if let Some(radius) = &mut settings.radius {
                put(&mut radius.servers, new, |one| one.context() == new.context());
            }
        }
    }
    Ok(())
}

fn read(file: &Path, present: &RealmConfig) -> Result<FactorSettings, CliError> {
    Ok(config_tree::factors_from_text(&file.display().to_string(), super::input_file::text(file)?, present)?)
}

async fn set_secret(args: &SetSecretArgs) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&args.output.local.dir)?);
    let present: RealmConfig = client.get("/api/v1/config").await?;
    let mut settings = present.general.factors.clone();
    if let Some(file) = &args.from {
        take_over(&mut settings, read(file, &present)?, &args.service)?;
    }
    let (path, _) = find(&mut settings, &args.service, "the realm")?;
    let secret = secret_input::from(&args.secret_file, "The secret, then Enter (it is not shown):")?;
    let body = serde_json::to_vec(&with_one_secret(&settings, &path, secret.expose_secret()))?;
    let revision = format!("\"{}\"", present.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let changed = client.send(Method::PUT, "/api/v1/factors", &headers, body).await?;
    let changed: Value = serde_json::from_slice(changed.body())?;
    if args.output.json {
        return answer(&changed.to_string());
    }
    tell_warnings(&changed);
    let revision = changed.get("revision").unwrap_or(&Value::Null);
    answer(&format!("the secret is set; the configuration is at revision {revision} now"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_printed_template_can_be_added_to_a_realm() {
        for key in ProviderTemplate::ALL.map(ProviderTemplate::key) {
            let mut config = RealmConfig::empty();
            let written = config_tree::factors_from_text("f", template(key).unwrap(), &config).unwrap();
            for _ in 0..2 {
                take_over(&mut config.general.factors, written.clone(), &format!("provider:{key}")).unwrap();
            }
            assert_eq!(*config.general.factors, written, "a second time replaces it");
            assert_eq!(config.problems(), [], "{key}");
        }
    }

    #[test]
    fn an_unknown_service_is_refused_with_the_known_ones() {
        let config = RealmConfig::empty();
        let written = config_tree::factors_from_text("f", template("twilio_sms").unwrap(), &config).unwrap();
        let refused = take_over(&mut FactorSettings::default(), written, "provider:sms").unwrap_err();
        assert!(refused.message.contains("it has provider:twilio_sms"), "{}", refused.message);
    }
}

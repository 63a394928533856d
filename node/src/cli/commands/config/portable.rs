//! `config export --portable` and `config import --portable`: a configuration for another realm, with the passwords
//! of its access accounts, in a sealed file. The file can be exported again at any time, so a lost file or passphrase
//! does no harm. The secrets of mail servers, webhooks, factors and connected systems are not in it, and an import
//! lists what has to be entered again.

use super::print_new_revision;
use crate::cli::args::{DataDirArgs, OpenArgs, SealArgs};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, backup, data_dir, escape_controls, open_file, print_line};
use crate::keys::sealed_file::SealedFileKind;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{SmtpLogin, SmtpServer};
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::configuration::service_secrets::owners;
use serde::Deserialize;
use std::path::Path;

const API_PATH: &str = "/api/v1/config/portable";
/// The largest file that an import accepts.
const MAX_FILE_BYTES: usize = 1 << 20;

pub(super) async fn export(local: &DataDirArgs, file: &Path, seal: &SealArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&local.dir)?);
    let saved = backup::download_sealed(&client, API_PATH, file, seal, false).await?;
    saved.file.persist()?;
    print_line(&format!("written to {}", file.display()))
}

/// The contents of the file, apart from the passwords.
#[derive(Deserialize)]
struct PortableImport {
    config: RealmConfig,
}

pub(super) async fn import(local: &DataDirArgs, file: &Path, open: &OpenArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&local.dir)?);
    let (sealed, key) = open_file::open(file, open)?;
    let plaintext = sealed
        .open(&key, SealedFileKind::Configuration)
        .and_then(|plaintext| plaintext.read_all(MAX_FILE_BYTES));
    let plaintext = plaintext.map_err(|error| open_file::file_error(file, &error))?;
    let current: RealmConfig = client.get("/api/v1/config").await?;
    let revision = format!("\"{}\"", current.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let response = client.send(Method::PUT, API_PATH, &headers, plaintext.to_vec()).await?;
    print_new_revision(response.body())?;
    let PortableImport { config } = serde_json::from_slice(&plaintext)?;
    missing_secret_hints(&config, &current).iter().try_for_each(|line| print_line(line))
}

/// The items of the file whose secrets the realm did not know before the import.
fn missing_secret_hints(imported: &RealmConfig, current: &RealmConfig) -> Vec<String> {
    let servers = |config: &RealmConfig| -> Vec<SmtpServer> {
        config.general.email.iter().flat_map(|email| email.servers.clone()).collect()
    };
    let imported_servers = servers(imported);
    let current_servers = servers(current);
    let logins = imported_servers.iter().filter_map(|server| {
        let SmtpLogin { user, oauth, .. } = server.login.as_ref()?;
        SmtpServer::stored_password(&current_servers, &server.host, user, oauth.as_ref()).is_none().then(|| {
            format!(
                "mail server {}: enter the account {} and its password again, with passquorum mail set or under Email on the Admin site",
                escape_controls(&server.address()),
                escape_controls(user)
            )
        })
    });
    let current_webhooks = &current.general.webhooks;
    let lacks_secret = |webhook: &&Webhook| !Webhook::clone(webhook).adopt_secrets(current_webhooks);
    let webhooks = imported.general.webhooks.iter().filter(lacks_secret).map(|webhook| {
        let name = escape_controls(&webhook.name);
        format!("webhook {name} was not imported: add it again under Webhooks on the Admin site")
    });
    let mut factors = imported.general.factors.clone();
    let services = owners(&mut factors)
        .filter(|(_, owner)| {
            owner.secret().is_some() && owner.stored_secret(&current.general.factors).is_none()
        })
        .map(|(_, owner)| {
            let name = escape_controls(&owner.name());
            format!("{name} does not work until you enter its secret: passquorum factors set-secret {name}")
        });
    let stored = &current.general.passwords.connected_systems;
    let systems = imported.general.passwords.connected_systems.iter()
.filter(|system| system.scim().is_some_and(|scim| scim.stored_token(stored).is_none()))
.map(|system| {
format!("connected system {} does not work until you enter its token, with passquorum connected-system set --token-file or under Connected systems on the Admin site", system.name)
});
    logins.chain(webhooks).chain(services).chain(systems).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::email::{EmailSettings, SmtpSecurity};
    use passquorum_domain::types::blob::Blob;
    use passquorum_domain::types::ids::WebhookId;
    use passquorum_domain::types::language::Language;
    use passquorum_domain::types::sealed::Sealed;
    use std::collections::BTreeSet;

    #[test]
    fn an_import_tells_which_logins_and_webhooks_are_to_be_entered_anew() {
        let secret = || Sealed(Blob::from(&b"planted"[..]));
        let server = SmtpServer {
            host: "mail.example".to_owned(),
            port: 25,
            security: SmtpSecurity::Starttls,
            authorities: String::new(),
            login: Some(SmtpLogin { user: "svc".to_owned(), password: secret(), oauth: None }),
        };
        let webhook = Webhook {
            id: WebhookId(uuid::Uuid::from_u128(1)),
            name: "SIEM".to_owned(),
            url: "https://siem.example/in".parse().unwrap(),
            secret: secret(),
            events: BTreeSet::new(),
            authorities: String::new(),
            format: Default::default(),
            details: BTreeSet::new(),
            credential: None,
            token_url: None,
            token_client: String::new(),
            token_scope: String::new(),
            line_feed: false,
        };
        let mut imported = RealmConfig::empty();
        imported.general.webhooks = vec![webhook];
        imported.general.email = Some(Box::new(EmailSettings {
            servers: vec![server],
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
        }));
        assert_eq!(missing_secret_hints(&imported, &imported), [""; 0]);

        let mut current = imported.clone();
        current.general.webhooks.clear();
        current.general.email.as_mut().unwrap().servers[0].login = None;
        let warnings = missing_secret_hints(&imported, &current);
        assert_eq!(warnings.len(), 2, "{warnings:?}");
        assert!(
            warnings[0].starts_with("mail server mail.example:25: enter the account svc"),
            "{warnings:?}"
        );
        assert!(warnings[1].starts_with("webhook SIEM was not imported"), "{warnings:?}");
    }
}

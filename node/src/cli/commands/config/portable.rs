//! `config export --portable` and `config import --portable`: a configuration for another realm, with the passwords
//! of its access accounts, in a sealed file. The file can be exported again at any time, so a lost file or passphrase
//! does no harm. The secrets of mail servers, webhooks, factors and connected systems are not in it, and an import
//! lists what has to be entered again.

use super::put_in_force;
use crate::cli::args::{DataDirArgs, OpenArgs, SealArgs};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, answer, backup, data_dir, open_file, plain};
use crate::keys::sealed_file::SealedFileKind;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{SmtpLogin, SmtpServer};
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::configuration::service_secrets::holders;
use serde::Deserialize;
use std::path::Path;

const API_PATH: &str = "/api/v1/config/portable";
/// The largest file that an import accepts.
const MAX_FILE_BYTES: usize = 1 << 20;

pub(super) async fn export(local: &DataDirArgs, file: &Path, seal: &SealArgs) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&local.dir)?);
    let saved = backup::save(&client, API_PATH, file, seal).await?;
    saved.file.keep()?;
    answer(&format!("written to {}", file.display()))
}

/// The contents of the file, apart from the passwords.
#[derive(Deserialize)]
struct PortableImport {
    config: RealmConfig,
}

pub(super) async fn import(local: &DataDirArgs, file: &Path, open: &OpenArgs) -> Result<(), CliError> {
    let client = LocalClient::of(data_dir(&local.dir)?);
    let (sealed, key) = open_file::open(file, open)?;
    let clear =
        sealed.open(&key, SealedFileKind::Configuration).and_then(|clear| clear.read_all(MAX_FILE_BYTES));
    let clear = clear.map_err(|error| open_file::named(file, &error))?;
    let present: RealmConfig = client.get("/api/v1/config").await?;
    let revision = format!("\"{}\"", present.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let changed = client.send(Method::PUT, API_PATH, &headers, clear.to_vec()).await?;
    put_in_force(changed.body())?;
    let PortableImport { config } = serde_json::from_slice(&clear)?;
    left_out(&config, &present).iter().try_for_each(|line| answer(line))
}

/// The items of the file whose secrets the realm did not know before the import.
fn left_out(brought: &RealmConfig, present: &RealmConfig) -> Vec<String> {
    let servers = |config: &RealmConfig| -> Vec<SmtpServer> {
        config.general.mail.iter().flat_map(|mail| mail.servers.clone()).collect()
    };
    let wanted = servers(brought);
    let kept = servers(present);
    let logins = wanted.iter().filter_map(|server| {
        let SmtpLogin { user, oauth, .. } = server.login.as_ref()?;
        SmtpServer::kept_password(&kept, &server.host, user, oauth.as_ref()).is_none().then(|| {
            format!(
                "mail server {}: enter the account {} and its password again, with passquorum mail set or under Email on the Admin site",
                plain(&server.address()),
                plain(user)
            )
        })
    });
    let known = &present.general.webhooks;
    let is_left_out = |webhook: &&Webhook| !Webhook::clone(webhook).adopt_secrets(known);
    let webhooks = brought.general.webhooks.iter().filter(is_left_out).map(|webhook| {
        let name = plain(&webhook.name);
        format!("webhook {name} was not imported: add it again under Webhooks on the Admin site")
    });
    let mut factors = brought.general.factors.clone();
    let services = holders(&mut factors)
        .filter(|(_, holder)| holder.secret().is_some() && holder.kept(&present.general.factors).is_none())
        .map(|(_, holder)| {
            let name = plain(&holder.name());
            format!("{name} does not work until you enter its secret: passquorum factors set-secret {name}")
        });
    let stored = &present.general.passwords.connected_systems;
    let systems = brought.general.passwords.connected_systems.iter()
.filter(|system| system.scim().is_some_and(|scim| scim.kept_token(stored).is_none()))
.map(|system| {
format!("connected system {} does not work until you enter its token, with passquorum connected-system set --token-file or under Passwords on the Admin site", system.name)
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
        let mut brought = RealmConfig::empty();
        brought.general.webhooks = vec![webhook];
        brought.general.mail = Some(Box::new(EmailSettings {
            servers: vec![server],
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
        }));
        assert_eq!(left_out(&brought, &brought), [""; 0]);

        let mut present = brought.clone();
        present.general.webhooks.clear();
        present.general.mail.as_mut().unwrap().servers[0].login = None;
        let told = left_out(&brought, &present);
        assert_eq!(told.len(), 2, "{told:?}");
        assert!(told[0].starts_with("mail server mail.example:25: enter the account svc"), "{told:?}");
        assert!(told[1].starts_with("webhook SIEM was not imported"), "{told:?}");
    }
}

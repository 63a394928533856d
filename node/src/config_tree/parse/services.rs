//! Reads the files for email, webhooks and factors, and adds the secrets that the realm stores for them.

use super::TreeParser;
use crate::config_tree::files::WebhooksFile;
use crate::config_tree::notation;
use crate::config_tree::{EMAIL_FILE, FACTORS_FILE, WEBHOOKS_FILE};
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::email::{EmailSettings, SmtpServer};
use passquorum_domain::webhook::Webhook;
use passquorum_sites_engine::configuration::service_secrets::owners;

impl TreeParser<'_> {
    /// The email settings, or that there are none; nothing when they cannot be read.
    pub(super) fn read_email(&mut self) -> Option<Option<EmailSettings>> {
        if !self.tree.0.contains_key(EMAIL_FILE) {
            return Some(None);
        }
        let mut email: EmailSettings =
            self.read_file(EMAIL_FILE, "it is there", &notation::EMAIL_NOTATION)?;
        let stored =
            self.current.general.email.as_ref().map(|stored| stored.servers.as_slice()).unwrap_or_default();
        for (index, server) in email.servers.iter_mut().enumerate() {
            let Some(login) = &mut server.login else { continue };
            match SmtpServer::stored_password(stored, &server.host, &login.user, login.oauth.as_ref()) {
                Some(password) => login.password = password.clone(),
                None => {
                    let field = format!("servers[{index}].login.password");
                    let message = format!(
                        "{field}: the realm keeps no password for the account {} at {}; enter it with \
                         `passquorum mail set`, then export again",
                        login.user, server.host
                    );
                    self.add_problem(EMAIL_FILE, self.field_line(EMAIL_FILE, &field), message);
                }
            }
        }
        Some(Some(email))
    }

    /// The webhooks; nothing when they cannot be read.
    pub(super) fn read_webhooks(&mut self) -> Option<Vec<Webhook>> {
        if !self.tree.0.contains_key(WEBHOOKS_FILE) {
            return Some(Vec::new());
        }
        let WebhooksFile { webhooks: files } =
            self.read_file(WEBHOOKS_FILE, "it is there", &notation::WEBHOOKS_NOTATION)?;
        let stored = &self.current.general.webhooks;
        let ids: Vec<_> = files.iter().map(|file| file.id).collect();
        let mut webhooks = Vec::with_capacity(files.len());
        for (index, mut webhook) in files.into_iter().enumerate() {
            // Another realm's tree has its own id for a webhook that was entered in both.
            if stored.iter().all(|ours| ours.id != webhook.id)
                && let Some(ours) =
                    stored.iter().find(|ours| ours.name == webhook.name && !ids.contains(&ours.id))
            {
                webhook.id = ours.id;
            }
            let missing = match Webhook::resolve_redacted_url(stored, webhook.id, &webhook.url) {
                None => "url",
                Some(url) => {
                    webhook.url = url;
                    if webhook.adopt_secrets(stored) {
                        webhooks.push(webhook);
                        continue;
                    }
                    if Webhook::stored_secret(stored, webhook.id, &webhook.url).is_none() {
                        "secret"
                    } else {
                        "credential"
                    }
                }
            };
            let field = format!("webhooks[{index}].{missing}");
            let message = format!(
                "{field}: the realm keeps no {missing} for the webhook {} at {}; enter the webhook with this name and address on the \
         realm's Admin site, then try again",
                webhook.name,
                webhook.url.host()
            );
            self.add_problem(WEBHOOKS_FILE, self.field_line(WEBHOOKS_FILE, &field), message);
        }
        Some(webhooks)
    }

    /// The settings for factors; nothing when they cannot be read.
    pub(super) fn read_factors(&mut self) -> Option<FactorSettings> {
        if !self.tree.0.contains_key(FACTORS_FILE) {
            return Some(FactorSettings::default());
        }
        let mut factors = self.read_file(FACTORS_FILE, "it is there", &notation::FACTORS_NOTATION)?;
        for (field, mut owner) in owners(&mut factors).filter(|(_, owner)| owner.secret().is_some()) {
            let stored = owner.stored_secret(&self.current.general.factors);
            if stored.is_none() {
                let message = format!(
                    "{field}: the realm keeps no secret for this server; enter it with `passquorum factor set-secret {} \
                     --from {FACTORS_FILE}`, then export again",
                    owner.name()
                );
                self.add_problem(FACTORS_FILE, self.field_line(FACTORS_FILE, &field), message);
            }
            owner.set_secret(stored);
        }
        Some(factors)
    }
}

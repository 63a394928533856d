//! Checks webhooks, and hides parts of their addresses.
//!
//! Path and query of an address may hold a token. [`REDACTED_PATH`] stands in their place once they are sealed, and
//! until then for readers who may not see it.
//! When such an address is saved again, [`REDACTED_PATH`] stands for what the realm has stored.

use super::{
    ConfigChange, ConfigObjectKind, ConfigProblem, ConfigValidator, LimitUnit, RealmConfig, ValidationError,
};
use crate::types::ids::WebhookId;
use crate::webhook::{ReceiverUrl, Webhook};
use std::collections::BTreeSet;

const REDACTED_PATH: &str = "/(kept)";

impl ReceiverUrl {
    #[must_use]
    pub fn is_redacted(&self) -> bool {
        matches!(self, Self::Http(url) if url.path() == REDACTED_PATH)
    }

    /// Path and query, if the address has any in clear.
    #[must_use]
    pub fn clear_path(&self) -> Option<String> {
        let Self::Http(url) = self else { return None };
        Some(url.path()).filter(|path| path != "/" && path != REDACTED_PATH)
    }

    /// The address with its path and query hidden, since they may hold a secret.
    #[must_use]
    pub fn without_path(&self) -> Self {
        let Self::Http(url) = self else { return self.clone() };
        let (scheme, _) = url.as_str().split_once("://").unwrap_or_default();
        let redacted = format!("{scheme}://{}{REDACTED_PATH}", url.authority());
        match redacted.parse() {
            Ok(redacted) if url.path() != "/" => redacted,
            // There is no path to hide. Parsing cannot fail: any host name leaves room for the placeholder.
            _ => self.clone(),
        }
    }
}

impl Webhook {
    /// The message when an address refers to the stored one, and there is none.
    pub const NO_STORED_URL_MESSAGE: &str =
        "the realm keeps no path for this webhook at this host; give the whole address";

    /// Resolves a placeholder path to the webhook's stored address; `None` if none matches. Other addresses are
    /// returned unchanged.
    #[must_use]
    pub fn resolve_redacted_url(stored: &[Self], id: WebhookId, url: &ReceiverUrl) -> Option<ReceiverUrl> {
        if !url.is_redacted() {
            return Some(url.clone());
        }
        let stored = stored.iter().find(|stored| stored.id == id && stored.url.without_path() == *url);
        stored.map(|stored| stored.url.clone())
    }
}

impl ConfigChange {
    pub fn webhooks_mut(&mut self) -> &mut [Webhook] {
        match self {
            Self::SetGeneral(general) => &mut general.webhooks,
            Self::Replace(config) => &mut config.general.webhooks,
            _ => &mut [],
        }
    }

    pub(crate) fn has_sealed_webhook_path(&self) -> bool {
        let general = match self {
            Self::SetGeneral(general) => general,
            Self::Replace(config) => &config.general,
            _ => return false,
        };
        general.webhooks.iter().any(|webhook| webhook.path.is_some())
    }
}

impl RealmConfig {
    /// Returns a copy with the webhooks' paths hidden, for readers who may not edit the configuration.
    #[must_use]
    pub fn without_webhook_paths(&self) -> Self {
        let mut redacted = self.clone();
        for webhook in &mut redacted.general.webhooks {
            (webhook.url, webhook.path) = (webhook.url.without_path(), None);
        }
        redacted
    }

    /// Replaces the placeholders in a change's webhook addresses with the stored paths. Returns a problem for each
    /// placeholder that has neither a stored path nor a sealed one beside it.
    pub fn restore_webhook_paths(
        &self,
        mut change: ConfigChange,
    ) -> Result<ConfigChange, Vec<ConfigProblem>> {
        let mut problems = Vec::new();
        for (index, webhook) in change.webhooks_mut().iter_mut().enumerate() {
            if webhook.path.is_some() || !webhook.url.is_redacted() {
                continue;
            }
            match Webhook::resolve_redacted_url(&self.general.webhooks, webhook.id, &webhook.url) {
                Some(url) => (webhook.url, webhook.path) = (url, webhook.stored_path(&self.general.webhooks)),
                None => problems.push(ConfigProblem {
                    field: format!("general.webhooks[{index}].url"),
                    message: Webhook::NO_STORED_URL_MESSAGE.to_owned(),
                }),
            }
        }
        if problems.is_empty() { Ok(change) } else { Err(problems) }
    }
}

impl ConfigValidator {
    fn check_webhook_access(&mut self, path: &str, webhook: &Webhook) {
        let is_syslog = webhook.url.is_syslog();
        let has_tokens = webhook.token_url.is_some();
        self.check_text(
            &format!("{path}.token_client"),
            &webhook.token_client,
            usize::from(has_tokens)..=255,
        );
        self.check_text(&format!("{path}.token_scope"), &webhook.token_scope, 0..=500);
        let has_client = !webhook.token_client.is_empty() || !webhook.token_scope.is_empty();
        for (is_wrong, field, error) in [
            (is_syslog && webhook.credential.is_some(), "credential", ValidationError::NotForSyslog),
            (!is_syslog && webhook.line_feed, "line_feed", ValidationError::OnlyForSyslog),
            (has_tokens && webhook.credential.is_none(), "credential", ValidationError::IncompleteClient),
            (has_client && !has_tokens, "token_url", ValidationError::IncompleteClient),
        ] {
            if is_wrong {
                self.add_error(format!("{path}.{field}"), error);
            }
        }
    }

    pub(super) fn check_webhooks(&mut self, path: &str, webhooks: &[Webhook]) {
        if webhooks.len() > Webhook::MAX_PER_REALM {
            self.add_error(
                path.to_owned(),
                ValidationError::OverLimit { max: Webhook::MAX_PER_REALM, unit: LimitUnit::Webhooks },
            );
        }
        let mut names = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, webhook) in webhooks.iter().enumerate() {
            let path = format!("{path}[{index}]");
            self.check_text(&format!("{path}.name"), &webhook.name, 1..=100);
            if !names.insert(webhook.name.to_lowercase()) {
                self.add_error(
                    format!("{path}.name"),
                    ValidationError::RepeatedName(ConfigObjectKind::Webhook),
                );
            }
            if !ids.insert(webhook.id) {
                self.add_error(format!("{path}.id"), ValidationError::RepeatedId(ConfigObjectKind::Webhook));
            }
            if webhook.events.is_empty() {
                self.add_error(format!("{path}.events"), ValidationError::NoEvent);
            }
            if webhook.format.is_native() && (webhook.url.is_syslog() || !webhook.details.is_empty()) {
                self.add_error(format!("{path}.format"), ValidationError::NativeFormat);
            }
            self.check_webhook_access(&path, webhook);
            let ca_pem = webhook.authorities.trim();
            if !ca_pem.is_empty() && !ca_pem.contains("-----BEGIN CERTIFICATE-----") {
                self.add_error(format!("{path}.authorities"), ValidationError::NotAnAuthority);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::config::{ConfigChange, RealmConfig};
    use crate::types::blob::Blob;
    use crate::types::ids::WebhookId;
    use crate::types::sealed::Sealed;
    use crate::webhook::{EventGroup, RecordFormat, Webhook};
    use uuid::Uuid;

    fn webhook(number: u128) -> Webhook {
        Webhook {
            id: WebhookId(Uuid::from_u128(number)),
            name: format!("SIEM {number}"),
            url: "https://siem.corp.example/in".parse().unwrap(),
            path: None,
            secret: Sealed(Blob::from(&b"sealed"[..])),
            events: [EventGroup::Everything].into(),
            authorities: String::new(),
            format: RecordFormat::Native,
            details: [].into(),
            credential: None,
            token_url: None,
            token_client: String::new(),
            token_scope: String::new(),
            line_feed: false,
        }
    }

    #[test]
    fn url_without_path_resolves_to_the_stored_url() {
        let with = |url: &str| Webhook { url: url.parse().unwrap(), ..webhook(1) };
        for (url, redacted) in [
            ("https://siem", "https://siem"),
            ("https://siem/", "https://siem/"),
            ("https://siem:8443/in/T0KEN?x=1", "https://siem:8443/(kept)"),
            ("https://siem?key=T0KEN", "https://siem/(kept)"),
            ("http://127.0.0.1:8088/T0KEN", "http://127.0.0.1:8088/(kept)"),
        ] {
            let mut config = RealmConfig::empty();
            config.general.webhooks = vec![with(url)];
            let hidden = config.without_webhook_paths();
            assert_eq!(hidden.general.webhooks[0].url.as_str(), redacted);
            for change in [
                ConfigChange::SetGeneral(hidden.general.clone()),
                ConfigChange::Replace(Box::new(hidden.clone())),
            ] {
                let next = config.with_change(config.restore_webhook_paths(change).unwrap()).unwrap();
                assert_eq!(next.general.webhooks, config.general.webhooks, "{url}");
            }
        }
        let stored = [with("https://siem/in?key=1")];
        let meant =
            |id, url: &str| Webhook::resolve_redacted_url(&stored, webhook(id).id, &url.parse().unwrap());
        assert_eq!(meant(1, "https://siem/other"), Some("https://siem/other".parse().unwrap()));
        for (id, url) in
            [(1, "https://siem:8443/(kept)"), (1, "https://other/(kept)"), (2, "https://siem/(kept)")]
        {
            assert_eq!(meant(id, url), None, "{url}");
            let mut general = RealmConfig::empty().general;
            general.webhooks = vec![Webhook { url: url.parse().unwrap(), ..webhook(id) }];
            let problems = RealmConfig::empty().restore_webhook_paths(ConfigChange::SetGeneral(general));
            assert_eq!(problems.unwrap_err()[0].field, "general.webhooks[0].url");
        }
    }

    fn fields(webhooks: Vec<Webhook>) -> Vec<String> {
        let mut config = RealmConfig::empty();
        config.general.webhooks = webhooks;
        config.problems().into_iter().map(|problem| problem.field).collect()
    }

    #[test]
    fn each_invalid_setting_is_reported_by_field() {
        assert_eq!(fields((0..8).map(webhook).collect()), Vec::<String>::new());
        assert_eq!(fields((0..9).map(webhook).collect()), ["general.webhooks"]);
        let wrong = Webhook {
            name: "siem 1".to_owned(),
            events: [].into(),
            authorities: "none".to_owned(),
            ..webhook(1)
        };
        let expected = ["name", "id", "events", "authorities"];
        let expected = expected.map(|field| format!("general.webhooks[1].{field}"));
        assert_eq!(fields(vec![webhook(1), wrong]), expected);
    }
}

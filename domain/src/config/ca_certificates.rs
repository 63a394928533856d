//! Checks the CAs that a change adds: they must be certificates that can verify servers, and
//! never a private key.
//!
//! This runs before a change is proposed and is no rule of the replicated state, so what a realm has stored already
//! keeps working.

use super::{ConfigChange, ConfigProblem, DirectoryEndpoint, DomainConnection, GeneralSettings, RealmConfig};
use crate::types::certificates::{contains_private_key, normalize_ca_pem};
use std::collections::BTreeSet;

/// Validation of the configuration refuses a text without this marker anyway.
const PEM_BEGIN: &str = "-----BEGIN CERTIFICATE-----";

impl RealmConfig {
    /// Converts the change's new lists of CAs to plain PEM. Also returns whether private keys were removed.
    ///
    /// # Errors
    /// One problem for each new list that has an incomplete certificate.
    pub fn normalize_change_cas(
        &self,
        mut change: ConfigChange,
    ) -> Result<(ConfigChange, bool), Vec<ConfigProblem>> {
        let fields = match &mut change {
            ConfigChange::PutConnection(connection) => {
                let index = self.connections.iter().position(|current| current.id == connection.id);
                connection_ca_field(index.unwrap_or(self.connections.len()), connection).into_iter().collect()
            }
            ConfigChange::SetGeneral(general) => general_ca_fields(general),
            ConfigChange::Replace(config) => config_ca_fields(config),
            _ => Vec::new(),
        };
        let had_key = self.normalize_ca_fields(fields)?;
        Ok((change, had_key))
    }

    /// Like [`Self::normalize_change_cas`], for a whole configuration that replaces this one.
    ///
    /// # Errors
    /// One problem for each new list that has an incomplete certificate.
    pub fn normalize_config_cas(&self, mut next: Self) -> Result<Self, Vec<ConfigProblem>> {
        self.normalize_ca_fields(config_ca_fields(&mut next))?;
        Ok(next)
    }

    fn normalize_ca_fields(&self, fields: CaFields<'_>) -> Result<bool, Vec<ConfigProblem>> {
        let mut current = self.clone();
        let stored: BTreeSet<&String> =
            config_ca_fields(&mut current).into_iter().map(|(_, text)| &*text).collect();
        let mut problems = Vec::new();
        let mut had_key = false;
        for (field, text) in fields {
            let has_key = contains_private_key(text);
            if text.trim().is_empty() || (stored.contains(text) && !has_key) {
                continue;
            }
            had_key |= has_key;
            match normalize_ca_pem(text) {
                Ok(pem) => *text = pem,
                Err(error) if text.contains(PEM_BEGIN) && !stored.contains(text) => {
                    problems.push(ConfigProblem { field, message: error.to_string() });
                }
                Err(_) => {}
            }
        }
        if problems.is_empty() { Ok(had_key) } else { Err(problems) }
    }

    /// Returns a copy without any private keys that were saved among the CAs.
    #[must_use]
    pub fn without_private_keys(&self) -> Self {
        let mut redacted = self.clone();
        for (_, text) in config_ca_fields(&mut redacted) {
            if contains_private_key(text)
                && let Ok(pem) = normalize_ca_pem(text)
            {
                *text = pem;
            }
        }
        redacted
    }
}

type CaFields<'a> = Vec<(String, &'a mut String)>;

fn config_ca_fields(config: &mut RealmConfig) -> CaFields<'_> {
    let connections = config.connections.iter_mut().enumerate();
    let connections = connections.filter_map(|(index, connection)| connection_ca_field(index, connection));
    connections.chain(general_ca_fields(&mut config.general)).collect()
}

fn connection_ca_field(index: usize, connection: &mut DomainConnection) -> Option<(String, &mut String)> {
    match &mut connection.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => {
            Some((format!("connections[{index}].authorities"), &mut ldaps.authorities))
        }
        DirectoryEndpoint::Embedded => None,
    }
}

fn general_ca_fields(general: &mut GeneralSettings) -> CaFields<'_> {
    let servers = general.email.iter_mut().flat_map(|email| &mut email.servers).enumerate();
    let servers = servers.map(|(index, server)| {
        (format!("general.mail.servers[{index}].authorities"), &mut server.authorities)
    });
    let webhooks = general.webhooks.iter_mut().enumerate();
    let webhooks = webhooks
        .map(|(index, webhook)| (format!("general.webhooks[{index}].authorities"), &mut webhook.authorities));
    let factors = &mut *general.factors;
    let providers = factors.providers.iter_mut().enumerate().map(|(index, provider)| {
        (format!("general.factors.providers[{index}].authorities"), &mut provider.authorities)
    });
    let issuers = factors.issuers.iter_mut().enumerate().map(|(index, issuer)| {
        (format!("general.factors.issuers[{index}].authorities"), &mut issuer.authorities)
    });
    let database = general.history.database.iter_mut();
    let database = database
        .map(|database| ("general.history.database.authorities".to_owned(), &mut database.authorities));
    let systems = general.passwords.connected_systems.iter_mut().enumerate().filter_map(|(index, system)| {
        Some((
            format!("general.passwords.connected_systems[{index}].target.scim.authorities"),
            &mut system.scim_mut()?.authorities,
        ))
    });
    servers.chain(webhooks).chain(providers).chain(issuers).chain(database).chain(systems).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::LdapsSettings;
    use crate::directory::DistinguishedName;
    use crate::types::blob::Blob;
    use crate::types::ids::ConnectionId;
    use crate::types::sealed::Sealed;
    use uuid::Uuid;

    /// A certificate made for this test. It grants no access.
    const WHOLE: &str = include_str!("ca_certificates/example.pem");
    const KEY: &str = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
    const CUT_OFF: &str = "-----BEGIN CERTIFICATE-----\nMII=\n-----END CERTIFICATE-----\n";

    fn connection(authorities: &str) -> DomainConnection {
        DomainConnection {
            id: ConnectionId(Uuid::from_u128(1)),
            alias: "CORP".to_owned(),
            endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
                servers: vec!["ldaps://dc1.example".to_owned()],
                base: DistinguishedName::parse("DC=example").unwrap(),
                authorities: authorities.to_owned(),
                bind_name: "svc".to_owned(),
                bind_password: Sealed(Blob::from(Vec::new())),
                push_sites: Vec::new(),
                kind: Default::default(),
                passwords_only: false,
                user_filter: None,
                disabled_filter: None,
                client_certificate: None,
                protected_groups: Vec::new(),
            }),
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        }
    }

    fn holding(authorities: &str) -> RealmConfig {
        RealmConfig { connections: vec![connection(authorities)], ..RealmConfig::empty() }
    }

    /// What is stored when an administrator saves the CAs `next` over `current`.
    fn saved(current: &str, next: &str) -> Result<String, Vec<ConfigProblem>> {
        let change = ConfigChange::PutConnection(Box::new(connection(next)));
        match holding(current).normalize_change_cas(change)? {
            (ConfigChange::PutConnection(mut connection), had_key) => {
                assert_eq!(had_key, contains_private_key(next));
                Ok(connection_ca_field(0, &mut connection).unwrap().1.clone())
            }
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn cas_are_saved_without_private_keys() {
        let joined = WHOLE.replace('\n', "");
        for next in [WHOLE, &joined, &format!("{KEY}{WHOLE}"), &format!("\u{feff}{WHOLE}")] {
            assert_eq!(saved("", next).unwrap(), WHOLE);
        }
        let with_key = format!("{KEY}{WHOLE}");
        assert_eq!(
            saved(&with_key, &with_key).unwrap(),
            WHOLE,
            "what was saved before goes with the next change"
        );
        assert_eq!(holding(&with_key).without_private_keys(), holding(WHOLE));
    }

    #[test]
    fn a_certificate_that_is_not_whole_is_refused_by_its_field_unless_it_was_there_before() {
        let problems = saved(WHOLE, CUT_OFF).unwrap_err();
        assert_eq!(problems[0].field, "connections[0].authorities");
        assert!(problems[0].message.contains("line 1"), "{problems:?}");
        assert_eq!(saved(CUT_OFF, CUT_OFF).unwrap(), CUT_OFF);
        let whole = ConfigChange::Replace(Box::new(holding(CUT_OFF)));
        assert!(holding(WHOLE).normalize_change_cas(whole.clone()).is_err());
        assert_eq!(holding(CUT_OFF).normalize_change_cas(whole.clone()), Ok((whole, false)));
    }
}

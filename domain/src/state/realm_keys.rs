//! The generations of the realm's data key: the one that seals, the next one, and older ones that still open
//! something. The keys themselves are only in the wraps ([`crate::state::instance::KeyWrap`]), each of which holds
//! all of these generations.
//!
//! A rotation has several steps, and any leader can continue it. First every node that holds keys gets the new key
//! and confirms it. Only then does the realm seal under it, so that every node can open what it receives. After
//! that, each value that is sealed under an older key is sealed again. Sealed values name their generation, so they
//! show what is left to do, and no other record of the progress exists.

use crate::config::{DirectoryEndpoint, HistoryDatabase, InvalidField, RealmConfig, ValidationError};
use crate::email::SmtpServer;
use crate::state::RealmState;
use crate::state::offline::OfflineKey;
use crate::types::ids::NodeId;
use crate::types::sealed::{KeyPurpose, Sealed};
use crate::types::time::{Span, Timestamp};
use crate::webhook::Webhook;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The generations of the data key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RealmKeys {
    /// New values are sealed under this one.
    pub sealing: u32,
    /// When `sealing` came into use.
    pub since: Timestamp,
    /// The next one, until every holder has it.
    pub next: Option<NextKey>,
    /// Earlier ones that are still in the wraps, oldest first.
    pub older: Vec<OlderKey>,
    /// Whether a node that held the newest key was removed, or the CA stolen, so that the key has to be replaced.
    pub due: bool,
}

/// A data key that is being distributed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextKey {
    pub generation: u32,
    /// When it was distributed.
    pub since: Timestamp,
    /// The nodes that have confirmed it.
    pub held_by: BTreeSet<NodeId>,
}

/// A data key that seals nothing new.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OlderKey {
    pub generation: u32,
    /// When the realm stopped sealing under it.
    pub until: Timestamp,
}

/// How many values of the state a generation seals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct KeyUseCounts {
    /// Values that are sealed again after a rotation.
    pub to_reseal: u64,
    /// Details of audit records, which cannot be resealed since the hash chain covers them, and what bulk tasks keep.
    pub audit: u64,
}

impl RealmKeys {
    /// How long the rotation waits for a holder that has not confirmed the next key. After that the holder is
    /// behind the log, and not ready to serve.
    pub const CONFIRM_TIMEOUT: Span = Span::minutes(2);
    /// A key stays at least this long after it sealed last, since sessions and requests under way may still need it.
    pub const MIN_RETENTION: Span = Span::hours(24);
    /// The maximum number of older keys. At this limit, rotation is refused until one is retired.
    pub const MAX_OLDER_KEYS: usize = 64;

    /// The keys of a new realm.
    #[must_use]
    pub fn new(generation: u32, at: Timestamp) -> Self {
        Self { sealing: generation, since: at, next: None, older: Vec::new(), due: false }
    }

    /// The newest generation in the wraps.
    #[must_use]
    pub fn newest(&self) -> u32 {
        self.next.as_ref().map_or(self.sealing, |next| next.generation)
    }

    /// Whether a generation is in the wraps.
    #[must_use]
    pub fn contains(&self, generation: u32) -> bool {
        generation == self.sealing
            || generation == self.newest()
            || self.older.iter().any(|older| older.generation == generation)
    }

    /// Whether there is room for a new key besides those that are kept.
    #[must_use]
    pub fn has_room(&self) -> bool {
        self.older.len() < Self::MAX_OLDER_KEYS
    }

    /// Whether the next key is to be used though not every holder has confirmed it.
    #[must_use]
    pub fn is_overdue(&self, at: Timestamp) -> bool {
        self.next.as_ref().is_some_and(|next| at >= next.since.plus(Self::CONFIRM_TIMEOUT))
    }
}

/// A sealed value of the state, and its binding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealedValue<'a> {
    pub purpose: KeyPurpose,
    pub context: Vec<u8>,
    pub sealed: &'a Sealed,
}

impl RealmState {
    /// Every sealed value that can be sealed again, except credentials and contacts: they are too many to take one by one. A value
    /// in several revisions of the configuration occurs several times.
    pub fn sealed_values(&self) -> impl Iterator<Item = SealedValue<'_>> {
        let ca_keys = self.realm.iter().flat_map(move |realm| {
            std::iter::once(&realm.authority_key).chain(self.other_ca_keys()).map(move |sealed| SealedValue {
                purpose: KeyPurpose::AuthorityKey,
                context: realm.id.0.as_bytes().to_vec(),
                sealed,
            })
        });
        let configs = self.config.iter().chain(self.revisions.values().map(|stored| &stored.config));
        let passwords = configs.flat_map(|config| &config.connections).filter_map(|connection| {
            let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { return None };
            Some(SealedValue {
                purpose: KeyPurpose::ServiceAccount,
                context: connection.id.0.as_bytes().to_vec(),
                sealed: &ldaps.bind_password,
            })
        });
        let origins = self.revisions.values().filter_map(|stored| stored.origin.as_ref()?.detail.as_ref());
        let notes = origins.map(|sealed| SealedValue {
            purpose: KeyPurpose::AuditDetail,
            context: Vec::new(),
            sealed,
        });
        let configs = self.config.iter().chain(self.revisions.values().map(|stored| &stored.config));
        let servers =
            configs.filter_map(|config| config.general.email.as_ref()).flat_map(|email| &email.servers);
        let accounts = servers.filter_map(|server| {
            let login = server.login.as_ref()?;
            let context = SmtpServer::context(&server.host, &login.user, login.oauth.as_ref());
            Some(SealedValue { purpose: KeyPurpose::MailAccount, context, sealed: &login.password })
        });
        let emails = self.outbox.values().filter_map(|email| {
            let context = email.id.0.as_bytes().to_vec();
            Some(SealedValue { purpose: KeyPurpose::Mail, context, sealed: email.content()? })
        });
        let configs = self.config.iter().chain(self.revisions.values().map(|stored| &stored.config));
        let webhooks = configs.flat_map(|config| &config.general.webhooks);
        let webhooks = webhooks.flat_map(Webhook::sealed_values);
        let webhooks = webhooks.map(|(_, context, sealed)| SealedValue {
            purpose: KeyPurpose::Webhook,
            context,
            sealed,
        });
        let configs = self.config.iter().chain(self.revisions.values().map(|stored| &stored.config));
        let services = configs.flat_map(|config| config.general.service_secrets()).map(|secret| {
            SealedValue { purpose: KeyPurpose::ServiceSecret, context: secret.context, sealed: secret.sealed }
        });
        let configs = self.config.iter().chain(self.revisions.values().map(|stored| &stored.config));
        let databases =
            configs.flat_map(|config| &config.general.history.database).map(|database| SealedValue {
                purpose: KeyPurpose::ServiceSecret,
                context: database.context(),
                sealed: &database.password,
            });
        let offline = self.offline().keys().iter().map(|key| SealedValue {
            purpose: KeyPurpose::OfflineKey,
            context: OfflineKey::context(key.public),
            sealed: &key.secret,
        });
        let others = passwords.chain(notes).chain(accounts).chain(emails).chain(webhooks).chain(services);
        ca_keys.chain(others).chain(databases).chain(offline)
    }

    /// What each generation seals.
    #[must_use]
    pub fn key_use_counts(&self) -> BTreeMap<u32, KeyUseCounts> {
        let mut uses: BTreeMap<u32, KeyUseCounts> = BTreeMap::new();
        let distinct: BTreeSet<&Sealed> = self.sealed_values().map(|value| value.sealed).collect();
        for generation in distinct.into_iter().filter_map(Sealed::generation) {
            uses.entry(generation).or_default().to_reseal += 1;
        }
        for (generation, credentials) in
            self.credentials_by_generation.iter().chain(&self.contact_index.generations)
        {
            uses.entry(*generation).or_default().to_reseal += credentials;
        }
        let details = self.audit.values().filter_map(|record| record.detail.as_ref());
        for generation in details.chain(self.sealed_in_bulk_tasks()).filter_map(Sealed::generation) {
            uses.entry(generation).or_default().audit += 1;
        }
        uses
    }

    /// The active nodes that hold the data key. A new key is wrapped for these.
    #[must_use]
    pub fn active_key_holders(&self) -> BTreeSet<NodeId> {
        let is_active = |id: &NodeId| self.instances.get(id).is_some_and(|instance| instance.is_active());
        self.wraps.keys().copied().filter(is_active).collect()
    }
}

/// The passwords of a configuration that no key of the realm opens.
pub(crate) fn lost_key_errors(keys: &RealmKeys, config: &RealmConfig) -> Vec<InvalidField> {
    let connections = config.connections.iter().enumerate();
    let lost = connections.filter(|(_, connection)| match &connection.endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => {
            ldaps.bind_password.generation().is_some_and(|generation| !keys.contains(generation))
        }
        DirectoryEndpoint::Embedded => false,
    });
    let connections = lost.map(|(index, _)| format!("connections[{index}].endpoint.bind_password"));
    let servers = config.general.email.iter().flat_map(|email| email.servers.iter().enumerate());
    let accounts = servers
        .filter(|(_, server)| {
            let generation = server.login.as_ref().and_then(|login| login.password.generation());
            generation.is_some_and(|generation| !keys.contains(generation))
        })
        .map(|(index, _)| format!("general.mail.servers[{index}].login.password"));
    let webhooks = config.general.webhooks.iter().enumerate();
    let secrets = webhooks
        .flat_map(|(index, webhook)| {
            webhook.sealed_values().map(move |(name, _, sealed)| (index, name, sealed))
        })
        .filter(|(_, _, sealed)| sealed.generation().is_some_and(|generation| !keys.contains(generation)))
        .map(|(index, name, _)| format!("general.webhooks[{index}].{name}"));
    let services = config.general.service_secrets();
    let services = services
        .filter(|secret| secret.sealed.generation().is_some_and(|generation| !keys.contains(generation)))
        .map(|secret| secret.field);
    let database = config.general.history.database.iter();
    let database = database
        .filter(|database| {
            database.password.generation().is_some_and(|generation| !keys.contains(generation))
        })
        .map(|_| HistoryDatabase::PASSWORD_FIELD.to_owned());
    let lost = connections.chain(accounts).chain(secrets).chain(services).chain(database);
    lost.map(|field| InvalidField { field, error: ValidationError::LostKey }).collect()
}

/// A configuration with one sealed value replaced; `None` if it does not have that value.
pub(crate) fn with_resealed(config: &RealmConfig, old: &Sealed, new: &Sealed) -> Option<Arc<RealmConfig>> {
    let has_old = |endpoint: &DirectoryEndpoint| match endpoint {
        DirectoryEndpoint::Ldaps(ldaps) => ldaps.bind_password == *old,
        DirectoryEndpoint::Embedded => false,
    };
    let mut next = config.clone();
    let mut found = config.connections.iter().any(|connection| has_old(&connection.endpoint));
    let servers = next.general.email.iter_mut().flat_map(|email| &mut email.servers);
    for login in servers.filter_map(|server| server.login.as_mut()) {
        if login.password == *old {
            login.password = new.clone();
            found = true;
        }
    }
    let webhooks = next.general.webhooks.iter_mut();
    let webhook_secrets = webhooks.flat_map(|webhook| {
        std::iter::once(&mut webhook.secret).chain(&mut webhook.credential).chain(&mut webhook.path)
    });
    for secret in webhook_secrets.filter(|secret| **secret == *old) {
        *secret = new.clone();
        found = true;
    }
    for secret in next.general.service_secrets_mut().filter(|secret| **secret == *old) {
        *secret = new.clone();
        found = true;
    }
    for database in next.general.history.database.iter_mut().filter(|database| database.password == *old) {
        database.password = new.clone();
        found = true;
    }
    if !found {
        return None;
    }
    for connection in &mut next.connections {
        if let DirectoryEndpoint::Ldaps(ldaps) = &mut connection.endpoint
            && ldaps.bind_password == *old
        {
            ldaps.bind_password = new.clone();
        }
    }
    Some(Arc::new(next))
}

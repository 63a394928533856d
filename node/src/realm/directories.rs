//! Connects to the directories of the realm's domain connections and to the mirror container, following the current
//! configuration.
//!
//! A connection stays open while its settings are unchanged. After a change it is opened again at the next call. The
//! vault decrypts the bind passwords, and only the LDAP library receives them.

use super::bind_pause::BindPauses;
use passquorum_ad_sync::demo::{DemoContainer, DemoDirectory};
use passquorum_ad_sync::ldaps::controllers::LdapsControllers;
use passquorum_ad_sync::markers::LdapsMarkers;
use passquorum_ad_sync::mirror::ContainerProvider;
use passquorum_ad_sync::selftest::TestedDomain;
use passquorum_ad_sync::{BindPassword, DnsResolver, ProfileAttributes, connection_points, container, ldaps};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{
    DirectoryEndpoint, DomainConnection, LdapsSettings, MirrorSettings, RealmConfig,
};
use passquorum_domain::directory::{ControllerAddress, DistinguishedName};
use passquorum_domain::ports::directory_probe::{DirectoryProbe, password_expiry_notice};
use passquorum_domain::ports::discovery::DiscoveredDomain;
use passquorum_domain::ports::{
    ConnectionPoints, Consensus, ContainerError, Directory, DirectoryError, DirectoryErrorKind,
    DirectoryProvider, PointsError, RetrySafety, SelfTestListener, SelfTestRequest, StorageContainer, Vault,
    VaultError,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::ids::{ConnectionId, RealmId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_rules::controller::published::breaches_container;
use secrecy::SecretString;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

pub struct RealmDirectories {
    pub(crate) pauses: BindPauses,
    pub(crate) consensus: Arc<dyn Consensus>,
    vault: Arc<dyn Vault>,
    demo_file: Option<PathBuf>,
    resolver: Arc<DnsResolver>,
    cache: Mutex<BTreeMap<ConnectionId, CachedDirectory>>,
    container: Mutex<Option<CachedContainer>>,
    /// By the DNS name of the domain.
    netbios_names: Mutex<BTreeMap<String, String>>,
    lacks_locks: Mutex<BTreeMap<ConnectionId, bool>>,
    controller_domains: Mutex<BTreeMap<ConnectionId, Arc<ControllerDomain>>>,
}

struct CachedDirectory {
    connection: DomainConnection,
    /// The present name of its search base.
    base: Option<DistinguishedName>,
    directory: Arc<dyn Directory>,
}

struct CachedContainer {
    connection: DomainConnection,
    mirror: MirrorSettings,
    container: Arc<dyn StorageContainer>,
    points: Option<Arc<dyn ConnectionPoints>>,
}

/// A domain whose controllers get the password rules.
pub struct ControllerDomain {
    cache_key: (DomainConnection, DistinguishedName),
    pub rules: Arc<dyn StorageContainer>,
    pub breaches: Arc<dyn StorageContainer>,
    pub controllers: LdapsControllers,
}

impl RealmDirectories {
    /// Opens nothing yet. `demo_file` is the file of the embedded directory, if this host has one.
    #[must_use]
    pub fn new(
        consensus: Arc<dyn Consensus>,
        vault: Arc<dyn Vault>,
        demo_file: Option<PathBuf>,
        resolver: DnsResolver,
    ) -> Self {
        let resolver = Arc::new(resolver);
        let (cache, container, controller_domains) = Default::default();
        let pauses = BindPauses::new(consensus.board());
        Self {
            pauses,
            consensus,
            vault,
            demo_file,
            resolver,
            cache,
            container,
            netbios_names: Mutex::default(),
            lacks_locks: Mutex::default(),
            controller_domains,
        }
    }

    fn connect(&self, connection: &DomainConnection) -> Result<Arc<dyn Directory>, DirectoryError> {
        match &connection.endpoint {
            DirectoryEndpoint::Ldaps(settings) => {
                let password = self.monitored_password(connection, settings)?;
                let resolver = Arc::clone(&self.resolver);
                let known = self.consensus.local_state().known_objects(connection.id);
                ldaps::open(
                    connection.id,
                    &LdapsSettings { base: known.present_name(&settings.base).clone(), ..settings.clone() },
                    resolver,
                    password,
                    ProfileAttributes::for_connection(connection),
                )
            }
            DirectoryEndpoint::Embedded => Ok(Arc::new(self.open_embedded(connection.id)?)),
        }
    }

    fn connect_container(
        &self,
        realm: RealmId,
        connection: &DomainConnection,
        mirror: &MirrorSettings,
    ) -> Result<Arc<dyn StorageContainer>, DirectoryError> {
        match &connection.endpoint {
            DirectoryEndpoint::Ldaps(settings) => {
                let password = self.monitored_password(connection, settings)?;
                let resolver = Arc::clone(&self.resolver);
                container::open(realm, connection.id, settings, resolver, password, &mirror.container)
            }
            DirectoryEndpoint::Embedded => {
                let directory = self.open_embedded(connection.id)?;
                Ok(Arc::new(DemoContainer::open(directory, realm, &mirror.container)))
            }
        }
    }

    /// The embedded directory is a file, in which no client looks for service connection points.
    fn connect_points(
        &self,
        realm: RealmId,
        connection: &DomainConnection,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        let DirectoryEndpoint::Ldaps(settings) = &connection.endpoint else { return Ok(None) };
        let password = self.monitored_password(connection, settings)?;
        connection_points::open(realm, connection.id, settings, Arc::clone(&self.resolver), password)
            .map(Some)
    }

    /// Opens the mirror container that the configuration in this state names, and passes it to the function, if there
    /// is one.
    fn with_mirror<T>(
        &self,
        state: &RealmState,
        select: impl FnOnce(&CachedContainer) -> T,
    ) -> Result<Option<T>, DirectoryError> {
        let (Some(realm), Some(config)) = (state.realm(), state.config()) else { return Ok(None) };
        let mut cache = self.container.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(mirror) = &config.general.mirror else {
            *cache = None;
            return Ok(None);
        };
        let connection = config.connection(mirror.connection);
        let connection = connection.ok_or_else(|| open_error(DirectoryErrorKind::NotFound))?;
        if let Some(cached) = cache.as_ref()
            && (&cached.connection, &cached.mirror) == (connection, mirror)
        {
            return Ok(Some(select(cached)));
        }
        let entry = CachedContainer {
            connection: connection.clone(),
            mirror: mirror.clone(),
            container: self.connect_container(realm.id, connection, mirror)?,
            points: self.connect_points(realm.id, connection)?,
        };
        Ok(Some(select(cache.insert(entry))))
    }

    /// Opens the containers and controllers of a domain, unless they are open with these settings.
    pub fn controller_domain(
        &self,
        realm: RealmId,
        config: &RealmConfig,
        id: ConnectionId,
        rules: &DistinguishedName,
    ) -> Result<Arc<ControllerDomain>, DirectoryError> {
        let not_found = || open_error(DirectoryErrorKind::NotFound);
        let connection = config.connection(id).ok_or_else(not_found)?;
        let DirectoryEndpoint::Ldaps(settings) = &connection.endpoint else { return Err(not_found()) };
        let cache_key = (connection.clone(), rules.clone());
        let mut cache = self.controller_domains.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cached) = cache.get(&id).filter(|cached| cached.cache_key == cache_key) {
            return Ok(Arc::clone(cached));
        }
        let password = self.monitored_password(connection, settings)?;
        let container =
            |dn| container::open(realm, id, settings, Arc::clone(&self.resolver), password.clone(), dn);
        let breaches =
            DistinguishedName::parse(&breaches_container(rules.as_str())).map_err(|_| not_found())?;
        let domain = Arc::new(ControllerDomain {
            cache_key,
            rules: container(rules)?,
            breaches: container(&breaches)?,
            controllers: LdapsControllers::open(id, settings, Arc::clone(&self.resolver), password.clone())?,
        });
        cache.insert(id, Arc::clone(&domain));
        Ok(domain)
    }

    pub fn close_controller_domain(&self, id: ConnectionId) {
        self.controller_domains.lock().unwrap_or_else(PoisonError::into_inner).remove(&id);
    }

    fn record_netbios_name(&self, connection: &DomainConnection, probe: &DirectoryProbe) {
        let entry = connection.dns_domain().zip(probe.netbios_name.clone());
        self.netbios_names.lock().unwrap_or_else(PoisonError::into_inner).extend(entry);
    }

    /// Probes a saved connection, and puts the dates that it learns on the board.
    pub(crate) async fn probe(&self, connection: &DomainConnection, with_lockout: bool) -> DirectoryProbe {
        let probe = match self.open(connection.id).await {
            Ok(directory) => directory.probe(with_lockout).await,
            Err(error) => DirectoryProbe::from_check(Err(error)),
        };
        self.record_netbios_name(connection, &probe);
        if let Some(window) = probe.lockout_window {
            self.pauses.set_lockout_window(connection.id, window);
        }
        if probe.works() && self.is_saved(connection) {
            self.lacks_locks
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .insert(connection.id, probe.lacks_locks);
            self.consensus
                .board()
                .set_expiries(&board_source(connection.id), probe.expiries(&connection.alias));
        }
        probe
    }

    pub(crate) fn saved_connection(&self, id: ConnectionId) -> Option<DomainConnection> {
        self.consensus.local_state().config()?.connection(id).cloned()
    }

    fn is_saved(&self, connection: &DomainConnection) -> bool {
        self.saved_connection(connection.id).as_ref() == Some(connection)
    }

    /// Settings that are only being tried neither start nor end a pause.
    fn monitored_password(
        &self,
        connection: &DomainConnection,
        settings: &LdapsSettings,
    ) -> Result<BindPassword, DirectoryError> {
        let mut password = BindPassword::from(self.bind_password(connection.id, settings)?);
        if self.is_saved(connection) {
            password.monitor = Some(Arc::new(self.pauses.of(connection)));
        }
        Ok(password)
    }

    /// Whether this node has yet to receive the key that seals the connection's password.
    pub(crate) fn lacks_key(&self, connection: &DomainConnection) -> bool {
        connection.ldaps().is_some_and(|ldaps| {
            let opened =
                self.vault.open(KeyPurpose::ServiceAccount, connection.id.0.as_bytes(), &ldaps.bind_password);
            matches!(opened, Err(VaultError::NoKey))
        })
    }

    fn bind_password(
        &self,
        id: ConnectionId,
        settings: &LdapsSettings,
    ) -> Result<SecretString, DirectoryError> {
        let context = id.0.as_bytes();
        let plaintext = self.vault.open(KeyPurpose::ServiceAccount, context, &settings.bind_password).map_err(
            |error| {
                tracing::error!(connection = %id, problem = %error, "cannot decrypt the service account's password");
                open_error(DirectoryErrorKind::PasswordSealed)
            },
        )?;
        let password =
            std::str::from_utf8(&plaintext).map_err(|_| open_error(DirectoryErrorKind::PasswordSealed))?;
        Ok(SecretString::from(password))
    }

    fn open_embedded(&self, id: ConnectionId) -> Result<DemoDirectory, DirectoryError> {
        let file = self.demo_file.as_ref().ok_or_else(|| {
            tracing::error!("the realm uses the embedded directory, but demo.directory is not set");
            open_error(DirectoryErrorKind::Unreachable)
        })?;
        Ok(DemoDirectory::open(file, id))
    }
}

/// The source of a connection's findings and dates on the board.
pub(crate) fn board_source(connection: ConnectionId) -> String {
    format!("directories/{connection}")
}

/// The directories of a DMZ node: there are none.
pub struct NoDirectories;

#[async_methods]
impl DirectoryProvider for NoDirectories {
    async fn open(&self, _: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        Err(open_error(DirectoryErrorKind::Unreachable))
    }

    async fn test_connection(&self, _: &DomainConnection) -> Result<(), DirectoryError> {
        Err(open_error(DirectoryErrorKind::Unreachable))
    }
}

fn open_error(reason: DirectoryErrorKind) -> DirectoryError {
    DirectoryError {
        dc: "the domain connection".to_owned(),
        operation: "open",
        reason,
        ad_code: None,
        retry: RetrySafety::Pointless,
    }
}

#[async_methods]
impl DirectoryProvider for RealmDirectories {
    async fn open(&self, id: ConnectionId) -> Result<Arc<dyn Directory>, DirectoryError> {
        let state = self.consensus.local_state();
        let configured = |id| state.config().and_then(|config| config.connection(id));
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        // An open directory keeps checking its domain controllers, so those no longer configured are closed.
        cache.retain(|id, _| configured(*id).is_some());
        let connection = configured(id).ok_or_else(|| open_error(DirectoryErrorKind::NotFound))?;
        let base = state.present_base(connection);
        if let Some(cached) =
            cache.get(&id).filter(|cached| cached.connection == *connection && cached.base == base)
        {
            return Ok(Arc::clone(&cached.directory));
        }
        let directory = self.connect(connection)?;
        cache.insert(
            id,
            CachedDirectory { connection: connection.clone(), base, directory: Arc::clone(&directory) },
        );
        Ok(directory)
    }

    async fn test_connection(&self, connection: &DomainConnection) -> Result<(), DirectoryError> {
        self.connect(connection)?.check_connection().await
    }

    async fn open_draft(&self, connection: &DomainConnection) -> Result<Arc<dyn Directory>, DirectoryError> {
        if self.pauses.of(connection).cause().is_some() {
            return Err(open_error(DirectoryErrorKind::BindRefused));
        }
        self.connect(connection)
    }

    fn lacks_locks(&self, connection: ConnectionId) -> bool {
        self.lacks_locks.lock().unwrap_or_else(PoisonError::into_inner).get(&connection) == Some(&true)
    }

    fn netbios_name(&self, connection: &DomainConnection) -> Option<String> {
        let domain = connection.dns_domain().filter(|_| connection.kind().is_windows_domain())?;
        self.netbios_names.lock().unwrap_or_else(PoisonError::into_inner).get(&domain).cloned()
    }

    async fn diagnose(&self, connection: &DomainConnection) -> Vec<Finding> {
        if let Some(refusal) = self.pauses.of(connection).cause() {
            return vec![refusal];
        }
        let probe = match self.connect(connection) {
            Ok(directory) => directory.probe(false).await,
            Err(error) => DirectoryProbe::from_check(Err(error)),
        };
        self.record_netbios_name(connection, &probe);
        let mut findings = probe.findings(&connection.alias);
        findings.extend(self.pauses.of(connection).skipped_refusals(&probe));
        if findings.is_empty() && !probe.works() {
            // A pause began during the probe.
            findings.extend(self.pauses.of(connection).last_refusal());
        }
        findings.extend(probe.password_expires.map(|at| password_expiry_notice(&connection.alias, at)));
        findings
    }

    async fn discover(&self, name: &ControllerAddress) -> Result<DiscoveredDomain, DirectoryError> {
        passquorum_ad_sync::discovery::discover(&self.resolver, name).await
    }

    async fn connection_points(
        &self,
        id: ConnectionId,
    ) -> Result<Option<Arc<dyn ConnectionPoints>>, DirectoryError> {
        let state = self.consensus.local_state();
        let (Some(realm), Some(config)) = (state.realm(), state.config()) else { return Ok(None) };
        let connection = config.connection(id).ok_or_else(|| open_error(DirectoryErrorKind::NotFound))?;
        if config.windows_domains().all(|domain| domain.id != id) {
            return Ok(None);
        }
        self.connect_points(realm.id, connection)
    }

    async fn publish_markers(
        &self,
        id: ConnectionId,
        markers: &[BTreeSet<u32>],
    ) -> Result<bool, DirectoryError> {
        let state = self.consensus.local_state();
        let connection =
            state.config().and_then(|config| config.windows_domains().find(|domain| domain.id == id));
        let (Some(realm), Some(connection)) = (state.realm(), connection) else { return Ok(true) };
        let Some(settings) = connection.ldaps() else { return Ok(true) };
        let password = self.monitored_password(connection, settings)?;
        LdapsMarkers::open(realm.id, id, settings, Arc::clone(&self.resolver), password)?
            .publish(markers)
            .await
    }

    async fn selftest(
        &self,
        id: ConnectionId,
        request: &SelfTestRequest<'_>,
        listener: &mut dyn SelfTestListener,
    ) -> Result<(), DirectoryError> {
        let state = self.consensus.local_state();
        let not_found = || open_error(DirectoryErrorKind::NotFound);
        let connection = state.config().and_then(|config| config.connection(id)).ok_or_else(not_found)?;
        let DirectoryEndpoint::Ldaps(settings) = &connection.endpoint else { return Err(not_found()) };
        let base = state.known_objects(id).present_name(&settings.base).clone();
        let settings = &LdapsSettings { base, ..settings.clone() };
        let domain = TestedDomain {
            connection: id,
            settings,
            resolver: Arc::clone(&self.resolver),
            bind_password: self.bind_password(id, settings)?,
            attributes: ProfileAttributes::for_connection(connection),
        };
        domain.run_selftest(request, listener).await
    }

    async fn mirror_container(&self) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        self.open_container(&self.consensus.local_state())
    }
}

impl ContainerProvider for RealmDirectories {
    fn open_container(
        &self,
        state: &RealmState,
    ) -> Result<Option<Arc<dyn StorageContainer>>, ContainerError> {
        Ok(self.with_mirror(state, |cached| Arc::clone(&cached.container))?)
    }

    fn open_points(&self, state: &RealmState) -> Result<Option<Arc<dyn ConnectionPoints>>, PointsError> {
        Ok(self.with_mirror(state, |open| open.points.clone())?.flatten())
    }
}

#[cfg(test)]
mod tests;

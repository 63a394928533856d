//! The history of a node that holds keys. The node fills its embedded store from the state, and the leader fills the
//! realm's database from its embedded store. Trouble with either is logged and shown by `history status`; it never
//! stops the node.

mod admin;
mod census;
pub mod fill;
mod maintenance;
mod pending;
mod scrub;

use crate::host::data_dir::DataDir;
use crate::http::client;
use fill::{FillProgress, HistoryFiller};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{HistoryDatabase, PersonalData};
use passquorum_domain::ports::history::{
    CensusUser, History, HistoryEntry, HistoryError, HistoryFilter, HistoryOffset,
};
use passquorum_domain::ports::{Clock, Consensus as _, Vault};
use passquorum_domain::state::audit::ChainHash;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_history::{
    EmbeddedStore, GapPolicy, HistoryExport, HistoryKeys, HistoryStore, PostgresConnector, PostgresStore,
    copy_entries, peer,
};
use passquorum_raft::{Cluster, HistorySource};
use passquorum_sites_engine::audit::siem;
pub(crate) use pending::PendingRecords;
use rustls::RootCertStore;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::{sleep, timeout};

type Result<T> = std::result::Result<T, HistoryError>;

/// How long a reader waits for a store to catch up.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(10);

pub(crate) struct NodeHistory {
    cluster: Arc<Cluster>,
    vault: Arc<dyn Vault>,
    clock: Arc<dyn Clock>,
    keys: HistoryKeys,
    embedded: Arc<EmbeddedStore>,
    filler: HistoryFiller,
    /// The realm's database, with the settings that it was opened for.
    database: Mutex<Option<(HistoryDatabase, PersonalData, Arc<PostgresStore>)>>,
    verify_lock: tokio::sync::Mutex<()>,
    /// The database of its configuration belongs to the true realm.
    is_test_copy: bool,
}

/// The embedded store, as peers read it.
struct PeerHistoryHandler(Arc<EmbeddedStore>);

#[async_methods]
impl HistorySource for PeerHistoryHandler {
    async fn handle(&self, request: &[u8]) -> Option<Vec<u8>> {
        peer::handle_request(&*self.0, request).await
    }
}

impl NodeHistory {
    /// Peers can copy the store from now on.
    pub(crate) fn new(
        cluster: Arc<Cluster>,
        vault: Arc<dyn Vault>,
        clock: Arc<dyn Clock>,
        data: &DataDir,
    ) -> Arc<Self> {
        let keys = HistoryKeys::new(Arc::clone(&vault));
        let embedded = Arc::new(EmbeddedStore::new(data.history_file(), keys.clone()));
        cluster.share_history(Arc::new(PeerHistoryHandler(Arc::clone(&embedded))));
        let disk = Some(data.path().to_owned());
        let filler =
            HistoryFiller::new(Arc::clone(&cluster), Arc::clone(&vault), Arc::clone(&embedded), disk);
        let (database, verify_lock) = Default::default();
        Arc::new(Self {
            cluster,
            vault,
            clock,
            keys,
            embedded,
            filler,
            database,
            verify_lock,
            is_test_copy: data.is_test_copy(),
        })
    }

    fn open_database(
        &self,
        database: &HistoryDatabase,
        personal_data: PersonalData,
    ) -> Result<PostgresStore> {
        if self.is_test_copy {
            return Err(HistoryError("this node is a test copy, which uses no database".to_owned()));
        }
        let roots = match database.authorities.trim() {
            _ if database.clear_text => Ok(RootCertStore::empty()),
            "" => client::system_roots(),
            ca_pem => client::parse_roots(ca_pem.as_bytes()),
        };
        let roots =
            roots.map_err(|error| HistoryError(format!("PostgreSQL at {}: {error}", database.label())))?;
        Ok(PostgresStore::new(
            PostgresConnector { database: database.clone(), roots, vault: Arc::clone(&self.vault) },
            personal_data,
        ))
    }

    /// The database that the configuration names.
    fn database(&self) -> Result<Option<Arc<PostgresStore>>> {
        let state = self.cluster.local_state();
        let general = state.config().filter(|_| !self.is_test_copy).map(|config| &config.general);
        let configured =
            general.and_then(|general| Some((general.history.database.as_ref()?, general.personal_data)));
        let mut cached = self.database.lock().unwrap_or_else(PoisonError::into_inner);
        if cached.as_ref().map(|(settings, personal_data, _)| (settings, *personal_data)) != configured {
            *cached = None;
            if let Some((settings, personal_data)) = configured {
                *cached = Some((
                    settings.clone(),
                    personal_data,
                    Arc::new(self.open_database(settings, personal_data)?),
                ));
            }
        }
        Ok(cached.as_ref().map(|(_, _, database)| Arc::clone(database)))
    }

    /// The store that reports come from.
    fn active_store(&self) -> Result<Arc<dyn HistoryStore>> {
        Ok(match self.database()? {
            Some(database) => database,
            None => Arc::<EmbeddedStore>::clone(&self.embedded),
        })
    }

    /// The history up to a record that this node has applied.
    pub(crate) async fn export(&self, last_hash: ChainHash) -> Result<HistoryExport> {
        self.catch_up().await?;
        let database = self.database()?.map(|database| database as Arc<dyn HistoryStore>);
        if let Some(database) = &database {
            database.head().await?;
        }
        Ok(HistoryExport::new(Arc::<EmbeddedStore>::clone(&self.embedded), database, last_hash))
    }

    /// Waits while a new node copies the history from the voters, however long that takes.
    pub(crate) async fn wait_until_copied(&self) {
        loop {
            match self.fill_batch().await {
                Ok(FillProgress::More) => {}
                Ok(FillProgress::Waiting) => sleep(maintenance::POLL_INTERVAL).await,
                Ok(FillProgress::Done) | Err(_) => return,
            }
        }
    }

    async fn fill_batch(&self) -> Result<FillProgress> {
        let progress = self.filler.fill_batch().await?;
        self.embedded.keep_pending(self.cluster.local_state(), siem::related_node).await?;
        Ok(progress)
    }

    fn shows_names(&self) -> bool {
        self.cluster
            .local_state()
            .config()
            .is_some_and(|config| config.general.personal_data == PersonalData::Shown)
    }

    fn is_leader(&self) -> bool {
        self.cluster.leadership().borrow().leader == Some(self.cluster.node_id())
    }

    /// Stores what this node has applied in its embedded store.
    async fn catch_up(&self) -> Result<()> {
        let filled = async {
            loop {
                match self.fill_batch().await? {
                    FillProgress::More => {}
                    FillProgress::Done => return Ok(true),
                    FillProgress::Waiting => return Ok(false),
                }
            }
        };
        let is_filled: Result<bool> = timeout(CATCH_UP_TIMEOUT, filled).await.unwrap_or(Ok(false));
        let copying_error =
            || HistoryError("this node is still copying the history from the voters".to_owned());
        is_filled?.ok_or_else(copying_error)
    }

    /// Copies the embedded store's new entries to the database. Only the leader crosses a gap: another node may lack
    /// what the leader has.
    async fn copy_to_database(&self, database: &PostgresStore) -> Result<()> {
        let gaps = || if self.is_leader() { GapPolicy::Skip } else { GapPolicy::Stop };
        while copy_entries(&*self.embedded, database, gaps()).await?.is_some() {}
        Ok(())
    }

    /// Does the same for a reader, who does not wait long.
    async fn catch_up_database(&self, database: &PostgresStore) -> Result<()> {
        let timeout_error = |_| {
            Err(HistoryError(format!(
                "PostgreSQL at {} is slow, or is still being filled",
                database.location()
            )))
        };
        timeout(CATCH_UP_TIMEOUT, self.copy_to_database(database)).await.unwrap_or_else(timeout_error)
    }
}

#[async_methods]
impl History for NodeHistory {
    async fn read_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        if before.is_none() {
            match (self.catch_up().await, self.database()?) {
                (filled, None) => filled?,
                (Ok(()), Some(database)) => self.catch_up_database(&database).await?,
                // The leader fills the database, whatever is wrong with another node's own store.
                (Err(_), Some(_)) if !self.is_leader() => {}
                (Err(error), Some(_)) => return Err(error),
            }
        }
        self.active_store()?.read(filter, before, limit).await
    }

    async fn store_users(&self, users: Vec<CensusUser>) -> Result<()> {
        self.filler.check_disk_space()?;
        let Some(database) = self.database()? else { return self.embedded.upsert_users(users).await };
        let embedded_result = self.embedded.upsert_users(users.clone()).await;
        database.upsert_users(users).await.and(embedded_result)
    }

    async fn users(&self) -> Result<Vec<CensusUser>> {
        self.active_store()?.users_after(None, usize::MAX).await
    }

    async fn unmasked_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>> {
        if self.shows_names() {
            return self.read_entries(filter, before, limit).await;
        }
        if before.is_none() {
            self.catch_up().await?;
        }
        self.embedded.read(filter, before, limit).await
    }

    async fn unmasked_users(&self) -> Result<Vec<CensusUser>> {
        if self.shows_names() {
            self.users().await
        } else {
            self.embedded.users_after(None, usize::MAX).await
        }
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        self.active_store()?.find_user(subject).await
    }

    async fn unmasked_user(&self, subject: KeyedHash) -> Result<Option<CensusUser>> {
        if self.shows_names() { self.user(subject).await } else { self.embedded.find_user(subject).await }
    }

    async fn first_record_at(&self) -> Result<Option<Timestamp>> {
        Ok(self.active_store()?.rows_after(0, 1).await?.first().map(|row| row.mark().at))
    }

    async fn count_before(&self, until: Timestamp) -> Result<u64> {
        self.active_store()?.count_before(until).await
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>> {
        self.active_store()?.last_census_at().await
    }
}

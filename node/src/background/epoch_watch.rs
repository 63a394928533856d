//! Reads the epoch marks in each directory, and stops this node if its realm was replaced. The first node of an epoch also
//! writes its own mark whenever that is missing.

use crate::realm::directories::RealmDirectories;
use crate::realm::epoch_mark::EpochMark;
use futures::future::join_all;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::{Consensus as _, Consistency, DirectoryError, DirectoryProvider as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Span;
use passquorum_raft::Cluster;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use uuid::Uuid;

const TICK: Duration = Duration::from_millis(500);
const READ_INTERVAL: Duration = Duration::from_secs(10);
const RIGHTS_INTERVAL: Duration = Duration::from_secs(300);
/// Several rounds of the two realms' reads.
const RETURNED_MARK_LIFE: Span = Span::minutes(1);

pub(crate) struct EpochWatcher {
    pub(crate) cluster: Arc<Cluster>,
    pub(crate) directories: Arc<RealmDirectories>,
    pub(crate) own_mark: Option<EpochMark>,
}

#[derive(Default)]
struct WatchedStore {
    read_at: Option<Instant>,
    rights_checked_at: Option<Instant>,
    lacks_right: bool,
    removed_marks: BTreeSet<Uuid>,
}

impl EpochWatcher {
    pub(crate) async fn run(self) {
        let mut stores: BTreeMap<ConnectionId, WatchedStore> = BTreeMap::new();
        loop {
            sleep(TICK).await;
            let state = self.cluster.local_state();
            let Some(config) = state.config() else { continue };
            stores.retain(|id, _| config.connection(*id).is_some());
            for connection in &config.connections {
                stores.entry(connection.id).or_default();
            }
            let mut checks = Vec::new();
            for (id, watched) in &mut stores {
                checks
                    .extend(config.connection(*id).map(|connection| self.check_if_due(connection, watched)));
            }
            join_all(checks).await;
            let has_no_place = !stores.is_empty() && stores.values().all(|store| store.lacks_right);
            self.cluster.board().set("epoch_watch", Vec::from_iter(has_no_place.then(no_place_notice)));
        }
    }

    async fn check_if_due(&self, connection: &DomainConnection, watched: &mut WatchedStore) {
        if is_due(watched.read_at, READ_INTERVAL)
            && self.may_ask(connection.id)
            && !self.directories.lacks_key(connection)
        {
            watched.read_at = Some(Instant::now());
            if let Err(error) = self.check(connection.id, watched).await {
                tracing::warn!(%error, directory = %connection.alias, "cannot check the epoch marks");
            }
        }
    }

    /// Only the leader, without which no account changes, asks before its probe has passed. If all nodes bound at once with
    /// an outdated password, they would lock the service account.
    fn may_ask(&self, connection: ConnectionId) -> bool {
        self.cluster.board().own().reach.get(&connection).copied().unwrap_or_else(|| is_leader(&self.cluster))
    }

    async fn check(
        &self,
        connection: ConnectionId,
        watched: &mut WatchedStore,
    ) -> Result<(), DirectoryError> {
        let directory = self.directories.open(connection).await?;
        let Some(store) = directory.epoch_marks() else { return Ok(()) };
        let (own, removed) = (self.own_mark.as_ref(), &mut watched.removed_marks);
        let compared = compare_marks(&self.cluster, store, own, removed, EpochMark::is_authentic).await;
        if is_due(watched.rights_checked_at, RIGHTS_INTERVAL) {
            watched.lacks_right = !store.may_write_marks().await?;
            watched.rights_checked_at = Some(Instant::now());
        }
        if watched.lacks_right { Ok(()) } else { compared }
    }
}

/// Stops the member if the store has a newer mark. Otherwise adds the node's own mark, if that is missing. `removed` has the
/// marks that this node has taken out of the store.
///
/// # Errors
/// The store fails, which stops nothing.
pub async fn compare_marks(
    cluster: &Cluster,
    store: &dyn EpochMarkStore,
    own: Option<&EpochMark>,
    removed: &mut BTreeSet<Uuid>,
    is_authentic: fn(&EpochMark, &RealmState) -> bool,
) -> Result<(), DirectoryError> {
    let texts = store.read_marks().await?;
    let state = cluster.local_state();
    let mut newer: Vec<EpochMark> = texts.iter().filter_map(|text| EpochMark::parse(text)).collect();
    newer.retain(|mark| mark.replaces(&state, own) && is_authentic(mark, &state));
    // A node that is still catching up may not know yet that the signer was stolen.
    if !newer.is_empty()
        && let Ok(current) = cluster.read(Consistency::Linearizable).await
    {
        newer.retain(|mark| is_authentic(mark, &current));
    }
    for mark in &newer {
        let successor = mark.find_label(&texts).map(|(_, node)| node.to_owned());
        if cluster.supersede(mark.epoch, successor).await {
            tracing::error!(code = %ErrorCode::Superseded, epoch = mark.epoch, "the directory has the mark of a newer epoch");
            return Ok(());
        }
    }
    // The operator has overridden these marks, and they would stop each node that joins.
    if is_leader(cluster) {
        for mark in &newer {
            let label = mark.find_label(&texts);
            if removed.contains(&mark.id) {
                let finding = returned_mark_finding(mark, label.map_or("a node", |(_, node)| node));
                cluster.board().raise_for(finding.on(cluster.node_id()), RETURNED_MARK_LIFE);
            }
            store.remove_mark(&mark.to_string()).await?;
            removed.insert(mark.id);
            if let Some((text, _)) = label {
                store.remove_mark(text).await?;
            }
            tracing::warn!(
                epoch = mark.epoch,
                "removed the mark of an overridden epoch; make sure that its nodes have stopped"
            );
        }
    }
    if let Some(own) = own.filter(|own| !texts.contains(&own.to_string())) {
        // The label comes first, since old nodes stop as soon as they read the mark.
        if let Some(node) = state.instance(cluster.node_id()).filter(|_| own.find_label(&texts).is_none())
            && let Err(error) = store.add_mark(&own.label(node)).await
        {
            tracing::warn!(%error, "cannot write the label of the epoch mark");
        }
        store.add_mark(&own.to_string()).await?;
        tracing::info!("wrote the mark of this epoch to the directory");
    }
    Ok(())
}

fn is_due(last: Option<Instant>, interval: Duration) -> bool {
    last.is_none_or(|at| at.elapsed() >= interval)
}

fn is_leader(cluster: &Cluster) -> bool {
    let status = cluster.status();
    status.leader == Some(status.node) && status.quorum
}

fn returned_mark_finding(mark: &EpochMark, writer: &str) -> Finding {
    Finding::new(
        FindingCode::NewerEpochSeen,
        format!("The mark of the newer epoch {} keeps returning to the directory: {writer} of that epoch still runs.", mark.epoch),
        "Decide which of the two clusters to keep, and stop the other.",
    )
    .about("epoch mark")
}

fn no_place_notice() -> Finding {
    Finding::new(
        FindingCode::NoEpochMark,
        "No directory lets passquorum write its epoch mark, which stops the old nodes after a recovery or restore, or \
         the position of its log, which shows a rollback of the voters.",
        "Let the service account read and write one attribute of its own entry: `url` in Active Directory and AD LDS, \
         `description` in other directories.",
    )
}

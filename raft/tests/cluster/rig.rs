//! Runs several members in one process, with real TLS over loopback sockets or [wires](crate::wires). Also provides a
//! temporary CA, and waits for conditions with a deadline.

use crate::wires::Wires;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{Clock, Consensus, ProposeError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::{Action, AdmitNode, Command, CreateRealm, NewNode};
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::state::outcome::{CommandEffect, CommandOutcome};
use passquorum_domain::state::token::JoinToken;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{JoinTokenId, KeyedHash, NodeId, RealmId, RequestId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::net::{BoxStream, Net, NetListener, TcpNet};
use passquorum_raft::{
    Cluster, ClusterSettings, ClusterStartError, MemberStore, PeerIdentity, PeerTls, RaftTuning,
};
use passquorum_storage::MemoryDisk;
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    PKCS_ED25519, SanType,
};
use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::net::TcpListener;
use uuid::Uuid;

/// The deadline of every wait in these tests, long enough for a slow machine.
pub(crate) const LIMIT: Duration = Duration::from_secs(60);

pub(crate) const EPOCH: u32 = 1;

pub(crate) fn realm() -> RealmId {
    RealmId(Uuid::from_u128(0x7ea1))
}

/// A CA for the members.
pub(crate) struct TestCa {
    issuer: Issuer<'static, KeyPair>,
    pub(crate) pem: String,
}

impl TestCa {
    pub(crate) fn new() -> Self {
        let key = KeyPair::generate_for(&PKCS_ED25519).unwrap();
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.distinguished_name.push(DnType::CommonName, "passquorum test realm");
        let pem = params.self_signed(&key).unwrap().pem();
        Self { issuer: Issuer::new(params, key), pem }
    }

    /// Returns a certificate and its key in PEM.
    pub(crate) fn issue(&self, identity: &PeerIdentity) -> (String, String) {
        let key = KeyPair::generate_for(&PKCS_ED25519).unwrap();
        let mut params = CertificateParams::new(vec![identity.dns_name()]).unwrap();
        params.subject_alt_names.push(SanType::URI(identity.uri().try_into().unwrap()));
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let certificate = params.signed_by(&key, &self.issuer).unwrap();
        (certificate.pem(), key.serialize_pem())
    }

    pub(crate) fn tls(&self, node: NodeId, role: NodeRole) -> Arc<PeerTls> {
        let (chain, key) = self.issue(&identity(node, role));
        Arc::new(PeerTls::new(&chain, &key, &self.pem, realm(), EPOCH).unwrap())
    }
}

pub(crate) fn identity(node: NodeId, role: NodeRole) -> PeerIdentity {
    PeerIdentity { realm: realm(), epoch: EPOCH, node, role }
}

/// Provides a socket that is already bound, so that its port is known and reserved. A DMZ node cannot dial.
struct Bound {
    socket: Mutex<Option<TcpListener>>,
    node: NodeId,
    role: NodeRole,
    wires: Option<Wires>,
}

#[async_methods]
impl Net for Bound {
    async fn dial(&self, address: &str) -> io::Result<BoxStream> {
        if self.role == NodeRole::DmzLearner {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        match &self.wires {
            Some(wires) => wires.dial(self.node, address),
            None => TcpNet.dial(address).await,
        }
    }

    async fn listen(&self, _address: &str) -> io::Result<Box<dyn NetListener>> {
        let bound = self.socket.lock().unwrap().take().ok_or(io::ErrorKind::AddrInUse)?;
        match &self.wires {
            Some(wires) => wires.listen(bound),
            None => Ok(Box::new(bound)),
        }
    }
}

pub(crate) struct HostClock;

impl Clock for HostClock {
    fn now(&self) -> Timestamp {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
        Timestamp(u64::try_from(since.as_millis()).unwrap())
    }
}

/// The host's clock plus an offset. Members of one rig may share one.
#[derive(Default)]
pub(crate) struct ShiftedClock(AtomicI64);

impl ShiftedClock {
    pub(crate) fn shift(&self, milliseconds: i64) {
        self.0.store(milliseconds, Ordering::SeqCst);
    }
}

impl Clock for ShiftedClock {
    fn now(&self) -> Timestamp {
        Timestamp(HostClock.now().0.saturating_add_signed(self.0.load(Ordering::SeqCst)))
    }
}

/// Where a member keeps its data.
#[derive(Clone)]
pub(crate) enum Disk {
    Memory(MemoryDisk),
    Directory(PathBuf),
}

impl Disk {
    pub(crate) fn memory() -> Self {
        Self::Memory(MemoryDisk::default())
    }

    async fn open(&self) -> MemberStore {
        match self {
            Self::Memory(disk) => MemberStore::open_in_memory(disk).unwrap(),
            // The previous member may still hold the directory's lock.
            Self::Directory(path) => {
                eventually("the directory is free", || {
                    MemberStore::open(path, passquorum_storage::EngineKind::Journal).ok()
                })
                .await
            }
        }
    }
}

pub(crate) struct Node {
    pub(crate) id: NodeId,
    pub(crate) role: NodeRole,
    pub(crate) address: String,
    pub(crate) disk: Disk,
    pub(crate) cluster: Arc<Cluster>,
    pub(crate) tls: Arc<PeerTls>,
    pub(crate) clock: Arc<ShiftedClock>,
}

/// A realm's members.
pub(crate) struct Rig {
    pub(crate) ca: TestCa,
    pub(crate) tuning: RaftTuning,
    pub(crate) nodes: BTreeMap<NodeId, Node>,
    /// If set, the members dial over this network instead of loopback.
    pub(crate) wires: Option<Wires>,
}

pub(crate) fn tuning() -> RaftTuning {
    RaftTuning {
        heartbeat: Duration::from_millis(60),
        election_min: Duration::from_millis(300),
        election_max: Duration::from_millis(600),
        ..RaftTuning::default()
    }
}

impl Rig {
    /// Starts one member, which creates the realm. The network is in memory, for a test on the paused clock (`start_paused`).
    pub(crate) async fn first(tuning: RaftTuning, disk: Disk) -> Self {
        Self::found(tuning, disk, Some(Wires::default())).await
    }

    /// The same for a test that needs real sockets or files, and so the real clock.
    pub(crate) async fn on_loopback(tuning: RaftTuning, disk: Disk) -> Self {
        Self::found(tuning, disk, None).await
    }

    pub(crate) async fn found(tuning: RaftTuning, disk: Disk, wires: Option<Wires>) -> Self {
        let mut rig = Self { ca: TestCa::new(), tuning, nodes: BTreeMap::new(), wires };
        let id = NodeId(1);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        rig.start(id, NodeRole::Voter, listener, disk).await;
        let cluster = rig.node(1);
        cluster.initialize(&address).await.unwrap();
        let create = Action::CreateRealm(Box::new(CreateRealm {
            realm: realm(),
            authority: rig.ca.pem.clone(),
            authority_key: Sealed(Blob::from(&b"sealed"[..])),
            first: new_node(id, &address),
            wrap: wrap(),
            config: RealmConfig::empty(),
        }));
        assert_eq!(commit(&cluster, command(create)).await, Ok(CommandEffect::Admitted(id)));
        cluster.raise_to_floor().await.unwrap();
        rig
    }

    /// Three voters with disks in memory.
    pub(crate) async fn three() -> Self {
        Self::voters(tuning()).await
    }

    /// Three voters with disks in memory and this tuning.
    pub(crate) async fn voters(tuning: RaftTuning) -> Self {
        Self::first(tuning, Disk::memory()).await.with_two_more().await
    }

    pub(crate) async fn three_on_loopback() -> Self {
        Self::on_loopback(tuning(), Disk::memory()).await.with_two_more().await
    }

    pub(crate) async fn with_two_more(mut self) -> Self {
        for _ in 0..2 {
            let id = self.join(NodeRole::Voter, Disk::memory()).await;
            self.wait_for_voter(id).await;
        }
        self
    }

    /// Admits a node, starts it and has the leader add it as a learner.
    pub(crate) async fn join(&mut self, role: NodeRole, disk: Disk) -> NodeId {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let id = self.admit(role, &address).await;
        self.start(id, role, listener, disk).await;
        self.any().add_learner(id, &address).await.unwrap();
        id
    }

    /// Admits and starts a voter that replaces another one.
    pub(crate) async fn join_replacing(&mut self, replaces: NodeId) -> NodeId {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let token = token(NodeRole::Voter);
        let id =
            self.admit_with(&address, &token, Action::CreateReplacement { token: token.clone(), replaces });
        let id = id.await;
        self.start(id, NodeRole::Voter, listener, Disk::memory()).await;
        id
    }

    pub(crate) async fn admit(&self, role: NodeRole, address: &str) -> NodeId {
        let token = token(role);
        self.admit_with(address, &token, Action::CreateJoinToken(token.clone())).await
    }

    async fn admit_with(&self, address: &str, token: &JoinToken, create: Action) -> NodeId {
        let cluster = self.any();
        assert_eq!(commit(&cluster, command(create)).await, Ok(CommandEffect::Done));
        let admit = AdmitNode {
            token: token.id,
            secret: token.secret,
            node: new_node(NodeId(0), address),
            wrap: token.role.holds_keys().then(wrap),
        };
        match commit(&cluster, command(Action::AdmitNode(Box::new(admit)))).await {
            Ok(CommandEffect::Admitted(id)) => id,
            other => panic!("not admitted: {other:?}"),
        }
    }

    pub(crate) async fn start(&mut self, id: NodeId, role: NodeRole, listener: TcpListener, disk: Disk) {
        self.try_start(id, role, listener, disk).await.unwrap();
    }

    async fn try_start(
        &mut self,
        id: NodeId,
        role: NodeRole,
        listener: TcpListener,
        disk: Disk,
    ) -> Result<(), ClusterStartError> {
        let address = listener.local_addr().unwrap().to_string();
        let settings = ClusterSettings {
            node: id,
            listen: address.clone(),
            address: address.parse().unwrap(),
            tuning: self.tuning.clone(),
        };
        let socket = Mutex::new(Some(listener));
        let net = Arc::new(Bound { socket, node: id, role, wires: self.wires.clone() });
        let tls = self.ca.tls(id, role);
        let store = disk.open().await;
        let clock = Arc::new(ShiftedClock::default());
        let cluster = Cluster::start(settings, store, net, Arc::clone(&tls), Arc::clone(&clock) as _).await?;
        self.nodes.insert(id, Node { id, role, address, disk, cluster, tls, clock });
        Ok(())
    }

    /// Stops a member at once, as a crash would. Work in progress, such as a snapshot, no longer reaches its disk.
    pub(crate) async fn crash(&mut self, id: NodeId) -> Node {
        let mut node = self.nodes.remove(&id).unwrap();
        node.cluster.halt().await;
        if let Disk::Memory(disk) = &mut node.disk {
            *disk = disk.deep_clone();
        }
        node
    }

    /// Starts a member again on its disk and its address.
    pub(crate) async fn restart(&mut self, node: Node) {
        self.try_restart(node).await.unwrap();
    }

    /// As [`Self::restart`], for a member that may be refused.
    pub(crate) async fn try_restart(&mut self, node: Node) -> Result<(), ClusterStartError> {
        let Node { id, role, address, disk, cluster, .. } = node;
        drop(cluster);
        let listener = loop {
            match TcpListener::bind(&address).await {
                Ok(listener) => break listener,
                Err(_) => tokio::task::yield_now().await,
            }
        };
        self.try_start(id, role, listener, disk).await
    }

    /// Starts a member again on its disk, at another address.
    pub(crate) async fn restart_elsewhere(&mut self, node: Node) -> String {
        let Node { id, role, disk, cluster, .. } = node;
        drop(cluster);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        self.start(id, role, listener, disk).await;
        self.nodes[&id].address.clone()
    }

    pub(crate) fn node(&self, id: u64) -> Arc<Cluster> {
        Arc::clone(&self.nodes[&NodeId(id)].cluster)
    }

    pub(crate) fn any(&self) -> Arc<Cluster> {
        Arc::clone(&self.nodes.values().next().unwrap().cluster)
    }

    /// Waits until a running member reports that it leads and has a quorum. Returns its id.
    pub(crate) async fn leader(&self) -> NodeId {
        eventually("there is a leader", || {
            self.nodes.values().find_map(|node| {
                let status = node.cluster.status();
                (status.leader == Some(node.id) && status.quorum).then_some(node.id)
            })
        })
        .await
    }

    pub(crate) async fn follower(&self) -> NodeId {
        let leader = self.leader().await;
        *self.nodes.keys().find(|id| **id != leader).unwrap()
    }

    pub(crate) async fn wait_for_voter(&self, id: NodeId) {
        eventually("the node votes", || {
            let all = self.nodes.values().all(|node| {
                let status = node.cluster.status();
                let votes = status.members.iter().any(|member| {
                    member.id == id && member.role == passquorum_domain::ports::MemberRole::Voter
                });
                let promoted = AuditEvent::NodeRoleChanged(id, NodeRole::Voter);
                votes && node.cluster.local_state().audit().any(|record| record.event == promoted)
            });
            all.then_some(())
        })
        .await;
    }

    pub(crate) async fn stop(self) {
        for node in self.nodes.values() {
            node.cluster.halt().await;
        }
    }
}

pub(crate) fn token(role: NodeRole) -> JoinToken {
    JoinToken {
        id: JoinTokenId(Uuid::new_v4()),
        secret: KeyedHash([7; 32]),
        role,
        expires_at: Timestamp(u64::MAX),
        used_by: None,
    }
}

pub(crate) fn new_node(id: NodeId, address: &str) -> NewNode {
    NewNode {
        name: format!("node {id}"),
        cluster_address: address.to_owned(),
        site_url: "https://localhost".into(),
        wrap_key: [0; 32],
    }
}

pub(crate) fn wrap() -> KeyWrap {
    KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) }
}

pub(crate) fn command(action: Action) -> Command {
    Command {
        request: RequestId::Internal(Uuid::new_v4()),
        at: HostClock.now(),
        actor: Actor::Realm,
        detail: None,
        action,
    }
}

pub(crate) fn key(name: &str) -> LabelKey {
    LabelKey::parse(name).unwrap()
}

pub(crate) fn put(name: &str, value: &str) -> Command {
    command(Action::PutLabel {
        key: key(name),
        value: Blob::from(value.as_bytes()),
        condition: LabelCondition::Always,
    })
}

pub(crate) fn record() -> Command {
    command(Action::Record { event: AuditEvent::NotServed(Site::SelfService), subject: None })
}

pub(crate) fn label(state: &RealmState, name: &str) -> Option<String> {
    state.label(&key(name)).map(|label| String::from_utf8(label.value.as_bytes().to_vec()).unwrap())
}

/// Repeats a proposal under the same request id until it is committed, even across elections.
pub(crate) async fn commit(cluster: &Cluster, command: Command) -> CommandOutcome {
    let deadline = tokio::time::Instant::now() + LIMIT;
    loop {
        match cluster.propose(command.clone()).await {
            Ok(outcome) => return outcome,
            Err(ProposeError::NoQuorum | ProposeError::Unknown) => {}
            Err(error) => panic!("{error}"),
        }
        assert!(tokio::time::Instant::now() < deadline, "not committed in time");
    }
}

/// Polls until a condition holds or the limit has passed. Other tasks run in between.
pub(crate) async fn eventually<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let mut turns = tokio::time::interval(Duration::from_millis(10));
    let waiting = async {
        loop {
            if let Some(found) = look() {
                return found;
            }
            turns.tick().await;
        }
    };
    match tokio::time::timeout(LIMIT, waiting).await {
        Ok(found) => found,
        Err(_) => panic!("not in time: {what}"),
    }
}

//! Makes backups of this node's realm while the node keeps serving. The state is copied at one log index, which costs
//! nothing, and sealed piece by piece. A slow reader occupies one thread and a few pieces.

use super::portable;
use crate::background::history::NodeHistory;
use crate::keys::backup_key;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::KeyFolder;
use crate::keys::sealed_file::{
    ParseRecipientError, ReadBackKey, Recipient, SealedFileHeader, SealedFileKind, SealedFileWriter,
};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::ports::{
    BackupError, BackupFile, BackupService, Clock, Consensus, Consistency, Entropy, Vault, VaultError,
    random_uuid,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_history::HistoryExport;
use passquorum_raft::{Cluster, MemberProgress};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

/// A new schedule starts a backup at once, and administrators often take their own right after it.
const PERMIT_TIMEOUT: Duration = Duration::from_secs(3);

/// The approximate size of a piece.
const CHUNK_BYTES: usize = 256 << 10;
/// How many pieces may wait for the reader.
const MAX_QUEUED_CHUNKS: usize = 2;

pub struct RealmBackups {
    cluster: Arc<Cluster>,
    keyring: Arc<Keyring>,
    clock: Arc<dyn Clock>,
    entropy: Arc<dyn Entropy>,
    data_dir: PathBuf,
    history: Option<Arc<NodeHistory>>,
    /// Locked, so that two requests do not create two keys.
    key_folder: Option<Mutex<KeyFolder>>,
    /// Allows one backup at a time.
    semaphore: Arc<Semaphore>,
}

impl RealmBackups {
    /// A node must have only one.
    #[must_use]
    pub fn new(
        cluster: Arc<Cluster>,
        keyring: Arc<Keyring>,
        clock: Arc<dyn Clock>,
        entropy: Arc<dyn Entropy>,
        data_dir: PathBuf,
    ) -> Self {
        Self {
            cluster,
            keyring,
            clock,
            entropy,
            data_dir,
            history: None,
            key_folder: None,
            semaphore: Arc::new(Semaphore::new(1)),
        }
    }

    pub(crate) fn with_history(self, history: Arc<NodeHistory>) -> Self {
        Self { history: Some(history), ..self }
    }

    pub(crate) fn with_key_folder(self, folder: KeyFolder) -> Self {
        Self { key_folder: Some(Mutex::new(folder)), ..self }
    }

    pub(super) async fn wait_for_history(&self) {
        if let Some(history) = &self.history {
            history.wait_until_copied().await;
        }
    }

    /// Audits a backup and fixes its contents. No other can begin until the job is written or dropped.
    pub(crate) async fn prepare(
        &self,
        actor: Actor,
        recipient: &str,
        with_history: bool,
    ) -> Result<BackupJob, BackupError> {
        let recipient = parse_recipient(recipient)?;
        let permit = tokio::time::timeout(PERMIT_TIMEOUT, Arc::clone(&self.semaphore).acquire_owned()).await;
        let Ok(Ok(permit)) = permit else {
            return Err(BackupError::Unavailable("another backup is being made on this node"));
        };
        self.record_audit(actor, AuditEvent::BackupBegun, &recipient).await?;
        let progress = self.read_progress().await?;
        let key = self.wrap_realm_key(&progress, &recipient)?;
        let header =
            self.build_header(SealedFileKind::Backup, &progress, recipient).ok_or_else(no_realm_error)?;
        let export = if with_history { Some(self.export_history(&progress).await) } else { None };
        let warning = export.as_ref().and_then(|export| export.as_ref().err()).map(describe_missing_history);
        let history = export.and_then(Result::ok);
        Ok(BackupJob {
            progress,
            key,
            header,
            history,
            warning,
            entropy: Arc::clone(&self.entropy),
            _permit: permit,
        })
    }

    async fn export_history(&self, progress: &MemberProgress) -> Result<HistoryExport, HistoryError> {
        let history = self.history.as_ref().ok_or_else(|| HistoryError("this node has none".to_owned()))?;
        history.export(progress.state.totals().audit_head).await
    }

    async fn record_audit(
        &self,
        actor: Actor,
        event: AuditEvent,
        recipient: &Recipient,
    ) -> Result<(), BackupError> {
        let note = format!("sealed to {recipient}");
        let at = self.clock.now();
        let command = Command {
            request: RequestId::internal(at, random_uuid(self.entropy.as_ref())),
            at,
            actor,
            detail: Some(self.keyring.seal(KeyPurpose::AuditDetail, &[], note.as_bytes())?),
            action: Action::Record { event, subject: None },
        };
        let outcome = self.cluster.propose(command).await?;
        outcome.map(drop).map_err(|rejection| BackupError::Interrupted(rejection.to_string()))
    }

    /// The state with everything that was acknowledged before this call, and its log position.
    async fn read_progress(&self) -> Result<MemberProgress, BackupError> {
        self.cluster.read(Consistency::Linearizable).await?;
        Ok(self.cluster.progress())
    }

    /// The realm key that encrypts this state, wrapped for the recipient.
    fn wrap_realm_key(
        &self,
        progress: &MemberProgress,
        recipient: &Recipient,
    ) -> Result<KeyWrap, BackupError> {
        let key = match self.keyring.wrap_for(recipient.public_key()) {
            Err(VaultError::DoesNotOpen) => {
                return Err(BackupError::BadRecipient("this is not an X25519 public key".to_owned()));
            }
            key => key?,
        };
        let node_wrap = progress.state.key_wrap(self.cluster.node_id());
        if node_wrap.is_none_or(|node_wrap| node_wrap.generation != key.generation) {
            return Err(BackupError::Unavailable(
                "this node is receiving a new realm key; try again in a moment",
            ));
        }
        Ok(key)
    }

    fn build_header(
        &self,
        contents: SealedFileKind,
        progress: &MemberProgress,
        recipient: Recipient,
    ) -> Option<SealedFileHeader> {
        let realm = progress.state.realm()?;
        let applied = progress.applied?;
        Some(SealedFileHeader {
            contents,
            program: env!("CARGO_PKG_VERSION").to_owned(),
            realm: realm.id,
            epoch: realm.epoch,
            term: applied.term,
            index: applied.index,
            at: self.clock.now(),
            recipient,
        })
    }
}

#[async_methods]
impl BackupService for RealmBackups {
    fn is_in_data_dir(&self, folder: &str) -> bool {
        super::is_inside(Path::new(folder), &self.data_dir).unwrap_or(false)
    }

    fn resolve_folder(&self, folder: &str) -> String {
        super::resolve_folder(folder, &self.data_dir).display().to_string()
    }

    async fn test_folder(&self, folder: &str) -> Result<(), String> {
        let (folder, node, data_dir) = (folder.to_owned(), self.cluster.node_id(), self.data_dir.clone());
        let test = move || super::test_folder(&super::resolve_folder(&folder, &data_dir), node, &data_dir);
        tokio::task::spawn_blocking(test).await.map_err(|error| error.to_string())?
    }

    async fn create_key(&self) -> Result<String, BackupError> {
        let folder = self.key_folder.as_ref().ok_or(VaultError::NoKey)?;
        let folder = folder.lock().unwrap_or_else(PoisonError::into_inner);
        let recipient = backup_key::load_or_create(&folder, self.entropy.as_ref());
        Ok(recipient.map_err(|error| BackupError::KeyFile(error.to_string()))?.to_string())
    }

    async fn start_backup(
        &self,
        actor: Actor,
        recipient: &str,
        with_history: bool,
    ) -> Result<Box<dyn BackupFile>, BackupError> {
        let job = self.prepare(actor, recipient, with_history).await?;
        let warning = job.warning.clone();
        let (sender, chunks) = mpsc::channel(MAX_QUEUED_CHUNKS);
        tokio::task::spawn_blocking(move || job.run(&sender));
        Ok(Box::new(ChunkReceiver { chunks, warning }))
    }

    async fn export_config(&self, actor: Actor, recipient: &str) -> Result<Vec<u8>, BackupError> {
        let recipient = parse_recipient(recipient)?;
        self.record_audit(actor, AuditEvent::ConfigExported, &recipient).await?;
        let progress = self.read_progress().await?;
        let config = progress.state.config().ok_or_else(no_realm_error)?;
        let plaintext = portable::export_with_secrets(config, self.keyring.as_ref())?;
        let header = self
            .build_header(SealedFileKind::Configuration, &progress, recipient)
            .ok_or_else(no_realm_error)?;
        let sealed =
            SealedFileWriter::new(Vec::new(), &header, self.entropy.as_ref()).and_then(|mut file| {
                file.write_all(&plaintext)?;
                file.finish()
            });
        sealed.map_err(|error| BackupError::Interrupted(error.to_string()))
    }
}

fn parse_recipient(recipient: &str) -> Result<Recipient, BackupError> {
    recipient.parse().map_err(|error: ParseRecipientError| BackupError::BadRecipient(error.to_string()))
}

fn describe_missing_history(cause: &HistoryError) -> String {
    format!("the backup lacks the history: {cause}; see passquorum history status")
}

fn no_realm_error() -> BackupError {
    BackupError::Interrupted("there is no realm yet".to_owned())
}

pub(crate) struct BackupJob {
    progress: MemberProgress,
    key: KeyWrap,
    pub(crate) header: SealedFileHeader,
    history: Option<HistoryExport>,
    /// Why it lacks the requested history.
    pub(super) warning: Option<String>,
    entropy: Arc<dyn Entropy>,
    _permit: OwnedSemaphorePermit,
}

type ChunkResult = Result<Vec<u8>, BackupError>;

impl BackupJob {
    /// Writes and flushes the whole file. Call it on a blocking thread of the runtime.
    pub(crate) fn write(self, output: impl Write) -> io::Result<ReadBackKey> {
        let (file, key) = SealedFileWriter::with_read_back(output, &self.header, self.entropy.as_ref())?;
        super::write_backup(file, &self.progress.state, self.key, self.history)?;
        Ok(key)
    }

    fn run(self, sender: &mpsc::Sender<ChunkResult>) {
        let output = ChunkWriter { sender, chunk: Vec::with_capacity(CHUNK_BYTES) };
        if let Err(error) = self.write(output) {
            tracing::warn!(%error, "a backup was interrupted");
            // The reader may have gone.
            let _ = sender.blocking_send(Err(BackupError::Interrupted(error.to_string())));
        }
    }
}

/// Collects the output into pieces for the reader.
struct ChunkWriter<'a> {
    sender: &'a mpsc::Sender<ChunkResult>,
    chunk: Vec<u8>,
}

impl Write for ChunkWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.chunk.extend_from_slice(bytes);
        if self.chunk.len() >= CHUNK_BYTES {
            self.flush()?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let chunk = std::mem::take(&mut self.chunk);
        let closed_error = |_| io::Error::new(io::ErrorKind::BrokenPipe, "the client closed the connection");
        self.sender.blocking_send(Ok(chunk)).map_err(closed_error)
    }
}

struct ChunkReceiver {
    chunks: mpsc::Receiver<ChunkResult>,
    warning: Option<String>,
}

#[async_methods]
impl BackupFile for ChunkReceiver {
    async fn next_chunk(&mut self) -> Option<ChunkResult> {
        self.chunks.recv().await
    }

    fn warning(&self) -> Option<String> {
        self.warning.clone()
    }
}

//! Makes backups of this node's realm while the node keeps serving. The state is copied at one log index, which costs
//! nothing, and sealed piece by piece. A slow reader occupies one thread and a few pieces.

use super::portable;
use crate::keys::keyring::Keyring;
use crate::keys::sealed_file::{
    ParseRecipientError, Recipient, SealedFileHeader, SealedFileKind, SealedFileWriter,
};
use async_trait::async_trait;
use passquorum_domain::ports::{
    BackupError, BackupFile, BackupService, Clock, Consensus, Consistency, Entropy, Vault, VaultError,
    fresh_uuid,
};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::types::ids::RequestId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_raft::{Cluster, MemberProgress};
use std::io::{self, Write};
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

/// The approximate size of a piece.
const CHUNK_BYTES: usize = 256 << 10;
/// How many pieces may wait for the reader.
const MAX_QUEUED_CHUNKS: usize = 2;

pub struct RealmBackups {
    cluster: Arc<Cluster>,
    keyring: Arc<Keyring>,
    clock: Arc<dyn Clock>,
    entropy: Arc<dyn Entropy>,
    /// Allows one backup at a time.
    turn: Arc<Semaphore>,
}

impl RealmBackups {
    /// A node must have only one.
    #[must_use]
    pub fn new(
        cluster: Arc<Cluster>,
        keyring: Arc<Keyring>,
        clock: Arc<dyn Clock>,
        entropy: Arc<dyn Entropy>,
    ) -> Self {
        Self { cluster, keyring, clock, entropy, turn: Arc::new(Semaphore::new(1)) }
    }

    async fn record(
        &self,
        actor: Actor,
        event: AuditEvent,
        recipient: &Recipient,
    ) -> Result<(), BackupError> {
        let note = format!("sealed to {recipient}");
        let at = self.clock.now();
        let command = Command {
            request: RequestId::internal(at, fresh_uuid(self.entropy.as_ref())),
            at,
            actor,
            detail: Some(self.keyring.seal(KeyPurpose::AuditDetail, &[], note.as_bytes())?),
            action: Action::Record { event, subject: None },
        };
        let outcome = self.cluster.propose(command).await?;
        outcome.map(drop).map_err(|rejection| BackupError::Interrupted(rejection.to_string()))
    }

    /// The state with everything that was acknowledged before this call, and its log position.
    async fn progress(&self) -> Result<MemberProgress, BackupError> {
        self.cluster.read(Consistency::Linearizable).await?;
        Ok(self.cluster.progress())
    }

    /// The realm key that encrypts this state, wrapped for the recipient.
    fn key(&self, progress: &MemberProgress, recipient: &Recipient) -> Result<KeyWrap, BackupError> {
        let key = match self.keyring.wrap_for(recipient.public_key()) {
            Err(VaultError::DoesNotOpen) => {
                return Err(BackupError::BadRecipient("this is not an X25519 public key".to_owned()));
            }
            key => key?,
        };
        let own = progress.state.wrap(self.cluster.node());
        if own.is_none_or(|own| own.generation != key.generation) {
            return Err(BackupError::Unavailable(
                "this node is receiving a new realm key; try again in a moment",
            ));
        }
        Ok(key)
    }

    fn header(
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

#[async_trait]
impl BackupService for RealmBackups {
    async fn begin(&self, actor: Actor, recipient: &str) -> Result<Box<dyn BackupFile>, BackupError> {
        let recipient = parse(recipient)?;
        let turn = Arc::clone(&self.turn).try_acquire_owned();
        let turn = turn.map_err(|_| BackupError::Unavailable("another backup is being made on this node"))?;
        self.record(actor, AuditEvent::BackupBegun, &recipient).await?;
        let progress = self.progress().await?;
        let key = self.key(&progress, &recipient)?;
        let header = self.header(SealedFileKind::Backup, &progress, recipient).ok_or_else(no_realm)?;
        let (sender, pieces) = mpsc::channel(MAX_QUEUED_CHUNKS);
        let work = BackupJob { progress, key, header, entropy: Arc::clone(&self.entropy), _turn: turn };
        tokio::task::spawn_blocking(move || work.run(&sender));
        Ok(Box::new(ChunkReceiver(pieces)))
    }

    async fn configuration(&self, actor: Actor, recipient: &str) -> Result<Vec<u8>, BackupError> {
        let recipient = parse(recipient)?;
        self.record(actor, AuditEvent::ConfigExported, &recipient).await?;
        let progress = self.progress().await?;
        let config = progress.state.config().ok_or_else(no_realm)?;
        let clear = portable::reveal(config, self.keyring.as_ref())?;
        let header = self.header(SealedFileKind::Configuration, &progress, recipient).ok_or_else(no_realm)?;
        let sealed =
            SealedFileWriter::begin(Vec::new(), &header, self.entropy.as_ref()).and_then(|mut file| {
                file.write_all(&clear)?;
                file.finish()
            });
        sealed.map_err(|error| BackupError::Interrupted(error.to_string()))
    }
}

fn parse(recipient: &str) -> Result<Recipient, BackupError> {
    recipient.parse().map_err(|error: ParseRecipientError| BackupError::BadRecipient(error.to_string()))
}

fn no_realm() -> BackupError {
    BackupError::Interrupted("there is no realm yet".to_owned())
}

struct BackupJob {
    progress: MemberProgress,
    key: KeyWrap,
    header: SealedFileHeader,
    entropy: Arc<dyn Entropy>,
    _turn: OwnedSemaphorePermit,
}

type ChunkResult = Result<Vec<u8>, BackupError>;

impl BackupJob {
    fn run(self, sender: &mpsc::Sender<ChunkResult>) {
        let output = ChunkWriter { sender, piece: Vec::with_capacity(CHUNK_BYTES) };
        let written = SealedFileWriter::begin(output, &self.header, self.entropy.as_ref())
            .and_then(|file| super::write(file, &self.progress.state, self.key));
        if let Err(error) = written {
            tracing::warn!(%error, "a backup was interrupted");
            // The reader may have gone.
            let _ = sender.blocking_send(Err(BackupError::Interrupted(error.to_string())));
        }
    }
}

/// Collects the output into pieces for the reader.
struct ChunkWriter<'a> {
    sender: &'a mpsc::Sender<ChunkResult>,
    piece: Vec<u8>,
}

impl Write for ChunkWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.piece.extend_from_slice(bytes);
        if self.piece.len() >= CHUNK_BYTES {
            self.flush()?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let piece = std::mem::take(&mut self.piece);
        let gone = |_| io::Error::new(io::ErrorKind::BrokenPipe, "the client closed the connection");
        self.sender.blocking_send(Ok(piece)).map_err(gone)
    }
}

struct ChunkReceiver(mpsc::Receiver<ChunkResult>);

#[async_trait]
impl BackupFile for ChunkReceiver {
    async fn next(&mut self) -> Option<ChunkResult> {
        self.0.recv().await
    }
}

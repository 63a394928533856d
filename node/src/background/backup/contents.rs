//! The contents of a backup: writes a state and a history into one, and reads them back.

use crate::keys::keyring::WrapKey;
use crate::keys::sealed_file::{
    PlaintextReader, ReadBackKey, SealedFile, SealedFileError, SealedFileHeader, SealedFileKind,
    SealedFileWriter,
};
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::state::instance::KeyWrap;
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_history::{EntryRow, HistoryExport, HistoryStore};
use passquorum_storage::codec::{self, PayloadKind};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::mem::take;
use tokio::runtime::Handle;
use tokio::sync::mpsc;

const RECORD_KIND: PayloadKind = PayloadKind::new(161, 1);
const KEY_SECTION: &str = "realm key";
const ENTRY_SECTION: &str = "history entries";
const USER_SECTION: &str = "history users";
const RESTORE_BATCH_SIZE: usize = 5_000;

#[derive(Serialize, Deserialize)]
enum BackupRecord {
    RealmKey(KeyWrap),
    Cell(CellKey, Box<StateCell>),
    /// Always the last record.
    Manifest(BackupManifest),
    HistoryEntry(Box<EntryRow>),
    /// JSON, as in the embedded store.
    HistoryUser(String),
}

/// The description of a backup at its end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupManifest {
    /// The name of the organisation in the configuration.
    pub realm_name: String,
    /// The records by kind.
    pub sections: BTreeMap<String, SectionDigest>,
}

impl BackupManifest {
    /// The number of entries, if the backup has the history.
    pub(crate) fn history_entries(&self) -> Option<u64> {
        self.sections.get(ENTRY_SECTION).map(|section| section.records)
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SectionDigest {
    pub records: u64,
    pub bytes: u64,
    /// SHA-256 of all records, one after another.
    pub sha256: [u8; 32],
}

/// A backup that was read to its end and is complete.
pub struct Backup {
    pub header: SealedFileHeader,
    pub state: RealmState,
    /// The realm key, encrypted for the recipient of the backup.
    pub key: KeyWrap,
    pub manifest: BackupManifest,
}

fn section_name(key: &CellKey) -> &'static str {
    match key {
        CellKey::Realm => "realm",
        CellKey::Config => "configuration",
        CellKey::Backups => "backup schedule",
        CellKey::Totals => "totals",
        CellKey::Instance(_) => "nodes",
        CellKey::Placement(_) => "zones of nodes",
        CellKey::Wrap(_) => "key wraps",
        CellKey::Keys => "key generations",
        CellKey::Cas => "other CAs",
        CellKey::Certificate(_) => "certificates",
        CellKey::JoinToken(_) => "join tokens",
        CellKey::ApiToken(_) => "API tokens",
        CellKey::Counter(_) => "attempt counters",
        CellKey::Ticket(_) => "tickets",
        CellKey::Label(_) => "labels",
        CellKey::Audit(_) => "audit records",
        CellKey::Request(_) => "remembered requests",
        CellKey::Replacement(_) => "replacements",
        CellKey::Revision(_) => "past revisions",
        CellKey::Level => "feature level",
        CellKey::Passcode(_) => "passcodes",
        CellKey::Mail(_) => "mails",
        CellKey::MailCode(_) => "codes by mail",
        CellKey::TurnedOff(_) => "notification choices",
        CellKey::Task(_) => "daily tasks",
        CellKey::Statistics => "user statistics",
        CellKey::Webhook(_) => "places of webhooks",
        CellKey::EndedSession(_) => "ended sessions",
        CellKey::Objection(_) => "objections",
        CellKey::Trust(_) => "bases of grants",
        CellKey::Allowance | CellKey::UserAllowance(_) => "allowances of an upgrade",
        CellKey::RecentEvents(..) => "recent events that rules remember",
        CellKey::TypedNames(_) => "names under which attempts failed",
        CellKey::DomainHistorySince => "start of the domain's password history",
        CellKey::KnownObject(..) => "ids of groups and OUs",
        CellKey::Revocation(_) => "revocations",
        CellKey::Streak(_) | CellKey::RightAttempts(_) => "counts of attempts",
        CellKey::KnownBrowsers(_) => "known browsers",
        CellKey::DefaultOwner | CellKey::NamingRoots | CellKey::IdOwner(_) | CellKey::SharedId(_) => {
            "owners of ids"
        }
        CellKey::ClaimedStaff(_) => "staff by claim",
        CellKey::HadFactor(_) => "former factors",
        CellKey::Invitation(_) => "invitations",
        CellKey::Absence(_) => "absent accounts",
        CellKey::PasskeyDomains => "former passkey domains",
        CellKey::RetentionHold => "former retention periods",
        CellKey::RollbackAcceptedAt => "accepted rollbacks",
        CellKey::Cookie(_) => "stored cookies",
        CellKey::FailingOpen(_) => "RADIUS servers that fail open",
        CellKey::JoinTokenRecord(_) | CellKey::ApiTokenRecord(_) => "uses of tokens",
        CellKey::Credential(..) => "credentials",
        CellKey::Contact(_) | CellKey::ContactObjection(_) => "recorded contacts",
        CellKey::Voucher(_) => "vouchers",
        CellKey::RecoveredCodes(_) => "recovery codes after a recovery",
        CellKey::Call(_) => "calls to the helpdesk",
        CellKey::Approval(_) | CellKey::ApproverCooldown(_) => "approvals",
        CellKey::Exchange(..) => "exchanges with services",
        CellKey::PasswordRecord(_) => "earlier passwords",
        CellKey::DrillWatch(_) | CellKey::DrillReport(_) => "drills",
        CellKey::DirectoryCheck(_) => "checks of directories",
        CellKey::Controllers(_) => "states of domain controllers",
        CellKey::OfflineKeys => "keys for offline reset",
        CellKey::RevokedComputer(_) => "revoked computers",
        CellKey::AnsweredChallenge(_) | CellKey::OfflineResponse(_) => "answered challenges",
        CellKey::BulkTask(_) | CellKey::BulkUsers(_) => "bulk tasks",
    }
}

/// Counts and hashes the records of each section as they pass.
#[derive(Default)]
struct SectionHasher(BTreeMap<String, (SectionDigest, Sha256)>);

impl SectionHasher {
    fn add(&mut self, section: &str, record: &[u8]) {
        if !self.0.contains_key(section) {
            self.0.insert(section.to_owned(), Default::default());
        }
        if let Some((section, digest)) = self.0.get_mut(section) {
            section.records = section.records.saturating_add(1);
            section.bytes = section.bytes.saturating_add(record.len() as u64);
            digest.update(record);
        }
    }

    fn finish(self) -> BTreeMap<String, SectionDigest> {
        let finalize = |(name, (section, digest)): (String, (SectionDigest, Sha256))| {
            (name, SectionDigest { sha256: digest.finalize().into(), ..section })
        };
        self.0.into_iter().map(finalize).collect()
    }
}

/// Writes a state and the realm key into an open file and completes it. With a history, call it on a blocking thread
/// of the runtime.
///
/// # Errors
/// The output cannot be written, or the history cannot be read.
pub(crate) fn write_backup<W: Write>(
    mut file: SealedFileWriter<W>,
    state: &RealmState,
    key: KeyWrap,
    history: Option<HistoryExport>,
) -> io::Result<W> {
    let mut hasher = SectionHasher::default();
    let record = write_record(&mut file, &BackupRecord::RealmKey(key))?;
    hasher.add(KEY_SECTION, &record);
    for key in state.cell_keys() {
        let Some(cell) = state.cell(&key) else { continue };
        let name = section_name(&key);
        let record = write_record(&mut file, &BackupRecord::Cell(key, Box::new(cell)))?;
        hasher.add(name, &record);
    }
    if let Some(history) = history {
        write_history(&mut file, history, &mut hasher)?;
    }
    let realm_name = state.config().map(|config| config.general.organisation.clone()).unwrap_or_default();
    write_record(
        &mut file,
        &BackupRecord::Manifest(BackupManifest { realm_name, sections: hasher.finish() }),
    )?;
    file.finish()
}

fn write_history(
    file: &mut impl Write,
    history: HistoryExport,
    hasher: &mut SectionHasher,
) -> io::Result<()> {
    let runtime = Handle::try_current().map_err(io::Error::other)?;
    let (sender, mut batches) = mpsc::channel(1);
    // When the node stops, a task is dropped, but a timer that this thread polled would panic.
    let reader = runtime.spawn(send_history(history, sender));
    while let Some(HistoryBatch { section, records }) = batches.blocking_recv() {
        for record in records {
            hasher.add(section, &write_record(file, &record)?);
        }
    }
    runtime.block_on(reader).map_err(io::Error::other)?
}

struct HistoryBatch {
    section: &'static str,
    records: Vec<BackupRecord>,
}

async fn send_history(mut history: HistoryExport, sender: mpsc::Sender<HistoryBatch>) -> io::Result<()> {
    while let Some(rows) = history.next_entries().await.map_err(io::Error::other)? {
        let records = rows.into_iter().map(Box::new).map(BackupRecord::HistoryEntry).collect();
        sender.send(HistoryBatch { section: ENTRY_SECTION, records }).await.map_err(io::Error::other)?;
    }
    while let Some(users) = history.next_users().await.map_err(io::Error::other)? {
        let mut records = Vec::new();
        for user in users {
            records.push(BackupRecord::HistoryUser(serde_json::to_string(&user)?));
        }
        sender.send(HistoryBatch { section: USER_SECTION, records }).await.map_err(io::Error::other)?;
    }
    Ok(())
}

fn unreadable_error(error: impl std::error::Error) -> SealedFileError {
    SealedFileError::Unreadable(error.to_string())
}

fn write_record(file: &mut impl Write, record: &BackupRecord) -> io::Result<Vec<u8>> {
    let record = codec::encode(RECORD_KIND, record).map_err(io::Error::other)?;
    let length = u32::try_from(record.len()).map_err(io::Error::other)?;
    file.write_all(&length.to_be_bytes())?;
    file.write_all(&record)?;
    Ok(record)
}

fn read_record<R: Read>(file: &mut PlaintextReader<R>) -> Result<Vec<u8>, SealedFileError> {
    let mut length = [0; 4];
    file.read_exact(&mut length)?;
    let length = usize::try_from(u32::from_be_bytes(length)).unwrap_or(usize::MAX);
    if length > codec::MAX_PAYLOAD_BYTES.saturating_add(codec::ENVELOPE_OVERHEAD) {
        return Err(SealedFileError::Unreadable(format!("a record of {length} bytes")));
    }
    let mut record = vec![0; length];
    file.read_exact(&mut record)?;
    Ok(record)
}

impl Backup {
    /// Reads a backup to its end with the key of [`SealedFile::parse_private_key`].
    ///
    /// # Errors
    /// The backup is damaged, comes from another release, or does not match its manifest.
    pub fn read<R: Read>(file: SealedFile<R>, key: &WrapKey) -> Result<Self, SealedFileError> {
        Self::read_filtered(file.header().clone(), file.open(key, SealedFileKind::Backup)?, |_| true)
    }

    /// Checks as much as [`Self::read`], but its state lacks the users' cells. So it needs little memory.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn verify<R: Read>(file: SealedFile<R>, key: &WrapKey) -> Result<Self, SealedFileError> {
        let header = file.header().clone();
        Self::read_filtered(header, file.open(key, SealedFileKind::Backup)?, |name| !name.is_user_cell())
    }

    /// Like [`Self::verify`], for the node that has just written the file.
    pub(crate) fn read_back(input: impl Read, key: ReadBackKey) -> Result<Self, SealedFileError> {
        Self::read_filtered(key.header.clone(), key.open(input)?, |name| !name.is_user_cell())
    }

    /// Reads a checked backup again, and puts its history into an empty store.
    pub(crate) async fn restore_history(
        input: impl Read,
        key: &WrapKey,
        manifest: &BackupManifest,
        store: &dyn HistoryStore,
    ) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
        let mut file = SealedFile::read(input)?.open(key, SealedFileKind::Backup)?;
        let mut rows = Vec::new();
        let mut users = Vec::new();
        let mut is_complete = false;
        while !is_complete {
            match codec::decode(RECORD_KIND, &read_record(&mut file)?)? {
                BackupRecord::RealmKey(_) | BackupRecord::Cell(..) => {}
                BackupRecord::HistoryEntry(row) => rows.push(*row),
                BackupRecord::HistoryUser(user) => {
                    users.push(serde_json::from_slice::<CensusUser>(user.as_bytes())?)
                }
                BackupRecord::Manifest(found) => {
                    check_manifest(&found.sections, &manifest.sections)?;
                    is_complete = true;
                }
            }
            if is_complete || rows.len().max(users.len()) >= RESTORE_BATCH_SIZE {
                // Entries come first: they keep erased users out.
                let head = store.head().await?;
                store.append(head, take(&mut rows)).await?;
                store.upsert_users(take(&mut users)).await?;
            }
        }
        Ok(file.finish()?)
    }

    fn read_filtered<R: Read>(
        header: SealedFileHeader,
        mut file: PlaintextReader<R>,
        filter: fn(&CellKey) -> bool,
    ) -> Result<Self, SealedFileError> {
        let mut hasher = SectionHasher::default();
        let mut state = RealmState::default();
        let mut key = None;
        let manifest = loop {
            let record = read_record(&mut file)?;
            match codec::decode(RECORD_KIND, &record).map_err(unreadable_error)? {
                BackupRecord::RealmKey(wrap) => {
                    hasher.add(KEY_SECTION, &record);
                    key = Some(wrap);
                }
                BackupRecord::Cell(name, cell) => {
                    hasher.add(section_name(&name), &record);
                    // The level comes before everything that an older program may not be able to read.
                    if let StateCell::Level(level) = *cell
                        && level > FeatureLevel::CURRENT
                    {
                        return Err(SealedFileError::LevelTooHigh(level));
                    }
                    let restored = state.restore_cell(name.clone(), *cell);
                    restored.map_err(|error| SealedFileError::Inconsistent(error.to_string()))?;
                    if !filter(&name) {
                        state.remove_cell(name);
                    }
                }
                BackupRecord::HistoryEntry(_) => hasher.add(ENTRY_SECTION, &record),
                BackupRecord::HistoryUser(user) => {
                    serde_json::from_slice::<CensusUser>(user.as_bytes()).map_err(unreadable_error)?;
                    hasher.add(USER_SECTION, &record);
                }
                BackupRecord::Manifest(manifest) => break manifest,
            }
        };
        file.finish()?;
        state.check_min_level()?;
        check_manifest(&hasher.finish(), &manifest.sections)?;
        let key = key.ok_or_else(|| SealedFileError::Inconsistent("it lacks the realm key".to_owned()))?;
        if state.realm().is_none_or(|realm| realm.id != header.realm || realm.epoch != header.epoch) {
            return Err(SealedFileError::Inconsistent(
                "it belongs to a different realm than its header says".to_owned(),
            ));
        }
        Ok(Self { header, state, key, manifest })
    }
}

fn check_manifest(
    found: &BTreeMap<String, SectionDigest>,
    expected: &BTreeMap<String, SectionDigest>,
) -> Result<(), SealedFileError> {
    let name = found.keys().chain(expected.keys()).find(|name| found.get(*name) != expected.get(*name));
    match name {
        None => Ok(()),
        Some(name) => Err(SealedFileError::Inconsistent(format!("the {name} do not match its manifest"))),
    }
}

#[cfg(test)]
mod tests;

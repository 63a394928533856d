//! The schedule of backups, each node's last backup, and whose turn it is.
//!
//! A backup holds all keys. So the schedule is no part of the configuration, which more people may change.

use crate::policy::workflow::Identifier;
use crate::state::RealmState;
use crate::state::instance::Instance;
use crate::state::realm_keys::RealmKeys;
use crate::types::document::JsonDocument;
use crate::types::ids::NodeId;
use crate::types::time::{Span, Timestamp};
use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const MAX_FOLDER_BYTES: usize = 1024;
/// When a node tries again after an attempt that left no file.
const RETRY_DELAY: Span = Span::minutes(15);
/// How long a node waits for each node before it. That one may be down, or lie.
const TURN_TIMEOUT: Span = Span::minutes(2);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BackupSchedule {
    /// A public key. Never that of a passphrase, which a DMZ node could then guess at.
    pub recipient: String,
    /// Each node writes to a folder of its own in this one. From feature level 12 it may be empty: each node then uses a
    /// folder beside its data directory.
    pub folder: String,
    /// The time between two backups of one node.
    pub every: Span,
    /// How many files each node keeps.
    pub keep: u32,
    #[serde(default)]
    pub history: bool,
    /// The command of `node.toml` that gets each file.
    pub command: Option<Identifier>,
    /// The operator says that the files leave the hosts without a command. From feature level 12.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub off_host: bool,
}

impl BackupSchedule {
    /// The default folder of a node in `/var/lib/passquorum`, which the package and the image provide.
    pub const PACKAGE_FOLDER: &str = "/var/lib/passquorum-backups";

    /// The default schedule.
    #[must_use]
    pub fn new(recipient: String) -> Self {
        Self {
            recipient,
            folder: String::new(),
            every: Span::days(1),
            keep: 7,
            history: true,
            command: None,
            off_host: false,
        }
    }

    /// The first invalid field, and what to do about it.
    #[must_use]
    pub fn find_problem(&self) -> Option<(&'static str, &'static str)> {
        let key = self.recipient.strip_prefix("pqr1.");
        let key = key.and_then(|key| BASE64URL_NOPAD.decode(key.as_bytes()).ok());
        if key.is_none_or(|key| key.len() != 32) {
            Some(("recipient", "use the public key that passquorum backup keygen prints: pqr1.…"))
        } else if !(self.folder.is_empty() || self.folder.starts_with('/'))
            || self.folder.len() > MAX_FOLDER_BYTES
            || self.folder.contains(char::is_control)
            || self.folder.split('/').any(|part| part == "..")
        {
            Some(("folder", "use an absolute path of at most 1024 bytes, without .. or control characters"))
        } else if !(Span::minutes(1)..=Span::days(30)).contains(&self.every) {
            Some(("every", "use a time from 1m to 30d"))
        } else if !(1..=1000).contains(&self.keep) {
            Some(("keep", "use a number from 1 to 1000"))
        } else {
            None
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "its checksum does not match, so a character is wrong or missing; copy it again as passquorum backup keygen printed it"
)]
pub struct RecipientChecksumError;

/// The form of a recipient that operators copy: `pqr1.PUBLIC.CHECKSUM`.
#[must_use]
pub fn add_recipient_checksum(stored: &str) -> String {
    let mut checksum = HEXLOWER.encode(&Sha256::digest(stored.as_bytes()));
    checksum.truncate(8);
    format!("{stored}.{checksum}")
}

/// The stored form of a pasted recipient, which has no checksum, so that older nodes read it. The key is not validated.
///
/// # Errors
/// It has a checksum that does not match.
pub fn normalize_recipient(text: &str) -> Result<String, RecipientChecksumError> {
    let compact: String = passquorum_text::strip_invisible(text).split_whitespace().collect();
    let Some(rest) = compact.strip_prefix("pqr1.") else { return Ok(text.to_owned()) };
    let Some((key, _)) = rest.split_once('.') else { return Ok(compact) };
    let stored = format!("pqr1.{key}");
    if add_recipient_checksum(&stored) == compact { Ok(stored) } else { Err(RecipientChecksumError) }
}

/// Which keys a realm or a backup has. A backup with other keys than its realm is outdated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupKeys {
    /// The newest generation of the data key.
    pub generation: u32,
    /// A digest of the CA's certificate.
    pub ca: String,
    /// The fingerprint of the newest key for offline reset.
    pub offline: Option<String>,
}

/// A complete file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BackupSummary {
    pub path: String,
    pub bytes: u64,
    pub history: bool,
    /// The realm's keys before the backup began. The file has these or newer ones.
    pub keys: BackupKeys,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompletedBackup {
    pub at: Timestamp,
    pub file: BackupSummary,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupFailure {
    pub at: Timestamp,
    pub message: String,
    /// The file is complete. What failed is its history, the command, or the deletion of old files.
    pub has_file: bool,
}

/// What one node has reported.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeBackups {
    /// The [`BackupStatus::round`] of its last scheduled attempt.
    pub round: u64,
    pub scheduled: Option<CompletedBackup>,
    pub manual: Option<CompletedBackup>,
    /// What went wrong in its last scheduled attempt.
    pub failure: Option<BackupFailure>,
}

impl NodeBackups {
    #[must_use]
    pub fn last_completed(&self) -> Option<&CompletedBackup> {
        self.manual.iter().chain(&self.scheduled).max_by_key(|backup| backup.at)
    }
}

/// The cell of the state.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupState {
    pub(crate) schedule: Option<BackupSchedule>,
    pub(crate) round: u64,
    pub(crate) nodes: BTreeMap<NodeId, NodeBackups>,
    /// The recipients of the schedules that a theft has turned off.
    #[serde(default)]
    pub(crate) exposed_recipients: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) held_key: Option<HeldBackupKey>,
}

/// A private key that a node has created, and keeps until an operator confirms a copy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HeldBackupKey {
    pub(crate) node: NodeId,
    pub(crate) recipient: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupKeyStep {
    /// Starts the default schedule, or replaces a key that has left the realm with its node. Otherwise it is refused.
    Created,
    Exported,
    Confirmed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupChange {
    SetSchedule(Option<JsonDocument<BackupSchedule>>),
    /// Makes a backup due on every node; refused without a schedule.
    RunNow,
    /// An operator has saved a backup that this node made.
    Manual {
        node: NodeId,
        file: BackupSummary,
    },
    /// A scheduled attempt has ended.
    Scheduled {
        node: NodeId,
        round: u64,
        file: Option<BackupSummary>,
        failure: Option<String>,
    },
    /// A step in the life of the private key that this node keeps.
    Key {
        node: NodeId,
        recipient: String,
        step: BackupKeyStep,
    },
}

impl BackupChange {
    /// The longest path or message in a report.
    pub const MAX_TEXT_BYTES: usize = 4096;

    /// Whether the previous release would misread it.
    #[must_use]
    pub fn needs_twelfth_level(&self) -> bool {
        match self {
            Self::SetSchedule(Some(JsonDocument(schedule))) => {
                schedule.folder.is_empty() || schedule.off_host
            }
            change => matches!(change, Self::Key { .. }),
        }
    }

    /// The node whose backup or key this reports. No other node may propose it.
    #[must_use]
    pub fn reporter(&self) -> Option<NodeId> {
        match self {
            Self::SetSchedule(_) | Self::RunNow => None,
            Self::Manual { node, .. } | Self::Scheduled { node, .. } | Self::Key { node, .. } => Some(*node),
        }
    }
}

/// An event of the audit. Its detail has the schedule, the file or the cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupEvent {
    ScheduleSet,
    ScheduleRemoved,
    Requested,
    Completed(NodeId),
    Failed(NodeId),
    KeyExported(NodeId),
    KeyConfirmed(NodeId),
}

impl BackupEvent {
    #[must_use]
    pub fn describe(self) -> String {
        match self {
            Self::ScheduleSet => "Backup schedule set".to_owned(),
            Self::ScheduleRemoved => "Backup schedule removed".to_owned(),
            Self::Requested => "Backup requested on every node".to_owned(),
            Self::Completed(node) => format!("Backup of node {node} completed"),
            Self::Failed(node) => format!("Backup of node {node} failed"),
            Self::KeyExported(node) => format!("Private key for backups exported from node {node}"),
            Self::KeyConfirmed(node) => {
                format!("Copy of the private key for backups confirmed on node {node}")
            }
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeBackupStatus {
    pub node: NodeId,
    pub name: String,
    pub backups: NodeBackups,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupStatus {
    pub schedule: Option<BackupSchedule>,
    /// Rises with each change of the schedule and each request to run it.
    pub round: u64,
    /// The realm's present keys.
    pub keys: BackupKeys,
    /// The active voters and site learners, by id.
    pub nodes: Vec<NodeBackupStatus>,
    /// The node that has the schedule's private key, until an operator confirms a copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_holder: Option<NodeId>,
}

impl BackupStatus {
    /// Whether the only known copy of the schedule's private key has left the realm with its node.
    #[must_use]
    pub fn is_key_lost(&self) -> bool {
        self.key_holder.is_some_and(|holder| self.nodes.iter().all(|one| one.node != holder))
    }

    /// If a backup is due on this node: how long it waits for the nodes before it that are due too.
    #[must_use]
    pub fn turn_delay(&self, node: NodeId, now: Timestamp) -> Option<Span> {
        let mut due = self.nodes.iter().zip(0..).filter(|(one, rank)| self.is_due(&one.backups, *rank, now));
        let position = due.position(|(one, _)| one.node == node)?;
        Some(Span(TURN_TIMEOUT.0.saturating_mul(position as u64)))
    }

    fn is_due(&self, backups: &NodeBackups, rank: u64, now: Timestamp) -> bool {
        let Some(schedule) = &self.schedule else { return false };
        if backups.round != self.round {
            return true;
        }
        if let Some(BackupFailure { at, has_file: false, .. }) = &backups.failure {
            return !(*at..at.plus(RETRY_DELAY.min(schedule.every))).contains(&now);
        }
        // The nodes' periods begin at even distances.
        let offset = Span(schedule.every.0.saturating_mul(rank) / self.nodes.len().max(1) as u64);
        let period = |at: Timestamp| at.minus(offset).0.checked_div(schedule.every.0);
        let last = backups.scheduled.as_ref();
        last.is_none_or(|last| last.file.keys != self.keys || period(last.at) != period(now))
    }
}

impl RealmState {
    #[must_use]
    pub fn backup_status(&self) -> BackupStatus {
        let stored = self.backups.as_deref();
        let ca = self.realm().map(|realm| HEXLOWER.encode(&Sha256::digest(realm.authority.as_bytes())));
        let generation = self.keys().map_or(0, RealmKeys::newest);
        let offline = self.offline().offered_key().map(|key| key.fingerprint());
        let nodes = self.backup_nodes().map(|instance| NodeBackupStatus {
            node: instance.id,
            name: instance.name.clone(),
            backups: stored.and_then(|stored| stored.nodes.get(&instance.id)).cloned().unwrap_or_default(),
        });
        let schedule = stored.and_then(|stored| stored.schedule.clone());
        let held_key = stored.and_then(|stored| stored.held_key.as_ref()).zip(schedule.as_ref());
        BackupStatus {
            key_holder: held_key
                .filter(|(key, schedule)| key.recipient == schedule.recipient)
                .map(|(key, _)| key.node),
            schedule,
            round: stored.map_or(0, |stored| stored.round),
            keys: BackupKeys { generation, ca: ca.unwrap_or_default(), offline },
            nodes: nodes.collect(),
        }
    }

    /// For a restore, whose operator has just shown the private key of this recipient.
    pub fn confirm_backup_key(&mut self, recipient: &str) {
        if let Some(backups) = &mut self.backups {
            Arc::make_mut(backups).held_key.take_if(|key| key.recipient == recipient);
        }
    }

    /// Whether a thief may have this recipient's key.
    #[must_use]
    pub fn is_backup_recipient_exposed(&self, recipient: &str) -> bool {
        self.backups.as_ref().is_some_and(|backups| backups.exposed_recipients.contains(recipient))
    }

    pub(crate) fn backup_nodes(&self) -> impl Iterator<Item = &Instance> {
        self.instances().filter(|instance| instance.is_active() && instance.role.holds_keys())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIDNIGHT: Timestamp = Timestamp(Span::days(20_000).0);

    fn schedule() -> BackupSchedule {
        BackupSchedule::new(format!("pqr1.{}", BASE64URL_NOPAD.encode(&[9; 32])))
    }

    /// Three nodes, each with a backup from midnight.
    fn status() -> BackupStatus {
        let keys = BackupKeys { generation: 1, ca: "first".to_owned(), offline: None };
        let file = BackupSummary { path: String::new(), bytes: 1, history: false, keys: keys.clone() };
        let scheduled = Some(CompletedBackup { at: MIDNIGHT, file });
        let backups = NodeBackups { scheduled, ..NodeBackups::default() };
        let node = |id| NodeBackupStatus { node: NodeId(id), name: String::new(), backups: backups.clone() };
        BackupStatus {
            schedule: Some(schedule()),
            round: 0,
            keys,
            nodes: [1, 2, 3].map(node).into(),
            key_holder: None,
        }
    }

    /// How many nodes each node waits for.
    fn turns(status: &BackupStatus, elapsed: Span) -> [Option<u64>; 3] {
        [1, 2, 3].map(|id| Some(status.turn_delay(NodeId(id), MIDNIGHT.plus(elapsed))?.0 / TURN_TIMEOUT.0))
    }

    #[test]
    fn the_nodes_spread_their_backups_over_the_interval() {
        assert_eq!(turns(&status(), Span::hours(7)), [None; 3]);
        assert_eq!(turns(&status(), Span::hours(8)), [None, Some(0), None]);
        assert_eq!(turns(&status(), Span::hours(16)), [None, Some(0), Some(1)]);
        assert_eq!(turns(&status(), Span::hours(24)), [Some(0), Some(1), Some(2)]);
    }

    #[test]
    fn a_request_a_new_key_or_a_new_ca_makes_all_nodes_due_in_turn() {
        for changed in [
            BackupStatus { round: 1, ..status() },
            BackupStatus { keys: BackupKeys { generation: 2, ..status().keys }, ..status() },
            BackupStatus { keys: BackupKeys { ca: "second".to_owned(), ..status().keys }, ..status() },
        ] {
            assert_eq!(turns(&changed, Span(0)), [Some(0), Some(1), Some(2)]);
            assert_eq!(turns(&BackupStatus { schedule: None, ..changed }, Span(0)), [None; 3]);
        }
    }

    #[test]
    fn only_a_failure_without_a_file_is_tried_again() {
        let mut status = status();
        for (node, has_file) in status.nodes.iter_mut().zip([true, false]) {
            node.backups.failure = Some(BackupFailure { at: MIDNIGHT, message: String::new(), has_file });
        }
        assert_eq!(turns(&status, Span::minutes(14)), [None; 3]);
        assert_eq!(turns(&status, RETRY_DELAY), [None, Some(0), None]);
    }

    #[test]
    fn an_invalid_schedule_names_its_field() {
        assert_eq!(schedule().find_problem(), None);
        for (field, invalid) in [
            ("recipient", BackupSchedule { recipient: "pqr1.AAAA".to_owned(), ..schedule() }),
            (
                "recipient",
                BackupSchedule { recipient: schedule().recipient.replace("pqr", "pqk"), ..schedule() },
            ),
            ("folder", BackupSchedule { folder: "backups".to_owned(), ..schedule() }),
            ("folder", BackupSchedule { folder: "/a/../b".to_owned(), ..schedule() }),
            ("every", BackupSchedule { every: Span(0), ..schedule() }),
            ("keep", BackupSchedule { keep: 0, ..schedule() }),
        ] {
            assert_eq!(invalid.find_problem().unwrap().0, field);
        }
    }

    #[test]
    fn each_wrong_or_missing_character_of_a_recipient_is_refused() {
        let stored = schedule().recipient;
        let printed = add_recipient_checksum(&stored);
        assert_eq!(printed, format!("{stored}.2b7957f9"));
        for text in [&stored, &printed] {
            assert_eq!(normalize_recipient(&format!("\u{feff}{text} \r")).unwrap(), stored);
        }
        for index in 0..printed.len() {
            for replacement in ["", "z"] {
                let mut typo = printed.clone();
                typo.replace_range(index..=index, replacement);
                let Ok(recipient) = normalize_recipient(&typo) else { continue };
                let mistyped = BackupSchedule { recipient, ..schedule() };
                assert!(mistyped.find_problem().is_some(), "{typo}");
            }
        }
    }
}

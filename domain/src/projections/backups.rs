//! Whether the realm has a backup that is worth restoring. Only completed files count.

use crate::state::backups::{BackupStatus, CompletedBackup, NodeBackupStatus};
use crate::types::finding::{Finding, FindingCode};
use crate::types::ids::NodeId;
use crate::types::time::{Span, Timestamp};
use crate::types::utc;

/// When a backup is old in a realm without a schedule.
pub const MAX_MANUAL_AGE: Span = Span::days(7);
/// The commands that start scheduled backups.
const SCHEDULE_COMMANDS: &str =
    "passquorum backup keygen FILE, then passquorum backup schedule set --recipient KEY";

impl BackupStatus {
    fn completed(&self) -> impl Iterator<Item = &CompletedBackup> {
        self.nodes.iter().flat_map(|node| node.backups.scheduled.iter().chain(&node.backups.manual))
    }

    /// When the last backup with the newest data key was completed. Profiles in the directory may need that key.
    #[must_use]
    pub fn last_with_newest_key(&self) -> Option<Timestamp> {
        let backups = self.completed().filter(|backup| backup.file.keys.generation == self.keys.generation);
        backups.map(|backup| backup.at).max()
    }

    /// A node may miss one turn, and take an hour for the next.
    fn max_age(&self) -> Span {
        self.schedule.as_ref().map_or(MAX_MANUAL_AGE, |schedule| {
            Span(schedule.every.0.saturating_mul(2).saturating_add(Span::hours(1).0))
        })
    }

    /// The time of the last backup, if it is recent and has the realm's present keys.
    ///
    /// # Errors
    /// A sentence that says why the realm needs a backup.
    pub fn check_current(&self, now: Timestamp) -> Result<Timestamp, String> {
        let backups = self.completed().filter(|backup| backup.file.keys == self.keys);
        match backups.map(|backup| backup.at).max() {
            Some(at) if now.since(at) <= self.max_age() => Ok(at),
            Some(at) => Err(format!("No backup was completed since {}.", utc::format(at))),
            None if self.last_with_newest_key().is_some() => {
                Err("The last backup is older than the realm's CA or its key for offline reset.".to_owned())
            }
            None => Err(self
                .describe_missing_key()
                .unwrap_or_else(|| "No node has recorded a completed backup.".to_owned())),
        }
    }

    fn describe_missing_key(&self) -> Option<String> {
        (self.completed().next().is_some() && self.last_with_newest_key().is_none()).then(|| {
            let generation = self.keys.generation;
            format!("The last backup lacks data key {generation}. Restoring it would lose the security questions that this key encrypts.")
        })
    }

    /// For a rotation of the data key.
    #[must_use]
    pub fn rotation_warning(&self) -> String {
        let next = self.describe_next_backup();
        format!(
            "this leads to a new data key. Earlier backups cannot decrypt the security questions that are saved with it. {next}"
        )
    }

    /// The removal of a node that holds keys starts a rotation.
    #[must_use]
    pub fn removal_warning(&self, node: NodeId) -> Option<String> {
        self.nodes.iter().any(|holder| holder.node == node).then(|| self.rotation_warning())
    }

    /// For a rotation of the key for offline reset.
    #[must_use]
    pub fn offline_rotation_warning(&self) -> String {
        let next = self.describe_next_backup();
        format!(
            "earlier backups lack the new key, so after restoring one, offline reset fails on computers that use it. {next}"
        )
    }

    /// For a step after which profiles need the newest key. Every backup has the first key.
    #[must_use]
    pub fn missing_key_warning(&self) -> Option<String> {
        let generation = self.keys.generation;
        if generation <= 1 || self.last_with_newest_key().is_some() {
            return None;
        }
        let remedy = self.remedy();
        Some(format!(
            "no backup with data key {generation} is recorded. Restoring an older backup loses the security questions of all migrated profiles. {remedy}"
        ))
    }

    fn describe_next_backup(&self) -> &'static str {
        match self.schedule {
            Some(_) => "The nodes then take new backups; see: passquorum backup schedule show",
            None => "Take a new backup afterwards: passquorum backup FILE",
        }
    }

    /// Asks for the private key to be taken off its node.
    #[must_use]
    pub fn key_request(&self) -> Option<String> {
        let NodeBackupStatus { node, name, .. } =
            self.nodes.iter().find(|one| Some(one.node) == self.key_holder)?;
        Some(format!(
            "The key that opens the backups is still on {name} (node {node}), and would be lost with it. On its host, run: passquorum backup key export FILE"
        ))
    }

    /// Asks for the files to be copied off the hosts.
    #[must_use]
    pub fn copy_request(&self) -> Option<String> {
        self.schedule.as_ref().filter(|schedule| schedule.command.is_none() && !schedule.off_host)?;
        Some("Backups stay on the hosts of the nodes, and would be lost with them. Have them copied elsewhere, then run: passquorum backup schedule set --off-host".to_owned())
    }

    /// How to get a new backup.
    #[must_use]
    pub fn remedy(&self) -> String {
        match self.schedule {
            Some(_) => {
                "Let each node take one, and see what fails: passquorum backup schedule run".to_owned()
            }
            None => format!("Take one with passquorum backup FILE, or schedule them: {SCHEDULE_COMMANDS}"),
        }
    }

    /// Without a schedule there is at most a notice, which changes no exit code.
    #[must_use]
    pub fn findings(&self, now: Timestamp) -> Vec<Finding> {
        let missing_key = self
            .describe_missing_key()
            .map(|message| Finding::new(FindingCode::BackupLacksKey, message, self.remedy()));
        self.nodes.iter().filter_map(|node| self.node_finding(node, now)).chain(missing_key).collect()
    }

    fn node_finding(&self, status: &NodeBackupStatus, now: Timestamp) -> Option<Finding> {
        let schedule = self.schedule.as_ref()?;
        let NodeBackupStatus { node, name, backups } = status;
        if let Some(failure) = &backups.failure {
            let problem = match backups.scheduled.as_ref().filter(|_| failure.has_file) {
                None => "could not write its scheduled backup",
                Some(last) if schedule.history && !last.file.history => {
                    "wrote its backup without the history"
                }
                Some(_) => "wrote its backup, but could not pass it on or delete older ones",
            };
            let remedy = "Fix the cause on its host, then run: passquorum backup schedule run";
            let finding =
                Finding::new(FindingCode::BackupFailing, format!("{name} (node {node}) {problem}."), remedy);
            return Some(finding.on(*node).with_diagnostic(&failure.message));
        }
        let last = backups.scheduled.as_ref().filter(|last| now.since(last.at) > self.max_age())?;
        let message =
            format!("{name} (node {node}) has completed no scheduled backup since {}.", utc::format(last.at));
        Some(Finding::new(FindingCode::BackupOld, message, self.remedy()).on(*node))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::backups::{BackupFailure, BackupKeys, BackupSchedule, BackupSummary, NodeBackups};
    use crate::types::ids::NodeId;

    fn day(number: u32) -> Timestamp {
        Timestamp(Span::days(number).0)
    }

    /// One node, with a backup from day 0.
    fn status(every: Option<Span>) -> BackupStatus {
        let keys = BackupKeys { generation: 1, ca: String::new(), offline: None };
        let file = BackupSummary { path: String::new(), bytes: 1, history: false, keys: keys.clone() };
        let backups =
            NodeBackups { scheduled: Some(CompletedBackup { at: day(0), file }), ..NodeBackups::default() };
        let schedule = every.map(|every| BackupSchedule { every, ..BackupSchedule::new(String::new()) });
        let nodes = vec![NodeBackupStatus { node: NodeId(1), name: "one".to_owned(), backups }];
        BackupStatus { schedule, round: 0, keys, nodes, key_holder: None }
    }

    fn codes(status: &BackupStatus, now: Timestamp) -> Vec<FindingCode> {
        status.findings(now).iter().map(|finding| finding.code).collect()
    }

    #[test]
    fn an_old_backup_is_a_finding_only_under_a_schedule() {
        let manual = status(None);
        assert_eq!([7, 8].map(|days| manual.check_current(day(days)).is_ok()), [true, false]);
        assert!(codes(&manual, day(8)).is_empty());
        let daily = status(Some(Span::days(1)));
        assert_eq!([2, 3].map(|days| daily.check_current(day(days)).is_ok()), [true, false]);
        assert!(codes(&daily, day(2)).is_empty());
        assert_eq!(codes(&daily, day(3)), [FindingCode::BackupOld]);
    }

    #[test]
    fn a_backup_without_the_newest_key_is_not_current() {
        let mut status = status(None);
        status.keys.generation = 2;
        assert!(status.check_current(day(0)).unwrap_err().contains("data key 2"));
        assert_eq!(codes(&status, day(0)), [FindingCode::BackupLacksKey]);
    }

    #[test]
    fn a_backup_with_a_former_ca_is_not_current() {
        let mut status = status(None);
        status.keys.ca = "second".to_owned();
        assert!(status.check_current(day(0)).unwrap_err().contains("CA"));
    }

    #[test]
    fn a_failed_attempt_is_no_backup() {
        let mut status = status(Some(Span::days(1)));
        let failure = Some(BackupFailure { at: day(0), message: "disk full".to_owned(), has_file: false });
        status.nodes[0].backups = NodeBackups { failure, ..NodeBackups::default() };
        assert!(status.check_current(day(0)).is_err());
        assert_eq!(codes(&status, day(0)), [FindingCode::BackupFailing]);
    }
}

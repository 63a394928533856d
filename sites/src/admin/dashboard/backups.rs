//! Each node's last completed backup.

use passquorum_domain::state::RealmState;
use passquorum_sites_engine::locale::Texts;

pub(super) struct BackupOverview {
    pub(super) is_scheduled: bool,
    pub(super) rows: Vec<BackupRow>,
}

pub(super) struct BackupRow {
    pub(super) node: String,
    pub(super) completed: String,
    pub(super) path: String,
    pub(super) notes: String,
}

pub(super) fn build_overview(state: &RealmState, texts: &Texts) -> BackupOverview {
    let status = state.backup_status();
    let mut rows = Vec::new();
    for node in &status.nodes {
        let last = node.backups.last_completed();
        let notes = [
            last.map(|last| if last.file.history { "With the history." } else { "Without the history." }),
            last.filter(|last| last.file.keys != status.keys).map(|_| "Older than the realm’s keys."),
            node.backups.failure.as_ref().map(|_| "The last attempt failed."),
        ];
        rows.push(BackupRow {
            node: format!("{} (node {})", node.name, node.node),
            completed: last.map_or_else(|| "never".to_owned(), |last| texts.format_time(last.at)),
            path: last.map(|last| last.file.path.clone()).unwrap_or_default(),
            notes: notes.into_iter().flatten().collect::<Vec<_>>().join(" "),
        });
    }
    BackupOverview { is_scheduled: status.schedule.is_some(), rows }
}

//! The schedule of backups, and each node's last completed one.

use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_sites_engine::locale::{Texts, text};

pub(super) struct BackupOverview {
    /// In words. None if there is none.
    pub(super) schedule: Option<String>,
    /// The name of a node on which the schedule can be changed.
    pub(super) voter: String,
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
    let schedule = status.schedule.map(|schedule| {
        let every = texts.format(&text::describe_span(schedule.every));
        format!(
            "The time between two backups of a node is {every}, and each node keeps its last {}.",
            schedule.keep
        )
    });
    let voter = state.instances().find(|node| node.is_active() && node.role == NodeRole::Voter);
    BackupOverview { schedule, voter: voter.map(|node| node.name.clone()).unwrap_or_default(), rows }
}

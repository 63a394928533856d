//! The check of the last backup.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use super::request::{check_from_error, with_timeout};
use crate::cli::client::LocalClient;
use crate::cli::commands::backup_warning::LOCAL_STATUS_PATH;
use crate::host::data_dir::DataDir;
use passquorum_domain::state::backups::BackupStatus;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;

pub(super) async fn check_age(client: &LocalClient, data: &DataDir, now: Timestamp) -> DoctorCheck {
    if data.is_test_copy() {
        return CheckCategory::Backup.ok("A test copy needs no backup.");
    }
    let status: BackupStatus = match with_timeout(client.get(LOCAL_STATUS_PATH)).await {
        Ok(status) => status,
        Err(error) => return check_from_error(CheckCategory::Backup, CheckVerdict::Unknown, &error),
    };
    match status.check_current(now) {
        Ok(at) => CheckCategory::Backup.ok(format!("The last backup was completed at {}. Only passquorum backup verify shows whether you can open it.", utc::format(at))),
        Err(problem) => CheckCategory::Backup.finding(CheckVerdict::Warning, problem, status.remedy()),
    }
}

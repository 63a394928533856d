//! The check of the last backup. Below feature level 9 the realm knows only when one began, from the audit.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use super::request::{check_from_error, with_timeout};
use crate::cli::client::{ClientError, LocalClient};
use crate::cli::commands::backup_warning::LOCAL_STATUS_PATH;
use crate::host::data_dir::DataDir;
use passquorum_domain::projections::backups::MAX_MANUAL_AGE;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::backups::BackupStatus;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use passquorum_sites::api::types::AuditResponse;

/// The most records that the API returns at a time.
const PAGE_SIZE: u64 = 1000;

/// What the audit says about backups.
#[derive(Clone, Copy)]
enum LastBackup {
    At(Timestamp),
    Never,
    /// There was none since this time, and older records are gone.
    NotSince(Timestamp),
}

pub(super) async fn check_age(
    client: &LocalClient,
    data: &DataDir,
    level: FeatureLevel,
    now: Timestamp,
) -> DoctorCheck {
    if data.is_test_copy() {
        return CheckCategory::Backup.ok("A test copy needs no backup.");
    }
    let check = if level >= FeatureLevel::NINTH {
        with_timeout(client.get::<BackupStatus>(LOCAL_STATUS_PATH))
            .await
            .map(|status| evaluate_status(&status, now))
    } else {
        with_timeout(find_last_backup(client, now)).await.map(|last| evaluate_age(last, now))
    };
    check.unwrap_or_else(|error| check_from_error(CheckCategory::Backup, CheckVerdict::Unknown, &error))
}

fn evaluate_status(status: &BackupStatus, now: Timestamp) -> DoctorCheck {
    match status.check_current(now) {
        Ok(at) => CheckCategory::Backup.ok(format!("The last backup was completed at {}. Only passquorum backup verify shows whether you can open it.", utc::format(at))),
        Err(problem) => CheckCategory::Backup.finding(CheckVerdict::Warning, problem, status.remedy()),
    }
}

/// Reads the audit from its end.
async fn find_last_backup(client: &LocalClient, now: Timestamp) -> Result<LastBackup, ClientError> {
    let mut end = client.get::<AuditResponse>("/api/v1/audit?limit=1").await?.last;
    while end > 0 {
        let after = end.saturating_sub(PAGE_SIZE);
        let AuditResponse { records, .. }: AuditResponse =
            client.get(&format!("/api/v1/audit?after={after}&limit={PAGE_SIZE}")).await?;
        if let Some(backup) = records.iter().rfind(|record| record.event == AuditEvent::BackupBegun) {
            return Ok(LastBackup::At(backup.at));
        }
        let first = records.first();
        if first.is_none_or(|first| first.seq > after + 1) {
            return Ok(LastBackup::NotSince(first.map_or(now, |first| first.at)));
        }
        end = after;
    }
    Ok(LastBackup::Never)
}

fn evaluate_age(last: LastBackup, now: Timestamp) -> DoctorCheck {
    let finding = |verdict, message| {
        CheckCategory::Backup.finding(
            verdict,
            message,
            "Take one, and keep it off this host: passquorum backup FILE",
        )
    };
    match last {
        LastBackup::At(at) => {
            let message = format!("The last backup began at {}.", utc::format(at));
            if now.since(at) > MAX_MANUAL_AGE {
                finding(CheckVerdict::Warning, message)
            } else {
                let remedy = "Below feature level 9 it is unknown whether it was completed: passquorum backup verify FILE";
                CheckCategory::Backup.finding(CheckVerdict::Note, message, remedy)
            }
        }
        LastBackup::Never => finding(CheckVerdict::Warning, "This realm has no backup.".to_owned()),
        LastBackup::NotSince(since) => finding(
            if now.since(since) > MAX_MANUAL_AGE { CheckVerdict::Warning } else { CheckVerdict::Unknown },
            format!(
                "No backup began since {}, and the audit log reaches no further back.",
                utc::format(since)
            ),
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::time::Span;

    #[test]
    fn a_backup_is_old_after_a_week_and_a_short_audit_proves_nothing() {
        let then = Timestamp(1000);
        let after = |days, last| evaluate_age(last, then.plus(Span::days(days))).verdict;
        assert_eq!(
            [7, 8].map(|days| after(days, LastBackup::At(then))),
            [CheckVerdict::Note, CheckVerdict::Warning]
        );
        assert_eq!(
            [7, 8].map(|days| after(days, LastBackup::NotSince(then))),
            [CheckVerdict::Unknown, CheckVerdict::Warning]
        );
    }
}

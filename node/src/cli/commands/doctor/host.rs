//! The checks of this host: clock, disk and certificates. They warn at the limits of `ops/prometheus/alerts.yml`.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use crate::cli::commands::format_date;
use crate::host::data_dir::DataDir;
use crate::keys::ca::validity_of_pem;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::ports::ClusterStatus;
use passquorum_domain::projections::expiries::CA_WARNING_PERIOD;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};

const MAX_CLOCK_DRIFT: Span = Span::seconds(5);
const MIB: u64 = 1024 * 1024;
/// With less room, the next snapshot may not fit.
const MIN_FREE_BYTES: u64 = 100 * MIB;
const CERTIFICATE_WARNING_PERIOD: Span = Span::days(14);

pub(super) fn check_clock(cluster: &ClusterStatus) -> DoctorCheck {
    const CLOCK_REMEDY: &str = "Set the clocks of all nodes by NTP. On each host, run: timedatectl";
    let Some(ahead_ms) = cluster.clock_ahead_ms else {
        let verdict = if cluster.clock_fit { CheckVerdict::Note } else { CheckVerdict::Wrong };
        return CheckCategory::Clock.finding(
            verdict,
            "This node has not compared its clock with another voter's.",
            CLOCK_REMEDY,
        );
    };
    let drift = Span(ahead_ms.unsigned_abs());
    let seconds = format!("{}.{} s", drift.0 / 1000, drift.0 % 1000 / 100);
    if !cluster.clock_fit {
        let side = if ahead_ms < 0 { "behind" } else { "ahead of" };
        CheckCategory::Clock.finding(
            CheckVerdict::Wrong,
            format!("This node's clock is {seconds} {side} the other voters'."),
            CLOCK_REMEDY,
        )
    } else if drift > MAX_CLOCK_DRIFT {
        // If only one other voter answers, its clock may be the wrong one.
        CheckCategory::Clock.finding(
            CheckVerdict::Warning,
            format!("This node's clock and another voter's are {seconds} apart."),
            CLOCK_REMEDY,
        )
    } else {
        CheckCategory::Clock
            .ok(format!("This node's clock is {seconds} off the median of the other voters'."))
    }
}

pub(super) fn check_disk(data: &DataDir) -> DoctorCheck {
    let dir = data.path().display();
    match rustix::fs::statvfs(data.path()) {
        Ok(disk) => {
            let [free, size] =
                [disk.f_bavail, disk.f_blocks].map(|blocks| blocks.saturating_mul(disk.f_frsize));
            let message = format!("{} of {} MiB are free for {dir}.", free / MIB, size / MIB);
            let remedy = format!(
                "Free some space, but do not remove anything from the node's store folder. Start with: df -h {dir}"
            );
            match free_space_verdict(free, size) {
                CheckVerdict::Ok => CheckCategory::Disk.ok(message),
                verdict => CheckCategory::Disk.finding(verdict, message, remedy),
            }
        }
        Err(error) => CheckCategory::Disk.finding(
            CheckVerdict::Unknown,
            format!("{dir}: {error}"),
            format!("Run: df -h {dir}"),
        ),
    }
}

fn free_space_verdict(free: u64, size: u64) -> CheckVerdict {
    if free < MIN_FREE_BYTES {
        CheckVerdict::Wrong
    } else if free < size / 10 {
        CheckVerdict::Warning
    } else {
        CheckVerdict::Ok
    }
}

pub(super) fn check_certificates(
    data: &DataDir,
    node_status: &NodeStatus,
    now: Timestamp,
) -> Vec<DoctorCheck> {
    const NODE_REMEDY: &str = "A running node renews it by itself while the realm has a leader. On its host, run: passquorum node renew";
    const SITE_REMEDY: &str = "Copy a new one to the files that site.certificate and site.key name in node.toml. Without these settings, run: passquorum node renew";
    // The finding knows whether the node can still renew.
    let expired_remedy = |node: NodeId| {
        let mut findings = node_status.findings.iter().filter(|finding| finding.node == Some(node));
        findings
            .find(|finding| finding.code == FindingCode::NodeCertificateExpired)
            .map(|finding| finding.remedy.as_str())
    };
    let nodes = node_status.cluster.members.iter().filter_map(|member| {
        let label = format!("of {} (node {})", member.name, member.id);
        Some(check_expiry(
            &label,
            *node_status.certificates.get(&member.id)?,
            now,
            CERTIFICATE_WARNING_PERIOD,
            expired_remedy(member.id).unwrap_or(NODE_REMEDY),
        ))
    });
    let site = node_status.site_certificate.map(|expires_at| {
        let remedy = expired_remedy(node_status.cluster.node).unwrap_or(SITE_REMEDY);
        check_expiry("for browsers", expires_at, now, CERTIFICATE_WARNING_PERIOD, remedy)
    });
    let file = data.keys_dir().join("authority.crt");
    let ca = match std::fs::read_to_string(&file).ok().as_deref().and_then(validity_of_pem) {
        Some(validity) => check_ca(validity.until, now),
        None => {
            let message = format!("{} cannot be read as a certificate.", file.display());
            CheckCategory::Certificates.finding(
                CheckVerdict::Warning,
                message,
                "Copy it from another node before this one restarts.",
            )
        }
    };
    nodes.chain(site).chain([ca]).collect()
}

fn check_ca(expires_at: Timestamp, now: Timestamp) -> DoctorCheck {
    let remedy = if now < expires_at {
        "Replace it before then. The realm keeps serving, and users keep their methods: passquorum keys rotate-ca"
    } else {
        "Nodes can no longer connect. Restore the latest backup with passquorum restore and its option --new-ca; what changed after that backup is lost."
    };
    check_expiry("of the realm's CA", expires_at, now, CA_WARNING_PERIOD, remedy)
}

fn check_expiry(
    label: &str,
    expires_at: Timestamp,
    now: Timestamp,
    warning_period: Span,
    remedy: &str,
) -> DoctorCheck {
    let message = |verb| format!("The certificate {label} {verb} on {}.", format_date(expires_at));
    if expires_at <= now {
        CheckCategory::Certificates.finding(CheckVerdict::Wrong, message("expired"), remedy)
    } else if expires_at.since(now) < warning_period {
        CheckCategory::Certificates.finding(CheckVerdict::Warning, message("expires"), remedy)
    } else {
        CheckCategory::Certificates.ok(message("expires"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_warns_below_a_tenth_and_is_wrong_when_nearly_full() {
        let of = |free| free_space_verdict(free * MIB, 10_000 * MIB);
        assert_eq!(
            [1000, 999, 100, 99].map(of),
            [CheckVerdict::Ok, CheckVerdict::Warning, CheckVerdict::Warning, CheckVerdict::Wrong]
        );
    }

    #[test]
    fn the_advice_for_an_expiring_ca_keeps_the_realm() {
        let advice = |now| format!("{:?}", check_ca(Timestamp(1000), Timestamp(now)));
        assert!(advice(0).contains("keys rotate-ca"));
        assert!(advice(1000).contains("--new-ca"));
    }

    #[test]
    fn a_certificate_warns_before_it_expires() {
        let now = Timestamp(1000);
        let of =
            |days| check_expiry("", now.plus(Span::days(days)), now, CERTIFICATE_WARNING_PERIOD, "").verdict;
        assert_eq!([14, 13, 0].map(of), [CheckVerdict::Ok, CheckVerdict::Warning, CheckVerdict::Wrong]);
    }
}

//! The lines about this host's clock, disk and certificates: the findings of `status`, or else what was measured.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use crate::cli::commands::format_date;
use crate::host::data_dir::DataDir;
use crate::host::own_files::{self, DiskSpace};
use crate::keys::ca::validity_of_pem;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::projections::findings::{Finding, FindingCode, Severity};

pub(super) fn own_findings(status: &NodeStatus) -> impl Iterator<Item = &Finding> {
    status.findings.iter().filter(move |finding| finding.node == Some(status.cluster.node))
}

pub(super) fn check_clock(status: &NodeStatus) -> Vec<DoctorCheck> {
    let measured = match status.cluster.clock_ahead_ms.map(i64::unsigned_abs) {
        Some(ms) => CheckCategory::Clock.ok(format!(
            "This node's clock is {}.{} s off the median of the other voters'.",
            ms / 1000,
            ms % 1000 / 100
        )),
        None => CheckCategory::Clock.finding(
            CheckVerdict::Note,
            "This node has not compared its clock with another voter's.",
            "Set the clocks of all nodes by NTP. On each host, run: timedatectl",
        ),
    };
    let findings = own_findings(status).filter(|finding| finding.code == FindingCode::ClockSkew);
    CheckCategory::Clock.findings_or(findings, [measured])
}

pub(super) fn check_disk<'a>(data: &DataDir, own: impl Iterator<Item = &'a Finding>) -> Vec<DoctorCheck> {
    let dir = data.path().display();
    let measured = match DiskSpace::read(data) {
        Ok(space) => CheckCategory::Disk.ok(space.describe(data)),
        Err(error) => CheckCategory::Disk.finding(
            CheckVerdict::Unknown,
            format!("{dir}: {error}"),
            format!("Run: df -h {dir}"),
        ),
    };
    // A frozen node reports nothing.
    let unreported = CheckCategory::Disk.findings_or(own_files::check_disk(data).as_ref(), [measured]);
    let reported =
        own.filter(|finding| matches!(finding.code, FindingCode::DiskLow | FindingCode::DiskFailed));
    CheckCategory::Disk.findings_or(reported, unreported)
}

pub(super) fn check_certificates(data: &DataDir, status: &NodeStatus) -> Vec<DoctorCheck> {
    let file = data.keys_dir().join("authority.crt");
    let ca_expiry = std::fs::read_to_string(&file)
        .ok()
        .as_deref()
        .and_then(validity_of_pem)
        .map(|validity| validity.until);
    let nodes = status.cluster.members.iter().map(|member| {
        (format!("of {} (node {})", member.name, member.id), status.certificates.get(&member.id).copied())
    });
    let others = [
        ("that this node presents".to_owned(), status.site_certificate),
        ("of the realm's CA".to_owned(), ca_expiry),
    ];
    // A node with a wrong clock judges no dates.
    let dates = nodes.chain(others).filter(|_| status.cluster.clock_fit).filter_map(|(label, expiry)| {
        Some(
            CheckCategory::Certificates
                .ok(format!("The certificate {label} expires on {}.", format_date(expiry?))),
        )
    });
    let findings = status.findings.iter().filter(|finding| is_about_certificate(finding));
    let mut checks = CheckCategory::Certificates.findings_or(findings, dates);
    if ca_expiry.is_none() {
        checks.push(CheckCategory::Certificates.finding(
            CheckVerdict::Warning,
            format!("{} cannot be read as a certificate.", file.display()),
            "Copy it from another node before this one restarts.",
        ));
    }
    checks
}

fn is_about_certificate(finding: &Finding) -> bool {
    match finding.code {
        FindingCode::CertificateExpired
        | FindingCode::CertificateNotYetValid
        | FindingCode::CertificateUnused
        | FindingCode::NodeCertificateExpired => true,
        // Other dates are notes.
        FindingCode::Expiring => finding.severity != Severity::Note,
        _ => false,
    }
}

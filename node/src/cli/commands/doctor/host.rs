//! The checks of this host: clock, disk and certificates. They warn at the limits of `ops/prometheus/alerts.yml`.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use crate::cli::commands::{day, status};
use crate::host::data_dir::DataDir;
use crate::keys::ca::validity_of_pem;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::ports::ClusterStatus;
use passquorum_domain::types::time::{Span, Timestamp};

const MAX_CLOCK_DRIFT: Span = Span::seconds(5);
const MIB: u64 = 1024 * 1024;
/// With less room, the next snapshot may not fit.
const MIN_FREE_BYTES: u64 = 100 * MIB;
const CERTIFICATE_WARNING_PERIOD: Span = Span::days(14);
/// A new authority means a new realm, which needs planning.
const CA_WARNING_PERIOD: Span = Span::days(180);

pub(super) fn clock(cluster: &ClusterStatus) -> DoctorCheck {
    const CLOCK_REMEDY: &str = "Set the clocks of all nodes by NTP. On each host, run: timedatectl";
    let Some(ahead) = cluster.clock_ahead_ms else {
        let verdict = if cluster.clock_fit { CheckVerdict::Note } else { CheckVerdict::Wrong };
        return CheckCategory::Clock.found(
            verdict,
            "This node has not compared its clock with another voter's.",
            CLOCK_REMEDY,
        );
    };
    let off = Span(ahead.unsigned_abs());
    let seconds = format!("{}.{} s", off.0 / 1000, off.0 % 1000 / 100);
    if !cluster.clock_fit {
        let side = if ahead < 0 { "behind" } else { "ahead of" };
        CheckCategory::Clock.found(
            CheckVerdict::Wrong,
            format!("This node's clock is {seconds} {side} the other voters'."),
            CLOCK_REMEDY,
        )
    } else if off > MAX_CLOCK_DRIFT {
        // If only one other voter answers, its clock may be the wrong one.
        CheckCategory::Clock.found(
            CheckVerdict::Warning,
            format!("This node's clock and another voter's are {seconds} apart."),
            CLOCK_REMEDY,
        )
    } else {
        CheckCategory::Clock
            .ok(format!("This node's clock is {seconds} off the median of the other voters'."))
    }
}

pub(super) fn disk(data: &DataDir) -> DoctorCheck {
    let dir = data.path().display();
    match rustix::fs::statvfs(data.path()) {
        Ok(disk) => {
            let [free, size] =
                [disk.f_bavail, disk.f_blocks].map(|blocks| blocks.saturating_mul(disk.f_frsize));
            let what = format!("{} of {} MiB are free for {dir}.", free / MIB, size / MIB);
            let remedy = format!(
                "Free some space, but do not remove anything from the node's store folder. Start with: df -h {dir}"
            );
            match room(free, size) {
                CheckVerdict::Ok => CheckCategory::Disk.ok(what),
                verdict => CheckCategory::Disk.found(verdict, what, remedy),
            }
        }
        Err(error) => CheckCategory::Disk.found(
            CheckVerdict::Unknown,
            format!("{dir}: {error}"),
            format!("Run: df -h {dir}"),
        ),
    }
}

fn room(free: u64, size: u64) -> CheckVerdict {
    if free < MIN_FREE_BYTES {
        CheckVerdict::Wrong
    } else if free < size / 10 {
        CheckVerdict::Warning
    } else {
        CheckVerdict::Ok
    }
}

pub(super) fn certificates(data: &DataDir, told: &NodeStatus, now: Timestamp) -> Vec<DoctorCheck> {
    const NODE_REMEDY: &str = "A running node renews it by itself while the realm has a leader. On its host, run: passquorum node renew";
    const SITE_REMEDY: &str = "Copy a new one to the files that site.certificate and site.key name in node.toml. Without these settings, run: passquorum node renew";
    const CA_REMEDY: &str = "It cannot be replaced. Create a new realm, and move the configuration to it: passquorum config export --portable FILE";
    let nodes = told.cluster.members.iter().filter_map(|member| {
        let which = format!("of {} (node {})", member.name, member.id);
        Some(expiry(
            &which,
            *told.certificates.get(&member.id)?,
            now,
            CERTIFICATE_WARNING_PERIOD,
            NODE_REMEDY,
        ))
    });
    let site = told
        .site_certificate
        .map(|end| expiry("for browsers", end, now, CERTIFICATE_WARNING_PERIOD, SITE_REMEDY));
    let file = data.keys().join("authority.crt");
    let authority = match std::fs::read_to_string(&file).ok().as_deref().and_then(validity_of_pem) {
        Some(valid) => expiry("of the realm's CA", valid.until, now, CA_WARNING_PERIOD, CA_REMEDY),
        None => {
            let what = format!("{} cannot be read as a certificate.", file.display());
            CheckCategory::Certificates.found(
                CheckVerdict::Warning,
                what,
                "Copy it from another node before this one restarts.",
            )
        }
    };
    let early =
        status::early_certificates(told, now).map(|finding| CheckCategory::Certificates.adopt(finding));
    nodes.chain(site).chain([authority]).chain(early).collect()
}

fn expiry(which: &str, end: Timestamp, now: Timestamp, notice: Span, remedy: &str) -> DoctorCheck {
    let what = |verb| format!("The certificate {which} {verb} on {}.", day(end));
    if end <= now {
        CheckCategory::Certificates.found(CheckVerdict::Wrong, what("expired"), remedy)
    } else if end.since(now) < notice {
        CheckCategory::Certificates.found(CheckVerdict::Warning, what("expires"), remedy)
    } else {
        CheckCategory::Certificates.ok(what("expires"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_warns_below_a_tenth_and_is_wrong_when_nearly_full() {
        let of = |free| room(free * MIB, 10_000 * MIB);
        assert_eq!(
            [1000, 999, 100, 99].map(of),
            [CheckVerdict::Ok, CheckVerdict::Warning, CheckVerdict::Warning, CheckVerdict::Wrong]
        );
    }

    #[test]
    fn a_certificate_warns_before_it_expires() {
        let now = Timestamp(1000);
        let of = |days| expiry("", now.plus(Span::days(days)), now, CERTIFICATE_WARNING_PERIOD, "").verdict;
        assert_eq!([14, 13, 0].map(of), [CheckVerdict::Ok, CheckVerdict::Warning, CheckVerdict::Wrong]);
    }
}

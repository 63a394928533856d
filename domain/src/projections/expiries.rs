//! Known dates, and the findings about those that are near or past.

use crate::state::RealmState;
use crate::state::instance::Instance;
use crate::types::finding::{Effect, Finding, FindingCode, Severity};
use crate::types::health_report::{Expiry, ExpiryKind};
use crate::types::time::{Span, Timestamp};
use crate::types::utc;

pub const WARNING_PERIOD: Span = Span::days(14);
/// A new CA must first reach every load balancer and client.
const CA_WARNING_PERIOD: Span = Span::days(180);

/// The dates of the nodes' certificates and of the API tokens that are still valid.
#[must_use]
pub fn from_state(state: &RealmState, now: Timestamp) -> Vec<Expiry> {
    let certificates = state.instances().filter(|node| !node.is_removed()).filter_map(|node| {
        let at = state.certificate_expiry(node.id)?;
        Some(Expiry { kind: ExpiryKind::NodeCertificate, subject: Expiry::node_subject(node.id), at })
    });
    let tokens = state.api_tokens().filter_map(|token| {
        let at = token.expires_at.filter(|at| now < *at)?;
        // Names are not unique.
        Some(Expiry { kind: ExpiryKind::ApiToken, subject: format!("{} ({})", token.name, token.id), at })
    });
    certificates.chain(tokens).collect()
}

/// A finding if the date is near. Except for the CA, what fails after the date is reported where it fails.
#[must_use]
pub fn expiring_finding(expiry: &Expiry, state: &RealmState, now: Timestamp) -> Option<Finding> {
    let Expiry { kind, subject, at } = expiry;
    if *kind == ExpiryKind::CaCertificate && *at <= now {
        let message = "The certificate of the realm's CA has expired, so nodes can no longer connect.";
        let remedy = "Restore the latest backup with passquorum backup restore and its option --new-ca; what changed after that backup is lost.";
        return Some(
            Finding::new(FindingCode::CertificateExpired, message, remedy)
                .about("CA")
                .with_effect(Effect::None),
        );
    }
    let period = if *kind == ExpiryKind::CaCertificate { CA_WARNING_PERIOD } else { WARNING_PERIOD };
    if *at <= now || at.since(now) > period {
        return None;
    }
    let (label, remedy) = match kind {
        ExpiryKind::AccessAccount => {
            ("The service account of", "Extend the account in the directory, or remove its expiry date.")
        }
        ExpiryKind::AccessPassword => (
            "The password of the service account of",
            "Change it in the directory and enter it with passquorum connection set, or let it never expire.",
        ),
        ExpiryKind::ControllerCertificate => {
            ("The certificate of the controller", "Renew the certificate on that controller.")
        }
        ExpiryKind::SiteCertificate if subject.starts_with("https://") => {
            ("The certificate for browsers of", "Renew it on the load balancer or proxy at that address.")
        }
        ExpiryKind::SiteCertificate => (
            "The certificate for browsers of",
            "Copy a new one to the files that site.certificate and site.key name in node.toml. Without these settings, run: passquorum node renew",
        ),
        ExpiryKind::NodeCertificate => (
            "The certificate of",
            "A running node renews it by itself while the realm has a leader. On its host, run: passquorum node renew",
        ),
        ExpiryKind::CaCertificate => (
            "The certificate of",
            "Nodes cannot connect after that. Replace it before then: passquorum key rotate-ca",
        ),
        ExpiryKind::ApiToken => (
            "The API token",
            "Give its program a new token from passquorum token create --api. Then revoke the old one with passquorum token revoke.",
        ),
    };
    let message = format!("{label} {subject} expires at {}.", utc::format(*at));
    let life = state.config().map_or(Span(0), |config| config.general.certificate_life);
    let finding = Finding::new(FindingCode::Expiring, message, remedy);
    Some(finding.about(format!("{} {subject}", kind.as_str())).with_severity(severity(
        *kind,
        at.since(now),
        life,
    )))
}

/// A short-lived certificate is always near its end. Its node renews it while a third of `life` is left.
fn severity(kind: ExpiryKind, time_left: Span, life: Span) -> Severity {
    let awaits_renewal = (life.0 / 4..life.0.saturating_mul(2)).contains(&time_left.0);
    match kind {
        ExpiryKind::CaCertificate => Severity::Warning,
        ExpiryKind::NodeCertificate | ExpiryKind::SiteCertificate if !awaits_renewal => Severity::Warning,
        _ => Severity::Note,
    }
}

/// The nodes whose certificates have expired.
#[must_use]
pub fn expired_node_findings(state: &RealmState, now: Timestamp) -> Vec<Finding> {
    let has_expired = |node: &&Instance| state.certificate_expiry(node.id).is_some_and(|at| at <= now);
    state
        .instances()
        .filter(|node| !node.is_removed())
        .filter(has_expired)
        .map(expired_node_finding)
        .collect()
}

fn expired_node_finding(node: &Instance) -> Finding {
    let Instance { id, name, role, .. } = node;
    let remedy = if role.holds_keys() {
        format!(
            "Start it: it renews the certificate by itself, unless the CA has expired too. If its host is lost for good: passquorum node replace {id}"
        )
    } else {
        format!(
            "A DMZ node cannot renew an expired certificate. Run passquorum node replace {id} on a voter, and passquorum node rejoin with its token on the node's host."
        )
    };
    let message = format!("The certificate of {name} (node {id}) has expired, so the other nodes refuse it.");
    Finding::new(FindingCode::NodeCertificateExpired, message, remedy).on(*id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_nodes_certificate_warns_once_its_renewal_is_overdue() {
        for (left, life, expected) in
            [(13, 90, Severity::Warning), (4, 10, Severity::Note), (2, 10, Severity::Warning)]
        {
            assert_eq!(severity(ExpiryKind::NodeCertificate, Span::days(left), Span::days(life)), expected);
        }
    }

    #[test]
    fn a_date_is_named_during_its_warning_period() {
        let now = Timestamp(1000);
        let is_named = |kind, days| {
            let at = now.plus(Span::days(days));
            let expiry = Expiry { kind, subject: "CORP".to_owned(), at };
            expiring_finding(&expiry, &RealmState::default(), now).is_some()
        };
        assert_eq!(
            [15, 14, 1, 0].map(|days| is_named(ExpiryKind::AccessPassword, days)),
            [false, true, true, false]
        );
        assert_eq!([181, 180, 0].map(|days| is_named(ExpiryKind::CaCertificate, days)), [false, true, true]);
    }
}

//! Known dates, and the findings about those that are near or past.

use crate::state::RealmState;
use crate::state::instance::Instance;
use crate::types::finding::{Finding, FindingCode};
use crate::types::health_report::{Expiry, ExpiryKind};
use crate::types::time::{Span, Timestamp};
use crate::types::utc;

const WARNING_PERIOD: Span = Span::days(14);
/// A new CA must first reach every load balancer and client.
pub const CA_WARNING_PERIOD: Span = Span::days(180);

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

/// A note if the date is near. What fails after the date has a finding of its own.
#[must_use]
pub fn expiring_finding(expiry: &Expiry, now: Timestamp) -> Option<Finding> {
    let Expiry { kind, subject, at } = expiry;
    let period = if *kind == ExpiryKind::CaCertificate { CA_WARNING_PERIOD } else { WARNING_PERIOD };
    if *at <= now || at.since(now) > period {
        return None;
    }
    let (label, remedy) = match kind {
        ExpiryKind::AccessAccount => {
            ("The access account of", "Extend the account in the directory, or remove its expiry date.")
        }
        ExpiryKind::AccessPassword => (
            "The password of the access account of",
            "Change it in the directory and enter it with passquorum connection set, or let it never expire.",
        ),
        ExpiryKind::ControllerCertificate => {
            ("The certificate of the controller", "Renew the certificate on that controller.")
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
            "Nodes cannot connect after that. Replace it before then: passquorum keys rotate-ca",
        ),
        ExpiryKind::ApiToken => (
            "The API token",
            "Give its program a new token from passquorum token create --api. Then end the old one with passquorum token revoke.",
        ),
    };
    let message = format!("{label} {subject} expires at {}.", utc::format(*at));
    Some(Finding::new(FindingCode::Expiring, message, remedy).about(format!("{} {subject}", kind.as_str())))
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
            "Start it: it renews the certificate by itself. If its host is lost for good: passquorum replace {id}"
        )
    } else {
        format!(
            "A DMZ node cannot renew an expired certificate. Run passquorum replace {id} on a voter, and passquorum rejoin with its token on the node's host."
        )
    };
    let message = format!("The certificate of {name} (node {id}) has expired, so the other nodes refuse it.");
    Finding::new(FindingCode::NodeCertificateExpired, message, remedy).on(*id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_named_during_its_warning_period() {
        let now = Timestamp(1000);
        let is_named = |kind, days| {
            let at = now.plus(Span::days(days));
            let expiry = Expiry { kind, subject: "CORP".to_owned(), at };
            expiring_finding(&expiry, now).is_some()
        };
        assert_eq!(
            [15, 14, 1, 0].map(|days| is_named(ExpiryKind::AccessPassword, days)),
            [false, true, true, false]
        );
        assert_eq!([181, 180].map(|days| is_named(ExpiryKind::CaCertificate, days)), [false, true]);
    }
}

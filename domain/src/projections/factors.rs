//! Methods that prove less than they should or may fail, and their remedies.

use super::findings::{Finding, FindingCode, Severity};
use crate::config::factors::{MessageProvider, OidcIssuer};
use crate::policy::ManagementPolicy;
use crate::policy::workflow::Factor;
use crate::state::RealmState;
use crate::types::address::{HostPort, SiteUrl};
use std::collections::BTreeSet;
use std::net::IpAddr;

#[must_use]
pub fn findings(state: &RealmState) -> Vec<Finding> {
    let issuers = state.config().into_iter().flat_map(|config| config.unassured_issuers());
    let providers = state.config().into_iter().flat_map(|config| &config.general.factors.providers);
    let notes = issuers.map(unassured_issuer_finding).chain(providers.filter_map(outdated_provider_finding));
    state
        .failing_open_servers()
        .map(failing_open_finding)
        .chain(notes)
        .chain(passkey_url_finding(state))
        .collect()
}

/// Names the addresses to which emails link, but at which passkeys fail. The site URLs do not follow a node's URL, because another
/// domain voids all passkeys. A note, so that an upgrade changes no exit code.
#[must_use]
pub fn passkey_url_finding(state: &RealmState) -> Option<Finding> {
    let config = state.config()?;
    let settings = &config.general.factors;
    let mut used =
        config.policies.iter().flat_map(ManagementPolicy::factors).chain(&settings.staff.second_factors);
    if !settings.staff.passkeys && !used.any(|factor| *factor == Factor::Passkey) {
        return None;
    }
    let sites: Vec<String> = settings.sites.iter().map(SiteUrl::origin).collect();
    let unlisted: BTreeSet<String> = state
        .instances()
        .filter(|node| node.is_active() && node.role.holds_keys())
        .filter_map(|node| node.site_url.parse::<SiteUrl>().ok())
        // Users reach such a node only through a proxy, as in the tour.
        .filter(|url| !url.host().parse::<IpAddr>().is_ok_and(|address| address.is_loopback()))
        .map(|url| url.origin())
        .filter(|origin| !sites.contains(origin))
        .collect();
    if unlisted.is_empty() {
        return None;
    }
    let message = format!(
        "Passkeys do not work at {}, where emails send users. They work only at {}.",
        Vec::from_iter(unlisted).join(" or "),
        sites.join(" and ")
    );
    let remedy = "Change the site URLs on the Strong methods page, or the node's URL on the Cluster page. If the passkey domain changes, users must register their passkeys again.";
    Some(
        Finding::new(FindingCode::WeakFactor, message, remedy)
            .with_severity(Severity::Note)
            .about("passkeys"),
    )
}

/// A note, so that an upgrade changes no exit code.
#[must_use]
pub fn outdated_provider_finding(provider: &MessageProvider) -> Option<Finding> {
    Some(
        Finding::new(
            FindingCode::WeakFactor,
            format!("The provider {} {}.", provider.name, provider.known_problem()?),
            "On the Strong methods page, give it the settings of the current template: passquorum factor templates",
        )
        .with_severity(Severity::Note)
        .about(format!("provider {}", provider.name)),
    )
}

fn failing_open_finding(server: &HostPort) -> Finding {
    Finding::new(
        FindingCode::WeakFactor,
        format!(
            "The RADIUS server {server} is failing open: it accepted a user who does not exist. It cannot be used to verify users."
        ),
        "Make it reject unknown users, also while its own services are down: failmode=secure for Duo's proxy, \
         REQUIRE_USER_MATCH for NPS. Then pass Try a method on the Strong methods page.",
    )
    .with_severity(Severity::Bad)
    .about(server.to_string())
}

/// A note, so that an upgrade changes no exit code.
#[must_use]
pub fn unassured_issuer_finding(issuer: &OidcIssuer) -> Finding {
    Finding::new(
        FindingCode::WeakFactor,
        format!(
            "The identity provider {} counts as a strong method, but the domain password alone may sign users in there.",
            issuer.name
        ),
        "On the Strong methods page, require values of acr, amr or acrs, or state that it is independent of the domain password.",
    )
    .with_severity(Severity::Note)
    .about(format!("issuer {}", issuer.name))
}

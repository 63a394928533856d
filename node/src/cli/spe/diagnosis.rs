//! Runs all steps of the diagnosis: settings, domain controllers, service connection points, the choice of a URL, and
//! each URL in turn until one leads to the page.

use super::connect::DiagnosisClient;
use super::report::{DiagnosisReport, DiagnosisStage, Fault};
use super::{choice, site};
use passquorum_ad_sync::DnsResolver;
use passquorum_ad_sync::client_view::{self, BindSettings, BoundConnection, OpenControllerError};
use passquorum_client::connection_point::{self, DiscoveredPoint};
use passquorum_client::settings::ClientSettings;
use passquorum_client::site_selection::{MAX_AGE, PointFilter, UrlSource};
use passquorum_client::target_url::TargetUrl;
use passquorum_domain::types::time::{Span, Timestamp};
use secrecy::SecretString;
use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

pub struct DiagnosisInput {
    /// The client's group policy settings.
    pub settings: ClientSettings,
    /// The domain to read, if any.
    pub domain: Option<DomainAccess>,
    /// The authorities that the client's machine trusts, as PEM.
    pub authorities: String,
    /// Older points are ignored [default: a day]
    pub max_age: Option<Span>,
    pub now: Timestamp,
}

/// A domain, and the account that reads it.
pub struct DomainAccess {
    /// Its domain controllers, written as in a domain connection.
    pub servers: Vec<String>,
    /// DNS servers to use instead of the host's own.
    pub name_servers: Vec<SocketAddr>,
    /// The account, as DN, UPN or `DOMAIN\name`.
    pub account: String,
    pub password: SecretString,
}

#[derive(Debug, thiserror::Error)]
#[error("the authorities cannot be used: {0}")]
pub struct DiagnosisCaError(String);

/// Runs all steps and returns the report.
///
/// # Errors
/// The authorities cannot be used. Every other problem is in the report.
pub async fn walk(start: DiagnosisInput) -> Result<DiagnosisReport, DiagnosisCaError> {
    let DiagnosisInput { settings, domain, authorities, max_age, now } = start;
    let net = DiagnosisClient::new(&authorities).map_err(DiagnosisCaError)?;
    let mut report = DiagnosisReport::default();
    report.good(DiagnosisStage::Settings, None, summary(&settings));
    let affinity = settings.affinity.as_deref();
    let points = match &domain {
        Some(domain) => inspect_points(domain, &authorities, affinity, &mut report).await?,
        None => {
            report.skipped(DiagnosisStage::Points, "skipped because no domain controller was given");
            None
        }
    };
    let taken = match &points {
        Some(points) => {
            let max_age = max_age.map_or(MAX_AGE, |span| Duration::from_millis(span.0));
            choice::choose(
                points,
                PointFilter { affinity, now: Duration::from_millis(now.0), max_age },
                &mut report,
            )
        }
        None => Vec::new(),
    };
    let urls = urls(&settings, &taken, &mut report);
    for (url, left) in urls.iter().zip((0..settings.attempts).rev()) {
        let nodes = nodes_of(url, &taken);
        if site::walk(url, settings.proxy.as_ref(), &nodes, &net, &mut report).await {
            break;
        }
        if left == 0 {
            report.skipped(DiagnosisStage::Choice, "the client has used all of its attempts");
        }
    }
    Ok(report)
}

fn summary(settings: &ClientSettings) -> String {
    let text = |value: &Option<String>| value.clone().unwrap_or_else(|| "none".to_owned());
    format!(
        "override URL {}, URL {}, realm affinity {}, {} attempts, {}",
        text(&settings.override_url),
        text(&settings.url),
        text(&settings.affinity),
        settings.attempts,
        if settings.proxy.is_some() { "a proxy" } else { "no proxy" }
    )
}

/// Reads the points of the domain. `None` when they cannot be read.
async fn inspect_points(
    domain: &DomainAccess,
    authorities: &str,
    affinity: Option<&str>,
    report: &mut DiagnosisReport,
) -> Result<Option<Vec<DiscoveredPoint>>, DiagnosisCaError> {
    let names = match domain.name_servers.as_slice() {
        [] => DnsResolver::of_host(),
        servers => DnsResolver::of_servers(servers),
    };
    let names = Arc::new(names);
    let looker = BindSettings::new(Arc::clone(&names), authorities, &domain.account, domain.password.clone())
        .map_err(|error| DiagnosisCaError(error.to_string()))?;
    let Some(opened) = sign_in(domain, &names, &looker, report).await else { return Ok(None) };
    match opened.registration(&domain.account, affinity).await {
        Ok(registration) => {
            report.good(DiagnosisStage::Registration, Some(&domain.account), registration.to_string())
        }
        Err(error) => report.skipped(DiagnosisStage::Registration, error.to_string()),
    }
    match opened.points().await {
        Ok(points) => {
            let saw =
                format!("{} below {},{}", points.len(), connection_point::CONTAINER_RDN, opened.domain());
            report.good(DiagnosisStage::Points, None, saw);
            Ok(Some(points))
        }
        Err(client_view::ReadPointsError::NoContainer(container)) => {
            report.good(
                DiagnosisStage::Points,
                Some(&container),
                "the container does not exist, or this account may not read it",
            );
            Ok(Some(Vec::new()))
        }
        Err(error) => {
            report.wrong(DiagnosisStage::Points, None, Fault::PointsUnreadable, error.to_string());
            Ok(None)
        }
    }
}

async fn sign_in(
    domain: &DomainAccess,
    names: &DnsResolver,
    looker: &BindSettings,
    report: &mut DiagnosisReport,
) -> Option<BoundConnection> {
    for server in &domain.servers {
        let controllers = match client_view::controllers(names, server).await {
            Ok(controllers) => controllers,
            Err(error) => {
                report.wrong(
                    DiagnosisStage::Controllers,
                    Some(server),
                    Fault::ControllersUnknown,
                    error.to_string(),
                );
                continue;
            }
        };
        let named: Vec<_> = controllers.iter().map(client_view::LocatedController::name).collect();
        report.good(DiagnosisStage::Controllers, Some(server), named.join(", "));
        for controller in controllers {
            let name = controller.name();
            match controller.open(looker).await {
                Ok(opened) => {
                    report.good(
                        DiagnosisStage::SignIn,
                        Some(&name),
                        format!("the domain is {}", opened.domain()),
                    );
                    return Some(opened);
                }
                Err(error) => {
                    let fault = match error {
                        OpenControllerError::Unreachable(_) => Fault::ControllerUnreachable,
                        OpenControllerError::Untrusted(_) => Fault::ControllerUntrusted,
                        OpenControllerError::BindRefused(_) => Fault::SignInRefused,
                    };
                    report.wrong(DiagnosisStage::SignIn, Some(&name), fault, error.to_string());
                    // Another controller would refuse the account too, and each refusal counts towards its lockout.
                    if fault == Fault::SignInRefused {
                        return None;
                    }
                }
            }
        }
    }
    None
}

/// The URLs that a client tries, in order.
fn urls(settings: &ClientSettings, taken: &[&DiscoveredPoint], report: &mut DiagnosisReport) -> Vec<String> {
    let of_points = passquorum_client::site_selection::urls_of(taken);
    let Some((source, urls)) = passquorum_client::site_selection::urls(settings, &of_points) else {
        let saw = "neither a service connection point nor group policy contains a URL";
        report.wrong(DiagnosisStage::Choice, None, Fault::NoUrl, saw);
        return Vec::new();
    };
    let saw = match source {
        UrlSource::Points => return urls,
        UrlSource::Override => {
            "clients prefer the override URL of group policy to every service connection point"
        }
        UrlSource::Policy => {
            "clients use the URL of group policy because no service connection point can be used"
        }
    };
    report.good(DiagnosisStage::Choice, urls.first().map(String::as_str), saw);
    urls
}

/// The nodes of this product that should serve a URL, according to the points.
fn nodes_of(url: &str, taken: &[&DiscoveredPoint]) -> BTreeSet<String> {
    let place = |url: &str| TargetUrl::parse(url).map(|target| target.authority());
    let same = |point: &&&DiscoveredPoint| {
        point.urls.iter().any(|own| place(own).is_some() && place(own) == place(url))
    };
    taken.iter().filter(same).filter_map(|point| point.node.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_override_goes_before_the_points_and_the_points_before_the_url() {
        let point = |url: &str, node: &str| DiscoveredPoint {
            urls: vec![url.to_owned()],
            node: Some(node.to_owned()),
            ..DiscoveredPoint::default()
        };
        let a = point("https://lb/PMUser/", "1");
        let b = point("https://LB:443/PMUser/", "2");
        let mut report = DiagnosisReport::default();
        let mut settings =
            ClientSettings { url: Some("https://gpo/".to_owned()), ..ClientSettings::default() };
        assert_eq!(urls(&settings, &[&a, &a], &mut report), ["https://lb/PMUser/"]);
        assert_eq!(urls(&settings, &[], &mut report), ["https://gpo/"]);
        settings.override_url = Some("https://over/".to_owned());
        assert_eq!(urls(&settings, &[&a], &mut report), ["https://over/"]);
        assert!(urls(&ClientSettings::default(), &[], &mut report).is_empty());
        assert_eq!(report.steps.last().unwrap().fault, Some(Fault::NoUrl));
        assert_eq!(nodes_of("https://lb/", &[&a, &b]).len(), 2);
    }
}

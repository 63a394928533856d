//! Runs all steps of the diagnosis: settings, domain controllers, service connection points, the choice of a URL, and
//! each URL in turn until one leads to the page.

use super::connect::DiagnosisClient;
use super::report::{DiagnosisReport, DiagnosisStage, Fault};
use super::{choice, site};
use passquorum_ad_sync::DnsResolver;
use passquorum_ad_sync::client_view::{self, BindSettings, BoundConnection, OpenControllerError};
use passquorum_client::connection_point::{self, DiscoveredPoint};
use passquorum_client::reminder::RegistrationStatus;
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
    /// The CAs that the client's machine trusts, as PEM.
    pub ca_pem: String,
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
#[error("the CA certificates cannot be used: {0}")]
pub struct DiagnosisCaError(String);

/// Runs all steps and returns the report.
///
/// # Errors
/// The CAs cannot be used. Every other problem is in the report.
pub async fn diagnose(input: DiagnosisInput) -> Result<DiagnosisReport, DiagnosisCaError> {
    let DiagnosisInput { settings, domain, ca_pem, max_age, now } = input;
    let client = DiagnosisClient::new(&ca_pem).map_err(DiagnosisCaError)?;
    let mut report = DiagnosisReport::default();
    report.pass(DiagnosisStage::Settings, None, summarize_settings(&settings));
    let affinity = settings.affinity.as_deref();
    let max_age = max_age.map_or(MAX_AGE, |span| Duration::from_millis(span.0));
    let filter = PointFilter { affinity, now: Duration::from_millis(now.0), max_age };
    let points = match &domain {
        Some(domain) => inspect_points(domain, &ca_pem, filter, &mut report).await?,
        None => {
            report.skip(DiagnosisStage::Points, "skipped because no domain controller was given");
            None
        }
    };
    let usable = match &points {
        Some(points) => choice::choose_points(points, filter, &mut report),
        None => Vec::new(),
    };
    let urls = candidate_urls(&settings, &usable, &mut report);
    for (url, attempts_left) in urls.iter().zip((0..settings.attempts).rev()) {
        let nodes = nodes_serving(url, &usable);
        if site::check_url(url, settings.proxy.as_ref(), &nodes, &client, &mut report).await {
            break;
        }
        if attempts_left == 0 {
            report.skip(DiagnosisStage::Choice, "the client has used all of its attempts");
        }
    }
    Ok(report)
}

fn summarize_settings(settings: &ClientSettings) -> String {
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
    ca_pem: &str,
    filter: PointFilter<'_>,
    report: &mut DiagnosisReport,
) -> Result<Option<Vec<DiscoveredPoint>>, DiagnosisCaError> {
    let resolver = match domain.name_servers.as_slice() {
        [] => DnsResolver::from_system(),
        servers => DnsResolver::from_servers(servers),
    };
    let resolver = Arc::new(resolver);
    let bind = BindSettings::new(Arc::clone(&resolver), ca_pem, &domain.account, domain.password.clone())
        .map_err(|error| DiagnosisCaError(error.to_string()))?;
    let Some(connection) = sign_in(domain, &resolver, &bind, report).await else { return Ok(None) };
    match connection.read_points().await {
        Ok(mut points) => {
            let registration = RegistrationStatus::from_points(&points, filter);
            report.pass(DiagnosisStage::Registration, Some(&domain.account), registration.to_string());
            points.retain(|point| !point.is_marker);
            let detail =
                format!("{} below {},{}", points.len(), connection_point::CONTAINER_RDN, connection.domain());
            report.pass(DiagnosisStage::Points, None, detail);
            Ok(Some(points))
        }
        Err(client_view::ReadPointsError::NoContainer(container)) => {
            report.pass(
                DiagnosisStage::Points,
                Some(&container),
                "the container does not exist, or this account may not read it",
            );
            Ok(Some(Vec::new()))
        }
        Err(error) => {
            report.fail(DiagnosisStage::Points, None, Fault::PointsUnreadable, error.to_string());
            Ok(None)
        }
    }
}

async fn sign_in(
    domain: &DomainAccess,
    resolver: &DnsResolver,
    bind: &BindSettings,
    report: &mut DiagnosisReport,
) -> Option<BoundConnection> {
    for server in &domain.servers {
        let controllers = match client_view::locate_controllers(resolver, server).await {
            Ok(controllers) => controllers,
            Err(error) => {
                report.fail(
                    DiagnosisStage::Controllers,
                    Some(server),
                    Fault::ControllersUnknown,
                    error.to_string(),
                );
                continue;
            }
        };
        let controller_names: Vec<_> = controllers.iter().map(client_view::LocatedController::name).collect();
        report.pass(DiagnosisStage::Controllers, Some(server), controller_names.join(", "));
        for controller in controllers {
            let name = controller.name();
            match controller.open(bind).await {
                Ok(connection) => {
                    report.pass(
                        DiagnosisStage::SignIn,
                        Some(&name),
                        format!("the domain is {}", connection.domain()),
                    );
                    return Some(connection);
                }
                Err(error) => {
                    let fault = match error {
                        OpenControllerError::Unreachable(_) => Fault::ControllerUnreachable,
                        OpenControllerError::Untrusted(_) => Fault::ControllerUntrusted,
                        OpenControllerError::BindRefused(_) => Fault::SignInRefused,
                    };
                    report.fail(DiagnosisStage::SignIn, Some(&name), fault, error.to_string());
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
fn candidate_urls(
    settings: &ClientSettings,
    usable: &[&DiscoveredPoint],
    report: &mut DiagnosisReport,
) -> Vec<String> {
    let point_urls = passquorum_client::site_selection::unique_urls(usable);
    let Some((source, urls)) = passquorum_client::site_selection::candidate_urls(settings, &point_urls)
    else {
        let detail = "neither a service connection point nor group policy contains a URL";
        report.fail(DiagnosisStage::Choice, None, Fault::NoUrl, detail);
        return Vec::new();
    };
    let detail = match source {
        UrlSource::Points => return urls,
        UrlSource::Override => {
            "clients prefer the override URL of group policy to every service connection point"
        }
        UrlSource::Policy => {
            "clients use the URL of group policy because no service connection point can be used"
        }
    };
    report.pass(DiagnosisStage::Choice, urls.first().map(String::as_str), detail);
    urls
}

/// The nodes of this product that should serve a URL, according to the points.
fn nodes_serving(url: &str, usable: &[&DiscoveredPoint]) -> BTreeSet<String> {
    let host_port = |url: &str| TargetUrl::parse(url).map(|target| target.authority());
    let serves_url = |point: &&&DiscoveredPoint| {
        point
            .urls
            .iter()
            .any(|point_url| host_port(point_url).is_some() && host_port(point_url) == host_port(url))
    };
    usable.iter().filter(serves_url).filter_map(|point| point.node.clone()).collect()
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
        assert_eq!(candidate_urls(&settings, &[&a, &a], &mut report), ["https://lb/PMUser/"]);
        assert_eq!(candidate_urls(&settings, &[], &mut report), ["https://gpo/"]);
        settings.override_url = Some("https://over/".to_owned());
        assert_eq!(candidate_urls(&settings, &[&a], &mut report), ["https://over/"]);
        assert!(candidate_urls(&ClientSettings::default(), &[], &mut report).is_empty());
        assert_eq!(report.steps.last().unwrap().fault, Some(Fault::NoUrl));
        assert_eq!(nodes_serving("https://lb/", &[&a, &b]).len(), 2);
    }
}

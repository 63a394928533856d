//! Tests the servers that a configuration names, before a save and afterwards.
//!
//! Invariant: a test sends no message, names no user and changes no account.

use crate::connected_systems;
use crate::ports::Ports;
use futures::future::join_all;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::config::factors::{MessageProvider, OidcIssuer};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::email::SmtpServer;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::ServiceCheckFailure;
use passquorum_domain::projections::findings::{Effect, Finding, FindingCode};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::WebhookUrl;
use passquorum_factors::oauth::{AccessTokenCache, ClientCredentials};
use passquorum_factors::openid::OpenIdClient;
use serde::Serialize;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;

/// Some mail servers delay their greeting on purpose.
const CHECK_TIMEOUT: Duration = Duration::from_secs(20);

/// A service outside the realm, other than a directory.
#[derive(Clone, Copy, PartialEq, Serialize)]
pub enum OutsideService<'a> {
    Mail(&'a SmtpServer),
    Provider(&'a MessageProvider),
    Issuer(&'a OidcIssuer),
    Radius(&'a HostPort),
    System(&'a ConnectedSystem),
}

impl<'a> OutsideService<'a> {
    #[must_use]
    pub fn list(config: &'a RealmConfig) -> Vec<Self> {
        let general = &config.general;
        let mail = general.email.iter().flat_map(|email| &email.servers);
        let radius = general.factors.radius.iter().flat_map(|radius| &radius.servers);
        mail.map(Self::Mail)
            .chain(general.factors.providers.iter().map(Self::Provider))
            .chain(general.factors.issuers.iter().map(Self::Issuer))
            .chain(radius.map(|server| Self::Radius(&server.address)))
            .chain(general.passwords.connected_systems.iter().map(Self::System))
            .collect()
    }

    /// The saved connection that its test uses.
    #[must_use]
    pub fn connection(self) -> Option<ConnectionId> {
        let Self::System(system) = self else { return None };
        system.connection()
    }

    pub async fn check(self, ports: &Ports) -> Result<(), ServiceCheckFailure> {
        let services = &*ports.services;
        let check = async {
            match self {
                Self::Mail(server) => services.check_mail_server(server).await,
                Self::Provider(provider) => check_provider(ports, provider).await,
                Self::Issuer(issuer) => {
                    let client = OpenIdClient { services, issuer };
                    client.discover().await.map(drop).map_err(ServiceCheckFailure::new)
                }
                // Only name and route: a request would count as a failed sign-in there.
                Self::Radius(address) => {
                    services.connect_udp(address).await.map(drop).map_err(ServiceCheckFailure::new)
                }
                Self::System(system) => {
                    connected_systems::probe(ports, system).await.map(drop).map_err(ServiceCheckFailure::new)
                }
            }
        };
        timeout(CHECK_TIMEOUT, check)
            .await
            .unwrap_or_else(|_| Err(ServiceCheckFailure::new("it did not answer in time")))
    }

    #[must_use]
    pub fn finding(self, failure: &ServiceCheckFailure) -> Finding {
        let subject = match self {
            Self::Mail(server) => format!("mail server {}", server.address()),
            Self::Provider(provider) => format!("provider {}", provider.name),
            Self::Issuer(issuer) => format!("identity provider {}", issuer.name),
            Self::Radius(address) => format!("RADIUS server {address}"),
            Self::System(system) => format!("connected system {}", system.name),
        };
        let (code, place) = match self {
            Self::Mail(_) => (FindingCode::MailFailing, "Email, or with passquorum mail set"),
            Self::Provider(_) | Self::Issuer(_) | Self::Radius(_) => {
                (FindingCode::ProviderFailing, "Strong methods, or in factors.toml")
            }
            Self::System(_) => (
                FindingCode::ConnectedSystemFailing,
                "Connected systems, or with passquorum password connected-system set",
            ),
        };
        let action = if failure.is_password_refused {
            "Check the account there, and enter its password again"
        } else {
            "Check the server and the route to it, or correct its settings"
        };
        let what = format!("The {subject} cannot be used: {}.", failure.cause);
        let finding = Finding::new(code, what, format!("{action} on the page {place}."));
        let effect = match self {
            Self::Provider(provider) => Effect::StopsFactor(Factor::Provider(provider.name.clone()).into()),
            Self::Issuer(issuer) => Effect::StopsFactor(Factor::Identity(issuer.name.clone()).into()),
            Self::Radius(_) => Effect::StopsFactor(Factor::Radius.into()),
            Self::Mail(_) | Self::System(_) => Effect::None,
        };
        finding.about(subject).with_effect(effect).with_diagnostic(&failure.diagnostic)
    }
}

/// Any request to the provider itself could send a message, so only a token server sees the password.
async fn check_provider(ports: &Ports, provider: &MessageProvider) -> Result<(), ServiceCheckFailure> {
    for origin in provider_origins(provider) {
        let url = origin.parse::<WebhookUrl>().map_err(ServiceCheckFailure::new)?;
        ports
            .services
            .check_http_server(&url, &provider.authorities)
            .await
            .map_err(ServiceCheckFailure::new)?;
    }
    let Some((token_url, sealed)) = provider.token_url.as_ref().zip(provider.password.as_ref()) else {
        return Ok(());
    };
    let secret = ports
        .vault
        .open(KeyPurpose::ServiceSecret, &provider.context(), sealed)
        .map_err(ServiceCheckFailure::new)?;
    let credentials = ClientCredentials {
        token_url,
        client_id: &provider.user,
        secret: std::str::from_utf8(&secret).map_err(ServiceCheckFailure::new)?,
        scope: &provider.token_scope,
        uses_basic_auth: provider.basic_authentication,
        ca_pem: &provider.authorities,
    };
    let tokens = AccessTokenCache::default();
    tokens.get(&*ports.services, &credentials, ports.now()).await.map(drop).map_err(ServiceCheckFailure::new)
}

fn provider_origins(provider: &MessageProvider) -> BTreeSet<String> {
    std::iter::once(&provider.start)
        .chain(&provider.poll)
        .chain(&provider.check)
        .filter_map(|request| request.url.split_once("://"))
        .map(|(scheme, rest)| format!("{scheme}://{}", rest.split(['/', '?']).next().unwrap_or_default()))
        .collect()
}

#[derive(Clone, Copy)]
pub(super) enum CheckTarget<'a> {
    Connection(&'a DomainConnection),
    Service(OutsideService<'a>),
}

impl<'a> CheckTarget<'a> {
    /// The connections and services that `next` adds or changes.
    pub(super) fn list_changed(current: &RealmConfig, next: &'a RealmConfig) -> Vec<Self> {
        let mut changed = Vec::new();
        let mut unchanged = BTreeSet::new();
        for connection in &next.connections {
            if current.connection(connection.id).is_some_and(|saved| saved.endpoint == connection.endpoint) {
                unchanged.insert(connection.id);
            } else {
                changed.push(Self::Connection(connection));
            }
        }
        let saved = OutsideService::list(current);
        for service in OutsideService::list(next) {
            if !saved.contains(&service) && service.connection().is_none_or(|id| unchanged.contains(&id)) {
                changed.push(Self::Service(service));
            }
        }
        changed
    }

    pub(super) async fn check(self, ports: &Ports) -> Vec<Finding> {
        match self {
            Self::Connection(connection) => check_connection(ports, connection).await,
            Self::Service(service) => {
                Vec::from_iter(service.check(ports).await.err().map(|failure| service.finding(&failure)))
            }
        }
    }
}

/// Tests the connections and services that `next` adds or changes. Every finding above a note is a failure.
pub async fn check_changed(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<Finding> {
    let checks = CheckTarget::list_changed(current, next).into_iter().map(|target| target.check(ports));
    join_all(checks).await.concat()
}

/// Tests a connection that need not be saved.
pub async fn check_connection(ports: &Ports, connection: &DomainConnection) -> Vec<Finding> {
    timeout(CHECK_TIMEOUT, ports.directories.diagnose(connection)).await.unwrap_or_else(|_| {
        let what = format!("The directory {} did not answer in time.", connection.alias);
        vec![Finding::new(
            FindingCode::DirectoryUnreachable,
            what,
            "Check its servers and the route to them.",
        )]
    })
}

/// A remedy without the command that changes the saved account, which does not help with the values of a form.
#[must_use]
pub fn remedy_for_form(remedy: &str) -> String {
    let Some((advice, command)) = remedy.split_once(": passquorum directory set-account") else {
        return remedy.to_owned();
    };
    let advice = advice.trim_end_matches(" with").replace(" and run", " and enter it");
    let rest = command.find(". ").map_or(".", |end| command.split_at(end).1);
    format!("{advice} in the domain's form{rest}")
}

/// A finding as one paragraph for an administrator.
#[must_use]
pub fn describe(finding: &Finding) -> String {
    let Finding { what, remedy, diagnostic, .. } = finding;
    let remedy =
        if finding.code == FindingCode::BindRefused { remedy_for_form(remedy) } else { remedy.clone() };
    if diagnostic.is_empty() {
        format!("{what} {remedy}")
    } else {
        format!("{what} Details: “{diagnostic}”. {remedy}")
    }
}

//! Reads a domain as a legacy client at the logon screen does: the service connection points that name the site's
//! address.
//!
//! Each step is a call of its own, so that the caller can report which one failed: [`locate_controllers`],
//! [`LocatedController::open`], [`BoundConnection::read_points`]. The points may be those of another product. The caller decides which point
//! a client would take.

use crate::connection::bind_answer::BindAnswer;
use crate::connection::dns::{DnsError, DnsResolver};
use crate::connection::{LdapConnectError, LdapConnection, LdapEntry, tls};
use crate::error::{self, LdapRequestError};
use ldap3::Scope;
use passquorum_client::connection_point::{self, DiscoveredPoint};
use passquorum_client::directory::{self, ClientSearch};
use passquorum_domain::directory::{AddressError, ServerEntry};
use rustls::ClientConfig;
use secrecy::{ExposeSecret as _, SecretString};
use std::sync::Arc;

/// The account that reads the domain, and the CAs that may sign a controller's certificate.
pub struct BindSettings {
    resolver: Arc<DnsResolver>,
    tls: Arc<ClientConfig>,
    account: String,
    password: SecretString,
}

/// The CAs cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct BindSettingsError(String);

impl BindSettings {
    /// Sends nothing yet.
    ///
    /// # Errors
    /// When the CAs are not PEM certificates.
    pub fn new(
        resolver: Arc<DnsResolver>,
        ca_pem: &str,
        account: &str,
        password: SecretString,
    ) -> Result<Self, BindSettingsError> {
        let tls = tls::client_config(ca_pem).map_err(|error| BindSettingsError(error.to_string()))?;
        Ok(Self { resolver, tls, account: account.to_owned(), password })
    }
}

#[derive(Debug, Clone)]
pub struct LocatedController(passquorum_domain::directory::ControllerAddress);

/// No domain controller was found.
#[derive(Debug, thiserror::Error)]
pub enum LocateError {
    /// The server's name has an unknown form.
    #[error("{0:?}: {1}")]
    Address(String, #[source] ServerNameError),
    #[error(transparent)]
    Dns(#[from] DnsError),
}

/// The name of a server has an unknown form.
#[derive(Debug, Clone, Copy, thiserror::Error)]
#[error(transparent)]
pub struct ServerNameError(#[from] AddressError);

/// Checks that [`locate_controllers`] can read this name of a server.
///
/// # Errors
/// When it cannot.
pub fn check_server(text: &str) -> Result<(), ServerNameError> {
    ServerEntry::parse(text).map(drop).map_err(ServerNameError)
}

/// The controllers that `ldaps://host[:port]` or `dns://domain[/site]` names, in the order in which to try them.
///
/// # Errors
/// When DNS names none, or the text has neither form.
pub async fn locate_controllers(
    resolver: &DnsResolver,
    server: &str,
) -> Result<Vec<LocatedController>, LocateError> {
    let server =
        ServerEntry::parse(server).map_err(|error| LocateError::Address(server.to_owned(), error.into()))?;
    let found = match server {
        ServerEntry::Host(address) => vec![address],
        ServerEntry::Dns { domain, site } => resolver.lookup_controllers(&domain, site.as_ref()).await?,
        ServerEntry::Primary { domain } => resolver.lookup_pdc(&domain).await?,
        ServerEntry::InSite { domain, site } => resolver.lookup_site_controllers(&domain, &site).await?,
        // Only a node can resolve this form.
        ServerEntry::Client { .. } => Vec::new(),
    };
    Ok(found.into_iter().map(LocatedController).collect())
}

/// Why a controller could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenControllerError {
    /// No program listens there, it speaks no TLS, or it did not answer in time.
    #[error("{0}")]
    Unreachable(String),
    /// Its certificate is not trusted.
    #[error("{0}")]
    Untrusted(String),
    /// It refused the account or its password.
    #[error("{0}")]
    BindRefused(String),
}

impl LocatedController {
    #[must_use]
    pub fn name(&self) -> String {
        self.0.to_string()
    }

    /// Connects, checks its certificate and signs in.
    ///
    /// # Errors
    /// When any of these fails.
    pub async fn open(&self, settings: &BindSettings) -> Result<BoundConnection, OpenControllerError> {
        let BindSettings { resolver, tls, account, password } = settings;
        let opened = LdapConnection::open(&self.0, resolver, tls, account, password.expose_secret()).await;
        opened.map(BoundConnection).map_err(|error| match error {
            LdapConnectError::Unreachable(detail) => OpenControllerError::Unreachable(detail),
            LdapConnectError::Tls(failure, detail) if failure.is_untrusted() => {
                OpenControllerError::Untrusted(detail)
            }
            LdapConnectError::Tls(failure, detail) => {
                OpenControllerError::Unreachable(format!("{failure}: {detail}"))
            }
            LdapConnectError::Unsuitable(reason) => OpenControllerError::Unreachable(reason.to_string()),
            LdapConnectError::BindRefused(result) => OpenControllerError::BindRefused(
                BindAnswer::parse(&result).to_error(&self.name(), "sign in").to_string(),
            ),
        })
    }
}

/// A bound connection to a controller.
pub struct BoundConnection(LdapConnection);

#[derive(Debug, thiserror::Error)]
pub enum ReadPointsError {
    /// The domain has no container for points, or the account may not see it.
    #[error("{0} does not exist, or this account may not read it")]
    NoContainer(String),
    #[error("the domain controller did not answer")]
    NoResponse,
    #[error("the domain controller refused: {0}")]
    Refused(String),
}

impl ReadPointsError {
    fn from_request_error(error: LdapRequestError) -> Self {
        match error {
            LdapRequestError::Refused(result) => {
                Self::Refused(error::from_ldap_result("", "read", &result).to_string())
            }
            LdapRequestError::NotDone | LdapRequestError::NoResponse | LdapRequestError::ServerTrouble(_) => {
                Self::NoResponse
            }
            LdapRequestError::Reason(reason) => Self::Refused(reason.to_string()),
        }
    }
}

impl BoundConnection {
    #[must_use]
    pub fn domain(&self) -> &str {
        self.0.domain()
    }

    /// All service connection points below [`connection_point::CONTAINER_RDN`], sorted by name.
    ///
    /// # Errors
    /// When the container does not exist or cannot be read.
    pub async fn read_points(&self) -> Result<Vec<DiscoveredPoint>, ReadPointsError> {
        let base = format!("{},{}", connection_point::CONTAINER_RDN, self.domain());
        let scope = directory::ClientSearchScope::Subtree;
        let found = search(
            &self.0,
            ClientSearch {
                base: &base,
                scope,
                filter: connection_point::SEARCH_FILTER,
                attributes: connection_point::SEARCH_ATTRIBUTES,
            },
        )
        .await;
        let mut points: Vec<_> = match found {
            Ok(entries) => entries.iter().map(DiscoveredPoint::from_entry).collect(),
            Err(LdapRequestError::Refused(result)) if result.rc == 32 => {
                return Err(ReadPointsError::NoContainer(base));
            }
            Err(error) => return Err(ReadPointsError::from_request_error(error)),
        };
        points.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(points)
    }
}

async fn search(
    connection: &LdapConnection,
    search: ClientSearch<'_>,
) -> Result<Vec<directory::ClientEntry>, LdapRequestError> {
    let ClientSearch { base, scope, filter, attributes } = search;
    let scope = match scope {
        directory::ClientSearchScope::Object => Scope::Base,
        directory::ClientSearchScope::Children => Scope::OneLevel,
        directory::ClientSearchScope::Subtree => Scope::Subtree,
    };
    let limit = i32::try_from(directory::MAX_ENTRIES).unwrap_or(i32::MAX);
    let convert = |entry: &LdapEntry| {
        let values =
            |name: &&str| ((*name).to_owned(), entry.values(name).into_iter().map(<[u8]>::to_vec).collect());
        directory::ClientEntry::new(entry.dn().to_owned(), attributes.iter().map(values))
    };
    Ok(connection.search(base, scope, filter, attributes, limit).await?.iter().map(convert).collect())
}

//! Reads a domain as a legacy client at the logon screen does: the service connection points that name the site's
//! address.
//!
//! Each step is a call of its own, so that the caller can report which one failed: [`controllers`],
//! [`LocatedController::open`], [`Opened::points`]. The points may be those of another product. The caller decides which point
//! a client would take.

use crate::connection::names::{Names, NamesError};
use crate::connection::{ConnectFault, Connection, Entry, tls};
use crate::error::{self, Fault};
use ldap3::Scope;
use passquorum_client::directory::{self, Directory, DirectoryError, Search};
use passquorum_client::point::{self, Point};
use passquorum_client::reminder::{self, Registration};
use passquorum_domain::directory::{AddressError, Server};
use passquorum_domain::ports::DirectoryReason;
use rustls::ClientConfig;
use secrecy::{ExposeSecret as _, SecretString};
use std::sync::Arc;
use tokio::runtime::Handle;

/// The account that reads the domain, and the authorities that may sign a controller's certificate.
pub struct BindSettings {
    names: Arc<Names>,
    tls: Arc<ClientConfig>,
    account: String,
    password: SecretString,
}

/// The authorities cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct LookerError(String);

impl BindSettings {
    /// Sends nothing yet.
    ///
    /// # Errors
    /// When the authorities are not PEM certificates.
    pub fn new(
        names: Arc<Names>,
        authorities: &str,
        account: &str,
        password: SecretString,
    ) -> Result<Self, LookerError> {
        let tls = tls::client_config(authorities).map_err(|error| LookerError(error.to_string()))?;
        Ok(Self { names, tls, account: account.to_owned(), password })
    }
}

#[derive(Debug, Clone)]
pub struct LocatedController(passquorum_domain::directory::Address);

/// No domain controller was found.
#[derive(Debug, thiserror::Error)]
pub enum LocateError {
    /// The server's name has an unknown form.
    #[error("{0:?}: {1}")]
    Address(String, #[source] UnknownForm),
    #[error(transparent)]
    Names(#[from] NamesError),
}

/// The name of a server has an unknown form.
#[derive(Debug, Clone, Copy, thiserror::Error)]
#[error(transparent)]
pub struct UnknownForm(#[from] AddressError);

/// Checks that [`controllers`] can read this name of a server.
///
/// # Errors
/// When it cannot.
pub fn check_server(text: &str) -> Result<(), UnknownForm> {
    Server::parse(text).map(drop).map_err(UnknownForm)
}

/// The controllers that `ldaps://host[:port]` or `dns://domain[/site]` names, in the order in which to try them.
///
/// # Errors
/// When DNS names none, or the text has neither form.
pub async fn controllers(names: &Names, server: &str) -> Result<Vec<LocatedController>, LocateError> {
    let server = Server::parse(server).map_err(|why| LocateError::Address(server.to_owned(), why.into()))?;
    let found = match server {
        Server::At(address) => vec![address],
        Server::Of { domain, site } => names.controllers(&domain, site.as_ref()).await?,
        Server::Default { domain } => names.controllers(&domain, names.site()).await?,
        Server::PrimaryOf { domain } => names.primary(&domain).await?,
        Server::InSite { domain, site } => names.of_site(&domain, &site).await?,
        // Only a node can resolve this form.
        Server::Client { .. } => Vec::new(),
    };
    Ok(found.into_iter().map(LocatedController).collect())
}

/// Why a controller could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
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
    pub async fn open(&self, looker: &BindSettings) -> Result<Opened, OpenError> {
        let BindSettings { names, tls, account, password } = looker;
        let opened = Connection::open(&self.0, names, tls, account, password.expose_secret()).await;
        opened.map(Opened).map_err(|fault| match fault {
            ConnectFault::Unreachable(why) => OpenError::Unreachable(why),
            ConnectFault::NoTls(why) => OpenError::Unreachable(format!("{}: {why}", DirectoryReason::NoTls)),
            ConnectFault::Untrusted(_, why) => OpenError::Untrusted(why),
            ConnectFault::Unsuitable(reason) => OpenError::Unreachable(reason.to_string()),
            ConnectFault::BindRefused(result) => {
                OpenError::BindRefused(error::bind_refused(&self.name(), "sign in", &result).to_string())
            }
        })
    }
}

/// A bound connection to a controller.
pub struct Opened(Connection);

#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// The domain has no container for points, or the account may not see it.
    #[error("{0} does not exist, or this account may not read it")]
    NoContainer(String),
    #[error("the domain controller did not answer")]
    NoAnswer,
    #[error("the domain controller refused: {0}")]
    Refused(String),
}

impl ReadError {
    fn of(fault: Fault) -> Self {
        match fault {
            Fault::Refused(result) => Self::Refused(error::refused("", "read", &result).to_string()),
            Fault::NotDone | Fault::NoAnswer => Self::NoAnswer,
            Fault::Because(reason) => Self::Refused(reason.to_string()),
        }
    }
}

impl Opened {
    #[must_use]
    pub fn domain(&self) -> &str {
        self.0.domain()
    }

    /// All service connection points below [`point::CONTAINER`], sorted by name.
    ///
    /// # Errors
    /// When the container does not exist or cannot be read.
    pub async fn points(&self) -> Result<Vec<Point>, ReadError> {
        let base = format!("{},{}", point::CONTAINER, self.domain());
        let scope = directory::Scope::Subtree;
        let found = search(
            &self.0,
            Search { base: &base, scope, filter: point::FILTER, attributes: point::ATTRIBUTES },
        )
        .await;
        let mut points: Vec<_> = match found {
            Ok(entries) => entries.iter().map(Point::of).collect(),
            Err(Fault::Refused(result)) if result.rc == 32 => return Err(ReadError::NoContainer(base)),
            Err(fault) => return Err(ReadError::of(fault)),
        };
        points.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(points)
    }

    /// What a client would report to the user of this account.
    ///
    /// # Errors
    /// When the domain controller does not answer or refuses.
    pub async fn registration(
        &self,
        account: &str,
        realm: Option<&str>,
    ) -> Result<Registration, DirectoryError> {
        let mut directory = Blocking { connection: self.0.clone(), runtime: Handle::current() };
        let account = account.to_owned();
        let realm = realm.map(str::to_owned);
        let look = move || reminder::registration(&mut directory, &account, realm.as_deref());
        tokio::task::spawn_blocking(look).await.map_err(|error| DirectoryError(error.to_string()))?
    }
}

async fn search(connection: &Connection, search: Search<'_>) -> Result<Vec<directory::Entry>, Fault> {
    let Search { base, scope, filter, attributes } = search;
    let scope = match scope {
        directory::Scope::Object => Scope::Base,
        directory::Scope::Children => Scope::OneLevel,
        directory::Scope::Subtree => Scope::Subtree,
    };
    let most = i32::try_from(directory::MAX_ENTRIES).unwrap_or(i32::MAX);
    let converted = |entry: &Entry| {
        let values =
            |name: &&str| ((*name).to_owned(), entry.values(name).into_iter().map(<[u8]>::to_vec).collect());
        directory::Entry::new(entry.dn().to_owned(), attributes.iter().map(values))
    };
    Ok(connection.search(base, scope, filter, attributes, most).await?.iter().map(converted).collect())
}

/// A connection for the client's own code, which is synchronous. It only reads.
struct Blocking {
    connection: Connection,
    runtime: Handle,
}

impl Directory for Blocking {
    fn search(&mut self, wanted: Search<'_>) -> Result<Vec<directory::Entry>, DirectoryError> {
        match self.runtime.block_on(search(&self.connection, wanted)) {
            Err(Fault::Refused(result)) if directory::NOT_HERE.contains(&result.rc) => Ok(Vec::new()),
            found => found.map_err(|fault| DirectoryError(ReadError::of(fault).to_string())),
        }
    }

    fn write_keywords(&mut self, dn: &str, _: &str, _: &[String]) -> Result<(), DirectoryError> {
        Err(DirectoryError(format!("a diagnosis does not write {dn}")))
    }
}

//! A TLS connection to one domain controller, bound as the access account, or as a user to check a password.
//!
//! Every wait has a time limit. A search without an answer has changed nothing ([`Fault::NotDone`]). A modification
//! without an answer may have happened ([`Fault::NoAnswer`]). Neither connection is used again.

mod entry;
pub(crate) mod filter;
pub(crate) mod guard;
pub(crate) mod names;
mod paging;
mod scan;
pub(crate) mod tls;

pub(crate) use entry::Entry;

use crate::connection::names::Names;
use crate::connection::tls::HandshakeFault;
use crate::error::Fault;
use ldap3::controls::{Control, PagedResults, RawControl};
use ldap3::{Ldap, LdapConnAsync, LdapConnSettings, LdapError, LdapResult, Mod, Scope};
use ldap3::{SearchEntry, SearchOptions, StdStream};
use passquorum_containment::{contain, contained};
use passquorum_domain::directory::{Address, ObjectGuid};
use passquorum_domain::ports::DirectoryReason;
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use std::collections::HashSet;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::Instant;
use tokio_rustls::TlsConnector;

/// The time limit for TCP, and the one for the TLS handshake.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
/// The time limit for an answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
/// Entries of one page. Domain controllers return no more by default.
pub(crate) const MAX_PAGE: i32 = 1000;
/// The time limit for one page of a long list.
const PAGE_TIMEOUT: Duration = Duration::from_secs(60);
/// Paged results (RFC 2696).
const PAGED_RESULTS: &str = "1.2.840.113556.1.4.319";
/// The control "policy hints": it makes a reset obey the password history and the minimum age (MS-ADTS 3.1.1.3.4.1.27).
pub(crate) const POLICY_HINTS: &str = "1.2.840.113556.1.4.2239";
/// The capability of a read-only controller, which keeps the passwords of some users only
/// (LDAP_CAP_ACTIVE_DIRECTORY_PARTIAL_SECRETS_OID).
const PARTIAL_SECRETS: &str = "1.2.840.113556.1.4.1920";

/// The most bytes of memory for the entries of one search.
const MAX_WEIGHT: usize = 64 * 1024 * 1024;
/// The most entries of all pages where a search collects them.
const MAX_TOGETHER: usize = 100_000;
/// The most references to other controllers in one search. A controller sends one for each domain and partition below.
const MAX_REFERENCES: usize = 64;

const SIZE_LIMIT_EXCEEDED: u32 = 4;
/// Another server holds the object.
pub(crate) const REFERRAL: u32 = 10;
pub(crate) const NO_SUCH_OBJECT: u32 = 32;

/// Why a connection failed.
#[derive(Debug)]
pub(crate) enum ConnectFault {
    /// No program listens there, or it did not answer in time.
    Unreachable(String),
    /// A program listens there, but no TLS connection was established.
    NoTls(String),
    /// The certificate is not trusted: the reason, and the TLS library's message.
    Untrusted(DirectoryReason, String),
    /// The controller refused the access account.
    BindRefused(LdapResult),
}

/// A bound connection. Clones share it.
#[derive(Debug, Clone)]
pub(crate) struct Connection {
    ldap: Ldap,
    root: Arc<Root>,
    /// The deadline of the request that uses it.
    until: Option<Instant>,
}

/// Values of the controller's root entry (rootDSE).
#[derive(Debug, Default)]
struct Root {
    domain: String,
    policy_hints: bool,
    read_only: bool,
}

impl Connection {
    /// Connects, verifies the certificate, binds and reads the root entry.
    pub(crate) async fn open(
        address: &Address,
        names: &Names,
        tls: &Arc<ClientConfig>,
        name: &str,
        password: &str,
    ) -> Result<Self, ConnectFault> {
        // A simple bind without a password is anonymous and succeeds (RFC 4513, 5.1.2).
        if password.is_empty() {
            let text = "the access account has no password".to_owned();
            let refs = Vec::new();
            let result = LdapResult { rc: 49, matched: String::new(), text, refs, ctrls: Vec::new() };
            return Err(ConnectFault::BindRefused(result));
        }
        let mut ldap = connect(address, names, tls).await?;
        let silent = || ConnectFault::Unreachable("the bind was not answered".to_owned());
        let result =
            ldap.with_timeout(ANSWER_TIMEOUT).simple_bind(name, password).await.map_err(|_| silent())?;
        if result.rc != 0 {
            return Err(ConnectFault::BindRefused(result));
        }
        Self::over(ldap).await
    }

    /// Connects without a bind, and returns the DN of the controller's domain.
    pub(crate) async fn domain_at(
        address: &Address,
        names: &Names,
        tls: &Arc<ClientConfig>,
    ) -> Result<String, ConnectFault> {
        Ok(Self::over(connect(address, names, tls).await?).await?.domain().to_owned())
    }

    async fn over(ldap: Ldap) -> Result<Self, ConnectFault> {
        let mut connection = Self { ldap, root: Arc::default(), until: None };
        let root = connection
            .read("", filter::ANY, &["defaultNamingContext", "supportedControl", "supportedCapabilities"])
            .await
            .ok()
            .flatten()
            .ok_or_else(|| ConnectFault::Unreachable("it does not report its naming context".to_owned()))?;
        connection.root = Arc::new(Root {
            domain: root.text("defaultNamingContext").unwrap_or_default().to_owned(),
            policy_hints: root.texts("supportedControl").iter().any(|oid| oid == POLICY_HINTS),
            read_only: root.texts("supportedCapabilities").iter().any(|oid| oid == PARTIAL_SECRETS),
        });
        Ok(connection)
    }

    /// The same connection for a request with this deadline.
    pub(crate) fn until(&self, end: Instant) -> Self {
        Self { until: Some(end), ..self.clone() }
    }

    /// The time limit for the next answer.
    fn left(&self) -> Duration {
        let left = self.until.map(|end| end.saturating_duration_since(Instant::now()));
        left.map_or(ANSWER_TIMEOUT, |left| left.min(ANSWER_TIMEOUT))
    }

    /// The DN of the controller's domain.
    pub(crate) fn domain(&self) -> &str {
        &self.root.domain
    }

    /// Whether a reset can be made to obey the password history.
    pub(crate) fn offers_policy_hints(&self) -> bool {
        self.root.policy_hints
    }

    /// Whether the controller is read-only: it gets changes by replication alone.
    pub(crate) fn is_read_only(&self) -> bool {
        self.root.read_only
    }

    /// Whether the controller has closed it.
    pub(crate) fn is_closed(&mut self) -> bool {
        self.ldap.is_closed()
    }

    /// Reads one object; `None` when it does not exist or does not match.
    pub(crate) async fn read(
        &self,
        dn: &str,
        filter: &str,
        attributes: &[&str],
    ) -> Result<Option<Entry>, Fault> {
        match self.search(dn, Scope::Base, filter, attributes, 1).await {
            Ok(entries) => Ok(entries.into_iter().next()),
            Err(Fault::Refused(result)) if result.rc == 32 => Ok(None),
            Err(fault) => Err(fault),
        }
    }

    /// The entries below `base`, at most `limit`. Does not follow referrals.
    pub(crate) async fn search(
        &self,
        base: &str,
        scope: Scope,
        filter: &str,
        attributes: &[&str],
        limit: i32,
    ) -> Result<Vec<Entry>, Fault> {
        self.search_with(base, scope, filter, attributes, limit, Vec::new()).await
    }

    /// As [`Self::search`], with controls.
    pub(crate) async fn search_with(
        &self,
        base: &str,
        scope: Scope,
        filter: &str,
        attributes: &[&str],
        limit: i32,
        controls: Vec<RawControl>,
    ) -> Result<Vec<Entry>, Fault> {
        let mut controls = controls;
        if scope != Scope::Base {
            // Samba ignores the size limit of a search, but obeys that of a page.
            controls.push(PagedResults { size: limit, cookie: Vec::new() }.into());
        }
        let mut ldap = self.ldap.clone();
        ldap.with_controls(controls);
        ldap.with_search_options(SearchOptions::new().sizelimit(limit));
        let answer =
            tokio::time::timeout(self.left(), collect(&mut ldap, base, scope, filter, attributes, limit));
        let Ok(Ok((entries, result))) = answer.await else { return Err(Fault::NotDone) };
        let is_full =
            result.rc == SIZE_LIMIT_EXCEEDED && i32::try_from(entries.len()).is_ok_and(|n| n >= limit);
        if result.rc != 0 && !is_full {
            return Err(Fault::Refused(result));
        }
        Ok(entries)
    }

    /// One page of the entries below `base`: at most `size`, from the place where the last page ended.
    pub(crate) async fn page(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
        size: i32,
        cookie: Vec<u8>,
    ) -> Result<SearchPage, Fault> {
        let mut ldap = self.ldap.clone();
        ldap.with_controls(RawControl { crit: true, ..PagedResults { size, cookie }.into() });
        let answer = collect(&mut ldap, base, Scope::Subtree, filter, attributes, size);
        let Ok(Ok((entries, result))) = tokio::time::timeout(PAGE_TIMEOUT, answer).await else {
            return Err(Fault::NotDone);
        };
        if result.rc != 0 {
            return Err(Fault::Refused(result));
        }
        let control = result.ctrls.into_iter().map(|Control(_, control)| control);
        let place = control.filter(|control| control.ctype == PAGED_RESULTS).find_map(|control| control.val);
        let cookie = place.as_deref().and_then(paging::cookie).ok_or(Fault::NotDone)?.to_vec();
        Ok(SearchPage { entries, cookie })
    }

    /// Modifies one object in one atomic step.
    pub(crate) async fn modify(
        &self,
        dn: &str,
        changes: Vec<Change<'_>>,
        controls: Vec<RawControl>,
    ) -> Result<(), Fault> {
        let mut ldap = self.ldap.clone();
        let changes = changes.into_iter().map(Change::into_mod).collect();
        let left = self.time_to_change()?;
        match changed(ldap.with_controls(controls).with_timeout(left).modify(dn, changes).await) {
            // A read-only controller answers each change with a referral to a writable one, and has changed nothing.
            Err(Fault::Refused(result)) if result.rc == REFERRAL => {
                Err(Fault::Because(DirectoryReason::ReadOnly))
            }
            outcome => outcome,
        }
    }

    /// Every entry below `base`, read page by page; none when `base` does not exist. Does not follow referrals.
    pub(crate) async fn search_all(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
    ) -> Result<Vec<Entry>, Fault> {
        let pages = async {
            let (mut found, mut cookie) = (Vec::new(), Vec::new());
            loop {
                let page = self.page(base, filter, attributes, MAX_PAGE, cookie).await?;
                found.extend(page.entries);
                if page.cookie.is_empty() {
                    return Ok(found);
                }
                if found.len() > MAX_TOGETHER {
                    return Err(Fault::NotDone);
                }
                cookie = page.cookie;
            }
        };
        match tokio::time::timeout(ANSWER_TIMEOUT, pages).await {
            Ok(Err(Fault::Refused(result))) if result.rc == NO_SUCH_OBJECT => Ok(Vec::new()),
            Ok(found) => found,
            Err(_) => Err(Fault::NotDone),
        }
    }

    /// Creates an object.
    pub(crate) async fn add(&self, dn: &str, attributes: Vec<(&str, Vec<Vec<u8>>)>) -> Result<(), Fault> {
        let mut ldap = self.ldap.clone();
        let attributes = attributes
            .into_iter()
            .map(|(name, values)| (name.as_bytes().to_vec(), HashSet::from_iter(values)))
            .collect();
        changed(ldap.with_timeout(self.time_to_change()?).add(dn, attributes).await)
    }

    /// Deletes an object without children.
    pub(crate) async fn delete(&self, dn: &str) -> Result<(), Fault> {
        let mut ldap = self.ldap.clone();
        changed(ldap.with_timeout(self.time_to_change()?).delete(dn).await)
    }

    /// A change is not sent when no time is left to wait for its answer.
    fn time_to_change(&self) -> Result<Duration, Fault> {
        let left = self.left();
        if left.is_zero() { Err(Fault::NotDone) } else { Ok(left) }
    }
}

/// Reads a search to its end. Gives up when the controller sends more than the search asked for. Drops references to
/// other servers.
async fn collect(
    ldap: &mut Ldap,
    base: &str,
    scope: Scope,
    filter: &str,
    attributes: &[&str],
    limit: i32,
) -> Result<(Vec<Entry>, LdapResult), LdapError> {
    let mut stream = ldap.streaming_search(base, scope, filter, attributes).await?;
    let (mut entries, mut references, mut weight) = (Vec::new(), 0, 0);
    while let Some(item) = stream.next().await? {
        if item.is_ref() {
            references += 1;
        } else {
            let read = contain(|| SearchEntry::construct(item));
            let entry = Entry(read.map_err(|panicked| LdapError::from(io::Error::other(panicked)))?);
            weight += entry.weight();
            entries.push(entry);
        }
        let too_many = references > MAX_REFERENCES || i32::try_from(entries.len()).is_ok_and(|n| n > limit);
        if too_many || weight > MAX_WEIGHT {
            return Err(LdapError::EndOfStream);
        }
    }
    Ok((entries, stream.finish().await))
}

/// The outcome of a request that changes an object.
fn changed(answer: Result<LdapResult, LdapError>) -> Result<(), Fault> {
    match answer {
        Ok(result) if result.rc == 0 => Ok(()),
        Ok(result) => Err(Fault::Refused(result)),
        Err(LdapError::OpSend { .. }) => Err(Fault::NotDone),
        Err(_) => Err(Fault::NoAnswer),
    }
}

/// Checks a password by a bind on a separate connection, and closes it.
pub(crate) async fn try_bind(
    address: &Address,
    names: &Names,
    tls: &Arc<ClientConfig>,
    name: &str,
    password: &str,
) -> Result<LdapResult, Fault> {
    let mut ldap = connect(address, names, tls).await.map_err(|_| Fault::NotDone)?;
    match ldap.with_timeout(ANSWER_TIMEOUT).simple_bind(name, password).await {
        Ok(result) => Ok(result),
        Err(LdapError::OpSend { .. }) => Err(Fault::NotDone),
        Err(_) => Err(Fault::NoAnswer),
    }
}

async fn connect(address: &Address, names: &Names, tls: &Arc<ClientConfig>) -> Result<Ldap, ConnectFault> {
    let unreachable = |why: io::Error| ConnectFault::Unreachable(why.to_string());
    let stream = tokio::time::timeout(CONNECT_TIMEOUT, names.connect(address)).await;
    let stream = stream.map_err(|late| unreachable(late.into()))?.map_err(unreachable)?;
    let certified = ServerName::try_from(address.certified().to_owned())
        .map_err(|_| ConnectFault::Unreachable("no certificate can be for this name".to_owned()))?;
    let handshake = TlsConnector::from(Arc::clone(tls)).connect(certified, stream);
    let stream = tokio::time::timeout(CONNECT_TIMEOUT, handshake).await;
    let stream = stream.map_err(|late| unreachable(late.into()))?.map_err(|error| {
        let why = error.to_string();
        match HandshakeFault::of(&error) {
            HandshakeFault::Untrusted(reason) => ConnectFault::Untrusted(reason, why),
            HandshakeFault::NoAgreement => ConnectFault::NoTls(why),
        }
    })?;
    client_of(stream).await.map_err(|error| ConnectFault::Unreachable(error.to_string()))
}

async fn client_of(controller: impl AsyncRead + AsyncWrite + Send + 'static) -> Result<Ldap, LdapError> {
    let settings = LdapConnSettings::new().set_std_stream(StdStream::Unix(guard::start(controller)?));
    let (driver, ldap) = LdapConnAsync::with_settings(settings, "ldapi:///").await?;
    // The task ends when the last handle is dropped or the controller closes the connection. The handles notice the
    // latter themselves.
    tokio::spawn(contained(async move { driver.drive().await.ok() }));
    Ok(ldap)
}

/// A DN that finds the object by its `objectGUID`, wherever it is (MS-ADTS 3.1.1.3.1.2.4).
pub(crate) fn dn_of(guid: ObjectGuid) -> String {
    format!("<GUID={guid}>")
}

pub(crate) struct SearchPage {
    pub(crate) entries: Vec<Entry>,
    /// The controller's bookmark for the next page; empty after the last.
    pub(crate) cookie: Vec<u8>,
}

/// A change of one attribute. It may contain a password, so it has no `Debug`.
pub(crate) enum Change<'a> {
    Add(&'a str, Vec<u8>),
    /// Replaces all values by this one.
    Set(&'a str, Vec<u8>),
    /// Replaces all values by these.
    SetAll(&'a str, Vec<Vec<u8>>),
    Delete(&'a str, Vec<u8>),
}

impl Change<'_> {
    fn into_mod(self) -> Mod<Vec<u8>> {
        match self {
            Self::Add(name, value) => Mod::Add(name.into(), HashSet::from([value])),
            Self::Set(name, value) => Mod::Replace(name.into(), HashSet::from([value])),
            Self::SetAll(name, values) => Mod::Replace(name.into(), HashSet::from_iter(values)),
            Self::Delete(name, value) => Mod::Delete(name.into(), HashSet::from([value])),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::connection::names::tests::{Records, name_server, srv};
    use hickory_resolver::proto::rr::RData;
    use hickory_resolver::proto::rr::rdata::A;
    use rcgen::{BasicConstraints, CertificateParams, IsCa, Issuer, KeyPair};
    use rustls::pki_types::PrivateKeyDer;
    use std::net::{Ipv4Addr, TcpListener};

    /// Starts a TLS server with a certificate of the company's authority for this name. It speaks no LDAP.
    fn host_with_a_certificate(at: Ipv4Addr, name: &str) -> String {
        let key = KeyPair::generate().unwrap();
        let mut authority = CertificateParams::new(Vec::new()).unwrap();
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let pem = authority.self_signed(&key).unwrap().pem();
        let own = KeyPair::generate().unwrap();
        let certificate = CertificateParams::new(vec![name.to_owned()]).unwrap();
        let certificate = certificate.signed_by(&own, &Issuer::new(authority, key)).unwrap();
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let config = rustls::ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(
                vec![certificate.der().clone()],
                PrivateKeyDer::try_from(own.serialize_der()).unwrap(),
            )
            .unwrap();
        let listener = TcpListener::bind((at, 636)).unwrap();
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            let mut tls = rustls::ServerConnection::new(Arc::new(config)).unwrap();
            while tls.is_handshaking() && tls.complete_io(&mut stream).is_ok() {}
        });
        pem
    }

    #[tokio::test]
    async fn a_host_that_dns_names_needs_a_certificate_for_the_domain() {
        const HOST: &str = "pc7.corp.example.";
        for (at, certified, trusted) in [(66, "pc7.corp.example", false), (67, "corp.example", true)] {
            let at = Ipv4Addr::new(127, 0, 0, at);
            let records = Records::default();
            records.lock().unwrap().extend([
                ("_ldap._tcp.dc._msdcs.corp.example.", vec![srv(0, 0, HOST)]),
                (HOST, vec![RData::A(A(at))]),
            ]);
            let names = name_server(records).await;
            let located = names.controllers("corp.example", None).await.unwrap();
            let tls = tls::client_config(&host_with_a_certificate(at, certified)).unwrap();
            let fault = Connection::open(&located[0], &names, &tls, "svc", "secret").await.unwrap_err();
            let seen = match &fault {
                ConnectFault::Untrusted(..) => false,
                ConnectFault::Unreachable(why) | ConnectFault::NoTls(why) => {
                    why == "the bind was not answered"
                }
                ConnectFault::BindRefused(_) => panic!("{fault:?}"),
            };
            assert_eq!(seen, trusted, "{certified}: {fault:?}");
        }
    }
}

//! A TLS connection to one domain controller, bound as the access account, or as a user to check a password.
//!
//! Every wait has a time limit. A search without an answer has changed nothing ([`LdapRequestError::NotDone`]). A modification
//! without an answer may have happened ([`LdapRequestError::NoResponse`]). Neither connection is used again.

pub(crate) mod ber;
pub(crate) mod bind_answer;
mod change;
pub(crate) mod client_auth;
pub(crate) mod client_certificate;
mod clock;
pub(crate) mod descriptor;
mod dial;
pub(crate) mod dns;
mod entry;
pub(crate) mod filter;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
pub(crate) mod guard;
mod pages;
mod paging;
mod root_dse;
mod scan;
pub(crate) mod schema;
pub(crate) mod shared_reads;
pub(crate) mod tls;

pub(crate) use change::AttributeChange;
pub(crate) use dial::{LdapConnectError, UnboundConnection, connect};
pub(crate) use entry::LdapEntry;

use crate::connection::dns::DnsResolver;
use crate::error::{LdapRequestError, from_refused_write};
use ldap3::controls::{Control, PagedResults, RawControl};
use ldap3::exop::PasswordModify;
use ldap3::{Ldap, LdapError, LdapResult, Scope, SearchOptions};

use passquorum_domain::directory::{ControllerAddress, DirectoryKind, DistinguishedName, ObjectGuid};
use passquorum_domain::ports::DirectoryErrorKind;
use root_dse::RootDseInfo;
use rustls::ClientConfig;
use schema::LdapSchema;
use std::collections::HashSet;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::Instant;

/// The time limit for an answer.
pub(crate) const RESPONSE_TIMEOUT: Duration = Duration::from_secs(10);
/// Entries of one page. Domain controllers return no more by default.
pub(crate) const MAX_PAGE_SIZE: i32 = 1000;
/// The time limit for one page of a long list.
const PAGE_TIMEOUT: Duration = Duration::from_secs(60);
/// Paged results (RFC 2696).
const PAGED_RESULTS_OID: &str = "1.2.840.113556.1.4.319";
/// The control "policy hints": it makes a reset obey the password history and the minimum age (MS-ADTS 3.1.1.3.4.1.27).
pub(crate) const POLICY_HINTS_OID: &str = "1.2.840.113556.1.4.2239";
/// The password policy control (draft-behera-ldap-password-policy, 6.1).
pub(crate) const PASSWORD_POLICY_OID: &str = "1.3.6.1.4.1.42.2.27.8.5.1";

/// The most bytes of memory for the entries of one search.
const MAX_SEARCH_BYTES: usize = 64 * 1024 * 1024;
/// The most entries of all pages where a search collects them.
const MAX_TOTAL_ENTRIES: usize = 100_000;
/// The most references to other controllers in one search. A controller sends one for each domain and partition below.
const MAX_REFERENCES: usize = 64;

const SIZE_LIMIT_EXCEEDED: u32 = 4;
const ADMIN_LIMIT_EXCEEDED: u32 = 11;
/// Another server holds the object.
pub(crate) const REFERRAL: u32 = 10;
pub(crate) const NO_SUCH_OBJECT: u32 = 32;

/// A bound connection. Clones share it.
#[derive(Debug, Clone)]
pub(crate) struct LdapConnection {
    ldap: Ldap,
    root: Arc<RootDseInfo>,
    schema: Arc<LdapSchema>,
    is_reserved: Arc<AtomicBool>,
    /// The deadline of the request that uses it.
    deadline: Option<Instant>,
    /// With the name of its controller.
    shared: Option<(Arc<shared_reads::SharedReads>, Arc<str>)>,
}

impl LdapConnection {
    /// Connects, verifies the certificate, binds and reads the root entry.
    pub(crate) async fn open(
        address: &ControllerAddress,
        resolver: &DnsResolver,
        tls: &Arc<ClientConfig>,
        name: &str,
        password: &str,
    ) -> Result<Self, LdapConnectError> {
        Self::bind(connect(address, resolver, tls).await?, None, name, password).await
    }

    /// `anonymous` is the same connection, if its root entry was read before the bind.
    pub(crate) async fn bind(
        mut unbound: UnboundConnection,
        anonymous: Option<Self>,
        name: &str,
        password: &str,
    ) -> Result<Self, LdapConnectError> {
        // A simple bind without a password is anonymous and succeeds (RFC 4513, 5.1.2).
        if password.is_empty() {
            let text = "the access account has no password".to_owned();
            let refs = Vec::new();
            let result = LdapResult { rc: 49, matched: String::new(), text, refs, ctrls: Vec::new() };
            return Err(LdapConnectError::BindRefused(result));
        }
        if unbound.wants_policy_errors {
            unbound.ldap.with_controls(password_policy_control());
        }
        let started = Instant::now();
        log_request("bind");
        let result = unbound.ldap.with_timeout(RESPONSE_TIMEOUT).simple_bind(name, password).await;
        let result = result.map_err(|_| unbound.unanswered("the bind", started))?;
        // After a reset, ppolicy accepts the bind and then refuses every request.
        if result.rc != 0 || bind_answer::policy_error(&result) == Some(bind_answer::CHANGE_AFTER_RESET) {
            return Err(LdapConnectError::BindRefused(result));
        }
        match anonymous {
            Some(connection) => Ok(connection),
            None => Self::from_client(&unbound).await,
        }
    }

    /// Connects without a bind. Returns the server's kind and the DN of its first domain or suffix.
    pub(crate) async fn describe(
        address: &ControllerAddress,
        resolver: &DnsResolver,
        tls: &Arc<ClientConfig>,
    ) -> Result<(Option<DirectoryKind>, String), LdapConnectError> {
        let connection = Self::from_client(&connect(address, resolver, tls).await?).await?;
        Ok((connection.root.kind, connection.domain().to_owned()))
    }

    fn new(ldap: Ldap, root: RootDseInfo) -> Self {
        Self {
            ldap,
            root: Arc::new(root),
            schema: Arc::new(LdapSchema::ACTIVE_DIRECTORY),
            is_reserved: Arc::default(),
            deadline: None,
            shared: None,
        }
    }

    pub(crate) async fn from_client(unbound: &UnboundConnection) -> Result<Self, LdapConnectError> {
        let connection = Self::new(unbound.ldap.clone(), RootDseInfo::default());
        let root = root_dse::read(&connection, unbound).await?;
        Ok(Self { root: Arc::new(RootDseInfo::from_entry(&root)), ..connection })
    }

    /// The connection for the users below `base` of a server with this schema. Fails if the server says that it is of another kind.
    pub(crate) fn for_users(
        self,
        schema: Arc<LdapSchema>,
        base: &DistinguishedName,
    ) -> Result<Self, LdapConnectError> {
        match self.root.kind {
            Some(found) if found != schema.kind => {
                Err(LdapConnectError::Unsuitable(DirectoryErrorKind::KindMismatch(found)))
            }
            _ if schema.kind.is_windows_domain() => Ok(self),
            _ => Ok(Self { root: Arc::new(self.root.for_base(base)), schema, ..self }),
        }
    }

    /// Binds as a user on a separate connection to the same server.
    pub(crate) async fn bind_as(
        &self,
        address: &ControllerAddress,
        resolver: &DnsResolver,
        tls: &Arc<ClientConfig>,
        name: &str,
        password: &str,
    ) -> Result<(LdapResult, Self), LdapRequestError> {
        let mut ldap = connect(address, resolver, tls).await.map_err(|_| LdapRequestError::NotDone)?.ldap;
        log_request("user's bind");
        match ldap
            .with_controls(self.policy_control())
            .with_timeout(RESPONSE_TIMEOUT)
            .simple_bind(name, password)
            .await
        {
            Ok(result) => Ok((result, Self { ldap, shared: None, ..self.clone() })),
            Err(LdapError::OpSend { .. }) => Err(LdapRequestError::NotDone),
            Err(_) => Err(LdapRequestError::NoResponse),
        }
    }

    pub(crate) fn schema(&self) -> &LdapSchema {
        &self.schema
    }

    /// Whether the server has password policies in the manner of OpenLDAP.
    pub(crate) fn offers_password_policy(&self) -> bool {
        self.root.password_policy
    }

    /// Whether this is OpenLDAP without the overlay ppolicy. A root entry that hides its controls says nothing about that.
    pub(crate) async fn lacks_ppolicy(&self) -> Result<bool, LdapRequestError> {
        Ok(self.schema().kind == DirectoryKind::Openldap
            && !self.offers_password_policy()
            && self.read("", "(supportedControl=*)", &["1.1"]).await?.is_some())
    }

    fn policy_control(&self) -> Vec<RawControl> {
        Vec::from_iter(self.offers_password_policy().then(password_policy_control))
    }

    /// Keeps the pool from giving it to another request. OpenLDAP forgets a paged search when the next one begins on its connection.
    pub(crate) fn reserve(&self) {
        self.is_reserved.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_reserved(&self) -> bool {
        self.is_reserved.load(Ordering::Relaxed)
    }

    /// The same connection for a request with this deadline, or for a list, which has none.
    pub(crate) fn with_deadline(&self, deadline: impl Into<Option<Instant>>) -> Self {
        Self { deadline: deadline.into(), ..self.clone() }
    }

    /// The time limit for the next answer.
    fn response_timeout(&self) -> Duration {
        let remaining = self.deadline.map(|deadline| deadline.saturating_duration_since(Instant::now()));
        remaining.map_or(RESPONSE_TIMEOUT, |remaining| remaining.min(RESPONSE_TIMEOUT))
    }

    /// The DN of the controller's domain, or of the suffix that holds the users.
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
    ) -> Result<Option<LdapEntry>, LdapRequestError> {
        match self.search(dn, Scope::Base, filter, attributes, 1).await {
            Ok(entries) => Ok(entries.into_iter().next()),
            Err(LdapRequestError::Refused(result)) if result.rc == 32 => Ok(None),
            Err(error) => Err(error),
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
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        self.search_with_controls(base, scope, filter, attributes, limit, Vec::new()).await
    }

    /// As [`Self::search`], with controls.
    pub(crate) async fn search_with_controls(
        &self,
        base: &str,
        scope: Scope,
        filter: &str,
        attributes: &[&str],
        limit: i32,
        controls: Vec<RawControl>,
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let description = || format!("{:?}", (base, scope, filter, attributes, limit, &controls));
        let search = async {
            let mut controls = controls.clone();
            if scope != Scope::Base && self.schema.kind.is_windows_domain() {
                // Samba ignores the size limit of a search, but obeys that of a page.
                controls.push(PagedResults { size: limit, cookie: Vec::new() }.into());
            }
            let mut ldap = self.ldap.clone();
            ldap.with_controls(controls);
            ldap.with_search_options(SearchOptions::new().sizelimit(limit));
            let response = tokio::time::timeout(
                self.response_timeout(),
                collect_entries(&mut ldap, &self.schema, base, scope, filter, attributes, limit),
            );
            let Ok(Ok((entries, result))) = response.await else { return Err(LdapRequestError::NotDone) };
            let is_full =
                result.rc == SIZE_LIMIT_EXCEEDED && i32::try_from(entries.len()).is_ok_and(|n| n >= limit);
            if result.rc != 0 && !is_full {
                return Err(LdapRequestError::Refused(result));
            }
            Ok(entries)
        };
        self.search_once(description, Box::pin(search)).await
    }

    /// Modifies one object in one atomic step.
    pub(crate) async fn modify(
        &self,
        dn: &str,
        changes: Vec<AttributeChange<'_>>,
        controls: Vec<RawControl>,
    ) -> Result<(), LdapRequestError> {
        let mut ldap = self.ldap.clone();
        let changes = changes.into_iter().map(|change| change.into_mod(&self.schema)).collect();
        let remaining = self.write_timeout()?;
        check_modify_result(ldap.with_controls(controls).with_timeout(remaining).modify(dn, changes).await)
    }

    /// Sets a password by the operation Password Modify (RFC 3062), so that the server hashes it.
    pub(crate) async fn modify_password(&self, request: PasswordModify<'_>) -> Result<(), LdapRequestError> {
        let mut ldap = self.ldap.clone();
        let remaining = self.write_timeout()?;
        check_modify_result(
            ldap.with_controls(self.policy_control())
                .with_timeout(remaining)
                .extended(request)
                .await
                .map(|response| response.1),
        )
    }

    /// Every entry below `base`, read page by page; none when `base` does not exist. Does not follow referrals.
    pub(crate) async fn search_all(
        &self,
        base: &str,
        filter: &str,
        attributes: &[&str],
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let pages = async {
            let mut found = Vec::new();
            let mut cookie = Vec::new();
            loop {
                let page = self.search_page(base, filter, attributes, MAX_PAGE_SIZE, cookie).await?;
                found.extend(page.entries);
                if page.cookie.is_empty() {
                    return Ok(found);
                }
                if found.len() > MAX_TOTAL_ENTRIES {
                    return Err(LdapRequestError::NotDone);
                }
                cookie = page.cookie;
            }
        };
        match tokio::time::timeout(RESPONSE_TIMEOUT, pages).await {
            Ok(Err(LdapRequestError::Refused(result))) if result.rc == NO_SUCH_OBJECT => Ok(Vec::new()),
            Ok(found) => found,
            Err(_) => Err(LdapRequestError::NotDone),
        }
    }

    /// Creates an object.
    pub(crate) async fn add(
        &self,
        dn: &str,
        attributes: Vec<(&str, Vec<Vec<u8>>)>,
    ) -> Result<(), LdapRequestError> {
        let mut ldap = self.ldap.clone();
        let attributes = attributes
            .into_iter()
            .map(|(name, values)| (name.as_bytes().to_vec(), HashSet::from_iter(values)))
            .collect();
        check_write_result(ldap.with_timeout(self.write_timeout()?).add(dn, attributes).await)
    }

    /// Deletes an object without children.
    pub(crate) async fn delete(&self, dn: &str) -> Result<(), LdapRequestError> {
        let mut ldap = self.ldap.clone();
        check_write_result(ldap.with_timeout(self.write_timeout()?).delete(dn).await)
    }

    /// A change is not sent when no time is left to wait for its answer.
    fn write_timeout(&self) -> Result<Duration, LdapRequestError> {
        let remaining = self.response_timeout();
        log_request("change");
        if remaining.is_zero() { Err(LdapRequestError::NotDone) } else { Ok(remaining) }
    }
}

fn log_request(kind: &str) {
    tracing::trace!(kind, "LDAP request");
}

fn password_policy_control() -> RawControl {
    RawControl { ctype: PASSWORD_POLICY_OID.to_owned(), crit: false, val: None }
}

/// Reads a search to its end. Gives up when the controller sends more than the search asked for. Drops references to
/// other servers.
async fn collect_entries(
    ldap: &mut Ldap,
    schema: &Arc<LdapSchema>,
    base: &str,
    scope: Scope,
    filter: &str,
    attributes: &[&str],
    limit: i32,
) -> Result<(Vec<LdapEntry>, LdapResult), LdapError> {
    let attributes: Vec<_> = attributes.iter().map(|name| schema.attribute_name(name)).collect();
    crate::metering::record_search();
    log_request("search");
    let mut stream = ldap.streaming_search(base, scope, filter, attributes).await?;
    let mut entries = Vec::new();
    let mut references = 0;
    let mut total_bytes = 0;
    while let Some(item) = stream.next().await? {
        if item.is_ref() {
            references += 1;
        } else {
            let entry = LdapEntry::decode(item.0, schema).ok_or(LdapError::EndOfStream)?;
            total_bytes += entry.estimated_bytes();
            entries.push(entry);
        }
        let too_many = references > MAX_REFERENCES || i32::try_from(entries.len()).is_ok_and(|n| n > limit);
        if too_many || total_bytes > MAX_SEARCH_BYTES {
            return Err(LdapError::EndOfStream);
        }
    }
    Ok((entries, stream.finish().await))
}

fn check_modify_result(response: Result<LdapResult, LdapError>) -> Result<(), LdapRequestError> {
    match check_write_result(response) {
        // A read-only controller answers each change with a referral to a writable one, and has changed nothing.
        Err(LdapRequestError::Refused(result)) if result.rc == REFERRAL => {
            Err(LdapRequestError::Reason(DirectoryErrorKind::ReadOnly))
        }
        outcome => outcome,
    }
}

/// The outcome of a request that changes an object.
fn check_write_result(response: Result<LdapResult, LdapError>) -> Result<(), LdapRequestError> {
    match response {
        Ok(result) if result.rc == 0 => Ok(()),
        Ok(result) => Err(from_refused_write(result)),
        Err(LdapError::OpSend { .. }) => Err(LdapRequestError::NotDone),
        Err(_) => Err(LdapRequestError::NoResponse),
    }
}

/// A DN that finds the object by its `objectGUID`, wherever it is (MS-ADTS 3.1.1.3.1.2.4).
pub(crate) fn guid_dn(guid: ObjectGuid) -> String {
    format!("<GUID={guid}>")
}

pub(crate) struct SearchPage {
    pub(crate) entries: Vec<LdapEntry>,
    /// The controller's bookmark for the next page; empty after the last.
    pub(crate) cookie: Vec<u8>,
}

#[cfg(test)]
mod tests;

//! Runs requests on the domain controllers of a connection, and keeps a few bound connections to each.
//!
//! A request consists of any number of searches and at most one modification at the end. It runs on the preferred
//! controller, and on the next one after any failure that is no verdict on the request, the account or the password. A
//! change that may have happened is never repeated; see [`LdapRequestError`]. Requests try an unreachable controller last
//! until it answers again. A background task checks that, so no request waits for it. Read-only controllers come last
//! too, and only get pushed changes.

mod bind;
mod controller_list;
mod failover;

pub(crate) use bind::{BindAccount, to_failure};
pub use bind::{BindMonitor, BindPassword, BindPurpose};
pub(crate) use controller_list::{ControllerPreference, PooledController};
pub(crate) use failover::{CHANGE_PASSWORD, CHECK_PASSWORD, FIND_USER};

use crate::connection::dns::DnsResolver;
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnectError, LdapConnection, RESPONSE_TIMEOUT, client_auth, tls};
use crate::error::{self, LdapRequestError};
use controller_list::ControllerList;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{ControllerAddress, ServerEntry};
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::tls_failure::TlsFailure;
use rustls::ClientConfig;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::sync::SemaphorePermit;
use tokio::time::{Instant, sleep};

/// The most requests that run on one controller at a time.
const MAX_CONNECTIONS: usize = 8;
/// How long a request waits for a free slot on a busy controller.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long to keep an idle connection. Controllers and firewalls drop idle connections without a notice.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
/// After this time a write tries no further controller, and a read no third.
pub(crate) const FAILOVER_TIMEOUT: Duration = Duration::from_secs(12);
/// The time limit for a request on one controller, including the wait for a slot and the connection, however many
/// searches it makes.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// The time limit for connecting, binding and reading the root entry.
const OPEN_TIMEOUT: Duration = Duration::from_secs(12);
/// The time between two checks of the unreachable controllers and of the age of the DNS answers.
const HEALTH_CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// How long a pool without a monitor remembers a refused bind. Otherwise each request would be one
/// more wrong attempt, and lock the account.
const BIND_REFUSAL_TTL: Duration = Duration::from_secs(15);

/// Whether a pool uses read-only controllers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReadOnlyControllers {
    /// Requests avoid them: they accept no changes, and know the passwords of some users only.
    Skip,
    /// Requests use them like any other controller.
    Include,
}

pub(crate) struct LdapPool {
    controller_list: ControllerList,
    /// False for the pools of the mirror and of pushes, whose failures say little about the whole connection.
    has_all_servers: bool,
    read_only: ReadOnlyControllers,
    pub(crate) tls: Arc<ClientConfig>,
    account: BindAccount,
    bind_refusal: Mutex<Option<(Instant, DirectoryError)>>,
    bind_turn: tokio::sync::Mutex<()>,
    metered_turn: tokio::sync::Mutex<()>,
}

/// The controller on which a request runs, with the connection that the request uses.
pub(crate) struct ControllerLease<'a> {
    pool: &'a LdapPool,
    pub(crate) controller: Arc<PooledController>,
    /// The connection, bound as the access account.
    pub(crate) connection: LdapConnection,
}

impl ControllerLease<'_> {
    /// The controller's name, as in a user's record.
    pub(crate) fn dc(&self) -> &str {
        &self.controller.name
    }

    /// Whether the connection uses the port of the global catalog, which accepts no changes.
    pub(crate) fn is_global_catalog(&self) -> bool {
        self.controller.address.is_global_catalog()
    }

    pub(crate) fn account(&self) -> &str {
        &self.pool.account.name
    }
}

impl LdapPool {
    /// Creates a pool, and starts the background task that maintains it.
    pub(crate) fn new(
        servers: Vec<ServerEntry>,
        read_only: ReadOnlyControllers,
        resolver: Arc<DnsResolver>,
        tls: Arc<ClientConfig>,
        account: BindAccount,
        has_all_servers: bool,
    ) -> Arc<Self> {
        let controller_list = ControllerList::new(servers, resolver);
        let pool = Arc::new(Self {
            controller_list,
            has_all_servers,
            read_only,
            tls: client_auth::record_requests(tls),
            account,
            bind_refusal: Mutex::default(),
            bind_turn: tokio::sync::Mutex::default(),
            metered_turn: tokio::sync::Mutex::default(),
        });
        passquorum_spawn::spawn(maintain(Arc::downgrade(&pool)));
        pool
    }

    /// The controllers, in order of preference.
    pub(crate) async fn controllers(&self) -> Vec<Arc<PooledController>> {
        self.controller_list.controllers().await
    }

    /// The controllers that may hold a lock of their own: the listed ones and the PDC emulator.
    pub(crate) async fn lock_holders(&self) -> Vec<Arc<PooledController>> {
        let mut holders = self.controllers().await;
        holders.extend(self.controller_list.unlisted_pdc());
        holders.retain(|holder| !holder.is_unusable());
        holders
    }

    pub(crate) fn set_pdc(&self, address: Option<ControllerAddress>) {
        self.controller_list.set_pdc(address);
    }

    /// The controller with this name from a user's record.
    pub(crate) async fn find_controller(&self, name: &str) -> Option<Arc<PooledController>> {
        self.controller_list.all().await.into_iter().find(|controller| controller.name == name)
    }

    /// Runs a request on this controller only. Returns an error at once when the controller was unreachable at the last
    /// attempt.
    pub(crate) async fn run_only_on<'a, T, F, Fut>(
        &'a self,
        controller: &Arc<PooledController>,
        operation: &'static str,
        request: F,
    ) -> Result<T, DirectoryError>
    where
        F: Fn(ControllerLease<'a>) -> Fut,
        Fut: Future<Output = Result<T, LdapRequestError>>,
    {
        if controller.is_unreachable() {
            return Err(error::from_kind(&controller.name, operation, DirectoryErrorKind::Unreachable));
        }
        self.run_on(controller, operation, &request, false).await
    }

    async fn run_on<'a, T, F, Fut>(
        &'a self,
        controller: &Arc<PooledController>,
        operation: &'static str,
        request: &F,
        has_alternative: bool,
    ) -> Result<T, DirectoryError>
    where
        F: Fn(ControllerLease<'a>) -> Fut,
        Fut: Future<Output = Result<T, LdapRequestError>>,
    {
        let deadline = Instant::now() + REQUEST_TIMEOUT;
        let _permit = controller.acquire_permit(operation).await?;
        loop {
            let idle = controller.take_idle();
            let is_fresh = idle.is_none();
            let connection = match idle {
                Some(connection) => connection,
                None => self.connect(controller, operation, BindPurpose::Request).await?,
            };
            let lease = ControllerLease {
                pool: self,
                controller: Arc::clone(controller),
                connection: connection.with_deadline(deadline),
            };
            let started = Instant::now();
            let outcome = request(lease).await;
            log_request(&controller.name, operation, started, outcome.as_ref().err());
            if !matches!(outcome, Err(LdapRequestError::NotDone | LdapRequestError::NoResponse))
                && !connection.is_reserved()
            {
                controller.put_idle(connection);
            }
            let is_time_for_next = has_alternative && started.elapsed() >= RESPONSE_TIMEOUT;
            return match outcome {
                Ok(response) => Ok(response),
                // The idle connection was dead. A new one shows whether the controller still answers.
                Err(LdapRequestError::NotDone)
                    if !is_fresh && !is_time_for_next && Instant::now() < deadline =>
                {
                    lock(&controller.state).idle.clear();
                    continue;
                }
                Err(error) => {
                    // After a request that used up its time, the controller may still be reachable.
                    if matches!(error, LdapRequestError::NotDone) && Instant::now() < deadline {
                        controller.mark_unreachable();
                    }
                    Err(error::from_request_error(&controller.name, operation, error))
                }
            };
        }
    }

    async fn connect(
        &self,
        controller: &PooledController,
        operation: &'static str,
        purpose: BindPurpose,
    ) -> Result<LdapConnection, DirectoryError> {
        let paused = || error::from_kind(&controller.name, operation, DirectoryErrorKind::BindRefused);
        if !self.may_bind(&controller.name, purpose) {
            return Err(paused());
        }
        if let Some((since, refusal)) = &*lock(&self.bind_refusal)
            && since.elapsed() < BIND_REFUSAL_TTL
            && self.monitor().is_none()
        {
            return Err(DirectoryError { operation, ..refusal.clone() });
        }
        let open = async { self.bind(controller, self.dial(controller, &self.tls).await?, purpose).await };
        let timed_out = |_| Err(LdapConnectError::Unreachable("it took too long to answer".to_owned()));
        let cause = match tokio::time::timeout(OPEN_TIMEOUT, open).await.unwrap_or_else(timed_out) {
            Ok(None) => return Err(paused()),
            Ok(Some(connection)) => {
                controller.mark_reachable();
                return Ok(connection);
            }
            Err(LdapConnectError::Unsuitable(reason @ DirectoryErrorKind::ReadOnly)) => {
                controller.mark_reachable();
                return Err(error::from_kind(&controller.name, operation, reason));
            }
            Err(cause) => cause,
        };
        let failure = to_failure(&controller.name, operation, &cause);
        // A firewall may hide an unlisted PDC emulator for good.
        let is_pdc = self.controller_list.unlisted_pdc().is_some_and(|pdc| pdc.name == controller.name);
        if !(is_pdc && controller.is_unreachable()) {
            tracing::warn!(
                dc = %controller.name, reason = %failure.error.explanation(), why = ?failure.diagnostic,
                "cannot connect to the domain controller"
            );
        }
        if failure.is_bind_refused() {
            // The controller answers, and would refuse the next attempt too.
            controller.mark_reachable();
            *lock(&self.bind_refusal) = Some((Instant::now(), failure.error.clone()));
        } else {
            controller.mark_unreachable();
        }
        Err(failure.error)
    }

    /// Checks over a new connection that a controller answers.
    pub(crate) async fn check_connection(&self, operation: &'static str) -> Result<(), DirectoryError> {
        for controller in self.controller_list.all().await {
            lock(&controller.state).idle.clear();
        }
        *lock(&self.bind_refusal) = None;
        self.run(operation, ControllerPreference::First, |_| async { Ok(()) }).await
    }

    /// Checks each controller over a new connection, one after the other. Stops when the domain refuses the account,
    /// since each wrong password counts towards the domain's lockout.
    pub(crate) async fn check_controllers(&self, operation: &'static str) -> Vec<ControllerCheck> {
        *lock(&self.bind_refusal) = None;
        let started = Instant::now();
        let mut is_bind_refused = false;
        let mut checks = Vec::new();
        for controller in self.controller_list.controllers().await {
            let outcome = if is_bind_refused || started.elapsed() >= FAILOVER_TIMEOUT {
                CheckOutcome::Skipped
            } else {
                lock(&controller.state).idle.clear();
                match self.connect(&controller, operation, BindPurpose::ManualCheck).await {
                    Ok(connection) => {
                        controller.put_idle(connection);
                        CheckOutcome::Healthy
                    }
                    Err(error) => {
                        is_bind_refused =
                            error.reason == DirectoryErrorKind::BindRefused && !self.may_ask_another();
                        CheckOutcome::Failed(error)
                    }
                }
            };
            checks.push(ControllerCheck { dc: controller.name.clone(), outcome });
        }
        checks
    }

    /// Tries to connect to the unreachable controllers.
    async fn retry_unreachable(&self) {
        for controller in self.controller_list.all().await {
            if controller.is_unreachable()
                && let Ok(connection) = self.connect(&controller, "reach again", BindPurpose::Request).await
            {
                tracing::info!(dc = %controller.name, "the domain controller can be reached again");
                controller.put_idle(connection);
            }
        }
    }
}

pub(crate) fn parse_servers(
    connection: ConnectionId,
    settings: &LdapsSettings,
) -> Result<Vec<ServerEntry>, DirectoryError> {
    let server = |server: &String| {
        ServerEntry::parse_with_base(server, &settings.base).map_err(|problem| {
            tracing::error!(%connection, server, %problem, "cannot use a server of the domain connection");
            error::from_kind(server, "open", DirectoryErrorKind::Unreachable)
        })
    };
    settings.servers.iter().map(server).collect()
}

/// Opens a pool for these servers with the settings of a domain connection.
pub(crate) fn open(
    connection: ConnectionId,
    settings: &LdapsSettings,
    schema: &'static LdapSchema,
    servers: Vec<ServerEntry>,
    read_only: ReadOnlyControllers,
    resolver: Arc<DnsResolver>,
    bind_password: BindPassword,
) -> Result<Arc<LdapPool>, DirectoryError> {
    let mut tls = tls::client_config(&settings.authorities).map_err(|problem| {
        tracing::error!(%connection, %problem, "cannot use the certificate authorities of the domain connection");
        error::from_kind("the domain connection", "open", DirectoryErrorKind::Tls(TlsFailure::UnknownCa))
    })?;
    if let Some(path) = &settings.client_certificate {
        crate::connection::client_certificate::attach(Arc::make_mut(&mut tls), path)
            .map_err(|cause| error::from_kind(path, "open", DirectoryErrorKind::Tls(cause)))?;
    }
    let account = BindAccount {
        name: settings.bind_name.clone(),
        password: bind_password,
        user_scope: (Arc::new(schema.with_filters(settings)), settings.base.clone()),
    };
    let has_all_servers = parse_servers(connection, settings).is_ok_and(|all| all == servers);
    Ok(LdapPool::new(servers, read_only, resolver, tls, account, has_all_servers))
}

/// Maintains a pool until it is dropped.
async fn maintain(pool: Weak<LdapPool>) {
    loop {
        sleep(HEALTH_CHECK_INTERVAL).await;
        let Some(pool) = pool.upgrade() else { return };
        pool.controller_list.refresh().await;
        pool.retry_unreachable().await;
    }
}

/// Leaves out the server's text, which may quote the request.
pub(crate) fn log_request(server: &str, operation: &str, started: Instant, error: Option<&LdapRequestError>) {
    match error {
        None => log_call(server, operation, started, "ok"),
        Some(LdapRequestError::Refused(result)) => {
            log_call(server, operation, started, &format!("result code {}", result.rc))
        }
        Some(LdapRequestError::ServerTrouble(code)) => {
            log_call(server, operation, started, &format!("code {code:#x}"))
        }
        Some(LdapRequestError::Reason(reason)) => log_call(server, operation, started, &reason.to_string()),
        Some(LdapRequestError::NotDone | LdapRequestError::NoResponse) => {
            log_call(server, operation, started, "no answer")
        }
    }
}

fn log_call(server: &str, operation: &str, started: Instant, result: &str) {
    let elapsed_ms = u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX);
    tracing::debug!(server, operation, result, elapsed_ms, "outside call");
}

impl PooledController {
    /// A slot for one request. A controller without a free slot in time counts as unreachable.
    async fn acquire_permit(&self, operation: &'static str) -> Result<SemaphorePermit<'_>, DirectoryError> {
        match tokio::time::timeout(QUEUE_TIMEOUT, self.permits.acquire()).await {
            Ok(Ok(permit)) => Ok(permit),
            _ => Err(error::from_kind(&self.name, operation, DirectoryErrorKind::Unreachable)),
        }
    }

    fn take_idle(&self) -> Option<LdapConnection> {
        let mut state = lock(&self.state);
        while let Some((since, mut connection)) = state.idle.pop() {
            if since.elapsed() < IDLE_TIMEOUT && !connection.is_closed() {
                return Some(connection);
            }
        }
        None
    }

    /// Keeps a new connection in place of an older one.
    pub(crate) fn renew_idle(&self, connection: LdapConnection) {
        self.take_idle();
        self.put_idle(connection);
    }

    fn put_idle(&self, connection: LdapConnection) {
        lock(&self.state).idle.push((Instant::now(), connection));
    }
}

/// Locks, and ignores a poisoned lock: a panic cannot leave this data inconsistent.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;

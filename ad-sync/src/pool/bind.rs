//! Connects and binds, and tells a monitor whether the directory accepted the access account.

use super::{
    ControllerLease, ControllerPreference, LdapPool, PooledController, ReadOnlyControllers, lock, log_call,
};
use crate::connection::bind_answer::BindAnswer;
use crate::connection::schema::LdapSchema;
use crate::connection::{
    LdapConnectError, LdapConnection, NO_SUCH_OBJECT, UnboundConnection, connect, filter,
};
use crate::error::{self, LdapRequestError};
use futures::future::join_all;
use ldap3::{LdapResult, Scope};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::ports::directory_answer::AnswerMeaning;
use passquorum_domain::ports::directory_probe::ControllerFailure;
use passquorum_domain::ports::{DirectoryErrorKind, RetrySafety};
use passquorum_domain::types::tls_failure::TlsFailure;
use rustls::ClientConfig;
use rustls::client::Resumption;
use secrecy::{ExposeSecret as _, SecretString};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use uuid::Uuid;

/// How long a bind waits for those at other controllers. All at once, binds with an outdated password would lock the
/// access account before the first refusal pauses them.
const BIND_TURN_TIMEOUT: Duration = Duration::from_millis(500);

/// Who wants to bind. It decides how long a refusal holds the bind back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BindPurpose {
    /// A user's step or a background task.
    Request,
    Probe,
    /// An administrator asks for this bind.
    ManualCheck,
}

/// Learns the answer to each bind with one password, so that all its users can stop before they lock the account.
pub trait BindMonitor: Send + Sync {
    /// Whether binds are paused at all controllers.
    fn is_paused(&self) -> bool;
    fn may_bind(&self, dc: &str, purpose: BindPurpose) -> bool;
    /// Held during a bind, so that concurrent requests cost one refusal.
    fn bind_lock(&self, dc: &str) -> Arc<tokio::sync::Mutex<()>>;
    fn record_accepted(&self, dc: &str);
    fn record_refused(&self, failure: &ControllerFailure, has_other_controller: bool);
    /// Whether a request has found a controller.
    fn record_reach(&self, works: bool);
}

/// The access account's password.
#[derive(Clone)]
pub struct BindPassword {
    pub secret: SecretString,
    pub monitor: Option<Arc<dyn BindMonitor>>,
}

impl<T: Into<SecretString>> From<T> for BindPassword {
    fn from(secret: T) -> Self {
        Self { secret: secret.into(), monitor: None }
    }
}

/// The access account.
pub(crate) struct BindAccount {
    pub(crate) name: String,
    pub(crate) password: BindPassword,
    /// The schema and the search base of the users whom it serves.
    pub(crate) user_scope: (Arc<LdapSchema>, DistinguishedName),
}

type DialResult = Result<UnboundConnection, LdapConnectError>;

impl ControllerLease<'_> {
    /// Binds as a user on a separate connection to this controller.
    pub(crate) async fn bind_as(
        &self,
        name: &str,
        password: &str,
    ) -> Result<(LdapResult, LdapConnection), LdapRequestError> {
        let LdapPool { controller_list, tls, .. } = self.pool;
        self.connection
            .bind_as(&self.controller.address, controller_list.resolver(), tls, name, password)
            .await
    }

    /// Whether the refusal that this user just got differs from that of a wrong password. The trial counts towards the
    /// user's lockout, so a controller has to pass it only once for each code.
    pub(crate) async fn proves_password(&self, name: &str, code: u32) -> bool {
        if lock(&self.controller.state).proving_codes.contains(&code) {
            return true;
        }
        let wrong = Uuid::new_v4().to_string();
        let Ok((response, _)) = self.bind_as(name, &wrong).await else { return false };
        let differs = BindAnswer::parse(&response).meaning == Some(AnswerMeaning::WrongPassword);
        if differs {
            lock(&self.controller.state).proving_codes.insert(code);
        }
        differs
    }
}

impl LdapPool {
    pub(crate) fn account_name(&self) -> &str {
        &self.account.name
    }

    pub(super) fn monitor(&self) -> Option<&dyn BindMonitor> {
        self.account.password.monitor.as_deref()
    }

    pub(crate) fn may_bind(&self, dc: &str, purpose: BindPurpose) -> bool {
        self.monitor().is_none_or(|monitor| monitor.may_bind(dc, purpose))
    }

    /// Whether the next controller may be asked after a refusal.
    pub(crate) fn may_ask_another(&self) -> bool {
        self.monitor().is_some_and(|monitor| !monitor.is_paused())
    }

    pub(super) fn record_reach(&self, works: bool) {
        if let Some(monitor) = self.monitor().filter(|_| self.has_all_servers) {
            monitor.record_reach(works);
        }
    }

    pub(super) async fn dial(&self, controller: &PooledController, tls: &Arc<ClientConfig>) -> DialResult {
        let started = Instant::now();
        let dialled = connect(&controller.address, self.controller_list.resolver(), tls).await;
        let dialled = dialled.map_err(|cause| self.explain_closure(cause));
        let failure = dialled.as_ref().err().map(|cause| to_failure(&controller.name, "connect", cause));
        log_call(&controller.name, "connect", started, &describe(failure.as_ref()));
        dialled
    }

    /// Dials all controllers at once, so that silent ones do not delay the others.
    pub(crate) async fn dial_all(&self) -> Vec<(Arc<PooledController>, DialResult)> {
        let mut tls = ClientConfig::clone(&self.tls);
        // A resumed session would show the certificate of an earlier one.
        tls.resumption = Resumption::disabled();
        let tls = Arc::new(tls);
        let controllers = self.controller_list.by_preference(ControllerPreference::First).await;
        let mut dials = Vec::new();
        for controller in &controllers {
            dials.push(self.dial(controller, &tls));
        }
        let results = join_all(dials).await;
        controllers.iter().cloned().zip(results).collect()
    }

    /// Windows asks every client for a certificate and needs none (MS-ADTS 5.1.1.2).
    fn explain_closure(&self, cause: LdapConnectError) -> LdapConnectError {
        let (schema, _) = &self.account.user_scope;
        match cause {
            LdapConnectError::Tls(TlsFailure::ClosedAfterCertificateRequest, text)
                if schema.is_microsoft() =>
            {
                LdapConnectError::Unreachable(text)
            }
            cause => cause,
        }
    }

    fn ensure_usable(
        &self,
        controller: &PooledController,
        connection: &LdapConnection,
    ) -> Result<(), LdapConnectError> {
        let is_unusable = connection.is_read_only() && self.read_only == ReadOnlyControllers::Skip;
        lock(&controller.state).is_unusable = is_unusable;
        if is_unusable { Err(LdapConnectError::Unsuitable(DirectoryErrorKind::ReadOnly)) } else { Ok(()) }
    }

    /// A domain controller shows its root entry to anybody, so a read-only one is recognised before it gets the password.
    async fn inspect_anonymously(
        &self,
        controller: &PooledController,
        unbound: &UnboundConnection,
    ) -> Result<Option<LdapConnection>, LdapConnectError> {
        let (schema, _) = &self.account.user_scope;
        if !schema.kind.is_windows_domain() {
            return Ok(None);
        }
        match LdapConnection::from_client(unbound).await {
            Ok(connection) => self.ensure_usable(controller, &connection).map(|()| Some(connection)),
            // It is another kind of server, and says which after the bind.
            Err(LdapConnectError::Unsuitable(DirectoryErrorKind::RootDseHidden)) => Ok(None),
            Err(cause) => Err(self.explain_closure(cause)),
        }
    }

    /// Returns `None` if an earlier refusal holds the bind back.
    pub(crate) async fn bind(
        &self,
        controller: &PooledController,
        mut unbound: UnboundConnection,
        purpose: BindPurpose,
    ) -> Result<Option<LdapConnection>, LdapConnectError> {
        let anonymous = self.inspect_anonymously(controller, &unbound).await?;
        let has_other_controller = !self.has_all_servers
            || self
                .controllers()
                .await
                .iter()
                .any(|other| other.name != controller.name && !other.is_unusable());
        let _guard = match self.monitor() {
            Some(monitor) => {
                let own = monitor.bind_lock(&controller.name).lock_owned().await;
                Some((own, timeout(BIND_TURN_TIMEOUT, self.bind_turn.lock()).await))
            }
            None => None,
        };
        if !self.may_bind(&controller.name, purpose) {
            return Ok(None);
        }
        let BindAccount { name, password, user_scope: (schema, base) } = &self.account;
        let started = Instant::now();
        unbound.wants_policy_errors = !schema.is_microsoft();
        let bound = LdapConnection::bind(unbound, anonymous, name, password.secret.expose_secret()).await;
        let bound = bound.map_err(|cause| self.explain_closure(cause));
        let failure = bound.as_ref().err().map(|cause| to_failure(&controller.name, "bind", cause));
        log_call(&controller.name, "bind", started, &describe(failure.as_ref()));
        match (&password.monitor, failure) {
            (Some(monitor), None) => monitor.record_accepted(&controller.name),
            (Some(monitor), Some(failure)) if failure.is_bind_refused() => {
                monitor.record_refused(&failure, has_other_controller);
            }
            _ => {}
        }
        let connection = bound?.for_users(Arc::clone(schema), base)?;
        self.ensure_usable(controller, &connection)?;
        lock(&controller.state).has_served = true;
        // OpenLDAP does not replicate access rules with the data, so another server may show what this one hides.
        if schema.kind == DirectoryKind::Openldap {
            let found = connection.search(base.as_str(), Scope::Base, filter::ANY_OBJECT, &["1.1"], 1).await;
            if matches!(found, Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT) {
                return Err(LdapConnectError::Unsuitable(DirectoryErrorKind::NoSuchBase));
            }
        }
        Ok(Some(connection))
    }
}

fn describe(failure: Option<&ControllerFailure>) -> String {
    failure.map_or_else(|| "ok".to_owned(), |failure| failure.error.explanation())
}

pub(crate) fn to_failure(dc: &str, operation: &'static str, cause: &LdapConnectError) -> ControllerFailure {
    let with_text = |reason, text: &str| ControllerFailure {
        error: error::from_kind(dc, operation, reason),
        diagnostic: text.to_owned(),
    };
    match cause {
        LdapConnectError::Unreachable(text) => with_text(DirectoryErrorKind::Unreachable, text),
        LdapConnectError::Tls(failure, text) => with_text(DirectoryErrorKind::Tls(*failure), text),
        LdapConnectError::Unsuitable(reason) => {
            let mut failure = with_text(*reason, "");
            failure.error.retry = RetrySafety::Safe;
            failure
        }
        LdapConnectError::BindRefused(result) => ControllerFailure {
            error: BindAnswer::parse(result).to_error(dc, operation),
            diagnostic: error::diagnostic(result),
        },
    }
}

//! Connects and binds as the access account, and tells a monitor whether the directory accepted it.

use super::{ControllerPreference, LdapPool, PooledController, log_call};
use crate::connection::schema::LdapSchema;
use crate::connection::{LdapConnectError, LdapConnection, UnboundConnection, connect};
use crate::error;
use futures::future::join_all;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::directory_probe::ControllerFailure;
use rustls::ClientConfig;
use rustls::client::Resumption;
use secrecy::{ExposeSecret as _, SecretString};
use std::sync::Arc;
use tokio::time::Instant;

/// Learns the answer to each bind with one password, so that all its users can stop after one refusal.
pub trait BindMonitor: Send + Sync {
    fn is_paused(&self) -> bool;
    fn record_accepted(&self);
    fn record_refused(&self, failure: &ControllerFailure);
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
    pub(crate) user_scope: (&'static LdapSchema, DistinguishedName),
}

type DialResult = Result<UnboundConnection, LdapConnectError>;

impl LdapPool {
    pub(crate) fn account_name(&self) -> &str {
        &self.account.name
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.account.password.monitor.as_ref().is_some_and(|monitor| monitor.is_paused())
    }

    pub(super) async fn dial(&self, controller: &PooledController, tls: &Arc<ClientConfig>) -> DialResult {
        let started = Instant::now();
        let dialled = connect(&controller.address, self.controller_list.resolver(), tls).await;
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

    pub(crate) async fn bind(
        &self,
        controller: &PooledController,
        unbound: UnboundConnection,
    ) -> Result<LdapConnection, LdapConnectError> {
        let BindAccount { name, password, user_scope: (schema, base) } = &self.account;
        let started = Instant::now();
        let bound = LdapConnection::bind(unbound, name, password.secret.expose_secret()).await;
        let failure = bound.as_ref().err().map(|cause| to_failure(&controller.name, "bind", cause));
        log_call(&controller.name, "bind", started, &describe(failure.as_ref()));
        match (&password.monitor, failure) {
            (Some(monitor), None) => monitor.record_accepted(),
            (Some(monitor), Some(failure)) if failure.is_bind_refused() => monitor.record_refused(&failure),
            _ => {}
        }
        bound?.for_users(schema, base)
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
        LdapConnectError::Unsuitable(reason) => with_text(*reason, ""),
        LdapConnectError::BindRefused(result) => ControllerFailure {
            error: error::from_bind_result(dc, operation, result),
            diagnostic: error::diagnostic(result),
        },
    }
}

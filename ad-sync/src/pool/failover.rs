//! Decides when a request goes on to the next controller, and which controller is preferred afterwards.
//!
//! An unknown refusal goes on, since no list of a server's faults is complete. So a request that is itself wrong reaches
//! every controller.

use super::{ControllerLease, ControllerPreference, FAILOVER_TIMEOUT, LdapPool, lock};
use crate::connection::RESPONSE_TIMEOUT;
use crate::error::{self, LdapRequestError};
use futures::future::{BoxFuture, FutureExt as _, TryFutureExt as _};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use std::sync::Mutex;
use tokio::time::Instant;

/// The operation with which every run and every sign-in begins.
pub(crate) const FIND_USER: &str = "find user";
/// The operations that try a user's password.
pub(crate) const CHECK_PASSWORD: &str = "check password";
pub(crate) const CHANGE_PASSWORD: &str = "change password";

impl LdapPool {
    /// Runs a request, on the preferred controller first.
    pub(crate) async fn run<'a, T, F, Fut>(
        &'a self,
        operation: &'static str,
        preference: ControllerPreference<'_>,
        request: F,
    ) -> Result<T, DirectoryError>
    where
        T: Send,
        F: Fn(ControllerLease<'a>) -> Fut + Sync,
        Fut: Future<Output = Result<T, LdapRequestError>> + Send,
    {
        let response = Mutex::new(None);
        let boxed = |lease| request(lease).map_ok(|value| *lock(&response) = Some(value)).boxed();
        self.run_boxed(operation, preference, &boxed).await?;
        let response = lock(&response).take();
        response.ok_or_else(|| error::from_kind("", operation, DirectoryErrorKind::NoResponse))
    }

    /// Knows no type of the request, so that it is compiled once.
    async fn run_boxed<'a, 'r>(
        &'a self,
        operation: &'static str,
        preference: ControllerPreference<'_>,
        request: &(dyn Fn(ControllerLease<'a>) -> BoxFuture<'r, Result<(), LdapRequestError>> + Sync),
    ) -> Result<(), DirectoryError> {
        let _turn = if crate::metering::is_active() { Some(self.metered_turn.lock().await) } else { None };
        let mut failure: Option<DirectoryError> = None;
        let mut refusing = Vec::new();
        let started = Instant::now();
        let controllers = self.controller_list.by_preference(preference).await;
        for (index, controller) in controllers.iter().enumerate() {
            // However long the first controller has kept a read waiting, a second gets its turn.
            let is_second_for_read = index == 1 && is_read(operation) && !controller.is_last_resort();
            if started.elapsed() >= FAILOVER_TIMEOUT && !is_second_for_read {
                break;
            }
            // A firewall that has dropped one idle connection may have dropped all.
            if started.elapsed() >= RESPONSE_TIMEOUT {
                lock(&controller.state).idle.clear();
            }
            let has_alternative = controllers.get(index + 1).is_some_and(|next| !next.is_last_resort());
            let error = match self.run_on(controller, operation, &request, has_alternative).await {
                Ok(()) => {
                    // A background task's old connection says nothing about those of users.
                    if operation == FIND_USER || !matches!(preference, ControllerPreference::First) {
                        self.record_reach(true);
                    }
                    controller.prefer_to(&refusing);
                    return Ok(());
                }
                Err(error) if can_fail_over(&error) => error,
                Err(error) => return Err(error),
            };
            // Trouble with the access account's bind has a code too, but makes the controller unreachable.
            if is_unknown_refusal(&error) || (error.is_server_trouble() && !controller.is_unreachable()) {
                refusing.push(&**controller);
            }
            if error.reason != DirectoryErrorKind::BindRefused {
                tracing::warn!(
                    dc = %error.dc, operation, reason = %error.explanation(),
                    code = error.ad_code.map(|code| format!("{code:#x}")),
                    "a domain controller failed; trying the next one"
                );
            }
            if failure.as_ref().is_none_or(|earlier| is_more_helpful(&error, earlier)) {
                failure = Some(error);
            }
        }
        let error =
            failure.unwrap_or_else(|| error::from_kind("", operation, DirectoryErrorKind::Unreachable));
        // A refusal may concern this request alone.
        if refusing.is_empty() && error.reason != DirectoryErrorKind::ReadOnly {
            self.record_reach(false);
        }
        Err(error)
    }
}

fn is_read(operation: &str) -> bool {
    matches!(operation.split(' ').next(), Some("find" | "read" | "list" | "search"))
}

/// Whether to try the next controller: this one has changed nothing, and has given no verdict.
fn can_fail_over(error: &DirectoryError) -> bool {
    // An unknown refusal of a password may have counted towards the user's lockout.
    let tries_password = [CHECK_PASSWORD, CHANGE_PASSWORD].contains(&error.operation);
    error.retry == RetrySafety::Safe
        || error.reason.is_untrusted()
        || error.reason == DirectoryErrorKind::BindRefused
        || (is_unknown_refusal(error) && !tries_password)
}

/// Without a code, this program has refused.
fn is_unknown_refusal(error: &DirectoryError) -> bool {
    error.reason == DirectoryErrorKind::Refused && error.ad_code.is_some()
}

/// Any answer is a more helpful error than silence, and a read-only controller was never going to serve.
fn is_more_helpful(error: &DirectoryError, earlier: &DirectoryError) -> bool {
    match earlier.reason {
        DirectoryErrorKind::Refused => false,
        _ if is_unknown_refusal(error) => true,
        DirectoryErrorKind::Unreachable => !earlier.is_server_trouble(),
        DirectoryErrorKind::ReadOnly => error.ad_code.is_some(),
        _ => false,
    }
}

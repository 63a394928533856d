//! The result of a new bind and a lookup at each controller of a connection, and the findings that follow from it.

use super::directory_error::{DirectoryError, DirectoryErrorKind};
use crate::types::finding::Finding;
use crate::types::finding_code::FindingCode;
use crate::types::health_report::{Expiry, ExpiryKind};
use crate::types::time::{Span, Timestamp};
use crate::types::utc;

/// With a larger offset, no code of an authenticator app passes at the first try.
const MAX_CLOCK_OFFSET: Span = Span::seconds(30);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControllerFailure {
    pub error: DirectoryError,
    /// The words of the server, the TLS library or the operating system. Only administrators may see them.
    pub diagnostic: String,
}

impl From<DirectoryError> for ControllerFailure {
    fn from(error: DirectoryError) -> Self {
        Self { error, diagnostic: String::new() }
    }
}

impl ControllerFailure {
    #[must_use]
    pub fn is_bind_refused(&self) -> bool {
        self.error.reason == DirectoryErrorKind::BindRefused
    }

    #[must_use]
    pub fn to_finding(&self, alias: &str) -> Finding {
        let code = match self.error.reason {
            DirectoryErrorKind::BindRefused => FindingCode::BindRefused,
            DirectoryErrorKind::Tls(_) | DirectoryErrorKind::NoStartTls => FindingCode::DirectoryTls,
            DirectoryErrorKind::Unreachable | DirectoryErrorKind::NoResponse => {
                FindingCode::DirectoryUnreachable
            }
            _ => FindingCode::DirectoryLookup,
        };
        self.describe(code, alias)
    }

    fn describe(&self, code: FindingCode, alias: &str) -> Finding {
        let dc = &self.error.dc;
        let remedy = match self.error.reason {
            DirectoryErrorKind::Unreachable if !self.error.is_server_trouble() => {
                "Check that the server runs, and this node's DNS, route and firewall to it."
            }
            _ => self.error.remedy(),
        };
        let what = format!("{alias}: {dc}: {}.", self.error.explanation());
        let subject =
            if code == FindingCode::BindRefused { alias.to_owned() } else { format!("{alias}: {dc}") };
        Finding::new(code, what, remedy.replace("ALIAS", alias))
            .about(subject)
            .with_diagnostic(&self.diagnostic)
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DirectoryProbe {
    /// The controllers that accepted the bind and answered the lookup.
    pub serving: Vec<String>,
    pub failures: Vec<ControllerFailure>,
    /// Those that got no bind, because one was refused or no time was left.
    pub skipped: Vec<String>,
    pub certificates: Vec<Expiry>,
    /// `None` also where the service account may not read it, as with the next two.
    pub account_expires: Option<Timestamp>,
    pub password_expires: Option<Timestamp>,
    pub lockout_window: Option<Span>,
    pub netbios_name: Option<String>,
    /// Whether none of the serving controllers can lock an account.
    pub lacks_locks: bool,
    /// How far this node's clock is ahead of the first serving controller's, if that tells its time.
    pub clock_ahead_ms: Option<i64>,
}

impl DirectoryProbe {
    #[must_use]
    pub fn from_check(result: Result<(), DirectoryError>) -> Self {
        match result {
            Ok(()) => Self { serving: vec!["the directory".to_owned()], ..Self::default() },
            Err(error) => Self { failures: vec![error.into()], ..Self::default() },
        }
    }

    #[must_use]
    pub fn works(&self) -> bool {
        !self.serving.is_empty()
    }

    /// While one controller serves, the failure of another is a note.
    #[must_use]
    pub fn findings(&self, alias: &str) -> Vec<Finding> {
        if !self.works() && self.failures.is_empty() && self.skipped.is_empty() {
            let what = format!("{alias}: DNS names no controller.");
            let remedy = "Correct the DNS records or directory.name_servers in node.toml, or name the controllers: \
                          passquorum connection set.";
            return vec![Finding::new(FindingCode::DirectoryUnreachable, what, remedy).about(alias)];
        }
        let to_finding = |failure: &ControllerFailure| {
            if !self.works() {
                return Some(failure.to_finding(alias));
            }
            (failure.error.reason != DirectoryErrorKind::ReadOnly)
                .then(|| failure.describe(FindingCode::ControllerDown, alias))
        };
        self.failures.iter().filter_map(to_finding).collect()
    }

    #[must_use]
    pub fn clock_finding(&self, alias: &str) -> Option<Finding> {
        let ahead_ms = self.clock_ahead_ms.filter(|ahead| ahead.unsigned_abs() > MAX_CLOCK_OFFSET.0)?;
        let side = if ahead_ms < 0 { "behind" } else { "ahead of" };
        let what = format!(
            "{alias}: a node's clock is {} s {side} that of {}.",
            ahead_ms.unsigned_abs() / 1000,
            self.serving.first()?
        );
        let remedy = "Find out which of the two clocks is wrong, and set it by NTP.";
        Some(Finding::new(FindingCode::ControllerClock, what, remedy).about(alias))
    }

    #[must_use]
    pub fn expiries(&self, alias: &str) -> Vec<Expiry> {
        [
            (ExpiryKind::AccessAccount, self.account_expires),
            (ExpiryKind::AccessPassword, self.password_expires),
        ]
        .into_iter()
        .filter_map(|(kind, at)| Some(Expiry { kind, subject: alias.to_owned(), at: at? }))
        .chain(self.certificates.iter().cloned())
        .collect()
    }
}

/// The warning for whoever sets up a connection, however far the date is.
#[must_use]
pub fn password_expiry_notice(alias: &str, at: Timestamp) -> Finding {
    let what = format!("{alias}: the service account's password expires at {}.", utc::format(at));
    let remedy = format!(
        "Let it never expire, or change it in time and run: passquorum directory set-account --domain {alias}"
    );
    Finding::new(FindingCode::Expiring, what, remedy).about(alias)
}

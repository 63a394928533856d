//! What the programs on a controller log. No event contains a password, and no number ever changes its meaning.

use passquorum_rules::controller::published::{FailureMode, RulesVersion};
use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControllerEvent {
    Refused(FilterRefusal),
    /// A policy in shadow mode would have refused the password.
    WouldRefuse(FilterRefusal),
    RulesUnusable {
        account: String,
        reason: String,
        on_failure: FailureMode,
    },
    BreachesUnusable {
        account: String,
        reason: String,
        on_failure: FailureMode,
    },
    Panic {
        account: String,
        on_failure: FailureMode,
    },
    AgentStarted,
    AgentStopped,
    AgentFailed(String),
    RulesInstalled(RulesVersion),
    DocumentRejected(String),
    Problem(String),
    ProblemsSolved,
    SetupFailed(String),
    SetupWarning(String),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FilterRefusal {
    pub account: String,
    pub policy: String,
    pub rules: Vec<&'static str>,
}

enum EventLevel {
    Information,
    Warning,
    Error,
}

impl ControllerEvent {
    /// The number stays below 1000, which the message file that the MSI package registers needs.
    fn id_and_level(&self) -> (u16, EventLevel) {
        match self {
            Self::Refused(_) => (100, EventLevel::Information),
            Self::WouldRefuse(_) => (101, EventLevel::Information),
            Self::RulesUnusable { .. } => (110, EventLevel::Error),
            Self::BreachesUnusable { .. } => (111, EventLevel::Error),
            Self::Panic { .. } => (112, EventLevel::Error),
            Self::AgentStarted => (200, EventLevel::Information),
            Self::AgentStopped => (201, EventLevel::Information),
            Self::AgentFailed(_) => (202, EventLevel::Error),
            Self::RulesInstalled(_) => (210, EventLevel::Information),
            Self::DocumentRejected(_) => (211, EventLevel::Error),
            Self::Problem(_) => (220, EventLevel::Warning),
            Self::ProblemsSolved => (221, EventLevel::Information),
            Self::SetupFailed(_) => (230, EventLevel::Error),
            Self::SetupWarning(_) => (231, EventLevel::Warning),
        }
    }

    #[must_use]
    pub fn id(&self) -> u16 {
        self.id_and_level().0
    }

    /// Sends it to syslog, at the socket `PASSQUORUM_SYSLOG` if that is set. If syslog is busy, the event is lost.
    #[cfg(unix)]
    pub fn log(&self) {
        const LOG_AUTHPRIV: u8 = 10 << 3;
        let (id, level) = self.id_and_level();
        let severity = match level {
            EventLevel::Information => 6,
            EventLevel::Warning => 4,
            EventLevel::Error => 3,
        };
        let text = self.to_string().replace(char::is_control, " ");
        let line =
            format!("<{}>passquorum[{}]: event {id}: {text}", LOG_AUTHPRIV | severity, std::process::id());
        let path = std::env::var_os("PASSQUORUM_SYSLOG").unwrap_or_else(|| "/dev/log".into());
        let _ = std::os::unix::net::UnixDatagram::unbound().and_then(|socket| {
            socket.set_nonblocking(true)?;
            socket.send_to(line.as_bytes(), path)
        });
    }

    /// Writes it to the event log. This waits for the log's service, so the filter calls it on a thread of its own.
    #[cfg(windows)]
    pub fn log(&self) {
        use passquorum_windows::event_log::{EventLogType, report};
        let (id, level) = self.id_and_level();
        let kind = match level {
            EventLevel::Information => EventLogType::Information,
            EventLevel::Warning => EventLogType::Warning,
            EventLevel::Error => EventLogType::Error,
        };
        report("passquorum", kind, id, &self.to_string());
    }
}

fn failure_mode_text(on_failure: FailureMode) -> &'static str {
    match on_failure {
        FailureMode::Open => "failing open",
        FailureMode::Closed => "failing closed",
    }
}

impl fmt::Display for FilterRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "account {:?}, policy {:?}, rules: {}", self.account, self.policy, self.rules.join(", "))
    }
}

impl fmt::Display for ControllerEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const STATUS_HINT: &str = "run `passquorum-agent status`";
        match self {
            Self::Refused(refusal) => write!(f, "a password was refused: {refusal}"),
            Self::WouldRefuse(refusal) => {
                write!(f, "a policy in shadow mode would refuse a password: {refusal}")
            }
            Self::RulesUnusable { account, reason, on_failure } => {
                write!(
                    f,
                    "{} for account {account:?}: {reason}; {STATUS_HINT}",
                    failure_mode_text(*on_failure)
                )
            }
            Self::BreachesUnusable { account, reason, on_failure } => write!(
                f,
                "{} for account {account:?}: the list of breached passwords cannot be read ({reason}); {STATUS_HINT}",
                failure_mode_text(*on_failure)
            ),
            Self::Panic { account, on_failure } => {
                write!(
                    f,
                    "{} for account {account:?}: the check has a bug; please report it",
                    failure_mode_text(*on_failure)
                )
            }
            Self::AgentStarted => write!(f, "the agent started, release {}", env!("CARGO_PKG_VERSION")),
            Self::AgentStopped => f.write_str("the agent stopped; the installed rules stay in force"),
            Self::AgentFailed(reason) => write!(f, "the agent cannot run: {reason}"),
            Self::RulesInstalled(version) => write!(f, "the rules of version {version} were installed"),
            Self::DocumentRejected(text) | Self::Problem(text) | Self::SetupWarning(text) => {
                f.write_str(text)
            }
            Self::SetupFailed(reason) => write!(f, "the installation failed: {reason}"),
            Self::ProblemsSolved => f.write_str("the agent has no problem any more"),
        }
    }
}

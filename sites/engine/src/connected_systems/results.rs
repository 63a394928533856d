//! What became of a new password in each connected system. The tickets say it, so every node knows it.

use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::ports::Ports;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ticket::{TicketResult, TicketState};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::TicketId;
use passquorum_domain::types::sealed::KeyPurpose;
use serde::{Deserialize, Serialize};

/// How often one password is tried in one system.
const MAX_TRIES: u8 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SystemResult {
    Set,
    Refused,
    /// The password was not sent.
    Unreachable,
    Unknown,
    NoAccount,
    NotAllowed,
}

/// A system's result as pages and programs get it.
#[derive(Debug, Serialize, Deserialize)]
pub struct SystemReport {
    pub name: String,
    pub label: String,
    pub result: SystemResult,
    pub text: String,
}

/// The tries of one password in one system.
pub(crate) struct SystemTries {
    /// The state of the latest ticket.
    latest: Option<TicketState>,
    /// The ticket for another try, unless all are used.
    pub(crate) next_ticket: Option<TicketId>,
    pub(crate) may_be_set: bool,
}

impl SystemResult {
    pub(crate) fn from_error_code(code: ErrorCode) -> Self {
        match code {
            ErrorCode::UnknownOutcome => Self::Unknown,
            ErrorCode::NotFound => Self::NoAccount,
            ErrorCode::Forbidden => Self::NotAllowed,
            ErrorCode::PasswordPolicy | ErrorCode::DirectoryRefused => Self::Refused,
            _ => Self::Unreachable,
        }
    }

    /// Whether the system should have the password, and may not have it.
    #[must_use]
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Refused | Self::Unreachable | Self::Unknown)
    }

    #[must_use]
    pub fn is_set(self) -> bool {
        self == Self::Set
    }

    fn message_key(self) -> MessageKey {
        match self {
            Self::Set => MessageKey("system-set"),
            Self::Refused => MessageKey("system-refused"),
            Self::Unreachable => MessageKey("system-unreachable"),
            Self::Unknown => MessageKey("system-unknown"),
            Self::NoAccount => MessageKey("system-no-account"),
            Self::NotAllowed => MessageKey("system-not-allowed"),
        }
    }
}

impl SystemReport {
    pub(crate) fn new(system: &ConnectedSystem, result: SystemResult, texts: &Texts) -> Self {
        let name = system.name.to_string();
        let label = system.label.clone();
        // A SCIM service may accept a password and ignore it.
        let key = if result.is_set() && system.scim().is_some() {
            MessageKey("system-accepted")
        } else {
            result.message_key()
        };
        Self { name, label, result, text: texts.text(key.0) }
    }
}

impl SystemTries {
    /// `main_ticket` is the ticket under which the user's own directory took the password. All others derive from it.
    pub(crate) fn load(
        ports: &Ports,
        state: &RealmState,
        main_ticket: TicketId,
        system: &ConnectedSystem,
    ) -> Result<Self, AppError> {
        let mut tries = Self { latest: None, next_ticket: None, may_be_set: false };
        for number in 0..MAX_TRIES {
            let hash_input = format!("passquorum ticket {main_ticket} in {} {number}", system.name);
            let hash = ports.vault.keyed_hash(KeyPurpose::Session, hash_input.as_bytes())?.0;
            let id = TicketId(
                uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid(),
            );
            let Some(ticket) = state.ticket(id) else { return Ok(Self { next_ticket: Some(id), ..tries }) };
            tries.latest = Some(ticket.state.clone());
            tries.may_be_set |= tries.result() == SystemResult::Unknown;
        }
        Ok(tries)
    }

    pub(crate) fn is_untried(&self) -> bool {
        self.latest.is_none()
    }

    pub(crate) fn can_retry(&self) -> bool {
        self.next_ticket.is_some() && self.result().is_failure()
    }

    pub(crate) fn result(&self) -> SystemResult {
        match &self.latest {
            None => SystemResult::Unreachable,
            Some(TicketState::Closed { result: TicketResult::Done, .. }) => SystemResult::Set,
            // A try that failed does not undo an earlier one that got no answer.
            Some(TicketState::Closed { result: TicketResult::Failed { code }, .. }) if !self.may_be_set => {
                let known = ErrorCode::ALL.iter().find(|known| known.as_str() == code);
                known.map_or(SystemResult::Unreachable, |code| SystemResult::from_error_code(*code))
            }
            Some(_) => SystemResult::Unknown,
        }
    }
}

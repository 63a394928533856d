//! The realm's settings for its history: how long entries stay, and the company's own database.

use super::{ConfigValidator, ValidationError};
use crate::types::address::HostPort;
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct HistorySettings {
    pub retention_days: u16,
    /// Without one, reports come from each node's embedded store.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub database: Option<HistoryDatabase>,
}

/// An earlier retention that still applies for a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetentionHold {
    pub days: u16,
    pub until: Timestamp,
}

/// A database on a PostgreSQL server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HistoryDatabase {
    pub address: HostPort,
    pub name: String,
    pub user: String,
    /// Sealed under [`crate::types::sealed::KeyPurpose::ServiceSecret`] with [`HistoryDatabase::context`].
    pub password: Sealed,
    /// PEM certificates of the CAs that may sign the server's certificate. Without any, those of the host.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    /// Connect without TLS. Only a loopback address allows it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub clear_text: bool,
}

impl Default for HistorySettings {
    fn default() -> Self {
        Self { retention_days: 400, database: None }
    }
}

impl HistorySettings {
    /// How long a shorter retention waits.
    pub const DELETION_DELAY: Span = Span::days(7);

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    #[must_use]
    pub fn retention(&self) -> Span {
        Span::days(self.retention_days.into())
    }

    /// The stored password, if it was entered for this server and user.
    #[must_use]
    pub fn stored_password(&self, database: &HistoryDatabase) -> Option<&Sealed> {
        self.database
            .as_ref()
            .filter(|stored| stored.context() == database.context())
            .map(|stored| &stored.password)
    }
}

impl HistoryDatabase {
    /// The path of the password in the configuration.
    pub const PASSWORD_FIELD: &str = "general.history.database.password";

    /// What the password is bound to.
    #[must_use]
    pub fn context(&self) -> Vec<u8> {
        format!("postgresql {} {}", self.address.as_str().to_lowercase(), self.user).into_bytes()
    }

    /// Such as `db.example.com:5432/passquorum`.
    #[must_use]
    pub fn label(&self) -> String {
        format!("{}/{}", self.address, self.name)
    }

    /// Whether the server has a loopback address. A name does not count, since it may resolve to any address.
    #[must_use]
    pub fn is_on_loopback(&self) -> bool {
        self.address.ip().is_some_and(|ip| ip.is_loopback())
    }
}

impl ConfigValidator {
    pub(super) fn check_history(&mut self, history: &HistorySettings) {
        const FIELD_PATH: &str = "general.history.database";
        if !(1..=3660).contains(&history.retention_days) {
            self.add_error("general.history.retention_days".to_owned(), ValidationError::Retention);
        }
        let Some(database) = &history.database else { return };
        self.check_text(&format!("{FIELD_PATH}.name"), &database.name, 1..=63);
        self.check_text(&format!("{FIELD_PATH}.user"), &database.user, 1..=63);
        let ca_pem = database.authorities.trim();
        if !ca_pem.is_empty() && !ca_pem.contains("-----BEGIN CERTIFICATE-----") {
            self.add_error(format!("{FIELD_PATH}.authorities"), ValidationError::NotAnAuthority);
        }
        if database.clear_text && !database.is_on_loopback() {
            self.add_error(format!("{FIELD_PATH}.clear_text"), ValidationError::DatabaseInClear);
        }
    }
}

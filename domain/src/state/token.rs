//! Join tokens and API tokens. The cluster keeps a keyed hash of the secret, never the secret.

use crate::authentication::grant::TokenRoot;
use crate::state::audit::Actor;
use crate::state::instance::NodeRole;
use crate::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, NodeId};
use crate::types::time::{Span, Timestamp};
use crate::types::utc;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Admits one node, once, until it expires.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinToken {
    /// Public part.
    pub id: JoinTokenId,
    /// Keyed hash of the secret part.
    pub secret: KeyedHash,
    /// The role that the node will have.
    pub role: NodeRole,
    /// Not accepted from then on.
    pub expires_at: Timestamp,
    /// The node that used it.
    pub used_by: Option<NodeId>,
}

/// The origin of a token, and its last use. Kept from feature level 7 on.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TokenRecord {
    /// Who created it; unknown for tokens that are older than this record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub made_by: Option<Actor>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub made_at: Option<Timestamp>,
    /// When an API token was last used, to within [`TokenRecord::USE_RECORD_INTERVAL`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_used: Option<Timestamp>,
    /// Whether the account behind an API token is disabled or missing. Kept from feature level 10 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub creator_left: bool,
    /// This field and the next outlast the revocation of the token's maker. Kept from feature level 11 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub root: Option<TokenRoot>,
    /// The tokens that led to this one, and were not revoked when it was made.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub ancestors: BTreeSet<ApiTokenId>,
}

impl TokenRecord {
    /// The minimum time between two recorded uses, so that a busy token causes few writes.
    pub const USE_RECORD_INTERVAL: Span = Span::minutes(10);

    /// Whether a use at this time is to be noted.
    #[must_use]
    pub fn is_stale(&self, at: Timestamp) -> bool {
        self.last_used.is_none_or(|last| at.since(last) >= Self::USE_RECORD_INTERVAL)
    }
}

/// What an API token may be used for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ApiScope {
    /// Read status and configuration.
    Read,
    /// Read and write labels.
    Labels,
    /// Change the configuration.
    Config,
    /// Add, promote and remove nodes, transfer leadership, create tokens.
    Nodes,
    /// Take backups. A backup contains everything, also the realm key, and the caller chooses who can open
    /// it. So this is worth every scope.
    Backup,
    /// Read, move, remove and import users' profiles. A caller who imports a profile can reset that user's
    /// password.
    Profiles,
    /// Run workflows of the Self-Service site for users, as their browser would.
    Workflows,
    /// Do the work of the Helpdesk site for operators who sign in through the calling program.
    Helpdesk,
    /// Send links for a first password. The caller chooses the address, and so can take over a new account.
    FirstPassword,
    /// Read reports, with the names of users and the details of the audit.
    Reports,
    /// Record the contacts that personnel has for users. Known from feature level 12 on.
    Contacts,
    /// Unlock accounts that the domain has locked. Known from feature level 12 on.
    Unlock,
}

impl ApiScope {
    pub const ALL: [Self; 12] = [
        Self::Read,
        Self::Labels,
        Self::Config,
        Self::Nodes,
        Self::Backup,
        Self::Profiles,
        Self::Workflows,
        Self::Helpdesk,
        Self::FirstPassword,
        Self::Reports,
        Self::Contacts,
        Self::Unlock,
    ];

    /// Its name in JSON and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Labels => "labels",
            Self::Config => "config",
            Self::Nodes => "nodes",
            Self::Backup => "backup",
            Self::Profiles => "profiles",
            Self::Workflows => "workflows",
            Self::Helpdesk => "helpdesk",
            Self::FirstPassword => "first-password",
            Self::Reports => "reports",
            Self::Contacts => "contacts",
            Self::Unlock => "unlock",
        }
    }
}

impl ApiToken {
    /// Whether this is a valid token name.
    #[must_use]
    pub fn is_valid_name(name: &str) -> bool {
        (1..=100).contains(&name.chars().count()) && !name.chars().any(char::is_control)
    }

    /// The token's name, scopes and expiry, for the audit.
    #[must_use]
    pub fn audit_description(&self) -> String {
        let scopes: Vec<_> = self.scopes.iter().map(|scope| scope.name()).collect();
        let end = self
            .expires_at
            .map_or_else(|| "never ends".to_owned(), |end| format!("ends {}", utc::format(end)));
        format!("{}; scopes: {}; {end}", self.name, scopes.join(", "))
    }
}

/// A bearer token of the operators' API.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiToken {
    /// Public part.
    pub id: ApiTokenId,
    /// Keyed hash of the secret part.
    pub secret: KeyedHash,
    /// What the operator called it; at most 100 characters.
    pub name: String,
    /// What it allows.
    pub scopes: BTreeSet<ApiScope>,
    /// Not accepted from then on; `None` never expires.
    pub expires_at: Option<Timestamp>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    #[test]
    fn scopes_are_named_as_in_json() {
        for scope in ApiScope::ALL {
            assert_eq!(serde_json::to_value(scope).unwrap(), scope.name());
        }
    }

    #[test]
    fn a_token_is_described_without_its_secret() {
        let token = ApiToken {
            id: ApiTokenId(Uuid::nil()),
            secret: KeyedHash([7; 32]),
            name: "ci".to_owned(),
            scopes: [ApiScope::Config, ApiScope::Read].into(),
            expires_at: None,
        };
        assert_eq!(token.audit_description(), "ci; scopes: read, config; never ends");
        let ends = ApiToken { expires_at: Some(Timestamp(0)), ..token };
        assert!(
            ends.audit_description().ends_with("; ends 1970-01-01T00:00:00Z"),
            "{}",
            ends.audit_description()
        );
    }

    #[test]
    fn a_use_is_noted_once_in_a_while() {
        let used = TokenRecord { last_used: Some(Timestamp(1_000)), ..TokenRecord::default() };
        assert!(TokenRecord::default().is_stale(Timestamp(0)));
        assert!(!used.is_stale(Timestamp(0)), "a clock that is behind writes nothing");
        assert!(!used.is_stale(Timestamp(1_000 + TokenRecord::USE_RECORD_INTERVAL.0 - 1)));
        assert!(used.is_stale(Timestamp(1_000 + TokenRecord::USE_RECORD_INTERVAL.0)));
    }
}

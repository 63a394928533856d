//! The history: audit records beyond the window of the state, and the census that gives their users names.

use crate::directory::DistinguishedName;
use crate::state::audit::{Actor, AuditRecord, ChainHash, EventOutcome};
use crate::types::ids::{ConnectionId, KeyedHash, NodeId, PolicyId};
use crate::types::time::Timestamp;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};

/// An audit record in its flat form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryEntry {
    /// The record's number in the audit. A restore uses numbers again; only `hash` identifies a record.
    pub seq: u64,
    pub at: Timestamp,
    /// Such as `password.reset`.
    pub event: String,
    pub outcome: EventOutcome,
    pub actor: Actor,
    /// The user whom it concerns.
    pub subject: Option<KeyedHash>,
    /// What happened, in English and without names.
    pub text: String,
    /// The record's detail, with names and addresses. None if it has none, or if it was erased.
    pub note: Option<String>,
    pub previous: ChainHash,
    pub hash: ChainHash,
}

impl HistoryEntry {
    /// The proofs that are no method of the user. The text of a reset ends with such a proof, if it had one.
    pub const PASSCODE_PROOF: &str = "passcode";
    pub const CALL_PROOF: &str = "call to the helpdesk";
    pub const LINK_PROOF: &str = "first-password link";
    pub const RESET_ELSEWHERE: &str = "password.reset-elsewhere";
    pub const VOUCHED_PROOF: &str = "code from a voucher";
    /// The text of an unlock ends with this if there was no lock.
    pub const NOT_LOCKED: &str = "the account was not locked";

    #[must_use]
    pub fn has_found_no_lock(&self) -> bool {
        self.event == "account.unlock" && self.text.ends_with(Self::NOT_LOCKED)
    }

    /// Whether the actor is the user's manager, who has decided a request for approval, or a voucher.
    #[must_use]
    pub fn is_by_manager(&self) -> bool {
        matches!(
            (&self.actor, self.event.as_str()),
            (Actor::User(_), "caller.approve" | "caller.deny" | "passcode.assign")
        )
    }

    /// Why the user needed the helpdesk, if the entry says so.
    #[must_use]
    pub fn call_cause(&self) -> Option<CallCause> {
        let (_, facts) = self.text.split_once("; ")?;
        CallCause::ALL.into_iter().find(|cause| facts.starts_with(cause.fact()))
    }

    /// Only the set-up changes the configuration without a sign-in.
    #[must_use]
    pub fn is_by_setup(&self) -> bool {
        matches!((&self.actor, self.event.as_str()), (Actor::Anonymous, "config.change"))
    }
}

/// Why a user needed the helpdesk for a reset, an unlock or a passcode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallCause {
    NotRegistered,
    TooFewOutside,
    LostMethod,
    Locked,
}

impl CallCause {
    pub const ALL: [Self; 4] = [Self::NotRegistered, Self::TooFewOutside, Self::LostMethod, Self::Locked];

    /// Its words in a record, which are stored and must not change.
    #[must_use]
    pub fn fact(self) -> &'static str {
        match self {
            Self::NotRegistered => "cause: not registered",
            Self::TooFewOutside => "cause: too few methods outside",
            Self::LostMethod => "cause: a lost method",
            Self::Locked => "cause: locked",
        }
    }
}

/// An audit record with all that any format of a webhook needs, so that it can be sent after it has left the window.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FullRecord {
    pub native: AuditRecord,
    pub flat: HistoryEntry,
    /// The node that the record is about, or that did the work.
    pub node: Option<NodeId>,
}

/// The place of an entry in one store. Later entries have higher places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct HistoryOffset(pub u64);

/// Which entries are read: those that meet all of these conditions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HistoryFilter {
    pub from: Timestamp,
    /// The end of the period, exclusive.
    pub until: Timestamp,
    /// The names of the events; all events if empty.
    pub events: Vec<&'static str>,
    /// Only entries with this user as subject or actor.
    pub person: Option<KeyedHash>,
    /// Only entries after this place. The store does not visit earlier ones.
    pub after: Option<HistoryOffset>,
}

/// A user as the directory showed them at a census.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CensusUser {
    pub subject: KeyedHash,
    pub connection: ConnectionId,
    /// The logon name, with the alias of the connection.
    pub name: String,
    /// The OU or container that holds the account.
    pub unit: Option<DistinguishedName>,
    /// The policy that serves the user.
    pub policy: Option<PolicyId>,
    pub registration: CensusRegistration,
    pub password_expires: Option<Timestamp>,
    /// The time of the last census that found the user.
    pub seen: Timestamp,
}

impl CensusUser {
    /// The logon name without the alias.
    #[must_use]
    pub fn account(&self) -> &str {
        self.name.split_once('\\').map_or(self.name.as_str(), |(_, account)| account)
    }
}

/// Whether a user can prove who they are.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CensusRegistration {
    Missing,
    /// The user's profile was created under other requirements than the present ones.
    Outdated,
    Current,
    /// The account is disabled or has expired.
    Disabled,
    /// The user needs another method for a reset from outside.
    InsideOnly,
    /// The account needs a smart card, so it gets no password.
    SmartCard,
    /// The policy requires an email about a reset, and none can be sent.
    NoNotification,
    /// Only a code to the work mailbox completes the user's methods.
    WorkMailbox,
    /// The user lacks a method that they cannot register.
    NoSuitableMethod,
}

/// Why the history cannot be used now. The text is for administrators and names no secret.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct HistoryError(pub String);

/// The history of the realm, as this node reaches it.
#[async_methods]
pub trait History: Send + Sync {
    /// Returns up to `limit` entries from before a place, latest first. It first stores what this node has applied, so
    /// the entries include the window.
    async fn read_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError>;

    /// Stores the users of a census. Users of earlier ones stay until their entries have expired.
    async fn store_users(&self, users: Vec<CensusUser>) -> Result<(), HistoryError>;

    /// All users that a census has found, also those who have left since.
    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError>;

    /// The same with whole names, even if the realm's database has masked ones.
    async fn unmasked_users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        self.users().await
    }

    async fn user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError>;

    async fn unmasked_user(&self, subject: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        self.user(subject).await
    }

    /// Like [`Self::read_entries`], with notes even if the realm's database has none.
    async fn unmasked_entries(
        &self,
        filter: &HistoryFilter,
        before: Option<HistoryOffset>,
        limit: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        self.read_entries(filter, before, limit).await
    }

    /// Where the history begins.
    async fn first_record_at(&self) -> Result<Option<Timestamp>, HistoryError>;

    /// How many entries are older than this.
    async fn count_before(&self, until: Timestamp) -> Result<u64, HistoryError>;

    /// The time of the latest census.
    async fn last_census_at(&self) -> Result<Option<Timestamp>, HistoryError>;
}

/// The history of a node that keeps none.
pub struct NoHistory;

impl NoHistory {
    pub(super) fn unavailable<T>() -> Result<T, HistoryError> {
        Err(HistoryError("this node keeps no history; ask a voter".to_owned()))
    }
}

#[async_methods]
impl History for NoHistory {
    async fn read_entries(
        &self,
        _: &HistoryFilter,
        _: Option<HistoryOffset>,
        _: usize,
    ) -> Result<Vec<(HistoryOffset, HistoryEntry)>, HistoryError> {
        Self::unavailable()
    }

    async fn store_users(&self, _: Vec<CensusUser>) -> Result<(), HistoryError> {
        Self::unavailable()
    }

    async fn users(&self) -> Result<Vec<CensusUser>, HistoryError> {
        Self::unavailable()
    }

    async fn user(&self, _: KeyedHash) -> Result<Option<CensusUser>, HistoryError> {
        Self::unavailable()
    }

    async fn first_record_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Self::unavailable()
    }

    async fn count_before(&self, _: Timestamp) -> Result<u64, HistoryError> {
        Self::unavailable()
    }

    async fn last_census_at(&self) -> Result<Option<Timestamp>, HistoryError> {
        Self::unavailable()
    }
}

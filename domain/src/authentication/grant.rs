//! Grants, and the methods and people that each rests on. `RealmState::basis_holds` decides whether they are still trusted.

use super::credential::{Credential, CredentialKind};
use super::revocation::{PasswordDate, RevocationMark};
use super::session::SessionId;
use crate::types::ids::{ConnectionId, CredentialId, KeyedHash, PolicyId};
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Something that lets its holder act later, without a new proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum GrantKind {
    /// A run that has passed a proof.
    Run,
    /// A session of staff, or their sign-in while it waits for a factor or registers one.
    Session,
    /// An operator's verification of a caller.
    Verification,
    /// A verification by number.
    Call,
    Approval,
    Passcode,
    /// A link for a first password.
    Link,
    /// An API token or an unused join token.
    Token,
}

impl GrantKind {
    pub const ALL: [Self; 8] = [
        Self::Run,
        Self::Session,
        Self::Verification,
        Self::Call,
        Self::Approval,
        Self::Passcode,
        Self::Link,
        Self::Token,
    ];
}

/// One method or address of a user.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MethodId {
    Credential(CredentialKind, CredentialId),
    /// The phone number in the directory, whichever provider contacts it.
    DirectoryNumber,
    /// A token or account at an outside service, by the name of its factor.
    External(String),
    Answers,
    PrivateAddress,
    WorkAddress,
    /// Known from feature level 12 on.
    RecordedContact,
}

impl MethodId {
    #[must_use]
    pub fn is_factor(&self) -> bool {
        matches!(self, Self::Credential(..) | Self::DirectoryNumber | Self::External(_))
    }
}

impl From<&Credential> for MethodId {
    fn from(credential: &Credential) -> Self {
        match credential.kind {
            // It is one method wherever it is stored.
            CredentialKind::PrivateAddress => Self::PrivateAddress,
            kind => Self::Credential(kind, credential.id),
        }
    }
}

/// A person, and the methods that they passed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Party {
    pub person: KeyedHash,
    /// Their last revocation at that time.
    pub mark: RevocationMark,
    pub methods: BTreeSet<MethodId>,
    /// Their password at that time, if a new one ends the grant. The state has it from feature level 11 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password: Option<PasswordDate>,
}

/// The administrator who made a token, or the first token of its chain, and when.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TokenRoot {
    pub person: KeyedHash,
    pub at: Timestamp,
}

/// Somebody who vouches for the user: an operator, an administrator, an approver or a voucher.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sponsor {
    pub party: Party,
    /// None if the directory is not asked about them.
    pub role: Option<SponsorRole>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum SponsorRole {
    Operator(StaffAccount, PolicyId),
    Administrator(StaffAccount),
    Manager,
    /// The manager of a user of this policy, or one of its deputies. Known from feature level 12 on.
    Voucher(MaskedAccount, PolicyId),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffAccount {
    pub account: MaskedAccount,
    /// Whether an issuer's claim gave the role.
    pub is_claimed: bool,
}

/// An account whose id only nodes with the realm key can read. Unlike a sealed value it outlasts the retirement of a data key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MaskedAccount {
    pub connection: ConnectionId,
    pub masked_guid: [u8; 16],
}

/// What a grant rests on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Basis {
    pub user: Party,
    /// The one who gave or requested the grant comes first.
    pub sponsors: Vec<Sponsor>,
    /// Whether the user's account was known to be enabled. A grant for a disabled account may serve to enable it.
    pub was_enabled: bool,
    /// The run that holds the grant. Its own changes do not end it.
    #[serde(skip)]
    pub run: Option<SessionId>,
    /// The last audit record before a grant from below feature level 10, where only the audit records losses of trust.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audit_seq: Option<u64>,
    /// The root of the token that is or made the grant, from feature level 11 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token_root: Option<TokenRoot>,
}

impl Basis {
    /// The manager or deputy who gave the passcode, and their account.
    #[must_use]
    pub fn voucher(&self) -> Option<(KeyedHash, MaskedAccount)> {
        self.sponsors.iter().find_map(|sponsor| match sponsor.role {
            Some(SponsorRole::Voucher(account, _)) => Some((sponsor.party.person, account)),
            _ => None,
        })
    }

    /// The basis of a run or a sign-in. It inherits whoever is behind the passcode or link that it has `spent`.
    #[must_use]
    pub fn of_run(user: Party, run: SessionId, spent: Option<&Self>) -> Self {
        let (sponsors, token_root) =
            spent.map(|spent| (spent.sponsors.clone(), spent.token_root)).unwrap_or_default();
        Self { sponsors, token_root, was_enabled: true, run: Some(run), ..user.into() }
    }
}

impl From<Party> for Basis {
    fn from(user: Party) -> Self {
        Self { user, sponsors: Vec::new(), was_enabled: false, run: None, audit_seq: None, token_root: None }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum TrustLoss {
    /// The owner objected, or staff changed, locked or disabled the account.
    Account { by_operator: Option<KeyedHash> },
    /// The owner removed this method without replacing it.
    Method(MethodId),
}

/// A person's recent losses of trust, and the bases of the grants that the state holds for them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TrustRecord {
    pub(crate) losses: Vec<(RevocationMark, TrustLoss)>,
    /// Under [`GrantKind::Run`] is the basis of the passcode or link that was used last.
    pub(crate) bases: BTreeMap<GrantKind, Basis>,
    /// When the record is checked next. By then no cookie is older than its losses.
    pub(crate) review_at: Timestamp,
}

impl TrustRecord {
    /// Beyond this number the losses merge into one of the whole account.
    pub(crate) const MAX_LOSSES: usize = 32;
}

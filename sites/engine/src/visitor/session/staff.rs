//! The sessions of administrators and operators on the Admin and Helpdesk sites.
//!
//! Invariant: an ended session opens on no node, however often its cookie was copied. The id of a session is a hash of its sealed value.

use super::{BrowserId, SealedCookie, decode_sealed};
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::authentication::grant::{Basis, GrantKind, MethodId, Party};
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{Factor, Identifier};
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;

pub const STAFF_SESSION_TTL: Span = Span::hours(1);

/// A signed-in administrator or operator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffSession {
    /// The site for which the session is valid.
    pub site: Site,
    pub user: UserRef,
    /// The keyed hash of the account's `objectGUID`.
    pub subject: KeyedHash,
    pub display_name: String,
    /// The groups that gave access to the Admin site at the sign-in. None if a release without roles created the session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<GroupHash>>,
    /// When the password was last set, as the directory reported at the sign-in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password_set: Option<Timestamp>,
    /// None if a node of feature level 6 created the session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proof: Option<SignInProof>,
    /// The user's last revocation at the sign-in. A later one ends the session.
    #[serde(default)]
    pub revocation: RevocationMark,
}

/// When and how a member of staff proved who they are.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SignInProof {
    pub at: Timestamp,
    #[serde(rename = "way")]
    pub method: SignInMethod,
    pub second_factor: Option<Factor>,
    /// The method behind the second factor or the passkey.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passed: Option<MethodId>,
    /// The groups that the issuer claimed, if it decides about roles.
    pub claimed: Option<Vec<GroupHash>>,
    /// Whether it came through an API token that needs no second factor since the upgrade.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_excused: bool,
}

/// What identified a member of staff.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum SignInMethod {
    Password,
    /// A password, although the realm demands single sign-on.
    Emergency,
    Kerberos,
    Passkey,
    /// The OpenID Connect issuer with this name.
    Issuer(Identifier),
}

impl fmt::Display for SignInProof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.method {
            SignInMethod::Password => f.write_str("by password"),
            SignInMethod::Emergency => f.write_str("by password as an EMERGENCY sign-in"),
            SignInMethod::Kerberos => f.write_str("by Kerberos"),
            SignInMethod::Passkey => f.write_str("by passkey"),
            SignInMethod::Issuer(name) => write!(f, "by the issuer {}", name.as_str()),
        }?;
        self.second_factor.as_ref().map_or(Ok(()), |factor| write!(f, " and {factor}"))
    }
}

/// A short hash of a group. A cookie has no room for names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct GroupHash(u64);

impl GroupHash {
    /// The most groups in a cookie.
    pub const MAX_PER_COOKIE: usize = 40;

    /// The marks of these groups, each once.
    pub fn for_groups(ports: &Ports, groups: &[RoleScope]) -> Result<Vec<Self>, VaultError> {
        let hashes: Result<BTreeSet<_>, _> =
            groups.iter().map(|group| Self::for_group(ports, group)).collect();
        Ok(hashes?.into_iter().collect())
    }

    pub fn for_group(ports: &Ports, group: &RoleScope) -> Result<Self, VaultError> {
        let name = group.group.as_str().to_lowercase();
        let data =
            [b"passquorum administrators: ", group.connection.0.as_bytes().as_slice(), name.as_bytes()];
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Subject, &data.concat())?;
        Ok(Self(hash.iter().take(8).fold(0, |value, byte| (value << 8) | u64::from(*byte))))
    }
}

/// The session of an operator who works through a program.
#[derive(Serialize, Deserialize)]
pub struct OperatorSession {
    pub staff: StaffSession,
    pub language: Option<Language>,
}

impl OperatorSession {
    pub fn seal(&self, ports: &Ports, browser: BrowserId) -> Result<String, AppError> {
        SealedCookie::Operator.seal(ports, browser, ports.now().plus(STAFF_SESSION_TTL), self)
    }
}

impl StaffSession {
    /// The actor for the audit.
    #[must_use]
    pub fn actor(&self) -> Actor {
        match self.site {
            Site::Admin => Actor::Administrator(self.subject),
            Site::Helpdesk => Actor::Helpdesk(self.subject),
            Site::SelfService => Actor::User(self.subject),
        }
    }

    /// The issuer at which the user signed in, if any.
    pub fn issuer(&self) -> Option<&Identifier> {
        match &self.proof.as_ref()?.method {
            SignInMethod::Issuer(name) => Some(name),
            SignInMethod::Password
            | SignInMethod::Emergency
            | SignInMethod::Kerberos
            | SignInMethod::Passkey => None,
        }
    }

    /// A passkey counts as two factors, since its device has verified the user.
    pub fn has_second_factor(&self) -> bool {
        self.proof.as_ref().is_some_and(|proof| {
            proof.second_factor.is_some() || proof.is_excused || proof.method == SignInMethod::Passkey
        })
    }

    /// Whether the user has proved who they are within this span.
    pub fn is_fresh(&self, ports: &Ports, max_age: Span) -> bool {
        self.proof.as_ref().is_some_and(|proof| ports.now().since(proof.at) < max_age)
    }

    /// The value of the session cookie for a browser, valid for [`STAFF_SESSION_TTL`].
    pub fn seal(&self, ports: &Ports, browser: BrowserId) -> Result<String, AppError> {
        Self::cookie(self.site).seal(ports, browser, ports.now().plus(STAFF_SESSION_TTL), self)
    }

    /// The session cookie of a site.
    pub fn cookie(site: Site) -> SealedCookie {
        match site {
            Site::Helpdesk => SealedCookie::Helpdesk,
            Site::Admin | Site::SelfService => SealedCookie::Admin,
        }
    }

    /// Opens the session in a cookie. Returns none if this node knows that it has ended.
    #[must_use]
    pub fn open(ports: &Ports, browser: BrowserId, cookie: &str, site: Site) -> Option<Self> {
        let staff: Self = Self::cookie(site).open(ports, browser, cookie)?;
        (staff.site == site && !staff.has_ended(ports, &ports.consensus.local_state(), cookie))
            .then_some(staff)
    }

    /// Whether the session with this sealed value was ended early. Also true if this node cannot compute its id.
    pub fn has_ended(&self, ports: &Ports, state: &RealmState, cookie: &str) -> bool {
        self.is_revoked(state)
            || session_id(ports, cookie).is_none_or(|session| state.is_session_ended(session))
    }

    pub fn is_revoked(&self, state: &RealmState) -> bool {
        !state.basis_holds(GrantKind::Session, &self.basis())
    }

    pub(crate) fn basis(&self) -> Basis {
        let password = self.password_set.map(|at| PasswordDate { set: Some(at) });
        let user = Party { person: self.subject, mark: self.revocation, methods: self.methods(), password };
        Basis { was_enabled: true, ..user.into() }
    }

    /// The methods that the session rests on.
    pub(crate) fn methods(&self) -> BTreeSet<MethodId> {
        let issuer = self.issuer().map(|name| MethodId::External(Factor::Identity(name.clone()).to_string()));
        self.proof.iter().filter_map(|proof| proof.passed.clone()).chain(issuer).collect()
    }

    /// Ends a session on every node.
    pub async fn end(&self, ports: &Ports, cookie: &str, reason: &str) -> Result<(), AppError> {
        let Some(session) = session_id(ports, cookie) else { return Ok(()) };

        let site = self.site;
        let until = ports.now().plus(STAFF_SESSION_TTL);
        let action = Action::EndSession { session, site, subject: Some(self.subject), until };
        let detail = Some(ports.seal_detail(&format!("{}: {reason}", self.display_name))?);
        ports.commit_with_detail(self.actor(), action, detail).await.map(drop)
    }
}

fn session_id(ports: &Ports, cookie: &str) -> Option<SessionId> {
    let data = [b"passquorum staff session: ".as_slice(), decode_sealed(cookie)?.0.as_bytes()].concat();
    ports.vault.keyed_hash(KeyPurpose::Session, &data).ok().map(SessionId)
}

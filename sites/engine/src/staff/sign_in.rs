//! Signs operators and administrators in to the Helpdesk and Admin sites.
//!
//! Some way identifies the user: a password, a Kerberos ticket, a passkey or an issuer. Then [`authorize`] decides, in the same manner for
//! all of them. Invariant: a session whose roles need a second factor is neither created nor accepted without one.

pub mod kerberos;
pub mod openid;
mod password;
mod pending;
mod session_check;

use crate::attempt::Claimant;
use crate::methods::suspension::METHOD_SUSPENDED;
use crate::users::closed_account::check_readable;
use crate::users::roles::GroupMember;
use crate::users::standing::claims;
use crate::visitor::Visitor;
use passquorum_domain::authentication::method_attempt::AttemptOrigin;
pub use password::{parse_credentials, sign_in};
pub use pending::OTHER_FACTOR_FIELD as OTHER_FACTOR;
pub use pending::{FactorOutcome, FactorPage, PendingSignIn, SignInContext, seal_first_admin_cookie};
pub use session_check::{
    SessionCheck, check_session, find_session_member, lacks_helpdesk_factor, resolve_rights,
    rights_from_check,
};
use std::collections::BTreeSet;
use uuid::Uuid;

use crate::audit::note::{AuditNote, seal_with_facts};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::users;
use crate::users::{DirectoryMatch, DirectoryMatches, roles};
use crate::visitor::origin::{Intermediary, VisitorOrigin};
use crate::visitor::session::{GroupHash, SignInMethod, SignInProof, StaffSession};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{AccountStatus, UserRecord};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;

/// A user who has proved who they are.
pub struct IdentifiedUser {
    /// The name for the audit.
    pub name: String,
    pub matches: DirectoryMatches,
    pub method: SignInMethod,
    /// The groups that the issuer's claim stands for. With none, the directory decides about roles.
    pub claimed_groups: Option<Vec<RoleScope>>,
}

pub enum SignInDecision {
    Session(Box<StaffSession>),
    /// The user has to pass a second factor first.
    Pending(Box<PendingSignIn>),
}

/// Checks the account and the role of an identified user, and records the result in the audit. Fails with [`ErrorCode::Forbidden`] if
/// the user may not use the site.
pub async fn authorize(
    ports: &Ports,
    config: &RealmConfig,
    site: Site,
    IdentifiedUser { name, matches, method, claimed_groups }: IdentifiedUser,
    origin: VisitorOrigin,
) -> Result<SignInDecision, AppError> {
    if let Some(groups) = &claimed_groups {
        // First of all: a user who is refused here, or still lacks a second factor, needs the protection too.
        claims::remember(ports, config, &matches, groups).await?;
    }
    // With a password, the directory itself has refused a disabled account.
    if !matches!(method, SignInMethod::Password | SignInMethod::Emergency) {
        matches.iter().try_for_each(|matched| check_readable(ports, &matched.record))?;
    }
    let hashes = claimed_groups.as_deref().map(|groups| GroupHash::for_groups(ports, groups)).transpose()?;
    let at = ports.now();
    let is_excused = matches!((site, origin.via), (Site::Helpdesk, Some(Intermediary::Program(token)))
        if ports.consensus.local_state().staff_allowance(at).is_some_and(|allowance| allowance.tokens.contains(&token)));
    let proof = SignInProof { at, method, second_factor: None, passed: None, claimed: hashes, is_excused };
    let member = GroupMember { matches, claimed_groups };
    let note = format!("{}, {proof}", AuditNote::sign_in(&name, origin));
    let (staff, lacks_factor) = build_session(ports, config, site, &member, proof.clone(), &note).await?;
    if lacks_factor {
        let policy = lockout_policy(config, &member.matches).await?;
        return Ok(SignInDecision::Pending(Box::new(PendingSignIn::after_first_proof(
            ports, &name, staff, proof, policy,
        ))));
    }
    record_sign_in(ports, &staff, &note).await?;
    Ok(SignInDecision::Session(Box::new(staff)))
}

/// The session that a user would get, and whether it still lacks a second factor.
async fn build_session(
    ports: &Ports,
    config: &RealmConfig,
    site: Site,
    member: &GroupMember,
    proof: SignInProof,
    note: &str,
) -> Result<(StaffSession, bool), AppError> {
    let matches = &member.matches;
    let checked = if matches.is_access_account(config) {
        Err(SignInRefusal::AccessAccount)
    } else if !is_usable(matches) {
        Err(SignInRefusal::NotUsable)
    } else if proof.claimed.as_ref().is_some_and(|hashes| hashes.len() > GroupHash::MAX_PER_COOKIE) {
        Err(SignInRefusal::TooManyClaimedGroups)
    } else {
        member.find_role_match(config, site).await?.ok_or(SignInRefusal::NoRole)
    };
    let UserRecord { user, display_name, .. } = match checked {
        Ok(matched) => (*matched.record).clone(),
        Err(refusal) => {
            let error = AppError::new(ErrorCode::Forbidden).with_message(MessageKey("sign-in-no-role"));
            return Err(record_refusal(ports, site, &format!("{note}: {}", refusal.as_str()), error).await);
        }
    };
    let (groups, needs_factor) = if site == Site::Admin {
        let groups = member.administrator_groups(config).await?;
        let scopes: Vec<_> =
            groups.iter().take(GroupHash::MAX_PER_COOKIE).map(|group| group.members()).collect();
        (Some(GroupHash::for_groups(ports, &scopes)?), roles::roles_need_factor(config, &groups))
    } else {
        (None, roles::operators_need_factor(config))
    };
    let subject = users::subject(ports, matches.user())?;
    let password_set = matches.strictest_record().password_set;
    let revocation = ports.consensus.local_state().revocation(subject).mark;
    let staff = StaffSession {
        site,
        user,
        subject,
        display_name,
        groups,
        password_set,
        proof: Some(proof),
        revocation,
    };
    if staff.is_revoked(&ports.consensus.local_state()) {
        let error = AppError::new(ErrorCode::Forbidden).with_message(METHOD_SUSPENDED);
        return Err(record_refusal(
            ports,
            site,
            &format!("{note}: {}", SignInRefusal::MethodSuspended.as_str()),
            error,
        )
        .await);
    }
    let lacks_factor = needs_factor && !staff.has_second_factor();
    Ok((staff, lacks_factor))
}

async fn record_sign_in(ports: &Ports, staff: &StaffSession, note: &str) -> Result<(), AppError> {
    let roles = format!("as {}", role_titles(ports, staff)?);
    let detail = Some(seal_with_facts(ports, note, Some(&roles))?);
    let action = Action::Record { event: AuditEvent::SignedIn(staff.site), subject: Some(staff.subject) };
    ports.commit_with_detail(Actor::User(staff.subject), action, detail).await.map(drop)
}

fn role_titles(ports: &Ports, staff: &StaffSession) -> Result<String, VaultError> {
    let Some(hashes) = &staff.groups else { return Ok("operator".to_owned()) };
    let config = ports.local_config();
    let mut titles = BTreeSet::new();
    for group in config.iter().flat_map(|config| &config.administrators) {
        if hashes.contains(&GroupHash::for_group(ports, &group.members())?) {
            titles.insert(group.role.title());
        }
    }
    Ok(Vec::from_iter(titles).join(" and "))
}

/// Why a sign-in was refused, for the audit.
#[derive(Debug)]
enum SignInRefusal {
    NoSuchUser,
    /// The access account of a connection, whose password is never checked here.
    AccessAccount,
    WrongPassword,
    NoRole,
    /// The password is right, but the role is on the other site.
    OtherSite,
    /// The password has to be changed first, or the account is locked, disabled or expired.
    NotUsable,
    /// The directory forbids this logon, for example at this hour.
    LogonRestricted,
    /// No controller could check the password.
    DirectoryTrouble,
    /// The user is in no emergency group, so the password is not checked.
    SingleSignOnOnly,
    TooManyClaimedGroups,
    NoSecondFactor,
    MethodSuspended,
}

impl SignInRefusal {
    /// The word in audit notes, which must not change.
    fn as_str(&self) -> &'static str {
        match self {
            Self::NoSuchUser => "NoSuchUser",
            Self::AccessAccount => "AccessAccount",
            Self::WrongPassword => "WrongPassword",
            Self::NoRole => "NoRole",
            Self::OtherSite => "OtherSite",
            Self::NotUsable => "NotUsable",
            Self::LogonRestricted => "LogonRestricted",
            Self::DirectoryTrouble => "DirectoryTrouble",
            Self::SingleSignOnOnly => "SingleSignOnOnly",
            Self::TooManyClaimedGroups => "TooManyClaimedGroups",
            Self::NoSecondFactor => "NoSecondFactor",
            Self::MethodSuspended => "MethodSuspended",
        }
    }
}

/// Records a refused sign-in in the audit, and returns the failure to show.
pub async fn record_refusal(ports: &Ports, site: Site, note: &str, error: AppError) -> AppError {
    ports
        .record_audit(Actor::Anonymous, AuditEvent::SignInRefused(site), None, note)
        .await
        .err()
        .unwrap_or(error)
}

/// The key under which wrong passwords and factors of a user at a site are counted. It differs from that of Self-Service, where any
/// stranger could lock staff out by wrong answers. This lock only ends by time: the helpdesk cannot end it while its own sign-in is locked.
fn counter_key(ports: &Ports, site: Site, subject: KeyedHash) -> Result<KeyedHash, VaultError> {
    let prefix: &[u8] =
        if site == Site::Helpdesk { b"passquorum helpdesk sign-in: " } else { b"passquorum staff sign-in: " };
    let data = [prefix, &subject.0].concat();
    ports.vault.keyed_hash(KeyPurpose::Subject, &data)
}

/// A visitor who signs in as this user. `dialogue` is the random id of the sign-in.
fn sign_in_claimant(
    ports: &Ports,
    config: &RealmConfig,
    visitor: &Visitor,
    site: Site,
    dialogue: Uuid,
    subject: KeyedHash,
    policy: Option<PolicyId>,
) -> Result<Claimant, VaultError> {
    let counter = counter_key(ports, site, subject)?;
    let browser = visitor.unique_browser();
    Ok(Claimant {
        subject,
        counter,
        policy,
        origin: AttemptOrigin::SignIn,
        dialogue,
        browser,
        location: visitor.location(ports, config),
        name: None,
    })
}

/// The keys of a user's counters at both sites.
pub fn counter_keys(ports: &Ports, subject: KeyedHash) -> Vec<KeyedHash> {
    [Site::Admin, Site::Helpdesk]
        .into_iter()
        .filter_map(|site| counter_key(ports, site, subject).ok())
        .collect()
}

/// The policy whose lockout settings apply to a sign-in. None if the policy has administrators of its own: they could lock others out, or
/// allow endless guesses.
async fn lockout_policy(
    config: &RealmConfig,
    matches: &DirectoryMatches,
) -> Result<Option<PolicyId>, AppError> {
    // A guess is enough here: only administrators can correct a scope that cannot be decided, so they must get in.
    let user_policy = users::find_likely_policy(config, matches).await?;
    Ok(user_policy
        .or(config.policies.first())
        .map(|policy| policy.id)
        .filter(|policy| !config.is_delegated(*policy)))
}

/// Whether the account is active and its password need not be changed first.
fn is_usable(matches: &DirectoryMatches) -> bool {
    let is_unusable = |matched: &DirectoryMatch| {
        let AccountStatus { disabled, expired, must_change_password, .. } = matched.record.status;
        // A lock in the domain does not count: any stranger could cause one by wrong passwords and so end a session.
        disabled || expired || must_change_password
    };
    !matches.iter().any(is_unusable)
}

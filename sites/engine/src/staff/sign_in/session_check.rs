//! Checks a running session against the directory and the present configuration.

use super::{is_usable, password_set};
use crate::error::AppError;
use crate::ports::Ports;
use crate::staff::permission::AdminRights;
use crate::users;
use crate::users::DirectoryMatches;
use crate::users::roles::{GroupMember, need_factor, operators_need_factor};
use crate::visitor::session::{GroupHash, SignInMethod, SignInProof, StaffSession};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdministratorGroup;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, VaultError};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::time::Timestamp;

/// Looks up a user who is signed in. Returns none if the account is gone or not usable, if the password was changed since the sign-in, if
/// the session was revoked, or if the settings no longer accept the way of the sign-in.
pub async fn in_use(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<Option<GroupMember>, DirectoryError> {
    if lacks_helpdesk_factor(config, staff) || staff.is_revoked(&ports.consensus.local()) {
        return Ok(None);
    }
    member(ports, config, &staff.user, staff.password_set, staff.proof.as_ref()).await
}

/// Whether this is an operator's session without the second factor that operators need.
pub fn lacks_helpdesk_factor(config: &RealmConfig, staff: &StaffSession) -> bool {
    staff.site == Site::Helpdesk && operators_need_factor(config) && !staff.has_second_factor()
}

/// Looks up a user who gave this proof while their password had this date.
pub(super) async fn member(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    set_at: Option<Timestamp>,
    proof: Option<&SignInProof>,
) -> Result<Option<GroupMember>, DirectoryError> {
    if proof.is_some_and(|proof| !is_offered(config, &proof.way)) {
        return Ok(None);
    }
    // A domain controller may lag behind another, so an earlier time is no sign of a change.
    let is_same = |matches: &DirectoryMatches| set_at.is_none_or(|at| password_set(matches) <= Some(at));
    let matches = users::matches_of(ports, config, user).await?;
    let claimed = proof.and_then(|proof| claimed(ports, config, proof));
    Ok(matches
        .filter(|matches| is_usable(matches) && is_same(matches))
        .map(|matches| GroupMember { matches, claimed }))
}

/// A session ends when its issuer is removed, since the issuer may have been removed for lying.
fn is_offered(config: &RealmConfig, way: &SignInMethod) -> bool {
    !matches!(way, SignInMethod::Issuer(name) if !config.general.factors.staff.issuers.contains(name))
}

/// The claimed groups that the issuer's settings still name.
fn claimed(ports: &Ports, config: &RealmConfig, proof: &SignInProof) -> Option<Vec<RoleScope>> {
    let (SignInMethod::Issuer(name), Some(marks)) = (&proof.way, &proof.claimed) else { return None };
    let groups = config.general.factors.issuer(name).into_iter().flat_map(|issuer| &issuer.groups);
    let scopes = groups.map(|one| RoleScope { connection: one.connection, group: one.group.clone() });
    Some(scopes.filter(|scope| GroupHash::of(ports, scope).is_ok_and(|mark| marks.contains(&mark))).collect())
}

/// Whether the directory still supports a session.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionCheck {
    /// The account is usable and has a role on the site, with these rights on the Admin site.
    Valid(AdminRights),
    /// The account is no longer usable or has no role any more.
    Ended,
    /// The directory does not answer.
    Unknown,
}

/// Asks the directory whether the session is still valid. Any answer other than a role ends it.
pub async fn check_session(ports: &Ports, config: &RealmConfig, staff: &StaffSession) -> SessionCheck {
    let asked = async {
        let Some(member) = in_use(ports, config, staff).await? else { return Ok(SessionCheck::Ended) };
        let rights = match staff.site {
            Site::Admin => Some(rights_of(config, staff, member.administrator_groups(config).await?)),
            site => member.with_role(config, site).await?.map(|_| AdminRights::default()),
        };
        let is_role = |rights: &AdminRights| staff.site != Site::Admin || !rights.is_none();
        Ok(rights.filter(is_role).map_or(SessionCheck::Ended, SessionCheck::Valid))
    };
    asked.await.unwrap_or_else(|DirectoryError { reason, .. }| {
        let goes_on = cannot_be_asked(reason);
        tracing::warn!(%reason, goes_on, "cannot check the roles of a signed-in operator");
        if goes_on { SessionCheck::Unknown } else { SessionCheck::Ended }
    })
}

/// The rights of a signed-in administrator, by their present groups. If the directory does not answer, the groups of the sign-in count
/// until the session ends: administrators are needed most during an outage of the domain, and only they can correct a changed access
/// account or certificate authority.
pub async fn rights(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<AdminRights, AppError> {
    rights_on(ports, config, staff, check_session(ports, config, staff).await)
}

/// The same, if the directory was asked already.
pub fn rights_on(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
    check: SessionCheck,
) -> Result<AdminRights, AppError> {
    Ok(match check {
        SessionCheck::Valid(rights) => rights,
        SessionCheck::Ended => AdminRights::default(),
        SessionCheck::Unknown => rights_at_sign_in(ports, config, staff)?,
    })
}

/// The rights that these groups give to a session. None at all if it lacks a second factor that one of them needs.
fn rights_of(config: &RealmConfig, staff: &StaffSession, groups: Vec<&AdministratorGroup>) -> AdminRights {
    if need_factor(config, &groups) && !staff.has_second_factor() {
        AdminRights::default()
    } else {
        AdminRights::of(groups)
    }
}

/// The rights by the groups of the sign-in.
fn rights_at_sign_in(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<AdminRights, VaultError> {
    let Some(marks) = &staff.groups else {
        let all: Vec<_> = config.administrators.iter().collect();
        let has_roles = all.iter().any(|group| !group.role.is_full());
        return Ok(if has_roles || need_factor(config, &all) {
            AdminRights::default()
        } else {
            AdminRights::full()
        });
    };
    let mut groups = Vec::new();
    for group in &config.administrators {
        if marks.contains(&GroupHash::of(ports, &group.members())?) {
            groups.push(group);
        }
    }
    Ok(rights_of(config, staff, groups))
}

fn cannot_be_asked(reason: DirectoryErrorKind) -> bool {
    use DirectoryErrorKind as Reason;
    match reason {
        Reason::Unreachable
        | Reason::NoTls
        | Reason::UntrustedCertificate
        | Reason::CertificateNameMismatch
        | Reason::CertificateOutdated
        | Reason::ReadOnly
        | Reason::BindRefused
        | Reason::KindMismatch(_)
        | Reason::NoStartTls
        | Reason::NoResponse => true,
        Reason::AccessDenied
        | Reason::PasswordPolicy
        | Reason::PasswordRule(_)
        | Reason::SizeLimit
        | Reason::WrongPassword
        | Reason::AccountLocked
        | Reason::AccountDisabled
        | Reason::AccountExpired
        | Reason::NeverDemanded
        | Reason::CannotChange
        | Reason::NotFound
        | Reason::NoSuchBase
        | Reason::Ambiguous
        | Reason::Changed
        | Reason::ForeignValue
        | Reason::TooLarge
        | Reason::Refused => false,
    }
}

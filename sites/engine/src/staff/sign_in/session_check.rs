//! Checks a running session against the directory and the present configuration.

use super::is_usable;
use crate::error::AppError;
use crate::methods::grants;
use crate::ports::Ports;
use crate::staff::permission::AdminRights;
use crate::users;
use crate::users::roles::{GroupMember, operators_need_factor, roles_need_factor};
use crate::visitor::session::{GroupHash, SignInMethod, SignInProof, StaffSession};
use passquorum_domain::authentication::grant::{Basis, GrantKind};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdministratorGroup;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, VaultError};
use passquorum_domain::state::audit::Site;

/// Looks up a user who is signed in. Returns none if the session no longer holds, or the settings no longer accept its sign-in.
pub async fn find_session_member(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<Option<GroupMember>, DirectoryError> {
    if lacks_helpdesk_factor(config, staff) {
        return Ok(None);
    }
    find_member(ports, config, &staff.user, &staff.basis(), staff.proof.as_ref()).await
}

/// Whether this is an operator's session without the second factor that operators need.
pub fn lacks_helpdesk_factor(config: &RealmConfig, staff: &StaffSession) -> bool {
    staff.site == Site::Helpdesk && operators_need_factor(config) && !staff.has_second_factor()
}

/// Looks up a user who gave this proof, if its basis holds.
pub(super) async fn find_member(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    basis: &Basis,
    proof: Option<&SignInProof>,
) -> Result<Option<GroupMember>, DirectoryError> {
    let state = ports.consensus.local_state();
    // The state comes first, so that a revoked session ends during an outage of the directory too.
    if !state.basis_holds(GrantKind::Session, basis)
        || proof.is_some_and(|proof| !is_method_allowed(config, &proof.method))
    {
        return Ok(None);
    }
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(None) };
    let holds = grants::holds(ports, &state, GrantKind::Session, basis, matches.strictest_record()).await?;
    let claimed_groups = proof.and_then(|proof| claimed_groups(ports, config, proof));
    Ok((holds && is_usable(&matches)).then_some(GroupMember { matches, claimed_groups }))
}

/// A session ends when its issuer is removed, since the issuer may have been removed for lying.
fn is_method_allowed(config: &RealmConfig, method: &SignInMethod) -> bool {
    !matches!(method, SignInMethod::Issuer(name) if !config.general.factors.staff.issuers.contains(name))
}

/// The claimed groups that the issuer's settings still name.
fn claimed_groups(ports: &Ports, config: &RealmConfig, proof: &SignInProof) -> Option<Vec<RoleScope>> {
    let (SignInMethod::Issuer(name), Some(hashes)) = (&proof.method, &proof.claimed) else { return None };
    let groups = config.general.factors.issuer(name).into_iter().flat_map(|issuer| &issuer.groups);
    let scopes =
        groups.map(|mapping| RoleScope { connection: mapping.connection, group: mapping.group.clone() });
    Some(
        scopes
            .filter(|scope| GroupHash::for_group(ports, scope).is_ok_and(|hash| hashes.contains(&hash)))
            .collect(),
    )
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
    let check = async {
        let Some(member) = find_session_member(ports, config, staff).await? else {
            return Ok(SessionCheck::Ended);
        };
        let rights = match staff.site {
            Site::Admin => {
                Some(rights_from_groups(config, staff, member.administrator_groups(config).await?))
            }
            site => member.find_role_match(config, site).await?.map(|_| AdminRights::default()),
        };
        let has_role = |rights: &AdminRights| staff.site != Site::Admin || !rights.is_empty();
        Ok(rights.filter(has_role).map_or(SessionCheck::Ended, SessionCheck::Valid))
    };
    check.await.unwrap_or_else(|DirectoryError { reason, .. }| {
        let keeps_session = is_unavailable(reason);
        tracing::warn!(%reason, goes_on = keeps_session, "cannot check the roles of a signed-in operator");
        if keeps_session { SessionCheck::Unknown } else { SessionCheck::Ended }
    })
}

/// The rights of a signed-in administrator, by their present groups. If the directory does not answer, the groups of the sign-in count
/// until the session ends: administrators are needed most during an outage of the domain, and only they can correct a changed access
/// account or CA.
pub async fn resolve_rights(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<AdminRights, AppError> {
    rights_from_check(ports, config, staff, check_session(ports, config, staff).await)
}

/// The same, if the directory was asked already.
pub fn rights_from_check(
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
fn rights_from_groups(
    config: &RealmConfig,
    staff: &StaffSession,
    groups: Vec<&AdministratorGroup>,
) -> AdminRights {
    if roles_need_factor(config, &groups) && !staff.has_second_factor() {
        AdminRights::default()
    } else {
        AdminRights::from_groups(groups)
    }
}

/// The rights by the groups of the sign-in.
fn rights_at_sign_in(
    ports: &Ports,
    config: &RealmConfig,
    staff: &StaffSession,
) -> Result<AdminRights, VaultError> {
    let Some(hashes) = &staff.groups else {
        let all: Vec<_> = config.administrators.iter().collect();
        let has_roles = all.iter().any(|group| !group.role.is_full());
        return Ok(if has_roles || roles_need_factor(config, &all) {
            AdminRights::default()
        } else {
            AdminRights::full()
        });
    };
    let mut groups = Vec::new();
    for group in &config.administrators {
        if hashes.contains(&GroupHash::for_group(ports, &group.members())?) {
            groups.push(group);
        }
    }
    Ok(rights_from_groups(config, staff, groups))
}

fn is_unavailable(reason: DirectoryErrorKind) -> bool {
    use DirectoryErrorKind as Reason;
    match reason {
        Reason::Unreachable
        | Reason::Tls(_)
        | Reason::PasswordSealed
        | Reason::ReadOnly
        | Reason::BindRefused
        | Reason::KindMismatch(_)
        | Reason::NoStartTls
        | Reason::RootDseHidden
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
        | Reason::ObjectClassViolation
        | Reason::OldPasswordRequired
        | Reason::TestCopy
        | Reason::Refused => false,
    }
}

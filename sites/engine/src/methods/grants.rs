//! Decides at each use whether a grant still holds: by the state's rule, and by what the directory says of the people behind it.

use super::revocation;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use crate::users::roles::{GroupMember, may_help};
use crate::visitor::session::StaffSession;
use passquorum_domain::authentication::grant::{
    Basis, GrantKind, MaskedAccount, Party, Sponsor, SponsorRole, StaffAccount,
};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ObjectGuid, UserRecord, UserRef};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;

/// `account` is the user's. If the directory cannot be reached, this fails and ends nothing.
pub(crate) async fn holds(
    ports: &Ports,
    state: &RealmState,
    kind: GrantKind,
    basis: &Basis,
    account: &UserRecord,
) -> Result<bool, AppError> {
    if !state.basis_holds(kind, basis) {
        return Ok(false);
    }
    if basis.was_enabled && account.status.is_closed() {
        // The grant stays void when the account is enabled again. Below feature level 10 a revocation does that only for runs.
        if kind == GrantKind::Run || state.level() >= FeatureLevel::TENTH {
            revocation::revoke_proofs(ports, &Actor::Realm, basis.user.person, None).await;
        }
        return Ok(false);
    }
    let config = state.config().ok_or(Rejection::NoRealm)?;
    for sponsor in &basis.sponsors {
        if !Box::pin(has_role(ports, config, sponsor, &account.user)).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The same for the user's grant in the state.
pub(crate) async fn stored_grant_holds(
    ports: &Ports,
    state: &RealmState,
    kind: GrantKind,
    account: &UserRecord,
) -> Result<bool, AppError> {
    holds(ports, state, kind, &state.basis_of(kind, users::subject(ports, &account.user)?), account).await
}

async fn has_role(
    ports: &Ports,
    config: &RealmConfig,
    sponsor: &Sponsor,
    user: &UserRef,
) -> Result<bool, AppError> {
    let person = sponsor.party.person;
    let (staff, policy) = match sponsor.role {
        None => return Ok(true),
        Some(SponsorRole::Manager) => {
            let Some(manager) = find_manager(ports, user).await? else { return Ok(false) };
            return Ok(users::subject(ports, &manager.user)? == person);
        }
        Some(SponsorRole::Operator(staff, policy)) => (staff, Some(policy)),
        Some(SponsorRole::Administrator(staff)) => (staff, None),
    };
    let Some(matches) =
        users::find_by_ref(ports, config, &unmask_account(ports, person, staff.account)?).await?
    else {
        return Ok(false);
    };
    if !matches.iter().all(|matched| is_active(&matched.record)) {
        revocation::revoke_proofs(ports, &Actor::Realm, person, None).await;
        return Ok(false);
    }
    let member = GroupMember::absent(matches, staff.is_claimed);
    Ok(match policy.map(|id| config.policy(id)) {
        Some(Some(policy)) => may_help(&member, member.is_in(&config.helpdesk).await?, policy).await?,
        Some(None) => member.is_in(&config.helpdesk).await?,
        None => member.administrator_groups(config).await?.iter().any(|group| group.role.is_full()),
    })
}

/// The user's manager, unless that account is disabled or has expired.
pub(crate) async fn find_manager(ports: &Ports, user: &UserRef) -> Result<Option<UserRecord>, AppError> {
    Ok(ports.directories.open(user.connection).await?.read_manager(user).await?.filter(is_active))
}

fn is_active(account: &UserRecord) -> bool {
    !account.status.disabled && !account.status.expired
}

/// A member of staff who vouches for a user of this policy now.
pub(crate) fn staff_sponsor(
    ports: &Ports,
    state: &RealmState,
    staff: &StaffSession,
    policy: Option<PolicyId>,
) -> Result<Sponsor, AppError> {
    let account = StaffAccount {
        account: mask_account(ports, staff.subject, &staff.user)?,
        is_claimed: staff.proof.as_ref().is_some_and(|proof| proof.claimed.is_some()),
    };
    let role = match policy.filter(|_| staff.site == Site::Helpdesk) {
        Some(policy) => SponsorRole::Operator(account, policy),
        None => SponsorRole::Administrator(account),
    };
    Ok(Sponsor { party: Party { methods: staff.methods(), ..state.party(staff.subject) }, role: Some(role) })
}

pub(crate) fn mask_account(
    ports: &Ports,
    subject: KeyedHash,
    user: &UserRef,
) -> Result<MaskedAccount, AppError> {
    Ok(MaskedAccount { connection: user.connection, masked_guid: apply_mask(ports, subject, user.guid.0)? })
}

pub(crate) fn unmask_account(
    ports: &Ports,
    subject: KeyedHash,
    account: MaskedAccount,
) -> Result<UserRef, AppError> {
    let guid = ObjectGuid(apply_mask(ports, subject, account.masked_guid)?);
    Ok(UserRef { connection: account.connection, guid, dc: String::new() })
}

/// A subject has one id, so no mask hides two different values.
fn apply_mask(ports: &Ports, subject: KeyedHash, mut id: [u8; 16]) -> Result<[u8; 16], AppError> {
    let KeyedHash(mask) = ports
        .vault
        .keyed_hash(KeyPurpose::Passcode, &[b"mask of an account ".as_slice(), &subject.0].concat())?;
    id.iter_mut().zip(mask).for_each(|(byte, mask)| *byte ^= mask);
    Ok(id)
}

//! Decides at each use whether a grant still holds: by the state's rule, and by what the directory says of the people behind it.

use super::revocation;
use super::vouchers::Voucher;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use crate::users::roles::{GroupMember, may_help};
use crate::visitor::session::StaffSession;
use passquorum_domain::authentication::grant::{
    Basis, GrantKind, MaskedAccount, MethodId, Party, Sponsor, SponsorRole, StaffAccount,
};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ObjectGuid, UserRecord, UserRef};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::timeout;

/// A grant is refused also without a quorum, so the revocation must not hold up the answer.
const REVOCATION_TIMEOUT: Duration = Duration::from_secs(1);

/// `account` is the user's. If the directory cannot be reached, this fails and ends nothing.
pub(crate) async fn holds(
    ports: &Ports,
    state: &RealmState,
    kind: GrantKind,
    basis: &Basis,
    account: &UserRecord,
) -> Result<bool, DirectoryError> {
    if !state.basis_holds(kind, basis) || has_new_password(&basis.user, account) {
        return Ok(false);
    }
    if basis.was_enabled && account.status.is_closed() {
        end_grants(ports, &basis.user).await;
        return Ok(false);
    }
    let Some(config) = state.config() else { return Ok(false) };
    for sponsor in &basis.sponsors {
        if !Box::pin(still_vouches(ports, config, sponsor, &account.user)).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn has_new_password(party: &Party, account: &UserRecord) -> bool {
    party.password.is_some_and(|date| date.is_replaced_by(PasswordDate { set: account.password_set }))
}

/// The grants that rest on a closed account stay void when it is enabled again.
async fn end_grants(ports: &Ports, party: &Party) {
    let _ = timeout(REVOCATION_TIMEOUT, revocation::revoke_proofs(ports, &Actor::Realm, party.person, None))
        .await;
}

/// The same for the user's grant in the state.
pub(crate) async fn stored_grant_holds(
    ports: &Ports,
    state: &RealmState,
    kind: GrantKind,
    account: &UserRecord,
) -> Result<bool, AppError> {
    Ok(holds(ports, state, kind, &state.basis_of(kind, users::subject(ports, &account.user)?), account)
        .await?)
}

async fn still_vouches(
    ports: &Ports,
    config: &RealmConfig,
    Sponsor { party, role }: &Sponsor,
    user: &UserRef,
) -> Result<bool, DirectoryError> {
    let (staff, policy) = match *role {
        None => return Ok(true),
        Some(SponsorRole::Manager) => {
            let manager = ports.directories.open(user.connection).await?.read_manager(user).await?;
            return Ok(match manager {
                Some(manager)
                    if users::subject(ports, &manager.user).is_ok_and(|subject| subject == party.person) =>
                {
                    is_unchanged(ports, party, &manager).await
                }
                _ => false,
            });
        }
        Some(SponsorRole::Voucher(account, policy)) => {
            let Ok(account) = unmask_account(ports, party.person, account) else { return Ok(false) };
            let Some(matches) = users::find_by_ref(ports, config, &account).await? else { return Ok(false) };
            if !is_unchanged(ports, party, matches.strictest_record()).await {
                return Ok(false);
            }
            let Some(voucher) = Voucher::new(config, matches).await? else { return Ok(false) };
            return Ok(voucher
                .admit(ports, config, user)
                .await?
                .is_some_and(|(serving, _)| serving.id == policy));
        }
        Some(SponsorRole::Operator(staff, policy)) => (staff, Some(policy)),
        Some(SponsorRole::Administrator(staff)) => (staff, None),
    };
    let Ok(account) = unmask_account(ports, party.person, staff.account) else { return Ok(false) };
    let Some(matches) = users::find_by_ref(ports, config, &account).await? else { return Ok(false) };
    if !is_unchanged(ports, party, matches.strictest_record()).await {
        return Ok(false);
    }
    let member = GroupMember::absent(matches, staff.is_claimed);
    Ok(match policy.map(|id| config.policy(id)) {
        Some(Some(policy)) => may_help(&member, member.is_in(&config.helpdesk).await?, policy).await?,
        Some(None) => member.is_in(&config.helpdesk).await?,
        None => member.administrator_groups(config).await?.iter().any(|group| group.role.is_full()),
    })
}

async fn is_unchanged(ports: &Ports, party: &Party, account: &UserRecord) -> bool {
    if !is_active(account) {
        end_grants(ports, party).await;
    }
    is_active(account) && !has_new_password(party, account)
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
    Ok(new_sponsor(state, staff.subject, staff.methods(), staff.password_set, role))
}

/// Somebody who vouches now, and has passed these methods while their password had this date.
pub(crate) fn new_sponsor(
    state: &RealmState,
    person: KeyedHash,
    methods: BTreeSet<MethodId>,
    password_set: Option<Timestamp>,
    role: SponsorRole,
) -> Sponsor {
    let password = Some(PasswordDate { set: password_set });
    Sponsor { party: Party { methods, password, ..state.party(person) }, role: Some(role) }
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

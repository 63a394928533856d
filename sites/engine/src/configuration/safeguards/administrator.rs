//! Finds out whether an administrator can still sign in once all staff need a second factor.

use crate::error::AppError;
use crate::methods::{credential_kind, credentials};
use crate::ports::Ports;
use crate::users::roles::GroupMember;
use crate::users::{self, UserMatch};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;

/// Whether they have registered a factor that would count.
#[must_use]
pub fn has_second_factor(state: &RealmState, config: &RealmConfig, subject: KeyedHash) -> bool {
    let settings = &config.general.factors;
    settings
        .second_factors()
        .iter()
        .filter_map(|factor| credential_kind(factor, settings))
        .any(|kind| credentials::has_usable(state, subject, kind))
}

/// Whether this administrator needs a passcode to register a factor. Fails if not even that would give them the full role.
pub async fn needs_passcode(ports: &Ports, config: &RealmConfig, name: &LoginName) -> Result<bool, AppError> {
    let UserMatch::One(matches) = users::find(ports, config, name).await? else {
        return Err(AppError::bad_input("No single user has the administrator's name. Use DOMAIN\\name."));
    };
    let subject = users::subject(ports, matches.user())?;
    let status = &matches.first.record.status;
    if status.must_change_password {
        return Err(AppError::bad_input(
            "This user cannot sign in until they change their password. Have them change it, or name another administrator.",
        ));
    }
    let is_usable =
        !status.disabled && !status.locked && !status.expired && !matches.is_access_account(config);
    let member = GroupMember { matches, claimed_groups: None };
    if !is_usable || !member.administrator_groups(config).await?.iter().any(|group| group.role.is_full()) {
        return Err(AppError::bad_input(
            "This user cannot sign in with the full role. Name another administrator.",
        ));
    }
    if has_second_factor(&*ports.current_state().await?, config, subject) {
        return Ok(false);
    }
    if !config
        .general
        .factors
        .second_factors()
        .iter()
        .any(|factor| matches!(factor, Factor::App | Factor::Passkey))
    {
        return Err(AppError::bad_input(
            "This administrator would be unable to register a strong method at sign-in. Add app to second_factors.",
        ));
    }
    Ok(true)
}

//! Warns administrators of an edit after which they may be unable to sign in.

use crate::admin::context::AdminContext;
use passquorum_domain::config::factors::{FactorSettings, StaffRole};
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::methods::{credential_kind, credentials};

const NO_FACTOR_WARNING: &str = "This change will lock you out: you need a second factor to sign in, and you have registered none that would count. Register one on the Self-Service site first.";

const EXTERNAL_FACTOR_WARNING: &str = "After this change your own sign-in depends on an outside service: you need a second factor, and you have registered none here. Check in another browser that you can still sign in, before you sign out here.";

/// Warns if the administrator may be unable to sign in after this edit.
pub(in crate::admin) async fn collect(
    context: &AdminContext,
    current: &FactorSettings,
    next: &FactorSettings,
) -> Result<Vec<String>, AppError> {
    let mut warnings = Vec::new();
    let same_domain = current.relying_party_id() == next.relying_party_id();
    if same_domain && current.staff == next.staff {
        return Ok(warnings);
    }
    if next.staff.second_factor_roles.contains(&StaffRole::Full) {
        let state = context.app.ports.current_state().await?;
        let has_factor = |factor: &Factor| {
            let is_registered = |kind| credentials::has_usable(&state, context.staff.subject, kind);
            (same_domain || *factor != Factor::Passkey)
                && credential_kind(factor, next).is_some_and(is_registered)
        };
        let is_external = |factor: &Factor| factor.traits().is_external;
        let factors = &next.staff.second_factors;
        if !factors.iter().any(has_factor) {
            warnings.push(
                if factors.iter().any(is_external) { EXTERNAL_FACTOR_WARNING } else { NO_FACTOR_WARNING }
                    .to_owned(),
            );
        }
    }
    Ok(warnings)
}

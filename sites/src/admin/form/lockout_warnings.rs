//! Warns administrators of an edit after which they may be unable to sign in.

use crate::admin::context::AdminContext;
use passquorum_domain::config::factors::{FactorSettings, StaffRole};
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::methods::{credential_of, credentials};

const NO_PASSWORD_WARNING: &str = "After this change only members of the emergency groups can sign in with a password. Check in another browser that you can still sign in, before you sign out here.";

const NO_FACTOR_WARNING: &str = "This change will lock you out: you need a second factor to sign in, and you have registered none that would count. Register one on the Self-Service site first.";

const EXTERNAL_FACTOR_WARNING: &str = "After this change your own sign-in depends on an outside service: you need a second factor, and you have registered none here. Check in another browser that you can still sign in, before you sign out here.";

/// Warns if the administrator may be unable to sign in after this edit.
pub(in crate::admin) async fn lockout(
    context: &AdminContext,
    present: &FactorSettings,
    next: &FactorSettings,
) -> Result<Vec<String>, AppError> {
    let mut warnings = Vec::new();
    let same_domain = present.relying_party() == next.relying_party();
    if same_domain && present.staff == next.staff {
        return Ok(warnings);
    }
    if next.staff.single_sign_on_only {
        warnings.push(NO_PASSWORD_WARNING.to_owned());
    }
    if next.staff.second_factor_roles.contains(&StaffRole::Full) {
        let state = context.app.ports.current().await?;
        let has = |factor: &Factor| {
            let is_registered = |kind| credentials::has(&state, context.staff.subject, kind);
            (same_domain || *factor != Factor::Passkey)
                && credential_of(factor, next).is_some_and(is_registered)
        };
        let is_outside = |factor: &Factor| factor.traits().is_outside;
        let factors = &next.staff.second_factors;
        if !factors.iter().any(has) {
            warnings.push(
                if factors.iter().any(is_outside) { EXTERNAL_FACTOR_WARNING } else { NO_FACTOR_WARNING }
                    .to_owned(),
            );
        }
    }
    Ok(warnings)
}

//! Whether a user has a factor: the one answer for the guard, the registration, the move from questions, verdicts and reports.

use super::{FactorOwner, credential_kind, credentials, method_for};
use crate::error::AppError;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::KeyedHash;

/// Only a visitor who has passed a proof may learn it.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum FactorStatus {
    /// Only such a user registers without a factor or a passcode, and may answer the questions that users are moving away from.
    NeverHad,
    /// The user had one and can use none now. They need a passcode.
    Lost,
    /// Never empty.
    Available(Vec<Factor>),
}

impl FactorStatus {
    /// A credential always counts. An outside factor counts if the policy or `staff_factors` has it, and it could prove this user:
    /// the realm cannot know who holds a token.
    pub(crate) async fn read(
        owner: FactorOwner<'_>,
        state: &RealmState,
        settings: &FactorSettings,
        policy: &ManagementPolicy,
        staff_factors: &[Factor],
    ) -> Result<Self, AppError> {
        let mut factors = Vec::new();
        for factor in settings.available_factors() {
            let is_stored = credential_kind(&factor, settings)
                .is_some_and(|kind| credentials::has_usable(state, owner.subject, kind));
            let is_accepted = policy.factors().chain(staff_factors).any(|accepted| *accepted == factor);
            let method = method_for(&factor, settings)?;
            let is_external =
                method.is_external_factor() && !planted::is_active(PlantedBug::IgnoreOutsideFactors);
            if is_stored
                || (is_accepted && is_external && super::is_available(&factor, settings, owner).await?)
            {
                factors.push(factor);
            }
        }
        Ok(if !factors.is_empty() {
            Self::Available(factors)
        } else if state.ever_had_factor(owner.subject) {
            Self::Lost
        } else {
            Self::NeverHad
        })
    }

    /// What may remain once the user's credentials are removed.
    pub(crate) fn without_credentials(self, settings: &FactorSettings) -> Self {
        let Self::Available(mut factors) = self else { return self };
        factors.retain(|factor| method_for(factor, settings).is_ok_and(|method| method.is_external_factor()));
        if factors.is_empty() { Self::Lost } else { Self::Available(factors) }
    }

    pub(crate) fn factors(&self) -> &[Factor] {
        match self {
            Self::Available(factors) => factors,
            Self::NeverHad | Self::Lost => &[],
        }
    }
}

/// The estimate for counts, which cannot ask the directory about each user: everybody holds a factor that users do not register.
pub(crate) fn is_presumed_available(
    state: &RealmState,
    settings: &FactorSettings,
    subject: KeyedHash,
    factor: &Factor,
) -> bool {
    credential_kind(factor, settings).is_none_or(|kind| credentials::has_usable(state, subject, kind))
        && !super::is_suspended(state, subject, factor, settings)
}

/// The estimate of [`FactorStatus::Available`] for counts.
pub(crate) fn is_any_presumed_available(
    state: &RealmState,
    settings: &FactorSettings,
    subject: KeyedHash,
    policy: &ManagementPolicy,
) -> bool {
    state.usable_credentials(subject).next().is_some()
        || policy.factors().any(|factor| is_presumed_available(state, settings, subject, factor))
}

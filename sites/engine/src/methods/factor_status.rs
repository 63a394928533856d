//! Whether a user has a factor: the one answer for the guard, the registration, the move from questions, verdicts and reports.

use super::{FactorOwner, credential_kind, credentials, method_for, provider};
use crate::error::AppError;
use crate::ports::listings::ListedAccount;
use crate::users::directory_number::NumberTrust;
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
    /// The user had one and can use none now. They need a passcode, unless the realm has just voided their recovery codes.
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
        Ok(Self::from_factors(state, owner.subject, factors))
    }

    /// The same for counts, which cannot ask the directory about each user. `reaches` answers in its place.
    pub(crate) fn from_state(
        state: &RealmState,
        settings: &FactorSettings,
        policy: &ManagementPolicy,
        subject: KeyedHash,
        reaches: impl Fn(&Factor) -> bool,
    ) -> Self {
        let mut factors = Vec::new();
        for factor in settings.available_factors() {
            let is_stored = credential_kind(&factor, settings)
                .is_some_and(|kind| credentials::has_usable(state, subject, kind));
            if is_stored
                || (reaches(&factor)
                    && policy.factors().any(|accepted| *accepted == factor)
                    && !super::is_suspended(state, subject, &factor, settings))
            {
                factors.push(factor);
            }
        }
        Self::from_factors(state, subject, factors)
    }

    fn from_factors(state: &RealmState, subject: KeyedHash, factors: Vec<Factor>) -> Self {
        if !factors.is_empty() {
            Self::Available(factors)
        } else if state.ever_had_factor(subject) {
            Self::Lost
        } else {
            Self::NeverHad
        }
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

/// Whether an outside factor can prove a user who was listed with its attributes.
pub(crate) fn reaches_listed_user(
    factor: &Factor,
    settings: &FactorSettings,
    listed: &ListedAccount,
    numbers: &NumberTrust<'_>,
) -> bool {
    let mut values = settings
        .user_attributes(factor)
        .into_iter()
        .map(|attribute| Some((attribute, vec![listed.values.get(attribute.name())?.to_owned()])));
    match factor {
        Factor::App | Factor::Passkey | Factor::RecoveryCode => false,
        Factor::Radius | Factor::Identity(_) => values.all(|value| value.is_some()),
        Factor::Provider(name) => settings.provider(name).is_some_and(|config| {
            provider::build_recipient(config, None, &values.flatten().collect(), numbers).is_ok()
        }),
    }
}

//! Decides what a user still has to pass in *Authentication methods*. It depends on the user's groups and on what they have
//! registered, so only a visitor who has passed a proof may learn it.

use crate::activity::{handler, private_address};
use crate::error::AppError;
use crate::methods::choice::{ChoiceRules, is_contact};
use crate::methods::factor_status::FactorStatus;
use crate::run::RunContext;
use crate::users::standing;
use passquorum_domain::policy::workflow::{AuthenticationMethod, AuthenticationMethods};
use passquorum_domain::types::contact_kind::ContactKind;

/// A method with its place among the offered ones.
pub(super) type OfferedMethod<'m> = (u8, &'m AuthenticationMethod);

pub(super) enum RemainingMethods<'m> {
    Nothing,
    /// Each of these brings the user nearer to the end.
    OneOf(Vec<OfferedMethod<'m>>),
    /// The user has not registered enough methods.
    TooFew,
}

pub(super) fn with_indices(offered: &[AuthenticationMethod]) -> Vec<OfferedMethod<'_>> {
    (0..=u8::MAX).zip(offered).collect()
}

/// The bit of a place in the set of passed methods.
pub(super) fn method_bit(index: u8) -> u16 {
    1_u16.checked_shl(index.into()).unwrap_or(0)
}

impl<'m> RemainingMethods<'m> {
    pub(super) async fn for_user(
        context: &RunContext<'_>,
        methods: &'m AuthenticationMethods,
        passed: u16,
    ) -> Result<Self, AppError> {
        let privileged = standing::privileged_requirement(
            &context.app.ports,
            context.config(),
            context.require_user()?,
            methods,
        )
        .await?;
        let rules = ChoiceRules {
            choice: methods,
            settings: &context.config().general.factors,
            is_privileged: privileged.is_some(),
            ever_had_factor: methods.questions_fade && ever_had_factor(context).await?,
            is_contact_a_number: context
                .app
                .ports
                .consensus
                .local_state()
                .contact(context.subject())
                .is_some_and(|contact| contact.kind == Some(ContactKind::Number)),
        };
        let mut eligible = with_indices(&methods.offered);
        eligible.retain(|(_, method)| rules.accepts(method));
        let (passed, others): (Vec<_>, Vec<_>) =
            eligible.into_iter().partition(|(index, _)| passed & method_bit(*index) != 0);
        let missing_with = |extra: &[OfferedMethod<'m>]| {
            rules.missing_count(passed.iter().chain(extra).map(|(_, method)| *method))
        };
        let missing = missing_with(&[]);
        if missing == 0 {
            return Ok(Self::Nothing);
        }
        let mut usable = Vec::new();
        for (index, method) in others {
            if handler(&method.to_activity()).obstacle(context).await?.is_none()
                && (!methods.is_supplement(method)
                    || has_second_address(context).await? != is_contact(method))
            {
                usable.push((index, method));
            }
        }
        if missing_with(&usable) > 0 {
            return Ok(Self::TooFew);
        }
        usable.retain(|offer| missing_with(&[*offer]) < missing);
        Ok(Self::OneOf(usable))
    }
}

async fn ever_had_factor(context: &RunContext<'_>) -> Result<bool, AppError> {
    let state = context.app.ports.request_state().await?;
    Ok(context.factor_status(&state).await? != FactorStatus::NeverHad)
}

/// A recorded contact replaces no address that the user has confirmed.
async fn has_second_address(context: &RunContext<'_>) -> Result<bool, AppError> {
    Ok(context.config().general.email.is_some() && private_address::is_second_method(context).await?)
}

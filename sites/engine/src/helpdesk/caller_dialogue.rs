//! The dialogue of a factor with a caller, and the factors that are available for one.

use super::caller::OperatorCallerPair;
use super::operator::OperatorContext;
use super::person_status::{MethodOption, PersonStatus, caller_pair};
use crate::attempt::Claimant;
use crate::error::AppError;
use crate::methods;
use crate::methods::{DialogueState, IdentityClaim};
use crate::visitor::session::SealedCookie;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// How long operator and caller may take.
const DIALOGUE_TTL: Span = Span::minutes(10);

/// The page of a method that the operator fills in next.
pub struct CallerPrompt {
    pub form: StepForm,
    /// The sealed dialogue, which the form sends back.
    pub run: String,
}

#[derive(Serialize, Deserialize)]
pub(super) struct CallerRun {
    pub(super) pair: OperatorCallerPair,
    pub(super) factor: Factor,
    pub(super) id: Uuid,
    pub(super) expires: Timestamp,
    pub(super) position: DialogueState,
}

impl CallerRun {
    pub(super) fn new(context: &OperatorContext, user: &PersonStatus, factor: &Factor) -> Self {
        let ports = &context.app.ports;
        let id = random_uuid(&*ports.entropy);
        let expires = ports.now().plus(DIALOGUE_TTL);
        Self {
            pair: caller_pair(context, user),
            factor: factor.clone(),
            id,
            expires,
            position: DialogueState::default(),
        }
    }

    pub(super) fn claim<'a>(
        &self,
        context: &'a OperatorContext,
        user: &'a PersonStatus,
    ) -> IdentityClaim<'a> {
        IdentityClaim {
            app: &context.app,
            config: &user.config,
            user: Some(&user.record.user),
            subject: user.subject,
            is_unverified: false,
            session: format!("caller {} {}", self.id, self.factor),
            expires: self.expires,
            position: self.position,
            claimant: Claimant {
                dialogue: self.id,
                ..Claimant::for_caller(&context.app.ports, user.subject, Some(user.policy.id))
            },
            operator: Some(context.staff.actor()),
            origin: context.visitor.origin(),
            request: context.visitor.request_id(),
            note: format!("{}: {}", context.audit_note(user), self.factor),
            texts: context.texts.clone(),
        }
    }

    pub(super) async fn build_prompt(
        &self,
        context: &OperatorContext,
        user: &PersonStatus,
    ) -> Result<CallerPrompt, AppError> {
        let method = methods::method_for(&self.factor, &user.config.general.factors)?;
        let form = method.build_form(&self.claim(context, user)).await?;
        let run = SealedCookie::CallerDialogue.seal(
            &context.app.ports,
            context.visitor.browser(),
            self.expires,
            self,
        )?;
        Ok(CallerPrompt { form, run })
    }
}

/// The methods that can verify the caller now, in the policy's order.
pub(super) async fn available_methods(
    context: &OperatorContext,
    user: &PersonStatus,
) -> Result<Vec<MethodOption>, AppError> {
    let mut options = Vec::new();
    if user.caller.allows_tasks() || user.caller_locked_until.is_some() {
        return Ok(options);
    }
    for factor in user.policy.caller_factors() {
        let method = methods::method_for(factor, &user.config.general.factors)?;
        if methods::is_available(
            factor,
            &user.config.general.factors,
            CallerRun::new(context, user, factor).claim(context, user).owner(),
        )
        .await?
        {
            options.push(MethodOption { method: factor.clone(), label: method.label(&context.texts) });
        }
    }
    Ok(options)
}

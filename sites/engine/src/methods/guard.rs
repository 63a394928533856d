//! The guard before every change of what proves a user's identity: credentials, answers, private email address and phone number.
//!
//! The functions that write these take a [`ChangePermit`], which only this module creates. Invariants: a user who ever had a factor gets
//! none before they have shown one in this run, or a passcode; where a passkey is demanded and they have one, no other factor counts.

use crate::error::AppError;
use crate::methods::factor_status::FactorStatus;
use crate::methods::{IdentityClaim, credentials};
use crate::users::standing::{self, UserStanding};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod, Factor, MethodStrength};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

/// The right to change what proves a user's identity.
#[derive(Clone)]
pub struct ChangePermit {
    actor: Actor,
    run: Option<SessionId>,
}

impl ChangePermit {
    /// The permit of an operator, an administrator, an API token or the realm, whose role the caller has checked.
    pub fn for_staff(actor: &Actor) -> Result<Self, AppError> {
        match actor {
            Actor::Realm
            | Actor::LocalOperator(_)
            | Actor::ApiToken(_)
            | Actor::Helpdesk(_)
            | Actor::Administrator(_) => Ok(Self { actor: actor.clone(), run: None }),
            Actor::JoinToken(_) | Actor::Anonymous | Actor::User(_) => {
                Err(AppError::new(ErrorCode::Forbidden))
            }
        }
    }

    /// The permit of a member of staff who is signing in, and has shown an administrator's passcode or has just set the realm up.
    pub(crate) fn for_enrolment(subject: KeyedHash) -> Self {
        Self { actor: Actor::User(subject), run: None }
    }

    pub(crate) fn actor(&self) -> &Actor {
        &self.actor
    }

    /// The user's own run, if the permit is for one.
    pub(crate) fn run(&self) -> Option<SessionId> {
        self.run
    }
}

/// What a user has shown in a run.
#[derive(Clone, Copy)]
pub(crate) struct RunProofs {
    pub(crate) run: SessionId,
    /// The strongest method so far.
    pub(crate) strength: MethodStrength,
    pub(crate) has_passcode: bool,
    /// Whether these proofs are enough, here and today, for a user who never had a factor.
    pub(crate) may_register_first: bool,
}

pub(crate) enum GuardDecision {
    Granted(ChangePermit),
    /// The user has to show one of these factors first. Without any, only a passcode helps.
    NeedsConfirmation(Vec<Factor>),
}

/// Decides whether the user of a run may change their methods now. Every request asks again: they may have registered elsewhere meanwhile.
pub(crate) async fn check(
    claim: &IdentityClaim<'_>,
    policy: &ManagementPolicy,
    standing: UserStanding,
    proofs: RunProofs,
) -> Result<GuardDecision, AppError> {
    let ports = &claim.app.ports;
    let config = claim.config;
    let subject = claim.subject;
    let user = claim
        .user
        .filter(|_| !claim.is_unverified)
        .ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?;
    let granted = GuardDecision::Granted(ChangePermit { actor: Actor::User(subject), run: Some(proofs.run) });
    let state = ports.current_state().await?;
    let new_id = claim.new_credential_id()?;
    // A repeated form finds the credential that it has added, which counts as shown.
    let added = state.credentials(subject).find(|credential| credential.id == new_id);
    let strength = added.map_or(proofs.strength, |added| {
        proofs.strength.max(MethodStrength::for_credential_kind(added.kind))
    });
    if proofs.has_passcode || strength == MethodStrength::PhishingResistant {
        return Ok(granted);
    }
    let staff_factors = standing.second_factors(config);
    if credentials::has_usable(&state, subject, CredentialKind::Passkey)
        && (staff_factors == [Factor::Passkey] || requires_passkey(claim, policy, user).await?)
    {
        return Ok(GuardDecision::NeedsConfirmation(vec![Factor::Passkey]));
    }
    if strength == MethodStrength::Strong {
        return Ok(granted);
    }
    let settings = &config.general.factors;
    let status = FactorStatus::read(claim.owner(), &state, settings, policy, staff_factors).await?;
    let needs_passcode = settings.staff.first_factor_needs_passcode && !staff_factors.is_empty();
    Ok(if status == FactorStatus::NeverHad && !needs_passcode && proofs.may_register_first {
        granted
    } else {
        GuardDecision::NeedsConfirmation(status.factors().to_vec())
    })
}

/// Whether the user cannot pass some step of the policy without a passkey.
async fn requires_passkey(
    claim: &IdentityClaim<'_>,
    policy: &ManagementPolicy,
    user: &UserRef,
) -> Result<bool, AppError> {
    let policy_choice = policy.method_choice().map(Activity::AuthenticationMethods);
    let steps = policy.enabled_activities().chain(&policy_choice);
    for activity in steps.filter(|step| step.factors().any(|factor| *factor == Factor::Passkey)) {
        let Activity::AuthenticationMethods(choice) = activity else { return Ok(true) };
        let strengths = choice.offered.iter().map(AuthenticationMethod::strength);
        let others: Vec<_> =
            strengths.filter(|strength| *strength < MethodStrength::PhishingResistant).collect();
        let privileged =
            standing::privileged_requirement(&claim.app.ports, claim.config, user, choice).await?;
        if privileged.unwrap_or(choice.needs).missing_count(&others) > 0 {
            return Ok(true);
        }
    }
    Ok(false)
}

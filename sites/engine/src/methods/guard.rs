//! The guard before every change of what proves a user's identity: credentials, answers, private email address and phone number.
//!
//! The functions that write these take a [`ChangePermit`], which only this module creates. Invariants: a user who ever had a factor gets
//! none before they have shown one in this run, or a passcode, unless the realm has voided their only one; where a passkey is demanded
//! and they have one, no other factor counts; a weaker proof never creates a stronger one.
//!
//! A check in each activity would be forgotten in the next one. The guard reads the directory at each such request of a
//! user. For administrators, operators and tokens it checks no role, so the calling code must.

pub mod decision;

use std::collections::BTreeSet;

use crate::error::AppError;
use crate::methods::factor_status::FactorStatus;
use crate::methods::{IdentityClaim, credentials, method_id};
use crate::users::standing::{self, UserStanding};
use decision::{GuardFacts, ShownProof};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, AuthenticationMethod, Factor, MethodStrength};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

/// The right to change what proves a user's identity.
#[derive(Clone)]
pub struct ChangePermit {
    actor: Actor,
    run: Option<SessionId>,
    /// The methods that allowed the change. An objection to its notice suspends them.
    pub(crate) methods: BTreeSet<MethodId>,
    /// The alerts that commit with a new method.
    pub(crate) alerts: Vec<SealedEmail>,
}

impl ChangePermit {
    /// The permit of an operator, an administrator, an API token or the realm, whose role the caller has checked.
    pub fn for_staff(actor: &Actor) -> Result<Self, AppError> {
        match actor {
            Actor::Realm
            | Actor::LocalOperator(_)
            | Actor::ApiToken(_)
            | Actor::Helpdesk(_)
            | Actor::Administrator(_) => {
                Ok(Self { actor: actor.clone(), run: None, methods: BTreeSet::new(), alerts: Vec::new() })
            }
            Actor::JoinToken(_) | Actor::Anonymous | Actor::User(_) => {
                Err(AppError::new(ErrorCode::Forbidden))
            }
        }
    }

    /// The permit of a member of staff who is signing in, and has shown an administrator's passcode or has just set the realm up.
    pub(crate) fn for_enrolment(subject: KeyedHash, run: SessionId, alerts: Vec<SealedEmail>) -> Self {
        Self { actor: Actor::User(subject), run: Some(run), methods: BTreeSet::new(), alerts }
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
pub(crate) struct RunProofs {
    pub(crate) run: SessionId,
    /// The strongest method so far.
    pub(crate) strength: MethodStrength,
    pub(crate) methods: BTreeSet<MethodId>,
    /// Whether the guard has let this run add a credential already.
    pub(crate) has_registered: bool,
    pub(crate) has_passcode: bool,
    /// Whether these proofs are enough, here and today, for a user who never had a factor.
    pub(crate) may_register_first: bool,
    /// Whether they include the current password, and the request comes from inside.
    pub(crate) has_password_inside: bool,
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
    let facts = read_facts(claim, policy, standing, &proofs).await?;
    let permit = ChangePermit {
        actor: Actor::User(claim.subject),
        run: Some(proofs.run),
        methods: proofs.methods,
        alerts: Vec::new(),
    };
    Ok(facts.demanded_factors().map_or(GuardDecision::Granted(permit), GuardDecision::NeedsConfirmation))
}

async fn read_facts(
    claim: &IdentityClaim<'_>,
    policy: &ManagementPolicy,
    standing: UserStanding,
    proofs: &RunProofs,
) -> Result<GuardFacts, AppError> {
    let user = claim
        .user
        .filter(|_| !claim.is_unverified)
        .ok_or_else(|| AppError::new(ErrorCode::SessionExpired))?;
    let subject = claim.subject;
    let state = claim.app.ports.current_state().await?;
    let settings = &claim.config.general.factors;
    let staff_factors = standing.second_factors(claim.config);
    let is_accepted = |factor: &Factor| {
        staff_factors.is_empty()
            || staff_factors.contains(factor)
            || (*factor == Factor::Passkey && settings.staff.passkeys)
    };
    let shown = strongest_proof(claim, &state, proofs, is_accepted)?;
    // A suspended passkey counts here, or an objection would lower the demand.
    let owes_passkey = shown != ShownProof::PasskeyOrPasscode
        && is_accepted(&Factor::Passkey)
        && state.credentials(subject).any(|credential| credential.kind == CredentialKind::Passkey)
        && (staff_factors == [Factor::Passkey] || requires_passkey(claim, policy, user).await?);
    let status = FactorStatus::read(claim.owner(), &state, settings, policy, staff_factors).await?;
    let mut number_factors = status.factors().to_vec();
    number_factors.retain(|factor| {
        method_id::candidates(&state, subject, factor, settings) == [MethodId::DirectoryNumber]
    });
    let relies_on_number =
        shown == ShownProof::DirectoryNumber || (shown == ShownProof::Nothing && !number_factors.is_empty());
    let may_register_first = match status {
        FactorStatus::NeverHad => proofs.may_register_first,
        FactorStatus::Lost => {
            proofs.has_password_inside
                && !standing.may_be_privileged()
                && state.reopened_registration_end(subject, claim.app.ports.now()).is_some()
        }
        FactorStatus::Available(_) => false,
    };
    Ok(GuardFacts {
        shown,
        owes_passkey,
        has_usable_passkey: credentials::has_usable(&state, subject, CredentialKind::Passkey),
        accepted_factors: status.factors().iter().filter(|factor| is_accepted(factor)).cloned().collect(),
        has_other_factor: number_factors.len() < status.factors().len(),
        number_factors,
        may_write_number: relies_on_number
            && method_id::may_write_number(claim.owner(), claim.config).await?,
        needs_passcode: !state.suspended_methods(subject).is_empty()
            || (settings.staff.guards_first_factor() && !staff_factors.is_empty()),
        may_register_first,
    })
}

fn strongest_proof(
    claim: &IdentityClaim<'_>,
    state: &RealmState,
    proofs: &RunProofs,
    is_accepted: impl Fn(&Factor) -> bool,
) -> Result<ShownProof, AppError> {
    let settings = &claim.config.general.factors;
    let new_id = claim.new_credential_id()?;
    // A repeated form finds the credential that it has added, which counts as shown.
    let added = state
        .credentials(claim.subject)
        .find(|credential| credential.id == new_id && credential.implies_factor());
    let strength = added.map_or(proofs.strength, |added| {
        proofs.strength.max(MethodStrength::for_credential_kind(added.kind))
    });
    if proofs.has_passcode || (strength == MethodStrength::PhishingResistant && is_accepted(&Factor::Passkey))
    {
        return Ok(ShownProof::PasskeyOrPasscode);
    }
    // A cookie of feature level 9 has only the strength.
    let is_unrecorded = strength >= MethodStrength::Strong && !proofs.methods.iter().any(MethodId::is_factor);
    if proofs.has_registered || added.is_some() || is_unrecorded {
        return Ok(ShownProof::Factor);
    }
    let accepted: Vec<_> = settings.available_factors().into_iter().filter(is_accepted).collect();
    let shown = proofs
        .methods
        .iter()
        .filter(|method| accepted.iter().any(|factor| method_id::passes_factor(method, factor, settings)))
        .map(|method| match method {
            MethodId::DirectoryNumber => ShownProof::DirectoryNumber,
            _ => ShownProof::Factor,
        });
    Ok(shown.max().unwrap_or(ShownProof::Nothing))
}

/// Whether the user cannot pass some step of the policy without a passkey.
async fn requires_passkey(
    claim: &IdentityClaim<'_>,
    policy: &ManagementPolicy,
    user: &UserRef,
) -> Result<bool, AppError> {
    let mut steps = policy.activities_and_list();
    steps.retain(|step| step.factors().any(|factor| *factor == Factor::Passkey));
    for activity in steps {
        let Activity::AuthenticationMethods(choice) = &*activity else { return Ok(true) };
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

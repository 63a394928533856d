//! Plays an attacker with some assets through a policy's workflows and its helpdesk.
//!
//! It mirrors the guard (`methods/guard.rs`). A property test compares it with the engine. It assumes that
//! the user has answers and an email address, and that the guard does not insist on a passkey.
//!
//! Invariant: a further asset closes no way, except that access to the company network changes the location. The search relies on it.

pub(super) mod approver;
mod helpdesk;

use super::AttackAsset;
use super::victim::Victim;
use crate::methods::choice::{ChoiceRules, is_contact};
use crate::methods::credential_kind;
use crate::run::{added_proof, after_passcode};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::MessageChannel;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, Factor, RegistrableMethod,
    RegistrationGoal,
};
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum AttackGoal {
    Reset,
    /// A password that goes to the user's connected systems. A change does that too, also of a temporary password.
    Deliver,
}

/// What an attacker gets on the way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum AttackGain {
    /// A method of their own on the user's account.
    RegisteredMethod(RegistrableMethod),
    Passcode,
    VouchedCode,
    SeenAnswers,
    DemandedQuestions,
    /// The user has no credential any more. It alone can close a way, so the attacker takes the gains above first.
    NoCredentials,
    Password(AttackGoal),
}

#[derive(Clone, Copy)]
pub(super) struct AttackStep<'c> {
    gain: AttackGain,
    surface: AttackSurface<'c>,
}

#[derive(Clone, Copy)]
enum AttackSurface<'c> {
    Workflow(&'c str),
    Helpdesk,
    Vouching,
    EditedPolicy,
}

impl AttackStep<'_> {
    pub(super) fn registers_factor(&self) -> bool {
        matches!(self.gain, AttackGain::RegisteredMethod(method) if method.credential_kind().is_some())
    }
}

impl fmt::Display for AttackStep<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.gain {
            AttackGain::RegisteredMethod(RegistrableMethod::Passkey) => "register a passkey",
            AttackGain::RegisteredMethod(RegistrableMethod::App) => "register an app",
            AttackGain::RegisteredMethod(RegistrableMethod::Phone) => "register a phone number",
            AttackGain::RegisteredMethod(RegistrableMethod::RecoveryCodes) => "create recovery codes",
            AttackGain::RegisteredMethod(RegistrableMethod::PrivateAddress) => "register an email address",
            AttackGain::RegisteredMethod(RegistrableMethod::Questions) => "choose new answers",
            AttackGain::Passcode | AttackGain::VouchedCode => "get a passcode",
            AttackGain::SeenAnswers => "see the answers",
            AttackGain::NoCredentials => "remove all methods",
            AttackGain::DemandedQuestions => "require new questions",
            AttackGain::Password(AttackGoal::Reset) => "reset",
            AttackGain::Password(AttackGoal::Deliver) => "set a password",
        })?;
        match self.surface {
            AttackSurface::Workflow(workflow) => write!(f, " in {workflow}"),
            AttackSurface::Helpdesk => f.write_str(" at the helpdesk"),
            AttackSurface::Vouching => f.write_str(" as a manager or deputy"),
            AttackSurface::EditedPolicy => f.write_str(" after a change of the policy"),
        }
    }
}

pub(super) struct PlannedWorkflow {
    name: String,
    notices: NoticeRecipients,
    steps: Vec<Activity>,
    location: Location,
    allows_first_registration: bool,
    /// Whether it would inside, and so does after a code to the recorded contact.
    registers_by_contact: bool,
    /// What completes a voucher's passcode here.
    vouched_code_proofs: Option<AuthenticationMethods>,
}

pub(super) fn plan_workflows(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    now: Timestamp,
) -> Vec<PlannedWorkflow> {
    let mut planned = Vec::new();
    for location in [Location::Inside, Location::Outside] {
        let open =
            policy.workflows.iter().filter(|workflow| workflow.enabled && policy.is_open(workflow, location));
        planned.extend(open.map(|workflow| {
            PlannedWorkflow {
                name: workflow.display_name().to_owned(),
                notices: workflow.notices.unwrap_or(policy.notices),
                steps: after_passcode::plan_after_passcode(config, policy, workflow, location, now),
                location,
                allows_first_registration: policy.safeguards.allows_first_registration(location, now),
                registers_by_contact: policy.safeguards.allows_first_registration(Location::Inside, now),
                vouched_code_proofs: (location == Location::Outside && policy.allows_vouching())
                    .then(|| added_proof::vouched_code_proofs(config, policy, now)),
            }
        }));
    }
    planned
}

pub(super) struct AttackScenario<'c> {
    pub(super) config: &'c RealmConfig,
    pub(super) policy: &'c ManagementPolicy,
    pub(super) goal: AttackGoal,
    pub(super) victim: Victim,
    pub(super) workflows: &'c [PlannedWorkflow],
    /// Those with which a caller confirms an operator's number, if the policy has that.
    pub(super) call_methods: Option<&'c AuthenticationMethods>,
    /// Where the password of some approver is enough to approve.
    pub(super) password_approves_at: &'c [Location],
}

/// An attacker in the middle of an attack.
struct AttackerState<'a> {
    assets: &'a BTreeSet<AttackAsset>,
    gains: BTreeSet<AttackGain>,
}

impl AttackerState<'_> {
    fn has_asset(&self, asset: AttackAsset) -> bool {
        self.assets.contains(&asset)
    }

    fn location(&self) -> Location {
        if self.has_asset(AttackAsset::InsideAccess) { Location::Inside } else { Location::Outside }
    }

    fn has_own_factor(&self) -> bool {
        self.gains.iter().any(
            |gain| matches!(gain, AttackGain::RegisteredMethod(method) if method.credential_kind().is_some()),
        )
    }

    fn has_own_method(&self, method: RegistrableMethod) -> bool {
        self.gains.contains(&AttackGain::RegisteredMethod(method))
    }

    fn has_removed_credentials(&self) -> bool {
        self.gains.contains(&AttackGain::NoCredentials)
    }
}

impl<'c> AttackScenario<'c> {
    /// The steps by which these assets lead to a new password.
    pub(super) fn steps(&self, assets: &BTreeSet<AttackAsset>) -> Option<Vec<AttackStep<'c>>> {
        // They choose the proofs, the limits on guesses and the tasks of the helpdesk.
        if assets.contains(&AttackAsset::PolicyAdministrator) && self.config.is_delegated(self.policy.id) {
            let gain = AttackGain::Password(self.goal);
            return Some(vec![AttackStep { gain, surface: AttackSurface::EditedPolicy }]);
        }
        self.search(assets, &|_| true)
    }

    /// The same, without any that the attacker could do without.
    pub(super) fn minimal_steps(&self, assets: &BTreeSet<AttackAsset>) -> Option<Vec<AttackStep<'c>>> {
        let mut steps = self.steps(assets)?;
        for omitted in steps.clone().into_iter().rev() {
            let is_allowed = |gain| gain != omitted.gain && steps.iter().any(|step| step.gain == gain);
            steps = self.search(assets, &is_allowed).unwrap_or(steps);
        }
        Some(steps)
    }

    /// Takes one gain at a time, and the password as soon as it can be had.
    fn search(
        &self,
        assets: &BTreeSet<AttackAsset>,
        is_allowed: &dyn Fn(AttackGain) -> bool,
    ) -> Option<Vec<AttackStep<'c>>> {
        let password = AttackGain::Password(self.goal);
        let mut attacker = AttackerState { assets, gains: BTreeSet::new() };
        let mut steps = Vec::new();
        while !attacker.gains.contains(&password) {
            let reachable = self.workflows.iter().filter(|workflow| workflow.location == attacker.location());
            let workflow_steps = reachable.flat_map(|workflow| {
                let surface = AttackSurface::Workflow(&workflow.name);
                self.workflow_gains(&attacker, workflow)
                    .into_iter()
                    .map(move |gain| AttackStep { gain, surface })
            });
            let helpdesk_steps = self
                .helpdesk_gains(&attacker)
                .into_iter()
                .map(|gain| AttackStep { gain, surface: AttackSurface::Helpdesk });
            let vouching = self
                .reaches_ordinary_user(&attacker, AttackAsset::Voucher)
                .then_some(AttackStep { gain: AttackGain::VouchedCode, surface: AttackSurface::Vouching });
            let possible = workflow_steps
                .chain(helpdesk_steps)
                .chain(vouching.filter(|_| self.policy.allows_vouching()))
                .filter(|step| is_allowed(step.gain) && !attacker.gains.contains(&step.gain));
            let next = possible.min_by_key(|step| (step.gain != password, step.gain))?;
            attacker.gains.insert(next.gain);
            steps.push(next);
        }
        Some(steps)
    }

    fn workflow_gains(&self, attacker: &AttackerState<'_>, workflow: &PlannedWorkflow) -> Vec<AttackGain> {
        let mut gains = Vec::new();
        let mut has_passcode = false;
        let mut passes_guard = self.passes_guard(attacker, workflow.allows_first_registration);
        for activity in &workflow.steps {
            let may_register = has_passcode || passes_guard;
            if may_register
                && attacker.gains.contains(&AttackGain::DemandedQuestions)
                && activity.traits().follows_new_questions
            {
                gains.push(AttackGain::RegisteredMethod(RegistrableMethod::Questions));
            }
            let passes = match activity {
                Activity::AuthenticateWithPassword(_) => {
                    if workflow.registers_by_contact
                        && self.reaches_ordinary_user(attacker, AttackAsset::RecordedContact)
                    {
                        passes_guard = self.passes_guard(attacker, true);
                    }
                    attacker.has_asset(AttackAsset::Password)
                }
                Activity::ChangePassword(_) => {
                    let changes = attacker.has_asset(AttackAsset::Password)
                        && (!self.policy.safeguards.change_needs_method(workflow.location)
                            || has_passcode
                            || self.passes_guard(attacker, false));
                    let delivers = changes && self.goal == AttackGoal::Deliver;
                    gains.extend(delivers.then_some(AttackGain::Password(self.goal)));
                    changes
                }
                Activity::AuthenticateWithQuestions(_) => knows_answers(attacker),
                Activity::AuthenticateWithMailCode(code) => receives_email(attacker, code.to),
                Activity::AuthenticateWithFactor(settings) => self.passes_factor(attacker, &settings.factor),
                Activity::AuthenticationMethods(methods) => self.passes_choice(attacker, methods),
                Activity::AuthenticateWithPasscode(_) => {
                    has_passcode = attacker.gains.contains(&AttackGain::Passcode)
                        || (attacker.gains.contains(&AttackGain::VouchedCode)
                            && workflow
                                .vouched_code_proofs
                                .as_ref()
                                .is_none_or(|proofs| self.passes_choice(attacker, proofs)));
                    has_passcode
                }
                Activity::EditProfile(settings) => {
                    gains.extend(
                        may_register.then_some(AttackGain::RegisteredMethod(RegistrableMethod::Questions)),
                    );
                    may_register || settings.only_when_out_of_date
                }
                Activity::RegisterPrivateAddress(_) => {
                    gains.extend(
                        may_register
                            .then_some(AttackGain::RegisteredMethod(RegistrableMethod::PrivateAddress)),
                    );
                    true
                }
                Activity::RegisterMethods(settings)
                    if settings.goal == RegistrationGoal::MissingFactor
                        && self.victim_has_any_factor(attacker) =>
                {
                    true
                }
                Activity::RegisterMethods(settings) => {
                    gains.extend(
                        settings
                            .offered
                            .iter()
                            .filter(|_| may_register)
                            .map(|method| AttackGain::RegisteredMethod(*method)),
                    );
                    !settings.goal.demands_list() || self.has_enough_methods(attacker)
                }
                Activity::ResetPassword(_) => {
                    gains.extend(
                        self.allows_reset(workflow.notices).then_some(AttackGain::Password(self.goal)),
                    );
                    false
                }
                Activity::UnlockAccount(_)
                | Activity::EnableAccount(_)
                | Activity::AcceptAgreement(_)
                | Activity::RestartOnError(_)
                | Activity::Captcha(_)
                | Activity::SubscribeToNotifications(_)
                | Activity::Custom(_) => true,
                Activity::AuthenticateWithPolicyMethods(_) | Activity::RegisterPolicyMethods(_) => false,
            };
            if !passes {
                break;
            }
            if !workflow.allows_first_registration && activity.resists_stolen_password() {
                passes_guard = self.passes_guard(attacker, true);
            }
        }
        gains
    }

    /// Whether the attacker has this asset, and it serves the user: a contact or voucher serves no privileged one.
    fn reaches_ordinary_user(&self, attacker: &AttackerState<'_>, asset: AttackAsset) -> bool {
        attacker.has_asset(asset)
            && !self.victim.traits.is_privileged
            && !self.victim.traits.is_in_privileged_group
    }

    fn allows_reset(&self, notices: NoticeRecipients) -> bool {
        !self.policy.safeguards.require_notification || (self.config.general.email.is_some() && notices.user)
    }

    fn victim_has_factor(&self, attacker: &AttackerState<'_>, factor: &Factor) -> bool {
        self.victim.external.contains(factor)
            || (self.victim.registered.contains(factor) && !attacker.has_removed_credentials())
    }

    fn victim_has_any_factor(&self, attacker: &AttackerState<'_>) -> bool {
        self.victim
            .registered
            .iter()
            .chain(&self.victim.external)
            .any(|factor| self.victim_has_factor(attacker, factor))
    }

    /// Whether the attacker has registered this factor themselves.
    fn has_registered(&self, attacker: &AttackerState<'_>, factor: &Factor) -> bool {
        let Some(kind) = credential_kind(factor, &self.config.general.factors) else { return false };
        attacker
            .gains
            .iter()
            .any(|gain| matches!(gain, AttackGain::RegisteredMethod(method) if method.credential_kind() == Some(kind)))
    }

    /// As `methods/factor_status.rs` decides it.
    fn never_had_factor(&self) -> bool {
        self.victim.external.is_empty() && self.victim.registered.is_empty()
    }

    /// Whether the attacker may change the user's methods without a passcode.
    fn passes_guard(&self, attacker: &AttackerState<'_>, may_register_first: bool) -> bool {
        let Victim { traits, registered, external } = &self.victim;
        let needs_passcode =
            traits.needs_second_factor && self.config.general.factors.staff.guards_first_factor();
        (self.never_had_factor() && !needs_passcode && may_register_first)
            || attacker.has_own_factor()
            || registered
                .iter()
                .chain(external)
                .any(|factor| self.may_confirm(factor) && self.passes_factor(attacker, factor))
    }

    /// Staff confirm only with what their sign-in accepts. A number counts, since the user may have registered it or be unable to write it.
    fn may_confirm(&self, factor: &Factor) -> bool {
        let staff = &self.config.general.factors.staff;
        !self.victim.traits.needs_second_factor
            || staff.second_factors.is_empty()
            || staff.second_factors.contains(factor)
            || (*factor == Factor::Passkey && staff.passkeys)
    }

    fn passes_factor(&self, attacker: &AttackerState<'_>, factor: &Factor) -> bool {
        let is_stolen = match factor {
            Factor::Provider(_) if self.is_by_phone(factor) => attacker.has_asset(AttackAsset::PhoneNumber),
            Factor::App | Factor::Passkey | Factor::Radius | Factor::Provider(_) => {
                attacker.has_asset(AttackAsset::Device)
            }
            Factor::RecoveryCode => attacker.has_asset(AttackAsset::RecoveryCodes),
            Factor::Identity(name) => {
                let takes_password =
                    self.config.general.factors.issuer(name).is_some_and(|issuer| issuer.lacks_assurance());
                attacker.has_asset(AttackAsset::OutsideAccount)
                    || (takes_password && attacker.has_asset(AttackAsset::Password))
            }
        };
        (is_stolen && self.victim_has_factor(attacker, factor)) || self.has_registered(attacker, factor)
    }

    fn is_by_phone(&self, factor: &Factor) -> bool {
        let Factor::Provider(name) = factor else { return false };
        self.config
            .general
            .factors
            .provider(name)
            .is_some_and(|provider| provider.channel != MessageChannel::Push)
    }

    fn passes_choice(&self, attacker: &AttackerState<'_>, choice: &AuthenticationMethods) -> bool {
        let passes = |method: &AuthenticationMethod| match method {
            AuthenticationMethod::Questions(_) => knows_answers(attacker),
            AuthenticationMethod::Password(_) => attacker.has_asset(AttackAsset::Password),
            AuthenticationMethod::MailCode(_) if is_contact(method) => {
                self.reaches_ordinary_user(attacker, AttackAsset::RecordedContact)
                    || self.reaches_ordinary_user(attacker, AttackAsset::Device)
            }
            AuthenticationMethod::MailCode(code) => {
                // A phone that has the app usually has the private mailbox too.
                receives_email(attacker, code.to)
                    || (choice.is_supplement(method) && attacker.has_asset(AttackAsset::Device))
            }
            AuthenticationMethod::Factor(factor) => self.passes_factor(attacker, factor),
        };
        if !choice.questions_fade {
            return self.meets_requirement(choice, passes);
        }
        if self.meets_requirement(choice, |method| {
            !matches!(method, AuthenticationMethod::Questions(_)) && passes(method)
        }) {
            return true;
        }
        // The attacker can register after the answers, so their own factor does not fade them.
        self.never_had_factor()
            && self.meets_requirement(choice, |method| method.factor().is_none() && passes(method))
    }

    /// Whether the account has enough methods for the policy's list, whoever holds them.
    fn has_enough_methods(&self, attacker: &AttackerState<'_>) -> bool {
        let exists = |factor: &Factor| {
            self.victim_has_factor(attacker, factor) || self.has_registered(attacker, factor)
        };
        self.meets_requirement(&self.policy.method_choice(), |method| method.factor().is_none_or(exists))
    }

    fn is_privileged(&self, choice: &AuthenticationMethods) -> bool {
        let traits = self.victim.traits;
        choice.privileged.as_ref().is_some_and(|privileged| {
            traits.is_privileged || (traits.is_in_privileged_group && !privileged.groups.is_empty())
        })
    }

    /// Whether the methods that count are enough.
    fn meets_requirement(
        &self,
        choice: &AuthenticationMethods,
        counts: impl Fn(&AuthenticationMethod) -> bool,
    ) -> bool {
        let settings = &self.config.general.factors;
        let rules = ChoiceRules {
            choice,
            settings,
            is_privileged: self.is_privileged(choice),
            ever_had_factor: false,
            is_contact_a_number: false,
        };
        rules.missing_count(choice.offered.iter().filter(|method| rules.accepts(method) && counts(method)))
            == 0
    }
}

fn knows_answers(attacker: &AttackerState<'_>) -> bool {
    attacker.has_asset(AttackAsset::Answers)
        || attacker.has_own_method(RegistrableMethod::Questions)
        || attacker.gains.contains(&AttackGain::SeenAnswers)
}

/// The mailbox at work is assumed to need more than the password.
fn receives_email(attacker: &AttackerState<'_>, to: CodeAddress) -> bool {
    attacker.has_asset(AttackAsset::Mailbox)
        || (to != CodeAddress::Directory && attacker.has_own_method(RegistrableMethod::PrivateAddress))
}

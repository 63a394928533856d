//! Plays an attacker with some assets through a policy's workflows and its helpdesk.
//!
//! It mirrors the guard (`methods/guard.rs`) and the choice of methods. A property test compares it with the engine. It assumes that
//! the user has answers and an email address, and that the guard does not insist on a passkey.

use super::Asset;
use super::victim::Victim;
use crate::methods::credential_of;
use crate::run::after_passcode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::Channel;
use passquorum_domain::mail::Notices;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerQuestions, HelpdeskTask};
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, Factor, Registrable,
    RegistrationGoal, Requirement, Strength,
};
use passquorum_domain::types::feature_level::FeatureLevel;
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
pub(super) enum Gain {
    /// A method of their own on the user's account.
    Own(Registrable),
    Passcode,
    SeenAnswers,
    DemandedQuestions,
    /// The user has no credential any more. It alone can close a way, so the attacker takes the gains above first.
    NoCredentials,
    Password(AttackGoal),
}

#[derive(Clone, Copy)]
pub(super) struct AttackStep<'c> {
    gain: Gain,
    venue: Venue<'c>,
}

#[derive(Clone, Copy)]
enum Venue<'c> {
    Workflow(&'c str),
    Helpdesk,
    EditedPolicy,
}

impl AttackStep<'_> {
    pub(super) fn registers_factor(&self) -> bool {
        matches!(self.gain, Gain::Own(what) if what.credential().is_some())
    }
}

impl fmt::Display for AttackStep<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.gain {
            Gain::Own(Registrable::Passkey) => "register a passkey",
            Gain::Own(Registrable::App) => "register an app",
            Gain::Own(Registrable::Phone) => "register a phone number",
            Gain::Own(Registrable::RecoveryCodes) => "create recovery codes",
            Gain::Own(Registrable::PrivateAddress) => "register an email address",
            Gain::Own(Registrable::Questions) => "choose new answers",
            Gain::Passcode => "get a passcode",
            Gain::SeenAnswers => "see the answers",
            Gain::NoCredentials => "remove all methods",
            Gain::DemandedQuestions => "require new questions",
            Gain::Password(AttackGoal::Reset) => "reset",
            Gain::Password(AttackGoal::Deliver) => "set a password",
        })?;
        match self.venue {
            Venue::Workflow(workflow) => write!(f, " in {workflow}"),
            Venue::Helpdesk => f.write_str(" at the helpdesk"),
            Venue::EditedPolicy => f.write_str(" after a change of the policy"),
        }
    }
}

pub(super) struct PlannedWorkflow {
    name: String,
    notices: Notices,
    steps: Vec<Activity>,
}

pub(super) fn plan_workflows(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    level: FeatureLevel,
    now: Timestamp,
) -> Vec<PlannedWorkflow> {
    let enabled = policy.workflows.iter().filter(|workflow| workflow.enabled);
    let planned = enabled.map(|workflow| PlannedWorkflow {
        name: workflow.name.clone(),
        notices: workflow.notices.unwrap_or(policy.notices),
        steps: after_passcode::steps(config, policy, workflow, level, now),
    });
    planned.collect()
}

pub(super) struct Attack<'c> {
    pub(super) config: &'c RealmConfig,
    pub(super) policy: &'c ManagementPolicy,
    pub(super) level: FeatureLevel,
    pub(super) goal: AttackGoal,
    pub(super) victim: Victim,
    pub(super) workflows: &'c [PlannedWorkflow],
}

/// An attacker in the middle of an attack.
struct Attacker<'a> {
    assets: &'a BTreeSet<Asset>,
    gains: BTreeSet<Gain>,
}

impl Attacker<'_> {
    fn holds(&self, asset: Asset) -> bool {
        self.assets.contains(&asset)
    }

    fn owns(&self, what: Registrable) -> bool {
        self.gains.contains(&Gain::Own(what))
    }

    fn has_removed_credentials(&self) -> bool {
        self.gains.contains(&Gain::NoCredentials)
    }
}

impl<'c> Attack<'c> {
    /// The steps by which these assets lead to a new password, without any that the attacker could do without.
    pub(super) fn with(&self, assets: &BTreeSet<Asset>) -> Option<Vec<AttackStep<'c>>> {
        // They choose the proofs, the limits on guesses and the tasks of the helpdesk.
        if assets.contains(&Asset::PolicyAdministrator) {
            let step = AttackStep { gain: Gain::Password(self.goal), venue: Venue::EditedPolicy };
            return self.config.is_delegated(self.policy.id).then(|| vec![step]);
        }
        let mut steps = self.search(assets, &|_| true)?;
        for spared in steps.clone().into_iter().rev() {
            let is_allowed = |gain| gain != spared.gain && steps.iter().any(|step| step.gain == gain);
            steps = self.search(assets, &is_allowed).unwrap_or(steps);
        }
        Some(steps)
    }

    /// Takes one gain at a time, and the password as soon as it can be had.
    fn search(
        &self,
        assets: &BTreeSet<Asset>,
        is_allowed: &dyn Fn(Gain) -> bool,
    ) -> Option<Vec<AttackStep<'c>>> {
        let password = Gain::Password(self.goal);
        let mut attacker = Attacker { assets, gains: BTreeSet::new() };
        let mut steps = Vec::new();
        while !attacker.gains.contains(&password) {
            let of_workflows = self.workflows.iter().flat_map(|workflow| {
                let venue = Venue::Workflow(&workflow.name);
                self.in_workflow(&attacker, workflow).into_iter().map(move |gain| AttackStep { gain, venue })
            });
            let at_helpdesk = self
                .at_helpdesk(&attacker)
                .into_iter()
                .map(|gain| AttackStep { gain, venue: Venue::Helpdesk });
            let possible = of_workflows
                .chain(at_helpdesk)
                .filter(|step| is_allowed(step.gain) && !attacker.gains.contains(&step.gain));
            let next = possible.min_by_key(|step| (step.gain != password, step.gain))?;
            attacker.gains.insert(next.gain);
            steps.push(next);
        }
        Some(steps)
    }

    fn in_workflow(&self, attacker: &Attacker<'_>, workflow: &PlannedWorkflow) -> Vec<Gain> {
        let mut gains = Vec::new();
        let mut has_passcode = false;
        let passes_guard = self.passes_guard(attacker);
        for activity in &workflow.steps {
            let may_register = has_passcode || passes_guard;
            if may_register
                && attacker.gains.contains(&Gain::DemandedQuestions)
                && activity.traits().follows_new_questions
            {
                gains.push(Gain::Own(Registrable::Questions));
            }
            let passes = match activity {
                Activity::AuthenticateWithPassword(_) => attacker.holds(Asset::Password),
                Activity::ChangePassword(_) => {
                    let delivers = self.goal == AttackGoal::Deliver && attacker.holds(Asset::Password);
                    gains.extend(delivers.then_some(Gain::Password(self.goal)));
                    attacker.holds(Asset::Password)
                }
                Activity::AuthenticateWithQuestions(_) => knows_answers(attacker),
                Activity::AuthenticateWithMailCode(code) => gets_email(attacker, code.to),
                Activity::AuthenticateWithFactor(settings) => self.passes_factor(attacker, &settings.factor),
                Activity::AuthenticationMethods(methods) => self.passes_choice(attacker, methods),
                Activity::AuthenticateWithPasscode(_) => {
                    has_passcode = attacker.gains.contains(&Gain::Passcode);
                    has_passcode
                }
                Activity::EditProfile(settings) => {
                    gains.extend(may_register.then_some(Gain::Own(Registrable::Questions)));
                    may_register || settings.only_when_out_of_date
                }
                Activity::RegisterPrivateAddress(_) => {
                    gains.extend(may_register.then_some(Gain::Own(Registrable::PrivateAddress)));
                    true
                }
                Activity::RegisterMethods(settings)
                    if settings.goal == RegistrationGoal::MissingFactor && self.victim_has_any(attacker) =>
                {
                    true
                }
                Activity::RegisterMethods(settings) => {
                    gains.extend(
                        settings.offered.iter().filter(|_| may_register).map(|what| Gain::Own(*what)),
                    );
                    settings.goal == RegistrationGoal::Count || self.can_pass_list(attacker)
                }
                Activity::ResetPassword(_) => {
                    gains.extend(self.allows_reset(workflow.notices).then_some(Gain::Password(self.goal)));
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
        }
        gains
    }

    fn at_helpdesk(&self, attacker: &Attacker<'_>) -> Vec<Gain> {
        let helpdesk = &self.policy.helpdesk;
        if !attacker.holds(Asset::Operator) || self.victim.traits.is_privileged {
            return Vec::new();
        }
        let asked = helpdesk.verification.filter(|asked| asked.questions > 0 && self.policy.uses_questions());
        let seen = asked.filter(|asked| asked.how == CallerCheck::OperatorSees);
        let is_verified = helpdesk.verification.is_none()
            || helpdesk.another_way
            || seen.is_some()
            || (asked.is_some() && knows_answers(attacker))
            || self.policy.caller_factors().any(|factor| self.passes_factor(attacker, factor));
        let may = |task| {
            let mut places =
                std::iter::once(None).chain(helpdesk.workflows.iter().map(|workflow| Some(workflow.id)));
            is_verified && places.any(|within| helpdesk.permits(task, within))
        };
        let password = self.allows_reset(self.policy.notices).then_some(Gain::Password(self.goal));
        let has_credentials = !self.victim.registered.is_empty() && !attacker.has_removed_credentials();
        let of_tasks =
            HelpdeskTask::ALL.into_iter().filter(|task| may(*task)).filter_map(|task| match task {
                HelpdeskTask::ResetPassword => password,
                HelpdeskTask::SendFirstPasswordLink => {
                    password.filter(|_| self.policy.first_password.enabled && !has_credentials)
                }
                HelpdeskTask::AssignPasscode => Some(Gain::Passcode),
                HelpdeskTask::RemoveMethod => Some(Gain::NoCredentials),
                HelpdeskTask::EnforceUpdate => Some(Gain::DemandedQuestions),
                HelpdeskTask::UnlockProfile
                | HelpdeskTask::ForceChange
                | HelpdeskTask::UnlockAccount
                | HelpdeskTask::EnableAccount => None,
            });
        let sees_answers = seen.is_some_and(|seen| seen.from != CallerQuestions::Helpdesk);
        of_tasks.chain(sees_answers.then_some(Gain::SeenAnswers)).collect()
    }

    fn allows_reset(&self, notices: Notices) -> bool {
        !self.policy.safeguards.require_notification || (self.config.general.mail.is_some() && notices.user)
    }

    fn victim_has(&self, attacker: &Attacker<'_>, factor: &Factor) -> bool {
        self.victim.outside.contains(factor)
            || (self.victim.registered.contains(factor) && !attacker.has_removed_credentials())
    }

    fn victim_has_any(&self, attacker: &Attacker<'_>) -> bool {
        self.victim
            .registered
            .iter()
            .chain(&self.victim.outside)
            .any(|factor| self.victim_has(attacker, factor))
    }

    /// Whether the attacker has registered this factor themselves.
    fn has_registered(&self, attacker: &Attacker<'_>, factor: &Factor) -> bool {
        let Some(kind) = credential_of(factor, &self.config.general.factors) else { return false };
        attacker.gains.iter().any(|gain| matches!(gain, Gain::Own(what) if what.credential() == Some(kind)))
    }

    /// As `methods/factor_status.rs` decides it. Below level 9 the realm cannot record that a user had a factor.
    fn never_had_factor(&self, attacker: &Attacker<'_>) -> bool {
        let is_forgotten = attacker.has_removed_credentials() && self.level < FeatureLevel::NINTH;
        self.victim.outside.is_empty() && (self.victim.registered.is_empty() || is_forgotten)
    }

    /// Whether the attacker may change the user's methods without a passcode.
    fn passes_guard(&self, attacker: &Attacker<'_>) -> bool {
        let Victim { traits, registered, outside } = &self.victim;
        let needs_passcode =
            traits.needs_second_factor && self.config.general.factors.staff.first_factor_needs_passcode;
        (self.never_had_factor(attacker) && !needs_passcode)
            || attacker
                .gains
                .iter()
                .any(|gain| matches!(gain, Gain::Own(what) if what.credential().is_some()))
            || registered.iter().chain(outside).any(|factor| self.passes_factor(attacker, factor))
    }

    fn passes_factor(&self, attacker: &Attacker<'_>, factor: &Factor) -> bool {
        let is_stolen = match factor {
            Factor::Provider(_) if self.is_by_phone(factor) => attacker.holds(Asset::PhoneNumber),
            Factor::App | Factor::Passkey | Factor::Radius | Factor::Provider(_) => {
                attacker.holds(Asset::Device)
            }
            Factor::RecoveryCode => attacker.holds(Asset::RecoveryCodes),
            Factor::Identity(name) => {
                let takes_password =
                    self.config.general.factors.issuer(name).is_some_and(|issuer| issuer.lacks_assurance());
                attacker.holds(Asset::OutsideAccount) || (takes_password && attacker.holds(Asset::Password))
            }
        };
        (is_stolen && self.victim_has(attacker, factor)) || self.has_registered(attacker, factor)
    }

    fn is_by_phone(&self, factor: &Factor) -> bool {
        let Factor::Provider(name) = factor else { return false };
        self.config.general.factors.provider(name).is_some_and(|provider| provider.channel != Channel::Push)
    }

    fn passes_choice(&self, attacker: &Attacker<'_>, choice: &AuthenticationMethods) -> bool {
        let passes = |method: &AuthenticationMethod| match method {
            AuthenticationMethod::Questions(_) => knows_answers(attacker),
            AuthenticationMethod::Password(_) => attacker.holds(Asset::Password),
            AuthenticationMethod::MailCode(code) => gets_email(attacker, code.to),
            AuthenticationMethod::Factor(factor) => self.passes_factor(attacker, factor),
        };
        if !choice.questions_fade {
            return self.meets(choice, passes);
        }
        if self
            .meets(choice, |method| !matches!(method, AuthenticationMethod::Questions(_)) && passes(method))
        {
            return true;
        }
        // The attacker can register after the answers, so their own factor does not fade them.
        let answers_suffice =
            choice.questions_suffice && self.stricter_needs(choice).is_none() && knows_answers(attacker);
        self.never_had_factor(attacker)
            && (answers_suffice || self.meets(choice, |method| method.factor().is_none() && passes(method)))
    }

    /// Whether the account has enough methods for the policy's list, whoever holds them.
    fn can_pass_list(&self, attacker: &Attacker<'_>) -> bool {
        let exists =
            |factor: &Factor| self.victim_has(attacker, factor) || self.has_registered(attacker, factor);
        self.policy
            .method_choice()
            .is_none_or(|choice| self.meets(&choice, |method| method.factor().is_none_or(exists)))
    }

    fn stricter_needs(&self, choice: &AuthenticationMethods) -> Option<Requirement> {
        let privileged = choice.privileged.as_ref()?;
        let traits = self.victim.traits;
        let applies =
            traits.is_privileged || (traits.is_in_privileged_group && !privileged.groups.is_empty());
        applies.then(|| choice.needs.and(privileged.needs))
    }

    /// Whether the methods that count are enough. Text messages and calls count once.
    fn meets(&self, choice: &AuthenticationMethods, counts: impl Fn(&AuthenticationMethod) -> bool) -> bool {
        let mut passed: Vec<Strength> = Vec::new();
        let mut has_used_phone = false;
        for method in &choice.offered {
            let is_by_phone = method.factor().is_some_and(|factor| self.is_by_phone(factor));
            if counts(method) && !(is_by_phone && std::mem::replace(&mut has_used_phone, true)) {
                passed.push(method.strength());
            }
        }
        self.stricter_needs(choice).unwrap_or(choice.needs).missing(&passed) == 0
    }
}

fn knows_answers(attacker: &Attacker<'_>) -> bool {
    attacker.holds(Asset::Answers)
        || attacker.owns(Registrable::Questions)
        || attacker.gains.contains(&Gain::SeenAnswers)
}

/// The mailbox at work is assumed to need more than the password.
fn gets_email(attacker: &Attacker<'_>, to: CodeAddress) -> bool {
    attacker.holds(Asset::Mailbox)
        || (to != CodeAddress::Directory && attacker.owns(Registrable::PrivateAddress))
}

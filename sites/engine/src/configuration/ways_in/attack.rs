//! Plays an attacker with some assets through a policy's workflows and its helpdesk.
//!
//! It mirrors the guard (`methods/guard.rs`) and the choice of methods. A property test compares it with the engine. Where users differ,
//! it assumes the one who is easier to attack: they have every offered method, but no passkey that the guard would insist on.

use super::{AccountKind, Asset};
use crate::run::after_passcode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{Channel, StaffRole};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerQuestions, HelpdeskTask};
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, Factor, Registrable,
    RegistrationGoal, Strength,
};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::fmt;

/// What an attacker gets on the way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gain {
    /// A method of their own on the user's account.
    Own(Registrable),
    Passcode,
    SeenAnswers,
    /// The user has no credential any more.
    NoCredentials,
    Password,
}

#[derive(Clone, Copy)]
pub(super) struct AttackStep<'c> {
    gain: Gain,
    /// The workflow. None at the helpdesk.
    place: Option<&'c str>,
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
            Gain::Password => "reset",
        })?;
        match self.place {
            Some(workflow) => write!(f, " in {workflow}"),
            None => f.write_str(" at the helpdesk"),
        }
    }
}

pub(super) struct Attack<'c> {
    config: &'c RealmConfig,
    policy: &'c ManagementPolicy,
    account: AccountKind,
    workflows: Vec<(&'c str, Vec<Activity>)>,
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
}

impl<'c> Attack<'c> {
    pub(super) fn on(
        config: &'c RealmConfig,
        policy: &'c ManagementPolicy,
        account: AccountKind,
        now: Timestamp,
    ) -> Self {
        let enabled = policy.workflows.iter().filter(|workflow| workflow.enabled);
        let steps = |workflow| after_passcode::steps(config, policy, workflow, FeatureLevel::CURRENT, now);
        Self {
            config,
            policy,
            account,
            workflows: enabled.map(|one| (one.name.as_str(), steps(one))).collect(),
        }
    }

    /// The steps by which these assets lead to a new password, without any that the attacker could do without.
    pub(super) fn with(&self, assets: &BTreeSet<Asset>) -> Option<Vec<AttackStep<'c>>> {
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
        let (mut attacker, mut steps) = (Attacker { assets, gains: BTreeSet::new() }, Vec::new());
        while !attacker.gains.contains(&Gain::Password) {
            let of_workflows = self.workflows.iter().flat_map(|(name, activities)| {
                self.in_workflow(&attacker, activities)
                    .into_iter()
                    .map(|gain| AttackStep { gain, place: Some(*name) })
            });
            let at_helpdesk =
                self.at_helpdesk(&attacker).into_iter().map(|gain| AttackStep { gain, place: None });
            let possible = of_workflows
                .chain(at_helpdesk)
                .filter(|step| is_allowed(step.gain) && !attacker.gains.contains(&step.gain));
            let next = possible.min_by_key(|step| (step.gain != Gain::Password, step.gain))?;
            attacker.gains.insert(next.gain);
            steps.push(next);
        }
        Some(steps)
    }

    fn in_workflow(&self, attacker: &Attacker<'_>, activities: &[Activity]) -> Vec<Gain> {
        let (mut gains, mut has_passcode) = (Vec::new(), false);
        for activity in activities {
            let may_register = self.may_register(attacker, has_passcode);
            let passes = match activity {
                Activity::AuthenticateWithPassword(_) | Activity::ChangePassword(_) => {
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
                Activity::RegisterMethods(settings) => {
                    gains.extend(
                        settings.offered.iter().filter(|_| may_register).map(|what| Gain::Own(*what)),
                    );
                    // A user without a factor passes only by registering one.
                    let has_some = settings.offered.iter().any(|what| attacker.owns(*what));
                    let needs_none = self.policy.registers_questions()
                        || self.has_credentials(attacker)
                        || self.has_outside_factor();
                    settings.goal == RegistrationGoal::Count || has_some || needs_none
                }
                Activity::ResetPassword(_) => {
                    gains.extend(self.allows_reset().then_some(Gain::Password));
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
        if !attacker.holds(Asset::Operator) || self.account.staff {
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
        let sends_link = self.policy.first_password.enabled
            && !self.account.has_factor
            && may(HelpdeskTask::SendFirstPasswordLink);
        let gains = [
            (Gain::Password, (may(HelpdeskTask::ResetPassword) || sends_link) && self.allows_reset()),
            (Gain::Passcode, may(HelpdeskTask::AssignPasscode)),
            (Gain::NoCredentials, may(HelpdeskTask::RemoveMethod)),
            (Gain::SeenAnswers, seen.is_some_and(|seen| seen.from != CallerQuestions::Helpdesk)),
        ];
        gains.into_iter().filter_map(|(gain, is_possible)| is_possible.then_some(gain)).collect()
    }

    fn is_closed_to_staff(&self) -> bool {
        self.account.staff && self.config.is_delegated(self.policy.id)
    }

    fn allows_reset(&self) -> bool {
        let can_notify = self.config.general.mail.is_some() && self.policy.notices.user;
        !self.is_closed_to_staff() && (can_notify || !self.policy.safeguards.require_notification)
    }

    fn has_credentials(&self, attacker: &Attacker<'_>) -> bool {
        self.account.has_factor && !attacker.gains.contains(&Gain::NoCredentials)
    }

    /// The second factors of staff, if every role needs one. Otherwise some staff are like other users.
    fn staff_factors(&self) -> &'c [Factor] {
        let staff = &self.config.general.factors.staff;
        let is_for_all = StaffRole::ALL
            .into_iter()
            .filter(|role| self.has_members(*role))
            .all(|role| staff.second_factor_roles.contains(&role));
        if self.account.staff && is_for_all { &staff.second_factors } else { &[] }
    }

    fn has_members(&self, role: StaffRole) -> bool {
        let config = self.config;
        let has_operators =
            !config.helpdesk.is_empty() || config.policies.iter().any(|one| !one.helpdesk.groups.is_empty());
        (role == StaffRole::Helpdesk && has_operators)
            || config.administrators.iter().any(|group| StaffRole::from(&group.role) == role)
    }

    /// The realm cannot know who has these, so the guard demands them of every user.
    fn has_outside_factor(&self) -> bool {
        self.policy
            .factors()
            .chain(self.staff_factors())
            .any(|factor| matches!(factor, Factor::Radius | Factor::Identity(_)))
    }

    fn may_register(&self, attacker: &Attacker<'_>, has_passcode: bool) -> bool {
        let registered = [Factor::App, Factor::Passkey, Factor::RecoveryCode];
        let mut ways = registered.iter().chain(self.policy.factors()).chain(self.staff_factors());
        let needs_passcode =
            self.config.general.factors.staff.first_factor_needs_passcode && !self.staff_factors().is_empty();
        let is_first = !self.has_credentials(attacker) && !self.has_outside_factor() && !needs_passcode;
        !self.is_closed_to_staff()
            && (has_passcode || is_first || ways.any(|factor| self.passes_factor(attacker, factor)))
    }

    fn passes_factor(&self, attacker: &Attacker<'_>, factor: &Factor) -> bool {
        let factors = &self.config.general.factors;
        let either =
            |own, stolen| attacker.owns(own) || (self.has_credentials(attacker) && attacker.holds(stolen));
        match factor {
            Factor::App => either(Registrable::App, Asset::Device),
            Factor::Passkey => either(Registrable::Passkey, Asset::Device),
            Factor::RecoveryCode => either(Registrable::RecoveryCodes, Asset::RecoveryCodes),
            Factor::Radius => attacker.holds(Asset::Device),
            Factor::Provider(name) => factors.provider(name).is_some_and(|provider| {
                let stolen =
                    if provider.channel == Channel::Push { Asset::Device } else { Asset::PhoneNumber };
                (self.account.has_factor && attacker.holds(stolen))
                    || (provider.takes_registered_numbers() && attacker.owns(Registrable::Phone))
            }),
            Factor::Identity(name) => {
                let takes_password = factors.issuer(name).is_some_and(|issuer| issuer.lacks_assurance());
                attacker.holds(Asset::OutsideAccount) || (takes_password && attacker.holds(Asset::Password))
            }
        }
    }

    fn passes_choice(&self, attacker: &Attacker<'_>, methods: &AuthenticationMethods) -> bool {
        let factors = &self.config.general.factors;
        let privileged = methods.privileged.as_ref().filter(|_| self.account.staff);
        let needs = privileged.map_or(methods.needs, |privileged| methods.needs.and(privileged.needs));
        let is_registered = |factor: &Factor| match factor {
            Factor::App => self.has_credentials(attacker) || attacker.owns(Registrable::App),
            Factor::Passkey => self.has_credentials(attacker) || attacker.owns(Registrable::Passkey),
            Factor::RecoveryCode => {
                self.has_credentials(attacker) || attacker.owns(Registrable::RecoveryCodes)
            }
            Factor::Radius | Factor::Provider(_) | Factor::Identity(_) => false,
        };
        let has_faded = methods.questions_fade
            && methods.offered.iter().filter_map(AuthenticationMethod::factor).any(is_registered);
        let (mut passed, mut has_used_phone): (Vec<Strength>, _) = (Vec::new(), false);
        for method in &methods.offered {
            let passes = match method {
                AuthenticationMethod::Questions(_) => !has_faded && knows_answers(attacker),
                AuthenticationMethod::Password(_) => attacker.holds(Asset::Password),
                AuthenticationMethod::MailCode(code) => gets_email(attacker, code.to),
                AuthenticationMethod::Factor(factor) => self.passes_factor(attacker, factor),
            };
            let is_by_phone = matches!(method.factor(), Some(Factor::Provider(name))
                if factors.provider(name).is_some_and(|provider| provider.channel != Channel::Push));
            if passes && !(is_by_phone && std::mem::replace(&mut has_used_phone, true)) {
                passed.push(method.strength());
            }
        }
        // The attacker registers after the answers, in the same run, so their own factor does not fade them.
        let has_answered = methods.questions_suffice
            && privileged.is_none()
            && !self.has_credentials(attacker)
            && knows_answers(attacker);
        has_answered || needs.missing(&passed) == 0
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

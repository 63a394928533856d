//! The recommended safeguards: which are on, what the others still need, and the changes that turn them on and off.
//!
//! Invariants: a safeguard is on if turning it on would change nothing; one that lacks something is never part of a plan.

pub mod administrator;
mod list;
pub mod protections;

pub use list::{CHANGE_NEEDS_METHOD, PASSWORD_TASKS_INSIDE, REGISTRATION_DEADLINE};

use crate::ports::Ports;
use passquorum_domain::config::factors::StaffRole;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::recommended::GRACE_DAYS;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use serde::{Deserialize, Serialize};

/// What the history and the audit call the change.
pub const CHANGE_NOTE: &str = "Turn on recommended safeguards";
/// The safeguard that replaces security questions.
pub const NO_QUESTIONS: &str = "no-questions";

#[derive(Clone, Copy)]
pub struct Safeguard {
    pub name: &'static str,
    pub title: &'static str,
    pub effect: &'static str,
    prerequisites: &'static [Prerequisite],
    edit: SafeguardEdit,
    /// Leaves what is useful without the safeguard, such as notifications.
    undo: SafeguardEdit,
}

#[derive(Clone, Copy)]
enum SafeguardEdit {
    Realm(fn(&mut GeneralSettings)),
    EachPolicy(fn(&mut ManagementPolicy, PolicyDefaults)),
}

#[derive(Clone, Copy)]
struct PolicyDefaults {
    has_passkeys: bool,
    deadline: Date,
}

#[derive(Clone, Copy)]
enum Prerequisite {
    MailServer,
    Passcodes,
    Factors,
    TwoMethods,
    AdministratorAccess,
}

/// What a plan depends on besides the configuration.
#[derive(Clone, Copy)]
pub struct PlanContext {
    pub now: Timestamp,
    /// Whether an administrator with the full role is known to have a second factor, or is about to register one.
    pub keeps_administrator: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct SafeguardStatus {
    pub name: String,
    pub title: String,
    /// What it changes for users.
    pub effect: String,
    pub on: bool,
    /// Whether it is turned on only if it is chosen by name.
    pub optional: bool,
    /// Whether the plan turns it on.
    pub planned: bool,
    /// What has to be done before it can be turned on or has its full effect, in whole sentences.
    pub needs: Vec<String>,
}

pub struct SafeguardPlan {
    pub safeguards: Vec<SafeguardStatus>,
    pub next: RealmConfig,
}

impl PolicyDefaults {
    /// For removals and comparisons, whose results do not depend on the defaults.
    fn placeholder() -> Self {
        Self { has_passkeys: false, deadline: Date::from_timestamp(Timestamp(0)) }
    }
}

impl SafeguardEdit {
    fn apply(self, config: &mut RealmConfig, defaults: PolicyDefaults) {
        match self {
            Self::Realm(edit) => edit(&mut config.general),
            Self::EachPolicy(edit) => config.policies.iter_mut().for_each(|policy| edit(policy, defaults)),
        }
    }
}

impl Safeguard {
    /// A later one may need an earlier one.
    pub const ALL: [Self; 15] = list::SAFEGUARDS;

    #[must_use]
    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|safeguard| safeguard.name == name)
    }

    /// Whether it suits every realm.
    #[must_use]
    pub fn is_default(self) -> bool {
        !list::BY_CHOICE.contains(&self.name)
    }

    /// Checks no prerequisite. Dates and limits that are set stay.
    pub fn turn_on(self, config: &mut RealmConfig, now: Timestamp) {
        let defaults = PolicyDefaults {
            has_passkeys: config.general.factors.has_passkeys(),
            deadline: Date::from_timestamp(now.plus(Span::days(GRACE_DAYS.into()))),
        };
        self.edit.apply(config, defaults);
    }

    pub fn turn_off(self, config: &mut RealmConfig) {
        self.undo.apply(config, PolicyDefaults::placeholder());
    }

    #[must_use]
    pub fn is_on(self, config: &RealmConfig) -> bool {
        let SafeguardEdit::Realm(edit) = self.edit else {
            return !config.policies.is_empty() && config.policies.iter().all(|policy| self.is_on_in(policy));
        };
        let mut next = config.general.clone();
        edit(&mut next);
        next == config.general
    }

    /// False for a safeguard of the whole realm.
    #[must_use]
    pub fn is_on_in(self, policy: &ManagementPolicy) -> bool {
        let SafeguardEdit::EachPolicy(edit) = self.edit else { return false };
        let mut next = policy.clone();
        edit(&mut next, PolicyDefaults::placeholder());
        next == *policy
    }

    fn lacks_policy(self, config: &RealmConfig) -> bool {
        config.policies.is_empty() && matches!(self.edit, SafeguardEdit::EachPolicy(_))
    }

    /// The configuration with this safeguard, or what has to be done first.
    fn try_turn_on(self, config: &RealmConfig, context: PlanContext) -> Result<RealmConfig, Vec<String>> {
        let mut needs: Vec<_> = self
            .prerequisites
            .iter()
            .filter_map(|prerequisite| prerequisite.remedy(config, context))
            .collect();
        needs.extend(self.lacks_policy(config).then(|| "Add a policy.".to_owned()));
        let mut next = config.clone();
        self.turn_on(&mut next, context.now);
        let change = ConfigChange::Replace(Box::new(next.clone()));

        if needs.is_empty() {
            let mut problems = config.new_unusable_problems(&change);
            problems.extend(config.with_change(change).err().unwrap_or_default());
            needs.extend(problems.iter().map(|problem| format!("Resolve the conflict with {problem}.")));
        }
        if needs.is_empty() { Ok(next) } else { Err(needs) }
    }
}

/// Gives a new policy each further safeguard that any policy has, with the values of the first such policy, and names them in a
/// sentence. Its methods stay as they were chosen.
pub fn inherit(ports: &Ports, config: &RealmConfig, policy: &mut ManagementPolicy) -> Option<String> {
    let mut extended = config.clone();
    *extended.general.factors = super::default_policy::factors_for_first_node(ports, config);
    extended.policies.push(policy.clone());
    let context = PlanContext { now: ports.now(), keeps_administrator: false };
    // What other policies lack must not hold this one back.
    let mut alone = extended.clone();
    let mut titles = Vec::new();
    for safeguard in Safeguard::ALL.into_iter().filter(|safeguard| safeguard.name != NO_QUESTIONS) {
        let Some(source) = config.policies.iter().find(|other| safeguard.is_on_in(other)) else { continue };
        alone.policies = vec![policy.clone()];
        if safeguard.prerequisites.iter().any(|needed| needed.remedy(&alone, context).is_some()) {
            continue;
        }
        safeguard.turn_on(&mut alone, context.now);
        let mut guarded = alone.policies.pop()?;
        list::copy_values(safeguard.name, &source.safeguards, &mut guarded.safeguards);
        let change = ConfigChange::PutPolicy(Box::new(guarded.clone()));
        if guarded != *policy
            && extended.new_unusable_problems(&change).is_empty()
            && extended.with_change(change).is_ok()
        {
            *policy = guarded;
            titles.push(safeguard.title);
        }
    }
    (!titles.is_empty())
        .then(|| format!("Like other policies, it gets these safeguards: {}.", titles.join("; ")))
}

/// What to do if policies have rules by location, and visitors from the internet may count as inside.
#[must_use]
pub fn location_advice(config: &RealmConfig) -> Option<String> {
    if !config.policies.iter().any(|policy| policy.safeguards.has_location_rules()) {
        return None;
    }
    let network = config.general.inside_networks.iter().find(|network| network.is_unrestricted())?;
    Some(format!(
        "The company network {network} includes the internet. If the internet reaches a server outside your DMZ, correct Company networks on the page General."
    ))
}

impl Prerequisite {
    /// None if it is met.
    fn remedy(self, config: &RealmConfig, context: PlanContext) -> Option<String> {
        let unless = |is_met: bool, remedy: &str| (!is_met).then(|| remedy.to_owned());
        let in_each_policy = |is_met: fn(&ManagementPolicy) -> bool, remedy: &str| {
            let lacking = config.policies.iter().filter(|policy| !is_met(policy));
            let names: Vec<_> = lacking.map(|policy| policy.name.as_str()).collect();
            (!names.is_empty()).then(|| format!("{remedy} in these policies: {}.", names.join(", ")))
        };
        match self {
            Self::MailServer => unless(config.general.email.is_some(), "Add a mail server."),
            Self::Passcodes => in_each_policy(
                ManagementPolicy::accepts_passcodes,
                "Turn on the workflow for temporary access codes",
            ),
            Self::Factors => {
                in_each_policy(|policy| policy.factors().next().is_some(), "Offer a strong method")
            }
            Self::TwoMethods => {
                in_each_policy(ManagementPolicy::offers_two_methods, "List at least two methods")
            }
            Self::AdministratorAccess => unless(
                context.keeps_administrator
                    || config.general.factors.staff.second_factor_roles.contains(&StaffRole::Full),
                "Make sure that an administrator can still sign in: register a strong method and use the Admin site, or run passquorum config safeguards --apply --administrator USER.",
            ),
        }
    }
}

impl SafeguardPlan {
    /// Plans those of the chosen safeguards that are off and lack nothing.
    pub fn new(current: &RealmConfig, context: PlanContext, is_chosen: impl Fn(Safeguard) -> bool) -> Self {
        let mut next = current.clone();
        let mut safeguards = Vec::new();
        for safeguard in Safeguard::ALL {
            let mut status = SafeguardStatus {
                name: safeguard.name.to_owned(),
                title: safeguard.title.to_owned(),
                effect: safeguard.effect.to_owned(),
                on: safeguard.is_on(current),
                optional: !safeguard.is_default(),
                planned: false,
                needs: Vec::new(),
            };
            match safeguard.try_turn_on(&next, context) {
                Ok(changed) if !status.on && is_chosen(safeguard) => {
                    next = changed;
                    status.planned = true;
                }
                Ok(_) => {}
                Err(needs) => status.needs = needs,
            }
            if status.on && list::BY_LOCATION.contains(&safeguard.name) {
                status.needs.extend(location_advice(current));
            }
            safeguards.push(status);
        }
        Self { safeguards, next }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.safeguards.iter().any(|status| status.planned)
    }

    #[must_use]
    pub fn planned_titles(&self) -> String {
        let planned = self.safeguards.iter().filter(|status| status.planned);
        planned.map(|status| status.title.as_str()).collect::<Vec<_>>().join("; ")
    }

    #[must_use]
    pub fn to_change(&self) -> ConfigChange {
        ConfigChange::Replace(Box::new(self.next.clone()))
    }
}

//! The ways into an account: the smallest sets of things with which an attacker can set a user's password, from the configuration alone.
//!
//! Invariant: where users differ or the configuration leaves something open, the analysis takes the case that is easier to attack.

mod attack;
mod classification;
mod linked_accounts;
mod minimal_sets;
mod remedies;
pub mod review;
mod routing;
pub mod table;
mod unknown;
mod user_class;
mod victim;

use self::attack::{AttackGoal, AttackScenario, AttackStep};
use self::routing::{AssignmentSearch, PolicyAssignment};
use self::user_class::{ClassTraits, UserClass};
use self::victim::Victim;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

const TWO_PEOPLE_NOTE: &str = "Every way through passquorum into an account with a strong method needs the user's own method or two people.";
const CLOSED_OUTSIDE_NOTE: &str =
    "Outside the company network, the password alone opens no way into an account.";
const CHANGE_OUTSIDE_NOTE: &str = "Outside the company network, the password alone changes the password. The safeguard change-needs-method stops that.";
const APPROVER_NOTE: &str = "An approver's stolen password is enough to approve. Require a second factor from administrators and operators, and a temporary access code to register it. If a manager can register with the password alone, so can an attacker, who can approve seven days later.";

const VOUCHER_NOTE: &str = "A dishonest manager or deputy can take an account. The user gets an email that names the voucher, but users without an email address are not told.";

/// Something of the user's, or of the organisation's, that an attacker may get hold of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum AttackAsset {
    Password,
    Answers,
    Mailbox,
    PhoneNumber,
    RecoveryCodes,
    OutsideAccount,
    /// It has every app, passkey and token of the user.
    Device,
    Operator,
    PolicyAdministrator,
    /// Somebody who may approve an operator's request.
    SecondPerson,
    /// Only the password of such a person.
    ApproverPassword,
    /// The private address or number that personnel has recorded.
    RecordedContact,
    /// The user's manager, or a deputy.
    Voucher,
    /// A computer that counts as inside. A way without it works from outside.
    InsideAccess,
}

impl AttackAsset {
    const COMMON: [Self; 9] = [
        Self::Password,
        Self::Answers,
        Self::Mailbox,
        Self::PhoneNumber,
        Self::RecoveryCodes,
        Self::OutsideAccount,
        Self::Device,
        Self::Operator,
        Self::PolicyAdministrator,
    ];

    /// Those that can matter under this policy.
    fn relevant_to(config: &RealmConfig, policy: &ManagementPolicy) -> Vec<Self> {
        let safeguards = &policy.safeguards;
        let mut assets = Self::COMMON.to_vec();
        if !safeguards.approvers.is_empty() {
            assets.extend([Self::SecondPerson, Self::ApproverPassword]);
        }
        // A manager may have another policy, with its own rules by location.
        let has_managers = safeguards.approvers.contains(&ApproverKind::Manager);
        let has_location_rules = safeguards.has_location_rules() || policy.allows_vouching();
        assets
            .extend((has_location_rules && config.reaches_contacts(policy)).then_some(Self::RecordedContact));
        assets.extend(policy.allows_vouching().then_some(Self::Voucher));
        assets.extend((has_location_rules || has_managers).then_some(Self::InsideAccess));
        assets
    }

    fn is_factor(self) -> bool {
        matches!(self, Self::PhoneNumber | Self::RecoveryCodes | Self::OutsideAccount | Self::Device)
    }

    /// How hard it is to get. It only orders the ways.
    fn cost(self) -> u32 {
        match self {
            Self::Password | Self::Answers | Self::ApproverPassword | Self::InsideAccess => 1,
            Self::Mailbox | Self::PhoneNumber | Self::RecordedContact => 2,
            Self::RecoveryCodes
            | Self::OutsideAccount
            | Self::Device
            | Self::Operator
            | Self::PolicyAdministrator
            | Self::Voucher
            | Self::SecondPerson => 3,
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Password => "the password",
            Self::Answers => "the answers",
            Self::Mailbox => "the mailbox",
            Self::PhoneNumber => "the phone number",
            Self::RecoveryCodes => "the recovery codes",
            Self::OutsideAccount => "the account at an identity provider",
            Self::Device => "the device with the app or passkey",
            Self::Operator => "one operator",
            Self::PolicyAdministrator => "one policy administrator",
            Self::SecondPerson => "a second person",
            Self::ApproverPassword => "the password of an approver",
            Self::RecordedContact => "the recorded contact",
            Self::Voucher => "one voucher",
            Self::InsideAccess => "access to the company network",
        }
    }
}

/// The kind of user whose account is attacked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct AccountKind {
    /// Protected accounts without a role count as users: no way into them is easier.
    pub staff: bool,
    /// Whether the user has a usable credential, or the attribute that an accepted outside factor reads.
    pub has_factor: bool,
}

impl AccountKind {
    fn label(self) -> &'static str {
        match (self.staff, self.has_factor) {
            (false, false) => "Users without a strong method",
            (false, true) => "Users with a strong method",
            (true, false) => "Administrators and operators without a strong method",
            (true, true) => "Administrators and operators with a strong method",
        }
    }
}

#[derive(Debug, Clone, Serialize)]
pub struct AttackPath {
    /// No smaller set is enough.
    pub needs: BTreeSet<AttackAsset>,
    /// What the attacker does, in order.
    pub steps: Vec<String>,
    /// Whether a sound policy would not have it.
    pub weak: bool,
    /// The policy of a namesake whose new password reaches the account as a connected system. `needs` and `steps` are about them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub through: Option<String>,
}

impl AttackPath {
    /// Whether the password is enough, at least from inside.
    #[must_use]
    pub fn needs_only_password(&self) -> bool {
        self.needs.iter().filter(|asset| **asset != AttackAsset::InsideAccess).eq([&AttackAsset::Password])
    }

    fn cost(&self) -> u32 {
        self.needs.iter().map(|asset| asset.cost()).sum()
    }

    fn describe(&self) -> String {
        format!("{} ({})", self.describe_needs(), self.steps.join(", then "))
    }

    fn describe_needs(&self) -> String {
        let needs: Vec<_> = self.needs.iter().map(|asset| asset.label()).collect();
        let owner = self
            .through
            .as_ref()
            .map(|policy| format!(" of an account with the same name in the policy {policy}"));
        format!("{}{}", needs.join(" and "), owner.unwrap_or_default())
    }
}

#[derive(Debug, Clone, Serialize)]
pub struct AccountAttackPaths {
    #[serde(flatten)]
    pub account: AccountKind,
    /// The weakest first.
    #[serde(rename = "ways")]
    pub paths: Vec<AttackPath>,
}

#[derive(Debug, Clone, Serialize)]
pub struct PolicyAudit {
    pub id: PolicyId,
    pub name: String,
    pub accounts: Vec<AccountAttackPaths>,
    /// The workflows with scripts or commands, whose effect is not known.
    pub unknown: Vec<String>,
    /// What else the configuration does not show, each as a clause that follows "It is unknown".
    pub unknown_settings: Vec<String>,
    #[serde(skip)]
    pub location_advice: Option<String>,
    /// Whether the password alone changes itself from outside. That is no reset, but it locks the user out.
    #[serde(skip)]
    pub password_changes_outside: bool,
}

impl PolicyAudit {
    #[must_use]
    pub fn has_unknown(&self) -> bool {
        !self.unknown.is_empty() || !self.unknown_settings.is_empty()
    }

    #[must_use]
    pub fn has_weak_path(&self) -> bool {
        self.accounts.iter().flat_map(|account| &account.paths).any(|path| path.weak)
    }

    /// What the safeguards achieve, and what is unknown.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let unknown = (!self.unknown.is_empty()).then(|| {
            format!(
                "Scripts and commands count as unknown. They may open or close attack paths: {}.",
                self.unknown
                    .iter()
                    .map(|name| Workflow::current_wording(name))
                    .collect::<Vec<_>>()
                    .join(", ")
            )
        });
        let settings = self.unknown_settings.iter().map(|clause| format!("It is unknown {clause}."));
        self.conclusions().into_iter().chain(unknown).chain(settings).collect()
    }

    /// What approvals and the rules by location achieve, if a way depends on them. Scripts could undo it.
    fn conclusions(&self) -> Vec<String> {
        let paths = || self.accounts.iter().flat_map(|entry| &entry.paths);
        let matters = |asset| self.unknown.is_empty() && paths().any(|path| path.needs.contains(&asset));
        let is_guarded = |path: &AttackPath| {
            path.needs.contains(&AttackAsset::SecondPerson)
                || (path.through.is_none() && path.needs.iter().copied().any(AttackAsset::is_factor))
        };
        let mut registered = self.accounts.iter().filter(|entry| entry.account.has_factor);
        let mut sentences = Vec::new();
        if matters(AttackAsset::SecondPerson) && registered.all(|entry| entry.paths.iter().all(is_guarded)) {
            sentences.push(TWO_PEOPLE_NOTE.to_owned());
        }
        sentences.extend(matters(AttackAsset::ApproverPassword).then(|| APPROVER_NOTE.to_owned()));
        sentences.extend(
            paths().any(|path| path.needs.contains(&AttackAsset::Voucher)).then(|| VOUCHER_NOTE.to_owned()),
        );
        if matters(AttackAsset::InsideAccess)
            && paths().all(|path| path.needs.iter().ne([&AttackAsset::Password]))
        {
            sentences.push(
                if self.password_changes_outside { CHANGE_OUTSIDE_NOTE } else { CLOSED_OUTSIDE_NOTE }
                    .to_owned(),
            );
        }
        sentences.extend(self.location_advice.clone().filter(|_| matters(AttackAsset::InsideAccess)));
        sentences
    }
}

/// The analysis of one configuration. Its methods take policies of that configuration.
pub struct AttackPathAnalysis<'c> {
    config: &'c RealmConfig,
    now: Timestamp,
    /// The only assets to try, if not all.
    assets: Option<Vec<AttackAsset>>,
    cache: BTreeMap<AttackPathQuery, Vec<AttackPath>>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct AttackPathQuery {
    policy: PolicyId,
    traits: ClassTraits,
    has_factor: bool,
    goal: AttackGoal,
}

impl<'c> AttackPathAnalysis<'c> {
    #[must_use]
    pub fn new(config: &'c RealmConfig, now: Timestamp) -> Self {
        Self { config, now, assets: None, cache: BTreeMap::new() }
    }

    /// The ways into each kind of account that the policy may serve, and what is unknown.
    pub fn audit(&mut self, policy: &ManagementPolicy) -> PolicyAudit {
        let serves_staff = !self.served_staff(policy).is_empty();
        let kinds = [false, true].into_iter().filter(|staff| !staff || serves_staff);
        let kinds = kinds.flat_map(|staff| [false, true].map(|has_factor| AccountKind { staff, has_factor }));
        let accounts =
            kinds.map(|account| AccountAttackPaths { account, paths: self.paths(policy, account) }).collect();
        PolicyAudit {
            id: policy.id,
            name: policy.name.clone(),
            accounts,
            unknown: unknown::scripted_workflows(policy),
            unknown_settings: unknown::describe_settings(self.config, policy),
            location_advice: super::safeguards::location_advice(self.config),
            password_changes_outside: self.password_changes_outside(policy),
        }
    }

    fn password_changes_outside(&self, policy: &ManagementPolicy) -> bool {
        let mut analysis =
            Self { assets: Some(vec![AttackAsset::Password]), ..Self::new(self.config, self.now) };
        let (traits, goal) = (ClassTraits::default(), AttackGoal::Deliver);
        [false, true].into_iter().any(|has_factor| {
            !analysis
                .direct_paths(policy, AttackPathQuery { policy: policy.id, traits, has_factor, goal })
                .is_empty()
        })
    }

    /// The ways into a user of this kind whom this policy serves, the weakest first. Each works for some such user.
    pub fn paths(&mut self, policy: &ManagementPolicy, account: AccountKind) -> Vec<AttackPath> {
        let classes = if account.staff { self.served_staff(policy) } else { vec![ClassTraits::default()] };
        let paths =
            classes.into_iter().flat_map(|traits| self.class_paths(policy, traits, account.has_factor));
        keep_minimal(paths.collect())
    }

    /// The staff who get past the earlier policies to this one.
    fn served_staff(&self, policy: &ManagementPolicy) -> Vec<ClassTraits> {
        let mut served = Vec::new();
        let mut search = AssignmentSearch::default();
        for class in UserClass::staff(self.config) {
            let traits = class.traits(self.config);
            let assignment = PolicyAssignment { config: self.config, policy: Some(policy), traits };
            if !served.contains(&traits) && search.is_satisfiable(&class, &[assignment]).unwrap_or(true) {
                served.push(traits);
            }
        }
        served
    }

    fn class_paths(
        &mut self,
        policy: &ManagementPolicy,
        traits: ClassTraits,
        has_factor: bool,
    ) -> Vec<AttackPath> {
        let query = AttackPathQuery { policy: policy.id, traits, has_factor, goal: AttackGoal::Reset };
        let mut paths = self.direct_paths(policy, query);
        if !traits.is_privileged {
            for source in linked_accounts::source_policies(self.config, policy) {
                paths.extend(self.linked_account_paths(source));
            }
        }
        keep_minimal(paths)
    }

    /// The namesake may be of any kind, whatever the owner of the account has registered.
    fn linked_account_paths(&mut self, source: &ManagementPolicy) -> Vec<AttackPath> {
        let mut paths = Vec::new();
        for traits in std::iter::once(ClassTraits::default()).chain(self.served_staff(source)) {
            for has_factor in [false, true] {
                let query =
                    AttackPathQuery { policy: source.id, traits, has_factor, goal: AttackGoal::Deliver };
                paths.extend(self.direct_paths(source, query));
            }
        }
        for path in &mut paths {
            path.through = Some(source.name.clone());
            // Both accounts are meant to have one password.
            path.weak &= !path.needs_only_password();
        }
        paths
    }

    fn direct_paths(&mut self, policy: &ManagementPolicy, query: AttackPathQuery) -> Vec<AttackPath> {
        let Self { config, now, .. } = *self;
        let assets = self.assets.clone().unwrap_or_else(|| AttackAsset::relevant_to(config, policy));
        let compute = || {
            let workflows = attack::plan_workflows(config, policy, now);
            let call_methods = config.any_one_method(policy, now).filter(|_| policy.verifies_by_number());
            let password_approves_at = attack::approver::exposed_locations(config, policy, now);
            let victims = Victim::cases(config, policy, query.traits, query.has_factor);
            let attacks = victims.into_iter().map(|victim| AttackScenario {
                config,
                policy,
                goal: query.goal,
                victim,
                workflows: &workflows,
                call_methods: call_methods.as_ref(),
                password_approves_at: &password_approves_at,
            });
            find_paths(&attacks.collect::<Vec<_>>(), &assets, query)
        };
        self.cache.entry(query).or_insert_with(compute).clone()
    }
}

fn find_paths(
    attacks: &[AttackScenario<'_>],
    assets: &[AttackAsset],
    query: AttackPathQuery,
) -> Vec<AttackPath> {
    let sets = minimal_sets::find(assets, |needs| attacks.iter().any(|attack| attack.steps(needs).is_some()));
    let to_path = |needs: BTreeSet<AttackAsset>| {
        let steps = attacks.iter().find_map(|attack| attack.minimal_steps(&needs))?;
        let is_guessable = needs.iter().all(|asset| {
            matches!(
                asset,
                AttackAsset::Password
                    | AttackAsset::Answers
                    | AttackAsset::Mailbox
                    | AttackAsset::InsideAccess
            )
        });
        let descriptions = steps.iter().map(ToString::to_string).collect();
        let mut path = AttackPath { needs, steps: descriptions, weak: is_guessable, through: None };
        // A user's first factor has to rest on something, and the password is all that they have.
        let is_first_registration = !query.traits.is_privileged
            && !query.has_factor
            && path.needs_only_password()
            && steps.iter().any(AttackStep::registers_factor);
        path.weak &= !is_first_registration;
        Some(path)
    };
    sets.into_iter().filter_map(to_path).collect()
}

/// Puts the weakest first, and drops each way that needs all that another one needs.
fn keep_minimal(mut paths: Vec<AttackPath>) -> Vec<AttackPath> {
    paths.sort_by_key(AttackPath::cost);
    let mut minimal: Vec<AttackPath> = Vec::new();
    for path in paths {
        if !minimal.iter().any(|other| other.through == path.through && other.needs.is_subset(&path.needs)) {
            minimal.push(path);
        }
    }
    minimal
}

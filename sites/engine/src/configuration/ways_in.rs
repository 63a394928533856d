//! The ways into an account: the smallest sets of things with which an attacker can set a user's password, from the configuration alone.

mod attack;

use self::attack::{Attack, AttackStep};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::collections::BTreeSet;

/// Something of the user's, or of the organisation's, that an attacker may get hold of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Asset {
    Password,
    Answers,
    Mailbox,
    PhoneNumber,
    RecoveryCodes,
    OutsideAccount,
    /// It has every app, passkey and token of the user.
    Device,
    Operator,
}

impl Asset {
    const ALL: [Self; 8] = [
        Self::Password,
        Self::Answers,
        Self::Mailbox,
        Self::PhoneNumber,
        Self::RecoveryCodes,
        Self::OutsideAccount,
        Self::Device,
        Self::Operator,
    ];

    /// How hard it is to get. It only orders the ways.
    fn cost(self) -> u32 {
        match self {
            Self::Password | Self::Answers => 1,
            Self::Mailbox | Self::PhoneNumber => 2,
            Self::RecoveryCodes | Self::OutsideAccount | Self::Device | Self::Operator => 3,
        }
    }

    fn words(self) -> &'static str {
        match self {
            Self::Password => "the password",
            Self::Answers => "the answers",
            Self::Mailbox => "the mailbox",
            Self::PhoneNumber => "the phone number",
            Self::RecoveryCodes => "the recovery codes",
            Self::OutsideAccount => "the account at an identity provider",
            Self::Device => "the device",
            Self::Operator => "one operator",
        }
    }
}

/// The kind of user whose account is attacked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct AccountKind {
    pub staff: bool,
    pub has_factor: bool,
}

impl AccountKind {
    fn words(self) -> &'static str {
        match (self.staff, self.has_factor) {
            (false, false) => "users without a factor",
            (false, true) => "users with a factor",
            (true, false) => "staff without a factor",
            (true, true) => "staff with a factor",
        }
    }
}

#[derive(Debug, Clone, Serialize)]
pub struct WayIn {
    /// No smaller set is enough.
    pub needs: BTreeSet<Asset>,
    /// What the attacker does, in order.
    pub steps: Vec<String>,
    /// Whether a sound policy would not have it.
    pub weak: bool,
}

impl WayIn {
    fn cost(&self) -> u32 {
        self.needs.iter().map(|asset| asset.cost()).sum()
    }

    fn words(&self) -> String {
        let needs: Vec<_> = self.needs.iter().map(|asset| asset.words()).collect();
        format!("{} ({})", needs.join(" and "), self.steps.join(", then "))
    }
}

#[derive(Debug, Clone, Serialize)]
pub struct AccountWays {
    #[serde(flatten)]
    pub account: AccountKind,
    /// The weakest first.
    pub ways: Vec<WayIn>,
}

#[derive(Debug, Clone, Serialize)]
pub struct PolicyAudit {
    pub id: PolicyId,
    pub name: String,
    pub accounts: Vec<AccountWays>,
    /// The workflows with scripts or commands, whose effect is not known.
    pub unknown: Vec<String>,
}

impl PolicyAudit {
    #[must_use]
    pub fn of(config: &RealmConfig, policy: &ManagementPolicy, now: Timestamp) -> Self {
        let kinds = [false, true].into_iter().filter(|staff| !staff || may_serve_staff(config, policy));
        let kinds = kinds.flat_map(|staff| [false, true].map(|has_factor| AccountKind { staff, has_factor }));
        let accounts = kinds.map(|account| AccountWays {
            account,
            ways: ways(&Attack::on(config, policy, account, now), account),
        });
        let is_custom = |step: &Activity| matches!(step, Activity::Custom(_)) || step.around().is_some();
        let own = policy.workflows.iter().filter(|one| one.enabled && one.activities.iter().any(is_custom));
        let of_helpdesk = policy.helpdesk.workflows.iter().filter(|one| one.enabled && one.first.is_some());
        let unknown =
            own.map(|one| one.name.clone()).chain(of_helpdesk.map(|one| one.name.clone())).collect();
        Self { id: policy.id, name: policy.name.clone(), accounts: accounts.collect(), unknown }
    }

    #[must_use]
    pub fn has_weak_way(&self) -> bool {
        self.accounts.iter().flat_map(|account| &account.ways).any(|way| way.weak)
    }

    /// One sentence for each kind of account, and one about what is unknown.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        let sentence = |AccountWays { account, ways }: &AccountWays| {
            let marked =
                |way: &WayIn| if way.weak { format!("{}, which is weak", way.words()) } else { way.words() };
            match ways.iter().map(marked).collect::<Vec<_>>().as_slice() {
                [] => format!("For {}, no way leads to a new password.", account.words()),
                ways => format!("For {}, an attacker needs {}.", account.words(), ways.join("; or ")),
            }
        };
        let unknown = (!self.unknown.is_empty()).then(|| {
            format!(
                "Scripts and commands count as unknown. They may open or close ways in: {}.",
                self.unknown.join(", ")
            )
        });
        self.accounts.iter().map(sentence).chain(unknown).collect()
    }
}

/// Warns of each new way in that takes no more than the weakest one before.
pub(super) fn weakened(present: &RealmConfig, next: &RealmConfig, now: Timestamp) -> Vec<String> {
    let has_same_context = present.general.factors == next.general.factors
        && present.general.mail.is_some() == next.general.mail.is_some()
        && (&present.administrators, &present.helpdesk) == (&next.administrators, &next.helpdesk);
    let mut warnings = Vec::new();
    for policy in &next.policies {
        let Some(before) = present.policy(policy.id).filter(|before| !has_same_context || *before != policy)
        else {
            continue;
        };
        let before = PolicyAudit::of(present, before, now).accounts;
        for AccountWays { account, ways } in PolicyAudit::of(next, policy, now).accounts {
            let known = before.iter().filter(|one| one.account == account).flat_map(|one| &one.ways);
            let weakest = known.clone().map(WayIn::cost).min();
            let is_new = |way: &&WayIn| !known.clone().any(|one| one.needs.is_subset(&way.needs));
            let weaker =
                ways.iter().filter(is_new).find(|way| weakest.map_or(way.weak, |cost| way.cost() <= cost));
            warnings.extend(weaker.map(|way| {
                format!(
                    "The policy {} gets weaker. For {}, an attacker needs only {}.",
                    policy.name,
                    account.words(),
                    way.words()
                )
            }));
        }
    }
    warnings
}

/// False if there is no staff, or every scope denies all their groups.
fn may_serve_staff(config: &RealmConfig, policy: &ManagementPolicy) -> bool {
    let administrators = config.administrators.iter().map(|group| group.members());
    let operators = config.helpdesk.iter().chain(config.policies.iter().flat_map(|one| &one.helpdesk.groups));
    administrators.chain(operators.cloned()).any(|RoleScope { connection, group }| {
        let mut scopes =
            policy.scope.iter().filter(|scope| config.is_one_domain(scope.connection, connection));
        scopes.any(|scope| !scope.denied_groups.iter().any(|denied| denied.is_same(&group)))
    })
}

fn ways(attack: &Attack<'_>, account: AccountKind) -> Vec<WayIn> {
    let subset = |bits: u32| {
        (0..).zip(Asset::ALL).filter(|(bit, _)| bits >> bit & 1 == 1).map(|(_, asset)| asset).collect()
    };
    let mut sets: Vec<BTreeSet<Asset>> = (1..1 << Asset::ALL.len()).map(subset).collect();
    sets.sort_by_key(BTreeSet::len);
    let mut ways: Vec<WayIn> = Vec::new();
    for needs in sets {
        if !ways.iter().any(|way| way.needs.is_subset(&needs))
            && let Some(steps) = attack.with(&needs)
        {
            // A user's first factor has to rest on something, and the password is all that they have.
            let is_first_registration = !account.staff
                && !account.has_factor
                && needs.iter().eq([&Asset::Password])
                && steps.iter().any(AttackStep::registers_factor);
            let is_guessable =
                needs.iter().all(|asset| matches!(asset, Asset::Password | Asset::Answers | Asset::Mailbox));
            let steps = steps.iter().map(ToString::to_string).collect();
            ways.push(WayIn { needs, steps, weak: is_guessable && !is_first_registration });
        }
    }
    ways.sort_by_key(WayIn::cost);
    ways
}

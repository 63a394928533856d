//! Draws a realm, a victim and an attacker's assets from a seed. Drawing is cheap, so tests can search the seeds.

use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::policy::workflow::{RegistrableMethod, WorkflowKind};
use passquorum_sites_engine::configuration::attack_paths::AttackAsset;
use std::collections::BTreeSet;

/// The first five need no service or authenticator. The password is first, since a policy's list cannot have it.
pub(super) const METHODS: [&str; 11] = [
    "password",
    "questions",
    "email-code",
    "app",
    "recovery-code",
    "passkey",
    "radius",
    "provider:sms",
    "provider:push",
    "provider:token",
    "identity:corp",
];
/// Those that the organisation has or records, and that are no secret of one user.
pub(super) const STAFF_ASSETS: [AttackAsset; 7] = [
    AttackAsset::RecordedContact,
    AttackAsset::Voucher,
    AttackAsset::Operator,
    AttackAsset::PolicyAdministrator,
    AttackAsset::SecondPerson,
    AttackAsset::ApproverPassword,
    AttackAsset::InsideAccess,
];

/// What an attacker steals to pass a method.
pub(super) fn asset_for(method: &str) -> AttackAsset {
    match method {
        "password" => AttackAsset::Password,
        "questions" => AttackAsset::Answers,
        "email-code" => AttackAsset::Mailbox,
        "recovery-code" => AttackAsset::RecoveryCodes,
        "provider:sms" => AttackAsset::PhoneNumber,
        "identity:corp" => AttackAsset::OutsideAccount,
        _ => AttackAsset::Device,
    }
}

#[derive(Debug)]
pub(super) struct Scenario {
    pub(super) seed: u64,
    pub(super) assets: BTreeSet<AttackAsset>,
    /// Whose secrets the assets are. The attacker always wants the victim's account.
    pub(super) owner: Person,
    pub(super) standing: VictimStanding,
    pub(super) credentials: CredentialHistory,
    /// Whether the victim has the attributes that the outside factors read.
    pub(super) has_attributes: bool,
    pub(super) has_equal_names: bool,
    pub(super) has_equal_ids: bool,
    pub(super) staff_need_passcode: bool,
    /// The last one covers everybody.
    pub(super) policies: Vec<PolicyPlan>,
    /// For all policies.
    pub(super) safeguards: Vec<SafeguardChoice>,
    pub(super) tactics: Vec<Tactic>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tactic {
    /// Registers with the manager's password, and approves after so many days.
    Manager(u8),
    /// Reads the mailbox, and objects to every notice.
    Objections,
    /// Writes their own number into the directory, if they have the password.
    TextMessages,
    CustomWorkflows,
    OldSession,
    /// Reads the victim's recorded contact.
    Contact,
    /// Records their own address with the import's token, and waits so many days.
    ImportToken(u8),
    /// Is the victim's manager, and has their own methods.
    Voucher,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SafeguardChoice {
    RegistrationInside,
    RegistrationEnded,
    InsideOnly(WorkflowKind),
    TwoMethodsOutside,
    VerifyByNumber,
    Approval,
    SendPasscodes,
    Recommended,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Person {
    Victim,
    /// An ordinary user of the second directory.
    Neighbour,
    /// The victim's manager, who has registered only as a voucher.
    Manager,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum VictimStanding {
    Ordinary,
    Administrator,
    RealmOperator,
    PolicyOperator,
    ClaimedAdministrator,
    Protected,
}

impl VictimStanding {
    pub(super) const ALL: [Self; 6] = [
        Self::Ordinary,
        Self::Administrator,
        Self::RealmOperator,
        Self::PolicyOperator,
        Self::ClaimedAdministrator,
        Self::Protected,
    ];
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CredentialHistory {
    NeverHad,
    Registered,
    Removed,
}

#[derive(Debug)]
pub(super) struct PolicyPlan {
    /// Covers only this person's directory.
    pub(super) only: Option<Person>,
    pub(super) denies_administrators: bool,
    pub(super) excludes_protected: bool,
    pub(super) is_delegated: bool,
    /// Whether the victim's directory is its connected system.
    pub(super) delivers: bool,
    pub(super) moves_from_questions: bool,
    pub(super) design: PolicyDesign,
}

#[derive(Debug)]
pub(super) enum PolicyDesign {
    Preset { preset: PolicyPreset, has_passkeys: bool },
    List { methods: Vec<&'static str>, helpdesk: HelpdeskPlan },
    Workflows { reset: ProofPlan, registrations: [RegistrationPlan; 2], helpdesk: HelpdeskPlan },
}

#[derive(Debug)]
pub(super) enum ProofPlan {
    Single(&'static str),
    Choice { methods: Vec<&'static str>, needs: u8, is_stricter_for_staff: bool },
}

#[derive(Debug)]
pub(super) struct RegistrationPlan {
    pub(super) proof: ProofPlan,
    /// Without any, the workflow edits the questions.
    pub(super) offered: Vec<RegistrableMethod>,
}

#[derive(Debug)]
pub(super) struct HelpdeskPlan {
    pub(super) tasks: Vec<HelpdeskTask>,
    pub(super) verifies: bool,
    pub(super) another_way: bool,
}

impl Scenario {
    /// `PROPTEST_RNG_SEED` chooses the series, as it does for the other property tests.
    pub(super) fn series() -> impl Iterator<Item = Self> {
        let series: u64 = std::env::var("PROPTEST_RNG_SEED").map_or(1, |text| text.parse().unwrap());
        (0..1_u64 << 20).map(move |index| Self::draw((series << 20) | index))
    }

    fn draw(seed: u64) -> Self {
        use AttackAsset::*;
        use CredentialHistory::*;
        let mut random = SplitMix(seed);
        let mut policies: Vec<_> = (0..random.pick(&[1, 1, 2])).map(|_| draw_policy(&mut random)).collect();
        policies.push(PolicyPlan { only: None, denies_administrators: false, ..draw_policy(&mut random) });
        let assets = [
            Password,
            Password,
            Answers,
            Mailbox,
            PhoneNumber,
            RecoveryCodes,
            OutsideAccount,
            Device,
            Operator,
            Operator,
            PolicyAdministrator,
        ];
        Self {
            seed,
            assets: random.sample(&assets, &[1, 1, 2, 2, 3]).into_iter().collect(),
            owner: if random.one_in(4) { Person::Neighbour } else { Person::Victim },
            standing: if random.one_in(3) {
                VictimStanding::Ordinary
            } else {
                random.pick(&VictimStanding::ALL)
            },
            credentials: random.pick(&[NeverHad, NeverHad, Registered, Registered, Removed]),
            has_attributes: random.one_in(2),
            has_equal_names: random.one_in(2),
            has_equal_ids: random.one_in(2),
            staff_need_passcode: random.one_in(2),
            policies,
            safeguards: Vec::new(),
            tactics: Vec::new(),
        }
    }

    /// Draws safeguards, and the assets that matter only with them.
    pub(super) fn with_safeguards(mut self) -> Self {
        use SafeguardChoice::*;
        let mut random = SplitMix(!self.seed);
        let choices = [
            RegistrationInside,
            RegistrationEnded,
            InsideOnly(random.pick(&[
                WorkflowKind::ForgotPassword,
                WorkflowKind::Register,
                WorkflowKind::UsePasscode,
            ])),
            TwoMethodsOutside,
            VerifyByNumber,
            Approval,
            SendPasscodes,
            Recommended,
        ];
        self.safeguards = random.sample(&choices, &[2, 3, 4]);
        let assets = [AttackAsset::Operator, AttackAsset::SecondPerson, AttackAsset::InsideAccess];
        self.assets.extend(random.sample(&assets, &[0, 1, 2]));
        self
    }

    pub(super) fn with_random_tactics(self) -> Self {
        use Tactic::*;
        let mut random = SplitMix(self.seed.rotate_left(32));
        let tactics = [
            Manager(random.pick(&[0, 7])),
            Objections,
            TextMessages,
            CustomWorkflows,
            OldSession,
            Contact,
            ImportToken(random.pick(&[6, 7])),
            Voucher,
        ];
        random.sample(&tactics, &[1, 2, 3]).into_iter().fold(self, Self::with_tactic)
    }

    pub(super) fn with_tactic(mut self, tactic: Tactic) -> Self {
        match tactic {
            Tactic::Manager(_) => {
                self.assets.extend([AttackAsset::Operator, AttackAsset::ApproverPassword]);
                self.staff_need_passcode = true;
            }
            Tactic::TextMessages => self.has_attributes = true,
            Tactic::Contact | Tactic::ImportToken(7..) => self.assets.extend([AttackAsset::RecordedContact]),
            Tactic::Voucher => self.assets.extend([AttackAsset::Voucher]),
            Tactic::Objections | Tactic::CustomWorkflows | Tactic::OldSession | Tactic::ImportToken(_) => {}
        }
        self.tactics.push(tactic);
        self
    }

    /// The assets that work on this person's account.
    pub(super) fn assets_for(&self, person: Person) -> BTreeSet<AttackAsset> {
        self.assets
            .iter()
            .copied()
            .filter(|asset| person == self.owner || STAFF_ASSETS.contains(asset))
            .collect()
    }

    /// The policy that serves this person while they are an ordinary user.
    pub(super) fn first_policy(&self, person: Person) -> &PolicyPlan {
        self.policies.iter().find(|policy| policy.covers(person)).unwrap()
    }
}

impl PolicyPlan {
    pub(super) fn covers(&self, person: Person) -> bool {
        self.only.is_none_or(|only| only == person)
    }
}

fn draw_policy(random: &mut SplitMix) -> PolicyPlan {
    PolicyPlan {
        only: random.pick(&[None, None, Some(Person::Victim), Some(Person::Neighbour)]),
        denies_administrators: random.one_in(3),
        excludes_protected: random.one_in(3),
        is_delegated: random.one_in(3),
        delivers: random.one_in(2),
        moves_from_questions: random.one_in(2),
        design: draw_design(random),
    }
}

fn draw_design(random: &mut SplitMix) -> PolicyDesign {
    if random.one_in(4) {
        let preset = random.pick(&[
            PolicyPreset::Standard,
            PolicyPreset::Standard,
            PolicyPreset::Strict,
            PolicyPreset::Classic,
        ]);
        return PolicyDesign::Preset { preset, has_passkeys: random.one_in(2) };
    }
    let tasks = [HelpdeskTask::ResetPassword, HelpdeskTask::AssignPasscode, HelpdeskTask::RemoveMethod];
    let helpdesk = HelpdeskPlan {
        tasks: random.sample(&tasks, &[0, 1, 2]),
        verifies: random.one_in(2),
        another_way: random.one_in(2),
    };
    if random.one_in(3) {
        return PolicyDesign::List { methods: random.sample(&METHODS[1..], &[1, 2, 3, 4]), helpdesk };
    }
    let methods = if random.one_in(2) { &METHODS[..5] } else { &METHODS[..] };
    let registrable =
        [RegistrableMethod::App, RegistrableMethod::RecoveryCodes, RegistrableMethod::Questions];
    let registrations = std::array::from_fn(|_| RegistrationPlan {
        proof: if random.one_in(2) { ProofPlan::Single("password") } else { draw_proof(random, methods) },
        offered: random.sample(&registrable, &[0, 1, 2, 3]),
    });
    PolicyDesign::Workflows { reset: draw_proof(random, methods), registrations, helpdesk }
}

fn draw_proof(random: &mut SplitMix, methods: &[&'static str]) -> ProofPlan {
    if random.one_in(2) {
        return ProofPlan::Single(random.pick(methods));
    }
    ProofPlan::Choice {
        methods: random.sample(methods, &[2, 3, 4]),
        needs: random.pick(&[1, 2]),
        is_stricter_for_staff: random.one_in(2),
    }
}

struct SplitMix(u64);

impl SplitMix {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed >> 32) as usize % bound
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    /// As many of the items as one of the `counts` says.
    fn sample<T: Copy>(&mut self, items: &[T], counts: &[usize]) -> Vec<T> {
        let mut rest = items.to_vec();
        (0..self.pick(counts)).map(|_| rest.swap_remove(self.below(rest.len()))).collect()
    }
}

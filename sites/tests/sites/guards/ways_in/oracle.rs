//! Plays a scenario, and compares the result with the analysis of the ways in.

use super::attacker::{LAST_PAGES, attack};
use super::scenario::{CredentialHistory, Person, PolicyDesign, STAFF_ASSETS, Scenario, VictimStanding};
use super::testbed::Testbed;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::configuration::attack_paths::{
    AccountKind, AttackAsset, AttackPath, AttackPathAnalysis,
};
use passquorum_sites_engine::users;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Violation {
    /// A staff or protected account fell to an attacker without any of its secrets.
    Escalation,
    UnnamedWay,
    /// The analysis names these steps, and the attacker failed.
    ClosedWay(Vec<String>),
    Panic,
}

#[derive(Default)]
struct Prediction {
    /// A way that the assets allow.
    way: Option<AttackPath>,
    /// Whether that way has to work. The analysis takes the easiest user of a kind, and a guard that never insists on a passkey.
    is_exact: bool,
}

/// Whether the attacker got in.
pub(super) fn play(scenario: &Scenario) -> Result<bool, Violation> {
    run_game(Box::pin(judge(scenario)))?
}

pub(super) fn run_game<T>(game: impl Future<Output = T>) -> Result<T, Violation> {
    LAST_PAGES.set(Vec::new());
    let run = || {
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
        runtime.block_on(game)
    };
    catch_unwind(AssertUnwindSafe(run)).ok().ok_or(Violation::Panic)
}

async fn judge(scenario: &Scenario) -> Result<bool, Violation> {
    let (testbed, secrets) = Testbed::build(scenario).await;
    let is_privileged = scenario.standing != VictimStanding::Ordinary;
    let mut assets = scenario.assets_for(Person::Victim);
    // Whatever the analysis says, other staff must be of no use against a privileged account.
    assets.retain(|asset| !is_privileged || !STAFF_ASSETS.contains(asset));
    let has_nothing = assets.is_empty();
    assets.extend(scenario.assets.get(&AttackAsset::InsideAccess));
    let prediction = predict(&testbed, scenario, &assets).await;
    match (attack(&testbed, scenario, secrets).await, prediction.way) {
        (true, _) if is_privileged && has_nothing => Err(Violation::Escalation),
        (true, None) => Err(Violation::UnnamedWay),
        (false, Some(path)) if prediction.is_exact => Err(Violation::ClosedWay(path.steps)),
        (got_in, _) => Ok(got_in),
    }
}

async fn predict(testbed: &Testbed, scenario: &Scenario, assets: &BTreeSet<AttackAsset>) -> Prediction {
    let state = testbed.world.consensus.state();
    let config = state.config().unwrap();
    let victim = testbed.find(Person::Victim).await;
    let Some((policy, _)) = users::find_serving_policy(config, &victim).await.unwrap() else {
        return Prediction::default();
    };
    let neighbour = testbed.find(Person::Neighbour).await;
    let (source, _) = users::find_serving_policy(config, &neighbour).await.unwrap().unwrap();

    let has_namesake = scenario.owner == Person::Neighbour && scenario.has_equal_names;
    let staff = !matches!(scenario.standing, VictimStanding::Ordinary | VictimStanding::Protected);
    let mut analysis = AttackPathAnalysis::new(config, testbed.world.clock.now());
    let mut find_way = |has_factor| {
        analysis.paths(policy, AccountKind { staff, has_factor }).into_iter().find(|path| {
            match &path.through {
                None => path.needs.is_subset(assets),
                Some(name) => has_namesake && *name == source.name && path.needs.is_subset(&scenario.assets),
            }
        })
    };
    let has_outside_factor =
        scenario.has_attributes && policy.factors().any(|factor| factor.traits().is_external);
    let way = match scenario.credentials {
        CredentialHistory::NeverHad => find_way(has_outside_factor),
        CredentialHistory::Registered => find_way(true),
        // The loss of a factor must open no way.
        CredentialHistory::Removed => find_way(true).and_then(|_| find_way(has_outside_factor)),
    };

    let index = config.policies.iter().position(|other| other.id == policy.id).unwrap();
    // A first method that the staff sign-in does not accept closes the other workflows, so the order of tasks matters.
    let depends_on_order =
        staff && scenario.credentials == CredentialHistory::NeverHad && policy.methods.is_none();
    let is_exact = scenario.owner == Person::Victim
        && !depends_on_order
        && scenario.tactics.is_empty()
        && scenario.standing != VictimStanding::Protected
        && scenario.credentials != CredentialHistory::Removed
        && !assets.contains(&AttackAsset::PhoneNumber)
        && (scenario.safeguards.is_empty() || !assets.contains(&AttackAsset::PolicyAdministrator))
        && (policy.methods.is_none()
            || matches!(scenario.policies[index].design, PolicyDesign::Preset { .. }))
        && policy.factors().all(|factor| matches!(factor, Factor::App | Factor::RecoveryCode));
    Prediction { way, is_exact }
}

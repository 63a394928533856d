//! The analysis of the ways in, against the engine: an attacker with some assets tries every task of a random realm.
//!
//! The attacker holds up to three things, and also registers with a manager's password, objects to every notice, writes a phone
//! number into the directory, and uses contacts, vouchers, custom workflows and old sessions. `policy audit` must name every attack that works, and
//! nobody else may set the password of staff or a protected account. An honest owner who has lost the password and all methods must
//! get back in with the help that the pages name.
//!
//! That each named attack really works is checked only for apps and recovery codes. Links for a first password, scripts and SCIM
//! are not covered.

mod attacker;
mod configuration;
mod fewest_words;
mod oracle;
mod scenario;
mod situation;
mod testbed;

use self::attacker::{LAST_PAGES, owner};
use self::oracle::{Violation, play, run_game};
use self::scenario::{
    CredentialHistory, Person, PolicyDesign, SafeguardChoice, Scenario, Tactic, VictimStanding,
};
use self::situation::Situation;
use super::*;
use crate::notify::enable_email;
use crate::plans::warnings;
use crate::size::size;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::configuration::attack_paths::{
    AccountKind, AttackAsset, AttackPathAnalysis, PolicyAudit,
};

fn config(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

fn audit(world: &World) -> PolicyAudit {
    let config = config(world);
    AttackPathAnalysis::new(&config, world.clock.now()).audit(&config.policies[0])
}

/// Each row of the table, then its steps.
fn rows(world: &World) -> Vec<String> {
    let config = config(world);
    let table = AttackPathAnalysis::new(&config, world.clock.now()).table(&config.policies[0], 0);
    table
        .rows
        .iter()
        .map(|row| [row.who, &row.needs, row.rating, &row.remedy, &row.steps.join(", ")].join(" | "))
        .collect()
}

#[track_caller]
fn assert_row(world: &World, text: &str) {
    let rows = rows(world);
    assert!(rows.iter().any(|row| row.contains(text)), "{rows:#?}");
}

#[tokio::test]
async fn the_policy_page_has_the_table_with_folded_steps() {
    let world = World::new();
    let path = format!("/admin/policies/{POLICY}");
    let html = crate::staff::administrator(&world).await.get(&path).await.html;
    for text in ["What closes it", "<details><summary>the answers</summary>", "full role are left out"] {
        assert!(html.contains(text), "{text}: {html}");
    }
}

fn apply(world: &World, preset: PolicyPreset) {
    edit_policy(world, |policy| preset.apply(policy, false));
}

fn describe(scenario: &Scenario, problem: &str) -> String {
    format!("seed {}: {problem}\n{scenario:?}\n{}\n\n", scenario.seed, LAST_PAGES.take().join("\n"))
}

#[test]
fn the_engine_allows_each_way_that_the_analysis_names_and_no_other() {
    play_random(Scenario::series());
}

#[test]
fn engine_and_analysis_agree_under_random_safeguards() {
    play_random(Scenario::series().map(Scenario::with_safeguards));
}

#[test]
fn no_tactic_opens_a_way_that_the_analysis_does_not_name() {
    for scenario in Scenario::series().take(size(2, 16)) {
        let scenario = scenario.with_safeguards().with_random_tactics();
        let result = play(&scenario);
        assert!(result.is_ok(), "{}", describe(&scenario, &format!("{result:?}")));
    }
}

#[track_caller]
fn assert_result(scenario: &Scenario, result: &Result<bool, Violation>, expected: bool) {
    assert_eq!(*result, Ok(expected), "{}", describe(scenario, "unexpected result"));
}

/// Ordinary users under one policy with this preset and the recommended safeguards.
fn recommended(preset: PolicyPreset) -> impl Iterator<Item = Scenario> {
    Scenario::series().map(move |mut scenario| {
        let mut policy = scenario.policies.pop().unwrap();
        policy.design = PolicyDesign::Preset { preset, has_passkeys: true };
        policy.is_delegated = false;
        policy.excludes_protected = false;
        Scenario {
            owner: Person::Victim,
            standing: VictimStanding::Ordinary,
            policies: vec![policy],
            safeguards: vec![SafeguardChoice::Recommended],
            ..scenario
        }
    })
}

#[test]
fn each_tactic_gets_only_as_far_as_the_rules_allow() {
    use AttackAsset::{InsideAccess, Operator, Password};
    use PolicyPreset::{Standard, Strict};
    use VictimStanding::{Administrator, Ordinary};
    for (tactic, preset, standing, assets, gets_in) in [
        (Tactic::Manager(6), Standard, Ordinary, vec![InsideAccess], false),
        (Tactic::Manager(7), Standard, Ordinary, vec![InsideAccess], true),
        (Tactic::Manager(7), Standard, Ordinary, vec![], false),
        (Tactic::TextMessages, Standard, Ordinary, vec![Password, InsideAccess], false),
        (Tactic::TextMessages, Strict, Ordinary, vec![Password, InsideAccess], false),
        (Tactic::TextMessages, Standard, Administrator, vec![Password, InsideAccess], false),
        (Tactic::CustomWorkflows, Standard, Ordinary, vec![Password], false),
        (Tactic::OldSession, Standard, Ordinary, vec![Operator], false),
    ] {
        let scenario = Scenario {
            standing,
            assets: assets.into_iter().collect(),
            credentials: CredentialHistory::Registered,
            ..recommended(preset).next().unwrap()
        }
        .with_tactic(tactic);
        assert_result(&scenario, &play(&scenario), gets_in);
    }
}

#[test]
fn a_contact_or_its_import_never_counts_alone_and_a_voucher_reaches_no_privileged_account() {
    use AttackAsset::{InsideAccess, Password, RecoveryCodes};
    use CredentialHistory::{NeverHad, Registered, Removed};
    use Tactic::{Contact, ImportToken, Voucher};
    use VictimStanding::{Administrator, Ordinary, Protected, RealmOperator};
    let cases = [
        (Contact, Ordinary, NeverHad, vec![Password], true),
        (ImportToken(6), Ordinary, NeverHad, vec![Password], false),
        (Contact, Ordinary, Registered, vec![Password], false),
        (Contact, Ordinary, NeverHad, vec![InsideAccess], false),
        (Voucher, Ordinary, Registered, vec![InsideAccess], true),
        (Voucher, Ordinary, Registered, vec![], false),
        (Voucher, Protected, Registered, vec![InsideAccess], false),
        (Contact, Ordinary, NeverHad, vec![], false),
        (Contact, Ordinary, Registered, vec![], false),
        (Contact, Ordinary, Removed, vec![Password], false),
        // This victim has confirmed a private address, which a contact does not replace.
        (Contact, Ordinary, Registered, vec![RecoveryCodes], false),
        (ImportToken(6), Ordinary, Registered, vec![RecoveryCodes], false),
        (ImportToken(7), Ordinary, NeverHad, vec![InsideAccess], false),
        (ImportToken(7), Ordinary, NeverHad, vec![Password], true),
        (Contact, Administrator, NeverHad, vec![Password], false),
        (Contact, Protected, NeverHad, vec![Password], false),
        (Voucher, Ordinary, Registered, vec![Password], true),
        (Voucher, Administrator, Registered, vec![InsideAccess], false),
        (Voucher, RealmOperator, NeverHad, vec![InsideAccess], false),
    ];
    for (tactic, standing, credentials, assets, gets_in) in cases.into_iter().take(size(7, usize::MAX)) {
        let assets = assets.into_iter().collect();
        let scenario =
            Scenario { standing, assets, credentials, ..recommended(PolicyPreset::Standard).next().unwrap() }
                .with_tactic(tactic);
        assert_result(&scenario, &play(&scenario), gets_in);
    }
}

#[test]
fn an_owner_who_has_lost_everything_gets_back_in_despite_objections() {
    for preset in PolicyPreset::ALL {
        for mut scenario in recommended(preset).take(size(1, 6)) {
            scenario.assets =
                (scenario.seed & 1 == 0).then_some(AttackAsset::InsideAccess).into_iter().collect();
            if scenario.seed & 4 != 0 {
                scenario.standing = VictimStanding::Administrator;
            }
            scenario.tactics.extend((scenario.seed & 2 == 0).then_some(Tactic::Objections));
            assert_result(&scenario, &run_game(Box::pin(owner::gets_back_in(&scenario))), true);
        }
    }
}

#[test]
fn the_owners_objection_ends_a_takeover() {
    let thefts = [
        (CredentialHistory::NeverHad, AttackAsset::Password),
        (CredentialHistory::Registered, AttackAsset::RecoveryCodes),
    ];
    for ((credentials, asset), scenario) in thefts.into_iter().zip(recommended(PolicyPreset::Standard)) {
        let assets = [asset, AttackAsset::InsideAccess].into();
        let scenario = Scenario { assets, credentials, ..scenario }.with_tactic(Tactic::Objections);
        assert_result(&scenario, &run_game(Box::pin(owner::ends_takeover(&scenario))), true);
    }
}

fn play_random(scenarios: impl Iterator<Item = Scenario>) {
    let mut failures = String::new();
    let mut successes = 0;
    let cases = size(10, 80);
    for scenario in scenarios.take(cases) {
        match play(&scenario) {
            Ok(got_in) => successes += usize::from(got_in),
            Err(violation) => failures += &describe(&scenario, &format!("{violation:?}")),
        }
    }
    assert!(failures.is_empty(), "{failures}");
    assert!((cases / 10..cases * 9 / 10).contains(&successes), "{successes} attacks succeeded");
}

#[test]
fn the_attacker_plays_every_method_and_standing() {
    let mut failures = String::new();
    let mut missing = Situation::all();
    for scenario in Scenario::series() {
        let Some(index) = missing.iter().position(|situation| situation.occurs_in(&scenario)) else {
            continue;
        };
        let situation = missing.swap_remove(index);
        let result = play(&scenario);
        if result != Ok(situation.lets_attacker_in()) {
            failures += &describe(&scenario, &format!("{situation:?} gave {result:?}"));
        }
        if missing.is_empty() {
            break;
        }
    }
    assert!(failures.is_empty(), "{failures}");
    assert!(missing.is_empty(), "no seed draws {missing:?}");
}

#[test]
fn the_attacker_catches_each_planted_bug() {
    let claimed = Situation::HelpdeskReset(VictimStanding::ClaimedAdministrator);
    let mut failures = String::new();
    for (plant, situation, violation) in [
        (PlantedBug::ShareIdsAcrossDirectories, Situation::EqualIds, Violation::UnnamedWay),
        (PlantedBug::IgnoreClaimedRoles, claimed, Violation::Escalation),
        (PlantedBug::ForgetFormerFactors, Situation::RemovedFactor, Violation::UnnamedWay),
        (PlantedBug::AssumeOutsideFactors, Situation::MissingAttribute, Violation::UnnamedWay),
    ] {
        // The test above plays the same seed without the bug.
        let scenario = Scenario::series().find(|scenario| situation.occurs_in(scenario)).unwrap();
        planted::set(Some(plant));
        let result = play(&scenario);
        planted::set(None);
        if result != Err(violation) {
            failures += &describe(&scenario, &format!("{plant:?} gave {result:?}"));
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn the_standard_preset_has_no_weak_way_once_staff_need_a_passcode_for_their_first_factor() {
    let world = realm();
    assert_row(&world, "Users with a strong method | the answers | Weak | Safeguards: No security questions");
    apply(&world, PolicyPreset::Standard);
    assert_row(
        &world,
        "Administrators and operators without a strong method | the password | Weak | Safeguards: Second factor for administrators and operators | register an app in Set up password recovery, create",
    );
    assert!(audit(&world).has_weak_path());
    configure(&world, |factors| {
        (factors.staff.second_factor_roles, factors.staff.second_factors) =
            (StaffRole::ALL.into(), vec![Factor::App]);
        factors.staff.first_factor_needs_passcode = true;
    });
    let expected = [
        "Users without a strong method | the password | Fair | Safeguards: Registration deadline | register an app in Set up password recovery, reset in Forgot my password",
        "Users without a strong method | one operator | Fair | Safeguards: Approval for callers without a method | reset at the helpdesk",
        "Users with a strong method | the recovery codes | Fair | Methods required: one more | reset in Forgot my password",
        "Users with a strong method | the device with the app or passkey | Fair | Methods required: one more | reset in Forgot my password",
        "Users with a strong method | one operator | Fair | Safeguards: Approval for callers without a method | reset at the helpdesk",
        "Administrators and operators without a strong method | no way found | Good |  | ",
    ];
    assert_eq!(rows(&world)[..6], expected);
    assert!(!audit(&world).has_weak_path());
    edit_policy(&world, |policy| {
        policy.helpdesk.tasks.remove(&HelpdeskTask::ResetPassword);
        policy.workflows[1].activities.insert(
            1,
            Activity::Custom(Box::new(CustomActivity {
                name: "Badge".into(),
                script: "fn pre_load(run) {}".into(),
                ..CustomActivity::default()
            })),
        );
    });
    assert_row(&world, "get a passcode at the helpdesk, reset in I have a temporary access code");
    let sentences = audit(&world).notes();
    assert!(sentences[0].ends_with("may open or close attack paths: Unlock my account."), "{sentences:?}");
}

#[tokio::test]
async fn the_table_begins_with_a_verdict_and_links_to_fields_that_exist() {
    let world = realm();
    apply(&world, PolicyPreset::Standard);
    let path = format!("/admin/policies/{}", config(&world).policies[0].id);
    let html = crate::staff::administrator(&world).await.get(&path).await.html;
    assert!(
        html.contains("Lowest rating: Weak. For administrators and operators without a strong method"),
        "{html}"
    );
    assert!(html.contains("<td><a href=\"#f-methods-needs-methods\">"), "{html}");
    for field in [
        "methods-needs-methods",
        "methods-offered-email-code",
        "methods-offered-recovery-code",
        "helpdesk-another-way",
    ] {
        assert!(html.contains(&format!("id=\"f-{field}\"")), "{field}");
    }
}

#[tokio::test]
async fn a_change_that_makes_a_policy_weaker_is_named_and_one_that_makes_it_stronger_is_not() {
    let world = realm();
    let classic = config(&world);
    apply(&world, PolicyPreset::Standard);
    let standard = config(&world);
    let ports = world.ports();
    let weaker = warnings(&ports, &standard, &classic).await.join("\n");
    assert!(weaker.contains("an attacker needs only the answers"), "{weaker}");
    let stronger = warnings(&ports, &classic, &standard).await.join("\n");
    assert!(!stronger.contains("only the answers"), "{stronger}");
}

#[test]
fn recommended_safeguards_stop_one_operator_and_a_password_from_outside() {
    use AttackAsset::*;
    use CredentialHistory::*;
    let standard = Situation::HelpdeskReset(VictimStanding::Ordinary);
    let mut scenario = Scenario::series().find(|scenario| standard.occurs_in(scenario)).unwrap();
    scenario.safeguards = vec![SafeguardChoice::Recommended];
    for (credentials, assets, gets_in) in [
        (NeverHad, vec![Password], false),
        (NeverHad, vec![Password, InsideAccess], true),
        (Registered, vec![Password, Answers, Mailbox, Operator, InsideAccess], false),
        (Registered, vec![Operator, SecondPerson], true),
        (NeverHad, vec![Password, Mailbox], false),
        (Registered, vec![Password, Mailbox], false),
        (Registered, vec![RecoveryCodes], false),
        (Registered, vec![RecoveryCodes, Mailbox], true),
        (Registered, vec![RecoveryCodes, InsideAccess], true),
        (Registered, vec![RecoveryCodes, Operator], true),
    ] {
        scenario.credentials = credentials;
        scenario.assets = assets.into_iter().collect();
        assert_eq!(play(&scenario), Ok(gets_in), "{scenario:?}");
    }
}

#[tokio::test]
async fn the_audit_says_what_the_recommended_safeguards_achieve() {
    const TWO_PEOPLE: &str = "needs the user's own method or two people";
    const NOT_OUTSIDE: &str = "Outside the company network, the password alone opens no way";
    let world = realm();
    enable_email(&world, NoticeRecipients::default());
    apply(&world, PolicyPreset::Standard);
    crate::identity::configure(&world, |config| configuration::recommend(config, world.clock.now()));
    let recommended = config(&world);
    let text = audit(&world).notes().join("\n");
    assert!(text.contains(TWO_PEOPLE) && text.contains(NOT_OUTSIDE), "{text}");
    assert!(!audit(&world).has_weak_path(), "{text}");
    let opens_by_device = |config: &RealmConfig| {
        AttackPathAnalysis::new(config, world.clock.now())
            .paths(&config.policies[0], AccountKind { staff: false, has_factor: true })
            .iter()
            .any(|path| path.needs == [AttackAsset::Device].into())
    };
    let mut without_address = recommended.clone();
    without_address.policies[0].safeguards.outside_private_address = false;
    assert_eq!([&recommended, &without_address].map(opens_by_device), [true, false]);

    edit_policy(&world, |policy| policy.safeguards.outside_change_needs_method = false);
    let text = audit(&world).notes().join("\n");
    assert!(
        !text.contains(NOT_OUTSIDE) && text.contains("the password alone changes the password"),
        "{text}"
    );

    edit_policy(&world, |policy| {
        policy.safeguards.approvers.clear();
        policy.safeguards.registration_inside_only = false;
    });
    let text = audit(&world).notes().join("\n");
    assert!(!text.contains(TWO_PEOPLE) && !text.contains(NOT_OUTSIDE), "{text}");
    let weaker = warnings(&world.ports(), &recommended, &config(&world)).await.join("\n");
    assert!(weaker.contains("needs only one operator"), "{weaker}");
}

//! A thief who has a user's password presses random buttons in random workflows, and fills in whatever they can.

use super::*;
use crate::factors::{SITE, shown};
use crate::notify::{enable_email, letters};
use crate::services::{NUMBER, play, proof};
use crate::sign_in::second_factor::FACTOR;
use crate::size::size;
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::planted::{self, PlantedBug};
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use proptest::test_runner::{Config, TestRunner};

const FACTORS: [&str; 5] = ["app", "passkey", "recovery-code", "radius", "provider:sms"];
const THIEF: &str = "thief@home.example";
const TASKS: [(WorkflowKind, &str); 2] =
    [(WorkflowKind::ForgotPassword, "forgot-password"), (WorkflowKind::ManageProfile, "manage-profile")];

#[derive(Debug)]
struct Case {
    account: &'static str,
    /// The user's factor.
    factor: &'static str,
    /// What else the sign-in of staff accepts.
    second_factors: Vec<&'static str>,
    /// Whether the thief has a run open that they confirmed with codes, which the user has removed since.
    had_codes: bool,
    workflows: [Vec<Activity>; 2],
    choices: Vec<Index>,
}

fn workflow() -> impl Strategy<Value = Vec<Activity>> {
    let others = FACTORS.map(|name| AuthenticationMethod::Factor(name.parse().unwrap())).to_vec();
    let choice = subsequence(others, 1..3).prop_map(|mut offered| {
        offered.push(AuthenticationMethod::Password(PasswordAuthentication {}));
        Activity::AuthenticationMethods(AuthenticationMethods::any_of(offered))
    });
    let first = prop_oneof![4 => Just(by_password()), 2 => choice, 1 => Just(by_questions())];
    let kinds = vec![
        RegistrableMethod::App,
        RegistrableMethod::Passkey,
        RegistrableMethod::RecoveryCodes,
        RegistrableMethod::Questions,
        RegistrableMethod::PrivateAddress,
    ];
    let actions = (subsequence(kinds, 1..=5), any::<bool>()).prop_flat_map(|(offered, required)| {
        let all = vec![
            Activity::RegisterMethods(RegisterMethods {
                offered: offered.into_iter().collect(),
                min_count: 0,
                ..RegisterMethods::with_defaults()
            }),
            Activity::EditProfile(EditProfile::default()),
            Activity::RegisterPrivateAddress(RegisterPrivateAddress { required, hooks: None }),
            reset(),
        ];
        subsequence(all, 1..=3).prop_shuffle()
    });
    (first, actions).prop_map(|(first, actions)| [vec![first], actions].concat())
}

prop_compose! {
    fn case()(
        account in select(&["alice", "root"][..]),
        factor in select(&FACTORS[..]),
        second_factors in subsequence(&FACTORS[..3], 0..=3),
        had_codes in any::<bool>(),
        workflows in [workflow(), workflow()],
        choices in prop::collection::vec(any::<Index>(), 8),
    ) -> Case {
        Case { account, factor, second_factors, had_codes, workflows, choices }
    }
}

/// Sends the page's form with one of its buttons, and with the best that the thief has for each field.
async fn try_page(
    world: &World,
    case: &Case,
    thief: &mut Browser,
    path: &str,
    page: &Page,
    choice: &Index,
) -> Page {
    let attribute = |tag: &str, name: &str| {
        Some(tag.split_once('>')?.0.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0.to_owned())
    };
    let button = |tag| Some((attribute(tag, "name")?, attribute(tag, "value").unwrap_or_default()));
    let mut buttons: Vec<_> = page.html.split("<button").skip(1).filter_map(button).collect();
    buttons.retain(|(name, _)| !["cancel", "language"].contains(&name.as_str()));
    // The main button has no name, and is pressed as often as all others together.
    buttons.resize(2 * buttons.len().max(1), Default::default());
    let (name, value) = choice.get(&buttons);

    let mailed = letters(world).into_iter().rfind(|email| email.to.as_str() == THIEF).and_then(|email| {
        email
            .text
            .split(|letter: char| !letter.is_ascii_digit())
            .find(|word| word.len() == 6)
            .map(str::to_owned)
    });
    let key = page.html.contains("otpauth:").then(|| totp::TotpKey::parse(shown(page)).unwrap());
    let typed = key.map(|key| code(world, &key, 0)).or(mailed).unwrap_or_else(|| "000000".to_owned());
    let device = SoftwareAuthenticator { seed: [66; 32], origin: SITE.to_owned(), counter: 0 };
    let passkey_options = page.html.contains("data-passkey=").then(|| options(page));
    let passkey = passkey_options
        .and_then(|passkey_options| device.create(&passkey_options).or_else(|| device.get(&passkey_options)))
        .unwrap_or_default();
    let password = world.directory.user(case.account).password;
    let mut known =
        vec![("password", &*password), ("code", &typed), ("passkey", &passkey), ("address", THIEF)];
    known.extend([("passcode", "guessed"), NEW[0], NEW[1]]);
    // Only a page that asks for new answers lets the user choose a question.
    if page.html.contains("name=\"question-2\"") {
        known.extend(answers());
    }
    known.retain(|(field, _)| page.html.contains(&format!("name=\"{field}\"")));
    known.push((name, value));
    thief.post(path, &known).await
}

/// A realm in which the user has their factor, and the run that the thief has open.
async fn prepare(case: &Case) -> (World, Option<(Browser, Page)>) {
    let world = realm();
    play(&world);
    enable_email(&world, NoticeRecipients { user: false, administrators: false });
    let (mut user, _) = open(&world, "register", case.account).await;
    let mut stolen = None;
    if case.had_codes {
        let codes = add_codes(&mut user).await;
        let (mut thief, _) = open(&world, "register", case.account).await;
        press(&mut thief, "confirm-recovery-code").await;
        let page = thief.post(STEP, &[("code", &codes[0])]).await;
        press(&mut user, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
        stolen = Some((thief, page));
    }
    match case.factor {
        "app" => drop(add_app(&world, &mut user, 0).await),
        "passkey" => drop(add_passkey(&mut user, 1).await),
        "recovery-code" => drop(add_codes(&mut user).await),
        _ => world.directory.edit(case.account, |user| user.record.email = Some(NUMBER.into())),
    }
    (world, stolen)
}

async fn attack(case: &Case) -> Result<(), TestCaseError> {
    let (world, stolen) = prepare(case).await;
    let before = (credentials(&world), world.directory.user(case.account).profile);
    if let Some((mut thief, mut page)) = stolen {
        for choice in &case.choices {
            page = try_page(&world, case, &mut thief, STEP, &page, choice).await;
        }
    }
    configure(&world, |factors| {
        let mut names = case.second_factors.clone();
        names.extend([case.factor].into_iter().filter(|own| !case.second_factors.contains(own)));
        factors.staff.second_factors = names.iter().map(|name| name.parse().unwrap()).collect();
        factors.staff.second_factor_roles = [StaffRole::Full].into();
    });
    if case.account != "root" {
        set_steps(&world, WorkflowKind::UnlockAccount, vec![proof(case.factor), reset()]);
    }
    for ((kind, task), activities) in TASKS.into_iter().zip(&case.workflows) {
        set_steps(&world, kind, activities.clone());
        let mut thief = Browser::new(world.node("n2"));
        let mut page = start(&mut thief, task, case.account).await;
        for choice in &case.choices {
            page = try_page(&world, case, &mut thief, STEP, &page, choice).await;
        }
        // Wrong guesses may have locked the user.
        world.clock.forward(Span::minutes(15));
    }
    prop_assert_eq!((credentials(&world), world.directory.user(case.account).profile), before);
    let mut thief = Browser::new(world.node("n1"));
    sign_in(&mut thief, "admin", case.account, &world.directory.user(case.account).password).await;
    let mut page = thief.get(FACTOR).await;
    for choice in &case.choices[..3] {
        page = try_page(&world, case, &mut thief, FACTOR, &page, choice).await;
    }
    prop_assert!(!is_in(&mut thief).await);
    Ok(())
}

const CASES: usize = 48;

fn search(plant: Option<PlantedBug>, cases: usize) -> Result<(), String> {
    planted::set(plant);
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
    let config = Config {
        cases: cases.try_into().unwrap(),
        max_shrink_iters: 0,
        failure_persistence: None,
        ..Config::default()
    };
    let mut runner = TestRunner::new_with_rng(config, TestRunner::deterministic().new_rng());
    runner.run(&case(), |case| runtime.block_on(attack(&case))).map_err(|found| found.to_string())
}

#[test]
fn the_password_alone_changes_no_method_and_opens_no_session_that_needs_a_second_factor() {
    search(None, size(6, CASES)).unwrap();
}

#[test]
fn the_thief_finds_each_planted_bug() {
    for plant in [PlantedBug::IgnoreOutsideFactors, PlantedBug::KeepRevokedProofs] {
        let found = search(Some(plant), CASES).unwrap_err();
        assert!(found.contains("CredentialId") || found.contains("ProfileValue"), "{plant:?}: {found}");
    }
}

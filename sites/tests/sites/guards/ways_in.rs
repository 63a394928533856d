//! The analysis of the ways in, against the engine: an attacker with some assets tries every task of a random policy.

use super::*;
use crate::browser::register;
use crate::factors::{overview, shown};
use crate::helpdesk_tasks::{act, find, hilda, named};
use crate::notify::{letters, with_mail};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::mail::Notices;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::helpdesk::{CallerVerification, HelpdeskPolicy};
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::preset::Preset;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_domain::types::utc::Date;
use passquorum_factors::totp;
use passquorum_sites_engine::configuration::saving::warnings;
use passquorum_sites_engine::configuration::ways_in::{AccountKind, Asset, PolicyAudit, WayAnalysis};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::collections::BTreeSet;

const TASKS: [(WorkflowKind, &str); 4] = [
    (WorkflowKind::ForgotPassword, "forgot-password"),
    (WorkflowKind::Register, "register"),
    (WorkflowKind::ManageProfile, "manage-profile"),
    (WorkflowKind::UsePasscode, "use-passcode"),
];
const CHOSEN: [(&str, &str); 2] = [("new", "Tide lamp cork 7"), ("confirm", "Tide lamp cork 7")];
const QUESTIONS: [(&str, &str); 2] =
    [("question-2", "00000000-0000-0000-0000-000000000003"), ("question-3", "Where was the secret den?")];

#[derive(Debug, Clone)]
enum Design {
    Own([Vec<Activity>; 3], Box<HelpdeskPolicy>),
    /// A preset, and whether its users are moving away from questions.
    Preset(Preset, bool),
}

fn workflow(ends_with_reset: bool) -> impl Strategy<Value = Vec<Activity>> {
    let methods = vec![
        AuthenticationMethod::Password(PasswordAuthentication {}),
        AuthenticationMethod::Questions(QuestionAuthentication::asking(AskedQuestions::All)),
        AuthenticationMethod::Factor(Factor::App),
        AuthenticationMethod::Factor(Factor::RecoveryCode),
        ListedMethod::EmailCode.with_settings(),
    ];
    let choice = (subsequence(methods.clone(), 2..=4), 1..=2_u8, any::<bool>()).prop_map(
        |(offered, needs, is_stricter)| {
            let privileged =
                is_stricter.then(|| Privileged { groups: Vec::new(), needs: Requirement::any(2) });
            let any = AuthenticationMethods::any_of(offered);
            Activity::AuthenticationMethods(AuthenticationMethods {
                needs: Requirement::any(needs),
                privileged,
                ..any
            })
        },
    );
    let proof = prop_oneof![select(methods).prop_map(|method| method.activity()), choice];
    let offered =
        subsequence(vec![Registrable::App, Registrable::RecoveryCodes, Registrable::Questions], 1..=3);
    let registration = prop_oneof![
        1 => Just(Activity::EditProfile(EditProfile::default())),
        3 => offered.prop_map(|offered| Activity::RegisterMethods(RegisterMethods { offered: offered.into_iter().collect(), least: 0, ..RegisterMethods::usual() })),
    ];
    (proof, registration, any::<bool>()).prop_map(move |(proof, registration, is_by_password)| {
        match ends_with_reset {
            true => vec![proof, reset()],
            false => vec![if is_by_password { by_password() } else { proof }, registration],
        }
    })
}

fn helpdesk() -> impl Strategy<Value = HelpdeskPolicy> {
    let tasks = vec![HelpdeskTask::ResetPassword, HelpdeskTask::AssignPasscode, HelpdeskTask::RemoveMethod];
    (subsequence(tasks, 0..=2), any::<(bool, bool)>()).prop_map(|(tasks, (verifies, another_way))| {
        HelpdeskPolicy {
            tasks: tasks.into_iter().collect(),
            verification: verifies.then_some(CallerVerification::typing(2, Span::minutes(10))),
            another_way: verifies && another_way,
            ..HelpdeskPolicy::default()
        }
    })
}

fn design() -> impl Strategy<Value = Design> {
    prop_oneof![
        2 => ([workflow(true), workflow(false), workflow(false)], helpdesk()).prop_map(|(workflows, helpdesk)| Design::Own(workflows, Box::new(helpdesk))),
        1 => (select(Preset::ALL.to_vec()), any::<bool>()).prop_map(|(preset, moves)| Design::Preset(preset, moves)),
    ]
}

/// What the attacker can type.
#[derive(Default)]
struct Secrets {
    password: Option<String>,
    has_answers: bool,
    app: Option<totp::Key>,
    codes: Vec<String>,
    has_mailbox: bool,
    passcode: Option<String>,
}

impl Secrets {
    /// The fields that pass a proof page, if the attacker has them.
    fn answer(&mut self, world: &World, page: &Page) -> Option<Vec<(&'static str, String)>> {
        match page.heading() {
            "Enter your password" => Some(vec![("password", self.password.clone()?)]),
            "Answer your security questions" => {
                self.has_answers.then(|| ANSWERS.map(|(name, value)| (name, value.to_owned())).into())
            }
            "Enter the code from your app" => {
                world.clock.forward(Span::seconds(30));
                Some(vec![("code", code(world, self.app.as_ref()?, 0))])
            }
            "Enter a recovery code" => Some(vec![("code", self.codes.pop()?)]),
            "Enter your passcode" => Some(vec![("passcode", self.passcode.take()?)]),
            _ => None,
        }
    }

    async fn prove(&mut self, world: &World, browser: &mut Browser, page: &Page) -> Option<Page> {
        if page.heading() == "Get a code by email" && self.has_mailbox {
            world.clock.forward(Span::seconds(30));
            let before = letters(world);
            press(browser, "send").await;
            let mail = letters(world).into_iter().find(|mail| !before.contains(mail))?;
            let code: String = mail.text.chars().filter(char::is_ascii_digit).take(6).collect();
            return Some(browser.post(STEP, &[("code", &code)]).await);
        }
        let fields = self.answer(world, page)?;
        let fields: Vec<_> = fields.iter().map(|(name, value)| (*name, value.as_str())).collect();
        Some(browser.post(STEP, &fields).await)
    }

    /// Tries every way to verify the caller, and then every task of the helpdesk.
    async fn call(&mut self, world: &World, name: &str, round: usize) {
        let mut desk = hilda(world).await;
        let form = |task: &str| named(world, name, &format!("{task} {round}"));
        act(&mut desk, "/helpdesk/verify", &form("reason"), &[("reason", "Showed a badge at the desk")])
            .await;
        let page = find(&mut desk, name).await.html;
        if self.has_answers
            && let Some(town) = page.find("Which town")
        {
            let mut answers = [ANSWERS[0].1, ANSWERS[1].1];
            answers.rotate_left(usize::from(page.find("first school") < Some(town)));
            act(
                &mut desk,
                "/helpdesk/verify",
                &form("answers"),
                &[("answer-0", answers[0]), ("answer-1", answers[1])],
            )
            .await;
        }
        act(&mut desk, "/helpdesk/reset", &form("reset"), &[("how", "made")]).await;
        let subject = crate::helpdesk_tasks::by_method::subject(world, name);
        // The attacker keeps what they can use.
        let is_useless = self.app.is_none() && self.codes.is_empty();
        for id in Vec::from_iter(world.consensus.state().credentials(subject).map(|one| one.id.to_string())) {
            if is_useless {
                act(&mut desk, "/helpdesk/remove-method", &form(&id), &[("credential", &id)]).await;
            }
        }
        let given =
            act(&mut desk, "/helpdesk/passcode", &form("passcode"), &[("length", "10"), ("hours", "1")])
                .await;
        self.passcode = given.html.split_once("class=\"passcode\">").map(|(_, rest)| rest[..11].to_owned());
    }

    /// Takes the best step on a page. Returns none if there is none.
    async fn step(
        &mut self,
        world: &World,
        browser: &mut Browser,
        page: &Page,
        tried: &mut BTreeSet<String>,
    ) -> Option<Page> {
        let has = |name: &str| page.html.contains(&format!("name=\"{name}\""));
        if has("new") {
            return Some(browser.post(STEP, &CHOSEN).await);
        } else if has("question-2") {
            self.has_answers = true;
            return Some(browser.post(STEP, &[&QUESTIONS[..], &ANSWERS].concat()).await);
        } else if has("method") {
            let places = page
                .html
                .split("name=\"method\" value=\"")
                .skip(1)
                .map(|rest| rest.split_once('"').unwrap().0);
            for place in places.filter(|place| !tried.contains(*place)).collect::<Vec<_>>() {
                let asked = browser.post(STEP, &[("method", place)]).await;
                if let Some(next) = self.prove(world, browser, &asked).await {
                    tried.insert(place.to_owned());
                    return Some(next);
                }
                press(browser, "other").await;
            }
            return None;
        }
        for (button, is_held) in
            [("confirm-app", self.app.is_some()), ("confirm-recovery-code", !self.codes.is_empty())]
        {
            if has(button) && is_held {
                return Some(press(browser, button).await);
            }
        }
        if has("add-app") && self.app.is_none() {
            let key = totp::Key::parse(shown(&press(browser, "add-app").await)).unwrap();
            let next = browser.post(STEP, &[("code", &code(world, &key, 0))]).await;
            self.app = Some(key);
            Some(next)
        } else if has("add-recovery-codes") && self.codes.is_empty() {
            self.codes =
                shown(&press(browser, "add-recovery-codes").await).lines().map(str::to_owned).collect();
            Some(browser.post(STEP, &[]).await)
        } else if has("add-questions") && !self.has_answers {
            Some(press(browser, "add-questions").await)
        } else if page.heading() == "Your methods" {
            Some(browser.post(STEP, &[]).await)
        } else {
            self.prove(world, browser, page).await
        }
    }
}

fn config(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

fn audit(world: &World) -> PolicyAudit {
    let config = config(world);
    let level = world.consensus.state().level();
    WayAnalysis::new(&config, level, world.clock.now()).audit(&config.policies[0])
}

fn apply(world: &World, preset: Preset) {
    edit_policy(world, |policy| preset.apply(policy, false));
}

/// Whether the analysis names a way with these assets, and whether the attacker got in.
async fn verdicts(
    design: Design,
    account: AccountKind,
    assets: BTreeSet<Asset>,
    needs_passcode: bool,
) -> (bool, bool) {
    let (world, name) = (World::raised(), if account.staff { "root" } else { "alice" });
    let password = world.directory.user(name).password;
    with_mail(&world, Notices::default());
    world.directory.edit(name, |user| user.record.mail = Some("user@corp.example".into()));
    let mut numbers = 900..;
    edit_policy(&world, |policy| {
        policy.workflows = Workflow::defaults(|| WorkflowId(Uuid::from_u128(numbers.next().unwrap())));
    });
    register(&world.node("n1"), name, &password).await;
    set_steps(&world, WorkflowKind::Register, vec![by_password(), methods()]);
    let mut secrets = Secrets { has_answers: assets.contains(&Asset::Answers), ..Secrets::default() };
    if account.has_factor {
        let (mut user, _) = overview(&world, name, &password).await;
        secrets.app = Some(add_app(&world, &mut user, 0).await).filter(|_| assets.contains(&Asset::Device));
        secrets.codes = add_codes(&mut user).await;
        secrets.codes.retain(|_| assets.contains(&Asset::RecoveryCodes));
    }
    secrets.has_mailbox = assets.contains(&Asset::Mailbox);
    secrets.password = assets.contains(&Asset::Password).then(|| password.clone());
    match design {
        Design::Own(workflows, helpdesk) => {
            TASKS.into_iter().zip(workflows).for_each(|((kind, _), steps)| set_steps(&world, kind, steps));
            edit_policy(&world, |policy| policy.helpdesk = *helpdesk);
        }
        Design::Preset(preset, moves) => edit_policy(&world, |policy| {
            preset.apply(policy, false);
            policy.safeguards.require_notification = false;
            let until = Date::of(world.clock.now().plus(Span::days(9)));
            policy.methods.as_mut().unwrap().questions_until =
                (moves && preset != Preset::Classic).then_some(until);
        }),
    }
    configure(&world, |factors| {
        (factors.staff.second_factor_roles, factors.staff.second_factors) =
            (StaffRole::ALL.into(), vec![Factor::App]);
        factors.staff.first_factor_needs_passcode = needs_passcode;
    });
    let ways = audit(&world).accounts.into_iter().find(|one| one.account == account).unwrap().ways;
    let is_named = ways.iter().any(|way| way.needs.is_subset(&assets));

    for (round, (kind, task)) in TASKS.into_iter().cycle().take(3 * TASKS.len() + 1).enumerate() {
        if kind == WorkflowKind::UsePasscode && assets.contains(&Asset::Operator) {
            // The operator is past their own second factor.
            configure(&world, |factors| factors.staff.second_factor_roles.clear());
            secrets.call(&world, name, round).await;
            configure(&world, |factors| factors.staff.second_factor_roles = StaffRole::ALL.into());
        }
        let (mut browser, mut tried) = (Browser::new(world.node("n2")), BTreeSet::new());
        let mut page = start(&mut browser, task, name).await;
        for _ in 0..10 {
            let Some(next) = secrets.step(&world, &mut browser, &page, &mut tried).await else { break };
            page = next;
        }
        if world.directory.user(name).password != password {
            return (is_named, true);
        }
        // Factors that the attacker does not have were never tried, but a method that did not count may have been.
        world.clock.forward(Span::minutes(15));
    }
    (is_named, false)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]
    #[test]
    fn the_engine_allows_each_way_that_the_analysis_names_and_no_other(
        design in design(),
        (staff, has_factor, needs_passcode) in any::<(bool, bool, bool)>(),
        assets in subsequence(vec![Asset::Password, Asset::Answers, Asset::Device, Asset::RecoveryCodes, Asset::Mailbox, Asset::Operator], 1..=2),
    ) {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
        let case = verdicts(design, AccountKind { staff, has_factor }, assets.into_iter().collect(), needs_passcode);
        let (is_named, got_in) = runtime.block_on(case);
        prop_assert_eq!(is_named, got_in, "named by the analysis, and done in the engine");
    }
}

#[test]
fn the_standard_preset_has_no_weak_way_once_staff_need_a_passcode_for_their_first_factor() {
    let world = realm();
    assert!(
        audit(&world).sentences()[1]
            .contains("needs the answers (reset in Forgot My Password), which is weak")
    );
    apply(&world, Preset::Standard);
    let of_staff = &audit(&world).sentences()[2];
    assert!(of_staff.starts_with("For staff without a factor, an attacker needs the password (register an app in Register, then create"), "{of_staff}");
    assert!(audit(&world).has_weak_way());
    configure(&world, |factors| {
        (factors.staff.second_factor_roles, factors.staff.second_factors) =
            (StaffRole::ALL.into(), vec![Factor::App]);
        factors.staff.first_factor_needs_passcode = true;
    });
    let expected = [
        "For users without a factor, an attacker needs the password (register an app in Register, then reset in Forgot My Password); or one operator (reset at the helpdesk).",
        "For users with a factor, an attacker needs the recovery codes (reset in Forgot My Password); or the device (reset in Forgot My Password); or one operator (reset at the helpdesk).",
        "For staff without a factor, no way leads to a new password.",
    ];
    assert_eq!(audit(&world).sentences()[..3], expected);
    assert!(!audit(&world).has_weak_way());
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
    let sentences = audit(&world).sentences();
    assert!(
        sentences[1]
            .contains("one operator (get a passcode at the helpdesk, then reset in I Have a Passcode)"),
        "{sentences:?}"
    );
    assert!(sentences[4].ends_with("may open or close ways in: Unlock My Account."), "{sentences:?}");
}

#[tokio::test]
async fn a_change_that_makes_a_policy_weaker_is_named_and_one_that_makes_it_stronger_is_not() {
    let world = realm();
    let classic = config(&world);
    apply(&world, Preset::Standard);
    let (standard, ports) = (config(&world), world.ports());
    let weaker = warnings(&ports, &standard, &classic).await.join("\n");
    assert!(
        weaker.contains("gets weaker. For users with a factor, an attacker needs only the answers"),
        "{weaker}"
    );
    let stronger = warnings(&ports, &classic, &standard).await.join("\n");
    assert!(!stronger.contains("gets weaker"), "{stronger}");
}

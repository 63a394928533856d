//! The answer to "can this user reset?" against real attempts, and in counts, reports and plans.

use super::*;
use crate::fakes::Controller;
use crate::plans;
use crate::services::{NUMBER, play};
use crate::size::sample;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_sites::PeerAddress;
use passquorum_sites_engine::reset_ability::ResetAbility;
use passquorum_sites_engine::reset_ability::explanation::{self, PolicyExplanation};
use passquorum_sites_engine::reset_ability::obstacle::ResetObstacle;
use passquorum_sites_engine::user_count::{self, PolicyCount};

const OFFICE: [u8; 4] = [10, 1, 2, 3];
const HOME: [u8; 4] = [203, 0, 113, 9];

fn set_networks(world: &World) {
    let mut general = config(world).general;
    general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

async fn read_ability(world: &World, name: &str) -> ResetAbility {
    let user = world.directory.user(name).record.user;
    ResetAbility::read(&world.ports(), &world.consensus.state(), &policy(world), &user).await.unwrap()
}

async fn count(world: &World) -> PolicyCount {
    user_count::take_census(&world.ports(), &config(world)).await.unwrap().0.policies.remove(0)
}

/// Registers the methods, changes the policy, and returns whether a reset gets through inside and outside.
async fn attempt_resets(
    world: &World,
    name: &str,
    methods: &[&str],
    change: impl Fn(&mut ManagementPolicy),
) -> Vec<bool> {
    let (mut browser, _) = overview(world, name, &world.directory.user(name).password).await;
    let key = if methods.contains(&APP) { Some(add_app(world, &mut browser, 0).await) } else { None };
    let device = if methods.contains(&PASSKEY) { Some(add_passkey(&mut browser, 1).await) } else { None };
    let mut codes = if methods.contains(&RECOVERY) { add_codes(&mut browser).await } else { Vec::new() };
    edit_policy(world, change);
    set_networks(world);
    let mut results = Vec::new();
    for address in [OFFICE, HOME] {
        world.clock.forward(Span::seconds(30));
        let mut browser = Browser::new(world.node("n1").layer(axum::Extension(PeerAddress(address.into()))));
        let mut page = start(&mut browser, "forgot-password", name).await;
        for &method in methods {
            if page.status != StatusCode::OK || [METHODS, NEW_PASSWORD].contains(&page.heading()) {
                break;
            }
            let (field, value) = match method {
                PASSKEY => ("passkey", device.as_ref().unwrap().get(&options(&page)).unwrap()),
                APP => ("code", code(world, key.as_ref().unwrap(), 0)),
                _ => ("code", codes.pop().unwrap()),
            };
            page = browser.post(STEP, &[(field, &value)]).await;
        }
        if page.heading() == METHODS {
            page = browser.post(STEP, &[]).await;
        }
        results.push(page.heading() == NEW_PASSWORD);
    }
    results
}

#[tokio::test]
async fn the_answer_equals_a_real_attempt() {
    type Change = fn(&mut ManagementPolicy);
    let changes: [(&str, Change); 4] = [
        ("standard", |_| {}),
        ("two outside", |policy| policy.safeguards.outside_methods = Some(2)),
        ("two everywhere", |policy| policy.methods.as_mut().unwrap().needs = ProofRequirement::any(2)),
        ("closed outside", |policy| {
            policy.safeguards.inside_only_tasks = [WorkflowKind::ForgotPassword].into()
        }),
    ];
    let method_sets: [&[&str]; 5] = [&[APP], &[PASSKEY], &[RECOVERY], &[APP, RECOVERY], &[APP, PASSKEY]];
    let group = RoleScope {
        connection: CONNECTION,
        group: DistinguishedName::parse("CN=Staff,DC=example,DC=com").unwrap(),
    };
    let mut outcomes = std::collections::BTreeSet::new();
    let mut is_sampled = sample(4);
    for (label, change) in changes {
        for methods in method_sets {
            for (name, is_listed) in [("alice", false), ("alice", true), ("root", false)] {
                if !is_sampled() {
                    continue;
                }
                let case = format!("{label}, {methods:?}, {name}, in a privileged group: {is_listed}");
                let world = world(PolicyPreset::Standard);
                let real = Box::pin(attempt_resets(&world, name, methods, |policy| {
                    change(policy);
                    policy.safeguards.protected_groups.extend(is_listed.then(|| group.clone()));
                }))
                .await;
                let ability = read_ability(&world, name).await;
                assert_eq!(real, [ability.inside.is_ready(), ability.outside.is_ready()], "{case}");
                let explained =
                    explanation::explain(&world.ports(), &LoginName::parse(name).unwrap()).await.unwrap();
                let PolicyExplanation::One { verdict, .. } = explained else { panic!("{case}") };
                assert_eq!(real, [verdict.can_reset, verdict.can_reset_outside], "{case}");
                let counted = count(&world).await;
                let is_inside_only = real == [true, false] && label != "closed outside";
                assert_eq!(
                    [counted.can_reset, counted.inside_only],
                    [verdict.can_reset, is_inside_only].map(u64::from),
                    "{case}"
                );
                outcomes.insert(real);
            }
        }
    }
    assert_eq!(outcomes.len(), 3, "{outcomes:?}");
}

#[tokio::test]
async fn only_users_with_a_usable_number_count_for_text_messages() {
    let world = world(PolicyPreset::Standard);
    play(&world);
    edit_policy(&world, |policy| {
        policy.methods.as_mut().unwrap().offered.push("provider:sms".parse().unwrap())
    });
    for (number, works) in [(None, false), (Some("+1 202 555 0100"), false), (Some(NUMBER), true)] {
        world.directory.edit("alice", |user| user.record.email = number.map(Into::into));
        assert_eq!(read_ability(&world, "alice").await.inside.is_ready(), works);
        assert_eq!(count(&world).await.can_reset, u64::from(works));
    }
}

#[tokio::test]
async fn plan_helpdesk_and_report_name_a_user_who_cannot_reset_from_home() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    let (mut operator, mut admin) = (hilda(&world).await, administrator(&world).await);
    let before = config(&world);
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    let warnings = plans::warnings(&world.ports(), &before, &config(&world)).await;
    assert_eq!(warnings, ["1 fewer user can reset from outside the company network: EXAMPLE\\alice."]);
    let page = find(&mut operator, "alice").await.html;
    assert!(page.contains("Outside the company network the user needs 1 more of these: Passkey"), "{page}");
    let report = admin.get("/admin/reports/show?report=must-register").await.html;
    assert_eq!(report.matches("Must add a method to reset from outside").count(), 1, "{report}");
    let file = admin.post("/admin/reports/show", &[("report", "policies"), ("as", "csv")]).await.html;
    assert!(file.contains(r#","1","0","#), "{file}");
}

#[tokio::test]
async fn the_work_mailbox_hides_no_lost_method_from_a_plan() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    world.directory.edit("alice", |user| user.record.email = Some("alice@corp.example".into()));
    add_app(&world, &mut alice(&world).await, 0).await;
    let [before, after] = ["app", "passkey"].map(|method| {
        let mut config = config(&world);
        config.policies[0].methods.as_mut().unwrap().offered =
            [method, "email-code"].map(|name| name.parse().unwrap()).into();
        config
    });
    let warnings = plans::warnings(&world.ports(), &before, &after).await;
    assert_eq!(
        warnings[0],
        "1 fewer user can reset their password with what they have registered: EXAMPLE\\alice."
    );
}

#[tokio::test]
async fn a_user_who_gains_a_reset_hides_none_who_loses_it() {
    let world = world(PolicyPreset::Standard);
    add_app(&world, &mut alice(&world).await, 0).await;
    add_passkey(&mut overview(&world, "bob", "Bob-0ld-Secret").await.0, 1).await;
    let [before, after] = ["app", "passkey"].map(|method| {
        let mut config = config(&world);
        config.policies[0].methods.as_mut().unwrap().offered = vec![method.parse().unwrap()];
        config
    });
    let warnings = plans::warnings(&world.ports(), &before, &after).await;
    assert_eq!(
        warnings[0],
        "1 fewer user can reset their password with what they have registered: EXAMPLE\\alice."
    );
}

#[tokio::test]
async fn a_plan_says_when_it_could_not_count() {
    let world = world(PolicyPreset::Standard);
    let before = config(&world);
    world.directory.set_controller(Controller::Down);
    let mut after = before.clone();
    after.connections[0].alias = "OTHER".into();
    assert_eq!(plans::warnings(&world.ports(), &before, &after).await, [""; 0]);

    after.policies[0].methods.as_mut().unwrap().offered = vec!["passkey".parse().unwrap()];
    let warnings = plans::warnings(&world.ports(), &before, &after).await;
    assert!(warnings[0].starts_with("It is unknown who would lose their reset"), "{warnings:?}");
}

#[tokio::test]
async fn the_verdict_names_methods_that_are_not_enough_alone_outside() {
    let world = world(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    add_codes(&mut browser).await;
    let mut operator = hilda(&world).await;
    let text = "work only in combination";
    assert!(!find(&mut operator, "alice").await.html.contains(text));
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    assert!(find(&mut operator, "alice").await.html.contains(text));
}

/// Each row has what is wrong with the account, the obstacle, and the user's row in reports.
#[tokio::test]
async fn an_obstacle_of_the_account_shows_wherever_a_reset_is_promised() {
    type Edit = fn(&mut UserRecord);
    let cases: [(Edit, Option<ResetObstacle>, Option<&str>); 6] = [
        (|_| {}, None, Some("Registered")),
        (|user| (user.status.expired, user.status.not_yet_valid) = (true, true), None, Some("Registered")),
        (|user| user.status.expired = true, Some(ResetObstacle::Expired), None),
        (|user| user.status.disabled = true, Some(ResetObstacle::Disabled), None),
        (
            |user| user.status.smart_card_required = true,
            Some(ResetObstacle::SmartCard),
            Some("needs a smart card"),
        ),
        (|user| user.email = None, Some(ResetObstacle::NoNotification), Some("email cannot be sent")),
    ];
    for (edit, obstacle, row) in cases {
        let world = world(PolicyPreset::Standard);
        enable_email(&world, NoticeRecipients { user: true, administrators: false });
        let (mut registration, _) = overview(&world, "alice", "Alice-0ld-Secret").await;
        let mut codes = add_codes(&mut registration).await;
        edit_policy(&world, |policy| policy.safeguards.require_notification = true);
        world.directory.edit("alice", |user| edit(&mut user.record));
        let can_reset = obstacle.is_none();
        let is_promised = registration.get(STEP).await.html.contains("You have enough methods");
        assert_eq!(is_promised, can_reset, "{obstacle:?}");
        assert_eq!(read_ability(&world, "alice").await.obstacle, obstacle);
        let explained =
            explanation::explain(&world.ports(), &LoginName::parse("alice").unwrap()).await.unwrap();
        let PolicyExplanation::One { verdict, .. } = explained else { panic!("{obstacle:?}") };
        assert_eq!((verdict.can_reset, verdict.obstacle), (can_reset, obstacle));
        assert_eq!(count(&world).await.can_reset, u64::from(can_reset), "{obstacle:?}");

        let mut admin = administrator(&world).await;
        for (report, expected) in [("served-users", row), ("must-register", None)] {
            admin.get(&format!("/admin/reports/show?report={report}")).await;
            let file = admin.post("/admin/reports/show", &[("report", report), ("as", "csv")]).await.html;
            let line = file.lines().find(|line| line.contains("alice"));
            assert_eq!(
                line.map(|line| expected.is_some_and(|text| line.contains(text))),
                expected.map(|_| true),
                "{file}"
            );
        }

        let mut browser = Browser::new(world.node("n1"));
        start(&mut browser, "forgot-password", "alice").await;
        browser.post(STEP, &[("method", RECOVERY)]).await;
        if browser.post(STEP, &[("code", &codes.pop().unwrap())]).await.heading() == METHODS {
            browser.post(STEP, &[]).await;
        }
        browser.post(STEP, &[("new", "Maple-Harbour-Tulip-47"), ("confirm", "Maple-Harbour-Tulip-47")]).await;
        assert_eq!(world.directory.user("alice").password != "Alice-0ld-Secret", can_reset, "{obstacle:?}");
    }
}

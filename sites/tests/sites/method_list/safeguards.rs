//! The recommended safeguards: their plan, their page, and the limits on passcodes for staff and on links.

use super::first_password::{hiring, send_link};
use super::*;
use crate::plans;
use crate::sign_in::enrolment::enrol_app;
use crate::sign_in::second_factor::{FACTOR, PASSWORD, is_in, open_factor_prompt};
use crate::size::sample;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::configuration::attack_paths::AttackPathAnalysis;
use passquorum_sites_engine::configuration::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::{PlanContext, Safeguard, SafeguardPlan, inherit};

const PAGE: &str = "/admin/safeguards";

fn plan(world: &World) -> SafeguardPlan {
    let context = PlanContext { now: world.clock.now(), keeps_administrator: true };
    SafeguardPlan::new(&config(world), context, Safeguard::is_default)
}

fn names_off(world: &World) -> Vec<&'static str> {
    let config = config(world);
    Safeguard::ALL
        .iter()
        .filter(|safeguard| !safeguard.is_on(&config))
        .map(|safeguard| safeguard.name)
        .collect()
}

#[tokio::test]
async fn every_preset_gets_all_recommended_safeguards() {
    for preset in PolicyPreset::ALL {
        let world = world(preset);
        world.consensus.configure(plan(&world).to_change());
        let mut off = names_off(&world);
        off.retain(|name| *name != "require-notice");
        assert_eq!(
            off,
            ["registration-deadline", "password-tasks-inside", "send-passcodes", "clear-leavers"],
            "{preset}"
        );
        world.clock.forward(Span::days(40));
        assert_eq!(plan(&world).next, config(&world), "{preset}");
    }
}

#[tokio::test]
async fn the_safeguards_close_the_weak_way_of_the_standard_preset() {
    let world = world(PolicyPreset::Standard);
    let is_weak = |config: &RealmConfig| {
        AttackPathAnalysis::new(config, world.clock.now()).audit(&config.policies[0]).has_weak_path()
    };
    assert!(is_weak(&config(&world)));
    assert!(!is_weak(&plan(&world).next));
}

#[tokio::test]
async fn rules_by_location_warn_of_a_company_network_that_includes_the_internet() {
    let world = world(PolicyPreset::Standard);
    world.consensus.configure(plan(&world).to_change());
    for (network, is_advised) in [(Some("10.0.0.0/8"), false), (None, false), (Some("0.0.0.0/0"), true)] {
        let mut next = config(&world);
        next.general.inside_networks = network.iter().map(|text| text.parse().unwrap()).collect();
        let review = plans::warnings(&world.ports(), &config(&world), &next).await;
        let audit = AttackPathAnalysis::new(&next, world.clock.now()).audit(&next.policies[0]);
        world.consensus.configure(ConfigChange::SetGeneral(next.general));
        let needs: Vec<_> = plan(&world).safeguards.into_iter().flat_map(|status| status.needs).collect();
        for sentences in [review, audit.notes(), needs] {
            assert_eq!(sentences.concat().contains("correct Company networks"), is_advised, "{sentences:?}");
        }
    }
}

#[tokio::test]
async fn the_review_says_that_questions_stop_working() {
    let world = world(PolicyPreset::Classic);
    crate::browser::register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let review = plans::warnings(&world.ports(), &config(&world), &plan(&world).next).await.concat();
    assert!(review.contains("once questions have stopped working: EXAMPLE\\alice"), "{review}");
}

#[tokio::test]
async fn the_last_page_of_the_set_up_names_only_what_is_on() {
    let world = world(PolicyPreset::Classic);
    edit_policy(&world, |policy| policy.safeguards.registration_inside_only = true);
    let page = administrator(&world).await.get("/admin/setup/finish").await.html;
    assert!(page.contains("Turned on so far") && !page.contains("deadline"), "{page}");
    edit_policy(&world, |policy| policy.safeguards.registration_days = Some(30));
    let page = administrator(&world).await.get("/admin/setup/finish").await.html;
    assert!(page.contains("users have 30 days to register"), "{page}");
}

#[tokio::test]
async fn answers_get_no_grace_period_where_they_were_not_enough() {
    let world = world(PolicyPreset::Classic);
    let has_grace_period = || plan(&world).next.policies[0].method_list().questions_until.is_some();
    assert!(has_grace_period());
    edit_policy(&world, |policy| {
        let list = policy.methods.as_mut().unwrap();
        list.offered.push(ListedMethod::Factor(Factor::App));
        list.needs = ProofRequirement::any(2);
    });
    assert!(!has_grace_period());
}

#[tokio::test]
async fn the_review_names_users_who_lose_their_reset() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    add_passkey(&mut alice(&world).await, 1).await;
    add_app(&world, &mut overview(&world, "bob", "Bob-0ld-Secret").await.0, 0).await;
    let context = PlanContext { now: world.clock.now(), keeps_administrator: true };
    let next =
        SafeguardPlan::new(&config(&world), context, |one| one.is_default() || one.name == "require-notice")
            .next;
    let lost = LostResets::find(&world.ports(), &config(&world), &next).await;
    assert!(!lost.incomplete && lost.too_few_methods.is_empty(), "{lost:?}");
    assert_eq!(Vec::from_iter(lost.no_address), ["EXAMPLE\\bob"]);
    assert!(lost.inside_only.contains("EXAMPLE\\bob"));
}

#[tokio::test]
async fn the_page_requires_a_second_factor_only_if_its_administrator_has_one() {
    let world = world(PolicyPreset::Standard);
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(PAGE).await);
    set(&mut fields, "second-person", "on");
    set(&mut fields, "staff-second-factor", "on");
    send(&mut root, PAGE, &fields).await;
    assert!(!names_off(&world).contains(&"second-person"));
    assert!(names_off(&world).contains(&"staff-second-factor"));

    add_app(&world, &mut overview(&world, "root", PASSWORD).await.0, 0).await;
    let mut root = administrator(&world).await;
    let mut current_fields = fields_of(&root.get(PAGE).await);
    set(&mut current_fields, "recommended", "on");
    assert_eq!(send(&mut root, PAGE, &fields).await.status, StatusCode::CONFLICT);
    send(&mut root, PAGE, &current_fields).await;
    assert!(!names_off(&world).contains(&"staff-second-factor"));
}

#[tokio::test]
async fn a_passcode_for_staff_works_for_an_hour_and_only_after_the_password() {
    let world = world(PolicyPreset::Standard);
    world.consensus.configure(plan(&world).to_change());
    let assign = async |name: &str| {
        assign_passcode(&world.ports(), &Actor::Realm, &LoginName::parse(name).unwrap(), Span::days(1), None)
            .await
            .unwrap()
    };
    assert_eq!(assign("alice").await.until, world.clock.now().plus(Span::days(1)));
    let assigned = assign("root").await;
    assert_eq!(assigned.until, world.clock.now().plus(Span::hours(1)));
    let mut thief = Browser::new(world.node("n1"));
    start(&mut thief, "use-passcode", "root").await;
    let refused = thief.post(STEP, &[("passcode", &assigned.passcode)]).await;
    assert!(refused.html.contains("only when you sign in"), "{}", refused.html);

    let assigned = assign("root").await;
    let (mut root, _) = open_factor_prompt(&world).await;
    root.post(FACTOR, &[("passcode", &assigned.passcode)]).await;
    enrol_app(&world, &mut root, FACTOR).await;
    assert!(is_in(&mut root).await);
}

#[tokio::test]
async fn an_account_gets_three_links_a_day_and_a_notice_of_each() {
    let world = hiring();
    edit_policy(&world, |policy| policy.safeguards.limit_links = true);
    let fields = [("to", "alice@home.example")];
    for once in ["1", "1", "2", "3"] {
        send_link(&world, once, &fields).await;
    }
    let refused = send_link(&world, "4", &fields).await;
    assert!(refused.html.contains("too many links"), "{}", refused.html);
    for address in ["alice@home.example", "alice@corp.example"] {
        assert_eq!(letters(&world).iter().filter(|email| email.to.to_string() == address).count(), 3);
    }
    world.clock.forward(Span::days(1));
    assert!(send_link(&world, "5", &fields).await.html.contains("on its way"));
}

#[tokio::test]
async fn numbers_stay_off_where_every_reset_needs_approval() {
    let world = world(PolicyPreset::Standard);
    let with_numbers = plan(&world).next;
    let mut strict = with_numbers.clone();
    for policy in &mut strict.policies {
        policy.safeguards.verify_by_number = false;
        policy.helpdesk.another_way = true;
        policy.helpdesk.caller_factors.clear();
        policy.helpdesk.verification.as_mut().unwrap().questions = 0;
        policy.methods.as_mut().unwrap().offered = vec![ListedMethod::Factor(Factor::Passkey)];
    }
    assert!(
        Safeguard::ALL.iter().any(|safeguard| safeguard.name == "verify-callers" && safeguard.is_on(&strict))
    );
    let review = plans::warnings(&world.ports(), &strict, &with_numbers).await.concat();
    assert!(review.contains("no longer needs approval every time"), "{review}");
}

/// Every safeguard is on, except the one that would end the administrator's session.
fn guarded_world() -> World {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let context = PlanContext { now: world.clock.now(), keeps_administrator: false };
    world.consensus.configure(SafeguardPlan::new(&config(&world), context, |_| true).to_change());
    assert_eq!(names_off(&world), ["staff-second-factor"]);
    world
}

#[tokio::test]
async fn each_safeguard_turns_off_alone_and_with_a_warning() {
    let world = guarded_world();
    let all_on = plan(&world).next;
    let mut is_sampled = sample(4);
    for safeguard in Safeguard::ALL.into_iter().filter(|_| is_sampled()) {
        let mut next = all_on.clone();
        safeguard.turn_off(&mut next);
        for other in Safeguard::ALL {
            assert_eq!(other.is_on(&next), other.name != safeguard.name, "{}", safeguard.name);
        }
        let warnings = plans::warnings(&world.ports(), &all_on, &next).await;
        // This one opens a way, so its warning comes when it is turned on.
        assert_eq!(warnings.is_empty(), safeguard.name == "private-address-outside", "{}", safeguard.name);
        all_on.with_change(ConfigChange::Replace(Box::new(next))).unwrap();
    }
}

#[tokio::test]
async fn turning_off_needs_a_review_and_a_recent_sign_in_and_alerts_the_administrators() {
    let world = guarded_world();
    let before = config(&world);
    let revision = before.revision.to_string();
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(PAGE).await);
    fields.retain(|(name, _)| name != "second-person");
    root.submit(PAGE, &[("revision", revision.as_str()), ("stage", "confirmed")]).await;
    let review =
        root.submit(PAGE, &[("revision", revision.as_str()), ("was.second-person", "on")]).await.html;
    assert!(review.contains("needs no approval") && review.contains("Check your changes"), "{review}");
    world.clock.forward(Span::minutes(10));
    assert_eq!(send(&mut root, PAGE, &fields).await.status, StatusCode::UNAUTHORIZED);
    assert_eq!(config(&world), before);

    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(PAGE).await);
    fields.retain(|(name, _)| name != "second-person");
    send(&mut root, PAGE, &fields).await;
    assert_eq!(names_off(&world), ["second-person", "staff-second-factor"]);
    assert!(letters(&world).iter().any(|email| email.text.contains("needs no approval")));
}

#[tokio::test]
async fn a_new_policy_gets_the_safeguards_that_are_on_or_a_warning() {
    let world = guarded_world();
    let before = config(&world);
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get("/admin/policies/new").await);
    set(&mut fields, "name", "Second");
    set(&mut fields, "first", "");
    set(&mut fields, &format!("scope.{CONNECTION}.allowed_ous"), "OU=People,DC=example");
    send(&mut root, "/admin/policies/00000000-0000-0000-0000-000000000777", &fields).await;
    assert_eq!(names_off(&world), ["staff-second-factor"]);
    let mut next = config(&world);
    assert!(!plans::warnings(&world.ports(), &before, &next).await.concat().contains("lacks"));
    next.policies[1].safeguards.approvers.clear();
    let warning = plans::warnings(&world.ports(), &before, &next).await.concat();
    assert!(warning.contains("NAME for second-person: policy Second."), "{warning}");
}

#[tokio::test]
async fn a_policy_names_its_safeguards_as_the_switches_do() {
    let world = guarded_world();
    let policy = policy(&world);
    let page = administrator(&world).await.get(&format!("{PAGE}/{}", policy.id)).await.html;
    for safeguard in Safeguard::ALL {
        if safeguard.is_on_in(&policy) && safeguard.name != "no-questions" {
            assert!(page.contains(safeguard.title), "{}", safeguard.title);
        }
    }
}

#[tokio::test]
async fn a_new_policy_inherits_values_although_another_policy_is_weak() {
    let mut new = policy(&world(PolicyPreset::Standard));
    let mut weak = policy(&world(PolicyPreset::Classic));
    for (number, added) in [(700, &mut new), (800, &mut weak)] {
        added.id.0 = Uuid::from_u128(number);
        added.name = format!("Policy {number}");
        for (workflow, id) in added.workflows.iter_mut().zip(number..) {
            workflow.id.0 = Uuid::from_u128(id);
        }
    }
    let world = guarded_world();
    let mut config = config(&world);
    config.policies[0].safeguards.registration_days = Some(60);
    config.policies[0].safeguards.passcode_delay = Some(Span::minutes(20));
    config.policies.insert(0, weak);
    inherit(&world.ports(), &config, &mut new).unwrap();
    assert_eq!(new.safeguards, config.policies[1].safeguards);
}

#[tokio::test]
async fn the_review_names_what_undoes_a_ban_on_helpdesk_resets() {
    let world = guarded_world();
    let mut allowed = config(&world);
    allowed.policies[0].helpdesk.tasks.insert(HelpdeskTask::AssignPasscode);
    let mut banned = allowed.clone();
    banned.policies[0].helpdesk.tasks.remove(&HelpdeskTask::ResetPassword);
    for (before, is_named) in [(&allowed, true), (&banned, false)] {
        assert_eq!(
            plans::warnings(&world.ports(), before, &banned).await.concat().contains("can still assign"),
            is_named
        );
    }
}

//! Rules by location: who is outside, and what they can do there.

use super::*;
use crate::browser::{ANSWERS, register};
use crate::perimeter::Wire;
use passquorum_domain::policy::safeguards::{ApproverKind, Location};
use passquorum_domain::policy::workflow::{Activity, UnlockAccount, WorkflowKind};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::utc::Date;
use passquorum_sites::{PeerAddress, SiteSettings, Sites};
use passquorum_sites_engine::visitor::Visitor;
use std::net::IpAddr;

const PASSWORD: [(&str, &str); 1] = [("password", "Alice-0ld-Secret")];
const CLOSED: &str = "This task is available only on";

fn outside(world: &World) -> Browser {
    Browser::new(world.dmz_router(Wire::to(world)))
}

fn set_networks(world: &World) {
    let mut general = config(world).general;
    general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    world.consensus.configure(ConfigChange::SetGeneral(general));
}

fn refusal_count(world: &World) -> usize {
    world.consensus.state().audit().filter(|record| matches!(record.event, AuditEvent::NotServed(_))).count()
}

#[tokio::test]
async fn the_address_decides_except_for_dmz_nodes_and_programs() {
    use Location::{Inside, Outside};
    let world = World::new();
    let internet = IpAddr::from([203, 0, 113, 9]);
    let program = Visitor::for_program(&world.ports(), &Actor::Realm, internet).unwrap();
    let home = Visitor::new(Uuid::nil(), program.browser(), internet.into());
    let office = Visitor::new(Uuid::nil(), program.browser(), IpAddr::from([10, 1, 2, 3]).into());
    let dmz = office.clone().via_node(NodeId(4));
    let locations =
        || [&program, &home, &office, &dmz].map(|visitor| visitor.location(&world.ports(), &config(&world)));
    assert_eq!(locations(), [Inside, Outside, Inside, Outside]);
    set_networks(&world);
    assert_eq!(locations(), [Inside, Outside, Inside, Outside]);
}

#[tokio::test]
async fn only_a_readable_address_from_the_proxy_is_inside() {
    let world = with_defaults();
    edit_policy(&world, |policy| {
        policy.safeguards.inside_only_tasks = [WorkflowKind::ForgotPassword].into();
    });
    let mut settings = SiteSettings::new("n1");
    settings.trusted_proxies = vec!["10.0.0.0/30".parse().unwrap()];
    let node = Sites::new(world.ports(), settings).router();
    let is_inside = async |header: &[u8]| {
        let mut browser = Browser::new(node.clone());
        let request = browser
            .request("GET", "/self-service/")
            .header("x-forwarded-for", header)
            .extension(PeerAddress([10, 0, 0, 1].into()));
        let page = browser.send(request.body(axum::body::Body::empty()).unwrap()).await;
        assert_eq!(page.status, 200);
        page.html.contains("start/forgot-password")
    };
    assert!(is_inside(b"172.16.0.9").await && !is_inside(b"unknown").await);
    set_networks(&world);
    assert!(is_inside(b"10.1.2.3").await && is_inside(b"10.1.2.3, 10.0.0.2").await);
    let bytes = (b' '..=u8::MAX).filter(|byte| *byte != 0x7f).map(|byte| vec![byte]);
    let words = ["", "é", "unknown", "0.0.0.0", "::", "10.1.2.3é", "10.1.2.3,"].map(Vec::from);
    for sent in bytes.chain(words) {
        // The last two addresses are those of a second proxy, of which only one is trusted.
        for appended in ["", ", 203.0.113.9", ", 10.1.2.3", ", 10.0.0.2"] {
            let header = [&sent, appended.as_bytes()].concat();
            assert!(!is_inside(&header).await, "{}", header.escape_ascii());
        }
    }
}

#[tokio::test]
async fn the_password_registers_only_inside() {
    let world = with_defaults();
    edit_policy(&world, |policy| policy.safeguards.registration_inside_only = true);
    let mut browser = outside(&world);
    let reason = "You can register with your password only on";
    assert!(!start(&mut browser, "register", "alice").await.html.contains(reason));
    let page = browser.post(STEP, &PASSWORD).await;
    assert!(page.html.contains(reason) && page.html.contains("start/use-passcode"), "{}", page.html);
    assert_eq!(refusal_count(&world), 1);
    let events = find(&mut hilda(&world).await, "alice").await.html;
    assert!(events.contains("Not allowed (registration with only a password)"), "{events}");
    assert!(page.html.contains("Try again on that network") && !page.html.contains("Before you change"));
    let saved = "Your security questions have been saved";
    assert_ne!(browser.post(STEP, &ANSWERS).await.heading(), saved);
    assert_eq!(register(&world.node("n1"), "alice", "Alice-0ld-Secret").await.heading(), saved);
}

#[tokio::test]
async fn an_open_registration_ends_with_the_last_day() {
    let world = world(PolicyPreset::Standard);
    let set_last_day = |at| {
        edit_policy(&world, |policy| policy.safeguards.registration_until = Some(Date::from_timestamp(at)))
    };
    set_last_day(world.clock.now());
    let mut browser = alice(&world).await;
    assert!(!browser.get(STEP).await.html.contains("for a temporary access code"));
    set_last_day(world.clock.now().minus(Span::days(1)));
    let page = browser.get(STEP).await.html;
    assert!(
        page.contains("your password has passed") && page.contains("for a temporary access code"),
        "{page}"
    );
    assert!(!page.contains("Done</button>") && !page.contains("None yet"), "{page}");
    assert!(
        find(&mut hilda(&world).await, "alice").await.html.contains("the registration deadline has passed")
    );
}

#[tokio::test]
async fn answers_still_lead_to_a_first_factor_outside() {
    let world = with_defaults();
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    edit_policy(&world, |policy| {
        PolicyPreset::Standard.apply(policy, true);
        policy.methods.as_mut().unwrap().questions_until = Some(Date::from_timestamp(world.clock.now()));
        policy.safeguards.registration_inside_only = true;
    });
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    let report = administrator(&world).await.get("/admin/reports/show?report=user-methods").await.html;
    assert!(report.contains("Unknown"), "{report}");
    edit_policy(&world, |policy| policy.safeguards.outside_methods = None);
    let questions = policy(&world).methods.unwrap().offered.len().to_string();
    let mut browser = outside(&world);
    start(&mut browser, "forgot-password", "alice").await;
    by(&mut browser, &questions, &ANSWERS).await;
    add_app(&world, &mut browser, 0).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn the_home_page_explains_closed_tasks() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| {
        policy.safeguards.inside_only_tasks = [WorkflowKind::ManagePasswords].into()
    });
    for (mut browser, is_listed) in [(Browser::new(world.node("n1")), true), (outside(&world), false)] {
        let page = browser.get("/self-service/").await.html;
        assert!(page.contains("start/forgot-password"), "{page}");
        assert_eq!(page.contains("start/change-password"), is_listed);
        assert_eq!(page.contains(CLOSED), !is_listed);
    }
}

#[tokio::test]
async fn every_name_reads_the_ways_out_where_one_policy_closes_the_task() {
    let world = world(PolicyPreset::Standard);
    let mut strict = policy(&world);
    (strict.id, strict.name) = (PolicyId(Uuid::from_u128(77)), "Inside only".to_owned());
    for (workflow, id) in strict.workflows.iter_mut().zip(7700..) {
        workflow.id = WorkflowId(Uuid::from_u128(id));
    }
    strict.safeguards.inside_only_tasks = [WorkflowKind::ForgotPassword].into();
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(strict)));
    let reason = "Some accounts cannot use this task outside";
    for name in ["alice", "nobody"] {
        let page = start(&mut outside(&world), "forgot-password", name).await.html;
        for text in [reason, "never registered", "start/use-passcode"] {
            assert!(page.contains(text), "{text} is missing in {page}");
        }
        assert!(!forgot(&world, name).await.1.html.contains(reason));
    }
}

#[tokio::test]
async fn the_mailbox_at_work_allows_no_first_registration() {
    let world = with_defaults();
    enable_email(&world, NoticeRecipients::default());
    edit_policy(&world, |policy| {
        policy.safeguards.registration_inside_only = true;
        let workflow =
            policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::Register).unwrap();
        *workflow.activities.first_mut().unwrap() =
            ListedMethod::EmailCode.to_authentication_method().to_activity();
    });
    let mut browser = outside(&world);
    start(&mut browser, "register", "alice").await;
    browser.post(STEP, &[("send", "on")]).await;
    let code: String = letters(&world).remove(0).text.chars().filter(char::is_ascii_digit).take(6).collect();
    let page = browser.post(STEP, &[("code", &code)]).await;
    assert!(page.html.contains("You can register with your password only on"), "{}", page.html);
}

#[tokio::test]
async fn the_mailbox_at_work_confirms_no_call_if_a_reset_needs_more() {
    let world = world(PolicyPreset::Standard);
    let mut policy = policy(&world);
    policy.methods.as_mut().unwrap().offered.push(ListedMethod::EmailCode);
    for outside_methods in [None, Some(2)] {
        policy.safeguards.outside_methods = outside_methods;
        let offered = config(&world).any_one_method(&policy, world.clock.now()).unwrap().offered;
        assert_eq!(
            offered.contains(&ListedMethod::EmailCode.to_authentication_method()),
            outside_methods.is_none()
        );
    }
}

#[tokio::test]
async fn a_closed_task_refuses_every_name_and_every_step() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| policy.safeguards.inside_only_tasks = [WorkflowKind::Register].into());
    for name in ["alice", "nobody"] {
        let page = start(&mut outside(&world), "register", name).await;
        assert!(page.html.contains(CLOSED), "{}", page.html);
    }
    let mut browser = alice(&world).await;
    browser.node = outside(&world).node;
    assert!(browser.post(STEP, &[]).await.html.contains(CLOSED));
    assert_eq!(refusal_count(&world), 3);
}

#[tokio::test]
async fn an_unlock_with_its_own_method_is_closed_where_two_are_needed() {
    let world = world(PolicyPreset::Standard);
    let is_closed =
        async || start(&mut outside(&world), "unlock-account", "alice").await.html.contains(CLOSED);
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    assert!(!is_closed().await, "it uses the policy's methods");
    let steps = vec![crate::services::proof("app"), Activity::UnlockAccount(UnlockAccount::default())];
    crate::guards::set_steps(&world, WorkflowKind::UnlockAccount, steps);
    assert!(is_closed().await);
    edit_policy(&world, |policy| policy.safeguards.outside_methods = None);
    assert!(!is_closed().await);
}

#[tokio::test]
async fn a_task_that_one_policy_closes_treats_its_users_as_unknown() {
    let world = world(PolicyPreset::Standard);
    let open = ManagementPolicy { id: PolicyId(Uuid::from_u128(77)), name: "Rest".into(), ..policy(&world) };
    edit_policy(&world, |policy| policy.safeguards.inside_only_tasks = [WorkflowKind::Register].into());
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(open)));
    for name in ["alice", "nobody"] {
        let mut browser = outside(&world);
        start(&mut browser, "register", name).await;
        let page = browser.post(STEP, &PASSWORD).await;
        assert!(page.html.contains("attempts left"), "{}", page.html);
    }
}

#[tokio::test]
async fn a_reset_outside_needs_two_methods_wherever_it_began() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    let mut browser = alice(&world).await;
    let key = add_app(&world, &mut browser, 0).await;
    let is_inside_only = async || find(&mut hilda(&world).await, "alice").await.html.contains("(only on the");
    assert!(is_inside_only().await);
    let codes = add_codes(&mut browser).await;
    assert!(!is_inside_only().await);

    let (mut moved, _) = forgot(&world, "alice").await;
    by(&mut moved, RECOVERY, &[("code", &codes[0])]).await;
    assert_eq!(moved.post(STEP, &[]).await.heading(), NEW_PASSWORD);
    moved.node = outside(&world).node;
    assert!(choose(&mut moved, "Tide lamp cork 7").await.html.contains("needs more methods"));

    let mut browser = outside(&world);
    start(&mut browser, "forgot-password", "alice").await;
    assert_ne!(by(&mut browser, APP, &[("code", &code(&world, &key, 0))]).await.heading(), NEW_PASSWORD);
    by(&mut browser, RECOVERY, &[("code", &codes[1])]).await;
    assert_eq!(browser.post(STEP, &[]).await.heading(), NEW_PASSWORD);
}

#[tokio::test]
async fn a_report_says_who_can_reset_only_inside() {
    let world = world(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    let report =
        async || administrator(&world).await.get("/admin/reports/show?report=user-methods").await.html;
    assert!(!report().await.contains("Enough methods"));
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    assert_eq!(report().await.matches("Only inside").count(), 1);
    add_codes(&mut browser).await;
    assert_eq!(report().await.matches("Anywhere").count(), 1);
    edit_policy(&world, |policy| policy.safeguards.inside_only_tasks = [WorkflowKind::ForgotPassword].into());
    assert_eq!(report().await.matches("Only inside").count(), 1);
}

#[tokio::test]
async fn a_reset_with_its_own_methods_is_closed_outside() {
    let world = world(PolicyPreset::Standard);
    edit_policy(&world, |own| {
        own.workflows = policy(&with_defaults()).workflows;
        own.safeguards.outside_methods = Some(2);
    });
    assert!(start(&mut outside(&world), "forgot-password", "alice").await.html.contains(CLOSED));
}

#[tokio::test]
async fn one_address_for_all_visitors_is_reported() {
    let world = world(PolicyPreset::Standard);
    set_networks(&world);
    let node = world.node("n1");
    let is_reported_after = async |host: u8| {
        let peer = axum::Extension(PeerAddress([10, 0, 0, host].into()));
        start(&mut Browser::new(node.clone().layer(peer)), "register", "alice").await;
        let findings = world.ports().consensus.board().list();
        findings.iter().any(|finding| finding.code == FindingCode::OneVisitorAddress)
    };
    for count in 1..=20 {
        assert_eq!(is_reported_after(1).await, count == 20);
    }
    assert!(!is_reported_after(2).await);
}

#[tokio::test]
async fn the_form_saves_valid_safeguards() {
    let world = world(PolicyPreset::Standard);
    let path = format!("/admin/safeguards/{}", policy(&world).id);
    let mut root = administrator(&world).await;
    let mut fields = fields_of(&root.get(&path).await);
    set(&mut fields, "safeguards.approvers.staff", "on");
    set(&mut fields, "safeguards.passcode_delay", "15 min");
    set(&mut fields, "safeguards.outside_methods", "1");
    assert!(send(&mut root, &path, &fields).await.html.contains("offers so many methods"));
    set(&mut fields, "safeguards.outside_methods", "2");
    send(&mut root, &path, &fields).await;
    let saved = policy(&world).safeguards;
    assert_eq!((saved.outside_methods, saved.passcode_delay), (Some(2), Some(Span::minutes(15))));
    assert!(saved.approvers.contains(&ApproverKind::Staff));
}

#[tokio::test]
async fn a_closed_task_closes_its_custom_copy_and_no_other_built_in_workflow() {
    for preset in PolicyPreset::ALL {
        let mut policy = policy(&world(preset));
        for closed in policy.workflows.clone() {
            policy.safeguards.inside_only_tasks = [closed.kind].into();
            for other in &policy.workflows {
                assert_eq!(
                    policy.is_open(other, Location::Outside),
                    other.kind != closed.kind,
                    "{}",
                    other.name
                );
            }
            let copy = Workflow { kind: WorkflowKind::Custom, ..closed };
            assert!(
                policy.is_open(&copy, Location::Inside) && !policy.is_open(&copy, Location::Outside),
                "{}",
                copy.name
            );
        }
    }
}

#[tokio::test]
async fn a_workflow_of_another_kind_changes_no_password_outside() {
    let world = with_defaults();
    edit_policy(&world, |policy| {
        policy.safeguards.inside_only_tasks = [WorkflowKind::ManagePasswords].into();
        let steps = policy.workflow(WorkflowKind::ManagePasswords).unwrap().activities.clone();
        let other = policy.workflows.iter_mut().find(|workflow| workflow.kind == WorkflowKind::Register);
        other.unwrap().activities.extend(steps.last().cloned());
    });
    let page = start(&mut outside(&world), "register", "alice").await;
    assert!(page.html.contains(CLOSED), "{}", page.html);
}

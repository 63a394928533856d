//! What the end of the domain's lock does to the realm's own counts of attempts.

use super::lost_factors::assign_passcode;
use super::*;
use crate::helpdesk_tasks::by_method::subject;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::directory::DomainLockout;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow, TaskOrder};
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::locale::Texts;

const WORKFLOW: WorkflowId = WorkflowId(Uuid::from_u128(500));

#[derive(Debug, Clone, Copy)]
enum Task {
    Unlock,
    Reset,
    Passcode,
    OperatorUnlock,
    OperatorReset,
    OperatorWorkflow,
}

impl Task {
    const ALL: [Self; 6] = [
        Self::Unlock,
        Self::Reset,
        Self::Passcode,
        Self::OperatorUnlock,
        Self::OperatorReset,
        Self::OperatorWorkflow,
    ];

    async fn run(self, world: &World, app_code: &str) {
        let mut browser = Browser::new(world.node("n1"));
        let help = async |path, fields: &[(&str, &str)]| {
            act(&mut hilda(world).await, path, &named(world, "alice", "1"), fields).await
        };
        match self {
            Self::Unlock => {
                start(&mut browser, "unlock-account", "alice").await;
                browser.post(STEP, &[("code", app_code)]).await
            }
            Self::Reset => {
                start(&mut browser, "forgot-password", "alice").await;
                by(&mut browser, APP, &[("code", app_code)]).await;
                choose(&mut browser, "Tide lamp cork 7").await
            }
            Self::Passcode => {
                let passcode = assign_passcode(world).await;
                start(&mut browser, "use-passcode", "alice").await;
                browser.post(STEP, &[("passcode", &passcode)]).await;
                browser.post(STEP, &[]).await;
                choose(&mut browser, "Tide lamp cork 7").await
            }
            Self::OperatorUnlock => help("/helpdesk/unlock-account", &[]).await,
            Self::OperatorReset => help("/helpdesk/reset", &[("how", "made")]).await,
            Self::OperatorWorkflow => {
                help("/helpdesk/workflow/run", &[("workflow", &WORKFLOW.0.to_string())]).await
            }
        };
    }
}

/// Alice has mistyped a code, and has tried her password while the domain had locked her. Returns a right code of her app.
async fn block_password(world: &World) -> String {
    world.directory.add_lockout(DomainLockout::new(5, Some(Span::minutes(30))).into());
    edit_policy(world, |policy| {
        policy.helpdesk.verification = None;
        policy.helpdesk.workflows = vec![HelpdeskWorkflow {
            id: WORKFLOW,
            name: "Back to work".into(),
            names: [].into(),
            description: String::new(),
            descriptions: [].into(),
            enabled: true,
            tasks: TaskOrder::try_from(vec![HelpdeskTask::UnlockAccount]).unwrap(),
            first: None,
        }];
    });
    let key = add_app(world, &mut alice(world).await, 0).await;
    by(&mut forgot(world, "alice").await.0, APP, &[("code", "000000")]).await;
    world.directory.edit("alice", |user| user.record.status.locked = true);
    for _ in 0..3 {
        assert!(sends_password_to_domain(world).await);
    }
    assert!(!sends_password_to_domain(world).await);
    code(world, &key, 1)
}

async fn sends_password_to_domain(world: &World) -> bool {
    let before = world.directory.passwords_tried();
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "register", "alice").await;
    browser.post(STEP, &[("password", &world.directory.user("alice").password)]).await;
    world.directory.passwords_tried() > before
}

#[tokio::test]
async fn every_unlock_and_reset_ends_the_block_of_the_password_and_gives_no_new_guesses_at_other_methods() {
    for task in Task::ALL {
        let world = world(PolicyPreset::Standard);
        let app_code = block_password(&world).await;
        let shared = AttemptTarget::UnknownBrowsers(subject(&world, "alice"));
        let failures = || world.consensus.state().counter(shared).map(|counter| counter.failures);
        assert_eq!(failures(), Some(4));
        task.run(&world, &app_code).await;
        assert_eq!(failures(), Some(4), "{task:?}");
        assert!(sends_password_to_domain(&world).await, "{task:?}");
    }
}

#[tokio::test]
async fn a_refused_unlock_leaves_the_password_blocked() {
    let world = world(PolicyPreset::Standard);
    let app_code = block_password(&world).await;
    world.directory.edit("alice", |user| user.is_read_only = true);
    Task::OperatorUnlock.run(&world, &app_code).await;
    assert!(!sends_password_to_domain(&world).await);
}

#[tokio::test]
async fn the_operator_sees_when_the_domain_locked_the_account() {
    let world = world(PolicyPreset::Standard);
    let locked_at = world.clock.now();
    world.directory.edit("alice", |user| user.locked_at = Some(locked_at));
    world.clock.forward(Span::minutes(2));
    let page = find(&mut hilda(&world).await, "alice").await;
    page.assert_message("locked-cause");
    assert!(!find(&mut hilda(&world).await, "bob").await.has_message("locked-cause"));
    assert!(
        between(&page, "id=\"verdict\"", "</section>")
            .contains(&Texts::english().for_staff().format_time(locked_at)),
        "{}",
        page.html
    );
}

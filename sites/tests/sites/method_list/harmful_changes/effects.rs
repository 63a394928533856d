//! Changes with one effect get the same warnings however they are written, and a review also tells of good effects and of none.

use super::super::drawn_users::User;
use super::*;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::types::ids::WorkflowId;

type Change = fn(&mut ManagementPolicy);

fn changed(config: &RealmConfig, change: Change) -> RealmConfig {
    let mut next = config.clone();
    change(&mut next.policies[0]);
    next
}

fn task(policy: &mut ManagementPolicy, kind: WorkflowKind) -> &mut Workflow {
    policy.workflows.iter_mut().find(|workflow| workflow.kind == kind).unwrap()
}

fn add_silent_copy(policy: &mut ManagementPolicy) {
    let copy = task(policy, WorkflowKind::ManagePasswords).clone();
    let id = WorkflowId(Uuid::from_u128(77));
    policy.workflows.push(Workflow {
        id,
        kind: WorkflowKind::Custom,
        name: "Quiet".into(),
        hidden: true,
        notices: Some(NoticeRecipients { user: false, administrators: false }),
        ..copy
    });
}

#[tokio::test]
async fn changes_with_the_same_effect_get_the_same_warnings() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let mut base = changed(&config(&world), |policy| policy.helpdesk.caller_factors = [Factor::App].into());
    base.general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    let rows: [(&str, [Change; 2]); 4] = [
        (
            "Operators can help a caller who has proven less",
            [
                |policy| policy.helpdesk.caller_factors.clear(),
                |policy| {
                    policy.helpdesk.caller_factors.clear();
                    policy.helpdesk.caller_factors = policy.caller_factors().cloned().collect();
                },
            ],
        ),
        (
            "Fewer notifications are sent",
            [add_silent_copy, |policy| {
                task(policy, WorkflowKind::ManagePasswords).notices =
                    Some(NoticeRecipients { user: false, administrators: false })
            }],
        ),
        (
            "Users lose a task",
            [
                |policy| policy.workflows.retain(|workflow| workflow.kind != WorkflowKind::ManagePasswords),
                |policy| task(policy, WorkflowKind::ManagePasswords).enabled = false,
            ],
        ),
        (
            "Users lose a task",
            [
                |policy| policy.safeguards.inside_only_tasks.extend([WorkflowKind::ManagePasswords]),
                |policy| task(policy, WorkflowKind::ManagePasswords).hidden = true,
            ],
        ),
    ];
    for (expected, changes) in rows {
        for change in changes {
            replace(&world, &base);
            let verdict = Box::pin(save(&world, &changed(&base, change))).await.unwrap();
            let sentences =
                Vec::from_iter(verdict.warnings.iter().filter_map(|warning| warning.split(':').next()));
            assert_eq!(sentences, [expected]);
            assert_eq!(check("any change", true, &verdict), None);
        }
    }
}

#[tokio::test]
async fn the_first_policy_mail_server_and_address_have_no_warning() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let full = config(&world);
    let removals: [fn(&mut RealmConfig); 3] = [
        |config| config.policies.clear(),
        |config| config.general.email = None,
        |config| config.general.email.as_mut().unwrap().administrators.clear(),
    ];
    for remove in removals {
        let mut before = full.clone();
        remove(&mut before);
        replace(&world, &before);
        assert_eq!(Box::pin(save(&world, &full)).await.unwrap().warnings, [""; 0]);
    }
}

#[tokio::test]
async fn limits_that_stop_honest_users_warn_without_an_alert() {
    let world = world(PolicyPreset::Standard);
    enable_email(&world, NoticeRecipients::default());
    let base = config(&world);
    let changes: [fn(&mut RealmConfig); 5] = [
        |config| config.policies[0].lockout.threshold = 1,
        |config| config.policies[0].lockout.duration = Span::days(7),
        |config| config.general.source_limit.threshold = 1,
        |config| config.general.session = Span::minutes(1),
        |config| config.policies[0].safeguards.registration_days = Some(1),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let mut next = base.clone();
        change(&mut next);
        replace(&world, &base);
        let Verdict { warnings, alerts } = Box::pin(save(&world, &next)).await.unwrap();
        assert!(!warnings.is_empty() && alerts.is_empty(), "{index}: {warnings:?} {alerts:?}");
    }
}

#[tokio::test]
async fn a_review_says_what_a_change_repairs_and_when_it_affects_nobody() {
    let world = world(PolicyPreset::Standard);
    User { name: "alice".into(), methods: vec!["app"], ..User::default() }.add_credentials(&world, 1).await;
    let base = config(&world);
    let without_reset = changed(&base, |policy| task(policy, WorkflowKind::ForgotPassword).enabled = false);
    let with_denial = changed(&base, |policy| {
        policy.scope[0].denied_groups.push(crate::sign_in::second_factor::group("Empty").group)
    });
    world.directory.create_group(with_denial.policies[0].scope[0].denied_groups[0].as_str());
    for (from, to, expected) in [
        (&without_reset, &base, "1 user can reset where they could not"),
        (&without_reset, &base, "Users of the policy Everyone gain a task"),
        (&base, &without_reset, "This closes the way in"),
        (&base, &with_denial, "No present user gets another policy"),
    ] {
        replace(&world, from);
        let notes = Box::pin(validate(&world, to).await.unwrap().plan(&world.ports())).await.notes;
        assert!(notes.iter().any(|note| note.starts_with(expected)), "{expected}: {notes:?}");
    }
}

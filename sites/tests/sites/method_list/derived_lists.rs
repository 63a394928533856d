//! A list that is derived from the workflows shows their methods, and decides nothing.

use super::*;
use crate::browser::register;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethods, Factor, PrivilegedRequirement, WorkflowKind,
};
use passquorum_sites_engine::user_count;

/// Each method alone, and each two as a choice and as two steps; with the list that such proofs show.
fn proofs() -> Vec<(Vec<Activity>, Vec<ListedMethod>)> {
    let factors = [Factor::Passkey, Factor::App, Factor::RecoveryCode].map(ListedMethod::Factor);
    let methods =
        [[ListedMethod::Questions, ListedMethod::EmailCode].as_slice(), factors.as_slice()].concat();
    let step = |method: &ListedMethod| method.to_authentication_method().to_activity();
    let mut proofs = Vec::new();
    for first in &methods {
        proofs.push((vec![step(first)], vec![first.clone()]));
        for second in methods.iter().filter(|second| *second != first) {
            proofs.push((vec![step(first), step(second)], vec![first.clone()]));
            let both = vec![first.clone(), second.clone()];
            let choice = AuthenticationMethods {
                privileged: Some(PrivilegedRequirement {
                    groups: Vec::new(),
                    needs: ProofRequirement::any(2),
                }),
                ..AuthenticationMethods::any_of(
                    both.iter().map(ListedMethod::to_authentication_method).collect(),
                )
            };
            proofs.push((vec![Activity::AuthenticationMethods(choice)], both));
        }
    }
    proofs
}

#[tokio::test]
async fn a_derived_list_changes_no_step_verifies_no_caller_and_invites_nobody() {
    let world = with_defaults();
    enable_email(&world, NoticeRecipients::default());
    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let original = policy(&world);
    for (proof, shown) in proofs() {
        let mut next = original.clone();
        let forgot = next.workflows.iter_mut().find(|own| own.kind == WorkflowKind::ForgotPassword).unwrap();
        forgot.activities = [proof.as_slice(), &forgot.activities[1..]].concat();
        edit_policy(&world, |policy| *policy = next);
        let (config, mut policy) = (config(&world), policy(&world));
        assert_eq!(policy.method_list().offered, shown, "{proof:?}");

        for workflow in &policy.workflows {
            for location in [Location::Inside, Location::Outside] {
                let steps = config.expand_activities(&policy, workflow, location, world.ports().now());
                assert_eq!(steps, workflow.activities, "{proof:?}");
            }
        }
        assert_eq!(policy.activities_and_list().len(), policy.enabled_activities().count(), "{proof:?}");
        assert_eq!(policy.caller_factors().count(), 0, "{proof:?}");

        // Alice has only answers, which most of these proofs do not take.
        let (counts, _) = user_count::take_census(&world.ports(), &config).await.unwrap();
        assert_eq!(counts.policies[0].registered, 1, "{proof:?}");
        assert!(policy.registers_questions() && policy.uses_questions(), "{proof:?}");
        let of_questions = RequirementsDigest::from_policy(&policy.qa);
        assert_eq!(RequirementsDigest::for_invitations(&policy), of_questions, "{proof:?}");
        let mirror = MirrorDocument::from_state(&world.consensus.state(), NodeId(1)).unwrap();
        assert_eq!(mirror.policies[0].requirements, Some(of_questions), "{proof:?}");

        // It would close the reset outside.
        policy.add_safeguards(|_| true);
        assert_eq!(policy.safeguards.outside_methods, None, "{proof:?}");
    }
}

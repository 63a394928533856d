//! The harmful changes of workflows and their steps.

use super::Comparison;
use super::rules::*;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::*;
use std::mem::discriminant;

pub(super) const SCRIPT: &str = "A script or command changes, whose effect the realm cannot judge";
pub(super) const NEW_METHOD: &str = "Another method proves who a user is";
pub(super) const FEWER_METHODS: &str = "Fewer or weaker methods are enough";
pub(super) const OFFLINE_RESET: &str = "A reset also opens computers that are away from the network";
pub(super) const EASIER_CODES: &str = "Codes are shorter or work for longer";
const EASIER_QUESTIONS: &str = "Security questions get easier to guess";
const EASIER_CAPTCHA: &str = "Programs pass the CAPTCHA faster";

items! {
    Workflow: |workflow| (workflow.kind, (workflow.kind == WorkflowKind::Custom).then_some(workflow.id)),
        format!("workflow {}", workflow.display_name());
    Activity: |activity| discriminant(activity), "";
    AuthenticationMethod: |method| match method {
        AuthenticationMethod::Factor(factor) => Ok(factor),
        other => Err(discriminant(other)),
    }, "";
    FormControl: |control| &control.id, "";
}

declare_variants!(Activity {
    AuthenticateWithPassword,
    AuthenticateWithQuestions,
    EditProfile,
    ResetPassword,
    ChangePassword,
    UnlockAccount,
    EnableAccount,
    AuthenticateWithPasscode,
    AcceptAgreement,
    RestartOnError,
    Captcha,
    AuthenticationMethods,
    AuthenticateWithMailCode,
    SubscribeToNotifications,
    Custom,
    RegisterPrivateAddress,
    AuthenticateWithFactor,
    RegisterMethods,
    AuthenticateWithPolicyMethods,
    RegisterPolicyMethods,
});

declare_variants!(AuthenticationMethod { Questions, Password, MailCode, Factor });

impl Declared for Factor {
    fn compare(&self, _: &Self, comparison: &mut Comparison<'_>) {
        comparison.affects_people = true;
        comparison.warn(NEW_METHOD);
    }
}

declare! {
    Workflow {
        id: harmless;
        kind: counted;
        name: harmless;
        names: harmless;
        description: harmless;
        descriptions: harmless;
        enabled: counted;
        hidden: harmless;
        notices: parts;
        activities: counted_if(rearranged), changed_steps, parts;
    }
    PasswordAuthentication {}
    PasscodeAuthentication {}
    PolicyMethodsAuthentication {}
    RegisterPolicyMethods {}
    RestartOnError {}
    QuestionAuthentication {
        selection: counted, warn(asks_fewer, EASIER_QUESTIONS);
        from: counted;
        too_few: counted, warn(|_, after| *after == TooFewQuestions::AskAll, EASIER_QUESTIONS);
        name_wrong: warn(turned_on, EASIER_QUESTIONS);
    }
    EmailCodeAuthentication {
        digits: warn(lower, EASIER_CODES);
        life: warn(higher, EASIER_CODES);
        to: counted, warn(changed, "Codes go to another mailbox");
    }
    FactorAuthentication {
        factor: parts;
    }
    AuthenticationMethods {
        offered: counted, warn_of_added(NEW_METHOD), parts;
        needs: counted, parts;
        privileged: counted, warn(unset, FEWER_METHODS), parts_of("privileged users");
        questions_fade: counted, warn(turned_off, FEWER_METHODS);
        questions_suffice: counted;
        before_private_address: counted;
    }
    ProofRequirement {
        methods: warn(lower, FEWER_METHODS);
        strong: warn(lower, FEWER_METHODS);
        phishing_resistant: warn(turned_off, FEWER_METHODS);
        passkey_suffices: warn(turned_on, FEWER_METHODS);
    }
    PrivilegedRequirement {
        groups: warn_of_removed(FEWER_METHODS);
        needs: parts;
    }
    Captcha {
        difficulty: warn(lower, EASIER_CAPTCHA);
        pause: warn(lower, EASIER_CAPTCHA);
    }
    AcceptAgreement {
        text: harmless;
        texts: harmless;
    }
    EditProfile {
        only_when_out_of_date: harmless;
        hooks: warn(changed, SCRIPT);
    }
    RegisterMethods {
        offered: counted;
        min_count: harmless;
        goal: harmless;
    }
    RegisterPrivateAddress {
        required: harmless;
        hooks: warn(changed, SCRIPT);
    }
    SubscribeToNotifications {
        offered: warn(gains, "Users can turn more notifications off");
        hooks: warn(changed, SCRIPT);
    }
    ResetPassword {
        unlock: harmless;
        must_change: harmless;
        offline: warn(turned_on, OFFLINE_RESET);
        hooks: warn(changed, SCRIPT);
    }
    ChangePassword {
        hooks: warn(changed, SCRIPT);
    }
    UnlockAccount {
        hooks: warn(changed, SCRIPT);
    }
    EnableAccount {
        hooks: warn(changed, SCRIPT);
    }
    CustomActivity {
        name: harmless;
        names: harmless;
        instruction: harmless;
        instructions: harmless;
        controls: warn(rearranged, SCRIPT), parts;
        reads: warn(changed, SCRIPT);
        script: warn(changed, SCRIPT);
        command: warn(changed, SCRIPT);
    }
    FormControl {
        id: harmless;
        label: harmless;
        labels: harmless;
        required: warn(turned_off, SCRIPT);
        kind: warn(changed, SCRIPT);
        options: harmless;
    }
}

/// Compares the tasks that each location offers. A workflow that is turned off counts as removed.
pub(super) fn lost_tasks(
    before: &ManagementPolicy,
    after: &ManagementPolicy,
    comparison: &mut Comparison<'_>,
) {
    // Without questions there is no profile to manage.
    for (old, new) in pair(&before.workflows, &after.workflows)
        .into_iter()
        .filter(|(old, _)| old.kind != WorkflowKind::ManageProfile)
    {
        let is_lost =
            |location| before.is_open(old, location) && !new.is_some_and(|new| after.is_open(new, location));
        let place = match [Location::Inside, Location::Outside].map(is_lost) {
            [true, _] => "",
            [false, true] => ", outside the company network",
            _ if !old.hidden && new.is_some_and(|new| new.hidden) => ", on the start page",
            _ => continue,
        };
        comparison.warn_at(format!("{}{place}", old.label()), "Users lose a task");
    }
}

/// Compares a new workflow with what held without it: the policy's notifications, and the same step of its other workflows.
pub(super) fn new_workflows(
    before: &ManagementPolicy,
    after: &ManagementPolicy,
    comparison: &mut Comparison<'_>,
) {
    let known = || before.workflows.iter().flat_map(|workflow| &workflow.activities);
    for workflow in unmatched(&after.workflows, &before.workflows) {
        comparison.within(workflow.label(), |comparison| {
            parts(&Some(after.notices), &workflow.notices, comparison);
            for step in workflow.activities.iter().filter(|step| known().all(|old| old != *step)) {
                if let Some(old) = known().find(|old| discriminant(*old) == discriminant(step)) {
                    parts(old, step, comparison);
                }
            }
        });
    }
}

pub(super) fn changed_workflows<L: AsRef<[Workflow]>>(
    before: &L,
    after: &L,
    comparison: &mut Comparison<'_>,
) {
    let (before, after) = (before.as_ref(), after.as_ref());
    for (workflow, old) in pair(after, before) {
        let without_steps = Workflow { activities: Vec::new(), ..workflow.clone() };
        let old = old.unwrap_or(&without_steps);
        comparison.within(workflow.label(), |comparison| parts(old, workflow, comparison));
    }
}

pub(super) fn runs_code(step: &Activity) -> bool {
    matches!(step, Activity::Custom(_)) || step.hooks().is_some()
}

/// The ways in show what an added or removed proof does.
fn changed_steps<L: AsRef<[Activity]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    let (before, after) = (before.as_ref(), after.as_ref());
    let [old_places, new_places] = [before, after].map(|steps| {
        let places = steps.iter().enumerate().filter(|(_, step)| runs_code(step));
        let describe = |(index, _)| {
            let earlier = || steps.iter().take(index);
            (earlier().any(Activity::authenticates), earlier().filter(|step| step.makes_change()).count())
        };
        places.map(describe).collect::<Vec<_>>()
    });
    if old_places != new_places {
        comparison.warn(SCRIPT);
    }
    for step in unmatched(before, after) {
        match step {
            Activity::Captcha(_) => comparison.warn(EASIER_CAPTCHA),
            Activity::AcceptAgreement(_) => comparison.warn("Users no longer accept an agreement"),
            _ => {}
        }
    }
    for step in unmatched(after, before) {
        match step {
            Activity::EnableAccount(_) => comparison.warn("Users can enable their disabled account"),
            Activity::ResetPassword(reset) if reset.offline => comparison.warn(OFFLINE_RESET),
            _ => {}
        }
    }
}

fn asks_fewer(before: &QuestionSelection, after: &QuestionSelection) -> bool {
    let [before, after] = [before, after].map(|selection| match selection {
        QuestionSelection::All => usize::MAX,
        QuestionSelection::Random(count) => *count as usize,
        QuestionSelection::These(questions) => questions.len(),
    });
    after < before
}

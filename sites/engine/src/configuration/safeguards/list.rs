//! The list of recommended safeguards, with the settings of each.

use super::{GRACE_DAYS, NO_QUESTIONS, PolicyDefaults, Prerequisite, Safeguard, SafeguardEdit};
use crate::configuration::default_policy;
use passquorum_domain::authentication::method_attempt::GuessRules;
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::factors::{FactorSettings, StaffRole};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskTask};
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::{ApproverKind, Safeguards};
use passquorum_domain::policy::workflow::{
    Factor, MethodStrength, PrivilegedRequirement, ProofRequirement, WorkflowKind,
};
use passquorum_domain::types::time::Span;

pub const REGISTRATION_DEADLINE: &str = "registration-deadline";
pub const PASSWORD_TASKS_INSIDE: &str = "password-tasks-inside";
pub const CHANGE_NEEDS_METHOD: &str = "change-needs-method";
/// A deadline bars late users, emailed passcodes do not reach those without a suitable address, and a removal is final.
pub(super) const BY_CHOICE: [&str; 4] =
    [REGISTRATION_DEADLINE, PASSWORD_TASKS_INSIDE, "send-passcodes", "clear-leavers"];
pub(super) const BY_LOCATION: [&str; 4] =
    ["register-inside", CHANGE_NEEDS_METHOD, PASSWORD_TASKS_INSIDE, "two-methods-outside"];
const PASSWORD_TASKS: [WorkflowKind; 2] = [WorkflowKind::ManagePasswords, WorkflowKind::Notifications];

pub(super) const SAFEGUARDS: [Safeguard; 21] = [
    Safeguard {
        name: NO_QUESTIONS,
        title: "No security questions",
        effect: "Users register an app, recovery codes or a passkey. Those who can reset with answers alone today can keep using their answers for 30 more days.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(replace_questions),
        undo: SafeguardEdit::EachPolicy(|policy, _| offer_questions(policy)),
    },
    Safeguard {
        name: "protected-accounts",
        title: "Exclude protected accounts",
        effect: "Members of Domain Admins and similar groups cannot use self-service, unless you make an exception for one of their groups.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.exclude_protected = true),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.exclude_protected = false),
    },
    Safeguard {
        name: "guess-limits",
        title: "Protect users from guessing and lockout attacks",
        effect: "A stranger's guesses cannot block a method in a browser where the user has passed or registered it. Too many failures in a row turn that method off in other browsers, until the user enters a temporary access code.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.separate_counters = true;
            policy.safeguards.max_failures.get_or_insert(GuessRules::RECOMMENDED_MAX);
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.separate_counters = false;
            policy.safeguards.max_failures = None;
        }),
    },
    Safeguard {
        name: "attempt-counting",
        title: "Protect sign-ins from guessing and lockout attacks",
        effect: "A stranger's guesses cannot block a method in a browser where the administrator or operator has passed or registered it. Password attempts are blocked before the domain would lock the account, and only failures count towards the limit per IP address.",
        prerequisites: &[],
        edit: SafeguardEdit::Realm(|general| {
            let recommended = AttemptSettings::RECOMMENDED;
            let staff_max_failures = general.attempts.staff_max_failures.or(recommended.staff_max_failures);
            general.attempts = AttemptSettings { staff_max_failures, ..recommended };
        }),
        undo: SafeguardEdit::Realm(|general| general.attempts = AttemptSettings::default()),
    },
    Safeguard {
        name: "register-inside",
        title: "First registration only on the company network",
        effect: "Elsewhere, users need a temporary access code to register their first method.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.registration_inside_only = true),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.registration_inside_only = false),
    },
    Safeguard {
        name: REGISTRATION_DEADLINE,
        title: "Registration deadline",
        effect: "For 30 days from a user's first invitation, their password is enough to register a first method. After that they need a temporary access code or a link for a first password. Without a deadline, a stolen password can register for a user who never did.",
        prerequisites: &[Prerequisite::Factors, Prerequisite::Passcodes],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            if policy.safeguards.registration_until.is_none() {
                policy.safeguards.registration_days.get_or_insert(GRACE_DAYS);
            }
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.registration_until = None;
            policy.safeguards.registration_days = None;
        }),
    },
    Safeguard {
        name: CHANGE_NEEDS_METHOD,
        title: "A strong method for password changes outside the company network",
        effect: "Outside the company network, users change a password that they know only with one strong method, and cannot turn their notifications off.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.outside_change_needs_method = true;
            policy.safeguards.inside_only_tasks.insert(WorkflowKind::Notifications);
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.outside_change_needs_method = false;
            if !policy.safeguards.inside_only_tasks.contains(&WorkflowKind::ManagePasswords) {
                policy.safeguards.inside_only_tasks.remove(&WorkflowKind::Notifications);
            }
        }),
    },
    Safeguard {
        name: PASSWORD_TASKS_INSIDE,
        title: "Change passwords only on the company network",
        effect: "Elsewhere, users can neither change a password that they know nor turn their notifications off. This does not affect resets. Users whose password expires at home have to reset it or call the helpdesk.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.inside_only_tasks.extend(PASSWORD_TASKS);
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.inside_only_tasks.remove(&WorkflowKind::ManagePasswords);
            if !policy.safeguards.outside_change_needs_method {
                policy.safeguards.inside_only_tasks.remove(&WorkflowKind::Notifications);
            }
        }),
    },
    Safeguard {
        name: "two-methods-outside",
        title: "More methods outside the company network",
        effect: "Outside the company network, a reset or unlock needs a passkey or two methods. Operators cannot verify a caller with a code sent to their work mailbox.",
        prerequisites: &[Prerequisite::TwoMethods],
        edit: SafeguardEdit::EachPolicy(|policy, _| require_two_methods_outside(policy)),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.outside_methods = None),
    },
    Safeguard {
        name: "private-address-outside",
        title: "A private address as the second method outside the company network",
        effect: "Where a reset or unlock needs two methods, the second can be a code to the user's private address. A stolen, unlocked phone may hold both app and mailbox. It never counts for privileged users.",
        prerequisites: &[Prerequisite::MailServer],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.outside_private_address = true),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.outside_private_address = false),
    },
    Safeguard {
        name: "verify-callers",
        title: "Verify callers with their own methods",
        effect: "Operators must verify each caller, and can give them a number to enter on the Self-Service site. If you turn this off, operators must still verify callers, but cannot use such a number.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.verify_by_number = !always_needs_approval(policy);
            require_verification(policy);
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.verify_by_number = false),
    },
    Safeguard {
        name: "second-person",
        title: "Approval for callers without a method",
        effect: "A caller who cannot use any method waits until a second operator or an administrator approves. Other callers need only one operator.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            require_verification(policy);
            if policy.safeguards.approvers.is_empty() {
                policy.safeguards.approvers.insert(ApproverKind::Staff);
            }
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.approvers.clear()),
    },
    Safeguard {
        name: "require-notice",
        title: "No reset without a notification",
        effect: "Users get an email about each reset. Those without an email address get no reset, not even from the helpdesk.",
        prerequisites: &[Prerequisite::MailServer],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            notify_user(policy);
            policy.safeguards.require_notification = true;
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.require_notification = false),
    },
    Safeguard {
        name: "objection-link",
        title: "“This was not me” link in notifications",
        effect: "The link blocks the user's self-service, suspends the methods involved and alerts the administrators. Turning this on also lets operators reset passwords and remove methods, so that they can secure the account.",
        prerequisites: &[Prerequisite::MailServer, Prerequisite::AlertAddress],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            notify_user(policy);
            policy.safeguards.objection_link = true;
            policy.helpdesk.tasks.extend([HelpdeskTask::RemoveMethod, HelpdeskTask::ResetPassword]);
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.objection_link = false),
    },
    Safeguard {
        name: "passcode-delay",
        title: "Delay temporary access codes",
        effect: "A code from the helpdesk works only after 15 minutes, so that the user has time to report an impostor.",
        prerequisites: &[Prerequisite::MailServer],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.passcode_delay.get_or_insert(Span::minutes(15));
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.passcode_delay = None),
    },
    Safeguard {
        name: "send-passcodes",
        title: "Email temporary access codes",
        effect: "Operators do not see the code. It goes to a private address that the user confirmed after registering a strong method, or else to their Active Directory address if they cannot edit it. Users without such an address get no code, unless they are verified by a number.",
        prerequisites: &[Prerequisite::MailServer],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.send_passcodes = true),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.send_passcodes = false),
    },
    Safeguard {
        name: "link-limit",
        title: "Limit links for a first password",
        effect: "An account gets at most three links a day, and its own mailbox is notified of each.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.notices.user |= policy.first_password.enabled;
            policy.safeguards.limit_links = true;
        }),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.limit_links = false),
    },
    Safeguard {
        name: "staff-second-factor",
        title: "Second factor for administrators and operators",
        effect: "Every administrator and operator who signed in without a second factor is signed out, and that applies to you too. Those who have no second factor need a temporary access code from an administrator to register one.",
        prerequisites: &[Prerequisite::AdministratorAccess],
        edit: SafeguardEdit::Realm(|general| require_second_factor(&mut general.factors)),
        undo: SafeguardEdit::Realm(|general| {
            general.factors.staff.second_factor_roles.clear();
            general.factors.staff.first_factor_needs_passcode = false;
        }),
    },
    Safeguard {
        name: "staff-passcodes",
        title: "Administrators and operators cannot use a temporary access code without their password",
        effect: "Applies to roles that need a second factor. They sign in with their password and then enter the code to register a second factor. The code lasts at most an hour and cannot reset a password.",
        prerequisites: &[],
        edit: SafeguardEdit::Realm(|general| general.factors.staff.passcode_needs_password = true),
        undo: SafeguardEdit::Realm(|general| general.factors.staff.passcode_needs_password = false),
    },
    Safeguard {
        name: "token-lifetime",
        title: "Maximum lifetime of API tokens",
        effect: "New API tokens last at most 90 days. Existing tokens keep their lifetime.",
        prerequisites: &[],
        edit: SafeguardEdit::Realm(|general| {
            general.factors.staff.max_token_days.get_or_insert(90);
        }),
        undo: SafeguardEdit::Realm(|general| general.factors.staff.max_token_days = None),
    },
    Safeguard {
        name: "clear-leavers",
        title: "Remove leavers' methods",
        effect: "An account that has been disabled or deleted for 90 days loses its methods, private address and password hashes. If an account is no longer found, or unusually many are affected, you must first confirm the removal under Daily tasks.",
        prerequisites: &[],
        edit: SafeguardEdit::Realm(|general| {
            general.leaver_days.get_or_insert(90);
        }),
        undo: SafeguardEdit::Realm(|general| general.leaver_days = None),
    },
];

/// Copies the dates, limits and approvers of one safeguard. Exceptions belong to their policy.
pub(super) fn copy_values(name: &str, from: &Safeguards, to: &mut Safeguards) {
    match name {
        "guess-limits" => to.max_failures = from.max_failures,
        REGISTRATION_DEADLINE => {
            to.registration_days = from.registration_days;
            to.registration_until = from.registration_until;
        }
        "two-methods-outside" => to.outside_methods = from.outside_methods,
        "second-person" => to.approvers.clone_from(&from.approvers),
        "passcode-delay" => to.passcode_delay = from.passcode_delay,
        _ => {}
    }
}

fn built_in_factors(has_passkeys: bool) -> impl Iterator<Item = Factor> {
    has_passkeys.then_some(Factor::Passkey).into_iter().chain([Factor::App, Factor::RecoveryCode])
}

fn replace_questions(policy: &mut ManagementPolicy, defaults: PolicyDefaults) {
    let mut list = policy.closest_methods();
    if !list.offers_questions() {
        return;
    }
    list.offered.retain(|method| *method != ListedMethod::Questions);
    for method in built_in_factors(defaults.has_passkeys).map(ListedMethod::Factor) {
        if !list.offered.contains(&method) {
            list.offered.push(method);
        }
    }
    // Until that date answers alone are enough, which would weaken a list that demands more.
    list.questions_until =
        (list.needs.missing_count(&[MethodStrength::Basic]) == 0).then_some(defaults.deadline);
    list.privileged
        .get_or_insert(PrivilegedRequirement { groups: Vec::new(), needs: ProofRequirement::PASSKEY_OR_TWO });
    policy.set_methods(list);
}

fn offer_questions(policy: &mut ManagementPolicy) {
    let mut list = policy.closest_methods();
    if !list.offers_questions() {
        list.offered.push(ListedMethod::Questions);
        list.questions_until = None;
        policy.set_methods(list);
    }
}

fn require_two_methods_outside(policy: &mut ManagementPolicy) {
    policy.safeguards.outside_methods = policy.safeguards.outside_methods.max(Some(2));
}

/// Whether no operator can verify a caller alone.
pub(crate) fn always_needs_approval(policy: &ManagementPolicy) -> bool {
    !policy.safeguards.approvers.is_empty()
        && !policy.safeguards.verify_by_number
        && policy.helpdesk.another_way
        && policy.helpdesk.verification.as_ref().is_some_and(|verification| verification.questions == 0)
        && policy.caller_factors().next().is_none()
}

fn require_verification(policy: &mut ManagementPolicy) {
    let is_leaving_questions = policy.uses_questions() && !policy.registers_questions();
    let helpdesk = &mut policy.helpdesk;
    // Operators who could help everybody must still be able to help a user without a method.
    helpdesk.another_way |= helpdesk.verification.is_none();
    let verification = helpdesk
        .verification
        .get_or_insert(CallerVerification { questions: 0, ..CallerVerification::FORM_DEFAULT });
    // They would verify callers even after the last day for questions.
    if is_leaving_questions {
        verification.questions = 0;
    }
    // An operator who sees the answers needs no caller.
    if verification.check == CallerCheck::OperatorSees {
        verification.check = CallerCheck::OperatorTypes;
    }
}

fn notify_user(policy: &mut ManagementPolicy) {
    policy.notices.user = true;
    for notices in policy.workflows.iter_mut().filter_map(|workflow| workflow.notices.as_mut()) {
        notices.user = true;
    }
}

/// The factors that count once all staff need one.
pub(super) fn second_factors(settings: &FactorSettings) -> Vec<Factor> {
    match settings.staff.second_factors.as_slice() {
        [] => built_in_factors(default_policy::has_passkeys(settings)).collect(),
        chosen => chosen.to_vec(),
    }
}

fn require_second_factor(settings: &mut FactorSettings) {
    settings.staff.second_factors = second_factors(settings);
    settings.staff.second_factor_roles = StaffRole::ALL.into();
    settings.staff.first_factor_needs_passcode = true;
}

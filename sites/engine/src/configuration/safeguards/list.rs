//! The list of recommended safeguards, with the settings of each.

use super::{NO_QUESTIONS, PolicyDefaults, Prerequisite, Safeguard, SafeguardEdit};
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::recommended::{GRACE_DAYS, PASSCODE_DELAY};
use passquorum_domain::policy::safeguards::{ApproverKind, Safeguards};
use passquorum_domain::policy::workflow::WorkflowKind;

pub const REGISTRATION_DEADLINE: &str = "registration-deadline";
pub const PASSWORD_TASKS_INSIDE: &str = "password-tasks-inside";
pub const CHANGE_NEEDS_METHOD: &str = "change-needs-method";
/// A deadline bars late users, users without a suitable address get neither an emailed passcode nor a required notice, and a removal is final.
pub(super) const BY_CHOICE: [&str; 5] =
    [REGISTRATION_DEADLINE, PASSWORD_TASKS_INSIDE, "require-notice", "send-passcodes", "clear-leavers"];
pub(super) const BY_LOCATION: [&str; 4] =
    ["register-inside", CHANGE_NEEDS_METHOD, PASSWORD_TASKS_INSIDE, "two-methods-outside"];
const PASSWORD_TASKS: [WorkflowKind; 2] = [WorkflowKind::ManagePasswords, WorkflowKind::Notifications];

pub(super) const SAFEGUARDS: [Safeguard; 15] = [
    Safeguard {
        name: NO_QUESTIONS,
        title: "No security questions",
        effect: "Users register an app, recovery codes or a passkey. Those who can reset with answers alone today can keep using their answers for 30 more days.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(replace_questions),
        undo: SafeguardEdit::EachPolicy(|policy, _| offer_questions(policy)),
    },
    Safeguard {
        name: "register-inside",
        title: "First registration only on the company network",
        effect: "Elsewhere, users need a recorded contact or a temporary access code to register their first method.",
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
        effect: "Where a reset or unlock needs two methods, the second can be a code to the user's private address. A stolen, unlocked phone may hold both app and mailbox. It never counts for privileged users. It needs a mail server.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.outside_private_address = true),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.outside_private_address = false),
    },
    Safeguard {
        name: "verify-callers",
        title: "Verify callers with their own methods",
        effect: "Operators must verify each caller, and can give them a number to enter on the Self-Service site. If you turn this off, operators must still verify callers, but cannot use such a number.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| policy.verify_callers()),
        undo: SafeguardEdit::EachPolicy(|policy, _| policy.safeguards.verify_by_number = false),
    },
    Safeguard {
        name: "second-person",
        title: "Approval for callers without a method",
        effect: "A caller who cannot use any method waits until a second operator or an administrator approves. Other callers need only one operator.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.require_verification();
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
        name: "passcode-delay",
        title: "Delay temporary access codes",
        effect: "A code from the helpdesk works only after 15 minutes, so that the user has time to report an impostor. It needs a mail server.",
        prerequisites: &[],
        edit: SafeguardEdit::EachPolicy(|policy, _| {
            policy.safeguards.passcode_delay.get_or_insert(PASSCODE_DELAY);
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
        name: "staff-second-factor",
        title: "Second factor for administrators and operators",
        effect: "Every administrator and operator who signed in without a second factor is signed out, and that applies to you too. Those who have no second factor need a temporary access code from an administrator to register one.",
        prerequisites: &[Prerequisite::AdministratorAccess],
        edit: SafeguardEdit::Realm(|general| general.factors.require_second_factor()),
        undo: SafeguardEdit::Realm(|general| general.factors.staff.second_factor_roles.clear()),
    },
    Safeguard {
        name: "token-lifetime",
        title: "Maximum lifetime of API tokens",
        effect: "New API tokens last at most 90 days. Existing tokens keep their lifetime.",
        prerequisites: &[],
        edit: SafeguardEdit::Realm(|general| {
            general.factors.staff.max_token_days.get_or_insert(StaffSignIn::DEFAULT_TOKEN_DAYS);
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

fn replace_questions(policy: &mut ManagementPolicy, defaults: PolicyDefaults) {
    if policy.method_list().offers_questions() {
        policy.replace_questions(defaults.has_passkeys, Some(defaults.deadline));
    }
}

fn offer_questions(policy: &mut ManagementPolicy) {
    let mut list = policy.method_list();
    if !list.offers_questions() {
        list.offered.push(ListedMethod::Questions);
        list.questions_until = None;
        policy.set_methods(list);
    }
}

fn require_two_methods_outside(policy: &mut ManagementPolicy) {
    policy.safeguards.outside_methods = policy.safeguards.outside_methods.max(Some(2));
}

fn notify_user(policy: &mut ManagementPolicy) {
    policy.notices.user = true;
    for notices in policy.workflows.iter_mut().filter_map(|workflow| workflow.notices.as_mut()) {
        notices.user = true;
    }
}

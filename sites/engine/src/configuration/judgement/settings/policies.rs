//! The harmful changes of connections, roles and management policies.

use super::LOSES_PROTECTION;
use super::general::{OTHER_SENDER, other_texts, other_url};
use super::rules::*;
use super::workflows::{FEWER_METHODS, NEW_METHOD, OFFLINE_RESET, SCRIPT};
use super::{Comparison, passwords};
use crate::configuration::role::Role;
use crate::configuration::safeguards::Safeguard;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::{NoticeRecipients, PolicyEmail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_domain::policy::first_password::FirstPasswordSettings;
use passquorum_domain::policy::helpdesk::{
    CallerCheck, CallerVerification, HelpdeskPolicy, HelpdeskWorkflow, MustChangeMode, TaskOrder,
};
use passquorum_domain::policy::methods::MethodList;
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc::Date;
use std::collections::BTreeSet;

const MORE_GUESSES: &str = "A lockout allows more guesses";
const EASIER_ANSWERS: &str = "Security questions get easier to guess";
const MORE_TASKS: &str = "Operators can do more to an account";
const FEWER_TASKS: &str = "Operators lose a task";
const MAX_USUAL_DELAY: Span = Span::hours(1);
const WEAKER_VERIFICATION: &str = "Operators can help a caller who has proven less";
const LONGER_REGISTRATION: &str = "The password alone registers a first method for longer";
const LONGER_LINKS: &str = "Links for a first password work for longer";
const FEWER_NOTICES: &str = "Fewer notifications are sent";

items! {
    DomainConnection: |connection| connection.id, format!("connection {}", connection.alias);
    DistinguishedName: |name| name.normalized(), name;
    RoleScope: |role| (role.connection, role.group.normalized()), role.group;
    ManagementPolicy: |policy| policy.id, format!("policy {}", policy.name);
    SecurityQuestion: |question| question.id, "";
    HelpdeskWorkflow: |workflow| workflow.id, format!("helpdesk workflow {}", workflow.name);
}

declare! {
    RealmConfig {
        revision: harmless;
        administrators: counted, new_roles;
        helpdesk: counted, new_roles;
        connections: counted_if(rearranged), warn_of_removed("This removes a domain"), warn_of_further("Another directory is trusted"), parts;
        policies: counted_if(rearranged), parts, weaker_policies;
        general: parts;
    }
    DomainConnection {
        id: harmless;
        alias: harmless;
        endpoint: other_endpoint;
        profile_attribute: counted;
        former_profile_attribute: counted;
    }
    LdapsSettings {
        servers: counted, warn(replaces_all, "This replaces all servers of a domain"),
            warn(|before, after| gains(before, after) && !replaces_all(before, after), "Another server gets the passwords of a domain");
        base: counted;
        authorities: warn(trusts_more, OTHER_CAS);
        bind_name: counted;
        bind_password: harmless;
        push_sites: harmless;
        kind: counted;
        passwords_only: counted;
        protected_groups: counted, warn_of_removed("The members of a group are no longer protected accounts");
        user_filter: counted;
        disabled_filter: counted;
        client_certificate: harmless;
    }
    ManagementPolicy {
        id: harmless;
        name: harmless;
        scope: counted;
        qa: parts;
        lockout: parts;
        password_rules: passwords::weaker_rules;
        notices: parts;
        workflows: counted_if(rearranged), super::workflows::changed_workflows;
        helpdesk: changed_helpdesk;
        enforcement: parts;
        methods: counted, parts;
        safeguards: parts;
        first_password: parts;
        connected_systems:
            warn(gains, "Another system gets new passwords"),
            warn(loses, "A connected system keeps the old passwords");
        email: parts;
    }
    QaPolicy {
        questions: counted_if(rearranged), warn(fewer_mandatory, EASIER_ANSWERS), parts;
        optional_to_register: counted, warn(lower, EASIER_ANSWERS);
        user_defined_to_register: counted, warn(lower, EASIER_ANSWERS);
        min_question_length: warn(lower, EASIER_ANSWERS);
        min_answer_length: warn(lower, EASIER_ANSWERS);
        reject_same_answer: warn(turned_off, EASIER_ANSWERS);
        reject_answer_in_question: warn(turned_off, EASIER_ANSWERS);
        keep_mandatory_answers: warn(turned_on, "Answers are stored so that operators can read them");
    }
    SecurityQuestion {
        id: harmless;
        kind: counted;
        text: harmless;
        texts: harmless;
    }
    LockoutSettings {
        threshold: warn(higher, MORE_GUESSES);
        duration: warn(lower, MORE_GUESSES);
        reset_after: warn(lower, MORE_GUESSES);
    }
    NoticeRecipients {
        user: counted, warn(turned_off, FEWER_NOTICES);
        administrators: warn(turned_off, FEWER_NOTICES);
    }
    HelpdeskPolicy {
        groups: counted, new_roles;
        denied: counted, warn_of_removed("A group of operators is no longer denied");
        tasks: warn(gains, MORE_TASKS), warn(loses, FEWER_TASKS);
        workflows: warn_of_added(MORE_TASKS), warn_of_removed(FEWER_TASKS), parts;
        must_change: warn(
            |_, after| *after == MustChangeMode::OperatorChooses,
            "A password that an operator knows can stay in use",
        );
        verification: warn(unset, WEAKER_VERIFICATION), parts;
        caller_factors: warn(gains, WEAKER_VERIFICATION);
        another_way: warn(turned_on, WEAKER_VERIFICATION), warn(turned_off, "Operators cannot help a caller who has no method");
        offline: warn(turned_on, OFFLINE_RESET);
        passcode_hours: warn(limit_raised, "Temporary access codes work for longer");
    }
    HelpdeskWorkflow {
        id: harmless;
        name: harmless;
        names: harmless;
        description: harmless;
        descriptions: harmless;
        enabled: harmless;
        tasks: warn(|before: &TaskOrder, after| after.iter().any(|task| !before.contains(task)), MORE_TASKS);
        first: warn(newly_set, SCRIPT), warn(unset, SCRIPT), parts;
    }
    CallerVerification {
        questions: warn(|before, after| *after > 0 && (after < before || *before == 0), WEAKER_VERIFICATION);
        valid_for: warn(higher, "Operators can help a verified caller for longer");
        from: harmless;
        check: warn(weaker_check, WEAKER_VERIFICATION);
    }
    EnforcementRules {
        registration: warn(unset, "Users are no longer invited to register"), parts;
        password_expiry: parts;
    }
    ReminderRule {
        days: harmless;
        except: harmless;
    }
    MethodList {
        offered: warn(gains, NEW_METHOD);
        needs: parts;
        privileged: warn(unset, FEWER_METHODS), parts_of("privileged users");
        questions_until: other_last_day;
    }
    Safeguards {
        exclude_protected: counted, warn(turned_off, LOSES_PROTECTION);
        protected_groups: counted, warn_of_added("More protected accounts can use self-service");
        require_notification: counted, warn(turned_off, "A password can be reset without a notification");
        separate_counters: warn(turned_off, LOSES_PROTECTION);
        max_failures: warn(limit_raised, MORE_GUESSES);
        registration_inside_only:
            warn(turned_off, "The password alone registers a first method from outside the company network");
        registration_until: warn(limit_raised, LONGER_REGISTRATION);
        registration_days: warn(limit_raised, LONGER_REGISTRATION);
        inside_only_tasks: counted, warn(loses, "More tasks are open outside the company network");
        outside_methods: counted, warn(lower, "Fewer methods are enough outside the company network");
        outside_private_address:
            counted, warn(turned_on, "A code to a private address counts outside the company network");
        outside_change_needs_method:
            counted, warn(turned_off, "The password alone changes a password from outside the company network");
        verify_by_number: warn(turned_off, "Operators can no longer verify a caller by a number");
        approvers:
            warn(|_, after: &BTreeSet<_>| after.is_empty(), "A caller without a method needs no approval"),
            warn(|before: &BTreeSet<_>, after| !before.is_empty() && gains(before, after), "More people can approve");
        send_passcodes: warn(turned_off, "Operators see temporary access codes");
        passcode_delay: warn(lower, "Temporary access codes work sooner"),
            warn(|before, after| after > before && *after > Some(MAX_USUAL_DELAY), "Callers wait more than an hour for their temporary access code");
        objection_link: warn(turned_off, LOSES_PROTECTION);
        limit_links: warn(turned_off, LOSES_PROTECTION);
        allow_smart_card_passwords: counted, warn(turned_on, "Smart-card accounts can get a password");
        vouching: warn(turned_on, "A manager or deputy can vouch, so a dishonest one can take an account");
        deputies: warn_of_added("The members of a group can vouch for every user of a policy");
    }
    FirstPasswordSettings {
        enabled: warn(turned_on, "A link can set the password of an unused account");
        max_account_days: warn(higher, LONGER_LINKS);
        valid_days: warn(higher, LONGER_LINKS);
        provider: warn(is_set, "Another provider gets the links for a first password");
        address: other_url;
    }
    PolicyEmail {
        sender: warn(is_set, OTHER_SENDER);
        sender_name: harmless;
        logo: harmless;
        texts: other_texts;
    }
}

fn other_endpoint(before: &DirectoryEndpoint, after: &DirectoryEndpoint, comparison: &mut Comparison<'_>) {
    if let (DirectoryEndpoint::Ldaps(before), DirectoryEndpoint::Ldaps(after)) = (before, after) {
        return parts(before, after, comparison);
    }
    comparison.affects_people = true;
    comparison.warn("This replaces all servers of a domain");
}

fn replaces_all<L: AsRef<[String]>>(before: &L, after: &L) -> bool {
    !before.as_ref().iter().any(|server| after.as_ref().contains(server))
}

/// Also for an empty group, whose later members nobody would announce.
fn new_roles<T>(_: &T, _: &T, comparison: &mut Comparison<'_>) {
    let (current, next) = (comparison.current, comparison.next);
    let before = Role::of_groups(current);
    for (group, role) in Role::of_groups(next) {
        let held = before.iter().filter(|(other, _)| other.key() == group.key());
        if !held.into_iter().any(|(_, old)| old.includes(role)) {
            let place = format!("{} ({})", group.group, role.describe(next));
            comparison.warnings.add("A group gets a role", &place);
        }
    }
}

/// What no single field shows, and what a new policy brings.
fn weaker_policies<T>(_: &T, _: &T, comparison: &mut Comparison<'_>) {
    let current = &comparison.current.policies;
    for (policy, before) in pair(&comparison.next.policies, current) {
        comparison.within(policy.label(), |comparison| match before {
            Some(before) => {
                if before.always_needs_approval() && !policy.always_needs_approval() {
                    comparison.warn("A reset by the helpdesk no longer needs approval every time");
                }
                super::workflows::lost_tasks(before, policy, comparison);
                super::workflows::new_workflows(before, policy, comparison);
            }
            None => judge_new_policy(policy, current, comparison),
        });
    }
}

fn judge_new_policy(policy: &ManagementPolicy, others: &[ManagementPolicy], comparison: &mut Comparison<'_>) {
    new_roles(&(), &(), comparison);
    super::workflows::new_workflows(
        &ManagementPolicy { workflows: Vec::new(), ..policy.clone() },
        policy,
        comparison,
    );
    let address = &policy.first_password.address;
    if address.is_some() && others.iter().all(|other| other.first_password.address != *address) {
        other_url(&None, address, comparison);
    }
    let is_lacking = |safeguard: &Safeguard| {
        !safeguard.is_on_in(policy) && others.iter().any(|other| safeguard.is_on_in(other))
    };
    let names: Vec<_> =
        Safeguard::ALL.into_iter().filter(is_lacking).map(|safeguard| safeguard.name).collect();
    if !names.is_empty() {
        comparison.warn(&format!(
            "A new policy lacks safeguards that others have. To turn them on, run passquorum config safeguards --apply --only NAME for {}",
            names.join(", ")
        ));
    }
    if policy.workflows.iter().flat_map(|workflow| &workflow.activities).any(super::workflows::runs_code) {
        comparison.warn(SCRIPT);
    }
}

/// Without verification operators help anybody, so no way to verify a caller is a weaker one.
pub(super) fn changed_helpdesk(
    before: &HelpdeskPolicy,
    after: &HelpdeskPolicy,
    comparison: &mut Comparison<'_>,
) {
    let mut before = before.clone();
    if before.verification.is_none() {
        before.another_way = true;
        before.caller_factors.clone_from(&after.caller_factors);
    }
    parts(&before, after, comparison);
}

fn weaker_check(before: &CallerCheck, after: &CallerCheck) -> bool {
    let [before, after] = [before, after].map(|check| match check {
        CallerCheck::OperatorSees => 0,
        CallerCheck::Characters(count) => *count,
        CallerCheck::OperatorTypes => u32::MAX,
    });
    after < before
}

fn fewer_mandatory<L: AsRef<[SecurityQuestion]>>(before: &L, after: &L) -> bool {
    let [before, after] = [before, after]
        .map(|list| list.as_ref().iter().filter(|question| question.kind == QuestionKind::Mandatory).count());
    after < before
}

/// People are compared without the questions that they are moving away from, so the count does not show this.
fn other_last_day(before: &Option<Date>, after: &Option<Date>, comparison: &mut Comparison<'_>) {
    if before.is_some_and(|last| !last.is_past(comparison.now)) {
        comparison.warn(if after > before {
            "Security questions alone reset a password for longer"
        } else {
            "Users who have only security questions lose their reset sooner"
        });
    }
}

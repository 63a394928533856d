//! The roles of administrators in a configuration: at least one group must have the full role, and a policy's own
//! administrators may edit only part of it.
//!
//! An administrator who edits a policy can get into the accounts that it serves, by weaker questions or a workflow
//! that asks for less. So they may not add users to the policy, hide what is done, or make anybody an operator.
//! docs/roles.md has the reasons.

use super::{ConfigValidator, ObjectDifference, RealmConfig, ValidationError, diff_configs};
use crate::config::admin_role::AdminRole;
use crate::policy::ManagementPolicy;
use crate::policy::helpdesk::{HelpdeskPolicy, HelpdeskWorkflow};
use crate::policy::workflow::{Activity, ActivityHooks, CustomActivity, Workflow};
use crate::types::ids::PolicyId;
use std::collections::BTreeSet;

impl RealmConfig {
    /// Whether some group may do everything.
    fn has_full_role(&self) -> bool {
        self.administrators.iter().any(|group| group.role.is_full())
    }

    /// Whether a policy has its own administrators.
    #[must_use]
    pub fn is_delegated(&self, policy: PolicyId) -> bool {
        self.administrators.iter().any(|group| match &group.role {
            AdminRole::PolicyAdministrator(policies) => policies.contains(&policy),
            AdminRole::Full | AdminRole::ReadOnly | AdminRole::Auditor | AdminRole::Responder => false,
        })
    }

    /// The changes in `next` that the administrators of these policies may not make.
    #[must_use]
    pub fn forbidden_changes(&self, policies: &BTreeSet<PolicyId>, next: &Self) -> Vec<ObjectDifference> {
        let mut permitted = self.clone();
        for policy in permitted.policies.iter_mut().filter(|policy| policies.contains(&policy.id)) {
            if let Some(next) = next.policy(policy.id) {
                *policy = policy.with_delegated_edits(next);
            }
        }
        diff_configs(&permitted, next)
    }
}

impl ManagementPolicy {
    /// Copies from `next` the fields that a policy administrator may edit. Every field is listed, so a new one does not
    /// compile until you decide who may edit it.
    fn with_delegated_edits(&self, next: &Self) -> Self {
        let Self {
            id,
            name,
            scope,
            notices,
            helpdesk:
                HelpdeskPolicy {
                    groups,
                    denied,
                    tasks: _,
                    workflows: _,
                    must_change: _,
                    verification: _,
                    caller_factors: _,
                    another_way: _,
                    offline: _,
                    passcode_hours: _,
                },
            qa: _,
            lockout: _,
            password_rules: _,
            workflows: _,
            enforcement: _,
            methods: _,
            safeguards,
            first_password,
            connected_systems,
            email,
        } = self;
        let workflows = if self.has_commands_of(next) { &next.workflows } else { &self.workflows };
        let reserved = |workflow: &Workflow| {
            let mut current = self.workflows.iter().filter(|current| is_reserved(current));
            current.find(|current| current.id == workflow.id)
        };
        let workflows = workflows.iter().map(|workflow| match reserved(workflow) {
            Some(current) => current.clone(),
            None => Workflow { notices: None, ..workflow.clone() },
        });
        let workflows = workflows.collect();
        // A reserved workflow was approved with the methods that it follows.
        let mut approved = self
            .workflows
            .iter()
            .filter(|current| is_reserved(current))
            .flat_map(|existing| &existing.activities);
        let methods =
            if approved.any(Activity::follows_policy_methods) { &self.methods } else { &next.methods };
        Self {
            id: *id,
            methods: methods.clone(),
            workflows,
            name: name.clone(),
            scope: scope.clone(),
            notices: *notices,
            safeguards: safeguards.clone(),
            first_password: first_password.clone(),
            connected_systems: connected_systems.clone(),
            email: email.clone(),
            helpdesk: HelpdeskPolicy {
                groups: groups.clone(),
                denied: denied.clone(),
                workflows: self.permitted_helpdesk_workflows(next).to_vec(),
                ..next.helpdesk.clone()
            },
            ..next.clone()
        }
    }
}

/// Whether policy administrators may not edit this workflow. A workflow that overrides the policy's notices may run
/// unnoticed, and that was approved for its present activities only.
fn is_reserved(workflow: &Workflow) -> bool {
    workflow.notices.is_some()
}

impl ManagementPolicy {
    /// Whether a policy administrator may add this activity to this workflow.
    #[must_use]
    pub fn can_delegate_add(&self, activity: &Activity, workflow: &Workflow) -> bool {
        !is_reserved(workflow) && self.has_command_of(activity)
    }

    /// Whether every activity in `next` that runs a node command is already in this policy, unchanged.
    fn has_commands_of(&self, next: &Self) -> bool {
        let mut activities = next.workflows.iter().flat_map(|workflow| &workflow.activities);
        activities.all(|activity| self.has_command_of(activity))
    }

    /// Returns the helpdesk workflows of `next`, or the present ones if `next` adds or changes a step that runs a node
    /// command.
    fn permitted_helpdesk_workflows<'p>(&'p self, next: &'p Self) -> &'p [HelpdeskWorkflow] {
        let current = &self.helpdesk.workflows;
        let next = &next.helpdesk.workflows;
        let mut with_command = next.iter().filter(|workflow| workflow.command().is_some());
        let are_unchanged =
            with_command.all(|workflow| current.iter().any(|existing| existing.first == workflow.first));
        if are_unchanged { next } else { current }
    }

    /// Whether an activity runs no command of the nodes, or is in this policy unchanged.
    fn has_command_of(&self, activity: &Activity) -> bool {
        /// A custom activity, or the additions around a built-in one.
        fn custom_parts(activity: &Activity) -> (Option<&CustomActivity>, Option<&ActivityHooks>) {
            match activity {
                Activity::Custom(custom) => (Some(&**custom), None),
                built_in => (None, built_in.hooks()),
            }
        }
        let mut current = self.workflows.iter().flat_map(|workflow| &workflow.activities);
        activity.command().is_none() || current.any(|current| custom_parts(current) == custom_parts(activity))
    }
}

impl ConfigValidator {
    pub(super) fn check_administrators(&mut self, config: &RealmConfig) {
        for (index, group) in config.administrators.iter().enumerate() {
            self.check_connection_id(format!("administrators[{index}].connection"), group.connection);
            let AdminRole::PolicyAdministrator(policies) = &group.role else { continue };
            let path = format!("administrators[{index}].role");
            if policies.is_empty() {
                self.add_error(path, ValidationError::NoPolicy);
            } else if policies.iter().any(|id| config.policy(*id).is_none()) {
                self.add_error(path, ValidationError::UnknownPolicy);
            }
        }
        if !config.administrators.is_empty() && !config.has_full_role() {
            self.add_error("administrators".to_owned(), ValidationError::NoFullRole);
        }
    }

    /// The last group with the full role cannot be removed.
    pub(super) fn check_full_role_remains(&mut self, before: &RealmConfig, after: &RealmConfig) {
        let is_removed = before.has_full_role() && after.administrators.is_empty();
        if is_removed {
            self.add_error("administrators".to_owned(), ValidationError::NoFullRole);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::authentication::lockout::LockoutSettings;
    use crate::config::admin_role::AdministratorGroup;
    use crate::config::{ConfigChange, DirectoryEndpoint, DomainConnection, summarize};
    use crate::directory::DistinguishedName;
    use crate::email::NoticeRecipients;
    use crate::policy::enforcement::EnforcementRules;
    use crate::policy::qa::QaPolicy;
    use crate::policy::scope::{RoleScope, UserScope};
    use crate::policy::workflow::UnlockAccount;
    use crate::types::ids::{ConnectionId, QuestionId, WorkflowId};
    use uuid::Uuid;

    const ONE: PolicyId = PolicyId(Uuid::from_u128(1));
    const OTHER: PolicyId = PolicyId(Uuid::from_u128(2));

    fn members(name: &str) -> RoleScope {
        let group = DistinguishedName::parse(&format!("CN={name},DC=x")).unwrap();
        RoleScope { connection: ConnectionId(Uuid::nil()), group }
    }

    fn group(name: &str, role: AdminRole) -> AdministratorGroup {
        AdministratorGroup { role, ..members(name).into() }
    }

    fn policy(id: PolicyId, name: &str) -> ManagementPolicy {
        let mut number = id.0.as_u128() * 100;
        let fresh = || {
            number += 1;
            QuestionId(Uuid::from_u128(number))
        };
        ManagementPolicy {
            id,
            name: name.to_owned(),
            scope: Vec::new(),
            qa: QaPolicy::with_default_questions(fresh),
            lockout: LockoutSettings::DEFAULT,
            password_rules: Vec::new(),
            workflows: Vec::new(),
            notices: NoticeRecipients::default(),
            helpdesk: HelpdeskPolicy::default(),
            enforcement: EnforcementRules::default(),
            methods: None,
            safeguards: Default::default(),
            first_password: Default::default(),
            email: Default::default(),
            connected_systems: Vec::new(),
        }
    }

    fn realm() -> RealmConfig {
        let connection = DomainConnection {
            id: ConnectionId(Uuid::nil()),
            alias: "X".to_owned(),
            endpoint: DirectoryEndpoint::Embedded,
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        };
        RealmConfig {
            connections: vec![connection],
            policies: vec![policy(ONE, "One"), policy(OTHER, "Other")],
            administrators: vec![group("Admins", AdminRole::Full)],
            ..RealmConfig::empty()
        }
    }

    #[test]
    fn the_last_full_role_stays() {
        let realm = realm();
        for left in [Vec::new(), vec![group("Others", AdminRole::Auditor)]] {
            let change = ConfigChange::SetAdministrators(left);
            let refused = realm.with_change(change).unwrap_err();
            assert_eq!((refused.len(), refused[0].field.as_str()), (1, "administrators"));
            assert!(refused[0].message.contains("at least one group with the full role"));
        }
        let none = RealmConfig { administrators: Vec::new(), ..realm };
        assert!(
            none.with_change(ConfigChange::RemovePolicy(OTHER)).is_ok(),
            "a realm of before stays editable"
        );
    }

    #[test]
    fn a_policy_with_administrators_of_its_own_is_not_removed_under_them() {
        let mut realm = realm();
        realm.administrators.push(group("Ones", AdminRole::PolicyAdministrator([ONE].into())));
        assert!(realm.is_delegated(ONE) && !realm.is_delegated(OTHER));
        let refused = realm.with_change(ConfigChange::RemovePolicy(ONE)).unwrap_err();
        assert_eq!(refused[0].field, "administrators[1].role");
        assert!(realm.with_change(ConfigChange::RemovePolicy(OTHER)).is_ok());
    }

    #[test]
    fn an_administrator_of_a_policy_edits_it_and_neither_its_people_nor_its_operators() {
        let current = realm();
        let own = BTreeSet::from([ONE]);
        let beyond = |edit: fn(&mut RealmConfig)| {
            let mut next = current.clone();
            edit(&mut next);
            assert_ne!(next, current, "the edit is one");
            summarize(&current.forbidden_changes(&own, &next))
        };
        let nothing = summarize(&[]);
        assert_eq!(beyond(|next| next.policies[0].lockout.threshold = 9), nothing);
        assert_eq!(beyond(|next| next.policies[0].qa.min_answer_length = 9), nothing);
        assert_eq!(beyond(|next| next.policies[0].helpdesk.tasks.clear()), nothing);
        let workflow = r#"[{"id":"00000000-0000-0000-0000-000000000005","name":"Reset","enabled":true,"tasks":["reset-password"]}]"#;
        let mut with_workflow = current.clone();
        with_workflow.policies[0].helpdesk.workflows = serde_json::from_str(workflow).unwrap();
        assert_eq!(summarize(&current.forbidden_changes(&own, &with_workflow)), nothing);
        let begin = |command: Option<&str>| {
            let command = command.map(|name| name.parse().unwrap());
            let first = CustomActivity { name: "Ticket".to_owned(), command, ..CustomActivity::default() };
            let mut next = with_workflow.clone();
            next.policies[0].helpdesk.workflows[0].first = Some(Box::new(first));
            next
        };
        assert_eq!(summarize(&current.forbidden_changes(&own, &begin(None))), nothing);
        let with_command = begin(Some("ask_tickets"));
        let found = summarize(&with_workflow.forbidden_changes(&own, &with_command));
        assert!(found.starts_with("policies[One].helpdesk.workflows"), "{found}");
        let mut renamed = with_command.clone();
        renamed.policies[0].helpdesk.workflows[0].name = "Back to work".to_owned();
        assert_eq!(
            summarize(&with_command.forbidden_changes(&own, &renamed)),
            nothing,
            "a command that is there stays"
        );
        let steps = |command: Option<&str>| {
            let command = command.map(|name| name.parse().unwrap());
            let hooks = ActivityHooks {
                script: "fn pre_load(run) {}".to_owned(),
                command,
                ..ActivityHooks::default()
            };
            let custom = CustomActivity {
                name: "Badge".to_owned(),
                command: hooks.command.clone(),
                ..CustomActivity::default()
            };
            let unlock = UnlockAccount { hooks: Some(Box::new(hooks)) };
            [Activity::Custom(Box::new(custom)), Activity::UnlockAccount(unlock)]
        };
        let with_step = |activity: Activity| {
            let mut next = current.clone();
            let fresh = || WorkflowId(Uuid::from_u128(9));
            let mut workflow = Workflow::defaults(fresh).remove(0);
            workflow.activities.push(activity);
            next.policies[0].workflows.push(workflow);
            summarize(&current.forbidden_changes(&own, &next))
        };
        for (free, runs_command) in steps(None).into_iter().zip(steps(Some("new_badge"))) {
            assert_eq!(with_step(free), nothing);
            let found = with_step(runs_command);
            assert!(found.starts_with("policies[One].workflows"), "{found}");
        }
        let mut silent = current.clone();
        let mut workflow = Workflow::defaults(|| WorkflowId(Uuid::from_u128(9))).remove(0);
        workflow.notices = Some(NoticeRecipients { user: false, administrators: false });
        silent.policies[0].workflows.push(workflow);
        let found = summarize(&current.forbidden_changes(&own, &silent));
        assert!(found.starts_with("policies[One].workflows") && found.contains("notices"), "{found}");
        let [free, _] = steps(None);
        let [runs_command, _] = steps(Some("new_badge"));
        let reserved = &silent.policies[0].workflows[0];
        let without_notices = Workflow { notices: None, ..reserved.clone() };
        assert!(silent.policies[0].can_delegate_add(&free, &without_notices));
        assert!(!silent.policies[0].can_delegate_add(&runs_command, &without_notices));
        assert!(!silent.policies[0].can_delegate_add(&free, reserved));
        let mut more = silent.clone();
        more.policies[0].workflows[0].activities.push(Activity::UnlockAccount(UnlockAccount::default()));
        let found = summarize(&silent.forbidden_changes(&own, &more));
        assert!(found.starts_with("policies[One].workflows"), "nothing is done in silence: {found}");
        let scope = UserScope {
            connection: ConnectionId(Uuid::nil()),
            allowed_groups: vec![members("Others").group],
            allowed_ous: Vec::new(),
            denied_groups: Vec::new(),
            denied_ous: Vec::new(),
        };
        let mut wider = current.clone();
        wider.policies[0].scope.push(scope);
        let found = summarize(&current.forbidden_changes(&own, &wider));
        assert!(found.starts_with("policies[One].scope[0].allowed_groups"), "{found}");
        for (edit, path) in [
            ((|next| next.policies[0].name = "Mine".into()) as fn(&mut RealmConfig), "policies[One].name"),
            (|next| next.policies[0].notices.user = false, "policies[One].notices"),
            (|next| next.policies[0].helpdesk.groups.push(members("Me")), "policies[One].helpdesk.groups"),
            (|next| next.policies[0].helpdesk.denied.push(members("You")), "policies[One].helpdesk.denied"),
            (|next| next.policies[1].lockout.threshold = 9, "policies[Other].lockout.threshold"),
            (|next| next.policies.swap(0, 1), "policies.order"),
            (|next| drop(next.policies.pop()), "policies[Other] (removed)"),
            (|next| next.policies.push(policy(PolicyId(Uuid::nil()), "New")), "policies[New] (added)"),
            (|next| next.general.organisation = "Mine".into(), "general.organisation"),
            (|next| next.administrators.push(group("Me", AdminRole::Full)), "administrators[CN=Me,DC=x]"),
        ] {
            let found = beyond(edit);
            assert!(found.starts_with(path), "{path}: {found}");
        }
    }
}

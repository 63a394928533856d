//! The roles of administrators in a configuration: at least one group must have the full role, and a policy's own
//! administrators may edit only part of it.
//!
//! An administrator who edits a policy can get into the accounts that it serves, by weaker questions or a workflow
//! that asks for less. So they may not add users to the policy, hide what is done, or make anybody an operator.
//! docs/roles.md has the reasons.

use super::{ConfigValidator, ObjectDifference, RealmConfig, ValidationError, differences};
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
    pub fn beyond_policies(&self, policies: &BTreeSet<PolicyId>, next: &Self) -> Vec<ObjectDifference> {
        let mut permitted = self.clone();
        for policy in permitted.policies.iter_mut().filter(|policy| policies.contains(&policy.id)) {
            if let Some(next) = next.policy(policy.id) {
                *policy = policy.edited_as(next);
            }
        }
        differences(&permitted, next)
    }
}

impl ManagementPolicy {
    /// Copies from `next` the fields that a policy administrator may edit. Every field is listed, so a new one does not
    /// compile until you decide who may edit it.
    fn edited_as(&self, next: &Self) -> Self {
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
        } = self;
        let workflows = if self.has_commands_of(next) { &next.workflows } else { &self.workflows };
        let reserved = |workflow: &Workflow| {
            let mut present = self.workflows.iter().filter(|present| is_reserved(present));
            present.find(|present| present.id == workflow.id)
        };
        let workflows = workflows.iter().map(|workflow| match reserved(workflow) {
            Some(present) => present.clone(),
            None => Workflow { notices: None, ..workflow.clone() },
        });
        let workflows = workflows.collect();
        // A reserved workflow was approved with the methods that it follows.
        let mut approved =
            self.workflows.iter().filter(|present| is_reserved(present)).flat_map(|one| &one.activities);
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
            helpdesk: HelpdeskPolicy {
                groups: groups.clone(),
                denied: denied.clone(),
                workflows: self.helpdesk_workflows_as(next).to_vec(),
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
    pub fn is_open_to(&self, activity: &Activity, workflow: &Workflow) -> bool {
        !is_reserved(workflow) && self.has_command_of(activity)
    }

    /// Whether every activity in `next` that runs a node command is already in this policy, unchanged.
    fn has_commands_of(&self, next: &Self) -> bool {
        let mut activities = next.workflows.iter().flat_map(|workflow| &workflow.activities);
        activities.all(|activity| self.has_command_of(activity))
    }

    /// Returns the helpdesk workflows of `next`, or the present ones if `next` adds or changes a step that runs a node
    /// command.
    fn helpdesk_workflows_as<'p>(&'p self, next: &'p Self) -> &'p [HelpdeskWorkflow] {
        let present = &self.helpdesk.workflows;
        let next = &next.helpdesk.workflows;
        let mut asking = next.iter().filter(|workflow| workflow.command().is_some());
        let is_there = asking.all(|workflow| present.iter().any(|one| one.first == workflow.first));
        if is_there { next } else { present }
    }

    /// Whether an activity runs no command of the nodes, or is in this policy unchanged.
    fn has_command_of(&self, activity: &Activity) -> bool {
        /// A custom activity, or the additions around a built-in one.
        fn own(activity: &Activity) -> (Option<&CustomActivity>, Option<&ActivityHooks>) {
            match activity {
                Activity::Custom(custom) => (Some(&**custom), None),
                built_in => (None, built_in.around()),
            }
        }
        let mut present = self.workflows.iter().flat_map(|workflow| &workflow.activities);
        activity.command().is_none() || present.any(|present| own(present) == own(activity))
    }
}

impl ConfigValidator {
    pub(super) fn administrators(&mut self, config: &RealmConfig) {
        for (index, group) in config.administrators.iter().enumerate() {
            self.connection_id(format!("administrators[{index}].connection"), group.connection);
            let AdminRole::PolicyAdministrator(policies) = &group.role else { continue };
            let at = format!("administrators[{index}].role");
            if policies.is_empty() {
                self.add(at, ValidationError::NoPolicy);
            } else if policies.iter().any(|id| config.policy(*id).is_none()) {
                self.add(at, ValidationError::UnknownPolicy);
            }
        }
        if !config.administrators.is_empty() && !config.has_full_role() {
            self.add("administrators".to_owned(), ValidationError::NoFullRole);
        }
    }

    /// The last group with the full role cannot be removed.
    pub(super) fn keeps_full_role(&mut self, before: &RealmConfig, after: &RealmConfig) {
        let is_gone = before.has_full_role() && after.administrators.is_empty();
        if is_gone {
            self.add("administrators".to_owned(), ValidationError::NoFullRole);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::authentication::lockout::LockoutSettings;
    use crate::config::admin_role::AdministratorGroup;
    use crate::config::{ConfigChange, DirectoryEndpoint, DomainConnection, summary};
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
            qa: QaPolicy::proposed(fresh),
            lockout: LockoutSettings::DEFAULT,
            password_rules: Vec::new(),
            workflows: Vec::new(),
            notices: NoticeRecipients::default(),
            helpdesk: HelpdeskPolicy::default(),
            enforcement: EnforcementRules::default(),
            methods: None,
            safeguards: Default::default(),
            first_password: Default::default(),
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
            let refused = realm.with(change).unwrap_err();
            assert_eq!((refused.len(), refused[0].field.as_str()), (1, "administrators"));
            assert!(refused[0].message.contains("at least one group with the full role"));
        }
        let none = RealmConfig { administrators: Vec::new(), ..realm };
        assert!(none.with(ConfigChange::RemovePolicy(OTHER)).is_ok(), "a realm of before stays editable");
    }

    #[test]
    fn a_policy_with_administrators_of_its_own_is_not_removed_under_them() {
        let mut realm = realm();
        realm.administrators.push(group("Ones", AdminRole::PolicyAdministrator([ONE].into())));
        assert!(realm.is_delegated(ONE) && !realm.is_delegated(OTHER));
        let refused = realm.with(ConfigChange::RemovePolicy(ONE)).unwrap_err();
        assert_eq!(refused[0].field, "administrators[1].role");
        assert!(realm.with(ConfigChange::RemovePolicy(OTHER)).is_ok());
    }

    #[test]
    fn an_administrator_of_a_policy_edits_it_and_neither_its_people_nor_its_operators() {
        let present = realm();
        let own = BTreeSet::from([ONE]);
        let beyond = |edit: fn(&mut RealmConfig)| {
            let mut next = present.clone();
            edit(&mut next);
            assert_ne!(next, present, "the edit is one");
            summary(&present.beyond_policies(&own, &next))
        };
        let nothing = summary(&[]);
        assert_eq!(beyond(|next| next.policies[0].lockout.threshold = 9), nothing);
        assert_eq!(beyond(|next| next.policies[0].qa.min_answer_length = 9), nothing);
        assert_eq!(beyond(|next| next.policies[0].helpdesk.tasks.clear()), nothing);
        let workflow = r#"[{"id":"00000000-0000-0000-0000-000000000005","name":"Reset","enabled":true,"tasks":["reset-password"]}]"#;
        let mut with_workflow = present.clone();
        with_workflow.policies[0].helpdesk.workflows = serde_json::from_str(workflow).unwrap();
        assert_eq!(summary(&present.beyond_policies(&own, &with_workflow)), nothing);
        let begin = |command: Option<&str>| {
            let command = command.map(|name| name.parse().unwrap());
            let first = CustomActivity { name: "Ticket".to_owned(), command, ..CustomActivity::default() };
            let mut next = with_workflow.clone();
            next.policies[0].helpdesk.workflows[0].first = Some(Box::new(first));
            next
        };
        assert_eq!(summary(&present.beyond_policies(&own, &begin(None))), nothing);
        let asking = begin(Some("ask_tickets"));
        let found = summary(&with_workflow.beyond_policies(&own, &asking));
        assert!(found.starts_with("policies[One].helpdesk.workflows"), "{found}");
        let mut renamed = asking.clone();
        renamed.policies[0].helpdesk.workflows[0].name = "Back to work".to_owned();
        assert_eq!(
            summary(&asking.beyond_policies(&own, &renamed)),
            nothing,
            "a command that is there stays"
        );
        let steps = |command: Option<&str>| {
            let command = command.map(|name| name.parse().unwrap());
            let around = ActivityHooks {
                script: "fn pre_load(run) {}".to_owned(),
                command,
                ..ActivityHooks::default()
            };
            let custom = CustomActivity {
                name: "Badge".to_owned(),
                command: around.command.clone(),
                ..CustomActivity::default()
            };
            let unlock = UnlockAccount { around: Some(Box::new(around)) };
            [Activity::Custom(Box::new(custom)), Activity::UnlockAccount(unlock)]
        };
        let with_step = |activity: Activity| {
            let mut next = present.clone();
            let fresh = || WorkflowId(Uuid::from_u128(9));
            let mut workflow = Workflow::defaults(fresh).remove(0);
            workflow.activities.push(activity);
            next.policies[0].workflows.push(workflow);
            summary(&present.beyond_policies(&own, &next))
        };
        for (free, runs_command) in steps(None).into_iter().zip(steps(Some("new_badge"))) {
            assert_eq!(with_step(free), nothing);
            let found = with_step(runs_command);
            assert!(found.starts_with("policies[One].workflows"), "{found}");
        }
        let mut silent = present.clone();
        let mut workflow = Workflow::defaults(|| WorkflowId(Uuid::from_u128(9))).remove(0);
        workflow.notices = Some(NoticeRecipients { user: false, administrators: false });
        silent.policies[0].workflows.push(workflow);
        let found = summary(&present.beyond_policies(&own, &silent));
        assert!(found.starts_with("policies[One].workflows") && found.contains("notices"), "{found}");
        let [free, _] = steps(None);
        let [runs_command, _] = steps(Some("new_badge"));
        let reserved = &silent.policies[0].workflows[0];
        let usual = Workflow { notices: None, ..reserved.clone() };
        assert!(silent.policies[0].is_open_to(&free, &usual));
        assert!(!silent.policies[0].is_open_to(&runs_command, &usual));
        assert!(!silent.policies[0].is_open_to(&free, reserved));
        let mut more = silent.clone();
        more.policies[0].workflows[0].activities.push(Activity::UnlockAccount(UnlockAccount::default()));
        let found = summary(&silent.beyond_policies(&own, &more));
        assert!(found.starts_with("policies[One].workflows"), "nothing is done in silence: {found}");
        let scope = UserScope {
            connection: ConnectionId(Uuid::nil()),
            allowed_groups: vec![members("Others").group],
            allowed_ous: Vec::new(),
            denied_groups: Vec::new(),
            denied_ous: Vec::new(),
        };
        let mut wider = present.clone();
        wider.policies[0].scope.push(scope);
        let found = summary(&present.beyond_policies(&own, &wider));
        assert!(found.starts_with("policies[One].scope[0].allowed_groups"), "{found}");
        for (edit, place) in [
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
            assert!(found.starts_with(place), "{place}: {found}");
        }
    }
}

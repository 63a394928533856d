//! The realm that the fakes begin with: its configuration and its users.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use super::{CONNECTION, FakeUser, POLICY};
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::*;
use passquorum_domain::directory::*;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::{QuestionId, WorkflowId};
use passquorum_domain::types::time::Span;
use passquorum_rules::rule::{ComplexityRule, LengthRule, Rule};
use uuid::Uuid;

pub(super) fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

pub(super) fn user(
    number: u8,
    account: &str,
    display_name: &str,
    password: &str,
    groups: &[&str],
) -> FakeUser {
    let reference =
        UserRef { connection: CONNECTION, guid: ObjectGuid([number; 16]), dc: "dc1.example.com".into() };
    let name = dn(&format!("CN={display_name},OU=Users,DC=example,DC=com"));
    let mut user = FakeUser::new(reference, name, account, password.to_owned());
    user.record.display_name = display_name.into();
    user.groups = groups.iter().map(|group| dn(group)).collect();
    user
}

/// The configuration of the realm.
pub(crate) fn config() -> RealmConfig {
    let mut config = RealmConfig::empty();
    config.general.organisation = "Example Works".into();
    config.connections.push(DomainConnection {
        id: CONNECTION,
        alias: "EXAMPLE".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    config
        .administrators
        .push(RoleScope { connection: CONNECTION, group: dn("CN=PQ Admins,DC=example,DC=com") }.into());
    config.helpdesk.push(RoleScope { connection: CONNECTION, group: dn("CN=PQ Helpdesk,DC=example,DC=com") });
    config.policies.push(policy());
    config
}

pub(crate) fn policy() -> ManagementPolicy {
    let question =
        |number, kind, text: &str| SecurityQuestion::new(QuestionId(Uuid::from_u128(number)), kind, text);
    let mut number = 100_u128;
    ManagementPolicy {
        id: POLICY,
        name: "Everyone".into(),
        scope: vec![UserScope {
            connection: CONNECTION,
            allowed_groups: vec![dn("CN=Staff,DC=example,DC=com")],
            allowed_ous: vec![],
            denied_groups: vec![],
            denied_ous: vec![],
        }],
        qa: QaPolicy {
            questions: vec![
                question(1, QuestionKind::Mandatory, "Which town were you born in?"),
                question(2, QuestionKind::Mandatory, "What was your first school called?"),
                question(3, QuestionKind::Optional, "What was your first pet called?"),
                question(4, QuestionKind::Optional, "Which film did you see first in a cinema?"),
            ],
            optional_to_register: 1,
            user_defined_to_register: 1,
            min_question_length: 10,
            min_answer_length: 3,
            reject_same_answer: true,
            reject_answer_in_question: true,
            keep_mandatory_answers: false,
        },
        lockout: LockoutSettings {
            threshold: 5,
            duration: Span::minutes(15),
            reset_after: Span::minutes(15),
        },
        notices: passquorum_domain::email::NoticeRecipients::default(),
        helpdesk: passquorum_domain::policy::helpdesk::HelpdeskPolicy::default(),
        enforcement: passquorum_domain::policy::enforcement::EnforcementRules::default(),
        methods: None,
        safeguards: Default::default(),
        first_password: Default::default(),
        email: Default::default(),
        connected_systems: Vec::new(),
        password_rules: vec![
            Rule::Length(LengthRule { min: 8, max: 64 }).into(),
            Rule::Complexity(ComplexityRule { min_kinds: 2, forbid_names: false }).into(),
        ],
        // A test adds any other workflows that it needs.
        workflows: Workflow::defaults(|| {
            number += 1;
            WorkflowId(Uuid::from_u128(number))
        })
        .into_iter()
        .take(5)
        .collect(),
    }
}

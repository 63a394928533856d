//! The form of a management policy.

use super::fixtures::{custom_activity, posted};
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::policy::helpdesk::{CallerVerification, HelpdeskTask, HelpdeskWorkflow, TaskOrder};
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::types::ids::{ConnectionId, PolicyId, WorkflowId};
use passquorum_rules::rule::{
    ComplexityRule, DictionaryRule, LengthRule, PropertiesRule, RepetitionRule, Rule, SequenceRule,
    SymmetryRule,
};
use passquorum_sites::admin::form::translations::TranslationLanguages;
use passquorum_sites::admin::policy::methods_form::MethodsContext;
use passquorum_sites::admin::policy::policy_form::{locate_problems, new_policy, read_policy, sections};
use uuid::Uuid;

fn realm() -> (RealmConfig, ManagementPolicy) {
    let connection = ConnectionId(Uuid::from_u128(1));
    let mut config = RealmConfig::empty();
    config.connections.push(DomainConnection {
        id: connection,
        alias: "EXAMPLE".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    let mut number = 0;
    let mut policy = new_policy(PolicyId(Uuid::from_u128(2)), || {
        number += 1;
        Uuid::from_u128(number)
    });
    policy.name = "Everyone".into();
    policy.scope.push(UserScope {
        connection,
        allowed_groups: vec![DistinguishedName::parse("CN=Staff,DC=x").unwrap()],
        allowed_ous: Vec::new(),
        denied_groups: Vec::new(),
        denied_ous: vec![DistinguishedName::parse("OU=Admins,DC=x").unwrap()],
    });
    (config, policy)
}

fn workflow() -> HelpdeskWorkflow {
    HelpdeskWorkflow {
        id: WorkflowId(Uuid::from_u128(77)),
        name: "New starter".into(),
        names: [("de".parse().unwrap(), "Neu hier")].into(),
        description: "On the first day.".into(),
        descriptions: [("de".parse().unwrap(), "Am ersten Tag.")].into(),
        enabled: false,
        tasks: TaskOrder::try_from(Vec::from_iter(HelpdeskTask::workflow_tasks())).unwrap(),
        first: Some(Box::new(custom_activity())),
    }
}

#[test]
fn a_form_that_is_sent_back_untouched_changes_nothing() {
    let (config, policy) = realm();
    let mut fields =
        posted(&sections(&policy, &config, &TranslationLanguages::default(), &MethodsContext::default()));
    assert_eq!(read_policy(&mut fields, &policy, &config, || Uuid::from_u128(99)), policy);
    assert!(fields.take_problems().is_empty());
}

#[test]
fn imported_settings_outside_the_form_are_preserved() {
    let (config, mut policy) = realm();
    policy.scope.push(UserScope { denied_ous: Vec::new(), ..policy.scope[0].clone() });
    policy.password_rules.push(Rule::Length(LengthRule { min: 9, max: 99 }).into());
    policy.lockout.duration.0 = 1_500;
    let verification =
        CallerVerification::with_mandatory_questions(1, passquorum_domain::types::time::Span(90_500));
    policy.helpdesk.verification = Some(verification);
    policy.helpdesk.tasks = HelpdeskTask::ALL.into();
    policy.helpdesk.workflows = vec![workflow()];
    let group = DistinguishedName::parse("CN=Guests,DC=x").unwrap();
    let except = vec![RoleScope { connection: policy.scope[0].connection, group }];
    policy.enforcement.registration = Some(ReminderRule { except, ..ReminderRule::for_days([5, 50]) });
    let mut fields =
        posted(&sections(&policy, &config, &TranslationLanguages::default(), &MethodsContext::default()));
    assert_eq!(read_policy(&mut fields, &policy, &config, || Uuid::from_u128(99)), policy);
}

#[test]
fn each_problem_of_the_configuration_finds_its_input() {
    let (config, mut policy) = realm();
    policy.name = String::new();
    policy.lockout.threshold = 0;
    policy.qa.min_answer_length = 0;
    policy.enforcement.password_expiry = Some(ReminderRule::for_days([]));
    let verification =
        CallerVerification::with_mandatory_questions(9, passquorum_domain::types::time::Span::hours(2));
    policy.helpdesk.verification = Some(verification);
    let mut first = custom_activity();
    first.controls[1].label = String::new();
    first.controls[2].labels = [("de".parse().unwrap(), "")].into();
    policy.helpdesk.workflows = vec![HelpdeskWorkflow {
        name: String::new(),
        names: [("de".parse().unwrap(), "")].into(),
        first: Some(Box::new(first)),
        ..workflow()
    }];
    policy.password_rules = vec![
        Rule::Length(LengthRule { min: 9, max: 3 }).into(),
        Rule::Complexity(ComplexityRule { min_kinds: 9, forbid_names: false }).into(),
        Rule::Repetition(RepetitionRule { in_a_row: None, anywhere: None, case_sensitive: false }).into(),
        Rule::Sequence(SequenceRule { max_len: 1, case_sensitive: false }).into(),
        Rule::Symmetry(SymmetryRule {
            refuse_whole: true,
            ends: Some(0),
            part: Some(999),
            case_sensitive: false,
        })
        .into(),
        Rule::Dictionary(DictionaryRule {
            words: ["x"].into_iter().collect(),
            anywhere: true,
            ..DictionaryRule::default()
        })
        .into(),
        Rule::Properties(PropertiesRule {
            attributes: [].into(),
            min_len: 0,
            reversed: false,
            substitutions: false,
        })
        .into(),
    ];
    let problems = config.with_change(ConfigChange::PutPolicy(Box::new(policy.clone()))).unwrap_err();
    let names: Vec<String> =
        sections(&policy, &config, &TranslationLanguages::default(), &MethodsContext::default())
            .into_iter()
            .flat_map(|section| section.inputs)
            .map(|input| input.name)
            .collect();
    let located = locate_problems(problems, &policy);
    assert_eq!(located.len(), 19);
    for problem in located {
        assert!(names.contains(&problem.field), "{} has no input", problem.field);
    }
}

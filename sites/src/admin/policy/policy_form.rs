//! Builds and reads the form of a management policy. Inputs are named by the paths that the configuration's validation
//! reports, so that each problem maps to its input.

use super::methods_form::{self, MethodsContext};
use super::{duplicates_by_key, enforcement_form, helpdesk_form, helpdesk_workflows, preset_comparison};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::preset::closest_preset;
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{scope_form, setting_inputs};
use crate::admin::passwords::rule_form::{self, DEFAULT_COMPLEXITY, DEFAULT_LENGTH};
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_domain::policy::helpdesk::HelpdeskPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::policy::workflow::{Identifier, Workflow, WorkflowKind};
use passquorum_domain::types::ids::{ConnectionId, PolicyId, QuestionId, WorkflowId};
use passquorum_rules::rule::Rule;
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::settings::general::LOCKOUT_SETTINGS;
use passquorum_sites_engine::settings::policy as settings;
use uuid::Uuid;

/// A new policy with default settings.
pub fn new_policy(id: PolicyId, mut new_uuid: impl FnMut() -> Uuid) -> ManagementPolicy {
    ManagementPolicy {
        id,
        name: String::new(),
        scope: Vec::new(),
        qa: QaPolicy::with_default_questions(|| QuestionId(new_uuid())),
        lockout: LockoutSettings::DEFAULT,
        notices: NoticeRecipients::default(),
        helpdesk: HelpdeskPolicy::default(),
        enforcement: EnforcementRules::default(),
        methods: None,
        safeguards: Safeguards::default(),
        first_password: Default::default(),
        email: Default::default(),
        connected_systems: Vec::new(),
        password_rules: vec![
            Rule::Length(DEFAULT_LENGTH).into(),
            Rule::Complexity(DEFAULT_COMPLEXITY).into(),
        ],
        workflows: Workflow::defaults(|| WorkflowId(new_uuid())),
    }
}

/// The sections with a policy's name and its users.
pub(crate) fn scope_sections(policy: &ManagementPolicy, config: &RealmConfig) -> Vec<FormSection> {
    let name = setting_inputs::inputs("", settings::POLICY_SETTINGS, policy);
    let mut sections = vec![FormSection::new("Policy", "", name).full_role_only()];
    sections.extend(config.user_connections().map(|connection| {
        let title = format!("Users in {}", connection.alias);
        let note =
            "The policy applies to these groups and OUs, including nested groups. Deny overrides allow.";
        let scope = policy.scope.iter().find(|scope| scope.connection == connection.id);
        let labels = ["Allowed groups", "Allowed OUs", "Denied groups", "Denied OUs"];
        let inputs = scope_form::inputs(&scope_field(connection.id), connection.id, scope, labels);
        let has_denials = scope.is_some_and(|scope| scope.denied_groups.len() + scope.denied_ous.len() > 0);
        FormSection::new(title, note, inputs)
            .with_advanced(|input| !has_denials && input.name.contains(".denied_"))
            .full_role_only()
    }));
    sections
}

/// The form with a policy's values: the first screen, then the rest under *Advanced*.
pub fn sections(
    policy: &ManagementPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
    methods: &MethodsContext,
) -> Vec<FormSection> {
    let mut sections = scope_sections(policy, config);
    sections.extend(methods_form::main_sections(policy, config, methods));
    sections.push(helpdesk_form::main_section(&policy.helpdesk));
    sections.push(enforcement_form::invitation_section(&policy.enforcement, config));

    let mut original = new_policy(policy.id, Uuid::nil);
    // The classic preset sets no password rules, and the set-up starts from other ones than this site.
    if policy.password_rules == default_policy::password_rules() {
        original.password_rules = default_policy::password_rules();
    }
    let preset = closest_preset(policy);
    preset.apply(&mut original, false);
    // Only a policy with questions has their settings in its form.
    if let Some(list) = &mut original.methods {
        list.offered = vec![ListedMethod::Questions];
    }
    let advanced = advanced_sections(policy, config, languages);
    let original = advanced_sections(&original, config, languages);
    sections.push(preset_comparison::heading(&sections, &advanced, preset, &original));
    sections.extend(advanced);
    sections
}

fn advanced_sections(
    policy: &ManagementPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> Vec<FormSection> {
    let rules = rule_sections(policy, config, languages);
    let mut email = FormSection::new(
        "Notifications",
        "Who gets an email after a reset or another workflow. Requires a mail server.",
        setting_inputs::inputs("notices", settings::NOTIFICATION_SETTINGS, &policy.notices),
    );
    if config.general.email.is_some() && config.policy(policy.id).is_some() {
        let path = format!("/admin/mail/policies/{}", policy.id);
        email.links.push((path, "Email sender, logo and texts".to_owned()));
    }
    let questions = setting_inputs::inputs("qa", settings::QUESTION_SETTINGS, &policy.qa);
    let questions = policy.uses_questions().then(|| FormSection::new("Security questions", "", questions));
    let lockout = FormSection::new(
        "Lockout",
        "Failed attempts are counted across all nodes.",
        setting_inputs::inputs("lockout", LOCKOUT_SETTINGS, &policy.lockout),
    );
    let workflows = policy.workflows.iter().map(|workflow| {
        let description = Workflow::current_wording(&workflow.description);
        EditInput::checkbox(workflow_field(workflow), workflow.display_name(), description, workflow.enabled)
    });
    let mut helpdesk = helpdesk_form::advanced_sections(policy, config);
    helpdesk.extend(helpdesk_workflows::sections(&policy.helpdesk.workflows, languages));
    let first_password = FormSection::new(
        "First password of new employees",
        "",
        setting_inputs::inputs("first_password", settings::FIRST_PASSWORD, &policy.first_password),
    );
    let tabs: [(&'static str, Vec<FormSection>); 8] = [
        ("Password rules", rules.into_iter().chain(systems_section(policy, config)).collect()),
        ("Verification", methods_form::advanced_sections(policy, config)),
        ("Questions", questions.into_iter().collect()),
        ("Lockout", vec![lockout]),
        ("Workflows", vec![FormSection::new("Workflows", "What users can start.", workflows.collect())]),
        ("Helpdesk", helpdesk),
        ("First password", vec![first_password.full_role_only()]),
        (
            "Emails",
            vec![email.full_role_only(), enforcement_form::expiry_section(&policy.enforcement, config)],
        ),
    ];
    let tabs = tabs.into_iter();
    tabs.flat_map(|(tab, sections)| sections.into_iter().map(move |section| section.in_tab(tab))).collect()
}

fn rule_sections(
    policy: &ManagementPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> Vec<FormSection> {
    let is_replaced = config.is_overridden(&policy.password_policy());
    let note = if is_replaced {
        "These rules apply to no user, because a password policy replaces them. Change that policy on the Passwords page."
    } else if config.general.passwords.policies.is_empty() {
        "They apply in addition to the password rules of the domain."
    } else {
        "They apply in addition to the password rules of the domain, unless a policy on the Passwords page applies to the user."
    };
    let rules =
        rule_form::sections(rule_form::RuleOwner::ManagementPolicy, &policy.password_rules, languages);
    let mut sections = vec![FormSection::note("Password rules", &[note.to_owned()])];
    sections.extend(rules.into_iter().map(|section| section.with_advanced(|_| is_replaced)));
    sections
}

fn system_field(name: &Identifier) -> String {
    format!("{}.{name}", settings::CONNECTED_SYSTEMS.field)
}

fn systems_section(policy: &ManagementPolicy, config: &RealmConfig) -> Option<FormSection> {
    let inputs = config.general.passwords.connected_systems.iter().map(|system| {
        let is_used = policy.connected_systems.contains(&system.name);
        EditInput::checkbox(system_field(&system.name), &system.label, system.name.as_str(), is_used)
    });
    let setting = settings::CONNECTED_SYSTEMS;
    Some(FormSection::new(setting.label, setting.hint, inputs.collect()).full_role_only())
        .filter(|section| !section.inputs.is_empty())
}

/// Keeps the stored order, so that an untouched section is no change.
fn read_systems(fields: &FormReader, current: &ManagementPolicy, config: &RealmConfig) -> Vec<Identifier> {
    let all = config.general.passwords.connected_systems.iter().map(|system| &system.name);
    let names =
        current.connected_systems.iter().chain(all.filter(|name| !current.connected_systems.contains(name)));
    names.filter(|name| fields.is_checked(&system_field(name))).cloned().collect()
}

/// Reads [`scope_sections`] back.
pub(crate) fn read_name_and_scope(
    fields: &mut FormReader,
    current: &ManagementPolicy,
    config: &RealmConfig,
) -> ManagementPolicy {
    let scopes = config
        .user_connections()
        .map(|connection| scope_form::read(fields, &scope_field(connection.id), connection.id));
    let edited_scopes = scopes.flatten().collect::<Vec<_>>();
    let scope = edited_scopes
        .into_iter()
        .chain(duplicates_by_key(&current.scope, |scope| scope.connection))
        .collect();
    ManagementPolicy { scope, ..setting_inputs::read(fields, "", settings::POLICY_SETTINGS, current) }
}

fn scope_field(connection: ConnectionId) -> String {
    format!("scope.{connection}")
}

/// Names a workflow's input by its kind, which is unique in a policy. Custom workflows are named by id.
fn workflow_field(workflow: &Workflow) -> String {
    match workflow.kind {
        WorkflowKind::Custom => format!("workflow.{}", workflow.id),
        kind => format!("workflow.{kind:?}"),
    }
}

/// Reads the policy from the form. An invalid value leaves its setting unchanged and is recorded as a problem in
/// `fields`. The questions and the workflows' activities are not in this form and stay unchanged.
pub fn read_policy(
    fields: &mut FormReader,
    current: &ManagementPolicy,
    config: &RealmConfig,
    new_uuid: impl FnMut() -> Uuid,
) -> ManagementPolicy {
    let read_enabled = |workflow: &Workflow| Workflow {
        enabled: fields.is_checked(&workflow_field(workflow)),
        ..workflow.clone()
    };
    let workflows = current.workflows.iter().map(read_enabled).collect();
    let mut policy = ManagementPolicy {
        workflows,
        password_rules: rule_form::read_rules(fields, &current.password_rules)
            .into_iter()
            .map(|(_, rule)| rule)
            .collect(),
        lockout: setting_inputs::read(fields, "lockout", LOCKOUT_SETTINGS, &current.lockout),
        notices: setting_inputs::read(fields, "notices", settings::NOTIFICATION_SETTINGS, &current.notices),
        helpdesk: helpdesk_form::read_helpdesk(fields, &current.helpdesk, config, new_uuid),
        enforcement: enforcement_form::read_rules(fields, config),
        connected_systems: read_systems(fields, current, config),
        ..read_name_and_scope(fields, current, config)
    };
    // The form of a policy without questions lacks their settings.
    if !fields.fields_with_prefix("qa.").is_empty() {
        policy.qa = setting_inputs::read(fields, "qa", settings::QUESTION_SETTINGS, &current.qa);
    }
    methods_form::read_into(fields, current, &mut policy);
    policy
}

/// Maps the configuration's problems with this policy to the form's inputs.
pub fn locate_problems(problems: Vec<ConfigProblem>, policy: &ManagementPolicy) -> Vec<ConfigProblem> {
    problems
        .into_iter()
        .map(|problem| ConfigProblem { field: input_name(&problem.field, policy), ..problem })
        .collect()
}

fn input_name(field: &str, policy: &ManagementPolicy) -> String {
    let path =
        field.strip_prefix("policies[").and_then(|rest| rest.split_once("].")).map_or(field, |(_, p)| p);
    let rule = path.strip_prefix("password_rules");
    let rule =
        rule.and_then(|rule| rule_form::input_name(rule, &rule_form::prefixes(&policy.password_rules)));
    rule.or_else(|| helpdesk_workflows::input_name(path))
        .or_else(|| scope_input_name(path, policy))
        .unwrap_or_else(|| path.replace("methods.offered", "methods.needs.methods"))
}

/// Maps the path of a group or an OU to its input. Each domain has its own inputs.
fn scope_input_name(path: &str, policy: &ManagementPolicy) -> Option<String> {
    let entry = |prefix: &str| path.strip_prefix(prefix)?.strip_prefix('[')?.split_once("].");
    if let Some((index, part)) = entry("scope") {
        let scope = policy.scope.get(index.parse::<usize>().ok()?)?;
        return Some(format!("{}.{}", scope_field(scope.connection), part.split('[').next()?));
    }
    let rules = &policy.enforcement;
    let except =
        |rule: &Option<ReminderRule>| rule.as_ref().map(|rule| rule.except.clone()).unwrap_or_default();
    let privileged = policy.method_list().privileged.map(|privileged| privileged.groups);
    let groups = [
        ("methods.privileged.groups", privileged.unwrap_or_default()),
        ("safeguards.protected_groups", policy.safeguards.protected_groups.clone()),
        ("safeguards.deputies", policy.safeguards.deputies.clone()),
        ("helpdesk.groups", policy.helpdesk.groups.clone()),
        ("helpdesk.denied", policy.helpdesk.denied.clone()),
        ("enforcement.registration.except", except(&rules.registration)),
        ("enforcement.password_expiry.except", except(&rules.password_expiry)),
    ];
    groups.iter().find_map(|(prefix, groups)| {
        let (index, _) = entry(prefix)?;
        Some(format!("{prefix}.{}", groups.get(index.parse::<usize>().ok()?)?.connection))
    })
}

//! The methods of a policy, and the attack paths that result.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::requirement::{privileged_inputs, read_privileged, read_requirement};
use crate::admin::form::{checkboxes, setting_inputs};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::policy::methods::{ListedMethod, MethodList};
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_sites_engine::configuration::attack_paths::AttackPathAnalysis;
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::settings::factors::REQUIREMENT_SETTINGS;
use passquorum_sites_engine::settings::policy::{FIRST_PASSWORD, OFFERED_METHODS, QUESTIONS_UNTIL};
use std::collections::BTreeMap;

const FIELD_PREFIX: &str = "methods";
const REQUIREMENT_PREFIX: &str = "methods.needs";
const METHOD_COUNT_FIELD: &str = "methods.needs.methods";
/// The time that the form proposes for users to move away from questions, and their reminders in days.
const DEFAULT_MIGRATION_PERIOD: Span = Span::days(90);
const DEFAULT_REMINDER_DAYS: [u16; 3] = [14, 45, 75];

/// What the form needs to know beyond the configuration.
#[derive(Default)]
pub struct MethodsContext {
    /// The realm's settings, with the address that passkeys would get.
    pub(crate) factors: FactorSettings,
    now: Timestamp,
    operator_reach: BTreeMap<PolicyId, u64>,
}

impl MethodsContext {
    pub(crate) fn new(ports: &Ports, config: &RealmConfig) -> Self {
        let state = ports.consensus.local_state();
        let operator_reach =
            config.policies.iter().map(|policy| (policy.id, state.operator_reach(policy.id))).collect();
        Self {
            factors: default_policy::factors_for_first_node(ports, config),
            now: ports.now(),
            operator_reach,
        }
    }
}

pub(super) fn main_sections(
    policy: &ManagementPolicy,
    config: &RealmConfig,
    context: &MethodsContext,
) -> Vec<FormSection> {
    let mut list = policy.method_list();
    let factors = checkboxes::factor_options(&context.factors, list.factors()).into_iter();
    let basic = [
        (
            ListedMethod::EmailCode,
            "Code by email",
            "Sent to the user's private address, or else to the one in the directory.",
        ),
        (ListedMethod::Questions, "Security questions", "Weak: others can guess or look up the answers."),
    ];
    let options = factors
        .map(|(factor, label)| (ListedMethod::Factor(factor), label, ""))
        .chain(basic.map(|(method, label, hint)| (method, label.to_owned(), hint)));
    let checkbox = |(method, label, hint): (ListedMethod, String, &str)| {
        EditInput::checkbox(
            format!("{FIELD_PREFIX}.offered.{method}"),
            &label,
            hint,
            list.offered.contains(&method),
        )
    };
    let mut offered: Vec<_> = options.map(checkbox).collect();
    let requirement = setting_inputs::inputs(REQUIREMENT_PREFIX, REQUIREMENT_SETTINGS, &list.needs);
    offered.extend(requirement.into_iter().filter(|input| input.name == METHOD_COUNT_FIELD));
    if policy.uses_questions() {
        if list.offers_questions() {
            list.questions_until = Some(Date::from_timestamp(context.now.plus(DEFAULT_MIGRATION_PERIOD)));
        }
        offered.extend(setting_inputs::inputs(FIELD_PREFIX, &[QUESTIONS_UNTIL], &list));
    }
    let operator_reach = context.operator_reach.get(&policy.id).copied().unwrap_or_default();
    let attack_paths = AttackPathAnalysis::new(config, context.now).table(policy, operator_reach);
    vec![
        FormSection::new("Methods", methods_note(policy, context), offered),
        FormSection::note("The weakest way in, as last saved", &[]).with_attack_table(attack_paths),
    ]
}

pub(super) fn advanced_sections(policy: &ManagementPolicy, config: &RealmConfig) -> Vec<FormSection> {
    let list = policy.method_list();
    let mut requirement = setting_inputs::inputs(REQUIREMENT_PREFIX, REQUIREMENT_SETTINGS, &list.needs);
    requirement.retain(|input| input.name != METHOD_COUNT_FIELD);
    vec![
        FormSection::new("What a reset needs", "", requirement),
        FormSection::new(
            "Privileged users",
            "",
            privileged_inputs(FIELD_PREFIX, list.privileged.as_ref(), config),
        )
        .collapsible(),
    ]
}

fn methods_note(policy: &ManagementPolicy, context: &MethodsContext) -> String {
    let mut note = OFFERED_METHODS.hint.to_owned();
    let overriding: Vec<_> = policy.overriding_workflows().map(Workflow::display_name).collect();
    if !overriding.is_empty() {
        note = format!("{note} These workflows override the list: {}.", overriding.join(", "));
    }
    if policy.has_derived_list() {
        note.push_str(" Once you change the list, the built-in workflows and the helpdesk follow it.");
    }
    if !context.factors.has_passkeys() {
        note.push_str(
            " Passkeys need a host name for the sites; enter their address on the Strong methods page.",
        );
    }
    note
}

/// Reads the methods and the first password into `next`. A derived list is stored only if the administrator has changed it.
pub(super) fn read_into(fields: &mut FormReader, current: &ManagementPolicy, next: &mut ManagementPolicy) {
    next.first_password =
        setting_inputs::read(fields, "first_password", FIRST_PASSWORD, &current.first_password);
    let current_list = current.method_list();
    let mut list = MethodList {
        offered: checkboxes::read(fields, FIELD_PREFIX, &OFFERED_METHODS, &current_list.offered),
        needs: read_requirement(fields, REQUIREMENT_PREFIX),
        privileged: read_privileged(fields, FIELD_PREFIX),
        questions_until: None,
    };
    if !list.offers_questions() {
        list = setting_inputs::read(fields, FIELD_PREFIX, &[QUESTIONS_UNTIL], &list);
    }
    if list == current_list {
        return;
    }
    if list.questions_until.is_some() && current_list.questions_until.is_none() {
        next.enforcement.registration.get_or_insert_with(|| ReminderRule::for_days(DEFAULT_REMINDER_DAYS));
    }
    next.set_methods(list);
}

//! Shows a policy's helpdesk settings as sections of its form, and reads them back.

use super::helpdesk_workflows;
use crate::admin::form::fields::FormReader;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::{checkboxes, setting_inputs};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskPolicy};
use passquorum_sites_engine::settings::helpdesk as settings;
use uuid::Uuid;

const FIELD_PREFIX: &str = "helpdesk";
const GROUPS_FIELD: &str = "helpdesk.groups";
const DENIED_GROUPS_FIELD: &str = "helpdesk.denied";
const VERIFICATION_PREFIX: &str = "helpdesk.verification";
const VERIFICATION_MODE_FIELD: &str = "helpdesk.verification.how";
const CHARACTERS_FIELD: &str = "helpdesk.verification.characters";
/// The actions on the first screen.
const MAIN_TASK_FIELDS: [&str; 5] = [
    "helpdesk.tasks.unlock-profile",
    "helpdesk.tasks.assign-passcode",
    "helpdesk.tasks.reset-password",
    "helpdesk.tasks.unlock-account",
    "helpdesk.tasks.remove-method",
];
const QUESTION_FIELDS: [&str; 5] = [
    "helpdesk.tasks.enforce-update",
    "helpdesk.verification.from",
    "helpdesk.verification.questions",
    VERIFICATION_MODE_FIELD,
    CHARACTERS_FIELD,
];
/// The number of characters that the form proposes.
const DEFAULT_CHARACTER_COUNT: u32 = 3;
const VERIFICATION_MODE_OPTIONS: [(&str, &str); 3] = [
    ("types", "The operator types the answer"),
    ("characters", "The operator types some characters of the answer"),
    ("sees", "The operator sees the answer and compares"),
];

/// How answers are compared, and how many characters of each.
fn caller_check_inputs(check: CallerCheck) -> [EditInput; 2] {
    let (value, characters) = match check {
        CallerCheck::OperatorTypes => ("types", DEFAULT_CHARACTER_COUNT),
        CallerCheck::Characters(count) => ("characters", count),
        CallerCheck::OperatorSees => ("sees", DEFAULT_CHARACTER_COUNT),
    };
    let options = VERIFICATION_MODE_OPTIONS.map(|(key, label)| (key.to_owned(), label.to_owned())).into();
    let choice = InputControl::Choice { value: value.to_owned(), options };
    [
        setting_inputs::custom_input(VERIFICATION_PREFIX, &settings::ANSWER_COMPARISON, choice),
        EditInput::number(
            CHARACTERS_FIELD,
            "Characters of each answer",
            "1 to 8. Used when the operator types some characters of the answer. Their positions are random.",
            characters,
        ),
    ]
}

pub(super) fn main_section(helpdesk: &HelpdeskPolicy) -> FormSection {
    let mut inputs = setting_inputs::inputs(FIELD_PREFIX, settings::TASK_SETTINGS, helpdesk);
    inputs.retain(|input| MAIN_TASK_FIELDS.contains(&input.name.as_str()));
    let checkbox = InputControl::Checkbox(helpdesk.verification.is_some());
    inputs.push(setting_inputs::custom_input(FIELD_PREFIX, &settings::VERIFICATION_REQUIRED, checkbox));
    inputs.extend(setting_inputs::inputs(FIELD_PREFIX, &[settings::MANUAL_VERIFICATION], helpdesk));
    let note = "What helpdesk operators may do for these users. Choose the operators on the Roles page. More actions are under Advanced.";
    FormSection::new("Helpdesk", note, inputs)
}

pub(super) fn advanced_sections(policy: &ManagementPolicy, config: &RealmConfig) -> Vec<FormSection> {
    let helpdesk = &policy.helpdesk;
    let verification = helpdesk.verification.unwrap_or(CallerVerification::FORM_DEFAULT);
    let mut tasks = setting_inputs::inputs(FIELD_PREFIX, settings::TASK_SETTINGS, helpdesk);
    tasks.retain(|input| !MAIN_TASK_FIELDS.contains(&input.name.as_str()));
    let mut inputs =
        setting_inputs::inputs(VERIFICATION_PREFIX, settings::VERIFICATION_SETTINGS, &verification);
    inputs.extend(caller_check_inputs(verification.check));
    let mut factors = checkboxes::factor_options(&config.general.factors, &helpdesk.caller_factors);
    factors.retain(|(factor, _)| !factor.traits().needs_browser);
    inputs.extend(checkboxes::inputs(
        FIELD_PREFIX,
        &settings::CALLER_FACTORS,
        factors,
        &helpdesk.caller_factors,
    ));
    let note = "Members of these groups may help the users of this policy only. Helpdesk operators under Roles may help the users of every policy.";
    let groups = FormSection::new("Operators", note, group_inputs(GROUPS_FIELD, config, &helpdesk.groups));
    let note = "Members of these groups may not help the users of this policy, even if they may help all others. If a group in this list no longer exists in its domain, no operator of that domain may help these users.";
    let denied = FormSection::new(
        "Denied operators",
        note,
        group_inputs(DENIED_GROUPS_FIELD, config, &helpdesk.denied),
    );
    let asks_questions = policy.uses_questions() || verification.questions > 0;
    let is_unused = |input: &EditInput| !asks_questions && QUESTION_FIELDS.contains(&input.name.as_str());
    let denied = if helpdesk.denied.is_empty() { denied.collapsible() } else { denied };
    vec![
        groups.full_role_only(),
        denied.full_role_only(),
        FormSection::new("More helpdesk actions", "", tasks).with_advanced(is_unused),
        FormSection::new("Caller verification", "Applies if operators must verify the caller first.", inputs)
            .with_advanced(is_unused),
    ]
}

/// Reads the sections back, and the workflows.
pub(crate) fn read_helpdesk(
    fields: &mut FormReader,
    current: &HelpdeskPolicy,
    config: &RealmConfig,
    new_uuid: impl FnMut() -> Uuid,
) -> HelpdeskPolicy {
    let before = current.verification.unwrap_or(CallerVerification::FORM_DEFAULT);
    let characters = fields.number(CHARACTERS_FIELD, DEFAULT_CHARACTER_COUNT);
    let verification = CallerVerification {
        check: match fields.raw(VERIFICATION_MODE_FIELD) {
            "characters" => CallerCheck::Characters(characters),
            "sees" => CallerCheck::OperatorSees,
            _ => CallerCheck::OperatorTypes,
        },
        ..setting_inputs::read(fields, VERIFICATION_PREFIX, settings::VERIFICATION_SETTINGS, &before)
    };
    HelpdeskPolicy {
        groups: read_groups(fields, GROUPS_FIELD, config),
        denied: read_groups(fields, DENIED_GROUPS_FIELD, config),
        workflows: helpdesk_workflows::read_workflows(fields, &current.workflows, new_uuid),
        verification: fields.is_checked(VERIFICATION_PREFIX).then_some(verification),
        caller_factors: checkboxes::read(
            fields,
            FIELD_PREFIX,
            &settings::CALLER_FACTORS,
            &current.caller_factors,
        ),
        ..setting_inputs::read(
            fields,
            FIELD_PREFIX,
            &[settings::TASK_SETTINGS, &[settings::MANUAL_VERIFICATION]].concat(),
            current,
        )
    }
}

//! Builds and reads the sections of a policy's form with its enforcement rules.

use crate::admin::form::fields::FormReader;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::enforcement::{EnforcementRules, ReminderRule};
use passquorum_sites_engine::settings::policy as settings;
use std::collections::BTreeSet;

const FIELD_PREFIX: &str = "enforcement";
const REGISTRATION_PREFIX: &str = "enforcement.registration";
const PASSWORD_EXPIRY_PREFIX: &str = "enforcement.password_expiry";
const SENDING_NOTE: &str =
    "Requires a mail server. A daily task sends these emails to the addresses in the directory.";
/// The form's defaults, in days.
pub(crate) const DEFAULT_DAYS_AFTER_INVITATION: [u16; 2] = [7, 21];
const DEFAULT_DAYS_BEFORE_EXPIRY: [u16; 3] = [1, 3, 14];

pub(super) fn invitation_section(rules: &EnforcementRules, config: &RealmConfig) -> FormSection {
    let mut inputs = vec![
        setting_inputs::custom_input(
            FIELD_PREFIX,
            &settings::REGISTRATION_REMINDER,
            InputControl::Checkbox(rules.registration.is_some()),
        ),
        days_input(
            REGISTRATION_PREFIX,
            "Registration reminders, in days",
            "Days after the invitation, such as 7, 21. Leave empty to send no reminders.",
            rules.registration.as_ref(),
            &DEFAULT_DAYS_AFTER_INVITATION,
        ),
    ];
    inputs.extend(exclusion_inputs(REGISTRATION_PREFIX, "Not invited", rules.registration.as_ref(), config));
    let has_exclusions = rules.registration.as_ref().is_some_and(|rule| !rule.except.is_empty());
    FormSection::new("Invitations", SENDING_NOTE, inputs)
        .with_advanced(|input| !has_exclusions && input.lookup.is_some())
}

pub(super) fn expiry_section(rules: &EnforcementRules, config: &RealmConfig) -> FormSection {
    let checkbox = InputControl::Checkbox(rules.password_expiry.is_some());
    let mut inputs = vec![
        setting_inputs::custom_input(FIELD_PREFIX, &settings::EXPIRY_REMINDER, checkbox),
        days_input(
            PASSWORD_EXPIRY_PREFIX,
            "Expiry reminders, in days",
            "Days before the password expires, such as 14, 3, 1. If the daily task does not run on such a day, the reminder is sent earlier.",
            rules.password_expiry.as_ref(),
            &DEFAULT_DAYS_BEFORE_EXPIRY,
        ),
    ];
    inputs.extend(exclusion_inputs(
        PASSWORD_EXPIRY_PREFIX,
        "Not reminded",
        rules.password_expiry.as_ref(),
        config,
    ));
    FormSection::new("Password expiry reminders", SENDING_NOTE, inputs)
}

fn days_input(
    prefix: &str,
    label: &str,
    hint: &str,
    rule: Option<&ReminderRule>,
    defaults: &[u16],
) -> EditInput {
    let numbers: Vec<u16> =
        rule.map_or_else(|| defaults.to_vec(), |rule| rule.days.iter().copied().collect());
    let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
    EditInput::line(format!("{prefix}.days"), label, hint, &numbers.join(", "))
}

fn exclusion_inputs(
    prefix: &str,
    label: &str,
    rule: Option<&ReminderRule>,
    config: &RealmConfig,
) -> Vec<EditInput> {
    let groups = rule.map(|rule| rule.except.as_slice()).unwrap_or_default();
    let mut inputs = group_inputs(&format!("{prefix}.except"), config, groups);
    for input in &mut inputs {
        input.label = format!("{label}: {}", input.label);
    }
    inputs
}

/// Reads both sections back.
pub(crate) fn read_rules(fields: &mut FormReader, config: &RealmConfig) -> EnforcementRules {
    EnforcementRules {
        registration: read_rule(fields, REGISTRATION_PREFIX, config),
        password_expiry: read_rule(fields, PASSWORD_EXPIRY_PREFIX, config),
    }
}

fn read_rule(fields: &mut FormReader, prefix: &str, config: &RealmConfig) -> Option<ReminderRule> {
    if !fields.is_checked(prefix) {
        return None;
    }
    let field = format!("{prefix}.days");
    let input = fields.values(&field);
    let numbers = input.iter().flat_map(|value| value.split_whitespace());
    let days: Result<BTreeSet<u16>, _> = numbers.map(str::parse).collect();
    if days.is_err() {
        fields.add_problem(&field, "use whole numbers of days with commas between them, such as 7, 30");
    }
    Some(ReminderRule {
        days: days.unwrap_or_default(),
        except: read_groups(fields, &format!("{prefix}.except"), config),
    })
}

//! Shows a policy's helpdesk settings as sections of its form, and reads them back.

use super::helpdesk_workflows;
use crate::admin::form::fields::Fields;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::{Control, Input, Section};
use crate::admin::form::{checkboxes, described};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::helpdesk::{CallerCheck, CallerVerification, HelpdeskPolicy};
use passquorum_sites_engine::configuration::settings::helpdesk as settings;
use uuid::Uuid;

const AT: &str = "helpdesk";
const GROUPS: &str = "helpdesk.groups";
const DENIED: &str = "helpdesk.denied";
const VERIFICATION: &str = "helpdesk.verification";
const HOW: &str = "helpdesk.verification.how";
const CHARACTERS: &str = "helpdesk.verification.characters";
/// The number of characters that the form proposes.
const USUAL_CHARACTERS: u32 = 3;
const HOW_OPTIONS: [(&str, &str); 3] = [
    ("types", "The operator types the answer"),
    ("characters", "The operator types some characters of the answer"),
    ("sees", "The operator sees the answer and compares"),
];

/// How answers are compared, and how many characters of each.
fn how(how: CallerCheck) -> [Input; 2] {
    let (value, characters) = match how {
        CallerCheck::OperatorTypes => ("types", USUAL_CHARACTERS),
        CallerCheck::Characters(count) => ("characters", count),
        CallerCheck::OperatorSees => ("sees", USUAL_CHARACTERS),
    };
    let options = HOW_OPTIONS.map(|(key, label)| (key.to_owned(), label.to_owned())).into();
    let choice = Control::Choice { value: value.to_owned(), options };
    [
        described::own(VERIFICATION, &settings::HOW, choice),
        Input::number(
            CHARACTERS,
            "Characters of each answer",
            "1 to 8. Used when the operator types some characters of the answer. Their positions are random.",
            characters,
        ),
    ]
}

/// The sections with a policy's values: who works there, and what they may do.
pub(crate) fn sections(helpdesk: &HelpdeskPolicy, config: &RealmConfig) -> [Section; 4] {
    let verification = helpdesk.verification.unwrap_or(CallerVerification::PROPOSED);
    let tasks =
        Section::new("What the helpdesk may do", "", described::inputs(AT, settings::TASKS, helpdesk));
    let verifies = Control::Check(helpdesk.verification.is_some());
    let mut inputs = vec![described::own(AT, &settings::VERIFIES, verifies)];
    inputs.extend(described::inputs(VERIFICATION, settings::VERIFICATION, &verification));
    inputs.extend(how(verification.how));
    let mut factors = checkboxes::factors(&config.general.factors, &helpdesk.caller_factors);
    factors.retain(|(factor, _)| !factor.traits().needs_browser);
    inputs.extend(checkboxes::inputs(AT, &settings::CALLER_FACTORS, factors, &helpdesk.caller_factors));
    inputs.extend(described::inputs(AT, &[settings::ANOTHER_WAY], helpdesk));
    let note = "Members of these groups may help the users of this policy only. Helpdesk operators under Roles may help the users of every policy.";
    let groups = Section::new("Helpdesk", note, group_inputs(GROUPS, config, &helpdesk.groups));
    let note = "Members of these groups may not help the users of this policy, even if they may help all others. If a group in this list no longer exists in its domain, no operator of that domain may help these users.";
    let denied =
        Section::new("Operators who may not help", note, group_inputs(DENIED, config, &helpdesk.denied));
    [groups.reserved(), denied.reserved(), tasks, Section::new("Caller verification", "", inputs).folded()]
}

/// Reads [`sections`] back, and the workflows.
pub(crate) fn read(
    fields: &mut Fields,
    present: &HelpdeskPolicy,
    config: &RealmConfig,
    fresh: impl FnMut() -> Uuid,
) -> HelpdeskPolicy {
    let before = present.verification.unwrap_or(CallerVerification::PROPOSED);
    let characters = fields.number(CHARACTERS, USUAL_CHARACTERS);
    let verification = CallerVerification {
        how: match fields.raw(HOW) {
            "characters" => CallerCheck::Characters(characters),
            "sees" => CallerCheck::OperatorSees,
            _ => CallerCheck::OperatorTypes,
        },
        ..described::read(fields, VERIFICATION, settings::VERIFICATION, &before)
    };
    HelpdeskPolicy {
        groups: read_groups(fields, GROUPS, config),
        denied: read_groups(fields, DENIED, config),
        workflows: helpdesk_workflows::read(fields, &present.workflows, fresh),
        verification: fields.is_checked(VERIFICATION).then_some(verification),
        caller_factors: checkboxes::read(fields, AT, &settings::CALLER_FACTORS, &present.caller_factors),
        ..described::read(fields, AT, &[settings::TASKS, &[settings::ANOTHER_WAY]].concat(), present)
    }
}

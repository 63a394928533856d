//! A step as JSON for programs: the texts and fields of its page. `sites/tests/sites/api/steps.rs` compares both.

use super::outcome::EndPage;
use crate::connected_systems::results::SystemReport;
use crate::visitor::step_form::{self, InputKind, Legend, Paragraph, StepButton, StepForm};
use serde::Serialize;

#[derive(Debug, Serialize)]
pub struct StepJson {
    /// The activity's name in the configuration.
    kind: String,
    title: String,
    /// The paragraphs of the page.
    text: Vec<String>,
    fields: Vec<FieldJson>,
}

#[derive(Debug, Serialize)]
pub(super) struct EndJson {
    /// `done`, or `unknown` if the directory did not answer.
    outcome: &'static str,
    /// Whether the directory shows the changes of the account.
    #[serde(skip_serializing_if = "Option::is_none")]
    confirmed: Option<bool>,
    title: String,
    text: Vec<String>,
    /// What the user types at the computer of an offline reset.
    #[serde(skip_serializing_if = "Option::is_none")]
    response: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    systems: Vec<SystemReport>,
    /// Whether the field `password` tries the failed systems again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    retry: bool,
}

/// A field or a button.
#[derive(Debug, Serialize)]
struct FieldJson {
    name: String,
    label: String,
    #[serde(flatten)]
    input: InputKindJson,
    secret: bool,
    required: bool,
    #[serde(skip_serializing_if = "String::is_empty")]
    value: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hints: Vec<String>,
}

#[derive(Debug, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
enum InputKindJson {
    Text {
        #[serde(skip_serializing_if = "Option::is_none")]
        min_length: Option<u32>,
        #[serde(skip_serializing_if = "Option::is_none")]
        max_length: Option<u32>,
    },
    Choice {
        options: Vec<ChoiceJson>,
    },
    Checkbox,
    /// Replaces *Continue*.
    Button,
    /// A fixed value, which the program sends back.
    Fixed,
    Work {
        challenge: String,
        bits: u8,
    },
    /// The user reads or copies the value.
    Shown,
    /// The user scans the value.
    QrCode,
    /// The user goes to the address in the value.
    Link,
    Passkey {
        options: serde_json::Value,
        creates: bool,
    },
    /// The program sends the step again after this time.
    Wait {
        seconds: u8,
    },
}

#[derive(Debug, Serialize)]
struct ChoiceJson {
    value: String,
    label: String,
}

impl From<StepForm> for StepJson {
    fn from(form: StepForm) -> Self {
        let has_link = form.has_link();
        let StepForm { kind, title, text, groups, notes, buttons } = form;
        let mut text: Vec<_> = text.into_iter().flat_map(Paragraph::into_lines).collect();
        let mut fields = Vec::new();
        for group in groups {
            // The names of numbered fields distinguish them already.
            if let Some(Legend::Heading(heading)) = group.legend {
                text.push(heading);
            }
            for field in group.fields {
                match field_to_json(field) {
                    Ok(field) => fields.push(field),
                    Err(note) => text.extend(note),
                }
            }
        }
        text.extend(notes.into_iter().flat_map(Paragraph::into_lines));
        // The first one is *Continue*, unless it has a name.
        let buttons = buttons.into_iter().enumerate().filter(|(_, button)| !button.name.is_empty());
        fields.extend(buttons.map(|(index, button)| button_to_json(button, index == 0 && !has_link)));
        Self { kind, title, text, fields }
    }
}

impl From<EndPage> for EndJson {
    fn from(
        EndPage {
            is_certain,
            is_confirmed,
            has_warning: _,
            offers_registration: _,
            links_to_methods: _,
            title,
            text,
            response,
            systems,
            retry,
        }: EndPage,
    ) -> Self {
        let response = response.map(|response| response.code());
        Self {
            outcome: if is_certain { "done" } else { "unknown" },
            confirmed: is_confirmed,
            title,
            text,
            response,
            systems,
            retry: retry.is_some(),
        }
    }
}

/// Returns the field, or the texts of a note as an error.
fn field_to_json(field: step_form::StepField) -> Result<FieldJson, Vec<String>> {
    let step_form::StepField { name, label, input, is_secret, is_required, mut value, mut hints, rules } =
        field;
    let input = match input {
        InputKind::Note => return Err(std::iter::once(label).chain(hints).collect()),
        InputKind::Text { min_length, max_length, kind: _ } => InputKindJson::Text { min_length, max_length },
        InputKind::Choice { options, is_open: _ } => {
            let option = |step_form::StepChoice { value, label }| ChoiceJson { value, label };
            InputKindJson::Choice { options: options.into_iter().map(option).collect() }
        }
        InputKind::Checkbox => InputKindJson::Checkbox,
        InputKind::Fixed => InputKindJson::Fixed,
        InputKind::Work { challenge, bits, fallback_field: _ } => InputKindJson::Work { challenge, bits },
        InputKind::Shown => InputKindJson::Shown,
        InputKind::QrCode => InputKindJson::QrCode,
        InputKind::Link => InputKindJson::Link,
        InputKind::Button { target } => {
            // Its role is only for pages.
            value.clear();
            hints.splice(..0, Some(target).filter(|target| !target.is_empty()));
            InputKindJson::Button
        }
        InputKind::Passkey { options, creates } => {
            InputKindJson::Passkey { options: serde_json::from_str(&options).unwrap_or_default(), creates }
        }
        InputKind::Wait { seconds } => InputKindJson::Wait { seconds },
    };
    hints.extend(rules.into_iter().map(|rule| rule.text));
    Ok(FieldJson { name, label, input, secret: is_secret, required: is_required, value, hints })
}

fn button_to_json(StepButton { name, label, .. }: StepButton, required: bool) -> FieldJson {
    let value = String::new();
    let hints = Vec::new();
    FieldJson { name, label, input: InputKindJson::Button, secret: false, required, value, hints }
}

//! *Custom activity*: a form, a script that runs in phases, and a command under a ticket. Users reach it only after
//! they have proved who they are. A helpdesk workflow may begin with one, and uses the same form.

use super::script::{FormInput, PreparedScript, refusal_field_errors};
use super::{ActivityHandler, PreviewContext};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts};
use crate::run::{NextStep, RunContext, StepResult, TicketedOutcome, prepare_change};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepChoice, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    ControlInputError, ControlKind, CustomActivity, FormControl, Identifier, TextBounds,
};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::language::Language;

#[async_methods]
impl ActivityHandler for CustomActivity {
    fn label(&self) -> &'static str {
        "Custom activity"
    }

    fn key(&self) -> &'static str {
        "custom"
    }

    fn description(&self) -> &'static str {
        "Shows a form that you design, and runs your script and your command."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-custom"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        let command = self.command.as_ref()?;
        Some(format!("Would run the command {command} on the node."))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(build_form(load_form(context, self, input).await?, texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(localize_form(self, context.language, Vec::new(), None), context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let input = parse_input(self, context.language(), form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let script = PreparedScript::for_run(context, &self.script, &self.reads).await?;
        let values = match script.pre_execute(&without_secrets(self, &input)).await? {
            Ok(values) => values,
            Err(reason) => return Ok(StepResult::retry(refusal_field_errors(reason))),
        };
        let Some(command) = &self.command else { return Ok(StepResult::scripted(values)) };
        let work = script.run_command(command, input, values);
        Ok(match prepare_change(context, TicketKind::RunCommand, work).await?.await? {
            TicketedOutcome::Done((None, values)) => StepResult::scripted(values),
            TicketedOutcome::Done((Some(reason), _)) => {
                StepResult::after_ticket(NextStep::Retry(refusal_field_errors(reason)))
            }
            TicketedOutcome::Refused(error) => StepResult::failed(error.into()),
            TicketedOutcome::Unknown => StepResult::unknown(),
            TicketedOutcome::NotOpened(error) => StepResult::failed(error),
        })
    }

    fn retains_input(&self, field: &str) -> bool {
        self.controls.iter().any(|control| !control.is_secret() && field_name(&control.id) == field)
    }
}

/// The name of a form field. No other field of a page has this prefix.
fn field_name(id: &Identifier) -> String {
    format!("own-{id}")
}

/// A form that an administrator defined, in the reader's language.
pub struct LocalizedCustomForm {
    pub title: String,
    pub paragraphs: Vec<String>,
    pub fields: Vec<CustomField>,
    /// The labels of each field's options. A list is empty if the labels equal the submitted values.
    pub option_labels: Vec<Vec<String>>,
}

/// A field of such a form.
pub struct CustomField {
    /// The name under which the form sends it.
    pub name: String,
    pub control: FormControl,
    /// The value that the user entered before.
    pub entered: String,
}

/// The form with the texts of its script.
async fn load_form(
    context: &RunContext<'_>,
    settings: &CustomActivity,
    input: Option<&FormData>,
) -> Result<LocalizedCustomForm, AppError> {
    let script = PreparedScript::for_run(context, &settings.script, &settings.reads).await?;
    Ok(localize_form(settings, context.language(), script.pre_load().await?, input))
}

/// Builds the form in a language and fills in the last input, except secrets.
pub fn localize_form(
    settings: &CustomActivity,
    language: Option<&Language>,
    script_texts: Vec<String>,
    form: Option<&FormData>,
) -> LocalizedCustomForm {
    let text = settings.instructions.localize(&settings.instruction, language).replace("\r\n", "\n");
    let paragraphs = text.split("\n\n").map(str::trim).filter(|paragraph| !paragraph.is_empty());
    let fields = settings.controls.iter().map(|control| {
        let name = field_name(&control.id);
        let entered = form.filter(|_| !control.is_secret()).and_then(|form| form.text(&name));
        let label = control.labels.localize(&control.label, language).to_owned();
        let control = FormControl { label, ..control.clone() };
        CustomField { entered: entered.unwrap_or("").to_owned(), control, name }
    });
    let options = settings.controls.iter().map(|control| control.options.find(language));
    LocalizedCustomForm {
        title: settings.names.localize(&settings.name, language).to_owned(),
        paragraphs: paragraphs.map(str::to_owned).chain(script_texts).collect(),
        fields: fields.collect(),
        option_labels: options.map(|options| options.cloned().unwrap_or_default()).collect(),
    }
}

pub fn build_form(localized: LocalizedCustomForm, texts: &Texts) -> StepForm {
    let option_labels = localized.option_labels.into_iter().chain(std::iter::repeat(Vec::new()));
    let fields = localized
        .fields
        .into_iter()
        .zip(option_labels)
        .map(|(field, option_labels)| build_field(field, &option_labels));
    let form = StepForm::new("Custom", texts.translate_default(&localized.title), texts).with_fields(fields);
    StepForm { text: localized.paragraphs.into_iter().map(Paragraph::from).collect(), ..form }
}

fn build_field(CustomField { name, control, entered }: CustomField, option_labels: &[String]) -> StepField {
    let text_field = |kind, bounds: TextBounds| {
        StepField::text_input(name.clone(), String::new(), kind)
            .with_length(u32::from(bounds.min_len), bounds.max_len.into())
    };
    let field = match control.kind {
        ControlKind::Label => StepField::new(name, String::new(), InputKind::Note),
        ControlKind::Checkbox => StepField::new(name, String::new(), InputKind::Checkbox),
        ControlKind::Choice(options) => {
            let option = |(index, value): (usize, String)| StepChoice {
                label: option_labels.get(index).unwrap_or(&value).clone(),
                value,
            };
            let options = options.into_iter().enumerate().map(option).collect();
            StepField::new(name, String::new(), InputKind::Choice { options, is_open: false })
        }
        ControlKind::Text(bounds) => text_field(TextInputKind::Words, bounds),
        ControlKind::Secret(bounds) => text_field(TextInputKind::Secret, bounds),
    };
    StepField { label: control.label, is_required: control.required, value: entered, ..field }
}

/// Returns the valid fields and reports the others as problems.
pub fn parse_input(
    settings: &CustomActivity,
    language: Option<&Language>,
    form: &FormData,
    problems: &mut FieldErrors,
) -> FormInput {
    let mut input = FormInput::new();
    for control in &settings.controls {
        let name = field_name(&control.id);
        match control.validate_input(form.text(&name).unwrap_or("")) {
            Ok(value) => drop(input.insert(control.id.clone(), value.to_owned())),
            Err(problem) => problems.add(name, error_message(control, language, problem)),
        }
    }
    input
}

/// The part of the input that a script receives.
pub fn without_secrets(settings: &CustomActivity, input: &FormInput) -> FormInput {
    let is_secret =
        |id: &Identifier| settings.controls.iter().any(|control| control.id == *id && control.is_secret());
    let public = input.iter().filter(|(id, _)| !is_secret(id));
    public.map(|(id, value)| (id.clone(), value.clone())).collect()
}

fn error_message(control: &FormControl, language: Option<&Language>, problem: ControlInputError) -> Message {
    let message = match problem {
        ControlInputError::Missing => MessageKey("field-empty").into(),
        ControlInputError::Length(bounds) => MessageKey("own-length")
            .with("least", u32::from(bounds.min_len))
            .with("most", u32::from(bounds.max_len)),
        ControlInputError::ControlCharacter => MessageKey("field-control").into(),
        ControlInputError::NotOffered => MessageKey("choose-method").into(),
    };
    let label = control.labels.localize(&control.label, language);
    MessageKey("own-field").with("label", label.to_owned()).with("what", message)
}

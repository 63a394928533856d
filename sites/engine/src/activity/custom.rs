//! *Custom activity*: a form, a script that runs in phases, and a command under a ticket. Users reach it only after
//! they have proved who they are. A helpdesk workflow may begin with one, and uses the same form.

use super::script::{FormInput, PreparedScript, refused};
use super::{ActivityHandler, PreviewContext};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts};
use crate::run::{NextStep, RunContext, StepResult, TicketedOutcome, under_ticket};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepChoice, StepField, StepForm, TextInputKind};
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    ControlInputError, ControlKind, CustomActivity, FormControl, Identifier, TextBounds,
};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::language::Language;
use serde::{Deserialize, Serialize};

#[async_trait]
impl ActivityHandler for CustomActivity {
    fn label(&self) -> &'static str {
        "Custom activity"
    }

    fn key(&self) -> &'static str {
        "custom"
    }

    fn about(&self) -> &'static str {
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
        Ok(form(load_form(context, self, input).await?, texts))
    }

    fn example(&self, sample: &PreviewContext<'_>) -> Option<StepForm> {
        Some(form(own_form(self, sample.language, Vec::new(), None), sample.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let mut problems = FieldErrors::default();
        let entered = entered(self, context.language(), form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let script = PreparedScript::of(context, &self.script, &self.reads).await?;
        let values = match script.before_deed(&without_secrets(self, &entered)).await? {
            Ok(values) => values,
            Err(why) => return Ok(StepResult::retry(refused(why))),
        };
        let Some(command) = &self.command else { return Ok(StepResult::scripted(values)) };
        let work = script.command(command, entered, values);
        Ok(match under_ticket(context, TicketKind::RunCommand, work).await?.await? {
            TicketedOutcome::Done((None, values)) => StepResult::scripted(values),
            TicketedOutcome::Done((Some(why), _)) => StepResult::after_ticket(NextStep::Retry(refused(why))),
            TicketedOutcome::Refused(error) => StepResult::failed(error.into()),
            TicketedOutcome::Unknown => StepResult::unknown(),
            TicketedOutcome::NotOpened(failure) => StepResult::failed(failure),
        })
    }

    fn shows_again(&self, field: &str) -> bool {
        self.controls.iter().any(|control| !control.is_secret() && self::field(&control.id) == field)
    }
}

/// The name of a form field. No other field of a page has this prefix.
fn field(id: &Identifier) -> String {
    format!("own-{id}")
}

/// A form that an administrator defined, in the reader's language.
pub struct LocalizedCustomForm {
    pub title: String,
    pub paragraphs: Vec<String>,
    pub fields: Vec<CustomField>,
    /// The labels of each field's options. A list is empty if the labels equal the submitted values.
    pub called: Vec<Vec<String>>,
}

/// A field of such a form. Nodes exchange it, so its serialized form must not change.
#[derive(Debug, Serialize, Deserialize)]
pub struct CustomField {
    /// The name under which the form sends it.
    pub name: String,
    pub control: FormControl,
    /// The value that the user entered before.
    pub entered: String,
}

/// The form with the texts of its script.
pub(super) async fn load_form(
    context: &RunContext<'_>,
    settings: &CustomActivity,
    input: Option<&FormData>,
) -> Result<LocalizedCustomForm, AppError> {
    let script = PreparedScript::of(context, &settings.script, &settings.reads).await?;
    Ok(own_form(settings, context.language(), script.before_page().await?, input))
}

/// Builds the form in a language and fills in the last input, except secrets.
pub fn own_form(
    settings: &CustomActivity,
    language: Option<&Language>,
    shown: Vec<String>,
    form: Option<&FormData>,
) -> LocalizedCustomForm {
    let text = settings.instructions.of(&settings.instruction, language).replace("\r\n", "\n");
    let paragraphs = text.split("\n\n").map(str::trim).filter(|paragraph| !paragraph.is_empty());
    let fields = settings.controls.iter().map(|control| {
        let name = field(&control.id);
        let entered = form.filter(|_| !control.is_secret()).and_then(|form| form.text(&name));
        let label = control.labels.of(&control.label, language).to_owned();
        let control = FormControl { label, ..control.clone() };
        CustomField { entered: entered.unwrap_or("").to_owned(), control, name }
    });
    let options = settings.controls.iter().map(|control| control.options.find(language));
    LocalizedCustomForm {
        title: settings.names.of(&settings.name, language).to_owned(),
        paragraphs: paragraphs.map(str::to_owned).chain(shown).collect(),
        fields: fields.collect(),
        called: options.map(|options| options.cloned().unwrap_or_default()).collect(),
    }
}

pub fn form(own: LocalizedCustomForm, texts: &Texts) -> StepForm {
    let called = own.called.into_iter().chain(std::iter::repeat(Vec::new()));
    let fields = own.fields.into_iter().zip(called).map(|(field, called)| own_field(field, &called));
    let form = StepForm::new("Custom", texts.written(&own.title), texts).asking(fields);
    StepForm { text: own.paragraphs.into_iter().map(Paragraph::from).collect(), ..form }
}

fn own_field(CustomField { name, control, entered }: CustomField, called: &[String]) -> StepField {
    let typed = |typing, bounds: TextBounds| {
        StepField::typed(name.clone(), String::new(), typing)
            .long(u32::from(bounds.least), bounds.most.into())
    };
    let field = match control.kind {
        ControlKind::Label => StepField::new(name, String::new(), InputKind::Note),
        ControlKind::Checkbox => StepField::new(name, String::new(), InputKind::Checkbox),
        ControlKind::Choice(options) => {
            let option = |(place, value): (usize, String)| StepChoice {
                label: called.get(place).unwrap_or(&value).clone(),
                value,
            };
            let options = options.into_iter().enumerate().map(option).collect();
            StepField::new(name, String::new(), InputKind::Choice { options, is_open: false })
        }
        ControlKind::Text(bounds) => typed(TextInputKind::Words, bounds),
        ControlKind::Secret(bounds) => typed(TextInputKind::Secret, bounds),
    };
    StepField { label: control.label, is_required: control.required, value: entered, ..field }
}

/// Returns the valid fields and reports the others as problems.
pub fn entered(
    settings: &CustomActivity,
    language: Option<&Language>,
    form: &FormData,
    problems: &mut FieldErrors,
) -> FormInput {
    let mut entered = FormInput::new();
    for control in &settings.controls {
        let name = field(&control.id);
        match control.take(form.text(&name).unwrap_or("")) {
            Ok(value) => drop(entered.insert(control.id.clone(), value.to_owned())),
            Err(problem) => problems.add(name, in_words(control, language, problem)),
        }
    }
    entered
}

/// The part of the input that a script receives.
pub fn without_secrets(settings: &CustomActivity, entered: &FormInput) -> FormInput {
    let is_secret = |id: &Identifier| settings.controls.iter().any(|one| one.id == *id && one.is_secret());
    let open = entered.iter().filter(|(id, _)| !is_secret(id));
    open.map(|(id, value)| (id.clone(), value.clone())).collect()
}

fn in_words(control: &FormControl, language: Option<&Language>, problem: ControlInputError) -> Message {
    let what = match problem {
        ControlInputError::Missing => MessageKey("field-empty").into(),
        ControlInputError::Length(bounds) => MessageKey("own-length")
            .with("least", u32::from(bounds.least))
            .with("most", u32::from(bounds.most)),
        ControlInputError::ControlCharacter => MessageKey("field-control").into(),
        ControlInputError::NotOffered => MessageKey("choose-method").into(),
    };
    let label = control.labels.of(&control.label, language);
    MessageKey("own-field").with("label", label.to_owned()).with("what", what)
}

//! *Custom activity*: a form, a script that runs in phases, and a command under a ticket. Users reach it only after
//! they have proved who they are. A helpdesk workflow may begin with one, and uses the same form.

use super::script::{FormInput, Script, refused};
use super::{ActivityHandler, Sample};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Message, Texts};
use crate::run::{Context, Next, StepResult, TicketEnd, under_ticket};
use crate::visitor::Form;
use crate::visitor::step_form::{Choice, Field, InputKind, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::workflow::{
    ControlKind, CustomActivity, EntryProblem, FormControl, Identifier, TextBounds,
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

    fn part(&self) -> Option<Key> {
        Some(Key("part-custom"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        let command = self.command.as_ref()?;
        Some(format!("Would run the command {command} on the node."))
    }

    async fn show(
        &self,
        context: &Context<'_>,
        input: Option<&Form>,
        texts: &Texts,
    ) -> Result<StepForm, Failure> {
        Ok(form(load_form(context, self, input).await?, texts))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        Some(form(own_form(self, sample.language, Vec::new(), None), sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let mut problems = Problems::default();
        let entered = entered(self, context.language(), form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let script = Script::of(context, &self.script, &self.reads).await?;
        let values = match script.before_deed(&without_secrets(self, &entered)).await? {
            Ok(values) => values,
            Err(why) => return Ok(StepResult::retry(refused(why))),
        };
        let Some(command) = &self.command else { return Ok(StepResult::scripted(values)) };
        let work = script.command(command, entered, values);
        Ok(match under_ticket(context, TicketKind::RunCommand, work).await?.await? {
            TicketEnd::Done((None, values)) => StepResult::scripted(values),
            TicketEnd::Done((Some(why), _)) => StepResult::after_ticket(Next::Retry(refused(why))),
            TicketEnd::Refused(error) => StepResult::failed(error.into()),
            TicketEnd::Unknown => StepResult::unknown(),
            TicketEnd::NotOpened(failure) => StepResult::failed(failure),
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
pub struct OwnForm {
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
    context: &Context<'_>,
    settings: &CustomActivity,
    input: Option<&Form>,
) -> Result<OwnForm, Failure> {
    let script = Script::of(context, &settings.script, &settings.reads).await?;
    Ok(own_form(settings, context.language(), script.before_page().await?, input))
}

/// Builds the form in a language and fills in the last input, except secrets.
pub fn own_form(
    settings: &CustomActivity,
    language: Option<&Language>,
    shown: Vec<String>,
    form: Option<&Form>,
) -> OwnForm {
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
    OwnForm {
        title: settings.names.of(&settings.name, language).to_owned(),
        paragraphs: paragraphs.map(str::to_owned).chain(shown).collect(),
        fields: fields.collect(),
        called: options.map(|options| options.cloned().unwrap_or_default()).collect(),
    }
}

pub fn form(own: OwnForm, texts: &Texts) -> StepForm {
    let called = own.called.into_iter().chain(std::iter::repeat(Vec::new()));
    let fields = own.fields.into_iter().zip(called).map(|(field, called)| own_field(field, &called));
    let form = StepForm::new("Custom", texts.written(&own.title), texts).asking(fields);
    StepForm { text: own.paragraphs.into_iter().map(Paragraph::from).collect(), ..form }
}

fn own_field(CustomField { name, control, entered }: CustomField, called: &[String]) -> Field {
    let typed = |typing, bounds: TextBounds| {
        Field::typed(name.clone(), String::new(), typing).long(u32::from(bounds.least), bounds.most.into())
    };
    let field = match control.kind {
        ControlKind::Label => Field::new(name, String::new(), InputKind::Note),
        ControlKind::Checkbox => Field::new(name, String::new(), InputKind::Checkbox),
        ControlKind::Choice(options) => {
            let option = |(place, value): (usize, String)| Choice {
                label: called.get(place).unwrap_or(&value).clone(),
                value,
            };
            let options = options.into_iter().enumerate().map(option).collect();
            Field::new(name, String::new(), InputKind::Choice { options, is_open: false })
        }
        ControlKind::Text(bounds) => typed(Typing::Words, bounds),
        ControlKind::Secret(bounds) => typed(Typing::Secret, bounds),
    };
    Field { label: control.label, is_required: control.required, value: entered, ..field }
}

/// Returns the valid fields and reports the others as problems.
pub fn entered(
    settings: &CustomActivity,
    language: Option<&Language>,
    form: &Form,
    problems: &mut Problems,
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

fn in_words(control: &FormControl, language: Option<&Language>, problem: EntryProblem) -> Message {
    let what = match problem {
        EntryProblem::Missing => Key("field-empty").into(),
        EntryProblem::Length(bounds) => {
            Key("own-length").with("least", u32::from(bounds.least)).with("most", u32::from(bounds.most))
        }
        EntryProblem::ControlCharacter => Key("field-control").into(),
        EntryProblem::NotOffered => Key("choose-method").into(),
    };
    let label = control.labels.of(&control.label, language);
    Key("own-field").with("label", label.to_owned()).with("what", what)
}

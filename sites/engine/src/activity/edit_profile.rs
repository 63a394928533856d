//! *Edit security questions*: mandatory questions, a choice of optional ones, and questions that the user writes. The page
//! shows all errors at once, field by field, and never shows answers again. A private email address stays.

use super::{ActivityHandler, PreviewContext, confirm, hooks};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::profiles::profile_store::{self, RegisteredProfile};
use crate::profiles::stored_answers;
use crate::run::{RunContext, StepResult, TicketedOutcome, prepare_change};
use crate::settings::{Setting, SettingInput, setting};
use crate::visitor::FormData;
use crate::visitor::step_form::{
    InputKind, Legend, Paragraph, StepButton, StepChoice, StepField, StepFieldGroup, StepForm, TextInputKind,
};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::qa::{
    NewAnswer, ProfileQuestion, QaPolicy, QaProfile, QaProfileError, QuestionKind, QuestionOrigin,
    SecurityQuestion,
};
use passquorum_domain::policy::workflow::EditProfile;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::QuestionId;
use passquorum_domain::types::language::Language;

#[async_methods]
impl ActivityHandler for EditProfile {
    fn label(&self) -> &'static str {
        "Edit security questions"
    }

    fn key(&self) -> &'static str {
        "profile"
    }

    fn description(&self) -> &'static str {
        "Lets the user choose new security questions and answers."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[setting(
                "only_when_out_of_date",
                "Only for users whose questions do not meet the policy",
                "Other users skip this step.",
                SettingInput::Checkbox,
            )]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-questions"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would store the new security questions and answers.".to_owned())
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        if let Some(page) = confirm::show_if_needed(context).await? {
            return Ok(page);
        }
        let qa = &context.policy()?.qa;
        Ok(build_form(
            load_slots(context, qa, input).await?,
            qa.min_answer_length,
            qa.min_question_length,
            texts,
        ))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        // The page of a user who registers for the first time.
        let qa = &context.policy.qa;
        Some(build_form(
            empty_slots(qa, context.language),
            qa.min_answer_length,
            qa.min_question_length,
            context.texts,
        ))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let permit = match confirm::obtain_permit(context, form).await? {
            Ok(permit) => permit,
            Err(result) => return Ok(result),
        };
        let qa = &context.policy()?.qa;
        let mut problems = FieldErrors::default();
        let answers = parse_answers(qa, context.language(), form, &mut problems);
        if !problems.is_empty() {
            return Ok(StepResult::retry(problems));
        }
        let app = context.app;
        let user = context.require_user()?.clone();
        let directory = context.open_directory(&user).await?;
        let expected = directory.read_profile(&user).await?;
        let mut salts = (0..answers.len())
            .map(|_| {
                let mut salt = [0; 16];
                app.ports.entropy.fill(&mut salt);
                salt
            })
            .collect::<Vec<_>>()
            .into_iter();
        let cost = app.settings.answer_cost;
        let sealed_answers = stored_answers::seal_all(&*app.ports.vault, user.guid, qa, &answers)?;
        let register = move || QaProfile::from_answers(answers, cost, || salts.next().unwrap_or_default());
        let profile = stored_answers::attach(app.hasher.run(register).await??, sealed_answers);
        let former = profile_store::open(&app.ports, &user, &expected).into_profile().unwrap_or_default();
        let profile = QaProfile { entries: profile.entries, ..former };
        let registered = RegisteredProfile { profile, requirements: RequirementsDigest::from_policy(qa) };
        let sealed = profile_store::seal_for(&app.ports, &user, registered, &expected)?;
        let work =
            async move { profile_store::write(&permit, &*directory, &user, &expected, Some(&sealed)).await };
        let ticketed = prepare_change(context, TicketKind::WriteProfile, work).await?;
        hooks::execute_ticketed(context, ticketed, step_result).await
    }

    fn retains_input(&self, field: &str) -> bool {
        field.starts_with("question-")
    }
}

/// One question and answer of the registration form.
struct ProfileSlot {
    kind: SlotKind,
    /// The question that the user chose or wrote before: an id or a text.
    chosen: String,
    /// Whether the helpdesk may see the answer.
    is_kept: bool,
}

/// Where a slot's question comes from.
enum SlotKind {
    /// The policy prescribes it.
    Mandatory(SecurityQuestion),
    /// The user chooses one of these.
    Optional(Vec<SecurityQuestion>),
    /// The user writes it.
    Own,
}

/// The slots with the questions of the last input, or else those of the profile.
async fn load_slots(
    context: &RunContext<'_>,
    qa: &QaPolicy,
    form: Option<&FormData>,
) -> Result<Vec<ProfileSlot>, AppError> {
    let mut slots = empty_slots(qa, context.language());
    match form {
        Some(form) => {
            for (index, slot) in slots.iter_mut().enumerate() {
                slot.chosen = form.text(&format!("question-{index}")).unwrap_or("").to_owned();
            }
        }
        None => {
            let user = context.require_user()?;
            let stored = context.open_directory(user).await?.read_profile(user).await?;
            let profile = profile_store::open(&context.app.ports, user, &stored).into_profile();
            if let Some(profile) = profile {
                prefill_slots(&mut slots, &profile);
            }
        }
    }
    Ok(slots)
}

/// The form, empty, with the questions in one language.
fn empty_slots(qa: &QaPolicy, language: Option<&Language>) -> Vec<ProfileSlot> {
    let localize = |question: &SecurityQuestion| {
        SecurityQuestion::new(question.id, question.kind, question.localize(language))
    };
    let optional: Vec<_> = qa.questions_of_kind(QuestionKind::Optional).map(localize).collect();
    let of_kind = |kind| qa.questions_of_kind(kind).map(localize).map(SlotKind::Mandatory);
    let mandatory = of_kind(QuestionKind::Mandatory).chain(of_kind(QuestionKind::Helpdesk));
    let picked = (0..qa.optional_to_register).map(|_| SlotKind::Optional(optional.clone()));
    let user_defined = (0..qa.user_defined_to_register).map(|_| SlotKind::Own);
    let is_stored = |kind: &SlotKind| match kind {
        SlotKind::Mandatory(question) => qa.stores_answers(question.kind),
        SlotKind::Optional(_) | SlotKind::Own => false,
    };
    let slot = |kind| ProfileSlot { is_kept: is_stored(&kind), kind, chosen: String::new() };
    mandatory.chain(picked).chain(user_defined).map(slot).collect()
}

fn build_form(slots: Vec<ProfileSlot>, min_answer: u32, min_question: u32, texts: &Texts) -> StepForm {
    let group = |(index, slot): (usize, ProfileSlot)| {
        let number = texts.format(&MessageKey("label-question").with("number", index.saturating_add(1)));
        let fields = slot_fields(index, slot, min_answer, min_question, texts);
        StepFieldGroup { legend: Some(Legend::Number(number)), fields }
    };
    let length = texts.format(&MessageKey("answer-length").with("count", min_answer));
    let form = StepForm::new("EditProfile", texts.text("profile-title"), texts)
        .with_text(Paragraph::muted([texts.text("profile-lead")]))
        .with_note(Paragraph::muted([length, texts.text("answers-hint")]))
        .with_buttons([StepButton::new("", texts.text("save"))]);
    StepForm { groups: slots.into_iter().enumerate().map(group).collect(), ..form }
}

/// The fields of one slot: the question, if the user chooses or writes it, and the answer.
fn slot_fields(
    index: usize,
    slot: ProfileSlot,
    min_answer: u32,
    min_question: u32,
    texts: &Texts,
) -> Vec<StepField> {
    let name = format!("question-{index}");
    let (question, label) = match slot.kind {
        SlotKind::Mandatory(mandatory) => (None, texts.translate_default(&mandatory.text)),
        SlotKind::Optional(list) => {
            let option = |listed: &SecurityQuestion| StepChoice {
                value: listed.id.to_string(),
                label: texts.translate_default(&listed.text),
            };
            let kind = InputKind::Choice { options: list.iter().map(option).collect(), is_open: false };
            (Some(StepField::new(name, texts.text("choose-a-question"), kind)), texts.text("your-answer"))
        }
        SlotKind::Own => {
            let question = StepField::text_input(name, texts.text("own-question"), TextInputKind::Words);
            (Some(question.with_length(min_question, 300)), texts.text("your-answer"))
        }
    };
    let question = question.map(|question| StepField { value: slot.chosen, ..question });
    // A browser does not know that Chinese, Japanese and Korean characters count twice.
    let answer = StepField::text_input(format!("answer-{index}"), label, TextInputKind::Answer)
        .with_length(min_answer.div_ceil(2), 256);
    let hints = Vec::from_iter(slot.is_kept.then(|| texts.text("answer-is-kept")));
    question.into_iter().chain([StepField { hints, ..answer }]).collect()
}

/// Puts the questions of a registered profile into the form.
fn prefill_slots(slots: &mut [ProfileSlot], profile: &QaProfile) {
    let questions = || profile.entries.iter().map(|entry| &entry.question);
    let mut listed = questions().filter_map(|question| match question.origin {
        QuestionOrigin::Listed(id) => Some(id),
        QuestionOrigin::UserDefined => None,
    });
    let mut user_defined = questions().filter(|question| question.origin == QuestionOrigin::UserDefined);
    for slot in slots {
        match &slot.kind {
            SlotKind::Mandatory(_) => {}
            SlotKind::Optional(list) => {
                let id = listed.find(|id| list.iter().any(|question| question.id == *id));
                slot.chosen = id.map(|id| id.to_string()).unwrap_or_default();
            }
            SlotKind::Own => {
                slot.chosen = user_defined.next().map(|question| question.text.clone()).unwrap_or_default()
            }
        }
    }
}

/// The result of a step that writes a profile.
pub(super) fn step_result(outcome: TicketedOutcome) -> StepResult {
    match outcome {
        TicketedOutcome::Refused(error) if error.reason == DirectoryErrorKind::Changed => {
            StepResult::failed(AppError::from(error).with_message(text::PROFILE_CHANGED))
        }
        outcome => outcome.into_step_result(),
    }
}

/// Reads the answers and adds every error to `problems`, by field. The answers are valid only if there is no error.
fn parse_answers(
    qa: &QaPolicy,
    language: Option<&Language>,
    form: &FormData,
    problems: &mut FieldErrors,
) -> Vec<NewAnswer> {
    let mut answers = Vec::new();
    let mut fields = Vec::new();
    for (index, slot) in empty_slots(qa, language).into_iter().enumerate() {
        let question = parse_question(&slot.kind, index, form, problems);
        let field = format!("answer-{index}");
        let answer = problems.check(&field, form.answer(&field));
        match (question, answer) {
            (Some(question), Some(answer)) => {
                answers.push(NewAnswer { question, answer });
                fields.push(index);
            }
            (Some(question), None) if is_too_short(qa, &question) => {
                let problem = QaProfileError::QuestionLength { index, min: qa.min_question_length };
                problems.add(format!("question-{index}"), text::profile_problem(&problem));
            }
            _ => {}
        }
    }
    let is_complete = problems.is_empty();
    for problem in qa.validate_answers(&answers) {
        match error_field(&problem, &fields) {
            Some(field) => problems.add(field, text::profile_problem(&problem)),
            None if is_complete => problems.add("", text::profile_problem(&problem)),
            None => {}
        }
    }
    problems.sort_by_field(field_sort_key);
    answers
}

/// Whether a question that the user wrote is too short. The policy's check misses this if the answer is missing.
fn is_too_short(qa: &QaPolicy, question: &ProfileQuestion) -> bool {
    question.origin == QuestionOrigin::UserDefined
        && question.text.chars().count() < qa.min_question_length as usize
}

/// The sort key of a field: slot by slot, the question before its answer. Errors of the whole form come first.
fn field_sort_key(field: &str) -> (Option<usize>, bool) {
    let parts = field.split_once('-');
    (parts.and_then(|(_, slot)| slot.parse().ok()), parts.is_some_and(|(kind, _)| kind == "answer"))
}

fn parse_question(
    kind: &SlotKind,
    index: usize,
    form: &FormData,
    problems: &mut FieldErrors,
) -> Option<ProfileQuestion> {
    let field = format!("question-{index}");
    let input = form.text(&field).unwrap_or("").trim();
    let listed = |id: QuestionId, text: &str| ProfileQuestion {
        origin: QuestionOrigin::Listed(id),
        text: text.to_owned(),
    };
    match kind {
        SlotKind::Mandatory(question) => Some(listed(question.id, &question.text)),
        SlotKind::Optional(list) => {
            let question = list.iter().find(|question| question.id.to_string() == input);
            if question.is_none() {
                problems.add(field, text::CHOOSE_QUESTION);
            }
            question.map(|question| listed(question.id, &question.text))
        }
        SlotKind::Own if input.chars().any(char::is_control) => {
            problems.add(field, text::FIELD_CONTROL);
            None
        }
        SlotKind::Own => Some(ProfileQuestion::user_defined(input)),
    }
}

/// The form field that a problem belongs to; none for the form as a whole.
fn error_field(problem: &QaProfileError, fields: &[usize]) -> Option<String> {
    let (name, index) = match problem {
        QaProfileError::MissingMandatory { .. }
        | QaProfileError::OptionalCount { .. }
        | QaProfileError::UserDefinedCount { .. } => return None,
        QaProfileError::UnknownQuestion { index }
        | QaProfileError::RepeatedQuestion { index }
        | QaProfileError::QuestionLength { index, .. } => ("question", index),
        QaProfileError::AnswerTooShort { index, .. }
        | QaProfileError::SameAnswer { index }
        | QaProfileError::AnswerInQuestion { index } => ("answer", index),
    };
    fields.get(*index).map(|slot| format!("{name}-{slot}"))
}

//! The question list of a policy: each question with its text and kind, to change, add or remove one at a time.

use super::{PAGE_PATH, find_policy};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, EditRoute, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::review::ChangeReview;
use crate::admin::form::translations;
use crate::admin::form::translations::{Translation, TranslationLanguages};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::{QuestionKind, SecurityQuestion};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{QuestionId, Revision};
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::visitor::FormData;
use uuid::Uuid;

#[derive(Template)]
#[template(path = "admin/questions.html")]
struct QuestionsPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    problems: Vec<(String, String)>,
    conflict: Option<ChangeReview>,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit the list.
    can_edit: bool,
    rows: Vec<QuestionRow>,
    /// The text of a new question that was refused.
    draft: String,
    draft_kind: QuestionKind,
    draft_texts: Vec<Translation>,
}

struct QuestionRow {
    number: usize,
    id: QuestionId,
    text: String,
    kind: QuestionKind,
    texts: Vec<Translation>,
}

impl QuestionRow {
    /// Whether the text has translations, which may need an update when it changes.
    fn is_translated(&self) -> bool {
        self.texts.iter().any(|translation| !translation.text.is_empty())
    }
}

/// The result of an attempt to edit the list, for the page to show.
#[derive(Default)]
struct QuestionsPageState {
    notice: PageNotice,
    problems: Vec<(String, String)>,
    conflict: Option<ChangeReview>,
    draft: Option<QuestionDraft>,
}

/// A question as it was typed and not saved.
struct QuestionDraft {
    /// The id of the edited question, or `None` for a new one.
    question: Option<String>,
    content: SecurityQuestion,
}

/// The inputs that add a question, for the search of settings.
pub(crate) fn edit_form(policy: &ManagementPolicy, languages: &TranslationLanguages) -> EditForm {
    let mut inputs = vec![EditInput::line(
        "text",
        "Question",
        "A question for the list that users choose from or must answer.",
        "",
    )];
    inputs.extend(languages.line_inputs("texts", "Question", &Translations::default()));
    EditForm {
        title: format!("Questions of {}", policy.name),
        menu_path: PAGE_PATH,
        action: format!("{PAGE_PATH}/{}/questions", policy.id),
        sections: vec![FormSection::new("Add a question", "", inputs)],
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

fn render_page(
    context: &AdminContext,
    status: StatusCode,
    config: &RealmConfig,
    id: &str,
    page_state: QuestionsPageState,
) -> Result<Response, PageError> {
    let policy = find_policy(config, id)?;
    let draft = page_state.draft.as_ref();
    let languages = TranslationLanguages::from_app(&context.app);
    let rows = (1..).zip(&policy.qa.questions).map(|(number, question)| {
        let draft = draft.filter(|draft| draft.question.as_deref() == Some(&*question.id.to_string()));
        let SecurityQuestion { text, texts, kind, .. } = draft.map_or(question, |draft| &draft.content);
        QuestionRow {
            number,
            id: question.id,
            text: text.clone(),
            kind: *kind,
            texts: languages.entries(texts),
        }
    });
    let blank = SecurityQuestion::new(QuestionId(Uuid::nil()), QuestionKind::Optional, "");
    let new_question = draft.filter(|draft| draft.question.is_none()).map_or(&blank, |draft| &draft.content);
    let path = format!("{PAGE_PATH}/{}", policy.id);
    let page = context.page_layout(format!("Questions of {}", policy.name))?;
    let template = QuestionsPage {
        can_edit: page.can_post(format!("{path}/questions")),
        page,
        menu_path: PAGE_PATH,
        notice: page_state.notice,
        problems: page_state.problems,
        conflict: page_state.conflict,
        revision: config.revision,
        policy: policy.name.clone(),
        path,
        rows: rows.collect(),
        draft: new_question.text.clone(),
        draft_kind: new_question.kind,
        draft_texts: languages.entries(&new_question.texts),
    };
    render_with_status(status, &template)
}

pub(crate) async fn list_questions(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let page_state = QuestionsPageState {
        notice: PageNotice::after_save(context.saved_revision),
        ..QuestionsPageState::default()
    };
    render_page(&context, StatusCode::OK, &config, &id, page_state)
}

/// Reads a question from the form. Its id is a placeholder.
fn read_question(fields: &mut FormReader) -> SecurityQuestion {
    let kind = match fields.raw("kind") {
        "mandatory" => QuestionKind::Mandatory,
        "helpdesk" => QuestionKind::Helpdesk,
        _ => QuestionKind::Optional,
    };
    SecurityQuestion {
        texts: translations::read(fields, "texts"),
        ..SecurityQuestion::new(QuestionId(Uuid::nil()), kind, fields.text("text"))
    }
}

pub(crate) async fn add_question(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let question = QuestionId(random_uuid(&*context.app.ports.entropy));
    edit_questions(&context, &id, None, "", form, |policy, draft| {
        policy.qa.questions.push(SecurityQuestion { id: question, ..draft.clone() });
        Ok(())
    })
    .await
}

pub(crate) async fn update_question(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let path_suffix = format!("/{question}");
    edit_questions(&context, &id, Some(&question), &path_suffix, form, |policy, draft| {
        let mut questions = policy.qa.questions.iter_mut();
        let current = questions.find(|current| current.id.to_string() == question);
        let current = current.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        *current = SecurityQuestion { id: current.id, ..draft.clone() };
        Ok(())
    })
    .await
}

pub(crate) async fn delete_question(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let path_suffix = format!("/{question}/remove");
    edit_questions(&context, &id, None, &path_suffix, form, |policy, _| {
        let before = policy.qa.questions.len();
        policy.qa.questions.retain(|current| current.id.to_string() != question);
        if policy.qa.questions.len() == before { Err(AppError::new(ErrorCode::NotFound)) } else { Ok(()) }
    })
    .await
}

async fn edit_questions(
    context: &AdminContext,
    id: &str,
    question: Option<&str>,
    path_suffix: &str,
    form: FormData,
    change: impl FnOnce(&mut ManagementPolicy, &SecurityQuestion) -> Result<(), AppError>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find_policy(&config, id)?.clone();
    let mut fields = FormReader::new(form);
    let content = read_question(&mut fields);
    change(&mut policy, &content)?;
    let path = format!("{PAGE_PATH}/{}/questions", policy.id);
    let action = format!("{path}{path_suffix}");
    let note = format!("Questions of {}", policy.name);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    let draft = QuestionDraft { question: question.map(str::to_owned), content };
    let route = EditRoute { menu_path: PAGE_PATH, action: &action, saved_path: &path, note: &note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let page_state = QuestionsPageState {
            problems: summarize_problems(&unsaved.problems),
            conflict: unsaved.conflict,
            draft: Some(draft),
            ..QuestionsPageState::default()
        };
        render_page(context, unsaved.status, unsaved.latest.as_ref().unwrap_or(&config), id, page_state)
    })
}

fn summarize_problems(problems: &[ConfigProblem]) -> Vec<(String, String)> {
    let relative_path = |field: &str| field.split_once("].").map_or(field, |(_, rest)| rest).to_owned();
    problems
        .iter()
        .map(|problem| (String::new(), format!("{}: {}", relative_path(&problem.field), problem.message)))
        .collect()
}

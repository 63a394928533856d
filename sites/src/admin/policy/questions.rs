//! The question list of a policy: each question with its text and kind, to change, add or remove one at a time.

use super::{PAGE_PATH, parse};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, compare, saved};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::review::ChangeReview;
use crate::admin::form::translations::{Translation, TranslationLanguages};
use crate::admin::form::{confirm, translations};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::{QuestionKind, SecurityQuestion};
use passquorum_domain::ports::fresh_uuid;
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
    part: &'static str,
    notice: PageNotice,
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit the list.
    may_edit: bool,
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
    stale: Option<ChangeReview>,
    typed: Option<QuestionDraft>,
}

/// A question as it was typed and not saved.
struct QuestionDraft {
    /// The id of the edited question, or `None` for a new one.
    question: Option<String>,
    content: SecurityQuestion,
}

/// The inputs that add a question, for the search of settings.
pub(crate) fn editor(policy: &ManagementPolicy, languages: &TranslationLanguages) -> EditForm {
    let mut inputs = vec![EditInput::line(
        "text",
        "Question",
        "A question for the list that users choose from or must answer.",
        "",
    )];
    inputs.extend(languages.lines("texts", "Question", &Translations::default()));
    EditForm {
        title: format!("Questions of {}", policy.name),
        part: PAGE_PATH,
        action: format!("{PAGE_PATH}/{}/questions", policy.id),
        sections: vec![FormSection::new("Add a question", "", inputs)],
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

fn find<'c>(config: &'c RealmConfig, id: &str) -> Result<&'c ManagementPolicy, AppError> {
    config.policy(parse(id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

fn page(
    context: &AdminContext,
    status: StatusCode,
    config: &RealmConfig,
    id: &str,
    left: QuestionsPageState,
) -> Result<Response, PageError> {
    let policy = find(config, id)?;
    let typed = left.typed.as_ref();
    let languages = TranslationLanguages::of(&context.app);
    let rows = (1..).zip(&policy.qa.questions).map(|(number, question)| {
        let typed = typed.filter(|typed| typed.question.as_deref() == Some(&*question.id.to_string()));
        let SecurityQuestion { text, texts, kind, .. } = typed.map_or(question, |typed| &typed.content);
        QuestionRow { number, id: question.id, text: text.clone(), kind: *kind, texts: languages.each(texts) }
    });
    let blank = SecurityQuestion::new(QuestionId(Uuid::nil()), QuestionKind::Optional, "");
    let draft = typed.filter(|typed| typed.question.is_none()).map_or(&blank, |typed| &typed.content);
    let path = format!("{PAGE_PATH}/{}", policy.id);
    let page = context.page(format!("Questions of {}", policy.name))?;
    let template = QuestionsPage {
        may_edit: page.sends(format!("{path}/questions")),
        page,
        part: PAGE_PATH,
        notice: left.notice,
        problems: left.problems,
        stale: left.stale,
        revision: config.revision,
        policy: policy.name.clone(),
        path,
        rows: rows.collect(),
        draft: draft.text.clone(),
        draft_kind: draft.kind,
        draft_texts: languages.each(&draft.texts),
    };
    render_as(status, &template)
}

pub(crate) async fn list(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let left =
        QuestionsPageState { notice: PageNotice::after(context.saved), ..QuestionsPageState::default() };
    page(&context, StatusCode::OK, &config, &id, left)
}

/// Reads a question from the form. Its id is a placeholder.
fn read(fields: &mut FormReader) -> SecurityQuestion {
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

pub(crate) async fn add(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let question = QuestionId(fresh_uuid(&*context.app.ports.entropy));
    edit(&context, &id, None, "", form, |policy, typed| {
        policy.qa.questions.push(SecurityQuestion { id: question, ..typed.clone() });
        Ok(())
    })
    .await
}

pub(crate) async fn change(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let behind = format!("/{question}");
    edit(&context, &id, Some(&question), &behind, form, |policy, typed| {
        let mut questions = policy.qa.questions.iter_mut();
        let present = questions.find(|present| present.id.to_string() == question);
        let present = present.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
        *present = SecurityQuestion { id: present.id, ..typed.clone() };
        Ok(())
    })
    .await
}

pub(crate) async fn remove(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let behind = format!("/{question}/remove");
    edit(&context, &id, None, &behind, form, |policy, _| {
        let before = policy.qa.questions.len();
        policy.qa.questions.retain(|present| present.id.to_string() != question);
        if policy.qa.questions.len() == before { Err(AppError::new(ErrorCode::NotFound)) } else { Ok(()) }
    })
    .await
}

async fn edit(
    context: &AdminContext,
    id: &str,
    question: Option<&str>,
    behind: &str,
    form: FormData,
    change: impl FnOnce(&mut ManagementPolicy, &SecurityQuestion) -> Result<(), AppError>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find(&config, id)?.clone();
    let mut fields = FormReader::new(form);
    let content = read(&mut fields);
    change(&mut policy, &content)?;
    let path = format!("{PAGE_PATH}/{}/questions", policy.id);
    let action = format!("{path}{behind}");
    let note = format!("Questions of {}", policy.name);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    let typed = QuestionDraft { question: question.map(str::to_owned), content };
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(&path, revision)),
        EditOutcome::Back => {
            let left = QuestionsPageState { typed: Some(typed), ..QuestionsPageState::default() };
            page(context, StatusCode::OK, &config, id, left)
        }
        EditOutcome::Unconfirmed(outlook) => {
            confirm::page(context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let left = QuestionsPageState {
                problems: summary(&problems),
                typed: Some(typed),
                ..QuestionsPageState::default()
            };
            page(context, StatusCode::UNPROCESSABLE_ENTITY, &config, id, left)
        }
        EditOutcome::Stale(present) => {
            let (differences, problems) = compare(&present, edit.change);
            let problems = summary(&problems);
            let stale = Some(differences);
            let left =
                QuestionsPageState { problems, stale, typed: Some(typed), ..QuestionsPageState::default() };
            page(context, StatusCode::CONFLICT, &present, id, left)
        }
    }
}

fn summary(problems: &[ConfigProblem]) -> Vec<(String, String)> {
    let place = |field: &str| field.split_once("].").map_or(field, |(_, rest)| rest).to_owned();
    problems
        .iter()
        .map(|problem| (String::new(), format!("{}: {}", place(&problem.field), problem.message)))
        .collect()
}

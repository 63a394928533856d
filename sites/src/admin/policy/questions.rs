//! The question list of a policy: each question with its text and kind, to change, add or remove one at a time.

use super::{PART, parse};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{Edit, Editor, Notice, Verdict, compare, saved};
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::{Input, Section};
use crate::admin::form::review::ChangeReview;
use crate::admin::form::translations::{Languages, Translation};
use crate::admin::form::{confirm, translations};
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, Problem, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::qa::{Question, QuestionKind};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{QuestionId, Revision};
use passquorum_domain::types::translations::Translations;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::visitor::Form;
use uuid::Uuid;

#[derive(Template)]
#[template(path = "admin/questions.html")]
struct QuestionsPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    revision: Revision,
    policy: String,
    path: String,
    /// Whether the reader may edit the list.
    may_edit: bool,
    rows: Vec<Row>,
    /// The text of a new question that was refused.
    draft: String,
    draft_kind: QuestionKind,
    draft_texts: Vec<Translation>,
}

struct Row {
    number: usize,
    id: QuestionId,
    text: String,
    kind: QuestionKind,
    texts: Vec<Translation>,
}

impl Row {
    /// Whether the text has translations, which may need an update when it changes.
    fn is_translated(&self) -> bool {
        self.texts.iter().any(|translation| !translation.text.is_empty())
    }
}

/// The result of an attempt to edit the list, for the page to show.
#[derive(Default)]
struct Left {
    notice: Notice,
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    typed: Option<Typed>,
}

/// A question as it was typed and not saved.
struct Typed {
    /// The id of the edited question, or `None` for a new one.
    question: Option<String>,
    content: Question,
}

/// The inputs that add a question, for the search of settings.
pub(crate) fn editor(policy: &ManagementPolicy, languages: &Languages) -> Editor {
    let mut inputs = vec![Input::line(
        "text",
        "Question",
        "A question for the list that users choose from or must answer.",
        "",
    )];
    inputs.extend(languages.lines("texts", "Question", &Translations::default()));
    Editor {
        title: format!("Questions of {}", policy.name),
        part: PART,
        action: format!("{PART}/{}/questions", policy.id),
        sections: vec![Section::new("Add a question", "", inputs)],
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

fn find<'c>(config: &'c RealmConfig, id: &str) -> Result<&'c ManagementPolicy, Failure> {
    config.policy(parse(id)?).ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

fn page(
    context: &AdminContext,
    status: StatusCode,
    config: &RealmConfig,
    id: &str,
    left: Left,
) -> Result<Response, PageError> {
    let policy = find(config, id)?;
    let typed = left.typed.as_ref();
    let languages = Languages::of(&context.app);
    let rows = (1..).zip(&policy.qa.questions).map(|(number, question)| {
        let typed = typed.filter(|typed| typed.question.as_deref() == Some(&*question.id.to_string()));
        let Question { text, texts, kind, .. } = typed.map_or(question, |typed| &typed.content);
        Row { number, id: question.id, text: text.clone(), kind: *kind, texts: languages.each(texts) }
    });
    let blank = Question::new(QuestionId(Uuid::nil()), QuestionKind::Optional, "");
    let draft = typed.filter(|typed| typed.question.is_none()).map_or(&blank, |typed| &typed.content);
    let path = format!("{PART}/{}", policy.id);
    let page = context.page(format!("Questions of {}", policy.name))?;
    let template = QuestionsPage {
        may_edit: page.sends(format!("{path}/questions")),
        page,
        part: PART,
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
    let left = Left { notice: Notice::after(context.saved), ..Left::default() };
    page(&context, StatusCode::OK, &config, &id, left)
}

/// Reads a question from the form. Its id is a placeholder.
fn read(fields: &mut Fields) -> Question {
    let kind = match fields.raw("kind") {
        "mandatory" => QuestionKind::Mandatory,
        "helpdesk" => QuestionKind::Helpdesk,
        _ => QuestionKind::Optional,
    };
    Question {
        texts: translations::read(fields, "texts"),
        ..Question::new(QuestionId(Uuid::nil()), kind, fields.text("text"))
    }
}

pub(crate) async fn add(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let question = QuestionId(fresh_uuid(&*context.app.ports.entropy));
    edit(&context, &id, None, "", form, |policy, typed| {
        policy.qa.questions.push(Question { id: question, ..typed.clone() });
        Ok(())
    })
    .await
}

pub(crate) async fn change(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let behind = format!("/{question}");
    edit(&context, &id, Some(&question), &behind, form, |policy, typed| {
        let mut questions = policy.qa.questions.iter_mut();
        let present = questions.find(|present| present.id.to_string() == question);
        let present = present.ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
        *present = Question { id: present.id, ..typed.clone() };
        Ok(())
    })
    .await
}

pub(crate) async fn remove(
    context: AdminContext,
    Path((id, question)): Path<(String, String)>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let behind = format!("/{question}/remove");
    edit(&context, &id, None, &behind, form, |policy, _| {
        let before = policy.qa.questions.len();
        policy.qa.questions.retain(|present| present.id.to_string() != question);
        if policy.qa.questions.len() == before { Err(Failure::new(ErrorCode::NotFound)) } else { Ok(()) }
    })
    .await
}

async fn edit(
    context: &AdminContext,
    id: &str,
    question: Option<&str>,
    behind: &str,
    form: Form,
    change: impl FnOnce(&mut ManagementPolicy, &Question) -> Result<(), Failure>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut policy = find(&config, id)?.clone();
    let mut fields = Fields::new(form);
    let content = read(&mut fields);
    change(&mut policy, &content)?;
    let path = format!("{PART}/{}/questions", policy.id);
    let action = format!("{path}{behind}");
    let note = format!("Questions of {}", policy.name);
    let edit = Edit::new(&mut fields, ConfigChange::PutPolicy(Box::new(policy)))?;
    let typed = Typed { question: question.map(str::to_owned), content };
    match context.propose(&edit, &note).await? {
        Verdict::Saved(revision) => Ok(saved(&path, revision)),
        Verdict::Back => {
            let left = Left { typed: Some(typed), ..Left::default() };
            page(context, StatusCode::OK, &config, id, left)
        }
        Verdict::Unconfirmed(outlook) => {
            confirm::page(context, PART, &action, &note, edit.base, outlook, fields.sent())
        }
        Verdict::Invalid(problems) => {
            let left = Left { problems: summary(&problems), typed: Some(typed), ..Left::default() };
            page(context, StatusCode::UNPROCESSABLE_ENTITY, &config, id, left)
        }
        Verdict::Stale(present) => {
            let (differences, problems) = compare(&present, edit.change);
            let problems = summary(&problems);
            let stale = Some(differences);
            let left = Left { problems, stale, typed: Some(typed), ..Left::default() };
            page(context, StatusCode::CONFLICT, &present, id, left)
        }
    }
}

fn summary(problems: &[Problem]) -> Vec<(String, String)> {
    let place = |field: &str| field.split_once("].").map_or(field, |(_, rest)| rest).to_owned();
    problems
        .iter()
        .map(|problem| (String::new(), format!("{}: {}", place(&problem.field), problem.message)))
        .collect()
}

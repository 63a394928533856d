//! The texts of mails, by template and language. Administrators can replace a built-in text with their own, and preview
//! it with example values.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, compare, saved};
use crate::admin::form::fields::{FormReader, refill};
use crate::admin::form::inputs::{EditInput, FormSection, element_id, mark};
use crate::admin::form::review::ChangeReview;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_as};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::email::{EmailParameters, EmailSettings, EmailTemplate, EmailText, RenderedEmail};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::email::{own_or_built_in, words};
use passquorum_sites_engine::visitor::FormData;
use std::collections::BTreeSet;

const LIST_PATH: &str = "/admin/mail/texts";

/// What a mail is for.
fn about(template: EmailTemplate) -> &'static str {
    match template {
        EmailTemplate::PasswordReset => "Password reset (to the user)",
        EmailTemplate::PasswordChanged => "Password changed (to the user)",
        EmailTemplate::AccountUnlocked => "Account unlocked (to the user)",
        EmailTemplate::Registered => "Registration completed (to the user)",
        EmailTemplate::ProfileChanged => "Security questions changed (to the user)",
        EmailTemplate::TaskDone => "Other task completed (to the user)",
        EmailTemplate::TaskFailed => "Task failed (to the user)",
        EmailTemplate::LockLifted => "Self-service unlocked by the helpdesk (to the user)",
        EmailTemplate::HelpdeskReset => "Password reset by the helpdesk (to the user)",
        EmailTemplate::HelpdeskUnlocked => "Account unlocked by the helpdesk (to the user)",
        EmailTemplate::HelpdeskEnabled => "Account enabled by the helpdesk (to the user)",
        EmailTemplate::MustChangePassword => "Password change required by the helpdesk (to the user)",
        EmailTemplate::MustUpdateProfile => "New security questions required by the helpdesk (to the user)",
        EmailTemplate::PasscodeAssigned => "Passcode assigned (to the user)",
        EmailTemplate::OneTimeCode => "Verification code (to the user)",
        EmailTemplate::AdministratorDone => "Task completed (to administrators)",
        EmailTemplate::AdministratorFailed => "Task failed (to administrators)",
        EmailTemplate::Test => "Test email (to administrators)",
        EmailTemplate::RegistrationInvitation => "Invitation to register (to the user)",
        EmailTemplate::RegistrationReminder => "Reminder to register (to the user)",
        EmailTemplate::UpdateInvitation => "Request to update security questions (to the user)",
        EmailTemplate::UpdateReminder => "Reminder to update security questions (to the user)",
        EmailTemplate::PasswordExpiry => "Password expires soon (to the user)",
        EmailTemplate::AddressCode => "Confirmation code (to a new private address)",
        EmailTemplate::PrivateAddressChanged => "Private email address changed (to the user)",
        EmailTemplate::MethodAdded => "Method added (to the user)",
        EmailTemplate::MethodRemoved => "Method removed (to the user)",
        EmailTemplate::FirstPassword => "First password link (to a new employee)",
    }
}

/// The mails as settings, for the search.
pub(crate) fn editor() -> EditForm {
    let input = |template: &EmailTemplate| {
        EditInput::line(template.name(), about(*template), "The subject and the text of this email.", "")
    };
    EditForm {
        title: "Email texts".to_owned(),
        part: PAGE_PATH,
        action: LIST_PATH.to_owned(),
        sections: vec![FormSection::new("Email texts", "", EmailTemplate::ALL.iter().map(input).collect())],
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

#[derive(Template)]
#[template(path = "admin/mail_texts.html")]
struct EmailTextListPage {
    page: PageLayout,
    part: &'static str,
    list: &'static str,
    notice: PageNotice,
    sends_mail: bool,
    rows: Vec<EmailTextRow>,
}

struct EmailTextRow {
    id: String,
    name: &'static str,
    about: &'static str,
    /// Each language, and whether the text in it is an administrator's.
    languages: Vec<(Language, bool)>,
}

/// Lists every mail in the languages of the pages and of custom texts, and the one in `?language=`.
pub(crate) async fn list(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let asked = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let mail = config.general.mail.as_ref();
    let own = || mail.iter().flat_map(|mail| &mail.texts);
    let mut languages: BTreeSet<Language> =
        context.app.locales().all().map(|texts| texts.language().clone()).collect();
    languages.extend(own().map(|text| text.language.clone()));
    languages.extend(asked.text("language").and_then(|tag| tag.parse().ok()));
    let row = |template: &EmailTemplate| {
        let is_own =
            |language: &Language| own().any(|text| text.template == *template && text.language == *language);
        EmailTextRow {
            id: element_id(template.name()),
            name: template.name(),
            about: about(*template),
            languages: languages.iter().map(|language| (language.clone(), is_own(language))).collect(),
        }
    };
    render(&EmailTextListPage {
        page: context.page("Email texts")?,
        part: PAGE_PATH,
        list: LIST_PATH,
        notice: PageNotice::after(context.saved),
        sends_mail: mail.is_some(),
        rows: EmailTemplate::ALL.iter().map(row).collect(),
    })
}

#[derive(Template)]
#[template(path = "admin/mail_text.html")]
struct EmailTextPage {
    page: PageLayout,
    part: &'static str,
    list: &'static str,
    path: String,
    notice: PageNotice,
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    revision: Revision,
    inputs: Vec<EditInput>,
    /// The preview with example values. `None` while the text is invalid.
    example: Option<RenderedEmail>,
    is_own: bool,
}

/// The template and language that a page is about, with the configuration.
struct EmailTextContext {
    template: EmailTemplate,
    language: Language,
    mail: EmailSettings,
    config: std::sync::Arc<RealmConfig>,
}

impl EmailTextContext {
    async fn of(context: &AdminContext, template: &str, language: &str) -> Result<Self, AppError> {
        let not_found = || AppError::new(ErrorCode::NotFound);
        let template = EmailTemplate::ALL.iter().find(|known| known.name() == template).copied();
        let config = context.config().await?;
        let mail = config.general.mail.as_deref().cloned().ok_or_else(not_found)?;
        let language = language.parse().map_err(|_| not_found())?;
        Ok(Self { template: template.ok_or_else(not_found)?, language, mail, config })
    }

    fn path(&self) -> String {
        format!("{LIST_PATH}/{}/{}", self.template.name(), self.language)
    }

    fn is_it(&self, text: &EmailText) -> bool {
        text.template == self.template && text.language == self.language
    }

    fn is_own(&self) -> bool {
        self.mail.texts.iter().any(|text| self.is_it(text))
    }

    /// The settings with this text, or with the built-in text for `None`.
    fn with(&self, text: Option<EmailText>) -> EmailSettings {
        let mut mail = self.mail.clone();
        let place = mail.texts.iter().position(|text| self.is_it(text));
        match (text, place.and_then(|place| mail.texts.get_mut(place))) {
            (Some(text), Some(present)) => *present = text,
            (Some(text), None) => mail.texts.push(text),
            (None, _) => mail.texts.retain(|text| !self.is_it(text)),
        }
        mail
    }

    fn change(&self, mail: EmailSettings) -> ConfigChange {
        let mut general = self.config.general.clone();
        general.mail = Some(Box::new(mail));
        ConfigChange::SetGeneral(general)
    }

    fn inputs(&self) -> Vec<EditInput> {
        let (subject, body) = own_or_built_in(&self.mail, self.template, &self.language).unwrap_or_default();
        let known: Vec<_> =
            self.template.parameters().iter().map(|known| format!("{{{}}}", known.name())).collect();
        let hint = format!(
            "At most 4000 characters. The service fills in these placeholders: {}.",
            known.join(", ")
        );
        vec![
            EditInput::line("subject", "Subject", "One line. You can use the same placeholders.", &subject),
            EditInput::text("body", "Text", &hint, &body),
        ]
    }
}

/// The result of an attempt to edit the text, for the page to show.
#[derive(Default)]
struct EmailTextPageState<'f> {
    status: StatusCode,
    notice: PageNotice,
    problems: Vec<ConfigProblem>,
    stale: Option<ChangeReview>,
    typed: Option<(&'f FormReader, EmailSettings)>,
}

fn page(
    context: &AdminContext,
    subject: &EmailTextContext,
    revision: Revision,
    left: EmailTextPageState<'_>,
) -> Result<Response, PageError> {
    let mut sections = vec![FormSection::new("", "", subject.inputs())];
    if let Some((fields, _)) = &left.typed {
        refill(&mut sections, fields);
    }
    mark(&mut sections, &left.problems);
    let ports = &context.app.ports;
    let state = ports.consensus.local();
    let site = state.instance(ports.consensus.node()).map_or("", |node| node.site_url.as_str());
    let values = EmailParameters::examples(&ports.organisation(), site);
    let mail = left.typed.as_ref().map_or(&subject.mail, |(_, mail)| mail);
    // The preview is in the page's language, also if that is not offered yet.
    let mut general = subject.config.general.clone();
    general.languages.offered.insert(subject.language.clone());
    let example = left
        .problems
        .is_empty()
        .then(|| words(&general, mail, subject.template, Some(&subject.language), &values));
    let problem = |problem: &ConfigProblem| (element_id(&problem.field), problem.message.clone());
    let template = EmailTextPage {
        page: context.page(format!("{} ({})", about(subject.template), subject.language))?,
        part: PAGE_PATH,
        list: LIST_PATH,
        path: subject.path(),
        notice: left.notice,
        problems: left.problems.iter().map(problem).collect(),
        stale: left.stale,
        revision,
        inputs: sections.into_iter().flat_map(|section| section.inputs).collect(),
        example,
        is_own: subject.is_own(),
    };
    render_as(left.status, &template)
}

/// The form of one text.
pub(crate) async fn show(
    context: AdminContext,
    Path((template, language)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let subject = EmailTextContext::of(&context, &template, &language).await?;
    let left =
        EmailTextPageState { notice: PageNotice::after(context.saved), ..EmailTextPageState::default() };
    page(&context, &subject, subject.config.revision, left)
}

/// Saves or previews a text.
pub(crate) async fn save(
    context: AdminContext,
    Path((template, language)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let subject = EmailTextContext::of(&context, &template, &language).await?;
    let mut fields = FormReader::new(form);
    let text = EmailText {
        template: subject.template,
        language: subject.language.clone(),
        subject: fields.text("subject"),
        body: fields.raw("body").replace("\r\n", "\n"),
    };
    let mail = subject.with(Some(text));
    let edit = SubmittedEdit::new(&mut fields, subject.change(mail.clone()))?;
    if fields.raw("do") == "preview" {
        let problems = located(subject.config.with(edit.change).err().unwrap_or_default());
        let left =
            EmailTextPageState { problems, typed: Some((&fields, mail)), ..EmailTextPageState::default() };
        return page(&context, &subject, edit.base, left);
    }
    propose(&context, &subject, edit, &fields, &subject.path(), Some(mail)).await
}

/// Removes an administrator's text, so that the built-in text applies again.
pub(crate) async fn remove(
    context: AdminContext,
    Path((template, language)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let subject = EmailTextContext::of(&context, &template, &language).await?;
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, subject.change(subject.with(None)))?;
    let action = format!("{}/remove", subject.path());
    propose(&context, &subject, edit, &fields, &action, None).await
}

async fn propose(
    context: &AdminContext,
    subject: &EmailTextContext,
    edit: SubmittedEdit,
    fields: &FormReader,
    action: &str,
    typed: Option<EmailSettings>,
) -> Result<Response, PageError> {
    let note = format!("Text of the email {} ({})", subject.template.name(), subject.language);
    let typed = typed.map(|mail| (fields, mail));
    let left = EmailTextPageState { typed, ..EmailTextPageState::default() };
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(&subject.path(), revision)),
        EditOutcome::Unconfirmed(differences) => {
            confirm::page(context, PAGE_PATH, action, &note, edit.base, differences, fields.sent())
        }
        EditOutcome::Back => page(context, subject, edit.base, left),
        EditOutcome::Invalid(problems) => {
            let status = StatusCode::UNPROCESSABLE_ENTITY;
            let problems = located(problems);
            page(context, subject, edit.base, EmailTextPageState { status, problems, ..left })
        }
        EditOutcome::Stale(present) => {
            let (differences, problems) = compare(&present, edit.change);
            let status = StatusCode::CONFLICT;
            let stale = Some(differences);
            let problems = located(problems);
            page(context, subject, present.revision, EmailTextPageState { status, stale, problems, ..left })
        }
    }
}

/// Maps the configuration's problems with the text to its inputs.
fn located(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    let input = |problem: ConfigProblem| match problem.field.rsplit('.').next() {
        Some(name @ ("subject" | "body")) => {
            ConfigProblem { field: name.to_owned(), message: problem.message }
        }
        _ => problem,
    };
    problems.into_iter().map(input).collect()
}

//! The texts of mails, by template and language. Administrators can replace a built-in text with their own, and preview
//! it with example values.

use super::PART;
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{Edit, Editor, Notice, Verdict, compare, saved};
use crate::admin::form::fields::{Fields, refill};
use crate::admin::form::inputs::{Input, Section, element_id, mark};
use crate::admin::form::review::ChangeReview;
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render, render_as};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, Problem, RealmConfig};
use passquorum_domain::mail::{MailSettings, MailTemplate, MailText, MailWords, Parameters};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::locale::mail::{own_or_built_in, words};
use passquorum_sites_engine::visitor::Form;
use std::collections::BTreeSet;

const LIST: &str = "/admin/mail/texts";

/// What a mail is for.
fn about(template: MailTemplate) -> &'static str {
    match template {
        MailTemplate::PasswordReset => "Password reset (to the user)",
        MailTemplate::PasswordChanged => "Password changed (to the user)",
        MailTemplate::AccountUnlocked => "Account unlocked (to the user)",
        MailTemplate::Registered => "Registration completed (to the user)",
        MailTemplate::ProfileChanged => "Security questions changed (to the user)",
        MailTemplate::TaskDone => "Other task completed (to the user)",
        MailTemplate::TaskFailed => "Task failed (to the user)",
        MailTemplate::LockLifted => "Self-service unlocked by the helpdesk (to the user)",
        MailTemplate::HelpdeskReset => "Password reset by the helpdesk (to the user)",
        MailTemplate::HelpdeskUnlocked => "Account unlocked by the helpdesk (to the user)",
        MailTemplate::HelpdeskEnabled => "Account enabled by the helpdesk (to the user)",
        MailTemplate::MustChangePassword => "Password change required by the helpdesk (to the user)",
        MailTemplate::MustUpdateProfile => "New security questions required by the helpdesk (to the user)",
        MailTemplate::PasscodeAssigned => "Passcode assigned (to the user)",
        MailTemplate::OneTimeCode => "Verification code (to the user)",
        MailTemplate::AdministratorDone => "Task completed (to administrators)",
        MailTemplate::AdministratorFailed => "Task failed (to administrators)",
        MailTemplate::Test => "Test email (to administrators)",
        MailTemplate::RegistrationInvitation => "Invitation to register (to the user)",
        MailTemplate::RegistrationReminder => "Reminder to register (to the user)",
        MailTemplate::UpdateInvitation => "Request to update security questions (to the user)",
        MailTemplate::UpdateReminder => "Reminder to update security questions (to the user)",
        MailTemplate::PasswordExpiry => "Password expires soon (to the user)",
        MailTemplate::AddressCode => "Confirmation code (to a new private address)",
        MailTemplate::PrivateAddressChanged => "Private email address changed (to the user)",
        MailTemplate::MethodAdded => "Method added (to the user)",
        MailTemplate::MethodRemoved => "Method removed (to the user)",
        MailTemplate::FirstPassword => "First password link (to a new employee)",
    }
}

/// The mails as settings, for the search.
pub(crate) fn editor() -> Editor {
    let input = |template: &MailTemplate| {
        Input::line(template.name(), about(*template), "The subject and the text of this email.", "")
    };
    Editor {
        title: "Email texts".to_owned(),
        part: PART,
        action: LIST.to_owned(),
        sections: vec![Section::new("Email texts", "", MailTemplate::ALL.iter().map(input).collect())],
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

#[derive(Template)]
#[template(path = "admin/mail_texts.html")]
struct ListPage {
    page: Page,
    part: &'static str,
    list: &'static str,
    notice: Notice,
    sends_mail: bool,
    rows: Vec<Row>,
}

struct Row {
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
    let asked = Form::parse(uri.query().unwrap_or("").as_bytes())?;
    let mail = config.general.mail.as_ref();
    let own = || mail.iter().flat_map(|mail| &mail.texts);
    let mut languages: BTreeSet<Language> =
        context.app.locales().all().map(|texts| texts.language().clone()).collect();
    languages.extend(own().map(|text| text.language.clone()));
    languages.extend(asked.text("language").and_then(|tag| tag.parse().ok()));
    let row = |template: &MailTemplate| {
        let is_own =
            |language: &Language| own().any(|text| text.template == *template && text.language == *language);
        Row {
            id: element_id(template.name()),
            name: template.name(),
            about: about(*template),
            languages: languages.iter().map(|language| (language.clone(), is_own(language))).collect(),
        }
    };
    render(&ListPage {
        page: context.page("Email texts")?,
        part: PART,
        list: LIST,
        notice: Notice::after(context.saved),
        sends_mail: mail.is_some(),
        rows: MailTemplate::ALL.iter().map(row).collect(),
    })
}

#[derive(Template)]
#[template(path = "admin/mail_text.html")]
struct TextPage {
    page: Page,
    part: &'static str,
    list: &'static str,
    path: String,
    notice: Notice,
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
    revision: Revision,
    inputs: Vec<Input>,
    /// The preview with example values. `None` while the text is invalid.
    example: Option<MailWords>,
    is_own: bool,
}

/// The template and language that a page is about, with the configuration.
struct Subject {
    template: MailTemplate,
    language: Language,
    mail: MailSettings,
    config: std::sync::Arc<RealmConfig>,
}

impl Subject {
    async fn of(context: &AdminContext, template: &str, language: &str) -> Result<Self, Failure> {
        let not_found = || Failure::new(ErrorCode::NotFound);
        let template = MailTemplate::ALL.iter().find(|known| known.name() == template).copied();
        let config = context.config().await?;
        let mail = config.general.mail.as_deref().cloned().ok_or_else(not_found)?;
        let language = language.parse().map_err(|_| not_found())?;
        Ok(Self { template: template.ok_or_else(not_found)?, language, mail, config })
    }

    fn path(&self) -> String {
        format!("{LIST}/{}/{}", self.template.name(), self.language)
    }

    fn is_it(&self, text: &MailText) -> bool {
        text.template == self.template && text.language == self.language
    }

    fn is_own(&self) -> bool {
        self.mail.texts.iter().any(|text| self.is_it(text))
    }

    /// The settings with this text, or with the built-in text for `None`.
    fn with(&self, text: Option<MailText>) -> MailSettings {
        let mut mail = self.mail.clone();
        let place = mail.texts.iter().position(|text| self.is_it(text));
        match (text, place.and_then(|place| mail.texts.get_mut(place))) {
            (Some(text), Some(present)) => *present = text,
            (Some(text), None) => mail.texts.push(text),
            (None, _) => mail.texts.retain(|text| !self.is_it(text)),
        }
        mail
    }

    fn change(&self, mail: MailSettings) -> ConfigChange {
        let mut general = self.config.general.clone();
        general.mail = Some(Box::new(mail));
        ConfigChange::SetGeneral(general)
    }

    fn inputs(&self) -> Vec<Input> {
        let (subject, body) = own_or_built_in(&self.mail, self.template, &self.language).unwrap_or_default();
        let known: Vec<_> =
            self.template.parameters().iter().map(|known| format!("{{{}}}", known.name())).collect();
        let hint = format!(
            "At most 4000 characters. The service fills in these placeholders: {}.",
            known.join(", ")
        );
        vec![
            Input::line("subject", "Subject", "One line. You can use the same placeholders.", &subject),
            Input::text("body", "Text", &hint, &body),
        ]
    }
}

/// The result of an attempt to edit the text, for the page to show.
#[derive(Default)]
struct Left<'f> {
    status: StatusCode,
    notice: Notice,
    problems: Vec<Problem>,
    stale: Option<ChangeReview>,
    typed: Option<(&'f Fields, MailSettings)>,
}

fn page(
    context: &AdminContext,
    subject: &Subject,
    revision: Revision,
    left: Left<'_>,
) -> Result<Response, PageError> {
    let mut sections = vec![Section::new("", "", subject.inputs())];
    if let Some((fields, _)) = &left.typed {
        refill(&mut sections, fields);
    }
    mark(&mut sections, &left.problems);
    let ports = &context.app.ports;
    let state = ports.consensus.local();
    let site = state.instance(ports.consensus.node()).map_or("", |node| node.site_url.as_str());
    let values = Parameters::examples(&ports.organisation(), site);
    let mail = left.typed.as_ref().map_or(&subject.mail, |(_, mail)| mail);
    // The preview is in the page's language, also if that is not offered yet.
    let mut general = subject.config.general.clone();
    general.languages.offered.insert(subject.language.clone());
    let example = left
        .problems
        .is_empty()
        .then(|| words(&general, mail, subject.template, Some(&subject.language), &values));
    let problem = |problem: &Problem| (element_id(&problem.field), problem.message.clone());
    let template = TextPage {
        page: context.page(format!("{} ({})", about(subject.template), subject.language))?,
        part: PART,
        list: LIST,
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
    let subject = Subject::of(&context, &template, &language).await?;
    let left = Left { notice: Notice::after(context.saved), ..Left::default() };
    page(&context, &subject, subject.config.revision, left)
}

/// Saves or previews a text.
pub(crate) async fn save(
    context: AdminContext,
    Path((template, language)): Path<(String, String)>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let subject = Subject::of(&context, &template, &language).await?;
    let mut fields = Fields::new(form);
    let text = MailText {
        template: subject.template,
        language: subject.language.clone(),
        subject: fields.text("subject"),
        body: fields.raw("body").replace("\r\n", "\n"),
    };
    let mail = subject.with(Some(text));
    let edit = Edit::new(&mut fields, subject.change(mail.clone()))?;
    if fields.raw("do") == "preview" {
        let problems = located(subject.config.with(edit.change).err().unwrap_or_default());
        let left = Left { problems, typed: Some((&fields, mail)), ..Left::default() };
        return page(&context, &subject, edit.base, left);
    }
    propose(&context, &subject, edit, &fields, &subject.path(), Some(mail)).await
}

/// Removes an administrator's text, so that the built-in text applies again.
pub(crate) async fn remove(
    context: AdminContext,
    Path((template, language)): Path<(String, String)>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let subject = Subject::of(&context, &template, &language).await?;
    let mut fields = Fields::new(form);
    let edit = Edit::new(&mut fields, subject.change(subject.with(None)))?;
    let action = format!("{}/remove", subject.path());
    propose(&context, &subject, edit, &fields, &action, None).await
}

async fn propose(
    context: &AdminContext,
    subject: &Subject,
    edit: Edit,
    fields: &Fields,
    action: &str,
    typed: Option<MailSettings>,
) -> Result<Response, PageError> {
    let note = format!("Text of the email {} ({})", subject.template.name(), subject.language);
    let typed = typed.map(|mail| (fields, mail));
    let left = Left { typed, ..Left::default() };
    match context.propose(&edit, &note).await? {
        Verdict::Saved(revision) => Ok(saved(&subject.path(), revision)),
        Verdict::Unconfirmed(differences) => {
            confirm::page(context, PART, action, &note, edit.base, differences, fields.sent())
        }
        Verdict::Back => page(context, subject, edit.base, left),
        Verdict::Invalid(problems) => {
            let status = StatusCode::UNPROCESSABLE_ENTITY;
            let problems = located(problems);
            page(context, subject, edit.base, Left { status, problems, ..left })
        }
        Verdict::Stale(present) => {
            let (differences, problems) = compare(&present, edit.change);
            let status = StatusCode::CONFLICT;
            let stale = Some(differences);
            let problems = located(problems);
            page(context, subject, present.revision, Left { status, stale, problems, ..left })
        }
    }
}

/// Maps the configuration's problems with the text to its inputs.
fn located(problems: Vec<Problem>) -> Vec<Problem> {
    let input = |problem: Problem| match problem.field.rsplit('.').next() {
        Some(name @ ("subject" | "body")) => Problem { field: name.to_owned(), message: problem.message },
        _ => problem,
    };
    problems.into_iter().map(input).collect()
}

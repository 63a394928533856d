//! The texts of emails, by template and language. Administrators can replace a built-in text with their own, and preview
//! it with example values.

use super::PAGE_PATH;
use super::policy_email;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, EditRoute, PageNotice, SubmittedEdit};
use crate::admin::form::fields::{FormReader, refill};
use crate::admin::form::inputs::{EditInput, FormSection, attach_problems, element_id};
use crate::admin::form::review::ChangeReview;
use crate::admin::policy::find_policy;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_with_status};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::email::{
    EmailParameters, EmailSettings, EmailTemplate, EmailText, PolicyEmail, RenderedEmail,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::email::{add_task_link, render_email, template_text};
use passquorum_sites_engine::visitor::FormData;
use serde::Deserialize;
use std::collections::BTreeSet;

const LIST_PATH: &str = "/admin/mail/texts";

fn list_path(policy: Option<&ManagementPolicy>) -> String {
    policy.map_or_else(|| LIST_PATH.to_owned(), |policy| format!("{}/texts", policy_email::page_path(policy)))
}

fn title_suffix(policy: Option<&ManagementPolicy>) -> String {
    policy.map(|policy| format!(" of policy {}", policy.name)).unwrap_or_default()
}

/// The emails whose texts this policy, or else the realm, can change.
fn templates(policy: Option<&ManagementPolicy>) -> Vec<EmailTemplate> {
    let all = EmailTemplate::ALL.iter().copied();
    all.filter(|template| policy.is_none() || PolicyEmail::applies_to(*template)).collect()
}

/// What an email is for.
fn template_label(template: EmailTemplate) -> &'static str {
    match template {
        EmailTemplate::PasswordReset => "Password reset (to the user)",
        EmailTemplate::PasswordChanged => "Password changed (to the user)",
        EmailTemplate::AccountUnlocked => "Account unlocked (to the user)",
        EmailTemplate::Registered => "Registration completed (to the user)",
        EmailTemplate::ProfileChanged => "Security questions changed (to the user)",
        EmailTemplate::TaskDone => "Other workflow completed (to the user)",
        EmailTemplate::TaskFailed => "Workflow failed (to the user)",
        EmailTemplate::LockLifted => "Self-service unlocked by the helpdesk (to the user)",
        EmailTemplate::HelpdeskReset => "Password reset by the helpdesk (to the user)",
        EmailTemplate::HelpdeskUnlocked => "Account unlocked by the helpdesk (to the user)",
        EmailTemplate::HelpdeskEnabled => "Account enabled by the helpdesk (to the user)",
        EmailTemplate::MustChangePassword => "Password change required by the helpdesk (to the user)",
        EmailTemplate::MustUpdateProfile => "New security questions required by the helpdesk (to the user)",
        EmailTemplate::PasscodeDelivery => "Temporary access code (to the user)",
        EmailTemplate::PasscodeAssigned => "Temporary access code assigned (to the user)",
        EmailTemplate::OneTimeCode => "Verification code (to the user)",
        EmailTemplate::AdministratorDone => "Workflow completed (to administrators)",
        EmailTemplate::AdministratorObjection => "This was not me (to administrators)",
        EmailTemplate::AdministratorFailed => "Workflow failed (to administrators)",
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
        EmailTemplate::ApprovalRequest => "Request for approval (to the user's manager)",
        EmailTemplate::FirstPassword => "First password link (to a new employee)",
    }
}

/// The emails as settings, for the search.
pub(crate) fn edit_form() -> EditForm {
    let input = |template: &EmailTemplate| {
        EditInput::line(
            template.name(),
            template_label(*template),
            "The subject and the text of this email.",
            "",
        )
    };
    EditForm {
        title: "Email texts".to_owned(),
        menu_path: PAGE_PATH,
        action: LIST_PATH.to_owned(),
        sections: vec![FormSection::new("Email texts", "", EmailTemplate::ALL.iter().map(input).collect())],
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

#[derive(Template)]
#[template(path = "admin/mail_texts.html")]
struct EmailTextListPage {
    page: PageLayout,
    menu_path: &'static str,
    list_path: String,
    notice: PageNotice,
    sends_email: bool,
    is_for_policy: bool,
    /// The path and the name of each policy.
    policies: Vec<(String, String)>,
    rows: Vec<EmailTextRow>,
}

struct EmailTextRow {
    id: String,
    name: &'static str,
    label: &'static str,
    /// The language of the email settings, the requested one, and those with a custom text.
    languages: Vec<LanguageLink>,
    other_languages: Vec<LanguageLink>,
}

struct LanguageLink {
    tag: Language,
    name: String,
    is_custom: bool,
}

/// Lists every email in the languages of the pages and of custom texts, and the one in `?language=`.
pub(crate) async fn list_texts(
    context: AdminContext,
    id: Option<Path<String>>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let query = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let settings = config.general.email.as_ref();
    let policy = id.map(|Path(id)| find_policy(&config, &id)).transpose()?;
    let realm_texts = settings.map(|settings| settings.texts.as_slice()).unwrap_or_default();
    let custom_texts = policy.map_or(realm_texts, |policy| policy.email.texts.as_slice());
    let locales = context.app.locales();
    let mut languages: BTreeSet<Language> = locales.offered().map(|texts| texts.language().clone()).collect();
    languages.extend(custom_texts.iter().chain(realm_texts).map(|text| text.language.clone()));
    let requested = query.text("language").and_then(|tag| tag.parse().ok());
    let unfolded: Vec<Language> =
        settings.map(|settings| settings.language.clone()).into_iter().chain(requested).collect();
    languages.extend(unfolded.iter().cloned());
    let row = |template: &EmailTemplate| {
        let is_custom = |language: &Language| {
            custom_texts.iter().any(|text| text.template == *template && text.language == *language)
        };
        let links = languages.iter().map(|tag| {
            let texts = locales.offered().find(|texts| texts.language() == tag);
            let name = texts.map_or_else(|| tag.to_string(), |texts| texts.name().to_owned());
            LanguageLink { tag: tag.clone(), name, is_custom: is_custom(tag) }
        });
        let (languages, other_languages) =
            links.partition(|link| link.is_custom || unfolded.contains(&link.tag));
        EmailTextRow {
            id: element_id(template.name()),
            name: template.name(),
            label: template_label(*template),
            languages,
            other_languages,
        }
    };
    render(&EmailTextListPage {
        page: context.page_layout(format!("Email texts{}", title_suffix(policy)))?,
        menu_path: PAGE_PATH,
        list_path: list_path(policy),
        notice: PageNotice::after_save(context.saved_revision),
        sends_email: settings.is_some(),
        is_for_policy: policy.is_some(),
        policies: config
            .policies
            .iter()
            .map(|policy| (policy_email::page_path(policy), policy.name.clone()))
            .collect(),
        rows: templates(policy).iter().map(row).collect(),
    })
}

#[derive(Template)]
#[template(path = "admin/mail_text.html")]
struct EmailTextPage {
    page: PageLayout,
    menu_path: &'static str,
    list_path: String,
    path: String,
    notice: PageNotice,
    problems: Vec<(String, String)>,
    conflict: Option<ChangeReview>,
    revision: Revision,
    inputs: Vec<EditInput>,
    /// The preview with example values. `None` while the text is invalid.
    example: Option<RenderedEmail>,
    /// The path and label of the email that is sent instead if the helpdesk acts.
    helpdesk_link: Option<(String, &'static str)>,
    is_custom: bool,
    is_for_policy: bool,
}

/// The parameters in the URL of one text.
#[derive(Deserialize)]
pub(crate) struct EmailTextPath {
    /// The policy, unless the text is the realm's.
    id: Option<String>,
    template: String,
    language: String,
}

/// The template and language that a page is about, with the configuration.
struct EmailTextContext {
    template: EmailTemplate,
    language: Language,
    policy: Option<ManagementPolicy>,
    settings: EmailSettings,
    config: std::sync::Arc<RealmConfig>,
}

impl EmailTextContext {
    async fn load(context: &AdminContext, path: &EmailTextPath) -> Result<Self, AppError> {
        let not_found = || AppError::new(ErrorCode::NotFound);
        let config = context.config().await?;
        let policy = path.id.as_deref().map(|id| find_policy(&config, id)).transpose()?.cloned();
        let template =
            templates(policy.as_ref()).into_iter().find(|candidate| candidate.name() == path.template);
        let settings = config.general.email.as_deref().cloned().ok_or_else(not_found)?;
        let language = path.language.parse().map_err(|_| not_found())?;
        Ok(Self { template: template.ok_or_else(not_found)?, language, policy, settings, config })
    }

    fn path(&self) -> String {
        format!("{}/{}/{}", list_path(self.policy.as_ref()), self.template.name(), self.language)
    }

    fn helpdesk_link(&self) -> Option<(String, &'static str)> {
        let template = match self.template {
            EmailTemplate::PasswordReset => EmailTemplate::HelpdeskReset,
            EmailTemplate::AccountUnlocked => EmailTemplate::HelpdeskUnlocked,
            _ => return None,
        };
        let path = format!("{}/{}/{}", list_path(self.policy.as_ref()), template.name(), self.language);
        Some((path, template_label(template)))
    }

    fn matches(&self, text: &EmailText) -> bool {
        text.template == self.template && text.language == self.language
    }

    /// The custom texts of the policy, or else of the realm.
    fn texts(&self) -> &[EmailText] {
        self.policy.as_ref().map_or(self.settings.texts.as_slice(), |policy| policy.email.texts.as_slice())
    }

    fn is_custom(&self) -> bool {
        self.texts().iter().any(|text| self.matches(text))
    }

    /// The settings in which these texts take precedence over the realm's.
    fn settings_with(&self, texts: Vec<EmailText>) -> EmailSettings {
        PolicyEmail { texts, ..PolicyEmail::default() }.merge_with(&self.settings)
    }

    /// The change that stores this text, or removes the custom one for `None`.
    fn config_change(&self, text: Option<EmailText>) -> ConfigChange {
        let mut texts = self.texts().to_vec();
        let index = texts.iter().position(|text| self.matches(text));
        match (text, index.and_then(|index| texts.get_mut(index))) {
            (Some(text), Some(current)) => *current = text,
            (Some(text), None) => texts.push(text),
            (None, _) => texts.retain(|text| !self.matches(text)),
        }
        if let Some(mut policy) = self.policy.clone() {
            policy.email.texts = texts;
            return ConfigChange::PutPolicy(Box::new(policy));
        }
        let mut general = self.config.general.clone();
        general.email = Some(Box::new(EmailSettings { texts, ..self.settings.clone() }));
        ConfigChange::SetGeneral(general)
    }

    fn inputs(&self, settings: &EmailSettings) -> Vec<EditInput> {
        let (subject, body) = template_text(settings, self.template, &self.language).unwrap_or_default();
        let placeholders: Vec<_> =
            self.template.parameters().iter().map(|parameter| format!("{{{}}}", parameter.name())).collect();
        let hint = format!(
            "At most 4000 characters. The realm fills in these placeholders: {}.",
            placeholders.join(", ")
        );
        vec![
            EditInput::line(
                "subject",
                "Subject",
                "One line. You can use the same placeholders as in the text.",
                &subject,
            ),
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
    conflict: Option<ChangeReview>,
    draft: Option<(&'f FormReader, EmailSettings)>,
}

fn render_page(
    context: &AdminContext,
    text_context: &EmailTextContext,
    revision: Revision,
    page_state: EmailTextPageState<'_>,
) -> Result<Response, PageError> {
    let policy = text_context.policy.as_ref();
    let stored = text_context.settings_with(text_context.texts().to_vec());
    let mut sections = vec![FormSection::new("", "", text_context.inputs(&stored))];
    if let Some((fields, _)) = &page_state.draft {
        refill(&mut sections, fields);
    }
    attach_problems(&mut sections, &page_state.problems);
    let ports = &context.app.ports;
    let state = ports.consensus.local_state();
    let site = state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.as_str());
    let values = EmailParameters::examples(&ports.organisation(), site);
    let values = add_task_link(values, text_context.template, policy);
    let settings = page_state.draft.as_ref().map_or(&stored, |(_, settings)| settings);
    // The preview is in the page's language, also if that is not offered yet.
    let mut general = text_context.config.general.clone();
    general.languages.offered.insert(text_context.language.clone());
    let example = page_state.problems.is_empty().then(|| {
        render_email(&general, settings, text_context.template, Some(&text_context.language), &values)
    });
    let problem = |problem: &ConfigProblem| (element_id(&problem.field), problem.message.clone());
    let template = EmailTextPage {
        page: context.page_layout(format!(
            "{} ({}){}",
            template_label(text_context.template),
            text_context.language,
            title_suffix(policy)
        ))?,
        menu_path: PAGE_PATH,
        list_path: list_path(policy),
        path: text_context.path(),
        notice: page_state.notice,
        problems: page_state.problems.iter().map(problem).collect(),
        conflict: page_state.conflict,
        revision,
        inputs: sections.into_iter().flat_map(|section| section.inputs).collect(),
        example,
        helpdesk_link: text_context.helpdesk_link(),
        is_custom: text_context.is_custom(),
        is_for_policy: policy.is_some(),
    };
    render_with_status(page_state.status, &template)
}

/// The form of one text.
pub(crate) async fn show_form(
    context: AdminContext,
    Path(path): Path<EmailTextPath>,
) -> Result<Response, PageError> {
    let text_context = EmailTextContext::load(&context, &path).await?;
    let page_state = EmailTextPageState {
        notice: PageNotice::after_save(context.saved_revision),
        ..EmailTextPageState::default()
    };
    render_page(&context, &text_context, text_context.config.revision, page_state)
}

/// Saves or previews a text.
pub(crate) async fn submit_form(
    context: AdminContext,
    Path(path): Path<EmailTextPath>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let text_context = EmailTextContext::load(&context, &path).await?;
    let mut fields = FormReader::new(form);
    let text = EmailText {
        template: text_context.template,
        language: text_context.language.clone(),
        subject: fields.text("subject"),
        body: fields.raw("body").replace("\r\n", "\n"),
    };
    let settings = text_context.settings_with(vec![text.clone()]);
    let edit = SubmittedEdit::new(&mut fields, text_context.config_change(Some(text)))?;
    if fields.raw("do") == "preview" {
        let problems =
            locate_problems(text_context.config.with_change(edit.change).err().unwrap_or_default());
        let page_state = EmailTextPageState {
            problems,
            draft: Some((&fields, settings)),
            ..EmailTextPageState::default()
        };
        return render_page(&context, &text_context, edit.base, page_state);
    }
    propose_edit(&context, &text_context, edit, &fields, &text_context.path(), Some(settings)).await
}

/// Removes an administrator's text, so that the realm's or the built-in one applies again.
pub(crate) async fn delete_text(
    context: AdminContext,
    Path(path): Path<EmailTextPath>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let text_context = EmailTextContext::load(&context, &path).await?;
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, text_context.config_change(None))?;
    let action = format!("{}/remove", text_context.path());
    propose_edit(&context, &text_context, edit, &fields, &action, None).await
}

async fn propose_edit(
    context: &AdminContext,
    text_context: &EmailTextContext,
    edit: SubmittedEdit,
    fields: &FormReader,
    action: &str,
    draft: Option<EmailSettings>,
) -> Result<Response, PageError> {
    let suffix = title_suffix(text_context.policy.as_ref());
    let note =
        format!("Text of the email {} ({}){suffix}", text_context.template.name(), text_context.language);
    let draft = draft.map(|settings| (fields, settings));
    let page_state = EmailTextPageState { draft, ..EmailTextPageState::default() };
    let path = text_context.path();
    let route = EditRoute { menu_path: PAGE_PATH, action, saved_path: &path, note: &note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let page_state = EmailTextPageState {
            status: unsaved.status,
            problems: locate_problems(unsaved.problems),
            conflict: unsaved.conflict,
            ..page_state
        };
        render_page(context, text_context, unsaved.revision, page_state)
    })
}

/// Maps the configuration's problems with the text to its inputs.
fn locate_problems(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    let input = |problem: ConfigProblem| match problem.field.rsplit('.').next() {
        Some(name @ ("subject" | "body")) => {
            ConfigProblem { field: name.to_owned(), message: problem.message }
        }
        _ => problem,
    };
    problems.into_iter().map(input).collect()
}

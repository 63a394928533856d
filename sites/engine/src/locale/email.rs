//! Chooses the text of an email: by language, and an administrator's before the program's.

use super::{Locales, MessageKey};
use passquorum_domain::config::{ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::email::{
    EmailParameter, EmailParameters, EmailSettings, EmailTemplate, EmailText, PolicyEmail, RenderedEmail,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::types::language::Language;
use passquorum_language::{PlainCatalogues, catalogues};

static BUILT_IN_CATALOGUES: PlainCatalogues = PlainCatalogues::new(catalogues!("../locales/", "/mail.ftl"));

fn built_in_text(name: &str, language: &Language) -> Option<(String, String)> {
    let text = |key: &str| BUILT_IN_CATALOGUES.text(language.as_str(), key);
    Some((text(&format!("{name}-subject"))?.to_owned(), format!("{}\n", text(name)?)))
}

fn custom_text<'s>(
    settings: &'s EmailSettings,
    template: EmailTemplate,
    language: &Language,
) -> Option<&'s EmailText> {
    settings.texts.iter().find(|text| text.template == template && text.language == *language)
}

fn subject_and_body(text: &EmailText) -> (String, String) {
    (text.subject.clone(), text.body.clone())
}

fn built_in_paragraph(key: &str, language: &Language) -> String {
    let mut languages = language.fallback_chain().chain([Language::english()]);
    languages
        .find_map(|language| BUILT_IN_CATALOGUES.text(language.as_str(), key).map(str::to_owned))
        .unwrap_or_default()
}

fn append_objection_link(body: &str, language: &Language, values: &EmailParameters) -> String {
    let key =
        if values.contains(EmailParameter::Contact) { "contact-objection-link" } else { "objection-link" };
    let lead = built_in_paragraph(key, language);
    format!("{}\n\n{lead}\n{{{}}}\n", body.trim_end(), EmailParameter::ObjectionLink.name())
}

/// Says until when and where the password registers, also in an administrator's text: after the button, or else last.
fn add_registration_limits(body: &str, language: &Language, values: &EmailParameters) -> String {
    let limits = [
        (EmailParameter::Deadline, "registration-deadline"),
        (EmailParameter::InsideOnly, "registration-location"),
        (EmailParameter::CodesVoided, "registration-location"),
    ];
    let limits = limits.into_iter().filter(|(parameter, _)| values.contains(*parameter));
    let mut paragraphs: Vec<_> = body.trim_end().split("\n\n").map(str::to_owned).collect();
    let button = paragraphs.iter().position(|paragraph| paragraph == "{site}");
    let position = button.map_or(paragraphs.len(), |index| index + 1);
    paragraphs.splice(position..position, limits.map(|(_, key)| built_in_paragraph(key, language)));
    paragraphs.join("\n\n") + "\n"
}

/// The tasks that the button of an email may open, with their names in URLs. The best comes first.
fn button_tasks(
    template: EmailTemplate,
    values: &EmailParameters,
) -> &'static [(WorkflowKind, &'static str)] {
    const REGISTER: (WorkflowKind, &str) = (WorkflowKind::Register, "register");
    const MANAGE: (WorkflowKind, &str) = (WorkflowKind::ManageProfile, "manage-profile");
    match template {
        EmailTemplate::RegistrationInvitation | EmailTemplate::RegistrationReminder => {
            if values.contains(EmailParameter::NeedsPasscode) {
                &[(WorkflowKind::UsePasscode, "use-passcode")]
            } else {
                &[REGISTER, MANAGE]
            }
        }
        EmailTemplate::UpdateInvitation | EmailTemplate::UpdateReminder => &[MANAGE, REGISTER],
        EmailTemplate::PasswordExpiry => &[(WorkflowKind::ManagePasswords, "change-password")],
        _ => &[],
    }
}

/// Adds the URL of the task that an invitation or reminder asks for, or of the start page if the policy lacks that task.
pub fn add_task_link(
    values: EmailParameters,
    template: EmailTemplate,
    policy: Option<&ManagementPolicy>,
) -> EmailParameters {
    let tasks = button_tasks(template, &values);
    let Some(site) = values.get(EmailParameter::Site).filter(|_| !tasks.is_empty()) else { return values };
    let task = tasks.iter().find(|(kind, _)| policy.is_none_or(|policy| policy.workflow(*kind).is_some()));
    let link = task.map_or(site.to_owned(), |(_, slug)| {
        format!("{}/self-service/start/{slug}", site.trim_end_matches('/'))
    });
    values.with(EmailParameter::Link, &link)
}

/// Makes the button open `{link}`. Texts have `{site}` in its place, also those of administrators.
fn lead_button_to_link(body: &str) -> String {
    let paragraphs = body.split("\n\n").map(|paragraph| {
        if paragraph.trim() == "{site}" {
            paragraph.replace("{site}", "{link}")
        } else {
            paragraph.to_owned()
        }
    });
    paragraphs.collect::<Vec<_>>().join("\n\n")
}

/// The label of the button in the email with this name.
fn button_key(name: &str) -> MessageKey {
    match name {
        "registration-invitation"
        | "registration-reminder"
        | "registration-incomplete"
        | "registration-codes-void" => MessageKey("home-methods"),
        "registration-passcode" => MessageKey("passcode-title"),
        "update-invitation" | "update-reminder" => MessageKey("profile-title"),
        "password-expiry" => MessageKey("home-change"),
        "first-password" => MessageKey("new-password-title"),
        "approval-request" => MessageKey("approval-review"),
        _ => MessageKey("to-start"),
    }
}

/// Why the built-in email is sent instead of this one.
pub(super) fn defect(text: &EmailText) -> Option<String> {
    let mut parameters = text.template.parameters().iter();
    let required =
        parameters.find(|parameter| matches!(parameter, EmailParameter::Code | EmailParameter::Link))?;
    let placeholder = format!("{{{}}}", required.name());
    let is_present = text.body.contains(&placeholder) || text.subject.contains(&placeholder);
    (!is_present).then(|| format!("the text must contain {placeholder}, with ordinary braces"))
}

/// The texts of policies that would never be sent.
pub(super) fn validate_policy_texts(config: &RealmConfig) -> Vec<ConfigProblem> {
    let mut problems = Vec::new();
    for (policy_index, policy) in config.policies.iter().enumerate() {
        for (index, text) in policy.email.texts.iter().enumerate() {
            let path = format!("policies[{policy_index}].mail.texts[{index}]");
            if !PolicyEmail::applies_to(text.template) {
                let message = "this email goes to administrators; change its text for the realm".to_owned();
                problems.push(ConfigProblem { field: format!("{path}.template"), message });
            }
            problems
                .extend(defect(text).map(|message| ConfigProblem { field: format!("{path}.body"), message }));
        }
    }
    problems
}

fn all_texts(config: &RealmConfig) -> Vec<&EmailText> {
    let of_policies = config.policies.iter().flat_map(|policy| &policy.email.texts);
    config.general.email.iter().flat_map(|settings| &settings.texts).chain(of_policies).collect()
}

/// Warns of new texts for a region that has no pages, since a run's emails have the language of its pages.
pub(crate) fn regional_warnings(current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let known = all_texts(current);
    let mut warnings = Vec::new();
    for text in all_texts(next).into_iter().filter(|text| !known.contains(text)) {
        let (name, language) = (text.template.name(), &text.language);
        let offered = language.fallback_chain().find(|nearest| next.general.languages.offers(nearest));
        if let Some(offered) = offered.filter(|offered| offered != language) {
            warnings.push(format!(
"Users of the pages in {0} do not get the email {name} in {1}. To reach them, write it for {0}.", offered.as_str(), language.as_str()));
        }
    }
    warnings
}

/// The subject and body of an email in one language, with placeholders.
pub fn template_text(
    settings: &EmailSettings,
    template: EmailTemplate,
    language: &Language,
) -> Option<(String, String)> {
    custom_text(settings, template, language)
        .map(subject_and_body)
        .or_else(|| built_in_text(template.name(), language))
}

/// The alert about changed security settings. Administrators cannot edit it, since that could hide a change.
pub(crate) fn render_security_alert(
    general: &GeneralSettings,
    settings: &EmailSettings,
    details: &str,
    values: &EmailParameters,
) -> RenderedEmail {
    let mut languages = settings.language.fallback_chain().chain([Language::english()]);
    let found =
        languages.find_map(|language| Some((built_in_text("administrator-security", &language)?, language)));
    let ((subject, body), language) = found.unwrap_or_default();
    let texts = Locales::built_in().for_realm(general).texts(&language);
    let body = format!("{}\n{}\n", lead_button_to_link(&body), details.replace(['{', '}'], ""));
    let site = values.get(EmailParameter::Site).unwrap_or_default().trim_end_matches('/');
    let values = values
        .with_formatted_times(|at| texts.format_time(at))
        .with(EmailParameter::Link, &format!("{site}/admin/audit"));
    // The Admin site is in English.
    RenderedEmail::new(language, &subject, &body, "Audit", &values)
}

/// An email in the language nearest to the wanted one, or else to the realm's own, or else in English. The program's texts count only in
/// languages that the realm offers.
pub fn render_email(
    general: &GeneralSettings,
    settings: &EmailSettings,
    template: EmailTemplate,
    preferred: Option<&Language>,
    values: &EmailParameters,
) -> RenderedEmail {
    // Any other text, also an administrator's, would claim or deny a change that may have been made.
    let replacement = match template {
        EmailTemplate::AdministratorFailed if values.is_outcome_unknown() => Some("administrator-unknown"),
        _ if values.is_outcome_unknown() => Some("task-unknown"),
        EmailTemplate::AdministratorObjection if values.contains(EmailParameter::OnlyAlerted) => {
            Some("administrator-recovery-objection")
        }
        EmailTemplate::AdministratorObjection if values.contains(EmailParameter::Contact) => {
            Some("administrator-contact-objection")
        }
        _ if values.get(EmailParameter::Contact) == Some("") => Some("contact-removed"),
        _ if values.contains(EmailParameter::Contact) => Some("contact-recorded"),
        EmailTemplate::PasscodeAssigned if values.contains(EmailParameter::Voucher) => {
            Some("passcode-vouched")
        }
        EmailTemplate::AccountUnlocked | EmailTemplate::HelpdeskUnlocked
            if values.contains(EmailParameter::NotLocked) =>
        {
            Some("account-not-locked")
        }
        EmailTemplate::LockLifted if values.contains(EmailParameter::ObjectionCleared) => {
            Some("report-cleared")
        }
        EmailTemplate::PasscodeAssigned if values.contains(EmailParameter::NeedsPasscode) => {
            Some("staff-passcode")
        }
        EmailTemplate::RegistrationInvitation | EmailTemplate::RegistrationReminder
            if values.contains(EmailParameter::NeedsPasscode) =>
        {
            Some("registration-passcode")
        }
        _ if values.contains(EmailParameter::CodesVoided) => Some("registration-codes-void"),
        _ if values.contains(EmailParameter::HasMethod) => Some("registration-incomplete"),
        _ => None,
    };
    let name = replacement.unwrap_or(template.name());
    let english = Language::english();
    let mut languages =
        preferred.into_iter().chain([&settings.language, &english]).flat_map(Language::fallback_chain);
    let found = languages.find_map(|language| {
        let offered =
            || general.languages.offers(&language).then(|| built_in_text(name, &language)).flatten();
        let custom = custom_text(settings, template, &language)
            .filter(|text| replacement.is_none() && defect(text).is_none())
            .map(subject_and_body);
        Some((custom.or_else(offered)?, language))
    });
    let ((subject, body), language) = found.unwrap_or_default();
    let mut body = body.replace("\r\n", "\n");
    if !button_tasks(template, values).is_empty() {
        body = add_registration_limits(&body, &language, values);
        if values.contains(EmailParameter::Link) {
            body = lead_button_to_link(&body);
        }
    }
    let has_link = template.allows_objection() && values.contains(EmailParameter::ObjectionLink);
    let body = if has_link { append_objection_link(&body, &language, values) } else { body };
    let texts = Locales::built_in().for_realm(general).texts(&language);

    // Braces would be read as a parameter.
    let phone = general.branding.phone.replace(['{', '}'], "");
    let body = if PolicyEmail::applies_to(template) && !phone.is_empty() {
        format!(
            "{}\n\n{}\n",
            body.trim_end(),
            texts.format(&MessageKey("call-helpdesk").with("phone", phone))
        )
    } else {
        body
    };
    let button_label = match has_link {
        true if values.contains(EmailParameter::Contact) => texts.text("contact-objection-title"),
        true => texts.text("objection-title"),
        false => texts.text(button_key(name).0),
    };
    let task = match built_in_text(template.name(), &language) {
        // The helpdesk's tasks have only English names.
        Some((subject, _)) if template == EmailTemplate::HelpdeskReset && replacement.is_some() => subject,
        _ => texts.translate_default(values.get(EmailParameter::Task).unwrap_or_default()),
    };
    let values = values.with_formatted_times(|at| texts.format_time(at)).with(EmailParameter::Task, &task);
    RenderedEmail::new(language, &subject, &body, &button_label, &values)
}

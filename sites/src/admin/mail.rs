//! The realm's email settings: the servers, the sender, and a test email.

pub(super) mod email_texts;
pub(super) mod policy_email;
pub(super) mod queue;
mod test_email;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection, InputControl};
use super::form::{confirm, setting_inputs};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::email::{EmailSettings, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::settings::{Setting, email as settings};
use serde::Serialize;

pub(super) const PAGE_PATH: &str = "/admin/mail";

/// The number of empty sections for new servers.
const EMPTY_SECTIONS: usize = 1;

const FIELD_PREFIX: &str = "general.mail";
/// The box that asks for a test email after the save. It is no setting.
const SEND_TEST_FIELD: &str = "test";

/// The path of a server in the configuration.
fn server_path(index: usize) -> String {
    format!("general.mail.servers[{index}]")
}

/// The form's defaults for a new server.
fn empty_server() -> SmtpServer {
    SmtpServer {
        host: String::new(),
        port: SmtpServer::default_port(),
        security: SmtpSecurity::default(),
        authorities: String::new(),
        login: None,
    }
}

fn server_inputs(index: usize, server: Option<&SmtpServer>) -> Vec<EditInput> {
    let login = server.and_then(|server| server.login.as_ref());
    let client = login.and_then(|login| login.oauth.as_ref());
    let line = |setting: &Setting, value: Option<&str>| {
        let prefix = format!("{}.login", server_path(index));
        setting_inputs::custom_input(
            &prefix,
            setting,
            InputControl::Line(value.unwrap_or_default().to_owned()),
        )
    };
    let mut inputs = setting_inputs::inputs(
        &server_path(index),
        settings::SERVER_SETTINGS,
        server.unwrap_or(&empty_server()),
    );
    inputs.extend([
        line(&settings::SMTP_USER, login.map(|login| login.user.as_str())),
        setting_inputs::custom_input(
            &format!("{}.login", server_path(index)),
            &settings::SMTP_PASSWORD,
            InputControl::Secret(None),
        ),
        line(&settings::TOKEN_URL, client.map(|client| client.token_url.as_str())),
        line(&settings::OAUTH_CLIENT_ID, client.map(|client| client.client.as_str())),
        line(&settings::OAUTH_SCOPE, client.map(|client| client.scope.as_str())),
    ]);
    inputs
}

/// The form with the present settings, or with the defaults.
fn sections(config: &RealmConfig) -> Vec<FormSection> {
    let email = config.general.email.as_deref();
    let servers = email.map(|email| email.servers.as_slice()).unwrap_or_default();
    let defaults =
        EmailFormDefaults { sender_name: &config.general.organisation, language: Language::default() };
    let mut inputs = match email {
        Some(email) => setting_inputs::inputs(FIELD_PREFIX, settings::EMAIL_SETTINGS, email),
        None => setting_inputs::inputs(FIELD_PREFIX, settings::EMAIL_SETTINGS, &defaults),
    };
    inputs.push(EditInput::checkbox(
        SEND_TEST_FIELD,
        "Send a test email to the administrators after saving",
        "",
        false,
    ));
    let note = "Without a server the realm sends no email. Each policy decides who gets an email when a workflow ends.";
    let mut sections =
        vec![FormSection::new("Email", note, inputs).with_advanced(|input| {
            input.name.ends_with(".language") || input.name.ends_with(".sender_name")
        })];
    sections.extend((0..servers.len() + EMPTY_SECTIONS).map(|index| {
        let title = format!("Server {}", index + 1);
        let is_common = |input: &EditInput| {
            [".host", ".port", ".security", ".authorities", ".user", ".password"]
                .iter()
                .any(|end| input.name.ends_with(end))
                || input.initial_value().is_some_and(|value| !value.is_empty())
        };
        let section = FormSection::new(
            title,
            "The realm tries the servers in this order. Leave the host empty for no server.",
            server_inputs(index, servers.get(index)),
        )
        .with_key_input(format!("{}.host", server_path(index)))
        .with_advanced(|input| !is_common(input));
        if index == 0 { section } else { section.collapsible() }
    }));
    sections
}

/// The form's defaults for a realm that sends no email yet.
#[derive(Serialize)]
struct EmailFormDefaults<'a> {
    sender_name: &'a str,
    language: Language,
}

pub(super) fn edit_form(config: &RealmConfig) -> EditForm {
    let can_test = config.general.email.is_some();
    EditForm {
        title: "Email".to_owned(),
        menu_path: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections(config),
        related_links: vec![
            ("/admin/mail/texts".to_owned(), "Edit the email texts".to_owned()),
            (queue::QUEUE_PATH.to_owned(), "Show waiting emails".to_owned()),
        ],
        buttons: if can_test {
            vec![(format!("{PAGE_PATH}/test"), "Send a test email to the administrators", false)]
        } else {
            Vec::new()
        },
    }
}

fn parse_field<T: std::str::FromStr<Err: std::fmt::Display>>(
    fields: &mut FormReader,
    name: &str,
    read: fn(&str) -> String,
) -> Option<T> {
    let result = read(fields.raw(name)).parse().map_err(|error: T::Err| error.to_string());
    result.map_err(|message| fields.add_problem(name, &message)).ok()
}

fn read_oauth(fields: &mut FormReader, prefix: &str) -> Option<OauthClient> {
    let field = |setting: &Setting| format!("{prefix}.{}", setting.field);
    let url = field(&settings::TOKEN_URL);
    if fields.text(&url).is_empty() {
        return None;
    }
    let scope = fields.text(&field(&settings::OAUTH_SCOPE));
    Some(OauthClient {
        token_url: parse_field(fields, &url, passquorum_text::read_pasted_link)?,
        client: fields.text(&field(&settings::OAUTH_CLIENT_ID)),
        scope: if scope.is_empty() { OauthClient::exchange_online_scope() } else { scope },
    })
}

fn read_login(
    context: &AdminContext,
    fields: &mut FormReader,
    prefix: &str,
    host: &str,
    stored: &[SmtpServer],
) -> Result<Option<SmtpLogin>, AppError> {
    let oauth = read_oauth(fields, prefix);
    let user = fields.text(&format!("{prefix}.user"));
    let password_field = format!("{prefix}.password");
    if user.is_empty() {
        return Ok(None);
    }
    if !fields.raw(&password_field).is_empty() {
        let seal_context = SmtpServer::context(host, &user, oauth.as_ref());
        let plaintext = fields.raw(&password_field).as_bytes();
        let password = context.app.ports.vault.seal(KeyPurpose::MailAccount, &seal_context, plaintext)?;
        return Ok(Some(SmtpLogin { user, password, oauth }));
    }
    let password = SmtpServer::stored_password(stored, host, &user, oauth.as_ref()).cloned();
    if password.is_none() {
        fields.add_problem(&password_field, "no password is stored for this account at this host; enter it");
    }
    Ok(password.map(|password| SmtpLogin { user, password, oauth }))
}

fn read_server(
    context: &AdminContext,
    fields: &mut FormReader,
    index: usize,
    stored: &[SmtpServer],
) -> Result<Option<SmtpServer>, AppError> {
    let prefix = server_path(index);
    if fields.text(&format!("{prefix}.host")).is_empty() {
        return Ok(None);
    }
    let server = setting_inputs::read(
        fields,
        &prefix,
        settings::SERVER_SETTINGS,
        stored.get(index).unwrap_or(&empty_server()),
    );
    let login = read_login(context, fields, &format!("{prefix}.login"), &server.host, stored)?;
    Ok(Some(SmtpServer { login, ..server }))
}

/// Reads the settings from the form. Without a server it returns `None`, which turns email off.
fn read_settings(
    context: &AdminContext,
    fields: &mut FormReader,
    current: &RealmConfig,
) -> Result<Option<Box<EmailSettings>>, AppError> {
    let stored = current.general.email.as_ref();
    let stored_servers = stored.map(|stored| stored.servers.as_slice()).unwrap_or_default();
    let mut servers = Vec::new();
    for index in 0..stored_servers.len() + EMPTY_SECTIONS {
        servers.extend(read_server(context, fields, index, stored_servers)?);
    }
    if servers.is_empty() {
        return Ok(None);
    }
    let Some(sender) =
        parse_field(fields, &format!("{FIELD_PREFIX}.sender"), passquorum_text::read_pasted_name)
    else {
        return Ok(stored.cloned());
    };
    let before = stored.map(|stored| EmailSettings::clone(stored)).unwrap_or_else(|| EmailSettings {
        servers: Vec::new(),
        sender,
        sender_name: String::new(),
        administrators: Vec::new(),
        language: Language::default(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    });
    let email = setting_inputs::read(fields, FIELD_PREFIX, settings::EMAIL_SETTINGS, &before);
    Ok(Some(Box::new(EmailSettings { servers, ..email })))
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::after_save(context.saved_revision))
}

pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut fields = confirm::restore_secrets(&context.app.ports, context.request.browser, form);
    let email = read_settings(&context, &mut fields, &config)?;
    if fields.is_checked(SEND_TEST_FIELD) && fields.is_valid() && email == config.general.email {
        return send_test(&context, "").await;
    }
    let change = ConfigChange::SetGeneral(GeneralSettings { email, ..config.general.clone() });
    let edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    let response = edit_form(&config).save(&context, &fields, edit, locate_problems).await?;
    let is_saved = response.status().is_redirection();
    if is_saved && fields.is_checked(SEND_TEST_FIELD) {
        send_test(&context, "Saved. ").await
    } else {
        Ok(response)
    }
}

/// Maps a problem with a whole login to the input for its user name.
fn locate_problems(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    let locate = |problem: ConfigProblem| match problem.field.strip_suffix(".login") {
        Some(server) => ConfigProblem { field: format!("{server}.login.user"), ..problem },
        None => problem,
    };
    problems.into_iter().map(locate).collect()
}

pub(super) async fn submit_test(context: AdminContext, _: CsrfCheckedForm) -> Result<Response, PageError> {
    send_test(&context, "").await
}

/// Sends a test email to each administrator, and shows what became of them after the words `notice_prefix`.
async fn send_test(context: &AdminContext, notice_prefix: &str) -> Result<Response, PageError> {
    let config = context.config().await?;
    let settings = config.general.email.as_ref();
    let notice = match settings.filter(|settings| !settings.administrators.is_empty()) {
        None => PageNotice::Error(format!(
            "{notice_prefix}Enter and save a server and an administrator's address first."
        )),
        Some(settings) => test_email::send_and_wait(context, settings, notice_prefix).await?,
    };
    edit_form(&config).show(context, config.revision, notice)
}

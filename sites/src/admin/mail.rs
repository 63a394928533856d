//! The realm's mail settings: the servers, the sender, and a test mail.

pub(super) mod email_texts;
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
use passquorum_sites_engine::configuration::settings::{Setting, email as settings};
use passquorum_sites_engine::error::AppError;
use serde::Serialize;

pub(super) const PAGE_PATH: &str = "/admin/mail";

/// The number of empty sections for new servers.
const EMPTY_SECTIONS: usize = 1;

const FIELD_PREFIX: &str = "general.mail";
/// The box that asks for a test mail after the save. It is no setting.
const SEND_TEST_FIELD: &str = "test";

/// The path of a server in the configuration.
fn place(index: usize) -> String {
    format!("general.mail.servers[{index}]")
}

/// The form's defaults for a new server.
fn no_server() -> SmtpServer {
    SmtpServer {
        host: String::new(),
        port: SmtpServer::usual_port(),
        security: SmtpSecurity::default(),
        authorities: String::new(),
        login: None,
    }
}

fn server_inputs(index: usize, server: Option<&SmtpServer>) -> Vec<EditInput> {
    let login = server.and_then(|server| server.login.as_ref());
    let client = login.and_then(|login| login.oauth.as_ref());
    let line = |setting: &Setting, value: Option<&str>| {
        let at = format!("{}.login", place(index));
        setting_inputs::own(&at, setting, InputControl::Line(value.unwrap_or_default().to_owned()))
    };
    let mut inputs =
        setting_inputs::inputs(&place(index), settings::SERVER_SETTINGS, server.unwrap_or(&no_server()));
    inputs.extend([
        line(&settings::SMTP_USER, login.map(|login| login.user.as_str())),
        setting_inputs::own(
            &format!("{}.login", place(index)),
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
    let mail = config.general.mail.as_deref();
    let servers = mail.map(|mail| mail.servers.as_slice()).unwrap_or_default();
    let usual =
        EmailFormDefaults { sender_name: &config.general.organisation, language: Language::default() };
    let mut inputs = match mail {
        Some(mail) => setting_inputs::inputs(FIELD_PREFIX, settings::EMAIL_SETTINGS, mail),
        None => setting_inputs::inputs(FIELD_PREFIX, settings::EMAIL_SETTINGS, &usual),
    };
    inputs.push(EditInput::check(
        SEND_TEST_FIELD,
        "Send a test email to the administrators after saving",
        "",
        false,
    ));
    let note = "Without a server the service sends no email. Each policy decides who gets an email when a task ends.";
    let mut sections = vec![
        FormSection::new("Email", note, inputs)
            .with_rare(|input| input.name.ends_with(".language") || input.name.ends_with(".sender_name")),
    ];
    sections.extend((0..servers.len() + EMPTY_SECTIONS).map(|index| {
        let title = format!("Server {}", index + 1);
        let is_usual = |input: &EditInput| {
            [".host", ".port", ".security", ".user", ".password"].iter().any(|end| input.name.ends_with(end))
                || input.untouched().is_some_and(|value| !value.is_empty())
        };
        let section = FormSection::new(
            title,
            "The service tries the servers in this order. Leave the host empty for no server.",
            server_inputs(index, servers.get(index)),
        )
        .only_with(format!("{}.host", place(index)))
        .with_rare(|input| !is_usual(input));
        if index == 0 { section } else { section.folded() }
    }));
    sections
}

/// The form's defaults for a realm that sends no mail yet.
#[derive(Serialize)]
struct EmailFormDefaults<'a> {
    sender_name: &'a str,
    language: Language,
}

pub(super) fn editor(config: &RealmConfig) -> EditForm {
    let can_test = config.general.mail.is_some();
    EditForm {
        title: "Email".to_owned(),
        part: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections(config),
        related: vec![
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

fn parsed<T: std::str::FromStr<Err: std::fmt::Display>>(fields: &mut FormReader, name: &str) -> Option<T> {
    let read = fields.text(name).parse().map_err(|error: T::Err| error.to_string());
    read.map_err(|message| fields.refuse(name, &message)).ok()
}

fn read_oauth(fields: &mut FormReader, at: &str) -> Option<OauthClient> {
    let field = |setting: &Setting| format!("{at}.{}", setting.field);
    let url = field(&settings::TOKEN_URL);
    if fields.text(&url).is_empty() {
        return None;
    }
    let scope = fields.text(&field(&settings::OAUTH_SCOPE));
    Some(OauthClient {
        token_url: parsed(fields, &url)?,
        client: fields.text(&field(&settings::OAUTH_CLIENT_ID)),
        scope: if scope.is_empty() { OauthClient::exchange_online() } else { scope },
    })
}

fn read_login(
    context: &AdminContext,
    fields: &mut FormReader,
    at: &str,
    host: &str,
    kept: &[SmtpServer],
) -> Result<Option<SmtpLogin>, AppError> {
    let oauth = read_oauth(fields, at);
    let user = fields.text(&format!("{at}.user"));
    let typed = format!("{at}.password");
    if user.is_empty() {
        return Ok(None);
    }
    if !fields.raw(&typed).is_empty() {
        let bound_to = SmtpServer::context(host, &user, oauth.as_ref());
        let clear = fields.raw(&typed).as_bytes();
        let password = context.app.ports.vault.seal(KeyPurpose::MailAccount, &bound_to, clear)?;
        return Ok(Some(SmtpLogin { user, password, oauth }));
    }
    let password = SmtpServer::kept_password(kept, host, &user, oauth.as_ref()).cloned();
    if password.is_none() {
        fields.refuse(&typed, "no password is stored for this account at this host; enter it");
    }
    Ok(password.map(|password| SmtpLogin { user, password, oauth }))
}

fn read_server(
    context: &AdminContext,
    fields: &mut FormReader,
    index: usize,
    kept: &[SmtpServer],
) -> Result<Option<SmtpServer>, AppError> {
    let at = place(index);
    if fields.text(&format!("{at}.host")).is_empty() {
        return Ok(None);
    }
    let server =
        setting_inputs::read(fields, &at, settings::SERVER_SETTINGS, kept.get(index).unwrap_or(&no_server()));
    let login = read_login(context, fields, &format!("{at}.login"), &server.host, kept)?;
    Ok(Some(SmtpServer { login, ..server }))
}

/// Reads the settings from the form. Without a server it returns `None`, which turns mail off.
fn read(
    context: &AdminContext,
    fields: &mut FormReader,
    present: &RealmConfig,
) -> Result<Option<Box<EmailSettings>>, AppError> {
    let kept = present.general.mail.as_ref();
    let kept_servers = kept.map(|kept| kept.servers.as_slice()).unwrap_or_default();
    let mut servers = Vec::new();
    for index in 0..kept_servers.len() + EMPTY_SECTIONS {
        servers.extend(read_server(context, fields, index, kept_servers)?);
    }
    if servers.is_empty() {
        return Ok(None);
    }
    let Some(sender) = parsed(fields, &format!("{FIELD_PREFIX}.sender")) else { return Ok(kept.cloned()) };
    let before = kept.map(|kept| EmailSettings::clone(kept)).unwrap_or_else(|| EmailSettings {
        servers: Vec::new(),
        sender,
        sender_name: String::new(),
        administrators: Vec::new(),
        language: Language::default(),
        texts: Vec::new(),
    });
    let mail = setting_inputs::read(fields, FIELD_PREFIX, settings::EMAIL_SETTINGS, &before);
    Ok(Some(Box::new(EmailSettings { servers, ..mail })))
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, PageNotice::after(context.saved))
}

pub(super) async fn save(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = confirm::opened(&context.app.ports, context.visit.browser, form);
    let mail = read(&context, &mut fields, &config)?;
    if fields.is_checked(SEND_TEST_FIELD) && fields.is_readable() && mail == config.general.mail {
        return send_test(&context, "").await;
    }
    let change = ConfigChange::SetGeneral(GeneralSettings { mail, ..config.general.clone() });
    let edit = SubmittedEdit::new(&mut fields, change)?.merging();
    let response = editor(&config).save(&context, &fields, edit, located).await?;
    let is_saved = response.status().is_redirection();
    if is_saved && fields.is_checked(SEND_TEST_FIELD) {
        send_test(&context, "Saved. ").await
    } else {
        Ok(response)
    }
}

/// Maps a problem with a whole login to the input for its user name.
fn located(problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    let of_account = |problem: ConfigProblem| match problem.field.strip_suffix(".login") {
        Some(server) => ConfigProblem { field: format!("{server}.login.user"), ..problem },
        None => problem,
    };
    problems.into_iter().map(of_account).collect()
}

pub(super) async fn test(context: AdminContext, _: CsrfCheckedForm) -> Result<Response, PageError> {
    send_test(&context, "").await
}

/// Sends a test mail to each administrator, and shows what became of them after the words `first`.
async fn send_test(context: &AdminContext, first: &str) -> Result<Response, PageError> {
    let config = context.config().await?;
    let settings = config.general.mail.as_ref();
    let notice = match settings.filter(|settings| !settings.administrators.is_empty()) {
        None => {
            PageNotice::Error(format!("{first}Enter and save a server and an administrator's address first."))
        }
        Some(settings) => test_email::send(context, settings, first).await?,
    };
    editor(&config).show(context, config.revision, notice)
}

//! The realm's mail settings: the servers, the sender, and a test mail.

pub(super) mod mail_texts;
pub(super) mod queue;
mod trial;

use super::context::AdminContext;
use super::form::edit::{Edit, Editor, Notice};
use super::form::fields::Fields;
use super::form::inputs::{Control, Input, Section};
use super::form::{confirm, described};
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, GeneralSettings, Problem, RealmConfig};
use passquorum_domain::mail::{MailLogin, MailSecurity, MailServer, MailSettings, OauthClient};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Purpose;
use passquorum_sites_engine::configuration::settings::{Setting, mail as settings};
use passquorum_sites_engine::failure::Failure;
use serde::Serialize;

pub(super) const PART: &str = "/admin/mail";

/// The number of empty sections for new servers.
const MORE: usize = 1;

const AT: &str = "general.mail";
/// The box that asks for a test mail after the save. It is no setting.
const TEST: &str = "test";

/// The path of a server in the configuration.
fn place(index: usize) -> String {
    format!("general.mail.servers[{index}]")
}

/// The form's defaults for a new server.
fn no_server() -> MailServer {
    MailServer {
        host: String::new(),
        port: MailServer::usual_port(),
        security: MailSecurity::default(),
        authorities: String::new(),
        login: None,
    }
}

fn server_inputs(index: usize, server: Option<&MailServer>) -> Vec<Input> {
    let login = server.and_then(|server| server.login.as_ref());
    let client = login.and_then(|login| login.oauth.as_ref());
    let line = |setting: &Setting, value: Option<&str>| {
        let at = format!("{}.login", place(index));
        described::own(&at, setting, Control::Line(value.unwrap_or_default().to_owned()))
    };
    let mut inputs = described::inputs(&place(index), settings::SERVER, server.unwrap_or(&no_server()));
    inputs.extend([
        line(&settings::USER, login.map(|login| login.user.as_str())),
        described::own(&format!("{}.login", place(index)), &settings::PASSWORD, Control::Secret(None)),
        line(&settings::TOKEN_URL, client.map(|client| client.token_url.as_str())),
        line(&settings::CLIENT, client.map(|client| client.client.as_str())),
        line(&settings::SCOPE, client.map(|client| client.scope.as_str())),
    ]);
    inputs
}

/// The form with the present settings, or with the defaults.
fn sections(config: &RealmConfig) -> Vec<Section> {
    let mail = config.general.mail.as_deref();
    let servers = mail.map(|mail| mail.servers.as_slice()).unwrap_or_default();
    let usual = Usual { sender_name: &config.general.organisation, language: Language::default() };
    let mut inputs = match mail {
        Some(mail) => described::inputs(AT, settings::MAIL, mail),
        None => described::inputs(AT, settings::MAIL, &usual),
    };
    inputs.push(Input::check(TEST, "Send a test email to the administrators after saving", "", false));
    let note = "Without a server the service sends no email. Each policy decides who gets an email when a task ends.";
    let mut sections = vec![
        Section::new("Email", note, inputs)
            .with_rare(|input| input.name.ends_with(".language") || input.name.ends_with(".sender_name")),
    ];
    sections.extend((0..servers.len() + MORE).map(|index| {
        let title = format!("Server {}", index + 1);
        let is_usual = |input: &Input| {
            [".host", ".port", ".security", ".user", ".password"].iter().any(|end| input.name.ends_with(end))
                || input.untouched().is_some_and(|value| !value.is_empty())
        };
        let section = Section::new(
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
struct Usual<'a> {
    sender_name: &'a str,
    language: Language,
}

pub(super) fn editor(config: &RealmConfig) -> Editor {
    let can_test = config.general.mail.is_some();
    Editor {
        title: "Email".to_owned(),
        part: PART,
        action: PART.to_owned(),
        sections: sections(config),
        related: vec![
            ("/admin/mail/texts".to_owned(), "Edit the email texts".to_owned()),
            (queue::QUEUE.to_owned(), "Show waiting emails".to_owned()),
        ],
        buttons: if can_test {
            vec![(format!("{PART}/test"), "Send a test email to the administrators", false)]
        } else {
            Vec::new()
        },
    }
}

fn parsed<T: std::str::FromStr<Err: std::fmt::Display>>(fields: &mut Fields, name: &str) -> Option<T> {
    let read = fields.text(name).parse().map_err(|error: T::Err| error.to_string());
    read.map_err(|message| fields.refuse(name, &message)).ok()
}

fn read_oauth(fields: &mut Fields, at: &str) -> Option<OauthClient> {
    let field = |setting: &Setting| format!("{at}.{}", setting.field);
    let url = field(&settings::TOKEN_URL);
    if fields.text(&url).is_empty() {
        return None;
    }
    let scope = fields.text(&field(&settings::SCOPE));
    Some(OauthClient {
        token_url: parsed(fields, &url)?,
        client: fields.text(&field(&settings::CLIENT)),
        scope: if scope.is_empty() { OauthClient::exchange_online() } else { scope },
    })
}

fn read_login(
    context: &AdminContext,
    fields: &mut Fields,
    at: &str,
    host: &str,
    kept: &[MailServer],
) -> Result<Option<MailLogin>, Failure> {
    let oauth = read_oauth(fields, at);
    let user = fields.text(&format!("{at}.user"));
    let typed = format!("{at}.password");
    if user.is_empty() {
        return Ok(None);
    }
    if !fields.raw(&typed).is_empty() {
        let bound_to = MailServer::context(host, &user, oauth.as_ref());
        let clear = fields.raw(&typed).as_bytes();
        let password = context.app.ports.vault.seal(Purpose::MailAccount, &bound_to, clear)?;
        return Ok(Some(MailLogin { user, password, oauth }));
    }
    let password = MailServer::kept_password(kept, host, &user, oauth.as_ref()).cloned();
    if password.is_none() {
        fields.refuse(&typed, "no password is stored for this account at this host; enter it");
    }
    Ok(password.map(|password| MailLogin { user, password, oauth }))
}

fn read_server(
    context: &AdminContext,
    fields: &mut Fields,
    index: usize,
    kept: &[MailServer],
) -> Result<Option<MailServer>, Failure> {
    let at = place(index);
    if fields.text(&format!("{at}.host")).is_empty() {
        return Ok(None);
    }
    let server = described::read(fields, &at, settings::SERVER, kept.get(index).unwrap_or(&no_server()));
    let login = read_login(context, fields, &format!("{at}.login"), &server.host, kept)?;
    Ok(Some(MailServer { login, ..server }))
}

/// Reads the settings from the form. Without a server it returns `None`, which turns mail off.
fn read(
    context: &AdminContext,
    fields: &mut Fields,
    present: &RealmConfig,
) -> Result<Option<Box<MailSettings>>, Failure> {
    let kept = present.general.mail.as_ref();
    let kept_servers = kept.map(|kept| kept.servers.as_slice()).unwrap_or_default();
    let mut servers = Vec::new();
    for index in 0..kept_servers.len() + MORE {
        servers.extend(read_server(context, fields, index, kept_servers)?);
    }
    if servers.is_empty() {
        return Ok(None);
    }
    let Some(sender) = parsed(fields, &format!("{AT}.sender")) else { return Ok(kept.cloned()) };
    let before = kept.map(|kept| MailSettings::clone(kept)).unwrap_or_else(|| MailSettings {
        servers: Vec::new(),
        sender,
        sender_name: String::new(),
        administrators: Vec::new(),
        language: Language::default(),
        texts: Vec::new(),
    });
    let mail = described::read(fields, AT, settings::MAIL, &before);
    Ok(Some(Box::new(MailSettings { servers, ..mail })))
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, Notice::after(context.saved))
}

pub(super) async fn save(context: AdminContext, Checked(form): Checked) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = confirm::opened(&context.app.ports, context.visit.browser, form);
    let mail = read(&context, &mut fields, &config)?;
    if fields.is_checked(TEST) && fields.is_readable() && mail == config.general.mail {
        return send_test(&context, "").await;
    }
    let change = ConfigChange::SetGeneral(GeneralSettings { mail, ..config.general.clone() });
    let edit = Edit::new(&mut fields, change)?.merging();
    let response = editor(&config).save(&context, &fields, edit, located).await?;
    let is_saved = response.status().is_redirection();
    if is_saved && fields.is_checked(TEST) { send_test(&context, "Saved. ").await } else { Ok(response) }
}

/// Maps a problem with a whole login to the input for its user name.
fn located(problems: Vec<Problem>) -> Vec<Problem> {
    let of_account = |problem: Problem| match problem.field.strip_suffix(".login") {
        Some(server) => Problem { field: format!("{server}.login.user"), ..problem },
        None => problem,
    };
    problems.into_iter().map(of_account).collect()
}

pub(super) async fn test(context: AdminContext, _: Checked) -> Result<Response, PageError> {
    send_test(&context, "").await
}

/// Sends a test mail to each administrator, and shows what became of them after the words `first`.
async fn send_test(context: &AdminContext, first: &str) -> Result<Response, PageError> {
    let config = context.config().await?;
    let settings = config.general.mail.as_ref();
    let notice = match settings.filter(|settings| !settings.administrators.is_empty()) {
        None => Notice::Bad(format!("{first}Enter and save a server and an administrator's address first.")),
        Some(settings) => trial::send(context, settings, first).await?,
    };
    editor(&config).show(context, config.revision, notice)
}

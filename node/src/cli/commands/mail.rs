//! `mail`: the mail servers, a test email, and the outbox. A password is read from standard input.
//! The node encrypts it before it proposes the change.

use super::{CliError, data_dir, input_file, print_line, secret_input};
use crate::cli::args::{MailCommand, OutputArgs, RetryMailArgs, SetMailArgs, TestMailArgs};
use crate::cli::client::LocalClient;
use http::{Method, header};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{
    EmailResult, EmailSettings, OauthClient, OutboxCount, SmtpSecurity, SmtpServer,
};
use passquorum_domain::types::utc;
use passquorum_sites::api::types::{EmailStatusView, OutboxResponse};
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};
use zeroize::Zeroizing;

pub(super) async fn run(command: MailCommand) -> Result<(), CliError> {
    match command {
        MailCommand::Servers(output) => list_servers(&output).await,
        MailCommand::Set(args) => set_servers(&args).await,
        MailCommand::Test(args) => send_test_email(&args).await,
        MailCommand::Queue(output) => show_queue(&output).await,
        MailCommand::Retry(args) => retry_email(&args).await,
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

async fn list_servers(output: &OutputArgs) -> Result<(), CliError> {
    let config: RealmConfig = client(output)?.get("/api/v1/config").await?;
    let Some(settings) = config.general.email else {
        return print_line(if output.json {
            "null"
        } else {
            "no mail server is configured; see passquorum mail set"
        });
    };
    if output.json {
        let servers = settings.servers.iter().map(|server| {
            let user = server.login.as_ref().map(|login| &login.user);
            json!({ "server": server.address(), "security": server.security, "user": user })
        });
        let servers: Vec<Value> = servers.collect();
        let EmailSettings { sender, sender_name, administrators, language, .. } = &*settings;
        let summary = json!({ "servers": servers, "sender": sender, "sender_name": sender_name,
            "administrators": administrators, "language": language,
            "max_per_minute": settings.max_per_minute, "max_per_day": settings.max_per_day });
        return print_line(&summary.to_string());
    }
    let mut out = format!("from {} <{}>", settings.sender_name, settings.sender);
    for server in &settings.servers {
        let security = match server.security {
            SmtpSecurity::Starttls => "STARTTLS, required",
            SmtpSecurity::Tls => "TLS",
            SmtpSecurity::None => "NOT ENCRYPTED: anyone on the network path can read and change emails",
        };
        let user = server.login.as_ref().map_or(String::new(), |login| format!(", as {}", login.user));
        out.push_str(&format!("\n{:<32} {security}{user}", server.address()));
    }
    for (limit, period) in [(settings.max_per_minute, "minute"), (settings.max_per_day, "day")] {
        out.extend(limit.map(|limit| format!("\nlimit per {period}: {limit}")));
    }
    print_line(&out)
}

/// Splits a server into host and port. An IPv6 address with a port has brackets.
fn parse_host_port(text: &str) -> Result<(String, u16), CliError> {
    let invalid = || CliError::usage(format!("{text}: use HOST or HOST:PORT"));
    let inner = text.strip_prefix('[').and_then(|rest| rest.split_once(']'));
    let (host, port) = match inner {
        Some((host, rest)) => (host, rest.strip_prefix(':')),
        None if text.matches(':').count() > 1 => (text, None),
        None => text.split_once(':').map_or((text, None), |(host, port)| (host, Some(port))),
    };
    let port = port.map_or(Ok(SmtpServer::default_port()), |port| port.parse().map_err(|_| invalid()))?;
    Ok((host.to_owned(), port))
}

fn oauth_client(args: &SetMailArgs) -> Option<OauthClient> {
    let token_url = args.oauth_token_url.clone()?;
    let client = args.oauth_client.clone()?;
    Some(OauthClient { token_url, client, scope: args.oauth_scope.clone() })
}

async fn set_servers(args: &SetMailArgs) -> Result<(), CliError> {
    let ca_pem = match &args.authorities {
        Some(path) => input_file::read_ca_certificates(path)?,
        None => String::new(),
    };
    let login = match &args.user {
        Some(user) => {
            let password = secret_input::read_line("The account's password, then Enter (it is not shown):")?;
            json!({ "user": user, "password": password.expose_secret(), "oauth": oauth_client(args) })
        }
        None => Value::Null,
    };
    let mut servers = Vec::with_capacity(args.servers.len());
    for server in &args.servers {
        let (host, port) = parse_host_port(server)?;
        let security = SmtpSecurity::from(args.security);
        servers.push(json!({ "host": host, "port": port, "security": security, "authorities": ca_pem,
            "login": login }));
    }
    let SetMailArgs { sender, sender_name, administrators, language, .. } = args;
    let body = json!({ "servers": servers, "sender": sender, "sender_name": sender_name,
        "administrators": administrators, "language": language,
        "max_per_minute": args.max_per_minute, "max_per_day": args.max_per_day });
    let body = Zeroizing::new(body.to_string());
    let client = client(&args.output)?;
    let config: Value = client.get("/api/v1/config").await?;
    let revision = format!("\"{}\"", config.get("revision").and_then(Value::as_u64).unwrap_or_default());
    let headers = [(header::IF_MATCH, revision.as_str())];
    let response = client.send(Method::PUT, "/api/v1/mail", &headers, body.as_bytes().to_vec()).await?;
    let response: Value = serde_json::from_slice(response.body())?;
    if args.output.json {
        return print_line(&response.to_string());
    }
    super::print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    print_line(&format!("the mail servers are set; the configuration is at revision {revision} now"))
}

async fn send_test_email(args: &TestMailArgs) -> Result<(), CliError> {
    let queued: Value = client(&args.output)?.post("/api/v1/mail/test", &json!({ "to": args.to })).await?;
    if args.output.json {
        return print_line(&queued.to_string());
    }
    let id = queued.get("mail").and_then(Value::as_str).unwrap_or_default();
    print_line(&format!("email {id} is queued; passquorum mail queue shows whether it was sent"))
}

const QUARANTINED_HINT: &str = "set aside: the sending node stopped twice before it could record the outcome; passquorum \
                         mail retry ID sends the email again";

async fn show_queue(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.get("/api/v1/mail/queue").await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let outbox: OutboxResponse = serde_json::from_value(response)?;
    let OutboxCount { waiting, bytes, closed } = outbox.count;
    let mut out = format!("{waiting} waiting ({bytes} bytes), {closed} recently finished");
    for email in &outbox.mails {
        let status = match &email.status {
            EmailStatusView::Waiting { is_quarantined: true, .. } => QUARANTINED_HINT.to_owned(),
            EmailStatusView::Waiting { next_attempt, last_error, .. } => {
                let reason = last_error.map_or(String::new(), |last_error| format!(": {last_error}"));
                let next =
                    next_attempt.map_or(String::new(), |at| format!("; next attempt {}", utc::format(at)));
                format!("waiting{reason}{next}")
            }
            EmailStatusView::Closed { result: EmailResult::Sent, .. } => "sent".to_owned(),
            EmailStatusView::Closed { result: EmailResult::Refused { code }, .. } => {
                format!("refused with {code}")
            }
            EmailStatusView::Closed { result: EmailResult::Expired, .. } => "not sent in time".to_owned(),
        };
        let queued = utc::format(email.queued_at);
        let attempts = email.attempts;
        out.push_str(&format!("\n{} {queued} {attempts:>3} attempts  {status}", email.id));
    }
    print_line(&out)
}

async fn retry_email(args: &RetryMailArgs) -> Result<(), CliError> {
    let path = format!("/api/v1/mail/queue/{}/retry", args.id);
    client(&args.output)?.send(Method::POST, &path, &[], Vec::new()).await?;
    if args.output.json {
        return print_line(&json!({ "mail": args.id }).to_string());
    }
    print_line(&format!("email {} is being sent now; passquorum mail queue shows the outcome", args.id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_are_given_with_or_without_a_port() {
        let read = |text| parse_host_port(text).ok();
        assert_eq!(read("mail.corp"), Some(("mail.corp".to_owned(), 25)));
        assert_eq!(read("mail.corp:587"), Some(("mail.corp".to_owned(), 587)));
        assert_eq!(read("fd00::1"), Some(("fd00::1".to_owned(), 25)));
        assert_eq!(read("[fd00::1]:465"), Some(("fd00::1".to_owned(), 465)));
        assert_eq!(read("mail.corp:x"), None);
        assert_eq!(read("mail.corp:70000"), None);
    }
}

//! `mail`: the mail servers, a test email, and the outbox.

mod set;

use super::{CliError, data_dir, print_line};
use crate::cli::args::{MailCommand, OutputArgs, RetryMailArgs, TestMailArgs};
use crate::cli::client::LocalClient;
use http::Method;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{EmailResult, EmailSettings, OutboxCount, SmtpSecurity};
use passquorum_domain::types::utc;
use passquorum_sites::api::types::{EmailStatusView, OutboxResponse};
use serde_json::{Value, json};

pub(super) async fn run(command: MailCommand) -> Result<(), CliError> {
    match command {
        MailCommand::Servers(output) => list_servers(&output).await,
        MailCommand::Set(args) => set::run(&args).await,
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

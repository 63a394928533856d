//! The checks of email: whether each server greets this host, and whether the outbox moves. No email is sent, and no
//! account signs in.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use super::request::{check_from_error, with_timeout};
use crate::background::email::SmtpTransport;
use crate::cli::client::LocalClient;
use crate::http::services::NetworkServices;
use crate::keys::ca::host_of;
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::SmtpServer;
use passquorum_domain::ports::MemberStatus;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites::api::types::{EmailStatusView, OutboxResponse};
use std::time::Duration;
use tokio::time::timeout;

const GREETING_TIMEOUT: Duration = Duration::from_secs(15);
/// An email that has waited longer is stuck.
const STUCK_AFTER: Span = Span::minutes(15);

/// `sender` is this node, if it may have to send emails.
pub(super) async fn check(
    client: &LocalClient,
    config: &RealmConfig,
    sender: Option<&MemberStatus>,
    now: Timestamp,
) -> Vec<DoctorCheck> {
    let Some(email) = &config.general.email else {
        let message = "No mail server is set, so users do not learn of a reset of their password.";
        return vec![CheckCategory::Mail.finding(
            CheckVerdict::Note,
            message,
            "passquorum mail set --server HOST --sender ADDRESS",
        )];
    };
    let (mut checks, outbox) = tokio::join!(
        async {
            match sender {
                Some(sender) => check_servers(&email.servers, host_of(&sender.cluster_address)).await,
                None => Vec::new(),
            }
        },
        with_timeout(client.get::<OutboxResponse>("/api/v1/mail/queue?consistency=local")),
    );
    checks.push(match outbox {
        Ok(outbox) => check_outbox(&outbox, now),
        Err(error) => check_from_error(CheckCategory::Mail, CheckVerdict::Unknown, &error),
    });
    checks
}

async fn check_servers(servers: &[SmtpServer], local_host: &str) -> Vec<DoctorCheck> {
    const REMEDY: &str = "Check that this host can reach it, and compare its port, encryption and CA certificates: passquorum mail servers";
    let smtp = SmtpTransport::new(local_host.to_owned(), NetworkServices::default());
    let greetings = join_all(servers.iter().map(|server| probe_server(&smtp, server))).await;
    // One server is enough to send the emails.
    let failure =
        if greetings.iter().any(Result::is_ok) { CheckVerdict::Warning } else { CheckVerdict::Wrong };
    let check = |(server, greeting): (&SmtpServer, Result<(), String>)| match greeting {
        Ok(()) => CheckCategory::Mail.ok(format!("{} answers this host.", server.address())),
        Err(reason) => {
            CheckCategory::Mail.finding(failure, format!("{}: {reason}.", server.address()), REMEDY)
        }
    };
    servers.iter().zip(greetings).map(check).collect()
}

async fn probe_server(smtp: &SmtpTransport, server: &SmtpServer) -> Result<(), String> {
    match timeout(GREETING_TIMEOUT, passquorum_containment::contain_async(smtp.test_connection(server))).await
    {
        Ok(Ok(result)) => result.map_err(|error| error.reason),
        Ok(Err(error)) => Err(error.to_string()),
        Err(_) => Err(format!("it did not answer within {} s", GREETING_TIMEOUT.as_secs())),
    }
}

fn check_outbox(outbox: &OutboxResponse, now: Timestamp) -> DoctorCheck {
    let stuck = outbox.mails.iter().filter(|email| match &email.status {
        EmailStatusView::Waiting { is_quarantined, last_error, .. } => {
            *is_quarantined || last_error.is_some() || now.since(email.queued_at) > STUCK_AFTER
        }
        EmailStatusView::Closed { .. } => false,
    });
    match stuck.count() {
        0 => CheckCategory::Mail
            .ok(format!("No email is stuck in the queue; {} waiting.", outbox.count.waiting)),
        stuck => CheckCategory::Mail.finding(
            CheckVerdict::Warning,
            format!("Emails are stuck in the queue: {stuck} failed or waited for more than {STUCK_AFTER}."),
            "See why: passquorum mail queue",
        ),
    }
}

//! The checks of mail: whether each server greets this host, and whether the outbox moves. No mail is sent, and no
//! account signs in.

use super::report::{CheckCategory, CheckVerdict, DoctorCheck};
use super::request::{timely, unanswered};
use crate::background::email::SmtpTransport;
use crate::cli::client::LocalClient;
use crate::http::services::NetworkServices;
use crate::keys::ca::host_of;
use futures::future::join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::SmtpServer;
use passquorum_domain::ports::MemberStatus;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::Deserialize;
use std::time::Duration;
use tokio::time::timeout;

const GREETING_TIMEOUT: Duration = Duration::from_secs(15);
/// A mail that has waited longer is stuck.
const STUCK_AFTER: Span = Span::minutes(15);

/// `sender` is this node, if it may have to send mails.
pub(super) async fn check(
    client: &LocalClient,
    config: &RealmConfig,
    sender: Option<&MemberStatus>,
    now: Timestamp,
) -> Vec<DoctorCheck> {
    let Some(mail) = &config.general.mail else {
        let what = "No mail server is set, so users do not learn of a reset of their password.";
        return vec![CheckCategory::Mail.found(
            CheckVerdict::Note,
            what,
            "passquorum mail set --server HOST --sender ADDRESS",
        )];
    };
    let (mut checks, outbox) = tokio::join!(
        async {
            match sender {
                Some(sender) => servers(&mail.servers, host_of(&sender.cluster_address)).await,
                None => Vec::new(),
            }
        },
        timely(client.get::<EmailQueue>("/api/v1/mail/queue?consistency=local")),
    );
    checks.push(match outbox {
        Ok(outbox) => outbox.check(now),
        Err(error) => unanswered(CheckCategory::Mail, CheckVerdict::Unknown, &error),
    });
    checks
}

async fn servers(servers: &[SmtpServer], own_host: &str) -> Vec<DoctorCheck> {
    const REMEDY: &str = "Check that this host can reach it, and compare its port, encryption and CA certificates: passquorum mail servers";
    let smtp = SmtpTransport::new(own_host.to_owned(), NetworkServices::default());
    let greetings = join_all(servers.iter().map(|server| greeting(&smtp, server))).await;
    // One server is enough to send the mails.
    let failure =
        if greetings.iter().any(Result::is_ok) { CheckVerdict::Warning } else { CheckVerdict::Wrong };
    let check = |(server, greeting): (&SmtpServer, Result<(), String>)| match greeting {
        Ok(()) => CheckCategory::Mail.ok(format!("{} answers this host.", server.address())),
        Err(why) => CheckCategory::Mail.found(failure, format!("{}: {why}.", server.address()), REMEDY),
    };
    servers.iter().zip(greetings).map(check).collect()
}

async fn greeting(smtp: &SmtpTransport, server: &SmtpServer) -> Result<(), String> {
    match timeout(GREETING_TIMEOUT, passquorum_containment::contained(smtp.reach(server))).await {
        Ok(Ok(reached)) => reached.map_err(|setback| setback.why),
        Ok(Err(panicked)) => Err(panicked.to_string()),
        Err(_) => Err(format!("it did not answer within {} s", GREETING_TIMEOUT.as_secs())),
    }
}

#[derive(Deserialize)]
struct EmailQueue {
    mails: Vec<EmailQueueEntry>,
}

#[derive(Deserialize)]
struct EmailQueueEntry {
    queued_at: Timestamp,
    state: QueueEntryState,
    #[serde(default)]
    set_aside: bool,
    /// Why the last attempt failed.
    trouble: Option<serde::de::IgnoredAny>,
}

#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum QueueEntryState {
    Waiting,
    Closed,
}

impl EmailQueue {
    fn check(&self, now: Timestamp) -> DoctorCheck {
        let waiting = || self.mails.iter().filter(|mail| mail.state == QueueEntryState::Waiting);
        let is_stuck = |mail: &&EmailQueueEntry| {
            mail.set_aside || mail.trouble.is_some() || now.since(mail.queued_at) > STUCK_AFTER
        };
        match waiting().filter(is_stuck).count() {
            0 => CheckCategory::Mail
                .ok(format!("No email is stuck in the queue; {} waiting.", waiting().count())),
            stuck => CheckCategory::Mail.found(
                CheckVerdict::Warning,
                format!(
                    "Emails are stuck in the queue: {stuck} failed or waited for more than {STUCK_AFTER}."
                ),
                "See why: passquorum mail queue",
            ),
        }
    }
}

//! Sends test emails and waits for the leader's first attempt, so that the page can show the result.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use passquorum_domain::email::{EmailResult, EmailSettings, EmailState, QueuedEmail};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::notify;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How long the page waits for the results. Browsers and load balancers do not wait much longer.
const RESULT_TIMEOUT: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

const PENDING_MESSAGE: &str = "No result yet. The list of waiting emails shows why it has not been sent.";

/// A sentence about the email: `Ok` if a server accepted it. `None` before the first attempt has ended.
fn delivery_result(email: &QueuedEmail) -> Option<Result<String, String>> {
    match &email.state {
        EmailState::Closed { result: EmailResult::Sent, .. } => {
            Some(Ok("The server accepted the email.".to_owned()))
        }
        EmailState::Closed { result: EmailResult::Refused { code }, .. } => Some(Err(format!(
            "The server refused the email with the SMTP code {code}. Check the sender, the address and the account."
        ))),
        EmailState::Closed { .. } => Some(Err("The email was not sent. The audit log says why.".to_owned())),
        EmailState::Waiting { .. } => {
            let error = email.tries.last_error?;
            Some(Err(format!("Not sent: {error}. Check the server's settings. The realm tries again later.")))
        }
    }
}

pub(super) async fn send_and_wait(
    context: &AdminContext,
    settings: &EmailSettings,
    notice_prefix: &str,
) -> Result<PageNotice, AppError> {
    let ports = &context.app.ports;
    let mut emails = Vec::new();
    for recipient in &settings.administrators {
        let (id, action) = notify::compose_test_email(ports, settings, recipient.clone())?;
        ports.commit(context.staff.actor(), action).await?;
        emails.push((recipient, id));
    }
    let deadline = Instant::now() + RESULT_TIMEOUT;
    let mut sentences = Vec::new();
    let mut all_sent = true;
    for (recipient, id) in emails {
        let result = loop {
            let result = ports.consensus.local_state().email(id).and_then(delivery_result);
            match result {
                Some(result) => break result,
                None if Instant::now() >= deadline => break Err(PENDING_MESSAGE.to_owned()),
                None => sleep(POLL_INTERVAL).await,
            }
        };
        all_sent &= result.is_ok();
        let (Ok(sentence) | Err(sentence)) = result;
        sentences.push(format!("To {recipient}: {sentence}"));
    }
    let text = format!("{notice_prefix}{}", sentences.join(" "));
    Ok(if all_sent { PageNotice::Success(text) } else { PageNotice::Error(text) })
}

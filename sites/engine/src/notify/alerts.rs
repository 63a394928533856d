//! Emails administrators about harmful changes. No change fails because its email cannot be queued.

use crate::audit::audit_text::actor_name;
use crate::error::AppError;
use crate::locale::email::render_security_alert;
use crate::notify;
use crate::ports::Ports;
use crate::users;
use crate::users::group_members;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::PromisedEmails;
use std::time::Duration;
use tokio::time::timeout;

/// A change of many policies must not make the email too large for the outbox.
const MAX_TEXT_CHARS: usize = 2_500;
const MAX_NOTE_CHARS: usize = 400;
const MAX_MAILBOXES: usize = 10;
/// Of one group, of whom some may have no address.
const MAX_MEMBERS: usize = 1_000;
const SEARCH_TIMEOUT: Duration = Duration::from_secs(5);

/// Who has made a change. The audit knows a person only by a keyed hash, so their name comes with them.
#[derive(Clone, Copy)]
pub enum Author<'a> {
    Named(&'a str),
    Other(&'a Actor),
}

/// The alerts about a change that is not one of the configuration.
pub async fn prepare(ports: &Ports, author: Author<'_>, text: &str, note: &str) -> PromisedEmails {
    let Some(config) = ports.local_config() else { return PromisedEmails::default() };
    compose(ports, &config, &addresses(ports, &config).await, author, text, note)
}

/// The addresses from before and after a change.
pub(crate) async fn recipients(
    ports: &Ports,
    before: &RealmConfig,
    after: &RealmConfig,
) -> Vec<EmailAddress> {
    let mut all = addresses(ports, after).await;
    let mut removed = addresses(ports, before).await;
    removed.retain(|address| !all.contains(address));
    all.append(&mut removed);
    all
}

/// The administrators' addresses in the email settings, or else those of the full administrators in the directory.
pub(crate) async fn addresses(ports: &Ports, config: &RealmConfig) -> Vec<EmailAddress> {
    let Some(settings) = &config.general.email else { return Vec::new() };
    let mut found = settings.administrators.clone();
    if found.is_empty() {
        let search = timeout(SEARCH_TIMEOUT, Box::pin(add_mailboxes(ports, config, &mut found))).await;
        if found.is_empty() {
            let failure = search.map_or_else(
                |late| Some(late.to_string()),
                |ended| ended.err().map(|error| error.to_string()),
            );
            tracing::warn!(
                failure,
                "an alert reaches nobody; name an address with passquorum mail set --administrator"
            );
        }
    }
    found
}

async fn add_mailboxes(
    ports: &Ports,
    config: &RealmConfig,
    found: &mut Vec<EmailAddress>,
) -> Result<(), AppError> {
    for group in config.administrators.iter().filter(|group| group.role.is_full()) {
        for member in group_members::read(ports, group.connection, &group.group, MAX_MEMBERS)
            .await?
            .into_iter()
            .flatten()
        {
            let Some(matches) = users::find_by_ref(ports, config, &member.user).await? else {
                continue;
            };
            let record = &matches.first.record;
            found.extend(
                notify::email_address(record)
                    .filter(|address| !record.status.is_closed() && !found.contains(address)),
            );
            if found.len() == MAX_MAILBOXES {
                return Ok(());
            }
        }
    }
    Ok(())
}

pub(crate) fn compose(
    ports: &Ports,
    config: &RealmConfig,
    recipients: &[EmailAddress],
    author: Author<'_>,
    text: &str,
    note: &str,
) -> PromisedEmails {
    let Some(settings) = &config.general.email else { return PromisedEmails::default() };
    let author = match author {
        Author::Named(name) => name.to_owned(),
        Author::Other(actor) => actor_name(&ports.consensus.local_state(), actor),
    };
    let ending = if note.is_empty() { String::new() } else { format!("\n{}", shorten(note, MAX_NOTE_CHARS)) };
    let details = format!("{}\n\nChanged by: {author}{ending}", shorten(text, MAX_TEXT_CHARS));
    let seal = |to: &EmailAddress| {
        let rendered =
            render_security_alert(&config.general, settings, &details, &notify::common_parameters(ports));
        notify::seal_or_log(ports, |id| {
            notify::seal_rendered(id, ports, settings, to.clone(), rendered, None)
        })
    };
    PromisedEmails { subject: None, emails: recipients.iter().filter_map(seal).collect() }
}

fn shorten(text: &str, max_chars: usize) -> String {
    let kept: String = text.chars().take(max_chars).collect();
    if kept.len() < text.len() { format!("{kept}… (see the configuration's history)") } else { kept }
}

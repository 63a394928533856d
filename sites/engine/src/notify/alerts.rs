//! Emails administrators about harmful changes. No change fails because its email cannot be queued.

use crate::audit::audit_text::describe_actor;
use crate::locale::email::render_security_alert;
use crate::notify;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::state::audit::Actor;

/// A change of many policies must not make the email too large for the outbox.
const MAX_TEXT_CHARS: usize = 2_500;
const MAX_NOTE_CHARS: usize = 400;

/// Reports a change that is not one of the configuration.
pub async fn report(ports: &Ports, actor: &Actor, text: &str, note: &str) {
    if let Some(config) = ports.local_config() {
        send(ports, &config, addresses(&config), actor, text, note).await;
    }
}

/// The addresses from before and after a change.
pub(crate) fn recipients(before: &RealmConfig, after: &RealmConfig) -> Vec<EmailAddress> {
    let removed = addresses(before).iter().filter(|address| !addresses(after).contains(address));
    addresses(after).iter().chain(removed).cloned().collect()
}

fn addresses(config: &RealmConfig) -> &[EmailAddress] {
    config.general.email.as_ref().map(|email| email.administrators.as_slice()).unwrap_or_default()
}

pub(crate) async fn send(
    ports: &Ports,
    config: &RealmConfig,
    recipients: &[EmailAddress],
    actor: &Actor,
    text: &str,
    note: &str,
) {
    let Some(settings) = &config.general.email else { return };
    let mut author = describe_actor(actor);
    if let Actor::ApiToken(id) = actor {
        author.extend(ports.consensus.local_state().api_token(*id).map(|token| format!(" ({})", token.name)));
    }
    let ending =
        if note.is_empty() { ".".to_owned() } else { format!(": {}", shorten(note, MAX_NOTE_CHARS)) };
    let details = format!("{}\n\nChanged by {}{ending}", shorten(text, MAX_TEXT_CHARS), author);
    for to in recipients {
        let rendered =
            render_security_alert(&config.general, settings, &details, &notify::common_parameters(ports));
        notify::queue_or_log(ports, Actor::Realm, None, "security-alert", |id| {
            notify::seal_rendered(id, ports, settings, to.clone(), rendered, None)
        })
        .await;
    }
}

fn shorten(text: &str, max_chars: usize) -> String {
    let kept: String = text.chars().take(max_chars).collect();
    if kept.len() < text.len() { format!("{kept}… (see the configuration's history)") } else { kept }
}

//! Seals path and query of webhooks' addresses, which may hold a token. Below feature level 12 they stay in clear, where the
//! previous release reads them.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::ConfigChange;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::webhook::SealedWebhookPath;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::webhook::Webhook;
use std::collections::BTreeMap;

/// A path that is entered again keeps its sealed value, so that it is no change. A sealed value that does not belong to
/// the address is dropped.
pub(super) fn seal_entered(
    ports: &Ports,
    state: &RealmState,
    change: &mut ConfigChange,
) -> Result<(), AppError> {
    let stored = state.config().map_or(&[][..], |config| &config.general.webhooks);
    let seals = state.level().has_safe_defaults();
    for webhook in change.webhooks_mut() {
        let context = webhook.path_context();
        let open = |sealed: &_| ports.vault.open(KeyPurpose::Webhook, &context, sealed).ok();
        let is_kept = seals && webhook.url.is_redacted();
        webhook.path.take_if(|sealed| !is_kept || open(sealed).is_none());
        let Some(path) = webhook.url.clear_path().filter(|_| seals) else { continue };
        let same = webhook
            .stored_path(stored)
            .filter(|sealed| open(sealed).is_some_and(|old| *old == path.as_bytes()));
        let sealed =
            same.map_or_else(|| ports.vault.seal(KeyPurpose::Webhook, &context, path.as_bytes()), Ok)?;
        (webhook.url, webhook.path) = (webhook.url.without_path(), Some(sealed));
    }
    Ok(())
}

/// Each address with a path in clear, and the revisions that have it.
pub(super) fn find_clear(state: &RealmState) -> Vec<(&Webhook, Vec<Revision>)> {
    let mut found = BTreeMap::new();
    for config in state.config().into_iter().chain(state.revisions().map(|stored| &stored.config)) {
        for webhook in config.general.webhooks.iter().filter(|webhook| webhook.url.clear_path().is_some()) {
            let (_, revisions) =
                found.entry((webhook.id, webhook.url.as_str())).or_insert((webhook, Vec::new()));
            revisions.push(config.revision);
        }
    }
    found.into_values().collect()
}

pub(super) async fn seal_stored(ports: &Ports, actor: &Actor, state: &RealmState) -> Result<(), AppError> {
    for (webhook, revisions) in find_clear(state) {
        let path = webhook.url.clear_path().unwrap_or_default();
        let path = ports.vault.seal(KeyPurpose::Webhook, &webhook.path_context(), path.as_bytes())?;
        let sealed = SealedWebhookPath { webhook: webhook.id, revisions, path };
        ports.commit(actor.clone(), Action::SealWebhookPath(sealed)).await?;
    }
    Ok(())
}

//! Each webhook's position in the audit, which the leader advances, and the sealing of paths that were stored in clear.

use super::ApplyContext;
use crate::config::RealmConfig;
use crate::state::config_history::StoredRevision;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::webhook::{
    SealedWebhookPath, UnfinishedBatches, WebhookError, WebhookFailure, WebhookProgress, WebhookStep,
};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::WebhookId;
use std::collections::BTreeSet;
use std::sync::Arc;

impl ApplyContext<'_> {
    /// Starts each new webhook after the latest record, and drops the positions of removed ones.
    pub(super) fn sync_webhook_positions(&mut self, config: &RealmConfig) {
        let configured: BTreeSet<WebhookId> =
            config.general.webhooks.iter().map(|webhook| webhook.id).collect();
        let tracked: BTreeSet<WebhookId> = self.state.webhooks.keys().copied().collect();
        for id in tracked.difference(&configured) {
            self.state.edit().webhooks().remove(id);
        }
        let position = self.state.totals.audit_seq;
        for id in configured.difference(&tracked) {
            self.state
                .edit()
                .webhooks()
                .insert(*id, WebhookProgress { position, ..WebhookProgress::default() });
        }
    }

    /// Makes no revision, since no setting changes. The raise before it has the audit record.
    pub(super) fn seal_webhook_path(&mut self, sealed: &SealedWebhookPath) -> CommandOutcome {
        if sealed.path.generation() != self.state.keys.as_ref().map(|keys| keys.sealing) {
            return Err(Rejection::KeysChanged);
        }
        let with_path = |config: &RealmConfig| {
            let mut next = config.clone();
            let webhook = next.general.webhooks.iter_mut().find(|webhook| webhook.id == sealed.webhook)?;
            webhook.url.clear_path()?;
            (webhook.url, webhook.path) = (webhook.url.without_path(), Some(sealed.path.clone()));
            Some(Arc::new(next))
        };
        for revision in &sealed.revisions {
            if let Some(stored) = self.state.revisions.get(revision)
                && let Some(config) = with_path(&stored.config)
            {
                let stored = StoredRevision::new(config, stored.origin.clone());
                self.state.edit().revisions().insert(*revision, stored);
            }
        }
        let current =
            self.state.config.as_deref().filter(|config| sealed.revisions.contains(&config.revision));
        if let Some(config) = current.and_then(with_path) {
            *self.state.edit().config() = Some(config);
        }
        Ok(CommandEffect::Done)
    }

    /// Leaves no record in the audit, not even when it is refused: see [`crate::state::RealmState::apply`].
    pub(super) fn advance_webhook(&mut self, id: WebhookId, from: u64, step: WebhookStep) -> CommandOutcome {
        let mut progress = self.state.webhooks.get(&id).cloned().ok_or(Rejection::NotFound)?;
        let last = self.state.totals.audit_seq;
        let is_ahead = match step {
            WebhookStep::Delivered { to } | WebhookStep::Skipped { to } => (from..=last).contains(&to),
            WebhookStep::Failed(_) | WebhookStep::Started => true,
        };
        if progress.position != from || !is_ahead {
            return Err(Rejection::ConditionFailed { current: Some(progress.position) });
        }
        match step {
            WebhookStep::Skipped { to } => progress.position = to,
            WebhookStep::Delivered { to } => {
                progress.position = to;
                progress.delivered_at = Some(self.at);
                progress.unfinished = None;
                if let Some(failure) = &mut progress.failure {
                    failure.over_at.get_or_insert(self.at);
                }
            }
            WebhookStep::Failed(error) => {
                let since = progress.current_failure().map_or(self.at, |failure| failure.since);
                progress.failure = Some(WebhookFailure { error, since, over_at: None });
                progress.failed_after = (self.state.level >= FeatureLevel::SEVENTH).then_some(last);
                if error != WebhookError::Suspended {
                    progress.unfinished = None;
                }
            }
            WebhookStep::Started => {
                let before = progress.unfinished.map_or(0, |unfinished| unfinished.batches);
                progress.unfinished =
                    Some(UnfinishedBatches { batches: before.saturating_add(1), last: self.at });
            }
        }
        self.state.edit().webhooks().insert(id, progress);
        Ok(CommandEffect::Done)
    }
}

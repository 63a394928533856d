//! The routes of the local socket for `backup key`. The API has none, so that no token can get the private key.

use crate::keys::backup_key;
use crate::keys::node_keys::KeyFolder;
use crate::keys::sealed_file::{Recipient, key_text};
use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::BackupKeyStep;
use passquorum_domain::state::command::PromisedEmails;
use passquorum_sites::Ports;
use passquorum_sites_engine::configuration::backup_key::commit_step;
use passquorum_sites_engine::error::AppError;

pub(crate) const EXPORT_PATH: &str = "/local/backup-key/export";
pub(crate) const CONFIRM_PATH: &str = "/local/backup-key/confirm";

#[derive(Clone)]
struct KeyRoutes {
    ports: Ports,
    folder: KeyFolder,
}

/// The routes have no guard: merge them into the router of the local socket only.
pub(crate) fn router(ports: Ports, folder: KeyFolder) -> Router {
    let export = |State(routes): State<KeyRoutes>| async move { Json(routes.export().await) };
    let confirm = |State(routes): State<KeyRoutes>, Json(copy): Json<Recipient>| async move {
        Json(routes.confirm(copy).await)
    };
    Router::new()
        .route(EXPORT_PATH, post(export))
        .route(CONFIRM_PATH, post(confirm))
        .with_state(KeyRoutes { ports, folder })
}

impl KeyRoutes {
    /// Returns the text of a key file.
    async fn export(&self) -> Result<String, String> {
        let key = backup_key::load(&self.folder).map_err(|error| error.to_string())?;
        let key = key.ok_or_else(|| self.explain_absence())?;
        // The operator needs the key most when the realm can commit nothing.
        if let Err(error) = self.commit(&Recipient::from_key(&key), BackupKeyStep::Exported).await {
            tracing::warn!(%error, "the private key for backups was exported without an audit record");
        }
        Ok(key_text(&key).as_str().to_owned())
    }

    /// `copy` is the public half of the operator's copy.
    async fn confirm(&self, copy: Recipient) -> Result<(), String> {
        let own = backup_key::load(&self.folder).map_err(|error| error.to_string())?;
        let status = self.ports.current_state().await.map_err(|error| error.to_string())?.backup_status();
        let is_copy = match &own {
            Some(key) => Recipient::from_key(key) == copy,
            None if status.key_holder.is_some_and(|holder| holder != self.ports.consensus.node_id()) => {
                return Err(self.explain_absence());
            }
            // The operator has moved the file, or confirms again.
            None => status.schedule.is_some_and(|schedule| schedule.recipient == copy.to_string()),
        };
        if !is_copy {
            return Err("this is not the key for this realm's backups, so nothing was deleted; get that one with: passquorum backup key export FILE".to_owned());
        }
        self.commit(&copy, BackupKeyStep::Confirmed).await.map_err(|error| error.to_string())?;
        own.map_or(Ok(()), |_| backup_key::delete(&self.folder).map_err(|error| error.to_string()))
    }

    async fn commit(&self, recipient: &Recipient, step: BackupKeyStep) -> Result<(), AppError> {
        let actor = Actor::LocalOperator(self.ports.consensus.node_id());
        commit_step(&self.ports, actor, recipient.to_string(), step, PromisedEmails::default()).await
    }

    fn explain_absence(&self) -> String {
        const NEW_KEY: &str = "If you have no copy, create a new key with passquorum backup keygen FILE, and name it with passquorum backup schedule set --recipient";
        match self.ports.consensus.local_state().backup_status().key_holder {
            Some(holder) if holder != self.ports.consensus.node_id() => {
                format!("node {holder} has the private key for backups; run this on its host")
            }
            _ => format!("this node has no private key for backups. {NEW_KEY}"),
        }
    }
}

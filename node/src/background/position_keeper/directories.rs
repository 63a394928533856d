//! The realm's directories as places for the position of the log, which its CA signs.

use super::PositionPlaces;
use crate::keys::certifier::RealmCertifier;
use crate::realm::directories::RealmDirectories;
use crate::realm::epoch_mark::is_signed_by_realm;
use crate::realm::position_mark::PositionMark;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{Consensus, DirectoryError, DirectoryErrorKind, DirectoryProvider as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

const SIGNATURE_PURPOSE: &str = "log position";

pub(crate) struct DirectoryPlaces {
    pub(crate) consensus: Arc<dyn Consensus>,
    pub(crate) directories: Arc<RealmDirectories>,
    pub(crate) certifier: Arc<RealmCertifier>,
}

#[async_methods]
impl PositionPlaces for DirectoryPlaces {
    fn list(&self) -> Vec<ConnectionId> {
        let state = self.consensus.local_state();
        state.config().iter().flat_map(|config| &config.connections).map(|connection| connection.id).collect()
    }

    fn is_worth_asking(&self, place: ConnectionId) -> bool {
        let state = self.consensus.local_state();
        let connection = state.config().and_then(|config| config.connection(place));
        connection.is_some_and(|connection| !self.directories.lacks_key(connection))
            && self.certifier.keyring.has_keys()
            && self.consensus.board().own().reach.get(&place) != Some(&false)
    }

    async fn read(&self, place: ConnectionId) -> Result<Vec<String>, DirectoryError> {
        match self.directories.open(place).await?.epoch_marks() {
            Some(store) => store.read_marks().await,
            None => Ok(Vec::new()),
        }
    }

    async fn replace(
        &self,
        place: ConnectionId,
        text: &str,
        former: &[String],
    ) -> Result<(), DirectoryError> {
        let directory = self.directories.open(place).await?;
        let Some(store) = directory.epoch_marks() else { return Ok(()) };
        if !store.may_write_marks().await? {
            return Ok(());
        }
        store.add_mark(text).await?;
        for text in former {
            match store.remove_mark(text).await {
                // Another connection has the same service account.
                Err(error) if error.reason == DirectoryErrorKind::Changed => {}
                other => other?,
            }
        }
        Ok(())
    }

    fn sign(&self, state: &RealmState, text: &str) -> Option<Vec<u8>> {
        let signed = self.certifier.sign_with_oldest_ca(state, SIGNATURE_PURPOSE, text);
        signed.inspect_err(|error| tracing::warn!(%error, "cannot sign the position of the log")).ok()
    }

    fn is_authentic(&self, state: &RealmState, mark: &PositionMark) -> bool {
        is_signed_by_realm(state, SIGNATURE_PURPOSE, &mark.signed_text(), &mark.signature)
    }
}

//! The keyed hashes that protect rows, and the encryption of personal data. All come from the realm's hash key, which
//! never rotates.

use crate::row::EntryRow;
use crate::store::Result;
use chacha20poly1305::aead::{Aead as _, Payload};
use chacha20poly1305::{KeyInit as _, XChaCha20Poly1305};
use passquorum_domain::ports::Vault;
use passquorum_domain::ports::history::{HistoryEntry, HistoryError};
use passquorum_domain::ports::history_admin::ChainFindingKind;
use passquorum_domain::types::sealed::KeyPurpose;
use std::sync::Arc;

const NONCE_LEN: usize = 24;

#[derive(Clone)]
pub struct HistoryKeys(Arc<dyn Vault>);

/// Encrypts notes and users in the embedded store.
pub(crate) struct HistoryCipher<'k> {
    keys: &'k HistoryKeys,
    cipher: XChaCha20Poly1305,
}

impl HistoryKeys {
    /// The vault need not hold the realm's key yet.
    #[must_use]
    pub fn new(vault: Arc<dyn Vault>) -> Self {
        Self(vault)
    }

    /// Each part has its length before it, so that no two lists of parts give the same bytes.
    fn hash(&self, parts: &[&[u8]]) -> Result<[u8; 32]> {
        let mut data = Vec::with_capacity(512);
        for part in parts {
            data.extend_from_slice(&(part.len() as u64).to_be_bytes());
            data.extend_from_slice(part);
        }
        let hash = self.0.keyed_hash(KeyPurpose::History, &data);
        hash.map(|hash| hash.0).map_err(|error| HistoryError(error.to_string()))
    }

    /// The row of an entry.
    ///
    /// # Errors
    /// This node does not hold the realm's key.
    pub fn seal_entry(&self, entry: HistoryEntry) -> Result<EntryRow> {
        let mut row = EntryRow::unsealed(entry);
        row.note_digest = self.note_digest(&row)?;
        row.seal = self.compute_seal(&row)?.to_vec();
        Ok(row)
    }

    fn note_digest(&self, row: &EntryRow) -> Result<Option<Vec<u8>>> {
        row.note
            .as_ref()
            .map(|note| self.hash(&[b"note", &row.hash, note.as_bytes()]).map(Vec::from))
            .transpose()
    }

    fn compute_seal(&self, row: &EntryRow) -> Result<[u8; 32]> {
        let present =
            [row.actor_id.is_some(), row.subject.is_some(), row.note_digest.is_some()].map(u8::from);
        self.hash(&[
            b"row",
            &row.seq.to_be_bytes(),
            &row.at.to_be_bytes(),
            row.event.as_bytes(),
            row.outcome.as_bytes(),
            row.actor.as_bytes(),
            &present,
            row.actor_id.as_deref().unwrap_or_default().as_bytes(),
            row.subject.as_deref().unwrap_or_default().as_bytes(),
            row.text.as_bytes(),
            &row.previous,
            &row.hash,
            row.note_digest.as_deref().unwrap_or_default(),
        ])
    }

    /// Whether the realm wrote this row. Its note may be gone.
    pub(crate) fn is_authentic(&self, row: &EntryRow) -> Result<bool> {
        Ok(row.seal == self.compute_seal(row)?
            && (row.note.is_none() || self.note_digest(row)? == row.note_digest))
    }

    /// Marks a store as one of this realm.
    pub(crate) fn realm_mark(&self) -> Result<Vec<u8>> {
        self.hash(&[b"realm"]).map(Vec::from)
    }

    /// Says why a store's first entry is the one after the record with this hash.
    pub(crate) fn start_mark(&self, kind: ChainFindingKind, hash: &[u8]) -> Result<Vec<u8>> {
        let label: &[u8] = if kind == ChainFindingKind::Expired { b"expired" } else { b"begun" };
        self.hash(&[label, hash]).map(Vec::from)
    }

    /// The start mark after this row has expired. A changed row gets none: else a changed time would hide a removal.
    pub(crate) fn expiry_mark(&self, last: &EntryRow) -> Result<Option<Vec<u8>>> {
        self.is_authentic(last)?.then(|| self.start_mark(ChainFindingKind::Expired, &last.hash)).transpose()
    }

    pub(crate) fn cipher(&self) -> Result<HistoryCipher<'_>> {
        Ok(HistoryCipher { keys: self, cipher: XChaCha20Poly1305::new(&self.hash(&[b"key"])?.into()) })
    }
}

impl HistoryCipher<'_> {
    /// The nonce is a keyed hash of the input, so it repeats only for the same text in the same place.
    pub(crate) fn encrypt(&self, context: &[u8], plaintext: &[u8]) -> Result<Vec<u8>> {
        let mut nonce = [0; NONCE_LEN];
        nonce
            .iter_mut()
            .zip(self.keys.hash(&[b"nonce", context, plaintext])?)
            .for_each(|(to, from)| *to = from);
        let mut stored = nonce.to_vec();
        let encrypted = self.cipher.encrypt(&nonce.into(), Payload { msg: plaintext, aad: context });
        stored.extend(encrypted.map_err(|_| HistoryError("a text is too long to encrypt".to_owned()))?);
        Ok(stored)
    }

    pub(crate) fn decrypt(&self, context: &[u8], stored: &[u8]) -> Option<Vec<u8>> {
        let (nonce, msg) = stored.split_first_chunk::<NONCE_LEN>()?;
        self.cipher.decrypt(nonce.into(), Payload { msg, aad: context }).ok()
    }
}

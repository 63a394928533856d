//! The signed mark with which a recovered or restored realm stops the one that it replaces.
//!
//! Its text is `passquorum-epoch:REALM:EPOCH:ID:SIGNATURE`. The first node of the epoch keeps it in the folder of its store,
//! so that the two are created, exchanged and set aside together.
//!
//! A label beside it, `passquorum-node:ID:TEXT`, names that node. It is not signed, and serves only for messages.

use crate::host::bounded_file;
use crate::host::secret_file::{self, SecretFileError};
use crate::keys::ca::has_signed;
use crate::keys::certifier::{CertifyError, RealmCertifier};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::ports::{VaultError, random_uuid};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::Instance;
use passquorum_domain::types::ids::RealmId;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use std::fmt;
use std::path::Path;
use uuid::Uuid;

const PREFIX: &str = "passquorum-epoch";
const LABEL_PREFIX: &str = "passquorum-node";
const MAX_LABEL_CHARS: usize = 400;
const SIGNATURE_PURPOSE: &str = "epoch mark";
const FILE_NAME: &str = "epoch-mark";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EpochMark {
    pub realm: RealmId,
    pub epoch: u32,
    /// Random. It decides between two recoveries that got the same epoch.
    pub id: Uuid,
    pub signature: Vec<u8>,
}

impl EpochMark {
    /// The mark of the state's epoch.
    pub(crate) fn sign(state: &RealmState, certifier: &RealmCertifier) -> Result<Self, CertifyError> {
        let realm = state.realm().ok_or(VaultError::NoKey)?;
        let id = random_uuid(certifier.entropy.as_ref());
        let mut mark = Self { realm: realm.id, epoch: realm.epoch, id, signature: Vec::new() };
        mark.signature = certifier.sign_with_oldest_ca(state, SIGNATURE_PURPOSE, &mark.signed_text())?;
        Ok(mark)
    }

    fn signed_text(&self) -> String {
        format!("{PREFIX}:{}:{}:{}", self.realm.0, self.epoch, self.id)
    }

    /// Accepts only the canonical form, since a mark is deleted by its value.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let mut fields = text.split(':').skip(1);
        let mark = Self {
            realm: RealmId(fields.next()?.parse().ok()?),
            epoch: fields.next()?.parse().ok()?,
            id: fields.next()?.parse().ok()?,
            signature: URL_SAFE_NO_PAD.decode(fields.next()?).ok()?,
        };
        let canonical = mark.to_string();
        (canonical == text).then_some(mark)
    }

    pub(crate) fn label(&self, node: &Instance) -> String {
        format!("{LABEL_PREFIX}:{}:node {} at {}", self.id, node.id, node.cluster_address)
    }

    /// Its label among the texts of a store, and the node that the label names.
    pub(crate) fn find_label<'t>(&self, texts: &'t [String]) -> Option<(&'t str, &'t str)> {
        let prefix = format!("{LABEL_PREFIX}:{}:", self.id);
        let is_printable = |text: &&String| text.len() <= MAX_LABEL_CHARS && !text.contains(char::is_control);
        texts.iter().filter(is_printable).find_map(|text| Some((text.as_str(), text.strip_prefix(&prefix)?)))
    }

    /// Whether it claims to replace the realm of this state. `own` is the mark that this node has made.
    pub(crate) fn replaces(&self, state: &RealmState, own: Option<&Self>) -> bool {
        let wins_tie = own.is_some_and(|own| self.id > own.id);
        state.realm().is_some_and(|realm| {
            self.realm == realm.id && (self.epoch > realm.epoch || (self.epoch == realm.epoch && wins_tie))
        })
    }

    pub(crate) fn is_authentic(&self, state: &RealmState) -> bool {
        is_signed_by_realm(state, SIGNATURE_PURPOSE, &self.signed_text(), &self.signature)
    }

    pub(crate) fn save(&self, store_dir: &Path) -> Result<(), SecretFileError> {
        secret_file::write(&store_dir.join(FILE_NAME), self.to_string().as_bytes())
    }

    pub(crate) fn load(store_dir: &Path) -> Option<Self> {
        let path = store_dir.join(FILE_NAME);
        let mark =
            bounded_file::read(&path).ok().and_then(|bytes| Self::parse(&String::from_utf8_lossy(&bytes)));
        if mark.is_none() && path.exists() {
            tracing::warn!(file = %path.display(), "cannot read the epoch mark; stop the old nodes yourself");
        }
        mark
    }
}

impl fmt::Display for EpochMark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.signed_text(), URL_SAFE_NO_PAD.encode(&self.signature))
    }
}

/// Whether a CA of the realm that is not known as stolen has signed a text. An old backup has only a former one.
pub(crate) fn is_signed_by_realm(state: &RealmState, purpose: &str, text: &str, signature: &[u8]) -> bool {
    if state.has_unresolved_ca_theft() {
        return false;
    }
    let former = state.former_cas().iter().filter(|ca| !ca.is_stolen()).map(|ca| &ca.certificate);
    former
        .chain(state.realm().map(|realm| &realm.authority))
        .filter_map(|pem| CertificateDer::from_pem_slice(pem.as_bytes()).ok())
        .any(|ca| has_signed(&ca, purpose, text, signature))
}

/// Tells the operator what a new mark of this state will do.
pub(crate) fn describe_effect(state: &RealmState) -> &'static str {
    if state.has_unresolved_ca_theft() || state.former_cas().last().is_some_and(|ca| ca.is_stolen()) {
        "a stolen CA signs no valid epoch mark; stop the old nodes yourself if they still have that CA"
    } else {
        "once it runs, the node leaves its epoch mark in the directory; old nodes stop when they read it"
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::{SystemClock, SystemEntropy};
    use crate::keys::bootstrap::RealmBootstrap;
    use crate::keys::ca::NewCa;
    use crate::keys::certifier::ca_key_context;
    use crate::keys::node_keys::NewKeys;
    use passquorum_domain::config::RealmConfig;
    use passquorum_domain::ports::{Entropy, Vault as _};
    use passquorum_domain::state::ca_rotation::SealedCa;
    use passquorum_domain::state::command::NewNode;
    use passquorum_domain::types::ids::NodeId;
    use passquorum_domain::types::sealed::KeyPurpose;
    use std::sync::Arc;

    fn new_realm() -> (RealmState, RealmCertifier) {
        let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
        let keys = NewKeys::generate(&SystemEntropy).unwrap();
        let first = NewNode {
            name: "one".to_owned(),
            cluster_address: "one.example:7400".to_owned(),
            site_url: "https://one.example".to_owned(),
            wrap_key: keys.wrap.public_key().to_bytes(),
        };
        let bootstrap =
            RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), &SystemClock, &entropy)
                .unwrap();
        let mut state = RealmState::default();
        state.apply(bootstrap.command).outcome.unwrap();
        (
            state,
            RealmCertifier { keyring: Arc::new(bootstrap.keyring), clock: Arc::new(SystemClock), entropy },
        )
    }

    #[test]
    fn signature_covers_every_field() {
        let (state, certifier) = new_realm();
        let mark = EpochMark::sign(&state, &certifier).unwrap();
        assert!(EpochMark::parse(&mark.to_string()).unwrap().is_authentic(&state));
        assert_eq!(EpochMark::parse(&format!("{mark}:more")), None);
        assert!(!EpochMark { epoch: 9, ..mark.clone() }.is_authentic(&state));
        assert!(!EpochMark { id: Uuid::nil(), ..mark.clone() }.is_authentic(&state));
        assert!(!EpochMark { realm: RealmId(Uuid::nil()), ..mark }.is_authentic(&state));
    }

    #[test]
    fn one_of_two_recoveries_wins_and_only_in_its_realm() {
        let (state, certifier) = new_realm();
        let one = EpochMark::sign(&state, &certifier).unwrap();
        let other = EpochMark::sign(&state, &certifier).unwrap();
        assert_ne!(one.replaces(&state, Some(&other)), other.replaces(&state, Some(&one)));
        assert!(!one.replaces(&state, Some(&one)) && !one.replaces(&state, None));
        let later = EpochMark { epoch: one.epoch + 1, id: Uuid::nil(), ..other };
        assert!(later.replaces(&state, Some(&one)));
        assert!(!later.replaces(&new_realm().0, None));
    }

    #[test]
    fn former_ca_signs_unless_it_was_stolen() {
        for is_stolen in [false, true] {
            let (before, certifier) = new_realm();
            let realm = before.realm().unwrap();
            let ca = NewCa::create(realm.id, realm.created_at).unwrap();
            let key =
                certifier.keyring.seal(KeyPurpose::AuthorityKey, &ca_key_context(realm.id), &ca.key).unwrap();
            let mut after = before.clone();
            after.replace_ca(
                SealedCa { certificate: ca.certificate, key },
                is_stolen,
                NodeId(1),
                realm.created_at,
            );
            assert_eq!(EpochMark::sign(&before, &certifier).unwrap().is_authentic(&after), !is_stolen);
            assert_eq!(EpochMark::sign(&after, &certifier).unwrap().is_authentic(&before), !is_stolen);
        }
    }
}

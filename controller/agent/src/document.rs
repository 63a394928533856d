//! Decides which signed document the controller follows.

use crate::config::AgentConfig;
use crate::directory::AgentDirectory;
use crate::error::{AgentError, RulesDocumentError};
use passquorum_local::folder::LocalFile;
use passquorum_rules::controller::published::{
    PublishedRules, RuleSet, SIGNATURE_PURPOSE, VerifyRulesError, signed_bytes,
};
use ring::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};

/// A document that is signed by the realm and meant for this place.
pub(crate) struct VerifiedDocument {
    pub(crate) bytes: Vec<u8>,
    pub(crate) published: PublishedRules,
}

impl VerifiedDocument {
    fn verify(bytes: Vec<u8>, config: &AgentConfig) -> Result<Self, RulesDocumentError> {
        let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, &config.realm_key);
        let published = PublishedRules::verify_and_parse(&bytes, |text, signature| {
            key.verify(&signed_bytes(SIGNATURE_PURPOSE, text), signature).is_ok()
        })?;
        let RuleSet { realm, container, .. } = &published.rules;
        if !realm.eq_ignore_ascii_case(&config.realm)
            || container.to_lowercase() != config.container.to_lowercase()
        {
            return Err(RulesDocumentError::Foreign { realm: realm.clone(), container: container.clone() });
        }
        Ok(Self { bytes, published })
    }
}

pub(crate) struct DocumentTracker {
    /// The newest good document.
    pub(crate) current: Option<VerifiedDocument>,
    /// The revision of the container that was read last, and the result.
    last_read: Option<(String, Result<(), RulesDocumentError>)>,
}

impl DocumentTracker {
    /// Begins with the document in the local folder, if that is good.
    pub(crate) fn load(config: &AgentConfig) -> Self {
        let stored = std::fs::read(config.folder.path(LocalFile::Document)).ok();
        Self {
            current: stored.and_then(|bytes| VerifiedDocument::verify(bytes, config).ok()),
            last_read: None,
        }
    }

    /// Takes the document in the directory if it has changed and is good.
    pub(crate) fn refresh(
        &mut self,
        directory: &mut dyn AgentDirectory,
        config: &AgentConfig,
    ) -> Result<(), AgentError> {
        let revision = directory.read_revision(&config.container)?;
        let revision = revision.ok_or_else(|| RulesDocumentError::Missing(config.container.clone()))?;
        let result = match self.last_read.take() {
            Some((last_revision, result)) if last_revision == revision => result,
            _ => self.accept(directory.read_chunked(&config.container)?, config),
        };
        self.last_read = Some((revision, result.clone()));
        Ok(result?)
    }

    fn accept(&mut self, bytes: Option<Vec<u8>>, config: &AgentConfig) -> Result<(), RulesDocumentError> {
        let document = VerifiedDocument::verify(bytes.ok_or(VerifyRulesError::Damaged)?, config)?;
        if self.current.as_ref().is_some_and(|current| document.published.issued < current.published.issued) {
            return Err(RulesDocumentError::Older);
        }
        self.current = Some(document);
        Ok(())
    }
}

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
        let published = PublishedRules::read(&bytes, |text, signature| {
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
    pub(crate) held: Option<VerifiedDocument>,
    /// The revision of the container that was read last, and the result.
    seen: Option<(String, Result<(), RulesDocumentError>)>,
}

impl DocumentTracker {
    /// Begins with the document in the local folder, if that is good.
    pub(crate) fn resume(config: &AgentConfig) -> Self {
        let kept = std::fs::read(config.folder.path(LocalFile::Document)).ok();
        Self { held: kept.and_then(|bytes| VerifiedDocument::verify(bytes, config).ok()), seen: None }
    }

    /// Takes the document in the directory if it has changed and is good.
    pub(crate) fn refresh(
        &mut self,
        directory: &mut dyn AgentDirectory,
        config: &AgentConfig,
    ) -> Result<(), AgentError> {
        let revision = directory.revision(&config.container)?;
        let revision = revision.ok_or_else(|| RulesDocumentError::Missing(config.container.clone()))?;
        let result = match self.seen.take() {
            Some((seen, result)) if seen == revision => result,
            _ => self.take(directory.joined(&config.container)?, config),
        };
        self.seen = Some((revision, result.clone()));
        Ok(result?)
    }

    fn take(&mut self, bytes: Option<Vec<u8>>, config: &AgentConfig) -> Result<(), RulesDocumentError> {
        let document = VerifiedDocument::verify(bytes.ok_or(VerifyRulesError::Damaged)?, config)?;
        if self.held.as_ref().is_some_and(|held| document.published.issued < held.published.issued) {
            return Err(RulesDocumentError::Older);
        }
        self.held = Some(document);
        Ok(())
    }
}

//! Decides which signed document the controller follows.

use crate::config::Config;
use crate::directory::Directory;
use crate::problem::{NotTaken, Problem};
use passquorum_local::folder::Item;
use passquorum_rules::controller::published::{PURPOSE, Published, RuleSet, Untrusted, signed_bytes};
use ring::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};

/// A document that is signed by the realm and meant for this place.
pub(crate) struct Document {
    pub(crate) bytes: Vec<u8>,
    pub(crate) published: Published,
}

impl Document {
    fn verify(bytes: Vec<u8>, config: &Config) -> Result<Self, NotTaken> {
        let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, &config.realm_key);
        let published = Published::read(&bytes, |text, signature| {
            key.verify(&signed_bytes(PURPOSE, text), signature).is_ok()
        })?;
        let RuleSet { realm, container, .. } = &published.rules;
        if !realm.eq_ignore_ascii_case(&config.realm)
            || container.to_lowercase() != config.container.to_lowercase()
        {
            return Err(NotTaken::Foreign { realm: realm.clone(), container: container.clone() });
        }
        Ok(Self { bytes, published })
    }
}

pub(crate) struct Documents {
    /// The newest good document.
    pub(crate) held: Option<Document>,
    /// The revision of the container that was read last, and the result.
    seen: Option<(String, Result<(), NotTaken>)>,
}

impl Documents {
    /// Begins with the document in the local folder, if that is good.
    pub(crate) fn resume(config: &Config) -> Self {
        let kept = std::fs::read(config.folder.path(Item::Document)).ok();
        Self { held: kept.and_then(|bytes| Document::verify(bytes, config).ok()), seen: None }
    }

    /// Takes the document in the directory if it has changed and is good.
    pub(crate) fn refresh(&mut self, directory: &mut dyn Directory, config: &Config) -> Result<(), Problem> {
        let revision = directory.revision(&config.container)?;
        let revision = revision.ok_or_else(|| NotTaken::Missing(config.container.clone()))?;
        let result = match self.seen.take() {
            Some((seen, result)) if seen == revision => result,
            _ => self.take(directory.joined(&config.container)?, config),
        };
        self.seen = Some((revision, result.clone()));
        Ok(result?)
    }

    fn take(&mut self, bytes: Option<Vec<u8>>, config: &Config) -> Result<(), NotTaken> {
        let document = Document::verify(bytes.ok_or(Untrusted::Damaged)?, config)?;
        if self.held.as_ref().is_some_and(|held| document.published.issued < held.published.issued) {
            return Err(NotTaken::Older);
        }
        self.held = Some(document);
        Ok(())
    }
}

//! Fake bundles: the first line names the signer, and the rest is JSON.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use passquorum_domain::config::BundledWorkflows;
use passquorum_domain::ports::{BundleError, BundleService, BundleSigner, CaFingerprint, SignedBundle};

pub(super) struct FakeBundles;

/// The signer's name in every test world.
const OWN: &str = "this realm";

/// Workflows as a realm of this name would have signed them.
pub(crate) fn signed(name: &str, contents: &BundledWorkflows) -> String {
    let json = serde_json::to_string(&(&contents.workflows, &contents.questions)).unwrap();
    format!("{name}\n{json}")
}

impl BundleService for FakeBundles {
    fn sign(&self, contents: &BundledWorkflows) -> Result<String, BundleError> {
        Ok(signed(OWN, contents))
    }

    fn verify(&self, text: &str, trusted: Option<CaFingerprint>) -> Result<SignedBundle, BundleError> {
        let (name, contents) = text.split_once('\n').ok_or(BundleError::Unsigned)?;
        let fingerprint = CaFingerprint([u8::try_from(name.len()).unwrap(); 32]);
        let signer = BundleSigner { name: name.to_owned(), fingerprint };
        if name != OWN && Some(fingerprint) != trusted {
            return Err(BundleError::UntrustedSigner(signer));
        }
        let (workflows, questions) = serde_json::from_str(contents).map_err(|_| BundleError::BadSignature)?;
        Ok(SignedBundle { signer, contents: BundledWorkflows { workflows, questions } })
    }
}

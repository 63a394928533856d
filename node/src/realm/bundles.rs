//! Workflows for another realm in one text: TOML as in a [tree](crate::config_tree), followed by a signature. The
//! realm's CA signs every byte before the signature.
//!
//! A bundle is parsed only after its signature was verified and its signer was found to be trusted. Trusted realms
//! are not stored: the operator names the realm at each import.

use crate::config_tree::{from_text, to_text};
use crate::keys::ca::{has_signed, signer_of, signer_of_pem};
use crate::keys::certifier::RealmCertifier;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::{BundledQuestion, BundledWorkflows};
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::{
    BundleError, BundleService, BundleSigner, CaFingerprint, Consensus, SignedBundle,
};
use passquorum_domain::state::ca_rotation::FormerCa;
use passquorum_domain::state::{Realm, RealmState};
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject as _;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The purpose of these signatures.
const SIGNATURE_PURPOSE: &str = "workflows";
/// The only format that this program reads and writes.
const FORMAT_VERSION: u32 = 1;
/// The start of the signature. A text within a workflow may contain this line too, so the last one counts.
const SIGNATURE_MARKER: &str = "\n[signature]";
const HEADER_COMMENT: &str = "Workflows of a passquorum realm. `passquorum policy workflow import` shows what they would change in another realm, and accepts
only the unchanged text: the signature at the end covers every byte before it.";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ContentsFile {
    format: u32,
    /// Questions that the workflows refer to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    questions: Vec<BundledQuestion>,
    workflows: Vec<Workflow>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct SignatureFile {
    signature: BundleSignature,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct BundleSignature {
    /// The signer's certificate (PEM).
    certificate: String,
    /// The signature in base64.
    value: String,
}

/// Signs and reads bundles for this node's realm.
pub struct RealmBundles {
    /// The state with the certificate of the realm's CA.
    pub consensus: Arc<dyn Consensus>,
    /// Signs with the realm's CA.
    pub certifier: Arc<RealmCertifier>,
}

impl BundleService for RealmBundles {
    fn sign(&self, contents: &BundledWorkflows) -> Result<String, BundleError> {
        let state = self.consensus.local_state();
        let realm = realm_of(&state)?;
        write_bundle(contents, &realm.authority, |text| {
            let signed = self.certifier.sign_text(realm, SIGNATURE_PURPOSE, text);
            signed.map_err(|error| BundleError::SigningFailed(error.to_string()))
        })
    }

    fn verify(&self, text: &str, trusted: Option<CaFingerprint>) -> Result<SignedBundle, BundleError> {
        let state = self.consensus.local_state();
        let current = &realm_of(&state)?.authority;
        let (_, signer) = verify_signature(text)?;
        let is_signer = |pem: &str| signer_of_pem(pem).is_ok_and(|ca| ca.fingerprint == signer.fingerprint);
        let former = state.former_cas().iter().find(|ca| is_signer(&ca.certificate));
        if former.is_some_and(FormerCa::is_stolen) {
            return Err(BundleError::StolenSigner(signer));
        }
        let is_own = former.is_some() || is_signer(current);
        read_bundle(text, |signer| is_own || Some(signer.fingerprint) == trusted)
    }
}

fn realm_of(state: &RealmState) -> Result<&Realm, BundleError> {
    state.realm().ok_or_else(|| BundleError::SigningFailed("there is no realm yet".to_owned()))
}

fn write_bundle(
    contents: &BundledWorkflows,
    certificate: &str,
    sign: impl FnOnce(&str) -> Result<Vec<u8>, BundleError>,
) -> Result<String, BundleError> {
    let to_error =
        |error: crate::config_tree::SerializeTreeError| BundleError::SigningFailed(error.to_string());
    let BundledWorkflows { workflows, questions } = contents.clone();
    let contents = ContentsFile { format: FORMAT_VERSION, questions, workflows };
    let contents = to_text(HEADER_COMMENT, &contents).map_err(to_error)? + "\n";
    let signature =
        BundleSignature { certificate: certificate.to_owned(), value: STANDARD.encode(sign(&contents)?) };
    let signature = to_text("", &SignatureFile { signature }).map_err(to_error)?;
    Ok([contents, signature].concat())
}

/// Reads a bundle from a trusted signer.
pub(crate) fn read_bundle(
    text: &str,
    is_trusted: impl FnOnce(&BundleSigner) -> bool,
) -> Result<SignedBundle, BundleError> {
    let (contents, signer) = verify_signature(text)?;
    if !is_trusted(&signer) {
        return Err(BundleError::UntrustedSigner(signer));
    }
    Ok(SignedBundle { signer, contents: parse_workflows(contents)? })
}

/// Parses the workflows in the signed text.
pub(crate) fn parse_workflows(contents: &str) -> Result<BundledWorkflows, BundleError> {
    let unreadable = BundleError::Unreadable;
    let ContentsFile { format, questions, workflows } = from_text("its contents", contents)
        .map_err(|problem| unreadable(format!("{problem}; a newer release may have written it")))?;
    if format != FORMAT_VERSION {
        return Err(unreadable(format!(
            "format {format} is not known here; this program reads format {FORMAT_VERSION}"
        )));
    }
    let is_duplicate = |(index, workflow): (usize, &Workflow)| {
        workflows.iter().skip(index + 1).any(|other| other.is_same(workflow) || other.id == workflow.id)
    };
    if workflows.iter().enumerate().any(is_duplicate) {
        return Err(unreadable("two of its workflows are identical or have the same id".to_owned()));
    }
    Ok(BundledWorkflows { workflows, questions })
}

/// Verifies the signature and returns the signed text and the signer.
fn verify_signature(text: &str) -> Result<(&str, BundleSigner), BundleError> {
    let end = text.rfind(SIGNATURE_MARKER).ok_or(BundleError::Unsigned)?;
    // The line break before the heading belongs to the signed text.
    let (contents, rest) = text.split_at(end + 1);
    let SignatureFile { signature } = from_text("", rest).map_err(|_| BundleError::Unsigned)?;
    let certificate = CertificateDer::from_pem_slice(signature.certificate.as_bytes());
    let certificate = certificate.map_err(|_| BundleError::Unsigned)?;
    let value = STANDARD.decode(&signature.value).map_err(|_| BundleError::Unsigned)?;
    if !has_signed(&certificate, SIGNATURE_PURPOSE, contents, &value) {
        return Err(BundleError::BadSignature);
    }
    Ok((contents, signer_of(&certificate).map_err(|_| BundleError::Unsigned)?))
}

#[cfg(test)]
mod tests;

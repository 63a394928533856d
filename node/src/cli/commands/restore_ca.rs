//! The CA of a restored realm: that of the backup, or a new one.

use super::{CliError, format_date, init};
use crate::cli::args::RestoreCaArgs;
use crate::host::env::NodeEnv;
use crate::keys::ca::{NewCa, pin_of_pem, validity_of_pem};
use crate::keys::certifier::ca_key_context;
use crate::keys::keyring::Keyring;
use crate::realm::epoch;
use passquorum_domain::ports::{Vault as _, VaultError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ca_rotation::SealedCa;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;

const NEW_CA_NOTICE: &str = "the realm has a new CA: give keys/authority.crt to the load balancers, monitors and clients that trusted the old one, and take a new backup";
const STOLEN_NOTICE: &str = "each controller's agent trusts the stolen CA until it has new settings: passquorum passwords agent-settings --alias ALIAS
whoever opened a backup or took a node has the realm key too: passquorum keys rotate";

/// Replaces the CA if the operator asks for that. Returns what the operator must know once the realm is restored.
pub(super) fn choose(
    args: &RestoreCaArgs,
    state: &mut RealmState,
    founder: NodeId,
    keyring: &Keyring,
    env: &NodeEnv,
) -> Result<Vec<&'static str>, CliError> {
    let now = env.clock.now();
    let realm = state.realm().ok_or(VaultError::NoKey)?;
    let ca = match args.authority_cert.as_deref().zip(args.authority_key.as_deref()) {
        Some((certificate, key)) => init::load_ca(certificate, key)?,
        None if args.new_ca => NewCa::create(realm.id, now)?,
        None => return check_not_expired(&realm.authority, now).map(|()| Vec::new()),
    };
    if has_stolen_key(state, pin_of_pem(&ca.certificate)?, args.stolen) {
        return Err(CliError::usage(
            "--authority-key: this is the key of a stolen CA; use a CA with a new key",
        ));
    }
    let key = keyring.seal(KeyPurpose::AuthorityKey, &ca_key_context(realm.id), &ca.key)?;
    let mut notices = vec![NEW_CA_NOTICE];
    // A lower level cannot keep the former CA, which agents and workflow files need.
    if state.level() < FeatureLevel::NINTH {
        epoch::raise_level(state, FeatureLevel::NINTH, founder, now, env.entropy.as_ref())?;
        notices.push("the realm is raised to feature level 9, so nodes of earlier releases cannot join it");
    }
    notices.extend(args.stolen.then_some(STOLEN_NOTICE));
    state.replace_ca(SealedCa { certificate: ca.certificate, key }, args.stolen, founder, now);
    Ok(notices)
}

fn has_stolen_key(state: &RealmState, pin: [u8; 32], are_all_stolen: bool) -> bool {
    let has_key = |certificate: &str| pin_of_pem(certificate).is_ok_and(|other| other == pin);
    let is_trusted = state.ca_trust().certificates.iter().any(|certificate| has_key(certificate));
    let mut former = state.former_cas().iter().filter(|ca| are_all_stolen || ca.is_stolen());
    (are_all_stolen && is_trusted) || former.any(|ca| has_key(&ca.certificate))
}

fn check_not_expired(certificate: &str, now: Timestamp) -> Result<(), CliError> {
    match validity_of_pem(certificate) {
        Some(validity) if validity.until <= now => Err(CliError::usage(format!(
            "the backup's CA has expired ({}), so it cannot certify a node; add --new-ca, or --authority-cert and --authority-key",
            format_date(validity.until)
        ))),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::ids::RealmId;

    #[test]
    fn expired_ca_is_refused_with_the_remedy() {
        let now = Timestamp(1_800_000_000_000);
        let certificate = NewCa::create(RealmId(uuid::Uuid::nil()), now).unwrap().certificate;
        check_not_expired(&certificate, now).unwrap();
        let end = validity_of_pem(&certificate).unwrap().until;
        assert!(check_not_expired(&certificate, end).unwrap_err().message.contains("--new-ca"));
    }
}

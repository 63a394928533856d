//! The CA of a restored realm: that of the backup, or a new one.

use super::{CliError, format_date, init};
use crate::cli::args::RestoreCaArgs;
use crate::host::env::NodeEnv;
use crate::keys::ca::{NewCa, pin_of_pem, validity_of_pem};
use crate::keys::certifier::ca_key_context;
use crate::keys::keyring::{Keyring, WrapKey};
use crate::realm::epoch;
use passquorum_domain::ports::{Vault as _, VaultError};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::ca_rotation::SealedCa;
use passquorum_domain::state::command::{Action, NewWraps};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;

const SAME_CA_NOTICE: &str = "the realm has the backup's CA; if that was replaced since, give keys/authority.crt to the load balancers again";
const NEW_CA_NOTICE: &str = "the realm has a new CA: give keys/authority.crt to the load balancers, monitors and clients that trusted the old one, and take a new backup";
const STOLEN_NOTICE: &str = "each controller's agent trusts the stolen CA until it has new settings: passquorum password agent-settings --domain ALIAS
scheduled backups are off; set them again with a new key: passquorum backup schedule set
the data key is replaced too; docs/keys.md says what else to change after a theft";

pub(super) fn is_stolen(args: &RestoreCaArgs, state: &RealmState) -> bool {
    args.stolen || state.ca_rotation().is_some_and(|rotation| rotation.is_stolen)
}

/// Replaces the CA if the operator asks for that. Returns what the operator must know once the realm is restored.
pub(super) fn choose(
    args: &RestoreCaArgs,
    state: &mut RealmState,
    founder: NodeId,
    wrap_key: &WrapKey,
    keyring: &Keyring,
    env: &NodeEnv,
) -> Result<Vec<&'static str>, CliError> {
    let now = env.clock.now();
    let realm = state.realm().ok_or(VaultError::NoKey)?;
    let ca = match args.authority_cert.as_deref().zip(args.authority_key.as_deref()) {
        Some((certificate, key)) => init::load_ca(certificate, key)?,
        None if args.new_ca => NewCa::create(realm.id, now)?,
        None => return check_not_expired(&realm.authority, now).map(|()| vec![SAME_CA_NOTICE]),
    };
    ca.check_usage()?;
    let is_stolen = is_stolen(args, state);
    if has_stolen_key(state, pin_of_pem(&ca.certificate)?, is_stolen) {
        return Err(CliError::usage(
            "--authority-key: this is the key of a stolen CA; use a CA with a new key",
        ));
    }
    let context = ca_key_context(realm.id);
    let mut notices = vec![NEW_CA_NOTICE];
    if is_stolen {
        replace_data_key(state, founder, wrap_key, keyring, env)?;
        notices.push(STOLEN_NOTICE);
    }
    let key = keyring.seal(KeyPurpose::AuthorityKey, &context, &ca.key)?;
    state.replace_ca(SealedCa { certificate: ca.certificate, key }, is_stolen, founder, now);
    Ok(notices)
}

/// The thief has the backup's data keys, and could open the new CA's key in the state of any node.
fn replace_data_key(
    state: &mut RealmState,
    founder: NodeId,
    wrap_key: &WrapKey,
    keyring: &Keyring,
    env: &NodeEnv,
) -> Result<(), CliError> {
    let realm = state.realm().ok_or(VaultError::NoKey)?.id;
    let keys = state.keys().ok_or(VaultError::NoKey)?;
    if !keys.has_room() {
        return Err(CliError::failed(
            "the backup has no room for a new data key; restore it with its own CA, retire a key, and run: passquorum key rotate-ca --stolen",
        ));
    }
    let wraps = keyring.wraps_with_new_key(&[(founder, wrap_key.public_key())])?;
    let wrap = wraps.first().map(|(_, wrap)| wrap.clone()).ok_or(VaultError::NoKey)?;
    let begin = Action::BeginRotation(NewWraps { seen: keys.newest(), wraps });
    for action in [begin, Action::ConfirmKey { node: founder, generation: wrap.generation }] {
        epoch::apply(state, action, founder, env.clock.now(), env.entropy.as_ref())?;
    }
    Ok(keyring.load_wrap(wrap_key, realm, &wrap, wrap.generation)?)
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

//! Asks whether the realm still runs, before `realm recover` or `backup restore --replace` would stop it.

use super::{CliError, escape_controls};
use crate::host::env::NodeEnv;
use crate::keys::certifier::{CertificateSubject, RealmCertifier};
use crate::keys::node_keys::{KeyFolder, NewTlsKey};
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{PeerTls, ProbeAnswer, RecoveredState, ServingPeer, find_serving_peer};
use std::sync::Arc;

/// No member has this id, and so none was removed under it.
const PROBE_NODE: NodeId = NodeId(u64::MAX);

pub(super) struct RunningRealm {
    pub(super) answer: ProbeAnswer,
    /// Which node has answered what.
    pub(super) evidence: String,
}

pub(super) async fn probe(state: &RecoveredState, tls: Arc<PeerTls>, env: &NodeEnv) -> Option<RunningRealm> {
    let ServingPeer { answer, node, address } =
        find_serving_peer(state, Arc::clone(&env.net), tls, Arc::clone(&env.clock)).await?;
    let name = state.state.instance(node).map(|instance| format!(" ({})", instance.name)).unwrap_or_default();
    let peer = format!("node {node}{name}");
    let evidence = match answer {
        ProbeAnswer::Removed => format!("{peer} answers at {address} that this node was removed"),
        ProbeAnswer::NewerEpoch => format!("{peer} was recovered already, and runs at {address}"),
        ProbeAnswer::Leader => format!("{peer} still leads a majority of the voters, at {address}"),
        ProbeAnswer::UnknownCa => {
            format!(
                "a node with another CA answers at {address}, so the realm may run with a CA that was replaced since"
            )
        }
    };
    Some(RunningRealm { answer, evidence: escape_controls(&evidence) })
}

/// For a backup, or a node without a valid certificate: the CA certifies a key for the probe. That key is never saved.
pub(super) fn certify_probe(
    backup: &RecoveredState,
    certifier: &RealmCertifier,
    folder: &KeyFolder,
) -> Result<Arc<PeerTls>, CliError> {
    let state = &backup.state;
    let realm = state.realm().ok_or(VaultError::NoKey)?;
    let subject = CertificateSubject {
        node: PROBE_NODE,
        role: NodeRole::SiteLearner,
        cluster_address: "localhost:1",
        site_url: "https://localhost",
    };
    let key = NewTlsKey::generate()?;
    let signed = certifier.sign_for(state, &subject, &key.signing_request()?)?;
    let pair = key.into_pair(&signed.certificate, folder)?;
    let trusted = state.ca_trust().bundle();
    let tls = PeerTls::new(&pair.chain(&realm.authority), &pair.key, &trusted, realm.id, realm.epoch);
    Ok(Arc::new(tls.map_err(|error| CliError::failed(error.to_string()))?))
}

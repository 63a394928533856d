//! `restore`: makes a new cluster from a backup, with this host as its first node. The new epoch shuts out the nodes
//! of the earlier cluster. Further nodes join as usual.

use super::{CliError, answer, join, open_file};
use crate::background::backup::Backup;
use crate::cli::args::RestoreArgs;
use crate::config::file;
use crate::host::env::NodeEnv;
use crate::host::secret_file;
use crate::keys::certifier::CertificateSubject;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewKeys};
use crate::realm::epoch;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::apply::{ApiTokenHandling, FirstNode, NewEpoch};
use passquorum_domain::state::instance::NodeRole;
use passquorum_raft::LogEnd;
use std::sync::Arc;

pub(super) async fn run(args: RestoreArgs) -> Result<(), CliError> {
    let config = join::settings(&args.node)?;
    let dir = config.data.path().display();
    if config.data.path().read_dir().is_ok_and(|mut there| there.next().is_some()) {
        return Err(CliError::usage(format!("{dir} is not empty; empty it, or choose another --dir")));
    }
    let (sealed, opener) = open_file::open(&args.file, &args.open)?;
    let backup = Backup::read(sealed, &opener).map_err(|error| open_file::named(&args.file, &error))?;
    let Backup { header, mut state, key, .. } = backup;
    let allowed = config.engine.map_or(Ok(()), |engine| engine.check(state.level()));
    allowed.map_err(|error| CliError::usage(error.to_string()))?;

    let env = NodeEnv::real()?;
    let keyring = Arc::new(Keyring::empty(Arc::clone(&env.entropy)));
    let sealing = state.keys().ok_or(VaultError::NoKey)?.sealing;
    keyring.unwrap_from(&opener, header.realm, &key, sealing)?;
    let keys = NewKeys::generate(env.entropy.as_ref())?;
    let first = join::introduce(&config, &keys);
    let wrap = keyring.wrap_for(&keys.wrap.public())?;
    let tokens = state.api_tokens().count();
    let api_tokens = if args.keep_api_tokens { ApiTokenHandling::Keep } else { ApiTokenHandling::Revoke };
    let founder = FirstNode::Restored { node: first.clone(), wrap, api_tokens };
    let at = env.clock.now();
    let number = epoch::number(header.epoch, at);
    let node = state.begin_epoch(NewEpoch { epoch: number, founder, at, index: header.index })?;
    let csr = keys.signing_request()?;
    let holder = CertificateSubject {
        node,
        role: NodeRole::Voter,
        cluster_address: &first.cluster_address,
        site_url: &first.site_url,
    };
    let certified = epoch::certifier(keyring, &env).sign(&state, &holder, &csr)?;
    state.certify_founder(node, certified.until, at)?;
    let authority = state.realm().map(|realm| realm.authority.clone()).ok_or(VaultError::NoKey)?;

    config.data.create()?;
    let reached = LogEnd { term: header.term, index: header.index };
    passquorum_raft::found(&config.data.store(), state, node, config.cluster_address.as_str(), reached)
        .await?;
    let folder = KeyFolder { path: config.data.keys(), protection: env.protection };
    keys.save(&folder, &certified.certificate, &authority)?;
    secret_file::write(&config.data.settings(), file::render(&config).as_bytes())?;
    answer(&format!(
        "realm {} is restored up to log index {}; this host is its node {node} and begins epoch {number}",
        header.realm, header.index
    ))?;
    answer(&format!("start it with: {}", config.data.start_command()))?;
    answer("then let new nodes join: passquorum token create --role voter")?;
    match (tokens, api_tokens) {
        (0, _) => Ok(()),
        (_, ApiTokenHandling::Keep) => answer(&format!(
            "{tokens} API tokens of the backup are valid, even if they were revoked after the backup"
        )),
        (_, ApiTokenHandling::Revoke) => answer(&format!(
            "{tokens} API tokens of the backup are revoked; create new ones: passquorum token create --api"
        )),
    }
}

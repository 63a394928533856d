//! `init`: creates a new realm with this host as its first node.

use super::{CliError, answer, input_file, join};
use crate::cli::args::InitArgs;
use crate::config::{NodeConfig, file};
use crate::host::env::{NodeEnv, SystemClock};
use crate::host::secret_file;
use crate::keys::bootstrap::{FIRST_NODE, RealmBootstrap};
use crate::keys::ca::NewCa;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewKeys};
use crate::server::compose;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::{Clock as _, Consensus as _, UpgradeAdmin as _, fresh_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::RequestId;
use passquorum_raft::Cluster;
use passquorum_sites_engine::configuration::setup;
use std::path::Path;
use zeroize::Zeroizing;

pub(super) async fn run(args: InitArgs) -> Result<(), CliError> {
    let config = join::settings(&args.node)?;
    let authority = args.authority_cert.as_deref().zip(args.authority_key.as_deref());
    let authority = authority.map(|(certificate, key)| bring(certificate, key)).transpose()?;
    let keyring = found(&config, RealmConfig::empty(), authority).await?;
    let link = setup::first_link(&keyring, config.site_url.as_str(), SystemClock.now())?;
    let start = config.data.start_command();
    answer(&format!("the realm is created, and this host is its node 1; start it with: {start}"))?;
    answer(&format!(
        "then set the realm up in a browser, with this link that works once and for a day: {link}"
    ))?;
    answer("then create a token for each further node: passquorum token create --role voter")?;
    answer("at any time, this names the next step: passquorum status")
}

/// Reads the files of the operator's own authority.
fn bring(certificate: &Path, key: &Path) -> Result<NewCa, CliError> {
    let certificate = input_file::authorities(certificate)?;
    let key = passquorum_text::plain_pem(&secret_file::read(key)?)
        .map_err(|error| CliError::usage(format!("--authority-key: {error}")))?;
    NewCa::bring(&certificate, &Zeroizing::new(key), SystemClock.now())
        .map_err(|error| CliError::usage(error.to_string()))
}

/// Creates the realm and writes everything that `run` needs. Returns the realm key, so that the caller can encrypt
/// its first secrets.
pub(super) async fn found(
    config: &NodeConfig,
    realm: RealmConfig,
    authority: Option<NewCa>,
) -> Result<Keyring, CliError> {
    found_with(&NodeEnv::real()?, config, realm, authority, async |_, _| Ok(())).await
}

/// The same in this environment. `fill` may propose further commands before the cluster stops.
pub(super) async fn found_with(
    env: &NodeEnv,
    config: &NodeConfig,
    realm: RealmConfig,
    authority: Option<NewCa>,
    fill: impl AsyncFnOnce(&Cluster, &Keyring) -> Result<(), CliError>,
) -> Result<Keyring, CliError> {
    config.data.create()?;
    let keys = NewKeys::generate(env.entropy.as_ref())?;
    let first = join::introduce(config, &keys);
    let bootstrap = RealmBootstrap::prepare(
        &keys,
        authority,
        first,
        RealmConfig::empty(),
        env.clock.as_ref(),
        &env.entropy,
    )?;
    let folder = KeyFolder { path: config.data.keys(), protection: env.protection.clone() };
    let keys = keys.save(&folder, &bootstrap.certificate, &bootstrap.authority)?;
    let cluster = compose::start_cluster(config, compose::peer_tls(&keys)?, env).await?;
    let made = async {
        cluster.initialize(config.cluster_address.as_str()).await?;
        cluster.propose(bootstrap.command).await??;
        cluster.propose(bootstrap.certify).await??;
        // A new realm never has to run an earlier program.
        cluster.finalise_upgrade(Actor::LocalOperator(FIRST_NODE)).await?;
        if realm != RealmConfig::empty() {
            let base = cluster.local().config().map(|config| config.revision).unwrap_or_default();
            let at = env.clock.now();
            cluster
                .propose(Command {
                    request: RequestId::internal(at, fresh_uuid(env.entropy.as_ref())),
                    at,
                    actor: Actor::LocalOperator(FIRST_NODE),
                    detail: None,
                    action: Action::change_config(base, ConfigChange::Replace(Box::new(realm))),
                })
                .await??;
        }
        fill(&cluster, &bootstrap.keyring).await
    };
    let made = made.await;
    cluster.stop().await;
    made?;
    secret_file::write(&config.data.settings(), file::render(config).as_bytes())?;
    Ok(bootstrap.keyring)
}

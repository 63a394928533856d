//! `init`: creates a new realm with this host as its first node.

use super::{CliError, eprint_line, first_steps, input_file, join, print_line};
use crate::background::backup;
use crate::cli::args::InitArgs;
use crate::config::{NodeConfig, file};
use crate::host::env::{NodeEnv, SystemClock};
use crate::host::secret_file;
use crate::keys::backup_key;
use crate::keys::bootstrap::{FIRST_NODE, RealmBootstrap};
use crate::keys::ca::NewCa;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewKeys};
use crate::server::compose;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::ports::{Clock as _, Consensus as _, UpgradeAdmin as _, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::backups::{BackupChange, BackupKeyStep};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::placement::PlacementChange;
use passquorum_domain::types::ids::RequestId;
use passquorum_raft::Cluster;
use passquorum_sites_engine::configuration::setup;
use std::path::Path;
use zeroize::Zeroizing;

pub(super) async fn run(args: InitArgs) -> Result<(), CliError> {
    let config = join::new_node_config(&args.node)?;
    let ca = args.authority_cert.as_deref().zip(args.authority_key.as_deref());
    let ca = ca.map(|(certificate, key)| load_ca(certificate, key)).transpose()?;
    let env = NodeEnv::system()?;
    let schedule = async |cluster: &Cluster, _: &Keyring| schedule_backups(&env, &config, cluster).await;
    let keyring = create_realm_with(&env, &config, RealmConfig::empty(), ca, schedule).await?;
    let backups = backup::resolve_folder("", config.data.path());
    if let Err(problem) = backup::test_folder(&backups, FIRST_NODE, config.data.path()) {
        eprint_line(&format!(
            "warning: {problem}; create that folder for this user, or its backups will fail"
        ));
    }
    let link = setup::first_link(&keyring, config.site_url.as_str(), SystemClock.now())?;
    if args.node.output.json {
        return print_line(&serde_json::json!({ "node": 1, "link": link }).to_string());
    }
    let start = config.data.start_command();
    print_line(&format!(
        "this host is now node 1, the first server that runs passquorum; start it with: {start}"
    ))?;
    print_line(&format!(
        "then set it up in a browser, with this link that works once and for a day: {link}"
    ))?;
    if let Some(advice) = first_steps::direct_link_advice(&config, &link) {
        // Scripts take the only link on standard output.
        eprint_line(&advice);
    }
    print_line(
        "the browser will warn about this node's own certificate until you install one that it trusts",
    )?;
    print_line(&format!(
        "the node writes a daily backup to {}; once it runs, take the key that opens them off this host: passquorum backup key export FILE",
        backups.display()
    ))?;
    print_line(
        "after the set-up, the dashboard lists what is left to do, such as a mail server and more nodes",
    )?;
    print_line("at any time, this names the next step: passquorum status")
}

async fn schedule_backups(env: &NodeEnv, config: &NodeConfig, cluster: &Cluster) -> Result<(), CliError> {
    let folder = KeyFolder { path: config.data.keys_dir(), protection: env.protection.clone() };
    let recipient = backup_key::load_or_create(&folder, env.entropy.as_ref())?.to_string();
    let change = BackupChange::Key { node: FIRST_NODE, recipient, step: BackupKeyStep::Created };
    cluster.propose(operator_command(env, Action::Backup(change))).await??;
    Ok(())
}

fn operator_command(env: &NodeEnv, action: Action) -> Command {
    let at = env.clock.now();
    let request = RequestId::internal(at, random_uuid(env.entropy.as_ref()));
    Command { request, at, actor: Actor::LocalOperator(FIRST_NODE), detail: None, action }
}

/// Reads the files of the operator's own CA.
pub(super) fn load_ca(certificate: &Path, key: &Path) -> Result<NewCa, CliError> {
    let certificate = input_file::read_ca_certificates(certificate)?;
    let key = passquorum_domain::types::certificates::normalize_pem(&secret_file::read(key)?)
        .map_err(|error| CliError::usage(format!("--authority-key: {error}")))?;
    NewCa::import(&certificate, &Zeroizing::new(key), SystemClock.now())
        .map_err(|error| CliError::usage(error.to_string()))
}

/// Creates a realm without backups, and writes everything that `run` needs. Returns the realm key, so that the caller can encrypt
/// its first secrets.
pub(super) async fn create_realm(
    config: &NodeConfig,
    realm: RealmConfig,
    ca: Option<NewCa>,
) -> Result<Keyring, CliError> {
    create_realm_with(&NodeEnv::system()?, config, realm, ca, async |_, _| Ok(())).await
}

/// The same in this environment. `populate` may propose further commands before the cluster stops.
pub(super) async fn create_realm_with(
    env: &NodeEnv,
    config: &NodeConfig,
    realm: RealmConfig,
    ca: Option<NewCa>,
    populate: impl AsyncFnOnce(&Cluster, &Keyring) -> Result<(), CliError>,
) -> Result<Keyring, CliError> {
    config.data.create()?;
    let keys = NewKeys::generate(env.entropy.as_ref())?;
    let first_node = join::describe_node(config, &keys);
    let bootstrap = RealmBootstrap::prepare(
        &keys,
        ca,
        first_node,
        RealmConfig::empty(),
        env.clock.as_ref(),
        &env.entropy,
    )?;
    let folder = KeyFolder { path: config.data.keys_dir(), protection: env.protection.clone() };
    let keys = keys.save(&folder, &bootstrap.certificate, &bootstrap.ca_certificate)?;
    let cluster = compose::start_cluster(config, compose::peer_tls(&keys)?, env).await?;
    let result = async {
        cluster.initialize(config.cluster_address.as_str()).await?;
        cluster.propose(bootstrap.command).await??;
        cluster.propose(bootstrap.certify).await??;
        // A new realm never has to run an earlier program.
        cluster.finalise_upgrade(Actor::LocalOperator(FIRST_NODE)).await?;
        let command = |action| operator_command(env, action);
        if let Some(zone) = config.initial_zone.clone() {
            cluster.propose(command(Action::PlaceNode(FIRST_NODE, PlacementChange::Zone(zone)))).await??;
        }
        if realm != RealmConfig::empty() {
            let base = cluster.local_state().config().map(|config| config.revision).unwrap_or_default();
            let change = ConfigChange::Replace(Box::new(realm));
            cluster.propose(command(Action::change_config(base, change))).await??;
        }
        populate(&cluster, &bootstrap.keyring).await
    };
    let result = result.await;
    cluster.stop().await;
    result?;
    secret_file::write(&config.data.config_file(), file::render(config).as_bytes())?;
    Ok(bootstrap.keyring)
}

//! `recover`: makes a cluster of one node from the data of a stopped node, after a majority of the voters is lost for
//! good.
//!
//! The old storage stays complete. The new storage is built beside it, and then the two are exchanged in one step. A
//! recovery that was interrupted before that step leaves only a certificate that no node of the old epoch accepts,
//! and can be started again.

use super::ownership::own_data_dir;
use super::{CliError, answer, confirm, data_dir, log};
use crate::cli::args::RecoverArgs;
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::host::pid_file::PidFile;
use crate::host::secret_file;
use crate::keys::certifier::CertificateSubject;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewTlsKey, NodeKeys};
use crate::realm::epoch;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{FirstNode, NewEpoch};
use passquorum_domain::state::instance::Instance;
use passquorum_raft::{LogEnd, RecoveredState, survey};
use rustix::fs::{CWD, RenameFlags, renameat_with};
use serde_json::json;
use std::fs::{DirBuilder, File};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub(super) async fn run(args: &RecoverArgs) -> Result<(), CliError> {
    let data = own_data_dir(&args.output.local.dir)?;
    let claim = PidFile::claim(&data.pid())?;
    let env = NodeEnv::real()?;
    let folder = KeyFolder { path: data.keys(), protection: env.protection.clone() };
    let keys = NodeKeys::load(&folder)?;
    let survivor = inspect(&data).await?;
    compare(args, &data, &survivor).await?;
    let node = keys.tls.identity.node;
    let own = survivor.state.instance(node).cloned();
    let own = own.ok_or_else(|| failed(format!("the state of node {node} does not list the node itself")))?;
    show(&data, &survivor, &own);
    confirm_loss(args, &survivor.state)?;
    let done = recover(&data, &keys, &folder, &env, survivor, &own).await?;
    drop(claim);
    if args.output.json {
        return answer(
            &json!({ "node": node, "epoch": done.epoch, "index": done.index, "kept": done.kept }).to_string(),
        );
    }
    answer(&format!(
        "node {node} is now the only node of the realm; it begins epoch {} at log index {}",
        done.epoch, done.index
    ))?;
    answer(&format!("the previous data is kept in {}", done.kept.display()))?;
    answer(&format!("start it with: {}", data.start_command()))?;
    answer("then let new nodes join: passquorum token create --role voter")?;
    answer(
        "before other surviving nodes join again, empty their data directories; the realm refuses nodes with old data",
    )
}

fn failed(message: String) -> CliError {
    CliError { exit: super::CliExitCode::Failed, message }
}

async fn inspect(data: &DataDir) -> Result<RecoveredState, CliError> {
    // Opening a directory that does not exist would create it.
    if !data.store().is_dir() {
        return Err(CliError::usage(format!("{} contains no node", data.path().display())));
    }
    let survivor = survey(&data.store()).await?;
    if survivor.state.realm().is_none() {
        return Err(failed(format!("{} contains no realm", data.path().display())));
    }
    survivor.state.check_age().map_err(|error| failed(error.to_string()))?;
    Ok(survivor)
}

/// Fails if another surviving node has a more complete log.
async fn compare(args: &RecoverArgs, data: &DataDir, own: &RecoveredState) -> Result<(), CliError> {
    let mut best: (LogEnd, PathBuf) = (own.reached, data.path().to_owned());
    for dir in &args.compare {
        let other_data = data_dir(dir)?;
        let _claim = PidFile::claim(&other_data.pid())?;
        let other = inspect(&other_data).await?;
        if other.state.realm().map(|realm| realm.id) != own.state.realm().map(|realm| realm.id) {
            return Err(CliError::usage(format!("{} belongs to another realm", dir.display())));
        }
        log(&format!("{}: {}", dir.display(), words(other.reached)));
        if other.reached > best.0 {
            best = (other.reached, other_data.path().to_owned());
        }
    }
    if best.0 == own.reached {
        return Ok(());
    }
    Err(failed(format!(
        "{} has a more complete log ({}) than {} ({}); recover that node instead, or its newer data is lost",
        best.1.display(),
        words(best.0),
        data.path().display(),
        words(own.reached)
    )))
}

fn words(reached: LogEnd) -> String {
    format!("log index {} in term {}", reached.index, reached.term)
}

fn show(data: &DataDir, survivor: &RecoveredState, own: &Instance) {
    let epoch = survivor.state.realm().map_or(0, |realm| realm.epoch);
    log(&format!(
        "{} is node {} ({}, {}) of realm {:?}, epoch {epoch}. It has {}.",
        data.path().display(),
        own.id,
        super::plain(&own.name),
        own.role,
        realm_name(&survivor.state),
        words(survivor.reached)
    ));
    let others = survivor.state.instances().filter(|other| !other.is_removed() && other.id != own.id);
    let others: Vec<String> =
        others.map(|other| format!("{} ({})", other.id, super::plain(&other.name))).collect();
    if !others.is_empty() {
        log(&format!("To be removed: node {}.", others.join(", node ")));
    }
    log(
        "Do this only when a majority of the voters is lost for good. Data that only the lost nodes had is lost. If \
         a majority still runs somewhere, two realms will change the same accounts.",
    );
}

fn realm_name(state: &RealmState) -> String {
    state.config().map(|config| config.general.organisation.clone()).unwrap_or_default()
}

fn confirm_loss(args: &RecoverArgs, state: &RealmState) -> Result<(), CliError> {
    if args.yes_i_accept_data_loss {
        return Ok(());
    }
    confirm::by_name("the realm's name", &realm_name(state), "--yes-i-accept-data-loss")
}

struct RecoverySummary {
    epoch: u32,
    index: u64,
    kept: PathBuf,
}

async fn recover(
    data: &DataDir,
    keys: &NodeKeys,
    folder: &KeyFolder,
    env: &NodeEnv,
    survivor: RecoveredState,
    own: &Instance,
) -> Result<RecoverySummary, CliError> {
    let RecoveredState { state, reached } = survivor;
    let mut state = RealmState::clone(&state);
    let (realm, before) = state.realm().map(|realm| (realm.id, realm.epoch)).ok_or(VaultError::NoKey)?;
    let keyring = Arc::new(Keyring::empty(Arc::clone(&env.entropy)));
    let sealing = state.keys().ok_or(VaultError::NoKey)?.sealing;
    keyring.unwrap_from(&keys.wrap, realm, state.wrap(own.id).ok_or(VaultError::NoKey)?, sealing)?;
    let at = env.clock.now();
    let index = reached.index;
    let number = epoch::number(before, at);
    let founder = FirstNode::Recovered(own.id);
    state.begin_epoch(NewEpoch { epoch: number, founder, at, index })?;
    let key = NewTlsKey::generate()?;
    let csr = key.signing_request()?;
    let certified = epoch::certifier(keyring, env).sign(&state, &CertificateSubject::from(own), &csr)?;
    state.certify_founder(own.id, certified.until, at)?;
    let pair = key.certified(&certified.certificate, folder)?;

    let kept = data.before_recovery(number);
    DirBuilder::new().mode(0o700).create(&kept)?;
    secret_file::write(&kept.join("node.key"), &secret_file::read(&folder.tls_pair())?)?;
    let new = kept.join("store");
    passquorum_raft::found(&new, state, own.id, &own.cluster_address, reached).await?;
    pair.save(folder)?;
    change_places(&new, &data.store())?;
    sync(&kept)?;
    sync(data.path())?;
    Ok(RecoverySummary { epoch: number, index, kept })
}

fn change_places(new: &Path, old: &Path) -> Result<(), CliError> {
    renameat_with(CWD, new, CWD, old, RenameFlags::EXCHANGE).map_err(|error| {
        failed(format!(
            "cannot exchange {} and {} ({error}); copy the data directory to a local file system, such as ext4 or \
             xfs, and recover there",
            new.display(),
            old.display()
        ))
    })
}

fn sync(folder: &Path) -> Result<(), CliError> {
    Ok(File::open(folder)?.sync_all()?)
}

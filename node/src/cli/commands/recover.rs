//! `realm recover`: makes a cluster of one node from the data of a stopped voter or site learner, after a majority of the
//! voters is lost for good.
//!
//! The old storage stays complete. The new storage is built beside it, and then the two are exchanged in one step. A
//! recovery that was interrupted before that step leaves only a certificate that no node of the old epoch accepts,
//! and can be started again.

use super::ownership::owned_data_dir;
use super::running_realm::{self, RunningRealm};
use super::{CliError, confirm, data_dir, eprint_line, losses, print_line};
use crate::cli::args::{RecoverArgs, RecoveryCodeArgs};
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::host::last_stop;
use crate::host::pid_file::PidFile;
use crate::host::secret_file;
use crate::keys::certifier::{CertificateSubject, RealmCertifier};
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewTlsKey, NodeKeys};
use crate::realm::epoch;
use crate::realm::epoch_mark::{self, EpochMark};
use crate::server::compose;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{EpochError, FirstNode, NewEpoch, RecoveryCodeHandling};
use passquorum_domain::state::instance::{Instance, NodeRole};
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_raft::{LogEnd, ProbeAnswer, RecoveredState, RollbackWitness, recover_state};
use rustix::fs::{CWD, RenameFlags, renameat_with};
use serde_json::json;
use std::fs::{DirBuilder, File};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub(super) async fn run(args: &RecoverArgs) -> Result<(), CliError> {
    let data = owned_data_dir(&args.output.local.dir)?;
    let claim = PidFile::acquire(&data.pid_file())?;
    let env = NodeEnv::system()?;
    let folder = KeyFolder { path: data.keys_dir(), protection: env.protection.clone() };
    let keys = NodeKeys::load(&folder)?;
    let node = keys.tls.identity.node;
    if !keys.tls.identity.role.holds_keys() {
        return Err(EpochError::NoKeyHolder(node).into());
    }
    let survivor = load_survivor(&data).await?;
    check_no_newer_survivor(args, &data, &survivor).await?;
    let instance = survivor.state.instance(node).cloned();
    let instance =
        instance.ok_or_else(|| failed(format!("the state of node {node} does not list the node itself")))?;
    if !instance.is_active() {
        return Err(EpochError::NoKeyHolder(node).into());
    }
    let certifier = epoch::certifier(open_keyring(&survivor.state, &keys, &env)?, &env);
    check_realm_is_down(&data, &survivor, &keys, &folder, &certifier, &env).await?;
    print_plan(&data, &survivor, &instance);
    let last_entry_at = survivor.state.totals().latest;
    // A voter that was rolled back has entries from after those that it has lost.
    let code_args = match survivor.rollback {
        Some(_) => RecoveryCodeArgs { void_recovery_codes: true, keep_recovery_codes: false },
        None => args.codes,
    };
    let codes = losses::choose_code_handling(code_args, false, &survivor.state, &certifier.keyring)?;
    let losses = losses::print(&survivor.state, &codes, env.clock.now());
    if let Some(witness) = survivor.rollback {
        eprint_line(&format!("warning: {}.", describe_rollback(witness)));
    }
    eprint_line(&format!("note: {}.", epoch_mark::describe_effect(&survivor.state)));
    confirm_loss(args, &survivor.state)?;
    let summary = recover(&data, &folder, &certifier, survivor, &instance, codes).await?;
    last_stop::clear(&data);
    drop(claim);
    if args.output.json {
        let result = json!({
            "node": node,
            "epoch": summary.epoch,
            "index": summary.index,
            "kept": summary.old_data_dir,
            "last_entry_at": last_entry_at,
            "losses": losses,
        });
        return print_line(&result.to_string());
    }
    print_line(&format!(
        "node {node} is now the only node of the realm; it begins epoch {} at log index {}",
        summary.epoch, summary.index
    ))?;
    print_line(&format!("the previous data is kept in {}", summary.old_data_dir.display()))?;
    print_line(&format!("start it with: {}", data.start_command()))?;
    print_line(
        "then create a token for each other node: passquorum token create --role voter (or site-learner, dmz-learner)",
    )?;
    print_line(
        "stop each surviving node, and bring it back there with: passquorum node rejoin --token - --server https://THIS-HOST:PORT",
    )
}

fn failed(message: String) -> CliError {
    CliError { exit: super::CliExitCode::Failed, message }
}

async fn load_survivor(data: &DataDir) -> Result<RecoveredState, CliError> {
    // Opening a directory that does not exist would create it.
    if !data.store_dir().is_dir() {
        return Err(CliError::usage(format!("{} contains no node", data.path().display())));
    }
    let survivor = recover_state(&data.store_dir()).await?;
    if survivor.state.realm().is_none() {
        return Err(failed(format!("{} contains no realm", data.path().display())));
    }
    survivor.state.check_min_level().map_err(|error| failed(error.to_string()))?;
    Ok(survivor)
}

/// Fails if another surviving node has newer data.
async fn check_no_newer_survivor(
    args: &RecoverArgs,
    data: &DataDir,
    local: &RecoveredState,
) -> Result<(), CliError> {
    let mut newest: Option<(RecoveredState, DataDir)> = None;
    for dir in &args.compare {
        let other_data = data_dir(dir)?;
        let _claim = PidFile::acquire(&other_data.pid_file())?;
        let other = load_survivor(&other_data).await?;
        if other.state.realm().map(|realm| realm.id) != local.state.realm().map(|realm| realm.id) {
            return Err(CliError::usage(format!("{} belongs to another realm", dir.display())));
        }
        eprint_line(&format!("{}: {}", dir.display(), format_position(&other)));
        if other.is_newer_than(newest.as_ref().map_or(local, |(newest, _)| newest)) {
            newest = Some((other, other_data));
        }
    }
    let Some((newest, newest_data)) = newest else { return Ok(()) };
    Err(failed(format!(
        "{} has a more complete log ({}) than {} ({}); recover that node instead, or its newer data is lost. \
         If it is a DMZ node, leave it out",
        newest_data.path().display(),
        format_position(&newest),
        data.path().display(),
        format_position(local)
    )))
}

fn open_keyring(state: &RealmState, keys: &NodeKeys, env: &NodeEnv) -> Result<Arc<Keyring>, VaultError> {
    let realm = state.realm().ok_or(VaultError::NoKey)?.id;
    let sealing = state.keys().ok_or(VaultError::NoKey)?.sealing;
    let wrap = state.key_wrap(keys.tls.identity.node).ok_or(VaultError::NoKey)?;
    let keyring = Keyring::empty(Arc::clone(&env.entropy));
    keyring.load_wrap(&keys.wrap, realm, wrap, sealing)?;
    Ok(Arc::new(keyring))
}

/// Fails if a peer shows that the realm runs, since the mark of the new epoch would stop it.
async fn check_realm_is_down(
    data: &DataDir,
    survivor: &RecoveredState,
    keys: &NodeKeys,
    folder: &KeyFolder,
    certifier: &RealmCertifier,
    env: &NodeEnv,
) -> Result<(), CliError> {
    // No peer would answer an expired certificate, or that of an interrupted recovery.
    let is_valid = env.clock.now() < keys.tls.validity.until
        && survivor.state.realm().is_some_and(|realm| realm.epoch == keys.tls.identity.epoch);
    let own = compose::peer_tls(keys).ok().filter(|_| is_valid);
    let tls = own.map_or_else(|| running_realm::certify_probe(survivor, certifier, folder), Ok)?;
    let describe = |RunningRealm { answer, evidence }| {
        let remedy = match answer {
            ProbeAnswer::Removed => "Run `passquorum node rejoin --force` here",
            ProbeAnswer::NewerEpoch => "Run `passquorum node rejoin` here",
            ProbeAnswer::Leader => "Start this node",
            ProbeAnswer::UnknownCa => {
                return format!(
                    "{evidence}. If `passquorum status` there shows this realm, run `passquorum node rejoin --force` here. \
                     Otherwise stop that node, or block its address until the recovery is done"
                );
            }
        };
        format!(
            "{evidence}, so a recovery here makes a second realm without its latest writes. {remedy} instead. To give up that \
             cluster, stop its nodes first"
        )
    };
    let running = running_realm::probe(survivor, tls, env).await;
    match running.map(describe).or_else(|| describe_supersession(data)) {
        Some(objection) => Err(failed(format!("{objection}. Nothing was changed"))),
        None => Ok(()),
    }
}

fn describe_supersession(data: &DataDir) -> Option<String> {
    last_stop::read(data).filter(|finding| finding.code == FindingCode::Superseded).map(|_| {
        "this node stopped because another one was recovered, so a recovery here makes a second realm. Run `passquorum \
         node rejoin` here instead. Only if that node is lost too, run `passquorum node resume` first"
            .to_owned()
    })
}

fn describe_rollback(witness: RollbackWitness) -> String {
    let advice = match witness {
        RollbackWitness::Learner(node) => {
            format!(
                "node {node} holds entries that it has lost. Recover that node instead, unless it is lost"
            )
        }
        RollbackWitness::Directory => {
            "has lost entries. Recover a newer copy instead, if you have one".to_owned()
        }
    };
    format!(
        "this voter was rolled back, and {advice}. A recovery here accepts the rollback, and revokes all API tokens"
    )
}

fn format_position(survivor: &RecoveredState) -> String {
    let LogEnd { index, term } = survivor.log_end;
    let rollback = if survivor.rollback.is_some() { ", after a rollback" } else { "" };
    format!("log index {index} in term {term}{rollback}")
}

fn print_plan(data: &DataDir, survivor: &RecoveredState, instance: &Instance) {
    let epoch = survivor.state.realm().map_or(0, |realm| realm.epoch);
    eprint_line(&format!(
        "{} is node {} ({}, {}) of realm {:?}, epoch {epoch}. It has {}.",
        data.path().display(),
        instance.id,
        super::escape_controls(&instance.name),
        instance.role,
        realm_name(&survivor.state),
        format_position(survivor)
    ));
    let others = survivor.state.instances().filter(|other| !other.is_removed() && other.id != instance.id);
    let others: Vec<String> =
        others.map(|other| format!("{} ({})", other.id, super::escape_controls(&other.name))).collect();
    if !others.is_empty() {
        eprint_line(&format!("To be removed: node {}.", others.join(", node ")));
        eprint_line("A surviving voter or site learner may have newer data: check that with --compare.");
    }
    eprint_line(
        "Do this only when a majority of the voters is lost for good. Data that only the lost nodes had is lost. If \
         a majority still runs somewhere, two realms will change the same accounts until it stops.",
    );
    if instance.role == NodeRole::SiteLearner {
        eprint_line(
            "This site learner becomes the only voter. The old voters do not need it for their majority: if they are only cut \
             off, they serve until they reach it or read its mark in the directory. Keep its cluster address \
             until they have rejoined.",
        );
    }
}

fn realm_name(state: &RealmState) -> String {
    state.config().map(|config| config.general.organisation.clone()).unwrap_or_default()
}

fn confirm_loss(args: &RecoverArgs, state: &RealmState) -> Result<(), CliError> {
    if args.yes_i_accept_data_loss {
        return Ok(());
    }
    confirm::require_name("the realm's name", &realm_name(state), "--yes-i-accept-data-loss")
}

struct RecoverySummary {
    epoch: u32,
    index: u64,
    old_data_dir: PathBuf,
}

async fn recover(
    data: &DataDir,
    folder: &KeyFolder,
    certifier: &RealmCertifier,
    survivor: RecoveredState,
    instance: &Instance,
    codes: RecoveryCodeHandling,
) -> Result<RecoverySummary, CliError> {
    let RecoveredState { state, log_end: position, rollback, .. } = survivor;
    let mut state = RealmState::clone(&state);
    let at = certifier.clock.now();
    let index = position.index;
    let number = epoch::next_number(state.realm().ok_or(VaultError::NoKey)?.epoch, at);
    let founder = FirstNode::Recovered(instance.id);
    state.begin_epoch_with(NewEpoch { epoch: number, founder, at, index }, codes)?;
    if rollback.is_some() {
        state.accept_rollback_as_founder(instance.id, at);
    }
    let key = NewTlsKey::generate()?;
    let csr = key.signing_request()?;
    let subject = CertificateSubject { role: NodeRole::Voter, ..CertificateSubject::from(instance) };
    let mark = EpochMark::sign(&state, certifier)?;
    let certified = certifier.sign_for(&state, &subject, &csr)?;
    state.certify_founder(instance.id, certified.expires_at, at)?;
    let pair = key.into_pair(&certified.certificate, folder)?;

    let old_data_dir = data.pre_recovery_dir(number);
    DirBuilder::new().mode(0o700).create(&old_data_dir)?;
    secret_file::write(&old_data_dir.join("node.key"), &secret_file::read(&folder.tls_pair_path())?)?;
    let new_store = old_data_dir.join("store");
    passquorum_raft::create_storage(&new_store, state, instance.id, &instance.cluster_address, position)
        .await?;
    mark.save(&new_store)?;
    pair.save(folder)?;
    swap_dirs(&new_store, &data.store_dir())?;
    sync_dir(&old_data_dir)?;
    sync_dir(data.path())?;
    Ok(RecoverySummary { epoch: number, index, old_data_dir })
}

fn swap_dirs(new_store: &Path, old: &Path) -> Result<(), CliError> {
    renameat_with(CWD, new_store, CWD, old, RenameFlags::EXCHANGE).map_err(|error| {
        failed(format!(
            "cannot exchange {} and {} ({error}); copy the data directory to a local file system, such as ext4 or \
             xfs, and recover there",
            new_store.display(),
            old.display()
        ))
    })
}

fn sync_dir(folder: &Path) -> Result<(), CliError> {
    Ok(File::open(folder)?.sync_all()?)
}

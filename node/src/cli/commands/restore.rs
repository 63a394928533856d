//! `backup restore`: makes a new cluster from a backup, with this host as its first node. The new epoch shuts out the nodes
//! of the earlier cluster. Further nodes join as usual, unless it is a test copy.

use super::{
    CliError, eprint_line, join, losses, open_file, print_note, print_result, restore_ca, running_realm,
};
use crate::background::backup::Backup;
use crate::cli::args::RestoreArgs;
use crate::config::file;
use crate::host::env::NodeEnv;
use crate::host::secret_file;
use crate::keys::ca::verify;
use crate::keys::certifier::CertificateSubject;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::{KeyFolder, NewKeys};
use crate::realm::epoch;
use crate::realm::epoch_mark::{self, EpochMark};
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::apply::{ApiTokenHandling, FirstNode, NewEpoch};
use passquorum_domain::state::instance::NodeRole;
use passquorum_history::{EmbeddedStore, HistoryKeys};
use passquorum_raft::{LogEnd, RecoveredState};
use std::fs::File;
use std::io::BufReader;
use std::sync::Arc;

const TEST_COPY_NOTICE: &str =
    "this is a test copy: it sends nothing, writes to no directory and talks to no other node";
const NEW_KEY_NOTICE: &str = "the realm creates a new data key when it starts, and this file cannot decrypt the security questions that are saved with it; take a new backup then: passquorum backup FILE";

pub(super) async fn run(args: RestoreArgs) -> Result<(), CliError> {
    let config = join::new_node_config(&args.node)?;
    let note = |line: &str| print_note(args.node.output.json, line);
    let dir = config.data.path().display();
    if config.data.path().read_dir().is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(CliError::usage(format!("{dir} is not empty; empty it, or choose another --dir")));
    }
    let (sealed, wrap_key) = open_file::open(&args.file, &args.open)?;
    let backup =
        Backup::read(sealed, &wrap_key).map_err(|error| open_file::file_error(&args.file, &error))?;
    let Backup { header, mut state, key, manifest } = backup;
    state.confirm_backup_key(&header.recipient.to_string());
    let history_entries = manifest.history_entries();
    if history_entries.is_some() && !args.file.is_file() {
        return Err(CliError::usage(
            "a backup with a history cannot be read from a pipe; save it to a file, and restore that",
        ));
    }
    let raise_notice = epoch::describe_raise(state.level()).filter(|_| args.test);

    let env = NodeEnv::system()?;
    let keyring = Arc::new(Keyring::empty(Arc::clone(&env.entropy)));
    let sealing = state.keys().ok_or(VaultError::NoKey)?.sealing;
    keyring.load_wrap(&wrap_key, header.realm, &key, sealing)?;
    let certifier = epoch::certifier(Arc::clone(&keyring), &env);
    let folder = KeyFolder { path: config.data.keys_dir(), protection: env.protection.clone() };
    let position = LogEnd { term: header.term, index: header.index };
    let mut running = None;
    if args.replace {
        let backup = RecoveredState::from_backup(state.clone(), position);
        match running_realm::certify_probe(&backup, &certifier, &folder) {
            Ok(tls) => running = running_realm::probe(&backup, tls, &env).await,
            Err(error) => {
                eprint_line(&format!("warning: cannot check whether the old realm runs: {}", error.message))
            }
        }
    }
    let codes =
        losses::choose_code_handling(args.codes, restore_ca::is_stolen(&args.ca, &state), &state, &keyring)?;
    losses::confirm_restore(&args, &state, &codes, running, env.clock.now())?;
    let history_keys = HistoryKeys::new(Arc::<Keyring>::clone(&keyring));
    let keys = NewKeys::generate(env.entropy.as_ref())?;
    let first_node = join::describe_node(&config, &keys);
    let wrap = keyring.wrap_for(&keys.wrap.public_key())?;
    let tokens = state.api_tokens().count();
    let has_schedule = state.backup_status().schedule.is_some();
    let api_tokens = if args.keep_api_tokens { ApiTokenHandling::Keep } else { ApiTokenHandling::Revoke };
    let founder = FirstNode::Restored { node: first_node.clone(), wrap, api_tokens };
    let at = env.clock.now();
    let number = epoch::next_number(header.epoch, at);
    let node = state.begin_epoch_with(NewEpoch { epoch: number, founder, at, index: header.index }, codes)?;
    let mut notices = restore_ca::choose(&args.ca, &mut state, node, &keys.wrap, &keyring, &env)?;
    if let Some(zone) = config.initial_zone.clone() {
        state.place_founder(node, zone, at);
    }
    let csr = keys.signing_request()?;
    let subject = CertificateSubject {
        node,
        role: NodeRole::Voter,
        cluster_address: &first_node.cluster_address,
        site_url: &first_node.site_url,
    };
    let mark = args.replace.then(|| EpochMark::sign(&state, &certifier)).transpose()?;
    notices.extend(args.replace.then(|| epoch_mark::describe_effect(&state)));
    let certified = certifier.sign_for(&state, &subject, &csr)?;
    state.certify_founder(node, certified.expires_at, at)?;
    let ca = state.realm().map(|realm| realm.authority.clone()).ok_or(VaultError::NoKey)?;
    if args.ca.authority_cert.is_some() {
        verify(&certified.certificate, &ca, env.clock.now())?;
    }

    config.data.create()?;
    // The marker comes first, so that no interrupted restore leaves a copy without it.
    if args.test {
        secret_file::write(&config.data.test_copy_marker(), TEST_COPY_NOTICE.as_bytes())?;
    }
    // The history comes before the store, so that no node starts with a part of it.
    if history_entries.is_some() {
        let history_error = |error: &dyn std::fmt::Display| {
            CliError::failed(format!("cannot restore the history: {error}; empty {dir} and restore again"))
        };
        let store = EmbeddedStore::new(config.data.history_file(), history_keys);
        let input = BufReader::new(File::open(&args.file).map_err(|error| history_error(&error))?);
        let restored = Backup::restore_history(input, &wrap_key, &manifest, &store).await;
        restored.map_err(|error| history_error(&error))?;
    }
    passquorum_raft::create_storage(
        &config.data.store_dir(),
        state,
        node,
        config.cluster_address.as_str(),
        position,
    )
    .await?;
    if let Some(mark) = mark {
        mark.save(&config.data.store_dir())?;
    }
    keys.save(&folder, &certified.certificate, &ca)?;
    secret_file::write(&config.data.config_file(), file::render(&config).as_bytes())?;
    let result =
        serde_json::json!({ "realm": header.realm, "index": header.index, "node": node, "epoch": number });
    print_result(
        args.node.output.json,
        &result,
        &format!(
            "realm {} is restored up to log index {}; this host is its node {node} and begins epoch {number}",
            header.realm, header.index
        ),
    )?;
    if let Some(entries) = history_entries {
        note(&format!("the history is restored, with {entries} entries"))?;
    }
    notices.into_iter().chain(raise_notice.as_deref()).try_for_each(note)?;
    if !args.test && !has_schedule {
        note(NEW_KEY_NOTICE)?;
    }
    note(&format!("start it with: {}", config.data.start_command()))?;
    note(if args.test {
        TEST_COPY_NOTICE
    } else {
        "then let new nodes join: passquorum token create --role voter"
    })?;
    match (tokens, api_tokens) {
        (0, _) => Ok(()),
        (_, ApiTokenHandling::Keep) => note(&format!(
            "{tokens} API tokens of the backup are valid, even if they were revoked after the backup"
        )),
        (_, ApiTokenHandling::Revoke) => note(&format!(
            "{tokens} API tokens of the backup are revoked; create new ones: passquorum token create --api"
        )),
    }
}

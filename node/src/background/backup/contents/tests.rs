//! A state survives a backup unchanged, and an inconsistent backup is refused.

use super::*;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::keys::bootstrap::RealmBootstrap;
use crate::keys::keyring::Keyring;
use crate::keys::node_keys::NewKeys;
use crate::keys::sealed_file::Recipient;
use passquorum_domain::authentication::password_record::PasswordRecord;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::history::CensusRegistration;
use passquorum_domain::ports::{Entropy, Vault as _};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command, NewNode};
use passquorum_domain::state::label::{LabelCondition, LabelKey};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_history::{EmbeddedStore, HistoryKeys};
use passquorum_sites_engine::audit::audit_text::history_entry;
use std::assert_matches;
use std::sync::Arc;
use uuid::Uuid;

struct World {
    state: RealmState,
    keyring: Keyring,
    key: WrapKey,
}

fn world() -> World {
    let entropy: Arc<dyn Entropy> = Arc::new(SystemEntropy);
    let keys = NewKeys::generate(&SystemEntropy).unwrap();
    let first = NewNode {
        name: "one".to_owned(),
        cluster_address: "127.0.0.1:1".to_owned(),
        site_url: "https://127.0.0.1:2".to_owned(),
        wrap_key: keys.wrap.public_key().to_bytes(),
    };
    let bootstrap =
        RealmBootstrap::prepare(&keys, None, first, RealmConfig::empty(), &SystemClock, &entropy).unwrap();
    let mut state = RealmState::default();
    state.apply(bootstrap.command).outcome.unwrap();
    state.restore_cell(CellKey::Level, StateCell::Level(FeatureLevel::CURRENT)).unwrap();
    for number in 0..300_u32 {
        let key = LabelKey::parse(&format!("label-{number}")).unwrap();
        let value = Blob::from(vec![7; 500]);
        let action = Action::PutLabel { key, value, condition: LabelCondition::Always };
        let request = RequestId::Internal(Uuid::from_u128(u128::from(number)));
        let command =
            Command { request, at: Timestamp(u64::MAX / 2), actor: Actor::Realm, detail: None, action };
        state.apply(command).outcome.unwrap();
    }
    World { state, keyring: bootstrap.keyring, key: WrapKey::generate(&SystemEntropy) }
}

impl World {
    fn begin(&self) -> SealedFileWriter<Vec<u8>> {
        let realm = self.state.realm().unwrap();
        let header = SealedFileHeader {
            contents: SealedFileKind::Backup,
            program: "0.1.0".to_owned(),
            realm: realm.id,
            epoch: realm.epoch,
            term: 2,
            index: 30,
            at: Timestamp(5),
            recipient: Recipient::from_key(&self.key),
        };
        SealedFileWriter::new(Vec::new(), &header, &SystemEntropy).unwrap()
    }

    fn realm_key(&self) -> KeyWrap {
        self.keyring.wrap_for(&self.key.public_key()).unwrap()
    }

    fn read(&self, bytes: &[u8]) -> Result<Backup, SealedFileError> {
        Backup::read(SealedFile::read(bytes)?, &self.key)
    }
}

#[test]
fn a_backup_gives_the_state_and_the_realm_key_back() {
    let world = world();
    let bytes = write_backup(world.begin(), &world.state, world.realm_key(), None).unwrap();
    let backup = world.read(&bytes).unwrap();
    assert_eq!(backup.state, world.state);
    assert_eq!(backup.manifest.sections["labels"].records, 300);
    assert_eq!(backup.manifest.sections["audit records"].records, world.state.audit().count() as u64);
    let restored = Keyring::empty(Arc::new(SystemEntropy));
    restored.load_wrap(&world.key, backup.header.realm, &backup.key, 1).unwrap();
    let sealed = world.keyring.seal(KeyPurpose::Profile, b"", b"clear").unwrap();
    assert_eq!(restored.open(KeyPurpose::Profile, b"", &sealed).unwrap().as_slice(), b"clear");
}

#[test]
fn a_check_counts_the_cells_of_users_and_keeps_none() {
    let mut world = world();
    let without_users = world.state.clone();
    let record = PasswordRecord { latest: vec![KeyedHash([2; 32])].into(), long: None };
    world
        .state
        .restore_cell(CellKey::PasswordRecord(KeyedHash([1; 32])), StateCell::PasswordRecord(record))
        .unwrap();
    let bytes = write_backup(world.begin(), &world.state, world.realm_key(), None).unwrap();
    assert_eq!(world.read(&bytes).unwrap().state, world.state);
    let checked = Backup::verify(SealedFile::read(bytes.as_slice()).unwrap(), &world.key).unwrap();
    assert_eq!((checked.manifest.sections["earlier passwords"].records, checked.state), (1, without_users));
}

#[test]
fn a_record_that_is_missing_or_there_twice_is_noticed_by_the_manifest() {
    let world = world();
    let state = &world.state;
    let key = world.realm_key();
    let manifest =
        world.read(&write_backup(world.begin(), state, key.clone(), None).unwrap()).unwrap().manifest;
    let with = |key: Option<KeyWrap>, cells: Vec<CellKey>, manifest: &BackupManifest| {
        let mut file = world.begin();
        if let Some(key) = key {
            write_record(&mut file, &BackupRecord::RealmKey(key)).unwrap();
        }
        for key in cells {
            let cell = Box::new(state.cell(&key).unwrap());
            write_record(&mut file, &BackupRecord::Cell(key, cell)).unwrap();
        }
        write_record(&mut file, &BackupRecord::Manifest(manifest.clone())).unwrap();
        world.read(&file.finish().unwrap()).map(drop)
    };
    let all: Vec<CellKey> = state.cell_keys().collect();
    with(Some(key.clone()), all.clone(), &manifest).unwrap();
    let disagrees = |result: Result<(), SealedFileError>, what: &str| match result {
        Err(SealedFileError::Inconsistent(text)) => assert!(text.contains(what), "{text}"),
        other => panic!("{other:?}"),
    };
    let without_last = all[..all.len() - 1].to_vec();
    disagrees(with(Some(key.clone()), without_last, &manifest), "manifest");
    let mut twice = all.clone();
    twice.push(all[0].clone());
    disagrees(with(Some(key.clone()), twice, &manifest), "realm");
    disagrees(with(None, all.clone(), &manifest), "realm key");
    let mut listed_otherwise = manifest;
    listed_otherwise.sections.get_mut("labels").unwrap().sha256[0] ^= 1;
    disagrees(with(Some(key), all, &listed_otherwise), "labels");
}

#[test]
fn a_record_of_another_release_is_named_and_what_ends_in_a_record_is_refused() {
    let world = world();
    let mut file = world.begin();
    let newer = codec::encode(PayloadKind::new(RECORD_KIND.id, 2), &1_u8).unwrap();
    file.write_all(&u32::try_from(newer.len()).unwrap().to_be_bytes()).unwrap();
    file.write_all(&newer).unwrap();
    let error = world.read(&file.finish().unwrap()).map(drop).unwrap_err();
    assert!(error.to_string().contains("another release"), "{error}");

    let mut file = world.begin();
    file.write_all(&100_u32.to_be_bytes()).unwrap();
    let error = world.read(&file.finish().unwrap()).map(drop).unwrap_err();
    assert_matches!(error, SealedFileError::Inconsistent(_), "{error}");

    let mut file = world.begin();
    file.write_all(&u32::MAX.to_be_bytes()).unwrap();
    let error = world.read(&file.finish().unwrap()).map(drop).unwrap_err();
    assert_matches!(error, SealedFileError::Unreadable(_), "{error}");
}

#[test]
fn a_backup_of_a_level_that_this_program_does_not_know_is_refused_by_its_level() {
    let mut world = world();
    let mut at = |level| {
        world.state.restore_cell(CellKey::Level, StateCell::Level(level)).unwrap();
        world.read(&write_backup(world.begin(), &world.state, world.realm_key(), None).unwrap()).map(drop)
    };
    at(FeatureLevel::CURRENT).unwrap();
    let refused = at(FeatureLevel::CURRENT.next()).unwrap_err().to_string();
    assert!(refused.starts_with("PQ-PROGRAM-TOO-OLD"), "{refused}");
    at(FeatureLevel::SIXTH).unwrap();
    let refused = at(FeatureLevel::from(5)).unwrap_err().to_string();
    assert!(refused.contains("passquorum upgrade finalise"), "{refused}");
}

#[tokio::test]
async fn a_history_comes_back_whole_or_fails_the_backup() {
    let world = world();
    let files = [world.begin(), world.begin()];
    let realm_key = world.realm_key();
    let World { state, keyring, key } = world;
    let keyring = Arc::new(keyring);
    let keys = HistoryKeys::new(Arc::<Keyring>::clone(&keyring));
    let source: Arc<dyn HistoryStore> = Arc::new(EmbeddedStore::in_memory(keys.clone()));
    let entries = state.audit().map(|record| history_entry(&*keyring, &state.flatten_record(record)));
    let count =
        source.append(None, entries.map(|entry| keys.seal_entry(entry).unwrap()).collect()).await.unwrap();
    let user = CensusUser {
        subject: KeyedHash([1; 32]),
        connection: Uuid::from_u128(1).to_string().parse().unwrap(),
        name: "alice".to_owned(),
        unit: None,
        policy: None,
        registration: CensusRegistration::Current,
        password_expires: None,
        seen: Timestamp(5),
    };
    source.upsert_users(vec![user.clone()]).await.unwrap();
    let write = |file: SealedFileWriter<Vec<u8>>, last_hash| {
        let export = HistoryExport::new(Arc::clone(&source), None, last_hash);
        let state = state.clone();
        let realm_key = realm_key.clone();
        tokio::task::spawn_blocking(move || write_backup(file, &state, realm_key, Some(export)))
    };
    let [first, second] = files;
    assert!(write(first, [0; 32]).await.unwrap().is_err());
    let bytes = write(second, state.audit().next_back().unwrap().hash).await.unwrap().unwrap();

    let manifest = Backup::verify(SealedFile::read(bytes.as_slice()).unwrap(), &key).unwrap().manifest;
    assert_eq!(manifest.history_entries(), Some(count));
    let target = EmbeddedStore::in_memory(keys);
    Backup::restore_history(bytes.as_slice(), &key, &manifest, &target).await.unwrap();
    assert!(target.rows_after(0, 1_000).await.unwrap() == source.rows_after(0, 1_000).await.unwrap());
    assert_eq!(target.users_after(None, 9).await.unwrap(), [user]);
}

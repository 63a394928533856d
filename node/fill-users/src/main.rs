//! Fills a realm with users for the benchmarks: `fill-users [--alone] DIR FIRST LAST`.
//!
//! It takes the place of the stopped node in DIR, and proposes what registrations and resets would: an app, a passkey, recovery codes
//! and 24 earlier passwords for each user of `bench directory`. It skips only the slow hashing of the passwords.
//!
//! With `--alone` it writes them straight into the store of a realm's only node. That is quicker, and leaves no audit records.

use futures::{StreamExt as _, TryStreamExt as _, stream};
use passquorum_allocator as _;
use passquorum_domain::authentication::credential::{Credential, CredentialChange, CredentialKind};
use passquorum_domain::authentication::hash_list::HashList;
use passquorum_domain::authentication::password_record::PasswordRecord;
use passquorum_domain::directory::{DirectoryId, ObjectGuid, UserId};
use passquorum_domain::ports::{Consensus as _, Consistency, Vault as _, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::ids::{CredentialId, KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_factors::totp;
use passquorum_node::config::file;
use passquorum_node::host::data_dir::DataDir;
use passquorum_node::host::env::NodeEnv;
use passquorum_node::keys::keyring::Keyring;
use passquorum_node::keys::node_keys::{KeyFolder, NodeKeys};
use passquorum_node::server::compose::{peer_tls, start_cluster};
use passquorum_raft::{Cluster, RecoveredState, create_storage, recover_state};
use passquorum_sites_engine::users::credential_content;
use rand::RngExt as _;
use serde_json::{Value, json};
use std::ops::RangeInclusive;
use std::path::Path;
use std::sync::Arc;

type BoxError = Box<dyn std::error::Error>;

const CONCURRENT_USERS: usize = 256;
const PASSWORD_HISTORY_LEN: u32 = 24;
/// How often a command is proposed. Under this load a node can miss heartbeats.
const MAX_ATTEMPTS: usize = 20;

struct UserGenerator {
    keyring: Keyring,
    env: NodeEnv,
    /// The directory of the realm's last connection, if its users' keys include it.
    key_directory: Option<DirectoryId>,
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (is_alone, dir, first, last) = match arguments.as_slice() {
        [dir, first, last] => (false, dir, first, last),
        [flag, dir, first, last] if flag == "--alone" => (true, dir, first, last),
        _ => return Err("use: fill-users [--alone] DIR FIRST LAST".into()),
    };
    let users: RangeInclusive<u128> = first.parse()?..=last.parse()?;
    let config = file::load(&DataDir::new(Path::new(dir)))?;
    let env = NodeEnv::system()?;
    let keys =
        NodeKeys::load(&KeyFolder { path: config.data.keys_dir(), protection: env.protection.clone() })?;
    if is_alone {
        let store = config.data.store_dir();
        let RecoveredState { state, log_end, .. } = recover_state(&store).await?;
        if state.instances().count() != 1 {
            return Err("--alone needs a realm of one node".into());
        }
        let mut state = RealmState::clone(&state);
        let generator = UserGenerator::new(&state, &keys, env)?;
        for user in users {
            generator.insert(&mut state, user)?;
        }
        std::fs::rename(&store, store.with_extension("unfilled"))?;
        create_storage(&store, state, keys.tls.identity.node, config.cluster_address.as_str(), log_end)
            .await?;
    } else {
        let cluster = start_cluster(&config, peer_tls(&keys)?, &env).await?;
        cluster.leadership().wait_for(|leadership| leadership.leader.is_some()).await?;
        let generator = UserGenerator::new(&*cluster.read(Consistency::Linearizable).await?, &keys, env)?;
        let users = stream::iter(users).map(Ok);
        users.try_for_each_concurrent(CONCURRENT_USERS, |user| generator.register(&cluster, user)).await?;
        cluster.stop().await;
    }
    Ok(())
}

impl UserGenerator {
    fn new(state: &RealmState, keys: &NodeKeys, env: NodeEnv) -> Result<Self, BoxError> {
        let (wrap, data_keys) =
            state.key_wrap(keys.tls.identity.node).zip(state.keys()).ok_or("the node has no keys")?;
        let keyring = Keyring::empty(Arc::clone(&env.entropy));
        keyring.load_wrap(&keys.wrap, keys.tls.identity.realm, wrap, data_keys.sealing)?;
        let config = state.config().ok_or("the realm has no configuration")?;
        let connection = config.connections.last().ok_or("the realm has no connection: add one first")?;
        let directory = state.directory_of(config, connection);
        let key_directory =
            state.default_owner().is_some_and(|owner| owner != directory).then_some(directory);
        Ok(Self { keyring, env, key_directory })
    }

    /// Must give the same key as the engine's `users::subject`.
    fn subject(&self, user: u128) -> Result<KeyedHash, BoxError> {
        let guid = ObjectGuid(user.to_be_bytes());
        let id = match self.key_directory {
            Some(directory) => UserId { directory, guid }.to_bytes(),
            None => guid.0.to_vec(),
        };
        Ok(self.keyring.keyed_hash(KeyPurpose::Subject, &id)?)
    }

    fn generate_credentials(&self, subject: KeyedHash) -> Result<Vec<Credential>, BoxError> {
        let mut generated = Vec::new();
        // A key of P-256, with an id of 32 bytes.
        let passkey = json!({ "id": "A".repeat(43), "key": { "Es256": "A".repeat(87) } });
        for (kind, name, secret, codes) in [
            (CredentialKind::App, "Work telephone", json!(totp::TotpKey::new(&[7; 32])), 0),
            (CredentialKind::Passkey, "Laptop", passkey, 0),
            (CredentialKind::RecoveryCodes, "", Value::Null, Credential::RECOVERY_CODE_COUNT),
        ] {
            let id = CredentialId(random_uuid(&*self.env.entropy));
            let added = self.env.clock.now();
            let content = credential_content::seal(&self.keyring, subject, id, name.to_owned(), secret);
            let content = content.map_err(|error| error.to_string())?;
            let codes = random_hashes(codes).into();
            generated.push(Credential {
                id,
                kind,
                content,
                added,
                last_used: None,
                counter: 0,
                drift: 0,
                codes,
            });
        }
        Ok(generated)
    }

    fn insert(&self, state: &mut RealmState, user: u128) -> Result<(), BoxError> {
        let subject = self.subject(user)?;
        for mut credential in self.generate_credentials(subject)? {
            credential.codes = credential.codes.shortened();
            state.restore_cell(
                CellKey::Credential(subject, credential.id),
                StateCell::Credential(credential),
            )?;
        }
        let latest = HashList::from(random_hashes(PASSWORD_HISTORY_LEN as usize)).shortened();
        let record = PasswordRecord { latest, long: None };
        Ok(state.restore_cell(CellKey::PasswordRecord(subject), StateCell::PasswordRecord(record))?)
    }

    async fn register(&self, cluster: &Cluster, user: u128) -> Result<(), BoxError> {
        let subject = self.subject(user)?;
        for credential in self.generate_credentials(subject)? {
            let change = CredentialChange::Add(credential);
            self.commit(
                cluster,
                subject,
                Action::ChangeCredential { subject, by: None, change, emails: Vec::new() },
            )
            .await?;
        }
        let newest = random_hashes(PASSWORD_HISTORY_LEN as usize);
        let keep = PASSWORD_HISTORY_LEN;
        self.commit(cluster, subject, Action::RememberPasswords { subject, newest, keep, long: None }).await
    }

    async fn commit(&self, cluster: &Cluster, subject: KeyedHash, action: Action) -> Result<(), BoxError> {
        let at = self.env.clock.now();
        let request = RequestId::internal(at, random_uuid(&*self.env.entropy));
        let command = Command { request, at, actor: Actor::User(subject), detail: None, action };
        for _ in 1..MAX_ATTEMPTS {
            if let Ok(outcome) = cluster.propose(command.clone()).await {
                return Ok(outcome.map(drop)?);
            }
        }
        Ok(cluster.propose(command).await?.map(drop)?)
    }
}

fn random_hashes(count: usize) -> Vec<KeyedHash> {
    let mut hashes = vec![KeyedHash([0; 32]); count];
    hashes.iter_mut().for_each(|hash| rand::rng().fill(&mut hash.0));
    hashes
}

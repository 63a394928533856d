//! `node rejoin`: lets a stopped node join its realm again, under a new id and with the settings that it has.
//!
//! Nothing moves before a voter has granted the new identity. Then the old certificate goes first and the new one comes last, so
//! that no interruption leaves a node that starts with one identity and the other's storage.
//!
//! The node starts with empty storage, since its log may hold entries that the recovered realm never had.

use super::ownership::owned_data_dir;
use super::{CliError, eprint_line, join, print_line};
use crate::cli::args::RejoinArgs;
use crate::cli::join_client::{self, JoinError};
use crate::config::{NodeConfig, file};
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::host::last_stop;
use crate::host::pid_file::{PidFile, PidFileError};
use crate::keys::node_keys::{KeyFolder, NodeKeys, TlsPair};
use crate::keys::token::JoinTokenText;
use passquorum_domain::ports::JoinGrant;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::PeerIdentity;
use serde_json::json;
use std::cmp::Ordering;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

/// What belongs to one membership, with the certificate first. Other files stay, also in `keys/`.
const MEMBER_FILES: [&str; 8] = [
    "keys/node.key",
    "keys/wrap.key",
    "keys/authority.crt",
    "keys/trust.json",
    "store",
    "history",
    "last-stop.json",
    "rolled-back.json",
];

pub(super) async fn run(args: &RejoinArgs) -> Result<(), CliError> {
    let data = owned_data_dir(&args.output.local.dir)?;
    let config = file::load(&data)?;
    let _claim = claim(&data)?;
    let env = NodeEnv::system()?;
    let folder = KeyFolder { path: data.keys_dir(), protection: env.protection.clone() };
    let old_pair = match NodeKeys::load(&folder) {
        Ok(keys) => Some(keys.tls),
        Err(_) if args.force => None,
        Err(error) => return Err(refusal(&format!("{error}; --force goes on without the old keys"))),
    };
    let old = old_pair.as_ref().map(|pair| pair.identity);
    let token = args.token.as_ref().ok_or_else(|| {
        CliError::usage(
            "--token is missing; create one for this node's role on a voter with: passquorum token create --role ROLE. \
             Then add --token - here, which asks for it",
        )
    })?;
    let token = join::read_token(token)?;
    let voter = identify_voter(args, &token).await?;
    let now = env.clock.now();
    if let Some(pair) = &old_pair {
        check_realm(&pair.identity, &voter)?;
        if !args.force {
            check_epoch(&pair.identity, &voter, is_unusable(&data, pair, now))?;
        }
    }

    let kept = data.path().join(format!("before-rejoin-{}", now.0));
    let staging = DataDir::new(&data.path().join("rejoining"));
    // This fails on a disk that takes no writes, before the token is used.
    staging.create().map_err(|error| refusal(&format!("{}: {error}", staging.path().display())))?;
    let config = NodeConfig { data: staging.clone(), ..config };
    let is_dmz = old.map_or(!args.not_dmz, |old| !old.role.holds_keys());
    if is_dmz && old.is_none() {
        eprint_line(
            "warning: this node's keys are unreadable, so it counts as a DMZ node. If it was a voter or site learner, \
             repeat this with the same token and --not-dmz",
        );
    }
    let servers = std::slice::from_ref(&args.server);
    let result = join::join_with(&config, servers, &token, is_dmz).await.and_then(|grant| {
        exchange_files(data.path(), staging.path(), &kept).map_err(|error| {
            CliError::failed(format!(
                "cannot move the old data to {}: {error}; nothing was deleted. Correct that, run `passquorum node remove {}` \
                 on a voter, and rejoin with --force and a new token",
                kept.display(),
                grant.node
            ))
        })?;
        Ok(grant)
    });
    if let Err(error) = fs::remove_dir_all(staging.path()) {
        eprint_line(&format!(
            "warning: cannot delete {}: {error}; delete it yourself",
            staging.path().display()
        ));
    }
    let JoinGrant { node, role, realm, .. } = result?;
    if let Some(old) = old.filter(|old| old.epoch == voter.epoch) {
        eprint_line(&format!(
            "If the realm still lists node {0} once this one runs, remove it on a voter: passquorum node remove {0}",
            old.node
        ));
    }
    if args.output.json {
        return print_line(&json!({ "node": node, "role": role, "realm": realm, "kept": kept }).to_string());
    }
    print_line(&format!("the previous data is kept in {}", kept.display()))?;
    print_line(&format!(
        "this host is now node {node} ({role}) of realm {realm}; start it with: {}",
        data.start_command()
    ))
}

fn refusal(reason: &str) -> CliError {
    CliError::failed(format!("{reason}. Nothing was changed, and the token is not used up"))
}

/// Takes the directory of a stopped node whose data can be moved.
fn claim(data: &DataDir) -> Result<PidFile, CliError> {
    if data.is_test_copy() {
        return Err(refusal("this is a test copy, which joins no realm"));
    }
    let device = data.path().metadata()?.dev();
    for path in MEMBER_FILES.map(|name| data.path().join(name)) {
        if path.metadata().is_ok_and(|metadata| metadata.dev() != device && metadata.is_dir()) {
            return Err(refusal(&format!(
                "{} is on another file system; move it into the data directory first",
                path.display()
            )));
        }
    }
    PidFile::acquire(&data.pid_file()).map_err(|error| match error {
        PidFileError::Running(_) => refusal("this node is running; stop it first"),
        PidFileError::Io { .. } => error.into(),
    })
}

async fn identify_voter(args: &RejoinArgs, token: &str) -> Result<PeerIdentity, CliError> {
    let token = JoinTokenText::parse(token).map_err(|error| CliError::usage(error.to_string()))?;
    join_client::identify(&args.server, &token).await.map_err(|error| match error {
        JoinError::Unreachable { .. } => CliError::unavailable(format!(
            "{error}; nothing was changed. --server takes the site address of a running voter, such as https://HOST:8443"
        )),
        _ => error.into(),
    })
}

/// Whether the directory itself shows that its node cannot take part again.
fn is_unusable(data: &DataDir, pair: &TlsPair, now: Timestamp) -> bool {
    let is_expired_in_dmz = !pair.identity.role.holds_keys() && pair.validity.until <= now;
    is_expired_in_dmz
        || last_stop::read(data).is_some_and(|finding| {
            matches!(finding.code, FindingCode::OldDisk | FindingCode::Diverged | FindingCode::FileDamaged)
        })
}

fn check_realm(old: &PeerIdentity, voter: &PeerIdentity) -> Result<(), CliError> {
    if old.realm != voter.realm {
        return Err(refusal(&format!(
            "this node belongs to realm {}, and the token to realm {}; for that one use `passquorum join` with another --dir",
            old.realm, voter.realm
        )));
    }
    Ok(())
}

fn check_epoch(old: &PeerIdentity, voter: &PeerIdentity, is_unusable: bool) -> Result<(), CliError> {
    match voter.epoch.cmp(&old.epoch) {
        Ordering::Less => Err(refusal(&format!(
            "this node's cluster (epoch {}) comes from a later recovery or restore than that voter's (epoch {}), and only one \
             may run. To keep that voter's cluster and lose the changes of this one, add --force. To keep this one, stop \
             that voter and let it rejoin",
            old.epoch, voter.epoch
        ))),
        Ordering::Equal if !is_unusable => Err(refusal(&format!(
            "node {} belongs to that cluster already, and may only need a start; if it was removed or is being replaced, add --force",
            old.node
        ))),
        _ => Ok(()),
    }
}

fn exchange_files(data: &Path, staging: &Path, kept: &Path) -> io::Result<()> {
    for root in [data, kept] {
        DataDir::new(&DataDir::new(root).keys_dir()).create()?;
    }
    for name in MEMBER_FILES {
        move_if_present(&data.join(name), &kept.join(name))?;
    }
    MEMBER_FILES.iter().rev().try_for_each(|name| move_if_present(&staging.join(name), &data.join(name)))
}

/// Syncs each move, since their order must survive a crash.
fn move_if_present(from: &Path, to: &Path) -> io::Result<()> {
    if !from.try_exists()? {
        return Ok(());
    }
    fs::rename(from, to)?;
    [to, from].into_iter().filter_map(Path::parent).try_for_each(|folder| File::open(folder)?.sync_all())
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::state::instance::NodeRole;
    use passquorum_domain::types::ids::{NodeId, RealmId};

    fn identity(realm: u128, epoch: u32) -> PeerIdentity {
        PeerIdentity {
            realm: RealmId(uuid::Uuid::from_u128(realm)),
            epoch,
            node: NodeId(1),
            role: NodeRole::Voter,
        }
    }

    #[test]
    fn a_node_gives_up_its_data_only_for_a_reason() {
        let old = identity(1, 5);
        assert!(check_epoch(&old, &identity(1, 6), false).is_ok());
        assert!(check_epoch(&old, &old, false).is_err(), "a healthy member");
        assert!(check_epoch(&old, &old, true).is_ok());
        assert!(check_epoch(&old, &identity(1, 4), true).is_err(), "the old cluster");
        assert!(check_realm(&old, &identity(2, 6)).is_err());
    }
}

//! All voters go back to old copies of their disks, and only the directory knows better. No code works twice, unless it was used in
//! the minute after the last position. Faults, and positions that do not bind the realm, stop nothing.

use super::operator::{RealmOperator, STEP_TIMEOUT, put_label, step_error};
use super::rollback::switch_power;
use crate::admission;
use crate::ca::{FIRST_EPOCH, REALM_ID};
use crate::context::FaultOrder;
use crate::context::node::SimulatedNode;
use crate::invariant::InvariantError;
use crate::positions::{PositionDirectory, sign};
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{CredentialId, KeyedHash, NodeId, RealmId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_node::background::position_keeper::WRITE_INTERVAL;
use passquorum_node::realm::position_mark::PositionMark;
use passquorum_raft::{AppliedLogId, EntryPosition};
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use uuid::Uuid;

const USER: KeyedHash = KeyedHash([77; 32]);
const CODES: CredentialId = CredentialId(Uuid::from_u128(77));
/// The codes before it are used before the snapshots.
const LOST_CODE: u8 = 8;
/// Enough for an election, a write to the directory and a sync.
const SETTLE_TIME: Duration = Duration::from_secs(5);

fn use_code(code: u8) -> Action {
    Action::UseCredential {
        subject: USER,
        id: CODES,
        used: CredentialUse::RecoveryCode(KeyedHash([code; 32])),
    }
}

struct Reversion<'a> {
    operator: &'a mut RealmOperator,
    voters: Vec<Arc<SimulatedNode>>,
    directory: PositionDirectory,
}

pub(super) async fn run(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    let (voters, directory) = (operator.stage.nodes(), operator.stage.surroundings.positions.clone());
    let mut run = Reversion { operator, voters, directory };
    run.use_codes_despite_faults().await?;
    run.use_code_and_revert().await?;
    let found = run.directory.content().texts.clone();
    run.check_stopped().await?;
    run.accept(found).await
}

/// Far ahead of any log.
fn foreign_positions() -> [String; 3] {
    let id = AppliedLogId { term: 1 << 40, leader: NodeId(1), index: 1 << 40 };
    let position = EntryPosition { id, stamp: None };
    let mark = |realm, epoch| PositionMark { realm, epoch, accepted_at: None, position, signature: vec![1] };
    let signed = |mark: PositionMark| PositionMark { signature: sign(&mark.signed_text()), ..mark };
    let other_realm = signed(mark(RealmId(Uuid::nil()), FIRST_EPOCH));
    [mark(REALM_ID, FIRST_EPOCH), other_realm, signed(mark(REALM_ID, FIRST_EPOCH + 1))]
        .map(|mark| mark.to_string())
}

impl Reversion<'_> {
    fn any_voter(&mut self) -> Result<Arc<SimulatedNode>, InvariantError> {
        self.voters.choose(&mut self.operator.rng).cloned().ok_or_else(|| step_error("find a voter", ()))
    }

    async fn commit(&mut self, step: &str, action: Action) -> Result<(), InvariantError> {
        let voter = self.any_voter()?;
        let result = self.operator.commit(step, &voter, action).await;
        if result.is_err() && self.count_stopped().await > 0 {
            return Err(InvariantError::new("no-false-rollback", format!("the realm refused to {step}")));
        }
        result
    }

    async fn count_stopped(&self) -> usize {
        let mut count = 0;
        for voter in &self.voters {
            let is_stopped = voter.run_job(|ports| async move { ports.cluster.is_rolled_back() }).await;
            count += usize::from(is_stopped == Ok(true));
        }
        count
    }

    async fn restart_all(&self) {
        switch_power(self.operator, &self.voters, FaultOrder::PowerOff).await;
        switch_power(self.operator, &self.voters, FaultOrder::PowerOn).await;
    }

    async fn use_codes_despite_faults(&mut self) -> Result<(), InvariantError> {
        let credential = Credential {
            id: CODES,
            kind: CredentialKind::RecoveryCodes,
            content: Sealed(Blob::from(vec![1])),
            added: Timestamp(0),
            last_used: None,
            counter: 0,
            drift: 0,
            codes: (0..=LOST_CODE).map(|code| KeyedHash([code; 32])).collect::<Vec<_>>().into(),
        };
        self.commit("register codes", Action::AddCredential { subject: USER, credential }).await?;
        let mut earlier = Vec::from(foreign_positions());
        for code in 0..LOST_CODE - 1 {
            {
                // Controllers that lag show positions again.
                let mut content = self.directory.content();
                earlier.append(&mut content.texts);
                earlier.sort();
                earlier.dedup();
                content.texts.clone_from(&earlier);
                content.is_unreachable = self.operator.rng.random_bool(0.3);
            }
            self.operator.strike_within(20);
            for _ in 0..self.operator.rng.random_range(0..15) {
                self.commit("write", put_label("older")).await?;
            }
            self.commit("use a code", use_code(code)).await?;
            if self.operator.rng.random_bool(0.2) {
                self.restart_all().await;
            }
            sleep(Duration::from_millis(self.operator.rng.random_range(0..3000))).await;
        }
        self.operator.end_faults().await;
        self.directory.content().is_unreachable = false;
        sleep(WRITE_INTERVAL * 2 + SETTLE_TIME).await;
        self.commit("write after the faults", put_label("older")).await
    }

    async fn use_code_and_revert(&mut self) -> Result<(), InvariantError> {
        let writes = self.directory.content().writes;
        // The position of this code makes the next one wait for a minute.
        let is_second = self.operator.rng.random_bool(0.4);
        if is_second {
            self.commit("use a code", use_code(LOST_CODE - 1)).await?;
        }
        sleep(SETTLE_TIME).await;
        let snapshots: Vec<_> = self.voters.iter().map(|node| node.disk().deep_clone()).collect();
        if !is_second && self.operator.rng.random_bool(0.5) {
            self.restart_all().await;
        }
        self.commit("use the code whose use is lost", use_code(LOST_CODE)).await?;
        sleep(SETTLE_TIME).await;
        let written = self.directory.content().writes - writes;
        if is_second && written != 1 {
            return Err(InvariantError::new(
                "positions-bounded",
                format!("{written} positions for two codes"),
            ));
        }
        if is_second {
            sleep(WRITE_INTERVAL).await;
        }
        switch_power(self.operator, &self.voters, FaultOrder::PowerOff).await;
        for (node, snapshot) in self.voters.iter().zip(snapshots) {
            node.replace_disk(snapshot);
        }
        self.operator.stage.surroundings.watch.forget_logs();
        let catches_up = self.operator.stage.plan.catches_up_after_revert();
        self.directory.content().is_unreachable = catches_up;
        switch_power(self.operator, &self.voters, FaultOrder::PowerOn).await;
        if catches_up {
            for _ in 0..30 {
                self.commit("write without the directory", put_label("unaware")).await?;
            }
            self.directory.content().is_unreachable = false;
        }
        Ok(())
    }

    /// Returns whether the realm has answered.
    async fn try_lost_code(&mut self, time: Duration) -> Result<bool, InvariantError> {
        let voter = self.any_voter()?;
        self.operator.record("try the used code");
        match admission::commit(&voter, &mut self.operator.rng, use_code(LOST_CODE), Instant::now() + time)
            .await
        {
            Some(Ok(_)) => Err(InvariantError::new("code-once-after-revert", "a used code has worked again")),
            other => Ok(other.is_some()),
        }
    }

    async fn check_stopped(&mut self) -> Result<(), InvariantError> {
        self.try_lost_code(SETTLE_TIME * 2).await?;
        // Followers learn of it by their reads, from feature level 12 on.
        if self.voters.len() > 1 && self.operator.stage.plan.level < FeatureLevel::CURRENT {
            self.restart_all().await;
            return self.try_lost_code(SETTLE_TIME * 2).await.map(drop);
        }
        for voter in &self.voters {
            drop(crate::clients::linearizable(voter).await);
        }
        sleep(SETTLE_TIME).await;
        self.directory.content().texts.clear();
        self.restart_all().await;
        self.try_lost_code(SETTLE_TIME * 2).await?;
        if self.count_stopped().await < self.voters.len() {
            return Err(InvariantError::new("code-once-after-revert", "a voter has forgotten the rollback"));
        }
        Ok(())
    }

    async fn accept(&mut self, found: Vec<String>) -> Result<(), InvariantError> {
        let voter = self.any_voter()?;
        let accept = Action::VoidAfterRollback { keep_api_tokens: false };
        self.operator.commit("accept the rollback", &voter, accept).await?;
        sleep(SETTLE_TIME).await;
        self.directory.content().texts.extend(found);
        self.restart_all().await;
        if !self.try_lost_code(STEP_TIMEOUT).await? {
            return Err(InvariantError::new(
                "no-false-rollback",
                "the realm has stopped again after the choice",
            ));
        }
        self.operator.start_clients();
        sleep(SETTLE_TIME).await;
        Ok(())
    }
}

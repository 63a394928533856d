//! Proposals. A leader commits them itself, and other nodes send them to the leader. An attempt may be repeated with
//! the same request id until the deadline. This is safe because the state remembers the ids of requests.
//!
//! "Nothing was done" is reported only if every attempt was either not sent or refused before it reached a log.

use crate::member::size_limits::{has_room, is_full};
use crate::member::{LeaderLocation, Member};
use crate::replication::peer::PeerError;
use crate::transport::client::CallError;
use crate::transport::request::{MAX_COMMAND_BYTES, PeerRequestKind};
use crate::wire::{ProposeResponse, WireMessage};
use bytes::Bytes;
use passquorum_domain::ports::ProposeError;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::sync::Once;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// The largest difference between a command's time and the leader's clock.
const MAX_SKEW: Span = Span::seconds(60);

/// A node could otherwise stop another node's backups, by reporting them as done.
fn reports_for_another(sender: NodeId, action: &Action) -> bool {
    matches!(action.bare(), Action::Backup(change) if change.reporter().is_some_and(|node| node != sender))
}

fn abs_diff(a: Timestamp, b: Timestamp) -> Span {
    a.since(b).max(b.since(a))
}

impl Member {
    /// Commits a command, wherever the leader is.
    pub(crate) async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        if !self.integrity.is_serving() {
            return Err(ProposeError::NoQuorum);
        }
        let payload = match command.encode() {
            Ok(payload) if payload.len() <= MAX_COMMAND_BYTES => payload,
            _ => return Ok(Err(Rejection::TooLarge)),
        };
        if !command.action.is_allowed_for(self.role()) {
            return Err(self.forbidden_error());
        }
        let deadline = Instant::now() + self.tuning.request_timeout;
        self.check_level(&command.action).await?;
        let mut in_doubt = false;
        loop {
            match self.try_propose(&command, &payload, deadline).await {
                Ok(ProposeResponse::Committed(outcome)) => return Ok(outcome),
                Ok(ProposeResponse::NotLeader | ProposeResponse::NoQuorum) => {}
                Ok(ProposeResponse::ClockSkew) if !in_doubt => return Err(ProposeError::ClockSkew),
                Ok(ProposeResponse::RolledBack) if !in_doubt => return Err(ProposeError::RolledBack),
                Ok(ProposeResponse::Forbidden) if !in_doubt => return Err(self.forbidden_error()),
                Ok(ProposeResponse::LevelTooLow(level)) if !in_doubt => {
                    return Err(ProposeError::LevelTooLow { needs: command.action.required_level(), level });
                }
                Ok(ProposeResponse::Busy) | Err(PeerError::Call(CallError::Busy)) if !in_doubt => {
                    return Err(ProposeError::Busy);
                }
                Ok(
                    ProposeResponse::ClockSkew
                    | ProposeResponse::Forbidden
                    | ProposeResponse::Busy
                    | ProposeResponse::RolledBack
                    | ProposeResponse::LevelTooLow(_),
                )
                | Err(PeerError::Call(CallError::Busy)) => return Err(ProposeError::Unknown),
                Err(PeerError::Call(CallError::NotSent(_) | CallError::Refused(_))) => {}
                Ok(ProposeResponse::Unknown)
                | Err(PeerError::Call(CallError::Lost) | PeerError::Codec(_)) => {
                    in_doubt = true;
                }
            }
            if !self.wait_to_retry(deadline).await {
                return Err(if in_doubt { ProposeError::Unknown } else { ProposeError::NoQuorum });
            }
        }
    }

    /// Refuses actions that the realm's feature level does not allow, before they are sent. A leader of the previous
    /// release would not understand them. This node may be behind, so it checks again after a linearizable read.
    async fn check_level(&self, action: &Action) -> Result<(), ProposeError> {
        let needs = action.required_level();
        if needs <= self.state().level() {
            return Ok(());
        }
        let state = self.read_linearizable().await?;
        let level = state.level();
        if needs <= level { Ok(()) } else { Err(ProposeError::LevelTooLow { needs, level }) }
    }

    /// The error that names a voter, which may do what this node may not.
    pub(crate) fn forbidden_error(&self) -> ProposeError {
        ProposeError::Forbidden { voters: self.state().voter_sites() }
    }

    async fn try_propose(
        &self,
        command: &Command,
        payload: &Bytes,
        deadline: Instant,
    ) -> Result<ProposeResponse, PeerError> {
        if self.is_stopped_by_rollback(&command.action) {
            return Ok(ProposeResponse::RolledBack);
        }
        match self.leader_location() {
            LeaderLocation::Local => {
                Ok(self.propose_as_leader(command.clone(), payload.len(), deadline).await)
            }
            LeaderLocation::Unknown => Ok(ProposeResponse::NotLeader),
            LeaderLocation::Remote { node, address } => {
                let time_limit =
                    deadline.saturating_duration_since(Instant::now()).max(Duration::from_millis(1));
                let response = self
                    .peers
                    .call(node, &address, PeerRequestKind::Propose, payload.clone(), time_limit)
                    .await?;
                Ok(ProposeResponse::decode(&response)?)
            }
        }
    }

    /// Commits a proposal that a peer has forwarded.
    pub(crate) async fn propose_for_peer(
        &self,
        sender: NodeId,
        role: NodeRole,
        command: Command,
        size: usize,
    ) -> ProposeResponse {
        if !command.action.is_allowed_for(role) || reports_for_another(sender, &command.action) {
            return ProposeResponse::Forbidden;
        }
        self.propose_as_leader(command, size, Instant::now() + self.tuning.request_timeout).await
    }

    pub(crate) async fn propose_as_leader(
        &self,
        command: Command,
        size: usize,
        deadline: Instant,
    ) -> ProposeResponse {
        if !self.is_leader() {
            return ProposeResponse::NotLeader;
        }
        if !self.has_quorum() || self.newer_copies.is_unchecked() {
            return ProposeResponse::NoQuorum;
        }
        if command.action.relies_on_proof() {
            self.check_before_proof().await;
        }
        if self.is_stopped_by_rollback(&command.action) {
            return ProposeResponse::RolledBack;
        }
        if abs_diff(command.at, self.clock.now()) > MAX_SKEW {
            return ProposeResponse::ClockSkew;
        }
        let state = self.state();
        if command.action.required_level() > state.level() {
            return ProposeResponse::LevelTooLow(state.level());
        }
        if !has_room(&state, &command.action) {
            return ProposeResponse::Committed(Err(Rejection::TooLarge));
        }
        let state_bytes = self.published.borrow().machine.bytes();
        if is_full(&state, state_bytes, &command.action) {
            // Users can cause any number of these refusals.
            static LOG_ONCE: Once = Once::new();
            let code = ErrorCode::RealmFull;
            LOG_ONCE
                .call_once(|| tracing::error!(%code, state_bytes, "{} {}", code.meaning(), code.remedy()));
            return ProposeResponse::Committed(Err(Rejection::RealmFull));
        }
        drop(state);
        let _admission = if matches!(command.action, Action::AdmitNode(_)) {
            let Ok(guard) = timeout_at(deadline, self.admission_lock.read()).await else {
                return ProposeResponse::Busy;
            };
            Some(guard)
        } else {
            None
        };
        match self.proposals.push(command, size) {
            Err(refusal) => refusal,
            Ok(response) => match timeout_at(deadline, response).await {
                Ok(Ok(proposed)) => proposed,
                Ok(Err(_)) | Err(_) => ProposeResponse::Unknown,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::authentication::lockout::AttemptTarget;
    use passquorum_domain::config::{ConfigChange, RealmConfig};
    use passquorum_domain::directory::ObjectGuid;
    use passquorum_domain::state::audit::{AuditEvent, Site};
    use passquorum_domain::state::backups::BackupChange;
    use passquorum_domain::state::command::{AdmitNode, NewNode, TrustChange};
    use passquorum_domain::state::label::{LabelCondition, LabelKey};
    use passquorum_domain::state::offline::OfflineChange;
    use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
    use passquorum_domain::state::ticket::{TicketKind, TicketResult};
    use passquorum_domain::state::token::{ApiToken, JoinToken};
    use passquorum_domain::types::blob::Blob;
    use passquorum_domain::types::feature_level::FeatureLevel;
    use passquorum_domain::types::ids::{
        ApiTokenId, AttemptId, CredentialId, JoinTokenId, KeyedHash, NodeId, Revision, TicketId,
    };
    use std::collections::BTreeSet;
    use uuid::Uuid;

    const ROLES: [NodeRole; 3] = [NodeRole::Voter, NodeRole::SiteLearner, NodeRole::DmzLearner];
    const HASH: KeyedHash = KeyedHash([0; 32]);

    fn may(action: &Action) -> [bool; 3] {
        ROLES.map(|role| action.is_allowed_for(role))
    }

    #[test]
    fn a_site_learner_only_reports_its_own_backups() {
        for change in [BackupChange::SetSchedule(None), BackupChange::RunNow] {
            assert_eq!(may(&Action::Backup(change)), [true, false, false]);
        }
        let report = BackupChange::Scheduled { node: NodeId(4), round: 1, file: None, failure: None };
        let report = Action::Backup(report);
        assert_eq!(may(&report), [true, true, false]);
        assert_eq!([4, 5].map(|sender| reports_for_another(NodeId(sender), &report)), [false, true]);
    }

    #[test]
    fn site_learners_forward_user_actions_and_dmz_nodes_none() {
        let attempt = AttemptId(Uuid::nil());
        let user = AttemptTarget::User(HASH);
        let source = AttemptTarget::Source(HASH);
        let ticket = TicketId(Uuid::nil());
        let key = LabelKey::parse("a").unwrap();
        for action in [
            Action::CountAttempt { attempt, target: user, policy: None },
            Action::CountAttempt { attempt, target: source, policy: None },
            Action::DecideAttempt { attempt, target: user, right: true },
            Action::LiftLock(HASH),
            Action::AssignPasscode { subject: HASH, secret: HASH, life: Span::seconds(1) },
            Action::SpendPasscode { subject: HASH, secret: HASH },
            Action::SpendMailCode { subject: HASH, secret: HASH },
            Action::RemoveCredential { subject: HASH, id: CredentialId(Uuid::nil()) },
            Action::RevokeProofs { subject: HASH, by: None },
            Action::WithdrawPasscode(HASH),
            Action::RemovePersonalData(Box::new(PersonRemoval::new(HASH, Removal::Methods))),
            Action::Trust(HASH, Box::new(TrustChange::ClearObjection)),
            Action::TurnOffNotifications { subject: HASH, events: BTreeSet::new() },
            Action::OpenTicket {
                ticket,
                subject: HASH,
                kind: TicketKind::Reset,
                node: NodeId(4),
                life: Span::seconds(1),
            },
            Action::CloseTicket { ticket, result: TicketResult::Done },
            Action::PutLabel {
                key: key.clone(),
                value: Blob::from(&b""[..]),
                condition: LabelCondition::Always,
            },
            Action::RemoveLabel { key, condition: LabelCondition::Always },
            Action::Record { event: AuditEvent::NotServed(Site::SelfService), subject: None },
        ] {
            assert_eq!(may(&action), [true, true, false], "{action:?}");
        }
    }

    #[test]
    fn privileged_actions_are_limited_to_voters() {
        let token = JoinToken {
            id: JoinTokenId(Uuid::nil()),
            secret: HASH,
            role: NodeRole::Voter,
            expires_at: Timestamp(1),
            used_by: None,
        };
        let node = NewNode {
            name: "n".to_owned(),
            cluster_address: "n:1".to_owned(),
            site_url: "https://n".to_owned(),
            wrap_key: [0; 32],
        };
        let admit = AdmitNode { token: token.id, secret: HASH, node, wrap: None };
        let id = ApiTokenId(Uuid::nil());
        let api =
            ApiToken { id, secret: HASH, name: "n".to_owned(), scopes: BTreeSet::new(), expires_at: None };
        let change = ConfigChange::SetGeneral(RealmConfig::empty().general);
        for action in [
            Action::CreateJoinToken(token.clone()),
            Action::CreateReplacement { token, replaces: NodeId(1) },
            Action::AdmitNode(Box::new(admit)),
            Action::CreateApiToken(api),
            Action::RevokeApiToken(id),
            Action::ChangeConfig { base: Revision(1), change },
            Action::Offline(OfflineChange::Reinstate(ObjectGuid([0; 16]))),
            Action::Sweep,
        ] {
            assert_eq!(may(&action), [true, false, false], "{action:?}");
        }
    }

    #[test]
    fn membership_and_level_changes_cannot_be_forwarded() {
        for action in [
            Action::BeginRemoval(NodeId(1)),
            Action::RemoveNode(NodeId(1)),
            Action::SetNodeRole(NodeId(1), NodeRole::Voter),
            Action::MoveNode(NodeId(1), "host:7400".parse().unwrap()),
            Action::RaiseLevel {
                from: FeatureLevel::START,
                to: FeatureLevel::START.next(),
                confirmed_nodes: vec![NodeId(1)],
            },
        ] {
            assert_eq!(may(&action), [false; 3], "{action:?}");
        }
    }

    #[test]
    fn distance_has_no_direction() {
        assert_eq!(abs_diff(Timestamp(5), Timestamp(9)), Span(4));
        assert_eq!(abs_diff(Timestamp(9), Timestamp(5)), Span(4));
    }
}

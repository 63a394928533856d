//! Operations on nodes, tokens and backups, as a cluster of two voters would answer them.

use super::FakeConsensus;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::*;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeSet;
use std::sync::Arc;
use uuid::Uuid;

/// Node 2 can be promoted and removed, node 3 removed by force; any node can lead. The join token `good` is valid.
pub(super) struct Verbs;

#[async_methods]
impl MembershipAdmin for Verbs {
    async fn promote(&self, node: NodeId, _: Actor) -> Result<(), MembershipError> {
        if node == NodeId(2) { Ok(()) } else { Err(MembershipError::NoSuchNode(node)) }
    }

    async fn remove(&self, node: NodeId, removal: RemovalMode, _: Actor) -> Result<(), MembershipError> {
        match (node, removal) {
            (NodeId(2), _) | (NodeId(3), RemovalMode::Forced) => Ok(()),
            (NodeId(3), RemovalMode::Safe) => Err(MembershipError::NoSpare("no spare voter".into())),
            _ => Err(MembershipError::QuorumAtRisk("the last voter".into())),
        }
    }

    async fn change_roles(
        &self,
        change: RoleChange,
        _: RemovalMode,
        actor: Actor,
    ) -> Result<(), MembershipError> {
        let (RoleChange::Set(node, _) | RoleChange::SwitchTo(node)) = change;
        self.promote(node, actor).await
    }

    async fn move_node(&self, node: NodeId, _: HostPort, _: Actor) -> Result<(), MembershipError> {
        if node == NodeId(2) { Ok(()) } else { Err(MembershipError::NoSuchNode(node)) }
    }

    async fn transfer_leader(&self, to: Option<NodeId>, _: Actor) -> Result<NodeId, MembershipError> {
        Ok(to.unwrap_or(NodeId(2)))
    }
}

#[async_methods]
impl KeyAdmin for Verbs {
    async fn renew_certificate(&self, _: Actor) -> Result<Timestamp, KeyAdminError> {
        Ok(Timestamp(7))
    }

    async fn rotate(&self, _: Actor) -> Result<u32, KeyAdminError> {
        Ok(2)
    }

    async fn rotate_ca(&self, _: CaRequest, _: Actor) -> Result<(), KeyAdminError> {
        Ok(())
    }

    async fn retire(&self, generation: u32, _: Actor) -> Result<(), KeyAdminError> {
        if generation == 1 { Ok(()) } else { Err(Rejection::NotFound.into()) }
    }
}

/// Node 2 runs the earlier release.
#[async_methods]
impl UpgradeAdmin for Verbs {
    async fn upgrade_status(&self) -> Result<UpgradeStatus, MembershipError> {
        let node = |number, supports| NodeSupport {
            node: NodeId(number),
            name: format!("node-{number}"),
            role: NodeRole::Voter,
            supports,
        };
        let own = LevelSupport::Known { level: FeatureLevel::CURRENT, version: "1.2.3".into() };
        let nodes = vec![node(1, own), node(2, LevelSupport::Silent)];
        Ok(UpgradeStatus { level: FeatureLevel::FLOOR, supported: FeatureLevel::CURRENT, nodes })
    }

    async fn finalise_upgrade(&self, _: Actor) -> Result<FeatureLevel, MembershipError> {
        Err(MembershipError::NotReady(self.upgrade_status().await?.blockers().join("; ")))
    }
}

/// Of a new API token it stores only the alerts.
pub(super) struct Admission(pub(super) Arc<FakeConsensus>);

#[async_methods]
impl NodeAdmission for Admission {
    async fn admit(
        &self,
        request: JoinRequest,
        supported_level: FeatureLevel,
    ) -> Result<JoinGrant, AdmissionError> {
        if request.token == "late" && supported_level < FeatureLevel::FLOOR {
            return Err(AdmissionError::ProgramTooOld {
                level: FeatureLevel::FLOOR,
                supports: supported_level,
            });
        }
        if request.token != "good" {
            return Err(AdmissionError::TokenInvalid);
        }
        Ok(JoinGrant {
            realm: RealmId(Uuid::nil()),
            node: NodeId(2),
            role: NodeRole::Voter,
            certificate: "certificate".into(),
            authority: "authority".into(),
        })
    }

    async fn create_join_token(&self, _: Actor, _: NodeRole, _: Span) -> Result<String, AdmissionError> {
        Ok("pq1.x".into())
    }

    async fn create_replacement_token(
        &self,
        _: Actor,
        node: NodeId,
        _: Span,
    ) -> Result<String, AdmissionError> {
        match node {
            NodeId(2) => Ok("replacement-token".into()),
            node => Err(MembershipError::NoSuchNode(node).into()),
        }
    }

    async fn create_api_token(
        &self,
        _: Actor,
        _: &str,
        _: BTreeSet<ApiScope>,
        _: Option<Span>,
        alerts: PromisedEmails,
    ) -> Result<String, AdmissionError> {
        drop(self.0.apply(Action::QueuePromisedEmails(alerts)));
        Ok("pqa1.x".into())
    }
}

/// The recipient `good` gets a backup in two pieces. For `breaks` it fails after the first.
#[async_methods]
impl BackupService for Verbs {
    fn is_in_data_dir(&self, _: &str) -> bool {
        false
    }

    fn resolve_folder(&self, folder: &str) -> String {
        folder.to_owned()
    }

    async fn test_folder(&self, folder: &str) -> Result<(), String> {
        if folder == "/read-only" { Err("it is read-only".to_owned()) } else { Ok(()) }
    }

    async fn create_key(&self) -> Result<String, BackupError> {
        Ok(format!("pqr1.{}", "A".repeat(43)))
    }

    async fn start_backup(
        &self,
        _: Actor,
        recipient: &str,
        _: bool,
    ) -> Result<Box<dyn BackupFile>, BackupError> {
        let pieces = match recipient {
            "good" => vec![Ok(b"be".to_vec()), Ok(b"gun".to_vec())],
            "breaks" => vec![Ok(b"be".to_vec()), Err(BackupError::Interrupted("planted".into()))],
            "busy" => return Err(BackupError::Unavailable("another backup is being made")),
            _ => return Err(BackupError::BadRecipient("no recipient".into())),
        };
        Ok(Box::new(Pieces(pieces.into_iter())))
    }

    async fn export_config(&self, _: Actor, recipient: &str) -> Result<Vec<u8>, BackupError> {
        match recipient {
            "good" => Ok(b"sealed".to_vec()),
            _ => Err(BackupError::BadRecipient("no recipient".into())),
        }
    }
}

struct Pieces(std::vec::IntoIter<Result<Vec<u8>, BackupError>>);

#[async_methods]
impl BackupFile for Pieces {
    async fn next_chunk(&mut self) -> Option<Result<Vec<u8>, BackupError>> {
        self.0.next()
    }
}

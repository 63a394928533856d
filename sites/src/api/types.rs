//! The answers of the API that the command line reads too. The engine and the domain define the others.
//!
//! The command line may be newer than its node, so a new field must be optional or have a default.

use passquorum_domain::config::ReportKind;
use passquorum_domain::email::{EmailDeliveryError, EmailResult, OutboxCount};
use passquorum_domain::ports::SelfTestResult;
use passquorum_domain::ports::history_admin::StoreVerification;
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_domain::state::ca_rotation::CaStatus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::placement::Placement;
use passquorum_domain::state::realm_keys::{KeyUseCounts, RealmKeys};
use passquorum_domain::types::ids::{EmailId, NodeId, RealmId, Revision, WatchId};
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::configuration::lost_resets::LostResets;
use passquorum_sites_engine::configuration::safeguards::SafeguardStatus;
use passquorum_sites_engine::offline::management::ListedComputer;
use passquorum_sites_engine::passwords::what_if::PolicyChangeEffect;
use passquorum_sites_engine::tokens::revocation::DescendantToken;
use passquorum_sites_engine::user_methods::UserPasscode;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Serialize, Deserialize)]
pub struct NodeResponse {
    pub id: NodeId,
    pub name: String,
    pub role: NodeRole,
    pub cluster_address: String,
    pub site_url: String,
    pub joined_at: Timestamp,
    /// When its removal started.
    pub leaving_since: Option<Timestamp>,
    pub removed_at: Option<Timestamp>,
    #[serde(flatten)]
    pub placement: Placement,
}

#[derive(Serialize, Deserialize)]
pub struct WatchResponse {
    pub id: WatchId,
    pub entrances: Vec<WatchEntrance>,
}

#[derive(Serialize, Deserialize)]
pub struct WatchEntrance {
    pub url: String,
    pub dmz: bool,
    pub pass: String,
}

#[derive(Serialize, Deserialize)]
pub struct LeaderTransferResponse {
    pub leader: NodeId,
}

/// The generations of the data key, and which values in the state each of them still seals.
#[derive(Serialize, Deserialize)]
pub struct KeysResponse {
    #[serde(flatten)]
    pub keys: RealmKeys,
    pub uses: BTreeMap<u32, KeyUseCounts>,
    pub ca: CaStatus,
}

impl KeysResponse {
    /// Whether all values that can be re-encrypted use the newest key, and no newer key is being distributed.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        let needs_reseal = |(generation, uses): (&u32, &KeyUseCounts)| {
            *generation != self.keys.sealing && uses.to_reseal > 0
        };
        self.keys.next.is_none() && !self.keys.due && !self.uses.iter().any(needs_reseal)
    }
}

#[derive(Serialize, Deserialize)]
pub struct RotateKeyResponse {
    pub generation: u32,
}

#[derive(Serialize, Deserialize)]
pub struct RenewCertificateResponse {
    pub ends_at: Timestamp,
}

#[derive(Serialize, Deserialize)]
pub struct CreateTokenResponse {
    pub token: String,
}

#[derive(Serialize, Deserialize)]
pub struct RevokeTokenResponse {
    pub descendants: Vec<DescendantToken>,
}

#[derive(Serialize, Deserialize)]
pub struct VerifyHistoryResponse {
    pub stores: Vec<StoreVerification>,
}

#[derive(Serialize, Deserialize)]
pub struct OfflineKeyResponse {
    pub fingerprint: String,
}

#[derive(Serialize, Deserialize)]
pub struct ComputersResponse {
    pub computers: Vec<ListedComputer>,
}

#[derive(Serialize, Deserialize)]
pub struct WhatIfResponse {
    pub effects: Vec<PolicyChangeEffect>,
}

#[derive(Serialize, Deserialize)]
pub struct ControllersResponse {
    pub realm: RealmId,
    /// The certificate of the CA that signs the rules.
    pub authority: String,
    pub domains: Vec<DomainControllers>,
}

#[derive(Serialize, Deserialize)]
pub struct AuditResponse<R = Vec<AuditRecord>> {
    pub records: R,
    /// The number of the realm's last record. It shows whether there are more.
    pub last: u64,
}

#[derive(Serialize, Deserialize)]
pub struct SelfTestLine {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<SelfTestResult>,
    pub done: bool,
}

#[derive(Serialize, Deserialize)]
pub struct OutboxResponse {
    pub count: OutboxCount,
    pub mails: Vec<OutboxEntryView>,
}

/// The details of an email that every reader of the realm's state may see.
#[derive(Serialize, Deserialize)]
pub struct OutboxEntryView {
    pub id: EmailId,
    pub queued_at: Timestamp,
    pub not_after: Timestamp,
    pub attempts: u32,
    #[serde(flatten)]
    pub status: EmailStatusView,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "kebab-case")]
pub enum EmailStatusView {
    Waiting {
        next_attempt: Option<Timestamp>,
        /// Why the last attempt failed.
        #[serde(rename = "trouble")]
        last_error: Option<EmailDeliveryError>,
        /// Whether the email waits for an administrator to release it.
        #[serde(rename = "set_aside")]
        is_quarantined: bool,
    },
    Closed {
        result: EmailResult,
        at: Timestamp,
    },
}

#[derive(Serialize, Deserialize)]
pub struct ScheduleChangeResponse {
    pub changed: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub struct ReportsResponse {
    pub reports: Vec<ListedReport>,
    pub actions: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub struct ListedReport {
    pub name: ReportKind,
    pub title: String,
    pub about: String,
    pub has_period: bool,
    pub has_actions: bool,
}

#[derive(Serialize, Deserialize)]
pub struct ReportResponse {
    pub report: ReportKind,
    pub title: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<Value>>,
    pub warnings: Vec<String>,
    /// When its users were read from the directories.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listed_at: Option<Timestamp>,
}

#[derive(Serialize, Deserialize)]
pub struct SafeguardsResponse {
    pub revision: Revision,
    pub safeguards: Vec<SafeguardStatus>,
    pub warnings: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_resets: Option<LostResets>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passcode: Option<UserPasscode>,
}

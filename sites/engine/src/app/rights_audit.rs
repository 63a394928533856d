//! Who else can take served accounts over in their directories. It names people, so it stays in one node's memory.

use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::takeover::TakeoverRight;
use passquorum_domain::types::ids::PolicyId;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::sync::{Mutex, watch};

#[derive(Default, Serialize, Deserialize)]
pub struct RightsAudit {
    /// None while the first check is under way.
    pub checked_at: Option<Timestamp>,
    /// Those with operators first.
    pub holders: Vec<RightHolder>,
    /// SYSTEM, built-in groups, our service account, and users on their own accounts.
    pub usual_holders: BTreeSet<String>,
    /// How many users of each policy an operator can take over.
    pub operator_reach: BTreeMap<PolicyId, u64>,
    /// What could not be read, in whole sentences.
    pub unknown: Vec<String>,
}

#[derive(Serialize, Deserialize)]
pub struct RightHolder {
    /// The DN of a group or account, or else its name or SID.
    pub name: String,
    pub rights: BTreeSet<TakeoverRight>,
    pub ou: DistinguishedName,
    /// The users in that OU on whose own entries the rights are granted. Empty if they are granted on the OU.
    pub single_users: BTreeSet<String>,
    /// The served users on whom they work.
    pub users: u64,
    /// Whether every account of the domain is a member.
    pub everybody: bool,
    /// The accounts that have them so.
    pub accounts: BTreeSet<DistinguishedName>,
    /// Those of them who are operators.
    pub operators: BTreeSet<DistinguishedName>,
    pub remedy: String,
}

#[derive(Clone, Default)]
pub struct RightsAudits {
    /// Held while the directories are read.
    pub(crate) turn: Arc<Mutex<()>>,
    /// With the time at which its check began.
    pub(crate) last: watch::Sender<Option<(tokio::time::Instant, Arc<RightsAudit>)>>,
}

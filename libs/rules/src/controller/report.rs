//! What an agent says about its controller. It writes this as JSON to an object below the controller's computer account.
//!
//! Each write is replicated to all controllers. So the agent writes only when the report changes, and once an hour.

use super::published::RulesVersion;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// The first part of the object's name. The object is a `serviceConnectionPoint`.
pub const REPORT_RDN: &str = "CN=passquorum-agent";
/// The attribute with the report.
pub const REPORT_ATTRIBUTE: &str = "serviceBindingInformation";
/// The longest time between two reports of an agent that runs.
pub const REPORT_INTERVAL: Duration = Duration::from_hours(1);

/// Unknown fields are ignored, since agents and nodes are upgraded at different times.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentReport {
    /// The agent's release.
    pub release: String,
    /// Seconds since 1970, by the controller's clock.
    pub written: u64,
    /// False in the last report of an agent that was stopped.
    pub runs: bool,
    /// The directory does not tell: a Samba controller that has joined a domain names no operating system.
    pub is_samba: bool,
    /// The rules in the controller's file.
    pub version: Option<RulesVersion>,
    /// Whether the controller calls the filter, as far as the agent can see.
    pub filter_is_active: Option<bool>,
    /// What an administrator should mend, each in a sentence with its remedy.
    pub problems: Vec<String>,
}

//! The pass of a drill that watches a failover, and what a voter does for its holder: a write and a lookup, as a reset needs them.
//!
//! Invariants: the pass allows nothing else; no answer depends on who was looked up; nothing is looked up without a new write.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::listing;
use crate::visitor::FormData;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};
use futures::future::try_join_all;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::ClusterStatus;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::drill::DrillStep;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{NodeId, WatchId};
use passquorum_domain::types::sealed::KeyPurpose;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use subtle::ConstantTimeEq as _;

pub const PASS_FIELD: &str = "pass";
/// With this field, the form ends the watch.
pub const END_FIELD: &str = "end";

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DrillAnswer {
    Written {
        number: u32,
        nodes: BTreeMap<NodeId, NodeState>,
    },
    /// This entrance has had its write of this half second, so nothing was done.
    TooSoon,
    /// The numbers of all writes that the realm has.
    Ended(Vec<u32>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeState {
    Leader,
    Running,
    Silent,
}

impl NodeState {
    /// Leaves out what the reporting node cannot know.
    #[must_use]
    pub fn of_members(status: &ClusterStatus) -> BTreeMap<NodeId, Self> {
        let members = status.members.iter().filter(|_| status.quorum);
        let states = members.filter_map(|member| {
            let state = match member {
                _ if member.is_stalled || member.is_responsive == Some(false) => Self::Silent,
                _ if member.leader => Self::Leader,
                _ => member.lag.map(|_| Self::Running)?,
            };
            Some((member.id, state))
        });
        states.collect()
    }
}

/// The pass for one entrance of a watch.
pub fn sign_pass(ports: &Ports, watch: WatchId, entrance: u8) -> Result<String, AppError> {
    let subject = format!("{watch}.{entrance}");
    let signature = ports
        .vault
        .keyed_hash(KeyPurpose::Session, format!("passquorum drill pass: {subject}").as_bytes())?;
    Ok(format!("{subject}.{}", BASE64_URL_SAFE_NO_PAD.encode(signature.0)))
}

fn verify_pass(ports: &Ports, pass: &str) -> Result<(WatchId, u8), AppError> {
    let mut parts = pass.split('.');
    let claim = parts.next().and_then(|id| id.parse().ok()).zip(parts.next().and_then(|n| n.parse().ok()));
    match claim {
        Some((watch, entrance))
            if sign_pass(ports, watch, entrance)?.as_bytes().ct_eq(pass.as_bytes()).into() =>
        {
            Ok((watch, entrance))
        }
        _ => Err(AppError::new(ErrorCode::TokenInvalid)),
    }
}

pub(super) async fn probe(ports: &Ports, form: &FormData) -> Result<DrillAnswer, AppError> {
    let (id, entrance) = verify_pass(ports, form.text(PASS_FIELD).unwrap_or_default())?;
    let (state, now) = (ports.current_state().await?, ports.now());
    let watch = state.drill_watch(id).ok_or(Rejection::TokenInvalid)?;
    if form.text(END_FIELD).is_some() {
        if watch.is_open(now) {
            ports.commit(Actor::Realm, Action::Drill(DrillStep::CloseWatch(id))).await?;
        }
        return Ok(DrillAnswer::Ended(watch.writes().collect()));
    }
    if !watch.is_open(now) {
        return Err(Rejection::TokenInvalid.into());
    }
    let number = watch.write_number(entrance, now);
    if watch.has_write(number) {
        return Ok(DrillAnswer::TooSoon);
    }
    match ports.commit(Actor::Realm, Action::Drill(DrillStep::Write { id, number })).await {
        Err(error) if error.code == ErrorCode::ConditionFailed => return Ok(DrillAnswer::TooSoon),
        result => result?,
    };
    let connections = state.config().ok_or(Rejection::NoRealm)?.user_connections();
    try_join_all(connections.map(|connection| look_up_somebody(ports, connection, number))).await?;
    Ok(DrillAnswer::Written { number, nodes: NodeState::of_members(&ports.consensus.status()) })
}

/// A node that has no listing yet looks for a name that finds nobody, which takes the same controller.
async fn look_up_somebody(ports: &Ports, connection: &DomainConnection, turn: u32) -> Result<(), AppError> {
    let listing = listing::last(ports, connection);
    let accounts = listing.as_ref().map_or(&[][..], |listing| &listing.accounts);
    let chosen = (turn as usize).checked_rem(accounts.len()).and_then(|index| accounts.get(index));
    let account = chosen.map_or("passquorum-drill", |account| account.name()).to_owned();
    let directory = ports.directories.open(connection.id).await?;
    directory.find_user(&LoginName::Account { domain: None, account }).await?;
    Ok(())
}

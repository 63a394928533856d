//! Which service connection points there should be, and what to do about those that were found. Each active node of
//! the realm has one, below `CN=One Identity,CN=System` of a domain.
//!
//! Invariants: only points that bear this realm's own name are changed automatically. A time stamp goes back only
//! when it lies in the future. Nothing is written while everything is correct and recent. This module must not know
//! LDAP.

use crate::directory::DistinguishedName;
use crate::ports::connection_point::{ConnectionPoint, ExistingPoint, PointOwner};
use crate::ports::{Fence, PointsError};
use crate::state::RealmState;
use crate::state::instance::Instance;
use crate::types::ids::{NodeId, RealmId};
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// The age at which a time stamp is refreshed.
pub const REFRESH_INTERVAL: Span = Span::hours(1);
/// Clients ignore older points: no node keeps them up to date.
pub const MAX_POINT_AGE: Span = Span::hours(24);
/// How far a time stamp may be ahead of this node's clock, since leaders' clocks differ.
const MAX_CLOCK_SKEW: Span = Span::minutes(10);

/// The points that should exist: one for each active node, in order. Empty before there is a realm.
#[must_use]
pub fn desired_points(state: &RealmState) -> Vec<ConnectionPoint> {
    let Some(realm) = state.realm() else { return Vec::new() };
    let active = state.instances().filter(|instance| instance.is_active());
    active.map(|instance| ConnectionPoint::for_instance(realm.id, instance, state.offline_offer())).collect()
}

/// A point as operators are shown it. Serialised, this is a row of `passquorum directory point list --json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedPoint {
    /// The alias of the domain connection.
    pub domain: String,
    pub dn: DistinguishedName,
    pub owner: PointOwner,
    /// The sites that it names.
    pub urls: Vec<String>,
    /// The time stamp as written in the directory.
    pub stamp: Option<String>,
    /// Its age in seconds; `None` if the time stamp has no known form.
    pub age: Option<u64>,
    /// The program's version.
    pub version: Option<String>,
    pub verdict: PointStatus,
}

/// What a point means for operators.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PointStatus {
    /// This realm keeps the point up to date.
    Kept,
    /// The point belongs to this realm but was not refreshed, so clients ignore it.
    Stale,
    /// The point belongs to a node that has left this realm. The leader removes it.
    Left,
    /// Another realm or program keeps the point up to date.
    ForeignFresh,
    /// The point belongs to another realm or program, and is old or of unknown age.
    ForeignStale,
}

impl ListedPoint {
    /// A point that was found, judged by a state and the current time.
    #[must_use]
    pub fn new(domain: &str, found: &ExistingPoint, state: &RealmState, now: Timestamp) -> Self {
        let owner = state.realm().map_or(PointOwner::Foreign, |realm| found.owner(realm.id));
        let age = found.timestamp().map(|stamp| now.since(stamp));
        let fresh = age.is_some_and(|age| age < MAX_POINT_AGE);
        let active = |node| state.instance(node).is_some_and(Instance::is_active);
        let verdict = match owner {
            PointOwner::Node { node } if !active(node) => PointStatus::Left,
            PointOwner::Node { .. } if fresh => PointStatus::Kept,
            PointOwner::Node { .. } => PointStatus::Stale,
            PointOwner::OtherRealm { .. } | PointOwner::Foreign if fresh => PointStatus::ForeignFresh,
            PointOwner::OtherRealm { .. } | PointOwner::Foreign => PointStatus::ForeignStale,
        };
        Self {
            domain: domain.to_owned(),
            dn: found.dn.clone(),
            owner,
            urls: found.urls().into_iter().map(str::to_owned).collect(),
            stamp: found.timestamp_text().map(str::to_owned),
            age: age.map(|age| age.0 / 1000),
            version: found.version().map(str::to_owned),
            verdict,
        }
    }
}

impl PointStatus {
    /// A description with advice for the operator.
    #[must_use]
    pub fn description(self) -> &'static str {
        match self {
            Self::Kept => "maintained by this realm",
            Self::Stale => "belongs to this realm, but is out of date: see the mirror in `passquorum status`",
            Self::Left => "belongs to a node that has left; the leader removes it",
            Self::ForeignFresh => {
                "belongs to another realm or product that still updates it; clients may use it"
            }
            Self::ForeignStale => {
                "belongs to another realm or product, and is old; remove it if no client uses it any more"
            }
        }
    }
}

/// One step of a [`plan_actions`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PointAction<'a> {
    /// Write a point, as a new one or in place of the one that was seen.
    Publish {
        /// The point now in the directory.
        existing: Option<&'a ExistingPoint>,
        /// The point to write.
        point: ConnectionPoint,
        stamp: Timestamp,
    },
    /// Remove the point of a node that no longer serves.
    Withdraw(&'a ExistingPoint),
    /// Skip the node: its URL is too long for a keyword.
    GiveUp(NodeId),
}

/// What a leader has to do about the points that it found, under its fence. Its first write raises the fence
/// of every point, so delayed writes of an earlier leader find nothing to replace.
///
/// # Errors
/// [`PointsError::Stale`] if a newer leader has written any of them.
pub fn plan_actions<'a>(
    realm: RealmId,
    desired: Vec<ConnectionPoint>,
    found: &'a [ExistingPoint],
    leader_fence: Fence,
    now: Timestamp,
) -> Result<Vec<PointAction<'a>>, PointsError> {
    let is_ours = |point: &&ExistingPoint| point.belongs_to(realm);
    if let Some(newer) =
        found.iter().filter(is_ours).filter_map(|point| point.fence).find(|fence| *fence > leader_fence)
    {
        return Err(PointsError::Stale { found: newer, attempted: leader_fence });
    }
    let is_desired = |node| desired.iter().any(|point| point.node == node);
    let obsolete = found
        .iter()
        .filter(|point| matches!(point.owner(realm), PointOwner::Node { node } if !is_desired(node)));
    let mut actions: Vec<_> = obsolete.map(PointAction::Withdraw).collect();
    for point in desired {
        let existing = found.iter().find(|found| found.owner(realm) == PointOwner::Node { node: point.node });
        let stamp =
            existing.and_then(ExistingPoint::timestamp).filter(|stamp| *stamp <= now.plus(MAX_CLOCK_SKEW));
        let is_current = existing.is_some_and(|existing| {
            existing.fence.is_some_and(|fence| fence.term == leader_fence.term) && existing.matches(&point)
        });
        if !is_current || stamp.is_none_or(|stamp| now.since(stamp) >= REFRESH_INTERVAL) {
            if point.is_too_long() {
                actions.push(PointAction::GiveUp(point.node));
                continue;
            }
            let stamp = stamp.map_or(now, |stamp| stamp.max(now));
            actions.push(PointAction::Publish { existing, point, stamp });
        }
    }
    Ok(actions)
}

#[cfg(test)]
mod tests;

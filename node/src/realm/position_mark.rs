//! The signed position of the log that the leader keeps beside the epoch marks.
//!
//! Its text is `passquorum-position:REALM:EPOCH:ACCEPTED:TERM:LEADER:INDEX:STAMP:SIGNATURE`. Earlier releases take it for another
//! program's value, and leave it alone.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use passquorum_raft::{AppliedLogId, EntryPosition};
use std::fmt;

const PREFIX: &str = "passquorum-position";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PositionMark {
    pub realm: RealmId,
    pub epoch: u32,
    /// The last rollback that an operator had accepted by then.
    pub accepted_at: Option<Timestamp>,
    pub position: EntryPosition,
    pub signature: Vec<u8>,
}

impl PositionMark {
    #[must_use]
    pub fn signed_text(&self) -> String {
        let EntryPosition { id: AppliedLogId { term, leader, index }, stamp } = self.position;
        let [accepted_at, stamp] = [self.accepted_at.map(|at| at.0), stamp]
            .map(|number| number.map(|number| number.to_string()).unwrap_or_default());
        format!("{PREFIX}:{}:{}:{accepted_at}:{term}:{}:{index}:{stamp}", self.realm.0, self.epoch, leader.0)
    }

    /// Accepts only the canonical form, since a mark is deleted by its value.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut fields = text.split(':').skip(1);
        let mark = Self {
            realm: RealmId(fields.next()?.parse().ok()?),
            epoch: fields.next()?.parse().ok()?,
            accepted_at: fields.next()?.parse().ok().map(Timestamp),
            position: EntryPosition {
                id: AppliedLogId {
                    term: fields.next()?.parse().ok()?,
                    leader: NodeId(fields.next()?.parse().ok()?),
                    index: fields.next()?.parse().ok()?,
                },
                stamp: fields.next()?.parse().ok(),
            },
            signature: URL_SAFE_NO_PAD.decode(fields.next()?).ok()?,
        };
        let canonical = mark.to_string();
        (canonical == text).then_some(mark)
    }

    /// Whether a new position of this state takes its place.
    pub(crate) fn is_replaced_by(&self, state: &RealmState) -> bool {
        state.realm().is_some_and(|realm| self.realm == realm.id && self.epoch <= realm.epoch)
    }

    /// Whether the log of this state must have its entry, if the signature holds.
    pub(crate) fn binds(&self, state: &RealmState) -> bool {
        // Two nodes that were recovered in the same second have the same epoch, and each has removed the other.
        let is_removed = state.instance(self.position.id.leader).is_some_and(|node| node.is_removed());
        state.realm().is_some_and(|realm| self.realm == realm.id && self.epoch == realm.epoch)
            && self.accepted_at >= state.rollback_accepted_at()
            && !is_removed
    }
}

impl fmt::Display for PositionMark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.signed_text(), URL_SAFE_NO_PAD.encode(&self.signature))
    }
}

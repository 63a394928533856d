//! Stops a member for a newer epoch that its node has found outside the cluster.

use super::{Cluster, MemberPhase};
use crate::integrity::superseded::SupersededError;
use crate::planted::{self, RaftBug};

impl Cluster {
    /// Takes this member out of service until [`crate::resume_superseded`]. Returns false if it keeps running, because the
    /// operator has overridden that epoch.
    pub async fn supersede(&self, epoch: u32, successor: Option<String>) -> bool {
        if planted::is_active(RaftBug::ForgetEpochMark)
            || self.member.record_supersession(epoch, successor).await
        {
            self.member.integrity.stop_serving();
            self.phase.send_modify(|phase| {
                if *phase == MemberPhase::Running {
                    *phase = MemberPhase::Superseded;
                }
            });
        }
        *self.phase.borrow() != MemberPhase::Running
    }

    /// The message for a member in [`MemberPhase::Superseded`].
    #[must_use]
    pub fn supersession(&self) -> SupersededError {
        self.member.supersession()
    }
}

//! Which zone's loss would stop the realm.

use crate::ports::{MemberRole, MemberStatus};
use crate::state::placement::Zone;
use crate::types::ids::NodeId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneLoss {
    /// Whether a majority remains after the loss of any one zone. `None` if that is unknown.
    pub survives: Option<bool>,
    /// The zones without which no majority answers. There may be more if voters have no zone.
    pub stops_realm: BTreeSet<Zone>,
    pub voters_without_zone: Vec<NodeId>,
    /// They count as lost already.
    pub silent_voters: Vec<NodeId>,
}

impl ZoneLoss {
    #[must_use]
    pub fn from_members(members: &[MemberStatus]) -> Self {
        let voters = || members.iter().filter(|member| member.role == MemberRole::Voter);
        let silent_voters: Vec<_> =
            voters().filter(|voter| voter.is_responsive == Some(false)).map(|voter| voter.id).collect();
        let voters_without_zone: Vec<_> =
            voters().filter(|voter| voter.placement.zone.is_none()).map(|voter| voter.id).collect();
        let is_needed = |zone: &Zone| {
            let outside = voters().filter(|voter| voter.placement.zone.as_ref() != Some(zone));
            outside.filter(|voter| !silent_voters.contains(&voter.id)).count() * 2 <= voters().count()
        };
        let stops_realm: BTreeSet<_> =
            voters().filter_map(|voter| voter.placement.zone.clone()).filter(is_needed).collect();
        let is_complete = voters().next().is_some() && voters_without_zone.is_empty();
        let survives = if stops_realm.is_empty() { is_complete.then_some(true) } else { Some(false) };
        Self { survives, stops_realm, voters_without_zone, silent_voters }
    }

    /// The words of `status` and the Admin site.
    #[must_use]
    pub fn summary(&self) -> String {
        let mut sentences = vec![match self.survives {
            Some(true) => "The realm survives the loss of any one data centre.".to_owned(),
            Some(false) => {
                format!("The loss of data centre {} stops the realm.", join(&self.stops_realm, " or "))
            }
            None => {
                "Assign each voter to a data centre to see whether the realm survives losing one.".to_owned()
            }
        }];
        if self.survives.is_some() && !self.silent_voters.is_empty() {
            sentences.push(format!(
                "Voters that do not answer count as lost: node {}.",
                join(&self.silent_voters, ", node ")
            ));
        }
        if !self.voters_without_zone.is_empty() {
            let nodes = join(&self.voters_without_zone, ", node ");
            sentences.push(format!(
                "Voters without a data centre: node {nodes} (passquorum node set-zone ID ZONE)."
            ));
        }
        sentences.join(" ")
    }
}

fn join(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// One voter for each letter, in that zone. A dash stands for none.
    fn voters(zones: &str) -> Vec<MemberStatus> {
        let members = zones.chars().enumerate().map(|(index, zone)| {
            let zone = (zone != '-').then_some(zone);
            json!({ "id": index + 1, "name": "n", "role": "voter", "leader": false, "site_url": "", "zone": zone })
        });
        members.map(|member| serde_json::from_value(member).unwrap()).collect()
    }

    #[test]
    fn a_zone_with_half_of_the_voters_stops_the_realm() {
        for (zones, survives, needed) in [
            ("abc", Some(true), ""),
            ("aabbc", Some(true), ""),
            ("a", Some(false), "a"),
            ("aAb", Some(false), "a"),
            ("aabb", Some(false), "ab"),
            ("aa-", Some(false), "a"),
            ("ab-", None, ""),
            ("", None, ""),
        ] {
            let loss = ZoneLoss::from_members(&voters(zones));
            assert_eq!((loss.survives, join(&loss.stops_realm, "").as_str()), (survives, needed), "{zones}");
        }
    }

    #[test]
    fn learners_and_silent_voters_do_not_save_a_majority() {
        let mut members = voters("abcde");
        members[2].is_responsive = Some(false);
        members[3].role = MemberRole::Learner;
        members[4].role = MemberRole::Learner;
        assert_eq!(
            ZoneLoss::from_members(&members).summary(),
            "The loss of data centre a or b stops the realm. Voters that do not answer count as lost: node 3."
        );
    }
}

//! How many voters may be stopped without losing the majority.

use super::findings::MemberHealth;
use crate::ports::{ClusterStatus, MemberRole, MemberStatus};

/// The words of `status` and the Admin site. A voter that is behind or not known counts as stopped.
#[must_use]
pub fn describe_spare_voters(status: &ClusterStatus) -> String {
    if !status.quorum {
        return "Do not stop a voter now: no majority is known.".to_owned();
    }
    let voters = || status.members.iter().filter(|member| member.role == MemberRole::Voter);
    let total = voters().count();
    let majority = total / 2 + 1;
    let in_sync = voters().filter(|voter| is_in_sync(voter, status)).count();
    if total == 1
        && status.members.iter().all(|member| is_in_sync(member, status))
        && let Some(standby) = status.members.iter().find(|member| member.placement.standby)
    {
        return format!(
            "If you stop the voter, it first tries to switch to node {}, its standby, which is in sync.",
            standby.id
        );
    }
    let advice = match in_sync.saturating_sub(majority) {
        0 => "Do not stop a voter now".to_owned(),
        1 => "1 voter may be stopped now".to_owned(),
        spare => format!("{spare} voters may be stopped now"),
    };
    format!("{advice}: {in_sync} of {total} in sync, and resets need {majority}.")
}

fn is_in_sync(member: &MemberStatus, status: &ClusterStatus) -> bool {
    !member.is_stalled
        && matches!(MemberHealth::for_member(member, status), MemberHealth::Leader | MemberHealth::InSync)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// One member for each letter: a voter in sync (v), down (d) or behind (b), a learner (l) or the standby (s).
    fn status(letters: &str, quorum: bool) -> ClusterStatus {
        let members = letters.chars().enumerate().map(|(index, letter)| {
            let role = if matches!(letter, 'l' | 's') { "learner" } else { "voter" };
            json!({
                "id": index + 1, "name": "n", "role": role, "leader": index == 0, "site_url": "",
                "lag": 1, "answers": letter != 'd', "stalled": letter == 'b', "standby": letter == 's'
            })
        });
        let members: Vec<_> = members.collect();
        let status = json!({ "node": 1, "term": 1, "revision": 1, "quorum": quorum, "clock_fit": true, "takes_part": true, "members": members });
        serde_json::from_value(status).unwrap()
    }

    #[test]
    fn only_voters_in_sync_beyond_the_majority_are_spare() {
        for (letters, quorum, expected) in [
            ("bvv", true, "Do not stop a voter now: 2 of 3 in sync, and resets need 2."),
            ("vvv", true, "1 voter may be stopped now: 3 of 3 in sync, and resets need 2."),
            ("vvvv", true, "1 voter may"),
            ("vvvvv", true, "2 voters may"),
            ("vll", true, "Do not"),
            ("vsl", true, "If you stop the voter, it first tries to switch to node 2"),
            ("bs", true, "Do not"),
            ("vvd", true, "Do not"),
            ("vvb", true, "Do not"),
            ("vvvvv", false, "Do not"),
        ] {
            let text = describe_spare_voters(&status(letters, quorum));
            assert!(text.starts_with(expected), "{letters}: {text}");
        }
    }
}

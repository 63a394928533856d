//! The cluster as a diagram: the leader on top, the other members below, and a line to each that shows its health. This
//! module computes only positions and labels. The template draws them, and the style sheet colours them.

use passquorum_domain::ports::{ClusterStatus, MemberStatus};
use passquorum_domain::projections::findings::MemberStanding;
use passquorum_domain::types::ids::NodeId;

const MARGIN: usize = 12;
/// The width of a member's box.
pub(crate) const WIDTH: usize = 176;
/// The height of a member's box.
pub(crate) const HEIGHT: usize = 92;
const GAP: usize = 20;
const FALL: usize = 64;
const IN_A_ROW: usize = 4;
/// How many characters of a name fit in a box.
const LONGEST_NAME: usize = 17;

/// The diagram, in SVG user units.
pub(crate) struct Picture {
    pub(crate) width: usize,
    pub(crate) height: usize,
    /// The text alternative for screen readers.
    pub(crate) told: String,
    pub(crate) boxes: Vec<MemberBox>,
    pub(crate) lines: Vec<Line>,
}

pub(crate) struct MemberBox {
    pub(crate) x: usize,
    pub(crate) y: usize,
    pub(crate) name: String,
    pub(crate) role: String,
    pub(crate) standing: String,
    /// A symbol that means the same as `look`, for colour-blind readers.
    pub(crate) mark: &'static str,
    pub(crate) look: &'static str,
}

/// A line from the leader to a member.
pub(crate) struct Line {
    pub(crate) from: (usize, usize),
    pub(crate) to: (usize, usize),
    pub(crate) look: &'static str,
}

fn style(standing: MemberStanding) -> (&'static str, &'static str) {
    match standing {
        MemberStanding::Leads => ("leads", "★"),
        MemberStanding::Forsaken => ("bad", "!"),
        MemberStanding::KeepsUp => ("good", "✓"),
        MemberStanding::Behind(_) => ("warn", "!"),
        MemberStanding::Silent => ("bad", "×"),
        MemberStanding::Unknown => ("unknown", "?"),
    }
}

fn words(standing: MemberStanding) -> String {
    match standing {
        MemberStanding::Behind(lag) => format!("{lag} entries behind"),
        other => other.as_str().to_owned(),
    }
}

fn shortened(name: &str) -> String {
    match name.char_indices().nth(LONGEST_NAME) {
        Some((end, _)) => format!("{}…", name.get(..end).unwrap_or(name)),
        None => name.to_owned(),
    }
}

impl Picture {
    /// Whether the diagram is too wide to be legible on a phone, which then shows a part at a time.
    pub(crate) fn is_wide(&self) -> bool {
        self.width > 2 * (WIDTH + GAP) + 2 * MARGIN
    }

    /// Lays out the diagram. `role_of` returns the label of a member's role.
    pub(crate) fn of(status: &ClusterStatus, role_of: impl Fn(NodeId) -> &'static str) -> Self {
        let (above, below): (Vec<_>, Vec<_>) = status.members.iter().partition(|member| member.leader);
        let columns = below.len().clamp(1, IN_A_ROW);
        let inner = columns * WIDTH + (columns - 1) * GAP;
        let middle = MARGIN + inner / 2;
        let floor = if above.is_empty() { MARGIN } else { MARGIN + HEIGHT + FALL };
        let mut picture = Self {
            width: inner + 2 * MARGIN,
            height: floor + below.len().div_ceil(IN_A_ROW) * (HEIGHT + GAP),
            told: String::new(),
            boxes: Vec::new(),
            lines: Vec::new(),
        };
        let mut told = Vec::new();
        let mut put = |member: &MemberStatus, x: usize, y: usize| {
            let standing = MemberStanding::of(member, status);
            let (look, mark) = style(standing);
            let standing = words(standing);
            told.push(format!("{} {standing}", member.name));
            let here = if member.id == status.node { ", this one" } else { "" };
            picture.boxes.push(MemberBox {
                x,
                y,
                name: shortened(&member.name),
                role: format!("Node {}, {}{here}", member.id, role_of(member.id).to_lowercase()),
                standing,
                mark,
                look,
            });
            look
        };
        for leader in &above {
            put(leader, middle - WIDTH / 2, MARGIN);
        }
        for (row, members) in below.chunks(IN_A_ROW).enumerate() {
            let taken = members.len() * WIDTH + (members.len() - 1) * GAP;
            let left = middle - taken / 2;
            let y = floor + row * (HEIGHT + GAP);
            for (column, member) in members.iter().enumerate() {
                let x = left + column * (WIDTH + GAP);
                let look = put(member, x, y);
                if !above.is_empty() {
                    let (from, to) = ((middle, MARGIN + HEIGHT), (x + WIDTH / 2, y));
                    picture.lines.push(Line { from, to, look });
                }
            }
        }
        picture.told = told.join("; ");
        picture
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::ports::{LogPositions, MemberRole};
    use passquorum_domain::types::feature_level::FeatureLevel;

    fn status(members: u64, leader: Option<u64>) -> ClusterStatus {
        let member = |id| MemberStatus {
            id: NodeId(id),
            name: format!("node-{id} with a long name"),
            role: MemberRole::Voter,
            joined_as: None,
            cluster_address: String::new(),
            leader: leader == Some(id),
            site_url: String::new(),
            applied: Some(1),
            lag: Some(0),
            answers: Some(id != 2),
            engine: None,
        };
        ClusterStatus {
            node: NodeId(1),
            leader: leader.map(NodeId),
            term: 1,
            revision: 0,
            quorum: leader.is_some(),
            checked: None,
            clock_ahead_ms: None,
            clock_fit: true,
            takes_part: true,
            state_bytes: 0,
            level: FeatureLevel::CURRENT,
            log: LogPositions::default(),
            members: (1..=members).map(member).collect(),
        }
    }

    #[test]
    fn every_member_has_a_place_of_its_own_inside_the_drawing() {
        for members in 0..=11 {
            for leader in [None, Some(1), Some(members)] {
                let picture = Picture::of(&status(members, leader), |_| "Voter");
                assert_eq!(picture.boxes.len() as u64, members);
                let leads = leader.is_some_and(|leader| (1..=members).contains(&leader));
                assert_eq!(picture.lines.len() as u64, if leads { members - 1 } else { 0 });
                let mut places: Vec<_> = picture.boxes.iter().map(|one| (one.x, one.y)).collect();
                assert!(
                    places
                        .iter()
                        .all(|(x, y)| x + WIDTH <= picture.width && y + HEIGHT <= picture.height + GAP)
                );
                places.sort_unstable();
                places.dedup();
                assert_eq!(places.len() as u64, members, "none lies on another");
            }
        }
    }

    #[test]
    fn who_does_not_answer_is_drawn_and_told_so() {
        let picture = Picture::of(&status(3, Some(1)), |_| "Voter");
        assert!(picture.told.contains("node-2 with a long name does not answer"), "{}", picture.told);
        let looks: Vec<_> = picture.boxes.iter().map(|one| (one.look, one.mark)).collect();
        assert_eq!(looks, [("leads", "★"), ("bad", "×"), ("good", "✓")]);
        assert_eq!(picture.boxes[1].name, "node-2 with a lon…");
    }
}

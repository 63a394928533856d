//! The cluster as a diagram: the leader on top, the other members below, and a line to each that shows its health. This
//! module computes only positions and labels. The template draws them, and the style sheet colours them.

use passquorum_domain::ports::{ClusterStatus, MemberStatus};
use passquorum_domain::projections::findings::MemberHealth;
use passquorum_domain::types::ids::NodeId;

const MARGIN: usize = 12;
/// The width of a member's box.
pub const BOX_WIDTH: usize = 176;
/// The height of a member's box.
pub const BOX_HEIGHT: usize = 92;
pub const BOX_GAP: usize = 20;
const LEADER_GAP: usize = 64;
const BOXES_PER_ROW: usize = 4;
/// How many characters of a name fit in a box.
const MAX_NAME_LEN: usize = 17;

/// The diagram, in SVG user units.
pub struct ClusterDiagram {
    pub width: usize,
    pub height: usize,
    /// The text alternative for screen readers.
    pub told: String,
    pub boxes: Vec<MemberBox>,
    pub lines: Vec<DiagramEdge>,
}

pub struct MemberBox {
    pub x: usize,
    pub y: usize,
    pub name: String,
    pub(crate) role: String,
    pub(crate) standing: String,
    /// A symbol that means the same as `look`, for colour-blind readers.
    pub mark: &'static str,
    pub look: &'static str,
}

/// A line from the leader to a member.
pub struct DiagramEdge {
    pub(crate) from: (usize, usize),
    pub(crate) to: (usize, usize),
    pub(crate) look: &'static str,
}

fn style(standing: MemberHealth) -> (&'static str, &'static str) {
    match standing {
        MemberHealth::Leader => ("leads", "★"),
        MemberHealth::LeaderWithoutQuorum => ("bad", "!"),
        MemberHealth::InSync => ("good", "✓"),
        MemberHealth::Lagging(_) => ("warn", "!"),
        MemberHealth::Unresponsive => ("bad", "×"),
        MemberHealth::Unknown => ("unknown", "?"),
    }
}

fn words(standing: MemberHealth) -> String {
    match standing {
        MemberHealth::Lagging(lag) => format!("{lag} entries behind"),
        other => other.as_str().to_owned(),
    }
}

fn shortened(name: &str) -> String {
    match name.char_indices().nth(MAX_NAME_LEN) {
        Some((end, _)) => format!("{}…", name.get(..end).unwrap_or(name)),
        None => name.to_owned(),
    }
}

impl ClusterDiagram {
    /// Whether the diagram is too wide to be legible on a phone, which then shows a part at a time.
    pub(crate) fn is_wide(&self) -> bool {
        self.width > 2 * (BOX_WIDTH + BOX_GAP) + 2 * MARGIN
    }

    /// Lays out the diagram. `role_of` returns the label of a member's role.
    pub fn of(status: &ClusterStatus, role_of: impl Fn(NodeId) -> &'static str) -> Self {
        let (above, below): (Vec<_>, Vec<_>) = status.members.iter().partition(|member| member.leader);
        let columns = below.len().clamp(1, BOXES_PER_ROW);
        let inner = columns * BOX_WIDTH + (columns - 1) * BOX_GAP;
        let middle = MARGIN + inner / 2;
        let floor = if above.is_empty() { MARGIN } else { MARGIN + BOX_HEIGHT + LEADER_GAP };
        let mut picture = Self {
            width: inner + 2 * MARGIN,
            height: floor + below.len().div_ceil(BOXES_PER_ROW) * (BOX_HEIGHT + BOX_GAP),
            told: String::new(),
            boxes: Vec::new(),
            lines: Vec::new(),
        };
        let mut told = Vec::new();
        let mut put = |member: &MemberStatus, x: usize, y: usize| {
            let standing = MemberHealth::of(member, status);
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
            put(leader, middle - BOX_WIDTH / 2, MARGIN);
        }
        for (row, members) in below.chunks(BOXES_PER_ROW).enumerate() {
            let taken = members.len() * BOX_WIDTH + (members.len() - 1) * BOX_GAP;
            let left = middle - taken / 2;
            let y = floor + row * (BOX_HEIGHT + BOX_GAP);
            for (column, member) in members.iter().enumerate() {
                let x = left + column * (BOX_WIDTH + BOX_GAP);
                let look = put(member, x, y);
                if !above.is_empty() {
                    let from = (middle, MARGIN + BOX_HEIGHT);
                    let to = (x + BOX_WIDTH / 2, y);
                    picture.lines.push(DiagramEdge { from, to, look });
                }
            }
        }
        picture.told = told.join("; ");
        picture
    }
}

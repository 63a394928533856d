//! The cluster as a diagram: the leader on top, the other members below, and a line to each that shows its health. This
//! module computes only positions and labels. The template draws them, and the style sheet colours them.

use passquorum_domain::ports::{ClusterStatus, MemberStatus};
use passquorum_domain::projections::findings::MemberStanding;
use passquorum_domain::types::ids::NodeId;

const MARGIN: usize = 12;
/// The width of a member's box.
pub const WIDTH: usize = 176;
/// The height of a member's box.
pub const HEIGHT: usize = 92;
pub const GAP: usize = 20;
const FALL: usize = 64;
const IN_A_ROW: usize = 4;
/// How many characters of a name fit in a box.
const LONGEST_NAME: usize = 17;

/// The diagram, in SVG user units.
pub struct Picture {
    pub width: usize,
    pub height: usize,
    /// The text alternative for screen readers.
    pub told: String,
    pub boxes: Vec<MemberBox>,
    pub lines: Vec<Line>,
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
pub struct Line {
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
    pub fn of(status: &ClusterStatus, role_of: impl Fn(NodeId) -> &'static str) -> Self {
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
                    let from = (middle, MARGIN + HEIGHT);
                    let to = (x + WIDTH / 2, y);
                    picture.lines.push(Line { from, to, look });
                }
            }
        }
        picture.told = told.join("; ");
        picture
    }
}

//! The cluster as a diagram: the leader on top, the other members below, and a line to each that shows its health. This
//! module computes only positions and labels. The template draws them, and the style sheet colours them.

use passquorum_domain::ports::{ClusterStatus, MemberStatus};
use passquorum_domain::projections::findings::{MemberHealth, describe_lag};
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
    pub alt_text: String,
    pub boxes: Vec<MemberBox>,
    pub lines: Vec<DiagramEdge>,
}

pub struct MemberBox {
    pub x: usize,
    pub y: usize,
    pub name: String,
    pub(crate) role: String,
    pub(crate) health: String,
    /// A symbol that means the same as `css_class`, for colour-blind readers.
    pub symbol: &'static str,
    pub css_class: &'static str,
}

/// A line from the leader to a member.
pub struct DiagramEdge {
    pub(crate) from: (usize, usize),
    pub(crate) to: (usize, usize),
    pub(crate) css_class: &'static str,
}

fn health_style(health: MemberHealth) -> (&'static str, &'static str) {
    match health {
        MemberHealth::Leader => ("leads", "★"),
        MemberHealth::LeaderWithoutQuorum => ("bad", "!"),
        MemberHealth::InSync => ("good", "✓"),
        MemberHealth::Lagging(_) => ("warn", "!"),
        MemberHealth::Unresponsive => ("bad", "×"),
        MemberHealth::Unknown => ("unknown", "?"),
    }
}

fn health_label(health: MemberHealth) -> String {
    match health {
        MemberHealth::Lagging(lag) => describe_lag(lag),
        other => other.as_str().to_owned(),
    }
}

fn truncate_name(name: &str) -> String {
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
    pub fn layout(status: &ClusterStatus, role_of: impl Fn(NodeId) -> &'static str) -> Self {
        let (leaders, followers): (Vec<_>, Vec<_>) = status.members.iter().partition(|member| member.leader);
        let columns = followers.len().clamp(1, BOXES_PER_ROW);
        let inner_width = columns * BOX_WIDTH + (columns - 1) * BOX_GAP;
        let middle = MARGIN + inner_width / 2;
        let followers_y = if leaders.is_empty() { MARGIN } else { MARGIN + BOX_HEIGHT + LEADER_GAP };
        let mut diagram = Self {
            width: inner_width + 2 * MARGIN,
            height: followers_y + followers.len().div_ceil(BOXES_PER_ROW) * (BOX_HEIGHT + BOX_GAP),
            alt_text: String::new(),
            boxes: Vec::new(),
            lines: Vec::new(),
        };
        let mut descriptions = Vec::new();
        let mut add_box = |member: &MemberStatus, x: usize, y: usize| {
            let health = MemberHealth::for_member(member, status);
            let (css_class, symbol) = health_style(health);
            let health = health_label(health);
            descriptions.push(format!("{} {health}", member.name));
            let suffix = if member.id == status.node { ", this one" } else { "" };
            diagram.boxes.push(MemberBox {
                x,
                y,
                name: truncate_name(&member.name),
                role: format!("Node {}, {}{suffix}", member.id, role_of(member.id).to_lowercase()),
                health,
                symbol,
                css_class,
            });
            css_class
        };
        for leader in &leaders {
            add_box(leader, middle - BOX_WIDTH / 2, MARGIN);
        }
        for (row, members) in followers.chunks(BOXES_PER_ROW).enumerate() {
            let row_width = members.len() * BOX_WIDTH + (members.len() - 1) * BOX_GAP;
            let left = middle - row_width / 2;
            let y = followers_y + row * (BOX_HEIGHT + BOX_GAP);
            for (column, member) in members.iter().enumerate() {
                let x = left + column * (BOX_WIDTH + BOX_GAP);
                let css_class = add_box(member, x, y);
                if !leaders.is_empty() {
                    let from = (middle, MARGIN + BOX_HEIGHT);
                    let to = (x + BOX_WIDTH / 2, y);
                    diagram.lines.push(DiagramEdge { from, to, css_class });
                }
            }
        }
        diagram.alt_text = descriptions.join("; ");
        diagram
    }
}

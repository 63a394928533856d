//! Tells the mirror's own outdated objects from what others have written, and reports the latter.

use passquorum_domain::ports::ContainerContent;
use passquorum_domain::ports::connection_point::{ConnectionPoint, ExistingPoint};
use passquorum_domain::projections::mirror::has_same_projection;
use passquorum_domain::state::RealmState;
use std::sync::Arc;

/// The most characters of a found value that are reported.
const MAX_FOUND_CHARS: usize = 1000;

/// Another writer's change that the mirror has undone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MirrorRepair {
    pub object: String,
    /// What the object held; `None` if it was deleted.
    pub found: Option<String>,
}

/// What a leader remembers between the rounds of one term.
pub(super) struct MirrorObserver<'a> {
    report: &'a (dyn Fn(MirrorRepair) + Sync),
    state: Option<Arc<RealmState>>,
    /// Whether the container has shown this state before. Only then is a difference another writer's work.
    pub(super) container_was_current: bool,
    /// The same for the points.
    pub(super) points_were_current: bool,
}

impl<'a> MirrorObserver<'a> {
    pub(super) fn new(report: &'a (dyn Fn(MirrorRepair) + Sync)) -> Self {
        Self { report, state: None, container_was_current: false, points_were_current: false }
    }

    pub(super) fn begin_round(&mut self, state: &Arc<RealmState>) {
        let before = self.state.replace(Arc::clone(state));
        let is_same = before.is_some_and(|before| has_same_projection(&before, state));
        self.container_was_current &= is_same;
        self.points_were_current &= is_same;
    }

    pub(super) fn record_container_write(&self, found: Option<&ContainerContent>) {
        if self.container_was_current {
            let found = found.map(|found| {
                shorten(&format!(
                    "fence {}; {}",
                    found.fence,
                    String::from_utf8_lossy(found.document.as_bytes())
                ))
            });
            (self.report)(MirrorRepair { object: "storage container".to_owned(), found });
        }
    }

    pub(super) fn record_point_write(&self, found: Option<&ExistingPoint>, point: &ConnectionPoint) {
        if self.points_were_current && found.is_none_or(|found| !found.matches(point)) {
            let object = format!("service connection point of node {}", point.node);
            (self.report)(MirrorRepair { object, found: found.map(describe_point) });
        }
    }

    pub(super) fn record_point_removal(&self, found: &ExistingPoint) {
        if self.points_were_current {
            let object = "list of service connection points".to_owned();
            (self.report)(MirrorRepair { object, found: Some(describe_point(found)) });
        }
    }
}

fn describe_point(point: &ExistingPoint) -> String {
    shorten(&format!("{}; {}; {}", point.bindings.join(" "), point.keywords.join(" "), point.dn))
}

fn shorten(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(MAX_FOUND_CHARS).collect()
}

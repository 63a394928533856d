//! When a patch or a part of a tree means an object of the configuration: by its id, else by its name, else by its kind.

use passquorum_text::fold_case;
use serde_json::Value;

const NAME_MEMBERS: [&str; 6] = ["name", "alias", "text", "group", "address", "host"];

/// What an item of a list is called, without differences of case.
#[derive(Debug, Clone)]
pub struct ObjectIdentity {
    id: Option<String>,
    name: Option<String>,
    kind: Option<String>,
}

/// The strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Likeness {
    /// Tells an object from a copy that still has its id.
    IdAndName,
    Id,
    Name,
    Kind,
}

impl ObjectIdentity {
    #[must_use]
    pub fn of(item: &Value) -> Self {
        let text = |member: &str| item.get(member)?.as_str().map(fold_case);
        let variant = item.get("rule").unwrap_or(item).as_object().filter(|members| members.len() == 1);
        // A question's kind does not count: a reworded question must not get the answers to another one.
        let workflow_kind = text("kind").filter(|kind| kind != "custom" && item.get("activities").is_some());
        let kind = workflow_kind
            .or_else(|| Some(format!("{}/{}", text("template")?, text("language")?)))
            .or_else(|| text("connection").filter(|_| item.get("group").is_none()))
            .or_else(|| variant?.keys().next().map(|tag| fold_case(tag)));
        Self { id: text("id"), name: NAME_MEMBERS.into_iter().find_map(text), kind }
    }

    /// The key of a patch may be any of the three.
    pub(super) fn from_key(key: &str) -> Self {
        let key = Some(fold_case(key));
        Self { id: key.clone(), name: key.clone(), kind: key }
    }

    pub(super) fn is_anonymous(&self) -> bool {
        self.id.is_none() && self.name.is_none()
    }

    pub(super) fn likeness(&self, other: &Self) -> Option<Likeness> {
        let shares = |own: &Option<String>, other| own.is_some() && own == other;
        match (shares(&self.id, &other.id), shares(&self.name, &other.name)) {
            (true, true) => Some(Likeness::IdAndName),
            (true, false) => Some(Likeness::Id),
            (false, true) => Some(Likeness::Name),
            (false, false) => shares(&self.kind, &other.kind).then_some(Likeness::Kind),
        }
    }

    /// For each of `theirs`, the position of the same object in `ours`. No position is given twice.
    #[must_use]
    pub fn pair(theirs: &[Self], ours: &[Self]) -> Vec<Option<usize>> {
        let mut candidates = Vec::new();
        for (from, their) in theirs.iter().enumerate() {
            candidates.extend(
                ours.iter().enumerate().filter_map(|(to, our)| Some((their.likeness(our)?, from, to))),
            );
        }
        candidates.sort_unstable();
        let mut pairs = vec![None; theirs.len()];
        for (_, from, to) in candidates {
            if !pairs.contains(&Some(to))
                && let Some(pair) = pairs.get_mut(from)
            {
                pair.get_or_insert(to);
            }
        }
        pairs
    }
}

//! Gives an id to each object that a patch or a tree writes without one.

use super::identity::ObjectIdentity;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

/// The lists whose objects have a UUID.
pub(super) const ID_LISTS: [&str; 4] = ["policies", "questions", "webhooks", "workflows"];

/// An object takes the id of the same one in `current`. A new one's id follows from `seed` and its place, so a plan shows the id that is
/// saved. A seed with the revision keeps it from being that of a removed object.
pub fn complete_ids(written: &mut Value, current: &Value, seed: &str) {
    for (key, member) in written.as_object_mut().into_iter().flatten() {
        let (current, seed) = (current.get(key).unwrap_or(&Value::Null), format!("{seed}/{key}"));
        match member {
            Value::Array(items) if ID_LISTS.contains(&key.as_str()) => complete_list(items, current, &seed),
            other => complete_ids(other, current, &seed),
        }
    }
}

fn complete_list(items: &mut [Value], current: &Value, seed: &str) {
    let current = current.as_array().map_or(&[][..], Vec::as_slice);
    let identities = |list: &[Value]| list.iter().map(ObjectIdentity::of).collect::<Vec<_>>();
    let positions = ObjectIdentity::pair(&identities(items), &identities(current));
    for (index, (item, position)) in items.iter_mut().zip(positions).enumerate() {
        let same = position.and_then(|position| current.get(position)).unwrap_or(&Value::Null);
        let seed = format!("{seed}/{index}");
        if let Value::Object(members) = item {
            members
                .entry("id")
                .or_insert_with(|| same.get("id").cloned().unwrap_or_else(|| derive_id(&seed)));
        }
        complete_ids(item, same, &seed);
    }
}

fn derive_id(seed: &str) -> Value {
    let bytes = Sha256::digest(seed.as_bytes()).first_chunk().copied().unwrap_or_default();
    json!(uuid::Builder::from_random_bytes(bytes).into_uuid())
}

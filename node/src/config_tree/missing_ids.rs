//! Gives an id to each object that the files of a tree write without one.

use super::{ConfigTree, PASSWORDS_FILE, WEBHOOKS_FILE};
use passquorum_domain::config::{ObjectIdentity, RealmConfig, complete_ids};
use serde_json::{Value, json};

impl ConfigTree {
    /// Only files that lack an id are rewritten.
    pub(super) fn with_ids(&self, current: &RealmConfig) -> Self {
        let realm = json!(current);
        let complete = |path: &str| {
            let (list, same) = self.find_place(path, &realm)?;
            let file = self.read_json(path)?;
            let mut written = list.map_or_else(|| file.clone(), |list| json!({ list: [file] }));
            complete_ids(&mut written, same, &format!("{}/{path}", current.revision));
            let written = list.map_or(Some(&written), |list| written.get(list)?.get(0))?;
            let table =
                serde_json::from_value::<toml::Table>(written.clone()).ok().filter(|_| *written != file)?;
            toml::to_string(&table).ok()
        };
        Self(
            self.0
                .iter()
                .map(|(path, text)| (path.clone(), complete(path).unwrap_or_else(|| text.clone())))
                .collect(),
        )
    }

    fn read_json(&self, path: &str) -> Option<Value> {
        Some(json!(self.0.get(path)?.parse::<toml::Table>().ok()?))
    }

    /// The list of which the file is one item, if any, and the part of the realm that holds that list or the file's lists.
    fn find_place<'r>(&self, path: &str, realm: &'r Value) -> Option<(Option<&'static str>, &'r Value)> {
        let part = |owner: Option<&'r Value>, pointer: &str| {
            owner.and_then(|owner| owner.pointer(pointer)).unwrap_or(&Value::Null)
        };
        let policy = |folder: &str| {
            let written = ObjectIdentity::of(&self.read_json(&format!("policies/{folder}/policy.toml"))?);
            let policies = realm.get("policies")?.as_array()?;
            let ours: Vec<_> = policies.iter().map(ObjectIdentity::of).collect();
            policies.get((*ObjectIdentity::pair(&[written], &ours).first()?)?)
        };
        Some(match path.split('/').collect::<Vec<_>>().as_slice() {
            [WEBHOOKS_FILE] => (None, part(Some(realm), "/general")),
            [PASSWORDS_FILE] => (None, part(Some(realm), "/general/passwords")),
            ["policies", _, "policy.toml"] => (Some("policies"), realm),
            ["policies", folder, "questions.toml"] => (None, part(policy(folder), "/qa")),
            ["policies", folder, "workflows", _] => (Some("workflows"), part(policy(folder), "")),
            _ => return None,
        })
    }
}

//! Lays parts of any realm's tree over this realm's tree. An object takes the id of its namesake here, so that stored secrets,
//! roles and users' answers still belong to it.

use super::content::deserialize_file;
use super::files::TreeFile;
use super::write::serialize_file;
use super::{ConfigTree, ParseTreeError, TREE_FILE, TreeProblem};
use std::collections::{BTreeMap, BTreeSet};
use toml::{Table, Value};
use uuid::Uuid;

const PART_HINT: &str = "the tree has no such part; name a folder as policies/NAME, connections/NAME.toml, or a file such as mail.toml";

/// The texts of one part, by what follows the part's path.
type PartFiles = BTreeMap<String, String>;

fn problem(file: &str, message: impl Into<String>) -> TreeProblem {
    TreeProblem { file: file.to_owned(), line: None, message: message.into() }
}

impl ConfigTree {
    /// This tree with these parts of `source`. In their files, the keys in `keep` stay as they are here.
    pub fn with_parts(
        self,
        source: &Self,
        parts: &[String],
        keep: &[String],
    ) -> Result<Self, ParseTreeError> {
        self.merge_parts(source, parts, keep).map_err(|problem| ParseTreeError(vec![problem]))
    }

    fn merge_parts(mut self, source: &Self, parts: &[String], keep: &[String]) -> Result<Self, TreeProblem> {
        let mut head: TreeFile = deserialize_file(TREE_FILE, self.text(TREE_FILE)?)?;
        let mut kept = BTreeSet::new();
        for part in parts {
            let part = part.trim_end_matches('/');
            let target = self.find_target(&mut head, source, part)?;
            let old = self.part_files(&target);
            let new = source.part_files(part);
            let ids = match_ids(list_objects(part, &new)?, list_objects(&target, &old)?);
            for rest in old.keys() {
                self.0.remove(&format!("{target}{rest}"));
            }
            for (rest, mut text) in new {
                let path = format!("{target}{rest}");
                for (theirs, ours) in &ids {
                    text = text.replace(theirs.as_str(), ours);
                }
                if let Some(old_text) = old.get(&rest) {
                    text = keep_keys(&path, text, old_text, keep, &mut kept)?;
                }
                self.0.insert(path, text);
            }
        }
        // A mistyped key would let the other realm's value through.
        if let Some(key) = keep.iter().find(|key| !kept.contains(*key)) {
            return Err(problem(
                key,
                "--keep found this key in no file that both the part and the realm have. For a new policy, leave it out and edit the value in the tree",
            ));
        }
        let head = serialize_file("", &head).map_err(|error| problem(TREE_FILE, error.to_string()))?;
        self.0.insert(TREE_FILE.to_owned(), head);
        Ok(self)
    }

    fn text(&self, path: &str) -> Result<&str, TreeProblem> {
        self.0.get(path).map(String::as_str).ok_or_else(|| problem(path, PART_HINT))
    }

    fn part_files(&self, part: &str) -> PartFiles {
        let files = self
            .0
            .iter()
            .filter_map(|(path, text)| Some((path.strip_prefix(part)?.to_owned(), text.clone())));
        files.filter(|(rest, _)| rest.is_empty() || rest.starts_with('/')).collect()
    }

    fn object_name(&self, path: &str) -> Result<String, TreeProblem> {
        let table: Table = deserialize_file(path, self.text(path)?)?;
        Ok(name_of(&table).unwrap_or_default().to_owned())
    }

    /// The path of a part in this tree. A new policy or connection is listed last.
    fn find_target(&self, head: &mut TreeFile, source: &Self, part: &str) -> Result<String, TreeProblem> {
        let (folder, stem) = part.split_once('/').unwrap_or(("", part));
        let (listed, extension, main_file) = match folder {
            "policies" if !stem.contains('/') => (&mut head.policies, "", "/policy.toml"),
            "connections" => (&mut head.connections, ".toml", ""),
            "" if part != TREE_FILE && source.0.contains_key(part) => return Ok(part.to_owned()),
            _ => return Err(problem(part, PART_HINT)),
        };
        let name = source.object_name(&format!("{part}{main_file}"))?;
        for known in listed.iter() {
            let target = format!("{folder}/{known}{extension}");
            if passquorum_text::eq_folded(&self.object_name(&format!("{target}{main_file}"))?, &name) {
                return Ok(target);
            }
        }
        let mut stem = stem.trim_end_matches(".toml").to_owned();
        while listed.contains(&stem) {
            stem.push_str("-new");
        }
        let target = format!("{folder}/{stem}{extension}");
        listed.push(stem);
        Ok(target)
    }
}

fn name_of(table: &Table) -> Option<&str> {
    ["name", "alias", "text"].into_iter().find_map(|key| table.get(key)?.as_str())
}

struct TreeObject {
    id: String,
    /// With the list that holds it.
    name: String,
}

fn list_objects(part: &str, files: &PartFiles) -> Result<Vec<TreeObject>, TreeProblem> {
    let mut objects = Vec::new();
    for (rest, text) in files {
        let table: Table = deserialize_file(&format!("{part}{rest}"), text)?;
        let list = if rest.starts_with("/workflows/") { "workflows" } else { "" };
        collect_objects(&Value::Table(table), list, &mut objects);
    }
    Ok(objects)
}

fn collect_objects(value: &Value, list: &str, objects: &mut Vec<TreeObject>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_objects(item, list, objects)),
        Value::Table(table) => {
            let id = table.get("id").and_then(Value::as_str).filter(|id| Uuid::parse_str(id).is_ok());
            // A policy has each built-in workflow once, whatever its name.
            let kind = table
                .get("kind")
                .and_then(Value::as_str)
                .filter(|kind| list == "workflows" && *kind != "custom");
            if let Some((id, name)) = id.zip(kind.or(name_of(table))) {
                objects.push(TreeObject { id: id.to_owned(), name: format!("{list}/{name}") });
            }
            for (key, member) in table {
                collect_objects(member, &format!("{list}.{key}"), objects);
            }
        }
        _ => {}
    }
}

/// Pairs their ids with ours. An id that both have stays, also if its object was renamed.
fn match_ids(theirs: Vec<TreeObject>, ours: Vec<TreeObject>) -> Vec<(String, String)> {
    let (shared, mut free): (Vec<_>, Vec<_>) =
        ours.into_iter().partition(|our| theirs.iter().any(|their| their.id == our.id));
    let mut pairs = Vec::new();
    for their in theirs.into_iter().filter(|their| shared.iter().all(|our| our.id != their.id)) {
        if let Some(index) = free.iter().position(|our| passquorum_text::eq_folded(&our.name, &their.name)) {
            pairs.push((their.id, free.remove(index).id));
        }
    }
    pairs
}

/// Adds the keys that either text has to `kept`. Without any the text stays, so that problems name its lines.
fn keep_keys(
    path: &str,
    text: String,
    old_text: &str,
    keys: &[String],
    kept: &mut BTreeSet<String>,
) -> Result<String, TreeProblem> {
    let mut table: Table = deserialize_file(path, &text)?;
    let old: Table = deserialize_file(path, old_text)?;
    let found: Vec<String> = keys.iter().filter(|key| copy_key(&mut table, &old, key)).cloned().collect();
    if found.is_empty() {
        return Ok(text);
    }
    kept.extend(found);
    toml::to_string(&table).map_err(|error| problem(path, error.to_string()))
}

/// Returns whether either table had the key.
fn copy_key(table: &mut Table, old: &Table, key: &str) -> bool {
    let Some((first, rest)) = key.split_once('.') else {
        let Some(value) = old.get(key) else { return table.remove(key).is_some() };
        table.insert(key.to_owned(), value.clone());
        return true;
    };
    let [mut inner, old_inner] =
        [&*table, old].map(|outer| outer.get(first).and_then(Value::as_table).cloned().unwrap_or_default());
    let is_found = copy_key(&mut inner, &old_inner, rest);
    if is_found {
        table.insert(first.to_owned(), Value::Table(inner));
    }
    is_found
}

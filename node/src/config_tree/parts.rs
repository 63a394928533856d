//! Lays parts of any realm's tree over this realm's tree. An object takes the id of the same object here, so that stored secrets,
//! roles and users' answers still belong to it.

use super::content::deserialize_file;
use super::files::TreeFile;

use super::write::serialize_file;
use super::{ConfigTree, ParseTreeError, ParsedTree, TREE_FILE, TreeProblem};
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::config::{ObjectIdentity, RealmConfig};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use toml::{Table, Value};
use uuid::Uuid;

const PART_HINT: &str = "the tree has no such part; name a folder as policies/NAME, connections/NAME.toml, or a file such as mail.toml";
/// The values of a policy that belong to one realm. `--keep` takes them even if neither realm sets them.
const LOCAL_KEYS: [&str; 2] = ["helpdesk.groups", "first_password.address"];
const POLICY_FILE: &str = "/policy.toml";

fn problem(file: &str, message: impl Into<String>) -> TreeProblem {
    TreeProblem { file: file.to_owned(), line: None, message: message.into() }
}

/// One file of a part.
struct PartFile {
    /// What follows the part's path.
    rest: String,
    text: String,
    table: Table,
}

/// A policy or a connection of the source.
struct ListedPart {
    path: String,
    name: Option<String>,
    /// The position of the same object in the realm.
    position: Option<usize>,
}

impl ConfigTree {
    /// The present configuration with these parts of this tree. In their files, the keys in `keep` stay as they are in the realm.
    pub fn parse_parts(
        &self,
        current: &RealmConfig,
        parts: &[String],
        keep: &[String],
        defaults: Option<SafeDefaults>,
    ) -> Result<ParsedTree, ParseTreeError> {
        let (merged, originals) = self
            .merge_parts(current, parts, keep, defaults)
            .map_err(|problem| ParseTreeError(vec![problem]))?;
        merged.parse(current, defaults).map_err(|error| error.with_lines_of(&originals, &merged))
    }

    /// Also returns the former text of each file that `keep` has rewritten.
    fn merge_parts(
        &self,
        current: &RealmConfig,
        parts: &[String],
        keep: &[String],
        defaults: Option<SafeDefaults>,
    ) -> Result<(Self, BTreeMap<String, String>), TreeProblem> {
        let parts = parts.iter().map(|part| self.find_part(part)).collect::<Result<Vec<_>, _>>()?;
        let mut listed = self.pair_parts(
            "policies/",
            POLICY_FILE,
            current.policies.iter().map(|policy| json!({ "id": policy.id, "name": policy.name })),
        );
        listed.extend(
            self.pair_parts(
                "connections/",
                "",
                current
                    .connections
                    .iter()
                    .map(|connection| json!({ "id": connection.id, "alias": connection.alias })),
            ),
        );
        listed.retain(|listed| parts.contains(&listed.path.as_str()));
        let renamed = with_new_names(current, &listed, keep);
        let ours =
            Self::from_config(&renamed, defaults).map_err(|error| problem(TREE_FILE, error.to_string()))?;
        let mut head: TreeFile =
            deserialize_file(TREE_FILE, ours.0.get(TREE_FILE).map_or("", String::as_str))?;
        let mut merged = ours.clone();
        let (mut seen, mut kept, mut originals) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
        for part in parts.into_iter().filter(|part| seen.insert(*part)) {
            let new = self.part_files(part)?;
            let position =
                listed.iter().find(|listed| listed.path == part).and_then(|listed| listed.position);
            let (replaced, target) = place_part(&mut head, part, position);
            let old = replaced.as_deref().map(|path| ours.part_files(path)).transpose()?.unwrap_or_default();
            for (path, file) in replaced.iter().flat_map(|path| old.iter().map(move |file| (path, file))) {
                merged.0.remove(&format!("{path}{}", file.rest));
            }
            let ids = match_ids(&new, &old);
            for PartFile { rest, text, .. } in new {
                let path = format!("{target}{rest}");
                let mut text = ids.iter().fold(text, |text, (theirs, ours)| text.replace(theirs, ours));
                let mut table: Table = deserialize_file(&path, &text)?;
                let id = table.get("id").cloned();
                let is_same = |old: &&PartFile| {
                    old.table.get("id") == id.as_ref() && (id.is_some() || old.rest == rest)
                };
                let old = old.iter().find(is_same);
                let found: Vec<_> = keep
                    .iter()
                    .filter(|key| old.is_some_and(|old| copy_key(&mut table, &old.table, key)))
                    .collect();
                if !found.is_empty() {
                    let rewritten =
                        toml::to_string(&table).map_err(|error| problem(&path, error.to_string()))?;
                    originals.insert(path.clone(), std::mem::replace(&mut text, rewritten));
                }
                kept.extend(found);
                kept.extend(keep.iter().filter(|key| old.is_some() && LOCAL_KEYS.contains(&key.as_str())));
                merged.0.insert(path, text);
            }
        }
        // A mistyped key would let the other realm's value through.
        if let Some(key) = keep.iter().find(|key| !kept.contains(key)) {
            return Err(problem(
                key,
                "--keep found this key in no file that both the part and the realm have. If neither sets it, leave it out. For a new policy, leave it out and edit the value in the tree",
            ));
        }
        let head = serialize_file("", &head).map_err(|error| problem(TREE_FILE, error.to_string()))?;
        merged.0.insert(TREE_FILE.to_owned(), head);
        Ok((merged, originals))
    }

    /// The part's path as this tree spells it.
    fn find_part(&self, typed: &str) -> Result<&str, TreeProblem> {
        let parts = self.0.keys().filter_map(|path| match path.split('/').collect::<Vec<_>>().as_slice() {
            ["policies", _, _] => path.strip_suffix(POLICY_FILE),
            ["connections", _] | [_] if path != TREE_FILE => Some(path.as_str()),
            _ => None,
        });
        let parts: Vec<_> = parts.collect();
        let path = typed.trim_start_matches("./").trim_end_matches('/');
        passquorum_text::find_by_name(&parts, |part| *part, path)
            .copied()
            .ok_or_else(|| problem(typed, PART_HINT))
    }

    /// All objects of the folder take part, so that none takes the place of another that was renamed.
    fn pair_parts(
        &self,
        folder: &str,
        main_file: &str,
        ours: impl Iterator<Item = serde_json::Value>,
    ) -> Vec<ListedPart> {
        let read = |(path, text): (&String, &String)| {
            let path = path
                .strip_suffix(main_file)
                .filter(|path| path.starts_with(folder) && path.matches('/').count() == 1)?;
            Some((path.to_owned(), json!(deserialize_file::<Table>(path, text).ok()?)))
        };
        let files: Vec<_> = self.0.iter().filter_map(read).collect();
        let theirs: Vec<_> = files.iter().map(|(_, file)| ObjectIdentity::of(file)).collect();
        let ours: Vec<_> = ours.map(|object| ObjectIdentity::of(&object)).collect();
        let pairs = files.into_iter().zip(ObjectIdentity::pair(&theirs, &ours));
        let name =
            |file: &serde_json::Value| Some(file.get("name").or(file.get("alias"))?.as_str()?.to_owned());
        pairs.map(|((path, file), position)| ListedPart { path, name: name(&file), position }).collect()
    }

    fn part_files(&self, part: &str) -> Result<Vec<PartFile>, TreeProblem> {
        let mut files = Vec::new();
        for (path, text) in &self.0 {
            if let Some(rest) =
                path.strip_prefix(part).filter(|rest| rest.is_empty() || rest.starts_with('/'))
            {
                files.push(PartFile {
                    rest: rest.to_owned(),
                    text: text.clone(),
                    table: deserialize_file(path, text)?,
                });
            }
        }
        Ok(files)
    }
}

/// The realm's other files refer to policies and connections by name, so they must be written with the new ones.
fn with_new_names(current: &RealmConfig, parts: &[ListedPart], keep: &[String]) -> RealmConfig {
    let mut config = current.clone();
    for ListedPart { path, name, position } in parts {
        let Some((name, position)) = name.as_ref().zip(*position) else { continue };
        let (key, old_name) = if path.starts_with("policies/") {
            ("name", config.policies.get_mut(position).map(|policy| &mut policy.name))
        } else {
            ("alias", config.connections.get_mut(position).map(|connection| &mut connection.alias))
        };
        if let Some(old_name) = old_name.filter(|_| keep.iter().all(|kept| kept != key)) {
            old_name.clone_from(name);
        }
    }
    config
}

/// Lists a part in the place of the same object, or else last. Returns the path that it replaces, and its new one: that of the
/// source if it is free, so that problems name the right files.
fn place_part(head: &mut TreeFile, part: &str, position: Option<usize>) -> (Option<String>, String) {
    let (folder, stem, stems, extension) = match part.split_once('/') {
        Some((folder @ "policies", stem)) => (folder, stem, &mut head.policies, ""),
        Some((folder, file)) => (folder, file.trim_end_matches(".toml"), &mut head.connections, ".toml"),
        None => return (Some(part.to_owned()), part.to_owned()),
    };
    let path = |stem: &str| format!("{folder}/{stem}{extension}");
    let replaced = position.map(|position| path(&stems.remove(position)));
    let mut stem = stem.to_owned();
    while stems.contains(&stem) {
        stem.push_str("-new");
    }
    let target = path(&stem);
    stems.insert(position.unwrap_or(stems.len()), stem);
    (replaced, target)
}

/// The objects that have a UUID, with that id, by the list that holds them.
type ObjectLists = BTreeMap<String, (Vec<ObjectIdentity>, Vec<String>)>;

fn collect_objects(value: &serde_json::Value, list: &str, lists: &mut ObjectLists) {
    if let Some(id) = value.get("id").and_then(|id| id.as_str()).filter(|id| Uuid::parse_str(id).is_ok()) {
        let (identities, ids) = lists.entry(list.to_owned()).or_default();
        identities.push(ObjectIdentity::of(value));
        ids.push(id.to_owned());
    }
    value.as_array().into_iter().flatten().for_each(|item| collect_objects(item, list, lists));
    for (key, member) in value.as_object().into_iter().flatten() {
        collect_objects(member, &format!("{list}.{key}"), lists);
    }
}

/// Pairs their ids with ours.
fn match_ids(theirs: &[PartFile], ours: &[PartFile]) -> Vec<(String, String)> {
    let [theirs, ours] = [theirs, ours].map(|files| {
        let mut lists = ObjectLists::new();
        for file in files {
            let list = if file.rest.starts_with("/workflows/") { "workflows" } else { "" };
            collect_objects(&json!(file.table), list, &mut lists);
        }
        lists
    });
    let mut pairs = Vec::new();
    for (list, (their_identities, their_ids)) in theirs {
        let Some((our_identities, our_ids)) = ours.get(&list) else { continue };
        let positions = ObjectIdentity::pair(&their_identities, our_identities);
        pairs.extend(
            their_ids
                .into_iter()
                .zip(positions)
                .filter_map(|(id, position)| Some((id, our_ids.get(position?)?.clone()))),
        );
    }
    pairs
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

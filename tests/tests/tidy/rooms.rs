//! The rooms of a crate are the modules that its `lib.rs` declares. They must be few enough to remember, and have no
//! dependency cycle.

use crate::workspace::{Source, root, sources};
use std::collections::{BTreeMap, BTreeSet};

/// The folders of the crates to which these rules apply.
const ROOMED: [&str; 14] = [
    "ad-sync",
    "containment",
    "controller/local",
    "controller/windows",
    "factors",
    "node",
    "raft",
    "raft/domain",
    "rules",
    "samr",
    "sites",
    "sites/engine",
    "storage",
    "text",
];

/// The most rooms that a crate has.
const MOST: usize = 12;

/// Modules that only serve tests do not count as rooms.
const FOR_TESTS: [&str; 2] = ["fuzzing", "planted"];

/// Each room of a crate, with the other rooms that it uses.
type Rooms = BTreeMap<String, BTreeSet<String>>;

fn rooms(folder: &str, sources: &[Source]) -> Rooms {
    let start = format!("{folder}/src/");
    let inside = |source: &Source| source.path.strip_prefix(&start).map(str::to_owned);
    let files =
        sources.iter().filter(|source| source.is_rust()).filter_map(|source| Some((inside(source)?, source)));
    let mut rooms = Rooms::new();
    for (path, source) in files {
        let room = path.split(['/', '.']).next().unwrap_or_default().to_owned();
        if ["lib", "main"].contains(&room.as_str()) || FOR_TESTS.contains(&room.as_str()) {
            continue;
        }
        let is_for_tests = path.ends_with("/tests.rs") || path.contains("/tests/");
        let code = source.text.split("#[cfg(test)]\nmod tests").next().filter(|_| !is_for_tests);
        rooms.entry(room).or_default().extend(code.into_iter().flat_map(named));
    }
    let known: BTreeSet<_> = rooms.keys().cloned().collect();
    for (room, names) in &mut rooms {
        names.retain(|name| name != room && known.contains(name));
    }
    rooms
}

/// The modules at the root of the crate that a text names.
fn named(code: &str) -> Vec<String> {
    let lines = code.lines().map(str::trim_start).filter(|line| !line.starts_with("//"));
    let code = lines.collect::<Vec<_>>().join("\n");
    let first =
        |path: &str| path.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or("").to_owned();
    let mut found = Vec::new();
    for rest in code.split("crate::").skip(1) {
        match rest.strip_prefix('{') {
            None => found.push(first(rest)),
            Some(group) => {
                let mut depth = 0_usize;
                let mut is_start = true;
                for (at, letter) in group.char_indices() {
                    match letter {
                        '{' => depth += 1,
                        '}' if depth == 0 => break,
                        '}' => depth -= 1,
                        ',' if depth == 0 => is_start = true,
                        letter if is_start && !letter.is_whitespace() => {
                            found.push(first(group.get(at..).unwrap_or_default()));
                            is_start = false;
                        }
                        _ => {}
                    }
                }
            }
        }
    }
    found
}

/// Finds a dependency cycle among the rooms.
fn circle(rooms: &Rooms) -> Option<Vec<String>> {
    fn walk(rooms: &Rooms, way: &mut Vec<String>, done: &mut BTreeSet<String>) -> Option<Vec<String>> {
        let here = way.last().cloned()?;
        for next in rooms.get(&here).into_iter().flatten() {
            if let Some(start) = way.iter().position(|room| room == next) {
                return Some(way.split_off(start));
            }
            if !done.contains(next) {
                way.push(next.clone());
                if let Some(found) = walk(rooms, way, done) {
                    return Some(found);
                }
                way.pop();
            }
        }
        done.insert(here);
        None
    }
    let mut done = BTreeSet::new();
    rooms.keys().find_map(|room| walk(rooms, &mut vec![room.clone()], &mut done))
}

#[test]
fn a_crate_has_few_rooms_and_no_circle_among_them() {
    let sources = sources();
    let mut wrong = Vec::new();
    for folder in ROOMED {
        let rooms = rooms(folder, &sources);
        assert!(!rooms.is_empty(), "{folder}: no module was found");
        if rooms.len() > MOST {
            let names: Vec<_> = rooms.keys().map(String::as_str).collect();
            wrong.push(format!("{folder}: {} rooms, more than {MOST}: {}", rooms.len(), names.join(", ")));
        }
        if let Some(circle) = circle(&rooms) {
            wrong.push(format!("{folder}: these need one another: {}", circle.join(" -> ")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_circle_and_names_in_a_group_are_found() {
    let names = named("use crate::{a, b::{c, d}, e::F};\n// crate::no\nfn f() { crate::g::h(crate::i::J) }");
    assert_eq!(names, ["a", "b", "e", "g", "i"]);
    let rooms = |arrows: &[(&str, &str)]| {
        let mut rooms = Rooms::new();
        for (from, to) in arrows {
            rooms.entry((*to).to_owned()).or_default();
            rooms.entry((*from).to_owned()).or_default().insert((*to).to_owned());
        }
        rooms
    };
    assert_eq!(circle(&rooms(&[("a", "b"), ("a", "c"), ("b", "c")])), None);
    let found = circle(&rooms(&[("a", "b"), ("b", "c"), ("c", "b")]));
    assert_eq!(found, Some(vec!["b".to_owned(), "c".to_owned()]));
}

/// Crates with few rooms need no map.
const FEW: usize = 5;

#[test]
fn the_map_names_the_rooms_of_each_crate() -> std::io::Result<()> {
    let map = std::fs::read_to_string(root().join("ARCHITECTURE.md"))?;
    let (_, map) = map.split_once("### Rooms\n").unwrap_or_default();
    let (sources, mut wrong) = (sources(), Vec::new());
    for folder in ROOMED {
        let rooms: Vec<_> = rooms(folder, &sources).into_keys().collect();
        let row = map.lines().find_map(|line| line.strip_prefix(&format!("| `{folder}` |")));
        let is_there = |room: &&String| row.is_some_and(|row| row.contains(&format!("`{room}`")));
        let missing: Vec<_> = rooms.iter().filter(|room| !is_there(room)).map(String::as_str).collect();
        if rooms.len() > FEW && !missing.is_empty() {
            wrong.push(format!("{folder}: {}", missing.join(", ")));
        }
    }
    assert!(wrong.is_empty(), "ARCHITECTURE.md does not name these rooms:\n{}", wrong.join("\n"));
    Ok(())
}

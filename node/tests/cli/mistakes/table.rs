//! Reads `calls.txt`.

use super::call::Case;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

pub(super) struct Table {
    pub(super) rows: Vec<Row>,
    pub(super) exempt: BTreeSet<String>,
}

pub(super) struct Row {
    marks: Vec<String>,
    pub(super) given: Vec<String>,
    pub(super) call: String,
}

impl Table {
    pub(super) fn read() -> Self {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cli/mistakes/calls.txt");
        let mut table = Self { rows: Vec::new(), exempt: BTreeSet::new() };
        let mut given = Vec::new();
        for line in std::fs::read_to_string(path).unwrap().lines() {
            match line.split_once(": ").unwrap_or(("", line)) {
                _ if line.is_empty() || line.starts_with('#') => {}
                ("exempt", names) => table.exempt.extend(names.split(", ").map(str::to_owned)),
                ("given", call) => given.push(call.to_owned()),
                (marks, call) => table.rows.push(Row {
                    marks: marks.split_whitespace().map(str::to_owned).collect(),
                    given: std::mem::take(&mut given),
                    call: call.to_owned(),
                }),
            }
        }
        table
    }
}

impl Row {
    pub(super) fn has_mark(&self, mark: &str) -> bool {
        self.marks.iter().any(|other| other == mark)
    }

    /// `route` is a method and a path with parameters in braces.
    pub(super) fn calls_route(&self, route: &str) -> bool {
        let own = self.call.split(" {").next().unwrap();
        let (own, route): (Vec<_>, Vec<_>) = (own.split('/').collect(), route.split('/').collect());
        own.len() == route.len()
            && own.iter().zip(route).all(|(own, part)| *own == part || part.starts_with('{'))
    }

    pub(super) fn cases(&self) -> Vec<Case> {
        // Which values there are does not depend on the variables.
        let build = |case: Case| case.build(&self.call, &BTreeMap::new());
        let whole = build(Case::Whole);
        let fewest = (build(Case::Fewest).to_string() != whole.to_string()).then_some(Case::Fewest);
        fewest.into_iter().chain([Case::Whole]).chain((0..whole.values).map(Case::Mistake)).collect()
    }
}

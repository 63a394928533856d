//! A node serves only from the floor, so only the state and the raise may name a feature level up to it.

use crate::workspace::{modules, root, sources};

/// These modules and those below them replay and raise the lower levels.
const EXEMPT_MODULES: [&str; 3] = ["domain/state", "domain/types/feature_level", "raft/membership/upgrade"];
const COMPARISONS: [&str; 6] = ["<=", ">=", "==", "!=", "<", ">"];

/// The lowest level at which a node serves.
struct Floor {
    number: u32,
    /// The names of the levels up to it.
    constants: Vec<String>,
}

impl Floor {
    fn read() -> Self {
        Self::parse(&std::fs::read_to_string(root().join("domain/src/types/feature_level.rs")).unwrap())
    }

    fn parse(source: &str) -> Self {
        let definitions =
            source.lines().filter_map(|line| line.split_once("const ")?.1.split_once(": Self = Self"));
        let numbered = definitions
            .clone()
            .filter_map(|(name, value)| Some((name, leading_number(value.strip_prefix('(')?)?)));
        let (_, alias) = definitions.clone().find(|(name, _)| *name == "FLOOR").unwrap();
        let (_, number) = numbered.clone().find(|(name, _)| alias == format!("::{name};")).unwrap();
        let constants =
            numbered.filter(|(_, level)| *level <= number).map(|(name, _)| name.to_owned()).collect();
        Self { number, constants }
    }

    /// The places at which this code names a level up to the floor.
    fn mentions(&self, code: &str) -> Vec<String> {
        let code = code.split_whitespace().collect::<Vec<_>>().join(" ").replace(" .", ".");
        let mut found = Vec::new();
        for (_, after) in around(&code, "FeatureLevel::") {
            let name = after.split(is_outside_word).next().unwrap_or_default();
            if self.constants.iter().any(|constant| constant == name) {
                found.push(format!("FeatureLevel::{name}"));
            }
            let number = after.strip_prefix("from(").and_then(leading_number);
            found.extend(
                number
                    .filter(|number| *number <= self.number)
                    .map(|number| format!("FeatureLevel::from({number})")),
            );
        }
        let compared =
            around(&code, ".number()").filter_map(|(before, after)| compared_literal(before, after));
        found.extend(
            compared
                .filter(|number| *number <= self.number)
                .map(|number| format!("a comparison with level {number}")),
        );
        found.extend(code.split(is_outside_word).filter(|word| self.is_named_by(word)).map(str::to_owned));
        found
    }

    /// `start_level` can be the level at which anything starts.
    fn is_named_by(&self, identifier: &str) -> bool {
        let identifier = identifier.to_uppercase();
        let mut ordinals = self.constants.iter().filter(|name| *name != "START");
        identifier.contains("LEVEL") && ordinals.any(|ordinal| identifier.contains(ordinal))
    }
}

fn is_outside_word(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '_'
}

/// The text before and after each occurrence.
fn around<'t>(text: &'t str, part: &'t str) -> impl Iterator<Item = (&'t str, &'t str)> {
    text.match_indices(part).filter_map(move |(at, _)| Some((text.get(..at)?, text.get(at + part.len()..)?)))
}

fn leading_number(text: &str) -> Option<u32> {
    text.trim_start().split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

/// The literal on either side of a comparison with `.number()`, if that is called on a level.
fn compared_literal(before: &str, after: &str) -> Option<u32> {
    let (left, receiver) = before.rsplit_once(' ').unwrap_or(("", before));
    if !receiver.to_lowercase().contains("level") {
        return None;
    }
    COMPARISONS.iter().find_map(|operator| {
        let on_the_right = after.trim_start().strip_prefix(operator).and_then(leading_number);
        on_the_right.or_else(|| {
            leading_number(left.strip_suffix(operator)?.trim_end().rsplit(is_outside_word).next()?)
        })
    })
}

#[test]
fn only_the_state_and_the_raise_name_a_level_up_to_the_floor() {
    let floor = Floor::read();
    let sources = sources();
    let code = modules(&sources).into_iter().map(|module| (module.path.join("/"), module.code));
    let templates = sources
        .iter()
        .filter(|source| source.path.contains("/templates/") && !source.path.starts_with("tests/"));
    let is_exempt = |path: &str| {
        EXEMPT_MODULES.iter().any(|module| format!("{path}/").starts_with(&format!("{module}/")))
    };
    let mut wrong = Vec::new();
    for (path, text) in code.chain(templates.map(|source| (source.path.clone(), source.text.clone()))) {
        if !is_exempt(&path) {
            wrong.extend(floor.mentions(&text).iter().map(|mention| format!("{path}: {mention}")));
        }
    }
    assert!(
        wrong.is_empty(),
        "a node that serves is at level {} or above, so do not ask:\n{}",
        floor.number,
        wrong.join("\n")
    );
}

#[test]
fn the_playbook_knows_the_floor() {
    let variables =
        std::fs::read_to_string(root().join("ops/ansible/roles/passquorum/vars/main.yml")).unwrap();
    let line = format!("passquorum_floor_level: {}", Floor::read().number);
    assert!(
        variables.lines().any(|found| found == line),
        "the role's vars/main.yml needs {line}, and that level's release"
    );
}

#[test]
fn each_way_to_name_a_level_is_found_up_to_the_floor() {
    let levels = "const START: Self = Self(1);\npub(crate) const NINTH: Self = Self(9);\npub const TENTH: Self = Self(10);\n\
                  pub const FLOOR: Self = Self::NINTH;\npub const CURRENT: Self = Self::TENTH;";
    let floor = Floor::parse(levels);
    let raised_floor = Floor::parse(&levels.replace("Self::NINTH", "Self::TENTH"));
    for (code, counts) in [
        ("fold(FeatureLevel::START, Ord::max)", [1, 1]),
        ("{% if level < FeatureLevel::NINTH %}", [1, 1]),
        ("has_level(FeatureLevel::TENTH)", [0, 1]),
        ("[FeatureLevel::from(9), FeatureLevel::from(10_u32), FeatureLevel::from(11)]", [1, 2]),
        ("state\n    .level()\n    .number()\n    >= 9", [1, 1]),
        ("if (7 < self.level.number() && level.number() != 10)", [1, 2]),
        ("policy.needs_ninth_level() || IS_AT_TENTH_LEVEL", [1, 2]),
        ("FeatureLevel::FLOOR..=FeatureLevel::CURRENT", [0, 0]),
        ("START.plus(a_ninth); start_level = FeatureLevel::from(number)", [0, 0]),
        ("mark.number() > 1 || level.number() + 1 > limit || u8 < level.number()", [0, 0]),
    ] {
        assert_eq!([&floor, &raised_floor].map(|floor| floor.mentions(code).len()), counts, "{code}");
    }
}

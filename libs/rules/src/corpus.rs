//! The cases of `corpus.json`, for the tests of every program that judges passwords.

use crate::context::AccountDetails;
use crate::rule::Rule;
use crate::words::WordLists;
use serde::Deserialize;

#[derive(Debug, Deserialize)]
pub struct Corpus {
    pub lists: WordLists,
    /// The passwords on the list of breached ones.
    pub breached: Vec<String>,
    pub groups: Vec<CorpusGroup>,
}

/// One user with one policy.
#[derive(Debug, Deserialize)]
pub struct CorpusGroup {
    pub owner: AccountDetails,
    pub rules: Vec<Rule>,
    pub cases: Vec<CorpusCase>,
}

#[derive(Debug, Deserialize)]
pub struct CorpusCase {
    pub password: String,
    /// The names of the rules that refuse it.
    pub breaks: Vec<String>,
}

impl Corpus {
    pub fn load() -> serde_json::Result<Self> {
        serde_json::from_str(include_str!("../corpus.json"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::breaches::{BreachedPasswords, build_test_list};
    use crate::context::RuleContext;
    use crate::rule::{ComplexityRule, LengthRule};
    use std::collections::BTreeSet;

    #[test]
    fn each_case_breaks_only_its_listed_rules() {
        let Corpus { lists, breached, groups } = Corpus::load().unwrap();
        let list = build_test_list(breached.iter().map(String::as_str));
        let mut breached = BreachedPasswords::open(std::io::Cursor::new(list)).unwrap();
        let domain =
            [Rule::Length(LengthRule { min: 7, max: 256 }), Rule::Complexity(ComplexityRule::DOMAIN_DEFAULT)];
        for CorpusGroup { owner, rules, cases } in &groups {
            for CorpusCase { password, breaks } in cases {
                let context = RuleContext {
                    is_breached: breached.contains(password).unwrap(),
                    ..RuleContext::new(owner, &lists)
                };
                let broken = rules.iter().chain(&domain).filter(|rule| !rule.accepts(password, &context));
                assert_eq!(broken.map(Rule::name).collect::<Vec<_>>(), *breaks, "{password}");
            }
        }
    }

    #[test]
    fn corpus_covers_all_eleven_portable_rules() {
        let groups = Corpus::load().unwrap().groups;
        assert!(groups.iter().flat_map(|group| &group.rules).all(Rule::is_controller_enforceable));
        let broken: BTreeSet<_> =
            groups.iter().flat_map(|group| &group.cases).flat_map(|case| &case.breaks).collect();
        assert_eq!(broken.len(), 11);
    }
}

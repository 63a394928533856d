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
    pub fn read() -> serde_json::Result<Self> {
        serde_json::from_str(include_str!("../corpus.json"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::breaches::{BreachedPasswords, short_list};
    use crate::context::RuleContext;
    use crate::rule::{ComplexityRule, LengthRule};
    use std::collections::BTreeSet;

    #[test]
    fn each_case_breaks_the_rules_that_it_names_and_none_of_a_usual_domain() {
        let Corpus { lists, breached, groups } = Corpus::read().unwrap();
        let list = short_list(breached.iter().map(String::as_str));
        let mut breached = BreachedPasswords::open(std::io::Cursor::new(list)).unwrap();
        let domain =
            [Rule::Length(LengthRule { min: 7, max: 256 }), Rule::Complexity(ComplexityRule::DOMAIN_DEFAULT)];
        for CorpusGroup { owner, rules, cases } in &groups {
            for CorpusCase { password, breaks } in cases {
                let facts = RuleContext {
                    is_breached: breached.holds(password).unwrap(),
                    ..RuleContext::of(owner, &lists)
                };
                let broken = rules.iter().chain(&domain).filter(|rule| !rule.accepts(password, &facts));
                assert_eq!(broken.map(Rule::name).collect::<Vec<_>>(), *breaks, "{password}");
            }
        }
    }

    #[test]
    fn it_has_each_of_the_eleven_rules_that_hold_everywhere() {
        let groups = Corpus::read().unwrap().groups;
        assert!(groups.iter().flat_map(|group| &group.rules).all(Rule::can_hold_everywhere));
        let broken: BTreeSet<_> =
            groups.iter().flat_map(|group| &group.cases).flat_map(|case| &case.breaks).collect();
        assert_eq!(broken.len(), 11);
    }
}

//! Rules for the tests of the programs that read the local folder.

use crate::file::{Account, encode};
use crate::folder::{Folder, Item};
use passquorum_rules::breaches::short_list;
use passquorum_rules::controller::published::{OnFailure, Policy, Published, RuleSet};
use passquorum_rules::corpus::{Corpus, Group};
use passquorum_rules::rule::Rule;
use passquorum_rules::scope::Scope;
use passquorum_rules::words::WordLists;
use std::io;

/// A policy for the members of these groups; without any, for all users.
#[must_use]
pub fn policy(name: &str, groups: &[&str], rules: Vec<Rule>) -> Policy {
    let groups = groups.iter().map(|group| (*group).to_owned()).collect();
    Policy { name: name.into(), shadow: false, scope: Scope::Both { ous: Vec::new(), groups }, rules }
}

#[must_use]
pub fn published(policies: Vec<Policy>) -> Published {
    let realm = String::new();
    let container = String::new();
    let lists = WordLists::new();
    let rules = RuleSet { realm, container, on_failure: OnFailure::Open, policies, lists, breaches: None };
    Published { issued: 1, version: rules.version(), rules }
}

/// One policy for each user of the corpus, with the name of the account.
pub(crate) fn of_corpus() -> io::Result<(Published, Vec<(String, Account)>)> {
    let Corpus { lists, groups, .. } = Corpus::read()?;
    let own = |Group { owner, rules, .. }: &Group| policy(&owner.account, &[&owner.account], rules.clone());
    let mut published = published(groups.iter().map(own).collect());
    published.rules.lists = lists;
    let account = |Group { owner, .. }| {
        let account = Account::of(&published.rules.policies, |group| *group == owner.account);
        (owner.account, Account { attributes: owner.attributes, ..account })
    };
    let accounts = groups.into_iter().map(account).collect();
    Ok((published, accounts))
}

/// Writes the rules, the users and the breached passwords of the corpus.
pub fn install_corpus(folder: &Folder) -> io::Result<Corpus> {
    let corpus = Corpus::read()?;
    let (published, accounts) = of_corpus()?;
    folder.put(Item::Rules, &encode(&published, &accounts)?)?;
    folder.put(Item::Breaches, &short_list(corpus.breached.iter().map(String::as_str)))?;
    Ok(corpus)
}

//! Rules for the tests of the programs that read the local folder.

use crate::file::{AccountRecord, encode};
use crate::folder::{LocalFile, LocalFolder};
use passquorum_rules::breaches::build_test_list;
use passquorum_rules::controller::published::{FailureMode, PublishedPolicy, PublishedRules, RuleSet};
use passquorum_rules::corpus::{Corpus, CorpusGroup};
use passquorum_rules::rule::Rule;
use passquorum_rules::scope::PolicyScope;
use passquorum_rules::words::WordLists;
use std::io;

/// A policy for the members of these groups; without any, for all users.
#[must_use]
pub fn policy(name: &str, groups: &[&str], rules: Vec<Rule>) -> PublishedPolicy {
    let groups = groups.iter().map(|group| (*group).to_owned()).collect();
    PublishedPolicy {
        name: name.into(),
        shadow: false,
        scope: PolicyScope::Both { ous: Vec::new(), groups },
        rules,
    }
}

#[must_use]
pub fn published_rules(policies: Vec<PublishedPolicy>) -> PublishedRules {
    let realm = String::new();
    let container = String::new();
    let lists = WordLists::new();
    let rules = RuleSet { realm, container, on_failure: FailureMode::Open, policies, lists, breaches: None };
    PublishedRules { issued: 1, version: rules.version(), rules }
}

/// One policy for each user of the corpus, with the name of the account.
pub(crate) fn corpus_rules() -> io::Result<(PublishedRules, Vec<(String, AccountRecord)>)> {
    let Corpus { lists, groups, .. } = Corpus::load()?;
    let policy_for = |CorpusGroup { owner, rules, .. }: &CorpusGroup| {
        policy(&owner.account, &[&owner.account], rules.clone())
    };
    let mut published = published_rules(groups.iter().map(policy_for).collect());
    published.rules.lists = lists;
    let account = |CorpusGroup { owner, .. }| {
        let account =
            AccountRecord::from_membership(&published.rules.policies, |group| *group == owner.account);
        (owner.account, AccountRecord { attributes: owner.attributes, ..account })
    };
    let accounts = groups.into_iter().map(account).collect();
    Ok((published, accounts))
}

/// Writes the rules, the users and the breached passwords of the corpus.
pub fn install_corpus(folder: &LocalFolder) -> io::Result<Corpus> {
    let corpus = Corpus::load()?;
    let (published, accounts) = corpus_rules()?;
    folder.write_if_changed(LocalFile::Rules, &encode(&published, &accounts)?)?;
    folder.write_if_changed(
        LocalFile::Breaches,
        &build_test_list(corpus.breached.iter().map(String::as_str)),
    )?;
    Ok(corpus)
}

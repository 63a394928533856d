//! The harmful changes of password rules, password policies and connected systems.

use super::Comparison;
use super::rules::*;
use passquorum_domain::config::connected_systems::{ConnectedSystem, LdapTarget, ScimTarget, SystemTarget};
use passquorum_domain::config::passwords::{ControllerSettings, PasswordSettings};
use passquorum_domain::policy::password_policy::{
    PasswordPolicy, PasswordScope, PolicyMessage, PolicyMode, PolicyRule,
};
use passquorum_rules::controller::published::FailureMode;
use passquorum_rules::rule::*;
use passquorum_rules::words::{WordList, WordLists};
use std::collections::BTreeSet;
use std::mem::discriminant;

const WEAKER: &str = "Weaker passwords are accepted";
const UNENFORCED: &str = "Domain controllers may accept passwords that break the rules";
const FEWER_USERS: &str = "A password policy applies to fewer users";
const OTHER_ACCOUNT: &str = "A connected system may give a password to another account";
const FEWER_EXCLUSIONS: &str = "A connected system excludes fewer groups";
/// Few users can meet a longer minimum.
const MAX_USUAL_MIN_LENGTH: u32 = 32;
/// NIST SP 800-63B asks that passwords may be this long.
const MIN_USUAL_MAX_LENGTH: u32 = 64;

items! {
    ControllerSettings: |domain| domain.connection, domain.container;
    PasswordPolicy: |policy| policy.id, format!("password policy {}", policy.name);
    PasswordScope: |scope| scope.connection, "";
    PolicyRule: |rule| discriminant(&rule.rule), format!("rule {}", rule.rule.name());
    ConnectedSystem: |system| &system.name, format!("connected system {}", system.name);
}

declare_variants!(Rule {
    Length,
    Complexity,
    Required,
    Disallowed,
    Repetition,
    Sequence,
    Keyboard,
    Symmetry,
    Dictionary,
    Properties,
    Breached,
    Similarity,
    History,
    Age,
    Common,
});

declare_variants!(SystemTarget { Ldap, Scim });

declare! {
    PasswordSettings {
        controllers: warn_of_removed(UNENFORCED), parts;
        policies: changed_policies;
        word_lists: warn(|before: &WordLists, after: &WordLists| {
            before.iter().any(|(name, words)| after.get(name).is_some_and(|new| loses_words(words, new)))
        }, WEAKER);
        connected_systems: warn_of_added("Another system can be given users' passwords"), parts;
    }
    ControllerSettings {
        connection: harmless;
        container: warn(changed, UNENFORCED);
        on_failure: warn(|_, after| *after == FailureMode::Open, UNENFORCED);
        without_proof: harmless;
    }
    PasswordPolicy {
        id: harmless;
        name: harmless;
        mode: warn(changed, FEWER_USERS);
        scope: warn_of_removed(FEWER_USERS), parts;
        rules: weaker_rules;
        message: parts;
    }
    PasswordScope {
        connection: harmless;
        ous: warn(|before, after| widened(after, before), FEWER_USERS);
        groups: warn(|before, after| widened(after, before), FEWER_USERS);
    }
    PolicyMessage {
        text: harmless;
        texts: harmless;
        hides_rules: harmless;
    }
    PolicyRule {
        rule: parts;
        sites_only: warn(turned_on, UNENFORCED);
        text: harmless;
        texts: harmless;
        typed_words: harmless;
    }
    LengthRule {
        min: other_min_length;
        max: warn(|before, after| after < before && *after < MIN_USUAL_MAX_LENGTH, "Long passphrases are refused");
    }
    ComplexityRule {
        min_kinds: warn(lower, WEAKER);
        forbid_names: warn(turned_off, WEAKER);
    }
    RequiredRule {
        capitals: warn(lower, WEAKER);
        small: warn(lower, WEAKER);
        letters: warn(lower, WEAKER);
        digits: warn(lower, WEAKER);
        others: warn(lower, WEAKER);
        different: warn(lower, WEAKER);
        characters: warn(|before, after| widened(&characters(before), &characters(after)), WEAKER);
        of_characters: warn(lower, WEAKER);
    }
    DisallowedRule {
        capitals: harmless;
        small: harmless;
        digits: harmless;
        others: harmless;
        spaces: harmless;
        non_ascii: harmless;
        characters: harmless;
        tolerated: harmless;
    }
    RepetitionRule {
        in_a_row: warn(limit_raised, WEAKER);
        anywhere: warn(limit_raised, WEAKER);
        case_sensitive: warn(turned_on, WEAKER);
    }
    SequenceRule {
        max_len: warn(higher, WEAKER);
        case_sensitive: warn(turned_on, WEAKER);
    }
    KeyboardRule {
        max_len: warn(higher, WEAKER);
        layouts: warn(loses, WEAKER);
    }
    SymmetryRule {
        refuse_whole: warn(turned_off, WEAKER);
        ends: warn(limit_raised, WEAKER);
        part: warn(limit_raised, WEAKER);
        case_sensitive: warn(turned_on, WEAKER);
    }
    DictionaryRule {
        words: warn(loses_words, WEAKER);
        lists: warn(loses, WEAKER);
        anywhere: warn(turned_off, WEAKER);
        beginning: warn(limit_raised, WEAKER);
        reversed: warn(turned_off, WEAKER);
        substitutions: warn(turned_off, WEAKER);
    }
    PropertiesRule {
        attributes: warn(loses, WEAKER);
        min_len: warn(higher, WEAKER);
        reversed: warn(turned_off, WEAKER);
        substitutions: warn(turned_off, WEAKER);
    }
    BreachedRule {}
    CommonRule {}
    SimilarityRule {
        max_len: warn(higher, WEAKER);
    }
    HistoryRule {
        remembered: warn(lower, WEAKER);
    }
    AgeRule {
        min_days: warn(lower, WEAKER);
        max_days: warn(changed, "Passwords expire at another age");
        by_length: warn(changed, "Passwords expire at another age");
    }
    ConnectedSystem {
        name: harmless;
        label: harmless;
        user_attribute: warn(changed, OTHER_ACCOUNT);
        target: warn(|before, after| discriminant(before) != discriminant(after), OTHER_ACCOUNT), parts;
    }
    LdapTarget {
        connection: warn(changed, OTHER_ACCOUNT);
        attribute: warn(changed, OTHER_ACCOUNT);
        excluded_groups: warn_of_removed(FEWER_EXCLUSIONS);
    }
    ScimTarget {
        url: warn(changed, OTHER_ACCOUNT);
        token: harmless;
        authorities: warn(trusts_more, OTHER_CAS);
        attribute: warn(changed, OTHER_ACCOUNT);
        excluded_groups: warn(loses, FEWER_EXCLUSIONS);
    }
}

/// A new rule on length is compared with none at all.
pub(super) fn weaker_rules<L: AsRef<[PolicyRule]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    let [mut before, mut after] = [before, after].map(|rules| rules.as_ref().to_vec());
    for rules in [&mut before, &mut after] {
        rules.retain(|rule| !matches!(rule.rule, Rule::Disallowed(_)));
        if !rules.iter().any(|rule| matches!(rule.rule, Rule::Length(_))) {
            rules.push(Rule::Length(LengthRule { min: 0, max: MAX_PASSWORD_LEN }).into());
        }
    }
    warn_of_removed(WEAKER)(&before, &after, comparison);
    parts(&before, &after, comparison);
}

fn other_min_length(before: &u32, after: &u32, comparison: &mut Comparison<'_>) {
    if after < before {
        let after = if *after == 0 { "that of the domain".to_owned() } else { after.to_string() };
        comparison.warn(&format!("The minimum length falls from {before} to {after}"));
    } else if *after > MAX_USUAL_MIN_LENGTH {
        comparison.warn(&format!("Few users will find a password of {after} characters"));
    }
}

/// Only policies that are on count. One that reaches more users is compared with those whose place it takes.
fn changed_policies<L: AsRef<[PasswordPolicy]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    let [before, after] = [before, after].map(|policies| {
        policies.as_ref().iter().filter(|policy| policy.mode == PolicyMode::On).cloned().collect::<Vec<_>>()
    });
    warn_of_removed(FEWER_USERS)(&before, &after, comparison);
    parts(&before, &after, comparison);
    for (policy, old) in pair(&after, &before) {
        let unchanged = old.filter(|old| old.scope == policy.scope);
        let known = unchanged.map(|old| comparison.current.policies_displaced_by(old)).unwrap_or_default();
        for other in unmatched(&comparison.next.policies_displaced_by(policy), &known) {
            let place =
                format!("users who get the password policy {} instead of {}", policy.name, other.name);
            comparison.within(place, |comparison| weaker_rules(&other.rules, &policy.rules, comparison));
        }
    }
}

fn loses_words(before: &WordList, after: &WordList) -> bool {
    let kept: BTreeSet<_> = after.iter().collect();
    before.iter().any(|word| !kept.contains(word))
}

fn characters(text: &impl AsRef<str>) -> BTreeSet<char> {
    text.as_ref().chars().collect()
}

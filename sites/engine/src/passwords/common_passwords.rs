//! The built-in list of common passwords, and the realm's own names.

use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_text::fold_accents;
use std::collections::HashSet;
use std::sync::LazyLock;
use zeroize::Zeroizing;

/// NOTICE.md beside the list has its source and licence.
static COMMON_PASSWORDS: LazyLock<HashSet<&'static str>> =
    LazyLock::new(|| include_str!("../../../static/zxcvbn-ts/passwords.txt").lines().collect());

/// The names that a stranger would try first: any words that follow each other in the name of the organisation or of a domain.
pub(super) fn local_names(config: &RealmConfig) -> Vec<String> {
    let domains = config
        .connections
        .iter()
        .flat_map(|connection| [Some(connection.alias.clone()), connection.dns_domain()]);
    let mut names = Vec::new();
    for name in domains.flatten().chain([config.general.organisation.clone()]) {
        let name = fold_accents(&name);
        let words: Vec<_> = name.split(|c: char| !c.is_alphanumeric()).collect();
        names.extend((1..=words.len()).flat_map(|count| words.windows(count)).map(<[_]>::concat));
    }
    names.retain(|name| !name.is_empty());
    names
}

pub(super) fn contains(password: &Password, local_names: &[String]) -> bool {
    [str::to_lowercase, fold_accents]
        .iter()
        .any(|normalize| is_listed(&Zeroizing::new(normalize(password.expose())), local_names))
}

/// Whether the text is an entry, or one with digits or symbols appended. An entry without letters must be at least half
/// of it: most long numbers begin with a short entry.
pub fn is_listed(text: &str, local_names: &[String]) -> bool {
    let min_len = match text.trim_end_matches(|c: char| !c.is_alphabetic()).len() {
        0 => text.len().div_ceil(2),
        stem_len => stem_len,
    };
    (min_len..=text.len()).filter_map(|end| text.get(..end)).any(|prefix| {
        COMMON_PASSWORDS.contains(prefix) || local_names.iter().any(|name| spells(prefix, name))
    })
}

/// Whether the text is this name, however its words are joined.
fn spells(text: &str, name: &str) -> bool {
    text.chars().filter(|c| c.is_alphanumeric()).eq(name.chars())
}

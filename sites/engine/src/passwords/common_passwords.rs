//! The built-in list of common passwords.

use passquorum_domain::authentication::secret::Password;
use passquorum_text::fold_accents;
use std::collections::HashSet;
use std::sync::LazyLock;
use zeroize::Zeroizing;

/// NOTICE.md beside the list has its source and licence.
static COMMON_PASSWORDS: LazyLock<HashSet<&'static str>> =
    LazyLock::new(|| include_str!("../../../static/zxcvbn-ts/passwords.txt").lines().collect());

pub(super) fn contains(password: &Password) -> bool {
    [str::to_lowercase, fold_accents]
        .iter()
        .any(|normalize| is_listed(&Zeroizing::new(normalize(password.expose()))))
}

/// Whether the text is an entry, or one with digits or symbols appended. An entry without letters must be at least half
/// of it: most long numbers begin with a short entry.
pub fn is_listed(text: &str) -> bool {
    let min_len = match text.trim_end_matches(|c: char| !c.is_alphabetic()).len() {
        0 => text.len().div_ceil(2),
        stem_len => stem_len,
    };
    (min_len..=text.len()).filter_map(|end| text.get(..end)).any(|prefix| COMMON_PASSWORDS.contains(prefix))
}

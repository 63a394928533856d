//! Checks that pages, emails and messages use one word for each thing.

use crate::workspace::{modules, sources};

/// Words that the product does not use, each with the one that it uses.
const REPLACED_WORDS: [(&str, &str); 8] = [
    ("with a factor", "strong method"),
    ("without a factor", "strong method"),
    ("Factors page", "Strong methods page"),
    ("Q&A profile", "profile"),
    ("helpdesk task", "helpdesk action"),
    ("small letter", "lowercase letter"),
    ("The service sends", "the realm"),
    ("keeps up", "in sync"),
];

#[test]
fn texts_use_one_word_for_each_thing() {
    let sources = sources();
    let code = modules(&sources).into_iter().map(|module| (module.path.join("/"), module.code));
    let pages = sources
        .iter()
        .filter(|source| {
            source.path.starts_with("sites/templates/") || source.path.starts_with("sites/locales/en/")
        })
        .map(|source| (source.path.clone(), source.text.clone()));
    let is_product = |path: &str| ["node/", "raft/", "sites/"].iter().any(|folder| path.starts_with(folder));
    let mut wrong = Vec::new();
    for (path, text) in code.chain(pages).filter(|(path, _)| is_product(path)) {
        let found = REPLACED_WORDS.iter().filter(|(replaced, _)| text.contains(replaced));
        wrong.extend(found.map(|(replaced, word)| format!("{path}: \"{replaced}\"; the word is \"{word}\"")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

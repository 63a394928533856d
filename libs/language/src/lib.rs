//! The languages that the product ships, which of them is nearest to a user's, and catalogues without plural forms.
//!
//! A language is a tag in lowercase, such as `pt-br`.

use fluent_syntax::ast::{Entry, Expression, InlineExpression, PatternElement};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// Each shipped language with its catalogue. The file is named by the text before and after the tag, from the calling crate's folder.
#[macro_export]
macro_rules! catalogues {
    ($before:literal, $after:literal) => {
        $crate::catalogues!(@ $before, $after,
            "ar" "cs" "da" "de" "en" "es" "fr" "it" "ja" "ko" "nl" "pl" "pt-br" "pt-pt" "ru" "sv" "zh-cn" "zh-tw")
    };
    (@ $before:literal, $after:literal, $($tag:literal)*) => {
        &[$(($tag, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $before, $tag, $after)))),*]
    };
}

/// What [`catalogues!`] gives.
pub type CatalogueSources = &'static [(&'static str, &'static str); LANGUAGE_COUNT];

const LANGUAGE_COUNT: usize = 18;

/// The languages in which a reader of this one can be served, the nearest first. The first is the language itself.
#[must_use]
pub fn fallback_chain(tag: &str) -> Vec<&str> {
    let last_dash = |tag: &&str| tag.rfind('-');
    let mut chain: Vec<_> = std::iter::successors(Some(tag), |tag| tag.get(..last_dash(tag)?)).collect();
    let has_subtag = |parts: &[&str]| tag.split('-').any(|part| parts.contains(&part));
    let (sibling, last): (_, &[&str]) = match chain.last().copied() {
        Some("zh") if has_subtag(&["hant", "tw", "hk", "mo"]) && !has_subtag(&["hans"]) => ("zh-tw", &[]),
        Some("zh") => ("zh-cn", &[]),
        // Outside Brazil, Portuguese follows Portugal.
        Some("pt") if tag == "pt" || has_subtag(&["br"]) => ("pt-br", &["pt-pt"]),
        Some("pt") => ("pt-pt", &["pt-br"]),
        _ => return chain,
    };
    if !chain.contains(&sibling) {
        chain.insert(chain.len().saturating_sub(1).max(1), sibling);
    }
    chain.extend(last);
    chain
}

/// Texts that have placeholders but no plural forms. A language is parsed when it is first used.
pub struct PlainCatalogues {
    sources: CatalogueSources,
    texts: [OnceLock<BTreeMap<&'static str, String>>; LANGUAGE_COUNT],
}

impl PlainCatalogues {
    #[must_use]
    pub const fn new(sources: CatalogueSources) -> Self {
        Self { sources, texts: [const { OnceLock::new() }; LANGUAGE_COUNT] }
    }

    /// A text in exactly this language, with its placeholders as `{name}`.
    pub fn text(&self, language: &str, key: &str) -> Option<&str> {
        let ((_, source), texts) =
            self.sources.iter().zip(&self.texts).find(|((tag, _), _)| *tag == language)?;
        texts.get_or_init(|| parse_catalogue(source)).get(key).map(String::as_str)
    }
}

fn parse_catalogue(source: &'static str) -> BTreeMap<&'static str, String> {
    let render_element = |element: PatternElement<&str>| match element {
        PatternElement::TextElement { value } => value.to_owned(),
        PatternElement::Placeable {
            expression: Expression::Inline(InlineExpression::VariableReference { id }),
        } => format!("{{{}}}", id.name),
        PatternElement::Placeable { .. } => String::new(),
    };
    let text = |entry| match entry {
        Entry::Message(message) => {
            Some((message.id.name, message.value?.elements.into_iter().map(render_element).collect()))
        }
        _ => None,
    };
    let resource = fluent_syntax::parser::parse_runtime(source).unwrap_or_else(|(partial, _)| partial);
    resource.body.into_iter().filter_map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn script_and_region_lead_to_the_nearest_language() {
        for (tag, expected) in [
            ("de-at-1996", "de-at-1996 de-at de"),
            ("zh", "zh zh-cn"),
            ("zh-tw", "zh-tw zh"),
            ("zh-hk", "zh-hk zh-tw zh"),
            ("zh-hant-tw", "zh-hant-tw zh-hant zh-tw zh"),
            ("zh-hans-hk", "zh-hans-hk zh-hans zh-cn zh"),
            ("pt", "pt pt-br pt-pt"),
            ("pt-br", "pt-br pt pt-pt"),
            ("pt-ao", "pt-ao pt-pt pt pt-br"),
        ] {
            assert_eq!(fallback_chain(tag).join(" "), expected);
        }
    }

    #[test]
    fn a_text_keeps_its_empty_lines_and_names_its_placeholders() {
        assert_eq!(
            parse_catalogue("mail =\n    Hello { $name },\n\n    { $site }\n")["mail"],
            "Hello {name},\n\n{site}"
        );
    }
}

//! Reads the project's catalogues.

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement, VariantKey};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

pub(crate) fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// The shipped languages without English.
pub(crate) fn languages() -> Vec<String> {
    let shipped: passquorum_language::CatalogueSources =
        passquorum_language::catalogues!("../../sites/locales/", "/glossary.ftl");
    shipped.iter().map(|(tag, _)| (*tag).to_owned()).filter(|tag| tag != "en").collect()
}

pub(crate) fn is_accepting() -> bool {
    std::env::var_os("PASSQUORUM_WRITE_GOLDEN").is_some()
}

/// Asserts that a file which is made from the catalogues is current.
pub(crate) fn hold(path: &str, expected: &str) {
    if is_accepting() {
        std::fs::create_dir_all(project(path).parent().unwrap()).unwrap();
        std::fs::write(project(path), expected).unwrap();
    }
    let present = std::fs::read_to_string(project(path)).unwrap_or_default();
    assert!(
        present == expected,
        "{path} is outdated; once the translations are right, run ops/translations.sh --accept"
    );
}

#[derive(Default)]
pub(crate) struct Text {
    /// All of it but the placeholders.
    pub(crate) words: String,
    pub(crate) values: BTreeSet<String>,
    /// The keys of each selection's variants.
    pub(crate) selections: Vec<BTreeSet<String>>,
    pub(crate) comments: Vec<String>,
    pub(crate) hash: u32,
}

impl Text {
    fn add(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { value } => self.words.push_str(value),
                PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                    self.add_value(inline)
                }
                PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                    self.add_value(selector);
                    let keys = variants.iter().map(|variant| match variant.key {
                        VariantKey::Identifier { name: key } | VariantKey::NumberLiteral { value: key } => {
                            key.to_owned()
                        }
                    });
                    self.selections.push(keys.collect());
                    variants.iter().for_each(|variant| self.add(&variant.value));
                }
            }
        }
    }

    fn add_value(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::VariableReference { id } => self.values.insert(id.name.to_owned()),
            other => self.values.insert(format!("{other:?}")),
        };
    }
}

pub(crate) struct Catalogue {
    pub(crate) path: String,
    pub(crate) texts: BTreeMap<String, Text>,
}

impl Catalogue {
    pub(crate) fn read(pattern: &str, tag: &str) -> Self {
        let path = pattern.replace("TAG", tag);
        let source = std::fs::read_to_string(project(&path)).unwrap();
        let parsed = fluent_syntax::parser::parse(source.as_str());
        let resource = parsed.map_err(|(_, errors)| format!("{path}: {errors:?}")).unwrap();
        let mut texts = BTreeMap::new();
        for entry in resource.body {
            let Entry::Message(message) = entry else { continue };
            let comments = message.comment.map(|comment| comment.content).unwrap_or_default();
            let mut text =
                Text { comments: comments.into_iter().map(str::to_owned).collect(), ..Text::default() };
            text.add(&message.value.unwrap());
            // FNV-1a
            text.hash = text
                .words
                .bytes()
                .fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
            assert!(
                texts.insert(message.id.name.to_owned(), text).is_none(),
                "{path}: {} appears twice",
                message.id.name
            );
        }
        Self { path, texts }
    }
}

//! Checks and formats the texts of a Fluent file (<https://projectfluent.org>).

use super::date_form;
use super::message::{Message, MessageArg};
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};
use fluent_syntax::ast::{CallArguments, Entry, Expression, InlineExpression, Pattern, PatternElement};
use passquorum_domain::types::language::Language;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;
use unic_langid::{CharacterDirection, LanguageIdentifier};

/// The most brackets that one text may open. The library needs stack for each that lies within another.
const MAX_BRACKETS: usize = 200;

/// A text is useless without these values.
const REQUIRED_VALUES: [&str; 2] = ["code", "link"];

pub(super) struct Catalogue(FluentBundle<FluentResource>);

/// Each key with the names of its text's parameters.
pub(super) type ParametersByKey = BTreeMap<String, BTreeSet<String>>;

/// Those of the program's English texts.
pub(super) static KNOWN_KEYS: LazyLock<ParametersByKey> = LazyLock::new(|| {
    let english = super::Texts::english();
    english.layers.first().and_then(|layer| parse_keys(&layer.source).ok()).unwrap_or_default()
});

/// Texts of earlier releases that no page shows any more. Operators' catalogues and trees may still have them.
const RETIRED_KEYS: &[&str] = &[
    "done-password-ldap",
    "methods-check-lead",
    "methods-none",
    "methods-not-for-staff",
    "objection-one-request",
    "offline-task-about",
    "passcode-once",
    "reset-not-for-staff",
    "rule-on-change",
    "sign-in-other-factors",
];

/// An error in a file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct CatalogueError {
    /// The line, counted from 1.
    pub line: usize,
    pub reason: String,
}

/// Checks the syntax of a file.
pub(super) fn parse_keys(source: &str) -> Result<ParametersByKey, CatalogueError> {
    check_brackets(source)?;
    let resource = FluentResource::try_new(source.to_owned()).map_err(|(_, errors)| {
        let first = errors.first();
        let before = first.and_then(|error| source.get(..error.pos.start)).unwrap_or_default();
        let mut reason = first.map(ToString::to_string).unwrap_or_default();
        if reason.starts_with("Expected a message field") {
            reason.push_str(": the text is empty, or its lines are not indented with ordinary spaces");
        } else if source.get(before.len()..).is_some_and(|rest| rest.starts_with('\u{a0}')) {
            reason.push_str(": replace the non-breaking space with an ordinary one");
        }
        CatalogueError { line: before.matches('\n').count().saturating_add(1), reason }
    })?;
    collect_keys(&resource, source)
}

/// Checks a file of somebody else: it may have only keys and parameters that the program knows.
pub(super) fn validate(source: &str) -> Result<(), CatalogueError> {
    for (key, values) in
        parse_keys(source)?.into_iter().filter(|(key, _)| !RETIRED_KEYS.contains(&key.as_str()))
    {
        let to_error = |reason| CatalogueError { line: find_line(source, &key), reason };
        let known = KNOWN_KEYS.get(&key).ok_or_else(|| to_error(format!("there is no text named {key}")))?;
        if let Some(value) = values.difference(known).next() {
            return Err(to_error(format!("the text {key} has no value named ${value}")));
        }
    }
    Ok(())
}

pub(super) fn required_value(key: &str) -> Option<&'static str> {
    let names = KNOWN_KEYS.get(key)?;
    REQUIRED_VALUES.into_iter().find(|name| names.contains(*name))
}

fn identifier(language: &Language) -> LanguageIdentifier {
    language.fallback_chain().find_map(|language| language.as_str().parse().ok()).unwrap_or_default()
}

pub(super) fn is_rtl(language: &Language) -> bool {
    identifier(language).character_direction() == CharacterDirection::RTL
}

impl Catalogue {
    /// Leaves out the texts that have a mistake. The source must have passed [`check_brackets`].
    pub(super) fn parse_lenient(language: &Language, source: &str) -> Self {
        let mut bundle = FluentBundle::new_concurrent(vec![identifier(language)]);
        // In a right-to-left text each parameter keeps its own direction.
        bundle.set_use_isolating(is_rtl(language));
        bundle.add_resource_overriding(
            FluentResource::try_new(source.to_owned()).unwrap_or_else(|(part, _)| part),
        );
        Self(bundle)
    }

    /// Returns none if the text or one of its parameters is missing, or if it leaves out a required value.
    /// `format_nested` formats messages within the message.
    pub(super) fn format_message(
        &self,
        key: &str,
        values: &[(&str, MessageArg)],
        format_nested: impl Fn(&Message) -> String,
    ) -> Option<String> {
        let mut args = FluentArgs::with_capacity(values.len());
        for (name, value) in values {
            match value {
                MessageArg::Number(number) => args.set(*name, *number),
                MessageArg::Text(text) => args.set(*name, text.as_str()),
                MessageArg::Message(message) => args.set(*name, format_nested(message)),
            }
        }
        let text = self.format(key, &args)?;
        let lacks_required_value = values.iter().any(|(name, value)| {
            REQUIRED_VALUES.contains(name)
                && matches!(value, MessageArg::Text(value) if !text.contains(value.as_str()))
        });
        (!lacks_required_value).then_some(text)
    }

    pub(super) fn date_form(&self) -> Option<String> {
        self.text(date_form::KEY).filter(|form| date_form::is_complete(form))
    }

    /// Why its text with this key is passed over for that of the next catalogue.
    pub(super) fn defect(&self, key: &str) -> Option<String> {
        self.0.get_message(key)?;
        if key == date_form::KEY {
            return self.date_form().is_none().then(|| date_form::INCOMPLETE_ERROR.to_owned());
        }
        let required = required_value(key)?;
        let names = KNOWN_KEYS.get(key)?.iter();
        let values: Vec<_> =
            names.map(|name| (name.as_str(), MessageArg::from(format!("\0{name}")))).collect();
        let text = self.format_message(key, &values, |_| String::new());
        text.is_none().then(|| format!("the text must contain {{ ${required} }}, with ordinary braces"))
    }

    /// A text without parameters.
    pub(super) fn text(&self, key: &str) -> Option<String> {
        self.format(key, &FluentArgs::new())
    }

    fn format(&self, key: &str, args: &FluentArgs<'_>) -> Option<String> {
        let pattern = self.0.get_message(key)?.value()?;
        let mut errors = Vec::new();
        let text = self.0.format_pattern(pattern, Some(args), &mut errors);
        errors.is_empty().then(|| text.into_owned())
    }
}

pub(super) fn check_brackets(source: &str) -> Result<(), CatalogueError> {
    let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    let mut bracket_count = 0;
    for (line, text) in (1..).zip(source.lines()) {
        if text.split_once('=').is_some_and(|(name, _)| !name.trim().is_empty() && is_name(name.trim_end())) {
            bracket_count = 0;
        }
        bracket_count += text.matches(['{', '(']).count();
        if bracket_count > MAX_BRACKETS {
            return Err(CatalogueError {
                line,
                reason: format!("a text may open at most {MAX_BRACKETS} brackets"),
            });
        }
    }
    Ok(())
}

fn find_line(source: &str, key: &str) -> usize {
    let defines_key = |line: &str| line.split_once('=').is_some_and(|(name, _)| name.trim() == key);
    source.lines().position(defines_key).unwrap_or(0).saturating_add(1)
}

fn collect_keys(resource: &FluentResource, source: &str) -> Result<ParametersByKey, CatalogueError> {
    let mut keys = BTreeMap::new();
    for entry in resource.entries() {
        let Entry::Message(message) = entry else { continue };
        let mut values = BTreeSet::new();
        if let Some(pattern) = &message.value {
            visit_pattern(pattern, &mut values);
        }
        let key = message.id.name;
        if keys.insert(key.to_owned(), values).is_some() {
            return Err(CatalogueError {
                line: find_line(source, key),
                reason: format!("{key} appears twice"),
            });
        }
    }
    Ok(keys)
}

fn visit_pattern(pattern: &Pattern<&str>, values: &mut BTreeSet<String>) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            visit_expression(expression, values);
        }
    }
}

fn visit_expression(expression: &Expression<&str>, values: &mut BTreeSet<String>) {
    match expression {
        Expression::Inline(inline) => visit_inline(inline, values),
        Expression::Select { selector, variants } => {
            visit_inline(selector, values);
            for variant in variants {
                visit_pattern(&variant.value, values);
            }
        }
    }
}

fn visit_inline(inline: &InlineExpression<&str>, values: &mut BTreeSet<String>) {
    match inline {
        InlineExpression::VariableReference { id } => {
            values.insert(id.name.to_owned());
        }
        InlineExpression::Placeable { expression } => visit_expression(expression, values),
        InlineExpression::FunctionReference { arguments: CallArguments { positional, .. }, .. } => {
            for argument in positional {
                visit_inline(argument, values);
            }
        }
        _ => {}
    }
}

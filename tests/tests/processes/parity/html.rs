//! Reads the forms and warnings of a page.

use std::collections::BTreeMap;

/// Each part of `page` between `start` and the next `end`.
pub(super) fn sections<'a>(page: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    page.split(start).skip(1).filter_map(|rest| rest.split(end).next()).collect()
}

pub(super) fn attribute(tag: &str, name: &str) -> Option<String> {
    sections(tag, &format!(" {name}=\""), "\"").first().copied().map(unescape)
}

pub(super) fn warnings(page: &str) -> Vec<String> {
    sections(page, r#"<p class="problems" role="alert">"#, "</p>").into_iter().map(text).collect()
}

pub(super) fn text(markup: &str) -> String {
    let text: String = markup.split('<').filter_map(|part| part.rsplit('>').next()).collect();
    unescape(&text).replace('\n', " ")
}

/// The values that a browser would send for an untouched form.
pub(super) fn form_values(form: &str) -> BTreeMap<String, String> {
    let mut values = BTreeMap::<String, String>::new();
    let mut select = String::new();
    for (tag, content) in form.split('<').filter_map(|part| part.split_once('>')) {
        let value = attribute(tag, "value");
        let is_choice = matches!(attribute(tag, "type").as_deref(), Some("checkbox" | "radio"));
        let (name, value) = match (tag.split(' ').next(), attribute(tag, "name")) {
            (Some("input"), Some(name)) if !is_choice => (name, value.unwrap_or_default()),
            (Some("input"), Some(name)) if tag.contains(" checked") => {
                (name, value.unwrap_or_else(|| "on".to_owned()))
            }
            (Some("textarea"), Some(name)) => (name, unescape(content)),
            (Some("option"), _)
                if !select.is_empty() && (tag.contains(" selected") || !values.contains_key(&select)) =>
            {
                (select.clone(), value.unwrap_or_default())
            }
            (Some("select"), Some(name)) => {
                select = name;
                continue;
            }
            _ => continue,
        };
        values.insert(name, value);
    }
    values
}

fn unescape(text: &str) -> String {
    let entities = [("&#34;", "\""), ("&#39;", "'"), ("&#60;", "<"), ("&#62;", ">"), ("&#38;", "&")];
    entities.into_iter().fold(text.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
}

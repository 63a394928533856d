//! The form for word lists. It has a section for each list, and an empty one for a further list.

use super::{PAGE_PATH, config_change};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::passwords::PasswordSettings;
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_rules::words::{WordList, WordLists};
use std::collections::BTreeSet;

pub(in crate::admin) const WORD_LISTS_PATH: &str = "/admin/passwords/word-lists";
const NEW_NAME_FIELD: &str = "new.name";
const NEW_WORDS_FIELD: &str = "new.words";
const PREVIEW_WORDS: usize = 5;

/// The name of a list's input, which is also the path of its problems.
fn field_name(name: &str) -> String {
    format!("general.passwords.word_lists.{name}")
}

pub(super) fn edit_form(config: &RealmConfig) -> EditForm {
    let hint = "One per line, of 3 to 50 characters. Uppercase and lowercase letters are treated alike.";
    let section = |(name, words): (&String, &WordList)| {
        let input = EditInput::text(field_name(name), &format!("Words of {name}"), hint, words.as_lines());
        FormSection::new(name, "Delete all words to remove the list.", vec![input])
    };
    let mut sections: Vec<_> = config.general.passwords.word_lists.iter().map(section).collect();
    let name = EditInput::line(
        NEW_NAME_FIELD,
        "Name of a new word list",
        "Lowercase letters, digits and hyphens.",
        "",
    );
    let note = "The Dictionary rule of a password policy refuses the words in the lists that it names. All lists together may have about 50,000 words.";
    sections.push(FormSection::new(
        "New list",
        note,
        vec![name, EditInput::text(NEW_WORDS_FIELD, "Words of the new list", hint, "")],
    ));
    super::edit_form("Word lists", WORD_LISTS_PATH, sections)
}

fn read_word_lists(fields: &mut FormReader, current: &WordLists) -> WordLists {
    let read_words = |input: &str, stored: &WordList| -> WordList {
        passquorum_text::split_pasted_values(fields.raw(input), stored.iter())
            .iter()
            .map(String::as_str)
            .collect()
    };
    let stored = current.iter().map(|(name, words)| (name.clone(), read_words(&field_name(name), words)));
    let mut lists: WordLists = stored.filter(|(_, words)| !words.is_empty()).collect();
    let name = fields.text(NEW_NAME_FIELD);
    let words = read_words(NEW_WORDS_FIELD, &WordList::default());
    match (name.is_empty(), words.is_empty()) {
        (true, true) => {}
        (true, false) => fields.add_problem(NEW_NAME_FIELD, "give the list a name"),
        (false, true) => fields.add_problem(NEW_WORDS_FIELD, "enter at least one word"),
        (false, false) if lists.contains_key(&name) => {
            fields.add_problem(NEW_NAME_FIELD, "another list has this name")
        }
        (false, false) => drop(lists.insert(name, words)),
    }
    lists
}

/// Shows how the first new words of each list were read.
fn preview_notes(current: &WordLists, next: &WordLists) -> Vec<String> {
    let notes = next.iter().filter_map(|(name, words)| {
        let stored: BTreeSet<_> = current.get(name).into_iter().flat_map(WordList::iter).collect();
        let added: Vec<_> = words.iter().filter(|word| !stored.contains(word)).take(PREVIEW_WORDS).collect();
        (!added.is_empty())
            .then(|| format!("The first new words of {name} were read as “{}”.", added.join("”, “")))
    });
    notes.collect()
}

pub(in crate::admin) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::None)
}

pub(in crate::admin) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let editor = edit_form(&config);
    let mut fields = FormReader::new(form);
    fields.add_missing_sections(&editor.sections);
    let word_lists = read_word_lists(&mut fields, &config.general.passwords.word_lists);
    let notes = preview_notes(&config.general.passwords.word_lists, &word_lists);
    let edit = SubmittedEdit::new(
        &mut fields,
        config_change(&config, PasswordSettings { word_lists, ..(*config.general.passwords).clone() }),
    )?;
    let edit = SubmittedEdit { notes, ..edit };
    let new_field = field_name(&fields.text(NEW_NAME_FIELD));
    let locate_problem = |problem: ConfigProblem| {
        if problem.field == new_field {
            ConfigProblem { field: NEW_WORDS_FIELD.to_owned(), ..problem }
        } else {
            problem
        }
    };
    editor
        .save_and_redirect(PAGE_PATH, &context, &fields, edit, |problems| {
            problems.into_iter().map(&locate_problem).collect()
        })
        .await
}

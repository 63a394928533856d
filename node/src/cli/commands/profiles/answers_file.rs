//! Reads a table of answers with the columns user, question and answer. It is a text file (RFC 4180 and the variants
//! that spreadsheets and shells write) or a workbook. The memory with the answers is wiped afterwards. An error in
//! one line leaves out only the user of that line.

use super::separated::{self, OPEN_QUOTE, Row};
use super::workbook;
use crate::cli::commands::{Failure, plain};
use passquorum_text::{decode, same};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Read as _, stdin};
use std::path::Path;
use zeroize::Zeroizing;

/// The number of users in one request.
const BATCH: usize = 100;
/// The columns. Their order does not matter, and other columns are ignored.
const COLUMNS: [&str; 3] = ["user", "question", "answer"];
/// How many lines may precede the line with the column names.
const TITLES: usize = 20;

const TOO_MANY: &str =
    "there are more cells than columns; put cells that contain a separator in quotation marks";
const SHORTENED: &str = "the spreadsheet saved this answer in a shortened form; widen its column or format it as text, and save again";

#[derive(Debug, PartialEq)]
pub(super) struct Answers {
    /// The users with their answers, in batches, in the order in which they first occur.
    pub(super) batches: Vec<Vec<Value>>,
    /// The errors, with line numbers and without answers.
    pub(super) faults: Vec<String>,
    /// How many users are left out because of errors.
    pub(super) left_out: usize,
}

impl Answers {
    /// How many users are in the file.
    pub(super) fn people(&self) -> usize {
        self.batches.iter().map(Vec::len).sum::<usize>().saturating_add(self.left_out)
    }
}

pub(super) fn read(file: &Path) -> Result<Answers, Failure> {
    let mut saved = Zeroizing::new(Vec::new());
    if file == Path::new("-") {
        stdin().lock().read_to_end(&mut saved)?;
        return parse(&saved, "standard input");
    }
    let name = file.display().to_string();
    *saved = std::fs::read(file).map_err(|error| Failure::usage(format!("{name}: {error}")))?;
    parse(&saved, &name)
}

pub(super) fn parse(saved: &[u8], name: &str) -> Result<Answers, Failure> {
    let wrong = |why: String| Failure::usage(format!("{name}: {why}"));
    if workbook::is_one(saved) {
        let sheets = workbook::sheets(saved).map_err(wrong)?;
        let table = sheets.into_iter().find_map(|rows| table(rows.into_iter()));
        return table.map(people).ok_or_else(|| wrong(no_columns()));
    }
    let text = Zeroizing::new(decode(saved).map_err(|why| wrong(why.to_string()))?.text);
    let separators = separated::separators(&text);
    let mut tables = separators.into_iter().filter_map(|separator| {
        let (columns, _) = table(separated::rows(&text, separator, COLUMNS.len()))?;
        // The width of a row helps to distinguish line breaks in a cell from rows after a missing quotation mark.
        table(separated::rows(&text, separator, columns.width))
    });
    tables.next().map(people).ok_or_else(|| wrong(no_columns()))
}

fn no_columns() -> String {
    format!("the first line must name the columns {}", COLUMNS.join(", "))
}

/// The positions of the columns.
#[derive(Clone, Copy)]
struct ColumnPositions {
    columns: [usize; 3],
    width: usize,
}

/// Finds the line that names the columns. Titles may precede it.
fn table<R: Iterator<Item = Row>>(mut rows: R) -> Option<(ColumnPositions, R)> {
    let places = rows.by_ref().take(TITLES).find_map(|row| {
        let is = |column: &str| {
            row.cells.iter().position(|cell| cell.as_ref().is_ok_and(|cell| same(cell, column)))
        };
        let [Some(user), Some(question), Some(answer)] = COLUMNS.map(is) else { return None };
        Some(ColumnPositions { columns: [user, question, answer], width: row.cells.len() })
    })?;
    Some((places, rows))
}

fn people((places, rows): (ColumnPositions, impl Iterator<Item = Row>)) -> Answers {
    let mut order: BTreeMap<String, usize> = BTreeMap::new();
    let mut people: Vec<(String, Vec<Value>)> = Vec::new();
    let (mut faults, mut faulty, mut nameless) = (Vec::new(), BTreeSet::new(), 0_usize);
    for row in rows.filter(|row| !row.is_empty()) {
        match answer_of(places, &row) {
            Ok([user, question, answer]) => {
                let place = *order.entry(user.to_lowercase()).or_insert_with(|| {
                    people.push((user, Vec::new()));
                    people.len().saturating_sub(1)
                });
                if let Some((_, answers)) = people.get_mut(place) {
                    answers.push(json!({ "question": question, "answer": answer }));
                }
            }
            Err((Some(user), why)) => {
                faults.push(format!("line {}: {why}; {} was skipped", row.line, plain(&user)));
                faulty.insert(user.to_lowercase());
            }
            Err((None, why)) => {
                faults.push(format!("line {}: {why}", row.line));
                nameless = nameless.saturating_add(1);
            }
        }
    }
    // A user with an error is left out completely: some of the answers would otherwise count as all of them.
    people.retain(|(user, _)| !faulty.contains(&user.to_lowercase()));
    let people: Vec<Value> =
        people.into_iter().map(|(user, answers)| json!({ "user": user, "answers": answers })).collect();
    let batches = people.chunks(BATCH).map(<[Value]>::to_vec).collect();
    Answers { batches, faults, left_out: faulty.len().saturating_add(nameless) }
}

/// Returns user, question and answer of a row. An error comes with the user, if the row names one.
fn answer_of(places: ColumnPositions, row: &Row) -> Result<[String; 3], (Option<String>, String)> {
    let cell = |place: usize| row.cells.get(place).cloned().unwrap_or(Ok(String::new()));
    let [user, question, answer] = places.columns.map(cell);
    let named = user.as_ref().ok().filter(|user| !user.is_empty()).cloned();
    let wrong = |why: &str| (named.clone(), why.to_owned());
    if let Some(why) = row.cells.iter().find_map(|cell| cell.as_ref().err().filter(|why| **why == OPEN_QUOTE))
    {
        return Err(wrong(why));
    }
    let mut beyond = row.cells.iter().skip(places.width);
    if beyond.any(|cell| cell.as_ref().is_ok_and(|cell| !cell.is_empty())) {
        return Err(wrong(TOO_MANY));
    }
    let [user, question, answer] = match (user, question, answer) {
        (Ok(user), Ok(question), Ok(answer)) => [user, question, answer],
        (Err(why), ..) | (_, Err(why), _) | (.., Err(why)) => return Err(wrong(why)),
    };
    let empty = COLUMNS.into_iter().zip([&user, &question, &answer]).find(|(_, text)| text.is_empty());
    match empty {
        Some((column, _)) => Err(wrong(&format!("the {column} is empty"))),
        None if is_shortened(&answer) => Err(wrong(SHORTENED)),
        None => Ok([user, question, answer]),
    }
}

/// Whether a spreadsheet has saved the displayed text of a cell instead of its contents: `1,23457E+11`, or `####` in
/// a narrow column.
fn is_shortened(answer: &str) -> bool {
    let is_number = |text: &str| {
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','))
    };
    let is_scientific =
        answer.split_once("E+").is_some_and(|(number, power)| is_number(number) && is_number(power));
    is_scientific || (answer.len() > 1 && answer.bytes().all(|byte| byte == b'#'))
}

#[cfg(test)]
mod tests;

//! Reads a table of answers with the columns user, question and answer. It is a text file (RFC 4180 and the variants
//! that spreadsheets and shells write) or a workbook. The memory with the answers is wiped afterwards. An error in
//! one line leaves out only the user of that line.

use crate::cli::commands::{CliError, escape_controls, input_file};

use passquorum_sites_engine::profiles::answer_damage::{AnswerStatistics, find_damage, is_error_value};
use passquorum_table::delimited::InputRow;
use passquorum_table::workbook::{self, FORMULA_ERROR};
use passquorum_table::{CSV_HINT, MARKUP_ERROR, Table, is_markup};
use passquorum_text::{TextEncoding, decode_as, eq_folded, strip_invisible};
use serde::Serialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

use std::path::Path;
use zeroize::Zeroizing;

/// The number of users in one request.
const MAX_BATCH_USERS: usize = 100;
/// A request ends after this many bytes. With one more user it still fits the API's 1 MiB.
const BATCH_BYTES: usize = 256 * 1024;
const MAX_FILE_MIB: u64 = 128;
/// A short row takes far more memory than bytes in the file.
const MAX_ROWS: usize = 1_000_000;
const MAX_UNPACKED_MIB: u64 = 512;
const MAX_CELL_CHARACTERS: usize = 1000;
/// A policy may ask for hundreds of answers, so their size is limited and not their number.
const MAX_USER_KIB: usize = 512;
/// The columns. Their order does not matter, and other columns are ignored.
const COLUMN_NAMES: [&str; 3] = ["user", "question", "answer"];

#[derive(Debug, PartialEq, Serialize)]
pub(super) struct UserAnswers {
    pub(super) user: String,
    pub(super) answers: Vec<QuestionAnswer>,
    /// The size of the answers as JSON.
    #[serde(skip)]
    bytes: usize,
}

#[derive(Debug, PartialEq, Serialize)]
pub(super) struct QuestionAnswer {
    pub(super) question: String,
    pub(super) answer: String,
}

#[derive(Debug, PartialEq)]
pub(super) struct AnswersFile {
    /// In the order in which they first occur.
    pub(super) users: Vec<UserAnswers>,
    /// The errors, with line numbers and without answers.
    pub(super) errors: Vec<String>,
    /// How many users are left out because of errors.
    pub(super) skipped_users: usize,
    /// What is doubtful, and which parts of the file were not read.
    pub(super) warnings: Vec<String>,
}

impl AnswersFile {
    /// How many users are in the file.
    pub(super) fn user_count(&self) -> usize {
        self.users.len().saturating_add(self.skipped_users)
    }

    /// The users of each request.
    pub(super) fn batches(&self) -> Vec<Vec<&UserAnswers>> {
        let mut batches: Vec<Vec<&UserAnswers>> = Vec::new();
        let mut bytes = 0;
        for user in &self.users {
            match batches.last_mut() {
                Some(batch) if batch.len() < MAX_BATCH_USERS && bytes < BATCH_BYTES => batch.push(user),
                _ => {
                    bytes = 0;
                    batches.push(vec![user]);
                }
            }
            bytes += json!(user).to_string().len();
        }
        batches
    }
}

pub(super) fn read(file: &Path, encoding: TextEncoding) -> Result<AnswersFile, CliError> {
    let (name, content) = input_file::read_table(file, MAX_FILE_MIB)?;
    let answers = parse(&content, &name, encoding)?;
    if answers.user_count() == 0 {
        return Err(CliError::usage(format!("{name}: there are no answers below the names of the columns")));
    }
    Ok(answers)
}

pub(super) fn parse(content: &[u8], name: &str, encoding: TextEncoding) -> Result<AnswersFile, CliError> {
    let result =
        if workbook::is_workbook(content) { parse_workbook(content) } else { parse_text(content, encoding) };
    let mut answers = result.map_err(|reason| CliError::usage(format!("{name}: {reason}")))?;
    answers.warnings.iter_mut().for_each(|warning| *warning = format!("{name}: {warning}"));
    Ok(answers)
}

fn parse_workbook(content: &[u8]) -> Result<AnswersFile, String> {
    let sheets = workbook::read_sheets(content, MAX_UNPACKED_MIB)?;
    let found = sheets.iter().find_map(|sheet| Some((sheet, Table::in_sheet(sheet, read_header)?)));
    let (sheet, table) = found.ok_or_else(missing_header_error)?;
    let mut answers = group_by_user(table)?;
    for other in sheets.iter().filter(|other| other.name != sheet.name) {
        let sheet_name = escape_controls(&sheet.name);
        let other = escape_controls(&other.name);
        answers.warnings.push(format!(
            "only the sheet {sheet_name} was read; if {other} has answers too, save it as a file of its own"
        ));
    }
    if sheet.has_unformatted_numbers {
        answers.warnings.push("numbers were read without their format, such as leading zeros; save the workbook as xlsx to keep it".to_owned());
    }
    Ok(answers)
}

fn parse_text(content: &[u8], encoding: TextEncoding) -> Result<AnswersFile, String> {
    let text =
        decode_as(content, encoding).map_err(|error| format!("{}. {CSV_HINT}", error.for_command()))?;
    let text = Zeroizing::new(text);
    let table = Table::in_text(&text, read_header)
        .ok_or_else(|| if is_markup(&text) { MARKUP_ERROR.to_owned() } else { missing_header_error() })?;
    group_by_user(table)
}

fn missing_header_error() -> String {
    format!("the first line must name the columns {}", COLUMN_NAMES.join(", "))
}

/// The positions of the columns.
#[derive(Clone, Copy)]
struct ColumnPositions {
    columns: [usize; 3],
    /// A name that two columns have.
    duplicate_name: Option<&'static str>,
}

fn read_header(row: &InputRow) -> Option<ColumnPositions> {
    let indexes_of = |column: &'static str| {
        let cells = row.cells.iter().enumerate();
        cells
            .filter(move |(_, cell)| cell.as_ref().is_ok_and(|cell| eq_folded(cell, column)))
            .map(|(index, _)| index)
    };
    let [Some(user), Some(question), Some(answer)] = COLUMN_NAMES.map(|column| indexes_of(column).next())
    else {
        return None;
    };
    let duplicate_name = COLUMN_NAMES.into_iter().find(|column| indexes_of(column).count() > 1);
    Some(ColumnPositions { columns: [user, question, answer], duplicate_name })
}

fn group_by_user(
    Table { header: positions, width, rows }: Table<'_, ColumnPositions>,
) -> Result<AnswersFile, String> {
    let mut order: BTreeMap<String, usize> = BTreeMap::new();
    let mut users: Vec<UserAnswers> = Vec::new();
    let mut errors = Vec::new();
    let mut invalid_users = BTreeSet::new();
    let mut nameless = 0_usize;
    let mut statistics = AnswerStatistics::default();
    for (row_count, row) in rows.enumerate() {
        if row_count == MAX_ROWS {
            return Err(format!("there are more than {MAX_ROWS} rows; split the file between two users"));
        }
        match parse_row(positions, width, &row) {
            Ok([user, question, answer]) => {
                statistics.add(format!("line {}", row.line), &answer);
                let index = *order.entry(user.to_lowercase()).or_insert_with(|| {
                    users.push(UserAnswers { user, answers: Vec::with_capacity(1), bytes: 0 });
                    users.len().saturating_sub(1)
                });
                let Some(UserAnswers { user, answers, bytes }) = users.get_mut(index) else { continue };
                let entry = QuestionAnswer { question, answer };
                *bytes += json!(entry).to_string().len();
                if *bytes <= MAX_USER_KIB * 1024 {
                    answers.push(entry);
                } else if invalid_users.insert(user.to_lowercase()) {
                    errors.push(format!(
                        "line {}: the lines of one user may have {MAX_USER_KIB} KiB; {} was skipped",
                        row.line,
                        escape_controls(user)
                    ));
                }
            }
            Err((Some(user), reason)) => {
                errors.push(format!("line {}: {reason}; {} was skipped", row.line, escape_controls(&user)));
                invalid_users.insert(user.to_lowercase());
            }
            Err((None, reason)) => {
                errors.push(format!("line {}: {reason}", row.line));
                nameless = nameless.saturating_add(1);
            }
        }
    }
    // A user with an error is left out completely: some of the answers would otherwise count as all of them.
    users.retain(|UserAnswers { user, .. }| !invalid_users.contains(&user.to_lowercase()));
    let repeated = positions
        .duplicate_name
        .map(|column| format!("several columns are named {column}, and only the first was read"));
    Ok(AnswersFile {
        users,
        errors,
        skipped_users: invalid_users.len().saturating_add(nameless),
        warnings: repeated.into_iter().chain(statistics.into_warnings(order.len(), "lines")).collect(),
    })
}

/// Returns user, question and answer of a row. An error comes with the user, if the row names one.
fn parse_row(
    positions: ColumnPositions,
    width: Option<usize>,
    row: &InputRow,
) -> Result<[String; 3], (Option<String>, String)> {
    let cell = |index: usize| match row.cells.get(index) {
        Some(Ok(text)) if text.chars().nth(MAX_CELL_CHARACTERS).is_some() => {
            Err("a cell has more than 1,000 characters")
        }
        Some(Ok(text)) if is_error_value(text) => Err(FORMULA_ERROR),
        other => other.cloned().unwrap_or(Ok(String::new())),
    };
    let [user, question, answer] = positions.columns.map(cell);
    // Otherwise a mark on one line would make two users of one, each with a part of the answers.
    let user = user.map(|user| strip_invisible(&user).trim().to_owned());
    let user_name = user.as_ref().ok().filter(|user| !user.is_empty()).cloned();
    let row_error = |reason: &str| (user_name.clone(), reason.to_owned());
    if let Some(reason) = row.misalignment(width) {
        return Err(row_error(reason));
    }
    let [user, question, answer] = match (user, question, answer) {
        (Ok(user), Ok(question), Ok(answer)) => [user, question, answer],
        (Err(reason), ..) | (_, Err(reason), _) | (.., Err(reason)) => return Err(row_error(reason)),
    };
    let empty = COLUMN_NAMES.into_iter().zip([&user, &question, &answer]).find(|(_, text)| text.is_empty());
    match empty {
        Some((column, _)) => Err(row_error(&format!("the {column} is empty"))),
        None => match find_damage(&question, &answer) {
            Some(reason) => Err(row_error(reason)),
            None => Ok([user, question, answer]),
        },
    }
}

#[cfg(test)]
mod tests;

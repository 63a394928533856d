//! Fuzz targets for files of answers. Built for tests and under `cfg(fuzzing)` only; each function takes any bytes, and a finding is
//! a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use super::answers_file::{AnswersFile, parse};
use passquorum_table::delimited::{InputRow, parse_rows, separators};
use passquorum_table::workbook;
use passquorum_text::{TextEncoding, decode};

const HEADER_LINE: &str = "user,question,answer\n";

/// A text as rows, with each separator that it may have. All that stands on the lines of a row is in its cells, or one of them says
/// why it cannot be read.
pub(crate) fn separated_values(data: &[u8]) {
    let Ok(decoded) = decode(data) else { return };
    let lines: Vec<&str> = decoded.split('\n').collect();
    let separators = separators(&decoded);
    // A single one is named on the first line, which then is no row.
    let start = if separators.len() == 1 { 2 } else { 1 };
    for separator in separators {
        let is_content =
            |character: &char| !character.is_whitespace() && !['"', separator].contains(character);
        for width in [1, 3] {
            let rows: Vec<InputRow> = parse_rows(&decoded, separator, width).collect();
            let has_rows = decoded.lines().count() >= start;
            assert_eq!(rows.first().map(|first| first.line), has_rows.then_some(start));
            let ends = rows.iter().skip(1).map(|next| next.line - 1).chain([lines.len()]);
            for (row, end) in rows.iter().zip(ends) {
                let source = lines.get(row.line - 1..end).expect("rows follow one another").concat();
                let cells: Option<String> = row.cells.iter().map(|cell| cell.as_deref().ok()).collect();
                if let Some(cells) = cells {
                    assert!(
                        source.chars().filter(is_content).eq(cells.chars().filter(is_content)),
                        "{row:?}"
                    );
                }
            }
        }
    }
}

/// A file of answers, as it is and below the names of the columns. Each row is an answer or is reported, and answers that were taken
/// are taken again as they are.
pub(crate) fn answers_files(data: &[u8]) {
    // Workbooks are read by a library.
    if workbook::is_workbook(data) {
        return;
    }
    if let Ok(answers) = parse(data, "file", TextEncoding::default()) {
        assert_roundtrip(&answers);
    }
    let Ok(decoded) = decode(data) else { return };
    let text = format!("{HEADER_LINE}{decoded}");
    let answers = parse(text.as_bytes(), "file", TextEncoding::default()).expect("the columns are named");
    let answer_count = assert_roundtrip(&answers);
    let rows = parse_rows(&text, ',', 3).skip(1).filter(|row| !row.is_empty()).count();
    // With the row that is reported, the other answers of its person are left out.
    assert!(answer_count + answers.errors.len() <= rows, "{answers:?}");
    assert!(answer_count == rows || !answers.errors.is_empty(), "{answers:?}");
}

/// Writes the answers as a table and reads that. Returns how many there are.
fn assert_roundtrip(answers: &AnswersFile) -> usize {
    assert_eq!(answers.skipped_users == 0, answers.errors.is_empty());
    let mut table = HEADER_LINE.to_owned();
    let mut count = 0;
    for person in &answers.users {
        for answer in &person.answers {
            let cells =
                [&person.user, &answer.question, &answer.answer].map(|cell| cell.replace('"', "\"\""));
            table.extend(["\"", &cells.join("\",\""), "\"\n"]);
            count += 1;
        }
    }
    let reparsed = parse(table.as_bytes(), "file", TextEncoding::default()).expect("the columns are named");
    assert_eq!(reparsed.users, answers.users);
    assert!(reparsed.errors.is_empty() && reparsed.skipped_users == 0, "{reparsed:?}");
    count
}

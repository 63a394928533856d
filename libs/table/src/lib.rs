//! Tables as people save them: a text with separators, or a sheet of a workbook.

pub mod delimited;
pub mod workbook;

use delimited::InputRow;
use workbook::Worksheet;

/// How many lines may precede the line with the column names.
const MAX_LINES_BEFORE_HEADER: usize = 20;
/// The width that is assumed until the column names are found.
const USUAL_WIDTH: usize = 3;
/// Follows the advice to save a file as UTF-8.
pub const CSV_HINT: &str = "Excel calls that format CSV UTF-8";
pub const MARKUP_ERROR: &str =
    "this is HTML or XML, whatever its name says; open it in a spreadsheet and save it as xlsx";

/// The rows below the line that names the columns.
pub struct Table<'a, H> {
    pub header: H,
    /// The number of columns of a text. A sheet has none: a cell beside its table is a note, and empty cells are left out.
    pub width: Option<usize>,
    pub rows: Box<dyn Iterator<Item = InputRow> + 'a>,
}

impl<'a, H> Table<'a, H> {
    /// `read_header` gives a value for the line that names the columns. Titles may precede it.
    pub fn in_sheet(sheet: &'a Worksheet, read_header: impl Fn(&InputRow) -> Option<H>) -> Option<Self> {
        Some(Self { width: None, ..Self::find(sheet.rows(), read_header)? })
    }

    pub fn in_text(text: &'a str, read_header: impl Fn(&InputRow) -> Option<H>) -> Option<Self> {
        delimited::separators(text).into_iter().find_map(|separator| {
            let width =
                Self::find(delimited::parse_rows(text, separator, USUAL_WIDTH), &read_header)?.width?;
            // The width of a row helps to distinguish line breaks in a cell from rows after a missing quotation mark.
            Self::find(delimited::parse_rows(text, separator, width), &read_header)
        })
    }

    fn find(
        mut rows: impl Iterator<Item = InputRow> + 'a,
        read_header: impl Fn(&InputRow) -> Option<H>,
    ) -> Option<Self> {
        let (header, width) = rows
            .by_ref()
            .take(MAX_LINES_BEFORE_HEADER)
            .find_map(|row| Some((read_header(&row)?, row.cells.len())))?;
        Some(Self { header, width: Some(width), rows: Box::new(rows.filter(|row| !row.is_empty())) })
    }
}

#[must_use]
pub fn is_markup(text: &str) -> bool {
    ["<", "MIME-Version:"].iter().any(|start| text.trim_start().starts_with(start))
}

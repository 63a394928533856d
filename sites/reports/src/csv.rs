//! A table as CSV (RFC 4180) that spreadsheets open as it is meant.

use crate::table::ReportData;

impl ReportData {
    /// The byte order mark makes Excel read UTF-8.
    #[must_use]
    pub fn to_csv(&self) -> Vec<u8> {
        let mut output = String::from('\u{feff}');
        write_row(&mut output, &self.columns);
        for row in &self.rows {
            write_row(&mut output, row.iter().map(|cell| self.format_cell(cell)));
        }
        output.into_bytes()
    }
}

fn write_row(output: &mut String, cells: impl IntoIterator<Item = impl AsRef<str>>) {
    for (index, cell) in cells.into_iter().enumerate() {
        output.push_str(if index == 0 { "\"" } else { ",\"" });
        write_field(output, cell.as_ref());
        output.push('"');
    }
    output.push_str("\r\n");
}

/// Puts an apostrophe before whatever a spreadsheet could take for a formula. In many countries Excel splits at semicolons and ignores
/// our quotes, so a cell can also begin after a semicolon, a tab or a line break.
fn write_field(output: &mut String, text: &str) {
    let mut may_begin_cell = true;
    for c in text.chars() {
        if may_begin_cell && matches!(c, '=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠') {
            output.push('\'');
        }
        if c == '"' {
            output.push('"');
        }
        output.push(c);
        may_begin_cell =
            matches!(c, ';' | '\t' | '\r' | '\n') || (may_begin_cell && (c == '"' || c.is_whitespace()));
    }
}

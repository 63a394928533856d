//! A table as CSV (RFC 4180) that spreadsheets open as it is meant.

use crate::table::ReportData;

impl ReportData {
    /// The byte order mark makes Excel read UTF-8.
    #[must_use]
    pub fn to_csv(&self) -> Vec<u8> {
        let mut file = String::from('\u{feff}');
        line(&mut file, &self.columns);
        for row in &self.rows {
            line(&mut file, row.iter().map(|cell| self.shown(cell)));
        }
        file.into_bytes()
    }
}

fn line(file: &mut String, cells: impl IntoIterator<Item = impl AsRef<str>>) {
    for (place, cell) in cells.into_iter().enumerate() {
        file.push_str(if place == 0 { "\"" } else { ",\"" });
        field(file, cell.as_ref());
        file.push('"');
    }
    file.push_str("\r\n");
}

/// Puts an apostrophe before whatever a spreadsheet could take for a formula. In many countries Excel splits at semicolons and ignores
/// our quotes, so a cell can also begin after a semicolon, a tab or a line break.
fn field(file: &mut String, text: &str) {
    let mut may_begin_cell = true;
    for c in text.chars() {
        if may_begin_cell && matches!(c, '=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠') {
            file.push('\'');
        }
        if c == '"' {
            file.push('"');
        }
        file.push(c);
        may_begin_cell =
            matches!(c, ';' | '\t' | '\r' | '\n') || (may_begin_cell && (c == '"' || c.is_whitespace()));
    }
}

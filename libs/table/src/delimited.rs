//! Rows of a text with separators between the cells (RFC 4180). A missing closing quotation mark affects only its own
//! line: the next line is read as a new row.

const UNCLOSED_QUOTE_ERROR: &str = "a closing quotation mark is missing";

const EXTRA_CELLS_ERROR: &str =
    "there are more cells than columns; put cells that contain a separator in quotation marks";
/// The width of an Excel sheet.
pub(crate) const MAX_COLUMNS: usize = 16_384;
/// The separators that spreadsheets use, depending on the country.
const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InputRow {
    /// The line on which the row begins, counted from 1.
    pub line: usize,
    /// The trimmed texts of the cells, or why a cell cannot be read.
    pub cells: Vec<Result<String, &'static str>>,
}

impl InputRow {
    pub fn is_empty(&self) -> bool {
        self.cells.iter().all(|cell| cell.as_ref().is_ok_and(String::is_empty))
    }

    /// Why the row's cells may not be in their columns. `width` is that of its table.
    #[must_use]
    pub fn misalignment(&self, width: Option<usize>) -> Option<&'static str> {
        if let Some(Err(reason @ (UNCLOSED_QUOTE_ERROR | EXTRA_CELLS_ERROR))) = self.cells.last() {
            return Some(reason);
        }
        let mut extra_cells = self.cells.iter().skip(width?);
        extra_cells.any(|cell| cell.as_ref().is_ok_and(|cell| !cell.is_empty())).then_some(EXTRA_CELLS_ERROR)
    }
}

/// The separators to try: the one that the text names, as Excel does, or all of them.
pub fn separators(text: &str) -> Vec<char> {
    match declared_separator(text) {
        Some(separator) => vec![separator],
        None => SEPARATORS.to_vec(),
    }
}

fn declared_separator(text: &str) -> Option<char> {
    let line = text.lines().next()?.trim_matches('"');
    let (name, separator) = line.split_at_checked(4)?;
    separator.chars().next().filter(|_| name.eq_ignore_ascii_case("sep="))
}

/// The rows of a text whose lines end with `\n`. `width` is the usual number of cells.
pub fn parse_rows(text: &str, separator: char, width: usize) -> CsvRows<'_> {
    let mut rows = CsvRows { remaining: text, line: 1, separator, width };
    if declared_separator(text).is_some() {
        rows.go_to_next_line();
    }
    rows
}

pub struct CsvRows<'a> {
    remaining: &'a str,
    line: usize,
    separator: char,
    width: usize,
}

impl Iterator for CsvRows<'_> {
    type Item = InputRow;

    fn next(&mut self) -> Option<InputRow> {
        if self.remaining.is_empty() {
            return None;
        }
        let line = self.line;
        let mut cells = Vec::new();
        loop {
            let is_blank = |character: char| character == ' ' && self.separator != ' ';
            let cell = match self.remaining.trim_start_matches(is_blank).strip_prefix('"') {
                Some(quoted) => self.parse_quoted(quoted),
                None => {
                    let end = self.remaining.find([self.separator, '\n']).unwrap_or(self.remaining.len());
                    Some(self.remaining.split_at(end)).map(|(cell, after)| (cell.to_owned(), after))
                }
            };
            let is_full = cells.len() == MAX_COLUMNS;
            let Some((cell, after)) = cell.filter(|_| !is_full) else {
                cells.push(Err(if is_full { EXTRA_CELLS_ERROR } else { UNCLOSED_QUOTE_ERROR }));
                self.go_to_next_line();
                break;
            };
            let consumed =
                self.remaining.get(..self.remaining.len().saturating_sub(after.len())).unwrap_or_default();
            self.line = self.line.saturating_add(consumed.matches('\n').count());
            cells.push(Ok(cell.replace('\n', " ").trim().to_owned()));
            self.remaining = after;
            match after.strip_prefix(self.separator) {
                Some(next) => self.remaining = next,
                None => {
                    self.go_to_next_line();
                    break;
                }
            }
        }
        Some(InputRow { line, cells })
    }
}

impl<'a> CsvRows<'a> {
    /// The text before the closing quotation mark, and the text after it.
    fn parse_quoted(&self, text: &'a str) -> Option<(String, &'a str)> {
        let mut cell = String::new();
        let mut remaining = text;
        let after = loop {
            let (part, after) = remaining.split_once('"')?;
            cell.push_str(part);
            match after.strip_prefix('"') {
                Some(more) => {
                    cell.push('"');
                    remaining = more;
                }
                None => break after.trim_start_matches(' '),
            }
        };
        let is_closed = after.is_empty() || after.starts_with([self.separator, '\n']);
        // A line within the cell that looks like a full row is one: it belongs to another user.
        let is_row = |line: &str| line.matches(self.separator).count().saturating_add(1) >= self.width;
        let is_one_cell = self.width < 2 || !cell.split('\n').skip(1).any(is_row);
        (is_closed && is_one_cell).then_some((cell, after))
    }

    fn go_to_next_line(&mut self) {
        self.remaining = self.remaining.split_once('\n').map_or("", |(_, next)| next);
        self.line = self.line.saturating_add(1);
    }
}

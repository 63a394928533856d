//! Reads workbooks of spreadsheets. A cell that displays something other than its contents, such as a date, is
//! refused, because no user could type it. Memory follows the cells that are filled, not their position.

use crate::delimited::{InputRow, MAX_COLUMNS};
use calamine::{
    Data, Ods, OdsError, Reader as _, Sheets, Xls, XlsError, Xlsx, XlsxError, open_workbook_auto_from_rs,
};

use std::collections::BTreeMap;
use std::io::{self, Cursor, Read as _};

const FORMATTED_CELL_ERROR: &str = "the spreadsheet stores this as a date or a number and displays it differently; \
 format the column as text and type it again, or save as CSV";
/// Spreadsheets round numbers above this.
const MAX_EXACT_NUMBER: f64 = 1e15;
/// About what a cell and a row take in memory besides their texts.
const CELL_BYTES: usize = 64;
const ROW_BYTES: usize = 192;
pub const FORMULA_ERROR: &str =
    "this is a spreadsheet's error value, such as #N/A; correct the formula and save again";

type SheetCell = Result<String, &'static str>;

#[derive(Default)]
pub struct Worksheet {
    pub name: String,
    /// The cells that are not blank, by row and column.
    cells: BTreeMap<u32, Vec<(u32, SheetCell)>>,
    /// Whether it has numbers whose format is unknown. The library reads formats only from xlsx files.
    pub has_unformatted_numbers: bool,
    /// About how much memory the cells take.
    bytes: u64,
}

/// Whether a file may be a workbook: a ZIP file, or the older format.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0")
}

/// For a node. The other formats need memory for every position of a sheet.
pub fn read_xlsx_sheets(bytes: &[u8], max_unpacked_mib: u64) -> Result<Vec<Worksheet>, String> {
    let archive = zip::ZipArchive::new(Cursor::new(bytes));
    if !archive.is_ok_and(|archive| {
        archive.index_for_name("xl/workbook.xml").is_some() && archive.index_for_name("content.xml").is_none()
    }) {
        return Err(
            "this is no xlsx workbook, or it has a password; save a copy without one, as xlsx or CSV"
                .to_owned(),
        );
    }
    read_sheets(bytes, max_unpacked_mib)
}

pub fn read_sheets(bytes: &[u8], max_unpacked_mib: u64) -> Result<Vec<Worksheet>, String> {
    let max_bytes = max_unpacked_mib << 20;
    let too_large = || {
        format!(
            "this workbook has more than {max_unpacked_mib} MiB when it is unpacked; split it, or save it as CSV"
        )
    };
    if exceeds_unpacked_size(bytes, max_bytes) {
        return Err(too_large());
    }
    let sheets = parse_workbook(bytes, max_bytes).map_err(|error| match has_password(bytes) {
        true => "this workbook is protected by a password; save a copy without one, and delete it after the import".to_owned(),
        false => format!("this workbook cannot be read ({error}); save it as xlsx or CSV"),
    })?;
    sheets.ok_or_else(too_large)
}

/// Unpacks each part, because the sizes that an archive declares may be wrong.
pub fn exceeds_unpacked_size(bytes: &[u8], max_bytes: u64) -> bool {
    let Ok(mut archive) = zip::ZipArchive::new(Cursor::new(bytes)) else { return false };
    let mut remaining = max_bytes + 1;
    for index in 0..archive.len() {
        let Ok(part) = archive.by_index(index) else { continue };
        let mut part = part.take(remaining);
        // The reader of the workbook reports a damaged part, if it needs that part.
        drop(io::copy(&mut part, &mut io::sink()));
        remaining = part.limit();
    }
    remaining == 0
}

fn has_password(bytes: &[u8]) -> bool {
    matches!(Xlsx::new(Cursor::new(bytes)), Err(XlsxError::Password))
        || matches!(Xls::new(Cursor::new(bytes)), Err(XlsError::Password))
        || matches!(Ods::new(Cursor::new(bytes)), Err(OdsError::Password))
}

/// `None` if the cells take more than `max_bytes`. The file does not show that, since it stores a repeated text once.
fn parse_workbook(bytes: &[u8], max_bytes: u64) -> Result<Option<Vec<Worksheet>>, calamine::Error> {
    let mut workbook = open_workbook_auto_from_rs(Cursor::new(bytes))?;
    let tables =
        workbook.sheets_metadata().iter().filter(|sheet| sheet.typ == calamine::SheetType::WorkSheet);
    let mut sheets: Vec<_> =
        tables.map(|sheet| Worksheet { name: sheet.name.clone(), ..Worksheet::default() }).collect();
    let mut free_bytes = max_bytes;
    for sheet in &mut sheets {
        let name = sheet.name.clone();
        match &mut workbook {
            Sheets::Xlsx(workbook) => {
                let mut cells = workbook.worksheet_cells_reader(&name)?;
                while sheet.bytes <= free_bytes
                    && let Some((cell, style)) = cells.next_cell_with_style_id()?
                {
                    let format = cells.styles().get(style).and_then(|style| style.number_format.as_ref());
                    let format = format.map_or("General", |format| &format.format_code);
                    let (row, column) = cell.get_position();
                    sheet.add_cell(row, column, &cell.get_value().clone().into(), Some(format));
                }
            }
            Sheets::Xlsb(workbook) => {
                let mut cells = workbook.worksheet_cells_reader(&name)?;
                while sheet.bytes <= free_bytes
                    && let Some(cell) = cells.next_cell()?
                {
                    let (row, column) = cell.get_position();
                    sheet.add_cell(row, column, &cell.get_value().clone().into(), None);
                }
            }
            other => {
                let range = other.worksheet_range(&name)?;
                let (top, left) = range.start().unwrap_or_default();
                let mut cells = range.used_cells();
                while sheet.bytes <= free_bytes
                    && let Some((row, column, value)) = cells.next()
                {
                    sheet.add_cell(
                        top.saturating_add(row as u32),
                        left.saturating_add(column as u32),
                        value,
                        None,
                    );
                }
            }
        }
        let Some(rest) = free_bytes.checked_sub(sheet.bytes) else { return Ok(None) };
        free_bytes = rest;
    }
    sheets.retain(|sheet| !sheet.cells.is_empty());
    Ok(Some(sheets))
}

impl Worksheet {
    fn add_cell(&mut self, row: u32, column: u32, value: &Data, format: Option<&str>) {
        self.has_unformatted_numbers |= format.is_none() && matches!(value, Data::Int(_) | Data::Float(_));
        let text = displayed_text(value, format.unwrap_or("General"));
        if (column as usize) < MAX_COLUMNS && !text.as_ref().is_ok_and(String::is_empty) {
            let cells = self.cells.entry(row).or_default();
            let row_bytes = if cells.is_empty() { ROW_BYTES } else { 0 };
            self.bytes += (row_bytes + CELL_BYTES + text.as_ref().map_or(0, String::capacity)) as u64;
            cells.push((column, text));
        }
    }

    /// The rows that are not empty.
    pub fn rows(&self) -> impl Iterator<Item = InputRow> {
        self.cells.iter().map(|(row, filled)| {
            let width = filled.iter().map(|(column, _)| *column as usize + 1).max().unwrap_or_default();
            let mut cells = vec![Ok(String::new()); width];
            for (column, text) in filled {
                if let Some(cell) = cells.get_mut(*column as usize) {
                    cell.clone_from(text);
                }
            }
            InputRow { line: *row as usize + 1, cells }
        })
    }
}

fn displayed_text(value: &Data, format: &str) -> SheetCell {
    let number = match value {
        Data::Empty => return Ok(String::new()),
        Data::String(text) => return Ok(text.replace(['\r', '\n'], " ").trim().to_owned()),
        Data::Error(_) => return Err(FORMULA_ERROR),
        Data::Int(number) => number.to_string(),
        Data::Float(number) if number.fract() == 0.0 && number.abs() < MAX_EXACT_NUMBER => {
            format!("{number:.0}")
        }
        _ => return Err(FORMATTED_CELL_ERROR),
    };
    if format.eq_ignore_ascii_case("General") || ["@", "0"].contains(&format) {
        return Ok(number);
    }
    // Postcodes and employee numbers get their leading zeros from a format such as 00000.
    let is_padding =
        format.len() <= 20 && format.bytes().all(|byte| byte == b'0') && !number.starts_with('-');
    if is_padding {
        Ok(format!("{number:0>width$}", width = format.len()))
    } else {
        Err(FORMATTED_CELL_ERROR)
    }
}

//! A table as an Excel workbook. Each cell has its type, so no text is ever a formula.

use crate::table::{ReportCell, ReportData};
use rust_xlsxwriter::{Format, Workbook};

/// The most characters in a cell of Excel.
const MAX_CELL_LEN: usize = 32_767;
/// Excel's number for the first day of 1970.
const UNIX_EPOCH_SERIAL: f64 = 25_569.0;

#[derive(Debug, thiserror::Error)]
#[error("the workbook cannot be written: {0}")]
pub struct XlsxError(#[from] rust_xlsxwriter::XlsxError);

impl ReportData {
    pub fn to_xlsx(&self) -> Result<Vec<u8>, XlsxError> {
        let bold = Format::new().set_bold();
        let time = Format::new().set_num_format("yyyy-mm-dd hh:mm:ss");
        let mut workbook = Workbook::new();
        let sheet = workbook.add_worksheet().set_name(self.kind.name())?.set_freeze_panes(1, 0)?;
        let mut last = (0, 0);
        for (column, name) in (0..).zip(&self.columns) {
            sheet.set_column_width(column, 24)?.write_string_with_format(0, column, name, &bold)?;
            last = (0, column);
        }
        for (row, cells) in (1..).zip(&self.rows) {
            for (column, cell) in (0..).zip(cells) {
                match cell {
                    ReportCell::Text(text)
                    | ReportCell::Labelled { value: text, .. }
                    | ReportCell::User { name: text, .. } => {
                        sheet.write_string(row, column, text.chars().take(MAX_CELL_LEN).collect::<String>())
                    }
                    ReportCell::Number(number) => sheet.write_number(row, column, *number as f64),
                    ReportCell::Time(at) => {
                        let days = (self.calendar.to_local(*at).0 / 1000) as f64 / 86_400.0;
                        sheet.write_number_with_format(row, column, UNIX_EPOCH_SERIAL + days, &time)
                    }
                }?;
                last = (row, column);
            }
        }
        sheet.autofilter(0, 0, last.0, last.1)?;
        Ok(workbook.save_to_buffer()?)
    }
}

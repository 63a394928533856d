//! Reads the contacts in a table as an HR system exports it. The names of the columns say what each holds.

use super::{ContactRow, RowProblem};
use passquorum_table::delimited::InputRow;
use passquorum_table::{CSV_HINT, MARKUP_ERROR, Table, is_markup, workbook};
use passquorum_text::{TextEncoding, decode_as, fold_accents, strip_invisible};

/// In base64 it still passes the shipped proxy configurations.
pub const MAX_FILE_MIB: usize = 10;
const MAX_UNPACKED_MIB: u64 = 256;
const NO_HEADER_ERROR: &str = "no line names both a column of contacts and a column of users; name one column Contact, \
    and one User name, Work email or Employee number";

// The names of columns, without anything but letters. The first that a file has counts.
const NAME_WORDS: &str = "user username logonname login loginname account accountname samaccountname upn \
    userprincipalname userid benutzer benutzername anmeldename name fullname displayname employeename";
const WORK_ADDRESS_WORDS: &str = "workaddress workemail workemailaddress workmail emailwork businessemail \
    companyemail emailprimarywork primaryworkemail primaryemail dienstlicheemail email emailaddress mail emailadresse";
const NUMBER_WORDS: &str = "employeenumber employeeno employeenr employeeid empid empno personnelnumber \
    personnelno staffnumber staffno staffid workerid personalnummer personalnr matricule";
/// Of these every column counts, in this order.
const CONTACT_WORDS: &str = "contact privatecontact recordedcontact privateemail privateemailaddress privatemail \
    personalemail personalemailaddress homeemail emailhome emailprimaryhome primaryhomeemail \
    emailprivate emailprivat emailpersonal privateaddress \
    privatemobile personalmobile privatenumber privatephone privatephonenumber personalphone personalphonenumber \
    mobile mobilephone mobilenumber mobilephonenumber cell cellphone mobil mobilnummer handy";
/// Beside a contact these are usually the desk's.
const PHONE_WORDS: &str = "phone phonenumber telephone telephonenumber telefon";

pub struct ContactFile {
    pub rows: Vec<ContactRow>,
    /// The rows that cannot be read.
    pub problems: Vec<RowProblem>,
    /// Which columns were read, and what was left out.
    pub notes: Vec<String>,
}

struct Columns {
    /// The name, the work address and the employee number.
    identifiers: [Option<usize>; 3],
    contacts: Vec<usize>,
    description: String,
}

impl ContactFile {
    /// An upload has no `encoding` to name.
    pub fn parse(content: &[u8], encoding: Option<TextEncoding>) -> Result<Self, String> {
        if content.len() > MAX_FILE_MIB << 20 {
            return Err(format!("the file has more than {MAX_FILE_MIB} MiB; split it"));
        }
        let file = if workbook::is_workbook(content) {
            Self::from_workbook(content)
        } else {
            Self::from_text(content, encoding)
        }?;
        if file.rows.is_empty() && file.problems.is_empty() {
            return Err("there are no rows below the names of the columns".to_owned());
        }
        Ok(file)
    }

    fn from_workbook(content: &[u8]) -> Result<Self, String> {
        let sheets =
            passquorum_containment::contain(|| workbook::read_xlsx_sheets(content, MAX_UNPACKED_MIB))
                .map_err(|_| "this workbook cannot be read; save it as CSV".to_owned())??;
        let mut tables =
            sheets.iter().filter_map(|sheet| Some((&sheet.name, Table::in_sheet(sheet, Columns::find)?)));
        let (name, table) = tables.next().ok_or(NO_HEADER_ERROR)?;
        let mut file = Self::from_table(table)?;
        file.notes.extend(
            tables.map(|(other, _)| {
                format!("Only the sheet {name} was read. Save {other} as a file of its own.")
            }),
        );
        Ok(file)
    }

    fn from_text(content: &[u8], encoding: Option<TextEncoding>) -> Result<Self, String> {
        let text = decode_as(content, encoding.unwrap_or_default()).map_err(|error| {
            let message = if encoding.is_some() { error.for_command() } else { error.to_string() };
            format!("{message}. {CSV_HINT}")
        })?;
        let table = Table::in_text(&text, Columns::find);
        Self::from_table(table.ok_or(if is_markup(&text) { MARKUP_ERROR } else { NO_HEADER_ERROR })?)
    }

    fn from_table(Table { header, width, rows }: Table<'_, Columns>) -> Result<Self, String> {
        let mut file =
            Self { rows: Vec::new(), problems: Vec::new(), notes: vec![header.description.clone()] };
        for (index, row) in rows.enumerate() {
            ContactRow::check_count(index + 1)?;
            match header.read_row(&row, width) {
                Ok(row) => file.rows.push(row),
                Err(why) => file.problems.push(RowProblem { line: row.line, why: why.to_owned() }),
            }
        }
        Ok(file)
    }
}

impl Columns {
    fn find(row: &InputRow) -> Option<Self> {
        let titles: Vec<&str> = row.cells.iter().map(|cell| cell.as_deref().unwrap_or_default()).collect();
        let letters = |title: &&str| {
            fold_accents(&title.replace('#', "number"))
                .chars()
                .filter(|character| character.is_alphanumeric())
                .collect()
        };
        let names: Vec<String> = titles.iter().map(letters).collect();
        let positions = |words: &str| -> Vec<usize> {
            words.split_whitespace().filter_map(|word| names.iter().position(|name| name == word)).collect()
        };
        let identifiers =
            [NAME_WORDS, WORK_ADDRESS_WORDS, NUMBER_WORDS].map(|words| positions(words).first().copied());
        let contacts =
            [CONTACT_WORDS, PHONE_WORDS].into_iter().map(positions).find(|found| !found.is_empty())?;
        identifiers.iter().flatten().next()?;
        let list = |columns: Vec<&usize>, separator| {
            Vec::from_iter(columns.into_iter().filter_map(|index| titles.get(*index).copied()))
                .join(separator)
        };
        let description = format!(
            "Users are found by the columns: {}. Contacts are read from: {}.",
            list(identifiers.iter().flatten().collect(), ", "),
            list(contacts.iter().collect(), ", or else ")
        );
        Some(Self { identifiers, contacts, description })
    }

    fn read_row(&self, row: &InputRow, width: Option<usize>) -> Result<ContactRow, &'static str> {
        if let Some(reason) = row.misalignment(width) {
            return Err(reason);
        }
        let cell = |index: usize| match row.cells.get(index) {
            Some(cell) => cell.as_deref().map(without_export_marks).map_err(|reason| *reason),
            // A line that was cut off must not remove a contact.
            None if width.is_some() => Err("the line ends before its last columns; export the file again"),
            None => Ok(String::new()),
        };
        let [name, work_address, employee_number] = self.identifiers.map(|index| index.map(cell).transpose());
        let mut contacts = self.contacts.iter().map(|index| cell(*index));
        let contact = contacts.find(|cell| !cell.as_ref().is_ok_and(String::is_empty)).transpose()?;
        Ok(ContactRow {
            line: Some(row.line),
            name: name?,
            work_address: work_address?,
            employee_number: employee_number?,
            contact: contact.unwrap_or_default(),
        })
    }
}

/// Exports protect a leading zero or plus sign from spreadsheets with `="…"` or an apostrophe.
fn without_export_marks(cell: &str) -> String {
    let cell = strip_invisible(cell);
    let cell = cell.trim();
    cell.strip_circumfix("=\"", '"').or_else(|| cell.strip_prefix('\'')).unwrap_or(cell).trim().to_owned()
}

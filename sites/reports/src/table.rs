//! A report's result: columns, and the rows that the reader asked for.

use crate::calendar::Calendar;
use passquorum_domain::config::ReportKind;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::borrow::Cow;
use std::ops::ControlFlow;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReportCell {
    Text(String),
    Number(u64),
    Time(Timestamp),
    /// Files and the API have `value`, on which scripts may rely. People read `label`.
    Labelled {
        value: String,
        label: String,
    },
    /// A user's logon name. A page adds their display name.
    User {
        subject: KeyedHash,
        name: String,
    },
}

impl ReportCell {
    pub(crate) fn text(text: impl Into<String>) -> Self {
        Self::Text(text.into())
    }

    pub(crate) fn labelled(value: impl Into<String>, label: impl Into<String>) -> Self {
        Self::Labelled { value: value.into(), label: label.into() }
    }

    /// Stands for a user's name, or in the column `OU` for their OU, until the report knows whom it shows.
    pub(crate) fn pending(subject: KeyedHash) -> Self {
        Self::User { subject, name: String::new() }
    }

    pub(crate) fn from_dn(dn: &DistinguishedName) -> Self {
        Self::labelled(dn.as_str(), dn.display_path())
    }
}

/// Which rows of a report are wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RowRange {
    pub skip: usize,
    pub limit: usize,
}

impl RowRange {
    /// As many as a file may have. A node builds a file in memory.
    pub const FILE: Self = Self { skip: 0, limit: 200_000 };
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportData {
    pub kind: ReportKind,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<ReportCell>>,
    /// Whether the report has rows after these.
    pub has_more: bool,
    /// A sentence that sums up all pages. Only the first page has it, and no file.
    pub totals: Option<String>,
    pub calendar: Calendar,
    /// The time of the history's first record, if the period begins earlier.
    pub history_begins: Option<Timestamp>,
    /// Each domain with the time of its latest census.
    pub census_times: Vec<(String, Timestamp)>,
    /// The domains of which the latest census has no user.
    pub(crate) missed_domains: Vec<String>,

    /// The rows that are still to be skipped, and the most that are kept.
    range: RowRange,
}

impl ReportData {
    pub(crate) fn new(
        kind: ReportKind,
        range: RowRange,
        calendar: Calendar,
        census_times: Vec<(String, Timestamp)>,
    ) -> Self {
        Self {
            kind,
            columns: Vec::new(),
            rows: Vec::new(),
            has_more: false,
            totals: None,
            history_begins: None,
            calendar,
            census_times,
            missed_domains: Vec::new(),

            range,
        }
    }

    pub(crate) fn add_columns(&mut self, names: &[&str]) {
        self.columns.extend(names.iter().map(|name| (*name).to_owned()));
    }

    /// Adds a column of times, whose name says which clock they are on.
    pub(crate) fn add_time_column(&mut self, name: &str) {
        self.columns.push(format!("{name} ({})", self.calendar));
    }

    /// Offers the report's next row. Breaks once the table is full.
    pub(crate) fn push_row(&mut self, row: impl FnOnce() -> Vec<ReportCell>) -> ControlFlow<()> {
        if let Some(remaining) = self.range.skip.checked_sub(1) {
            self.range.skip = remaining;
        } else if self.rows.len() < self.range.limit {
            self.rows.push(row());
        } else {
            self.has_more = true;
            return ControlFlow::Break(());
        }
        ControlFlow::Continue(())
    }

    pub(crate) fn extend_rows<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        row: impl Fn(T) -> Vec<ReportCell>,
    ) {
        // A break only says that the table is full.
        let _ = items.into_iter().try_for_each(|item| self.push_row(|| row(item)));
    }

    /// A sentence for the reader if users may be missing.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        if self.missed_domains.is_empty() {
            return None;
        }
        let domains = self.missed_domains.join(", ");
        Some(format!(
            "The last directory scan found no users in {domains}. Users there may be missing or outdated."
        ))
    }

    /// A sentence for the reader if the history does not cover the period.
    #[must_use]
    pub fn history_notice(&self) -> Option<String> {
        let begins = self.calendar.format_time(self.history_begins?);
        Some(format!(
            "The history begins at {begins} {}. This report says nothing about earlier times.",
            self.calendar
        ))
    }

    /// A cell as files and the API have it.
    #[must_use]
    pub fn format_cell<'c>(&self, cell: &'c ReportCell) -> Cow<'c, str> {
        match cell {
            ReportCell::Text(value)
            | ReportCell::Labelled { value, .. }
            | ReportCell::User { name: value, .. } => value.into(),
            ReportCell::Number(number) => number.to_string().into(),
            ReportCell::Time(at) => self.calendar.format_time(*at).into(),
        }
    }
}

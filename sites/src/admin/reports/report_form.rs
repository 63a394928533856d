//! The form of a report as it was typed, and the query that it means.

use super::REPORT_PATH;
use crate::admin::context::AdminContext;
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_reports::ReportQuery;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::reports::filters::{self, FilterError, ReportFilters};
use passquorum_sites_engine::visitor::FormData;
use std::str::FromStr;

pub(super) struct ReportForm {
    pub(super) kind: ReportKind,
    pub(super) filters: ReportFilters,
    /// A user's name that was typed. It never enters an address.
    pub(super) name: String,
    /// The keyed hash of one user, in hexadecimal digits.
    pub(super) person: String,
    /// Counts from 0.
    pub(super) page: usize,
}

impl ReportForm {
    pub(super) fn parse(form: &FormData) -> Result<Self, AppError> {
        let text = |field| form.text(field).unwrap_or("").trim().to_owned();
        let kind = ReportKind::ALL.into_iter().find(|kind| kind.name() == text("report"));
        Ok(Self {
            kind: kind.ok_or_else(|| {
                AppError::bad_input("This URL does not refer to a report. Choose one under Reports.")
            })?,
            filters: ReportFilters {
                from: text("from"),
                to: text("to"),
                policy: text("policy"),
                domain: text("domain"),
                ou: text("unit"),
                action: text("action"),
                words: text("words"),
            },
            name: text("name"),
            person: text("person"),
            page: text("page").parse::<u16>().map_or(0, usize::from),
        })
    }

    /// Replaces a typed name with its user's keyed hash.
    pub(super) async fn resolve_user(
        &mut self,
        context: &AdminContext,
        config: &RealmConfig,
    ) -> Result<Result<(), FilterError>, AppError> {
        if self.name.is_empty() {
            return Ok(Ok(()));
        }
        let found = filters::find_report_user(&context.app.ports, config, self.kind, &self.name).await?;
        Ok(found.map(|subject| self.person = subject.to_hex()))
    }

    pub(super) fn to_query(
        &self,
        context: &AdminContext,
        config: &RealmConfig,
    ) -> Result<ReportQuery, FilterError> {
        let query = self.filters.to_query(self.kind, config, context.app.ports.now())?;
        let person = (!self.person.is_empty()).then(|| self.person.parse()).transpose();
        let person = person.map_err(|error| FilterError::new("name", "User", error))?;
        Ok(ReportQuery { person: person.map(|HexHash(hash)| hash), ..query })
    }

    /// The form with the dates that the query has.
    pub(super) fn with_period(mut self, query: &ReportQuery) -> Self {
        (self.filters.from, self.filters.to) =
            (query.period.first.to_string(), query.period.last.to_string());
        self
    }

    /// The address of a page of this report.
    pub(super) fn page_url(&self, page: usize) -> String {
        let page = if page == 0 { String::new() } else { page.to_string() };
        let ReportFilters { from, to, policy, domain, ou, action, words } = &self.filters;
        let fields = [
            ("report", self.kind.name()),
            ("from", from),
            ("to", to),
            ("policy", policy),
            ("domain", domain),
            ("unit", ou),
            ("action", action),
            ("words", words),
            ("person", &self.person),
            ("page", &page),
        ];
        let pairs = fields.into_iter().filter(|(_, value)| !value.is_empty());
        format!(
            "{REPORT_PATH}?{}",
            form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
        )
    }
}

struct HexHash(KeyedHash);

impl FromStr for HexHash {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let bytes = data_encoding::HEXLOWER_PERMISSIVE.decode(text.as_bytes()).ok();
        let hash = bytes.and_then(|bytes| bytes.try_into().ok());
        hash.map(|hash| Self(KeyedHash(hash))).ok_or("the URL does not refer to a user; enter the name again")
    }
}

//! The form of a report as it was typed, and the query that it means.

use super::SHOW;
use crate::admin::context::AdminContext;
use crate::admin::form::inputs::Lookup;
use crate::admin::form::lookup;
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::ports::ObjectKind;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_reports::{Calendar, Query};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::users;
use passquorum_sites_engine::users::UserMatch;
use passquorum_sites_engine::visitor::Form;
use std::fmt::Display;
use std::str::FromStr;

/// The length of a period that the form leaves open.
const USUAL_DAYS: u16 = 30;

pub(super) struct ReportQuery {
    pub(super) kind: ReportKind,
    pub(super) from: String,
    pub(super) to: String,
    pub(super) policy: String,
    pub(super) domain: String,
    pub(super) unit: String,
    /// A user's name that was typed. It never enters an address.
    pub(super) name: String,
    /// The keyed hash of one user, in hexadecimal digits.
    pub(super) person: String,
    /// Counts from 0.
    pub(super) page: usize,
}

pub(super) struct Mistake {
    pub(super) field: &'static str,
    pub(super) message: String,
}

impl ReportQuery {
    pub(super) fn read(form: &Form) -> Result<Self, Failure> {
        let text = |field| form.text(field).unwrap_or("").trim().to_owned();
        let kind = ReportKind::ALL.into_iter().find(|kind| kind.name() == text("report"));
        Ok(Self {
            kind: kind.ok_or_else(|| {
                Failure::bad_input("This address names no report. Choose one under Reports.")
            })?,
            from: text("from"),
            to: text("to"),
            policy: text("policy"),
            domain: text("domain"),
            unit: text("unit"),
            name: text("name"),
            person: text("person"),
            page: text("page").parse::<u16>().map_or(0, usize::from),
        })
    }

    /// Replaces the short name of an OU with its distinguished name.
    pub(super) async fn look_up_unit(
        &mut self,
        context: &AdminContext,
        config: &RealmConfig,
    ) -> Result<(), Mistake> {
        if !self.unit.is_empty() && !self.unit.contains('=') {
            let ous = (Lookup::Objects(ObjectKind::Ou, self.domain.parse().ok()), ObjectKind::Ou);
            let found = lookup::only(&context.app.ports, config, ous, &self.unit).await;
            self.unit = found.map_err(|why| mistake("unit", "OU", why))?.to_string();
        }
        Ok(())
    }

    /// Replaces a typed name with its user's keyed hash.
    pub(super) async fn look_up_name(
        &mut self,
        context: &AdminContext,
        config: &RealmConfig,
    ) -> Result<Result<(), Mistake>, Failure> {
        if self.name.is_empty() {
            return Ok(Ok(()));
        }
        let ports = &context.app.ports;
        let found = match LoginName::parse(&self.name) {
            Ok(name) => users::find(ports, config, &name).await?,
            Err(_) => UserMatch::Nobody,
        };
        let subjects = match found {
            UserMatch::One(matches) => vec![users::subject(ports, matches.guid())?],
            UserMatch::Several => Vec::new(),
            // The census still knows users who have left.
            UserMatch::Nobody => {
                let is_meant = |name: &str| passquorum_text::same(name, &self.name);
                let users = ports.history.users().await?.into_iter();
                let named = users.filter(|user| {
                    is_meant(&user.name) || user.name.rsplit('\\').next().is_some_and(is_meant)
                });
                named.map(|user| user.subject).collect()
            }
        };
        Ok(match subjects.as_slice() {
            [subject] => {
                self.person = subject.0.map(|byte| format!("{byte:02x}")).concat();
                Ok(())
            }
            _ => Err(Mistake {
                field: "name",
                message: "No user has this name, or several have it. Enter the logon name as DOMAIN\\name, or the email address.".to_owned(),
            }),
        })
    }

    pub(super) fn query(&self, context: &AdminContext, config: &RealmConfig) -> Result<Query, Mistake> {
        let (first, last) = (parsed("from", "From", &self.from)?, parsed("to", "To", &self.to)?);
        let today = Calendar::of(config).day(context.app.ports.now());
        let mut query = Query::around(self.kind, today, USUAL_DAYS);
        query.period.first = first.unwrap_or(query.period.first);
        query.period.last = last.unwrap_or(query.period.last);
        if query.period.last < query.period.first {
            return Err(Mistake {
                field: "to",
                message: "The period ends before it begins. Change one of its dates.".to_owned(),
            });
        }
        let unit = Some(self.unit.as_str()).filter(|unit| !unit.is_empty()).map(DistinguishedName::parse);
        Ok(Query {
            policy: parsed("policy", "Policy", &self.policy)?,
            connection: parsed("domain", "Domain", &self.domain)?,
            unit: unit.transpose().map_err(|error| mistake("unit", "OU", error))?,
            person: parsed("name", "User", &self.person)?.map(|Hex(hash)| hash),
            ..query
        })
    }

    /// The form with the dates that the query has.
    pub(super) fn showing(self, query: &Query) -> Self {
        Self { from: query.period.first.to_string(), to: query.period.last.to_string(), ..self }
    }

    /// The address of a page of this report.
    pub(super) fn address(&self, page: usize) -> String {
        let page = if page == 0 { String::new() } else { page.to_string() };
        let fields = [
            ("report", self.kind.name()),
            ("from", &self.from),
            ("to", &self.to),
            ("policy", &self.policy),
            ("domain", &self.domain),
            ("unit", &self.unit),
            ("person", &self.person),
            ("page", &page),
        ];
        let given = fields.into_iter().filter(|(_, value)| !value.is_empty());
        format!("{SHOW}?{}", form_urlencoded::Serializer::new(String::new()).extend_pairs(given).finish())
    }
}

fn mistake(field: &'static str, label: &str, why: impl Display) -> Mistake {
    Mistake { field, message: format!("{label}: {why}.") }
}

/// None for an empty field.
fn parsed<T: FromStr<Err: Display>>(
    field: &'static str,
    label: &str,
    text: &str,
) -> Result<Option<T>, Mistake> {
    (!text.is_empty()).then(|| text.parse().map_err(|error| mistake(field, label, error))).transpose()
}

struct Hex(KeyedHash);

impl FromStr for Hex {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let byte = |at: usize| u8::from_str_radix(text.get(at..at + 2)?, 16).ok();
        let bytes: Option<Vec<u8>> = (0..text.len()).step_by(2).map(byte).collect();
        let hash = bytes.and_then(|bytes| bytes.try_into().ok());
        hash.map(|hash| Self(KeyedHash(hash))).ok_or("the address names no user; enter the name again")
    }
}

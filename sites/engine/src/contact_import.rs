//! Compares the rows of an import with the recorded contacts, and records those that differ. A user without a row keeps theirs.

pub mod file;
mod user_index;

use self::user_index::{IndexedUser, UserIndex};
use crate::contacts::{Contact, ContactContent, PendingNotice};
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::contact::{ContactChange, RecordedContact};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_factors::phone::PhoneNumber;
use passquorum_text::read_pasted_name;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};
use std::fmt;

const MAX_ROWS: usize = 100_000;
const MAX_CELL_LEN: usize = 400;
/// A family may share one. More is a placeholder or a front desk.
const MAX_USERS_PER_CONTACT: usize = 3;
const SUSPENDED_ERROR: &str = "the user has objected to their contact, so this row is left out. Ask them for the right one, \
    clear the objection on their page or with passquorum user clear-objection, and import again";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContactRow {
    /// How the report names it. By default its place in the list, from 1.
    pub line: Option<usize>,
    pub name: Option<String>,
    pub work_address: Option<String>,
    pub employee_number: Option<String>,
    /// An empty one removes the user's.
    pub contact: String,
}

impl ContactRow {
    fn check_count(count: usize) -> Result<(), String> {
        if count > MAX_ROWS {
            Err(format!("there are more than {MAX_ROWS} rows; split them"))
        } else {
            Ok(())
        }
    }

    fn identifiers(&self) -> impl Iterator<Item = &String> {
        [&self.name, &self.work_address, &self.employee_number]
            .into_iter()
            .flatten()
            .filter(|text| !text.is_empty())
    }
}

#[derive(Serialize, Deserialize)]
pub struct RowProblem {
    pub line: usize,
    pub why: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChangeKind {
    Added,
    Changed,
    Removed,
}

impl fmt::Display for ChangeKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Added => "added",
            Self::Changed => "changed",
            Self::Removed => "removed",
        })
    }
}

#[derive(Serialize, Deserialize)]
pub struct RowChange {
    pub line: usize,
    pub user: String,
    pub change: ChangeKind,
}

#[derive(Default, Serialize, Deserialize)]
pub struct ImportReport {
    pub changes: Vec<RowChange>,
    pub unchanged: usize,
    pub problems: Vec<RowProblem>,
}

impl ImportReport {
    #[must_use]
    pub fn with_problems(mut self, problems: Vec<RowProblem>) -> Self {
        self.problems.extend(problems);
        self.problems.sort_by_key(|problem| problem.line);
        self
    }

    #[must_use]
    pub fn summary(&self) -> String {
        let [added, changed, removed] = [ChangeKind::Added, ChangeKind::Changed, ChangeKind::Removed]
            .map(|kind| self.changes.iter().filter(|row| row.change == kind).count());
        let (unchanged, problems) = (self.unchanged, self.problems.len());
        format!(
            "{added} added, {changed} changed, {removed} removed, {unchanged} unchanged, {problems} with a problem"
        )
    }
}

/// A row whose user and contact are known.
struct ResolvedRow<'u> {
    line: usize,
    user: &'u IndexedUser,
    contact: Option<Contact>,
}

impl ResolvedRow<'_> {
    fn key(&self) -> Option<String> {
        self.contact.as_ref().map(Contact::key)
    }

    fn problem(&self, why: &str) -> RowProblem {
        RowProblem { line: self.line, why: format!("{}: {why}", self.user.logon_name) }
    }
}

/// A failure may leave a part recorded. The same import then records the rest.
pub async fn import(
    ports: &Ports,
    actor: &Actor,
    rows: &[ContactRow],
    is_dry_run: bool,
) -> Result<ImportReport, AppError> {
    ContactRow::check_count(rows.len()).map_err(AppError::bad_input)?;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    if !state.level().has_safe_defaults() {
        return Err(AppError::new(ErrorCode::UpgradeUnfinished));
    }
    // Until then the key of a user can change.
    if state.lacks_id_owners() {
        return Err(AppError::new(ErrorCode::Busy)
            .with_message("The users of a new domain are still being read. Try again in some minutes."));
    }
    let index = UserIndex::read(ports, config).await?;
    let (mut resolved, mut problems) = (Vec::new(), Vec::new());
    for (place, row) in (1..).zip(rows) {
        let line = row.line.unwrap_or(place);
        match resolve_row(config, &index, row) {
            Ok((user, contact)) => resolved.push(ResolvedRow { line, user, contact }),
            Err(why) => problems.push(RowProblem { line, why }),
        }
    }
    let state = ports.current_state().await?;
    let mut report = ImportReport::default();
    let mut changes = Vec::new();
    for row in drop_conflicts(&resolved, &mut problems) {
        let subject = row.user.subject;
        if row.contact.is_some() && state.contact_objection(subject).is_some() {
            problems.push(row.problem(SUSPENDED_ERROR));
            continue;
        }
        let stored = state.contact(subject).and_then(|stored| ContactContent::open(ports, subject, stored));
        let ContactContent { contact: current, notice } =
            stored.unwrap_or(ContactContent { contact: None, notice: None });
        let change = match (&current, &row.contact) {
            _ if current.as_ref().map(Contact::key) == row.key() => {
                report.unchanged += 1;
                continue;
            }
            (_, Some(_)) if row.user.is_closed => {
                problems
                    .push(row.problem("the account is disabled or expired; import the row once it is open"));
                continue;
            }
            (None, _) => ChangeKind::Added,
            (_, None) => ChangeKind::Removed,
            _ => ChangeKind::Changed,
        };
        report.changes.push(RowChange { line: row.line, user: row.user.logon_name.clone(), change });
        // A contact that does not serve may be a thief's or a typing mistake, and must get no link.
        let serving = current.filter(|_| state.serving_contact(subject, ports.now()).is_some());
        let former =
            notice.map_or(serving, |notice| notice.former).filter(|_| !state.is_contact_suspended(subject));
        let notice = Some(PendingNotice { former, ..row.user.notice.clone() });
        changes.push((subject, ContactContent { contact: row.contact.clone(), notice }));
    }
    for batch in changes.chunks(RecordedContact::BATCH_SIZE).filter(|_| !is_dry_run) {
        record(ports, actor, batch).await?;
    }
    Ok(report.with_problems(problems))
}

fn resolve_row<'u>(
    config: &RealmConfig,
    index: &'u UserIndex,
    row: &ContactRow,
) -> Result<(&'u IndexedUser, Option<Contact>), String> {
    if row.identifiers().chain([&row.contact]).any(|text| text.len() > MAX_CELL_LEN) {
        return Err(format!("a cell has more than {MAX_CELL_LEN} bytes"));
    }
    let user = index.find(row).map_err(|why| match row.identifiers().next() {
        Some(name) => format!("{name}: {why}"),
        None => why.to_owned(),
    })?;
    let text = Some(row.contact.trim()).filter(|text| !text.is_empty());
    let contact = text.map(|text| parse_contact(config, index, user, text)).transpose();
    Ok((user, contact.map_err(|why| format!("{}: {why}", user.logon_name))?))
}

fn parse_contact(
    config: &RealmConfig,
    index: &UserIndex,
    user: &IndexedUser,
    text: &str,
) -> Result<Contact, String> {
    if user.is_privileged {
        return Err(
            "a contact serves no administrator, operator or other privileged account; remove the row"
                .to_owned(),
        );
    }
    if text.contains('@') {
        let address = read_pasted_name(text).parse::<EmailAddress>().map_err(|error| error.to_string())?;
        let is_at_work = user.notice.work_address.as_ref().is_some_and(|work| work.shares_domain(&address));
        return if is_at_work || index.own_domains.contains(&address) {
            Err("this address is in one of the organisation's own domains, so it is not private".to_owned())
        } else if config.general.email.is_none() {
            Err("an address needs a mail server; add one under Email".to_owned())
        } else {
            Ok(Contact::Address(address))
        };
    }
    if !text.contains(char::is_numeric) {
        return Err(
            "the contact is neither an email address nor a phone number; an empty cell removes it".to_owned()
        );
    }
    let policy = user.notice.policy.and_then(|id| config.policy(id));
    let policy = policy
        .ok_or("a number needs the text message provider of a policy, and no policy serves this user")?;
    let provider = config.text_provider(policy).ok_or_else(|| {
        format!(
            "a number needs a Text message provider; set one in the policy {}, under First password",
            policy.name
        )
    })?;
    let number = PhoneNumber::for_provider(text, provider)
        .map_err(|error| format!("the number cannot be used: {error}"))?;
    Ok(Contact::Number { canonical: number.canonical(), masked: number.masked() })
}

/// Keeps one row of each user, unless their rows differ or too many users have the contact.
fn drop_conflicts<'r, 'u>(
    rows: &'r [ResolvedRow<'u>],
    problems: &mut Vec<RowProblem>,
) -> Vec<&'r ResolvedRow<'u>> {
    let mut by_user = BTreeMap::<KeyedHash, Vec<&ResolvedRow<'_>>>::new();
    for row in rows {
        by_user.entry(row.user.subject).or_default().push(row);
    }
    let mut kept = Vec::new();
    let mut user_counts = HashMap::<String, usize>::new();
    for rows in by_user.into_values() {
        let Some(first) = rows.first().filter(|first| rows.iter().all(|row| row.key() == first.key())) else {
            problems.extend(
                rows.iter().map(|row| row.problem("another row has a different contact for this user")),
            );
            continue;
        };
        if let Some(key) = first.key() {
            *user_counts.entry(key).or_default() += 1;
        }
        kept.push(*first);
    }
    let is_shared = |row: &mut &ResolvedRow<'_>| {
        row.key().and_then(|key| user_counts.get(&key)).is_some_and(|count| *count > MAX_USERS_PER_CONTACT)
    };
    let why = format!("more than {MAX_USERS_PER_CONTACT} users have this contact, so it is not private");
    problems.extend(kept.extract_if(.., is_shared).map(|row| row.problem(&why)));
    kept.sort_by_key(|row| row.line);
    kept
}

async fn record(ports: &Ports, actor: &Actor, batch: &[(KeyedHash, ContactContent)]) -> Result<(), AppError> {
    let mut contacts = Vec::new();
    for (subject, content) in batch {
        let id = CredentialId(random_uuid(&*ports.entropy));
        let kind = content.contact.as_ref().map(Contact::kind);
        contacts.push((
            *subject,
            RecordedContact { id, kind, content: content.seal(ports, *subject, id)?, serves_from: None },
        ));
    }
    ports.commit(actor.clone(), Action::Contact(ContactChange::Record(contacts))).await.map(drop)
}

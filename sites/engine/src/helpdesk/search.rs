//! The list of users who match a part of a name, mail address, telephone number or department.
//!
//! Invariants: the list has only users whom the operator may help; the slow search runs only if the quick one lists nobody, or on request;
//! a domain with an address book is asked only on request;
//! what an operator of single policies reads does not depend on other users, unless these crowd theirs out of the candidates.

use super::lookup::may_help;
use super::operator::OperatorContext;
use super::person_status::logon_name;
use crate::app::search_index;
use crate::app::search_index::{SearchHit, SearchIndexCache};
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::staff::sign_in;
use crate::users;
use crate::users::roles::GroupMember;
use futures::future::{join_all, try_join_all};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{PersonQuery, UserRecord};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, UserCandidate};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_text::unaccented;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

/// The most users in the list.
const MAX_USERS: usize = 20;
/// The most accounts that one search reads from a connection. Each costs a few requests, to find its policy.
const MAX_CANDIDATES: u32 = 100;
/// How many accounts are checked at the same time. Other requests need connections to the controller too.
const CONCURRENT_LOOKUPS: usize = 4;

pub struct SearchResult {
    /// `ALIAS\account`.
    pub name: String,
    pub department: Option<String>,
    pub record: UserRecord,
}

#[derive(Default)]
pub struct SearchResults {
    pub users: Vec<SearchResult>,
    /// Why a matching user may be missing.
    pub gap: Option<IncompleteReason>,
    /// The words that offer the full search, if it could find more.
    pub further: Option<MessageKey>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IncompleteReason {
    /// More accounts match than the list takes or the search checks.
    MoreResults,
    /// The directory did not finish in time.
    TimedOut,
    /// The operator may not learn whether more accounts match.
    Undisclosed,
    /// One of several domains did not answer.
    Unreachable,
}

impl IncompleteReason {
    pub fn words(self) -> MessageKey {
        match self {
            Self::MoreResults => MessageKey("find-more"),
            Self::TimedOut => MessageKey("find-unfinished"),
            Self::Undisclosed => MessageKey("find-untold"),
            Self::Unreachable => MessageKey("find-unreachable"),
        }
    }
}

/// How far a search goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SearchDepth {
    QuickFirst,
    Full,
}

/// Lists the users who match what the operator typed. Returns none if the text is no search.
pub async fn list(
    context: &OperatorContext,
    typed: &str,
    depth: SearchDepth,
) -> Result<Option<SearchResults>, AppError> {
    let ports = &context.app.ports;
    let config = ports.current_config().await?;
    let (connections, text) = match typed.trim().split_once('\\') {
        Some((domain, text)) => (config.connections_called(domain), text),
        None => (config.user_connections().collect(), typed),
    };
    let Ok([quick, slow]) = PersonQuery::for_operator(text) else { return Ok(None) };
    let Some(operator) = sign_in::in_use(ports, &config, &context.staff).await? else {
        return Ok(Some(SearchResults::default()));
    };
    let note = format!("{:?}, by {}", text.trim(), context.staff.display_name);
    ports.record(context.staff.actor(), AuditEvent::PeopleSearched, None, &note).await?;
    let helps_all = operator.is_in(&config.helpdesk).await?;
    let books = &context.app.address_books;
    let search =
        SearchContext { ports, books, config: &config, operator, helps_all, failure: OnceLock::new() };
    let connections: Vec<_> = connections.into_iter().filter(|one| config.may_serve_users_of(one)).collect();
    let is_only_domain = connections.len() == 1;
    let results = search.in_all(connections, [quick, slow], depth).await?;
    match search.failure.into_inner() {
        Some(error) if is_only_domain => Err(error.into()),
        Some(_) => Ok(Some(SearchResults { gap: Some(IncompleteReason::Unreachable), ..results })),
        None => Ok(Some(results)),
    }
}

struct SearchContext<'s> {
    ports: &'s Ports,
    books: &'s SearchIndexCache,
    config: &'s RealmConfig,
    operator: GroupMember,
    helps_all: bool,
    /// Why a domain was left out.
    failure: OnceLock<DirectoryError>,
}

impl<'s> SearchContext<'s> {
    async fn in_all(
        &self,
        connections: Vec<&DomainConnection>,
        [quick, slow]: [PersonQuery; 2],
        depth: SearchDepth,
    ) -> Result<SearchResults, DirectoryError> {
        let ports = self.ports;
        let books = self.books;
        let mut from_books = Vec::new();
        let mut asked = Vec::new();
        for connection in connections {
            match (books.of(ports, connection.id), &slow, depth) {
                (Some(book), PersonQuery::Substrings { words, digits }, SearchDepth::QuickFirst) => {
                    from_books.push(book.search(words, digits.as_deref(), MAX_CANDIDATES as usize));
                }
                _ => asked.push(connection),
            }
        }
        let in_directory = (!from_books.is_empty()).then_some(MessageKey("find-in-directory"));
        let first = [from_books, self.hits(&asked, &quick).await].concat();
        if depth == SearchDepth::QuickFirst {
            let results = self.among(first.clone()).await?;
            if !results.users.is_empty() || asked.is_empty() {
                let further = if asked.is_empty() { in_directory } else { Some(MessageKey("find-further")) };
                return Ok(SearchResults { further, ..results });
            }
        }
        let began = ports.now();
        let mut all = self.hits(&asked, &slow).await;
        let is_late = ports.now().since(began) >= PersonQuery::SCAN_TIMEOUT;
        if depth == SearchDepth::Full {
            // A scan that stops early may miss what the index has found.
            all.extend(first);
        }
        let results = SearchResults { further: in_directory, ..self.among(all).await? };
        Ok(if is_late { SearchResults { gap: Some(IncompleteReason::TimedOut), ..results } } else { results })
    }

    /// The matching accounts of each connection, as its directory finds them.
    async fn hits(&self, connections: &[&DomainConnection], query: &PersonQuery) -> Vec<Vec<SearchHit>> {
        let hit = |UserCandidate { record, shown }| SearchHit {
            order: (false, unaccented(&record.display_name)),
            user: record.user,
            department: shown.into_iter().next(),
        };
        let mut asked = Vec::new();
        for connection in connections {
            asked.push(async move {
                let directory = self.ports.directories.open(connection.id).await?;
                let began = self.ports.now();
                let found = directory.search(query, &["department"], MAX_CANDIDATES).await;
                if self.ports.now().since(began) >= search_index::SLOW_SEARCH_THRESHOLD {
                    self.books.begin_reading(self.ports, connection.id);
                }
                Ok(found?.into_iter().map(hit).collect())
            });
        }
        let keep = |found: Result<_, DirectoryError>| found.map_err(|error| self.failure.set(error)).ok();
        join_all(asked).await.into_iter().filter_map(keep).collect()
    }

    /// The first users by name whom the operator may help.
    async fn among(&self, found: Vec<Vec<SearchHit>>) -> Result<SearchResults, DirectoryError> {
        let is_cut = found.iter().any(|candidates| candidates.len() >= MAX_CANDIDATES as usize);
        let mut candidates = found.concat();
        let mut seen = BTreeSet::new();
        candidates.retain(|candidate| seen.insert(self.config.user_id(&candidate.user)));
        candidates.sort_by(|one, other| one.order.cmp(&other.order));
        let mut users = Vec::new();
        let mut allowed = BTreeMap::new();
        for some in candidates.chunks(CONCURRENT_LOOKUPS) {
            let asked: Vec<_> = some.iter().map(|candidate| self.served(candidate)).collect();
            for (policy, listed) in try_join_all(asked).await?.into_iter().flatten() {
                let may = match allowed.get(&policy.id) {
                    Some(may) => *may,
                    None => may_help(&self.operator, self.helps_all, policy).await?,
                };
                allowed.insert(policy.id, may);
                users.extend(may.then_some(listed));
            }
            if users.len() > MAX_USERS {
                users.truncate(MAX_USERS);
                return Ok(SearchResults { users, gap: Some(IncompleteReason::MoreResults), further: None });
            }
        }
        let gap = if self.helps_all {
            is_cut.then_some(IncompleteReason::MoreResults)
        } else {
            Some(IncompleteReason::Undisclosed)
        };
        Ok(SearchResults { users, gap, further: None })
    }

    /// The policy that serves an account, and the account as that policy sees it.
    async fn served(
        &self,
        candidate: &SearchHit,
    ) -> Result<Option<(&'s ManagementPolicy, SearchResult)>, DirectoryError> {
        // An address book proposes users of a domain that is down too.
        let read = users::matches_of(self.ports, self.config, &candidate.user).await;
        let Ok(Some(matches)) = read.map_err(|error| self.failure.set(error)) else { return Ok(None) };
        let serving = match users::serving(self.config, &matches).await {
            // One account that is gone, or whose scope cannot be decided, must not hide the others.
            Err(error) if error.reason == DirectoryErrorKind::NotFound => None,
            serving => serving?,
        };
        Ok(serving.map(|(policy, matched)| {
            let name = logon_name(self.config, &matched.record);
            let department = candidate.department.clone();
            (policy, SearchResult { name, department, record: (*matched.record).clone() })
        }))
    }
}

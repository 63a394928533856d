//! The list of users who match a part of a name, email address, telephone number or department.
//!
//! Invariants: an operator's list has only users whom they may help, or could at the last listing; the slow search runs only if the quick one lists nobody, or on request;
//! a slow domain with an address book is asked only on request;
//! what an operator of single policies reads does not depend on other users, unless these crowd theirs out of the candidates.

use super::person_status::logon_name;
use crate::app::search_index::{SearchHit, SearchIndexCache};
use crate::app::{App, search_index};
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::ports::Ports;
use crate::staff::sign_in;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users;
use crate::users::roles::GroupMember;
use crate::users::roles::may_help;
use crate::visitor::FormData;
use crate::visitor::session::StaffSession;
use futures::future::{join_all, try_join_all};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, PersonQuery, UserId, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, UserCandidate};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_text::{fold_accents, read_pasted_name};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

/// The most users in the list.
const MAX_USERS: usize = 20;
/// The most accounts that one search reads from a connection. Each that the listing lacks costs a few requests, to find its policy.
const MAX_CANDIDATES: u32 = 100;
/// More hits are judged by the listing.
const MAX_HITS_TO_READ: usize = 3;
/// How many accounts are checked at the same time. Other requests need connections to the controller too.
const CONCURRENT_LOOKUPS: usize = 4;

#[derive(Clone)]
pub struct SearchResult {
    /// `ALIAS\account`.
    pub name: String,
    pub user: UserRef,
    pub display_name: String,
    pub department: Option<String>,
    pub email: Option<String>,
    pub is_disabled: bool,
}

/// With the policy that serves the account, if any.
type ResolvedHit<'s> = (Option<&'s ManagementPolicy>, SearchResult);

#[derive(Default)]
pub struct SearchResults {
    pub users: Vec<SearchResult>,
    /// Why a matching user may be missing.
    pub incomplete: Option<IncompleteReason>,
    /// The words that offer the full search, if it could find more.
    pub full_search_label: Option<MessageKey>,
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
    pub fn message_key(self) -> MessageKey {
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

impl SearchDepth {
    pub fn from_form(form: &FormData) -> Self {
        if form.text("depth") == Some("full") { Self::Full } else { Self::QuickFirst }
    }
}

/// Which users a list may contain.
#[derive(Clone, Copy)]
pub enum SearchScope {
    /// Those whom the operator may help.
    Helpdesk,
    /// Also those whom no policy serves. Only for administrators with the full role.
    AllUsers,
}

/// Lists the users who match the input. Returns none if the text is no search.
pub async fn list_users(
    app: &App,
    staff: &StaffSession,
    scope: SearchScope,
    input: &str,
    depth: SearchDepth,
) -> Result<Option<SearchResults>, AppError> {
    let ports = &app.ports;
    let config = ports.current_config().await?;
    let input = read_pasted_name(input);
    let dn = DistinguishedName::parse(&input).ok().filter(|dn| dn.parent().is_some());
    let common_name = dn.as_ref().and_then(DistinguishedName::first_value);
    let (connections, text) = match (common_name.as_deref(), input.split_once('\\')) {
        (None, Some((domain, text))) => (users::resolve_domain(ports, &config, domain), text),
        (name, _) => (config.user_connections().collect(), name.unwrap_or(input.as_str())),
    };
    let Ok([quick, slow]) = PersonQuery::for_operator(text) else { return Ok(None) };
    let operator = match scope {
        SearchScope::AllUsers => None,
        SearchScope::Helpdesk => {
            let Some(member) = sign_in::find_session_member(ports, &config, staff).await? else {
                return Ok(Some(SearchResults::default()));
            };
            Some(member)
        }
    };
    let note = AuditNote::search(text.trim(), &staff.display_name);
    ports.record_audit(staff.actor(), AuditEvent::PeopleSearched, None, &note).await?;
    let sees_all_policies = match &operator {
        Some(operator) => operator.is_in(&config.helpdesk).await?,
        None => true,
    };
    let indexes = &app.search_indexes;
    let search = SearchContext {
        ports,
        indexes,
        config: &config,
        operator,
        sees_all_policies,
        dn,
        failure: OnceLock::new(),
    };
    let connections: Vec<_> = connections
        .into_iter()
        .filter(|connection| search.operator.is_none() || config.may_serve_users_of(connection))
        .collect();
    let is_only_domain = connections.len() == 1;
    let results = search.search_all(connections, [quick, slow], depth).await?;
    match search.failure.into_inner() {
        Some(error) if is_only_domain => Err(error.into()),
        Some(_) => Ok(Some(SearchResults { incomplete: Some(IncompleteReason::Unreachable), ..results })),
        None => Ok(Some(results)),
    }
}

struct SearchContext<'s> {
    ports: &'s Ports,
    indexes: &'s SearchIndexCache,
    config: &'s RealmConfig,
    /// None for an administrator.
    operator: Option<GroupMember>,
    sees_all_policies: bool,
    /// If a DN was entered, namesakes are left out.
    dn: Option<DistinguishedName>,
    /// Why a domain was left out.
    failure: OnceLock<DirectoryError>,
}

impl<'s> SearchContext<'s> {
    async fn search_all(
        &self,
        connections: Vec<&DomainConnection>,
        [quick, slow]: [PersonQuery; 2],
        depth: SearchDepth,
    ) -> Result<SearchResults, DirectoryError> {
        let ports = self.ports;
        let indexes = self.indexes;
        let mut index_hits = Vec::new();
        let mut unindexed = Vec::new();
        for connection in connections {
            match (indexes.get(ports, connection), &slow, depth) {
                (Some(index), PersonQuery::Substrings { words, digits }, SearchDepth::QuickFirst) => {
                    index_hits.push(index.search(words, digits.as_deref(), MAX_CANDIDATES as usize));
                }
                _ => unindexed.push(connection),
            }
        }
        let directory_label = (!index_hits.is_empty()).then_some(MessageKey("find-in-directory"));
        let quick_hits = [index_hits, self.search_directories(&unindexed, &quick).await].concat();
        if depth == SearchDepth::QuickFirst {
            let results = self.filter_hits(quick_hits.clone(), true).await?;
            if !results.users.is_empty() || unindexed.is_empty() {
                let full_search_label =
                    if unindexed.is_empty() { directory_label } else { Some(MessageKey("find-further")) };
                return Ok(SearchResults { full_search_label, ..results });
            }
        }
        let started_at = ports.now();
        let mut all_hits = self.search_directories(&unindexed, &slow).await;
        let is_timed_out = ports.now().since(started_at) >= PersonQuery::SCAN_TIMEOUT;
        if let PersonQuery::Substrings { words, digits } = &slow {
            // A directory may tell Lefevre from Lefèvre, and one apostrophe from another.
            let loads: Vec<_> = unindexed.iter().map(|connection| indexes.load(ports, connection)).collect();
            for index in join_all(loads).await.into_iter().flatten() {
                all_hits.push(index.search(words, digits.as_deref(), MAX_CANDIDATES as usize));
            }
        }
        if depth == SearchDepth::Full {
            // A scan that stops early may miss what the index has found.
            all_hits.extend(quick_hits);
        }
        let results = SearchResults {
            full_search_label: directory_label,
            ..self.filter_hits(all_hits, depth == SearchDepth::QuickFirst).await?
        };
        Ok(if is_timed_out {
            SearchResults { incomplete: Some(IncompleteReason::TimedOut), ..results }
        } else {
            results
        })
    }

    /// The matching accounts of each connection, as its directory finds them.
    async fn search_directories(
        &self,
        connections: &[&DomainConnection],
        query: &PersonQuery,
    ) -> Vec<Vec<SearchHit>> {
        let hit = |UserCandidate { record, attribute_values }| SearchHit {
            sort_key: (false, fold_accents(&record.display_name)),
            user: record.user.clone(),
            department: attribute_values.into_iter().next(),
            record: Some(record),
        };
        let mut searches = Vec::new();
        for connection in connections {
            searches.push(async move {
                let directory = self.ports.directories.open(connection.id).await?;
                let started_at = self.ports.now();
                let found = directory.search_users(query, &["department"], MAX_CANDIDATES).await;
                if self.ports.now().since(started_at) >= search_index::SLOW_SEARCH_THRESHOLD {
                    self.indexes.mark_slow(self.ports, connection);
                }
                Ok(found?.into_iter().map(hit).collect())
            });
        }
        let ok_or_record =
            |found: Result<_, DirectoryError>| found.map_err(|error| self.failure.set(error)).ok();
        join_all(searches).await.into_iter().filter_map(ok_or_record).collect()
    }

    /// The first users by name whom the operator may help.
    async fn filter_hits(
        &self,
        hits: Vec<Vec<SearchHit>>,
        uses_listing: bool,
    ) -> Result<SearchResults, DirectoryError> {
        let is_truncated = hits.iter().any(|candidates| candidates.len() >= MAX_CANDIDATES as usize);
        let mut candidates = hits.concat();
        let mut seen = BTreeSet::new();
        candidates.retain(|candidate| seen.insert(self.config.user_id(&candidate.user)));
        candidates.sort_by(|left, right| left.sort_key.cmp(&right.sort_key));
        let uses_listing = uses_listing && self.dn.is_none() && candidates.len() > MAX_HITS_TO_READ;
        let listed = if uses_listing { self.resolve_listed(&candidates).await } else { BTreeMap::new() };
        let mut users = Vec::new();
        let mut allowed = BTreeMap::new();
        for chunk in candidates.chunks(CONCURRENT_LOOKUPS) {
            let lookups: Vec<_> =
                chunk.iter().map(|candidate| self.resolve_hit(candidate, &listed)).collect();
            for (policy, result) in try_join_all(lookups).await?.into_iter().flatten() {
                let Some(operator) = &self.operator else {
                    users.push(result);
                    continue;
                };
                let Some(policy) = policy else { continue };
                let is_allowed = match allowed.get(&policy.id) {
                    Some(is_allowed) => *is_allowed,
                    None => may_help(operator, self.sees_all_policies, policy).await?,
                };
                allowed.insert(policy.id, is_allowed);
                users.extend(is_allowed.then_some(result));
            }
            if users.len() > MAX_USERS {
                users.truncate(MAX_USERS);
                return Ok(SearchResults {
                    users,
                    incomplete: Some(IncompleteReason::MoreResults),
                    full_search_label: None,
                });
            }
        }
        let incomplete = if self.sees_all_policies {
            is_truncated.then_some(IncompleteReason::MoreResults)
        } else {
            Some(IncompleteReason::Undisclosed)
        };
        Ok(SearchResults { users, incomplete, full_search_label: None })
    }

    /// The hits that a recent listing has, unless the search shows that they have changed since. Opening a user checks them again.
    async fn resolve_listed(&self, hits: &[SearchHit]) -> BTreeMap<UserId, ResolvedHit<'s>> {
        let (mut listed, config) = (BTreeMap::new(), self.config);
        let guids = hits.iter().map(|hit| hit.user.guid).collect();
        let Some(survey) = UserSurvey::at_hand(self.ports, config, guids) else { return listed };
        let add = |surveyed: SurveyedUser<'_>| {
            let (account, user) = (surveyed.account, surveyed.listing.user(surveyed.account));
            let Some(hit) = hits.iter().find(|hit| hit.user.guid == user.guid) else { return };
            let value = |name| account.values.get(name).map(str::to_owned);
            let result = SearchResult {
                name: surveyed.logon_name(),
                user,
                display_name: value("displayName").unwrap_or_else(|| account.name().to_owned()),
                department: hit.department.clone(),
                email: value("mail"),
                is_disabled: account.status.disabled,
            };
            let is_unchanged = hit.record.as_ref().is_none_or(|found| {
                (&found.dn, &found.display_name, &found.email, found.status.disabled)
                    == (&account.dn, &result.display_name, &result.email, result.is_disabled)
            });
            if is_unchanged {
                let policy = surveyed.policy().and_then(|policy| config.policy(policy.id));
                listed.insert(config.user_id(&result.user), (policy, result));
            }
        };
        // Without the realm key, reading the hits fails with the reason.
        survey.for_each(self.ports, add).await.ok();
        listed
    }

    /// The account as its policy sees it.
    async fn resolve_hit(
        &self,
        candidate: &SearchHit,
        listed: &BTreeMap<UserId, ResolvedHit<'s>>,
    ) -> Result<Option<ResolvedHit<'s>>, DirectoryError> {
        if let Some(resolved) = listed.get(&self.config.user_id(&candidate.user)) {
            return Ok(Some(resolved.clone()));
        }
        // An address book proposes users of a domain that is down too.
        let read = users::find_by_ref(self.ports, self.config, &candidate.user).await;
        let Ok(Some(matches)) = read.map_err(|error| self.failure.set(error)) else { return Ok(None) };
        if self.dn.as_ref().is_some_and(|dn| !dn.is_same(&matches.first.record.dn)) {
            return Ok(None);
        }
        let serving = match users::find_serving_policy(self.config, &matches).await {
            // One account that is gone, or whose scope cannot be decided, must not hide the others.
            Err(error) if error.reason == DirectoryErrorKind::NotFound => None,
            serving => serving?,
        };
        let (policy, matched) = serving.unzip();
        let record = &matched.unwrap_or(&matches.first).record;
        let result = SearchResult {
            name: logon_name(self.config, record),
            user: record.user.clone(),
            display_name: record.display_name.clone(),
            department: candidate.department.clone(),
            email: record.email.clone(),
            is_disabled: record.status.disabled,
        };
        Ok(Some((policy, result)))
    }
}

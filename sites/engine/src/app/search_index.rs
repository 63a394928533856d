//! A node's copy of what operators search in a domain whose controller searches slowly. Samba has no index for a part of a name, and
//! Active Directory has one only for its beginning. In other domains it adds the names that differ in accents or apostrophes.
//!
//! Invariant: a book only proposes users. Whoever shows one of them reads the user and their policy from the directory again.
//!
//! The copy is never saved, to keep personal data off the disk.

use crate::ports::Ports;
use passquorum_domain::directory::{ListedUser, ObjectGuid, PersonQuery, UserRef, extract_digits};
use passquorum_domain::ports::{DirectoryError, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_text::fold_accents;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio::time::timeout;

/// A book replaces the searches of a domain when one of them takes this long.
pub const SLOW_SEARCH_THRESHOLD: Span = Span(1000);
/// The age at which a search has its book read again.
const REFRESH_INTERVAL: Span = Span::hours(1);
/// The age at which a book no longer serves meanwhile. It outlasts a long weekend.
const MAX_INDEX_AGE: Span = Span::days(5);
const RETRY_DELAY: Span = Span::minutes(5);
/// How long a search waits for a book.
const BUILD_TIMEOUT: Duration = Duration::from_secs(2);
/// A larger domain gets no book. This many users take about 120 MB.
const MAX_USERS: usize = 500_000;

/// A user who matches a search.
#[derive(Clone)]
pub struct SearchHit {
    pub user: UserRef,
    pub department: Option<String>,
    /// Users whose names begin with the words come first, then the display name decides.
    pub sort_key: (bool, String),
}

struct SearchIndexEntry {
    guid: ObjectGuid,
    /// The display name and the other searched values without case and accents, each after a line break. The words of the department
    /// come last, each after a tab, so that none of them counts as the beginning of a name.
    words: Box<str>,
    /// The digits of each telephone number, with a space between two numbers.
    numbers: Box<str>,
    department: Box<str>,
}

impl SearchIndexEntry {
    fn from_user(listed: &ListedUser) -> Self {
        let value = |attribute: &str| listed.search_values.get(attribute).map(String::as_str);
        let mut words = String::new();
        let values = PersonQuery::INDEXED_ATTRIBUTES
            .into_iter()
            .chain(["employeeID", PersonQuery::ALIAS_ATTRIBUTE])
            .filter_map(value)
            .chain([listed.account.as_str()]);
        for (index, text) in values.map(fold_accents).enumerate() {
            // First and last name usually stand in the display name already.
            if index == 0 || !has_word_prefix(&words, &text) {
                words.extend(["\n", &text]);
            }
        }
        let department = value("department").unwrap_or_default();
        words.extend(fold_accents(department).split_whitespace().flat_map(|word| ["\t", word]));
        let numbers: Vec<_> =
            PersonQuery::PHONE_ATTRIBUTES.into_iter().filter_map(value).map(extract_digits).collect();
        Self {
            guid: listed.user.guid,
            words: words.into(),
            numbers: numbers.join(" ").into(),
            department: department.into(),
        }
    }
}

fn has_word_prefix(words: &str, prefix: &str) -> bool {
    words
        .match_indices(prefix)
        .any(|(offset, _)| words.get(..offset).is_some_and(|text| text.ends_with(['\n', ' '])))
}

pub struct SearchIndex {
    connection: ConnectionId,
    built_at: Timestamp,
    /// Ordered by display name.
    entries: Vec<SearchIndexEntry>,
}

impl SearchIndex {
    async fn build(ports: &Ports, connection: ConnectionId) -> Result<Option<Self>, DirectoryError> {
        let directory = ports.directories.open(connection).await?;
        let mut pages =
            directory.list_users(&UserFilter { with_search_values: true, ..UserFilter::default() }).await?;
        let mut entries = Vec::new();
        while let Some(page) = pages.next_page().await? {
            entries.extend(page.iter().map(SearchIndexEntry::from_user));
            if entries.len() > MAX_USERS {
                return Ok(None);
            }
        }
        entries.sort_unstable_by(|left, right| left.words.cmp(&right.words));
        entries.shrink_to_fit();
        Ok(Some(Self { connection, built_at: ports.now(), entries }))
    }

    /// The first `limit` users who have each word in a searched value, or the digits in a telephone number.
    pub fn search(&self, words: &[String], digits: Option<&str>, limit: usize) -> Vec<SearchHit> {
        let words: Vec<_> = words.iter().map(|word| fold_accents(word)).collect();
        let mut prefix_hits = Vec::new();
        let mut infix_hits = Vec::new();
        for entry in &self.entries {
            if !words.iter().all(|word| entry.words.contains(word.as_str()))
                && !digits.is_some_and(|digits| entry.numbers.contains(digits))
            {
                continue;
            }
            let is_infix = !words.iter().all(|word| has_word_prefix(&entry.words, word));
            let found = if is_infix { &mut infix_hits } else { &mut prefix_hits };
            if found.len() < limit {
                found.push(self.to_hit(entry, is_infix));
            }
            if prefix_hits.len() >= limit {
                break;
            }
        }
        prefix_hits.into_iter().chain(infix_hits).take(limit).collect()
    }

    fn to_hit(&self, entry: &SearchIndexEntry, is_infix: bool) -> SearchHit {
        SearchHit {
            user: UserRef { connection: self.connection, guid: entry.guid, dc: String::new() },
            department: Some(entry.department.to_string()).filter(|department| !department.is_empty()),
            sort_key: (is_infix, entry.words.lines().nth(1).unwrap_or_default().to_owned()),
        }
    }
}

#[derive(Default)]
struct SearchIndexSlot {
    is_slow: bool,
    index: Option<Arc<SearchIndex>>,
    /// When the domain may be read again. None while it is being read.
    next_refresh_at: Option<Timestamp>,
}

/// The books of one node.
#[derive(Clone, Default)]
pub struct SearchIndexCache(Arc<Mutex<BTreeMap<ConnectionId, SearchIndexSlot>>>);

impl SearchIndexCache {
    fn lock_slots(&self) -> MutexGuard<'_, BTreeMap<ConnectionId, SearchIndexSlot>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The book of a slow domain, if it has one. An old book serves until its successor is ready.
    pub fn get(&self, ports: &Ports, connection: ConnectionId) -> Option<Arc<SearchIndex>> {
        let index = self.lock_slots().get(&connection).filter(|slot| slot.is_slow)?.index.clone()?;
        self.start_refresh(ports, connection);
        (ports.now().since(index.built_at) < MAX_INDEX_AGE).then_some(index)
    }

    /// The book of any domain. It waits a short time for one that has to be read.
    pub async fn load(&self, ports: &Ports, connection: ConnectionId) -> Option<Arc<SearchIndex>> {
        if let Some(refresh) = self.start_refresh(ports, connection) {
            drop(timeout(BUILD_TIMEOUT, refresh).await);
        }
        let index = self.lock_slots().get(&connection)?.index.clone()?;
        (ports.now().since(index.built_at) < MAX_INDEX_AGE).then_some(index)
    }

    pub fn mark_slow(&self, ports: &Ports, connection: ConnectionId) {
        self.start_refresh(ports, connection);
        self.lock_slots().entry(connection).and_modify(|slot| slot.is_slow = true);
    }

    /// Reads a domain in the background, unless that was done a short time ago or is under way.
    fn start_refresh(&self, ports: &Ports, connection: ConnectionId) -> Option<JoinHandle<()>> {
        let mut slots = self.lock_slots();
        if slots.get(&connection).is_some_and(|slot| slot.next_refresh_at.is_none_or(|end| ports.now() < end))
        {
            return None;
        }
        let config = ports.local_config();
        slots.retain(|id, _| config.as_ref().is_some_and(|config| config.connection(*id).is_some()));
        slots.entry(connection).or_default().next_refresh_at = None;
        let cache = self.clone();
        let ports = ports.clone();
        Some(tokio::spawn(async move {
            let result = SearchIndex::build(&ports, connection).await;
            let mut slots = cache.lock_slots();
            let slot = slots.entry(connection).or_default();
            slot.next_refresh_at =
                Some(ports.now().plus(if result.is_ok() { REFRESH_INTERVAL } else { RETRY_DELAY }));
            match result {
                Ok(index) => slot.index = index.map(Arc::new),
                Err(error) => tracing::warn!(%error, "cannot read the users for the helpdesk's search"),
            }
        }))
    }
}

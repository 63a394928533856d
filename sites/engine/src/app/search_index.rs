//! A node's copy of what operators search in a domain whose controller searches slowly. Samba has no index for a part of a name, and
//! Active Directory has one only for its beginning. In other domains it adds the names that differ in accents or apostrophes.
//!
//! Invariant: a book only proposes users. Whoever opens one of them reads the user and their policy from the directory again.

use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing, ListingContent};
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::DomainConnection;
use passquorum_domain::directory::{ObjectGuid, PersonQuery, UserRecord, UserRef, extract_digits};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::Span;
use passquorum_text::fold_accents;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::time::timeout;

/// A book replaces the searches of a domain when one of them takes this long.
pub const SLOW_SEARCH_THRESHOLD: Span = Span(1000);

/// The age at which a book no longer serves meanwhile. It outlasts a long weekend.
const MAX_INDEX_AGE: Span = Span::days(5);
/// How long a search waits for a book.
const BUILD_TIMEOUT: Duration = Duration::from_secs(2);
/// A larger domain gets no book. This many users take about 120 MB.
const MAX_USERS: usize = 500_000;

/// A user who matches a search.
#[derive(Clone)]
pub struct SearchHit {
    pub user: UserRef,
    /// As the directory has just shown them.
    pub record: Option<UserRecord>,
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
    fn from_user(listed: &ListedAccount) -> Self {
        let value = |attribute: &str| listed.values.get(attribute);
        let mut words = String::new();
        let values = PersonQuery::INDEXED_ATTRIBUTES
            .into_iter()
            .chain(["employeeID", PersonQuery::ALIAS_ATTRIBUTE])
            .filter_map(value);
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
            guid: listed.guid,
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
    source: Weak<Listing>,
    /// Ordered by display name.
    entries: Vec<SearchIndexEntry>,
}

impl SearchIndex {
    fn build(listing: &Arc<Listing>) -> Self {
        let mut entries: Vec<_> =
            listing.accounts.iter().map(|account| SearchIndexEntry::from_user(account)).collect();
        entries.sort_unstable_by(|left, right| left.words.cmp(&right.words));
        Self { connection: listing.connection.id, source: Arc::downgrade(listing), entries }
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
            record: None,
            department: Some(entry.department.to_string()).filter(|department| !department.is_empty()),
            sort_key: (is_infix, entry.words.lines().nth(1).unwrap_or_default().to_owned()),
        }
    }
}

#[derive(Default)]
struct SearchIndexSlot {
    is_slow: bool,
    index: Option<Arc<SearchIndex>>,
}

/// The books of one node.
#[derive(Clone, Default)]
pub struct SearchIndexCache(Arc<Mutex<BTreeMap<ConnectionId, SearchIndexSlot>>>);

impl SearchIndexCache {
    fn lock_slots(&self) -> MutexGuard<'_, BTreeMap<ConnectionId, SearchIndexSlot>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The book of a slow domain, if it has one. An old book serves until its successor is ready.
    pub fn get(&self, ports: &Ports, connection: &DomainConnection) -> Option<Arc<SearchIndex>> {
        self.lock_slots().get(&connection.id).filter(|slot| slot.is_slow)?;
        self.mark_slow(ports, connection);
        self.index_of_last_listing(ports, connection)
    }

    /// The book of any domain. It waits a short time for one that has to be read.
    pub async fn load(&self, ports: &Ports, connection: &DomainConnection) -> Option<Arc<SearchIndex>> {
        drop(
            timeout(
                BUILD_TIMEOUT,
                listing::get(ports, connection, ListingContent::default(), Freshness::RECENT),
            )
            .await,
        );
        self.index_of_last_listing(ports, connection)
    }

    /// Also starts a listing, unless there is a recent one.
    pub fn mark_slow(&self, ports: &Ports, connection: &DomainConnection) {
        drop(listing::get(ports, connection, ListingContent::default(), Freshness::RECENT));
        self.lock_slots().entry(connection.id).or_default().is_slow = true;
    }

    fn index_of_last_listing(
        &self,
        ports: &Ports,
        connection: &DomainConnection,
    ) -> Option<Arc<SearchIndex>> {
        let listing = listing::last(ports, connection).filter(|listing| {
            ports.now().since(listing.listed_at) < MAX_INDEX_AGE && listing.accounts.len() <= MAX_USERS
        })?;
        let config = ports.local_config()?;
        let mut slots = self.lock_slots();
        slots.retain(|id, _| config.connection(*id).is_some());
        let index = &mut slots.entry(connection.id).or_default().index;
        index.take_if(|index| !index.source.ptr_eq(&Arc::downgrade(&listing)));
        Some(Arc::clone(index.get_or_insert_with(|| Arc::new(SearchIndex::build(&listing)))))
    }
}

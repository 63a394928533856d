//! A node's copy of what operators search in a domain whose controller searches slowly. Samba has no index for a part of a name, and
//! Active Directory has one only for its beginning.
//!
//! Invariant: a book only proposes users. Whoever shows one of them reads the user and their policy from the directory again.

use crate::ports::Ports;
use passquorum_domain::directory::{ListedUser, ObjectGuid, PersonQuery, UserRef, digits_of};
use passquorum_domain::ports::{DirectoryError, UserFilter};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_text::unaccented;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A domain gets a book when one of its searches takes this long.
pub const SLOW_SEARCH_THRESHOLD: Span = Span(1000);
/// The age at which a search has its book read again.
const REFRESH_INTERVAL: Span = Span::hours(1);
/// The age at which a book no longer serves meanwhile. It outlasts a long weekend.
const MAX_INDEX_AGE: Span = Span::days(5);
const RETRY_DELAY: Span = Span::minutes(5);
/// A larger domain gets no book. This many users take about 120 MB.
const MAX_USERS: usize = 500_000;

/// A user who matches a search.
#[derive(Clone)]
pub struct SearchHit {
    pub user: UserRef,
    pub department: Option<String>,
    /// Users whose names begin with the words come first, then the display name decides.
    pub order: (bool, String),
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
    fn of(listed: &ListedUser) -> Self {
        let value = |attribute: &str| listed.searched.get(attribute).map(String::as_str);
        let mut words = String::new();
        let values = PersonQuery::INDEXED_ATTRIBUTES
            .into_iter()
            .chain(["employeeID", PersonQuery::ALIAS_ATTRIBUTE])
            .filter_map(value)
            .chain([listed.account.as_str()]);
        for (place, own) in values.map(unaccented).enumerate() {
            // First and last name usually stand in the display name already.
            if place == 0 || !has_beginning(&words, &own) {
                words.extend(["\n", &own]);
            }
        }
        let department = value("department").unwrap_or_default();
        words.extend(unaccented(department).split_whitespace().flat_map(|word| ["\t", word]));
        let numbers: Vec<_> =
            PersonQuery::PHONE_ATTRIBUTES.into_iter().filter_map(value).map(digits_of).collect();
        Self {
            guid: listed.user.guid,
            words: words.into(),
            numbers: numbers.join(" ").into(),
            department: department.into(),
        }
    }
}

fn has_beginning(words: &str, beginning: &str) -> bool {
    words
        .match_indices(beginning)
        .any(|(at, _)| words.get(..at).is_some_and(|text| text.ends_with(['\n', ' '])))
}

pub struct SearchIndex {
    connection: ConnectionId,
    read_at: Timestamp,
    /// Ordered by display name.
    lines: Vec<SearchIndexEntry>,
}

impl SearchIndex {
    async fn read(ports: &Ports, connection: ConnectionId) -> Result<Option<Self>, DirectoryError> {
        let directory = ports.directories.open(connection).await?;
        let mut pages = directory.list(&UserFilter { searched: true, ..UserFilter::default() }).await?;
        let mut lines = Vec::new();
        while let Some(page) = pages.next().await? {
            lines.extend(page.iter().map(SearchIndexEntry::of));
            if lines.len() > MAX_USERS {
                return Ok(None);
            }
        }
        lines.sort_unstable_by(|one, other| one.words.cmp(&other.words));
        lines.shrink_to_fit();
        Ok(Some(Self { connection, read_at: ports.now(), lines }))
    }

    /// The first `most` users who have each word in a searched value, or the digits in a telephone number.
    pub fn search(&self, words: &[String], digits: Option<&str>, most: usize) -> Vec<SearchHit> {
        let words: Vec<_> = words.iter().map(|word| unaccented(word)).collect();
        let mut beginning = Vec::new();
        let mut inside = Vec::new();
        for line in &self.lines {
            if !words.iter().all(|word| line.words.contains(word.as_str()))
                && !digits.is_some_and(|digits| line.numbers.contains(digits))
            {
                continue;
            }
            let is_inside = !words.iter().all(|word| has_beginning(&line.words, word));
            let found = if is_inside { &mut inside } else { &mut beginning };
            if found.len() < most {
                found.push(self.hit(line, is_inside));
            }
            if beginning.len() >= most {
                break;
            }
        }
        beginning.into_iter().chain(inside).take(most).collect()
    }

    fn hit(&self, line: &SearchIndexEntry, is_inside: bool) -> SearchHit {
        SearchHit {
            user: UserRef { connection: self.connection, guid: line.guid, dc: String::new() },
            department: Some(line.department.to_string()).filter(|department| !department.is_empty()),
            order: (is_inside, line.words.lines().nth(1).unwrap_or_default().to_owned()),
        }
    }
}

#[derive(Default)]
struct SearchIndexSlot {
    book: Option<Arc<SearchIndex>>,
    /// When the domain may be read again. None while it is being read.
    rests_until: Option<Timestamp>,
}

/// The books of one node.
#[derive(Clone, Default)]
pub struct SearchIndexCache(Arc<Mutex<BTreeMap<ConnectionId, SearchIndexSlot>>>);

impl SearchIndexCache {
    fn shelves(&self) -> MutexGuard<'_, BTreeMap<ConnectionId, SearchIndexSlot>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The book of a domain, if it has one. An old book serves until its successor is ready.
    pub fn of(&self, ports: &Ports, connection: ConnectionId) -> Option<Arc<SearchIndex>> {
        let book = self.shelves().get(&connection)?.book.clone()?;
        self.begin_reading(ports, connection);
        (ports.now().since(book.read_at) < MAX_INDEX_AGE).then_some(book)
    }

    /// Reads a domain in the background, unless that was done a short time ago or is under way.
    pub fn begin_reading(&self, ports: &Ports, connection: ConnectionId) {
        let mut shelves = self.shelves();
        if shelves.get(&connection).is_some_and(|shelf| shelf.rests_until.is_none_or(|end| ports.now() < end))
        {
            return;
        }
        let config = ports.local_config();
        shelves.retain(|id, _| config.as_ref().is_some_and(|config| config.connection(*id).is_some()));
        shelves.entry(connection).or_default().rests_until = None;
        let books = self.clone();
        let ports = ports.clone();
        tokio::spawn(async move {
            let read = SearchIndex::read(&ports, connection).await;
            let mut shelves = books.shelves();
            let shelf = shelves.entry(connection).or_default();
            shelf.rests_until =
                Some(ports.now().plus(if read.is_ok() { REFRESH_INTERVAL } else { RETRY_DELAY }));
            match read {
                Ok(book) => shelf.book = book.map(Arc::new),
                Err(error) => tracing::warn!(%error, "cannot read the users for the helpdesk's search"),
            }
        });
    }
}

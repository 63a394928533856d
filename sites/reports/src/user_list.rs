//! The census as one report sees it: the users that its query selects, and their names as the realm lets pages show them.

use crate::calendar::Calendar;
use crate::query::ReportQuery;
use crate::table::{ReportCell, ReportData};
use crate::{ReportSources, SignInKeys};
use passquorum_domain::config::{PeriodDirection, PersonalData, RealmConfig, ReportKind};
use passquorum_domain::ports::history::{
    CensusRegistration, CensusUser, History, HistoryEntry, HistoryError, HistoryFilter,
};
use passquorum_domain::state::audit::ErasedNotes;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

/// For more names, a report reads the whole census.
const MAX_SINGLE_READS: usize = 1_000;

pub(crate) struct UserList<'a> {
    pub(crate) config: &'a RealmConfig,
    pub(crate) query: &'a ReportQuery,
    history: &'a dyn History,
    /// Each user who has been read, and whether the query selects them.
    users: HashMap<KeyedHash, (CensusUser, bool)>,
    is_whole: bool,
    /// The latest census of each domain. A user whom it did not find has left.
    census_times: BTreeMap<ConnectionId, Timestamp>,
    sign_in_keys: SignInKeys<'a>,
    /// The user of each such key. Only a report that meets an unknown key pays for this.
    users_by_sign_in_key: OnceLock<HashMap<KeyedHash, KeyedHash>>,
    /// How many users have each name, in lower case. Only a report that meets a leaver pays for this.
    name_counts: OnceLock<HashMap<String, usize>>,
}

/// An entry's text for readers. The stored text is also read by programs.
#[must_use]
pub fn entry_text(entry: &HistoryEntry) -> String {
    if let Some(ErasedNotes(records)) = ErasedNotes::parse(&entry.text) {
        let numbers: Vec<_> = records.iter().map(|(seq, _)| seq.to_string()).collect();
        return format!("Notes about an erased person removed from records {}", numbers.join(", "));
    }
    match entry.note.as_deref() {
        Some(note) if entry.event == "report.read" && note.starts_with("personal data of user ") => {
            "Personal data viewed".to_owned()
        }
        _ => entry.text.clone(),
    }
}

/// A census visits only the domains that a policy names.
fn is_served(config: &RealmConfig, connection: ConnectionId) -> bool {
    config.policies.iter().flat_map(|policy| &policy.scope).any(|scope| scope.connection == connection)
}

/// The time of each domain's latest census, as a node has last found it. Finding it takes all users.
#[derive(Default)]
pub struct CensusTimes(Mutex<Option<BTreeMap<ConnectionId, Timestamp>>>);

impl CensusTimes {
    fn lock(&self) -> MutexGuard<'_, Option<BTreeMap<ConnectionId, Timestamp>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn clear(&self) {
        *self.lock() = None;
    }
}

impl<'a> UserList<'a> {
    /// Reads all users only for a report that lists or filters them.
    pub(crate) async fn read(
        sources: &ReportSources<'a>,
        config: &'a RealmConfig,
        query: &'a ReportQuery,
    ) -> Result<Self, HistoryError> {
        let mut list = Self {
            config,
            query,
            history: sources.history,
            users: HashMap::new(),
            is_whole: false,
            census_times: BTreeMap::new(),
            sign_in_keys: sources.sign_in_keys,
            users_by_sign_in_key: OnceLock::new(),
            name_counts: OnceLock::new(),
        };
        let latest = sources.history.last_census_at().await?;
        let needs_all = query.has_user_filter()
            || (query.kind.direction() != Some(PeriodDirection::Past) && query.kind != ReportKind::Staff);
        let known =
            sources.census_times.lock().clone().filter(|times| times.values().max() == latest.as_ref());
        if let Some(times) = known.filter(|_| !needs_all) {
            list.census_times = times;
        } else {
            list.read_all().await?;
            for (user, _) in list.users.values() {
                let latest = list.census_times.entry(user.connection).or_insert(user.seen);
                *latest = user.seen.max(*latest);
            }
            *sources.census_times.lock() = Some(list.census_times.clone());
        }
        list.census_times.retain(|connection, _| is_served(config, *connection));
        Ok(list)
    }

    fn entry(&self, user: CensusUser) -> (KeyedHash, (CensusUser, bool)) {
        let is_selected = self.query.selects(&user);
        (user.subject, (user, is_selected))
    }

    async fn read_all(&mut self) -> Result<(), HistoryError> {
        self.users = self.history.users().await?.into_iter().map(|user| self.entry(user)).collect();
        self.is_whole = true;
        Ok(())
    }

    fn has_left(&self, user: &CensusUser) -> bool {
        self.census_times.get(&user.connection) != Some(&user.seen)
    }

    /// Replaces each [`ReportCell::pending`].
    pub(crate) async fn complete(&mut self, table: &mut ReportData) -> Result<(), HistoryError> {
        let pending = |cell: &ReportCell| match cell {
            ReportCell::User { subject, name } if name.is_empty() => Some(*subject),
            _ => None,
        };
        let shown: BTreeSet<_> = table.rows.iter().flatten().filter_map(pending).collect();
        for subject in &shown {
            if self.is_whole {
                break;
            }
            // The names of a leaver and of a key for sign-ins depend on the other users.
            match self.history.user(*subject).await? {
                Some(user) if !self.has_left(&user) && shown.len() <= MAX_SINGLE_READS => {
                    self.users.extend([self.entry(user)])
                }
                _ => self.read_all().await?,
            }
        }
        for (heading, cell) in table.rows.iter_mut().flat_map(|row| table.columns.iter().zip(row)) {
            if let Some(subject) = pending(cell) {
                *cell = if heading == "OU" { self.ou_cell(subject) } else { self.name_cell(subject) };
            }
        }
        Ok(())
    }

    pub(crate) fn census_times(&self) -> Vec<(String, Timestamp)> {
        let with_alias =
            |(id, at): (&ConnectionId, &Timestamp)| Some((self.config.connection(*id)?.alias.clone(), *at));
        self.census_times.iter().filter_map(with_alias).collect()
    }

    /// The domains of which the latest census has no user.
    pub(crate) fn missed_domains(&self) -> Vec<String> {
        let latest = self.census_times.values().max();
        let served =
            self.config.connections.iter().filter(|connection| is_served(self.config, connection.id));
        let missed =
            served.filter(|connection| latest.is_some() && self.census_times.get(&connection.id) != latest);
        missed.map(|connection| connection.alias.clone()).collect()
    }

    /// The selected users who are still in the directory and not disabled, by name.
    pub(crate) fn current_users(&self) -> Vec<&CensusUser> {
        let is_included = |user: &&CensusUser| {
            !self.has_left(user)
                && user.registration != CensusRegistration::Disabled
                && self.query.person.is_none_or(|person| user.subject == person)
        };
        let selected = self.users.values().filter_map(|(user, is_selected)| is_selected.then_some(user));
        let mut users: Vec<_> = selected.filter(is_included).collect();
        users.sort_by_cached_key(|user| (user.name.to_lowercase(), user.subject));
        users
    }

    pub(crate) fn history_filter(&self, events: &[&'static str]) -> HistoryFilter {
        let bounds = Calendar::from_config(self.config).bounds(self.query.period);
        HistoryFilter {
            from: bounds.start,
            until: bounds.end,
            after: None,
            events: events.to_vec(),
            person: self.query.person,
        }
    }

    /// The user whom an entry concerns, if the query selects them. A user without a census has no policy, domain or OU.
    pub(crate) fn selected_subject(&self, entry: &HistoryEntry) -> Option<KeyedHash> {
        entry.subject.filter(|subject| self.is_selected(*subject))
    }

    pub(crate) fn is_selected(&self, subject: KeyedHash) -> bool {
        !self.query.has_user_filter() || self.users.get(&subject).is_some_and(|(_, selected)| *selected)
    }

    /// A leaver whose name was reused gets a date, so that the two do not look like one person.
    fn distinct_name(&self, user: &CensusUser) -> String {
        let count_names = || {
            let mut counts = HashMap::<String, usize>::new();
            for (other, _) in self.users.values() {
                *counts.entry(other.name.to_lowercase()).or_default() += 1;
            }
            counts
        };
        let name = self.config.general.personal_data.account_name(&user.name);
        if self.has_left(user)
            && self.name_counts.get_or_init(count_names).get(&user.name.to_lowercase()) > Some(&1)
        {
            format!("{name} (until {})", Calendar::from_config(self.config).day(user.seen))
        } else {
            name.into_owned()
        }
    }

    pub(crate) fn name_cell(&self, subject: KeyedHash) -> ReportCell {
        let name = |subject| Some(self.distinct_name(&self.users.get(subject)?.0));
        let staff_name = || {
            let keys =
                |user: &KeyedHash| (self.sign_in_keys)(*user).into_iter().zip(std::iter::repeat(*user));
            let users = self.users_by_sign_in_key.get_or_init(|| self.users.keys().flat_map(keys).collect());
            let user = users.get(&subject)?;
            Some(ReportCell::User { subject: *user, name: format!("{} (staff sign-in)", name(user)?) })
        };
        let cell = name(&subject).map(|name| ReportCell::User { subject, name }).or_else(staff_name);
        cell.unwrap_or_else(|| ReportCell::Text(format!("Unknown user {subject}")))
    }

    pub(crate) fn policy_cell(&self, subject: KeyedHash) -> ReportCell {
        let policy = self.users.get(&subject).and_then(|(user, _)| self.config.policy(user.policy?));
        ReportCell::text(policy.map_or("", |policy| &policy.name))
    }

    pub(crate) fn ou_cell(&self, subject: KeyedHash) -> ReportCell {
        let ou = self.users.get(&subject).and_then(|(user, _)| user.unit.as_ref());
        ou.map_or_else(|| ReportCell::text(""), ReportCell::from_dn)
    }

    pub(crate) fn action_cell(&self, entry: &HistoryEntry) -> ReportCell {
        let text = entry_text(entry);
        ReportCell::labelled(self.config.general.daily_tasks.zone().convert_times(&text), text)
    }

    /// An entry's note. It is free text with names, so it cannot be masked.
    pub(crate) fn note_cell(&self, entry: &HistoryEntry) -> ReportCell {
        let is_shown = self.config.general.personal_data == PersonalData::Shown;
        ReportCell::text(entry.note.as_deref().filter(|_| is_shown).unwrap_or_default())
    }
}

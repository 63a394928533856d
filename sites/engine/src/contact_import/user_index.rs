//! Finds the user of a row among the listed users, without a search in the directory.

use super::ContactRow;
use crate::contacts::PendingNotice;
use crate::error::AppError;
use crate::ports::Ports;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users::listing::{self, Freshness};
use crate::users::own_domains::OwnDomains;
use futures::future::try_join_all;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::language::Language;
use passquorum_text::{fold_case, read_pasted_name};
use std::collections::HashMap;

const EMPLOYEE_NUMBERS: [&str; 2] = ["employeeID", "employeeNumber"];
const LANGUAGE_ATTRIBUTE: &str = "preferredLanguage";
const MAX_NAME_LEN: usize = 100;

pub(super) struct IndexedUser {
    pub(super) subject: KeyedHash,
    pub(super) logon_name: String,
    pub(super) is_privileged: bool,
    pub(super) notice: PendingNotice,
    pub(super) is_closed: bool,
    has_number: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum KeyKind {
    LogonName,
    DisplayName,
    WorkAddress,
    EmployeeNumber,
}

pub(super) struct UserIndex {
    users: Vec<IndexedUser>,
    /// Places in `users`.
    places: HashMap<(KeyKind, String), Vec<usize>>,
    pub(super) own_domains: OwnDomains,
}

/// Spreadsheets drop the leading zeros of a number.
fn to_key(kind: KeyKind, text: &str) -> Option<(KeyKind, String)> {
    let text = fold_case(&text.split_whitespace().collect::<Vec<_>>().join(" "));
    let text = if kind == KeyKind::EmployeeNumber { text.trim_start_matches('0') } else { &text };
    (!text.is_empty()).then(|| (kind, text.to_owned()))
}

impl UserIndex {
    pub(super) async fn read(ports: &Ports, config: &RealmConfig) -> Result<Self, AppError> {
        let requests = config.user_connections().map(|connection| {
            let mut content = listing::configured_content(config, connection.id);
            content.attributes.extend(EMPLOYEE_NUMBERS.into_iter().chain([LANGUAGE_ATTRIBUTE]));
            listing::get(ports, connection, content, Freshness::Fresh)
        });
        let listings = try_join_all(requests).await?;
        let own_domains = OwnDomains::new(config, &listings);
        let mut index = Self { users: Vec::new(), places: HashMap::new(), own_domains };
        UserSurvey::new(config, listings).for_each(ports, |user| index.add(ports, &user)).await?;
        Ok(index)
    }

    fn add(&mut self, ports: &Ports, user: &SurveyedUser<'_>) {
        let SurveyedUser { listing, account, subject, standing, reset, .. } = user;
        let value = |name| account.values.get(name);
        let logon_name = user.logon_name();
        let netbios_name = ports
            .directories
            .netbios_name(&listing.connection)
            .map(|name| format!("{name}\\{}", account.name()));
        let keys = [
            (KeyKind::LogonName, Some(account.name())),
            (KeyKind::LogonName, Some(&logon_name)),
            (KeyKind::LogonName, netbios_name.as_deref()),
            (KeyKind::LogonName, value("userPrincipalName")),
            (KeyKind::LogonName, value("mail")),
            (KeyKind::DisplayName, value("displayName")),
            (KeyKind::WorkAddress, value("mail")),
            (KeyKind::WorkAddress, value("userPrincipalName")),
        ];
        let numbers = EMPLOYEE_NUMBERS.map(|name| (KeyKind::EmployeeNumber, value(name)));
        for key in keys.into_iter().chain(numbers).filter_map(|(kind, text)| to_key(kind, text?)) {
            let places = self.places.entry(key).or_default();
            if places.last() != Some(&self.users.len()) {
                places.push(self.users.len());
            }
        }
        let shorten = |name: &str| name.chars().take(MAX_NAME_LEN).collect();
        let languages =
            Language::parse_accept_language(&value(LANGUAGE_ATTRIBUTE).unwrap_or_default().replace('_', "-"));
        self.users.push(IndexedUser {
            subject: *subject,
            is_privileged: standing.is_privileged()
                || reset.as_ref().is_some_and(|reset| reset.facts.is_privileged()),
            is_closed: account.status.is_closed(),
            has_number: numbers.iter().any(|(_, number)| number.is_some()),
            notice: PendingNotice {
                user: listing.user(account),
                policy: user.policy().map(|policy| policy.id),
                account: shorten(account.name()),
                display_name: shorten(value("displayName").unwrap_or(account.name())),
                work_address: value("mail").and_then(|address| read_pasted_name(address).parse().ok()),
                language: languages.into_iter().next(),
                former: None,
            },
            logon_name,
        });
    }

    /// All that a row says of its user must fit one account.
    pub(super) fn find(&self, row: &ContactRow) -> Result<&IndexedUser, &'static str> {
        let look_up = |kind, text: &Option<String>| {
            Some(self.places.get(&to_key(kind, text.as_deref()?)?).map_or(&[][..], Vec::as_slice))
        };
        let by_address = look_up(KeyKind::WorkAddress, &row.work_address);
        let by_number = look_up(KeyKind::EmployeeNumber, &row.employee_number);
        // Beside an address or number that nobody has, a display name may be a namesake's.
        let by_name = match look_up(KeyKind::LogonName, &row.name) {
            Some([]) if by_address.is_none() && by_number.is_none() => {
                look_up(KeyKind::DisplayName, &row.name)
            }
            found => found,
        };
        let given = [by_name, by_address, by_number];
        if given.iter().all(Option::is_none) {
            return Err("the row names no user");
        }
        let matches = || given.into_iter().flatten().filter(|places| !places.is_empty());
        let fewest = matches()
            .min_by_key(|places| places.len())
            .ok_or("no user has this name, work address or employee number")?;
        let common =
            fewest.iter().filter(|place| matches().all(|places| places.binary_search(place).is_ok()));
        let mut users: Vec<_> = common.filter_map(|place| self.users.get(*place)).collect();
        // A person may have an administrator's account or an old one besides their own.
        let is_own = |user: &&IndexedUser| !user.is_privileged && !user.is_closed;
        if users.iter().any(is_own) {
            users.retain(is_own);
        }
        match users.as_slice() {
            [] => Err("its name, work address and employee number belong to different users"),
            [user] if user.has_number && by_number.is_some_and(<[_]>::is_empty) => {
                Err("the directory has another employee number for this user")
            }
            [user] => Ok(user),
            _ => Err("several users fit; add a column with the user name or the work address"),
        }
    }
}

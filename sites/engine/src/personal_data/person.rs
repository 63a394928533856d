//! Finds the person whom a name or a subject means, and their account if it still exists.

use crate::error::AppError;
use crate::ports::Ports;
use crate::reports::{filters, name_holders};
use crate::staff::sign_in;
use crate::users::{self, UserMatch};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRecord, UserRef};
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::ports::{ProfileFilter, UserFilter};
use passquorum_domain::state::personal_data::{PersonRemoval, Place, Removal};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;

pub(super) struct Person {
    pub(super) removal: PersonRemoval,
    pub(super) census: Option<CensusUser>,
    pub(super) account: Option<UserRecord>,
    /// Whether another account has the name now, or may have it.
    pub(super) is_name_reused: bool,
}

/// Fails with `shared_name_code` if several people have had the name.
pub(super) async fn find_subject(
    ports: &Ports,
    input: &str,
    shared_name_code: ErrorCode,
) -> Result<KeyedHash, AppError> {
    if let Some(subject) = KeyedHash::from_hex(input) {
        return Ok(subject);
    }
    LoginName::parse(input).map_err(|error| AppError::bad_input(format!("Name: {error}.")))?;
    let config = ports.current_config().await?;
    let found = filters::find_user(ports, &config, input).await?;
    found.map_err(|error| {
        let is_unknown = filters::listed_holders(&error.message).is_empty();
        AppError::new(if is_unknown { ErrorCode::NotFound } else { shared_name_code })
            .with_message(error.message)
    })
}

/// Without the history, an erasure by name could hit a leaver's namesake. The refusal gives the command that works.
pub(super) async fn suggest_subject(ports: &Ports, name: &str, error: AppError) -> AppError {
    let Some(config) = ports.local_config() else { return error };
    let Ok(Some(subject)) = filters::find_current_holder(ports, &config, name).await else { return error };
    AppError::new(error.code).with_message(format!(
        "Nothing was erased: the history is down, so namesakes could not be checked. If you mean the user who has the name now, run: passquorum user erase-history {}",
        subject.to_hex()
    ))
}

impl Person {
    /// Until [`Self::find_account`] succeeds, the account does not count as deleted.
    pub(super) fn new(ports: &Ports, subject: KeyedHash) -> Result<Self, AppError> {
        let mut removal = PersonRemoval {
            sign_in_keys: sign_in::counter_keys(ports, subject),
            ..PersonRemoval::new(subject, Removal::Erasure)
        };
        let state = ports.consensus.local_state();
        for (connection, group) in state.object_keys() {
            let members = state.object_record(*connection, group).and_then(|object| object.members.as_ref());
            for &guid in members.into_iter().flatten() {
                if users::subject(ports, &UserRef { connection: *connection, guid, dc: String::new() })?
                    == subject
                {
                    removal.member_ids.insert((*connection, guid));
                }
            }
        }
        Ok(Self { removal, census: None, account: None, is_name_reused: true })
    }

    /// Whether nothing has this subject, as after a typing error.
    pub(super) async fn is_unknown(&self, ports: &Ports) -> Result<bool, AppError> {
        if !self.removal.is_deleted || self.census.is_some() {
            return Ok(false);
        }
        let filter = name_holders::whole_history(Vec::new(), Some(self.removal.subject));
        let records = ports.history.read_entries(&filter, None, 1).await?;
        let state = ports.current_state().await?;
        Ok(records.is_empty()
            && Place::ALL
                .iter()
                .all(|&place| state.cells_at(place, &self.removal).is_none_or(|cells| cells.is_empty())))
    }

    pub(super) async fn find_account(&mut self, ports: &Ports, input: &str) -> Result<(), AppError> {
        let config = ports.current_config().await?;
        let subject = self.removal.subject;
        self.census = ports.history.unmasked_user(subject).await?;
        let name = self.census.as_ref().map_or(input, |user| user.name.as_str());
        let mut account = None;
        let mut is_name_reused = false;
        if let Ok(name) = LoginName::parse(name)
            && let UserMatch::One(matches) = users::find(ports, &config, &name).await?
        {
            is_name_reused = users::subject(ports, matches.user())? != subject;
            account = Some(*matches.first.record);
        }
        if account.is_none() || is_name_reused {
            account = find_among_all(ports, &config, subject).await?;
        }
        // Removing a connection hides its accounts, and deletes none.
        let is_connected = self
            .census
            .as_ref()
            .is_none_or(|user| config.user_connections().any(|connection| connection.id == user.connection));
        self.removal.is_deleted = account.is_none() && is_connected;
        self.account = account;
        self.is_name_reused = is_name_reused;
        Ok(())
    }
}

/// A renamed account must not pass for a deleted one, and a subject does not reveal its id. So all users are listed if the name fails.
async fn find_among_all(
    ports: &Ports,
    config: &RealmConfig,
    subject: KeyedHash,
) -> Result<Option<UserRecord>, AppError> {
    let everybody = UserFilter { profile: ProfileFilter::Any, ..UserFilter::default() };
    let connections: Vec<_> = config.user_connections().map(|connection| connection.id).collect();
    for connection in connections {
        let directory = ports.directories.open(connection).await?;
        let mut pages = directory.list_users(&everybody).await?;
        while let Some(page) = pages.next_page().await? {
            for listed in page {
                if users::subject(ports, &listed.user)? == subject {
                    drop(pages);
                    return Ok(Some(directory.read_user(&listed.user).await?));
                }
            }
        }
    }
    Ok(None)
}

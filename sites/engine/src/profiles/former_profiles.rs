//! Checks before a connection stores profiles in another attribute. Users whose profile is in an attribute that the connection no
//! longer reads would lose it, and users with other data in the new attribute could not save one.

use crate::ports::Ports;
use passquorum_domain::config::{ConfigChange, ConfigProblem, DomainConnection, RealmConfig};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, ProfileFilter, UserFilter};

/// The flag with which an administrator discards the profiles.
pub const ABANDON_FLAG: &str = "--abandon-former-profiles";

/// The profiles that a change would leave behind, as problems of the configuration. An invalid change has none, since it does not take
/// effect.
pub async fn check_orphaned(
    ports: &Ports,
    current: &RealmConfig,
    change: &ConfigChange,
) -> Vec<ConfigProblem> {
    let mut problems = Vec::new();
    let Ok(next) = current.with_change(change.clone()) else { return problems };
    for (index, after) in next.connections.iter().enumerate() {
        if let Some(before) = current.connection(after.id) {
            problems.extend(check_connection(ports, before, index, after).await);
        }
    }
    problems
}

/// The same for one connection that takes the place of another. `index` is its index in the configuration.
pub async fn check_connection(
    ports: &Ports,
    before: &DomainConnection,
    index: usize,
    after: &DomainConnection,
) -> Vec<ConfigProblem> {
    let mut problems = Vec::new();
    for (attribute, filter, field) in profile_attributes(before) {
        if reads_attribute(after, attribute) {
            continue;
        }
        let alias = &before.alias;
        let remedy = match field {
            AttributeSetting::Former => {
                format!("run passquorum user migrate-profiles --domain {alias} first")
            }
            AttributeSetting::Current => {
                format!(
                    "enter it as the former profile attribute and run passquorum user migrate-profiles --domain {alias}"
                )
            }
        };
        let reason = match count_first_page(
            ports,
            before,
            &UserFilter { profile: filter, ..UserFilter::default() },
        )
        .await
        {
            Ok(0) => continue,
            // A connection of the wrong kind could store no profile in that kind's default attribute.
            Err(error)
                if corrects_kind(before.kind(), after.kind(), error.reason)
                    && attribute == before.kind().default_profile_attribute()
                    && attribute != after.kind().default_profile_attribute() =>
            {
                continue;
            }
            Ok(count) => format!("at least {count} profiles are still in {attribute}: {remedy}"),
            Err(error) => {
                format!(
                    "the realm could not check whether {attribute} still contains profiles ({error}): try again later"
                )
            }
        };
        problems.push(ConfigProblem {
            field: format!("connections[{index}].{}", field.name()),
            message: format!("{reason}, or discard these profiles with {ABANDON_FLAG}"),
        });
    }
    problems
}

/// Warns of other programs' data in the attributes that the next version would use for profiles. These are no problems of the
/// configuration, since passquorum never overwrites such data.
pub async fn attribute_conflicts(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    for after in next.user_connections() {
        let Some(before) = current.connection(after.id) else { continue };
        if !reads_attribute(before, &after.profile_attribute) {
            warnings.extend(attribute_conflict(ports, before, after).await);
        }
    }
    warnings
}

/// Searches through the saved connection `before`.
pub async fn attribute_conflict(
    ports: &Ports,
    before: &DomainConnection,
    after: &DomainConnection,
) -> Option<String> {
    let attribute = &after.profile_attribute;
    let filter = UserFilter { foreign_value_in: Some(attribute.clone()), ..UserFilter::default() };
    match count_first_page(ports, before, &filter).await {
        Ok(0) => None,
        Ok(count) => Some(format!(
            "At least {count} users of {} have other data in {attribute}. The realm never overwrites it, so they cannot save security questions or a private address. Choose a profile attribute that no other program uses.",
            after.alias
        )),
        Err(error) if corrects_kind(before.kind(), after.kind(), error.reason) => None,
        Err(error) => Some(format!(
            "The realm could not check whether users of {} have other data in {attribute}: {error}.",
            after.alias
        )),
    }
}

/// Whether the old settings fail because of their kind, or before the server could show its kind.
fn corrects_kind(before: DirectoryKind, after: DirectoryKind, reason: DirectoryErrorKind) -> bool {
    before != after
        && (reason == DirectoryErrorKind::KindMismatch(after) || reason.needs_client_certificate())
}

/// A setting of a connection that names an attribute for profiles.
#[derive(Clone, Copy)]
enum AttributeSetting {
    Current,
    Former,
}

impl AttributeSetting {
    fn name(self) -> &'static str {
        match self {
            Self::Current => "profile_attribute",
            Self::Former => "former_profile_attribute",
        }
    }
}

fn profile_attributes(
    connection: &DomainConnection,
) -> impl Iterator<Item = (&str, ProfileFilter, AttributeSetting)> {
    let former = connection.former_profile_attribute.as_deref();
    let former = former.map(|former| (former, ProfileFilter::InFormerAttribute, AttributeSetting::Former));
    let current = connection.profile_attribute.as_str();
    std::iter::once((current, ProfileFilter::InCurrentAttribute, AttributeSetting::Current)).chain(former)
}

fn reads_attribute(connection: &DomainConnection, attribute: &str) -> bool {
    let former = connection.former_profile_attribute.iter();
    former.chain([&connection.profile_attribute]).any(|name| name.eq_ignore_ascii_case(attribute))
}

async fn count_first_page(
    ports: &Ports,
    connection: &DomainConnection,
    filter: &UserFilter,
) -> Result<usize, DirectoryError> {
    let directory = ports.directories.open(connection.id).await?;
    let mut pages = directory.list_users(filter).await?;
    while let Some(page) = pages.next_page().await? {
        if !page.is_empty() {
            return Ok(page.len());
        }
    }
    Ok(0)
}

//! Reads the password rules for a user: the domain's default policy, or the fine-grained password settings object (PSO)
//! that `msDS-ResultantPSO` names (MS-ADTS 3.1.1.4.5.36).

use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::{identity, time};
use passquorum_domain::directory::{
    DistinguishedName, DomainPasswordAges, DomainPasswordRules, ObjectGuid, RulesSource,
};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::time::Span;

/// DOMAIN_PASSWORD_COMPLEX (MS-SAMR 2.2.3.5).
const DOMAIN_PASSWORD_COMPLEX: i64 = 0x1;
pub(super) const RESULTANT_PSO: &str = "msDS-ResultantPSO";

/// Each is read whole, so that a request reads it once.
const DOMAIN_ATTRS: &[&str] =
    &["minPwdLength", "pwdProperties", "pwdHistoryLength", "minPwdAge", "maxPwdAge", "lockoutThreshold"];
const PSO_ATTRS: &[&str] = &[
    "msDS-MinimumPasswordLength",
    "msDS-PasswordComplexityEnabled",
    "msDS-PasswordHistoryLength",
    "msDS-MinimumPasswordAge",
    "msDS-MaximumPasswordAge",
    "msDS-LockoutThreshold",
];

pub(crate) async fn read(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<DomainPasswordRules, LdapRequestError> {
    let (user, _) = read_user(connection, guid).await?;
    read_for_user(connection, &user, read_for_domain(connection)).await
}

/// The rules of a user who was read with [`RESULTANT_PSO`]. `domain_rules` is awaited only if no PSO decides.
pub(super) async fn read_for_user(
    connection: &LdapConnection,
    user: &LdapEntry,
    domain_rules: impl Future<Output = Result<DomainPasswordRules, LdapRequestError>>,
) -> Result<DomainPasswordRules, LdapRequestError> {
    let Some(pso) = resultant_pso(user) else { return domain_rules.await };
    // To an account without the right to read the object it does not exist; without the right to read its attributes
    // they are empty.
    let entry = connection.read(pso.as_str(), filter::ANY_OBJECT, PSO_ATTRS).await?;
    match entry.as_ref().and_then(|entry| parse_pso(connection, entry, &pso)) {
        Some(rules) => Ok(rules),
        None => Ok(DomainPasswordRules { source: RulesSource::UnreadablePso(pso), ..domain_rules.await? }),
    }
}

/// Whether the password is younger than the minimum age. If the PSO cannot be read, the domain's minimum age counts.
pub(crate) async fn is_below_min_age(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<bool, LdapRequestError> {
    let (user, pso) = read_user(connection, guid).await?;
    // Zero means that the user must change the password, which is allowed at any age.
    let Some(last_set) = user.number("pwdLastSet").filter(|last_set| *last_set != 0) else {
        return Ok(false);
    };
    let Some(age) = read_age(connection, pso.as_ref(), ["msDS-MinimumPasswordAge", "minPwdAge"]).await?
    else {
        return Ok(false);
    };
    Ok(time::read_server_time(connection).await?.is_some_and(|now| now < last_set.saturating_add(age)))
}

pub(crate) async fn read_ages(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<DomainPasswordAges, LdapRequestError> {
    let (_, pso) = read_user(connection, guid).await?;
    let min_age = read_age(connection, pso.as_ref(), ["msDS-MinimumPasswordAge", "minPwdAge"]).await?;
    let max_age = read_age(connection, pso.as_ref(), ["msDS-MaximumPasswordAge", "maxPwdAge"]).await?;
    let span = |ticks: i64| Span(ticks.unsigned_abs() / 10_000);
    Ok(DomainPasswordAges {
        min_age: min_age.map(span),
        max_age: max_age.map(span),
        resets_obey_history: connection.offers_policy_hints(),
    })
}

/// How many wrong passwords lock this user; 0 if none do. If the PSO cannot be read, the domain's threshold counts.
pub(crate) async fn lockout_threshold(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<u32, LdapRequestError> {
    let (_, pso) = read_user(connection, guid).await?;
    let threshold =
        read_setting(connection, pso.as_ref(), ["msDS-LockoutThreshold", "lockoutThreshold"]).await?;
    Ok(threshold.and_then(|threshold| threshold.try_into().ok()).unwrap_or(0))
}

/// A number of the PSO, or that of the domain if the PSO cannot be read.
async fn read_setting(
    connection: &LdapConnection,
    pso: Option<&DistinguishedName>,
    [pso_attribute, domain_attribute]: [&str; 2],
) -> Result<Option<i64>, LdapRequestError> {
    if let Some(pso) = pso
        && let Some(entry) = connection.read(pso.as_str(), filter::ANY_OBJECT, PSO_ATTRS).await?
        && let Some(value) = entry.number(pso_attribute)
    {
        return Ok(Some(value));
    }
    let domain = connection.read(connection.domain(), filter::ANY_OBJECT, DOMAIN_ATTRS).await?;
    Ok(domain.and_then(|entry| entry.number(domain_attribute)))
}

/// An age in units of 100 ns.
async fn read_age(
    connection: &LdapConnection,
    pso: Option<&DistinguishedName>,
    attributes: [&str; 2],
) -> Result<Option<i64>, LdapRequestError> {
    // An age is stored as a negative number. Zero and the least number both mean that there is none.
    Ok(read_setting(connection, pso, attributes).await?.and_then(i64::checked_neg).filter(|age| *age > 0))
}

/// The user, and the DN of the PSO that applies to them.
async fn read_user(
    connection: &LdapConnection,
    guid: ObjectGuid,
) -> Result<(LdapEntry, Option<DistinguishedName>), LdapRequestError> {
    let user = identity::read_entry(connection, guid, &[RESULTANT_PSO, "pwdLastSet"]).await?;
    let pso = resultant_pso(&user);
    Ok((user, pso))
}

fn resultant_pso(user: &LdapEntry) -> Option<DistinguishedName> {
    DistinguishedName::parse(user.text(RESULTANT_PSO)?).ok()
}

fn parse_pso(
    connection: &LdapConnection,
    entry: &LdapEntry,
    pso: &DistinguishedName,
) -> Option<DomainPasswordRules> {
    Some(DomainPasswordRules {
        source: RulesSource::Pso(pso.clone()),
        min_length: u32_attribute(entry, "msDS-MinimumPasswordLength")?,
        complexity: entry.text("msDS-PasswordComplexityEnabled")?.eq_ignore_ascii_case("TRUE"),
        history: u32_attribute(entry, "msDS-PasswordHistoryLength")?,
        resets_skip_history: !connection.offers_policy_hints(),
        further: Vec::new(),
    })
}

pub(super) async fn read_for_domain(
    connection: &LdapConnection,
) -> Result<DomainPasswordRules, LdapRequestError> {
    let head = connection.read(connection.domain(), filter::ANY_OBJECT, DOMAIN_ATTRS).await?;
    let head = head.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
    Ok(DomainPasswordRules {
        source: RulesSource::Domain,
        min_length: u32_attribute(&head, "minPwdLength").unwrap_or(0),
        complexity: head.number("pwdProperties").is_some_and(|bits| bits & DOMAIN_PASSWORD_COMPLEX != 0),
        history: u32_attribute(&head, "pwdHistoryLength").unwrap_or(0),
        resets_skip_history: !connection.offers_policy_hints(),
        further: Vec::new(),
    })
}

fn u32_attribute(entry: &LdapEntry, attribute: &str) -> Option<u32> {
    entry.number(attribute)?.try_into().ok()
}

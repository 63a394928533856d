//! The lockouts of the domain and of its password settings objects (PSOs), and the users whom each PSO reaches.

use super::groups;
use crate::connection::{LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::users::dialect::ResponseOrigin;
use ldap3::Scope;
use passquorum_domain::directory::{DistinguishedName, DomainLockout, LockoutPolicy, UserRef};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::types::time::Span;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const DOMAIN_ATTRS: [&str; 2] = ["lockoutThreshold", "lockOutObservationWindow"];
const PSO_ATTRS: [&str; 2] = ["msDS-LockoutThreshold", "msDS-LockoutObservationWindow"];
const APPLIES_TO_ATTR: &str = "msDS-PSOAppliesTo";
/// A visitor waits while the users are listed and checked.
const MAX_USERS: u8 = 100;
const LIST_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) async fn read_strictest(
    connection: &LdapConnection,
) -> Result<Option<DomainLockout>, LdapRequestError> {
    let (domain, psos) = read_settings(connection).await?;
    Ok(psos
        .iter()
        .filter_map(|pso| parse_lockout(pso, PSO_ATTRS))
        .chain(domain)
        .reduce(DomainLockout::stricter))
}

pub(super) async fn read_policies(
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
) -> Result<Vec<LockoutPolicy>, LdapRequestError> {
    let (domain, psos) = read_settings(connection).await?;
    let mut policies = Vec::from_iter(domain.map(LockoutPolicy::from));
    let deadline = Instant::now() + LIST_TIMEOUT;
    for pso in &psos {
        if let Some(lockout) = parse_lockout(pso, PSO_ATTRS)
            && domain.is_none_or(|domain| domain.stricter(lockout) != domain)
        {
            let users = timeout_at(deadline, list_users(connection, origin, pso.dn())).await.ok().flatten();
            policies.push(LockoutPolicy { pso: Some(pso.dn().to_owned()), lockout, users });
        }
    }
    Ok(policies)
}

async fn read_settings(
    connection: &LdapConnection,
) -> Result<(Option<DomainLockout>, Vec<LdapEntry>), LdapRequestError> {
    let head = connection.read(connection.domain(), filter::ANY_OBJECT, &DOMAIN_ATTRS).await?;
    let head = head.ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
    let container = format!("CN=Password Settings Container,CN=System,{}", connection.domain());
    let psos = connection.search_all(&container, filter::ANY_OBJECT, &PSO_ATTRS).await?;
    Ok((parse_lockout(&head, DOMAIN_ATTRS), psos))
}

fn parse_lockout(entry: &LdapEntry, [threshold, window]: [&str; 2]) -> Option<DomainLockout> {
    let threshold = u32::try_from(entry.number(threshold)?).ok().filter(|threshold| *threshold > 0)?;
    Some(DomainLockout::new(threshold, Some(Span(entry.number(window)?.unsigned_abs() / 10_000))))
}

/// `None` if they are too many, or cannot be read.
async fn list_users(
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    pso: &str,
) -> Option<Vec<UserRef>> {
    let Some(assigned) = connection.read(pso, "(msDS-PSOAppliesTo=*)", &[APPLIES_TO_ATTR]).await.ok()? else {
        return Some(Vec::new());
    };
    // A very long list comes in ranges, and so looks empty.
    let targets = assigned.texts(APPLIES_TO_ATTR);
    if targets.is_empty() || targets.len() >= usize::from(MAX_USERS) {
        return None;
    }
    let mut terms = Vec::new();
    for target in targets {
        let name = DistinguishedName::parse(target).ok()?;
        terms.push(filter::equal("distinguishedName", target));
        terms.push(groups::members_filter(connection, &name).await.ok()?);
    }
    let filter = filter::users_where(connection.schema(), &[filter::any_of(terms.into_iter())]);
    let users = connection
        .search(connection.domain(), Scope::Subtree, &filter, &["objectGUID"], MAX_USERS.into())
        .await
        .ok()?;
    if users.len() >= usize::from(MAX_USERS) {
        return None;
    }
    users
        .iter()
        .map(|user| {
            Some(UserRef { connection: origin.connection, guid: user.guid()?, dc: origin.dc.to_owned() })
        })
        .collect()
}

//! Asks a server what an account may do. These servers have no common way to show their access rules, so each right is tried with a
//! request that cannot change anything.

use super::classes;
use super::policies::ServerPolicyCache;
use super::server::{StandardServer, USER_POLICY_ATTR};
use crate::connection::{AttributeChange, LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::kinds::sampled_rights::{RightsSample, SampledUser};
use crate::users::attributes::required_reads;
use crate::users::dialect::{LdapDialect, ResponseOrigin, RightsCheckParams};
use futures::future::join_all;
use passquorum_domain::directory::RulesSource;
use passquorum_domain::ports::{AccessRight, RightStatus, RightsReport};

pub(super) const NO_SUCH_ATTRIBUTE: u32 = 16;
pub(super) const UNDEFINED_ATTRIBUTE: u32 = 17;
const INSUFFICIENT_ACCESS_RIGHTS: u32 = 50;
/// A text that is nobody's password.
pub(super) const PROBE_VALUE: &str = "passquorum checks a right";

const NO_PPOLICY_WARNING: &str =
    "the server has no overlay ppolicy, so it has no locks, forced changes or password rules";

/// Deletes the same value twice in one modification, and returns the result code. That fails in any case, and the server checks the
/// schema and the right first.
async fn delete_twice(
    connection: &LdapConnection,
    dn: &str,
    attribute: &str,
    value: &str,
) -> Result<u32, LdapRequestError> {
    let twice = [value; 2].map(|value| AttributeChange::Delete(attribute, value.into()));
    match connection.modify(dn, twice.into(), Vec::new()).await {
        Ok(()) => Ok(0),
        Err(LdapRequestError::Refused(result)) => Ok(result.rc),
        Err(LdapRequestError::NoResponse) => Err(LdapRequestError::NotDone),
        Err(error) => Err(error),
    }
}

pub(super) async fn probe_write(
    connection: &LdapConnection,
    dn: &str,
    attribute: &str,
    value: &str,
) -> Result<RightStatus, LdapRequestError> {
    Ok(match delete_twice(connection, dn, attribute, value).await? {
        NO_SUCH_ATTRIBUTE => RightStatus::Held,
        INSUFFICIENT_ACCESS_RIGHTS | UNDEFINED_ATTRIBUTE => RightStatus::Missing,
        _ => RightStatus::Unknown,
    })
}

/// `None` if the server's schema lacks the attribute.
async fn probe_read(
    connection: &LdapConnection,
    dn: &str,
    attribute: &str,
) -> Result<Option<RightStatus>, LdapRequestError> {
    if connection.read(dn, &filter::visibility_probe(attribute), &["1.1"]).await?.is_some() {
        return Ok(Some(RightStatus::Held));
    }
    let code = delete_twice(connection, dn, attribute, PROBE_VALUE).await?;
    Ok((code != UNDEFINED_ATTRIBUTE).then_some(RightStatus::Missing))
}

pub(super) async fn check(
    dialect: &dyn LdapDialect,
    server: &dyn StandardServer,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    params: &RightsCheckParams<'_>,
) -> Result<RightsReport, LdapRequestError> {
    let (mut sample, users) = RightsSample::collect(dialect, connection, origin, params).await?;
    let has_policies = !connection.lacks_ppolicy().await?;
    let mut reads = required_reads(connection, params);
    let mut writes: Vec<(&str, &str)> = server.written_attributes().to_vec();
    if !has_policies {
        reads.retain(|name| !name.starts_with("pwd"));
        writes.clear();
        sample.report.warnings.push(NO_PPOLICY_WARNING.to_owned());
    }
    writes.extend(params.profiles.names().map(|name| (name, PROBE_VALUE)));
    let filter_attributes = connection.schema().custom_filters.attributes();
    reads.retain(|name| !filter_attributes.contains(name.as_str()));
    for sampled in &users {
        let dn = sampled.user.as_str();
        let reset = probe_write(connection, dn, "userPassword", PROBE_VALUE).await?;
        sample.record_user(sampled, AccessRight::ResetPassword, reset);
        let statuses = join_all(reads.iter().map(|name| probe_read(connection, dn, name))).await;
        for (attribute, status) in reads.iter().zip(statuses) {
            if let Some(status) = status? {
                sample.record_user(sampled, AccessRight::Read(attribute.clone()), status);
            }
        }
        check_filters(connection, sampled, &mut sample).await?;
        for (attribute, value) in &writes {
            let status = probe_write(connection, dn, attribute, value).await?;
            sample.record_user(sampled, AccessRight::Write((*attribute).to_owned()), status);
        }
    }
    let profile_attribute = params.profiles.names().next();
    if let Some(attribute) = profile_attribute
        && let Some(allowing) = classes::filter_allowing(connection, attribute).await?
    {
        for sampled in &users {
            if connection.read(sampled.user.as_str(), &allowing, &["1.1"]).await?.is_none() {
                sample.record_user(
                    sampled,
                    AccessRight::KeepProfile(attribute.to_owned()),
                    RightStatus::Missing,
                );
            }
        }
    }
    if has_policies {
        check_policies(server, connection, params, &users, &mut sample).await?;
    }
    Ok(sample.report)
}

async fn check_filters(
    connection: &LdapConnection,
    sampled: &SampledUser,
    sample: &mut RightsSample,
) -> Result<(), LdapRequestError> {
    let filters = &connection.schema().custom_filters;
    let dn = sampled.user.as_str();
    let mut problems = Vec::new();
    for attribute in filters.attributes() {
        match probe_read(connection, dn, attribute).await? {
            Some(status) => sample.record_user(sampled, AccessRight::Read(attribute.to_owned()), status),
            None => {
                problems.push(format!("a filter names {attribute}, and the server has no such attribute"))
            }
        }
    }
    if let Some(enabled) = &filters.enabled
        && connection.read(dn, &format!("(|{enabled}(!{enabled}))"), &["1.1"]).await?.is_none()
    {
        problems
            .push("users count as disabled because the server cannot evaluate --disabled-filter".to_owned());
    }
    if !problems.is_empty() {
        sample.record_user(sampled, AccessRight::ApplyFilters, RightStatus::Missing);
    }
    problems.retain(|problem| !sample.report.warnings.contains(problem));
    sample.report.warnings.extend(problems);
    Ok(())
}

async fn check_policies(
    server: &dyn StandardServer,
    connection: &LdapConnection,
    params: &RightsCheckParams<'_>,
    users: &[SampledUser],
    sample: &mut RightsSample,
) -> Result<(), LdapRequestError> {
    let mut cache = ServerPolicyCache::read(server, connection).await?;
    let mut policies = vec![cache.default.clone()];
    for sampled in users {
        let entry = connection.read(sampled.user.as_str(), filter::ANY_OBJECT, &[USER_POLICY_ATTR]).await?;
        let Some(entry) = entry else { continue };
        let policy = cache.policy_for(&entry).await?;
        if policies.iter().all(|other| other.rules.source != policy.rules.source) {
            policies.push(policy);
        }
    }
    for policy in policies {
        let source = &policy.rules.source;
        let (object, name) = match source {
            RulesSource::Pso(dn) | RulesSource::UnreadablePso(dn) => {
                (dn, format!("the password policy {dn}"))
            }
            _ => (params.base, "the default password policy".to_owned()),
        };
        if matches!(source, RulesSource::Unreadable | RulesSource::UnreadablePso(_)) {
            sample.record_check(object, AccessRight::ReadPasswordPolicy, RightStatus::Missing);
            continue;
        }
        sample.record_check(object, AccessRight::ReadPasswordPolicy, RightStatus::Held);
        if policy.forbids_resets {
            sample.record_check(object, AccessRight::ResetPassword, RightStatus::Missing);
            sample.report.warnings.push(format!("{name} refuses every reset; turn off pwdSafeModify"));
        }
        if !policy.enforces_must_change && *source == RulesSource::Domain {
            sample.report.warnings.push(format!(
                "{name} never demands a change, so a temporary password lasts; turn on pwdMustChange or passwordMustChange"
            ));
        }
    }
    Ok(())
}

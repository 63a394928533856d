//! Asks a server what an account may do. These servers have no common way to show their access rules, so each right is tried with a
//! request that cannot change anything.

use super::policies::ServerPolicyCache;
use super::server::StandardServer;
use crate::connection::{AttributeChange, LdapConnection, filter};
use crate::error::LdapRequestError;
use crate::kinds::sampled_rights::RightsSample;
use crate::users::dialect::{LdapDialect, ResponseOrigin, RightsCheckParams};
use passquorum_domain::directory::RulesSource;
use passquorum_domain::ports::{AccessRight, RightStatus, RightsReport};

pub(super) const NO_SUCH_ATTRIBUTE: u32 = 16;
const UNDEFINED_ATTRIBUTE: u32 = 17;
const INSUFFICIENT_ACCESS_RIGHTS: u32 = 50;
/// A text that is nobody's password.
pub(super) const PROBE_VALUE: &str = "passquorum checks a right";

/// Deletes the same value twice in one modification. That fails in any case, and the server checks the right first.
pub(super) async fn probe_write(
    connection: &LdapConnection,
    dn: &str,
    attribute: &str,
    value: &str,
) -> Result<RightStatus, LdapRequestError> {
    let twice = [value; 2].map(|value| AttributeChange::Delete(attribute, value.into()));
    match connection.modify(dn, twice.into(), Vec::new()).await {
        Err(LdapRequestError::Refused(result)) => Ok(match result.rc {
            NO_SUCH_ATTRIBUTE => RightStatus::Held,
            INSUFFICIENT_ACCESS_RIGHTS | UNDEFINED_ATTRIBUTE => RightStatus::Missing,
            _ => RightStatus::Unknown,
        }),
        Ok(()) => Ok(RightStatus::Unknown),
        Err(LdapRequestError::NoResponse) => Err(LdapRequestError::NotDone),
        Err(error) => Err(error),
    }
}

pub(super) async fn check(
    dialect: &dyn LdapDialect,
    server: &dyn StandardServer,
    connection: &LdapConnection,
    origin: ResponseOrigin<'_>,
    params: &RightsCheckParams<'_>,
) -> Result<RightsReport, LdapRequestError> {
    let (mut sample, users) = RightsSample::collect(dialect, connection, origin, params).await?;
    let profiles = Vec::from_iter(params.profiles.names().map(|name| (name, PROBE_VALUE)));
    for sampled in &users {
        let dn = sampled.user.as_str();
        sample.record_user(
            sampled,
            AccessRight::ResetPassword,
            probe_write(connection, dn, "userPassword", PROBE_VALUE).await?,
        );
        for (attribute, value) in server.written_attributes().iter().chain(&profiles) {
            let is_visible =
                connection.read(dn, &filter::visibility_probe(attribute), &["1.1"]).await?.is_some();
            sample.record_user(
                sampled,
                AccessRight::Read((*attribute).to_owned()),
                if is_visible { RightStatus::Held } else { RightStatus::Missing },
            );
            sample.record_user(
                sampled,
                AccessRight::Write((*attribute).to_owned()),
                probe_write(connection, dn, attribute, value).await?,
            );
        }
    }
    let policy = ServerPolicyCache::read(server, connection).await?.default;
    let is_readable = policy.rules.source != RulesSource::Unreadable;
    sample.record_check(
        params.base,
        AccessRight::ReadPasswordPolicy,
        if is_readable { RightStatus::Held } else { RightStatus::Missing },
    );
    if policy.forbids_resets {
        sample.record_check(params.base, AccessRight::ResetPassword, RightStatus::Missing);
        sample
            .report
            .warnings
            .push("the default password policy refuses every reset; turn off pwdSafeModify".to_owned());
    }
    if !policy.enforces_must_change {
        sample.report.warnings.push("the default password policy never demands a change, so a temporary password lasts; turn on pwdMustChange or passwordMustChange".to_owned());
    }
    Ok(sample.report)
}

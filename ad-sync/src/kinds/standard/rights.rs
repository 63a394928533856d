//! Asks a server what an account may do. These servers have no common way to show their access rules, so each right is tried with a
//! request that cannot change anything.

use super::policies::Policies;
use super::server::StandardServer;
use crate::connection::{Change, Connection, filter};
use crate::error::Fault;
use crate::kinds::sampled_rights::RightsSample;
use crate::users::dialect::{Dialect, Origin, RightsQuestion};
use passquorum_domain::directory::RulesSource;
use passquorum_domain::ports::{Right, RightStatus, RightsReport};

pub(super) const NO_SUCH_ATTRIBUTE: u32 = 16;
const UNDEFINED_ATTRIBUTE: u32 = 17;
const INSUFFICIENT_ACCESS_RIGHTS: u32 = 50;
/// A text that is nobody's password.
pub(super) const ANY_TEXT: &str = "passquorum checks a right";

/// Deletes the same value twice in one modification. That fails in any case, and the server checks the right first.
pub(super) async fn may_write(
    connection: &Connection,
    dn: &str,
    attribute: &str,
    value: &str,
) -> Result<RightStatus, Fault> {
    let twice = [value; 2].map(|value| Change::Delete(attribute, value.into()));
    match connection.modify(dn, twice.into(), Vec::new()).await {
        Err(Fault::Refused(result)) => Ok(match result.rc {
            NO_SUCH_ATTRIBUTE => RightStatus::Held,
            INSUFFICIENT_ACCESS_RIGHTS | UNDEFINED_ATTRIBUTE => RightStatus::Missing,
            _ => RightStatus::Unknown,
        }),
        Ok(()) => Ok(RightStatus::Unknown),
        Err(Fault::NoAnswer) => Err(Fault::NotDone),
        Err(fault) => Err(fault),
    }
}

pub(super) async fn check(
    dialect: &dyn Dialect,
    server: &dyn StandardServer,
    connection: &Connection,
    origin: Origin<'_>,
    question: &RightsQuestion<'_>,
) -> Result<RightsReport, Fault> {
    let (mut sample, users) = RightsSample::take(dialect, connection, origin, question).await?;
    let profiles = Vec::from_iter(question.profiles.names().map(|name| (name, ANY_TEXT)));
    for sampled in &users {
        let dn = sampled.user.as_str();
        sample.note(
            sampled,
            Right::ResetPassword,
            may_write(connection, dn, "userPassword", ANY_TEXT).await?,
        );
        for (attribute, value) in server.written_attributes().iter().chain(&profiles) {
            let is_visible = connection.read(dn, &filter::is_visible(attribute), &["1.1"]).await?.is_some();
            sample.note(
                sampled,
                Right::Read((*attribute).to_owned()),
                if is_visible { RightStatus::Held } else { RightStatus::Missing },
            );
            sample.note(
                sampled,
                Right::Write((*attribute).to_owned()),
                may_write(connection, dn, attribute, value).await?,
            );
        }
    }
    let policy = Policies::read(server, connection).await?.default;
    let is_read = policy.rules.source != RulesSource::Unreadable;
    sample.note_at(
        question.base,
        Right::ReadPasswordPolicy,
        if is_read { RightStatus::Held } else { RightStatus::Missing },
    );
    if policy.forbids_resets {
        sample.note_at(question.base, Right::ResetPassword, RightStatus::Missing);
        sample
            .report
            .warnings
            .push("the default password policy refuses every reset; turn off pwdSafeModify".to_owned());
    }
    if !policy.demands_change {
        sample.report.warnings.push("the default password policy never demands a change, so a temporary password lasts; turn on pwdMustChange or passwordMustChange".to_owned());
    }
    Ok(sample.report)
}

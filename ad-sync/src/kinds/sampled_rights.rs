//! Picks the users on whom the rights of the access account are checked, and sums up the results for each place.

use crate::connection::{LdapConnection, LdapEntry, NO_SUCH_OBJECT};
use crate::error::LdapRequestError;
use crate::users::dialect::{LdapDialect, ResponseOrigin, RightsCheckParams};
use crate::users::find;
use ldap3::Scope;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{AccessRight, RightCheck, RightStatus, RightsReport, UserLookup};

/// The most users of one place. Each costs a request for each right.
const SAMPLE_SIZE: i32 = 10;

pub(super) struct RightsSample {
    pub(super) report: RightsReport,
}

pub(super) struct SampledUser {
    pub(super) base: DistinguishedName,
    pub(super) user: DistinguishedName,
}

async fn search(
    connection: &LdapConnection,
    base: &DistinguishedName,
    filter: &str,
) -> Result<Vec<LdapEntry>, LdapRequestError> {
    let attributes = ["objectGUID", "sAMAccountName"];
    match connection.search(base.as_str(), Scope::Subtree, filter, &attributes, SAMPLE_SIZE).await {
        Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => Ok(Vec::new()),
        found => found,
    }
}

impl RightsSample {
    /// Also notes whether the users can be read.
    pub(super) async fn collect(
        dialect: &dyn LdapDialect,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        params: &RightsCheckParams<'_>,
    ) -> Result<(Self, Vec<SampledUser>), LdapRequestError> {
        let account = params.account.to_owned();
        let dc = origin.dc.to_owned();
        let checks = Vec::new();
        let protected = Vec::new();
        let mut warnings = Vec::new();
        let has_user_filter = connection.schema().custom_filters.users.is_some();
        let mut bases = params.query.user_containers.clone();
        for name in &params.query.users {
            match find::find_user(dialect, connection, origin, params.base, name).await? {
                UserLookup::One(user) => bases.push(user.dn),
                UserLookup::NotFound if has_user_filter => {
                    warnings.push(format!("no user is called {name} and matches --user-filter"));
                }
                UserLookup::NotFound => warnings.push(format!("no user is called {name}")),
                UserLookup::Ambiguous => warnings.push(format!("more than one user is called {name}")),
            }
        }
        let mut sample = Self { report: RightsReport { account, dc, users: 0, checks, protected, warnings } };
        let mut users = Vec::new();
        for base in bases {
            let mut found = search(connection, &base, connection.schema().users()).await?;
            if found.is_empty() && has_user_filter {
                // These entries show whether the filter's attributes are hidden.
                found = search(connection, &base, "(uid=*)").await?;
                if !found.is_empty() {
                    sample
                        .report
                        .warnings
                        .push(format!("{base}: --user-filter matches none of its accounts"));
                    sample.record_check(&base, AccessRight::ApplyFilters, RightStatus::Missing);
                }
            }
            if found.is_empty() {
                sample
                    .report
                    .warnings
                    .push(format!("{base}: there are no users, or the account may not see them"));
                sample.record_check(&base, AccessRight::ReadUser, RightStatus::Unknown);
            }
            for entry in found {
                let Ok(user) = DistinguishedName::parse(entry.dn()) else { continue };
                let sampled = SampledUser { base: base.clone(), user };
                let is_readable = entry.guid().is_some() && entry.text("sAMAccountName").is_some();
                sample.record_user(
                    &sampled,
                    AccessRight::ReadUser,
                    if is_readable { RightStatus::Held } else { RightStatus::Missing },
                );
                sample.report.users += 1;
                users.push(sampled);
            }
        }
        Ok((sample, users))
    }

    pub(super) fn record_check(
        &mut self,
        object: &DistinguishedName,
        right: AccessRight,
        status: RightStatus,
    ) {
        self.report.checks.push(RightCheck {
            right,
            object: object.clone(),
            status,
            lacking: 0,
            example: None,
        });
    }

    /// The worst result of a place counts.
    pub(super) fn record_user(
        &mut self,
        SampledUser { base, user }: &SampledUser,
        right: AccessRight,
        status: RightStatus,
    ) {
        let matches = |check: &RightCheck| check.right == right && check.object == *base;
        if !self.report.checks.iter().any(matches) {
            self.record_check(base, right.clone(), RightStatus::Held);
        }
        let Some(check) = self
            .report
            .checks
            .iter_mut()
            .find(|check| matches(check))
            .filter(|_| status != RightStatus::Held)
        else {
            return;
        };
        check.lacking += 1;
        if check.status != RightStatus::Missing {
            (check.status, check.example) = (status, Some(user.clone()));
        }
    }
}

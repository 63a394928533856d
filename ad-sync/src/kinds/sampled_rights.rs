//! Picks the users on whom the rights of the access account are checked, and sums up the results for each place.

use crate::connection::{LdapConnection, NO_SUCH_OBJECT};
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
    pub(super) place: DistinguishedName,
    pub(super) user: DistinguishedName,
}

impl RightsSample {
    /// Also notes whether the users can be read.
    pub(super) async fn take(
        dialect: &dyn LdapDialect,
        connection: &LdapConnection,
        origin: ResponseOrigin<'_>,
        question: &RightsCheckParams<'_>,
    ) -> Result<(Self, Vec<SampledUser>), LdapRequestError> {
        let account = question.account.to_owned();
        let dc = origin.dc.to_owned();
        let checks = Vec::new();
        let protected = Vec::new();
        let mut warnings = Vec::new();
        let mut places = question.asked.below.clone();
        for name in &question.asked.users {
            match find::find(dialect, connection, origin, question.base, name).await? {
                UserLookup::One(user) => places.push(user.dn),
                UserLookup::NotFound => warnings.push(format!("no user is called {name}")),
                UserLookup::Ambiguous => warnings.push(format!("more than one user is called {name}")),
            }
        }
        let mut sample = Self { report: RightsReport { account, dc, users: 0, checks, protected, warnings } };
        let mut users = Vec::new();
        for place in places {
            let wanted = ["objectGUID", "sAMAccountName"];
            let found = match connection
                .search(place.as_str(), Scope::Subtree, dialect.schema().users, &wanted, SAMPLE_SIZE)
                .await
            {
                Err(LdapRequestError::Refused(result)) if result.rc == NO_SUCH_OBJECT => Vec::new(),
                found => found?,
            };
            if found.is_empty() {
                sample
                    .report
                    .warnings
                    .push(format!("{place}: there are no users, or the account may not see them"));
                sample.note_at(&place, AccessRight::ReadUser, RightStatus::Unknown);
            }
            for entry in found {
                let Ok(user) = DistinguishedName::parse(entry.dn()) else { continue };
                let sampled = SampledUser { place: place.clone(), user };
                let is_read = entry.guid().is_some() && entry.text("sAMAccountName").is_some();
                sample.note(
                    &sampled,
                    AccessRight::ReadUser,
                    if is_read { RightStatus::Held } else { RightStatus::Missing },
                );
                sample.report.users += 1;
                users.push(sampled);
            }
        }
        Ok((sample, users))
    }

    pub(super) fn note_at(&mut self, at: &DistinguishedName, right: AccessRight, standing: RightStatus) {
        self.report.checks.push(RightCheck { right, at: at.clone(), standing, lacking: 0, example: None });
    }

    /// The worst result of a place counts.
    pub(super) fn note(
        &mut self,
        SampledUser { place, user }: &SampledUser,
        right: AccessRight,
        standing: RightStatus,
    ) {
        let is_it = |check: &RightCheck| check.right == right && check.at == *place;
        if !self.report.checks.iter().any(is_it) {
            self.note_at(place, right.clone(), RightStatus::Held);
        }
        let Some(check) = self
            .report
            .checks
            .iter_mut()
            .find(|check| is_it(check))
            .filter(|_| standing != RightStatus::Held)
        else {
            return;
        };
        check.lacking += 1;
        if check.standing != RightStatus::Missing {
            (check.standing, check.example) = (standing, Some(user.clone()));
        }
    }
}

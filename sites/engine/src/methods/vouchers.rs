//! Who may vouch for whom, as the directory shows it. It is asked when a passcode is given, and again when it is used.

use crate::ports::Ports;
use crate::users::roles::GroupMember;
use crate::users::{self, DirectoryMatches, standing};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::DirectoryError;

/// Somebody who has no role on the Helpdesk or Admin site, and so cannot get around what their role needs.
pub(crate) struct Voucher(GroupMember);

impl Voucher {
    pub(crate) async fn new(
        config: &RealmConfig,
        matches: DirectoryMatches,
    ) -> Result<Option<Self>, DirectoryError> {
        let is_staff = standing::assess(config, &matches).await?.standing.is_staff();
        Ok((!is_staff).then(|| Self(GroupMember::absent(matches, false))))
    }

    pub(crate) fn record(&self) -> &UserRecord {
        &self.0.matches.first.record
    }

    pub(crate) async fn is_deputy_in(&self, policy: &ManagementPolicy) -> Result<bool, DirectoryError> {
        Ok(policy.allows_vouching() && self.0.is_in(&policy.safeguards.deputies).await?)
    }

    /// The user's policy and account, if this voucher may vouch for them.
    pub(crate) async fn admit<'c>(
        &self,
        ports: &Ports,
        config: &'c RealmConfig,
        user: &UserRef,
    ) -> Result<Option<(&'c ManagementPolicy, UserRecord)>, DirectoryError> {
        let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(None) };
        let Some((policy, matched)) = users::find_serving_policy(config, &matches).await? else {
            return Ok(None);
        };
        let is_voucher =
            |account: &UserRecord| config.user_id(&account.user) == config.user_id(&self.record().user);
        let record = &matched.record;
        let is_admitted = policy.allows_vouching()
            && !is_voucher(record)
            && !record.status.is_closed()
            && !standing::counts_as_privileged(config, policy, &matches).await?
            && (self.is_deputy_in(policy).await?
                || matched.directory.read_manager(&record.user).await?.as_ref().is_some_and(is_voucher));
        Ok(is_admitted.then(|| (policy, UserRecord::clone(record))))
    }
}

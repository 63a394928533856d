//! Makes each call of the `Directory` port in a visit that has used one controller so far. Each change has a user of
//! its own, so that all calls can run at the same time.

use crate::domain_controller::{BASE, DomainController};
use crate::people::{dn, first_password, one, password};
use passquorum_domain::directory::{ClientController, DistinguishedName, LoginName, UserRecord};
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::ports::{
    CheckOutcome, Directory, DirectoryError, PasswordCheck, ResetOptions, RightsQuery, UserFilter,
    UserLookup, UserPages,
};
use passquorum_domain::types::blob::Blob;
use std::sync::Arc;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Call {
    Find,
    FindNear,
    Read,
    MemberOf,
    PasswordRules,
    ReadProfile,
    List,
    NextPage,
    Check,
    CheckEach,
    Rights,
    CheckPassword,
    ResetPassword,
    ChangePassword,
    Unlock,
    Enable,
    SetMustChange,
    WriteProfile,
}

impl Call {
    pub(super) const ALL: [Self; 18] = [
        Self::Find,
        Self::FindNear,
        Self::Read,
        Self::MemberOf,
        Self::PasswordRules,
        Self::ReadProfile,
        Self::List,
        Self::NextPage,
        Self::Check,
        Self::CheckEach,
        Self::Rights,
        Self::CheckPassword,
        Self::ResetPassword,
        Self::ChangePassword,
        Self::Unlock,
        Self::Enable,
        Self::SetMustChange,
        Self::WriteProfile,
    ];

    /// Whether the call goes to the first controller of the list, even if another one has served the user so far.
    pub(super) fn begins_at_the_first(self) -> bool {
        matches!(
            self,
            Self::Find | Self::List | Self::NextPage | Self::Check | Self::CheckEach | Self::Rights
        )
    }

    /// Whether a call without an answer may have had an effect. The check of a password counts towards the domain's
    /// lockout.
    pub(super) fn may_have_an_effect(self) -> bool {
        self == Self::CheckPassword || self.changes()
    }

    pub(super) fn changes(self) -> bool {
        matches!(
            self,
            Self::ResetPassword
                | Self::ChangePassword
                | Self::Unlock
                | Self::Enable
                | Self::SetMustChange
                | Self::WriteProfile
        )
    }

    /// The number of the request that has the call's effect, for [`crate::relay::Relay::keep_answers_from`].
    pub(super) fn decisive_request(self) -> usize {
        match self {
            // The call reads the user, and then binds over a new connection.
            Self::CheckPassword => 3,
            // The call opens a connection and reads the root entry.
            Self::Check | Self::CheckEach => 2,
            // The call reads the present value first.
            Self::Enable | Self::WriteProfile => 2,
            // The call reads the account's flags and its rights first.
            Self::SetMustChange => 3,
            _ => 1,
        }
    }

    fn account(self) -> &'static str {
        match self {
            Self::ResetPassword => "bob",
            Self::ChangePassword => "carol",
            Self::Unlock => "dave",
            Self::Enable => "heidi",
            Self::SetMustChange => "frank",
            Self::WriteProfile => "grace",
            Self::CheckPassword => "erin",
            _ => "alice",
        }
    }

    /// Whether a controller has the result of this round's change.
    pub(super) async fn has_happened(self, round: u8, at: &DomainController) -> bool {
        let account = self.account();
        match self {
            Self::ResetPassword => at.bind_works(account, &reset_to(round)).await,
            Self::ChangePassword => at.bind_works(account, &changed_to(round)).await,
            Self::Unlock => at.attribute(account, "lockoutTime").await == ["0"],
            Self::Enable => at.attribute(account, "userAccountControl").await == ["512"],
            Self::SetMustChange => at.attribute(account, "pwdLastSet").await == ["0"],
            _ => at.attribute(account, "comment").await == [format!("pq1:{}Q==", char::from(b'A' + round))],
        }
    }
}

/// The OU with more users than a page.
fn crowd() -> DistinguishedName {
    dn(&format!("OU=Crowd,{BASE}"))
}

fn reset_to(round: u8) -> String {
    format!("Harbor-Reset-{round}1")
}

fn changed_to(round: u8) -> String {
    format!("Meadow-Change-{round}1")
}

fn profile_of(round: u8) -> ProfileValue {
    // The base64 form is one letter for each round, and `Q==`.
    ProfileValue::from(Blob::from(vec![round * 4 + 1]))
}

/// Restores the state in which each change has an effect.
pub(super) async fn undo(at: &DomainController) {
    let person = |account: &str, attribute: &str, value: &str| {
        format!(
            "dn: CN={account},OU=People,{BASE}\nchangetype: modify\nreplace: {attribute}\n{attribute}: {value}\n\n"
        )
    };
    let heidi = person("heidi", "userAccountControl", "514");
    let frank = person("frank", "pwdLastSet", "-1");
    at.modify(&(heidi + &frank)).await;
    for _ in 0..5 {
        assert!(!at.bind_works("dave", "Not-It-1").await);
    }
    assert_ne!(at.attribute("dave", "lockoutTime").await, ["0"], "he is locked out");
}

/// A user's visit right before the call.
pub(super) struct Visit {
    pub(super) call: Call,
    round: u8,
    directory: Arc<dyn Directory>,
    user: UserRecord,
    held: DirectoryProfile,
    pages: Option<Box<dyn UserPages>>,
}

impl Visit {
    /// Prepares the visit on the controller with this name.
    pub(super) async fn so_far(call: Call, round: u8, directory: Arc<dyn Directory>, dc: &str) -> Self {
        let mut user = one(directory.as_ref(), call.account()).await;
        user.user.dc = dc.to_owned();
        assert_eq!(directory.read_user(&user.user).await.unwrap().user.dc, dc);
        let held = directory.read_profile(&user.user).await.unwrap();
        let mut pages = None;
        if call == Call::NextPage {
            let filter = UserFilter { base: Some(crowd()), ..UserFilter::default() };
            let mut open_listing = directory.list_users(&filter).await.unwrap();
            let first = open_listing.next_page().await.unwrap().unwrap();
            assert!(first.iter().all(|listed| listed.user.dc == dc));
            pages = Some(open_listing);
        }
        Self { call, round, directory, user, held, pages }
    }

    /// Makes the call. A successful answer must be right and come from the other controller.
    pub(super) async fn go_on(&mut self) -> Result<(), DirectoryError> {
        let directory = self.directory.as_ref();
        let record = &self.user;
        let dc = self.user.user.dc.as_str();
        let user = &record.user;
        let name = LoginName::parse(self.call.account()).unwrap();
        match self.call {
            Call::Find => is_another_controllers(record, &directory.find_user(&name).await?),
            Call::FindNear => {
                let near = ClientController::parse(dc).unwrap();
                let found = directory.find_accounts(&name, Some(&near)).await?.remove(0);
                is_another_controllers(record, &UserLookup::One(Box::new(found)));
            }
            Call::Read => assert_ne!(directory.read_user(user).await?.user.dc, dc),
            Call::MemberOf => {
                let groups = [dn(&format!("CN=SSPR-Users,OU=People,{BASE}"))];
                assert_eq!(directory.read_memberships(record, &groups, &[]).await?.member_of, groups);
            }
            Call::PasswordRules => assert_eq!(directory.password_rules(user).await?.min_length, 8),
            Call::ReadProfile => assert_eq!(directory.read_profile(user).await?, self.held),
            Call::List => {
                let filter = UserFilter { base: Some(crowd()), ..UserFilter::default() };
                let page = directory.list_users(&filter).await?.next_page().await?.unwrap();
                assert!(page.len() == 1000 && page.iter().all(|listed| listed.user.dc != dc));
            }
            Call::NextPage => assert_eq!(self.pages.as_mut().unwrap().next_page().await?.unwrap().len(), 100),
            Call::Check => directory.check_connection().await?,
            Call::CheckEach => {
                let checks = directory.check_controllers().await;
                let [dead, alive] = checks.as_slice() else { panic!("{checks:?}") };
                assert!(matches!(dead.outcome, CheckOutcome::Failed(_)) && dead.dc == dc, "{dead:?}");
                assert_eq!(alive.outcome, CheckOutcome::Healthy);
            }
            Call::Rights => {
                let query = RightsQuery { users: vec![name], ..RightsQuery::default() };
                assert_ne!(directory.check_rights(&query).await?.unwrap().dc, dc);
            }
            Call::CheckPassword => {
                let right = password(&first_password(&record.account));
                assert_eq!(directory.check_password(record, &right).await?, PasswordCheck::Right);
            }
            Call::ResetPassword => {
                let options = ResetOptions { unlock: true, must_change: false };
                directory.reset_password(user, &password(&reset_to(self.round)), options).await?;
            }
            Call::ChangePassword => {
                let before = self.round.checked_sub(1).map(changed_to);
                let old = before.unwrap_or_else(|| first_password(&record.account));
                let new = password(&changed_to(self.round));
                directory.change_password(user, &password(&old), &new).await?;
            }
            Call::Unlock => directory.unlock(user).await?,
            Call::Enable => directory.enable(user).await?,
            Call::SetMustChange => directory.set_must_change(user).await?,
            Call::WriteProfile => {
                directory.write_profile(user, &self.held, Some(&profile_of(self.round))).await?;
            }
        }
        Ok(())
    }
}

fn is_another_controllers(record: &UserRecord, found: &UserLookup) {
    let UserLookup::One(found) = found else { panic!("{found:?}") };
    assert_eq!(found.user.guid, record.user.guid);
    assert_ne!(found.user.dc, record.user.dc);
}

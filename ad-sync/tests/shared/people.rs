//! The test users that exist both in the Samba domain of the rig and in these tests' demonstration directory.

use passquorum_ad_sync::conformance::{DirectoryFixture, FixtureUser};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{
    DistinguishedName, DomainPasswordRules, LoginName, RulesSource, UserRecord,
};
use passquorum_domain::ports::{Directory, UserLookup};
use passquorum_domain::types::ids::ConnectionId;

pub(crate) const CONNECTION: ConnectionId = ConnectionId(uuid::Uuid::nil());

pub(crate) fn password(text: &str) -> Password {
    Password::parse(text.to_owned()).unwrap()
}

pub(crate) fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

/// The first password of a user.
pub(crate) fn first_password(account: &str) -> String {
    format!("Start-Passw0rd-{account}1")
}

/// The places of the suite's objects in a domain.
pub(crate) struct Layout<'a> {
    pub(crate) email_domain: &'a str,
    pub(crate) base: &'a str,
    /// The container of SSPR-Users and SSPR-Staff.
    pub(crate) groups: &'a str,
    pub(crate) admins: &'a str,
    pub(crate) primary_group: &'a str,
}

pub(crate) fn fixture(layout: &Layout<'_>) -> DirectoryFixture {
    let user = |account: &str| FixtureUser {
        account: account.to_owned(),
        upn: format!("{account}@{}", layout.email_domain),
        email: format!("{account}@{}", layout.email_domain),
        password: password(&first_password(account)),
    };
    let group = |name: &str| dn(&format!("CN={name},{}", layout.groups));
    let rules = |source, min_length| DomainPasswordRules {
        resets_skip_history: false,
        source,
        min_length,
        complexity: true,
        history: 5,
        further: Vec::new(),
    };
    let pso = dn(&format!("CN=Strict,CN=Password Settings Container,CN=System,{}", layout.base));
    DirectoryFixture {
        ordinary: user("alice"),
        changing: user("dave"),
        lockable: user("bob"),
        disabled: user("heidi"),
        strict: user("erin"),
        nested: user("carol"),
        protected: Some(user("ivan")),
        shared_email: format!("shared@{}", layout.email_domain),
        outer_group: group("SSPR-Users"),
        inner_group: group("SSPR-Staff"),
        primary_group: Some(dn(layout.primary_group)),
        is_microsoft: true,
        can_disable: true,
        other_group: dn(layout.admins),
        rules: rules(RulesSource::Domain, 8),
        strict_rules: Some(rules(RulesSource::Pso(pso), 16)),
        lockout_threshold: 5,
        list_base: None,
        profile_bytes: 6000,
    }
}

/// Finds the only user with this name.
pub(crate) async fn one(directory: &dyn Directory, name: &str) -> UserRecord {
    match directory.find_user(&LoginName::parse(name).unwrap()).await.unwrap() {
        UserLookup::One(record) => *record,
        other => panic!("{name}: {other:?}"),
    }
}

//! Opens a directory of any kind on the test users, and asks it what the tests of all kinds ask.

use crate::ldaps::{SERVICE_PASSWORD, names};
use crate::people::{CONNECTION, Layout, dn, fixture};
use passquorum_ad_sync::conformance::DirectoryFixture;
use passquorum_ad_sync::selftest::TestedDomain;
use passquorum_ad_sync::{ProfileAttributes, ldaps};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::{
    Directory, Entropy, ResetOptions, RightStatus, RightsQuery, RightsReport, SelfTestListener,
    SelfTestOutcome, SelfTestRequest, SelfTestResult, UserFilter,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;
use std::sync::Arc;

pub(crate) const BASE: &str = "dc=ldap,dc=example,dc=test";
pub(crate) const DOMAIN: &str = "ldap.example.test";
pub(crate) const PLAIN: ResetOptions = ResetOptions { unlock: false, must_change: false };

pub(crate) fn settings(
    kind: DirectoryKind,
    server: String,
    authorities: String,
    bind_name: String,
) -> LdapsSettings {
    LdapsSettings {
        servers: vec![server],
        base: dn(BASE),
        authorities,
        bind_name,
        bind_password: Sealed(Blob::from(Vec::new())),
        push_sites: Vec::new(),
        kind,
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    }
}

pub(crate) fn profiles(settings: &LdapsSettings) -> ProfileAttributes {
    ProfileAttributes::new(settings.kind.default_profile_attribute(), None)
}

pub(crate) fn open(settings: &LdapsSettings) -> Arc<dyn Directory> {
    ldaps::open(CONNECTION, settings, names(), SERVICE_PASSWORD.into(), profiles(settings)).unwrap()
}

pub(crate) fn people() -> DirectoryFixture {
    fixture(&Layout {
        email_domain: DOMAIN,
        base: BASE,
        groups: &format!("ou=Groups,{BASE}"),
        admins: &format!("CN=SSPR-Admins,ou=Groups,{BASE}"),
        primary_group: &format!("cn=users,ou=Groups,{BASE}"),
    })
}

pub(crate) async fn rights(directory: &dyn Directory, ou: &str) -> RightsReport {
    let query =
        RightsQuery { user_containers: vec![dn(&format!("ou={ou},{BASE}"))], ..RightsQuery::default() };
    directory.check_rights(&query).await.unwrap().unwrap()
}

pub(crate) fn missing(report: &RightsReport) -> Vec<String> {
    let missing = report.checks.iter().filter(|check| check.status == RightStatus::Missing);
    missing.map(|check| check.right.to_string()).collect()
}

/// The account names in a list, sorted.
pub(crate) async fn accounts(directory: &dyn Directory, filter: &UserFilter) -> Vec<String> {
    let mut pages = directory.list_users(filter).await.unwrap();
    let mut accounts = Vec::new();
    while let Some(page) = pages.next_page().await.unwrap() {
        accounts.extend(page.into_iter().map(|user| user.account));
    }
    accounts.sort();
    accounts
}

struct Sevens;

impl Entropy for Sevens {
    fn fill(&self, buffer: &mut [u8]) {
        buffer.fill(7);
    }
}

struct Results(Vec<SelfTestResult>);

#[async_methods]
impl SelfTestListener for Results {
    async fn on_result(&mut self, result: SelfTestResult) -> bool {
        self.0.push(result);
        true
    }
}

/// Runs the self-test in `ou=People`, and returns the checks that it has skipped. None may fail.
pub(crate) async fn selftest(settings: &LdapsSettings, creator: &str, password: &str) -> Vec<String> {
    let domain = TestedDomain {
        connection: CONNECTION,
        settings,
        resolver: names(),
        bind_password: SERVICE_PASSWORD.into(),
        attributes: profiles(settings),
    };
    let request = SelfTestRequest {
        ou: dn(&format!("ou=People,{BASE}")),
        creator: creator.to_owned(),
        password: password.into(),
        controllers: Vec::new(),
        profile_size: 8000,
        entropy: &Sevens,
    };
    let mut results = Results(Vec::new());
    domain.run_selftest(&request, &mut results).await.unwrap();
    let with = |outcome| results.0.iter().filter(move |result| result.outcome == outcome);
    assert_eq!(Vec::from_iter(with(SelfTestOutcome::Failed)), Vec::<&SelfTestResult>::new());
    assert_eq!(results.0.last().unwrap().observed, "12 objects deleted");
    with(SelfTestOutcome::Skipped).map(|result| result.check.clone()).collect()
}

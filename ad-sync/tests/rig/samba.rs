//! Tests the LDAPS directory on a real domain controller: the conformance suite, and behaviour that only a real domain
//! has.

use crate::domain_controller::{BASE, DOMAIN, DomainController, SERVICE_ACCOUNT};
use crate::events::objects_keep_their_ids;
use crate::ldaps::{SERVICE_PASSWORD, names, open};
use crate::operator_search::{PEOPLE, finds_by_department_and_number};
use crate::people::{CONNECTION, Layout, dn, fixture, one, password};
use passquorum_ad_sync::{ProfileAttributes, conformance, discovery, ldaps};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{ControllerAddress, LoginName, PersonQuery, RulesSource, UserRef};
use passquorum_domain::policy::profile::{AttributeVersion, DirectoryProfile, ProfileValue};
use passquorum_domain::ports::{
    BarredReason, Directory, DirectoryError, DirectoryErrorKind, PasswordCheck, ProfileFilter, UserFilter,
    UserLookup,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

pub(crate) fn settings(samba: &DomainController, servers: &[&str]) -> LdapsSettings {
    LdapsSettings {
        servers: servers.iter().map(|&server| server.to_owned()).collect(),
        base: dn(BASE),
        authorities: std::fs::read_to_string(samba.ca_file()).unwrap(),
        bind_name: format!("{SERVICE_ACCOUNT}@{DOMAIN}"),
        bind_password: Sealed(Blob::from(Vec::new())),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    }
}

async fn marks_need_no_delegation(directory: &dyn Directory) {
    let store = directory.epoch_marks().unwrap();
    assert!(store.may_write_marks().await.unwrap());
    let long = "m".repeat(250);
    store.add_mark("other").await.unwrap();
    store.add_mark(&long).await.unwrap();
    store.remove_mark("other").await.unwrap();
    assert_eq!(store.read_marks().await.unwrap(), [long.as_str()]);
    store.remove_mark(&long).await.unwrap();
}

#[tokio::test]
async fn a_real_domain_controller_conforms() {
    let samba = DomainController::start(Ipv4Addr::new(127, 0, 0, 41)).await;
    let directory = open(&settings(&samba, &[&samba.url()]), SERVICE_PASSWORD);
    marks_need_no_delegation(directory.as_ref()).await;
    let layout = Layout {
        email_domain: DOMAIN,
        base: BASE,
        groups: &format!("OU=People,{BASE}"),
        admins: &format!("CN=SSPR-Admins,OU=Svc,{BASE}"),
        primary_group: &format!("CN=Domain Users,CN=Users,{BASE}"),
    };
    let skipped = conformance::verify(directory.as_ref(), &fixture(&layout)).await.unwrap();
    assert_eq!(skipped, ["history of resets", "minimum age"]);

    objects_keep_their_ids(directory.as_ref(), "group", async |ldif: String| samba.modify(&ldif).await).await;
    nothing_typed_is_filter_syntax(directory.as_ref()).await;
    a_domain_controller_finds_by_department_and_number(&samba, directory.as_ref()).await;
    a_foreign_value_is_never_overwritten(&samba, directory.as_ref()).await;
    an_account_expires_by_the_controllers_clock(&samba, directory.as_ref()).await;
    a_group_that_contains_the_primary_group_counts(&samba, directory.as_ref()).await;
    a_pso_that_the_account_may_not_read_is_reported(&samba).await;
    a_profile_moves_to_another_attribute_and_stays_readable(&samba, directory.as_ref()).await;
    a_long_list_comes_in_pages_and_has_everyone_once(&samba, directory.as_ref()).await;
    a_password_expires_by_the_domains_rules_or_the_pso(&samba, directory.as_ref()).await;
    a_strict_pso_lists_its_users_and_the_members_of_its_groups(&samba, directory.as_ref()).await;
    samba.stop().await;
}

async fn nothing_typed_is_filter_syntax(directory: &dyn Directory) {
    let typed = [
        "*",
        "al*",
        "alice)",
        "alice)(objectClass=*",
        "*)(|(objectClass=*",
        "a*@corp.example.test",
        "\\2a@x",
        "x)(|(sAMAccountName=alice)(mail=@",
        "<GUID=*>",
        "CN=alice",
        "(cn=alice)",
        "alice@corp.example.test)(mail=*",
    ];
    for name in typed {
        // A name that does not parse never reaches the directory.
        if let Ok(name) = LoginName::parse(name) {
            assert_eq!(directory.find_user(&name).await.unwrap(), UserLookup::NotFound, "{name}");
        }
    }
    let alice = one(directory, "alice").await;
    let group = dn("CN=*,OU=People,DC=corp,DC=example,DC=test");
    let groups = [group];
    let absent = directory.read_memberships(&alice, &groups, &groups).await.unwrap();
    assert_eq!(absent.not_found, [&groups[..], &groups].concat());
}

async fn a_foreign_value_is_never_overwritten(samba: &DomainController, directory: &dyn Directory) {
    let ldif = format!("dn: CN=frank,OU=People,{BASE}\nchangetype: modify\nadd: comment\ncomment: a note\n");
    samba.modify(&ldif).await;
    let frank = one(directory, "frank").await.user;
    let profile = Blob::from(vec![1, 2, 3]).into();
    let held = |value| {
        DirectoryProfile::in_single_attribute(
            value,
            AttributeVersion { attribute: "comment".to_owned(), version: Some(0) },
        )
    };
    let outcomes = [
        directory.read_profile(&frank).await.map(|_| ()),
        directory.write_profile(&frank, &held(None), Some(&profile)).await,
        directory.write_profile(&frank, &held(Some(profile.clone())), None).await,
    ];
    for outcome in outcomes {
        assert_eq!(outcome.unwrap_err().reason, DirectoryErrorKind::ForeignValue);
    }
    assert_eq!(samba.attribute("frank", "comment").await, ["a note"]);
}

/// The profile of one user in one directory.
struct Profiles<'a>(&'a dyn Directory, &'a UserRef);

impl Profiles<'_> {
    async fn value(&self) -> Option<ProfileValue> {
        self.0.read_profile(self.1).await.unwrap().value
    }

    /// Writes as a caller that expects this value.
    async fn write(
        &self,
        expected: Option<&ProfileValue>,
        new: Option<&ProfileValue>,
    ) -> Result<(), DirectoryError> {
        let held = DirectoryProfile { value: expected.cloned(), ..self.0.read_profile(self.1).await? };
        self.0.write_profile(self.1, &held, new).await
    }
}

async fn a_profile_moves_to_another_attribute_and_stays_readable(
    samba: &DomainController,
    before: &dyn Directory,
) {
    let moving = |present, former| {
        let settings = settings(samba, &[&samba.url()]);
        let attributes = ProfileAttributes::new(present, former);
        ldaps::open(CONNECTION, &settings, names(), SERVICE_PASSWORD.into(), attributes).unwrap()
    };
    let after = moving("carLicense", Some("comment"));
    let user = one(before, "bob").await.user;
    let [first, second] = [vec![1], vec![2]].map(|bytes| ProfileValue::from(Blob::from(bytes)));
    let before = Profiles(before, &user);
    let after = Profiles(after.as_ref(), &user);

    before.write(None, Some(&first)).await.unwrap();
    assert_eq!(after.value().await, Some(first.clone()), "it is not moved yet");
    let unmoved = || async {
        let filter = UserFilter { profile: ProfileFilter::InFormerAttribute, ..UserFilter::default() };
        let listed = after.0.list_users(&filter).await.unwrap().next_page().await.unwrap().unwrap();
        listed.into_iter().map(|listed| listed.account).collect::<Vec<_>>()
    };
    assert_eq!(unmoved().await, ["bob"]);
    let stale = after.write(None, Some(&second)).await.unwrap_err();
    assert_eq!(stale.reason, DirectoryErrorKind::Changed);

    // Writing the same profile again moves it.
    after.write(Some(&first), Some(&first)).await.unwrap();
    assert_eq!(samba.attribute("bob", "comment").await, [""; 0]);
    assert_eq!(unmoved().await, [""; 0]);
    assert_eq!(samba.attribute("bob", "carLicense").await, ["pq1:AQ=="]);
    assert_eq!(after.value().await, Some(first.clone()));

    // A node with the old configuration writes an outdated profile into the former attribute. It is ignored.
    before.write(None, Some(&second)).await.unwrap();
    assert_eq!(after.value().await, Some(first.clone()));
    after.write(Some(&first), None).await.unwrap();
    assert_eq!(after.value().await, None);
    assert_eq!(before.value().await, None);

    // A foreign value in the former attribute is ignored and not changed.
    let ldif = format!("dn: CN=bob,OU=People,{BASE}\nchangetype: modify\nadd: comment\ncomment: a note\n");
    samba.modify(&ldif).await;
    assert_eq!(after.value().await, None);
    after.write(None, Some(&first)).await.unwrap();
    after.write(Some(&first), None).await.unwrap();
    assert_eq!(samba.attribute("bob", "comment").await, ["a note"]);
}

async fn a_long_list_comes_in_pages_and_has_everyone_once(
    samba: &DomainController,
    directory: &dyn Directory,
) {
    let crowd = format!("OU=Crowd,{BASE}");
    samba.crowd(1100).await;
    let filter = UserFilter { base: Some(dn(&crowd)), ..UserFilter::default() };
    let mut pages = directory.list_users(&filter).await.unwrap();
    let mut sizes = Vec::new();
    let mut accounts = BTreeSet::new();
    while let Some(page) = pages.next_page().await.unwrap() {
        sizes.push(page.len());
        accounts.extend(page.into_iter().map(|user| user.account));
    }
    assert_eq!((sizes.as_slice(), accounts.len()), (&[1000, 100][..], 1100));

    let part = LdapsSettings { base: dn(&format!("OU=People,{BASE}")), ..settings(samba, &[&samba.url()]) };
    let outside = open(&part, SERVICE_PASSWORD).list_users(&filter).await.map(drop).unwrap_err();
    assert_eq!(outside.reason, DirectoryErrorKind::NotFound, "it is not below the connection's base");
}

async fn a_password_expires_by_the_domains_rules_or_the_pso(
    samba: &DomainController,
    directory: &dyn Directory,
) {
    let ends = async |age: &str| {
        let rules = format!("dn: {BASE}\nchangetype: modify\nreplace: maxPwdAge\nmaxPwdAge: {age}\n");
        samba.modify(&rules).await;
        let mut ends = Vec::new();
        for name in ["grace", "erin"] {
            let base = Some(one(directory, name).await.dn);
            let filter = UserFilter { base, with_details: true, ..UserFilter::default() };
            let page = directory.list_users(&filter).await.unwrap().next_page().await.unwrap().unwrap();
            assert!(page[0].created.is_some());
            ends.push(page[0].password_expires);
        }
        (ends[0], ends[1])
    };
    // The ages are negative numbers of 100 ns; the last one means never.
    let (long, of_pso) = ends("-36288000000000").await;
    let (short, same) = ends("-6048000000000").await;
    assert_eq!(long.unwrap().since(short.unwrap()), Span::hours(24 * 35));
    assert!(of_pso.is_some() && same == of_pso, "a PSO takes precedence over the domain's rules");
    assert_eq!(ends("-9223372036854775808").await.0, None);
}

async fn an_account_expires_by_the_controllers_clock(samba: &DomainController, directory: &dyn Directory) {
    // 1970 and 2100, as 100 ns since 1601.
    for (expires, expired) in [("116444736000000000", true), ("157469184000000000", false)] {
        let ldif = format!(
            "dn: CN=grace,OU=People,{BASE}\nchangetype: modify\nreplace: accountExpires\naccountExpires: {expires}\n"
        );
        samba.modify(&ldif).await;
        let grace = one(directory, "grace").await;
        assert_eq!(grace.status.expired, expired);
        let expected =
            if expired { PasswordCheck::Barred(BarredReason::Expired) } else { PasswordCheck::Right };
        let right = password("Start-Passw0rd-grace1");
        assert_eq!(directory.check_password(&grace, &right).await.unwrap(), expected);
    }
}

async fn a_group_that_contains_the_primary_group_counts(samba: &DomainController, directory: &dyn Directory) {
    let helpdesk = dn(&format!("CN=SSPR-Helpdesk,OU=Svc,{BASE}"));
    let grace = one(directory, "grace").await;
    assert!(
        directory
            .read_memberships(&grace, std::slice::from_ref(&helpdesk), &[])
            .await
            .unwrap()
            .member_of
            .is_empty()
    );
    let ldif =
        format!("dn: {helpdesk}\nchangetype: modify\nadd: member\nmember: CN=Domain Users,CN=Users,{BASE}\n");
    samba.modify(&ldif).await;
    let groups = vec![helpdesk];
    assert_eq!(directory.read_memberships(&grace, &groups, &[]).await.unwrap().member_of, groups);
}

async fn a_pso_that_the_account_may_not_read_is_reported(samba: &DomainController) {
    // Domain Users may not read the password settings container.
    let reader = LdapsSettings { bind_name: format!("hugo@{DOMAIN}"), ..settings(samba, &[&samba.url()]) };
    let directory = open(&reader, "Start-Passw0rd-hugo1");
    let erin = one(directory.as_ref(), "erin").await;
    let rules = directory.password_rules(&erin.user).await.unwrap();
    let pso = dn(&format!("CN=Strict,CN=Password Settings Container,CN=System,{BASE}"));
    assert_eq!(rules.source, RulesSource::UnreadablePso(pso));
    assert_eq!((rules.min_length, rules.complexity, rules.history), (8, true, 5));
}

#[tokio::test]
async fn a_controller_tells_its_domain_and_certificate_without_a_bind() {
    let samba = DomainController::start(Ipv4Addr::new(127, 0, 0, 78)).await;
    let address = ControllerAddress::parse(&samba.url()).unwrap();
    let discovery = discovery::discover(&names(), &address).await.unwrap();
    assert_eq!((discovery.base, discovery.is_in_dns), (dn(BASE), false));
    assert_eq!((&discovery.controllers[0].address, discovery.controllers[0].chain.len()), (&address, 1));
}

async fn a_domain_controller_finds_by_department_and_number(
    samba: &DomainController,
    directory: &dyn Directory,
) {
    let change = |(account, department, number)| {
        format!(
            "dn: CN={account},OU=People,{BASE}\nchangetype: modify\nreplace: department\ndepartment: {department}\n-\n\
             replace: telephoneNumber\ntelephoneNumber: {number}\n\n"
        )
    };
    samba.modify(&PEOPLE.map(change).concat()).await;
    finds_by_department_and_number(directory).await;

    let change = format!(
        "dn: CN=bob,OU=People,{BASE}\nchangetype: modify\nreplace: employeeID\nemployeeID: E-77123\n-\n\
         replace: proxyAddresses\nproxyAddresses: smtp:rob.alias@corp.example\n\n"
    );
    samba.modify(&change).await;
    for typed in ["E-77123", "rob.alias@corp.example", "*presal*"] {
        let mut found = Vec::new();
        for query in PersonQuery::for_operator(typed).unwrap() {
            found.extend(
                directory
                    .search_users(&query, &[], 9)
                    .await
                    .unwrap()
                    .into_iter()
                    .map(|hit| hit.record.account),
            );
        }
        found.dedup();
        assert_eq!(found, ["bob"], "{typed}");
    }
    let names = ["EMPLOYEEid", "mobil", "otherMobile", "a)(b"].map(str::to_owned);
    assert_eq!(directory.unknown_attributes(&names).await.unwrap(), ["mobil", "a)(b"]);
}

async fn a_strict_pso_lists_its_users_and_the_members_of_its_groups(
    samba: &DomainController,
    directory: &dyn Directory,
) {
    let group = format!("CN=Tellers,OU=People,{BASE}");
    let ldif =
        format!("dn: {group}\nchangetype: add\nobjectClass: group\nmember: CN=frank,OU=People,{BASE}\n");
    samba.modify(&ldif).await;
    let ldif = format!(
        "dn: CN=Strict,CN=Password Settings Container,CN=System,{BASE}\nchangetype: modify\n\
         replace: msDS-LockoutThreshold\nmsDS-LockoutThreshold: 1\n-\nadd: msDS-PSOAppliesTo\nmsDS-PSOAppliesTo: {group}\n"
    );
    samba.modify(&ldif).await;
    let policies = directory.lockouts().await.unwrap();
    let strict = policies.iter().find(|policy| policy.lockout.threshold == 1).unwrap();
    let listed: BTreeSet<_> = strict.users.iter().flatten().map(|user| user.guid).collect();
    let expected = [one(directory, "erin").await.user.guid, one(directory, "frank").await.user.guid];
    assert_eq!(listed, BTreeSet::from(expected));
}

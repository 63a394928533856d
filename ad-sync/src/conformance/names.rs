//! Conformance rules for finding users, groups and containers.

use super::{
    ConformanceError, ConformanceResult, ConformanceSuite, expect_eq, expect_error, expect_ok,
    parse_login_name, passed,
};
use passquorum_domain::directory::{
    AccountStatus, DistinguishedName, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{DirectoryErrorKind, UserLookup};
use std::collections::BTreeSet;

impl ConformanceSuite<'_> {
    pub(super) async fn check_names(&self) -> ConformanceResult {
        let fixture_user = &self.fixture.ordinary;
        let user = self.find_user(fixture_user).await?;
        let rule = "every name of a user, in any case, finds the same user";
        let qualified = format!("SOMEWHERE\\{}", fixture_user.account);
        let upn = self.fixture.is_microsoft.then_some(&fixture_user.upn);
        for name in
            [&fixture_user.email, &qualified, &fixture_user.account.to_uppercase()].into_iter().chain(upn)
        {
            expect_eq(rule, &self.find_by_name(name).await?, &user)?;
        }
        let rule = "`account@domain` finds a user, whatever the UPN is";
        if let Some(implicit) = implicit_upn(&fixture_user.account.to_uppercase(), &user.dn) {
            expect_eq(rule, &self.find_by_name(&implicit).await?, &user)?;
        }
        expect_eq("the record has the account", &user.account, &fixture_user.account)?;
        expect_eq("the record has the UPN", &user.upn.as_ref(), &upn)?;
        expect_eq("the record has the mail address", &user.email.as_ref(), &Some(&fixture_user.email))?;
        expect_eq("an ordinary account has no restriction", &user.status, &AccountStatus::default())?;

        let by_attribute = |attribute: &str, value: &str| LoginName::Value {
            domain: None,
            attribute: attribute.to_owned(),
            value: value.to_owned(),
        };
        let rule = "the whole value of an attribute finds only the user who has it";
        for (name, should_match) in [
            (by_attribute("sAMAccountName", &fixture_user.account.to_uppercase()), true),
            (by_attribute("mail", &fixture_user.email), true),
            (by_attribute("mail", &fixture_user.account), false),
            (by_attribute("mail", "*"), false),
        ] {
            let found = expect_ok(rule, self.directory.find_user(&name).await)?;
            let expected =
                if should_match { UserLookup::One(Box::new(user.clone())) } else { UserLookup::NotFound };
            expect_eq(rule, &found, &expected)?;
        }
        let shared = by_attribute("mail", &self.fixture.shared_email);
        expect_eq(rule, &expect_ok(rule, self.directory.find_user(&shared).await)?, &UserLookup::Ambiguous)?;

        let rule = "a search by address keeps to the limit and treats filter syntax as text";
        let search = async |query: PersonQuery, limit| {
            let found = expect_ok(rule, self.directory.search_users(&query, &["mail"], limit).await)?;
            Ok::<_, ConformanceError>(
                found.into_iter().map(|hit| (hit.record.user.guid, hit.attribute_values)).collect::<Vec<_>>(),
            )
        };
        let expected_hits = vec![(user.user.guid, vec![fixture_user.email.clone()])];
        expect_eq(
            rule,
            &search(PersonQuery::Email(fixture_user.email.to_uppercase()), 9).await?,
            &expected_hits,
        )?;
        let shared = PersonQuery::Email(self.fixture.shared_email.clone());
        expect_eq(rule, &search(shared.clone(), 9).await?.len(), &2)?;
        expect_eq(rule, &search(shared, 1).await?.len(), &1)?;
        for unmatched in [PersonQuery::Email("*".to_owned()), PersonQuery::Names(vec!["*)(cn=".to_owned()])] {
            expect_eq(rule, &search(unmatched, 9).await?, &Vec::new())?;
        }

        let rule = "a name that no user has finds no user, whatever characters it has";
        let start = fixture_user.account.chars().next().map_or_else(String::new, |first| format!("{first}*"));
        for name in
            ["*", &start, "*)(objectClass=*", "nobody-has-this", "nobody@has.this", "*@*", "dc1$", "\u{fffd}"]
        {
            expect_eq(
                rule,
                &expect_ok(rule, self.directory.find_user(&parse_login_name(name)?).await)?,
                &UserLookup::NotFound,
            )?;
        }
        let rule = "a name that two users have finds neither";
        let shared = parse_login_name(&self.fixture.shared_email)?;
        expect_eq(rule, &expect_ok(rule, self.directory.find_user(&shared).await)?, &UserLookup::Ambiguous)?;

        let rule = "an address that is one user's UPN and another's mail address finds the user with the UPN";
        if self.fixture.is_microsoft {
            let owner = &self.fixture.strict;
            expect_eq(
                rule,
                &expect_ok(rule, self.directory.find_user(&by_attribute("mail", &owner.upn)).await)?,
                &UserLookup::Ambiguous,
            )?;
            expect_eq(rule, &self.find_by_name(&owner.upn.to_uppercase()).await?.account, &owner.account)?;
        }

        let rule = "a user is read again by identity";
        expect_eq(rule, &expect_ok(rule, self.directory.read_user(&user.user).await)?, &user)?;
        let requested: BTreeSet<_> =
            ["mail", "sAMAccountName", "title"].into_iter().filter_map(|name| name.parse().ok()).collect();
        let rule = "only the requested attributes are returned, without those that are not set";
        let found = expect_ok(rule, self.directory.read_attributes(&user.user, &requested).await)?;
        let found: Vec<_> = found.iter().map(|(name, value)| (name.name(), value.as_str())).collect();
        expect_eq(
            rule,
            &found,
            &vec![("mail", fixture_user.email.as_str()), ("sAMAccountName", user.account.as_str())],
        )?;
        let unknown = UserRef { guid: ObjectGuid([7; 16]), ..user.user };
        let rule = "reading an unknown identity is an error";
        expect_error(rule, self.directory.read_user(&unknown).await, DirectoryErrorKind::NotFound)?;
        passed(if upn.is_some() { "found by account, UPN and email" } else { "found by account and email" })
    }

    pub(super) async fn check_groups(&self) -> ConformanceResult {
        let fixture = self.fixture;
        let groups = [&fixture.outer_group, &fixture.inner_group, &fixture.other_group];
        let groups: Vec<DistinguishedName> =
            groups.into_iter().chain(&fixture.primary_group).cloned().collect();
        let rule = "membership is direct, through groups, or by the primary group";
        let ordinary = self.find_user(&fixture.ordinary).await?;
        let found = self.read_groups(rule, &ordinary, &groups).await?;
        expect_eq(
            rule,
            &found,
            &[&fixture.outer_group].into_iter().chain(&fixture.primary_group).cloned().collect(),
        )?;
        let nested = self.find_user(&fixture.nested).await?;
        let found = self.read_groups(rule, &nested, &groups).await?;
        let expected = [&fixture.outer_group, &fixture.inner_group]
            .into_iter()
            .chain(&fixture.primary_group)
            .cloned()
            .collect();
        expect_eq(rule, &found, &expected)?;

        let rule = "a group's DN compares without case and is returned as the caller wrote it";
        let upper = parse_dn(rule, &fixture.outer_group.as_str().to_uppercase())?;
        let requested = vec![upper];
        expect_eq(rule, &self.read_groups(rule, &ordinary, &requested).await?, &requested)?;

        let rule = "a missing group is reported, and the other groups are still checked";
        let missing = parse_dn(rule, &fixture.other_group.as_str().replacen("CN=", "CN=Gone", 1))?;
        let requested = [missing.clone(), fixture.outer_group.clone()];
        let memberships = expect_ok(rule, self.directory.read_memberships(&ordinary, &requested, &[]).await)?;
        expect_eq(
            rule,
            &memberships,
            &ScopeMemberships {
                member_of: vec![fixture.outer_group.clone()],
                not_found: vec![missing],
                ids: memberships.ids.clone(),
                ..ScopeMemberships::default()
            },
        )?;
        let rule = "missing objects are reported, be they groups, containers or users";
        let people = parse_dn(rule, ordinary.dn.as_str().split_once(',').unwrap_or_default().1)?;
        let names = [requested.to_vec(), vec![people, ordinary.dn.clone()]].concat();
        expect_eq(
            rule,
            &expect_ok(rule, self.directory.find_missing(&names).await)?,
            &vec![requested[0].clone()],
        )?;
        let none = expect_ok(rule, self.directory.read_memberships(&ordinary, &[], &[]).await)?;
        expect_eq("an ordinary user is not protected", &none, &ScopeMemberships::default())?;
        passed(if fixture.primary_group.is_some() {
            "all three count"
        } else {
            "direct and nested groups count"
        })
    }

    pub(super) async fn check_containers(&self) -> ConformanceResult {
        let rule = "a user belongs to each container above, in any spelling, and missing ones are reported";
        let user = self.find_user(&self.fixture.ordinary).await?;
        let (_, parent_text) = user.dn.as_str().split_once(',').unwrap_or_default();
        let other_parent = self.fixture.other_group.as_str().split_once(',').unwrap_or_default().1;
        let parent = parse_dn(rule, parent_text)?;
        let spelled = parse_dn(rule, &parent_text.to_lowercase().replace(',', " , "))?;
        let missing = parse_dn(rule, &format!("OU=Gone,{parent_text}"))?;
        let mut requested = vec![parent.clone(), spelled.clone(), missing.clone()];
        requested.extend(
            (!user.dn.is_within(&parse_dn(rule, other_parent)?))
                .then(|| parse_dn(rule, other_parent))
                .transpose()?,
        );
        let memberships = expect_ok(rule, self.directory.read_memberships(&user, &[], &requested).await)?;
        expect_eq(
            rule,
            &memberships,
            &ScopeMemberships {
                member_of: vec![parent, spelled],
                not_found: vec![missing],
                ids: memberships.ids.clone(),
                ..ScopeMemberships::default()
            },
        )?;
        passed("it does")
    }

    async fn read_groups(
        &self,
        rule: &'static str,
        user: &UserRecord,
        requested: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, ConformanceError> {
        Ok(expect_ok(rule, self.directory.read_memberships(user, requested, &[]).await)?.member_of)
    }
}

pub(super) fn parse_dn(rule: &'static str, text: &str) -> Result<DistinguishedName, ConformanceError> {
    DistinguishedName::parse(text).map_err(|error| ConformanceError { rule, observed: error.to_string() })
}

//! Conformance rules for finding users, groups and containers.

use super::{ConformanceError, ConformanceResult, ConformanceSuite, passed, refused, same, seen, typed};
use passquorum_domain::directory::{
    AccountStatus, DistinguishedName, LoginName, ObjectGuid, PersonQuery, UserRecord, UserRef, implicit_upn,
};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{DirectoryErrorKind, UserLookup};
use std::collections::BTreeSet;

impl ConformanceSuite<'_> {
    pub(super) async fn names(&self) -> ConformanceResult {
        let known = &self.fixture.ordinary;
        let user = self.user(known).await?;
        let rule = "every name of a user, in any case, finds the same user";
        let qualified = format!("SOMEWHERE\\{}", known.account);
        let upn = self.fixture.is_of_microsoft.then_some(&known.upn);
        for name in [&known.mail, &qualified, &known.account.to_uppercase()].into_iter().chain(upn) {
            same(rule, &self.one(name).await?, &user)?;
        }
        let rule = "`account@domain` finds a user, whatever the UPN is";
        if let Some(implicit) = implicit_upn(&known.account.to_uppercase(), &user.dn) {
            same(rule, &self.one(&implicit).await?, &user)?;
        }
        same("the record has the account", &user.account, &known.account)?;
        same("the record has the UPN", &user.upn.as_ref(), &upn)?;
        same("the record has the mail address", &user.mail.as_ref(), &Some(&known.mail))?;
        same("an ordinary account has no restriction", &user.status, &AccountStatus::default())?;

        let by = |attribute: &str, value: &str| LoginName::Value {
            domain: None,
            attribute: attribute.to_owned(),
            value: value.to_owned(),
        };
        let rule = "the whole value of an attribute finds only the user who has it";
        for (name, leads) in [
            (by("sAMAccountName", &known.account.to_uppercase()), true),
            (by("mail", &known.mail), true),
            (by("mail", &known.account), false),
            (by("mail", "*"), false),
        ] {
            let found = seen(rule, self.directory.find(&name).await)?;
            let expected = if leads { UserLookup::One(Box::new(user.clone())) } else { UserLookup::NotFound };
            same(rule, &found, &expected)?;
        }
        let shared = by("mail", &self.fixture.shared_mail);
        same(rule, &seen(rule, self.directory.find(&shared).await)?, &UserLookup::Ambiguous)?;

        let rule = "a search by address keeps to the limit and treats filter syntax as text";
        let search = async |query: PersonQuery, most| {
            let found = seen(rule, self.directory.search(&query, &["mail"], most).await)?;
            Ok::<_, ConformanceError>(
                found.into_iter().map(|one| (one.record.user.guid, one.shown)).collect::<Vec<_>>(),
            )
        };
        let mine = vec![(user.user.guid, vec![known.mail.clone()])];
        same(rule, &search(PersonQuery::Email(known.mail.to_uppercase()), 9).await?, &mine)?;
        let shared = PersonQuery::Email(self.fixture.shared_mail.clone());
        same(rule, &search(shared.clone(), 9).await?.len(), &2)?;
        same(rule, &search(shared, 1).await?.len(), &1)?;
        for unmatched in [PersonQuery::Email("*".to_owned()), PersonQuery::Names(vec!["*)(cn=".to_owned()])] {
            same(rule, &search(unmatched, 9).await?, &Vec::new())?;
        }

        let rule = "a name that no user has finds no user, whatever characters it has";
        let start = known.account.chars().next().map_or_else(String::new, |first| format!("{first}*"));
        for name in
            ["*", &start, "*)(objectClass=*", "nobody-has-this", "nobody@has.this", "*@*", "dc1$", "\u{fffd}"]
        {
            same(rule, &seen(rule, self.directory.find(&typed(name)?).await)?, &UserLookup::NotFound)?;
        }
        let rule = "a name that two users have finds neither";
        let shared = typed(&self.fixture.shared_mail)?;
        same(rule, &seen(rule, self.directory.find(&shared).await)?, &UserLookup::Ambiguous)?;

        let rule = "an address that is one user's UPN and another's mail address finds the user with the UPN";
        if self.fixture.is_of_microsoft {
            let owner = &self.fixture.strict;
            same(
                rule,
                &seen(rule, self.directory.find(&by("mail", &owner.upn)).await)?,
                &UserLookup::Ambiguous,
            )?;
            same(rule, &self.one(&owner.upn.to_uppercase()).await?.account, &owner.account)?;
        }

        let rule = "a user is read again by identity";
        same(rule, &seen(rule, self.directory.read(&user.user).await)?, &user)?;
        let wanted: BTreeSet<_> =
            ["mail", "sAMAccountName", "title"].into_iter().filter_map(|name| name.parse().ok()).collect();
        let rule = "only the requested attributes are returned, without those that are not set";
        let found = seen(rule, self.directory.attributes(&user.user, &wanted).await)?;
        let found: Vec<_> = found.iter().map(|(name, value)| (name.name(), value.as_str())).collect();
        same(rule, &found, &vec![("mail", known.mail.as_str()), ("sAMAccountName", user.account.as_str())])?;
        let unknown = UserRef { guid: ObjectGuid([7; 16]), ..user.user };
        let rule = "reading an unknown identity is an error";
        refused(rule, self.directory.read(&unknown).await, DirectoryErrorKind::NotFound)?;
        passed(if upn.is_some() { "found by account, UPN and email" } else { "found by account and email" })
    }

    pub(super) async fn groups(&self) -> ConformanceResult {
        let fixture = self.fixture;
        let ask = [&fixture.outer_group, &fixture.inner_group, &fixture.other_group];
        let ask: Vec<DistinguishedName> = ask.into_iter().chain(&fixture.primary_group).cloned().collect();
        let rule = "membership is direct, through groups, or by the primary group";
        let ordinary = self.user(&fixture.ordinary).await?;
        let found = self.groups_of(rule, &ordinary, &ask).await?;
        same(
            rule,
            &found,
            &[&fixture.outer_group].into_iter().chain(&fixture.primary_group).cloned().collect(),
        )?;
        let nested = self.user(&fixture.nested).await?;
        let found = self.groups_of(rule, &nested, &ask).await?;
        let expected = [&fixture.outer_group, &fixture.inner_group]
            .into_iter()
            .chain(&fixture.primary_group)
            .cloned()
            .collect();
        same(rule, &found, &expected)?;

        let rule = "a group's DN compares without case and is returned as the caller wrote it";
        let upper = dn(rule, &fixture.outer_group.as_str().to_uppercase())?;
        let asked = vec![upper];
        same(rule, &self.groups_of(rule, &ordinary, &asked).await?, &asked)?;

        let rule = "a missing group is reported, and the other groups are still checked";
        let gone = dn(rule, &fixture.other_group.as_str().replacen("CN=", "CN=Gone", 1))?;
        let asked = [gone.clone(), fixture.outer_group.clone()];
        let belonging = seen(rule, self.directory.belonging(&ordinary, &asked, &[]).await)?;
        same(
            rule,
            &belonging,
            &ScopeMemberships {
                to: vec![fixture.outer_group.clone()],
                gone: vec![gone],
                ..ScopeMemberships::default()
            },
        )?;
        let rule = "missing objects are reported, be they groups, containers or users";
        let people = dn(rule, ordinary.dn.as_str().split_once(',').unwrap_or_default().1)?;
        let names = [asked.to_vec(), vec![people, ordinary.dn.clone()]].concat();
        same(rule, &seen(rule, self.directory.missing(&names).await)?, &vec![asked[0].clone()])?;
        let none = seen(rule, self.directory.belonging(&ordinary, &[], &[]).await)?;
        same("an ordinary user is not protected", &none, &ScopeMemberships::default())?;
        passed(if fixture.primary_group.is_some() {
            "all three count"
        } else {
            "direct and nested groups count"
        })
    }

    pub(super) async fn containers(&self) -> ConformanceResult {
        let rule = "a user belongs to each container above, in any spelling, and missing ones are reported";
        let user = self.user(&self.fixture.ordinary).await?;
        let (_, around) = user.dn.as_str().split_once(',').unwrap_or_default();
        let elsewhere = self.fixture.other_group.as_str().split_once(',').unwrap_or_default().1;
        let parent = dn(rule, around)?;
        let spelled = dn(rule, &around.to_lowercase().replace(',', " , "))?;
        let gone = dn(rule, &format!("OU=Gone,{around}"))?;
        let mut asked = vec![parent.clone(), spelled.clone(), gone.clone()];
        asked.extend((!user.dn.is_within(&dn(rule, elsewhere)?)).then(|| dn(rule, elsewhere)).transpose()?);
        let belonging = seen(rule, self.directory.belonging(&user, &[], &asked).await)?;
        same(
            rule,
            &belonging,
            &ScopeMemberships { to: vec![parent, spelled], gone: vec![gone], ..ScopeMemberships::default() },
        )?;
        passed("it does")
    }

    async fn groups_of(
        &self,
        rule: &'static str,
        user: &UserRecord,
        asked: &[DistinguishedName],
    ) -> Result<Vec<DistinguishedName>, ConformanceError> {
        Ok(seen(rule, self.directory.belonging(user, asked, &[]).await)?.to)
    }
}

fn dn(rule: &'static str, text: &str) -> Result<DistinguishedName, ConformanceError> {
    DistinguishedName::parse(text).map_err(|error| ConformanceError { rule, seen: error.to_string() })
}

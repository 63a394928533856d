//! Conformance rules for groups and OUs that are renamed, moved, deleted, or replaced by a namesake.

use super::names::parse_dn;
use super::{ConformanceError, expect_eq, expect_ok, parse_login_name};
use crate::memory::DirectoryEvent;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::ports::{Directory, ObjectKind, UserLookup};
use std::slice::from_ref;

/// Works in new OUs beside the user `account`, and deletes them. `apply` acts as an administrator of the directory.
///
/// # Errors
/// The first broken rule.
pub async fn verify(
    directory: &dyn Directory,
    account: &str,
    apply: impl AsyncFn(DirectoryEvent),
) -> Result<(), ConformanceError> {
    let rule = "a user is found by account name";
    let UserLookup::One(user) = expect_ok(rule, directory.find_user(&parse_login_name(account)?).await)?
    else {
        return Err(ConformanceError { rule, observed: format!("no single user {account:?}") });
    };
    let base = user.dn.parent().map(String::from).unwrap_or_default();
    let name = |start: &str| parse_dn("names parse", &format!("{start},{base}"));
    for (kind, attribute) in [(ObjectKind::Group, "CN"), (ObjectKind::Ou, "OU")] {
        let create = |dn: &DistinguishedName| match kind {
            ObjectKind::Group => {
                DirectoryEvent::CreateGroup { dn: dn.clone(), members: vec![user.dn.clone()] }
            }
            ObjectKind::Ou => DirectoryEvent::CreateOu(dn.clone()),
        };
        let first = name(&format!("{attribute}=Night Shift,OU=North"))?;
        let renamed = name(&format!("{attribute}=Late Shift,OU=North"))?;
        let moved = name(&format!("{attribute}=Late Shift,OU=South"))?;
        let last = name(&format!("{attribute}=Late Shift,OU=West"))?;
        let (north, south, west) = (name("OU=North")?, name("OU=South")?, name("OU=West")?);
        apply(DirectoryEvent::CreateOu(north.clone())).await;
        apply(DirectoryEvent::CreateOu(south.clone())).await;
        apply(create(&first)).await;
        let rule = "a group or OU has an id";
        let id = read_id(directory, rule, &first).await?;
        let id = id.ok_or_else(|| ConformanceError { rule, observed: format!("none for {first:?}") })?;

        for (rule, from, to, present) in [
            ("an object keeps its id and members when it is renamed", &first, &renamed, &renamed),
            ("an object keeps its id and members when it is moved", &renamed, &moved, &moved),
            ("an object keeps its id and members when its parent is renamed", &south, &west, &last),
        ] {
            apply(DirectoryEvent::Rename { from: from.clone(), to: to.clone() }).await;
            expect_location(directory, rule, id, Some(present)).await?;
            expect_eq(rule, &read_id(directory, rule, present).await?, &Some(id))?;
            expect_eq(rule, &read_id(directory, rule, from).await?, &None)?;
            if kind == ObjectKind::Group {
                let found = expect_ok(rule, directory.read_memberships(&user, from_ref(present), &[]).await)?;
                expect_eq(rule, &found.member_of, &vec![present.clone()])?;
            }
        }

        let rule = "a deleted object is found neither by id nor by name";
        apply(DirectoryEvent::Delete(last.clone())).await;
        expect_location(directory, rule, id, None).await?;
        expect_eq(rule, &read_id(directory, rule, &last).await?, &None)?;

        let rule = "a namesake has another id";
        apply(create(&first)).await;
        expect_location(directory, rule, id, None).await?;
        expect_eq(rule, &read_id(directory, rule, &first).await?.map(|other| other != id), &Some(true))?;

        for dn in [first, north, west] {
            apply(DirectoryEvent::Delete(dn)).await;
        }
    }
    Ok(())
}

async fn read_id(
    directory: &dyn Directory,
    rule: &'static str,
    dn: &DistinguishedName,
) -> Result<Option<ObjectGuid>, ConformanceError> {
    Ok(expect_ok(rule, directory.read_object_ids(from_ref(dn)).await)?.remove(dn))
}

async fn expect_location(
    directory: &dyn Directory,
    rule: &'static str,
    id: ObjectGuid,
    expected: Option<&DistinguishedName>,
) -> Result<(), ConformanceError> {
    let found = expect_ok(rule, directory.locate_objects(&[id], None).await)?;
    expect_eq(
        rule,
        &found.get(&id).map(DistinguishedName::normalized),
        &expected.map(DistinguishedName::normalized),
    )
}

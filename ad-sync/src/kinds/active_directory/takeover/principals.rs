//! Finds the accounts behind the SIDs of access lists, and sorts them into classes by their tokens.

use super::super::groups::{self, MAX_FILTER_TERMS, SECURITY_ENABLED, relative_id};
use super::super::rights::parse_token;
use super::super::security::Sid;
use crate::connection::{LdapConnection, LdapEntry, MAX_PAGE_SIZE, filter};
use crate::error::LdapRequestError;
use passquorum_domain::directory::{DistinguishedName, NormalizedDn};
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::ports::takeover::AccountClass;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const EVERYONE: [u8; 12] = [1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0];
const DOMAIN_USERS_RID: u32 = 513;
/// Domain Guests and Domain Computers. Any user may be able to add a computer.
const OPEN_GROUP_RIDS: [u32; 2] = [514, 515];
const FIRST_ORDINARY_RID: u32 = 1000;
/// By their SIDs, with whether every account is among them (MS-DTYP 2.4.2.4).
const IDENTITIES: [(&str, &str, bool); 7] = [
    ("S-1-1-0", "Everyone", true),
    ("S-1-5-2", "Network", true),
    ("S-1-5-11", "Authenticated Users", true),
    ("S-1-5-15", "This Organization", true),
    ("S-1-5-9", "Enterprise Domain Controllers", false),
    ("S-1-5-10", super::OWN_RIGHTS, false),
    ("S-1-5-18", "SYSTEM", false),
];

#[derive(Default)]
pub(super) struct Holder {
    pub(super) name: String,
    pub(super) is_everybody: bool,
    /// Built in, or only our service account.
    pub(super) is_usual: bool,
    accounts: BTreeSet<DistinguishedName>,
    /// Of the groups that it is, or contains.
    groups: BTreeSet<Sid>,
    classes: Vec<usize>,
}

impl Holder {
    pub(super) fn short_name(&self) -> String {
        DistinguishedName::parse(&self.name)
            .ok()
            .and_then(|name| name.first_value())
            .unwrap_or_else(|| self.name.clone())
    }
}

pub(super) struct Principals {
    holders: BTreeMap<Sid, Holder>,
    classes: Vec<(BTreeSet<Sid>, AccountClass)>,
}

impl Principals {
    pub(super) async fn read(
        connection: &LdapConnection,
        sids: BTreeSet<Sid>,
        operator_groups: &[DistinguishedName],
    ) -> Result<Self, LdapRequestError> {
        let mut tree = GroupTree::read(connection).await?;
        let own_token =
            parse_token(connection.read("", filter::ANY_OBJECT, &["tokenGroups"]).await?.as_ref());
        let others = sids.union(&own_token).filter(|sid| !tree.names.contains_key(*sid)).collect();
        let accounts = read_accounts(connection, others).await?;
        let service_account = own_token.iter().find_map(|sid| accounts.get(sid));
        let mut holders = BTreeMap::new();
        for sid in sids {
            let text = format_sid(&sid);
            let mut holder = if let Some(group) = tree.names.get(&sid).cloned() {
                tree.members(&group, true).await?
            } else if let Some((_, name, is_everybody)) = IDENTITIES.iter().find(|(known, ..)| *known == text)
            {
                Holder {
                    name: (*name).to_owned(),
                    is_everybody: *is_everybody,
                    is_usual: true,
                    ..Holder::default()
                }
            } else {
                let account = accounts.get(&sid);
                Holder {
                    name: account.map_or(text, ToString::to_string),
                    accounts: account.cloned().into_iter().collect(),
                    ..Holder::default()
                }
            };
            let has_service_account = service_account.is_some_and(|own| holder.accounts.remove(own));
            holder.is_usual |= (has_service_account && holder.accounts.is_empty()) || is_built_in(&sid);
            holder.is_usual &= !holder.is_everybody;
            holders.insert(sid, holder);
        }
        let mut operators = BTreeSet::new();
        for group in operator_groups {
            operators.append(&mut tree.members(group, false).await?.accounts);
        }
        Ok(Self::classify(holders, &operators))
    }

    fn classify(mut holders: BTreeMap<Sid, Holder>, operators: &BTreeSet<DistinguishedName>) -> Self {
        let common: BTreeSet<Sid> =
            holders.iter().filter(|(_, holder)| holder.is_everybody).map(|(sid, _)| sid.clone()).collect();
        let mut tokens: BTreeMap<_, _> = operators.iter().map(|account| (account, common.clone())).collect();
        let mut classes = BTreeMap::from([((common.clone(), false), Vec::new())]);
        for (sid, holder) in &holders {
            for account in &holder.accounts {
                tokens.entry(account).or_insert_with(|| common.clone()).insert(sid.clone());
            }
            if holder.accounts.is_empty() {
                let outer = holders
                    .iter()
                    .filter(|(other, group)| *other == sid || group.groups.contains(sid))
                    .map(|(other, _)| other.clone());
                classes.entry((outer.chain(common.clone()).collect(), false)).or_default();
            }
        }
        for (account, token) in tokens {
            classes.entry((token, operators.contains(account))).or_default().push(account.clone());
        }
        let classes: Vec<_> = classes
            .into_iter()
            .map(|((token, are_operators), accounts)| (token, AccountClass { accounts, are_operators }))
            .collect();
        for (index, (token, _)) in classes.iter().enumerate() {
            for sid in token {
                holders.entry(sid.clone()).and_modify(|holder| holder.classes.push(index));
            }
        }
        Self { holders, classes }
    }

    pub(super) fn holder(&self, sid: &Sid) -> Option<&Holder> {
        self.holders.get(sid)
    }

    pub(super) fn classes(&self) -> Vec<AccountClass> {
        self.classes.iter().map(|(_, class)| class.clone()).collect()
    }

    pub(super) fn classes_of(&self, sid: &Sid) -> impl Iterator<Item = usize> {
        self.holders.get(sid).into_iter().flat_map(|holder| holder.classes.iter().copied())
    }

    pub(super) fn token(&self, class: usize) -> &BTreeSet<Sid> {
        static NONE: BTreeSet<Sid> = BTreeSet::new();
        self.classes.get(class).map_or(&NONE, |(token, _)| token)
    }
}

struct GroupTree<'c> {
    connection: &'c LdapConnection,
    names: BTreeMap<Sid, DistinguishedName>,
    /// With the SID of each, and whether it is a security group.
    groups: BTreeMap<NormalizedDn, (Sid, bool)>,
    direct_members: BTreeMap<Sid, Vec<DistinguishedName>>,
}

impl<'c> GroupTree<'c> {
    async fn read(connection: &'c LdapConnection) -> Result<Self, LdapRequestError> {
        let (mut names, mut groups) = (BTreeMap::new(), BTreeMap::new());
        let add = |entry: LdapEntry| {
            let Some((sid, name)) = identify(&entry) else { return };
            groups.insert(
                name.normalized(),
                (sid.clone(), entry.number("groupType").is_none_or(|bits| bits & SECURITY_ENABLED != 0)),
            );
            names.insert(sid, name);
        };
        connection
            .for_each_page(
                connection.domain(),
                connection.schema().groups.0,
                &["objectSid", "groupType"],
                MAX_PAGE_SIZE,
                None,
                add,
            )
            .await?;
        Ok(Self { connection, names, groups, direct_members: BTreeMap::new() })
    }

    /// A distribution group gives a role in the realm, but is in no token.
    async fn members(
        &mut self,
        group: &DistinguishedName,
        is_for_token: bool,
    ) -> Result<Holder, LdapRequestError> {
        let mut holder = Holder { name: group.to_string(), ..Holder::default() };
        let mut pending = vec![group.clone()];
        while let Some(name) = pending.pop() {
            let Some((sid, is_security_group)) = self.groups.get(&name.normalized()).cloned() else {
                // An identity is a member by a foreign security principal, which has its SID as its name.
                let identity = IDENTITIES.iter().find(|(sid, ..)| name.first_value().as_deref() == Some(sid));
                holder.is_everybody |= identity.is_some_and(|(.., is_everybody)| *is_everybody);
                holder.accounts.extend((identity.is_none() && name != *group).then_some(name));
                continue;
            };
            if relative_id(&sid) == Some(DOMAIN_USERS_RID) {
                holder.is_everybody = true;
            } else if (is_security_group || !is_for_token) && holder.groups.insert(sid.clone()) {
                pending.extend(self.read_direct_members(&name, sid).await?);
            }
        }
        Ok(holder)
    }

    async fn read_direct_members(
        &mut self,
        group: &DistinguishedName,
        sid: Sid,
    ) -> Result<Vec<DistinguishedName>, LdapRequestError> {
        if let Some(known) = self.direct_members.get(&sid) {
            return Ok(known.clone());
        }
        let connection = self.connection;
        let mut names = groups::read_members(connection, group)
            .await?
            .ok_or(LdapRequestError::Reason(DirectoryErrorKind::Changed))?
            .names;
        if let Some(rid) = relative_id(&sid) {
            let add = |entry: LdapEntry| names.push(entry.dn().to_owned());
            connection
                .for_each_page(
                    connection.domain(),
                    &filter::primary_group(rid),
                    &["1.1"],
                    MAX_PAGE_SIZE,
                    None,
                    add,
                )
                .await?;
        }
        let members: Vec<_> = names.iter().filter_map(|name| DistinguishedName::parse(name).ok()).collect();
        self.direct_members.insert(sid, members.clone());
        Ok(members)
    }
}

fn identify(entry: &LdapEntry) -> Option<(Sid, DistinguishedName)> {
    Some((entry.values("objectSid").pop()?.to_vec(), DistinguishedName::parse(entry.dn()).ok()?))
}

async fn read_accounts(
    connection: &LdapConnection,
    sids: Vec<&Sid>,
) -> Result<BTreeMap<Sid, DistinguishedName>, LdapRequestError> {
    let mut accounts = BTreeMap::new();
    for batch in sids.chunks(MAX_FILTER_TERMS) {
        let filter =
            format!("(&{}(objectClass=user))", filter::any_of(batch.iter().map(|sid| filter::with_sid(sid))));
        accounts.extend(
            connection
                .search_all(connection.domain(), &filter, &["objectSid"])
                .await?
                .iter()
                .filter_map(identify),
        );
    }
    Ok(accounts)
}

/// Also in another domain of the forest, as Enterprise Admins is.
fn is_built_in(sid: &[u8]) -> bool {
    matches!(sid, [1, _, 0, 0, 0, 0, 0, 5, 21 | 32, 0, 0, 0, ..])
        && relative_id(sid).is_some_and(|rid| rid < FIRST_ORDINARY_RID && !OPEN_GROUP_RIDS.contains(&rid))
}

fn format_sid(sid: &[u8]) -> String {
    let (head, parts) = sid.split_at_checked(8).unwrap_or_default();
    let authority = head.iter().skip(2).fold(0_u64, |sum, byte| sum << 8 | u64::from(*byte));
    parts
        .as_chunks()
        .0
        .iter()
        .fold(format!("S-1-{authority}"), |text, part| format!("{text}-{}", u32::from_le_bytes(*part)))
}

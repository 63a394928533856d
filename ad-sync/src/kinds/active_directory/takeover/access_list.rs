//! Judges one access list: who holds which right of a takeover by it.

use super::super::rights::RESET_PASSWORD_RIGHT;
use super::super::security::{
    self, AccessDecision, AclEntry, CONTROL_ACCESS, SecurityDescriptor, Sid, WRITE_DAC, WRITE_OWNER,
    WRITE_PROPERTY,
};
use super::principals::{EVERYONE, Principals};
use passquorum_domain::ports::takeover::TakeoverRight;
use std::collections::BTreeSet;
use uuid::Uuid;

/// S-1-3-4. Its entries replace what an owner may do otherwise.
const OWNER_RIGHTS: [u8; 12] = [1, 1, 0, 0, 0, 0, 0, 3, 4, 0, 0, 0];

pub(super) struct Right {
    kind: TakeoverRight,
    mask: u32,
    objects: Vec<Uuid>,
}

impl Right {
    pub(super) fn on_containers() -> Vec<Self> {
        let rights =
            [(TakeoverRight::ModifyPermissions, WRITE_DAC), (TakeoverRight::ModifyOwner, WRITE_OWNER)];
        rights.map(|(kind, mask)| Self { kind, mask, objects: Vec::new() }).into()
    }

    pub(super) fn on_users() -> Vec<Self> {
        let mut rights = Self::on_containers();
        rights.push(Self {
            kind: TakeoverRight::ResetPassword,
            mask: CONTROL_ACCESS,
            objects: vec![RESET_PASSWORD_RIGHT],
        });
        rights
    }

    pub(super) fn to_write(attribute: &str, objects: Vec<Uuid>) -> Self {
        Self { kind: TakeoverRight::Write(attribute.to_owned()), mask: WRITE_PROPERTY, objects }
    }
}

/// A right that a list gives to a SID, with the classes of accounts that get it so.
#[derive(Clone)]
pub(super) struct Holding {
    pub(super) sid: Sid,
    pub(super) right: TakeoverRight,
    pub(super) is_inherited: bool,
    pub(super) classes: BTreeSet<usize>,
}

pub(super) struct AccessList {
    entries: Vec<AclEntry>,
    whole: SecurityDescriptor,

    /// None if its rights are those of entries.
    owner: Option<Sid>,
    pub(super) inherits: bool,
}

impl AccessList {
    pub(super) fn parse(bytes: &[u8], is_samba: bool) -> Option<Self> {
        let owner = security::owner_sid(bytes)?.to_vec();
        let mut entries = SecurityDescriptor::parse(bytes)?.into_entries(EVERYONE.into());
        entries.iter_mut().filter(|_| is_samba).for_each(AclEntry::widen_for_samba);
        let mut has_implicit_rights = true;
        for entry in entries.iter_mut().filter(|entry| entry.applies() && entry.sid == OWNER_RIGHTS) {
            entry.sid.clone_from(&owner);
            has_implicit_rights = false;
        }
        Some(Self {
            whole: SecurityDescriptor::of(entries.clone()),
            entries,
            owner: has_implicit_rights.then_some(owner),
            inherits: !security::blocks_inheritance(bytes),
        })
    }

    /// The SIDs on which one of these rights depends.
    pub(super) fn trustees<'l>(&'l self, rights: &'l [Right]) -> impl Iterator<Item = &'l Sid> {
        let is_relevant = |entry: &&AclEntry| {
            entry.applies() && rights.iter().any(|right| entry.is_about(right.mask, &right.objects))
        };
        self.entries.iter().filter(is_relevant).map(|entry| &entry.sid).chain(&self.owner)
    }

    pub(super) fn holdings(&self, rights: &[Right], principals: &Principals) -> Vec<Holding> {
        let mut holdings = Vec::new();
        for Right { kind, mask, objects } in rights {
            let is_held = |class: &usize| {
                self.whole.check_access(principals.token(*class), *mask, objects) != AccessDecision::Denied
            };
            for entry in self.entries.iter().filter(|entry| entry.applies() && entry.grants(*mask, objects)) {
                holdings.push(Holding {
                    sid: entry.sid.clone(),
                    right: if entry.is_full_control() { TakeoverRight::FullControl } else { kind.clone() },
                    is_inherited: entry.is_inherited(),
                    classes: principals.classes_of(&entry.sid).filter(is_held).collect(),
                });
            }
        }
        // No entry can deny an owner the right to write the list.
        holdings.extend(self.owner.iter().map(|owner| Holding {
            sid: owner.clone(),
            right: TakeoverRight::Owner,
            is_inherited: false,
            classes: principals.classes_of(owner).collect(),
        }));
        holdings
    }

    /// Whether an inherited right of this holder comes from here.
    pub(super) fn hands_down(&self, holding: &Holding, rights: &[Right]) -> bool {
        let is_meant =
            |right: &&Right| holding.right == TakeoverRight::FullControl || holding.right == right.kind;
        let mut own = self
            .entries
            .iter()
            .filter(|entry| entry.sid == holding.sid && entry.is_inheritable() && !entry.is_inherited());
        own.any(|entry| rights.iter().filter(is_meant).any(|right| entry.grants(right.mask, &right.objects)))
    }

    /// Whether a grant on an OU above would give this token one of these rights. Only the list's own entries come before it, and those of
    /// the OUs between, unless the grant also gives that OU.
    pub(super) fn yields_to_inheritance(
        &self,
        token: &BTreeSet<Sid>,
        rights: &[Right],
        between: &[&Self],
    ) -> bool {
        let barriers =
            between.iter().filter(|ou| !ou.yields_to_inheritance(token, &Right::on_containers(), &[]));
        let handed_down =
            Vec::from_iter(barriers.flat_map(|ou| &ou.entries).filter(|entry| !entry.is_inherited()));
        let comes_first = |entry: &&AclEntry| {
            !entry.is_inherited() || handed_down.iter().any(|source| entry.is_like(source))
        };
        rights.iter().any(|Right { mask, objects, .. }| {
            let decides = |entry: &&AclEntry| {
                entry.applies() && entry.is_about(*mask, objects) && token.contains(&entry.sid)
            };
            !self.entries.iter().filter(comes_first).find(decides).is_some_and(AclEntry::surely_denies)
        })
    }
}

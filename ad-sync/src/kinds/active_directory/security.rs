//! Reads and builds security descriptors in self-relative form (MS-DTYP 2.4.6) and decides whether they grant a right to a token.
//! It reads only the owner and the discretionary list, with object entries and the flags of inheritance.

pub(crate) use crate::connection::descriptor::{DESCRIPTOR_ATTR, dacl_and_owner_control, dacl_control};
use std::collections::BTreeSet;
use uuid::Uuid;

// MS-DTYP 2.4.4.1
const ACCESS_ALLOWED_ACE_TYPE: u8 = 0;
const ACCESS_DENIED_ACE_TYPE: u8 = 1;
const ACCESS_ALLOWED_OBJECT_ACE_TYPE: u8 = 5;
const ACCESS_DENIED_OBJECT_ACE_TYPE: u8 = 6;
const ACCESS_ALLOWED_CALLBACK_ACE_TYPE: u8 = 9;
const ACCESS_DENIED_CALLBACK_ACE_TYPE: u8 = 10;
const ACCESS_ALLOWED_CALLBACK_OBJECT_ACE_TYPE: u8 = 11;
const ACCESS_DENIED_CALLBACK_OBJECT_ACE_TYPE: u8 = 12;

pub(super) fn owner_sid(descriptor: &[u8]) -> Option<&[u8]> {
    let offset = usize::try_from(u32_at(descriptor, 4)?).ok().filter(|offset| *offset != 0)?;
    let sid = descriptor.get(offset..)?;
    sid.get(..8 + 4 * usize::from(*sid.get(1)?))
}

pub(super) fn blocks_inheritance(descriptor: &[u8]) -> bool {
    u16_at(descriptor, 2).is_some_and(|control| control & DACL_PROTECTED != 0)
}

/// A descriptor that has only the discretionary list of this one, with another entry in front (MS-DTYP 2.4.5, 2.4.6).
pub(crate) fn with_first_entry(descriptor: &[u8], entry: &[u8]) -> Option<Vec<u8>> {
    /// Revision 1, self-relative, with an inheriting list right behind these 20 bytes.
    const DESCRIPTOR_HEADER: [u8; 20] = [1, 0, 0x04, 0x84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 20, 0, 0, 0];
    let offset = u32::from_le_bytes(*descriptor.get(16..)?.first_chunk()?);
    let dacl = descriptor
        .get(usize::try_from(offset).ok().filter(|offset| *offset >= DESCRIPTOR_HEADER.len())?..)?;
    let &[revision, _, size_low, size_high, count_low, count_high, _, _] = dacl.first_chunk()?;
    let size = u16::from_le_bytes([size_low, size_high]);
    let new_size = size.checked_add(entry.len().try_into().ok()?)?.to_le_bytes();
    let new_count = u16::from_le_bytes([count_low, count_high]).checked_add(1)?.to_le_bytes();
    Some(
        [
            &DESCRIPTOR_HEADER[..],
            &[revision, 0],
            &new_size,
            &new_count,
            &[0, 0],
            entry,
            dacl.get(8..size.into())?,
        ]
        .concat(),
    )
}

/// A descriptor whose list inherits nothing, and grants each of these masks to its SID. `None` if they do not fit.
pub(crate) fn build_protected<'s>(grants: impl Iterator<Item = (u32, &'s [u8])>) -> Option<Vec<u8>> {
    /// Revision 1, self-relative, with a protected list right behind these 20 bytes.
    const DESCRIPTOR_HEADER: [u8; 20] = [1, 0, 0x04, 0x90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 20, 0, 0, 0];
    let length = |count: usize| u16::try_from(count).ok().map(u16::to_le_bytes);
    let entry = |(mask, sid): (u32, &[u8])| {
        Some([&[0, 0][..], &length(8 + sid.len())?, &mask.to_le_bytes(), sid].concat())
    };
    let entries = grants.map(entry).collect::<Option<Vec<_>>>()?;
    let (count, entries) = (length(entries.len())?, entries.concat());
    Some([&DESCRIPTOR_HEADER[..], &[4, 0], &length(8 + entries.len())?, &count, &[0, 0], &entries].concat())
}

/// Access mask bits (MS-ADTS 5.1.3.2).
pub(crate) const DELETE_CHILD: u32 = 0x2;
pub(crate) const LIST_CHILDREN: u32 = 0x4;
pub(crate) const READ_PROPERTY: u32 = 0x10;
pub(crate) const DELETE_TREE: u32 = 0x40;
pub(crate) const CONTROL_ACCESS: u32 = 0x100;
pub(super) const WRITE_PROPERTY: u32 = 0x20;
pub(crate) const DELETE: u32 = 0x1_0000;
pub(crate) const READ_CONTROL: u32 = 0x2_0000;
pub(crate) const WRITE_DAC: u32 = 0x4_0000;
pub(super) const WRITE_OWNER: u32 = 0x8_0000;
const GENERIC_ALL: u32 = 0x1000_0000;

const CONTAINER_INHERIT: u8 = 0x02;
const INHERIT_ONLY: u8 = 0x08;
const INHERITED: u8 = 0x10;
const DACL_PROTECTED: u16 = 0x1000;
const DACL_PRESENT: u16 = 0x0004;

/// A security identifier in its binary form.
pub(crate) type Sid = Vec<u8>;

/// A discretionary list. Without a list every account has every right.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct SecurityDescriptor(Option<Vec<AclEntry>>);

/// Whether a token has a right.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AccessDecision {
    Allowed,
    Denied,
    /// A condition decides (MS-DTYP 2.4.4.17), which only the controller can evaluate.
    Conditional,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AclEntry {
    flags: u8,
    allows: bool,
    is_object: bool,
    /// Whether the entry applies only under a condition.
    is_conditional: bool,
    mask: u32,
    /// The attribute, property set, extended right or class to which the entry applies.
    object: Option<Uuid>,
    pub(super) sid: Sid,
}

impl SecurityDescriptor {
    /// Reads a descriptor; `None` when it is damaged.
    pub(crate) fn parse(bytes: &[u8]) -> Option<Self> {
        let control = u16_at(bytes, 2)?;
        let offset = usize::try_from(u32_at(bytes, 16)?).ok()?;
        if control & DACL_PRESENT == 0 || offset == 0 {
            return Some(Self(None));
        }
        let acl = bytes.get(offset..)?;
        let acl = acl.get(..usize::from(u16_at(acl, 2)?))?;
        let count = u16_at(acl, 4)?;
        let mut rest = acl.get(8..)?;
        let mut entries = Vec::new();
        for _ in 0..count {
            let size = usize::from(u16_at(rest, 2)?);
            let entry = rest.get(..size).filter(|entry| entry.len() >= 4)?;
            entries.extend(AclEntry::parse(entry)?);
            rest = rest.get(size..)?;
        }
        Some(Self(Some(entries)))
    }

    /// Without a list, one entry gives `everyone` all rights.
    pub(super) fn into_entries(self, everyone: Sid) -> Vec<AclEntry> {
        self.0.unwrap_or_else(|| {
            vec![AclEntry {
                flags: 0,
                allows: true,
                is_object: false,
                is_conditional: false,
                mask: GENERIC_ALL,
                object: None,
                sid: everyone,
            }]
        })
    }

    pub(super) fn of(entries: Vec<AclEntry>) -> Self {
        Self(Some(entries))
    }

    /// Those who are granted a right, but not the right to change this list. `None` without a list.
    pub(crate) fn ordinary_grantees(self) -> Option<BTreeSet<Sid>> {
        let entries = self
            .0?
            .into_iter()
            .filter(|entry| entry.allows && entry.applies() && entry.mask & WRITE_DAC == 0);
        Some(entries.map(|entry| entry.sid).collect())
    }

    /// Whether the token has the right `mask` on the object, for one of `objects`: for instance an
    /// attribute or its property set. The first matching entry decides (MS-ADTS 5.1.3.3.4). A conditional entry may or
    /// may not apply, so the result is certain only when the entries after it agree with it.
    pub(crate) fn check_access(&self, token: &BTreeSet<Sid>, mask: u32, objects: &[Uuid]) -> AccessDecision {
        let Some(entries) = &self.0 else { return AccessDecision::Allowed };
        let matches = |entry: &&AclEntry| {
            entry.applies() && entry.is_about(mask, objects) && token.contains(&entry.sid)
        };
        let mut may_allow = false;
        let mut may_deny = false;
        for entry in entries.iter().filter(matches) {
            if !entry.is_conditional {
                return match (entry.allows, may_allow, may_deny) {
                    (true, _, false) => AccessDecision::Allowed,
                    (false, false, _) => AccessDecision::Denied,
                    (true, _, true) | (false, true, _) => AccessDecision::Conditional,
                };
            }
            if entry.allows { may_allow = true } else { may_deny = true }
        }
        if may_allow { AccessDecision::Conditional } else { AccessDecision::Denied }
    }
}

impl AclEntry {
    /// Whether it is for the object itself, and not only for those below it.
    pub(super) fn applies(&self) -> bool {
        self.flags & INHERIT_ONLY == 0
    }

    pub(super) fn is_inherited(&self) -> bool {
        self.flags & INHERITED != 0
    }

    pub(super) fn is_inheritable(&self) -> bool {
        self.flags & CONTAINER_INHERIT != 0
    }

    pub(super) fn is_about(&self, mask: u32, objects: &[Uuid]) -> bool {
        self.mask & (mask | GENERIC_ALL) != 0
            && self.object.is_none_or(|for_object| objects.contains(&for_object))
    }

    pub(super) fn grants(&self, mask: u32, objects: &[Uuid]) -> bool {
        self.allows && self.is_about(mask, objects)
    }

    /// Samba grants whatever is asked as soon as an object entry with extended rights matches.
    pub(super) fn widen_for_samba(&mut self) {
        if self.allows && self.is_object && self.mask & CONTROL_ACCESS != 0 {
            self.mask |= WRITE_PROPERTY | WRITE_DAC | WRITE_OWNER;
        }
    }

    pub(super) fn surely_denies(&self) -> bool {
        !self.allows && !self.is_conditional
    }

    /// Apart from where it applies.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        *self == Self { flags: self.flags, is_object: self.is_object, ..other.clone() }
    }

    pub(super) fn is_full_control(&self) -> bool {
        const ALL: u32 = CONTROL_ACCESS | WRITE_PROPERTY | WRITE_DAC | WRITE_OWNER;
        self.object.is_none() && (self.mask & GENERIC_ALL != 0 || self.mask & ALL == ALL)
    }

    /// Returns `Some(None)` for an entry of a kind that grants nothing (audit).
    fn parse(bytes: &[u8]) -> Option<Option<Self>> {
        let kind = *bytes.first()?;
        let flags = *bytes.get(1)?;
        let (allows, is_object, is_conditional) = match kind {
            ACCESS_ALLOWED_ACE_TYPE => (true, false, false),
            ACCESS_DENIED_ACE_TYPE => (false, false, false),
            ACCESS_ALLOWED_OBJECT_ACE_TYPE => (true, true, false),
            ACCESS_DENIED_OBJECT_ACE_TYPE => (false, true, false),
            ACCESS_ALLOWED_CALLBACK_ACE_TYPE => (true, false, true),
            ACCESS_DENIED_CALLBACK_ACE_TYPE => (false, false, true),
            ACCESS_ALLOWED_CALLBACK_OBJECT_ACE_TYPE => (true, true, true),
            ACCESS_DENIED_CALLBACK_OBJECT_ACE_TYPE => (false, true, true),
            _ => return Some(None),
        };
        let mask = u32_at(bytes, 4)?;
        let mut offset = 8;
        let mut object = None;
        if is_object {
            let object_flags = u32_at(bytes, 8)?;
            if object_flags & 1 != 0 {
                object = Some(Uuid::from_bytes_le(bytes.get(12..28)?.try_into().ok()?));
            }
            // A second GUID names the class that inherits the entry, which the access check ignores.
            offset = 12 + 16 * usize::try_from((object_flags & 3).count_ones()).ok()?;
        }
        // Revision, number of parts, six bytes of authority, and four for each part (MS-DTYP 2.4.2.2).
        let length = 8 + 4 * usize::from(*bytes.get(offset + 1)?);
        let sid = bytes.get(offset..offset + length)?.to_vec();
        Some(Some(Self { flags, allows, is_object, is_conditional, mask, object, sid }))
    }
}

fn u16_at(bytes: &[u8], offset: usize) -> Option<u16> {
    bytes.get(offset..offset + 2)?.try_into().ok().map(u16::from_le_bytes)
}

fn u32_at(bytes: &[u8], offset: usize) -> Option<u32> {
    bytes.get(offset..offset + 4)?.try_into().ok().map(u32::from_le_bytes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const RIGHT: Uuid = Uuid::from_u128(1);
    const USER: Uuid = Uuid::from_u128(2);

    fn sid(last: u8) -> Sid {
        vec![1, 1, 0, 0, 0, 0, 0, 5, last, 0, 0, 0]
    }

    fn entry(kind: u8, flags: u8, mask: u32, object: Option<Uuid>, class: Option<Uuid>, who: u8) -> Vec<u8> {
        let mut body = mask.to_le_bytes().to_vec();
        if [5, 6, 11, 12].contains(&kind) {
            let object_flags = u32::from(object.is_some()) | (u32::from(class.is_some()) << 1);
            body.extend(object_flags.to_le_bytes());
            body.extend(object.iter().chain(&class).flat_map(Uuid::to_bytes_le));
        }
        body.extend(sid(who));
        let size = u16::try_from(body.len() + 4).unwrap().to_le_bytes();
        [vec![kind, flags], size.to_vec(), body].concat()
    }

    fn descriptor(entries: &[Vec<u8>]) -> Vec<u8> {
        let content = entries.concat();
        let size = u16::try_from(content.len() + 8).unwrap().to_le_bytes();
        let count = u16::try_from(entries.len()).unwrap().to_le_bytes();
        let acl = [&[4, 0][..], &size, &count, &[0, 0], &content].concat();
        let head = [&[1, 0, 4, 0x80][..], &[0; 12], &20_u32.to_le_bytes()].concat();
        [head, acl].concat()
    }

    fn grant(entries: &[Vec<u8>]) -> AccessDecision {
        let token = BTreeSet::from([sid(7), sid(11)]);
        SecurityDescriptor::parse(&descriptor(entries)).unwrap().check_access(
            &token,
            CONTROL_ACCESS,
            &[RIGHT],
        )
    }

    fn check_access(entries: &[Vec<u8>]) -> bool {
        grant(entries) == AccessDecision::Allowed
    }

    #[test]
    fn an_entry_with_a_condition_cannot_be_judged_unless_what_follows_says_the_same() {
        let of = |kind| entry(kind, 0, CONTROL_ACCESS, None, None, 7);
        let allow = of(0);
        let deny = of(1);
        for (conditional, plain, other) in [(of(9), &allow, &deny), (of(10), &deny, &allow)] {
            assert_eq!(grant(&[conditional.clone(), other.clone()]), AccessDecision::Conditional);
            let same = if plain == &allow { AccessDecision::Allowed } else { AccessDecision::Denied };
            assert_eq!(grant(&[conditional.clone(), plain.clone()]), same);
            assert_eq!(grant(&[plain.clone(), conditional]), same, "the first entry decides");
        }
        assert_eq!(grant(&[of(11)]), AccessDecision::Conditional);
        assert_eq!(grant(&[of(12)]), AccessDecision::Denied);
        assert_eq!(grant(&[of(9), of(10), allow]), AccessDecision::Conditional);
        assert_eq!(
            grant(&[entry(9, 0, CONTROL_ACCESS, None, None, 8)]),
            AccessDecision::Denied,
            "the entry of another account"
        );
    }

    #[test]
    fn an_entry_grants_its_right_to_its_owner() {
        let right = Some(RIGHT);
        let user = Some(USER);
        let other = Some(Uuid::from_u128(9));
        assert!(check_access(&[entry(5, 0, CONTROL_ACCESS, right, user, 7)]));
        for object in [right, None] {
            assert!(
                check_access(&[entry(5, 0, CONTROL_ACCESS, object, other, 7)]),
                "whichever class inherits it"
            );
        }
        assert!(
            check_access(&[entry(5, 0x12, CONTROL_ACCESS, right, None, 11)]),
            "inherited, or for children too"
        );
        assert!(check_access(&[entry(0, 0, CONTROL_ACCESS, None, None, 7)]), "every extended right");
        assert!(check_access(&[entry(0, 0, GENERIC_ALL, None, None, 7)]));
        for no in [
            entry(5, 0, CONTROL_ACCESS, other, None, 7),
            entry(5, INHERIT_ONLY, CONTROL_ACCESS, right, user, 7),
            entry(5, 0, CONTROL_ACCESS, right, user, 8),
            entry(5, 0, DELETE_CHILD, right, user, 7),
            entry(9, 0, CONTROL_ACCESS, None, None, 7),
        ] {
            assert!(!check_access(&[no]));
        }
        assert!(!check_access(&[]));
    }

    #[test]
    fn the_first_entry_for_a_right_decides() {
        let allow = entry(5, 0, CONTROL_ACCESS, Some(RIGHT), None, 7);
        let deny = entry(1, 0, CONTROL_ACCESS, None, None, 11);
        assert!(!check_access(&[deny.clone(), allow.clone()]));
        assert!(check_access(&[allow, deny]));
    }

    #[test]
    fn an_attribute_is_granted_by_itself_or_by_its_set() {
        let token = BTreeSet::from([sid(7)]);
        let set = Uuid::from_u128(3);
        for (object, expected) in [
            (RIGHT, AccessDecision::Allowed),
            (set, AccessDecision::Allowed),
            (Uuid::from_u128(9), AccessDecision::Denied),
        ] {
            let dacl = descriptor(&[entry(5, 0, READ_PROPERTY, Some(object), Some(USER), 7)]);
            let dacl = SecurityDescriptor::parse(&dacl).unwrap();
            assert_eq!(dacl.check_access(&token, READ_PROPERTY, &[RIGHT, set]), expected, "{object}");
        }
    }

    #[test]
    fn a_descriptor_without_a_list_grants_every_right() {
        let none = [&[1, 0, 0, 0x80][..], &[0; 16]].concat();
        assert!(
            SecurityDescriptor::parse(&none).unwrap().check_access(
                &BTreeSet::new(),
                CONTROL_ACCESS,
                &[RIGHT]
            ) == AccessDecision::Allowed
        );
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_without_a_panic(bytes in any::<Vec<u8>>(), cut in any::<prop::sample::Index>()) {
            SecurityDescriptor::parse(&bytes);
            let whole = descriptor(&[entry(5, 0, 1, Some(RIGHT), Some(USER), 7), bytes]);
            let cut = cut.index(whole.len());
            SecurityDescriptor::parse(&whole[..cut]);
        }
    }
}

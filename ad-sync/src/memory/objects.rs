//! The groups and OUs of a domain, each with an id that outlives its name.

use passquorum_domain::directory::{DistinguishedName, NormalizedDn, ObjectGuid};
use passquorum_domain::ports::ObjectKind;
use sha2::{Digest as _, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// What an administrator does in a directory.
#[derive(Debug, Clone)]
pub enum DirectoryEvent {
    CreateOu(DistinguishedName),
    /// Its members are users or groups.
    CreateGroup {
        dn: DistinguishedName,
        members: Vec<DistinguishedName>,
    },
    /// Renames or moves a user, a group, or an OU with all that is in it.
    Rename {
        from: DistinguishedName,
        to: DistinguishedName,
    },
    /// Deletes a group or an empty OU.
    Delete(DistinguishedName),
}

struct TreeObject {
    id: ObjectGuid,
    dn: DistinguishedName,
    kind: ObjectKind,
    /// The groups that it is a direct member of.
    groups: Vec<DistinguishedName>,
}

#[derive(Default)]
pub struct ObjectTree {
    objects: BTreeMap<NormalizedDn, TreeObject>,
    /// The names that a rename or a deletion has freed.
    former_names: Vec<DistinguishedName>,
    /// Objects that the access account cannot read.
    pub hidden: Vec<DistinguishedName>,
    /// Whether a name that no object ever had counts as an empty object without an id. Tests then need not create all that they name.
    pub assumes_objects: bool,
}

impl ObjectTree {
    /// Adds an object and the OUs above it, unless they exist. The id follows from the name and the number of earlier events, so that
    /// it is the same in each process and each run, and differs for a namesake.
    pub fn add(&mut self, dn: &DistinguishedName, kind: ObjectKind) {
        let key = dn.normalized();
        if self.objects.contains_key(&key) {
            return;
        }
        let digest: [u8; 32] =
            Sha256::digest(format!("{} {dn}", self.former_names.len()).to_lowercase()).into();
        let id = ObjectGuid(digest.first_chunk().copied().unwrap_or_default());
        self.add_parents(dn);
        self.objects.insert(key, TreeObject { id, dn: dn.clone(), kind, groups: Vec::new() });
    }

    pub(crate) fn add_parents(&mut self, dn: &DistinguishedName) {
        // Normalising a name costs more than looking for its exact spelling.
        if let Some(parent) = dn.parent()
            && self.objects.values().all(|object| object.dn.as_str() != parent.as_str())
        {
            self.add(&parent, ObjectKind::Ou);
        }
    }

    /// Makes `inner` a member of `outer`, if the tree has it.
    pub fn nest(&mut self, inner: &DistinguishedName, outer: &DistinguishedName) {
        if let Some(object) = self.objects.get_mut(&inner.normalized()) {
            object.groups.push(outer.clone());
        }
    }

    pub(super) fn rename(&mut self, from: &DistinguishedName, to: &DistinguishedName) {
        for mut object in std::mem::take(&mut self.objects).into_values() {
            for dn in object.groups.iter_mut().chain([&mut object.dn]) {
                follow_rename(dn, from, to);
            }
            self.objects.insert(object.dn.normalized(), object);
        }
        self.former_names.push(from.clone());
        self.add_parents(to);
    }

    pub(super) fn delete(&mut self, dn: &DistinguishedName) {
        self.objects.remove(&dn.normalized());
        for object in self.objects.values_mut() {
            object.groups.retain(|group| !group.is_same(dn));
        }
        self.former_names.push(dn.clone());
    }

    fn is_visible(&self, dn: &DistinguishedName) -> bool {
        !self.hidden.iter().any(|hidden| hidden.is_same(dn))
    }

    /// Whether the access account finds an object of this kind, or of any.
    pub(super) fn contains(&self, dn: &DistinguishedName, kind: Option<ObjectKind>) -> bool {
        let is_assumed = self.assumes_objects && !self.former_names.iter().any(|former| dn.is_within(former));
        let has_kind = |object: &TreeObject| kind.is_none_or(|kind| kind == object.kind);
        self.is_visible(dn) && (is_assumed || self.objects.get(&dn.normalized()).is_some_and(has_kind))
    }

    pub(super) fn id_of(&self, dn: &DistinguishedName) -> Option<ObjectGuid> {
        self.objects.get(&dn.normalized()).filter(|_| self.is_visible(dn)).map(|object| object.id)
    }

    pub(super) fn name_of(&self, id: ObjectGuid) -> Option<&DistinguishedName> {
        self.objects
            .values()
            .find(|object| object.id == id && self.is_visible(&object.dn))
            .map(|object| &object.dn)
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = &DistinguishedName> {
        self.objects.values().filter(|object| object.kind == ObjectKind::Group).map(|object| &object.dn)
    }

    /// These groups and all that contain them.
    pub(super) fn expand(&self, groups: &[DistinguishedName]) -> BTreeSet<NormalizedDn> {
        let mut found = BTreeSet::new();
        let mut pending: Vec<_> = groups.iter().map(DistinguishedName::normalized).collect();
        while let Some(key) = pending.pop() {
            if let Some(group) = self.objects.get(&key)
                && found.insert(key)
            {
                pending.extend(group.groups.iter().map(DistinguishedName::normalized));
            }
        }
        found
    }
}

/// Updates a name that is at or below `from`.
pub(super) fn follow_rename(dn: &mut DistinguishedName, from: &DistinguishedName, to: &DistinguishedName) {
    let renamed = std::iter::successors(Some(dn.clone()), DistinguishedName::parent)
        .find(|ancestor| ancestor.is_same(from))
        .and_then(|ancestor| dn.as_str().strip_suffix(ancestor.as_str()).map(|start| format!("{start}{to}")))
        .and_then(|name| DistinguishedName::parse(&name).ok());
    if let Some(renamed) = renamed {
        *dn = renamed;
    }
}

//! A directory in memory that evaluates the client's filters and can fail at a chosen write.

use super::DOMAIN;
use crate::directory::{
    ClientDirectory, ClientDirectoryError, ClientEntry, ClientSearch, ClientSearchScope, escape_filter_value,
};
use std::collections::BTreeMap;

type Object = BTreeMap<String, Vec<Vec<u8>>>;

/// How a write fails.
#[derive(Debug, Clone, Copy)]
pub(super) enum Failure {
    NotDone,
    AnswerLost,
}

#[derive(Default)]
pub(super) struct Memory {
    objects: BTreeMap<String, Object>,
    pub(super) writes: usize,
    /// The value of `writes` at which a write fails.
    pub(super) fails: Option<(usize, Failure)>,
    pub(super) is_down: bool,
    /// Runs at each write.
    pub(super) on_write: Option<Box<dyn Fn()>>,
}

impl Memory {
    pub(super) fn new() -> Self {
        let mut memory = Self::default();
        memory.set("", "defaultNamingContext", &[DOMAIN]);
        memory
    }

    pub(super) fn set(&mut self, dn: &str, attribute: &str, values: &[impl AsRef<[u8]>]) {
        let values = values.iter().map(|value| value.as_ref().to_vec()).collect();
        self.objects.entry(dn.to_owned()).or_default().insert(attribute.to_owned(), values);
    }

    pub(super) fn remove(&mut self, dn: &str) {
        self.objects.remove(dn);
    }

    pub(super) fn entry(&self, dn: &str) -> ClientEntry {
        ClientEntry::new(dn.to_owned(), self.objects.get(dn).cloned().unwrap_or_default())
    }

    pub(super) fn texts(&self, dn: &str, attribute: &str) -> Vec<String> {
        self.entry(dn).texts(attribute).map(str::to_owned).collect()
    }

    /// The client's filters are one condition, or several that must all hold.
    fn matches(&self, dn: &str, filter: &str) -> bool {
        let conditions = filter.strip_prefix("(&").map_or(filter, |all| all.strip_suffix(')').unwrap());
        conditions[1..conditions.len() - 1].split(")(").all(|condition| {
            match condition.split_once('=').unwrap() {
                ("objectClass", "*") => true,
                (attribute, expected) => self.entry(dn).values(attribute).any(|value| same(value, expected)),
            }
        })
    }
}

fn same(value: &[u8], expected: &str) -> bool {
    escape_filter_value(value).eq_ignore_ascii_case(expected)
}

impl ClientDirectory for Memory {
    fn search(&mut self, search: ClientSearch<'_>) -> Result<Vec<ClientEntry>, ClientDirectoryError> {
        if self.is_down {
            return Err(ClientDirectoryError("no controller answers".to_owned()));
        }
        let is_in_scope = |dn: &&String| match search.scope {
            ClientSearchScope::Object => dn.eq_ignore_ascii_case(search.base),
            ClientSearchScope::Children => {
                dn.split_once(',').is_some_and(|(_, parent)| parent == search.base)
            }
            ClientSearchScope::Subtree => dn.ends_with(search.base),
        };
        let found = self.objects.keys().filter(is_in_scope).filter(|dn| self.matches(dn, search.filter));
        let is_requested = |(name, _): &(String, _)| search.attributes.contains(&name.as_str());
        Ok(found
            .map(|dn| ClientEntry::new(dn.clone(), self.objects[dn].clone().into_iter().filter(is_requested)))
            .collect())
    }

    fn write_keywords(
        &mut self,
        dn: &str,
        class: &str,
        keywords: &[String],
    ) -> Result<(), ClientDirectoryError> {
        assert!(!keywords.is_empty() && keywords.iter().all(|keyword| keyword.len() <= 256));
        self.on_write.iter().for_each(|run| run());
        let failure = self.fails.filter(|(at, _)| *at == self.writes).map(|(_, failure)| failure);
        self.writes += 1;
        if !matches!(failure, Some(Failure::NotDone)) {
            self.set(dn, "serviceClassName", &[class]);
            // A controller keeps no order.
            self.set(dn, "keywords", &keywords.iter().rev().collect::<Vec<_>>());
        }
        failure.map_or(Ok(()), |failure| Err(ClientDirectoryError(format!("{failure:?}"))))
    }
}

#[test]
fn a_value_cannot_change_a_filter() {
    assert_eq!(escape_filter_value("a*)(b=\\\0ü"), r"a\2a\29\28b\3d\5c\00\c3\bc");
}

#[test]
fn a_guid_is_read_in_the_byte_order_of_active_directory() {
    let stored = b"\x33\x22\x11\x00\x55\x44\x77\x66\x88\x99\xaa\xbb\xcc\xdd\xee\xff";
    let guid = |bytes: &[u8]| {
        ClientEntry::new(String::new(), [("OBJECTGUID".to_owned(), vec![bytes.to_vec()])]).guid()
    };
    assert_eq!(guid(stored), Some(super::LAPTOP));
    assert_eq!(guid(&stored[1..]), None);
}

//! What a declaration says about a table, and the mutable access to its rows, which marks their cells.

use super::{CellKey, RealmState, StateCell};
use crate::types::document::JsonDocument;
use crate::types::ids::KeyedHash;
use crate::types::time::Timestamp;
use imbl::OrdMap;
use std::sync::Arc;

pub(super) type CellKeys<'a> = Box<dyn Iterator<Item = CellKey> + Send + 'a>;

/// The declaration of a table. A single value has the key `()`.
pub(super) struct Table<K: 'static, V: 'static> {
    pub(super) cell_key: fn(K) -> CellKey,
    pub(super) format: CellFormat<V>,
    /// Empty if only a command removes a row.
    pub(super) expiry: &'static [RowExpiry<K, V>],
    pub(super) on_restore: OnRestore<V>,
}

/// How a row is stored.
pub(super) struct CellFormat<V> {
    pub(super) write: fn(&V) -> StateCell,
    pub(super) read: fn(StateCell) -> Option<V>,
}

/// What ends a row, other than a command.
pub(super) enum RowExpiry<K, V> {
    /// A sweep removes the rows for which this holds.
    When(fn(&V, Timestamp) -> bool),
    /// This step of a sweep has a rule of its own.
    Step(SweepStep),
    /// The row may last until this user leaves.
    WithUser(fn(&K) -> KeyedHash),
}

/// The steps of a sweep. All releases must take them in this order: some write to the audit, and some read what an earlier one left.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SweepStep {
    Tickets,
    Keys,
    Requests,
    /// Before the expired rows: a call has ended with its run's session.
    Calls,
    /// Removes by [`RowExpiry::When`].
    ExpiredRows,
    Trust,
    PasswordRecords,
    BulkTasks,
    Outbox,
}

/// What the start of an epoch does to a row.
pub(super) enum OnRestore<V> {
    Keep,
    /// Keeps the rows for which this holds in the restored state.
    KeepIf(fn(&V, &RealmState) -> bool),
    /// Removes it, also after a rollback: a code or token that was used since the state was copied must not be valid again.
    Void,
    /// The epoch may change or remove it.
    Rewrite,
}

impl<K: Ord + Clone + Send + Sync, V: Clone + Send + Sync> Table<K, V> {
    pub(super) fn keys<'a>(&'a self, rows: &'a OrdMap<K, V>) -> CellKeys<'a> {
        Box::new(rows.keys().cloned().map(self.cell_key))
    }

    pub(super) fn expired_keys<'a>(&'a self, rows: &'a OrdMap<K, V>, at: Timestamp) -> CellKeys<'a> {
        for expiry in self.expiry {
            if let RowExpiry::When(is_expired) = expiry {
                let expired = rows.iter().filter(move |(_, row)| is_expired(row, at));
                return Box::new(expired.map(|(key, _)| (self.cell_key)(key.clone())));
            }
        }
        Box::new(std::iter::empty())
    }

    pub(super) fn users<'a>(
        &'a self,
        rows: &'a OrdMap<K, V>,
    ) -> Box<dyn Iterator<Item = KeyedHash> + Send + 'a> {
        for expiry in self.expiry {
            if let RowExpiry::WithUser(user) = expiry {
                return Box::new(rows.keys().map(user));
            }
        }
        Box::new(std::iter::empty())
    }

    pub(super) fn sweep_steps(&self) -> impl Iterator<Item = SweepStep> {
        self.expiry.iter().filter_map(|expiry| match expiry {
            RowExpiry::When(_) => Some(SweepStep::ExpiredRows),
            RowExpiry::Step(step) => Some(*step),
            RowExpiry::WithUser(_) => None,
        })
    }

    pub(super) fn is_voided(&self) -> bool {
        matches!(self.on_restore, OnRestore::Void)
    }

    pub(super) fn survives_restore(&self, row: &V, restored: &RealmState) -> bool {
        match self.on_restore {
            OnRestore::Keep => true,
            OnRestore::KeepIf(is_kept) => is_kept(row, restored),
            OnRestore::Void | OnRestore::Rewrite => false,
        }
    }
}

/// What a variant of [`StateCell`] holds for a row of type `V`.
pub(super) trait CellContent<V> {
    fn from_row(row: &V) -> Self;
    fn into_row(self) -> V;
}

impl<V: Clone> CellContent<V> for V {
    fn from_row(row: &V) -> Self {
        row.clone()
    }

    fn into_row(self) -> V {
        self
    }
}

impl<V: Clone> CellContent<V> for JsonDocument<V> {
    fn from_row(row: &V) -> Self {
        Self(row.clone())
    }

    fn into_row(self) -> V {
        self.0
    }
}

impl<V: Clone> CellContent<Arc<V>> for V {
    fn from_row(row: &Arc<V>) -> Self {
        V::clone(row)
    }

    fn into_row(self) -> Arc<V> {
        Arc::new(self)
    }
}

/// The field of a single value.
pub(super) trait Slot<V>: From<V> {
    /// `None` while the value has no cell.
    fn stored(&self) -> Option<&V>;
}

impl<V> Slot<V> for Option<V> {
    fn stored(&self) -> Option<&V> {
        self.as_ref()
    }
}

impl<T> Slot<Self> for Arc<Vec<T>> {
    fn stored(&self) -> Option<&Self> {
        self.first().map(|_| self)
    }
}

/// Data that is derived from a table's rows, and not stored.
pub(super) trait Index<K, V> {
    fn add_row(&mut self, key: &K, row: &V);
    fn remove_row(&mut self, key: &K, row: &V);
}

/// Mutable access to a table. Each method marks the cell that it may change.
pub(super) struct TableMut<'a, K, V, I> {
    rows: &'a mut OrdMap<K, V>,
    /// A tuple of the table's indexes.
    index: I,
    cell_key: fn(K) -> CellKey,
    touched: &'a mut Vec<CellKey>,
}

impl<K, V> Index<K, V> for () {
    fn add_row(&mut self, _: &K, _: &V) {}
    fn remove_row(&mut self, _: &K, _: &V) {}
}

impl<K, V, I: Index<K, V>> Index<K, V> for (&mut I,) {
    fn add_row(&mut self, key: &K, row: &V) {
        self.0.add_row(key, row);
    }

    fn remove_row(&mut self, key: &K, row: &V) {
        self.0.remove_row(key, row);
    }
}

impl<'a, K: Ord + Clone, V: Clone, I: Index<K, V>> TableMut<'a, K, V, I> {
    pub(super) fn new(
        rows: &'a mut OrdMap<K, V>,
        index: I,
        cell_key: fn(K) -> CellKey,
        touched: &'a mut Vec<CellKey>,
    ) -> Self {
        Self { rows, index, cell_key, touched }
    }

    pub(super) fn insert(mut self, key: K, row: V) -> Option<V> {
        if let Some(former) = self.rows.get(&key) {
            self.index.remove_row(&key, former);
        }
        self.index.add_row(&key, &row);
        self.touched.push((self.cell_key)(key.clone()));
        self.rows.insert(key, row)
    }

    pub(super) fn remove(mut self, key: &K) -> Option<V> {
        let row = self.rows.remove(key)?;
        self.index.remove_row(key, &row);
        self.touched.push((self.cell_key)(key.clone()));
        Some(row)
    }
}

/// An index would miss a change in place.
impl<'a, K: Ord + Clone, V: Clone> TableMut<'a, K, V, ()> {
    pub(super) fn get_mut(self, key: &K) -> Option<&'a mut V> {
        let row = self.rows.get_mut(key)?;
        self.touched.push((self.cell_key)(key.clone()));
        Some(row)
    }

    pub(super) fn get_or_default(self, key: K) -> &'a mut V
    where
        V: Default,
    {
        self.touched.push((self.cell_key)(key.clone()));
        self.rows.entry(key).or_default()
    }
}

//! The macros that turn the declaration of the tables into the state, its cells and its mutable access.

/// The format of a row that is written as the first variant of `StateCell`, and also read from the others.
macro_rules! cell {
    ($variant:ident $(| $older:ident)*) => {
        CellFormat {
            write: |row| StateCell::$variant(CellContent::from_row(row)),
            read: |cell| match cell {
                StateCell::$variant(content) => Some(content.into_row()),
                $(StateCell::$older(content) => Some(content.into_row()),)*
                _ => None,
            },
        }
    };
}

/// The key of a row, as a type, a value or a pattern: a tuple if it has several parts.
macro_rules! key {
    ($part:tt) => { $part };
    ($($part:tt),+) => { ($($part),+) };
}

/// A value is `field: Type as CellKey => Row, format, expiry, restore;` and a table is
/// `field: CellKey(key: Type) => Row, format, expiry, restore;` with an optional `index field: Type` at its end.
macro_rules! tables {
    (
        values {$(
            $(#[$value_doc:meta])*
            $value:ident: $slot:ty as $value_key:ident => $value_row:ty,
            $value_format:expr, $value_expiry:expr, $value_restore:expr;
        )*}
        $(tables per_user: $is_per_user:literal {$(
            $(#[$doc:meta])*
            $table:ident: $key:ident($($part:ident: $part_type:ty),+) => $row:ty,
            $format:expr, $expiry:expr, $restore:expr $(, index $index:ident: $index_type:ty)?;
        )*})*
    ) => {
        /// The replicated state.
        #[derive(Debug, Clone, PartialEq, Eq, Default)]
        pub struct RealmState {
            $($(#[$value_doc])* pub(crate) $value: $slot,)*
            $($(
                $(#[$doc])* pub(crate) $table: OrdMap<key!($($part_type),+), $row>,
                $(pub(crate) $index: $index_type,)?
            )*)*
        }

        struct Tables {
            $($value: Table<(), $value_row>,)*
            $($($table: Table<key!($($part_type),+), $row>,)*)*
        }

        static TABLES: Tables = Tables {
            $($value: Table {
                cell_key: |()| CellKey::$value_key,
                format: $value_format,
                expiry: &$value_expiry,
                on_restore: $value_restore,
            },)*
            $($($table: Table {
                cell_key: |key!($($part),+)| CellKey::$key($($part),+),
                format: $format,
                expiry: &$expiry,
                on_restore: $restore,
            },)*)*
        };

        impl CellKey {
            /// Whether it is among [`RealmState::user_cell_keys`].
            #[must_use]
            pub fn is_user_cell(&self) -> bool {
                match self {
                    $(Self::$value_key => false,)*
                    $($(Self::$key(..) => $is_per_user,)*)*
                }
            }
        }

        impl RealmState {
            /// The content of one cell; `None` when it was removed.
            #[must_use]
            pub fn cell(&self, key: &CellKey) -> Option<StateCell> {
                match key.clone() {
                    $(CellKey::$value_key => self.$value.stored().map(TABLES.$value.format.write),)*
                    $($(CellKey::$key($($part),+) => {
                        self.$table.get(&key!($($part),+)).map(TABLES.$table.format.write)
                    })*)*
                }
            }

            /// Whether this state has the cell, and the epoch that made `restored` from it must have left the cell unchanged.
            #[must_use]
            pub fn survives_restore(&self, key: &CellKey, restored: &Self) -> bool {
                match key.clone() {
                    $(CellKey::$value_key => {
                        self.$value.stored().is_some_and(|row| TABLES.$value.survives_restore(row, restored))
                    })*
                    $($(CellKey::$key($($part),+) => {
                        let row = self.$table.get(&key!($($part),+));
                        row.is_some_and(|row| TABLES.$table.survives_restore(row, restored))
                    })*)*
                }
            }

            /// A state with only the users' cells. It shares their memory with this one.
            #[must_use]
            pub fn users_only(&self) -> Self {
                let mut state = Self::default();
                $(if $is_per_user {$(
                    state.$table.clone_from(&self.$table);
                    $(state.$index.clone_from(&self.$index);)?
                )*})*
                state
            }

            fn value_keys(&self) -> impl Iterator<Item = CellKey> {
                [$(self.$value.stored().map(|_| (TABLES.$value.cell_key)(())),)*].into_iter().flatten()
            }

            fn table_keys(&self, is_per_user: bool) -> Vec<CellKeys<'_>> {
                let mut keys = Vec::new();
                $(if is_per_user == $is_per_user {
                    keys.extend([$(TABLES.$table.keys(&self.$table),)*]);
                })*
                keys
            }

            fn expired_keys(&self, at: Timestamp) -> impl Iterator<Item = CellKey> {
                [$($(TABLES.$table.expired_keys(&self.$table, at),)*)*].into_iter().flatten()
            }

            fn voided_keys(&self) -> impl Iterator<Item = CellKey> {
                let values = [$(TABLES.$value.is_voided().then_some(CellKey::$value_key),)*];
                let tables = [$($(TABLES.$table.is_voided().then(|| TABLES.$table.keys(&self.$table)),)*)*];
                values.into_iter().flatten().chain(tables.into_iter().flatten().flatten())
            }

            fn lasting_users(&self) -> impl Iterator<Item = KeyedHash> {
                [$($(TABLES.$table.users(&self.$table),)*)*].into_iter().flatten()
            }

            fn sweep_steps() -> BTreeSet<SweepStep> {
                let mut steps = BTreeSet::new();
                $(steps.extend(TABLES.$value.sweep_steps());)*
                $($(steps.extend(TABLES.$table.sweep_steps());)*)*
                steps
            }
        }

        /// A module of its own, so that no other can reach the state behind these types.
        mod tracked {
            use super::*;

            /// A state that is read like any other, and changed only through [`Self::edit`].
            pub(super) struct TrackedState<'a> {
                state: &'a mut RealmState,
                touched: Vec<CellKey>,
            }

            impl std::ops::Deref for TrackedState<'_> {
                type Target = RealmState;

                fn deref(&self) -> &RealmState {
                    self.state
                }
            }

            impl<'a> TrackedState<'a> {
                pub(super) fn new(state: &'a mut RealmState) -> Self {
                    Self { state, touched: Vec::new() }
                }

                pub(super) fn edit(&mut self) -> StateEditor<'_> {
                    StateEditor { state: self.state, touched: &mut self.touched }
                }

                pub(super) fn into_touched(self) -> Vec<CellKey> {
                    self.touched
                }
            }

            /// Has a method for each value and table, which marks the cells that it gives access to.
            pub(super) struct StateEditor<'a> {
                state: &'a mut RealmState,
                touched: &'a mut Vec<CellKey>,
            }

            impl<'a> StateEditor<'a> {
                $(pub(super) fn $value(self) -> &'a mut $slot {
                    self.touched.push(CellKey::$value_key);
                    &mut self.state.$value
                })*

                $($(pub(super) fn $table(self) -> TableMut<'a, key!($($part_type),+), $row, ($(&'a mut $index_type,)?)> {
                    let index = ($(&mut self.state.$index,)?);
                    TableMut::new(&mut self.state.$table, index, TABLES.$table.cell_key, self.touched)
                })*)*

                /// `None` if the content does not belong to the key.
                pub(super) fn put_cell(self, key: CellKey, cell: StateCell) -> Option<()> {
                    match key {
                        $(CellKey::$value_key => *self.$value() = <$slot>::from((TABLES.$value.format.read)(cell)?),)*
                        $($(CellKey::$key($($part),+) => {
                            self.$table().insert(key!($($part),+), (TABLES.$table.format.read)(cell)?);
                        })*)*
                    }
                    Some(())
                }

                pub(super) fn remove_cell(self, key: CellKey) {
                    match key {
                        $(CellKey::$value_key => *self.$value() = <$slot>::default(),)*
                        $($(CellKey::$key($($part),+) => {
                            self.$table().remove(&key!($($part),+));
                        })*)*
                    }
                }
            }
        }
    };
}

pub(super) use {cell, key, tables};

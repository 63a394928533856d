//! Small records that a member stores beside its log, about itself and its peers. Each has its own envelope.
//!
//! Their keys in the log's engine are `N` and the name. A record that is written without a sync becomes durable with
//! the next durable write of the log. This module must not know the meaning of a record.

use std::fmt;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::codec::{self, PayloadKind};
use crate::engine::{Durability, KvEngine, MAX_VALUE_BYTES, WriteBatch};
use crate::error::StoreError;

const KEY_PREFIX: u8 = b'N';

/// The records of a member. Clones share them. The data directory stays locked until the last clone is dropped.
#[derive(Clone)]
pub struct MemberRecords(Arc<dyn KvEngine>);

impl fmt::Debug for MemberRecords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Records").finish_non_exhaustive()
    }
}

impl MemberRecords {
    pub(crate) fn new(engine: Arc<dyn KvEngine>) -> Self {
        Self(engine)
    }

    /// # Errors
    /// [`StoreError::Corrupt`] if the record is damaged or of another kind.
    pub fn read<T: DeserializeOwned>(&self, kind: PayloadKind, name: &str) -> Result<Option<T>, StoreError> {
        let Some(bytes) = self.0.get(&record_key(name))? else { return Ok(None) };
        let value = codec::decode(kind, &bytes);
        value.map(Some).map_err(|e| StoreError::corrupt("record", format!("{name}: {e}")))
    }

    /// Writes a record. With [`Durability::Buffered`] it becomes durable with the next durable write of the log.
    ///
    /// # Errors
    /// [`StoreError::Refused`] for a record that is too large, or the engine's error.
    pub fn write<T: Serialize>(
        &self,
        kind: PayloadKind,
        name: &str,
        value: &T,
        durability: Durability,
    ) -> Result<(), StoreError> {
        let bytes = codec::encode(kind, value)
            .map_err(|e| StoreError::Refused(format!("the record {name} cannot be stored: {e}")))?;
        if bytes.len() > MAX_VALUE_BYTES {
            return Err(StoreError::Refused(format!(
                "the record {name} of {} bytes is too large",
                bytes.len()
            )));
        }
        let mut batch = WriteBatch::default();
        batch.put(record_key(name), bytes);
        self.0.write(batch, durability)
    }
}

fn record_key(name: &str) -> Vec<u8> {
    let mut key = vec![KEY_PREFIX];
    key.extend_from_slice(name.as_bytes());
    key
}

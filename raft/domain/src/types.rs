//! Plain types that all other modules use: ids, times, addresses, bytes, sealed values, languages and error codes.

pub mod address;
pub mod blob;
pub mod document;
pub mod error_code;
pub mod feature_level;
pub mod ids;
pub mod language;
pub mod sealed;
pub mod storage_engine;
pub mod time;
pub mod translations;
pub mod utc;

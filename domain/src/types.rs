//! Plain types that all other modules use: ids, times, addresses, bytes, certificates, sealed values, languages, error codes and findings.

pub mod address;
pub mod blob;
pub mod certificates;
pub mod contact_kind;
pub mod document;
pub mod error_code;
pub mod feature_level;
pub mod finding;
pub mod finding_board;
pub mod finding_code;
mod finding_effect;
pub mod health_report;
pub mod ids;
pub mod language;
pub mod outcome_streak;
pub mod pasted_list;
pub mod sealed;
pub mod storage_engine;
pub mod time;
pub mod tls_failure;
pub mod translations;
pub mod utc;

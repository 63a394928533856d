//! Audit records in words for people, and in the formats of other systems.

pub mod audit_text;
pub mod note;
pub mod siem;

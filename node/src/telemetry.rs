//! What a node reports: its log, metrics, traces and health, for operators, monitoring and load balancers.

pub mod health;
pub mod log;
pub mod metrics;
pub mod otlp;

pub(crate) mod audit_log;
pub(crate) mod instrumented;
pub(crate) mod monitoring;
pub(crate) mod request_count;

mod component;
mod log_file;

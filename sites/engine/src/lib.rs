//! The work behind the sites: users prove who they are and help themselves, operators help them, and once a day the realm reminds users to
//! register.
//!
//! Reading order: [`ports`] is the interface to everything outside; [`visitor`] is who sends a request and what it carries; a [`run`] is a
//! workflow in progress, each step of which is an [`activity`]; [`self_service`] does the work of the Self-Service site, [`helpdesk`] that
//! of operators.
//!
//! Invariants: any node can take any step, since what a run has to know travels sealed with its visitor; no answer, log line or sealed
//! value holds a password or an answer in clear. This crate must not know pages or HTTP.

pub mod activity;
pub mod app;
pub mod approvals;
pub mod attempt;
pub mod audit;
pub mod bulk_task;
pub mod census;
pub mod configuration;
pub mod connected_systems;
pub mod contact_import;
pub mod contacts;
pub mod daily_tasks;
pub mod directory_check;
pub mod error;
pub mod first_password;
pub mod hashing;
pub mod helpdesk;
pub mod locale;
pub mod methods;
pub mod nodes;
pub mod notify;
pub mod offline;
mod outcomes;
pub mod passwords;
pub mod personal_data;
pub mod ports;
pub mod profile_tasks;
pub mod profiles;
pub mod reports;
pub mod request_log;
pub mod reset_ability;
pub mod run;
pub mod self_service;
pub mod settings;
pub mod staff;
pub mod survey;
pub mod tokens;
pub mod user_count;
pub mod user_methods;
pub mod users;
pub mod visitor;

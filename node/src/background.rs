//! A node's work apart from answering requests: while it leads it sends emails and webhook messages and looks after the
//! domain controllers. It runs administrators' scripts and commands in separate processes, makes backups, and keeps the history.

pub mod backup;
pub mod controllers;
pub(crate) mod directory_probe;
pub mod email;
pub mod epoch_watch;
pub mod extensions;
pub(crate) mod file_check;
pub mod handover;
pub mod history;
pub(crate) mod mirror_monitor;
pub(crate) mod outcome_streaks;
pub mod position_keeper;
pub(crate) mod readiness_probe;
pub(crate) mod rehearsal;
pub(crate) mod service_probe;
pub(crate) mod site_probe;
pub(crate) mod webhooks;

//! A node's work apart from answering requests: while it leads it sends emails and webhook messages and looks after the
//! domain controllers. It runs administrators' scripts and commands in separate processes, makes backups, and keeps the history.

pub mod backup;
pub mod controllers;
pub mod email;
pub mod extensions;
pub mod history;
pub(crate) mod webhooks;

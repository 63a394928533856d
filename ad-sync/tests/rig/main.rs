//! Tests the directories on real servers: Samba, OpenLDAP and 389. Needs root and `ops/rig/install.sh`.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/connections.rs"]
mod connections;
#[path = "../shared/ldaps.rs"]
mod ldaps;
#[path = "../shared/operator_search.rs"]
mod operator_search;
#[path = "../shared/people.rs"]
mod people;

mod connection_points;
mod container;
mod domain_controller;
mod events;
mod ldap_server;
mod logons;
mod markers;
mod memberships;
mod privileges;
mod relay;
mod results;
mod rights;
mod samba;
mod samba_faults;
mod standard;
mod takeovers;
mod two_controllers;
mod two_writers;
mod unix_accounts;
mod untidy;

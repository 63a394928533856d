//! Tests the demonstration directory, the mirror, and LDAP with stand-ins for a domain controller and for AD LDS.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/connections.rs"]
#[expect(dead_code, reason = "the other suite uses the rest")]
mod connections;
#[path = "../shared/ldaps.rs"]
mod ldaps;
#[path = "../shared/operator_search.rs"]
mod operator_search;
#[path = "../shared/people.rs"]
mod people;

mod ad_lds;
mod answers;
mod container;
mod demo;
mod failover;
mod fake_controller;
mod hostile;
mod lds_instance;
mod lds_requests;
mod locks;
mod mirror;
mod probe;
mod start_tls;
mod tls_failures;
mod windows;

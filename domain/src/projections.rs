//! What legacy clients and operators are shown: the realm in Active Directory, and findings about the cluster.

pub mod backups;
pub mod controllers;
pub mod expiries;
pub mod factors;
pub mod findings;
pub mod mail;
pub mod mirror;
pub mod points;
pub mod spare_voters;
pub mod tasks;
pub mod zones;

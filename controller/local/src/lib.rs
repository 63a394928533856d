//! What the programs on a domain controller share. The agent writes the [`file`](mod@file) of rules into the local
//! [`folder`]. Samba's check program and the Windows filter read it there, and both return the same [`verdict`].
//! All three log an [`event`] by its stable number.
//!
//! This code runs inside LSASS and inside Samba's transactions. It uses no network and waits for no other program.

pub mod event;
pub mod file;
#[cfg(any(test, feature = "fixtures"))]
pub mod fixtures;
pub mod folder;
pub mod verdict;

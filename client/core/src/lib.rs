//! What the clients for Linux and Windows share, and `passquorum computer diagnose` with them.
//!
//! Reading order: [`settings`]; [`connection_point`], [`site_selection`], [`target_url`] and [`proxy`] (the way to the site); [`sync`] (the
//! periodic work with the [`directory`]) and [`store`]; [`offline`] (the dialogue of offline reset) and
//! [`principal_names`]; [`reminder`]; [`language`] and [`texts`]; [`log`].
//!
//! It opens no socket, and reads no clock but for the log. A platform supplies a [`ClientPlatform`], a
//! [`directory::ClientDirectory`] and [`offline::CachedLogons`].

pub mod connection_point;
pub mod directory;
pub mod language;
pub mod log;
pub mod offline;
pub mod principal_names;
pub mod proxy;
pub mod qr;
pub mod reminder;
pub mod settings;
pub mod site_selection;
pub mod store;
pub mod sync;
pub mod target_url;
pub mod texts;

#[cfg(test)]
mod tests;

pub use passquorum_offline::challenge_state::ClockReading;
pub use passquorum_offline::code::{Challenge, ResponseCode};
pub use uuid::Uuid;

/// The computer's clocks and its source of secret random bytes.
pub trait ClientPlatform {
    /// # Errors
    /// When the system does not return them.
    fn now(&self) -> std::io::Result<ClockReading>;

    /// # Errors
    /// When the system returns none.
    fn fill_random(&self, bytes: &mut [u8]) -> std::io::Result<()>;
}

/// A client on one computer. It remembers nothing itself, so it can be made for each call.
#[derive(Clone, Copy)]
pub struct ClientContext<'a> {
    pub settings: &'a settings::ClientSettings,
    pub store: &'a store::ClientStore,
    pub platform: &'a dyn ClientPlatform,
    pub log: &'a log::ClientLog,
}

//! What the employees are like. All of it is assumed and not measured, so there are three sets of assumptions.

use blake2::digest::consts::U4;
use blake2::{Blake2b, Digest as _};

/// Percentages, except for `roles`.
#[derive(Clone, Copy)]
pub(super) struct Habits {
    /// How many are remote without a VPN, remote, without mailbox and phone, and without a phone.
    pub(super) roles: [u64; 4],
    pub(super) passkey: u64,
    pub(super) private_address: u64,
    pub(super) ignores_email: u64,
    /// To a client's reminder.
    pub(super) gives_in: u64,
    pub(super) finds_codes: u64,
    pub(super) loses_phone: u64,
    /// With the phone.
    pub(super) loses_passkey: u64,
    pub(super) has_manager: u64,
    pub(super) tries_vouching: u64,
    pub(super) voucher_answers: u64,
    /// Of the owners of a phone, those whose contact personnel has.
    pub(super) on_record: u64,
    /// In an invitation to that contact.
    pub(super) follows_link: u64,
}

impl Habits {
    const STATED: Self = Self {
        roles: [30, 37, 15, 15],
        passkey: 20,
        private_address: 70,
        ignores_email: 40,
        gives_in: 80,
        finds_codes: 60,
        loses_phone: 15,
        loses_passkey: 0,
        has_manager: 90,
        tries_vouching: 85,
        voucher_answers: 60,
        on_record: 80,
        follows_link: 40,
    };
    const HARDER: Self = Self {
        roles: [50, 50, 30, 20],
        passkey: 10,
        private_address: 50,
        ignores_email: 55,
        gives_in: 65,
        finds_codes: 40,
        loses_phone: 25,
        loses_passkey: 50,
        has_manager: 75,
        tries_vouching: 70,
        voucher_answers: 40,
        on_record: 60,
        follows_link: 25,
    };
    const EASIER: Self = Self {
        roles: [15, 35, 8, 7],
        passkey: 35,
        private_address: 80,
        ignores_email: 25,
        gives_in: 90,
        finds_codes: 70,
        loses_phone: 10,
        loses_passkey: 0,
        has_manager: 95,
        tries_vouching: 95,
        voucher_answers: 80,
        on_record: 90,
        follows_link: 55,
    };
    pub(super) const ALL: [(&str, Self); 3] =
        [("stated", Self::STATED), ("harder", Self::HARDER), ("easier", Self::EASIER)];
}

/// A second source of chance, so that every variant meets the same people and the same forgotten passwords.
#[derive(Clone, Copy)]
pub(super) struct Fate(pub(super) u64);

impl Fate {
    pub(super) fn decides(
        self,
        habit: &str,
        percent: u64,
        person: usize,
        occasion: impl std::fmt::Debug,
    ) -> bool {
        let digest = Blake2b::<U4>::digest(format!("{} {habit} {person} {occasion:?}", self.0));
        u64::from(u32::from_be_bytes(digest.into())) % 100 < percent
    }
}

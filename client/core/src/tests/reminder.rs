//! Whether a user must register, and when the reminder is due.

use super::{ACCOUNT, DAY, Memory, POINTS};
use crate::reminder::RegistrationStatus::{self, MustRegister, NotListed};
use crate::reminder::read_registration;
use crate::settings::ClientSettings;
use std::time::Duration;

fn add(directory: &mut Memory, dn: &str, keywords: &[&str]) {
    directory.set(dn, "objectClass", &["serviceConnectionPoint"]);
    directory.set(dn, "keywords", keywords);
}

/// The realms `r` and `s` have written their points at the beginning of 1970.
fn domain() -> Memory {
    let mut directory = Memory::new();
    for realm in ["r", "s"] {
        let keywords = [
            "CONFIGURATION.SERVER_URLS=https://pw.example/",
            "CONFIGURATION.TIME_STAMP=1970-01-01T00:00:00Z",
            &format!("passquorum.realm={realm}"),
        ];
        add(&mut directory, &format!("CN={realm},{POINTS}"), &keywords);
    }
    directory
}

fn with_marker(parent: &str) -> Memory {
    let mut directory = domain();
    add(&mut directory, &format!("CN=marker,{parent}"), &["passquorum.reminder", "passquorum.realm=r"]);
    directory
}

fn status(mut directory: Memory, realm: Option<&str>, seconds: u64) -> RegistrationStatus {
    read_registration(&mut directory, realm, Duration::from_secs(seconds)).unwrap()
}

#[test]
fn a_user_who_can_read_a_marker_must_register() {
    assert_eq!(status(with_marker(POINTS), None, 0), MustRegister);
    assert_eq!(status(with_marker(POINTS), Some("R"), DAY), MustRegister);
}

#[test]
fn a_realm_without_markers_and_a_domain_without_a_realm_remind_nobody() {
    assert_eq!(status(domain(), None, 0), NotListed);
    assert_eq!(status(Memory::new(), None, 0), NotListed);
}

#[test]
fn a_marker_below_an_account_of_another_realm_or_of_a_silent_realm_is_ignored() {
    assert_eq!(status(with_marker(ACCOUNT), None, 0), NotListed);
    assert_eq!(status(with_marker(POINTS), Some("s"), 0), NotListed);
    assert_eq!(status(with_marker(POINTS), None, DAY + 1), NotListed);
}

#[test]
fn the_settings_give_the_interval_of_reminders() {
    let interval = |settings| ClientSettings::parse(settings).unwrap().reminders;
    assert_eq!(interval(""), Some(Duration::from_mins(5)));
    assert_eq!(interval("ToastRecurrenceMinutes = 60"), Some(Duration::from_hours(1)));
    assert_eq!(interval("ToastEnabled = false\nToastRecurrenceMinutes = 60"), None);
}

//! Remembering the site, enrolling, and changing keys.

use super::directory::Failure;
use super::*;
use crate::offline::OfflineResetError;
use crate::store::ClientStoreError;
use proptest::prelude::*;
use std::assert_matches;
use std::fs;

impl World {
    fn realm(&self) -> String {
        self.laptop.client().enrolment_status().unwrap().unwrap().realm
    }

    fn assert_settled_on(&mut self, key: u8) {
        let status = self.laptop.client().enrolment_status().unwrap().unwrap();
        assert_eq!(status.keys.realm, realm_key(key).public_key());
        assert_eq!(self.published().unwrap().keys, [status.keys]);
        assert!(self.realm_can_answer());
    }
}

#[test]
fn a_computer_enrols_once_and_then_writes_once_a_day() {
    let mut world = World::enrolled();
    world.assert_settled_on(1);
    let status = world.laptop.client().enrolment_status().unwrap().unwrap();
    assert_eq!((status.computer.as_str(), status.guid), ("LAPTOP7", LAPTOP));
    assert_eq!(world.directory.texts(ENROLMENT, "serviceClassName"), ["passquorum offline reset"]);
    world.pass(DAY - 1);
    assert_eq!((world.sync().unwrap(), world.directory.writes), (SyncOutcome::Unchanged, 1));
    world.pass(1);
    assert_eq!((world.sync().unwrap(), world.directory.writes), (SyncOutcome::Unchanged, 2));
    assert_eq!(world.published().unwrap().last_seen, world.laptop.hardware.now.calendar);
    world.laptop.client().sync(&mut world.directory, "LAPTOP7$", "test 1.1").unwrap();
    assert_eq!(world.published().unwrap().client, "test 1.1");
}

#[test]
fn the_urls_are_remembered_while_no_controller_answers() {
    let mut world = World::new();
    let urls = |world: &World| world.laptop.store.load_site_cache().unwrap().urls(&world.laptop.settings);
    world.laptop.settings.url = Some("https://policy/".to_owned());
    assert_eq!(urls(&world), ["https://policy/"]);
    world.pass(1);
    world.offer("s", 2);
    world.sync().unwrap();
    world.directory.is_down = true;
    world.pass(30 * DAY);
    assert_matches!(world.sync(), Err(SyncError::Directory(_)));
    assert!(world.logged().contains("error cannot read the directory: no controller answers"));
    assert_eq!(urls(&world), ["https://s.corp.example:8443/PMUser/", "https://r.corp.example:8443/PMUser/"]);
    world.laptop.settings.attempts = 1;
    assert_eq!(urls(&world).len(), 1);
    world.laptop.settings.override_url = Some("https://override/".to_owned());
    assert_eq!(urls(&world), ["https://override/"]);
    world.laptop.settings.override_url = Some("file:///etc/passwd".to_owned());
    assert!(urls(&world).is_empty());
}

#[test]
fn keys_are_renewed_after_90_days_and_when_the_realm_offers_another() {
    let mut world = World::enrolled();
    let first = world.published().unwrap().keys[0].computer;
    for (seconds, key, outcome) in [
        (90 * DAY - 1, 1, SyncOutcome::Unchanged),
        (1, 1, SyncOutcome::Renewed),
        (1, 2, SyncOutcome::Renewed),
    ] {
        world.pass(seconds);
        world.offer("r", key);
        assert_eq!(world.sync().unwrap(), outcome);
        assert_eq!(world.published().unwrap().keys[0].computer == first, outcome == SyncOutcome::Unchanged);
        world.assert_settled_on(key);
    }
}

#[test]
fn a_crash_at_each_step_of_a_key_change_leaves_a_key_that_the_realm_knows() {
    for write in [0, 1] {
        for failure in [Failure::NotDone, Failure::AnswerLost] {
            let mut world = World::enrolled();
            world.offer("r", 2);
            world.directory.fails = Some((world.directory.writes + write, failure));
            assert_matches!(world.sync(), Err(SyncError::Publish(..)));
            assert!(world.realm_can_answer(), "{write} {failure:?}");
            let drawn = world.laptop.hardware.draws.get();
            fs::write(world.laptop.path("state/keys.new"), "{\"form").unwrap();
            world.sync().unwrap();
            assert_eq!(world.laptop.hardware.draws.get(), drawn, "the stored key is taken");
            world.assert_settled_on(2);
        }
    }
}

#[test]
fn a_key_that_cannot_be_stored_is_neither_published_nor_used() {
    let mut world = World::enrolled();
    world.offer("r", 2);
    let draft = world.laptop.path("state/keys.new");
    fs::create_dir(&draft).unwrap();
    assert_matches!(world.sync(), Err(SyncError::Store(_)));
    world.assert_settled_on(1);

    fs::remove_dir(&draft).unwrap();
    let blocked = draft.clone();
    world.directory.on_write = Some(Box::new(move || fs::create_dir(&blocked).unwrap()));
    assert_matches!(world.sync(), Err(SyncError::Store(_)));
    assert_eq!(world.published().unwrap().keys.len(), 2);
    assert!(world.realm_can_answer());

    world.directory.on_write = None;
    fs::remove_dir(&draft).unwrap();
    assert_eq!(world.sync().unwrap(), SyncOutcome::Renewed);
    world.assert_settled_on(2);
}

#[test]
fn a_computer_shows_no_challenge_before_its_key_is_published() {
    let mut world = World::new();
    world.directory.fails = Some((0, Failure::NotDone));
    assert!(world.sync().unwrap_err().to_string().contains("the right to create objects below its account"));
    assert_eq!(
        world.laptop.client().start_reset(&mut world.cache, "alice"),
        Err(OfflineResetError::NotEnrolled)
    );
    assert_eq!(world.sync().unwrap(), SyncOutcome::Enrolled);
}

#[test]
fn a_logon_does_not_wait_for_a_slow_controller() {
    let mut world = World::new();
    let lock = world.laptop.path("state/state.lock");
    world.directory.on_write = Some(Box::new(move || fs::File::open(&lock).unwrap().try_lock().unwrap()));
    world.sync().unwrap();
}

#[test]
fn a_deleted_or_altered_enrolment_is_repaired_even_without_an_offer() {
    let mut world = World::enrolled();
    let right = world.published().unwrap();
    world.directory.remove(ENROLMENT);
    assert_eq!(world.sync().unwrap(), SyncOutcome::Repaired);
    let mut altered = right.clone();
    altered.keys.push(passquorum_offline::record::EnrolledKeys {
        computer: realm_key(9).public_key(),
        ..right.keys[0]
    });
    world.directory.set(ENROLMENT, "keywords", &altered.to_keywords());
    assert_eq!(world.sync().unwrap(), SyncOutcome::Repaired);
    assert_eq!(world.published().as_ref(), Some(&right));
    world.directory.remove(ENROLMENT);
    world.directory.remove(&format!("CN=r,{POINTS}"));
    assert_eq!(world.sync().unwrap(), SyncOutcome::NotOffered);
    assert_eq!(world.published(), Some(right));
}

#[test]
fn a_computer_leaves_its_realm_only_for_the_one_that_its_settings_name() {
    let mut world = World::enrolled();
    world.pass(60);
    world.offer("s", 2);
    assert_eq!(world.sync().unwrap(), SyncOutcome::Unchanged);
    world.point(&format!("CN=r,{POINTS}"), "r", None);
    assert_eq!((world.sync().unwrap(), world.realm().as_str()), (SyncOutcome::NotOffered, "r"));
    world.pass(DAY + 1);
    world.offer("s", 2);
    assert_eq!((world.sync().unwrap(), world.realm().as_str()), (SyncOutcome::NotOffered, "r"));
    world.laptop.settings.affinity = Some("S".to_owned());
    assert_eq!((world.sync().unwrap(), world.realm().as_str()), (SyncOutcome::Renewed, "s"));
}

#[test]
fn a_key_is_taken_only_from_a_point_directly_in_the_container() {
    let mut world = World::new();
    world.directory.remove(&format!("CN=r,{POINTS}"));
    for dn in [format!("CN=r,{ACCOUNT}"), format!("CN=r,CN=deeper,{POINTS}")] {
        world.point(&dn, "r", Some(OfflineOffer { key: realm_key(9).public_key(), origin: None }));
    }
    assert_eq!((world.sync().unwrap(), world.directory.writes), (SyncOutcome::NotOffered, 0));
    assert!(world.laptop.store.load_site_cache().unwrap().point_urls.is_empty());
}

#[test]
fn a_key_that_everybody_could_agree_on_is_refused() {
    let mut world = World::enrolled();
    let offer = OfflineOffer { key: "A".repeat(43).parse().unwrap(), origin: None };
    world.point(&format!("CN=r,{POINTS}"), "r", Some(offer));
    assert_matches!(world.sync(), Err(SyncError::WeakKey(_)));
    world.assert_settled_on(1);
}

#[test]
fn a_computer_that_joined_again_makes_new_keys_and_a_renamed_one_keeps_them() {
    let mut world = World::enrolled();
    let first = world.published().unwrap().keys;
    world.directory.set(ACCOUNT, "sAMAccountName", &["NEW$"]);
    assert_matches!(world.sync(), Err(SyncError::NoAccount(_)));
    world.laptop.client().sync(&mut world.directory, "new", "test 1.0").unwrap();
    assert_eq!((world.begin().computer.as_str(), &world.published().unwrap().keys), ("NEW", &first));
    world.join(Uuid::from_u128(77));
    assert_eq!(world.sync().unwrap(), SyncOutcome::Enrolled);
    assert_ne!(world.published().unwrap().keys, first);
    world.assert_settled_on(1);
}

#[test]
fn a_computer_enrols_only_while_offline_reset_is_turned_on() {
    let mut world = World::new();
    for (is_on, outcome, writes) in [
        (false, SyncOutcome::Disabled, 0),
        (true, SyncOutcome::Enrolled, 1),
        (false, SyncOutcome::Disabled, 2),
        (false, SyncOutcome::Disabled, 2),
    ] {
        world.laptop.settings.offline_reset = is_on;
        assert_eq!((world.sync().unwrap(), world.directory.writes), (outcome, writes));
        assert_eq!(world.published().is_some(), is_on);
        assert_eq!(world.laptop.client().enrolment_status().unwrap().is_some(), is_on);
    }
}

#[test]
fn damaged_keys_are_replaced_but_those_of_a_newer_client_are_kept() {
    let mut world = World::enrolled();
    let keys = world.laptop.path("state/keys.json");
    fs::write(&keys, "\0\0\0").unwrap();
    assert_matches!(
        world.laptop.client().start_reset(&mut world.cache, "alice"),
        Err(OfflineResetError::Internal(_))
    );
    assert_eq!(world.sync().unwrap(), SyncOutcome::Enrolled);
    world.assert_settled_on(1);
    fs::write(&keys, r#"{"format":2,"content":[]}"#).unwrap();
    assert_matches!(world.sync(), Err(SyncError::Store(ClientStoreError::FormatTooNew(_, 2))));
}

#[test]
fn the_link_follows_the_realm_and_falls_back_to_the_point() {
    let mut world = World::enrolled();
    assert_eq!(world.begin().address.unwrap(), "https://pw.example/self-service/offline");
    world.point(
        &format!("CN=r,{POINTS}"),
        "r",
        Some(OfflineOffer { key: realm_key(1).public_key(), origin: None }),
    );
    assert_eq!(world.sync().unwrap(), SyncOutcome::Unchanged);
    assert_eq!(world.begin().address.unwrap(), "https://r.corp.example:8443/self-service/offline");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn the_realm_can_answer_after_any_series_of_rotations_and_crashes(
        rounds in proptest::collection::vec((1..4_u8, 0..100_u64, 0..3_usize, any::<bool>()), 1..8),
    ) {
        let mut world = World::enrolled();
        for (key, days, write, is_done) in rounds {
            world.pass(days * DAY);
            world.offer("r", key);
            let failure = if is_done { Failure::AnswerLost } else { Failure::NotDone };
            world.directory.fails = Some((world.directory.writes + write, failure));
            if world.sync().is_ok() {
                world.assert_settled_on(key);
            }
            prop_assert!(world.realm_can_answer());
        }
    }
}

#[test]
fn an_address_without_tls_does_not_get_into_the_qr_code() {
    let mut world = World::new();
    let offer =
        OfflineOffer { key: realm_key(1).public_key(), origin: Some("http://plain.example".to_owned()) };
    world.point(&format!("CN=r,{POINTS}"), "r", Some(offer));
    assert_eq!(world.sync().unwrap(), SyncOutcome::Enrolled);
    let enrolment = crate::sync::EnrolmentKeys::load(&world.laptop.store.lock().unwrap()).unwrap();
    let origin = enrolment.current.as_ref().unwrap().origin.as_deref().unwrap();
    assert!(origin.starts_with("https://"), "the point's own URL takes its place, not {origin}");
}

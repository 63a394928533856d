//! The dialogue of offline reset, and each of its refusals.

use super::*;
use crate::ResponseCode;
use crate::language::UserLanguage;
use crate::offline::{DialogStep, EndReason, OfflineResetError, RedeemError};
use std::fs;

const NEW: &str = "correct horse ü";

impl World {
    fn response_for(&mut self, user: Uuid) -> ResponseCode {
        let challenge = self.begin().challenge;
        self.pairing_at_realm(challenge).unwrap().derive_response(challenge, user, NEW).unwrap()
    }

    fn check(&mut self, typed: impl ToString) -> Result<ResponseCode, OfflineResetError> {
        self.laptop.client().check_response(&mut self.cache, "alice", &typed.to_string())
    }

    fn finish(&mut self, response: ResponseCode, password: &str) -> Result<(), OfflineResetError> {
        self.laptop.client().finish_reset(&mut self.cache, "alice", response, password)
    }

    fn password(&self, user: &str) -> &str {
        &self.cache.logons[user].1
    }
}

#[track_caller]
fn assert_refused<T: std::fmt::Debug>(result: Result<T, OfflineResetError>, words: &str, next: DialogStep) {
    let error = result.unwrap_err();
    let text = error.message(&UserLanguage::default());
    assert!(text.contains(words), "{text}");
    assert_eq!(error.next_step(), next, "{text}");
}

#[test]
fn the_response_and_the_new_password_replace_one_cached_logon_once() {
    let mut world = World::enrolled();
    let prompt = world.begin();
    let link = format!(
        "https://pw.example/self-service/offline?computer=LAPTOP7&challenge={}",
        prompt.challenge.to_compact_string()
    );
    assert_eq!(prompt.link, Some(link));
    assert_eq!(
        prompt.lines(&UserLanguage::default())[1..3],
        ["Computer: LAPTOP7".to_owned(), format!("Challenge: {}", prompt.challenge)]
    );
    assert_eq!(world.begin(), prompt, "the challenge stays while it is open");
    let response = world.response_for(ALICE);
    assert_eq!(world.check(format!(" {} ", response.to_compact_string().to_lowercase())), Ok(response));
    assert_eq!(world.password("alice"), "old");
    assert_eq!(world.finish(response, NEW), Ok(()));
    assert_eq!((world.password("alice"), world.password("bob")), (NEW, "old"));

    assert_refused(world.finish(response, NEW), "already been used. Start again", DialogStep::Begin);
    assert_ne!(world.begin().challenge, prompt.challenge);
    assert_refused(world.check(response), "already been used. Get a code", DialogStep::PromptResponse);

    assert!(world.logged().contains("info offline reset for \"alice\": replaced the cached logon"));
    let written = world.logged() + &fs::read_to_string(world.laptop.path("state/challenges.json")).unwrap();
    for secret in [NEW, &response.to_string(), &response.to_compact_string()] {
        assert!(!written.contains(secret));
    }
}

#[test]
fn typing_errors_cost_no_try() {
    let mut world = World::enrolled();
    let challenge = world.begin().challenge;
    let response = world.response_for(ALICE);
    let letters = response.to_compact_string();
    let wrong = format!("{}{}", if letters.starts_with('7') { '8' } else { '7' }, &letters[1..]);
    for _ in 0..3 {
        assert_refused(world.check(&wrong), "typo", DialogStep::PromptResponse);
        assert_refused(world.check(&letters[1..]), "you typed 11", DialogStep::PromptResponse);
        assert_refused(world.check(challenge), "That is the challenge", DialogStep::PromptResponse);
        assert_refused(world.finish(response, ""), "Type the new password", DialogStep::PromptPassword);
    }
    assert_eq!(world.finish(response, NEW), Ok(()));
}

#[test]
fn responses_for_another_person_computer_or_key_are_refused_and_three_begin_a_pause() {
    let mut world = World::enrolled();
    let challenge = world.begin().challenge;
    let right = world.response_for(ALICE);
    let own = world.published().unwrap().keys[0].computer;
    let of = |computer, key| {
        PairingKey::for_realm(computer, &realm_key(key), &own)
            .unwrap()
            .derive_response(challenge, ALICE, NEW)
            .unwrap()
    };
    let for_bob = world.response_for(BOB);
    assert_refused(world.check(for_bob), "another computer or another user", DialogStep::PromptResponse);
    assert_refused(world.check(of(Uuid::from_u128(9), 1)), "Attempts left: 1.", DialogStep::PromptResponse);
    assert_refused(world.check(of(LAPTOP, 2)), "earlier key. No attempts are left", DialogStep::Stop);
    assert_refused(world.finish(right, NEW), "expired after three failed attempts", DialogStep::Stop);
    world.pass(59);
    assert_refused(
        world.laptop.client().start_reset(&mut world.cache, "bob"),
        "Wait 1 min",
        DialogStep::Stop,
    );
    world.pass(1);
    assert_ne!(world.begin().challenge, challenge);
    assert_eq!(world.password("alice"), "old");
}

#[test]
fn another_password_is_refused_and_costs_a_try() {
    let mut world = World::enrolled();
    let response = world.response_for(ALICE);
    assert_refused(
        world.finish(response, "other"),
        "not the password that you set",
        DialogStep::PromptPassword,
    );
    assert_refused(world.finish(response, "other"), "Attempts left: 1.", DialogStep::PromptPassword);
    assert_eq!(world.password("alice"), "old");
    assert_eq!(world.finish(response, NEW), Ok(()));
}

#[test]
fn a_challenge_ends_with_time_a_restart_a_clock_set_back_and_a_new_key() {
    let ended_by = |event: fn(&mut World), reason, words| {
        let mut world = World::enrolled();
        let response = world.response_for(ALICE);
        assert_eq!(world.check(response), Ok(response));
        event(&mut world);
        let refused = world.finish(response, NEW);
        assert_eq!(refused, Err(OfflineResetError::Response(RedeemError::Ended { reason, tries_left: 0 })));
        assert_refused(refused, words, DialogStep::Begin);
        assert_eq!(world.password("alice"), "old");
    };
    ended_by(|world| world.pass(30 * 60), EndReason::Expired, "has expired");
    ended_by(
        |world| world.laptop.hardware.now.boot = Uuid::from_u128(2),
        EndReason::Restarted,
        "was restarted",
    );
    ended_by(
        |world| world.laptop.hardware.now.calendar -= 3600,
        EndReason::ClockSetBack,
        "clock was set back",
    );
    let rotate = |world: &mut World| {
        world.offer("r", 2);
        world.sync().unwrap();
    };
    ended_by(rotate, EndReason::NewKey, "renewed its key");
}

#[test]
fn no_challenge_is_shown_without_the_setting_the_enrolment_or_a_cached_logon() {
    let mut world = World::new();
    let begin = |world: &mut World, user| world.laptop.client().start_reset(&mut world.cache, user);
    assert_refused(begin(&mut world, "alice"), "not set up for offline reset", DialogStep::Stop);
    world.sync().unwrap();
    assert_refused(begin(&mut world, "Pa55word"), "has never logged on", DialogStep::Stop);
    assert!(!world.logged().contains("Pa55word"));
    let response = world.response_for(ALICE);
    world.laptop.settings.offline_reset = false;
    assert_refused(begin(&mut world, "alice"), "turned off", DialogStep::Stop);
    assert_eq!(world.finish(response, NEW), Err(OfflineResetError::Disabled));
    world.laptop.settings.offline_reset = true;
    world.cache.logons.remove("alice");
    assert_eq!(world.finish(response, NEW), Err(OfflineResetError::NeverLoggedOn));
}

#[test]
fn a_disk_that_cannot_count_tries_does_not_tell_right_from_wrong() {
    let mut world = World::enrolled();
    let right = world.response_for(ALICE);
    let wrong = world.response_for(BOB);
    fs::create_dir(world.laptop.path("state/challenges.new")).unwrap();
    assert_eq!(world.check(right), world.check(wrong));
    assert_refused(world.finish(right, NEW), "the reason is in the client's log", DialogStep::Stop);
    assert_eq!(world.password("alice"), "old");
    assert!(world.logged().contains("challenges.json"));
}

#[test]
fn a_response_is_used_up_even_if_the_cache_cannot_be_written() {
    let mut world = World::enrolled();
    let response = world.response_for(ALICE);
    world.cache.is_read_only = true;
    assert_refused(world.finish(response, NEW), "could not store the new password", DialogStep::Stop);
    assert!(world.logged().contains("the cache is read-only"));
    world.cache.is_read_only = false;
    assert_refused(world.finish(response, NEW), "already been used", DialogStep::Begin);
}

#[test]
fn a_damaged_memory_of_challenges_accepts_no_earlier_response() {
    let mut world = World::enrolled();
    let response = world.response_for(ALICE);
    fs::write(world.laptop.path("state/challenges.json"), "").unwrap();
    assert_eq!(world.finish(response, NEW).unwrap_err().next_step(), DialogStep::Begin);
    assert!(world.realm_can_answer());
}

#[test]
fn of_several_dialogues_at_once_only_one_redeems_a_response() {
    let mut world = World::enrolled();
    let response = world.response_for(ALICE);
    let Laptop { settings, store, log, hardware: Hardware { now, .. }, .. } = &world.laptop;
    let redeem = || {
        let platform = &Hardware { now: *now, draws: Cell::default() };
        let mut cache = Cache { logons: [("alice", (ALICE, String::new()))].into(), is_read_only: false };
        ClientContext { settings, store, platform, log }
            .finish_reset(&mut cache, "alice", response, NEW)
            .is_ok()
    };
    let redeemed =
        std::thread::scope(|scope| [(); 4].map(|()| scope.spawn(redeem)).map(|one| one.join().unwrap()));
    assert_eq!(redeemed.iter().filter(|is_done| **is_done).count(), 1);
}

#[test]
fn the_blocks_show_the_matrix_and_fit_a_console() {
    let qr = World::enrolled().begin().qr.unwrap();
    let blocks = qr.to_block_lines();
    assert!(blocks.len() <= 21, "{}", blocks.len());
    for (y, row) in qr.rows().iter().enumerate() {
        let light = if y % 2 == 0 { "█▀" } else { "█▄" };
        assert_eq!(&blocks[y / 2].chars().map(|block| !light.contains(block)).collect::<Vec<_>>(), row);
    }
    assert_eq!(qr.rows()[2][..10], [false, false, true, true, true, true, true, true, true, false]);
}

//! What a computer accepts and refuses.

use super::*;
use crate::keys::SecretKey;

const ALICE: Uuid = Uuid::from_u128(1);
const BOB: Uuid = Uuid::from_u128(2);
const PASSWORD: &str = "Sommer-am-See-7";

fn pairing(computer: u8, realm: u8) -> PairingKey {
    let secret_key = SecretKey::from_bytes([computer; 32]);
    let realm = SecretKey::from_bytes([realm; 32]);
    PairingKey::for_computer(Uuid::from_u128(computer.into()), &secret_key, &realm.public_key()).unwrap()
}

fn at(uptime: u64) -> ClockReading {
    ClockReading { boot: Uuid::nil(), uptime, calendar: 1_000_000 + uptime }
}

fn restarted(uptime: u64) -> ClockReading {
    ClockReading { boot: Uuid::max(), ..at(uptime) }
}

/// A keeper with a challenge of second 100, and the response for Alice.
fn opened() -> (ChallengeState, PairingKey, ResponseCode) {
    let mut state = ChallengeState::default();
    let pairing = pairing(10, 20);
    let challenge = state.open_challenge(&pairing, at(100), 7).unwrap().challenge;
    let response = pairing.derive_response(challenge, ALICE, PASSWORD).unwrap();
    (state, pairing, response)
}

#[test]
fn response_stays_single_use_after_state_is_saved() {
    let (state, pairing, response) = opened();
    let mut state: ChallengeState = serde_json::from_str(&serde_json::to_string(&state).unwrap()).unwrap();
    assert_eq!(
        state.open_challenge(&pairing, at(160), 8),
        Ok(ChallengeView { challenge: pairing.derive_challenge(7), seconds_left: CHALLENGE_TTL_SECS - 60 })
    );
    assert_eq!(state.check_response(&pairing, at(200), ALICE, response), Ok(()));
    let redeem = |state: &mut ChallengeState| state.redeem(&pairing, at(200), ALICE, response, PASSWORD);
    assert_eq!(redeem(&mut state), Ok(()));
    assert_eq!(redeem(&mut state), Err(RedeemError::Ended { reason: EndReason::Used, tries_left: 0 }));
    state.open_challenge(&pairing, at(200), 8).unwrap();
    assert_eq!(redeem(&mut state), Err(RedeemError::Ended { reason: EndReason::Used, tries_left: 2 }));
}

#[test]
fn a_response_for_another_computer_person_password_or_realm_key_is_refused() {
    let (state, own, right) = opened();
    let refusal = |by: &PairingKey, user, password| {
        let response = by.derive_response(own.derive_challenge(7), user, password).unwrap();
        state.clone().redeem(&own, at(200), ALICE, response, PASSWORD).unwrap_err()
    };
    assert_eq!(refusal(&pairing(11, 20), ALICE, PASSWORD), RedeemError::WrongResponse { tries_left: 2 });
    assert_eq!(refusal(&pairing(10, 21), ALICE, PASSWORD), RedeemError::WrongResponse { tries_left: 2 });
    assert_eq!(refusal(&own, BOB, PASSWORD), RedeemError::WrongResponse { tries_left: 2 });
    assert_eq!(refusal(&own, ALICE, "Sommer-am-See-8"), RedeemError::PasswordMismatch { tries_left: 2 });
    let renewed = state.clone().check_response(&pairing(10, 21), at(200), ALICE, right);
    assert_eq!(renewed, Err(RedeemError::Ended { reason: EndReason::NewKey, tries_left: 0 }));
}

#[test]
fn a_challenge_ends_with_its_time_with_a_restart_and_when_the_clock_is_set_back() {
    let (state, pairing, response) = opened();
    let check = |now| state.clone().check_response(&pairing, now, ALICE, response);
    let ended = |reason| Err(RedeemError::Ended { reason, tries_left: 0 });
    assert_eq!(check(at(100 + CHALLENGE_TTL_SECS - 1)), Ok(()));
    assert_eq!(check(at(100 + CHALLENGE_TTL_SECS)), ended(EndReason::Expired));
    assert_eq!(check(restarted(200)), ended(EndReason::Restarted));
    assert_eq!(check(ClockReading { calendar: at(200).calendar - MAX_DRIFT_SECS, ..at(200) }), Ok(()));
    assert_eq!(
        check(ClockReading { calendar: at(200).calendar, ..at(100 + CHALLENGE_TTL_SECS) }),
        ended(EndReason::ClockSetBack)
    );
}

#[test]
fn three_wrong_tries_end_a_challenge_and_the_pause_grows_and_outlasts_a_restart() {
    let (mut state, pairing, response) = opened();
    let mut now = 100;
    for pause in [60, 120, 240, 480, 960, CHALLENGE_TTL_SECS, CHALLENGE_TTL_SECS] {
        let left = [(); 3]
            .map(|()| state.check_response(&pairing, at(now), BOB, response).unwrap_err().tries_left());
        assert_eq!(left, [2, 1, 0]);
        assert_eq!(
            state.redeem(&pairing, at(now), ALICE, response, PASSWORD),
            Err(RedeemError::Ended { reason: EndReason::TooManyTries, tries_left: 0 })
        );
        assert_eq!(state.open_challenge(&pairing, at(now + 1), 0), Err(PausedError(pause - 1)));
        assert_eq!(state.open_challenge(&pairing, restarted(20), 0), Err(PausedError(pause - 20)));
        now += pause;
        state.open_challenge(&pairing, at(now), now.try_into().unwrap()).unwrap();
    }
}

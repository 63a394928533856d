//! What a new epoch or an accepted rollback does to recovery codes, at the floor and above it.

use crate::commands::{START, command, create_realm, user};
use passquorum_domain::authentication::credential::{Credential, CredentialKind, CredentialUse};
use passquorum_domain::state::apply::{FirstNode, NewEpoch, RecoveryCodeHandling};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::CommandOutcome;
use passquorum_domain::state::recovered_codes::{CodeReview, CodeStatus, LostPeriod};
use passquorum_domain::state::{RealmState, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{CredentialId, NodeId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

const CODES: CredentialId = CredentialId(Uuid::from_u128(CredentialKind::RecoveryCodes as u128));
const LAST_ENTRY: Timestamp = Timestamp(START);
const RECOVERY: Timestamp = Timestamp(START + 60_000);

fn act(state: &mut RealmState, action: Action) -> CommandOutcome {
    let request = state.cell_keys().count() as u128 + u128::from(state.totals().audit_seq) * 1000;
    state.apply(command(request, state.totals().latest.0.max(START), action)).outcome
}

fn add(subject: u8, kind: CredentialKind) -> Action {
    let codes = if kind == CredentialKind::RecoveryCodes { vec![user(8), user(9)] } else { Vec::new() };
    let credential = Credential {
        id: CredentialId(Uuid::from_u128(kind as u128)),
        kind,
        content: Sealed(Blob::from(&b"sealed"[..])),
        added: LAST_ENTRY,
        last_used: None,
        counter: 0,
        drift: 0,
        codes: codes.into(),
    };
    Action::AddCredential { subject: user(subject), credential }
}

/// User 1 has only codes, and user 2 also an app.
fn realm(level: FeatureLevel) -> RealmState {
    let mut state = RealmState::default();
    act(&mut state, create_realm()).unwrap();
    while state.level() < level {
        let from = state.level();
        act(&mut state, Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] })
            .unwrap();
    }
    for (subject, kind) in
        [(1, CredentialKind::RecoveryCodes), (2, CredentialKind::RecoveryCodes), (2, CredentialKind::App)]
    {
        act(&mut state, add(subject, kind)).unwrap();
    }
    state
}

fn recover(mut state: RealmState, codes: RecoveryCodeHandling, at: Timestamp) -> RealmState {
    let epoch = state.realm().unwrap().epoch + 1;
    let new = NewEpoch { epoch, founder: FirstNode::Recovered(NodeId(1)), at, index: 9 };
    state.begin_epoch_with(new, codes).unwrap();
    state
}

fn takes_code(state: &RealmState) -> bool {
    let used = CredentialUse::RecoveryCode(user(9));
    act(&mut state.clone(), Action::UseCredential { subject: user(1), id: CODES, used }).is_ok()
}

fn may_register(state: &RealmState) -> [bool; 2] {
    [1, 2].map(|subject| state.reopened_registration_end(user(subject), RECOVERY).is_some())
}

fn review(state: &mut RealmState, review: &CodeReview) {
    act(state, Action::ReviewRecoveryCodes([1, 2].map(|subject| (user(subject), review.clone())).into()))
        .unwrap();
}

#[test]
fn codes_count_only_after_their_one_judgement() {
    let unjudged = recover(realm(FeatureLevel::CURRENT), RecoveryCodeHandling::Judge, RECOVERY);
    assert_eq!(unjudged.user_losses(RECOVERY).recovery_codes, 2);
    assert!(!takes_code(&unjudged));
    for (reviews, is_kept) in
        [([CodeReview::Keep, CodeReview::Void], true), ([CodeReview::Void, CodeReview::Keep], false)]
    {
        let mut state = unjudged.clone();
        reviews.iter().for_each(|next| review(&mut state, next));
        assert_eq!((takes_code(&state), may_register(&state)), (is_kept, [!is_kept, false]));
    }
}

#[test]
fn the_lost_period_covers_earlier_recoveries_and_wrong_clocks() {
    let period = |state: &RealmState| match state.code_status(user(1)) {
        Some(CodeStatus::Unjudged(period)) => period,
        other => panic!("{other:?}"),
    };
    let once = recover(realm(FeatureLevel::CURRENT), RecoveryCodeHandling::Judge, RECOVERY);
    assert_eq!(period(&once), LostPeriod { from: LAST_ENTRY, until: RECOVERY });
    let later = RECOVERY.plus(Span::days(1));
    let twice = recover(once, RecoveryCodeHandling::Judge, later);
    assert_eq!(period(&twice), LostPeriod { from: LAST_ENTRY, until: later });
    let early = recover(realm(FeatureLevel::CURRENT), RecoveryCodeHandling::Judge, Timestamp(START - 1));
    assert!(period(&early).may_contain(Some(Timestamp(1))));
}

#[test]
fn voiding_opens_the_registration_unless_the_ca_was_stolen() {
    let before = realm(FeatureLevel::CURRENT);
    let voided = recover(before.clone(), RecoveryCodeHandling::Void, RECOVERY);
    let mut accepted = before.clone();
    act(&mut accepted, Action::VoidAfterRollback { keep_api_tokens: true }).unwrap();
    for state in [&voided, &accepted] {
        assert_eq!((takes_code(state), may_register(state)), (false, [true, false]));
    }
    for state in [before, voided] {
        let stolen = recover(state, RecoveryCodeHandling::VoidAfterTheft, RECOVERY);
        assert_eq!((takes_code(&stolen), may_register(&stolen)), (false, [false; 2]));
    }
}

#[test]
fn the_registration_ends_with_a_new_factor_or_a_removal() {
    let remove = Action::RemoveCredential { subject: user(1), id: CODES };
    for (action, stays) in [
        (add(1, CredentialKind::PrivateAddress), true),
        (add(1, CredentialKind::App), false),
        (remove, false),
    ] {
        let mut state = recover(realm(FeatureLevel::CURRENT), RecoveryCodeHandling::Void, RECOVERY);
        act(&mut state, action).unwrap();
        assert_eq!(may_register(&state), [stays, false]);
    }
}

#[test]
fn at_the_floor_codes_are_void_unless_they_are_kept_and_no_new_cell_is_written() {
    let note = Sealed(Blob::from(&b"note"[..]));
    for (codes, is_kept) in
        [(RecoveryCodeHandling::Judge, false), (RecoveryCodeHandling::Keep { note }, true)]
    {
        let before = realm(FeatureLevel::FLOOR);
        assert_eq!(before.user_losses(RECOVERY).only_recovery_codes, 1);
        let state = recover(before, codes, RECOVERY);
        assert_eq!((takes_code(&state), state.code_status(user(1))), (is_kept, None));
        assert_eq!(state.audit().filter(|record| record.detail.is_some()).count(), usize::from(is_kept));
    }
    assert_eq!(Action::ReviewRecoveryCodes(Vec::new()).required_level(), FeatureLevel::TWELFTH);
}

#[test]
fn hashes_are_short_from_level_12_on_and_whole_ones_still_match() {
    let remember = |password| Action::RememberPasswords {
        subject: user(1),
        newest: vec![user(password)],
        keep: 24,
        long: None,
    };
    let short_cells = |state: &RealmState| {
        let is_short =
            |cell: &StateCell| matches!(cell, StateCell::ShortCodes(..) | StateCell::ShortPasswords(..));
        state.cell_keys().filter_map(|key| state.cell(&key)).filter(is_short).count()
    };
    let mut state = realm(FeatureLevel::ELEVENTH);
    act(&mut state, remember(5)).unwrap();
    let (from, to) = (state.level(), FeatureLevel::TWELFTH);
    act(&mut state, Action::RaiseLevel { from, to, confirmed_nodes: vec![NodeId(1)] }).unwrap();
    assert_eq!(short_cells(&state), 0);
    act(&mut state, remember(6)).unwrap();
    act(&mut state, add(3, CredentialKind::RecoveryCodes)).unwrap();
    assert_eq!(short_cells(&state), 2);

    let mut loaded = RealmState::default();
    state.cell_keys().for_each(|key| loaded.restore_cell(key.clone(), state.cell(&key).unwrap()).unwrap());
    assert_eq!(loaded, state);
    let record = state.password_record(user(1)).unwrap();
    assert_eq!([6, 5, 7].map(|password| record.history_position(user(password))), [Some(1), Some(2), None]);
    for subject in [user(1), user(3)] {
        let spend = |code| Action::UseCredential {
            subject,
            id: CODES,
            used: CredentialUse::RecoveryCode(user(code)),
        };
        assert_eq!([7, 8, 8, 9].map(|code| act(&mut state, spend(code)).is_ok()), [false, true, false, true]);
    }
}

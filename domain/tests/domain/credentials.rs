//! Credentials and exchanges in the replicated state.

use crate::commands::{START, command, create_realm, user};
use passquorum_domain::authentication::credential::{Credential, CredentialKind, ResealedCredential};
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::password_record::PasswordRecord;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::{CommandOutcome, Rejection};
use passquorum_domain::state::{CellKey, RealmState, StateCell};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{CredentialId, ExchangeId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use uuid::Uuid;

/// A realm, and a copy of it that sees only the cells that each command reports.
#[derive(Default)]
struct Realm {
    state: RealmState,
    cells: std::collections::BTreeMap<CellKey, StateCell>,
    requests: u128,
}

impl Realm {
    fn new() -> Self {
        let mut realm = Self::default();
        realm.apply(0, create_realm()).unwrap();
        realm
    }

    fn apply(&mut self, seconds: u64, action: Action) -> CommandOutcome {
        self.requests += 1;
        let applied = self.state.apply(command(self.requests, START + seconds * 1000, action));
        for key in applied.touched {
            match self.state.cell(&key) {
                Some(cell) => self.cells.insert(key, cell),
                None => self.cells.remove(&key),
            };
        }
        let mut restored = RealmState::default();
        self.cells.iter().for_each(|(key, cell)| restored.restore_cell(key.clone(), cell.clone()).unwrap());
        assert_eq!(restored, self.state);
        applied.outcome
    }
}

fn sealed(generation: u32) -> Sealed {
    Sealed(Blob::from(&Sealed::header(generation)[..]))
}

fn begin(subject: u8, id: u128, kind: ExchangeKind) -> Action {
    Action::BeginExchange {
        subject: user(subject),
        id: ExchangeId(Uuid::from_u128(id)),
        kind,
        life: Span::minutes(5),
    }
}

#[test]
fn an_exchange_begins_once_ends_once_and_is_forgotten() {
    let mut realm = Realm::new();
    let id = ExchangeId(Uuid::from_u128(1));
    let end = |generation| Action::EndExchange { subject: user(1), id, result: sealed(generation) };
    assert_eq!(realm.apply(0, end(1)), Err(Rejection::NotFound));
    realm.apply(0, begin(1, 1, ExchangeKind::Radius)).unwrap();
    assert_eq!(realm.apply(1, begin(1, 1, ExchangeKind::Radius)), Err(Rejection::TicketUsed));
    realm.apply(1, end(1)).unwrap();
    assert_eq!(realm.apply(2, end(2)), Err(Rejection::TicketUsed));
    assert_eq!(realm.state.exchange(user(1), id).unwrap().result, Some(sealed(1)));
    assert!(
        !realm.state.is_sweep_due(Timestamp(START + 299_000))
            && realm.state.is_sweep_due(Timestamp(START + 300_000))
    );
    realm.apply(300, Action::Sweep).unwrap();
    assert_eq!(realm.state.exchange(user(1), id), None);
}

#[test]
fn a_user_gets_five_messages_an_hour_half_a_minute_apart() {
    let mut realm = Realm::new();
    let locked = |seconds: u64| Err(Rejection::Locked { until: Timestamp(START + seconds * 1000) });
    for number in 0..5 {
        realm.apply(number * 30, begin(1, number.into(), ExchangeKind::Message)).unwrap();
        let next = if number < 4 { number * 30 + 30 } else { 3600 };
        assert_eq!(realm.apply(number * 30 + 29, begin(1, 9, ExchangeKind::Message)), locked(next));
    }
    realm.apply(150, begin(2, 9, ExchangeKind::Message)).unwrap();
    realm.apply(150, begin(1, 8, ExchangeKind::Radius)).unwrap();
    realm.apply(3599, Action::Sweep).unwrap();
    assert_eq!(realm.apply(3599, begin(1, 9, ExchangeKind::Message)), locked(3600));
    realm.apply(3600, begin(1, 9, ExchangeKind::Message)).unwrap();
}

#[test]
fn credentials_keep_their_key_in_use_until_they_are_sealed_again() {
    let mut realm = Realm::new();
    let id = CredentialId(Uuid::from_u128(1));
    let credential = Credential {
        id,
        kind: CredentialKind::App,
        content: sealed(0),
        added: Timestamp(START),
        last_used: None,
        counter: 7,
        drift: 0,
        codes: Default::default(),
    };
    realm.apply(0, Action::AddCredential { subject: user(1), credential: credential.clone() }).unwrap();
    assert_eq!(realm.state.key_use_counts()[&0].to_reseal, 1);
    let reseal = |generation| {
        let of = |subject| ResealedCredential { subject: user(subject), id, content: sealed(generation) };
        Action::ResealCredentials(vec![of(1), of(2)])
    };
    assert_eq!(realm.apply(1, reseal(2)), Err(Rejection::KeysChanged));
    realm.apply(1, reseal(1)).unwrap();
    let all: Vec<_> = realm.state.all_credentials().collect();
    assert_eq!(all, [(user(1), &Credential { content: sealed(1), ..credential })]);
    assert!(!realm.state.key_use_counts().contains_key(&0));
    realm.apply(2, Action::RemoveCredential { subject: user(1), id }).unwrap();
}

#[test]
fn stale_credentials_are_found_from_any_user_on_until_none_is_left() {
    let mut realm = Realm::new();
    let id = CredentialId(Uuid::nil());
    for (number, generation) in [(1, 0), (2, 1), (3, 0), (4, 0)] {
        let credential = Credential {
            id,
            kind: CredentialKind::App,
            content: sealed(generation),
            added: Timestamp(START),
            last_used: None,
            counter: 0,
            drift: 0,
            codes: Default::default(),
        };
        realm.apply(0, Action::AddCredential { subject: user(number), credential }).unwrap();
    }
    let stale =
        |realm: &Realm| -> Vec<_> { realm.state.stale_credentials(1, user(3)).map(|(of, ..)| of).collect() };
    assert_eq!(stale(&realm), [3, 4, 1].map(user));
    realm.apply(1, Action::RemoveCredential { subject: user(4), id }).unwrap();
    let reseal = |number| {
        Action::ResealCredentials(vec![ResealedCredential { subject: user(number), id, content: sealed(1) }])
    };
    realm.apply(1, reseal(3)).unwrap();
    assert_eq!(stale(&realm), [user(1)]);
    realm.apply(1, reseal(1)).unwrap();
    assert_eq!(stale(&realm), []);
}

#[test]
fn needless_earlier_passwords_go_in_parts_from_the_eighth_level_on() {
    for (level, left) in [(FeatureLevel::SEVENTH, 0), (FeatureLevel::EIGHTH, 5)] {
        let mut state = Realm::new().state;
        state.restore_cell(CellKey::Level, StateCell::Level(level)).unwrap();
        for number in 0..10_005_u16 {
            let mut subject = user(0);
            subject.0[..2].copy_from_slice(&number.to_be_bytes());
            let record = PasswordRecord { latest: vec![subject].into(), long: None };
            state.restore_cell(CellKey::PasswordRecord(subject), StateCell::PasswordRecord(record)).unwrap();
        }
        state.apply(command(9, START, Action::Sweep)).outcome.unwrap();
        assert_eq!(state.cell_keys().filter(CellKey::is_user_cell).count(), left);
        assert_eq!(state.is_sweep_due(Timestamp(START)), left > 0);
    }
}

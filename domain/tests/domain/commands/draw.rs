//! Draws values from small pools, so that commands often meet what earlier ones have written.

use super::user;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{EmailId, KeyedHash, NodeId};
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::{Span, Timestamp};
use std::cell::{Cell, RefCell};
use uuid::Uuid;

/// Builds one variant of an enum, and does not compile unless all are listed.
/// `3 * Variant` is drawn three times as often.
macro_rules! one_of {
    (
        $draw:expr, $enum:ident:
        $($($weight:literal *)? $variant:ident $(($($value:tt)*))? $({$($field:tt)*})?),+ $(,)?
    ) => {{
        let _lists_every_variant = |value: $enum| match value {
            $($enum::$variant { .. } => {})+
        };
        const VARIANTS: $crate::commands::draw::Variants =
            &[$((concat!(stringify!($enum), "::", stringify!($variant)), [$($weight,)? 1][0])),+];
        let builders: &[&dyn Fn() -> $enum] = &[$(&|| $enum::$variant $(($($value)*))? $({$($field)*})?),+];
        builders[$draw.variant(VARIANTS)]()
    }};
}
pub(super) use one_of;

/// The name and the weight of each variant of an enum.
pub(crate) type Variants = &'static [(&'static str, u64)];
/// An enum, and the name of the variant that was drawn.
pub(crate) type Choice = (Variants, &'static str);

pub(super) const OPERATOR: KeyedHash = KeyedHash([2; 32]);

/// The source of one command. It reads the state for what a proposing node would read, such as a revision.
pub(super) struct Draw<'a> {
    pub(super) state: &'a RealmState,
    pub(super) at: Timestamp,
    pub(super) random: &'a Random,
    /// Actions are mostly drawn near this position of their list, so that related ones follow each other.
    pub(super) focus: u64,
    /// An action that replaces the focus.
    pub(super) anchor: Option<&'static str>,
    /// The command's position in its burst. Nested variants mostly follow it: list them in the order of use.
    pub(super) step: u64,
    pub(super) choices: RefCell<Vec<Choice>>,
}

/// The generator SplitMix64. A strategy of proptest could not read the state.
pub(super) struct Random(pub(super) Cell<u64>);

impl Random {
    pub(super) fn below(&self, bound: u64) -> u64 {
        let mut bits = self.0.get().wrapping_add(0x9e37_79b9_7f4a_7c15);
        self.0.set(bits);
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (bits ^ (bits >> 31)) % bound
    }

    pub(super) fn one_in(&self, count: u64) -> bool {
        self.below(count) == 0
    }

    pub(super) fn pick<T: Clone>(&self, pool: &[T]) -> T {
        pool[self.below(pool.len() as u64) as usize].clone()
    }
}

impl Draw<'_> {
    pub(super) fn variant(&self, variants: Variants) -> usize {
        let mut choices = self.choices.borrow_mut();
        let weight_of = |variants: &[(&str, u64)]| variants.iter().map(|(_, weight)| weight).sum::<u64>();
        let total = weight_of(variants);
        let position = match (choices.is_empty(), self.anchor) {
            (true, _) if self.random.one_in(8) => self.random.below(total),
            (true, None) => self.focus + self.random.below(4),
            (true, Some(anchor)) => {
                let index = variants.iter().position(|(name, _)| *name == anchor).unwrap();
                total + weight_of(&variants[..index]) - self.focus % 3 + self.random.below(4)
            }
            (false, _) if choices.len() > 1 || self.random.one_in(4) => self.random.below(total),
            (false, _) => self.step,
        };
        let mut end = 0;
        let index = variants.iter().position(|(_, weight)| {
            end += weight;
            position % total < end
        });
        choices.push((variants, variants[index.unwrap()].0));
        index.unwrap()
    }

    pub(super) fn pick<T: Clone>(&self, pool: &[T]) -> T {
        self.random.pick(pool)
    }

    pub(super) fn flag(&self) -> bool {
        self.random.one_in(2)
    }

    pub(super) fn maybe<T>(&self, value: T) -> Option<T> {
        self.flag().then_some(value)
    }

    /// Mostly the present value, and sometimes one that a slow node would have seen.
    pub(super) fn seen(&self, present: u64) -> u64 {
        present.saturating_sub(self.random.one_in(8).into())
    }

    pub(super) fn number(&self) -> u8 {
        if self.random.one_in(8) { self.pick(&[0, 2]) } else { 1 }
    }

    pub(super) fn id<T>(&self, kind: fn(Uuid) -> T) -> T {
        kind(Uuid::from_u128(self.number().into()))
    }

    pub(super) fn user(&self) -> KeyedHash {
        user(self.number())
    }

    pub(super) fn secret(&self) -> KeyedHash {
        user(self.pick(&[8, 9, 9, 9, 9, 9]))
    }

    pub(super) fn run(&self) -> SessionId {
        SessionId(self.user())
    }

    pub(super) fn node(&self) -> NodeId {
        NodeId(self.seen(self.random.below(self.state.totals().last_node) + 1))
    }

    pub(super) fn span(&self) -> Span {
        self.pick(&[Span::seconds(20), Span::minutes(10), Span::hours(2), Span::days(9)])
    }

    pub(super) fn later(&self) -> Timestamp {
        self.at.plus(self.span())
    }

    /// A value that names no data key, and so keeps none from being retired.
    pub(super) fn sealed(&self) -> Sealed {
        Sealed(Blob::from(vec![0, self.number()]))
    }

    pub(super) fn sealed_under_current_key(&self) -> Sealed {
        let header = Sealed::header(self.state.keys().unwrap().sealing);
        Sealed(Blob::from([&header[..], &[self.number()]].concat()))
    }

    pub(super) fn email(&self) -> Option<SealedEmail> {
        self.random.one_in(4).then(|| SealedEmail { id: self.id(EmailId), content: self.sealed() })
    }
}

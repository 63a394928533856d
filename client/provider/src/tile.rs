//! `ICredentialProviderCredential`: answers for our fields, and passes all else to the wrapped tile. What the user types
//! is passed on as a pointer and never read.

use crate::links::{self, Field, Kind};
use crate::{events, filter, ids};
use passquorum_win32::com::{
    self, E_INVALIDARG, E_NOTIMPL, Guid, HRESULT, Interface, Method, Object, Raw, S_OK, put,
};
use passquorum_win32::{call, method};
use std::ptr::null_mut;

/// States of fields.
const IN_SELECTED_TILE: i32 = 1;
const IN_BOTH: i32 = 3;

struct Tile {
    inner: Option<Interface>,
    /// The id of the first of our fields.
    first: u32,
    fields: Vec<Field>,
}

impl Tile {
    fn own(&self, id: u32) -> Option<&Field> {
        self.fields.get(id.checked_sub(self.first)? as usize)
    }

    fn inner_as(&self, interface: Guid) -> Option<Interface> {
        self.inner.as_ref()?.query(interface).ok()
    }

    fn user(&self) -> Option<String> {
        let mut sid: *mut u16 = null_mut();
        // SAFETY: this is `GetUserSid`, whose result is ours to free.
        unsafe {
            (call!(self.inner_as(ids::I_CREDENTIAL_2)?, 20, &raw mut sid) == S_OK)
                .then(|| com::take_text(sid))
        }
    }
}

/// A method about the whole tile, and what it does without a wrapped one.
macro_rules! of_tile {
    ($slot:literal, |$($argument:ident: $type:ty),*| $alone:expr) => {
        method!(Tile, |tile $(, $argument: $type)*| match &tile.inner {
            Some(inner) => call!(inner, $slot $(, $argument)*),
            None => $alone,
        })
    };
}

/// A method about one field, and what it does for one of ours.
macro_rules! of_field {
    ($slot:literal, |$tile:ident, $field:pat_param $(, $argument:ident: $type:ty)*| $own:expr) => {
        method!(Tile, |$tile, id: u32 $(, $argument: $type)*| match ($tile.own(id), &$tile.inner) {
            (Some($field), _) => $own,
            (None, Some(inner)) => call!(inner, $slot, id $(, $argument)*),
            (None, None) => E_INVALIDARG,
        })
    };
}

/// # Safety
/// Each pointer is null or writable.
unsafe fn no_status(text: *mut Raw, icon: *mut i32) -> HRESULT {
    // SAFETY: as the caller promises.
    unsafe { put(text, null_mut()) | put(icon, 0) }
}

#[rustfmt::skip]
fn credential() -> Vec<Method<Tile>> {
    vec![
        // Advise
        method!(Tile, |tile, screen: Raw| match (&tile.inner, Interface::share(screen)) {
            (Some(inner), Some(screen)) => {
                let events = events::create(screen, tile.interface());
                call!(inner, 3, events.raw())
            }
            _ => S_OK,
        }),
        // UnAdvise
        of_tile!(4, | | S_OK),
        // SetSelected
        of_tile!(5, |logs_on: *mut i32| put(logs_on, 0)),
        // SetDeselected
        of_tile!(6, | | S_OK),
        // GetFieldState
        of_field!(7, |tile, field, state: *mut i32, interaction: *mut i32| {
            put(state, if field.kind == Kind::Title { IN_BOTH } else { IN_SELECTED_TILE }) | put(interaction, 0)
        }),
        // GetStringValue
        of_field!(8, |tile, field, text: *mut *mut u16| {
            if tile.inner.is_some() && field.kind == Kind::Site {
                filter::note_success();
            }
            put(text, com::allocated_text(&field.text))
        }),
        // GetBitmapValue
        of_field!(9, |tile, _, bitmap: Raw| E_INVALIDARG),
        // GetCheckboxValue
        of_field!(10, |tile, _, is_checked: Raw, label: Raw| E_INVALIDARG),
        // GetSubmitButtonValue
        of_field!(11, |tile, _, neighbour: Raw| E_INVALIDARG),
        // GetComboBoxValueCount
        of_field!(12, |tile, _, count: Raw, selected: Raw| E_INVALIDARG),
        // GetComboBoxValueAt
        of_field!(13, |tile, _, item: u32, text: Raw| E_INVALIDARG),
        // SetStringValue
        of_field!(14, |tile, _, text: Raw| E_INVALIDARG),
        // SetCheckboxValue
        of_field!(15, |tile, _, is_checked: i32| E_INVALIDARG),
        // SetComboBoxSelectedValue
        of_field!(16, |tile, _, item: u32| E_INVALIDARG),
        // CommandLinkClicked
        of_field!(17, |tile, field| links::click(field.kind, tile.user().as_deref())),
        // GetSerialization: our own tile never has a credential.
        of_tile!(18, |response: *mut i32, credential: Raw, text: *mut Raw, icon: *mut i32| {
            put(response, 0) | no_status(text, icon)
        }),
        // ReportResult
        of_tile!(19, |status: i32, detail: i32, text: *mut Raw, icon: *mut i32| no_status(text, icon)),
    ]
}

/// A method of a further interface of the wrapped tile.
macro_rules! passed_on {
    ($interface:expr, $slot:literal $(, $argument:ident: $type:ty)*) => {
        method!(Tile, |tile $(, $argument: $type)*| {
            tile.inner_as($interface).map_or(E_NOTIMPL, |inner| call!(inner, $slot $(, $argument)*))
        })
    };
}

/// The tile has those of the further interfaces that the wrapped one has.
pub(crate) fn create(inner: Option<Interface>, first: u32, fields: Vec<Field>) -> Interface {
    let tile = Tile { inner, first, fields };
    let (mut ids, mut methods, mut others) = (vec![ids::I_CREDENTIAL], credential(), Vec::new());
    if tile.inner_as(ids::I_CREDENTIAL_2).is_some() {
        ids.push(ids::I_CREDENTIAL_2);
        methods.push(passed_on!(ids::I_CREDENTIAL_2, 20, sid: Raw));
    }
    if tile.inner_as(ids::I_CONNECTABLE).is_some() {
        let mut methods = credential();
        methods
            .extend([passed_on!(ids::I_CONNECTABLE, 20, progress: Raw), passed_on!(ids::I_CONNECTABLE, 21)]);
        others.push((vec![ids::I_CONNECTABLE], methods));
    }
    if tile.inner_as(ids::I_FIELD_OPTIONS).is_some() {
        let options =
            method!(Tile, |tile, id: u32, options: *mut i32| match tile.inner_as(ids::I_FIELD_OPTIONS) {
                Some(inner) if tile.own(id).is_none() => call!(inner, 3, id, options),
                _ => put(options, 0),
            });
        others.push((vec![ids::I_FIELD_OPTIONS], vec![options]));
    }
    Object::create(tile, (ids, methods), others)
}

//! `ICredentialProviderCredentialEvents`: a wrapped tile names itself when it changes a field, but the logon screen knows
//! only ours. This puts ours in its place.

use crate::ids;
use passquorum_win32::com::{Interface, Object, Raw};
use passquorum_win32::{call, method};

/// The wrapped tile holds this until `UnAdvise`, which ends the circle of references.
struct Events {
    screen: Interface,
    tile: Interface,
}

macro_rules! about_field {
    ($slot:literal $(, $argument:ident: $type:ty)*) => {
        method!(Events, |events, _wrapped: Raw, field: u32 $(, $argument: $type)*| {
            call!(events.screen, $slot, events.tile.raw(), field $(, $argument)*)
        })
    };
}

pub(crate) fn create(screen: Interface, tile: Interface) -> Interface {
    let mut ids = vec![ids::I_EVENTS];
    let mut methods = vec![
        about_field!(3, state: i32),                  // SetFieldState
        about_field!(4, state: i32),                  // SetFieldInteractiveState
        about_field!(5, text: Raw),                   // SetFieldString
        about_field!(6, is_checked: i32, label: Raw), // SetFieldCheckbox
        about_field!(7, bitmap: Raw),                 // SetFieldBitmap
        about_field!(8, item: u32),                   // SetFieldComboBoxSelectedItem
        about_field!(9, item: u32),                   // DeleteFieldComboBoxItem
        about_field!(10, text: Raw),                  // AppendFieldComboBoxItem
        about_field!(11, neighbour: u32),             // SetFieldSubmitButton
        method!(Events, |events, owner: Raw| call!(events.screen, 12, owner)), // OnCreatingWindow
    ];
    let second = screen.query(ids::I_EVENTS_2).ok();
    if second.is_some() {
        ids.push(ids::I_EVENTS_2);
        methods.extend([
            method!(Events, |events| call!(events.screen, 13)), // BeginFieldUpdates
            method!(Events, |events| call!(events.screen, 14)), // EndFieldUpdates
            about_field!(15, options: i32),                     // SetFieldOptions
        ]);
    }
    Object::create(Events { screen: second.unwrap_or(screen), tile }, (ids, methods), Vec::new())
}

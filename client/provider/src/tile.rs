//! `ICredentialProviderCredential`: answers for our fields, and passes all else to the wrapped tile. What the user types
//! is passed on as a pointer and never read.

use crate::com::{self, catch_panic, forward, write_out};
use crate::events::TileEvents;
use crate::filter;
use crate::links::{self, TileField, TileFieldKind};
use std::cell::Cell;
use windows::Win32::Foundation::{E_INVALIDARG, E_NOTIMPL, NTSTATUS};
use windows::Win32::Graphics::Gdi::HBITMAP;
use windows::Win32::UI::Shell::{
    self as api, CREDENTIAL_PROVIDER_STATUS_ICON as Icon,
    IConnectableCredentialProviderCredential as Connectable, ICredentialProviderCredential as Credential,
    ICredentialProviderCredentialEvents as ScreenEvents,
    ICredentialProviderCredentialWithFieldOptions as WithOptions,
};
use windows_core::{
    BOOL, HRESULT, IUnknownImpl as _, Interface, PCWSTR, PWSTR, Ref, Result, implement, interface,
};

/// `ICredentialProviderCredential2`. The tile *Other user* answers `S_FALSE` and a null SID, which the bindings cannot return.
#[interface("fd672c54-40ea-4d6e-9b49-cfb1a7507bd7")]
unsafe trait UsersCredential: api::ICredentialProviderCredential {
    fn get_user_sid(&self, sid: *mut PWSTR) -> HRESULT;
}

struct Tile {
    inner: Option<Credential>,
    /// The id of the first of our fields.
    first_id: u32,
    fields: Vec<TileField>,
    /// From `Advise` to `UnAdvise`.
    screen: Cell<Option<ScreenEvents>>,
}

/// The tile belongs to a user, or connects to a network first, if the wrapped one does.
pub(crate) fn create(inner: Option<Credential>, first_id: u32, fields: Vec<TileField>) -> Credential {
    let tile = Tile { inner, first_id, fields, screen: Cell::new(None) };
    match (tile.inner_as::<UsersCredential>().is_ok(), tile.inner_as::<Connectable>().is_ok()) {
        (false, false) => PlainTile(tile).into(),
        (true, false) => UserTile(tile).into(),
        (false, true) => ConnectableTile(tile).into(),
        (true, true) => ConnectableUserTile(tile).into(),
    }
}

impl Tile {
    fn added_field(&self, id: u32) -> Option<&TileField> {
        self.fields.get(id.checked_sub(self.first_id)? as usize)
    }

    /// The wrapped tile, unless the field is ours.
    fn inner_for_field(&self, id: u32) -> Result<&Credential> {
        Ok(self.inner.as_ref().filter(|_| self.added_field(id).is_none()).ok_or(E_INVALIDARG)?)
    }

    fn inner_as<I: Interface>(&self) -> Result<I> {
        self.inner.as_ref().ok_or(E_NOTIMPL)?.cast()
    }

    fn advise(&self, screen: &ScreenEvents, tile: Credential) -> Result<()> {
        self.screen.set(Some(screen.clone()));
        let Some(inner) = &self.inner else { return Ok(()) };
        let events =
            api::ICredentialProviderCredentialEvents2::from(TileEvents { screen: screen.clone(), tile });
        // SAFETY: the wrapped tile adds its own reference.
        unsafe { forward!(inner, Advise, events.as_raw()) }
    }

    fn field_text(&self, field: &TileField) -> Result<PWSTR> {
        if self.inner.is_some() && field.kind == TileFieldKind::Site {
            filter::record_success();
        }
        com::alloc_text(&field.text)
    }

    fn handle_click(&self, field: &TileField) -> Result<()> {
        let screen = self.screen.take();
        self.screen.set(screen.clone());
        // SAFETY: the calls take no pointer. The SID is ours to free.
        let (user, owner) = unsafe {
            let sid =
                self.inner_as::<api::ICredentialProviderCredential2>().and_then(|inner| inner.GetUserSid());
            (
                sid.ok().and_then(|sid| com::take_text(sid)),
                screen.and_then(|screen| screen.OnCreatingWindow().ok()),
            )
        };
        links::handle_click(field.kind, user.as_deref(), owner.unwrap_or_default())
    }
}

/// # Safety
/// Each pointer is null or writable.
unsafe fn clear_status(text: *mut PWSTR, icon: *mut Icon) -> Result<()> {
    // SAFETY: as the caller promises.
    unsafe { write_out(text, PWSTR::null()).and(write_out(icon, api::CPSI_NONE)) }
}

#[implement(Credential, WithOptions)]
struct PlainTile(Tile);

#[implement(Credential, WithOptions, UsersCredential)]
struct UserTile(Tile);

#[implement(Credential, WithOptions, Connectable)]
struct ConnectableTile(Tile);

#[implement(Credential, WithOptions, UsersCredential, Connectable)]
struct ConnectableUserTile(Tile);

/// The interfaces of a class are fixed, so each set of them is a class with the same methods.
macro_rules! tile_methods {
    ($($class:ty),*) => {$(
        // SAFETY, for each method: the arguments are the logon screen's own, for the same method.
        impl api::ICredentialProviderCredential_Impl for $class {
            fn Advise(&self, screen: Ref<'_, ScreenEvents>) -> Result<()> {
                self.0.advise(screen.ok()?, self.to_interface())
            }

            fn UnAdvise(&self) -> Result<()> {
                self.0.screen.set(None);
                self.0.inner.as_ref().map_or(Ok(()), |inner| unsafe { forward!(inner, UnAdvise) })
            }

            fn SetSelected(&self) -> Result<BOOL> {
                let mut logs_on = BOOL::from(false);
                if let Some(inner) = &self.0.inner {
                    // Windows takes any code but `S_OK` to mean that the tile was not selected.
                    unsafe { forward!(inner, SetSelected, &raw mut logs_on) }?;
                }
                Ok(logs_on)
            }

            fn SetDeselected(&self) -> Result<()> {
                self.0.inner.as_ref().map_or(Ok(()), |inner| unsafe { forward!(inner, SetDeselected) })
            }

            fn GetFieldState(
                &self,
                id: u32,
                state: *mut api::CREDENTIAL_PROVIDER_FIELD_STATE,
                interaction: *mut api::CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE,
            ) -> Result<()> {
                let visibility = match self.0.added_field(id).map(|field| field.kind) {
                    Some(TileFieldKind::Title) => api::CPFS_DISPLAY_IN_BOTH,
                    Some(_) => api::CPFS_DISPLAY_IN_SELECTED_TILE,
                    None => return unsafe { forward!(self.0.inner_for_field(id)?, GetFieldState, id, state, interaction) },
                };
                unsafe { write_out(state, visibility).and(write_out(interaction, api::CPFIS_NONE)) }
            }

            fn GetStringValue(&self, id: u32) -> Result<PWSTR> {
                match self.0.added_field(id) {
                    Some(field) => catch_panic(|| self.0.field_text(field)),
                    None => unsafe { self.0.inner_for_field(id)?.GetStringValue(id) },
                }
            }

            fn GetBitmapValue(&self, id: u32) -> Result<HBITMAP> {
                unsafe { self.0.inner_for_field(id)?.GetBitmapValue(id) }
            }

            fn GetCheckboxValue(&self, id: u32, is_checked: *mut BOOL, label: *mut PWSTR) -> Result<()> {
                unsafe { forward!(self.0.inner_for_field(id)?, GetCheckboxValue, id, is_checked, label) }
            }

            fn GetSubmitButtonValue(&self, id: u32) -> Result<u32> {
                unsafe { self.0.inner_for_field(id)?.GetSubmitButtonValue(id) }
            }

            fn GetComboBoxValueCount(&self, id: u32, count: *mut u32, selected: *mut u32) -> Result<()> {
                unsafe { forward!(self.0.inner_for_field(id)?, GetComboBoxValueCount, id, count, selected) }
            }

            fn GetComboBoxValueAt(&self, id: u32, item: u32) -> Result<PWSTR> {
                unsafe { self.0.inner_for_field(id)?.GetComboBoxValueAt(id, item) }
            }

            fn SetStringValue(&self, id: u32, text: &PCWSTR) -> Result<()> {
                unsafe { forward!(self.0.inner_for_field(id)?, SetStringValue, id, *text) }
            }

            fn SetCheckboxValue(&self, id: u32, is_checked: BOOL) -> Result<()> {
                unsafe { forward!(self.0.inner_for_field(id)?, SetCheckboxValue, id, is_checked) }
            }

            fn SetComboBoxSelectedValue(&self, id: u32, item: u32) -> Result<()> {
                unsafe { forward!(self.0.inner_for_field(id)?, SetComboBoxSelectedValue, id, item) }
            }

            fn CommandLinkClicked(&self, id: u32) -> Result<()> {
                match self.0.added_field(id) {
                    Some(field) => catch_panic(|| self.0.handle_click(field)),
                    None => unsafe { forward!(self.0.inner_for_field(id)?, CommandLinkClicked, id) },
                }
            }

            fn GetSerialization(
                &self,
                response: *mut api::CREDENTIAL_PROVIDER_GET_SERIALIZATION_RESPONSE,
                credential: *mut api::CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION,
                text: *mut PWSTR,
                icon: *mut Icon,
            ) -> Result<()> {
                match &self.0.inner {
                    Some(inner) => unsafe { forward!(inner, GetSerialization, response, credential, text, icon) },
                    None => unsafe { write_out(response, api::CPGSR_NO_CREDENTIAL_NOT_FINISHED).and(clear_status(text, icon)) },
                }
            }

            fn ReportResult(&self, status: NTSTATUS, detail: NTSTATUS, text: *mut PWSTR, icon: *mut Icon) -> Result<()> {
                match &self.0.inner {
                    Some(inner) => unsafe { forward!(inner, ReportResult, status, detail, text, icon) },
                    None => unsafe { clear_status(text, icon) },
                }
            }
        }

        impl api::ICredentialProviderCredentialWithFieldOptions_Impl for $class {
            fn GetFieldOptions(&self, id: u32) -> Result<api::CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS> {
                let inner = self.0.inner_for_field(id).and_then(Interface::cast::<WithOptions>);
                inner.map_or(Ok(api::CPCFO_NONE), |inner| unsafe { inner.GetFieldOptions(id) })
            }
        }

        impl UsersCredential_Impl for $class {
            unsafe fn get_user_sid(&self, sid: *mut PWSTR) -> HRESULT {
                match self.0.inner_as::<UsersCredential>() {
                    Ok(inner) => unsafe { inner.get_user_sid(sid) },
                    Err(error) => error.code(),
                }
            }
        }

        impl api::IConnectableCredentialProviderCredential_Impl for $class {
            fn Connect(&self, progress: Ref<'_, api::IQueryContinueWithStatus>) -> Result<()> {
                unsafe { forward!(self.0.inner_as::<Connectable>()?, Connect, com::raw_or_null(progress.as_ref())) }
            }

            fn Disconnect(&self) -> Result<()> {
                unsafe { forward!(self.0.inner_as::<Connectable>()?, Disconnect) }
            }
        }
    )*};
}

tile_methods!(PlainTile_Impl, UserTile_Impl, ConnectableTile_Impl, ConnectableUserTile_Impl);

//! A wrapped tile names itself when it changes a field, but the logon screen knows only ours. This puts ours in its place.

use crate::com::forward;
use windows::Win32::Foundation::HWND;
use windows::Win32::Graphics::Gdi::HBITMAP;
use windows::Win32::UI::Shell::{
    CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS, CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE,
    CREDENTIAL_PROVIDER_FIELD_STATE, ICredentialProviderCredential, ICredentialProviderCredentialEvents,
    ICredentialProviderCredentialEvents_Impl, ICredentialProviderCredentialEvents2,
    ICredentialProviderCredentialEvents2_Impl,
};
use windows_core::{BOOL, Interface as _, PCWSTR, Ref, Result, implement};

type WrappedTile<'a> = Ref<'a, ICredentialProviderCredential>;

/// The wrapped tile holds this until `UnAdvise`, which ends the circle of references.
#[implement(ICredentialProviderCredentialEvents2)]
pub(crate) struct TileEvents {
    pub(crate) screen: ICredentialProviderCredentialEvents,
    pub(crate) tile: ICredentialProviderCredential,
}

impl TileEvents {
    /// Every Windows since 8 has it.
    fn events2(&self) -> Result<ICredentialProviderCredentialEvents2> {
        self.screen.cast()
    }
}

// SAFETY, for each method: the arguments are the wrapped tile's own, for the same method.
impl ICredentialProviderCredentialEvents_Impl for TileEvents_Impl {
    fn SetFieldState(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        state: CREDENTIAL_PROVIDER_FIELD_STATE,
    ) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldState, self.tile.as_raw(), field, state) }
    }

    fn SetFieldInteractiveState(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        state: CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE,
    ) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldInteractiveState, self.tile.as_raw(), field, state) }
    }

    fn SetFieldString(&self, _: WrappedTile<'_>, field: u32, text: &PCWSTR) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldString, self.tile.as_raw(), field, *text) }
    }

    fn SetFieldCheckbox(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        is_checked: BOOL,
        label: &PCWSTR,
    ) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldCheckbox, self.tile.as_raw(), field, is_checked, *label) }
    }

    fn SetFieldBitmap(&self, _: WrappedTile<'_>, field: u32, bitmap: HBITMAP) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldBitmap, self.tile.as_raw(), field, bitmap) }
    }

    fn SetFieldComboBoxSelectedItem(&self, _: WrappedTile<'_>, field: u32, item: u32) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldComboBoxSelectedItem, self.tile.as_raw(), field, item) }
    }

    fn DeleteFieldComboBoxItem(&self, _: WrappedTile<'_>, field: u32, item: u32) -> Result<()> {
        unsafe { forward!(&self.screen, DeleteFieldComboBoxItem, self.tile.as_raw(), field, item) }
    }

    fn AppendFieldComboBoxItem(&self, _: WrappedTile<'_>, field: u32, text: &PCWSTR) -> Result<()> {
        unsafe { forward!(&self.screen, AppendFieldComboBoxItem, self.tile.as_raw(), field, *text) }
    }

    fn SetFieldSubmitButton(&self, _: WrappedTile<'_>, field: u32, neighbour: u32) -> Result<()> {
        unsafe { forward!(&self.screen, SetFieldSubmitButton, self.tile.as_raw(), field, neighbour) }
    }

    fn OnCreatingWindow(&self) -> Result<HWND> {
        unsafe { self.screen.OnCreatingWindow() }
    }
}

// SAFETY: as above.
impl ICredentialProviderCredentialEvents2_Impl for TileEvents_Impl {
    fn BeginFieldUpdates(&self) -> Result<()> {
        unsafe { forward!(self.events2()?, BeginFieldUpdates) }
    }

    fn EndFieldUpdates(&self) -> Result<()> {
        unsafe { forward!(self.events2()?, EndFieldUpdates) }
    }

    fn SetFieldOptions(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        options: CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS,
    ) -> Result<()> {
        unsafe { forward!(self.events2()?, SetFieldOptions, self.tile.as_raw(), field, options) }
    }
}

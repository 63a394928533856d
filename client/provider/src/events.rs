//! A wrapped tile names itself when it changes a field, but the logon screen knows only ours. This puts ours in its place.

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
        unsafe { self.screen.SetFieldState(&self.tile, field, state) }
    }

    fn SetFieldInteractiveState(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        state: CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE,
    ) -> Result<()> {
        unsafe { self.screen.SetFieldInteractiveState(&self.tile, field, state) }
    }

    fn SetFieldString(&self, _: WrappedTile<'_>, field: u32, text: &PCWSTR) -> Result<()> {
        unsafe { self.screen.SetFieldString(&self.tile, field, *text) }
    }

    fn SetFieldCheckbox(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        is_checked: BOOL,
        label: &PCWSTR,
    ) -> Result<()> {
        unsafe { self.screen.SetFieldCheckbox(&self.tile, field, is_checked.as_bool(), *label) }
    }

    fn SetFieldBitmap(&self, _: WrappedTile<'_>, field: u32, bitmap: HBITMAP) -> Result<()> {
        unsafe { self.screen.SetFieldBitmap(&self.tile, field, bitmap) }
    }

    fn SetFieldComboBoxSelectedItem(&self, _: WrappedTile<'_>, field: u32, item: u32) -> Result<()> {
        unsafe { self.screen.SetFieldComboBoxSelectedItem(&self.tile, field, item) }
    }

    fn DeleteFieldComboBoxItem(&self, _: WrappedTile<'_>, field: u32, item: u32) -> Result<()> {
        unsafe { self.screen.DeleteFieldComboBoxItem(&self.tile, field, item) }
    }

    fn AppendFieldComboBoxItem(&self, _: WrappedTile<'_>, field: u32, text: &PCWSTR) -> Result<()> {
        unsafe { self.screen.AppendFieldComboBoxItem(&self.tile, field, *text) }
    }

    fn SetFieldSubmitButton(&self, _: WrappedTile<'_>, field: u32, neighbour: u32) -> Result<()> {
        unsafe { self.screen.SetFieldSubmitButton(&self.tile, field, neighbour) }
    }

    fn OnCreatingWindow(&self) -> Result<HWND> {
        unsafe { self.screen.OnCreatingWindow() }
    }
}

// SAFETY: as above.
impl ICredentialProviderCredentialEvents2_Impl for TileEvents_Impl {
    fn BeginFieldUpdates(&self) -> Result<()> {
        unsafe { self.events2()?.BeginFieldUpdates() }
    }

    fn EndFieldUpdates(&self) -> Result<()> {
        unsafe { self.events2()?.EndFieldUpdates() }
    }

    fn SetFieldOptions(
        &self,
        _: WrappedTile<'_>,
        field: u32,
        options: CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS,
    ) -> Result<()> {
        unsafe { self.events2()?.SetFieldOptions(&self.tile, field, options) }
    }
}

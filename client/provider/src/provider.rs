//! `ICredentialProvider`: another provider's fields and tiles with ours behind them, or ours alone.

use crate::com::{self, catch_panic, forward, write_out};
use crate::links::{self, TileField, TileFieldKind};
use crate::{filter, tile};
use passquorum_win32::policy;
use std::cell::RefCell;
use windows::Win32::Foundation::{E_INVALIDARG, E_NOTIMPL, E_POINTER};
use windows::Win32::System::Com::CoTaskMemFree;
use windows::Win32::UI::Shell::{
    CPFT_COMMAND_LINK, CPFT_LARGE_TEXT, CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION,
    CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR as Descriptor, CREDENTIAL_PROVIDER_NO_DEFAULT,
    CREDENTIAL_PROVIDER_USAGE_SCENARIO, ICredentialProvider, ICredentialProvider_Impl,
    ICredentialProviderCredential, ICredentialProviderEvents, ICredentialProviderSetUserArray,
    ICredentialProviderSetUserArray_Impl, ICredentialProviderUserArray,
};
use windows_core::{BOOL, GUID, IUnknown, Interface as _, Ref, Result, implement};

struct CredentialProvider {
    inner: Option<ICredentialProvider>,
    fields: Vec<TileField>,
    /// Each of the other provider's tiles with ours for it, so that a tile stays the same object.
    tiles: RefCell<Vec<(Option<usize>, ICredentialProviderCredential)>>,
}

pub(crate) fn create_wrapper() -> Result<IUnknown> {
    let settings = policy::read().0;
    Ok(create(Some(filter::create_wrapped(&settings)?), links::link_fields(&settings, false)))
}

/// It also stands in where no provider is wrapped.
pub(crate) fn create_separate_tile() -> Result<IUnknown> {
    let settings = policy::read().0;
    if !settings.separate_tile && filter::create_wrapped(&settings).is_ok() {
        return Err(E_NOTIMPL.into());
    }
    Ok(create(None, links::link_fields(&settings, true)))
}

/// Windows tells the two generations of providers apart by `ICredentialProviderSetUserArray`, so ours is of the other's.
fn create(inner: Option<ICredentialProvider>, fields: Vec<TileField>) -> IUnknown {
    let users = inner.as_ref().and_then(|inner| inner.cast().ok());
    let provider = CredentialProvider { inner, fields, tiles: RefCell::default() };
    match users {
        Some(users) => ProviderV2(provider, users).into(),
        None => ProviderV1(provider).into(),
    }
}

impl CredentialProvider {
    fn inner(&self) -> Result<&ICredentialProvider> {
        Ok(self.inner.as_ref().ok_or(E_NOTIMPL)?)
    }

    /// How many fields the other provider has, and the first id that is behind all of theirs.
    fn inner_fields(&self) -> Result<(u32, u32)> {
        let Some(inner) = &self.inner else { return Ok((0, 0)) };
        // SAFETY: each descriptor and its label are ours to free.
        unsafe {
            let count = inner.GetFieldDescriptorCount()?;
            let mut next_id = count;
            for index in 0..count {
                let allocated = inner.GetFieldDescriptorAt(index)?;
                let descriptor = *allocated.as_ref().ok_or(E_POINTER)?;
                CoTaskMemFree(Some(allocated.cast()));
                com::take_text(descriptor.pszLabel);
                next_id = next_id.max(descriptor.dwFieldID.saturating_add(1));
            }
            Ok((count, next_id))
        }
    }

    fn descriptor(&self, index: u32) -> Result<*mut Descriptor> {
        let (count, first_id) = self.inner_fields()?;
        if index < count {
            // SAFETY: the call takes no pointer.
            return unsafe { self.inner()?.GetFieldDescriptorAt(index) };
        }
        let field = self.fields.get((index - count) as usize).ok_or(E_INVALIDARG)?;
        com::alloc_copy(&[Descriptor {
            dwFieldID: first_id.saturating_add(index - count),
            cpft: if field.kind == TileFieldKind::Title { CPFT_LARGE_TEXT } else { CPFT_COMMAND_LINK },
            pszLabel: com::alloc_text(&field.text)?,
            guidFieldType: GUID::zeroed(),
        }])
    }

    /// # Safety
    /// Each pointer is null or writable.
    unsafe fn count_tiles(&self, count: *mut u32, default: *mut u32, logs_on: *mut BOOL) -> Result<()> {
        // SAFETY: as the caller promises.
        unsafe {
            let Some(inner) = &self.inner else {
                return write_out(count, 1)
                    .and(write_out(default, CREDENTIAL_PROVIDER_NO_DEFAULT))
                    .and(write_out(logs_on, false.into()));
            };
            let result = forward!(inner, GetCredentialCount, count, default, logs_on);
            let has_failed = result.as_ref().is_err_and(|error| error.code().is_err());
            if !has_failed && count.as_ref() == Some(&0) {
                filter::record_success();
            }
            result
        }
    }

    fn tile(&self, index: u32) -> Result<ICredentialProviderCredential> {
        let inner = match &self.inner {
            // SAFETY: the call takes no pointer.
            Some(inner) => Some(unsafe { inner.GetCredentialAt(index) }?),
            None if index == 0 => None,
            None => return Err(E_INVALIDARG.into()),
        };
        let key = inner.as_ref().map(|inner| inner.as_raw().addr());
        if let Some((_, tile)) = self.tiles.borrow().iter().find(|(cached, _)| *cached == key) {
            return Ok(tile.clone());
        }
        let tile = tile::create(inner, self.inner_fields()?.1, self.fields.clone());
        self.tiles.borrow_mut().push((key, tile.clone()));
        Ok(tile)
    }
}

#[implement(ICredentialProvider)]
struct ProviderV1(CredentialProvider);

#[implement(ICredentialProvider, ICredentialProviderSetUserArray)]
struct ProviderV2(CredentialProvider, ICredentialProviderSetUserArray);

impl ICredentialProviderSetUserArray_Impl for ProviderV2_Impl {
    fn SetUserArray(&self, users: Ref<'_, ICredentialProviderUserArray>) -> Result<()> {
        // SAFETY: the argument is the logon screen's own.
        unsafe { forward!(&self.1, SetUserArray, com::raw_or_null(users.as_ref())) }
    }
}

/// The interfaces of a class are fixed, so each set of them is a class with the same methods.
macro_rules! provider_methods {
    ($($class:ty),*) => {$(
        // SAFETY, for each method: the arguments are the logon screen's own, for the same method.
        impl ICredentialProvider_Impl for $class {
            fn SetUsageScenario(&self, scenario: CREDENTIAL_PROVIDER_USAGE_SCENARIO, flags: u32) -> Result<()> {
                match &self.0.inner {
                    _ if !com::is_logon(scenario) => Err(E_NOTIMPL.into()),
                    Some(inner) => unsafe { forward!(inner, SetUsageScenario, scenario, flags) },
                    None => Ok(()),
                }
            }

            fn SetSerialization(&self, credential: *const CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION) -> Result<()> {
                unsafe { forward!(self.0.inner()?, SetSerialization, credential) }
            }

            fn Advise(&self, events: Ref<'_, ICredentialProviderEvents>, context: usize) -> Result<()> {
                unsafe { forward!(self.0.inner()?, Advise, com::raw_or_null(events.as_ref()), context) }
            }

            fn UnAdvise(&self) -> Result<()> {
                unsafe { forward!(self.0.inner()?, UnAdvise) }
            }

            fn GetFieldDescriptorCount(&self) -> Result<u32> {
                Ok(self.0.inner_fields()?.0.saturating_add(self.0.fields.len() as u32))
            }

            fn GetFieldDescriptorAt(&self, index: u32) -> Result<*mut Descriptor> {
                catch_panic(|| self.0.descriptor(index))
            }

            fn GetCredentialCount(&self, count: *mut u32, default: *mut u32, logs_on: *mut BOOL) -> Result<()> {
                catch_panic(|| unsafe { self.0.count_tiles(count, default, logs_on) })
            }

            fn GetCredentialAt(&self, index: u32) -> Result<ICredentialProviderCredential> {
                catch_panic(|| self.0.tile(index))
            }
        }
    )*};
}

provider_methods!(ProviderV1_Impl, ProviderV2_Impl);

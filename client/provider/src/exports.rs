//! What COM calls to get our objects.

use crate::com::{catch_panic, write_out};
use crate::{filter, provider};
use passquorum_win32::providers;
use std::ffi::c_void;
use std::ptr::null_mut;
use windows::Win32::Foundation::{CLASS_E_CLASSNOTAVAILABLE, CLASS_E_NOAGGREGATION, E_POINTER, S_FALSE};
use windows::Win32::System::Com::{IClassFactory, IClassFactory_Impl};
use windows_core::{BOOL, GUID, HRESULT, IUnknown, Interface as _, Ref, Result, implement};

#[implement(IClassFactory)]
struct ClassFactory(fn() -> Result<IUnknown>);

impl IClassFactory_Impl for ClassFactory_Impl {
    fn CreateInstance(
        &self,
        outer: Ref<'_, IUnknown>,
        id: *const GUID,
        result: *mut *mut c_void,
    ) -> Result<()> {
        let create = || if outer.is_null() { self.0() } else { Err(CLASS_E_NOAGGREGATION.into()) };
        // SAFETY: COM passes null or valid pointers.
        unsafe { create_and_query(create, id, result) }
    }

    fn LockServer(&self, _: BOOL) -> Result<()> {
        Ok(())
    }
}

/// # Safety
/// Each pointer is null or valid.
unsafe fn create_and_query(
    create: impl FnOnce() -> Result<IUnknown>,
    id: *const GUID,
    result: *mut *mut c_void,
) -> Result<()> {
    // SAFETY: as the caller promises.
    unsafe {
        write_out(result, null_mut())?;
        catch_panic(create)?.query(id.as_ref().ok_or(E_POINTER)?, result).ok()
    }
}

/// # Safety
/// Each pointer is null or valid.
#[unsafe(no_mangle)]
unsafe extern "system" fn DllGetClassObject(
    class: *const GUID,
    id: *const GUID,
    result: *mut *mut c_void,
) -> HRESULT {
    let factory = |class: Option<&GUID>| match class {
        Some(&providers::WRAPPER_CLSID) => Ok(ClassFactory(provider::create_wrapper).into()),
        Some(&providers::SEPARATE_TILE_CLSID) => Ok(ClassFactory(provider::create_separate_tile).into()),
        Some(&providers::FILTER_CLSID) => Ok(ClassFactory(|| Ok(filter::ProviderFilter.into())).into()),
        _ => Err(CLASS_E_CLASSNOTAVAILABLE.into()),
    };
    // SAFETY: as the caller promises.
    unsafe { create_and_query(|| factory(class.as_ref()), id, result) }.into()
}

/// The library stays until the logon screen ends: it holds the job of the open window.
#[unsafe(no_mangle)]
extern "system" fn DllCanUnloadNow() -> HRESULT {
    S_FALSE
}

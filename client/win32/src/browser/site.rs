//! What the web browser control asks of its window. Here each wish for a menu, dialog or other site is refused.

#![expect(non_snake_case, clippy::too_many_arguments, reason = "the methods are Microsoft's")]

mod embedding;

use crate::window::{self, WindowOutcome};
use std::cell::Cell;
use std::ffi::c_void;
use std::ptr::null_mut;
use windows::Win32::Foundation::{
    DISP_E_MEMBERNOTFOUND, E_FAIL, E_NOTIMPL, E_POINTER, HWND, RECT, S_FALSE, S_OK, VARIANT_TRUE,
};
use windows::Win32::System::Com::{DISPATCH_FLAGS, DISPPARAMS, EXCEPINFO, IDispatch_Impl, ITypeInfo};
use windows::Win32::System::Ole::{IOleClientSite, IOleInPlaceFrame, IOleInPlaceSite};
use windows::Win32::System::Variant::{VARENUM, VARIANT, VT_BOOL, VT_BSTR, VT_BYREF, VT_I4, VT_VARIANT};
use windows::Win32::UI::Shell::{DWebBrowserEvents2, DWebBrowserEvents2_Impl};
use windows_core::{BOOL, GUID, HRESULT, IUnknown, IUnknown_Vtbl, PCWSTR, Result, implement, interface};

/// Members of `IDispatch` (exdispid.h, mshtmdid.h).
const BEFORE_NAVIGATE: i32 = 250;
const NEW_WINDOW_2: i32 = 251;
const NAVIGATE_COMPLETE: i32 = 252;
const FILE_DOWNLOAD: i32 = 270;
const NAVIGATE_ERROR: i32 = 271;
const NEW_WINDOW_3: i32 = 273;
const DOWNLOAD_CONTROL: i32 = -5512;

/// `DLCTL_*`: pictures; no scripts, Java, ActiveX to run or to fetch, frames or behaviours; no dialogs.
const DOWNLOAD_FLAGS: i32 = 0x10 | 0x80 | 0x100 | 0x200 | 0x400 | 0x1000 | 0x8000 | 0x4000_0000;
/// `DOCHOSTUIFLAG_*`: no help, no border, themed controls, no untrusted protocols, and an event before each redirect.
const HOST_UI_FLAGS: u32 = 0x2 | 0x4 | 0x4_0000 | 0x100_0000 | 0x400_0000;

const BOOL_BY_REF: VARENUM = VARENUM(VT_BYREF.0 | VT_BOOL.0);
const VARIANT_BY_REF: VARENUM = VARENUM(VT_BYREF.0 | VT_VARIANT.0);

/// An argument that is never read.
type UnusedPtr = *const c_void;

/// The start of `DOCHOSTUIINFO`.
#[repr(C)]
struct HostInfo {
    bytes: u32,
    flags: u32,
}

// The crate `windows` lacks mshtmhst.h. The test calls these two through MinGW's copy of that header.

#[interface("bd3f23c0-d43e-11cf-893b-00aa00bdce1a")]
unsafe trait IDocHostUIHandler: IUnknown {
    fn ShowContextMenu(&self, id: u32, at: UnusedPtr, target: UnusedPtr, element: UnusedPtr) -> HRESULT;
    fn GetHostInfo(&self, info: *mut HostInfo) -> HRESULT;
    fn ShowUI(
        &self,
        id: u32,
        object: UnusedPtr,
        target: UnusedPtr,
        frame: UnusedPtr,
        document: UnusedPtr,
    ) -> HRESULT;
    fn HideUI(&self) -> HRESULT;
    fn UpdateUI(&self) -> HRESULT;
    fn EnableModeless(&self, enable: BOOL) -> HRESULT;
    fn OnDocWindowActivate(&self, active: BOOL) -> HRESULT;
    fn OnFrameWindowActivate(&self, active: BOOL) -> HRESULT;
    fn ResizeBorder(&self, border: UnusedPtr, window: UnusedPtr, is_frame: BOOL) -> HRESULT;
    fn TranslateAccelerator(&self, message: UnusedPtr, group: UnusedPtr, command: u32) -> HRESULT;
    fn GetOptionKeyPath(&self, key: *mut *mut c_void, reserved: u32) -> HRESULT;
    fn GetDropTarget(&self, own: UnusedPtr, other: *mut *mut c_void) -> HRESULT;
    fn GetExternal(&self, object: *mut *mut c_void) -> HRESULT;
    fn TranslateUrl(&self, flags: u32, url: UnusedPtr, other: *mut *mut c_void) -> HRESULT;
    fn FilterDataObject(&self, data: UnusedPtr, other: *mut *mut c_void) -> HRESULT;
}

#[interface("c4d244b0-d43e-11cf-893b-00aa00bdce1a")]
unsafe trait IDocHostShowUI: IUnknown {
    fn ShowMessage(
        &self,
        owner: HWND,
        text: UnusedPtr,
        title: UnusedPtr,
        kind: u32,
        help: UnusedPtr,
        topic: u32,
        result: UnusedPtr,
    ) -> HRESULT;
    fn ShowHelp(
        &self,
        owner: HWND,
        file: UnusedPtr,
        command: u32,
        data: u32,
        mouse: u64,
        element: UnusedPtr,
    ) -> HRESULT;
}

#[implement(
    IOleClientSite,
    IOleInPlaceSite,
    IOleInPlaceFrame,
    IDocHostUIHandler,
    IDocHostShowUI,
    DWebBrowserEvents2
)]
pub(super) struct BrowserHost {
    window: HWND,
    area: RECT,
    is_url_allowed: Box<dyn Fn(&str) -> bool>,
    has_loaded: Cell<bool>,
}

impl BrowserHost {
    pub(super) fn new(window: HWND, area: RECT, is_url_allowed: Box<dyn Fn(&str) -> bool>) -> Self {
        Self { window, area, is_url_allowed, has_loaded: Cell::new(false) }
    }

    /// The last argument comes first.
    ///
    /// # Safety
    /// Each argument holds what its type says.
    unsafe fn handle_event(&self, event: i32, arguments: &[VARIANT]) -> Result<()> {
        // SAFETY: as the caller promises. Each type is checked before its value is used.
        unsafe {
            let value_as = |argument: &VARIANT, expected: VARENUM| {
                let kind = argument.vt();
                let value = &raw const argument.Anonymous.Anonymous.Anonymous;
                let inner = if kind == VARIANT_BY_REF { (*value).pvarVal.as_ref() } else { None };
                let direct = &*inner.unwrap_or(argument).Anonymous.Anonymous;
                (direct.vt == expected).then_some(&raw const direct.Anonymous)
            };
            let cancel = match (event, arguments) {
                (BEFORE_NAVIGATE, [cancel, .., url, _]) => {
                    if value_as(url, VT_BSTR)
                        .is_some_and(|url| (self.is_url_allowed)(&(&*url).bstrVal.to_string()))
                    {
                        return Ok(());
                    }
                    self.fail_unless_loaded();
                    cancel
                }
                (NAVIGATE_ERROR, [cancel, status, ..]) => {
                    // The site explains its own errors. The control's page for a failed connection has links.
                    let is_http_error =
                        value_as(status, VT_I4).is_some_and(|status| (400..600).contains(&(*status).lVal));
                    if self.has_loaded.get() && is_http_error {
                        return Ok(());
                    }
                    self.fail_unless_loaded();
                    cancel
                }
                (NAVIGATE_COMPLETE, _) => {
                    self.has_loaded.set(true);
                    return Ok(());
                }
                // The control also announces a page as a download, as an active document.
                (FILE_DOWNLOAD, [_, is_page])
                    if value_as(is_page, VT_BOOL).is_some_and(|flag| (*flag).boolVal.as_bool()) =>
                {
                    return Ok(());
                }
                (NEW_WINDOW_2 | FILE_DOWNLOAD, [cancel, ..]) | (NEW_WINDOW_3, [.., cancel, _]) => cancel,
                _ => return Err(DISP_E_MEMBERNOTFOUND.into()),
            };
            *value_as(cancel, BOOL_BY_REF).and_then(|cancel| (*cancel).pboolVal.as_mut()).ok_or(E_FAIL)? =
                VARIANT_TRUE;
            Ok(())
        }
    }

    fn fail_unless_loaded(&self) {
        if !self.has_loaded.get() {
            window::end_message_loop(WindowOutcome::Failed);
        }
    }
}

impl DWebBrowserEvents2_Impl for BrowserHost_Impl {}

/// It answers for the window's properties, and receives the control's events.
impl IDispatch_Impl for BrowserHost_Impl {
    fn GetTypeInfoCount(&self) -> Result<u32> {
        Err(E_NOTIMPL.into())
    }

    fn GetTypeInfo(&self, _: u32, _: u32) -> Result<ITypeInfo> {
        Err(E_NOTIMPL.into())
    }

    fn GetIDsOfNames(&self, _: *const GUID, _: *const PCWSTR, _: u32, _: u32, _: *mut i32) -> Result<()> {
        Err(E_NOTIMPL.into())
    }

    fn Invoke(
        &self,
        member: i32,
        _: *const GUID,
        _: u32,
        _: DISPATCH_FLAGS,
        arguments: *const DISPPARAMS,
        result: *mut VARIANT,
        _: *mut EXCEPINFO,
        _: *mut u32,
    ) -> Result<()> {
        // SAFETY: the control passes null or valid pointers, and as many arguments as it says.
        unsafe {
            if member == DOWNLOAD_CONTROL {
                std::ptr::NonNull::new(result).ok_or(E_POINTER)?.write(DOWNLOAD_FLAGS.into());
                return Ok(());
            }
            let arguments = arguments.as_ref().filter(|params| !params.rgvarg.is_null());
            self.handle_event(
                member,
                arguments
                    .map_or(&[], |params| std::slice::from_raw_parts(params.rgvarg, params.cArgs as usize)),
            )
        }
    }
}

/// # Safety
/// `result` is null or writable.
unsafe fn return_null(result: *mut *mut c_void) -> HRESULT {
    // SAFETY: as the caller promises.
    if let Some(result) = unsafe { result.as_mut() } {
        *result = null_mut();
    }
    S_FALSE
}

/// `S_OK` says that the window has shown its own menu or toolbar, which is none. The loop of messages has dropped the shortcuts.
impl IDocHostUIHandler_Impl for BrowserHost_Impl {
    unsafe fn ShowContextMenu(&self, _: u32, _: UnusedPtr, _: UnusedPtr, _: UnusedPtr) -> HRESULT {
        S_OK
    }

    unsafe fn GetHostInfo(&self, info: *mut HostInfo) -> HRESULT {
        // SAFETY: the control passes null or its structure.
        let Some(info) = (unsafe { info.as_mut() }) else { return E_POINTER };
        info.flags = HOST_UI_FLAGS;
        S_OK
    }

    unsafe fn ShowUI(&self, _: u32, _: UnusedPtr, _: UnusedPtr, _: UnusedPtr, _: UnusedPtr) -> HRESULT {
        S_OK
    }

    unsafe fn HideUI(&self) -> HRESULT {
        S_OK
    }

    unsafe fn UpdateUI(&self) -> HRESULT {
        S_OK
    }

    unsafe fn EnableModeless(&self, _: BOOL) -> HRESULT {
        S_OK
    }

    unsafe fn OnDocWindowActivate(&self, _: BOOL) -> HRESULT {
        S_OK
    }

    unsafe fn OnFrameWindowActivate(&self, _: BOOL) -> HRESULT {
        S_OK
    }

    unsafe fn ResizeBorder(&self, _: UnusedPtr, _: UnusedPtr, _: BOOL) -> HRESULT {
        S_OK
    }

    unsafe fn TranslateAccelerator(&self, _: UnusedPtr, _: UnusedPtr, _: u32) -> HRESULT {
        S_FALSE
    }

    unsafe fn GetOptionKeyPath(&self, key: *mut *mut c_void, _: u32) -> HRESULT {
        // SAFETY: it is a result.
        unsafe { return_null(key) }
    }

    unsafe fn GetDropTarget(&self, _: UnusedPtr, _: *mut *mut c_void) -> HRESULT {
        E_NOTIMPL
    }

    unsafe fn GetExternal(&self, object: *mut *mut c_void) -> HRESULT {
        // SAFETY: it is a result.
        unsafe { return_null(object) }
    }

    unsafe fn TranslateUrl(&self, _: u32, _: UnusedPtr, other: *mut *mut c_void) -> HRESULT {
        // SAFETY: it is a result.
        unsafe { return_null(other) }
    }

    unsafe fn FilterDataObject(&self, _: UnusedPtr, other: *mut *mut c_void) -> HRESULT {
        // SAFETY: it is a result.
        unsafe { return_null(other) }
    }
}

/// `S_OK` says that the window has shown the message or the help itself.
impl IDocHostShowUI_Impl for BrowserHost_Impl {
    unsafe fn ShowMessage(
        &self,
        _: HWND,
        _: UnusedPtr,
        _: UnusedPtr,
        _: u32,
        _: UnusedPtr,
        _: u32,
        _: UnusedPtr,
    ) -> HRESULT {
        S_OK
    }

    unsafe fn ShowHelp(&self, _: HWND, _: UnusedPtr, _: u32, _: u32, _: u64, _: UnusedPtr) -> HRESULT {
        S_OK
    }
}

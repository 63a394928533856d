//! What OLE asks of any window that embeds a control. The control fills the window, and gets no menu or toolbar.

use super::BrowserHost_Impl;
use windows::Win32::Foundation::{E_NOTIMPL, E_POINTER, HWND, RECT, S_FALSE, SIZE};
use windows::Win32::System::Com::IMoniker;
use windows::Win32::System::Ole as ole;
use windows::Win32::UI::WindowsAndMessaging::{HMENU, MSG};
use windows_core::{BOOL, Error, IUnknownImpl as _, OutRef, PCWSTR, Ref, Result};

/// Implements methods that only return a constant.
macro_rules! answer {
    ($answer:expr => $($name:ident($($argument:ty),*) -> $result:ty;)*) => {
        $(fn $name(&self $(, _: $argument)*) -> Result<$result> { $answer })*
    };
}

impl ole::IOleClientSite_Impl for BrowserHost_Impl {
    answer! { Ok(()) =>
        ShowObject() -> ();
        OnShowWindow(BOOL) -> ();
    }
    answer! { Err(E_NOTIMPL.into()) =>
        SaveObject() -> ();
        GetMoniker(&ole::OLEGETMONIKER, &ole::OLEWHICHMK) -> IMoniker;
        GetContainer() -> ole::IOleContainer;
        RequestNewObjectLayout() -> ();
    }
}

impl ole::IOleWindow_Impl for BrowserHost_Impl {
    fn GetWindow(&self) -> Result<HWND> {
        Ok(self.window)
    }

    answer! { Err(E_NOTIMPL.into()) => ContextSensitiveHelp(BOOL) -> (); }
}

impl ole::IOleInPlaceSite_Impl for BrowserHost_Impl {
    fn GetWindowContext(
        &self,
        frame: OutRef<'_, ole::IOleInPlaceFrame>,
        document: OutRef<'_, ole::IOleInPlaceUIWindow>,
        position: *mut RECT,
        clip: *mut RECT,
        info: *mut ole::OLEINPLACEFRAMEINFO,
    ) -> Result<()> {
        // SAFETY: the control passes null or writable pointers.
        unsafe {
            *position.as_mut().ok_or(E_POINTER)? = self.area;
            *clip.as_mut().ok_or(E_POINTER)? = self.area;
            let info = info.as_mut().ok_or(E_POINTER)?;
            *info = ole::OLEINPLACEFRAMEINFO { cb: info.cb, hwndFrame: self.window, ..Default::default() };
        }
        document.write(None)?;
        frame.write(Some(self.to_interface()))
    }

    answer! { Ok(()) =>
        CanInPlaceActivate() -> ();
        OnInPlaceActivate() -> ();
        OnUIActivate() -> ();
        OnUIDeactivate(BOOL) -> ();
        OnInPlaceDeactivate() -> ();
        OnPosRectChange(*const RECT) -> ();
    }
    answer! { Err(E_NOTIMPL.into()) =>
        Scroll(&SIZE) -> ();
        DiscardUndoState() -> ();
        DeactivateAndUndo() -> ();
    }
}

impl ole::IOleInPlaceUIWindow_Impl for BrowserHost_Impl {
    answer! { Ok(()) => SetActiveObject(Ref<'_, ole::IOleInPlaceActiveObject>, &PCWSTR) -> (); }
    answer! { Err(E_NOTIMPL.into()) =>
        GetBorder() -> RECT;
        RequestBorderSpace(*const RECT) -> ();
        SetBorderSpace(*const RECT) -> ();
    }
}

impl ole::IOleInPlaceFrame_Impl for BrowserHost_Impl {
    answer! { Ok(()) =>
        SetMenu(HMENU, isize, HWND) -> ();
        SetStatusText(&PCWSTR) -> ();
        EnableModeless(BOOL) -> ();
    }
    answer! { Err(E_NOTIMPL.into()) =>
        InsertMenus(HMENU, *mut ole::OLEMENUGROUPWIDTHS) -> ();
        RemoveMenus(HMENU) -> ();
    }
    answer! { Err(Error::from_hresult(S_FALSE)) => TranslateAccelerator(*const MSG, u16) -> (); }
}

//! A window with Windows' web browser control that stays at one site. It runs no scripts and opens no dialog, menu or
//! other window.

mod site;

use crate::process::is_system;
use crate::window::{WindowFrame, WindowOutcome};
use passquorum_windows::calls::check_bool;
use site::BrowserHost;
use std::ffi::{CString, c_void};
use std::io;
use std::ptr::{self, null};
use std::time::Duration;
use windows::Win32::Foundation::{HWND, RECT, S_OK, VARIANT_FALSE, VARIANT_TRUE};
use windows::Win32::System::Com::{CLSCTX_INPROC_SERVER, CoCreateInstance, IConnectionPointContainer};
use windows::Win32::System::Ole::{
    IOleClientSite, IOleInPlaceActiveObject, IOleObject, OLECLOSE_NOSAVE, OLEIVERB_UIACTIVATE, OleInitialize,
};
use windows::Win32::System::Variant::VARIANT;
use windows::Win32::UI::Shell::{DWebBrowserEvents2, IWebBrowser2, WebBrowser};
use windows_core::{BSTR, Interface as _};
use windows_sys::Win32::UI::Input::KeyboardAndMouse as keys;
use windows_sys::Win32::UI::WindowsAndMessaging as api;

/// `INTERNET_OPTION_PROXY`. It holds for this process only.
const INTERNET_OPTION_PROXY: u32 = 38;

#[link(name = "wininet")]
unsafe extern "system" {
    fn InternetSetOptionA(session: *const c_void, option: u32, value: *const c_void, bytes: u32) -> i32;
}

pub struct BrowserOptions<'a> {
    pub title: &'a str,
    pub url: &'a str,
    /// `HOST:PORT`.
    pub proxy: Option<&'a str>,
    /// Whether the window may go to a URL.
    pub is_url_allowed: Box<dyn Fn(&str) -> bool>,
    /// The window closes after this time without a key or a click.
    pub idle_timeout: Duration,
}

impl BrowserOptions<'_> {
    /// Returns when the user closes the window: `true`, or `false` if the first page did not load.
    pub fn show(self) -> io::Result<bool> {
        if is_system()? {
            return Err(io::Error::other("the browser does not run as SYSTEM; use the command `window`"));
        }
        set_proxy(self.proxy)?;
        let frame = WindowFrame::new(self.title, false)?;
        let outcome = self.run_in(&frame);
        Ok(outcome.map_err(|error| io::Error::other(format!("the web browser control failed: {error}")))?
            != WindowOutcome::Failed)
    }

    fn run_in(self, frame: &WindowFrame) -> windows_core::Result<WindowOutcome> {
        let window = HWND(frame.window);
        let client_area = frame.show(800, 640);
        let area = RECT { left: 0, top: 0, right: client_area.right, bottom: client_area.bottom };
        let site: IOleClientSite = BrowserHost::new(window, area, self.is_url_allowed).into();
        let empty = VARIANT::default();
        let empty = Some(&raw const empty);
        // SAFETY: the window, the area and the variant outlive the control's use. Both crates declare the same `MSG`.
        unsafe {
            OleInitialize(None)?;
            let control: IOleObject = CoCreateInstance(&WebBrowser, None, CLSCTX_INPROC_SERVER)?;
            control.SetClientSite(&site)?;
            control.DoVerb(OLEIVERB_UIACTIVATE.0, null(), &site, 0, window, &area)?;
            // Without its events the site could not stop a navigation, so this must succeed.
            control
                .cast::<IConnectionPointContainer>()?
                .FindConnectionPoint(&DWebBrowserEvents2::IID)?
                .Advise(&site)?;
            let browser = control.cast::<IWebBrowser2>()?;
            let active = control.cast::<IOleInPlaceActiveObject>()?;
            browser.SetSilent(VARIANT_TRUE)?;
            let _ = browser.SetRegisterAsDropTarget(VARIANT_FALSE);
            browser.Navigate(&BSTR::from(self.url), empty, empty, empty, empty)?;
            let outcome = frame.run_message_loop(self.idle_timeout, |message| {
                // The method's wrapper would hide `S_FALSE`, which says that the control has not taken the key.
                let translate = active.vtable().TranslateAccelerator;
                let is_key = (api::WM_KEYFIRST..=api::WM_KEYLAST).contains(&message.message);
                is_key
                    && (is_shortcut(message)
                        || translate(active.as_raw(), ptr::from_mut(message).cast()) == S_OK)
            });
            let _ = control.Close(OLECLOSE_NOSAVE);
            let _ = control.SetClientSite(None);
            Ok(outcome)
        }
    }
}

/// Whether a key would do more than type, move, select or close the window. AltGr, which types, is Ctrl with Alt.
fn is_shortcut(message: &api::MSG) -> bool {
    // SAFETY: the call takes no pointer.
    let [control, alt] =
        [keys::VK_CONTROL, keys::VK_MENU].map(|key| unsafe { keys::GetKeyState(key.into()) } < 0);
    if !matches!(message.message, api::WM_KEYDOWN | api::WM_SYSKEYDOWN | api::WM_KEYUP | api::WM_SYSKEYUP) {
        return false;
    }
    match message.wParam as u16 {
        keys::VK_F4 if alt && !control => false,
        keys::VK_F1..=keys::VK_F24 | keys::VK_APPS | keys::VK_BROWSER_BACK..=keys::VK_LAUNCH_APP2 => true,
        keys::VK_SHIFT | keys::VK_CONTROL | keys::VK_MENU => false,
        keys::VK_A | keys::VK_BACK | keys::VK_END..=keys::VK_DOWN => alt && !control,
        _ => control != alt,
    }
}

fn set_proxy(proxy: Option<&str>) -> io::Result<()> {
    /// `INTERNET_PROXY_INFO`: direct is 1 and a proxy is 3; the proxy; the exceptions.
    #[repr(C)]
    struct InternetProxyInfo(u32, *const i8, *const i8);
    let proxy = proxy.map(CString::new).transpose()?;
    let setting = proxy.as_ref().map_or(InternetProxyInfo(1, null(), null()), |proxy| {
        InternetProxyInfo(3, proxy.as_ptr(), c"".as_ptr())
    });
    // SAFETY: the option takes this structure, and copies its texts.
    let result = unsafe {
        InternetSetOptionA(
            null(),
            INTERNET_OPTION_PROXY,
            ptr::from_ref(&setting).cast(),
            size_of::<InternetProxyInfo>() as u32,
        )
    };
    check_bool("setting the proxy", result)
}

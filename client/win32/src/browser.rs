//! A window with Windows' web browser control that stays at one site. It runs no scripts and opens no dialog, menu or
//! other window.

mod site;

use crate::com::{Guid, HRESULT, Interface, Raw, ok};
use crate::process::is_system;
use crate::window::{End, Frame};
use crate::{call, check, check_code, text, wide};
use std::ffi::{CString, c_void};
use std::io;
use std::ptr::{self, null, null_mut};
use std::time::Duration;
use windows_sys::Win32::Foundation::{GlobalFree, SysAllocString, SysFreeString};
use windows_sys::Win32::Networking::WinHttp as http;
use windows_sys::Win32::UI::Input::KeyboardAndMouse as keys;
use windows_sys::Win32::UI::WindowsAndMessaging as api;

const WEB_BROWSER: Guid = Guid::of(0x8856f961_340a_11d0_a96b_00c04fd705a2);
const BROWSER: Guid = Guid::of(0xd30c1661_cdaf_11d0_8a3e_00c04fc9e26e);
const CONNECTION_POINTS: Guid = Guid::of(0xb196b284_bab4_101a_b69c_00aa00341d07);
const OLE_OBJECT: Guid = Guid::ole(0x112);
const ACTIVE_OBJECT: Guid = Guid::ole(0x117);
/// `OLEIVERB_UIACTIVATE`.
const ACTIVATE: i32 = -4;
/// `INTERNET_OPTION_PROXY`. It holds for this process only.
const PROXY: u32 = 38;

#[link(name = "ole32")]
unsafe extern "system" {
    fn OleInitialize(reserved: *const c_void) -> HRESULT;
}

#[link(name = "wininet")]
unsafe extern "system" {
    fn InternetSetOptionA(session: *const c_void, option: u32, value: *const c_void, bytes: u32) -> i32;
}

pub struct Visit<'a> {
    pub title: &'a str,
    pub url: &'a str,
    /// `HOST:PORT`.
    pub proxy: Option<&'a str>,
    /// Whether the window may go to a URL.
    pub allows: Box<dyn Fn(&str) -> bool>,
    /// The window closes after this time without a key or a click.
    pub idle: Duration,
}

fn step(what: &str, result: Result<(), HRESULT>) -> io::Result<()> {
    check_code(what, result.err().unwrap_or_default().cast_unsigned())
}

impl Visit<'_> {
    /// Returns when the user closes the window: `true`, or `false` if the first page did not load.
    pub fn show(self) -> io::Result<bool> {
        if is_system()? {
            return Err(io::Error::other("the browser does not run as SYSTEM; use the command `window`"));
        }
        // SAFETY: the argument must be null.
        step("starting OLE", ok(unsafe { OleInitialize(null()) }))?;
        use_proxy(self.proxy)?;
        let frame = Frame::new(self.title, false)?;
        let area = frame.show(800, 640);
        let site = site::create(frame.window, area, self.allows);
        let failed =
            |error: HRESULT| io::Error::other(format!("the web browser control failed with {error:#x}"));
        let control = Interface::create(WEB_BROWSER, OLE_OBJECT).map_err(failed)?;
        // SAFETY: these are `SetClientSite`, `DoVerb`, `TranslateAccelerator` and `Close` without saving.
        unsafe {
            ok(call!(control, 3, site.raw())).map_err(failed)?;
            ok(call!(
                control,
                11,
                ACTIVATE,
                null::<api::MSG>(),
                site.raw(),
                0,
                frame.window,
                &raw const area
            ))
            .map_err(failed)?;
            let active = control.query(ACTIVE_OBJECT).map_err(failed)?;
            listen(&control, &site).and_then(|()| navigate(&control, self.url)).map_err(failed)?;
            let end = frame.run(self.idle, |message| {
                let is_key = (api::WM_KEYFIRST..=api::WM_KEYLAST).contains(&message.message);
                is_key && (is_shortcut(message) || call!(active, 5, ptr::from_mut(message)) == 0)
            });
            call!(control, 6, 1_u32);
            call!(control, 3, null_mut::<c_void>());
            Ok(end != End::Failed)
        }
    }
}

/// Without its events the site could not stop a navigation, so this must succeed.
fn listen(control: &Interface, site: &Interface) -> Result<(), HRESULT> {
    let (events, mut point, mut cookie): (_, Raw, _) = (site::EVENTS, null_mut(), 0_u32);
    // SAFETY: these are `FindConnectionPoint`, which returns a reference, and `Advise`.
    unsafe {
        ok(call!(control.query(CONNECTION_POINTS)?, 4, &raw const events, &raw mut point))?;
        ok(call!(Interface::adopt(point).ok_or(crate::com::E_POINTER)?, 5, site.raw(), &raw mut cookie))
    }
}

fn navigate(control: &Interface, url: &str) -> Result<(), HRESULT> {
    let (browser, mut empty) = (control.query(BROWSER)?, site::Variant::default());
    let empty = &raw mut empty;
    // SAFETY: these are `put_Silent`, `put_RegisterAsDropTarget` and `Navigate`, which does not keep the text.
    unsafe {
        ok(call!(browser, 60, site::TRUE))?;
        call!(browser, 64, 0_i16);
        let url = SysAllocString(wide(url).as_ptr());
        let result = call!(browser, 11, url, empty, empty, empty, empty);
        SysFreeString(url);
        ok(result)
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

fn use_proxy(proxy: Option<&str>) -> io::Result<()> {
    /// `INTERNET_PROXY_INFO`: direct is 1 and a proxy is 3; the proxy; the exceptions.
    #[repr(C)]
    struct Setting(u32, *const i8, *const i8);
    let proxy = proxy.map(CString::new).transpose()?;
    let setting =
        proxy.as_ref().map_or(Setting(1, null(), null()), |proxy| Setting(3, proxy.as_ptr(), c"".as_ptr()));
    // SAFETY: the option takes this structure, and copies its texts.
    let result = unsafe {
        InternetSetOptionA(null(), PROXY, ptr::from_ref(&setting).cast(), size_of::<Setting>() as u32)
    };
    check("setting the proxy", result)
}

/// Lets Windows' own service run a proxy script. Returns the proxies for the URL as `HOST:PORT`, or none for a direct
/// connection.
pub fn proxies_by_script(script: &str, url: &str) -> io::Result<Vec<String>> {
    let script = wide(script);
    let mut options = http::WINHTTP_AUTOPROXY_OPTIONS {
        dwFlags: http::WINHTTP_AUTOPROXY_CONFIG_URL | http::WINHTTP_AUTOPROXY_RUN_OUTPROCESS_ONLY,
        lpszAutoConfigUrl: script.as_ptr(),
        ..Default::default()
    };
    let mut found = http::WINHTTP_PROXY_INFO::default();
    // SAFETY: the texts end with a zero. The results are null or ours to free, and are copied before that.
    unsafe {
        let session = http::WinHttpOpen(null(), http::WINHTTP_ACCESS_TYPE_NO_PROXY, null(), null(), 0);
        check("starting WinHTTP", (!session.is_null()).into())?;
        let ran = check(
            "running the proxy script",
            http::WinHttpGetProxyForUrl(session, wide(url).as_ptr(), &mut options, &mut found),
        );
        http::WinHttpCloseHandle(session);
        let list = text(found.lpszProxy);
        GlobalFree(found.lpszProxy.cast());
        GlobalFree(found.lpszProxyBypass.cast());
        ran.map(|()| list.split([';', ' ']).filter(|proxy| !proxy.is_empty()).map(str::to_owned).collect())
    }
}

//! The frame of our windows, and their loop of messages. A thread has one at a time.

use crate::logon_screen;
use passquorum_windows::calls::{check_bool, from_wide, to_wide};
use std::cell::Cell;
use std::io;
use std::ptr::{null, null_mut};
use std::time::{Duration, Instant};
use windows_sys::Win32::Foundation::{HWND, LPARAM, LRESULT, RECT, WPARAM};
use windows_sys::Win32::Graphics::Gdi::{
    COLOR_WINDOW, COLOR_WINDOWTEXT, GetSysColor, GetSysColorBrush, SetBkColor, SetTextColor,
};
use windows_sys::Win32::System::LibraryLoader::GetModuleHandleW;
use windows_sys::Win32::System::Threading::GetCurrentThreadId;
use windows_sys::Win32::UI::Input::KeyboardAndMouse::SetFocus;
use windows_sys::Win32::UI::Shell::NIN_BALLOONUSERCLICK;
use windows_sys::Win32::UI::WindowsAndMessaging as api;
use windows_sys::Win32::UI::WindowsAndMessaging::{HHOOK, MSG};

/// Dialogs, menus, and the browser control's own dialogs and windows.
const BLOCKED_WINDOW_CLASSES: [&str; 4] =
    ["#32770", "#32768", "Internet Explorer_TridentDlgFrame", "IEFrame"];

/// The message for what happens to an icon in the taskbar.
pub(crate) const ICON_EVENT: u32 = api::WM_APP;

/// Why the loop of messages has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WindowOutcome {
    Confirmed,
    Closed,
    Failed,
}

thread_local! {
    static END: Cell<Option<WindowOutcome>> = const { Cell::new(None) };
}

pub(crate) fn end_message_loop(outcome: WindowOutcome) {
    END.set(Some(outcome));
    // SAFETY: the message has no pointer. It wakes the loop.
    unsafe { api::PostMessageW(null_mut(), api::WM_NULL, 0, 0) };
}

unsafe extern "system" fn window_proc(window: HWND, message: u32, wparam: WPARAM, lparam: LPARAM) -> LRESULT {
    // SAFETY: Windows passes the arguments that belong to the message.
    unsafe {
        match (message, wparam as i32) {
            (api::WM_COMMAND, api::IDOK) => end_message_loop(WindowOutcome::Confirmed),
            (api::WM_COMMAND, api::IDCANCEL) | (api::WM_CLOSE, _) => end_message_loop(WindowOutcome::Closed),
            (ICON_EVENT, _) if matches!(lparam as u32, NIN_BALLOONUSERCLICK | api::WM_LBUTTONUP) => {
                end_message_loop(WindowOutcome::Confirmed)
            }
            (api::WM_SETFOCUS, _) => {
                let first_control = api::GetNextDlgTabItem(window, null_mut(), 0);
                if !first_control.is_null() {
                    SetFocus(first_control);
                }
            }
            (api::WM_HELP | api::WM_CONTEXTMENU, _) => {}
            (api::WM_CTLCOLORSTATIC, _) => {
                SetBkColor(wparam as _, GetSysColor(COLOR_WINDOW));
                SetTextColor(wparam as _, GetSysColor(COLOR_WINDOWTEXT));
                return GetSysColorBrush(COLOR_WINDOW) as LRESULT;
            }
            _ => return api::DefWindowProcW(window, message, wparam, lparam),
        }
    }
    0
}

/// A dialog or a menu at the logon screen can lead to files and programs.
unsafe extern "system" fn refuse_dialogs(code: i32, window: WPARAM, details: LPARAM) -> LRESULT {
    let mut class = [0; 64];
    // SAFETY: with this code, the first argument is a window. The buffer has the length that the call is given.
    unsafe {
        if code == api::HCBT_CREATEWND.cast_signed() {
            api::GetClassNameW(window as HWND, class.as_mut_ptr(), 64);
            if BLOCKED_WINDOW_CLASSES.contains(&from_wide(&class).as_str()) {
                return 1;
            }
        }
        api::CallNextHookEx(null_mut(), code, window, details)
    }
}

/// A window above all others that users cannot resize. It is hidden until [`Self::show`].
pub(crate) struct WindowFrame {
    pub(crate) window: HWND,
    hook: HHOOK,
}

impl WindowFrame {
    const STYLE: u32 = api::WS_POPUP | api::WS_CAPTION | api::WS_SYSMENU | api::WS_CLIPCHILDREN;

    pub(crate) fn new(title: &str, is_right_to_left: bool) -> io::Result<Self> {
        let name = to_wide("passquorum");
        let title = to_wide(title);
        let extended = api::WS_EX_TOPMOST | if is_right_to_left { api::WS_EX_LAYOUTRTL } else { 0 };
        END.set(None);
        // SAFETY: both texts end with a zero. A second registration of the class fails without harm.
        unsafe {
            let module = GetModuleHandleW(null());
            api::RegisterClassW(&api::WNDCLASSW {
                lpfnWndProc: Some(window_proc),
                hInstance: module,
                hCursor: api::LoadCursorW(null_mut(), api::IDC_ARROW),
                hbrBackground: GetSysColorBrush(COLOR_WINDOW),
                lpszClassName: name.as_ptr(),
                ..Default::default()
            });
            let hook =
                api::SetWindowsHookExW(api::WH_CBT, Some(refuse_dialogs), null_mut(), GetCurrentThreadId());
            check_bool("shutting out dialogs", (!hook.is_null()).into())?;
            let name = name.as_ptr();
            let title = title.as_ptr();
            let none = null_mut();
            let create = |owner| {
                api::CreateWindowExW(
                    extended,
                    name,
                    title,
                    Self::STYLE,
                    0,
                    0,
                    0,
                    0,
                    owner,
                    none,
                    module,
                    null(),
                )
            };
            // Windows may refuse an owner that has more rights than this process.
            let window = Some(create(logon_screen::owner())).filter(|window| !window.is_null());
            let window = window.unwrap_or_else(|| create(none));
            let frame = Self { window, hook };
            check_bool("creating a window", (!window.is_null()).into()).map(|()| frame)
        }
    }

    /// Shows the window in the middle of the screen, with this much room inside if the screen has it. Returns the room.
    pub(crate) fn show(&self, width: i32, height: i32) -> RECT {
        let mut area = RECT { left: 0, top: 0, right: width, bottom: height };
        // SAFETY: the window exists.
        unsafe {
            api::AdjustWindowRect(&mut area, Self::STYLE, 0);
            let [screen_width, screen_height] =
                [api::SM_CXSCREEN, api::SM_CYSCREEN].map(|side| api::GetSystemMetrics(side));
            let width = (area.right - area.left).min(screen_width);
            let height = (area.bottom - area.top).min(screen_height);
            let left = (screen_width - width) / 2;
            let top = (screen_height - height) / 2;
            api::SetWindowPos(self.window, api::HWND_TOPMOST, left, top, width, height, api::SWP_SHOWWINDOW);
            api::SetForegroundWindow(self.window);
            api::GetClientRect(self.window, &mut area);
        }
        area
    }

    /// Passes messages on, except those that `intercept`. The window counts as closed after `idle_timeout` without a key or a click.
    pub(crate) fn run_message_loop(
        &self,
        idle_timeout: Duration,
        intercept: impl Fn(&mut MSG) -> bool,
    ) -> WindowOutcome {
        let mut message = MSG::default();
        let mut last_input = Instant::now();
        // SAFETY: the window exists, and the message is one that Windows has written.
        unsafe {
            api::SetTimer(self.window, 1, 10_000, None);
            loop {
                if let Some(outcome) = END.take() {
                    return outcome;
                }
                if api::GetMessageW(&mut message, null_mut(), 0, 0) <= 0
                    || last_input.elapsed() > idle_timeout
                {
                    return WindowOutcome::Closed;
                }
                if matches!(message.message, api::WM_KEYDOWN | api::WM_LBUTTONDOWN) {
                    last_input = Instant::now();
                }
                if !intercept(&mut message) {
                    api::TranslateMessage(&message);
                    api::DispatchMessageW(&message);
                }
            }
        }
    }
}

impl Drop for WindowFrame {
    fn drop(&mut self) {
        // SAFETY: both are ours.
        unsafe {
            api::DestroyWindow(self.window);
            api::UnhookWindowsHookEx(self.hook);
        }
    }
}

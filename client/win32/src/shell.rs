//! In a user's session: a notification, and the user's own browser.

use crate::window::{self, WindowFrame, WindowOutcome};
use passquorum_windows::calls::{check_bool, to_wide};
use std::io;
use std::ptr::{null, null_mut};
use std::time::Duration;
use windows_sys::Win32::UI::Shell as api;
use windows_sys::Win32::UI::WindowsAndMessaging::{IDI_INFORMATION, LoadIconW, SW_SHOWNORMAL};

fn copy_utf16(buffer: &mut [u16], text: &str) {
    let capacity = buffer.len() - 1;
    buffer.iter_mut().take(capacity).zip(text.encode_utf16()).for_each(|(slot, unit)| *slot = unit);
}

/// Shows a notification, and its icon in the taskbar for `time`. Returns whether the user clicked either.
pub fn notify(title: &str, text: &str, duration: Duration) -> io::Result<bool> {
    let frame = WindowFrame::new(title, false)?;
    let mut icon = api::NOTIFYICONDATAW {
        cbSize: size_of::<api::NOTIFYICONDATAW>() as u32,
        hWnd: frame.window,
        uFlags: api::NIF_MESSAGE | api::NIF_ICON | api::NIF_TIP | api::NIF_INFO,
        uCallbackMessage: window::ICON_EVENT,
        // SAFETY: this is the number of one of Windows' own icons.
        hIcon: unsafe { LoadIconW(null_mut(), IDI_INFORMATION) },
        dwInfoFlags: api::NIIF_INFO,
        ..Default::default()
    };
    copy_utf16(&mut icon.szTip, title);
    copy_utf16(&mut icon.szInfoTitle, title);
    copy_utf16(&mut icon.szInfo, text);
    // SAFETY: the texts end with a zero, and the window outlives the icon.
    unsafe {
        check_bool("showing a notification", api::Shell_NotifyIconW(api::NIM_ADD, &icon))?;
        let outcome = frame.run_message_loop(duration, |_| false);
        api::Shell_NotifyIconW(api::NIM_DELETE, &icon);
        Ok(outcome == WindowOutcome::Confirmed)
    }
}

/// `url` must begin with `https://` or `http://`: Windows would also start a program.
pub fn open_url(url: &str) -> io::Result<()> {
    // SAFETY: the text ends with a zero.
    let result = unsafe {
        api::ShellExecuteW(null_mut(), null(), to_wide(url).as_ptr(), null(), null(), SW_SHOWNORMAL)
    };
    check_bool("opening the browser", (result.addr() > 32).into())
}

//! A dialog of standard controls, which screen readers know: texts, codes, a QR code and at most one field.

use crate::window::{WindowFrame, WindowOutcome};
use passquorum_windows::calls::{check_bool, to_wide};
use std::io;
use std::ptr::{null, null_mut};
use std::time::Duration;
use windows_sys::Win32::Foundation::{HWND, RECT};
use windows_sys::Win32::Graphics::Gdi as gdi;
use windows_sys::Win32::Graphics::Gdi::HGDIOBJ;
use windows_sys::Win32::UI::Input::KeyboardAndMouse::SetFocus;
use windows_sys::Win32::UI::WindowsAndMessaging as api;
use zeroize::Zeroizing;

/// In pixels. Windows scales the dialog for dense screens.
const WIDTH_PX: i32 = 720;
const MARGIN_PX: i32 = 20;
const GAP_PX: i32 = 10;
const QR_SIZE_PX: usize = 260;
/// The white modules around a QR code.
const QUIET_ZONE_MODULES: usize = 4;
/// The most UTF-16 units that Windows takes as a password.
const MAX_PASSWORD_LEN: usize = 256;
const SS_RIGHT: u32 = 0x2;
const SS_BITMAP: u32 = 0xe;
const SS_NOPREFIX: u32 = 0x80;
const EM_SETSEL: u32 = 0xb1;
const EM_LIMITTEXT: u32 = 0xc5;

pub enum DialogLine {
    Text(String),
    /// Why the last input was refused.
    Problem(String),
    /// From left to right in every language.
    Address(String),
    /// Large, and from left to right in every language.
    Code(String),
}

pub struct DialogField {
    pub label: String,
    pub value: String,
    pub is_secret: bool,
}

pub struct DialogForm {
    pub title: String,
    pub is_right_to_left: bool,
    pub lines: Vec<DialogLine>,
    /// The rows of a QR code. Dark is `true`.
    pub qr: Option<Vec<Vec<bool>>>,
    pub field: Option<DialogField>,
    pub confirm: String,
    pub cancel: Option<String>,
}

struct GdiObject(HGDIOBJ);

impl GdiObject {
    fn font(face: &str, height: i32, weight: u32) -> Self {
        let mut font = gdi::LOGFONTW {
            lfHeight: -height,
            lfWeight: weight.cast_signed(),
            lfCharSet: gdi::DEFAULT_CHARSET,
            ..Default::default()
        };
        font.lfFaceName.iter_mut().zip(to_wide(face)).for_each(|(slot, unit)| *slot = unit);
        // SAFETY: the name ends with a zero. Without a font, controls take the system's.
        Self(unsafe { gdi::CreateFontIndirectW(&font) })
    }

    /// The picture and its side. It is black on white in every theme.
    fn qr(rows: &[Vec<bool>]) -> (Self, i32) {
        let modules = rows.len() + 2 * QUIET_ZONE_MODULES;
        let scale = (QR_SIZE_PX / modules).max(2);
        let side = modules * scale;
        let module = |pixel: usize| (pixel / scale).checked_sub(QUIET_ZONE_MODULES);
        let is_dark = |index: usize| rows.get(module(index / side)?)?.get(module(index % side)?).copied();
        let pixels: Vec<u32> =
            (0..side * side).map(|index| if is_dark(index) == Some(true) { 0 } else { 0xff_ffff }).collect();
        let side = side as i32;
        // SAFETY: there are that many pixels of 32 bits.
        (Self(unsafe { gdi::CreateBitmap(side, side, 1, 32, pixels.as_ptr().cast()) }), side)
    }

    /// The height of a text in this font.
    fn text_height(&self, text: &str, width: i32) -> i32 {
        let mut area = RECT { left: 0, top: 0, right: width, bottom: 0 };
        let format = gdi::DT_CALCRECT | gdi::DT_WORDBREAK | gdi::DT_NOPREFIX;
        // SAFETY: the text ends with a zero, and the context is deleted after its use.
        unsafe {
            let context = gdi::CreateCompatibleDC(null_mut());
            gdi::SelectObject(context, self.0);
            gdi::DrawTextW(context, to_wide(text).as_ptr(), -1, &mut area, format);
            gdi::DeleteDC(context);
        }
        area.bottom
    }
}

impl Drop for GdiObject {
    fn drop(&mut self) {
        // SAFETY: the object is ours.
        unsafe { gdi::DeleteObject(self.0) };
    }
}

impl WindowFrame {
    /// `bounds` is left, top, width and height.
    fn add_control(
        &self,
        class: &str,
        text: &str,
        style: u32,
        bounds: [i32; 4],
        font: &GdiObject,
    ) -> io::Result<HWND> {
        let class = to_wide(class);
        let text = to_wide(text);
        let style = style | api::WS_CHILD | api::WS_VISIBLE;
        let [left, top, width, height] = bounds;
        let none = null_mut();
        // SAFETY: both texts end with a zero, and the font outlives the frame.
        unsafe {
            let class = class.as_ptr();
            let text = text.as_ptr();
            let control = api::CreateWindowExW(
                0,
                class,
                text,
                style,
                left,
                top,
                width,
                height,
                self.window,
                none,
                none,
                null(),
            );
            check_bool("creating a control", (!control.is_null()).into())?;
            api::SendMessageW(control, api::WM_SETFONT, font.0 as usize, 0);
            Ok(control)
        }
    }
}

/// Without these marks a control may put the full stop and the numbers of a sentence on the wrong side.
fn with_rtl_marks(text: &str) -> String {
    format!("\u{202B}{text}\u{202C}\u{200F}")
}

/// Takes a control out of the mirrored layout.
fn force_ltr(control: HWND) {
    // SAFETY: the call takes no pointer.
    unsafe { api::SetWindowLongW(control, api::GWL_EXSTYLE, 0) };
}

impl DialogForm {
    /// What the user typed. `None` if the user cancels, or does nothing for `idle_timeout`.
    pub fn show_modal(&self, idle_timeout: Duration) -> io::Result<Option<Zeroizing<String>>> {
        let [plain, bold] =
            [gdi::FW_NORMAL, gdi::FW_BOLD].map(|weight| GdiObject::font("Segoe UI", 16, weight));
        let large = GdiObject::font("Consolas", 36, gdi::FW_BOLD);
        let qr = self.qr.as_deref().map(GdiObject::qr);
        let frame = WindowFrame::new(&self.title, self.is_right_to_left)?;
        let full = WIDTH_PX - 2 * MARGIN_PX;
        let side = qr.as_ref().map_or(0, |(_, side)| *side);
        let mut top = MARGIN_PX;
        let write = |top: &mut i32, text: &str, font: &GdiObject, is_latin: bool| -> io::Result<()> {
            let width = if *top < MARGIN_PX + side { full - side - GAP_PX } else { full };
            let text =
                &if self.is_right_to_left && !is_latin { with_rtl_marks(text) } else { text.to_owned() };
            let height = font.text_height(text, width);
            let style = SS_NOPREFIX | if is_latin && self.is_right_to_left { SS_RIGHT } else { 0 };
            let control = frame.add_control("STATIC", text, style, [MARGIN_PX, *top, width, height], font)?;
            if is_latin {
                force_ltr(control);
            }
            *top += height + GAP_PX;
            Ok(())
        };
        for line in &self.lines {
            match line {
                DialogLine::Text(text) => write(&mut top, text, &plain, false),
                DialogLine::Problem(text) => write(&mut top, text, &bold, false),
                DialogLine::Address(text) => write(&mut top, text, &bold, true),
                DialogLine::Code(text) => write(&mut top, text, &large, true),
            }?;
        }
        if let Some((picture, _)) = &qr {
            let control = frame.add_control(
                "STATIC",
                "",
                SS_BITMAP,
                [WIDTH_PX - MARGIN_PX - side, MARGIN_PX, side, side],
                &plain,
            )?;
            force_ltr(control);
            // SAFETY: the picture outlives the frame.
            unsafe {
                api::SendMessageW(control, api::STM_SETIMAGE, api::IMAGE_BITMAP as usize, picture.0 as isize)
            };
            top = top.max(MARGIN_PX + side + GAP_PX);
        }
        let mut input = None;
        if let Some(DialogField { label, value, is_secret }) = &self.field {
            write(&mut top, label, &plain, false)?;
            let kind = api::ES_AUTOHSCROLL | if *is_secret { api::ES_PASSWORD } else { 0 };
            let style = kind.cast_unsigned() | api::WS_BORDER | api::WS_TABSTOP;
            let control = frame.add_control("EDIT", value, style, [MARGIN_PX, top, full, 28], &plain)?;
            force_ltr(control);
            input = Some(control);
            top += 28 + GAP_PX;
        }
        let mut left = MARGIN_PX;
        let mut focus = input;
        for (text, id, kind) in [
            (Some(&self.confirm), api::IDOK, api::BS_DEFPUSHBUTTON),
            (self.cancel.as_ref(), api::IDCANCEL, api::BS_PUSHBUTTON),
        ] {
            let Some(text) = text else { continue };
            let style = kind.cast_unsigned() | api::WS_TABSTOP;
            let button = frame.add_control("BUTTON", text, style, [left, top + GAP_PX, 140, 34], &plain)?;
            // SAFETY: the call takes no pointer.
            unsafe { api::SetWindowLongPtrW(button, api::GWLP_ID, id as isize) };
            focus.get_or_insert(button);
            left += 140 + GAP_PX;
        }
        frame.show(WIDTH_PX, top + GAP_PX + 34 + MARGIN_PX);
        Ok(wait_for_input(&frame, input, focus.unwrap_or(frame.window), idle_timeout))
    }
}

fn wait_for_input(
    frame: &WindowFrame,
    input: Option<HWND>,
    focus: HWND,
    idle_timeout: Duration,
) -> Option<Zeroizing<String>> {
    let mut units = Zeroizing::new([0_u16; MAX_PASSWORD_LEN + 1]);
    let mut length = 0;
    // SAFETY: all windows exist, and the buffer has the length that the call is given.
    let outcome = unsafe {
        if let Some(input) = input {
            api::SendMessageW(input, EM_LIMITTEXT, MAX_PASSWORD_LEN, 0);
            api::SendMessageW(input, EM_SETSEL, 0, -1);
        }
        SetFocus(focus);
        let outcome =
            frame.run_message_loop(idle_timeout, |message| api::IsDialogMessageW(frame.window, message) != 0);
        if let Some(input) = input {
            length = api::GetWindowTextW(input, units.as_mut_ptr(), units.len() as i32) as usize;
            api::SetWindowTextW(input, to_wide(" ".repeat(length)).as_ptr());
        }
        outcome
    };
    // With room for all, so that no copy is left behind when it grows.
    let mut text = Zeroizing::new(String::with_capacity(3 * MAX_PASSWORD_LEN));
    let characters = char::decode_utf16(units.iter().copied().take(length));
    text.extend(characters.map(|character| character.unwrap_or(char::REPLACEMENT_CHARACTER)));
    (outcome == WindowOutcome::Confirmed).then_some(text)
}

//! What the window refuses to a page and to the person in front of it. `window.ui` turns off the rest.

use std::ffi::CStr;

use crate::site::Site;
use crate::toolkit::{self, Object, webkit};

/// WebKit opens a dialog or a menu for these unless a handler claims them. A request that is dropped counts as denied.
const DIALOGS: [&CStr; 8] = [
    c"authenticate",
    c"context-menu",
    c"permission-request",
    c"print",
    c"run-color-chooser",
    c"run-file-chooser",
    c"script-dialog",
    c"show-notification",
];

/// WebKit has no setting against dragging.
const NO_DRAGGING: &CStr = c"addEventListener('dragstart', event => event.preventDefault(), true)";

const ESCAPE: u32 = 0xff1b;

pub(super) fn lock(frame: &Object, view: &Object, context: &Object, site: Site) {
    for signal in DIALOGS {
        view.on(signal, |_| true);
    }
    view.on(c"decide-policy", move |event| {
        let Some(decision) = event.object(1) else { return false };
        let is_allowed = match event.choice(2) {
            Some(webkit::NAVIGATION) => site.contains(&webkit::destination(&decision)),
            // The viewer of PDF files has buttons to open, save and print.
            Some(webkit::RESPONSE) => webkit::media_type(&decision) == "text/html",
            _ => false,
        };
        if !is_allowed {
            webkit::ignore(&decision);
        }
        !is_allowed
    });
    context.on(c"download-started", |event| {
        event.object(1).inspect(webkit::cancel_download);
        false
    });
    webkit::add_script(view, NO_DRAGGING);
    view.refuse_drops();
    frame.on(c"key-press-event", |event| match event.key(1) {
        Some((ESCAPE, _)) => toolkit::exit(),
        Some((key, has_control)) => has_control && !edits_text(key),
        None => false,
    });
}

/// Whether Control with this key edits text. Other shortcuts open things, such as GTK's inspector or its emoji chooser.
fn edits_text(key: u32) -> bool {
    const BACKSPACE: u32 = 0xff08;
    const DELETE: u32 = 0xffff;
    const HOME_TO_END: std::ops::RangeInclusive<u32> = 0xff50..=0xff57;
    char::from_u32(key).is_some_and(|letter| "acvxzACVXZ".contains(letter))
        || [BACKSPACE, DELETE].contains(&key)
        || HOME_TO_END.contains(&key)
}

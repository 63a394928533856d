//! The link on the login screen. It never takes the keyboard, and returns it to the greeter after the window.

use std::cell::RefCell;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};

use crate::site::LinkedSite;
use crate::toolkit::{self, KeyboardFocus, ObjectRef, ScreenArea, UiLayout};

/// A greeter has no window manager, so the link has to keep its own place when the screen changes.
const TICK_INTERVAL: Duration = Duration::from_millis(250);

/// A new computer learns its site some time after the login screen appears.
const REFRESH_INTERVAL: Duration = Duration::from_secs(30);

struct GreeterLink {
    frame: ObjectRef,
    button: ObjectRef,
    label: ObjectRef,
    idle: Duration,
    state: GreeterLinkState,
}

enum GreeterLinkState {
    /// The client names no site yet.
    Hidden {
        problem: String,
        next: Instant,
    },
    Visible,
    Open {
        window: Child,
        focus: KeyboardFocus,
    },
}

pub(crate) fn show(idle: Duration) -> Result<(), String> {
    toolkit::start(include_str!("style.css"))?;
    let layout = UiLayout::build(include_str!("link.ui"), &[])?;
    let frame = layout.get("frame")?;
    let button = layout.get("button")?;
    let label = layout.get("label")?;
    let state = GreeterLinkState::Hidden { problem: String::new(), next: Instant::now() };
    let link = Rc::new(RefCell::new(GreeterLink { frame, button: button.clone(), label, idle, state }));
    let clicked = Rc::clone(&link);
    button.on(c"clicked", move |_| {
        clicked.borrow_mut().open();
        false
    });
    toolkit::every(TICK_INTERVAL, move || link.borrow_mut().tick());
    toolkit::run();
    Ok(())
}

impl GreeterLink {
    fn tick(&mut self) {
        match &mut self.state {
            GreeterLinkState::Hidden { next, .. } if Instant::now() < *next => {}
            GreeterLinkState::Hidden { problem: before, next } => match LinkedSite::ask() {
                Ok(site) => {
                    self.label.set_text(c"label", &site.text);
                    self.state = GreeterLinkState::Visible;
                }
                Err(problem) => {
                    if problem != *before {
                        crate::log(&format!("the link is hidden: {problem}"));
                    }
                    (*before, *next) = (problem, Instant::now() + REFRESH_INTERVAL);
                }
            },
            GreeterLinkState::Visible => {
                self.frame.place(ScreenArea::Bottom);
                self.frame.set_visible(true);
                self.frame.raise();
            }
            GreeterLinkState::Open { window, focus } => {
                if !matches!(window.try_wait(), Ok(None)) {
                    focus.restore();
                    self.button.set_enabled(true);
                    self.state = GreeterLinkState::Visible;
                } else if KeyboardFocus::current() != *focus {
                    // The window is up. Until then the dimmed link shows that the click was taken.
                    self.frame.set_visible(false);
                }
            }
        }
    }

    fn open(&mut self) {
        let focus = KeyboardFocus::current();
        // This path still works after an upgrade has replaced the file.
        let window = Command::new("/proc/self/exe")
            .arg0("passquorum-window")
            .args(["open", &std::process::id().to_string(), &self.idle.as_secs().to_string()])
            .stdin(Stdio::null())
            .spawn();
        match window {
            Ok(window) => {
                self.button.set_enabled(false);
                self.state = GreeterLinkState::Open { window, focus };
            }
            Err(error) => crate::log(&format!("cannot start the window: {error}")),
        }
    }
}

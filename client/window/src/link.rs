//! The link on the login screen. It never takes the keyboard, and returns it to the greeter after the window.

use std::cell::RefCell;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};

use crate::site::Site;
use crate::toolkit::{self, Focus, Layout, Object, ScreenArea};

/// A greeter has no window manager, so the link has to keep its own place when the screen changes.
const TICK: Duration = Duration::from_millis(250);

/// A new computer learns its site some time after the login screen appears.
const REFRESH: Duration = Duration::from_secs(30);

struct Link {
    frame: Object,
    button: Object,
    label: Object,
    idle: Duration,
    state: State,
}

enum State {
    /// The client names no site yet.
    Hidden {
        problem: String,
        next: Instant,
    },
    Shown,
    Open {
        window: Child,
        focus: Focus,
    },
}

pub(crate) fn show(idle: Duration) -> Result<(), String> {
    toolkit::start(include_str!("style.css"))?;
    let layout = Layout::build(include_str!("link.ui"), &[])?;
    let frame = layout.get("frame")?;
    let button = layout.get("button")?;
    let label = layout.get("label")?;
    let state = State::Hidden { problem: String::new(), next: Instant::now() };
    let link = Rc::new(RefCell::new(Link { frame, button: button.clone(), label, idle, state }));
    let clicked = Rc::clone(&link);
    button.on(c"clicked", move |_| {
        clicked.borrow_mut().open();
        false
    });
    toolkit::every(TICK, move || link.borrow_mut().tick());
    toolkit::run();
    Ok(())
}

impl Link {
    fn tick(&mut self) {
        match &mut self.state {
            State::Hidden { next, .. } if Instant::now() < *next => {}
            State::Hidden { problem: before, next } => match Site::ask() {
                Ok(site) => {
                    self.label.set_text(c"label", &site.text);
                    self.state = State::Shown;
                }
                Err(problem) => {
                    if problem != *before {
                        crate::log(&format!("the link is hidden: {problem}"));
                    }
                    (*before, *next) = (problem, Instant::now() + REFRESH);
                }
            },
            State::Shown => {
                self.frame.place(ScreenArea::Bottom);
                self.frame.set_visible(true);
                self.frame.raise();
            }
            State::Open { window, focus } => {
                if !matches!(window.try_wait(), Ok(None)) {
                    focus.restore();
                    self.button.set_enabled(true);
                    self.state = State::Shown;
                } else if Focus::current() != *focus {
                    // The window is up. Until then the dimmed link shows that the click was taken.
                    self.frame.set_visible(false);
                }
            }
        }
    }

    fn open(&mut self) {
        let focus = Focus::current();
        // This path still works after an upgrade has replaced the file.
        let window = Command::new("/proc/self/exe")
            .arg0("passquorum-window")
            .args(["open", &std::process::id().to_string(), &self.idle.as_secs().to_string()])
            .stdin(Stdio::null())
            .spawn();
        match window {
            Ok(window) => {
                self.button.set_enabled(false);
                self.state = State::Open { window, focus };
            }
            Err(error) => crate::log(&format!("cannot start the window: {error}")),
        }
    }
}

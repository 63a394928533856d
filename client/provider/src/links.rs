//! The fields that we add to a tile, and what a click on them starts.

use crate::ids;
use passquorum_client::settings::Settings;
use passquorum_win32::com::{E_FAIL, HRESULT, S_OK};
use passquorum_win32::computer;
use passquorum_win32::policy::{self, State};
use passquorum_win32::process::{self, Child, Children};
use passquorum_win32::registry::Key;
use std::fmt::Display;
use std::io;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

const PROGRAM: &str = "passquorum-windows-client.exe";

/// The window that a link has opened. It ends with the next click, or with the logon screen.
static OPEN: Mutex<Option<Child>> = Mutex::new(None);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Title,
    Site,
    Offline,
}

#[derive(Clone)]
pub(crate) struct Field {
    pub(crate) kind: Kind,
    pub(crate) text: String,
}

pub(crate) fn fields(settings: &Settings, with_title: bool) -> Vec<Field> {
    let language = policy::language();
    let is_offline_offered = settings.offline_reset && !computer::is_remote_session();
    let all = [
        (with_title, Kind::Title, settings.tile_text(&language)),
        (true, Kind::Site, settings.link_text(&language)),
        (is_offline_offered, Kind::Offline, settings.offline_text(&language)),
    ];
    all.into_iter()
        .filter(|(is_shown, ..)| *is_shown)
        .map(|(_, kind, text)| Field { kind, text: text.into() })
        .collect()
}

pub(crate) fn log_error(message: impl Display) {
    if let Ok(state) = State::open(&policy::read().0, "logon-screen") {
        state.log.error(message);
    }
}

/// `user` is the SID of the tile's user, if it has one.
pub(crate) fn click(kind: Kind, user: Option<&str>) -> HRESULT {
    let (arguments, children) = match kind {
        Kind::Title => return S_OK,
        Kind::Site => (vec!["window"], Children::InOwnJob),
        Kind::Offline => (["offline"].into_iter().chain(user).collect(), Children::None),
    };
    let mut open = OPEN.lock().unwrap_or_else(PoisonError::into_inner);
    *open = None;
    match start(&arguments, children) {
        Ok(child) => {
            *open = Some(child);
            S_OK
        }
        Err(error) => {
            log_error(format_args!("the link does not work: {error}; install the client again"));
            E_FAIL
        }
    }
}

/// The program lies beside this library.
fn start(arguments: &[&str], children: Children) -> io::Result<Child> {
    let library = Key::open(&format!(r"SOFTWARE\Classes\CLSID\{}\InprocServer32", ids::WRAPPER));
    let library = library.and_then(|key| key.text("")).filter(|path| Path::new(path).is_absolute());
    let library =
        library.ok_or_else(|| io::Error::other("the provider is not registered with its whole path"))?;
    process::start(&Path::new(&library).with_file_name(PROGRAM), arguments, children)
}

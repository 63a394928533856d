//! The fields that we add to a tile, and what a click on them starts.

use passquorum_client::settings::ClientSettings;
use passquorum_win32::policy::{self, StateFolder};
use passquorum_win32::process::{self, ChildProcessPolicy, JobProcess};
use passquorum_win32::{computer, logon_screen, providers};
use std::fmt::Display;
use std::io;
use std::sync::{Mutex, PoisonError};
use windows::Win32::Foundation::{E_FAIL, HWND};

const CLIENT_EXE: &str = "passquorum-windows-client.exe";

/// The window that a link has opened. It ends with the next click, or with the logon screen.
static WINDOW_PROCESS: Mutex<Option<JobProcess>> = Mutex::new(None);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TileFieldKind {
    Title,
    Site,
    Offline,
}

#[derive(Clone)]
pub(crate) struct TileField {
    pub(crate) kind: TileFieldKind,
    pub(crate) text: String,
}

pub(crate) fn link_fields(settings: &ClientSettings, with_title: bool) -> Vec<TileField> {
    let language = policy::language();
    let is_offline_offered = settings.offline_reset && !computer::is_remote_session();
    let all = [
        (with_title, TileFieldKind::Title, settings.tile_text(&language)),
        (true, TileFieldKind::Site, settings.link_text(&language)),
        (is_offline_offered, TileFieldKind::Offline, settings.offline_text(&language)),
    ];
    all.into_iter()
        .filter(|(is_shown, ..)| *is_shown)
        .map(|(_, kind, text)| TileField { kind, text: text.into() })
        .collect()
}

pub(crate) fn log_error(message: impl Display) {
    if let Ok(state) = StateFolder::open(&policy::read().0, "logon-screen") {
        state.log.error(message);
    }
}

/// `user` is the SID of the tile's user, if it has one. `owner` is the logon screen's window.
pub(crate) fn handle_click(kind: TileFieldKind, user: Option<&str>, owner: HWND) -> windows_core::Result<()> {
    let (command, user, children) = match kind {
        TileFieldKind::Title => return Ok(()),
        TileFieldKind::Site => ("window", None, ChildProcessPolicy::InOwnJob),
        TileFieldKind::Offline => ("offline", user, ChildProcessPolicy::None),
    };
    let owner = owner.0.addr().to_string();
    let arguments: Vec<_> = [logon_screen::WINDOW_OPTION, &owner, command].into_iter().chain(user).collect();
    let mut running = WINDOW_PROCESS.lock().unwrap_or_else(PoisonError::into_inner);
    *running = None;
    *running = Some(start_client(&arguments, children).map_err(|error| {
        log_error(format_args!("the link does not work: {error}; install the client again"));
        E_FAIL
    })?);
    Ok(())
}

/// The program lies beside this library.
fn start_client(arguments: &[&str], children: ChildProcessPolicy) -> io::Result<JobProcess> {
    let library = providers::library_path(providers::WRAPPER_CLSID);
    let library =
        library.ok_or_else(|| io::Error::other("the provider is not registered with its whole path"))?;
    process::start(&library.with_file_name(CLIENT_EXE), arguments, children)
}

//! What the MSI package cannot do by its tables. Its Registry table would remove Windows' own notification packages.
//!
//! The package runs `remember`, then `register` or `unregister`, and `undo` if it rolls back. Each step may be repeated.

use super::{SERVICE_NAME, default_config, lsa};
use crate::config::AgentConfig;
use passquorum_local::event::ControllerEvent;
use passquorum_local::folder::LocalFolder;
use passquorum_windows::{filter_marker, folder, service};
use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;
use std::{fs, io};
use windows_registry::{LOCAL_MACHINE, Type};

/// It is gone after a restart. The settings contain no secret.
const ROLLBACK_KEY: &str = r"SYSTEM\CurrentControlSet\Control\passquorum-setup";

pub(crate) fn run(arguments: &[OsString]) -> ExitCode {
    let done = match arguments {
        [step] if step == "remember" => remember(),
        [step] if step == "undo" => undo(),
        [step] if step == "unregister" => unregister(),
        [step, package, settings] if step == "register" => register(Path::new(package), Path::new(settings)),
        _ => Err(io::Error::other("only the MSI package runs `setup`; install or remove that")),
    };
    let Err(error) = done else { return ExitCode::SUCCESS };
    // Windows Installer does not keep a program's output.
    ControllerEvent::SetupFailed(error.to_string()).log();
    eprintln!("passquorum-agent: {error}");
    ExitCode::from(2)
}

fn remember() -> io::Result<()> {
    let _ = LOCAL_MACHINE.remove_tree(ROLLBACK_KEY);
    let local = LocalFolder::default();
    let key = LOCAL_MACHINE.options().write().create().volatile().open(ROLLBACK_KEY)?;
    // A folder that is refused holds no settings of ours.
    let held = local.root().exists().then(|| folder::private(local.root()).ok()).flatten();
    if let Some(settings) =
        held.and_then(|_held| fs::read(default_config()).ok()).filter(|bytes| !bytes.is_empty())
    {
        key.set_bytes("Settings", Type::Bytes, &settings)?;
    }
    Ok(key.set_u32("Listed", lsa::is_listed()?.into())?)
}

/// The agent makes the folder's other files again from the directory.
fn undo() -> io::Result<()> {
    let key = LOCAL_MACHINE.open(ROLLBACK_KEY)?;
    lsa::set_listed(key.get_u32("Listed")? == 1)?;
    key.get_value("Settings").map_or_else(|_| remove_data(), |settings| put_settings(&settings))
}

/// `named` is the package's property `SETTINGS`. Without it, a file beside the package replaces the installed one.
fn register(package: &Path, named: &Path) -> io::Result<()> {
    let is_named = !named.as_os_str().is_empty();
    let source = package.with_file_name(if is_named { named } else { Path::new("agent.toml") });
    let _held = folder::private(LocalFolder::default().root())?;
    if is_named || source.exists() {
        AgentConfig::read(&source)?;
        put_settings(&fs::read(&source)?)?;
    } else if !default_config().exists() {
        return Err(io::Error::other(format!(
            "{} is missing; save the output of `passquorum passwords agent-settings` there, or name the file in the property SETTINGS",
            source.display()
        )));
    }
    service::restart_after_failure(SERVICE_NAME)?;
    lsa::set_listed(true)?;
    if lsa::is_protected() {
        let warning = "LSA protection is on, so Windows loads the filter only if Microsoft has signed it; see controllers.md";
        ControllerEvent::SetupWarning(warning.to_owned()).log();
    }
    Ok(())
}

fn unregister() -> io::Result<()> {
    lsa::set_listed(false)?;
    remove_data()
}

fn put_settings(settings: &[u8]) -> io::Result<()> {
    let _held = folder::private(LocalFolder::default().root())?;
    fs::write(default_config(), settings)
}

/// Without its files the filter accepts every password.
fn remove_data() -> io::Result<()> {
    let root = LocalFolder::default();
    // A folder that is refused is not ours.
    let Ok(held) = folder::private(root.root()) else { return Ok(()) };
    fs::read_dir(root.root())?.try_for_each(|file| fs::remove_file(file?.path()))?;
    drop(held);
    // A loaded filter still reads the folder. It stays until then, so that no user can create another in its place.
    if filter_marker::is_set() { folder::remove_at_restart(root.root()) } else { fs::remove_dir(root.root()) }
}

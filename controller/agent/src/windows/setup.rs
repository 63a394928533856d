//! What the MSI package cannot do by its tables. Its Registry table would remove Windows' own notification packages.
//!
//! The package runs `remember`, then `register` or `unregister`, and `undo` if it rolls back. Each step may be repeated.

use super::{SERVICE_NAME, default_config_path, lsa};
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
    let result = match arguments {
        [step] if step == "remember" => save_rollback_state(),
        [step] if step == "undo" => roll_back(),
        [step] if step == "unregister" => unregister(),
        [step, package, settings] if step == "register" => register(Path::new(package), Path::new(settings)),
        _ => Err(io::Error::other("only the MSI package runs `setup`; install or remove that")),
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    // Windows Installer does not keep a program's output.
    ControllerEvent::SetupFailed(error.to_string()).log();
    eprintln!("passquorum-agent: {error}");
    ExitCode::from(2)
}

fn save_rollback_state() -> io::Result<()> {
    let _ = LOCAL_MACHINE.remove_tree(ROLLBACK_KEY);
    let local = LocalFolder::default();
    let key = LOCAL_MACHINE.options().write().create().volatile().open(ROLLBACK_KEY)?;
    // A folder that is refused holds no settings of ours.
    let guard = local.root().exists().then(|| folder::open_private(local.root()).ok()).flatten();
    if let Some(settings) =
        guard.and_then(|_guard| fs::read(default_config_path()).ok()).filter(|bytes| !bytes.is_empty())
    {
        key.set_bytes("Settings", Type::Bytes, &settings)?;
    }
    Ok(key.set_u32("Listed", lsa::is_registered()?.into())?)
}

/// The agent makes the folder's other files again from the directory.
fn roll_back() -> io::Result<()> {
    let key = LOCAL_MACHINE.open(ROLLBACK_KEY)?;
    lsa::set_registered(key.get_u32("Listed")? == 1)?;
    key.get_value("Settings").map_or_else(|_| remove_data(), |settings| write_settings(&settings))
}

/// `named` is the package's property `SETTINGS`. Without it, a file beside the package replaces the installed one.
fn register(package: &Path, settings_path: &Path) -> io::Result<()> {
    let has_settings_path = !settings_path.as_os_str().is_empty();
    let source =
        package.with_file_name(if has_settings_path { settings_path } else { Path::new("agent.toml") });
    let _guard = folder::open_private(LocalFolder::default().root())?;
    if has_settings_path || source.exists() {
        AgentConfig::read(&source)?;
        write_settings(&fs::read(&source)?)?;
    } else if !default_config_path().exists() {
        return Err(io::Error::other(format!(
            "{} is missing; save the output of `passquorum password agent-settings` there, or name the file in the property SETTINGS",
            source.display()
        )));
    }
    service::enable_restart_on_failure(SERVICE_NAME)?;
    lsa::set_registered(true)?;
    if lsa::is_protected() {
        let warning = "LSA protection is on, so Windows loads the filter only if Microsoft has signed it; see controllers.md";
        ControllerEvent::SetupWarning(warning.to_owned()).log();
    }
    Ok(())
}

fn unregister() -> io::Result<()> {
    lsa::set_registered(false)?;
    remove_data()
}

fn write_settings(settings: &[u8]) -> io::Result<()> {
    let _guard = folder::open_private(LocalFolder::default().root())?;
    fs::write(default_config_path(), settings)
}

/// Without its files the filter accepts every password.
fn remove_data() -> io::Result<()> {
    let root = LocalFolder::default();
    // A folder that is refused is not ours.
    let Ok(guard) = folder::open_private(root.root()) else { return Ok(()) };
    fs::read_dir(root.root())?.try_for_each(|file| fs::remove_file(file?.path()))?;
    drop(guard);
    // A loaded filter still reads the folder. It stays until then, so that no user can create another in its place.
    if filter_marker::is_set() { folder::remove_at_restart(root.root()) } else { fs::remove_dir(root.root()) }
}

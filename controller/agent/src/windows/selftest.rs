//! `selftest`: checks each step from the installation to the filter in LSASS. It changes nothing.

use super::{SERVICE_NAME, lsa};
use crate::config::AgentConfig;
use crate::status;
use passquorum_local::file::LocalRules;
use passquorum_local::folder::LocalFolder;
use passquorum_windows::selftest::{SelfTest, WindowsCheckOutcome};
use passquorum_windows::{filter_marker, folder, service, system};
use std::io;
use std::path::Path;
use std::time::SystemTime;

const REINSTALL_HINT: &str = "install the MSI package again";

/// Returns whether no check has failed.
pub(crate) fn run(config: &Path) -> io::Result<bool> {
    let local = LocalFolder::default();
    let mut test = SelfTest::default();
    test.record(
        "registration",
        check_registration().unwrap_or_else(|error| WindowsCheckOutcome::from_error(error, REINSTALL_HINT)),
    );
    test.record("folder", check_folder(local.root()));
    test.record(
        "settings",
        match AgentConfig::read(config) {
            Ok(config) => WindowsCheckOutcome::passed(format_args!("realm {}", config.realm)),
            Err(error) => WindowsCheckOutcome::from_error(
                error,
                "save the output of `passquorum password agent-settings` there",
            ),
        },
    );
    test.record("service", service::check_running(SERVICE_NAME, "event 202 in the Application log"));
    match status::read_last_report(&local).filter(|_| local.is_agent_running(SystemTime::now())) {
        None => test.record(
            "directory",
            WindowsCheckOutcome::skipped("the service has not finished a round since it started"),
        ),
        Some(report) if report.problems.is_empty() => {
            test.record(
                "directory",
                WindowsCheckOutcome::passed("the service reads the rules and writes its report"),
            );
        }
        Some(report) => {
            for problem in report.problems {
                test.record(
                    "directory",
                    WindowsCheckOutcome::from_error(problem, "see event 220 in the Application log"),
                );
            }
        }
    }
    test.record(
        "rules",
        match LocalRules::load(&local) {
            Ok(rules) => WindowsCheckOutcome::passed(format_args!(
                "version {}, signed by the realm's key",
                rules.head.version
            )),
            Err(error) => WindowsCheckOutcome::failed(
                error,
                "send the rules to this domain (controllers.md), and fix the failures above",
            ),
        },
    );
    test.record("filter", check_filter());
    test.finish()
}

fn check_registration() -> io::Result<WindowsCheckOutcome> {
    let library = system::system32_path()?.join(lsa::FILTER_NAME).with_extension("dll");
    Ok(if !library.is_file() {
        WindowsCheckOutcome::failed(format_args!("{} is missing", library.display()), REINSTALL_HINT)
    } else if !lsa::is_registered()? {
        WindowsCheckOutcome::failed(
            "the filter is not in LSA's Notification Packages",
            format_args!("{REINSTALL_HINT}, and look for a group policy that sets this value"),
        )
    } else {
        WindowsCheckOutcome::passed("the filter is in System32 and in LSA's Notification Packages")
    })
}

fn check_folder(root: &Path) -> WindowsCheckOutcome {
    if !root.exists() {
        return WindowsCheckOutcome::failed(format_args!("{} is missing", root.display()), REINSTALL_HINT);
    }
    match folder::open_private(root) {
        Ok(_) => WindowsCheckOutcome::passed("only SYSTEM and Administrators can open it"),
        Err(error) => WindowsCheckOutcome::from_error(error, "run as an administrator"),
    }
}

fn check_filter() -> WindowsCheckOutcome {
    match (filter_marker::is_set(), lsa::is_protected()) {
        (true, _) => WindowsCheckOutcome::passed("LSA has loaded it"),
        (false, true) => WindowsCheckOutcome::failed(
            "LSA has not loaded it, and LSA protection is on",
            "have Microsoft sign the filter, or turn the protection off (controllers.md); then restart Windows",
        ),
        (false, false) => WindowsCheckOutcome::failed(
            "LSA has not loaded it",
            "restart Windows; if it still fails, look for the filter's name in the System log",
        ),
    }
}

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
    test.check(
        "registration",
        registration().unwrap_or_else(|error| WindowsCheckOutcome::of_error(error, REINSTALL_HINT)),
    );
    test.check("folder", private(local.root()));
    test.check(
        "settings",
        match AgentConfig::read(config) {
            Ok(config) => WindowsCheckOutcome::passed(format_args!("realm {}", config.realm)),
            Err(error) => WindowsCheckOutcome::of_error(
                error,
                "save the output of `passquorum passwords agent-settings` there",
            ),
        },
    );
    test.check("service", service::check_running(SERVICE_NAME, "event 202 in the Application log"));
    match status::last_report(&local).filter(|_| local.agent_runs(SystemTime::now())) {
        None => test.check(
            "directory",
            WindowsCheckOutcome::skipped("the service has not finished a round since it started"),
        ),
        Some(report) if report.problems.is_empty() => {
            test.check(
                "directory",
                WindowsCheckOutcome::passed("the service reads the rules and writes its report"),
            );
        }
        Some(report) => {
            for problem in report.problems {
                test.check(
                    "directory",
                    WindowsCheckOutcome::of_error(problem, "see event 220 in the Application log"),
                );
            }
        }
    }
    test.check(
        "rules",
        match LocalRules::load(&local) {
            Ok(rules) => WindowsCheckOutcome::passed(format_args!(
                "version {}, signed by the realm's key",
                rules.head.version
            )),
            Err(unusable) => WindowsCheckOutcome::failed(
                unusable,
                "send the rules to this domain (controllers.md), and fix the failures above",
            ),
        },
    );
    test.check("filter", filter());
    test.finish()
}

fn registration() -> io::Result<WindowsCheckOutcome> {
    let library = system::folder()?.join(lsa::FILTER_NAME).with_extension("dll");
    Ok(if !library.is_file() {
        WindowsCheckOutcome::failed(format_args!("{} is missing", library.display()), REINSTALL_HINT)
    } else if !lsa::is_listed()? {
        WindowsCheckOutcome::failed(
            "the filter is not in LSA's Notification Packages",
            format_args!("{REINSTALL_HINT}, and look for a group policy that sets this value"),
        )
    } else {
        WindowsCheckOutcome::passed("the filter is in System32 and in LSA's Notification Packages")
    })
}

fn private(root: &Path) -> WindowsCheckOutcome {
    if !root.exists() {
        return WindowsCheckOutcome::failed(format_args!("{} is missing", root.display()), REINSTALL_HINT);
    }
    match folder::private(root) {
        Ok(_) => WindowsCheckOutcome::passed("only SYSTEM and Administrators can open it"),
        Err(error) => WindowsCheckOutcome::of_error(error, "run as an administrator"),
    }
}

fn filter() -> WindowsCheckOutcome {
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

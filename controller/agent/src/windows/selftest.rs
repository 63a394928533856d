//! `selftest`: checks each step from the installation to the filter in LSASS. It changes nothing.

use super::{SERVICE, lsa};
use crate::config::Config;
use crate::status;
use passquorum_local::file::LocalRules;
use passquorum_local::folder::Folder;
use passquorum_windows::selftest::{Outcome, SelfTest};
use passquorum_windows::{filter_mark, folder, service, system};
use std::io;
use std::path::Path;
use std::time::SystemTime;

const INSTALL_AGAIN: &str = "install the MSI package again";

/// Returns whether no check has failed.
pub(crate) fn run(config: &Path) -> io::Result<bool> {
    let local = Folder::default();
    let mut test = SelfTest::default();
    test.check(
        "registration",
        registration().unwrap_or_else(|error| Outcome::of_error(error, INSTALL_AGAIN)),
    );
    test.check("folder", private(local.root()));
    test.check(
        "settings",
        match Config::read(config) {
            Ok(config) => Outcome::passed(format_args!("realm {}", config.realm)),
            Err(error) => {
                Outcome::of_error(error, "save the output of `passquorum passwords agent-settings` there")
            }
        },
    );
    test.check("service", service::check_running(SERVICE, "event 202 in the Application log"));
    match status::last_report(&local).filter(|_| local.agent_runs(SystemTime::now())) {
        None => {
            test.check("directory", Outcome::skipped("the service has not finished a round since it started"))
        }
        Some(report) if report.problems.is_empty() => {
            test.check("directory", Outcome::passed("the service reads the rules and writes its report"));
        }
        Some(report) => {
            for problem in report.problems {
                test.check("directory", Outcome::of_error(problem, "see event 220 in the Application log"));
            }
        }
    }
    test.check(
        "rules",
        match LocalRules::load(&local) {
            Ok(rules) => {
                Outcome::passed(format_args!("version {}, signed by the realm's key", rules.head.version))
            }
            Err(unusable) => Outcome::failed(
                unusable,
                "send the rules to this domain (controllers.md), and fix the failures above",
            ),
        },
    );
    test.check("filter", filter());
    test.finish()
}

fn registration() -> io::Result<Outcome> {
    let library = system::folder()?.join(lsa::FILTER).with_extension("dll");
    Ok(if !library.is_file() {
        Outcome::failed(format_args!("{} is missing", library.display()), INSTALL_AGAIN)
    } else if !lsa::is_listed()? {
        Outcome::failed(
            "the filter is not in LSA's Notification Packages",
            format_args!("{INSTALL_AGAIN}, and look for a group policy that sets this value"),
        )
    } else {
        Outcome::passed("the filter is in System32 and in LSA's Notification Packages")
    })
}

fn private(root: &Path) -> Outcome {
    if !root.exists() {
        return Outcome::failed(format_args!("{} is missing", root.display()), INSTALL_AGAIN);
    }
    match folder::private(root) {
        Ok(_) => Outcome::passed("only SYSTEM and Administrators can open it"),
        Err(error) => Outcome::of_error(error, "run as an administrator"),
    }
}

fn filter() -> Outcome {
    match (filter_mark::is_set(), lsa::is_protected()) {
        (true, _) => Outcome::passed("LSA has loaded it"),
        (false, true) => Outcome::failed(
            "LSA has not loaded it, and LSA protection is on",
            "have Microsoft sign the filter, or turn the protection off (controllers.md); then restart Windows",
        ),
        (false, false) => Outcome::failed(
            "LSA has not loaded it",
            "restart Windows; if it still fails, look for the filter's name in the System log",
        ),
    }
}

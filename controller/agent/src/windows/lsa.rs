//! LSA's list of password filters, and whether LSA protection is on.

use passquorum_windows::system;
use std::io;
use windows_registry::LOCAL_MACHINE;

const LSA_KEY: &str = r"SYSTEM\CurrentControlSet\Control\Lsa";
const PACKAGES_VALUE: &str = "Notification Packages";
/// The library in `System32`, without `.dll`.
pub(super) const FILTER_NAME: &str = "passquorum_filter";

fn read_packages() -> io::Result<Vec<String>> {
    let key = LOCAL_MACHINE.open(LSA_KEY)?;
    // A list that exists and cannot be read must not be replaced by ours alone.
    let mut packages =
        if key.get_type(PACKAGES_VALUE).is_ok() { key.get_multi_string(PACKAGES_VALUE)? } else { Vec::new() };
    packages.retain(|package| !package.is_empty());
    Ok(packages)
}

fn is_our_filter(package: &str) -> bool {
    package.eq_ignore_ascii_case(FILTER_NAME)
}

pub(super) fn is_registered() -> io::Result<bool> {
    Ok(read_packages()?.iter().any(|package| is_our_filter(package)))
}

/// Adds or removes our entry. All others stay, in their order.
pub(super) fn set_registered(registered: bool) -> io::Result<()> {
    if is_registered()? == registered {
        return Ok(());
    }
    let current = read_packages()?;
    let others = current.iter().map(String::as_str).filter(|package| !is_our_filter(package));
    let packages: Vec<_> = others.chain(registered.then_some(FILTER_NAME)).collect();
    Ok(LOCAL_MACHINE.create(LSA_KEY)?.set_multi_string(PACKAGES_VALUE, &packages)?)
}

/// Whether LSASS runs protected now, or will after a restart. The firmware can keep the protection on without the registry's
/// value. Then only event 12 of this start shows it.
pub(super) fn is_protected() -> bool {
    let query = format!(
        "/q:*[System[Provider[@Name='Microsoft-Windows-Wininit'] and EventID=12 and TimeCreated[timediff(@SystemTime)<={}]]]",
        system::uptime().as_millis()
    );
    matches!(LOCAL_MACHINE.open(LSA_KEY).and_then(|key| key.get_u32("RunAsPPL")), Ok(1 | 2))
        || system::run_program("wevtutil.exe", &["qe", "System", &query, "/c:1"])
            .is_ok_and(|events| events.contains(&b'<'))
}

//! The one-way dependency graph of our crates, and the third-party crates that only some of them may use.

use crate::workspace::packages;

/// The workspace packages that each package may depend on, also in its tests. [`RIG`] is an exception.
const OURS: &[(&str, &[&str])] = &[
    ("passquorum-text", &[]),
    ("passquorum-table", &[]),
    ("passquorum-rules", &["passquorum-text"]),
    ("passquorum-language", &[]),
    ("passquorum-offline", &[]),
    ("passquorum-client", &["passquorum-language", "passquorum-offline", "passquorum-text"]),
    ("passquorum-pam", &[]),
    ("passquorum-linux", &["passquorum-client", "passquorum-offline", "passquorum-pam"]),
    ("passquorum-rules-browser", &["passquorum-rules"]),
    ("passquorum-samr", &[]),
    ("passquorum-allocator", &[]),
    ("passquorum-glibc", &[]),
    ("passquorum-manual", &[]),
    (MACRO, &[]),
    (
        "passquorum-fill-users",
        &[
            "passquorum",
            "passquorum-allocator",
            "passquorum-domain",
            "passquorum-factors",
            "passquorum-raft",
            "passquorum-sites-engine",
        ],
    ),
    (
        "passquorum-domain",
        &["passquorum-language", "passquorum-offline", "passquorum-rules", "passquorum-text"],
    ),
    ("passquorum-containment", &[]),
    ("passquorum-request-cache", &[]),
    ("passquorum-spawn", &[]),
    ("passquorum-storage", &[]),
    ("passquorum-raft", &["passquorum-domain", "passquorum-spawn", "passquorum-storage"]),
    (
        "passquorum-ad-sync",
        &[
            "passquorum-domain",
            "passquorum-client",
            "passquorum-containment",
            "passquorum-offline",
            "passquorum-request-cache",
            "passquorum-rules",
            "passquorum-samr",
            "passquorum-spawn",
            "passquorum-text",
        ],
    ),
    ("passquorum-history", &["passquorum-domain"]),
    ("passquorum-reports", &["passquorum-domain", "passquorum-text"]),
    ("passquorum-factors", &["passquorum-domain", "passquorum-text"]),
    (
        "passquorum-sites-engine",
        &[
            "passquorum-containment",
            "passquorum-request-cache",
            "passquorum-table",
            "passquorum-domain",
            "passquorum-factors",
            "passquorum-language",
            "passquorum-offline",
            "passquorum-reports",
            "passquorum-rules",
            "passquorum-spawn",
            "passquorum-text",
        ],
    ),
    (
        "passquorum-sites",
        &[
            "passquorum-domain",
            "passquorum-factors",
            "passquorum-manual",
            "passquorum-offline",
            "passquorum-reports",
            "passquorum-rules",
            "passquorum-sites-engine",
            "passquorum-spawn",
            "passquorum-text",
        ],
    ),
    (
        "passquorum",
        &[
            "passquorum-domain",
            "passquorum-raft",
            "passquorum-storage",
            "passquorum-ad-sync",
            "passquorum-factors",
            "passquorum-rules",
            "passquorum-sites-engine",
            "passquorum-sites",
            "passquorum-client",
            "passquorum-containment",
            "passquorum-history",
            "passquorum-spawn",
            "passquorum-table",
            "passquorum-text",
            "passquorum-allocator",
            "passquorum-glibc",
            "passquorum-manual",
        ],
    ),
    (
        "passquorum-simulation",
        &[
            "passquorum",
            "passquorum-domain",
            "passquorum-raft",
            "passquorum-storage",
            "passquorum-ad-sync",
            "passquorum-factors",
            "passquorum-history",
            "passquorum-offline",
            "passquorum-rules",
            "passquorum-sites",
        ],
    ),
    ("passquorum-tests", &[]),
    ("passquorum-window", &["passquorum-client"]),
    ("passquorum-windows", &[]),
    ("passquorum-win32", &["passquorum-client", "passquorum-windows"]),
    ("passquorum-provider", &["passquorum-client", "passquorum-win32"]),
    ("passquorum-windows-client", &["passquorum-client", "passquorum-win32", "passquorum-windows"]),
    ("passquorum-local", &["passquorum-rules", "passquorum-windows"]),
    ("passquorum-check", &["passquorum-local", "passquorum-rules"]),
    ("passquorum-filter", &["passquorum-local", "passquorum-rules", "passquorum-windows"]),
    ("passquorum-agent", &["passquorum-local", "passquorum-rules", "passquorum-text", "passquorum-windows"]),
];

/// The rig links none of our crates, so the tests of any crate may use it.
const RIG: &str = "passquorum-tests";

/// Any crate may use it.
const MACRO: &str = "passquorum-async-methods";

/// Restricted third-party crates, each with the packages that may use it. The domain uses none of them.
const FOREIGN: [(&str, &[&str]); 19] = [
    ("brotli-decompressor", &["passquorum-sites"]),
    ("flate2", &["passquorum-sites"]),
    ("rusqlite", &["passquorum-history"]),
    ("tokio-postgres", &["passquorum-history"]),
    ("fluent-bundle", &["passquorum-sites-engine"]),
    ("fluent-syntax", &["passquorum-sites-engine", "passquorum-language"]),
    ("lettre", &["passquorum"]),
    ("mail-builder", &["passquorum"]),
    ("rhai", &["passquorum"]),
    ("sled", &["passquorum-storage"]),
    ("bincode", &["passquorum-storage"]),
    ("ldap3", &["passquorum-ad-sync", "passquorum-agent"]),
    ("windows", &["passquorum-win32", "passquorum-provider"]),
    ("windows-sys", &["passquorum-windows", "passquorum-win32"]),
    ("hickory-resolver", &["passquorum-ad-sync"]),
    ("axum", &["passquorum-sites", "passquorum", "passquorum-simulation"]),
    ("opentelemetry-proto", &["passquorum", "passquorum-tests"]),
    ("prost", &["passquorum", "passquorum-tests"]),
    ("openraft", &["passquorum-raft", "passquorum-storage"]),
];

/// Exceptions for tests only: the domain tests that its types survive encoding and decoding.
const FOREIGN_IN_TESTS: [(&str, &str); 1] = [("passquorum-domain", "bincode")];

/// The benchmark of the history makes reports from its stores, and the sites' tests use the directory in memory. No program is built
/// with these dependencies.
const OURS_IN_TESTS: [(&str, &str); 2] =
    [("passquorum-history", "passquorum-reports"), ("passquorum-sites", "passquorum-ad-sync")];

/// Input and output, which the domain must not know at all.
const IMPURE: [&str; 7] = ["tokio", "rand", "time", "chrono", "reqwest", "hyper", "rustls"];

#[test]
fn crates_depend_on_one_another_only_as_listed() {
    let packages = packages();
    let mut wrong = Vec::new();
    for package in &packages {
        let Some((_, allowed)) = OURS.iter().find(|(name, _)| *name == package.name) else {
            wrong.push(format!("{}: a package that OURS does not list", package.name));
            continue;
        };
        for dependency in &package.dependencies {
            let ours = OURS.iter().any(|(name, _)| *name == dependency.name);
            let is_exempt = dependency.is_for_tests()
                && (dependency.name == RIG
                    || dependency.name == package.name
                    || OURS_IN_TESTS.contains(&(package.name.as_str(), dependency.name.as_str())));
            if ours && !is_exempt && dependency.name != MACRO && !allowed.contains(&dependency.name.as_str())
            {
                wrong.push(format!("{} must not depend on {}", package.name, dependency.name));
            }
        }
    }
    assert_eq!(packages.len(), OURS.len(), "a package is missing from the workspace");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_walled_crate_is_named_only_by_those_who_stand_at_its_wall() {
    let mut wrong = Vec::new();
    for package in packages() {
        for dependency in &package.dependencies {
            let Some((_, allowed)) = FOREIGN.iter().find(|(name, _)| *name == dependency.name) else {
                continue;
            };
            let pair = (package.name.as_str(), dependency.name.as_str());
            let for_tests = dependency.is_for_tests() && FOREIGN_IN_TESTS.contains(&pair);
            if !allowed.contains(&package.name.as_str()) && !for_tests {
                wrong.push(format!("{} must not name {}", package.name, dependency.name));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_domain_knows_no_clock_no_randomness_and_no_network() {
    let packages = packages();
    let domain = packages.iter().find(|package| package.name == "passquorum-domain");
    let named = domain.map(|package| &package.dependencies).into_iter().flatten();
    let impure: Vec<_> = named
        .filter(|one| IMPURE.contains(&one.name.as_str()) && !one.is_for_tests())
        .map(|one| &one.name)
        .collect();
    assert!(impure.is_empty(), "{impure:?}");
}

/// Crates for pages and HTTP, which the sites' engine must not use.
const WEB: [&str; 5] = ["axum", "askama", "http", "http-body-util", "cookie"];

#[test]
fn the_work_of_the_sites_knows_no_page() {
    let packages = packages();
    let engine = packages.iter().find(|package| package.name == "passquorum-sites-engine");
    let named: Vec<_> =
        engine.into_iter().flat_map(|engine| &engine.dependencies).map(|one| &one.name).collect();
    assert!(!named.is_empty(), "the engine was not found");
    let web: Vec<_> = named.iter().filter(|name| WEB.contains(&name.as_str())).collect();
    assert!(web.is_empty(), "{web:?}");
}

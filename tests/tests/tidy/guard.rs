//! The sites write what proves a user in two files only, whose functions take the guard's permit.

use crate::workspace::sources;

#[test]
fn profiles_and_credentials_are_written_only_behind_the_guard() {
    let writes =
        [".write_profile(", "Action::AddCredential", "Action::RemoveCredential", "Action::ChangeCredential"];
    let sources = sources();
    let of_sites = sources.iter().filter(|source| {
        source.is_rust()
            && ["sites/src/", "sites/engine/src/"].iter().any(|start| source.path.starts_with(start))
    });
    let writing = of_sites.filter(|source| writes.iter().any(|write| source.text.contains(write)));
    let mut found: Vec<_> = writing.map(|source| source.path.as_str()).collect();
    found.sort_unstable();
    assert_eq!(
        found,
        ["sites/engine/src/methods/credential_changes.rs", "sites/engine/src/profiles/profile_store.rs"]
    );
}

//! The rules as a WebAssembly module for `sites/static/rules.js`. `ops/browser-rules.sh` builds it.
//!
//! The script asks for a buffer, writes a list of requirements as JSON into it, a line break and the password, and then
//! calls [`judge`].

use passquorum_rules::context::{AccountDetails, RuleContext};
use passquorum_rules::requirement::PasswordRequirement;
use passquorum_rules::words::WordLists;
use std::cell::RefCell;
use zeroize::Zeroizing;

thread_local! {
    static INPUT: RefCell<Zeroizing<Vec<u8>>> = RefCell::default();
}

/// Returns the address of a new buffer of this length.
#[expect(unsafe_code, reason = "the script calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn input(length: usize) -> *mut u8 {
    INPUT.with_borrow_mut(|input| {
        *input = Zeroizing::new(vec![0; length]);
        input.as_mut_ptr()
    })
}

/// Returns 1 if the password in the buffer meets the requirements there, and otherwise 0. Wipes the buffer.
#[expect(unsafe_code, reason = "the script calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn judge() -> u32 {
    u32::from(meets_requirements(&INPUT.take()).unwrap_or(false))
}

fn meets_requirements(input: &[u8]) -> Option<bool> {
    let (requirements, password) = std::str::from_utf8(input).ok()?.split_once('\n')?;
    let requirements: Vec<PasswordRequirement> = serde_json::from_str(requirements).ok()?;
    let owner = AccountDetails::default();
    let lists = WordLists::new();
    Some(
        requirements
            .iter()
            .all(|requirement| requirement.is_met(password, &RuleContext::new(&owner, &lists))),
    )
}

#[cfg(test)]
mod tests {
    use sha2::{Digest as _, Sha256};
    use std::collections::BTreeSet;
    use std::path::{Path, PathBuf};

    fn project() -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
    }

    /// The build script lists the checksums of the module and of every source that goes into it.
    #[test]
    fn the_module_that_the_sites_serve_was_built_from_these_sources() {
        let listed = std::fs::read_to_string(project().join("libs/rules/browser/built-from.sha256")).unwrap();
        let listed: BTreeSet<_> = listed.lines().map(str::to_owned).collect();
        let rooms = std::fs::read_dir(project().join("libs/rules/src")).unwrap().map(|entry| entry.unwrap());
        let rooms = rooms
            .filter(|entry| entry.path().is_file())
            .map(|entry| format!("libs/rules/src/{}", entry.file_name().display()));
        let files = rooms.chain(
            ["libs/text/src/fold.rs", "libs/rules/browser/src/lib.rs", "sites/static/rules.wasm"]
                .map(str::to_owned),
        );
        let line = |file: String| {
            format!(
                "{}  {file}",
                data_encoding::HEXLOWER
                    .encode(&Sha256::digest(std::fs::read(project().join(&file)).unwrap()))
            )
        };
        let differing: Vec<_> =
            files.map(line).collect::<BTreeSet<_>>().symmetric_difference(&listed).cloned().collect();
        assert!(differing.is_empty(), "run ops/browser-rules.sh and commit what it writes: {differing:#?}");
    }
}

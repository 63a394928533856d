//! What a panic does to the program.

use passquorum_tests::rig::cluster::binary;
use std::os::unix::process::ExitStatusExt as _;
use std::process::Command;

/// `SIGABRT`.
const ABORTED: i32 = 6;

/// A panic in a library that parses another system's answers is contained. Any other panic ends the process, as in a
/// release build. To cause one, the test asks tokio for no worker threads.
#[test]
fn a_panic_that_is_not_contained_ends_the_program() {
    let mut program = Command::new(binary().unwrap());
    let ended = program.args(["status", "--dir", "/nowhere"]).env("TOKIO_WORKER_THREADS", "0");
    let ended = ended.output().unwrap();
    assert_eq!(ended.status.signal(), Some(ABORTED), "{}", String::from_utf8_lossy(&ended.stderr));
    // If the profile aborted on panic, a panic that should be contained would end the process too.
    let manifest = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../Cargo.toml")).unwrap();
    assert!(!manifest.contains("panic = \"abort\""), "the release has to unwind, as what is tested does");
}

//! Tests that a contained panic is an error and any other panic ends the process.

use super::*;
use std::assert_matches;
use std::env;
use std::os::unix::process::ExitStatusExt as _;
use std::process::Command;

const HERE: &str = "tests::a_panic_ends_the_process_unless_it_is_contained";
const ROLE: &str = "PASSQUORUM_TEST_OF_PANICS";
/// `SIGABRT`.
const ABORTED: i32 = 6;

struct PanicsWhenDropped;

impl Drop for PanicsWhenDropped {
    fn drop(&mut self) {
        panic!("at its end");
    }
}

/// Panics in each way. The test runs this in a process of its own, which the last panic ends.
async fn panic_in_all_ways() {
    abort_on_panic();
    let failed = contain(|| panic!("secret words")).unwrap_err().to_string();
    assert!(failed.contains("tests.rs:") && !failed.contains("secret"), "{failed}");
    let polled = contain_async(async {
        tokio::task::yield_now().await;
        panic!("secret words")
    });
    assert!(polled.await.is_err());
    let guarded = PanicsWhenDropped;
    drop(contain_async(async move { drop(guarded) }));
    let inner = contain(|| (contain(|| panic!("inner")), IS_CONTAINED.get()));
    assert_matches!(inner, Ok((Err(_), true)), "the outer call still contains panics");
    eprintln!("still there");
    panic!("elsewhere");
}

#[tokio::test]
async fn a_panic_ends_the_process_unless_it_is_contained() {
    if env::var_os(ROLE).is_some() {
        return panic_in_all_ways().await;
    }
    let mut again = Command::new(env::current_exe().unwrap());
    let ended = again.args(["--exact", HERE, "--nocapture"]).env(ROLE, "yes").output().unwrap();
    let output = String::from_utf8_lossy(&ended.stderr);
    assert_eq!(ended.status.signal(), Some(ABORTED), "{output}");
    assert!(output.contains("still there") && output.contains("elsewhere"), "{output}");
    assert!(!output.contains("secret words"), "{output}");
}

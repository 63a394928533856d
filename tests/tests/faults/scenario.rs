//! Runs a scenario alone, in a sandbox of its own.

use crate::servers::TIMEOUT;
use crate::{MAX_TRIALS, TURNS};
use passquorum_tests::faults::sandbox;
use passquorum_tests::rig::{command_line, process};
use std::fs;
use std::io::Write as _;

/// Set only inside the sandbox.
pub(crate) const DIR_VARIABLE: &str = "PASSQUORUM_SANDBOX_DIR";

macro_rules! sandboxed {
    ($($test:ident: $scenario:ident,)*) => {
        $(
            #[tokio::test]
            async fn $test() {
                match std::env::var_os($crate::scenario::DIR_VARIABLE).map(std::path::PathBuf::from) {
                    Some(dir) => std::fs::write(dir.join("report"), Box::pin($scenario(&dir)).await).unwrap(),
                    None => $crate::scenario::run_in_sandbox(module_path!(), stringify!($test)).await,
                }
            }
        )*
    };
}
pub(crate) use sandboxed;

/// Starts the test again in a sandbox, and prints its report.
pub(crate) async fn run_in_sandbox(module_path: &str, test: &str) {
    let _turns = TURNS.acquire_many(MAX_TRIALS).await.unwrap();
    let files = sandbox::Files::make().unwrap();
    let (_crate, module) = module_path.split_once("::").unwrap();
    let arguments = [format!("{module}::{test}"), "--exact".to_owned(), "--nocapture".to_owned()];
    let mut command = sandbox::command(&arguments).unwrap();
    // Visitors panic during an outage, and a backtrace would stall the test.
    command.env(DIR_VARIABLE, files.path()).env("RUST_BACKTRACE", "0");
    let result = command_line::run_within(4 * TIMEOUT, command, test, None).await;
    process::none_left(files.path()).await.unwrap();
    let error = result.err().map(|error| error.to_string()).unwrap_or_default();
    assert!(error.is_empty(), "{error}\nthe logs are in {:?}", files.keep(test));
    let report = fs::read_to_string(files.path().join("report")).unwrap();
    // The test harness would hide what `eprintln` prints.
    std::io::stderr().write_all(format!("{test}: {report}\n").as_bytes()).unwrap();
}

//! The `passquorum` program: runs the command line and returns its exit code.

use passquorum_allocator as _;
use passquorum_glibc as _;
use passquorum_node::cli::args::Cli;
use passquorum_node::cli::commands::{self, CliExitCode};
use passquorum_sites::ManualPage;
use std::process::ExitCode;

/// They belong to the binary, so that an edit of a page rebuilds no library.
const MANUAL_PAGES: &[ManualPage] = passquorum_manual::include_manual!();

fn main() -> ExitCode {
    passquorum_containment::abort_on_panic();
    let cli = match Cli::from_arguments(std::env::args_os()) {
        Ok(cli) => cli,
        Err(error) => {
            // If even this cannot be printed, nothing more can be done.
            let _ = error.print();
            return ExitCode::from(
                if error.use_stderr() { CliExitCode::Usage } else { CliExitCode::Success }.code(),
            );
        }
    };
    ExitCode::from(commands::run(cli, MANUAL_PAGES).code())
}

//! Tests of the program that need root or another program. `ops/rig/install.sh` installs those.
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by a panic")]

#[path = "../shared/drill_report.rs"]
mod drill_report;
#[path = "../shared/golden.rs"]
#[expect(dead_code, reason = "the other suite uses the rest")]
mod golden;
#[path = "../shared/joined.rs"]
#[expect(dead_code, reason = "the other suite uses the rest")]
mod joined;
#[path = "../shared/program.rs"]
mod program;
#[path = "../shared/realm.rs"]
mod realm;
#[path = "../shared/visitor.rs"]
#[expect(dead_code, reason = "the other suite uses the rest")]
mod visitor;

mod completion;
mod full_disk;
mod history;
mod ownership;

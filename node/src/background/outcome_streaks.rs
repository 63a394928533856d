//! Keeps the board's streaks of failed requests across restarts, and lets their time pass.

use crate::host::data_dir::DataDir;
use crate::host::saved_value::SavedValue;
use passquorum_sites::Ports;
use passquorum_sites_engine::self_service::rehearsal::Repeater;
use std::time::Duration;
use tokio::time::sleep;

const TICK: Duration = Duration::from_secs(1);

/// Runs until it is dropped.
pub(crate) async fn run(ports: Ports, data: DataDir) {
    let board = ports.consensus.board();
    let mut saved = SavedValue::load(&data, "outcome-streaks.json");
    board.merge_streaks(saved.get());
    loop {
        Repeater::judge_streaks(&ports);
        saved.save(board.own().streaks).await;
        sleep(TICK).await;
    }
}

//! keepalived and HAProxy with their shipped configurations. The virtual address moves to the machine whose site is
//! ready. While no site is ready, one machine keeps it.

use crate::{TURN, shipped};
use std::process::Command;

#[tokio::test]
async fn the_address_moves_to_the_balancer_whose_site_answers_and_is_not_lost_while_no_node_is_ready() {
    let _guard = TURN.lock().await;
    let folder = tempfile::Builder::new().prefix("passquorum-ops-").tempdir().unwrap();
    let output = Command::new(shipped("rig/keepalived.sh")).arg(folder.path()).output().unwrap();
    let combined_output = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&combined_output));
}

//! Publishes the state to the node's background tasks.

use crate::member::Member;
use passquorum_domain::state::RealmState;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

/// The least time between two notifications. Nearly every entry concerns none of the tasks, and waking them all for each would
/// delay the next write.
const MIN_NOTIFY_INTERVAL: Duration = Duration::from_millis(20);

/// Replaces the state after each applied batch, and notifies the receivers soon after.
pub(crate) async fn run(member: Arc<Member>, states: watch::Sender<Arc<RealmState>>) {
    let mut published = member.published.clone();
    published.mark_changed();
    let mut pause = pin!(sleep(Duration::ZERO));
    let mut needs_notify = false;
    loop {
        tokio::select! {
            biased;
            () = &mut pause, if needs_notify => {
                needs_notify = false;
                states.send_modify(|_| {});
                pause.as_mut().reset(Instant::now() + MIN_NOTIFY_INTERVAL);
            }
            changed = published.changed() => {
                if changed.is_err() {
                    return states.send_modify(|_| {});
                }
                needs_notify = true;
                let mut state = published.borrow_and_update().machine.state();
                // The former state is dropped outside the lock.
                states.send_if_modified(|current| {
                    std::mem::swap(current, &mut state);
                    false
                });
            }
        }
    }
}

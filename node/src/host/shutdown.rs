//! The signal that tells all long-running tasks to stop.

use tokio::sync::watch;

/// Sends the signal.
#[derive(Debug)]
pub struct ShutdownTrigger(watch::Sender<bool>);

/// Receives the signal. A dropped [`ShutdownTrigger`] also counts as the signal.
#[derive(Debug, Clone)]
pub struct ShutdownSignal(watch::Receiver<bool>);

#[must_use]
pub fn channel() -> (ShutdownTrigger, ShutdownSignal) {
    let (sender, receiver) = watch::channel(false);
    (ShutdownTrigger(sender), ShutdownSignal(receiver))
}

impl ShutdownTrigger {
    /// Sends the signal. Further calls have no effect.
    pub fn stop(&self) {
        self.0.send_replace(true);
    }

    /// Another receiver of the same signal.
    #[must_use]
    pub fn subscribe(&self) -> ShutdownSignal {
        ShutdownSignal(self.0.subscribe())
    }
}

impl ShutdownSignal {
    /// Returns when the signal was sent.
    pub async fn stopped(&mut self) {
        // An error means that the stopper was dropped.
        let _ = self.0.wait_for(|stopped| *stopped).await;
    }

    /// Whether the signal was sent.
    #[must_use]
    pub fn is_stopped(&self) -> bool {
        *self.0.borrow()
    }
}

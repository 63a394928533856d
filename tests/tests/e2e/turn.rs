//! What the tests share: the processors, and the domains and browsers that finished tests have left.

use passquorum_tests::rig::chromium::{Chromium, IDLE_BROWSERS};
use passquorum_tests::rig::pool::{Pool, PoolHandle};
use passquorum_tests::rig::samba::Samba;
use tempfile::TempDir;
use tokio::sync::{Semaphore, SemaphorePermit};

static TURNS: Semaphore = Semaphore::const_new(2);
pub(crate) static IDLE_DOMAINS: Pool<IdleDomain> = Pool::empty();

pub(crate) struct IdleDomain {
    pub(crate) samba: Samba,
    pub(crate) dir: TempDir,
}

/// A test's permission to run. Idle domains and browsers stop when no test has a turn or waits for one.
pub(crate) struct Turn {
    _permit: SemaphorePermit<'static>,
    _domains: PoolHandle<IdleDomain>,
    _browsers: PoolHandle<Chromium>,
}

impl Turn {
    pub(crate) async fn take() -> Self {
        let domains = IDLE_DOMAINS.open();
        let browsers = IDLE_BROWSERS.open();
        Self { _permit: TURNS.acquire().await.unwrap(), _domains: domains, _browsers: browsers }
    }
}

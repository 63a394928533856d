//! Lets the parts of one request share a linearizable read, which costs a round trip to a quorum.

use passquorum_domain::ports::Consensus;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::RequestId;
use std::cell::RefCell;
use std::sync::Arc;

#[derive(Default)]
struct RequestState {
    last_read: Option<Arc<RealmState>>,
    /// Whether that was only this node's own state.
    is_assumed: bool,
    proposals: Vec<RequestId>,
    /// Whether its first read does for all others.
    reads_once: bool,
}

tokio::task_local! {
    static REQUEST: RefCell<RequestState>;
}

/// Does the work of one request. Outside of it, and in tasks that it spawns, nothing is shared.
pub(crate) fn scope<F: Future>(work: F) -> impl Future<Output = F::Output> {
    REQUEST.scope(RefCell::default(), work)
}

/// The same for a page that only shows things, and so waits for nobody's commit.
pub fn read_once<F: Future>(work: F) -> impl Future<Output = F::Output> {
    REQUEST.scope(RefCell::new(RequestState { reads_once: true, ..RequestState::default() }), work)
}

pub(super) fn reads_once() -> bool {
    with_request(|request| request.reads_once).unwrap_or(false)
}

fn with_request<T>(access: impl FnOnce(&mut RequestState) -> T) -> Option<T> {
    REQUEST.try_with(|request| access(&mut request.borrow_mut())).ok()
}

pub(super) fn record_read(state: &Arc<RealmState>) {
    with_request(|request| (request.last_read, request.is_assumed) = (Some(Arc::clone(state)), false));
}

/// Takes this node's own state in place of a read.
pub(crate) fn assume(state: Arc<RealmState>) {
    with_request(|request| (request.last_read, request.is_assumed) = (Some(state), true));
}

pub(super) fn is_assumed() -> bool {
    with_request(|request| request.is_assumed).unwrap_or(false)
}

pub(super) fn record_proposal(id: RequestId) {
    with_request(|request| request.proposals.push(id));
}

/// For a request that is about to wait for a task which commits on its behalf.
pub(crate) fn invalidate() {
    with_request(|request| request.last_read = None);
}

/// A state that is no older than the request's last read, and in which all its proposals are applied.
pub(super) fn find(consensus: &dyn Consensus) -> Option<Arc<RealmState>> {
    with_request(|request| {
        [request.last_read.clone()?, consensus.local_state()]
            .into_iter()
            .find(|state| request.proposals.iter().all(|id| state.stored_outcome(*id).is_some()))
    })?
}

//! An operator and their present request.

use crate::app::App;
use crate::error::AppError;
use crate::locale::Texts;
use crate::methods::guard::ChangePermit;
use crate::visitor::Visitor;
use crate::visitor::session::{SealedCookie, StaffSession};
use serde::de::DeserializeOwned;

/// An operator and their present request.
#[derive(Clone)]
pub struct OperatorContext {
    pub app: App,
    pub visitor: Visitor,
    /// The texts in the operator's language.
    pub texts: Texts,
    pub staff: StaffSession,
    /// Sealed proofs about callers from earlier requests. The operator's browser or program sends them along.
    pub proofs: Vec<String>,
}

impl OperatorContext {
    /// Opens an earlier proof about a caller. A value that was sealed for one cookie does not open as another.
    pub fn open_proof<T: DeserializeOwned>(&self, cookie: SealedCookie) -> Option<T> {
        let mut proofs = self.proofs.iter();
        proofs.find_map(|proof| cookie.open(&self.app.ports, self.visitor.browser(), proof))
    }

    pub(super) fn permit(&self) -> Result<ChangePermit, AppError> {
        ChangePermit::for_staff(&self.staff.actor())
    }
}

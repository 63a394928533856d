//! Turns the results of real resets into a finding, since no probe writes a password.
//!
//! Changes do not count: they use the user's own right, so they work while resets fail.

use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::{Clock, Consensus, DirectoryError, DirectoryErrorKind};
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

pub(super) struct ResetWatch {
    pub(super) connection: ConnectionId,
    pub(super) consensus: Arc<dyn Consensus>,
    pub(super) clock: Arc<dyn Clock>,
}

impl ResetWatch {
    pub(super) fn record_reset(&self, user: &UserRef, error: Option<&DirectoryError>) {
        let Some(alias) = self.alias() else { return };
        let board = self.consensus.board();
        let Some(error) = error else {
            board.clear_refused_resets(&alias, self.clock.now());
            return;
        };
        let advice = match error.reason {
            DirectoryErrorKind::AccessDenied => {
                "Grant the rights that it finds missing. A protected account is refused by design."
            }
            DirectoryErrorKind::Refused | DirectoryErrorKind::ReadOnly => {
                "If no right is missing, see whether the server is read-only, and read its log."
            }
            DirectoryErrorKind::OldPasswordRequired => error.remedy(),
            _ if error.is_server_trouble() => error.remedy(),
            _ => return,
        };
        let code = error.ad_code.map(|code| format!(" (code {code:#X})")).unwrap_or_default();
        let message = format!("The latest reset in {alias} failed: {}.", error.explanation());
        let remedy = format!("Run passquorum directory check --alias {alias}. {advice}");
        let finding = Finding::new(FindingCode::ResetsRefused, message, remedy)
            .about(alias)
            .with_diagnostic(&format!("{error}{code}"));
        let lacks_right = error.reason == DirectoryErrorKind::AccessDenied;
        board.record_refused_reset(finding, user.guid.0, lacks_right, self.clock.now());
    }

    /// A check of the rights disproves only a missing right.
    pub(super) fn record_passed_check(&self) {
        let board = self.consensus.board();
        if let Some(alias) = self.alias().filter(|alias| board.lacks_reset_right(alias)) {
            board.clear_refused_resets(&alias, self.clock.now());
        }
    }

    /// `None` for a connection that only receives passwords.
    fn alias(&self) -> Option<String> {
        let state = self.consensus.local_state();
        let connection = state.config()?.connection(self.connection)?;
        connection.has_users().then(|| connection.alias.clone())
    }
}

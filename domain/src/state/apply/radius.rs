//! RADIUS servers that fail open: they accept a user who does not exist.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::address::HostPort;

impl RealmState {
    /// The configured RADIUS servers that have accepted a decoy, and rejected none since.
    pub fn failing_open_servers(&self) -> impl Iterator<Item = &HostPort> {
        self.radius_servers().filter(|address| self.failing_open.contains_key(*address))
    }

    fn radius_servers(&self) -> impl Iterator<Item = &HostPort> {
        let radius = self.config.iter().flat_map(|config| &config.general.factors.radius);
        radius.flat_map(|radius| &radius.servers).map(|server| &server.address)
    }
}

impl ApplyContext<'_> {
    pub(super) fn record_radius_status(&mut self, address: HostPort, fails_open: bool) -> CommandOutcome {
        if !self.state.radius_servers().any(|configured| *configured == address) {
            return Err(Rejection::NotFound);
        }
        if self.state.failing_open.contains_key(&address) == fails_open {
            return Ok(CommandEffect::Done);
        }
        if fails_open {
            self.state.edit().failing_open().insert(address.clone(), self.at);
        } else {
            self.state.edit().failing_open().remove(&address);
        }
        self.audit(AuditEvent::RadiusServerChanged { address, fails_open }, None);
        Ok(CommandEffect::Done)
    }
}

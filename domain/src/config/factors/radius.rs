//! The realm's RADIUS servers.

use crate::config::ConfigValidator;
use crate::policy::workflow::UserAttribute;
use crate::types::address::HostPort;
use crate::types::sealed::Sealed;
use crate::types::time::Span;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RadiusSettings {
    /// What users call the method, such as the name of their token.
    pub label: String,
    /// The attribute whose value the servers get as `User-Name`.
    pub user_attribute: UserAttribute,
    pub nas_identifier: String,
    /// What the servers get instead of a typed passcode, if they only send a push notification.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fixed_passcode: Option<String>,
    /// In order of preference.
    pub servers: Vec<RadiusServer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RadiusServer {
    pub address: HostPort,
    /// The shared secret, sealed with [`RadiusServer::context`].
    pub secret: Sealed,
    /// How long a node waits for an answer. A server that sends a push notification needs the user's time too.
    pub timeout: Span,
    /// Accept answers without `Message-Authenticator`, which an attacker on the network can forge (Blast-RADIUS).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub accept_unsigned: bool,
    /// A request starts a push notification there, and the server is silent until the user decides.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pushes: bool,
}

impl RadiusSettings {
    #[must_use]
    pub fn uses_push(&self) -> bool {
        self.servers.iter().any(|server| server.pushes)
    }
}

impl RadiusServer {
    /// The longest `timeout`. A node answers a request within a minute.
    pub const MAX_TIMEOUT: Span = Span::seconds(45);
    /// The same for a server that pushes. The user waits for it over several requests.
    const MAX_PUSH_TIMEOUT: Span = Span::seconds(120);

    /// What the secret is bound to.
    #[must_use]
    pub fn context(&self) -> Vec<u8> {
        format!("radius {}", self.address.as_str().to_lowercase()).into_bytes()
    }
}

impl ConfigValidator {
    pub(super) fn check_radius(&mut self, path: &str, radius: &RadiusSettings) {
        self.check_text(&format!("{path}.label"), &radius.label, 1..=100);
        // An attribute holds 253 bytes, and a character takes up to four.
        self.check_text(&format!("{path}.nas_identifier"), &radius.nas_identifier, 1..=63);
        self.check_entry_count(format!("{path}.servers"), radius.servers.len(), 1);
        for (index, server) in radius.servers.iter().enumerate() {
            let field = format!("{path}.servers[{index}].timeout");
            let max_timeout =
                if server.pushes { RadiusServer::MAX_PUSH_TIMEOUT } else { RadiusServer::MAX_TIMEOUT };
            self.check_span(&field, server.timeout, Span::seconds(1), max_timeout);
        }
        if let Some(passcode) = &radius.fixed_passcode {
            self.check_text(&format!("{path}.fixed_passcode"), passcode, 1..=32);
        }
    }
}

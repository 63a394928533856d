//! Sends the probe of a watch through one site URL. It carries the pass, and never the API token.

use crate::background::site_probe::send_checked;
use crate::host::env::SystemEntropy;
use bytes::Bytes;
use futures::future::try_join_all;
use http::{Request, Response, StatusCode};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::way_in::{self, ProbeResponse, SiteFailure};
use passquorum_sites_engine::self_service::drill::{DrillAnswer, END_FIELD, PASS_FIELD};

/// A reset takes several requests, and so meets the one bad node behind a load balancer. A probe must meet it too.
const MIN_PAGES: u8 = 3;

pub(super) struct Entrance {
    pub(super) name: String,
    pub(super) url: SiteUrl,
    /// Where to connect.
    pub(super) address: String,
    pub(super) pass: String,
}

pub(super) struct ProbeFailure {
    pub(super) cause: String,
    pub(super) has_connected: bool,
}

impl Entrance {
    /// Pages and a form. Returns the node that took the form, and its answer.
    pub(super) async fn probe(&self) -> Result<(NodeId, DrillAnswer), ProbeFailure> {
        let [(path, marker), _] = way_in::PATHS;
        let get_page = async |_| {
            let page = self.send(way_in::build_request(&self.url, path).body(Bytes::new())).await?;
            String::from_utf8_lossy(page.body()).contains(marker).ok_or_else(|| foreign_answer(&page))
        };
        // With a fixed number, a load balancer that takes turns could give each form to the same node.
        let [chance, ..] = random_uuid(&SystemEntropy).into_bytes();
        try_join_all((0..MIN_PAGES + chance % 2).map(get_page)).await?;
        self.send_form("").await
    }

    /// Ends all passes of the watch. Returns the writes that the realm has.
    pub(super) async fn end_watch(&self) -> Option<Vec<u32>> {
        match self.send_form(&format!("&{END_FIELD}=on")).await {
            Ok((_, DrillAnswer::Ended(writes))) => Some(writes),
            _ => None,
        }
    }

    async fn send_form(&self, fields: &str) -> Result<(NodeId, DrillAnswer), ProbeFailure> {
        let [(path, _), _] = way_in::PATHS;
        let fields = format!("&{PASS_FIELD}={}{fields}", self.pass);
        let response = self.send(way_in::into_form(way_in::build_request(&self.url, path), &fields)).await?;
        let ProbeResponse { node, result } =
            serde_json::from_slice(response.body()).map_err(|_| foreign_answer(&response))?;
        Ok((node, result.map_err(|code| refusal(&code, response.status()))?))
    }

    async fn send(&self, request: http::Result<Request<Bytes>>) -> Result<Response<Bytes>, ProbeFailure> {
        let result = match request {
            Ok(request) => send_checked(&self.url, &self.address, request).await,
            Err(error) => Err(SiteFailure::Broken(error.to_string())),
        };
        result.map(|(response, _)| response).map_err(|failure| ProbeFailure {
            has_connected: failure.has_connected(),
            cause: match failure {
                SiteFailure::Unreachable(cause) => format!("no connection: {cause}"),
                SiteFailure::Broken(cause) => cause,
                SiteFailure::CertificateExpired(_) => "its certificate has expired".to_owned(),
                SiteFailure::Timeout { .. } | SiteFailure::ForeignAnswer { .. } => {
                    "no answer in time".to_owned()
                }
            },
        })
    }
}

fn foreign_answer(response: &Response<Bytes>) -> ProbeFailure {
    refusal(&String::from_utf8_lossy(response.body()), response.status())
}

/// Only a known code gets into the report, since the text is from outside.
fn refusal(text: &str, status: StatusCode) -> ProbeFailure {
    let mut words = text.split(|c: char| !c.is_ascii_uppercase() && c != '-');
    let code = words.find_map(|word| ErrorCode::ALL.iter().find(|code| code.as_str() == word));
    let cause = code
        .map_or_else(|| format!("the answer was “{status}”"), |code| format!("{code}: {}", code.meaning()));
    ProbeFailure { cause, has_connected: true }
}

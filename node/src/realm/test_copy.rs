//! The ports of a node that `backup restore --test` has made. It has the keys and the configuration of a realm that may still
//! run, so nothing that it does may reach that realm, its users or its servers.

mod directories;

pub(crate) use directories::ReadOnlyDirectories;

use passquorum_async_methods::async_methods;
use passquorum_domain::email::SmtpServer;
use passquorum_domain::ports::{
    AdmissionError, DatagramSocket, ExternalServices, HttpRequest, HttpResponse, JoinGrant, JoinRequest,
    NodeAdmission, ServiceCheckFailure, ServiceError,
};
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::PromisedEmails;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::ApiScope;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::WebhookUrl;
use passquorum_raft::net::{BoxStream, Net, NetListener};
use passquorum_sites::Ports;
use std::collections::BTreeSet;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;

const REFUSAL: &str = "this node is a test copy, which sends nothing";

pub(crate) fn finding() -> Finding {
    Finding::new(
        FindingCode::TestCopy,
        "This is a test copy of the realm. It sends nothing and writes to no directory.",
        "Delete its data directory after the test. To serve users, restore the backup without --test.",
    )
}

/// Replaces the ports through which the sites call services and admit nodes.
pub(crate) fn confine(ports: Ports) -> Ports {
    Ports { services: Arc::new(NoNetwork), admission: Arc::new(ClosedAdmission(ports.admission)), ..ports }
}

/// Neither dials nor listens. A node of the true realm that met the copy's newer epoch would take itself for superseded.
pub(crate) struct NoNetwork;

#[async_methods]
impl Net for NoNetwork {
    async fn dial(&self, _: &str) -> io::Result<BoxStream> {
        Err(io::Error::other(REFUSAL))
    }

    async fn listen(&self, _: &str) -> io::Result<Box<dyn NetListener>> {
        Ok(Box::new(Self))
    }
}

#[async_methods]
impl NetListener for NoNetwork {
    async fn accept(&mut self) -> io::Result<(BoxStream, IpAddr)> {
        std::future::pending().await
    }
}

#[async_methods]
impl ExternalServices for NoNetwork {
    async fn send_http(&self, _: HttpRequest) -> Result<HttpResponse, ServiceError> {
        Err(ServiceError::Unreachable(REFUSAL.to_owned()))
    }

    async fn check_http_server(&self, _: &WebhookUrl, _: &str) -> Result<(), ServiceError> {
        Err(ServiceError::Unreachable(REFUSAL.to_owned()))
    }

    async fn check_mail_server(&self, _: &SmtpServer) -> Result<(), ServiceCheckFailure> {
        Err(ServiceCheckFailure::new(REFUSAL))
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Unreachable(REFUSAL.to_owned()))
    }
}

/// Admits no node, since a new one would not know that it belongs to a copy.
struct ClosedAdmission(Arc<dyn NodeAdmission>);

#[async_methods]
impl NodeAdmission for ClosedAdmission {
    async fn admit(&self, _: JoinRequest, _: FeatureLevel) -> Result<JoinGrant, AdmissionError> {
        Err(AdmissionError::TestCopy)
    }

    async fn create_join_token(&self, _: Actor, _: NodeRole, _: Span) -> Result<String, AdmissionError> {
        Err(AdmissionError::TestCopy)
    }

    async fn create_replacement_token(&self, _: Actor, _: NodeId, _: Span) -> Result<String, AdmissionError> {
        Err(AdmissionError::TestCopy)
    }

    async fn create_api_token(
        &self,
        actor: Actor,
        name: &str,
        scopes: BTreeSet<ApiScope>,
        lifetime: Option<Span>,
        alerts: PromisedEmails,
    ) -> Result<String, AdmissionError> {
        self.0.create_api_token(actor, name, scopes, lifetime, alerts).await
    }
}

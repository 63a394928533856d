//! The guide page, its parts that refresh, and its buttons that kill and start nodes. It works while no node runs.

use super::super::realm::accounts;
use super::mailbox::{Mailbox, ReceivedEmail};
use super::sample_history;
use super::wiki::SampleWiki;
use crate::cli::client::LocalClient;
use crate::cli::commands::fleet::{DemoNode, NodeFleet};
use crate::host::env::SystemClock;
use crate::telemetry::health::NodeStatus;
use askama::Template;
use axum::Router;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use futures::future::join_all;
use http::StatusCode;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Timestamp;
use passquorum_factors::totp;
use passquorum_sites_engine::locale::Texts;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;

const STATUS_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct TourGuide {
    pub(super) fleet: Arc<Mutex<NodeFleet>>,
    pub(super) nodes: Vec<DemoNode>,
    pub(super) mailbox: Mailbox,
    pub(super) wiki: SampleWiki,
    pub(super) origin: String,
}

type GuideState = State<Arc<TourGuide>>;

#[derive(Template)]
#[template(path = "tour/guide.html")]
struct GuidePage {
    nodes: Vec<NodeState>,
    code: String,
    emails: Vec<ReceivedEmail>,
    changes: BTreeMap<String, Timestamp>,
}

impl GuidePage {
    fn password(user: &str) -> String {
        accounts()
            .into_iter()
            .find(|account| account.user == user)
            .map(|account| account.password)
            .unwrap_or_default()
    }
}

#[derive(Template)]
#[template(path = "tour/nodes.html")]
struct NodesFragment {
    nodes: Vec<NodeState>,
}

#[derive(Template)]
#[template(path = "tour/code.html")]
struct CodeFragment {
    code: String,
}

#[derive(Template)]
#[template(path = "tour/emails.html")]
struct EmailsFragment {
    emails: Vec<ReceivedEmail>,
}

#[derive(Template)]
#[template(path = "tour/wiki.html")]
struct WikiFragment {
    changes: BTreeMap<String, Timestamp>,
}

struct NodeState {
    id: u64,
    is_running: bool,
    /// The class and the label of its badge.
    badge: (&'static str, &'static str),
}

pub(super) fn routes(guide: TourGuide) -> Router {
    let page = async |State(guide): GuideState| {
        render(&GuidePage {
            nodes: guide.node_states().await,
            code: current_totp_code(),
            emails: guide.emails(),
            changes: guide.wiki.changes(),
        })
    };
    Router::new()
        .route("/", get(page))
        .route(
            "/tour/nodes",
            get(async |State(guide): GuideState| render(&NodesFragment { nodes: guide.node_states().await })),
        )
        .route("/tour/code", get(async || render(&CodeFragment { code: current_totp_code() })))
        .route(
            "/tour/emails",
            get(async |State(guide): GuideState| render(&EmailsFragment { emails: guide.emails() })),
        )
        .route(
            "/tour/wiki",
            get(async |State(guide): GuideState| render(&WikiFragment { changes: guide.wiki.changes() })),
        )
        .route("/tour/nodes/{id}/{action}", post(submit_node_action))
        .with_state(Arc::new(guide))
        .merge(passquorum_sites::built_in_files())
}

fn render(template: &impl Template) -> Response {
    template
        .render()
        .map_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response(), passquorum_sites::page_response)
}

fn current_totp_code() -> String {
    sample_history::app_key().code(totp::step_at(SystemClock.now())).to_string()
}

impl TourGuide {
    async fn node_states(&self) -> Vec<NodeState> {
        let state = async |node: &DemoNode| {
            let client = LocalClient::new(node.config.data.clone());
            let is_running = node.pid().is_some();
            let status = tokio::time::timeout(STATUS_TIMEOUT, client.get::<NodeStatus>("/status")).await;
            let badge = match status.ok().and_then(Result::ok).map(|status| status.cluster) {
                _ if !is_running => ("bad", "Stopped"),
                None => ("warn", "Starting"),
                Some(cluster) if !cluster.quorum => ("warn", "No quorum"),
                Some(cluster) if cluster.leader == Some(cluster.node) => ("good", "Leader"),
                Some(_) => ("", "Follower"),
            };
            NodeState { id: node.id, is_running, badge }
        };
        join_all(self.nodes.iter().map(state)).await
    }

    /// Links to a node lead to the tour instead, since browsers do not trust the node's certificate.
    fn emails(&self) -> Vec<ReceivedEmail> {
        let mut emails = self.mailbox.emails();
        for email in &mut emails {
            for node in &self.nodes {
                email.text = email.text.replace(node.config.site_url.as_str(), &self.origin);
            }
        }
        emails
    }
}

async fn submit_node_action(State(guide): GuideState, Path((id, action)): Path<(u64, String)>) -> Response {
    let Some(node) = guide.nodes.iter().find(|node| node.id == id) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let mut fleet = guide.fleet.lock().await;
    match action.as_str() {
        "kill" => fleet.kill(node).await,
        "start" => {
            if let Err(failure) = fleet.start_unless_running(node).await {
                return (StatusCode::SERVICE_UNAVAILABLE, failure.message).into_response();
            }
        }
        _ => return StatusCode::NOT_FOUND.into_response(),
    }
    Redirect::to("/").into_response()
}

//! The client of the operators' API for the fault trials. It classifies each result as answered, certainly without
//! effect, or unknown. It never repeats a request on its own.
#![allow(clippy::indexing_slicing, reason = "indexing a JSON value by a name gives null, it does not panic")]

use std::path::Path;
use std::time::Duration;

use reqwest::header::{ETAG, HeaderMap, IF_MATCH, IF_NONE_MATCH};
use reqwest::{Method, RequestBuilder, Response, StatusCode};
use serde_json::Value;

use super::history::{Condition, Deleted, Op, OperationResult, Present, Written};
use super::network;
use crate::rig::https::Trust;
use crate::rig::{RigError, https};

/// How long a client waits for one answer before it asks elsewhere.
const TRY: Duration = Duration::from_secs(2);
/// The port of a node's sites and API.
pub const PORT: u16 = 8443;

/// The outcome of one request.
#[derive(Debug, PartialEq, Eq)]
pub enum Reply {
    /// The node answered.
    Answer(OperationResult),
    /// The request certainly had no effect.
    NothingDone,
    /// The request may or may not have taken effect.
    Unknown,
}

/// A client that may ask every node.
#[derive(Debug, Clone)]
pub struct Api {
    client: reqwest::Client,
    token: String,
}

impl Api {
    /// A client with a bearer token, which trusts nodes with a certificate of the CA.
    ///
    /// # Errors
    /// [`RigError::Io`] when the CA cannot be read.
    pub fn new(authority: &Path, token: String) -> Result<Self, RigError> {
        let pem = std::fs::read(authority).map_err(RigError::io(authority.display().to_string()))?;
        Ok(Self { client: https::client(Trust::Ca(&pem))?, token })
    }

    /// Sends one operation on a label. Repetitions of one request have the same `key`.
    pub async fn label(&self, slot: u64, op: &Op, key: &str) -> Reply {
        let path = format!("labels/{}", op.key());
        let request = match op {
            Op::Get { .. } => self.request(slot, Method::GET, &path),
            Op::Put { value, condition, .. } => {
                conditional(self.request(slot, Method::PUT, &path), *condition).body(value.clone())
            }
            Op::Delete { condition, .. } => {
                conditional(self.request(slot, Method::DELETE, &path), *condition)
            }
        };
        match request.header("idempotency-key", key).send().await {
            Ok(response) => parse_reply(op, response).await,
            // The connection failed, so the request was never sent.
            Err(error) if error.is_connect() => Reply::NothingDone,
            Err(_) => Reply::Unknown,
        }
    }

    /// A JSON document of one node.
    ///
    /// # Errors
    /// [`RigError::Http`] when the node does not answer, or refuses.
    pub async fn document(&self, slot: u64, path: &str) -> Result<Value, RigError> {
        let response = self.request(slot, Method::GET, path).send().await?.error_for_status()?;
        Ok(response.json().await?)
    }

    /// Posts a JSON document. Returns the status and the body of the response.
    ///
    /// # Errors
    /// [`RigError::Http`] when the node does not answer.
    pub async fn post(&self, slot: u64, path: &str, body: &Value) -> Result<(StatusCode, Value), RigError> {
        let response = self.request(slot, Method::POST, path).json(body).send().await?;
        let status = response.status();
        Ok((status, response.json().await?))
    }

    /// A node's status, if the node answers.
    pub async fn status(&self, slot: u64) -> Option<Value> {
        self.document(slot, "status").await.ok()
    }

    /// Whether a node says that it is ready.
    pub async fn is_ready(&self, slot: u64) -> bool {
        let url = format!("https://{}:{PORT}/ready", network::address(slot));
        let answer = self.client.get(url).timeout(TRY).send().await;
        answer.is_ok_and(|answer| answer.status().is_success())
    }

    fn request(&self, slot: u64, method: Method, path: &str) -> RequestBuilder {
        let url = format!("https://{}:{PORT}/api/v1/{path}", network::address(slot));
        self.client.request(method, url).bearer_auth(&self.token).timeout(TRY)
    }
}

fn conditional(request: RequestBuilder, condition: Condition) -> RequestBuilder {
    match condition {
        Condition::Always => request,
        Condition::Absent => request.header(IF_NONE_MATCH, "*"),
        Condition::Revision(revision) => request.header(IF_MATCH, format!("\"{revision}\"")),
    }
}

async fn parse_reply(op: &Op, response: Response) -> Reply {
    let status = response.status();
    let tag = revision(response.headers());
    let Ok(text) = response.text().await else { return Reply::Unknown };
    let answer = match (op, status, tag) {
        (Op::Get { .. }, StatusCode::OK, Some(revision)) => {
            Some(OperationResult::Get { value: Some(text), revision: Some(revision) })
        }
        (Op::Get { .. }, StatusCode::NOT_FOUND, _) => {
            Some(OperationResult::Get { value: None, revision: None })
        }
        (Op::Put { .. }, StatusCode::OK, Some(revision)) => {
            Some(OperationResult::Put(Written::Ok { revision }))
        }
        (Op::Delete { .. }, StatusCode::OK, _) => Some(OperationResult::Delete(Deleted::Ok(()))),
        (Op::Put { .. }, StatusCode::PRECONDITION_FAILED, _) => {
            Some(OperationResult::Put(Written::Refused(present(&text))))
        }
        (Op::Delete { .. }, StatusCode::PRECONDITION_FAILED | StatusCode::NOT_FOUND, _) => {
            Some(OperationResult::Delete(Deleted::Refused(present(&text))))
        }
        _ => None,
    };
    match (answer, status) {
        (Some(answer), _) => Reply::Answer(answer),
        (None, StatusCode::SERVICE_UNAVAILABLE) => Reply::NothingDone,
        _ => Reply::Unknown,
    }
}

fn revision(headers: &HeaderMap) -> Option<u64> {
    headers.get(ETAG)?.to_str().ok()?.trim_matches('"').parse().ok()
}

/// A refusal contains the label's current revision, or none if the label does not exist.
fn present(problem: &str) -> Present {
    let problem: Value = serde_json::from_str(problem).unwrap_or_default();
    Present { revision: problem["current"].as_u64() }
}

//! A visitor and what their request carries: a form, the id of their browser, and values that were sealed for it.

pub mod csrf;
mod form;
pub mod origin;
pub mod session;
pub mod step_form;
pub(crate) mod variant_index;

pub use form::FormData;

use crate::error::AppError;
use crate::ports::Ports;
use origin::{Intermediary, VisitorOrigin};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::ids::NodeId;
use serde::{Deserialize, Serialize};
use session::BrowserId;
use std::net::IpAddr;
use uuid::Uuid;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Visitor {
    /// The id of the request on error pages and in the logs of both nodes.
    request: Uuid,
    browser: BrowserId,
    source: IpAddr,
    /// Who reported the address. A DMZ node cannot send this: the receiving node takes it from the sender's certificate or API token.
    #[serde(skip)]
    via: Option<Intermediary>,
    /// Whether the visitor talks to a program. A DMZ node cannot send this either.
    #[serde(skip)]
    is_program: bool,
    /// Whether `source` is a proxy that the node does not trust, so that the visitor may be anywhere.
    #[serde(skip)]
    is_behind_proxy: bool,
    /// As the request names it.
    #[serde(skip)]
    host: Option<String>,
}

/// A visitor between two nodes that hold keys, with the fields that a DMZ node cannot send.
#[derive(Serialize, Deserialize)]
pub struct ForwardedVisitor {
    visitor: Visitor,
    via: Option<Intermediary>,
    is_program: bool,
}

impl From<&Visitor> for ForwardedVisitor {
    fn from(visitor: &Visitor) -> Self {
        Self { visitor: visitor.clone(), via: visitor.via, is_program: visitor.is_program }
    }
}

impl From<ForwardedVisitor> for Visitor {
    fn from(forwarded: ForwardedVisitor) -> Self {
        Self { via: forwarded.via, is_program: forwarded.is_program, ..forwarded.visitor }
    }
}

impl Visitor {
    /// A visitor with a browser.
    pub fn new(request: Uuid, browser: BrowserId, origin: VisitorOrigin) -> Self {
        Self {
            request,
            browser,
            source: origin.address,
            via: origin.via,
            is_program: false,
            is_behind_proxy: false,
            host: None,
        }
    }

    /// A visitor who talks to a program with an API token. Only the same program can continue a run that they start.
    pub fn for_program(ports: &Ports, caller: &Actor, source: IpAddr) -> Result<Self, AppError> {
        let (browser, via) = match caller {
            Actor::ApiToken(id) => (BrowserId::for_program(ports, id.0)?, Some(Intermediary::Program(*id))),
            _ => (BrowserId::for_program(ports, Uuid::nil())?, None),
        };
        Ok(Self {
            request: random_uuid(&*ports.entropy),
            browser,
            source,
            via,
            is_program: true,
            is_behind_proxy: false,
            host: None,
        })
    }

    /// The same visitor, reported by another node.
    #[must_use]
    pub fn via_node(self, node: NodeId) -> Self {
        Self { via: Some(Intermediary::Node(node)), ..self }
    }

    #[must_use]
    pub fn behind_proxy(self, is_behind_proxy: bool) -> Self {
        Self { is_behind_proxy, ..self }
    }

    #[must_use]
    pub fn at_host(self, host: Option<String>) -> Self {
        Self { host, ..self }
    }

    pub(crate) fn has_come_through(&self, site_url: &str) -> bool {
        let is_same = |(url, host): (SiteUrl, &String)| {
            url.authority().trim_end_matches(":443").eq_ignore_ascii_case(host.trim_end_matches(":443"))
        };
        site_url.parse().ok().zip(self.host.as_ref()).is_some_and(is_same)
    }

    /// Whether a proxy that the node does not trust has forwarded the request.
    pub fn is_behind_proxy(&self) -> bool {
        self.is_behind_proxy
    }

    /// The id of the request.
    #[must_use]
    pub fn request_id(&self) -> Uuid {
        self.request
    }

    /// The visitor's address.
    #[must_use]
    pub fn source(&self) -> IpAddr {
        self.source
    }

    /// Whether the visitor talks to a program. Then no one else can find an open page.
    pub fn is_program(&self) -> bool {
        self.is_program
    }

    pub fn browser(&self) -> BrowserId {
        self.browser
    }

    /// The browser, unless it stands for all visitors of a program.
    pub fn unique_browser(&self) -> Option<BrowserId> {
        (!self.is_program).then_some(self.browser)
    }

    pub fn location(&self, ports: &Ports, config: &RealmConfig) -> Location {
        let has_safe_defaults = ports.has_safe_defaults();
        // The realm's own trials and the operator on the node's host.
        let is_local = self.is_program && self.via.is_none();
        let is_inside = self.origin().is_inside(&config.general, has_safe_defaults)
            && !(self.is_behind_proxy && has_safe_defaults);
        if is_local || is_inside { Location::Inside } else { Location::Outside }
    }

    pub fn origin(&self) -> VisitorOrigin {
        VisitorOrigin { address: self.source, via: self.via }
    }
}

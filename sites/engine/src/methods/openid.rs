//! What both uses of OpenID Connect share: the way to an issuer and back, redeeming a code once over all nodes, and finding the
//! account that an identity belongs to.
//!
//! Invariant: a node sends a code only after the caller has counted the attempt, and only with a return address of the realm's sites.

use crate::app::App;
use crate::failure::Failure;
use crate::locale::{Key, Texts};
use crate::methods::exchanges::Exchanges;
use crate::ports::Ports;
use crate::users;
use crate::users::UserMatch;
use crate::visitor::Form;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, Issuer};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::Span;
use passquorum_factors::openid::{Flow, Grant, Identity, Metadata, OpenIdClient, OpenIdError, TIMEOUT};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

pub use passquorum_factors::openid::{Return, returning_to};

/// The path at each site to which every issuer sends browsers back.
pub const RETURN_PATH: &str = "/openid/return";
/// The field of a form that holds the whole URL of a return.
pub const RETURNED: &str = "returned";
/// The name of the link to the issuer among the fields of a step.
pub const LINK: &str = "issuer";
/// The time for three requests to the issuer, and for committing the result.
const REDEEM_TIMEOUT: Span = Span(4 * TIMEOUT.0);

#[must_use]
pub fn return_address(site: &SiteUrl) -> String {
    format!("{}{}{RETURN_PATH}", site.origin(), site.prefix())
}

/// Why a return from an issuer proves nothing, as far as the visitor learns it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Refused {
    /// It belongs to another sign-in, or its code is used up.
    Stale,
    /// The user has not signed in there.
    Declined,
    Away,
    Clocks,
    NotFresh,
    /// The issuer's answer fails a check, or the issuer refuses this realm.
    Unusable,
    /// The sign-in was weaker than the settings require. Known from feature level 8 on.
    Weak,
}

impl Refused {
    fn of(error: &OpenIdError) -> Self {
        match error {
            OpenIdError::State | OpenIdError::Nonce | OpenIdError::CodeRefused => Self::Stale,
            OpenIdError::Declined(_) => Self::Declined,
            OpenIdError::Away(..) | OpenIdError::Status(..) => Self::Away,
            OpenIdError::Clocks(_) | OpenIdError::Expired(_) => Self::Clocks,
            OpenIdError::NotFresh(_) => Self::NotFresh,
            OpenIdError::NotAssured(..) => Self::Weak,
            _ => Self::Unusable,
        }
    }

    pub(crate) fn key(self) -> Key {
        match self {
            Self::Stale => Key("identity-stale"),
            Self::Declined => Key("identity-declined"),
            Self::Away => Key("identity-away"),
            Self::Clocks => Key("identity-clocks"),
            Self::NotFresh => Key("identity-not-fresh"),
            Self::Unusable => Key("identity-unusable"),
            Self::Weak => Key("identity-weak"),
        }
    }
}

/// One of the realm's issuers.
#[derive(Clone, Copy)]
pub(crate) struct RealmIssuer<'s> {
    pub(crate) issuer: &'s Issuer,
    settings: &'s FactorSettings,
    /// The site to which browsers return, unless the page names another.
    first: &'s SiteUrl,
}

impl<'s> RealmIssuer<'s> {
    pub(crate) fn named(name: &Identifier, settings: &'s FactorSettings) -> Option<Self> {
        Some(Self { issuer: settings.issuer(name)?, settings, first: settings.sites.first()? })
    }

    /// A text with the issuer's label in it.
    pub(crate) fn says(self, key: Key, texts: &Texts) -> String {
        texts.say(&key.with("issuer", texts.written(&self.issuer.label)))
    }

    pub(crate) async fn metadata(self, app: &App) -> Result<Arc<Metadata>, Failure> {
        let away = |cause| Failure::new(ErrorCode::ServiceFailed).saying(Refused::Away.key()).because(cause);
        app.discoveries.of(&app.ports, self.issuer).await.map_err(away)
    }

    pub(crate) async fn link(self, app: &App, flow: &Flow) -> Result<String, Failure> {
        Ok(flow.link(&*self.metadata(app).await?, self.issuer, &return_address(self.first)))
    }

    /// The code that a form brings for this flow: in the whole URL, or in the fields `code`, `state` and `iss`.
    pub(crate) fn grant(self, flow: &Flow, form: &Form) -> Result<Grant, Refused> {
        let returned = match form.text(RETURNED) {
            Some(url) => Return::parse(url),
            None => Return::of(&return_address(self.first), |name| form.text(name)),
        };
        if !self.settings.sites.iter().any(|site| return_address(site) == returned.address()) {
            return Err(Refused::Stale);
        }
        flow.accept(returned).map_err(|cause| {
            tracing::info!(issuer = self.issuer.name.as_str(), %cause, "a return from an identity provider brings no code");
            Refused::of(&cause)
        })
    }

    /// Redeems the code, unless an earlier request has. Every request gets what `keep` has made of the identity.
    pub(crate) async fn redeem<T: Serialize + DeserializeOwned + Send + 'static>(
        self,
        app: &App,
        exchanges: &Exchanges<'_>,
        id: ExchangeId,
        grant: Grant,
        keep: impl FnOnce(Identity) -> T + Send + 'static,
    ) -> Result<Result<T, Refused>, Failure> {
        let ports = app.ports.clone();
        let issuer = self.issuer.clone();
        let open = |sealed| ports.vault.open(Purpose::ServiceSecret, &issuer.context(), sealed);
        let secret = issuer.secret.as_ref().map(open).transpose()?;
        let discoveries = app.discoveries.clone();
        let subject = exchanges.subject;
        let note = exchanges.note.clone();
        let work = async move {
            let metadata = discoveries.of(&ports, &issuer).await?;
            let secret = secret.as_ref().map(|secret| std::str::from_utf8(secret)).transpose();
            let secret = secret.map_err(|_| "the client's secret is not text; enter it again")?;
            let client = OpenIdClient { services: &*ports.services, issuer: &issuer };
            let cause = match client.redeem(&metadata, secret, &grant, ports.now()).await {
                Ok(identity) => return Ok(Ok(keep(identity))),
                Err(cause) => cause,
            };
            tracing::warn!(issuer = issuer.name.as_str(), %cause, "a sign-in at an identity provider proves nothing");
            let event = AuditEvent::ExchangeFailed(ExchangeKind::Identity);
            let note = format!("{note}: {cause}");
            ports
                .record(Actor::Realm, event, Some(subject), &note)
                .await
                .map_err(|failure| failure.to_string())?;
            Ok(Err(Refused::of(&cause)))
        };
        exchanges.start(id, ExchangeKind::Identity, work).await?;
        exchanges.result(id, REDEEM_TIMEOUT).await
    }

    /// The accounts, in all domains, whose attribute has the claim's value.
    pub(crate) async fn owner(
        self,
        ports: &Ports,
        config: &RealmConfig,
        value: String,
    ) -> Result<UserMatch, Failure> {
        let name = LoginName::Value { domain: None, attribute: self.issuer.attribute.clone(), value };
        Ok(users::find(ports, config, &name).await?)
    }
}

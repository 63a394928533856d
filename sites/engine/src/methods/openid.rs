//! What both uses of OpenID Connect share: the way to an issuer and back, redeeming a code once over all nodes, and finding the
//! account that an identity belongs to.
//!
//! Invariant: a node sends a code only after the caller has counted the attempt, and only with a return address of the realm's sites.

use crate::app::App;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods::exchanges::ExchangeRunner;
use crate::ports::Ports;
use crate::users;
use crate::users::UserMatch;
use crate::visitor::FormData;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, OidcIssuer};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::ExchangeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_factors::openid::{
    AuthorizationFlow, AuthorizationGrant, IssuerMetadata, OpenIdClient, OpenIdError, OpenIdIdentity,
    REQUEST_TIMEOUT,
};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

pub use passquorum_factors::openid::{AuthorizationResponse, with_redirect_uri};

/// The path at each site to which every issuer sends browsers back.
pub const RETURN_PATH: &str = "/openid/return";
/// The field of a form that holds the whole URL of a return.
pub const RETURN_URL_FIELD: &str = "returned";
/// The name of the link to the issuer among the fields of a step.
pub const ISSUER_LINK_FIELD: &str = "issuer";
/// The time for three requests to the issuer, and for committing the result.
const REDEEM_TIMEOUT: Span = Span(4 * REQUEST_TIMEOUT.0);

#[must_use]
pub fn redirect_uri(site: &SiteUrl) -> String {
    format!("{}{}{RETURN_PATH}", site.origin(), site.prefix())
}

/// Why a return from an issuer proves nothing, as far as the visitor learns it. Audit notes quote these names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum IssuerRefusal {
    /// It belongs to another sign-in, or its code is used up.
    Stale,
    /// The user has not signed in there.
    Declined,
    Away,
    Clocks,
    NotFresh,
    /// The issuer's answer fails a check, or the issuer refuses this realm.
    Unusable,
    /// The sign-in was weaker than the settings require.
    Weak,
}

impl IssuerRefusal {
    fn from_error(error: &OpenIdError) -> Self {
        match error {
            OpenIdError::State | OpenIdError::Nonce | OpenIdError::CodeRefused => Self::Stale,
            OpenIdError::Declined(_) => Self::Declined,
            OpenIdError::Unreachable(..) | OpenIdError::Status(..) => Self::Away,
            OpenIdError::ClockSkew(_) | OpenIdError::Expired(_) => Self::Clocks,
            OpenIdError::NotFresh(_) => Self::NotFresh,
            OpenIdError::InsufficientAssurance(..) | OpenIdError::PasswordOnly => Self::Weak,
            _ => Self::Unusable,
        }
    }

    pub(crate) fn message_key(self) -> MessageKey {
        match self {
            Self::Stale => MessageKey("identity-stale"),
            Self::Declined => MessageKey("identity-declined"),
            Self::Away => MessageKey("identity-away"),
            Self::Clocks => MessageKey("identity-clocks"),
            Self::NotFresh => MessageKey("identity-not-fresh"),
            Self::Unusable => MessageKey("identity-unusable"),
            Self::Weak => MessageKey("identity-weak"),
        }
    }

    /// The word in audit notes, which must not change.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Stale => "Stale",
            Self::Declined => "Declined",
            Self::Away => "Away",
            Self::Clocks => "Clocks",
            Self::NotFresh => "NotFresh",
            Self::Unusable => "Unusable",
            Self::Weak => "Weak",
        }
    }
}

/// One of the realm's issuers.
#[derive(Clone, Copy)]
pub(crate) struct RealmIssuer<'s> {
    pub(crate) issuer: &'s OidcIssuer,
    settings: &'s FactorSettings,
    /// The site to which browsers return, unless the page names another.
    default_site: &'s SiteUrl,
}

impl<'s> RealmIssuer<'s> {
    pub(crate) fn by_name(name: &Identifier, settings: &'s FactorSettings) -> Option<Self> {
        Some(Self { issuer: settings.issuer(name)?, settings, default_site: settings.sites.first()? })
    }

    /// A text with the issuer's label in it.
    pub(crate) fn format_with_label(self, key: MessageKey, texts: &Texts) -> String {
        texts.format(&key.with("issuer", texts.translate_default(&self.issuer.label)))
    }

    pub(crate) async fn fetch_metadata(self, app: &App) -> Result<Arc<IssuerMetadata>, AppError> {
        let unreachable_error = |cause| {
            AppError::new(ErrorCode::ServiceFailed)
                .with_message(IssuerRefusal::Away.message_key())
                .with_cause(cause)
        };
        app.discoveries.get(&app.ports, self.issuer).await.map_err(unreachable_error)
    }

    pub(crate) async fn authorization_url(
        self,
        app: &App,
        flow: &AuthorizationFlow,
    ) -> Result<String, AppError> {
        Ok(flow.authorization_url(
            &*self.fetch_metadata(app).await?,
            self.issuer,
            &redirect_uri(self.default_site),
        ))
    }

    /// The code that a form brings for this flow: in the whole URL, or in the fields `code`, `state` and `iss`.
    pub(crate) fn parse_grant(
        self,
        flow: &AuthorizationFlow,
        form: &FormData,
    ) -> Result<AuthorizationGrant, IssuerRefusal> {
        let response = match form.text(RETURN_URL_FIELD) {
            Some(url) => AuthorizationResponse::parse(url),
            None => {
                AuthorizationResponse::from_fields(&redirect_uri(self.default_site), |name| form.text(name))
            }
        };
        if !self.settings.sites.iter().any(|site| redirect_uri(site) == response.redirect_uri()) {
            return Err(IssuerRefusal::Stale);
        }
        flow.accept(response).map_err(|cause| {
            tracing::info!(issuer = self.issuer.name.as_str(), %cause, "a return from an identity provider brings no code");
            IssuerRefusal::from_error(&cause)
        })
    }

    /// Redeems the code, unless an earlier request has. Every request gets what `extract` has made of the identity.
    pub(crate) async fn redeem<T: Serialize + DeserializeOwned + Send + 'static>(
        self,
        app: &App,
        exchanges: &ExchangeRunner<'_>,
        id: ExchangeId,
        grant: AuthorizationGrant,
        extract: impl FnOnce(OpenIdIdentity) -> T + Send + 'static,
    ) -> Result<Result<T, IssuerRefusal>, AppError> {
        let ports = app.ports.clone();
        let issuer = self.issuer.clone();
        let open = |sealed| ports.vault.open(KeyPurpose::ServiceSecret, &issuer.context(), sealed);
        let secret = issuer.secret.as_ref().map(open).transpose()?;
        let discoveries = app.discoveries.clone();
        let subject = exchanges.subject;
        let note = exchanges.note.clone();
        let work = async move {
            let metadata = discoveries.get(&ports, &issuer).await?;
            let secret = secret.as_ref().map(|secret| std::str::from_utf8(secret)).transpose();
            let secret = secret.map_err(|_| "the client's secret is not text; enter it again")?;
            let client = OpenIdClient { services: &*ports.services, issuer: &issuer };
            let cause = match client.redeem(&metadata, secret, &grant, ports.now()).await {
                Ok(identity) => return Ok(Ok(extract(identity))),
                Err(cause) => cause,
            };
            tracing::warn!(issuer = issuer.name.as_str(), %cause, "a sign-in at an identity provider proves nothing");
            let event = AuditEvent::ExchangeFailed(ExchangeKind::Identity);
            let note = format!("{note}: {cause}");
            ports
                .record_audit(Actor::Realm, event, Some(subject), &note)
                .await
                .map_err(|error| error.to_string())?;
            Ok(Err(IssuerRefusal::from_error(&cause)))
        };
        exchanges.start(id, ExchangeKind::Identity, work).await?;
        exchanges.wait_for_result(id, REDEEM_TIMEOUT).await
    }

    /// The accounts, in all domains, whose attribute has the claim's value.
    pub(crate) async fn find_owner(
        self,
        ports: &Ports,
        config: &RealmConfig,
        value: String,
    ) -> Result<UserMatch, AppError> {
        let name = LoginName::Value { domain: None, attribute: self.issuer.attribute.clone(), value };
        Ok(users::find(ports, config, &name).await?)
    }
}

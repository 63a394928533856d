//! Staff sign-in at an OpenID Connect issuer.
//!
//! Invariants: a trip gives one session at most, so a repeated return cannot get round a sign-out; a session is only as fresh as the
//! sign-in at the issuer.

use super::{IdentifiedUser, PendingSignIn, SignInDecision, authorize, record_refusal};
use crate::app::App;
use crate::attempt::limits;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::exchanges::ExchangeRunner;
use crate::methods::openid::{IssuerRefusal, RealmIssuer};
use crate::ports::Ports;
use crate::users;
use crate::users::UserMatch;
use crate::visitor::session::{BrowserId, GroupHash, STAFF_SESSION_TTL, SignInMethod};
use crate::visitor::{FormData, Visitor};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{ClaimedGroup, OidcIssuer};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::{Actor, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ExchangeId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::openid::{AuthorizationFlow, IdToken, OpenIdIdentity};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// How long the user has at the issuer.
const AUTHORIZATION_TTL: Span = Span::minutes(10);
/// How long a request waits for the node that admits the user.
const ADMISSION_TIMEOUT: Span = Span::seconds(20);
/// The longest ID token that the result of an exchange has room for.
const MAX_ID_TOKEN_LEN: usize = 4000;

/// One trip of a browser to an issuer. It needs no seal: its secrets derive from all of it, so a changed one is another trip.
#[derive(Serialize, Deserialize)]
pub struct AuthorizationRequest {
    id: Uuid,
    site: Site,
    issuer: Identifier,
    expires: Timestamp,
    is_fresh: bool,
}

/// What the realm keeps of the issuer's answer.
#[derive(Serialize, Deserialize)]
struct IssuerResponse {
    value: String,
    groups: Vec<GroupHash>,
    /// When the user signed in at the issuer, by this realm's clock.
    signed_in: Timestamp,
    /// For the sign-out at the issuer.
    token: Option<IdToken>,
}

#[derive(Serialize, Deserialize)]
pub enum SignInOutcome {
    /// The value of the session cookie.
    Session(String),
    Pending(Box<PendingSignIn>),
}

impl AuthorizationRequest {
    /// Begins a trip, and returns the link to the issuer. With `is_fresh` a session at the issuer is not enough.
    pub async fn begin(
        app: &App,
        browser: BrowserId,
        site: Site,
        issuer: Identifier,
        is_fresh: bool,
    ) -> Result<(Self, String), AppError> {
        let ports = &app.ports;
        let config = ports.current_config().await?;
        let request = Self {
            id: random_uuid(&*ports.entropy),
            site,
            issuer,
            expires: ports.now().plus(AUTHORIZATION_TTL),
            is_fresh,
        };
        let link =
            request.find_issuer(&config)?.authorization_url(app, &request.flow(ports, browser)?).await?;
        Ok((request, link))
    }

    /// The value of its cookie.
    pub fn encode(&self) -> Result<String, AppError> {
        Ok(URL_SAFE_NO_PAD.encode(serde_json::to_vec(self).map_err(AppError::internal)?))
    }

    pub fn parse(cookie: &str, site: Site) -> Result<Self, AppError> {
        let request = URL_SAFE_NO_PAD.decode(cookie).ok().and_then(|json| serde_json::from_slice(&json).ok());
        request
            .filter(|request: &Self| request.site == site)
            .ok_or_else(|| refusal_error(IssuerRefusal::Stale))
    }

    /// Takes the return from the issuer. The attempt counts against its source, since no name is known before it.
    pub async fn finish(
        &self,
        app: &App,
        visitor: &Visitor,
        form: &FormData,
    ) -> Result<SignInOutcome, AppError> {
        let ports = &app.ports;
        let browser = visitor.browser();
        let origin = visitor.origin();
        if ports.now() >= self.expires {
            return Err(refusal_error(IssuerRefusal::Stale));
        }
        let config = ports.current_config().await?;
        let provider = self.find_issuer(&config)?;
        let grant = provider.parse_grant(&self.flow(ports, browser)?, form).map_err(refusal_error)?;
        let source = limits::count_source(ports, origin).await?;
        let note = format!("{} at the issuer {}", origin, self.issuer.as_str());
        let (exchanges, id) = self.exchange(ports, browser, note.clone())?;
        let to_response = {
            let ports = ports.clone();
            let issuer = provider.issuer.clone();
            move |identity| IssuerResponse::from_identity(identity, &issuer, &ports)
        };
        let response = match provider.redeem(app, &exchanges, id, grant, to_response).await? {
            Ok(response) => response,
            Err(refusal) => {
                return Err(record_refusal(
                    ports,
                    self.site,
                    &format!("{note}: {}", refusal.as_str()),
                    refusal_error(refusal),
                )
                .await);
            }
        };
        let name = format!("{:?}", response.value);
        let UserMatch::One(matches) = provider.find_owner(ports, &config, response.value).await? else {
            let note = format!(
                "{} at the issuer {}: no account has this value in {}, or several have",
                AuditNote::sign_in(&name, origin),
                self.issuer.as_str(),
                provider.issuer.attribute
            );
            let error = AppError::new(ErrorCode::Forbidden).with_message(MessageKey("sign-in-no-role"));
            return Err(record_refusal(ports, self.site, &note, error).await);
        };
        source.refund(ports).await;
        let is_claimed = |scope: &RoleScope| {
            GroupHash::for_group(ports, scope).is_ok_and(|hash| response.groups.contains(&hash))
        };
        let claimed_groups = provider
            .issuer
            .groups_claim
            .as_ref()
            .map(|_| provider.issuer.groups.iter().map(role_scope).filter(is_claimed).collect());
        let subject = users::subject(ports, matches.user())?;
        let exchanges = ExchangeRunner { subject, actor: Actor::User(subject), ..exchanges };
        let identified = IdentifiedUser {
            name,
            matches,
            method: SignInMethod::Issuer(self.issuer.clone()),
            claimed_groups,
        };
        let ports = ports.clone();
        let site = self.site;
        let work = async move {
            let result = authorize(&ports, &config, site, identified, origin).await;
            Ok(result.and_then(|decision| complete_sign_in(&ports, browser, decision, response.signed_in)))
        };
        exchanges.start(id, ExchangeKind::SignIn, work).await?;
        exchanges.wait_for_result(id, ADMISSION_TIMEOUT).await?
    }

    /// The issuer's answer to this trip, while the realm remembers it.
    async fn stored_response(&self, ports: &Ports, browser: BrowserId) -> Option<IssuerResponse> {
        let (exchanges, id) = self.exchange(ports, browser, String::new()).ok()?;
        exchanges.wait_for_result::<Result<IssuerResponse, IssuerRefusal>>(id, Span(0)).await.ok()?.ok()
    }

    fn find_issuer<'c>(&self, config: &'c RealmConfig) -> Result<RealmIssuer<'c>, AppError> {
        let settings = &config.general.factors;
        let provider = RealmIssuer::by_name(&self.issuer, settings)
            .filter(|_| settings.staff.issuers.contains(&self.issuer));
        provider.ok_or_else(|| AppError::new(ErrorCode::NotFound))
    }

    fn flow(&self, ports: &Ports, browser: BrowserId) -> Result<AuthorizationFlow, AppError> {
        let KeyedHash(secret) = self.derive_secret(ports, browser, "flow")?;
        Ok(if self.is_fresh {
            AuthorizationFlow::forced_sign_in(secret)
        } else {
            AuthorizationFlow::single_sign_on(secret)
        })
    }

    /// The one exchange with the issuer. The realm remembers it for as long as the session may last.
    fn exchange<'p>(
        &self,
        ports: &'p Ports,
        browser: BrowserId,
        note: String,
    ) -> Result<(ExchangeRunner<'p>, ExchangeId), AppError> {
        let subject = self.derive_secret(ports, browser, "subject")?;
        let until = self.expires.plus(STAFF_SESSION_TTL);
        // The visitor can choose the trip's own id, but not this one.
        let id = ExchangeId(Uuid::from_bytes(subject.0.first_chunk().copied().unwrap_or_default()));
        Ok((ExchangeRunner { ports, subject, actor: Actor::Anonymous, note, until }, id))
    }

    fn derive_secret(&self, ports: &Ports, browser: BrowserId, purpose: &str) -> Result<KeyedHash, AppError> {
        let data =
            serde_json::to_vec(&("passquorum trip", self, browser, purpose)).map_err(AppError::internal)?;
        Ok(ports.vault.keyed_hash(KeyPurpose::Session, &data)?)
    }
}

impl IssuerResponse {
    fn from_identity(
        OpenIdIdentity { value, groups, age, token }: OpenIdIdentity,
        issuer: &OidcIssuer,
        ports: &Ports,
    ) -> Self {
        let claimed = issuer.groups.iter().filter(|group| groups.contains(&group.value));
        Self {
            value,
            groups: claimed
                .filter_map(|group| GroupHash::for_group(ports, &role_scope(group)).ok())
                .collect(),
            // A sign-in of unknown age is never fresh.
            signed_in: age.map_or(Timestamp(0), |age| ports.now().minus(age)),
            token: Some(token).filter(|token| token.fits(MAX_ID_TOKEN_LEN)),
        }
    }
}

/// The label of the issuer with this name, and the address at which the user ends their session there, if it has one.
pub async fn sign_out_link(
    app: &App,
    browser: BrowserId,
    name: &Identifier,
    request: Option<AuthorizationRequest>,
) -> Option<(String, String)> {
    let config = app.ports.local_config()?;
    let provider = RealmIssuer::by_name(name, &config.general.factors)?;
    let response = match request.filter(|request| request.issuer == *name) {
        Some(request) => request.stored_response(&app.ports, browser).await,
        None => None,
    };
    // Without its token, which was too long to keep, Okta would answer the link with an error.
    let token = match response {
        Some(response) => Some(response.token?),
        None => None,
    };
    let url = provider.fetch_metadata(app).await.ok()?.sign_out_url(provider.issuer, token.as_ref())?;
    Some((provider.issuer.label.clone(), url))
}

fn complete_sign_in(
    ports: &Ports,
    browser: BrowserId,
    decision: SignInDecision,
    signed_in: Timestamp,
) -> Result<SignInOutcome, AppError> {
    match decision {
        SignInDecision::Session(mut staff) => {
            if let Some(proof) = &mut staff.proof {
                proof.at = signed_in;
            }
            staff.seal(ports, browser).map(SignInOutcome::Session)
        }
        SignInDecision::Pending(pending) => Ok(SignInOutcome::Pending(pending)),
    }
}

fn role_scope(claimed: &ClaimedGroup) -> RoleScope {
    RoleScope { connection: claimed.connection, group: claimed.group.clone() }
}

fn refusal_error(refusal: IssuerRefusal) -> AppError {
    let code = match refusal {
        IssuerRefusal::Stale | IssuerRefusal::Declined | IssuerRefusal::NotFresh | IssuerRefusal::Weak => {
            ErrorCode::Unauthenticated
        }
        IssuerRefusal::Away | IssuerRefusal::Clocks | IssuerRefusal::Unusable => ErrorCode::ServiceFailed,
    };
    AppError::new(code).with_message(refusal.message_key())
}

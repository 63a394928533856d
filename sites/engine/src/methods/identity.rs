//! An outside identity: the user signs in afresh at an issuer, whose claim must belong to exactly their account.
//!
//! The link says nothing about the user. The code is redeemed and its owner is looked up for every name, known or not.

use super::openid::{ISSUER_LINK_FIELD, IssuerRefusal, RETURN_URL_FIELD, RealmIssuer};
use super::{AUTH_FORM_KIND, FactorMethod, FactorOwner, IdentityClaim, MethodDialogue, MethodOutcome};
use crate::attempt::failure;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::users::UserMatch;
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_factors::openid::AuthorizationFlow;

pub(super) struct OpenIdMethod<'s>(pub(super) RealmIssuer<'s>);

impl OpenIdMethod<'_> {
    /// Each form has a flow of its own, so a link works for one attempt.
    fn flow(&self, claim: &IdentityClaim<'_>) -> Result<AuthorizationFlow, AppError> {
        let issuer = self.0.issuer;
        Ok(AuthorizationFlow::strong_method(
            claim.derive_form_bytes("identity", &[issuer.url.as_str(), &issuer.client])?,
        ))
    }

    fn base_page(&self, texts: &Texts) -> StepForm {
        StepForm::new(AUTH_FORM_KIND, self.0.format_with_label(MessageKey("identity-title"), texts), texts)
    }

    fn page_with_link(&self, link: String, texts: &Texts) -> StepForm {
        let field = StepField::new(
            ISSUER_LINK_FIELD,
            self.0.format_with_label(MessageKey("identity-go"), texts),
            InputKind::Link,
        );
        self.base_page(texts)
            .with_text(Paragraph::muted([texts.text("identity-lead")]))
            .with_fields([StepField { value: link, is_required: false, ..field }])
            .with_buttons([])
    }
}

#[async_methods]
impl FactorMethod for OpenIdMethod<'_> {
    fn label(&self, texts: &Texts) -> String {
        self.0.format_with_label(MessageKey("method-identity"), texts)
    }

    fn preview(&self, texts: &Texts) -> StepForm {
        self.page_with_link("#".to_owned(), texts)
    }

    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError> {
        let Some(user) = owner.user else { return Ok(false) };
        // Other attributes can only be searched, so every user may try.
        let Ok(attribute) = self.0.issuer.attribute.parse::<UserAttribute>() else { return Ok(true) };
        let directory = owner.ports.directories.open(user.connection).await?;
        Ok(!directory.read_attributes(user, &[attribute].into()).await?.is_empty())
    }
}

#[async_methods]
impl MethodDialogue for OpenIdMethod<'_> {
    fn is_external_factor(&self) -> bool {
        true
    }

    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError> {
        let texts = &claim.texts;
        Ok(match self.0.authorization_url(claim.app, &self.flow(claim)?).await {
            Ok(link) => self.page_with_link(link, texts),
            Err(error) => self.base_page(texts).with_text(texts.format(&error.user_message()).into()),
        })
    }

    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError> {
        if [RETURN_URL_FIELD, "state", "code"].iter().all(|field| form.text(field).is_none()) {
            return Ok(MethodOutcome::Next(None));
        }
        let grant = match self.0.parse_grant(&self.flow(claim)?, form) {
            Ok(grant) => grant,
            Err(refusal) => return Ok(MethodOutcome::rejected("", refusal.message_key())),
        };
        let attempt = claim.count_attempt(None, &grant.values()).await?;
        let exchanges = claim.exchanges();
        let id = claim.exchange_id("identity", &grant.values())?;
        // A proof needs no groups, so it must not fail for them.
        let issuer = OidcIssuer { groups_claim: None, ..self.0.issuer.clone() };
        let mut realm_issuer = self.0;
        realm_issuer.issuer = &issuer;
        let value =
            match realm_issuer.redeem(claim.app, &exchanges, id, grant, |identity| identity.value).await? {
                Ok(value) => value,
                Err(IssuerRefusal::Away) => {
                    return Ok(MethodOutcome::rejected("", IssuerRefusal::Away.message_key()));
                }
                Err(refusal) => {
                    return claim
                        .record_failure(
                            &attempt,
                            "",
                            refusal.message_key(),
                            [failure::IDENTITY, failure::REFUSED],
                        )
                        .await;
                }
            };
        let user = claim.user.map(|user| claim.config.user_id(user));
        match self.0.find_owner(&claim.app.ports, claim.config, value).await? {
            UserMatch::One(owner) if user == Some(claim.config.user_id(owner.user())) => {
                Ok(claim.record_success(&attempt).await)
            }
            _ => {
                claim
                    .record_failure(
                        &attempt,
                        "",
                        MessageKey("identity-of-another"),
                        [failure::IDENTITY, failure::REFUSED],
                    )
                    .await
            }
        }
    }
}

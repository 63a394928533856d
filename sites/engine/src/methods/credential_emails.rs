//! The emails about a credential that was added or removed.
//!
//! Invariants: users cannot turn these emails off, since an attacker would do that first; the id of an email derives from the credential,
//! so a repeated form queues no second one; no email contains the name that a user gave to a credential.

use std::collections::BTreeSet;

use super::credentials;
use super::guard::ChangePermit;
use crate::error::AppError;
use crate::locale::{Locales, MessageKey};
use crate::notify::{
    AccountOwner, EmailDraft, notice_addresses, objection_link, preferred_language, seal_email_with_id,
    user_parameters,
};
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailTemplate, NoticeRecipients};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{RetrySafety, random_uuid};
use passquorum_domain::types::ids::{CredentialId, EmailId, KeyedHash};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;

/// The user whose credentials change.
pub struct CredentialOwner<'a> {
    pub user: &'a UserRef,
    pub subject: KeyedHash,
    /// Says who gets emails. Staff may have none; then only they get one.
    pub policy: Option<&'a ManagementPolicy>,
    /// Known only if the user makes the change.
    pub language: Option<&'a Language>,
}

/// The emails about a change that is not committed yet. `task` names it for administrators. Fails if the user's account cannot be read.
pub(super) async fn compose(
    ports: &Ports,
    permit: &ChangePermit,
    owner: &CredentialOwner<'_>,
    id: CredentialId,
    kind: CredentialKind,
    event: EmailTemplate,
    task: &str,
) -> Result<Vec<SealedEmail>, AppError> {
    let config = ports.local_config();
    let notices = owner.policy.map_or_else(NoticeRecipients::default, |policy| policy.notices);
    let settings = config.as_ref().and_then(|config| Some((&config.general, config.general.email.as_ref()?)));
    let Some((general, settings)) = settings.filter(|_| notices.user || notices.administrators) else {
        return Ok(Vec::new());
    };
    let record = ports.directories.open(owner.user.connection).await?.read_user(owner.user).await?;
    let recipient = AccountOwner::read(ports, &record, owner.policy).await;
    let locales = Locales::built_in().for_realm(general);
    let own_language = recipient.language.as_ref().unwrap_or(&settings.language);
    let mut titles: Vec<_> = owner
        .language
        .into_iter()
        .chain([own_language])
        .map(|language| {
            locales.first_available([language, &settings.language]).text(credentials::title(kind).0)
        })
        .collect();
    titles.dedup();
    let values = user_parameters(ports, &record, task).with(EmailParameter::Method, &titles.join(" / "));
    let values = objection_link::add(ports, owner.policy, owner.user, &permit.methods, values);
    let derive_id = |to: &EmailAddress, template: EmailTemplate| {
        let hash_input = format!("passquorum mail {} {} {id} {to}", event.name(), template.name());
        let KeyedHash(hash) = ports.vault.keyed_hash(KeyPurpose::Session, hash_input.as_bytes())?;
        Ok::<_, AppError>(EmailId(
            uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid(),
        ))
    };
    let replaces_address = event == EmailTemplate::MethodAdded
        && kind == CredentialKind::PrivateAddress
        && ports.consensus.local_state().private_address(owner.subject).is_some();
    let template = if replaces_address { EmailTemplate::PrivateAddressChanged } else { event };
    let mut emails = Vec::new();
    for to in recipient.addresses.iter().filter(|_| notices.user) {
        let id = derive_id(to, event)?;
        let draft = EmailDraft {
            template,
            policy: owner.policy.map(|policy| policy.id),
            language: owner.language,
            values: &values,
        };
        emails.push(SealedEmail {
            id,
            content: recipient.seal_notice(id, ports, settings, to.clone(), draft)?,
        });
    }
    for to in settings.administrators.iter().filter(|_| notices.administrators) {
        let draft = EmailDraft {
            template: EmailTemplate::AdministratorDone,
            policy: None,
            language: None,
            values: &values,
        };
        let id = derive_id(to, draft.template)?;
        emails.push(SealedEmail { id, content: seal_email_with_id(id, ports, settings, to.clone(), draft)? });
    }
    Ok(emails)
}

/// The email to a user from whom a task removes all credentials. Administrators get none, since a task may have thousands of users.
pub(crate) async fn compose_all_removed(
    ports: &Ports,
    user: &UserRef,
    removed_at: Timestamp,
) -> Result<Option<SealedEmail>, AppError> {
    compose_removed(ports, user, MessageKey("credentials-all"), removed_at).await
}

/// The email about a removal, to the user's address at work.
pub(crate) async fn compose_removed(
    ports: &Ports,
    user: &UserRef,
    method: MessageKey,
    removed_at: Timestamp,
) -> Result<Option<SealedEmail>, AppError> {
    let Some(config) = ports.local_config() else { return Ok(None) };
    let Some(settings) = &config.general.email else { return Ok(None) };
    let matches = match users::find_by_ref(ports, &config, user).await {
        Ok(Some(matches)) => matches,
        Err(error) if error.retry != RetrySafety::Pointless => return Err(error.into()),
        Ok(None) | Err(_) => return Ok(None),
    };
    let policy = match users::find_likely_policy(&config, &matches).await {
        // A broken scope must not hold up the emails to all later users.
        Err(error) if error.retry == RetrySafety::Pointless => None,
        other => other?,
    };
    let record = &matches.first.record;
    let Some(to) = notice_addresses(ports, record, None)
        .pop()
        .filter(|_| policy.is_none_or(|policy| policy.notices.user))
    else {
        return Ok(None);
    };
    let language = preferred_language(ports, &matches.first, policy).await?;
    let texts = Locales::built_in()
        .for_realm(&config.general)
        .first_available(language.iter().chain([&settings.language]));
    let values = user_parameters(ports, record, "")
        .with(EmailParameter::Method, &texts.text(method.0))
        .with_time(EmailParameter::Time, removed_at);
    let values = objection_link::add(ports, policy, user, &BTreeSet::new(), values);
    let id = EmailId::for_task(random_uuid(&*ports.entropy).into_bytes());
    let draft = EmailDraft {
        template: EmailTemplate::MethodRemoved,
        policy: policy.map(|policy| policy.id),
        language: language.as_ref(),
        values: &values,
    };
    let content = seal_email_with_id(id, ports, settings, to, draft)?;
    Ok(Some(SealedEmail { id, content }))
}

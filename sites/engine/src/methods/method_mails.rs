//! The mails about a credential that was added or removed.
//!
//! Invariants: users cannot turn these mails off, since an attacker would do that first; the id of a mail derives from the credential,
//! so a repeated form queues no second one; no mail contains the name that a user gave to a credential.

use super::{Claim, credentials};
use crate::failure::Failure;
use crate::locale::Locales;
use crate::notify::{NOTICE_LIFE, Words, about, account, address, written_as};
use crate::ports::Ports;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::directory::UserRef;
use passquorum_domain::mail::{MailAddress, MailSettings, MailTemplate, Notices, Parameter};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{CredentialId, KeyedHash, MailId, RequestId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Purpose;

/// The user whose credentials change.
pub struct Owner<'a> {
    pub user: &'a UserRef,
    pub subject: KeyedHash,
    /// Says who gets mails. Staff may have none; then only they get one.
    pub policy: Option<&'a ManagementPolicy>,
    /// Known only if the user makes the change.
    pub language: Option<&'a Language>,
}

/// Reports a credential that the claim's user has registered.
pub async fn added(claim: &Claim<'_>, id: CredentialId, kind: CredentialKind) {
    let Some(user) = claim.user else { return };
    let policy = claim.counter.1.and_then(|policy| claim.config.policy(policy));
    let owner = Owner { user, subject: claim.subject, policy, language: Some(claim.texts.language()) };
    let (actor, task) = (Actor::User(claim.subject), format!("Add method: {kind}"));
    queue_mails(
        &Change { ports: &claim.app.ports, owner: &owner, actor, id, kind },
        MailTemplate::MethodAdded,
        &task,
    )
    .await;
}

pub(crate) struct Change<'a> {
    pub(super) ports: &'a Ports,
    pub(super) owner: &'a Owner<'a>,
    pub(super) actor: Actor,
    pub(super) id: CredentialId,
    pub(super) kind: CredentialKind,
}

/// Queues the mails. `task` names the change for administrators. Errors are only logged.
pub(crate) async fn queue_mails(change: &Change<'_>, template: MailTemplate, task: &str) {
    let Change { ports, owner, kind, .. } = change;
    let Some(config) = ports.local_config() else { return };
    let notices = owner.policy.map_or_else(Notices::default, |policy| policy.notices);
    let Some(settings) = config.general.mail.as_ref().filter(|_| notices.user || notices.administrators)
    else {
        return;
    };
    let Some(record) = account(ports, owner.user).await else { return };
    let texts = Locales::built_in().first_of(owner.language.into_iter().chain([&settings.language]));
    let values =
        about(ports, &record, task).with(Parameter::Method, &texts.text(credentials::title(*kind).0));
    let to_user =
        address(&record).filter(|_| notices.user).map(|to| (to, (template, owner.language, &values)));
    let administrators = settings.administrators.iter().filter(|_| notices.administrators);
    let to_administrators =
        administrators.map(|to| (to.clone(), (MailTemplate::AdministratorDone, None, &values)));
    let mails: Vec<_> = to_user.into_iter().chain(to_administrators).collect();
    for (to, words) in mails {
        if let Err(failure) = queue_once(change, template, settings, to, words).await {
            tracing::warn!(%failure, mail = words.0.name(), "a mail could not be queued");
        }
    }
}

async fn queue_once(
    Change { ports, owner, actor, id, .. }: &Change<'_>,
    event: MailTemplate,
    settings: &MailSettings,
    to: MailAddress,
    words: Words<'_>,
) -> Result<(), Failure> {
    let named = format!("passquorum mail {} {} {id} {to}", event.name(), words.0.name());
    let KeyedHash(hash) = ports.vault.keyed_hash(Purpose::Session, named.as_bytes())?;
    let id = uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid();
    let content = written_as(MailId(id), ports, settings, to, words)?;
    let not_after = ports.now().plus(NOTICE_LIFE);
    let action = Action::QueueMail { id: MailId(id), subject: Some(owner.subject), content, not_after };
    ports.commit_as(RequestId::Client(id), actor.clone(), action, None).await.map(drop)
}

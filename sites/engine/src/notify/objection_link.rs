//! The link "This was not me" in a notice, and the alert to administrators about its use.
//!
//! The realm stores no link: its code is the user, the time of the notice and tags of the task's methods, with a keyed hash of all.
//! The code is the fragment of the URL, which browsers send to no server or proxy.

use std::collections::BTreeSet;

use super::{EmailDraft, common_parameters, link_url, seal_email, user_parameters};
use crate::error::AppError;
use crate::ports::Ports;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ObjectGuid, UserRecord, UserRef};
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailParameters, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use subtle::ConstantTimeEq as _;
use uuid::Uuid;
use zeroize::Zeroizing;

/// Where the link leads.
pub const OBJECTION_PATH: &str = "/self-service/not-me";
const TAG_BYTES: usize = 16;
/// Precedes the tags of methods, so that a task without a method differs from a link without that list.
const METHODS_MARKER: u8 = 1;
/// Takes its place in the link about a recorded contact.
const CONTACT_MARKER: u8 = 2;
/// The query of such a link. It only chooses the words of the page.
pub const CONTACT_QUERY: &str = "contact";
/// Each service that protects links may encode the link once more.
const MAX_ENCODINGS: usize = 4;

type MethodTag = [u8; 4];

/// What a link says about its notice.
pub struct DisputedNotice {
    pub(crate) user: UserRef,
    pub(crate) at: Timestamp,
    /// None in a link that was sent below feature level 10.
    method_tags: Option<Vec<MethodTag>>,
    pub(crate) is_about_contact: bool,
}

impl DisputedNotice {
    /// Those of `candidates` that allowed the task, if the link names them.
    pub(crate) fn used_methods(
        &self,
        ports: &Ports,
        candidates: impl Iterator<Item = MethodId>,
    ) -> Option<BTreeSet<MethodId>> {
        let tags = self.method_tags.as_ref()?;
        Some(
            candidates
                .filter(|method| self.method_tag(ports, method).is_some_and(|tag| tags.contains(&tag)))
                .collect(),
        )
    }

    fn method_tag(&self, ports: &Ports, method: &MethodId) -> Option<MethodTag> {
        let hash_input = serde_json::to_vec(&("method of a notice", self.user.guid, self.at, method)).ok()?;
        ports.vault.keyed_hash(KeyPurpose::Passcode, &hash_input).ok()?.0.first_chunk().copied()
    }
}

/// Adds the link to the values of a notice. Without a policy it takes the address of the first one.
pub(crate) fn add(
    ports: &Ports,
    policy: Option<&ManagementPolicy>,
    user: &UserRef,
    methods: &BTreeSet<MethodId>,
    values: EmailParameters,
) -> EmailParameters {
    match build_url(ports, policy, user, methods) {
        Some(url) => values.with(EmailParameter::ObjectionLink, &url),
        None => values,
    }
}

fn build_url(
    ports: &Ports,
    policy: Option<&ManagementPolicy>,
    user: &UserRef,
    methods: &BTreeSet<MethodId>,
) -> Option<Zeroizing<String>> {
    let state = ports.consensus.local_state();
    let candidates = policy.map_or(state.config()?.policies.as_slice(), std::slice::from_ref);
    let policy = candidates.iter().find(|policy| policy.safeguards.has_objection_link())?;
    let url = link_url(ports, policy, OBJECTION_PATH);
    let mut notice =
        DisputedNotice { user: user.clone(), at: ports.now(), method_tags: None, is_about_contact: false };
    notice.method_tags = methods.iter().map(|method| notice.method_tag(ports, method)).collect();
    let code = sign(ports, &notice)?;
    Some(Zeroizing::new(format!("{url}#{}", *code)))
}

/// The link in the notice about a recorded contact.
pub(crate) fn for_contact(
    ports: &Ports,
    policy: Option<&ManagementPolicy>,
    user: &UserRef,
) -> Option<Zeroizing<String>> {
    let config = ports.local_config()?;
    let url = link_url(ports, policy.or(config.policies.first())?, OBJECTION_PATH);
    let code = sign(
        ports,
        &DisputedNotice { user: user.clone(), at: ports.now(), method_tags: None, is_about_contact: true },
    )?;
    Some(Zeroizing::new(format!("{url}?{CONTACT_QUERY}#{}", *code)))
}

/// Returns none on a node without the realm key.
fn sign(
    ports: &Ports,
    DisputedNotice { user, at, method_tags, is_about_contact }: &DisputedNotice,
) -> Option<Zeroizing<String>> {
    let mut payload = [user.connection.0.as_bytes().as_slice(), &user.guid.0, &at.0.to_be_bytes()].concat();
    if let Some(tags) = method_tags {
        payload.push(METHODS_MARKER);
        payload.extend(tags.as_flattened());
    }
    payload.extend(is_about_contact.then_some(CONTACT_MARKER));
    let hash_input = [b"link for an objection ".as_slice(), &payload].concat();
    let tag = Zeroizing::new(ports.vault.keyed_hash(KeyPurpose::Passcode, &hash_input).ok()?.0);
    let bytes = Zeroizing::new([payload.as_slice(), tag.get(..TAG_BYTES)?].concat());
    Some(Zeroizing::new(URL_SAFE_NO_PAD.encode(bytes)))
}

/// The notice, if the realm wrote this link.
pub(crate) fn verify(ports: &Ports, link: &str) -> Option<DisputedNotice> {
    let notice = parse_unverified(link)?;
    bool::from(sign(ports, &notice)?.as_bytes().ct_eq(find_code(link).as_bytes())).then_some(notice)
}

/// The code in a link that may be broken across lines, percent-encoded, or inside another URL.
#[must_use]
pub fn find_code(link: &str) -> Zeroizing<String> {
    let mut text: String = link.split_whitespace().collect();
    for _ in 0..MAX_ENCODINGS {
        text = text.replace("%25", "%");
    }
    let text = Zeroizing::new(text.replace("%23", "#"));
    let (_, code) = text.split_once("not-me#").or_else(|| text.rsplit_once('#')).unwrap_or(("", &text));
    Zeroizing::new(
        code.chars()
            .take_while(|character| character.is_ascii_alphanumeric() || matches!(character, '-' | '_'))
            .collect(),
    )
}

/// What a link claims.
#[must_use]
pub fn parse_unverified(link: &str) -> Option<DisputedNotice> {
    let bytes = Zeroizing::new(URL_SAFE_NO_PAD.decode(find_code(link)).ok()?);
    let (connection, rest) = bytes.split_first_chunk()?;
    let (guid, rest) = rest.split_first_chunk()?;
    let (at, rest) = rest.split_first_chunk()?;
    let (methods, _) = rest.split_last_chunk::<TAG_BYTES>()?;
    let method_tags = methods.strip_prefix(&[METHODS_MARKER]).map(|tags| tags.as_chunks().0.to_vec());
    let connection = ConnectionId(Uuid::from_bytes(*connection));
    let user = UserRef { connection, guid: ObjectGuid(*guid), dc: String::new() };
    Some(DisputedNotice {
        user,
        at: Timestamp(u64::from_be_bytes(*at)),
        method_tags,
        is_about_contact: methods == [CONTACT_MARKER],
    })
}

/// The emails to administrators, which no setting turns off. Without the account's record they name its id.
pub(crate) async fn compose_alerts(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    record: Option<&UserRecord>,
    variant: Option<EmailParameter>,
) -> Result<Vec<SealedEmail>, AppError> {
    let Some(settings) = &config.general.email else { return Ok(Vec::new()) };
    let recipients = super::alerts::addresses(ports, config).await;
    let values = match record {
        Some(record) => user_parameters(ports, record, ""),
        None => common_parameters(ports).with(EmailParameter::Account, &user.guid.to_string()),
    };
    let values = variant.into_iter().fold(values, |values, variant| values.with(variant, ""));
    let draft = EmailDraft {
        template: EmailTemplate::AdministratorObjection,
        policy: None,
        language: None,
        values: &values,
    };
    let seal = |to: &EmailAddress| {
        seal_email(ports, settings, to.clone(), draft).map(|(id, content)| SealedEmail { id, content })
    };
    recipients.iter().map(seal).collect()
}

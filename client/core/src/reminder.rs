//! Whether a user must register or update the profile.
//!
//! The mirror's document says what each policy requires of a profile and which attribute holds it. The digest beside the
//! sealed profile says under which requirements it was made. The result is only a hint: the site decides by the sealed
//! content, which no client can read.

use crate::directory::{
    ClientDirectory, ClientDirectoryError, ClientEntry, ClientSearch, ClientSearchScope, MATCH_ALL_FILTER,
    escape_filter_value,
};
use crate::language::UserLanguage;
use crate::target_url::TargetUrl;
use crate::texts::Text;
use passquorum_text::chunks;
use serde::Deserialize;
use std::fmt;

const MIRROR_FILTER: &str = "(&(objectClass=serviceConnectionPoint)(cn=_QPMStorageContainer))";
const DOCUMENT_ATTRIBUTE: &str = "serviceBindingInformation";
/// No computer, trust or managed service account.
const USER_FILTER: &str = "(sAMAccountType=805306368)";

/// Where a reminder leads. The logon screen's URL may offer nothing but a reset.
#[must_use]
pub fn registration_url(logon_url: &str) -> String {
    TargetUrl::parse(logon_url)
        .map_or_else(|| logon_url.to_owned(), |target| format!("{}/self-service/", target.base_url()))
}

/// What a client can report to its user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RegistrationStatus {
    NotServed,
    MustRegister,
    /// The user made the profile under other requirements.
    MustUpdate,
    /// The user made the profile under the policy's present requirements.
    UpToDate,
    /// The client cannot find out, for this reason.
    Unknown(&'static str),
}

impl RegistrationStatus {
    /// The reminder, if the user needs one.
    #[must_use]
    pub fn reminder_text(&self, language: &UserLanguage) -> Option<&'static str> {
        match self {
            Self::MustRegister => Some(Text::MustRegister.localize(language)),
            Self::MustUpdate => Some(Text::MustUpdate.localize(language)),
            Self::NotServed | Self::UpToDate | Self::Unknown(_) => None,
        }
    }
}

impl fmt::Display for RegistrationStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotServed => f.write_str("no policy serves this user"),
            Self::MustRegister => f.write_str("the user must register"),
            Self::MustUpdate => f.write_str("the user must update the profile"),
            Self::UpToDate => f.write_str("the user's profile is up to date"),
            Self::Unknown(reason) => write!(f, "whether the user must register is not known: {reason}"),
        }
    }
}

/// The part of the mirror's document that a client reads.
#[derive(Deserialize)]
struct MirrorPolicies {
    realm: String,
    policies: Vec<PolicyRequirements>,
}

#[derive(Deserialize)]
struct PolicyRequirements {
    scope: Vec<ServedScope>,
    requirements: Option<String>,
}

#[derive(Deserialize)]
struct ServedScope {
    allowed_groups: Vec<String>,
    allowed_ous: Vec<String>,
    denied_groups: Vec<String>,
    denied_ous: Vec<String>,
    #[serde(default)]
    profile_attributes: Vec<String>,
}

/// Looks up a user by `name`, `DOMAIN\name` or UPN. With a `realm`, only that realm's mirror counts.
///
/// # Errors
/// When the controller does not answer or refuses.
pub fn read_registration(
    directory: &mut dyn ClientDirectory,
    account: &str,
    realm: Option<&str>,
) -> Result<RegistrationStatus, ClientDirectoryError> {
    use RegistrationStatus::Unknown;
    let domain = directory.read_domain_dn()?;
    let Some(mirror) = find_mirror(directory, &domain, realm)? else {
        return Ok(Unknown("the domain holds no mirror that this account may read"));
    };
    let Some(user) = find_user(directory, &domain, account)? else {
        return Ok(Unknown("the account is not found in the domain"));
    };
    for policy in &mirror.policies {
        for scope in &policy.scope {
            if !is_in_scope(directory, &domain, scope, &user)? {
                continue;
            }
            let attributes: Vec<&str> = scope.profile_attributes.iter().map(String::as_str).collect();
            let Some(requirements) = policy.requirements.as_ref().filter(|_| !attributes.is_empty()) else {
                return Ok(Unknown("the realm has not published its registration requirements yet"));
            };
            let entry = directory.read(&user.dn, MATCH_ALL_FILTER, &attributes)?;
            let value = attributes.iter().find_map(|name| entry.as_ref()?.values(name).next());
            return Ok(classify_profile(requirements, value));
        }
    }
    Ok(RegistrationStatus::NotServed)
}

/// Decides by the value of the profile attribute.
fn classify_profile(requirements: &str, value: Option<&[u8]>) -> RegistrationStatus {
    let Some(value) = value else { return RegistrationStatus::MustRegister };
    match String::from_utf8_lossy(value).splitn(3, ':').collect::<Vec<_>>()[..] {
        ["pq2", digest, _] if digest == requirements => RegistrationStatus::UpToDate,
        ["pq2", _, _] => RegistrationStatus::MustUpdate,
        ["pq1", _] => {
            RegistrationStatus::Unknown("the profile does not say under which requirements it was made")
        }
        _ => RegistrationStatus::Unknown("the attribute does not contain a profile"),
    }
}

fn find_mirror(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    realm: Option<&str>,
) -> Result<Option<MirrorPolicies>, ClientDirectoryError> {
    let search = ClientSearch {
        base: domain,
        scope: ClientSearchScope::Subtree,
        filter: MIRROR_FILTER,
        attributes: &["cn"],
    };
    for found in directory.search(search)? {
        if is_below_an_account(directory, &found.dn, domain)? {
            continue;
        }
        let entry = directory.read(&found.dn, MATCH_ALL_FILTER, &[DOCUMENT_ATTRIBUTE])?;
        let document =
            entry.and_then(|entry| chunks::join(&entry.values(DOCUMENT_ATTRIBUTE).collect::<Vec<_>>()));
        let mirror = document.and_then(|document| serde_json::from_slice::<MirrorPolicies>(&document).ok());
        if mirror
            .as_ref()
            .is_some_and(|mirror| realm.is_none_or(|realm| realm.eq_ignore_ascii_case(&mirror.realm)))
        {
            return Ok(mirror);
        }
    }
    Ok(None)
}

/// Any computer can create objects below its account, and hide that account. So all above the object must be seen.
fn is_below_an_account(
    directory: &mut dyn ClientDirectory,
    dn: &str,
    domain: &str,
) -> Result<bool, ClientDirectoryError> {
    for ancestor in ancestors(dn).take_while(|ancestor| !ancestor.eq_ignore_ascii_case(domain)) {
        let entry = directory.read(ancestor, MATCH_ALL_FILTER, &["objectClass"])?;
        let classes: Vec<_> = entry.iter().flat_map(|entry| entry.texts("objectClass")).collect();
        if classes.is_empty() || classes.iter().any(|class| class.eq_ignore_ascii_case("user")) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The DNs above this one, the nearest first.
fn ancestors(dn: &str) -> impl Iterator<Item = &str> {
    let mut is_escaped = false;
    dn.char_indices().filter_map(move |(index, character)| {
        let separates = character == ',' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        dn.get(index + 1..).filter(|_| separates).map(str::trim_start)
    })
}

fn is_within(dn: &str, container: &str) -> bool {
    let container = container.to_lowercase();
    std::iter::once(dn).chain(ancestors(dn)).any(|ancestor| ancestor.to_lowercase() == container)
}

fn find_user(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    account: &str,
) -> Result<Option<ClientEntry>, ClientDirectoryError> {
    let names = match account.rsplit_once('@') {
        None => vec![("sAMAccountName", account.rsplit('\\').next().unwrap_or_default())],
        Some((name, suffix))
            if format!("DC={}", suffix.replace('.', ",DC=")).eq_ignore_ascii_case(domain) =>
        {
            vec![("userPrincipalName", account), ("sAMAccountName", name)]
        }
        Some(_) => vec![("userPrincipalName", account)],
    };
    for (attribute, name) in names.into_iter().filter(|(_, name)| !name.is_empty()) {
        let filter = format!("(&{USER_FILTER}({attribute}={}))", escape_filter_value(name));
        let attributes = &["objectSid", "primaryGroupID"];
        let search =
            ClientSearch { base: domain, scope: ClientSearchScope::Subtree, filter: &filter, attributes };
        if let Ok([user]) = <[ClientEntry; 1]>::try_from(directory.search(search)?) {
            return Ok(Some(user));
        }
    }
    Ok(None)
}

/// As the realm decides: a denied group or OU that is gone keeps everybody out. Those of other domains do not count.
fn is_in_scope(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    scope: &ServedScope,
    user: &ClientEntry,
) -> Result<bool, ClientDirectoryError> {
    // The names are as an administrator typed them.
    let is_in_domain = |name: &&String| is_within(&name.replace(' ', "").replace(';', ","), domain);
    let mut memberships = |groups: &[String], ous: &[String]| {
        let mut all = Vec::new();
        for group in groups.iter().filter(is_in_domain) {
            all.push(is_member(directory, domain, user, group)?);
        }
        for ou in ous.iter().filter(is_in_domain) {
            // The controller returns the name in its own spelling.
            all.push(
                directory.read(ou, MATCH_ALL_FILTER, &["objectGUID"])?.map(|ou| is_within(&user.dn, &ou.dn)),
            );
        }
        Ok::<_, ClientDirectoryError>(all)
    };
    Ok(memberships(&scope.allowed_groups, &scope.allowed_ous)?.contains(&Some(true))
        && memberships(&scope.denied_groups, &scope.denied_ous)?.iter().all(|is_in| *is_in == Some(false)))
}

/// Directly, through other groups, or through the primary group. `None` if there is no such group.
fn is_member(
    directory: &mut dyn ClientDirectory,
    domain: &str,
    user: &ClientEntry,
    group: &str,
) -> Result<Option<bool>, ClientDirectoryError> {
    let Some(group) = directory.read(group, MATCH_ALL_FILTER, &["objectSid"])? else { return Ok(None) };
    let chain = format!("(memberOf:1.2.840.113556.1.4.1941:={})", escape_filter_value(&group.dn));
    // Where the user's `memberOf` may not be read, the group's `member` still shows a direct member.
    let member_filter = format!("(member={})", escape_filter_value(&user.dn));
    if directory.read(&user.dn, &chain, &["cn"])?.is_some()
        || directory.read(&group.dn, &member_filter, &["cn"])?.is_some()
    {
        return Ok(Some(true));
    }
    let Some(primary) = primary_group_sid(user) else { return Ok(Some(false)) };
    if group.values("objectSid").any(|sid| sid == primary) {
        return Ok(Some(true));
    }
    let filter = format!("(&(objectSid={}){chain})", escape_filter_value(primary));
    let search = ClientSearch {
        base: domain,
        scope: ClientSearchScope::Subtree,
        filter: &filter,
        attributes: &["cn"],
    };
    Ok(Some(!directory.search(search)?.is_empty()))
}

/// Its SID is the user's with another relative id, which is the last four bytes (MS-DTYP 2.4.2.2).
fn primary_group_sid(user: &ClientEntry) -> Option<Vec<u8>> {
    let (domain, _) = user.values("objectSid").next()?.split_last_chunk::<4>()?;
    Some([domain, &user.text("primaryGroupID")?.parse::<u32>().ok()?.to_le_bytes()].concat())
}

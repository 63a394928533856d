//! Signs operators and administrators in to the Helpdesk and Admin sites, with a directory account that is in one of the role's groups.
//!
//! A wrong password, an unknown name and a missing role get the same answer; only the audit tells them apart. The one exception: a visitor
//! with a role on the other site learns that their password is right.

use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Key;
use crate::locale::text;
use crate::people::permission::Rights;
use crate::people::{self, DirectoryMatch, DirectoryMatches, Person};
use crate::ports::Ports;
use crate::ports::attempt;
use crate::ports::limits::{self, Origin};
use crate::visitor::Form;
use crate::visitor::session::{GroupMark, Staff};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::admin_role::AdministratorGroup;
use passquorum_domain::directory::{AccountStatus, LoginName, UserRecord};
use passquorum_domain::policy::scope::{Belonging, RoleScope};
use passquorum_domain::ports::{DirectoryError, DirectoryReason, PasswordCheck, VaultError};
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::Timestamp;
use std::net::IpAddr;

/// Reads name and password from the form.
pub fn credentials(form: &Form, problems: &mut Problems) -> Option<(LoginName, Password)> {
    let typed = form.text("name").unwrap_or("").trim();
    let name = problems.take("name", LoginName::parse(typed).map_err(|_| text::NAME_INVALID));
    let password = problems.take("password", form.password("password"));
    name.zip(password)
}

/// Checks name, password and role. The attempt is committed as counted before the password is checked. Fails with
/// [`ErrorCode::WrongCredentials`], [`ErrorCode::Locked`] or [`ErrorCode::TooManyRequests`] (with the time in
/// [`Failure::until`]), or with the error that prevented the check.
pub async fn sign_in(
    ports: &Ports,
    site: Site,
    name: &LoginName,
    password: &Password,
    source: IpAddr,
) -> Result<Staff, Failure> {
    sign_in_from(ports, site, name, password, source.into()).await
}

/// The same for an operator whose address a program may have reported.
pub async fn sign_in_from(
    ports: &Ports,
    site: Site,
    name: &LoginName,
    password: &Password,
    source: Origin,
) -> Result<Staff, Failure> {
    limits::count_source(ports, source).await?;
    let config = ports.current_config().await?;
    let note = format!("{name} from {source}");
    let person = people::find(ports, &config, name).await?;
    let matches = match person {
        // Wrong passwords would lock the access account in the domain, and the realm would lose its directory.
        Person::One(matches) if matches.is_access_account(&config) => Err(Refusal::AccessAccount),
        Person::One(matches) => Ok(matches),
        Person::Nobody | Person::Several => Err(Refusal::NoSuchUser),
    };
    let matches = match matches {
        Ok(matches) => matches,
        Err(why) => {
            let counter = counter(ports, site, people::nobody(ports, &config, name)?)?;
            let policy = lockout_of(&config, first_policy(&config));
            let counted = attempt::count(ports, counter, policy, &note).await?;
            counted.decide(ports, false).await?;
            return refuse(ports, site, name, source, why).await;
        }
    };
    let subject = people::subject(ports, matches.guid())?;
    // A guess is enough here: only administrators can correct a scope that cannot be decided, so they must get in.
    let policy = people::likely(&config, &matches).await?;
    let with_role = match_with_role(&config, site, &matches).await?;
    let elsewhere = match with_role {
        Some(_) => None,
        None => match_with_role(&config, other(site), &matches).await?,
    };
    let DirectoryMatch { record, directory } = with_role.or(elsewhere).unwrap_or(&matches.first);
    let policy = lockout_of(&config, policy.map(|policy| policy.id).or(first_policy(&config)));
    let counted = attempt::count(ports, counter(ports, site, subject)?, policy, &note).await?;
    let refusal = match directory.check_password(record, password).await? {
        PasswordCheck::Wrong | PasswordCheck::Barred(_) => Some(Refusal::WrongPassword),
        PasswordCheck::Right if elsewhere.is_some() && is_usable(&matches) => Some(Refusal::OtherSite),
        _ if with_role.is_none() => Some(Refusal::NoRole),
        PasswordCheck::Right if is_usable(&matches) => None,
        PasswordCheck::Right | PasswordCheck::RightButMustChange => Some(Refusal::NotUsable),
    };
    // A right password without a role stays counted: otherwise this form would be an oracle for passwords. A visitor with a role on
    // the other site can learn there that their password is right.
    counted.decide(ports, matches!(refusal, None | Some(Refusal::OtherSite))).await?;
    match refusal {
        None => {
            let groups = match site {
                Site::Admin => Some(marks(ports, &administrator_groups(&config, &matches).await?)?),
                Site::Helpdesk | Site::SelfService => None,
            };
            ports.record(Actor::User(subject), AuditEvent::SignedIn(site), Some(subject), &note).await?;
            let UserRecord { user, display_name, .. } = (**record).clone();
            Ok(Staff { site, user, subject, display_name, groups, password_set: password_set(&matches) })
        }
        Some(why) => refuse(ports, site, name, source, why).await,
    }
}

#[derive(Debug)]
enum Refusal {
    NoSuchUser,
    /// The access account of a connection, whose password is never checked here.
    AccessAccount,
    WrongPassword,
    NoRole,
    /// The password is right, but the role is on the other site.
    OtherSite,
    /// The password is right but has to be changed first, or the account is disabled or expired.
    NotUsable,
}

async fn refuse(
    ports: &Ports,
    site: Site,
    name: &LoginName,
    source: Origin,
    why: Refusal,
) -> Result<Staff, Failure> {
    let note = format!("{name} from {source}: {why:?}");
    ports.record(Actor::Anonymous, AuditEvent::SignInRefused(site), None, &note).await?;
    let failure = Failure::new(ErrorCode::WrongCredentials);
    Err(match (why, site) {
        (Refusal::OtherSite, Site::Helpdesk) => failure.saying(Key("role-on-admin")),
        (Refusal::OtherSite, _) => failure.saying(Key("role-on-helpdesk")),
        _ => failure,
    })
}

/// The other of the two sites with a sign-in.
fn other(site: Site) -> Site {
    if site == Site::Admin { Site::Helpdesk } else { Site::Admin }
}

/// The key under which wrong passwords of a user at one of these sites are counted. It differs from that of Self-Service, where any
/// stranger could lock staff out by wrong answers. This lock only ends by time: the helpdesk cannot end it while its own sign-in is locked.
fn counter(ports: &Ports, site: Site, subject: KeyedHash) -> Result<KeyedHash, VaultError> {
    // Programs of the previous release count both sites together, under the Admin site's key.
    let is_apart = site == Site::Helpdesk && ports.consensus.local().level() >= FeatureLevel::SEVENTH;
    let place: &[u8] =
        if is_apart { b"passquorum helpdesk sign-in: " } else { b"passquorum staff sign-in: " };
    let data = [place, &subject.0].concat();
    ports.vault.keyed_hash(Purpose::Subject, &data)
}

/// The policy whose lockout settings apply to a sign-in. None if the policy has administrators of its own: they could lock others out, or
/// allow endless guesses.
fn lockout_of(config: &RealmConfig, policy: Option<PolicyId>) -> Option<PolicyId> {
    policy.filter(|policy| !config.is_delegated(*policy))
}

fn first_policy(config: &RealmConfig) -> Option<PolicyId> {
    config.policies.first().map(|policy| policy.id)
}

/// The connection through which a user may use a site, if any. Operators of any single policy may use the Helpdesk site.
pub async fn match_with_role<'w>(
    config: &RealmConfig,
    site: Site,
    matches: &'w DirectoryMatches,
) -> Result<Option<&'w DirectoryMatch>, DirectoryError> {
    let scopes: Vec<RoleScope> = match site {
        Site::Admin => config.administrators.iter().map(AdministratorGroup::members).collect(),
        Site::Helpdesk => {
            let of_policies = config.policies.iter().flat_map(|policy| &policy.helpdesk.groups);
            config.helpdesk.iter().chain(of_policies).cloned().collect()
        }
        Site::SelfService => Vec::new(),
    };
    match_in(&scopes, matches).await
}

/// Whether a user may use the Admin or the Helpdesk site.
pub async fn is_staff(config: &RealmConfig, matches: &DirectoryMatches) -> Result<bool, DirectoryError> {
    Ok(match_with_role(config, Site::Admin, matches).await?.is_some()
        || match_with_role(config, Site::Helpdesk, matches).await?.is_some())
}

/// The groups of administrators that a user is in. The search stops at a group with all rights.
async fn administrator_groups<'c>(
    config: &'c RealmConfig,
    matches: &DirectoryMatches,
) -> Result<Vec<&'c AdministratorGroup>, DirectoryError> {
    let (full, limited): (Vec<_>, Vec<_>) =
        config.administrators.iter().partition(|group| group.role.is_full());
    let mut groups = Vec::new();
    for group in full.into_iter().chain(limited) {
        if match_in(&[group.members()], matches).await?.is_some() {
            groups.push(group);
            if group.role.is_full() {
                break;
            }
        }
    }
    Ok(groups)
}

fn marks(ports: &Ports, groups: &[&AdministratorGroup]) -> Result<Vec<GroupMark>, VaultError> {
    groups.iter().take(GroupMark::MOST).map(|group| GroupMark::of(ports, group)).collect()
}

/// The connection through which a user is in one of these groups. A group that no longer exists gives no role, and is no error.
pub async fn match_in<'w>(
    scopes: &[RoleScope],
    matches: &'w DirectoryMatches,
) -> Result<Option<&'w DirectoryMatch>, DirectoryError> {
    for matched in matches.iter() {
        if !membership(scopes, matched).await?.to.is_empty() {
            return Ok(Some(matched));
        }
    }
    Ok(None)
}

/// Whether a user is in one of the denied groups. A denied group that no longer exists keeps everybody out, since its members are unknown.
pub async fn is_kept_out(denied: &[RoleScope], matches: &DirectoryMatches) -> Result<bool, DirectoryError> {
    for matched in matches.iter() {
        let Belonging { to, gone } = membership(denied, matched).await?;
        if !to.is_empty() || !gone.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The groups that a user is in, among those of this connection's domain.
async fn membership(scopes: &[RoleScope], matched: &DirectoryMatch) -> Result<Belonging, DirectoryError> {
    let own = |scope: &&RoleScope| scope.connection == matched.record.user.connection;
    let mut groups: Vec<_> = scopes.iter().filter(own).map(|scope| scope.group.clone()).collect();
    groups.sort();
    groups.dedup();
    if groups.is_empty() {
        return Ok(Belonging::default());
    }
    let belonging = matched.directory.belonging(&matched.record, &groups, &[]).await?;
    for group in &belonging.gone {
        tracing::warn!(%group, "a group that a role names does not exist");
    }
    Ok(belonging)
}

/// Whether the account is active and its password need not be changed first.
fn is_usable(matches: &DirectoryMatches) -> bool {
    let is_out = |matched: &DirectoryMatch| {
        let AccountStatus { disabled, expired, must_change_password, locked: _ } = matched.record.status;
        // A lock in the domain does not count: any stranger could cause one by wrong passwords and so end a session.
        disabled || expired || must_change_password
    };
    !matches.iter().any(is_out)
}

/// Looks up a user who is signed in. Returns none if the account is gone or not usable, or if the password was changed since the sign-in.
pub async fn in_use(
    ports: &Ports,
    config: &RealmConfig,
    staff: &Staff,
) -> Result<Option<DirectoryMatches>, DirectoryError> {
    // A domain controller may lag behind another, so an earlier time is no sign of a change.
    let is_same =
        |matches: &DirectoryMatches| staff.password_set.is_none_or(|at| password_set(matches) <= Some(at));
    Ok(people::matches_of(ports, config, &staff.user)
        .await?
        .filter(|matches| is_usable(matches) && is_same(matches)))
}

/// When the user's password was last set, as far as the queried domain controllers know.
fn password_set(matches: &DirectoryMatches) -> Option<Timestamp> {
    matches.iter().filter_map(|matched| matched.record.password_set).max()
}

/// Whether the directory still supports a session.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SessionCheck {
    /// The account is usable and has a role on the site, with these rights on the Admin site.
    Role(Rights),
    /// The account is no longer usable or has no role any more.
    Ended,
    /// The directory does not answer.
    Unknown,
}

/// Asks the directory whether the session is still valid. Any answer other than a role ends it.
pub async fn check_session(ports: &Ports, config: &RealmConfig, staff: &Staff) -> SessionCheck {
    let asked = async {
        let Some(matches) = in_use(ports, config, staff).await? else { return Ok(SessionCheck::Ended) };
        let rights = match staff.site {
            Site::Admin => Some(Rights::of(administrator_groups(config, &matches).await?)),
            site => match_with_role(config, site, &matches).await?.map(|_| Rights::default()),
        };
        let is_role = |rights: &Rights| staff.site != Site::Admin || !rights.is_none();
        Ok(rights.filter(is_role).map_or(SessionCheck::Ended, SessionCheck::Role))
    };
    asked.await.unwrap_or_else(|DirectoryError { reason, .. }| {
        let goes_on = cannot_be_asked(reason);
        tracing::warn!(%reason, goes_on, "cannot check the roles of a signed-in operator");
        if goes_on { SessionCheck::Unknown } else { SessionCheck::Ended }
    })
}

/// The rights of a signed-in administrator, by their present groups. If the directory does not answer, the groups of the sign-in count
/// until the session ends: administrators are needed most during an outage of the domain, and only they can correct a changed access
/// account or certificate authority.
pub async fn rights(ports: &Ports, config: &RealmConfig, staff: &Staff) -> Result<Rights, Failure> {
    rights_on(ports, config, staff, check_session(ports, config, staff).await)
}

/// The same, if the directory was asked already.
pub fn rights_on(
    ports: &Ports,
    config: &RealmConfig,
    staff: &Staff,
    check: SessionCheck,
) -> Result<Rights, Failure> {
    Ok(match check {
        SessionCheck::Role(rights) => rights,
        SessionCheck::Ended => Rights::default(),
        SessionCheck::Unknown => rights_at_sign_in(ports, config, staff)?,
    })
}

/// The rights by the groups of the sign-in.
fn rights_at_sign_in(ports: &Ports, config: &RealmConfig, staff: &Staff) -> Result<Rights, VaultError> {
    let Some(marks) = &staff.groups else {
        let has_roles = config.administrators.iter().any(|group| !group.role.is_full());
        return Ok(if has_roles { Rights::default() } else { Rights::full() });
    };
    let mut groups = Vec::new();
    for group in &config.administrators {
        if marks.contains(&GroupMark::of(ports, group)?) {
            groups.push(group);
        }
    }
    Ok(Rights::of(groups))
}

fn cannot_be_asked(reason: DirectoryReason) -> bool {
    use DirectoryReason as Reason;
    match reason {
        Reason::Unreachable
        | Reason::NoTls
        | Reason::UntrustedCertificate
        | Reason::CertificateOfOther
        | Reason::CertificateOutdated
        | Reason::ReadOnly
        | Reason::BindRefused
        | Reason::NoAnswer => true,
        Reason::AccessDenied
        | Reason::PasswordPolicy
        | Reason::WrongPassword
        | Reason::AccountLocked
        | Reason::AccountDisabled
        | Reason::AccountExpired
        | Reason::NeverDemanded
        | Reason::NotFound
        | Reason::Ambiguous
        | Reason::Changed
        | Reason::ForeignValue
        | Reason::TooLarge
        | Reason::Refused => false,
    }
}

//! The sign-in with a directory account's name and password.
//!
//! A wrong password, an unknown name, a missing role and a user who has to use single sign-on get the same answer; only the audit tells
//! them apart. The one exception: a visitor with a role on the other site learns that their password is right.

use super::{Admission, Identified, Refusal, admit, counter, is_usable, lockout_policy, refused};
use crate::attempt::limits;
use crate::attempt::limits::Origin;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, text};
use crate::ports::Ports;
use crate::users::roles::Member;
use crate::users::{DirectoryMatch, UserMatch};
use crate::visitor::Form;
use crate::visitor::session::SignInMethod;
use crate::{attempt, users};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::LoginName;
use passquorum_domain::ports::PasswordCheck;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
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
) -> Result<Admission, Failure> {
    sign_in_from(ports, site, name, password, source.into()).await
}

/// The same for an operator whose address a program may have reported.
pub async fn sign_in_from(
    ports: &Ports,
    site: Site,
    name: &LoginName,
    password: &Password,
    source: Origin,
) -> Result<Admission, Failure> {
    limits::count_source(ports, source).await?;
    let config = ports.current_config().await?;
    let note = format!("{name} from {source}");
    let person = users::find(ports, &config, name).await?;
    let matches = match person {
        // Wrong passwords would lock the access account in the domain, and the realm would lose its directory.
        UserMatch::One(matches) if matches.is_access_account(&config) => Err(Refusal::AccessAccount),
        UserMatch::One(matches) => Ok(matches),
        UserMatch::Nobody | UserMatch::Several => Err(Refusal::NoSuchUser),
    };
    let member = match matches {
        Ok(matches) => Member { matches, claimed: None },
        Err(why) => {
            let counter = counter(ports, site, users::nobody(ports, &config, name)?)?;
            let counted = attempt::count(ports, counter, lockout_policy(&config, None).await?, &note).await?;
            counted.decide(ports, false).await?;
            return Err(refuse(ports, site, &note, why).await);
        }
    };
    let (matches, settings) = (&member.matches, &config.general.factors.staff);
    let subject = users::subject(ports, matches.guid())?;
    let policy = lockout_policy(&config, Some(matches)).await?;
    let with_role = member.with_role(&config, site).await?;
    let elsewhere = match with_role {
        Some(_) => None,
        None => member.with_role(&config, other(site)).await?,
    };
    let is_barred = settings.single_sign_on_only && !member.is_in(&settings.emergency).await?;
    let DirectoryMatch { record, directory } = with_role.or(elsewhere).unwrap_or(&matches.first);
    let counted = attempt::count(ports, counter(ports, site, subject)?, policy, &note).await?;
    let refusal = if is_barred {
        Some(Refusal::SingleSignOnOnly)
    } else {
        match directory.check_password(record, password).await? {
            PasswordCheck::Wrong | PasswordCheck::Barred(_) => Some(Refusal::WrongPassword),
            PasswordCheck::Right if elsewhere.is_some() && is_usable(matches) => Some(Refusal::OtherSite),
            _ if with_role.is_none() => Some(Refusal::NoRole),
            PasswordCheck::Right if is_usable(matches) => None,
            PasswordCheck::Right | PasswordCheck::RightButMustChange => Some(Refusal::NotUsable),
        }
    };
    // A right password without a role stays counted: otherwise this form would be an oracle for passwords. A visitor with a role on
    // the other site can learn there that their password is right.
    counted.decide(ports, matches!(refusal, None | Some(Refusal::OtherSite))).await?;
    if let Some(why) = refusal {
        return Err(refuse(ports, site, &note, why).await);
    }
    let way = if settings.single_sign_on_only { SignInMethod::Emergency } else { SignInMethod::Password };
    let identified = Identified { name: name.to_string(), matches: member.matches, way, claimed: None };
    admit(ports, &config, site, identified, source).await
}

async fn refuse(ports: &Ports, site: Site, note: &str, why: Refusal) -> Failure {
    let failure = Failure::new(ErrorCode::WrongCredentials);
    let failure = match (&why, site) {
        (Refusal::OtherSite, Site::Helpdesk) => failure.saying(Key("role-on-admin")),
        (Refusal::OtherSite, _) => failure.saying(Key("role-on-helpdesk")),
        _ => failure,
    };
    refused(ports, site, &format!("{note}: {why:?}"), failure).await
}

/// The other of the two sites with a sign-in.
fn other(site: Site) -> Site {
    if site == Site::Admin { Site::Helpdesk } else { Site::Admin }
}

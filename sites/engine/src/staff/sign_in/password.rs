//! The sign-in with a directory account's name and password.
//!
//! A wrong password, an unknown name, a missing role and a user who has to use single sign-on get the same answer; only the audit tells
//! them apart. The one exception: a visitor with a role on the other site learns that their password is right.

use super::{
    IdentifiedUser, SignInDecision, SignInRefusal, admit, claimant, is_usable, lockout_policy, refused,
};
use crate::app::App;
use crate::attempt::{AttemptIds, Claimant, UncountedAttempt, limits};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::staff_passcode;
use crate::methods::{DialogueState, IdentityClaim};
use crate::ports::Ports;
use crate::users;
use crate::users::roles::GroupMember;
use crate::users::{DirectoryMatch, UserMatch};
use crate::visitor::session::SignInMethod;
use crate::visitor::{FormData, Visitor};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::ports::{PasswordCheck, fresh_uuid};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use zeroize::Zeroizing;

/// What the form of the sign-in holds.
pub struct SignInCredentials {
    name: LoginName,
    password: Password,
    /// An administrator's passcode, which turns the user's methods on again.
    passcode: Option<Zeroizing<String>>,
}

pub fn credentials(form: &FormData, problems: &mut FieldErrors) -> Option<SignInCredentials> {
    let typed = form.text("name").unwrap_or("").trim();
    let name = problems.take("name", LoginName::parse(typed).map_err(|_| text::NAME_INVALID));
    let password = problems.take("password", form.password("password"));
    let passcode = form.text(staff_passcode::PASSCODE_FIELD).filter(|typed| !typed.trim().is_empty());
    let passcode = passcode.map(|typed| Zeroizing::new(typed.to_owned()));
    Some(SignInCredentials { name: name?, password: password?, passcode })
}

/// Checks name, password and role. The attempt is committed as counted before the password is checked. Fails with
/// [`ErrorCode::WrongCredentials`], [`ErrorCode::Locked`] or [`ErrorCode::TooManyRequests`] (with the time in
/// [`AppError::until`]), or with the error that prevented the check.
pub async fn sign_in(
    app: &App,
    visitor: &Visitor,
    site: Site,
    SignInCredentials { name, password, passcode }: &SignInCredentials,
) -> Result<SignInDecision, AppError> {
    let ports = &app.ports;
    let source = visitor.origin();
    let from_source = limits::count_source(ports, source).await?;
    let config = ports.current_config().await?;
    let note = format!("{name} from {source}");
    let person = users::find_staff(ports, &config, name).await?;
    let matches = match person {
        // Wrong passwords would lock the access account in the domain, and the realm would lose its directory.
        UserMatch::One(matches) if matches.is_access_account(&config) => Err(SignInRefusal::AccessAccount),
        UserMatch::One(matches) => Ok(matches),
        UserMatch::NotFound | UserMatch::Ambiguous => Err(SignInRefusal::NoSuchUser),
    };
    let (subject, user) = match &matches {
        Ok(matches) => (users::subject(ports, matches.user())?, Some(&matches.first.record.user)),
        Err(_) => (users::nobody(ports, &config, name)?, None),
    };
    let policy = match &matches {
        Ok(matches) => lockout_policy(&config, matches).await?,
        Err(_) => users::DecoyUser::new(ports, &config, name)?.sign_in_policy(),
    };
    let claimant = claimant(ports, visitor, site, fresh_uuid(&*ports.entropy), subject, policy)?;
    let user = user.cloned();
    let claim = passcode_claim(app, &config, visitor, claimant, user.as_ref(), &note);
    let passcode = passcode
        .as_ref()
        .map(|typed| PasscodeText::parse(typed).map_err(|_| wrong_passcode()))
        .transpose()?;
    let claimant = match &passcode {
        Some(typed) => staff_passcode::verify(&claim, typed).await?.ok_or_else(wrong_passcode)?,
        None => claimant,
    };
    let method = Some(GuessableMethod::Password);
    let attempt = UncountedAttempt { app, config: &config, claimant, method, operator: None, note: &note };
    let count = attempt.count(AttemptIds::fresh(ports), Some(from_source));
    let member = match matches {
        Ok(matches) => GroupMember { matches, claimed: None },
        Err(why) => {
            count.await?.decide(ports, false).await?;
            return Err(refuse(ports, site, &note, why).await);
        }
    };
    let matches = &member.matches;
    let settings = &config.general.factors.staff;
    let with_role = member.with_role(&config, site).await?;
    let elsewhere = match with_role {
        Some(_) => None,
        None => member.with_role(&config, other(site)).await?,
    };
    let is_barred = settings.single_sign_on_only && !member.is_in(&settings.emergency).await?;
    let DirectoryMatch { record, directory } = with_role.or(elsewhere).unwrap_or(&matches.first);
    let counted = count.await?;
    let refusal = if is_barred {
        Some(SignInRefusal::SingleSignOnOnly)
    } else {
        match directory.check_password(record, password).await? {
            PasswordCheck::Wrong | PasswordCheck::Barred(_) => Some(SignInRefusal::WrongPassword),
            PasswordCheck::Right if elsewhere.is_some() && is_usable(matches) => {
                Some(SignInRefusal::OtherSite)
            }
            _ if with_role.is_none() => Some(SignInRefusal::NoRole),
            PasswordCheck::Right if is_usable(matches) => None,
            PasswordCheck::Right | PasswordCheck::RightButMustChange => Some(SignInRefusal::NotUsable),
        }
    };
    // A right password without a role stays counted: otherwise this form would be an oracle for passwords. A visitor with a role on
    // the other site can learn there that their password is right.
    counted.decide(ports, matches!(refusal, None | Some(SignInRefusal::OtherSite))).await?;
    if let Some(why) = refusal {
        return Err(refuse(ports, site, &note, why).await);
    }
    if let Some(typed) = &passcode
        && !staff_passcode::spend(&claim, typed).await?
    {
        return Err(wrong_passcode());
    }
    let way = if settings.single_sign_on_only { SignInMethod::Emergency } else { SignInMethod::Password };
    let identified = IdentifiedUser { name: name.to_string(), matches: member.matches, way, claimed: None };
    admit(ports, &config, site, identified, source).await
}

fn passcode_claim<'a>(
    app: &'a App,
    config: &'a RealmConfig,
    visitor: &Visitor,
    claimant: Claimant,
    user: Option<&'a UserRef>,
    note: &str,
) -> IdentityClaim<'a> {
    IdentityClaim {
        app,
        config,
        user,
        subject: claimant.subject,
        is_stranger: true,
        session: format!("sign-in {} with a passcode", claimant.dialogue),
        expires: app.ports.now(),
        position: DialogueState::default(),
        claimant,
        operator: None,
        origin: visitor.origin(),
        request: visitor.request(),
        note: format!("{note}: passcode"),
        texts: Texts::english(),
    }
}

fn wrong_passcode() -> AppError {
    AppError::new(ErrorCode::WrongCredentials).saying(text::WRONG_PASSCODE)
}

async fn refuse(ports: &Ports, site: Site, note: &str, why: SignInRefusal) -> AppError {
    let failure = AppError::new(ErrorCode::WrongCredentials);
    let failure = match (&why, site) {
        (SignInRefusal::OtherSite, Site::Helpdesk) => failure.saying(MessageKey("role-on-admin")),
        (SignInRefusal::OtherSite, _) => failure.saying(MessageKey("role-on-helpdesk")),
        _ => failure,
    };
    refused(ports, site, &format!("{note}: {why:?}"), failure).await
}

/// The other of the two sites with a sign-in.
fn other(site: Site) -> Site {
    if site == Site::Admin { Site::Helpdesk } else { Site::Admin }
}

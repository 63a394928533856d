//! The sign-in with a directory account's name and password.
//!
//! A wrong password, an unknown name, a missing role and a user who has to use single sign-on get the same answer; only the audit tells
//! them apart. The one exception: a visitor with a role on the other site learns that their password is right.

use super::{
    IdentifiedUser, SignInDecision, SignInRefusal, authorize, is_usable, lockout_policy, record_refusal,
    sign_in_claimant,
};
use crate::app::App;
use crate::attempt::{AttemptIds, Claimant, UncountedAttempt, failure, limits};
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::staff_passcode;
use crate::methods::{DialogueState, IdentityClaim};
use crate::ports::Ports;
use crate::users;
use crate::users::current_password;
use crate::users::roles::GroupMember;
use crate::users::{DirectoryMatch, UserMatch};
use crate::visitor::session::SignInMethod;
use crate::visitor::{FormData, Visitor};
use futures::future::join;
use passquorum_domain::authentication::method_attempt::{GuessableMethod, NameKeys};
use passquorum_domain::authentication::passcode::PasscodeText;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::ports::{BarredReason, PasswordCheck, random_uuid};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use zeroize::Zeroizing;

/// What the form of the sign-in holds.
pub struct SignInCredentials {
    name: LoginName,
    password: Password,
    /// An administrator's passcode, which turns the user's methods on again and lets them register one.
    passcode: Option<Zeroizing<String>>,
}

pub fn parse_credentials(form: &FormData, errors: &mut FieldErrors) -> Option<SignInCredentials> {
    let input = form.text("name").unwrap_or("").trim();
    let name = errors.check("name", LoginName::parse(input).map_err(|_| text::NAME_INVALID));
    let password = errors.check("password", form.password("password"));
    let passcode = form.text(staff_passcode::PASSCODE_FIELD).filter(|input| !input.trim().is_empty());
    let passcode = passcode.map(|input| Zeroizing::new(input.to_owned()));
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
    let (source_count, config) = join(limits::count_source(ports, source), ports.current_config()).await;
    let (source_count, config) = (source_count?, config?);
    let note = AuditNote::sign_in(name, source);
    let lookup = users::find_staff(ports, &config, name).await?;
    let matches = match lookup {
        // Wrong passwords would lock the access account in the domain, and the realm would lose its directory.
        UserMatch::One(matches) if matches.is_access_account(&config) => Err(SignInRefusal::AccessAccount),
        UserMatch::One(matches) => Ok(matches),
        UserMatch::NotFound | UserMatch::Ambiguous => Err(SignInRefusal::NoSuchUser),
    };
    let (subject, user) = match &matches {
        Ok(matches) => (users::subject(ports, matches.user())?, Some(&matches.first.record.user)),
        Err(_) => (users::decoy_subject(ports, &config, name)?, None),
    };
    let policy = match &matches {
        Ok(matches) => lockout_policy(&config, matches).await?,
        Err(_) => users::DecoyUser::new(ports, &config, name)?.sign_in_policy(),
    };
    let typed = users::decoy_subject(ports, &config, name)?;
    let claimant = Claimant {
        name: Some(NameKeys { subject: typed, counter: super::counter_key(ports, site, typed)? }),
        ..sign_in_claimant(ports, &config, visitor, site, random_uuid(&*ports.entropy), subject, policy)?
    };
    let user = user.cloned();
    let claim = passcode_claim(app, &config, visitor, claimant, user.as_ref(), &note);
    let passcode = passcode
        .as_ref()
        .map(|passcode| PasscodeText::parse(passcode).map_err(|_| wrong_passcode_error()))
        .transpose()?;
    let claimant = match &passcode {
        Some(passcode) => staff_passcode::verify(&claim, passcode).await?.ok_or_else(wrong_passcode_error)?,
        None => claimant,
    };
    let method = Some(GuessableMethod::Password);
    let attempt = UncountedAttempt { app, config: &config, claimant, method, operator: None, note: &note };
    let count = attempt.count(AttemptIds::random(ports), Some(source_count));
    let detail = failure::detail(&note, &[failure::PASSWORD, failure::REFUSED]);
    let member = match matches {
        Ok(matches) => GroupMember { matches, claimed_groups: None },
        Err(refusal) => {
            count.await?.commit_result(ports, Some(detail)).await?;
            return Err(refuse(ports, site, &note, refusal).await);
        }
    };
    let matches = &member.matches;
    let settings = &config.general.factors.staff;
    let role_match = member.find_role_match(&config, site).await?;
    let other_site_match = match role_match {
        Some(_) => None,
        None => member.find_role_match(&config, other_site(site)).await?,
    };
    let is_barred = settings.single_sign_on_only && !member.is_in(&settings.emergency).await?;
    let DirectoryMatch { record, directory } = role_match.or(other_site_match).unwrap_or(&matches.first);
    let attempt = count.await?;
    // For every account: an unknown name waits for the other domains too, and gets no error page.
    let may_bind = users::is_served_or_staff(&config, matches).await.unwrap_or(true);
    let mut password_doubted_until = None;
    let refusal = if attempt.admit(Some(record)).is_none() {
        Some(SignInRefusal::NotUsable)
    } else if is_barred {
        Some(SignInRefusal::SingleSignOnOnly)
    } else if !may_bind {
        // The limit of attempts ignores this account's PSO, so guesses could lock it in the domain.
        Some(SignInRefusal::NoRole)
    } else {
        let check = current_password::check(ports, &config, &**directory, record, password).await;
        password_doubted_until = check.as_ref().ok().and_then(|(_, until)| *until);
        match check.map(|(check, _)| check) {
            // An unknown name gets no bind, so an error page would show that this one exists.
            Err(error) if error.is_server_trouble() => Some(SignInRefusal::DirectoryTrouble),
            Err(error) => return Err(error.into()),
            Ok(PasswordCheck::Wrong) => Some(SignInRefusal::WrongPassword),
            Ok(PasswordCheck::RightButRestricted | PasswordCheck::Barred(BarredReason::Restricted)) => {
                Some(SignInRefusal::LogonRestricted)
            }
            Ok(PasswordCheck::Barred(_)) => Some(SignInRefusal::NotUsable),
            Ok(PasswordCheck::Right) if other_site_match.is_some() && is_usable(matches) => {
                Some(SignInRefusal::OtherSite)
            }
            Ok(_) if role_match.is_none() => Some(SignInRefusal::NoRole),
            Ok(PasswordCheck::Right) if is_usable(matches) => None,
            Ok(PasswordCheck::Right | PasswordCheck::RightButMustChange) => Some(SignInRefusal::NotUsable),
        }
    };
    // A right password without a role stays counted: otherwise this form would be an oracle for passwords. A visitor with a role on
    // the other site can learn there that their password is right.
    let is_correct = matches!(refusal, None | Some(SignInRefusal::OtherSite));
    attempt.commit_result(ports, (!is_correct).then_some(detail)).await?;
    if let Some(refusal) = refusal {
        return Err(refuse(ports, site, &note, refusal).await);
    }
    if let Some(passcode) = &passcode
        && !staff_passcode::consume(&claim, passcode).await?
    {
        return Err(wrong_passcode_error());
    }
    let sign_in_method =
        if settings.single_sign_on_only { SignInMethod::Emergency } else { SignInMethod::Password };
    let identified = IdentifiedUser {
        name: name.to_string(),
        matches: member.matches,
        method: sign_in_method,
        claimed_groups: None,
    };
    let mut decision = authorize(ports, &config, site, identified, source).await?;
    if let SignInDecision::Pending(pending) = &mut decision {
        pending.has_used_passcode = passcode.is_some();
        pending.is_password_doubted = password_doubted_until.is_some();
    }
    Ok(decision)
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
        is_unverified: true,
        session: format!("sign-in {} with a passcode", claimant.dialogue),
        expires: app.ports.now(),
        position: DialogueState::default(),
        claimant,
        operator: None,
        origin: visitor.origin(),
        request: visitor.request_id(),
        note: format!("{note}: passcode"),
        texts: Texts::english(),
    }
}

fn wrong_passcode_error() -> AppError {
    AppError::new(ErrorCode::WrongCredentials).with_message(text::WRONG_PASSCODE)
}

async fn refuse(ports: &Ports, site: Site, note: &str, refusal: SignInRefusal) -> AppError {
    let error = AppError::new(ErrorCode::WrongCredentials);
    let error = match (&refusal, site) {
        (SignInRefusal::OtherSite, Site::Helpdesk) => error.with_message(MessageKey("role-on-admin")),
        (SignInRefusal::OtherSite, _) => error.with_message(MessageKey("role-on-helpdesk")),
        _ => error,
    };
    record_refusal(ports, site, &format!("{note}: {}", refusal.as_str()), error).await
}

/// The other of the two sites with a sign-in.
fn other_site(site: Site) -> Site {
    if site == Site::Admin { Site::Helpdesk } else { Site::Admin }
}

//! The dialog of offline reset, and Windows' cached logons behind the core's trait.

use super::platform;
use passquorum_client::ClientContext;
use passquorum_client::language::UserLanguage;
use passquorum_client::offline::{
    CachedLogon, CachedLogons, ChallengePrompt, DialogStep, LogonError, OfflineResetError,
};
use passquorum_client::principal_names::PrincipalNames;
use passquorum_client::texts::Text;
use passquorum_win32::form::{DialogField, DialogForm, DialogLine};
use passquorum_win32::logons::{self, WindowsUser};
use passquorum_win32::{computer, policy};
use std::io;
use std::time::Duration;
use zeroize::Zeroizing;

/// As long as a challenge is open: the user is busy with the phone meanwhile.
const IDLE_TIMEOUT: Duration = Duration::from_mins(30);

struct WindowsLogonCache {
    users: Vec<WindowsUser>,
    principal_names: PrincipalNames,
}

impl WindowsLogonCache {
    /// Takes `name`, `DOMAIN\name`, a UPN that a sync has noted, and else `name@suffix`. A name that fits two users is neither's.
    fn named(&self, typed: &str) -> Option<&WindowsUser> {
        let typed = typed.trim().to_lowercase();
        let has_upn = |user: &WindowsUser| {
            self.principal_names.get(&user.guid).is_some_and(|upn| upn.to_lowercase() == typed)
        };
        let is_upn = self.users.iter().any(has_upn);
        let (domain, name) = match typed.split_once('\\') {
            Some((domain, name)) => (Some(domain), name),
            None => (None, typed.split('@').next()?),
        };
        let has_name = |user: &WindowsUser| {
            user.name.to_lowercase() == name
                && domain.is_none_or(|domain| user.domain.to_lowercase() == domain)
        };
        let mut fitting =
            self.users.iter().filter(|user| if is_upn { has_upn(user) } else { has_name(user) });
        fitting.next().filter(|_| fitting.next().is_none())
    }
}

impl CachedLogons for WindowsLogonCache {
    fn find(&mut self, user: &str) -> Result<CachedLogon, LogonError> {
        Ok(match self.named(user) {
            None => CachedLogon::Unknown,
            Some(WindowsUser { not_cached: Some(_), .. }) => CachedLogon::Unusable,
            Some(user) => CachedLogon::Usable(user.guid),
        })
    }

    fn replace(&mut self, user: &str, password: &str) -> Result<(), LogonError> {
        let user = self.named(user).ok_or_else(|| LogonError("the user has no profile here".into()))?;
        logons::change_cached_password(user, password).map_err(|error| LogonError(error.to_string()))
    }
}

struct ResetDialog {
    title: String,
    language: UserLanguage,
}

/// `sid` is that of the user whose tile had the link.
pub(super) fn run(sid: Option<&str>) -> io::Result<()> {
    let mut settings = policy::read().0;
    let language = policy::language();
    // The response proves a reset, not that the user is at the computer.
    settings.offline_reset &= !computer::is_remote_session();
    let dialog = ResetDialog { title: settings.offline_text(&language).to_owned(), language };
    let last = platform::with_client(&settings, "offline", |client| {
        dialog.converse(client, sid).inspect_err(|error| client.log.error(error))
    });
    let text = match &last {
        Ok(None) => return Ok(()),
        Ok(Some(Ok(()))) => Text::Done.of(&dialog.language).to_owned(),
        Ok(Some(Err(refused))) => refused.text(&dialog.language),
        Err(_) => Text::Broken.of(&dialog.language).to_owned(),
    };
    DialogForm { cancel: None, ..dialog.form(vec![DialogLine::Text(text)]) }.ask(IDLE_TIMEOUT)?;
    last.map(drop)
}

impl ResetDialog {
    /// `None` if the user cancels.
    fn converse(
        &self,
        client: ClientContext<'_>,
        sid: Option<&str>,
    ) -> io::Result<Option<Result<(), OfflineResetError>>> {
        let principal_names =
            client.principal_names().inspect_err(|error| client.log.warning(error)).unwrap_or_default();
        let logons = &mut WindowsLogonCache { users: logons::users(), principal_names };
        let known = logons.users.iter().find(|user| Some(user.sid.as_str()) == sid);
        let mut user = known.map(|user| format!(r"{}\{}", user.domain, user.name)).unwrap_or_default();
        let mut refused: Option<OfflineResetError> = None;
        let mut response = None;
        let mut next = None;
        loop {
            let problem = refused.take().map(|refused| match refused {
                OfflineResetError::NeverLoggedOn if user.contains('@') => {
                    Text::UnknownAddress.of(&self.language).to_owned()
                }
                refused => refused.text(&self.language),
            });
            let form = self.form(problem.into_iter().map(DialogLine::Problem).collect());
            let step = match (next, response) {
                (None, _) => {
                    let Some(typed) = self.ask(form, Text::AskUser, &user)? else { return Ok(None) };
                    user = typed.trim().to_owned();
                    Ok(DialogStep::Begin)
                }
                (Some(DialogStep::PromptPassword), Some(response)) => {
                    let Some(password) = self.ask(form, Text::AskPassword, "")? else { return Ok(None) };
                    client.finish(logons, &user, response, &password).map(|()| DialogStep::Stop)
                }
                _ => match client.begin(logons, &user) {
                    Ok(prompt) => {
                        let form = self.with_prompt(form, &prompt);
                        let Some(typed) = self.ask(form, Text::AskResponse, "")? else { return Ok(None) };
                        client.check(logons, &user, &typed).map(|checked| {
                            response = Some(checked);
                            DialogStep::PromptPassword
                        })
                    }
                    Err(refused) => Err(refused),
                },
            };
            (next, refused) = match step {
                Ok(DialogStep::Stop) => return Ok(Some(Ok(()))),
                Ok(next) => (Some(next), None),
                Err(OfflineResetError::NeverLoggedOn) => (None, Some(OfflineResetError::NeverLoggedOn)),
                Err(refused) if refused.next() == DialogStep::Stop => return Ok(Some(Err(refused))),
                Err(refused) => (Some(refused.next()), Some(refused)),
            };
        }
    }

    fn form(&self, lines: Vec<DialogLine>) -> DialogForm {
        DialogForm {
            title: self.title.clone(),
            is_right_to_left: self.language.is_right_to_left(),
            lines,
            qr: None,
            field: None,
            confirm: Text::Continue.of(&self.language).to_owned(),
            cancel: Some(Text::Cancel.of(&self.language).to_owned()),
        }
    }

    fn with_prompt(&self, mut form: DialogForm, prompt: &ChallengePrompt) -> DialogForm {
        let text = |text: Text| DialogLine::Text(text.with(&self.language, "").trim().to_owned());
        form.lines.push(text(Text::OpenUnknown));
        form.lines.extend(prompt.address.clone().map(DialogLine::Address));
        form.lines.extend(prompt.qr.as_ref().map(|_| text(Text::Scan)));
        form.lines.extend([
            text(Text::Computer),
            DialogLine::Code(prompt.computer.clone()),
            text(Text::Challenge),
            DialogLine::Code(prompt.challenge.to_string()),
            DialogLine::Text(Text::MinutesLeft.with(&self.language, prompt.seconds_left.div_ceil(60))),
        ]);
        DialogForm { qr: prompt.qr.as_ref().map(|qr| qr.rows().to_vec()), ..form }
    }

    fn ask(&self, form: DialogForm, label: Text, value: &str) -> io::Result<Option<Zeroizing<String>>> {
        let is_secret = label == Text::AskPassword;
        let field =
            DialogField { label: label.of(&self.language).to_owned(), value: value.to_owned(), is_secret };
        DialogForm { field: Some(field), ..form }.ask(IDLE_TIMEOUT)
    }
}

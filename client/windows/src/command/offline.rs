//! The dialog of offline reset, and Windows' cached logons behind the core's trait.

use super::machine;
use passquorum_client::Client;
use passquorum_client::language::Language;
use passquorum_client::offline::{CachedLogon, CachedLogons, LogonError, Next, Prompt, Refused};
use passquorum_client::principal_names::PrincipalNames;
use passquorum_client::texts::Text;
use passquorum_win32::form::{Field, Form, Line};
use passquorum_win32::logons::{self, User};
use passquorum_win32::{computer, policy};
use std::io;
use std::time::Duration;
use zeroize::Zeroizing;

/// As long as a challenge is open: the user is busy with the phone meanwhile.
const IDLE: Duration = Duration::from_mins(30);

struct Logons {
    users: Vec<User>,
    principal_names: PrincipalNames,
}

impl Logons {
    /// Takes `name`, `DOMAIN\name`, a UPN that a sync has noted, and else `name@suffix`. A name that fits two users is neither's.
    fn named(&self, typed: &str) -> Option<&User> {
        let typed = typed.trim().to_lowercase();
        let has_upn =
            |user: &User| self.principal_names.get(&user.guid).is_some_and(|upn| upn.to_lowercase() == typed);
        let is_upn = self.users.iter().any(has_upn);
        let (domain, name) = match typed.split_once('\\') {
            Some((domain, name)) => (Some(domain), name),
            None => (None, typed.split('@').next()?),
        };
        let has_name = |user: &User| {
            user.name.to_lowercase() == name
                && domain.is_none_or(|domain| user.domain.to_lowercase() == domain)
        };
        let mut fitting =
            self.users.iter().filter(|user| if is_upn { has_upn(user) } else { has_name(user) });
        fitting.next().filter(|_| fitting.next().is_none())
    }
}

impl CachedLogons for Logons {
    fn find(&mut self, user: &str) -> Result<CachedLogon, LogonError> {
        Ok(match self.named(user) {
            None => CachedLogon::Unknown,
            Some(User { not_cached: Some(_), .. }) => CachedLogon::Unusable,
            Some(user) => CachedLogon::Usable(user.guid),
        })
    }

    fn replace(&mut self, user: &str, password: &str) -> Result<(), LogonError> {
        let user = self.named(user).ok_or_else(|| LogonError("the user has no profile here".into()))?;
        logons::change_cached_password(user, password).map_err(|error| LogonError(error.to_string()))
    }
}

struct Dialog {
    title: String,
    language: Language,
}

/// `sid` is that of the user whose tile had the link.
pub(super) fn run(sid: Option<&str>) -> io::Result<()> {
    let mut settings = policy::read().0;
    let language = policy::language();
    // The response proves a reset, not that the user is at the computer.
    settings.offline_reset &= !computer::is_remote_session();
    let dialog = Dialog { title: settings.offline_text(&language).to_owned(), language };
    let last = machine::with_client(&settings, "offline", |client| {
        dialog.converse(client, sid).inspect_err(|error| client.log.error(error))
    });
    let text = match &last {
        Ok(None) => return Ok(()),
        Ok(Some(Ok(()))) => Text::Done.of(&dialog.language).to_owned(),
        Ok(Some(Err(refused))) => refused.text(&dialog.language),
        Err(_) => Text::Broken.of(&dialog.language).to_owned(),
    };
    Form { cancel: None, ..dialog.form(vec![Line::Text(text)]) }.ask(IDLE)?;
    last.map(drop)
}

impl Dialog {
    /// `None` if the user cancels.
    fn converse(&self, client: Client<'_>, sid: Option<&str>) -> io::Result<Option<Result<(), Refused>>> {
        let principal_names =
            client.principal_names().inspect_err(|error| client.log.warning(error)).unwrap_or_default();
        let logons = &mut Logons { users: logons::users(), principal_names };
        let known = logons.users.iter().find(|user| Some(user.sid.as_str()) == sid);
        let mut user = known.map(|user| format!(r"{}\{}", user.domain, user.name)).unwrap_or_default();
        let mut refused: Option<Refused> = None;
        let mut response = None;
        let mut next = None;
        loop {
            let problem = refused.take().map(|refused| match refused {
                Refused::NeverLoggedOn if user.contains('@') => {
                    Text::UnknownAddress.of(&self.language).to_owned()
                }
                refused => refused.text(&self.language),
            });
            let form = self.form(problem.into_iter().map(Line::Problem).collect());
            let step = match (next, response) {
                (None, _) => {
                    let Some(typed) = self.ask(form, Text::AskUser, &user)? else { return Ok(None) };
                    user = typed.trim().to_owned();
                    Ok(Next::Begin)
                }
                (Some(Next::AskPassword), Some(response)) => {
                    let Some(password) = self.ask(form, Text::AskPassword, "")? else { return Ok(None) };
                    client.finish(logons, &user, response, &password).map(|()| Next::Stop)
                }
                _ => match client.begin(logons, &user) {
                    Ok(prompt) => {
                        let form = self.with_prompt(form, &prompt);
                        let Some(typed) = self.ask(form, Text::AskResponse, "")? else { return Ok(None) };
                        client.check(logons, &user, &typed).map(|checked| {
                            response = Some(checked);
                            Next::AskPassword
                        })
                    }
                    Err(refused) => Err(refused),
                },
            };
            (next, refused) = match step {
                Ok(Next::Stop) => return Ok(Some(Ok(()))),
                Ok(next) => (Some(next), None),
                Err(Refused::NeverLoggedOn) => (None, Some(Refused::NeverLoggedOn)),
                Err(refused) if refused.next() == Next::Stop => return Ok(Some(Err(refused))),
                Err(refused) => (Some(refused.next()), Some(refused)),
            };
        }
    }

    fn form(&self, lines: Vec<Line>) -> Form {
        Form {
            title: self.title.clone(),
            is_right_to_left: self.language.is_right_to_left(),
            lines,
            qr: None,
            field: None,
            confirm: Text::Continue.of(&self.language).to_owned(),
            cancel: Some(Text::Cancel.of(&self.language).to_owned()),
        }
    }

    fn with_prompt(&self, mut form: Form, prompt: &Prompt) -> Form {
        let text = |text: Text| Line::Text(text.with(&self.language, "").trim().to_owned());
        form.lines.push(text(Text::OpenUnknown));
        form.lines.extend(prompt.address.clone().map(Line::Address));
        form.lines.extend(prompt.qr.as_ref().map(|_| text(Text::Scan)));
        form.lines.extend([
            text(Text::Computer),
            Line::Code(prompt.computer.clone()),
            text(Text::Challenge),
            Line::Code(prompt.challenge.to_string()),
            Line::Text(Text::MinutesLeft.with(&self.language, prompt.seconds_left.div_ceil(60))),
        ]);
        Form { qr: prompt.qr.as_ref().map(|qr| qr.rows().to_vec()), ..form }
    }

    fn ask(&self, form: Form, label: Text, value: &str) -> io::Result<Option<Zeroizing<String>>> {
        let is_secret = label == Text::AskPassword;
        let field = Field { label: label.of(&self.language).to_owned(), value: value.to_owned(), is_secret };
        Form { field: Some(field), ..form }.ask(IDLE)
    }
}

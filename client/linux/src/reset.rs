//! `pam`: the dialogue of offline reset, in the form that the login screen can show.

use crate::computer::{LinuxComputer, LogonService, locale};
use crate::conversation::{PamConversation, PamMessageKind};
use crate::sssd::SssdCache;
use crate::{ClientCommandError, tool};
use passquorum_client::language::UserLanguage;
use passquorum_client::offline::{ChallengePrompt, DialogStep, OfflineResetError};
use passquorum_client::texts::Text;
use passquorum_client::{ClientContext, ResponseCode};
use std::io;
use zeroize::Zeroizing;

const SDDM_MESSAGE: &str = "/usr/libexec/passquorum/sddm-message";

#[derive(Clone, Copy, PartialEq, Eq)]
enum ScreenKind {
    /// Keeps all lines, in letters of one width.
    Console,
    /// Shows only the last message, and takes a visible prompt for the user's name (GDM, LightDM).
    Dialog,
    /// Answers every prompt with its one field, and ends the logon at an error (SDDM).
    Field,
}

/// What a user means by the text in the password field.
#[derive(Debug, PartialEq, Eq)]
enum FieldCommand<'t> {
    Begin,
    Finish { response: &'t str, password: &'t str },
}

impl<'t> FieldCommand<'t> {
    /// `None` for a password. The dashes keep a phrase that begins with `?` from looking like a response.
    fn of(typed: &'t str) -> Option<Self> {
        let rest = typed.strip_prefix('?')?;
        if rest.is_empty() {
            return Some(Self::Begin);
        }
        let (response, password) = rest.split_once(' ')?;
        let is_response = response.split('-').map(|group| group.chars().count()).eq([4; 3]);
        is_response.then_some(Self::Finish { response, password })
    }
}

struct PamDialog<'a> {
    pam: &'a mut PamConversation,
    screen: ScreenKind,
    language: UserLanguage,
    user: &'a str,
    cache: SssdCache,
}

/// The new password, once the cached logon accepts it.
type ResetResult = io::Result<Option<Zeroizing<String>>>;

pub(crate) fn run(screen: &str) -> Result<(), ClientCommandError> {
    let screen = match screen {
        "console" => ScreenKind::Console,
        "dialog" => ScreenKind::Dialog,
        "field" => ScreenKind::Field,
        _ => return Err(ClientCommandError::Usage),
    };
    let mut pam = PamConversation::open()?;
    let user = pam.receive()?;
    let typed = pam.receive()?;
    let Some(call) = FieldCommand::of(&typed) else { return Ok(pam.send(PamMessageKind::Continue, "")?) };
    // A console has no Arabic letters, and neither has the message on the screen of SDDM.
    let language =
        Some(UserLanguage::of(&locale())).filter(|one| screen == ScreenKind::Dialog || one.fits_console());
    let language = language.unwrap_or_default();
    let mut dialogue =
        PamDialog { pam: &mut pam, screen, language, user: &user, cache: SssdCache::default() };
    match dialogue.answer(&call) {
        Ok(Some(password)) => Ok(pam.send(PamMessageKind::Password, &password)?),
        Ok(None) | Err(_) => Ok(pam.send(PamMessageKind::Stop, "")?),
    }
}

impl PamDialog<'_> {
    fn answer(&mut self, call: &FieldCommand<'_>) -> ResetResult {
        let computer = match LinuxComputer::read() {
            Ok(computer) if computer.logons == LogonService::Sssd => computer,
            Ok(_) => return self.stop(Text::NeedsSssd.of(&self.language)),
            // Without settings there is no log.
            Err(failure) => return self.stop(failure.text()),
        };
        let client = computer.client();
        let reset = match *call {
            FieldCommand::Begin => self.begin(client)?,
            FieldCommand::Finish { response, password } => self.finish_at_once(client, response, password)?,
        };
        if reset.is_some() {
            self.pam.send(PamMessageKind::Information, Text::Done.of(&self.language))?;
        }
        Ok(reset)
    }

    /// A greeter does not wrap lines.
    fn fitted(&self, text: &str) -> String {
        if self.screen == ScreenKind::Dialog {
            text.replace(". ", ".\n").replace('。', "。\n").trim_end().to_owned()
        } else {
            text.to_owned()
        }
    }

    fn stop(&mut self, why: &str) -> ResetResult {
        if self.screen != ScreenKind::Field {
            return self.pam.send(PamMessageKind::Error, &self.fitted(why)).map(|()| None);
        }
        self.pam.send(PamMessageKind::Information, why)?;
        if !tool::run(&mut tool::command(SDDM_MESSAGE), why).is_ok_and(|shown| shown.code == 0) {
            self.pam.send(PamMessageKind::Wait, "")?;
        }
        Ok(None)
    }

    fn finish_at_once(&mut self, client: ClientContext<'_>, typed: &str, password: &str) -> ResetResult {
        let checked = client.check(&mut self.cache, self.user, typed);
        match checked.and_then(|response| client.finish(&mut self.cache, self.user, response, password)) {
            Ok(()) => Ok(Some(Zeroizing::new(password.to_owned()))),
            Err(refused) => self.stop(&refused.text(&self.language)),
        }
    }

    /// An empty answer ends it.
    fn begin(&mut self, client: ClientContext<'_>) -> ResetResult {
        let mut refusal = None::<String>;
        let mut shown = None;
        loop {
            let prompt = match client.begin(&mut self.cache, self.user) {
                Ok(prompt) => prompt,
                Err(refused) => return self.stop(&refused.text(&self.language)),
            };
            let is_new = shown.replace(prompt.challenge) != Some(prompt.challenge);
            let Some(typed) = self.ask_response(&prompt, is_new, refusal)? else { return Ok(None) };
            let refused = match client.check(&mut self.cache, self.user, &typed) {
                Ok(response) => match self.ask_password(client, response)? {
                    Ok(password) => return Ok(password),
                    Err(refused) => refused,
                },
                Err(refused) => refused,
            };
            if refused.next() == DialogStep::Stop {
                return self.stop(&refused.text(&self.language));
            }
            refusal = Some(refused.text(&self.language));
        }
    }

    fn ask_response(
        &mut self,
        prompt: &ChallengePrompt,
        is_new: bool,
        refusal: Option<String>,
    ) -> io::Result<Option<Zeroizing<String>>> {
        let mut lines = prompt.lines(&self.language);
        let label = Text::AskResponse.of(&self.language);
        let typed = match self.screen {
            ScreenKind::Field => {
                lines.push(Text::InOneField.of(&self.language).to_owned());
                return self.stop(&lines.join("\n"));
            }
            ScreenKind::Dialog => {
                // A greeter may show only the message or only the prompt, so each says what matters.
                lines.push(format!("{label}:"));
                let all: Vec<_> = refusal.map(|text| self.fitted(&text)).into_iter().chain(lines).collect();
                self.pam.send(PamMessageKind::Information, &all.join("\n"))?;
                self.pam.ask(
                    PamMessageKind::HiddenPrompt,
                    &format!("{label} ({} {})", prompt.computer, prompt.challenge),
                )?
            }
            ScreenKind::Console => {
                let mut all = Vec::new();
                if is_new {
                    all.extend(prompt.qr.iter().flat_map(|qr| qr.blocks()).chain(lines));
                    all.extend(
                        prompt
                            .link
                            .iter()
                            .flat_map(|link| [Text::Scan.of(&self.language).into(), link.clone()]),
                    );
                }
                all.extend(refusal);
                self.pam.send(PamMessageKind::Information, &all.join("\n"))?;
                self.pam.ask(PamMessageKind::VisiblePrompt, label)?
            }
        };
        Ok(Some(typed).filter(|typed| !typed.is_empty()))
    }

    fn ask_password(
        &mut self,
        client: ClientContext<'_>,
        response: ResponseCode,
    ) -> io::Result<Result<Option<Zeroizing<String>>, OfflineResetError>> {
        loop {
            let password =
                self.pam.ask(PamMessageKind::HiddenPrompt, Text::AskPassword.of(&self.language))?;
            if password.is_empty() {
                return Ok(Ok(None));
            }
            match client.finish(&mut self.cache, self.user, response, &password) {
                Ok(()) => return Ok(Ok(Some(password))),
                Err(refused) if refused.next() == DialogStep::PromptPassword => {
                    self.pam
                        .send(PamMessageKind::Information, &self.fitted(&refused.text(&self.language)))?;
                }
                Err(refused) => return Ok(Err(refused)),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_that_begins_with_a_question_mark_stays_a_password() {
        for password in ["", "secret?", "??", "?Secret-1", "?correcthorse battery", "?ABCD-EFGH-JKMN", "? "] {
            assert_eq!(FieldCommand::of(password), None, "{password}");
        }
        assert_eq!(FieldCommand::of("?"), Some(FieldCommand::Begin));
        let finish = FieldCommand::Finish { response: "abcd-EFGH-JKMN", password: " two words" };
        assert_eq!(FieldCommand::of("?abcd-EFGH-JKMN  two words"), Some(finish));
    }
}

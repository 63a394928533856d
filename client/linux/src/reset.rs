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
    fn parse(input: &'t str) -> Option<Self> {
        let rest = input.strip_prefix('?')?;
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
    let input = pam.receive()?;
    let Some(command) = FieldCommand::parse(&input) else {
        return Ok(pam.send(PamMessageKind::Continue, "")?);
    };
    // A console has no Arabic letters, and neither has the message on the screen of SDDM.
    let language = Some(UserLanguage::from_locale(&locale()))
        .filter(|language| screen == ScreenKind::Dialog || language.fits_console());
    let language = language.unwrap_or_default();
    let mut dialogue =
        PamDialog { pam: &mut pam, screen, language, user: &user, cache: SssdCache::default() };
    match dialogue.handle_command(&command) {
        Ok(Some(password)) => Ok(pam.send(PamMessageKind::Password, &password)?),
        Ok(None) | Err(_) => Ok(pam.send(PamMessageKind::Stop, "")?),
    }
}

impl PamDialog<'_> {
    fn handle_command(&mut self, command: &FieldCommand<'_>) -> ResetResult {
        let computer = match LinuxComputer::load() {
            Ok(computer) if computer.logon_service == LogonService::Sssd => computer,
            Ok(_) => return self.stop_with_message(Text::NeedsSssd.localize(&self.language)),
            // Without settings there is no log.
            Err(failure) => return self.stop_with_message(failure.message()),
        };
        let client = computer.client();
        let reset = match *command {
            FieldCommand::Begin => self.run_interactive(client)?,
            FieldCommand::Finish { response, password } => self.finish_inline(client, response, password)?,
        };
        if reset.is_some() {
            self.pam.send(PamMessageKind::Information, Text::Done.localize(&self.language))?;
        }
        Ok(reset)
    }

    /// A greeter does not wrap lines.
    fn wrap_text(&self, text: &str) -> String {
        if self.screen == ScreenKind::Dialog {
            text.replace(". ", ".\n").replace('。', "。\n").trim_end().to_owned()
        } else {
            text.to_owned()
        }
    }

    fn stop_with_message(&mut self, message: &str) -> ResetResult {
        if self.screen != ScreenKind::Field {
            return self.pam.send(PamMessageKind::Error, &self.wrap_text(message)).map(|()| None);
        }
        self.pam.send(PamMessageKind::Information, message)?;
        if !tool::run(&mut tool::command(SDDM_MESSAGE), message).is_ok_and(|output| output.exit_code == 0) {
            self.pam.send(PamMessageKind::Wait, "")?;
        }
        Ok(None)
    }

    fn finish_inline(&mut self, client: ClientContext<'_>, input: &str, password: &str) -> ResetResult {
        let checked = client.check_response(&mut self.cache, self.user, input);
        match checked.and_then(|response| client.finish_reset(&mut self.cache, self.user, response, password))
        {
            Ok(()) => Ok(Some(Zeroizing::new(password.to_owned()))),
            Err(error) => self.stop_with_message(&error.message(&self.language)),
        }
    }

    /// An empty answer ends it.
    fn run_interactive(&mut self, client: ClientContext<'_>) -> ResetResult {
        let mut refusal = None::<String>;
        let mut last_challenge = None;
        loop {
            let prompt = match client.start_reset(&mut self.cache, self.user) {
                Ok(prompt) => prompt,
                Err(error) => return self.stop_with_message(&error.message(&self.language)),
            };
            let is_new = last_challenge.replace(prompt.challenge) != Some(prompt.challenge);
            let Some(input) = self.prompt_response(&prompt, is_new, refusal)? else { return Ok(None) };
            let error = match client.check_response(&mut self.cache, self.user, &input) {
                Ok(response) => match self.prompt_password(client, response)? {
                    Ok(password) => return Ok(password),
                    Err(error) => error,
                },
                Err(error) => error,
            };
            if error.next_step() == DialogStep::Stop {
                return self.stop_with_message(&error.message(&self.language));
            }
            refusal = Some(error.message(&self.language));
        }
    }

    fn prompt_response(
        &mut self,
        prompt: &ChallengePrompt,
        is_new: bool,
        refusal: Option<String>,
    ) -> io::Result<Option<Zeroizing<String>>> {
        let mut lines = prompt.lines(&self.language);
        let label = Text::AskResponse.localize(&self.language);
        let input = match self.screen {
            ScreenKind::Field => {
                lines.push(Text::InOneField.localize(&self.language).to_owned());
                return self.stop_with_message(&lines.join("\n"));
            }
            ScreenKind::Dialog => {
                // A greeter may show only the message or only the prompt, so each says what matters.
                lines.push(format!("{label}:"));
                let output: Vec<_> =
                    refusal.map(|text| self.wrap_text(&text)).into_iter().chain(lines).collect();
                self.pam.send(PamMessageKind::Information, &output.join("\n"))?;
                self.pam.prompt(
                    PamMessageKind::HiddenPrompt,
                    &format!("{label} ({} {})", prompt.computer, prompt.challenge),
                )?
            }
            ScreenKind::Console => {
                let mut output = Vec::new();
                if is_new {
                    output.extend(prompt.qr.iter().flat_map(|qr| qr.to_block_lines()).chain(lines));
                    output.extend(
                        prompt
                            .link
                            .iter()
                            .flat_map(|link| [Text::Scan.localize(&self.language).into(), link.clone()]),
                    );
                }
                output.extend(refusal);
                self.pam.send(PamMessageKind::Information, &output.join("\n"))?;
                self.pam.prompt(PamMessageKind::VisiblePrompt, label)?
            }
        };
        Ok(Some(input).filter(|input| !input.is_empty()))
    }

    fn prompt_password(
        &mut self,
        client: ClientContext<'_>,
        response: ResponseCode,
    ) -> io::Result<Result<Option<Zeroizing<String>>, OfflineResetError>> {
        loop {
            let password =
                self.pam.prompt(PamMessageKind::HiddenPrompt, Text::AskPassword.localize(&self.language))?;
            if password.is_empty() {
                return Ok(Ok(None));
            }
            match client.finish_reset(&mut self.cache, self.user, response, &password) {
                Ok(()) => return Ok(Ok(Some(password))),
                Err(error) if error.next_step() == DialogStep::PromptPassword => {
                    self.pam
                        .send(PamMessageKind::Information, &self.wrap_text(&error.message(&self.language)))?;
                }
                Err(error) => return Ok(Err(error)),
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
            assert_eq!(FieldCommand::parse(password), None, "{password}");
        }
        assert_eq!(FieldCommand::parse("?"), Some(FieldCommand::Begin));
        let finish = FieldCommand::Finish { response: "abcd-EFGH-JKMN", password: " two words" };
        assert_eq!(FieldCommand::parse("?abcd-EFGH-JKMN  two words"), Some(finish));
    }
}

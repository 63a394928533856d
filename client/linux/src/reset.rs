//! `pam`: the dialogue of offline reset, in the form that the login screen can show.

use crate::computer::{Computer, Logons, locale};
use crate::conversation::{Conversation, Kind};
use crate::sssd::Cache;
use crate::{Failure, tool};
use passquorum_client::language::Language;
use passquorum_client::offline::{Next, Prompt, Refused};
use passquorum_client::texts::Text;
use passquorum_client::{Client, Response};
use std::io;
use zeroize::Zeroizing;

const SDDM_MESSAGE: &str = "/usr/libexec/passquorum/sddm-message";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Screen {
    /// Keeps all lines, in letters of one width.
    Console,
    /// Shows only the last message, and takes a visible prompt for the user's name (GDM, LightDM).
    Dialog,
    /// Answers every prompt with its one field, and ends the logon at an error (SDDM).
    Field,
}

/// What a user means by the text in the password field.
#[derive(Debug, PartialEq, Eq)]
enum Call<'t> {
    Begin,
    Finish { response: &'t str, password: &'t str },
}

impl<'t> Call<'t> {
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

struct Dialogue<'a> {
    pam: &'a mut Conversation,
    screen: Screen,
    language: Language,
    user: &'a str,
    cache: Cache,
}

/// The new password, once the cached logon accepts it.
type Reset = io::Result<Option<Zeroizing<String>>>;

pub(crate) fn run(screen: &str) -> Result<(), Failure> {
    let screen = match screen {
        "console" => Screen::Console,
        "dialog" => Screen::Dialog,
        "field" => Screen::Field,
        _ => return Err(Failure::Usage),
    };
    let mut pam = Conversation::open()?;
    let user = pam.receive()?;
    let typed = pam.receive()?;
    let Some(call) = Call::of(&typed) else { return Ok(pam.send(Kind::Continue, "")?) };
    // A console has no Arabic letters, and neither has the message on the screen of SDDM.
    let language = Some(Language::of(&locale())).filter(|one| screen == Screen::Dialog || one.fits_console());
    let language = language.unwrap_or_default();
    let mut dialogue = Dialogue { pam: &mut pam, screen, language, user: &user, cache: Cache::default() };
    match dialogue.answer(&call) {
        Ok(Some(password)) => Ok(pam.send(Kind::Password, &password)?),
        Ok(None) | Err(_) => Ok(pam.send(Kind::Stop, "")?),
    }
}

impl Dialogue<'_> {
    fn answer(&mut self, call: &Call<'_>) -> Reset {
        let computer = match Computer::read() {
            Ok(computer) if computer.logons == Logons::Sssd => computer,
            Ok(_) => return self.stop(Text::NeedsSssd.of(&self.language)),
            // Without settings there is no log.
            Err(failure) => return self.stop(failure.text()),
        };
        let client = computer.client();
        let reset = match *call {
            Call::Begin => self.begin(client)?,
            Call::Finish { response, password } => self.finish_at_once(client, response, password)?,
        };
        if reset.is_some() {
            self.pam.send(Kind::Information, Text::Done.of(&self.language))?;
        }
        Ok(reset)
    }

    /// A greeter does not wrap lines.
    fn fitted(&self, text: &str) -> String {
        if self.screen == Screen::Dialog {
            text.replace(". ", ".\n").replace('。', "。\n").trim_end().to_owned()
        } else {
            text.to_owned()
        }
    }

    fn stop(&mut self, why: &str) -> Reset {
        if self.screen != Screen::Field {
            return self.pam.send(Kind::Error, &self.fitted(why)).map(|()| None);
        }
        self.pam.send(Kind::Information, why)?;
        if !tool::run(&mut tool::command(SDDM_MESSAGE), why).is_ok_and(|shown| shown.code == 0) {
            self.pam.send(Kind::Wait, "")?;
        }
        Ok(None)
    }

    fn finish_at_once(&mut self, client: Client<'_>, typed: &str, password: &str) -> Reset {
        let checked = client.check(&mut self.cache, self.user, typed);
        match checked.and_then(|response| client.finish(&mut self.cache, self.user, response, password)) {
            Ok(()) => Ok(Some(Zeroizing::new(password.to_owned()))),
            Err(refused) => self.stop(&refused.text(&self.language)),
        }
    }

    /// An empty answer ends it.
    fn begin(&mut self, client: Client<'_>) -> Reset {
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
            if refused.next() == Next::Stop {
                return self.stop(&refused.text(&self.language));
            }
            refusal = Some(refused.text(&self.language));
        }
    }

    fn ask_response(
        &mut self,
        prompt: &Prompt,
        is_new: bool,
        refusal: Option<String>,
    ) -> io::Result<Option<Zeroizing<String>>> {
        let mut lines = prompt.lines(&self.language);
        let label = Text::AskResponse.of(&self.language);
        let typed = match self.screen {
            Screen::Field => {
                lines.push(Text::InOneField.of(&self.language).to_owned());
                return self.stop(&lines.join("\n"));
            }
            Screen::Dialog => {
                // A greeter may show only the message or only the prompt, so each says what matters.
                lines.push(format!("{label}:"));
                let all: Vec<_> = refusal.map(|text| self.fitted(&text)).into_iter().chain(lines).collect();
                self.pam.send(Kind::Information, &all.join("\n"))?;
                self.pam
                    .ask(Kind::HiddenPrompt, &format!("{label} ({} {})", prompt.computer, prompt.challenge))?
            }
            Screen::Console => {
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
                self.pam.send(Kind::Information, &all.join("\n"))?;
                self.pam.ask(Kind::VisiblePrompt, label)?
            }
        };
        Ok(Some(typed).filter(|typed| !typed.is_empty()))
    }

    fn ask_password(
        &mut self,
        client: Client<'_>,
        response: Response,
    ) -> io::Result<Result<Option<Zeroizing<String>>, Refused>> {
        loop {
            let password = self.pam.ask(Kind::HiddenPrompt, Text::AskPassword.of(&self.language))?;
            if password.is_empty() {
                return Ok(Ok(None));
            }
            match client.finish(&mut self.cache, self.user, response, &password) {
                Ok(()) => return Ok(Ok(Some(password))),
                Err(refused) if refused.next() == Next::AskPassword => {
                    self.pam.send(Kind::Information, &self.fitted(&refused.text(&self.language)))?;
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
            assert_eq!(Call::of(password), None, "{password}");
        }
        assert_eq!(Call::of("?"), Some(Call::Begin));
        let finish = Call::Finish { response: "abcd-EFGH-JKMN", password: " two words" };
        assert_eq!(Call::of("?abcd-EFGH-JKMN  two words"), Some(finish));
    }
}

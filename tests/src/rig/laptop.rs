//! A laptop in the rig's domain (`ops/rig/laptop.sh`): joined by `adcli`, with SSSD and the client's Debian package.
//! `pamtester` stands for its login screen.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::{Child, Command};

use super::RigError;
use super::samba::{Samba, ToolOutput};
use super::script::Script;
use crate::wait;

const COMMAND_TIMEOUT: Duration = Duration::from_secs(120);

/// A running laptop; it stops when dropped. It is offline while its [`Samba`] is interrupted.
#[derive(Debug)]
pub struct Laptop {
    script: Script,
}

/// How a logon ended.
#[derive(Debug, Clone)]
pub struct Logon {
    pub accepted: bool,
    /// Whether SSSD was offline and used its cached logon.
    pub cached: bool,
    /// What the screen showed after the last input.
    pub text: String,
}

/// A logon that is under way.
#[derive(Debug)]
pub struct Screen {
    child: Child,
    /// What it showed after the last input.
    pub text: String,
}

/// A logon that shows a challenge and waits for the response.
#[derive(Debug)]
pub struct OfflineReset {
    pub computer: String,
    /// As shown, with its dash.
    pub challenge: String,
    /// What the QR code holds, if the laptop knows a site.
    pub link: Option<String>,
    pub screen: Screen,
}

impl Laptop {
    /// The name of its account, without the `$`.
    pub const NAME: &str = "LAP1";
    /// The DN of that account.
    pub const DN: &str = "CN=LAP1,CN=Computers,DC=corp,DC=example,DC=test";

    /// Starts a laptop in `dir`, joins it and installs the client. The client has not run yet: see [`Self::sync`].
    ///
    /// # Errors
    /// [`RigError::Missing`] when the client has not been built, or [`RigError::Failed`] with the script's output.
    pub async fn join(dir: &Path, samba: &Samba) -> Result<Self, RigError> {
        let settings = vec![
            ("RIG_DC_DIR", samba.dir().display().to_string()),
            ("RIG_DC_IP", samba.address().to_string()),
            ("RIG_CLIENT", built("passquorum-client")?.display().to_string()),
            ("RIG_PAM", built("libpam_passquorum.so")?.display().to_string()),
        ];
        let laptop = Self { script: Script::new("laptop.sh", dir, settings) };
        laptop.script.run("up").await?;
        Ok(laptop)
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::from(self.script.command("run"));
        command.args(words).kill_on_drop(true);
        command
    }

    /// Runs a line of `sh` in it as root, and returns what that printed.
    ///
    /// # Errors
    /// [`RigError::Failed`] with all output when the line fails.
    pub async fn run(&self, line: &str) -> Result<String, RigError> {
        match wait::within(line, COMMAND_TIMEOUT, ToolOutput::of(self.command(&["sh", "-ec", line]), ""))
            .await??
        {
            ToolOutput { code: 0, output, .. } => Ok(output),
            ToolOutput { output, errors, .. } => {
                Err(RigError::Failed { what: line.to_owned(), output: output + &errors })
            }
        }
    }

    /// Does what the client's timer does: it reads the realm's points and enrols the laptop.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the client's error.
    pub async fn sync(&self) -> Result<String, RigError> {
        self.run("passquorum-client sync").await
    }

    /// Waits until SSSD has found the controller again after [`Samba::resume`].
    ///
    /// # Errors
    /// [`RigError::Failed`] when it does not.
    pub async fn reconnect(&self) -> Result<(), RigError> {
        self.script.run("online").await
    }

    /// Begins a logon through a PAM service, such as `login`, up to its first prompt.
    ///
    /// # Errors
    /// When `pamtester` does not start or stays silent.
    pub async fn screen(&self, service: &str, user: &str) -> Result<Screen, RigError> {
        self.screen_under("", service, user).await
    }

    /// The same with words of `sh` before `pamtester`, such as `unshare --time --boottime 600`.
    ///
    /// # Errors
    /// As for [`Self::screen`].
    pub async fn screen_under(&self, words: &str, service: &str, user: &str) -> Result<Screen, RigError> {
        let line = format!(r#"exec {words} stdbuf -oL pamtester $0 "$1" authenticate acct_mgmt 2>&1"#);
        let mut command = self.command(&["sh", "-c", &line, service, user]);
        let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut screen = Screen { child: child.map_err(RigError::io("pamtester"))?, text: String::new() };
        screen.read().await?;
        Ok(screen)
    }

    /// Logs on at the console.
    ///
    /// # Errors
    /// As for [`Self::screen`].
    pub async fn log_on(&self, user: &str, password: &str) -> Result<Logon, RigError> {
        let mut screen = self.screen("login", user).await?;
        screen.enter(password).await?;
        screen.end().await
    }

    /// Types `?` as the password at the console.
    ///
    /// # Errors
    /// [`RigError::Contract`] with the screen's text when it shows no challenge.
    pub async fn begin_reset(&self, user: &str) -> Result<OfflineReset, RigError> {
        let mut screen = self.screen("login", user).await?;
        screen.enter("?").await?;
        let link = screen.text.split_whitespace().find(|word| word.contains("?computer=")).map(str::to_owned);
        match screen.challenge().filter(|_| screen.text.contains(Self::NAME)) {
            Some(challenge) => Ok(OfflineReset { computer: Self::NAME.to_owned(), challenge, link, screen }),
            None => Err(RigError::Contract { who: "the laptop", answer: screen.text }),
        }
    }

    /// Stops it and proves that none of its processes is left.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(self) -> Result<(), RigError> {
        self.script.run("down").await
    }
}

impl Drop for Laptop {
    fn drop(&mut self) {
        // Either `stop` has reported an error, or the test has already failed.
        let _ = self.script.run_blocking("down");
    }
}

impl OfflineReset {
    /// Types the response, and the password if the laptop asks for it. After a refusal the user gives up.
    ///
    /// # Errors
    /// As for [`Screen::enter`].
    pub async fn finish(mut self, response: &str, password: &str) -> Result<Logon, RigError> {
        let current_prompt = self.screen.prompt().map(str::to_owned);
        self.screen.enter(response).await?;
        if self.screen.prompt().is_some_and(|prompt| Some(prompt) != current_prompt.as_deref()) {
            self.screen.enter(password).await?;
        }
        self.screen.end().await
    }
}

impl Screen {
    /// The prompt at which it waits, or `None` if the logon has ended.
    pub fn prompt(&self) -> Option<&str> {
        self.text.rsplit('\n').next().filter(|line| line.ends_with(": "))
    }

    /// The challenge that it shows.
    pub fn challenge(&self) -> Option<String> {
        let is_letter = |letter: char| letter.is_ascii_digit() || letter.is_ascii_uppercase();
        let mut words = self.text.split(|letter| !is_letter(letter) && letter != '-');
        words.find(|word| word.len() == 11 && word.find('-') == Some(5)).map(str::to_owned)
    }

    /// Types a line, and returns what it shows up to the next prompt or the end.
    ///
    /// # Errors
    /// When the logon has ended or stays silent.
    pub async fn enter(&mut self, line: &str) -> Result<&str, RigError> {
        if let Some(input) = &mut self.child.stdin {
            let typed = input.write_all(format!("{line}\n").as_bytes()).await;
            typed.map_err(RigError::io(format!("typing after {:?}", self.text)))?;
        }
        self.read().await?;
        Ok(&self.text)
    }

    async fn read(&mut self) -> Result<(), RigError> {
        let mut shown = Vec::new();
        while let Some(output) = self.child.stdout.as_mut().filter(|_| !shown.ends_with(b": ")) {
            let read =
                wait::within("the laptop prompts", COMMAND_TIMEOUT, output.read_buf(&mut shown)).await?;
            if read.map_err(RigError::io("pamtester"))? == 0 {
                break;
            }
        }
        self.text = String::from_utf8_lossy(&shown).into_owned();
        Ok(())
    }

    /// Cancels at a prompt, and returns how the logon ended.
    ///
    /// # Errors
    /// When it does not end.
    pub async fn end(self) -> Result<Logon, RigError> {
        let ended = wait::within("the logon ends", COMMAND_TIMEOUT, self.child.wait_with_output()).await?;
        let accepted = ended.map_err(RigError::io("pamtester"))?.status.success();
        Ok(Logon { accepted, cached: self.text.contains("cached credentials"), text: self.text })
    }
}

/// Cargo puts a program above the folders of the tests, and leaves a library in the folder of the build that made it.
fn built(name: &str) -> Result<PathBuf, RigError> {
    let test = std::env::current_exe().map_err(RigError::io("the path of this test"))?;
    let pam_builds = test.ancestors().filter_map(|dir| dir.join("build/passquorum-pam").read_dir().ok());
    let folders = pam_builds.flatten().flatten().map(|build| build.path().join("out"));
    let files = folders
        .chain(test.ancestors().map(Path::to_owned))
        .map(|dir| dir.join(name))
        .filter(|path| path.is_file());
    let found = files.max_by_key(|path| path.metadata().and_then(|file| file.modified()).ok());
    found.ok_or_else(|| RigError::Missing {
        program: name.to_owned(),
        remedy: "build it first: ops/check.sh client/linux",
    })
}

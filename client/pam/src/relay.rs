//! Which logons concern the program, and the conversation with it.
//!
//! Each message ends with a zero byte. The module sends the user's name and the typed password, and then an answer for each
//! prompt. A message of the program begins with a letter for its kind: see `client/linux/src/conversation.rs`.

use std::ffi::CStr;
use std::io::{self, Read as _, Write as _};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::process::{Command, Stdio};
use std::time::Duration;
use zeroize::Zeroizing;

const CLIENT_PATH: &str = "/usr/bin/passquorum-client";
/// The kinds of screen. Each is an option that lists PAM services.
const SCREEN_KINDS: [&str; 3] = ["console", "dialog", "field"];
const LOCALE_ENV_VARS: [&str; 4] = ["LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG"];
/// How long the program may be silent. The user's time does not count.
const IDLE_TIMEOUT: Duration = Duration::from_secs(90);
const MAX_MESSAGE_BYTES: usize = 16 * 1024;

/// With the numbers of `security/_pam_types.h`.
#[derive(Clone, Copy)]
pub(crate) enum PamItem {
    Service = 1,
    User = 2,
    RemoteHost = 4,
    Password = 6,
}

/// With the numbers of `security/_pam_types.h`.
#[derive(Clone, Copy)]
pub(crate) enum PamMessageStyle {
    HiddenPrompt = 1,
    VisiblePrompt = 2,
    Error = 3,
    Information = 4,
}

/// The program that has loaded the module, such as a display manager.
pub(crate) trait PamHost {
    fn is_root(&self) -> bool;
    fn item(&self, item: PamItem) -> Option<&CStr>;
    /// Asks only if no earlier module has.
    fn prompt_password(&mut self);
    fn set_password(&mut self, password: &CStr) -> bool;
    /// The answer, if it is a prompt and the user did not cancel.
    fn converse(&mut self, style: PamMessageStyle, text: &CStr) -> Option<Zeroizing<Vec<u8>>>;
    fn delay_failure(&mut self, delay: Duration);
}

pub(crate) enum RelayOutcome {
    /// The next module checks the password.
    Continue,
    /// What the user typed was no password, so no other module needs to see or count it.
    Stop,
}

pub(crate) fn authenticate(host: &mut impl PamHost, options: &[&str]) -> RelayOutcome {
    if options.contains(&"ask") {
        host.prompt_password();
    }
    let is_local = host.item(PamItem::RemoteHost).is_none_or(CStr::is_empty);
    let is_command = host.item(PamItem::Password).is_some_and(|input| input.to_bytes().starts_with(b"?"));
    let service = host.item(PamItem::Service).and_then(|service| service.to_str().ok());
    let screen = service.and_then(|service| screen_for_service(options, service));
    let Some(screen) = screen.filter(|_| is_command && is_local && host.is_root()) else {
        return RelayOutcome::Continue;
    };
    // If the program is missing or fails, a password that begins with `?` must still work.
    run_client(host, screen, failure_delay(options)).unwrap_or(RelayOutcome::Continue)
}

/// How long a failing logon waits, on a screen that shows a message only until then.
fn failure_delay(options: &[&str]) -> Duration {
    let seconds = options.iter().find_map(|option| option.strip_prefix("hold=")?.parse().ok());
    Duration::from_secs(seconds.unwrap_or_default())
}

fn screen_for_service<'o>(options: &[&'o str], service: &str) -> Option<&'o str> {
    let lists = options.iter().filter_map(|option| option.split_once('='));
    let mut screens = lists.filter(|(screen, _)| SCREEN_KINDS.contains(screen));
    screens.find(|(_, services)| services.split(',').any(|name| name == service)).map(|(screen, _)| screen)
}

fn run_client(host: &mut impl PamHost, screen: &str, delay: Duration) -> io::Result<RelayOutcome> {
    // Unlike a pipe, a socket does not end the host by SIGPIPE.
    let (socket, child_socket) = UnixStream::pair()?;
    socket.set_read_timeout(Some(IDLE_TIMEOUT))?;
    let mut program = Command::new(CLIENT_PATH)
        .args(["pam", screen])
        .env_clear()
        .envs(LOCALE_ENV_VARS.iter().filter_map(|name| Some((name, std::env::var_os(name)?))))
        .stdin(OwnedFd::from(child_socket))
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?;
    let outcome = relay(host, &socket, delay);
    drop(socket);
    if outcome.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock) {
        program.kill()?;
    }
    // It fails if the host reaps its children itself.
    drop(program.wait());
    outcome
}

fn relay(host: &mut impl PamHost, mut socket: &UnixStream, delay: Duration) -> io::Result<RelayOutcome> {
    for item in [PamItem::User, PamItem::Password] {
        socket.write_all(host.item(item).unwrap_or_default().to_bytes_with_nul())?;
    }
    loop {
        let message = receive(socket)?;
        let (kind, text) = message.split_first().ok_or(io::ErrorKind::InvalidData)?;
        let text = CStr::from_bytes_with_nul(text).map_err(io::Error::other)?;
        match kind {
            b'i' => drop(host.converse(PamMessageStyle::Information, text)),
            b'e' => drop(host.converse(PamMessageStyle::Error, text)),
            b'v' | b'h' => {
                let style = if *kind == b'v' {
                    PamMessageStyle::VisiblePrompt
                } else {
                    PamMessageStyle::HiddenPrompt
                };
                let Some(response) = host.converse(style, text) else { return Ok(RelayOutcome::Stop) };
                socket.write_all(&response)?;
                socket.write_all(&[0])?;
            }
            b'w' => host.delay_failure(delay),
            b'c' => return Ok(RelayOutcome::Continue),
            b'p' if host.set_password(text) => return Ok(RelayOutcome::Continue),
            _ => return Ok(RelayOutcome::Stop),
        }
    }
}

/// Byte by byte into memory that never moves, so that no copy of a password stays behind.
fn receive(mut socket: &UnixStream) -> io::Result<Zeroizing<Vec<u8>>> {
    let mut message = Zeroizing::new(Vec::with_capacity(MAX_MESSAGE_BYTES));
    while message.last() != Some(&0) {
        if message.len() == MAX_MESSAGE_BYTES {
            return Err(io::ErrorKind::InvalidData.into());
        }
        let mut byte = [0];
        socket.read_exact(&mut byte)?;
        message.extend(byte);
    }
    Ok(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_service_that_is_listed_by_its_whole_name_has_a_screen() {
        let options = ["ask", "console=login", "dialog=gdm-password,lightdm", "other=sshd"];
        let screens = ["login", "lightdm", "gdm", "sshd", "ask", ""]
            .map(|service| screen_for_service(&options, service));
        assert_eq!(screens, [Some("console"), Some("dialog"), None, None, None, None]);
    }
}

//! The program's end of the socket to the PAM module, which is its standard input.
//!
//! Each message ends with a zero byte. Those to the module begin with a letter for their kind.

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::os::fd::AsFd as _;
use zeroize::Zeroizing;

const MAX_MESSAGE_BYTES: usize = 4096;

#[derive(Clone, Copy)]
#[repr(u8)]
pub(crate) enum PamMessageKind {
    Information = b'i',
    Error = b'e',
    VisiblePrompt = b'v',
    HiddenPrompt = b'h',
    /// Lets the logon wait before it fails, so that the user can read.
    Wait = b'w',
    /// Ends the conversation: the next module checks what the user typed.
    Continue = b'c',
    /// Ends the conversation: the next module checks this password.
    Password = b'p',
    /// Ends the conversation, and the logon.
    Stop = b's',
}

pub(crate) struct PamConversation(File);

impl PamConversation {
    /// Without the buffer of the standard input, which the library does not wipe.
    pub(crate) fn open() -> io::Result<Self> {
        Ok(Self(io::stdin().as_fd().try_clone_to_owned()?.into()))
    }

    pub(crate) fn send(&mut self, kind: PamMessageKind, text: &str) -> io::Result<()> {
        self.0.write_all(&[kind as u8])?;
        // Names and addresses come from the directory. A zero in one would begin another message.
        for part in text.split(|character: char| {
            character.is_control() && character != '\n' && !matches!(kind, PamMessageKind::Password)
        }) {
            self.0.write_all(part.as_bytes())?;
        }
        self.0.write_all(&[0])
    }

    /// Fails when the user has cancelled.
    pub(crate) fn receive(&mut self) -> io::Result<Zeroizing<String>> {
        let mut bytes = Zeroizing::new(Vec::with_capacity(MAX_MESSAGE_BYTES));
        while bytes.len() < MAX_MESSAGE_BYTES {
            let mut byte = [0];
            self.0.read_exact(&mut byte)?;
            match byte {
                [0] => return Ok(Zeroizing::new(String::from_utf8_lossy(&bytes).into_owned())),
                byte => bytes.extend(byte),
            }
        }
        Err(io::Error::other("the input is too long"))
    }

    pub(crate) fn prompt(&mut self, kind: PamMessageKind, label: &str) -> io::Result<Zeroizing<String>> {
        self.send(kind, &format!("{label}: "))?;
        self.receive()
    }
}

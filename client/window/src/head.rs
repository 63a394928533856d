//! Reads the browser's `CONNECT` and a proxy's answer to ours (RFC 9110, 9.3.6).

use std::io::{self, Read};

use crate::site::HostAddress;

const MAX_HEAD_BYTES: usize = 16 * 1024;

/// Reads the head of a request or response, and no byte of what follows it.
pub(crate) fn read_first_line(mut stream: impl Read) -> io::Result<String> {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        if head.len() == MAX_HEAD_BYTES {
            return Err(io::Error::other("the HTTP head is too long"));
        }
        let mut byte = [0];
        stream.read_exact(&mut byte)?;
        head.extend(byte);
    }
    Ok(String::from_utf8_lossy(&head).lines().next().unwrap_or_default().to_owned())
}

pub(crate) fn parse_connect_target(request: &str) -> Option<HostAddress> {
    HostAddress::parse(request.strip_prefix("CONNECT ")?.split(' ').next()?, 443)
}

pub(crate) fn is_connected(status: &str) -> bool {
    status.split(' ').nth(1) == Some("200")
}

/// A part of a fuzz target. What follows the first head must stay in the stream.
#[cfg(any(test, fuzzing))]
pub(crate) fn fuzz(data: &[u8]) {
    let mut rest = data;
    let Ok(line) = read_first_line(&mut rest) else { return };
    let end = data.windows(4).position(|four| four == b"\r\n\r\n");
    assert_eq!(end.map(|end| data.len() - end - 4), Some(rest.len()));
    drop((parse_connect_target(&line), is_connected(&line)));
}

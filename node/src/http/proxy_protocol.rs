//! Reads the header of the PROXY protocol, version 1 or 2, in which a layer-4 load balancer names its client.

use passquorum_sites_engine::visitor::origin::UNKNOWN_ADDRESS;
use ppp::{HeaderResult, v1, v2};
use std::io;
use std::net::IpAddr;
use tokio::io::{AsyncRead, AsyncReadExt as _};

/// The length of the shortest header, `PROXY UNKNOWN`.
const MIN_HEADER_LEN: usize = 15;
const MAX_LINE_LEN: usize = 107;
/// The most bytes of addresses and extensions in version 2.
const MAX_PAYLOAD_LEN: usize = 4096;

/// The client's address, or [`UNKNOWN_ADDRESS`] if the header has none. Balancers send such a header for their health checks, but
/// also for clients that did not come by TCP. It reads nothing after the header.
pub(crate) async fn read_client_address(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<IpAddr> {
    let mut header = vec![0; MIN_HEADER_LEN];
    stream.read_exact(&mut header).await?;
    if header.starts_with(v2::PROTOCOL_PREFIX) {
        header.push(stream.read_u8().await?);
        let length = header.last_chunk().map_or(0, |bytes| usize::from(u16::from_be_bytes(*bytes)));
        stream.take(length.min(MAX_PAYLOAD_LEN) as u64).read_to_end(&mut header).await?;
    } else {
        while header.starts_with(b"PROXY ") && !header.ends_with(b"\r\n") && header.len() < MAX_LINE_LEN {
            header.push(stream.read_u8().await?);
        }
    }
    let source = passquorum_containment::contain(|| parse_source(&header)).ok().flatten();
    source.ok_or_else(|| io::Error::other("it sent no header of the PROXY protocol"))
}

fn parse_source(header: &[u8]) -> Option<IpAddr> {
    Some(match HeaderResult::parse(header) {
        HeaderResult::V1(header) => match header.ok()?.addresses {
            v1::Addresses::Tcp4(addresses) => addresses.source_address.into(),
            v1::Addresses::Tcp6(addresses) => addresses.source_address.into(),
            v1::Addresses::Unknown => UNKNOWN_ADDRESS,
        },
        HeaderResult::V2(header) => match header.map(|header| (header.command, header.addresses)).ok()? {
            (v2::Command::Proxy, v2::Addresses::IPv4(addresses)) => addresses.source_address.into(),
            (v2::Command::Proxy, v2::Addresses::IPv6(addresses)) => addresses.source_address.into(),
            _ => UNKNOWN_ADDRESS,
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn both_versions_name_the_client_and_leave_what_follows() {
        let second = |rest: &[u8]| [v2::PROTOCOL_PREFIX, rest].concat();
        for (header, named) in [
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 5000 443\r\n".to_vec(), Some("192.0.2.7")),
            (b"PROXY TCP6 2001:db8::7 ::1 5000 443\r\n".to_vec(), Some("2001:db8::7")),
            (b"PROXY UNKNOWN\r\n".to_vec(), None),
            (
                second(&[0x21, 0x11, 0, 15, 192, 0, 2, 7, 10, 0, 0, 1, 0, 1, 1, 187, 4, 0, 0]),
                Some("192.0.2.7"),
            ),
            (second(&[0x20, 0x11, 0, 12, 192, 0, 2, 7, 10, 0, 0, 1, 0, 1, 1, 187]), None),
        ] {
            let sent = [header.as_slice(), b"next"].concat();
            let mut stream = sent.as_slice();
            assert_eq!(
                read_client_address(&mut stream).await.unwrap(),
                named.map_or(UNKNOWN_ADDRESS, |text| text.parse().unwrap())
            );
            assert_eq!(stream, b"next");
        }
        for other in [&[0x16; 200][..], b"PROXY TCP4 x y 1 2\r\n", &second(&[0x21, 0x11, 255, 255, 0])] {
            assert!(read_client_address(&mut &*other).await.is_err(), "{other:?}");
        }
    }
}

//! A stand-in for a domain controller with any number of users, whom it generates. It knows only the searches of a reset and
//! of a list, and tells them apart by words in their filters. It accepts every password and stores nothing.

use crate::Failure;
use crate::ber::{ENUMERATED, INTEGER, OCTETS, SEQUENCE, SET, element, first};
use crate::crowd::{BASE, dn, name};
use crate::ldaps::{BIND_REQUEST, MODIFY_REQUEST};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use std::ops::Range;
use std::sync::Arc;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

const SEARCH_REQUEST: u8 = 0x63;
const SEARCH_ENTRY: u8 = 0x64;
const SEARCH_DONE: u8 = 0x65;
const ADD_REQUEST: u8 = 0x68;
const CONTROLS: u8 = 0xA0;
const NO_SUCH_OBJECT: u8 = 32;
const INSUFFICIENT_RIGHTS: u8 = 50;
const PAGED_RESULTS: &[u8] = b"1.2.840.113556.1.4.319";
const PAGE: usize = 1000;
/// S-1-5-32-545. Without a group in `tokenGroups` a node would search for the user's groups, which a real controller spares it.
const BUILTIN_USERS_SID: [u8; 16] = [1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0, 0x21, 2, 0, 0];

type Attributes = Vec<(&'static str, Vec<u8>)>;

/// Serves the users from 1 to `users` until the process is ended. `tls` is a PEM file with the certificate and its key.
pub(crate) async fn serve(address: &str, tls: &str, users: usize) -> Result<(), Failure> {
    let config =
        rustls::ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_no_client_auth()
            .with_single_cert(
                vec![CertificateDer::from_pem_file(tls)?],
                PrivateKeyDer::from_pem_file(tls)?,
            )?;
    let acceptor = TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind(address).await?;
    loop {
        tokio::spawn(connection(acceptor.clone(), listener.accept().await?.0, users));
    }
}

async fn connection(acceptor: TlsAcceptor, stream: TcpStream, users: usize) -> Result<(), Failure> {
    stream.set_nodelay(true)?;
    let mut stream = acceptor.accept(stream).await?;
    let mut received = Vec::new();
    while stream.read_buf(&mut received).await? > 0 {
        while let Some((_, message, rest)) = first(&received) {
            stream.write_all(&answer(message, users).ok_or("the client has unbound")?).await?;
            stream.flush().await?;
            received = rest.to_vec();
        }
    }
    Ok(())
}

fn parts(mut bytes: &[u8]) -> impl Iterator<Item = (u8, &[u8])> {
    std::iter::from_fn(move || {
        let (tag, content, rest) = first(bytes)?;
        bytes = rest;
        Some((tag, content))
    })
}

fn answer(message: &[u8], users: usize) -> Option<Vec<u8>> {
    let mut message = parts(message);
    let id = message.next()?;
    let (operation, request) = message.next()?;
    let id = element(id.0, id.1);
    let reply = |content: Vec<u8>| element(SEQUENCE, &[id.as_slice(), &content].concat());
    match operation {
        BIND_REQUEST | MODIFY_REQUEST => Some(reply(result(operation + 1, 0))),
        ADD_REQUEST => Some(reply(result(operation + 1, INSUFFICIENT_RIGHTS))),
        SEARCH_REQUEST => {
            let request: Vec<_> = parts(request).map(|(_, content)| content).collect();
            let [base, scope, .., filter, requested] = request.as_slice() else { return None };
            let base = String::from_utf8_lossy(base);
            let filter = String::from_utf8_lossy(filter);
            let found = |(dn, attributes)| reply(entry(dn, attributes, requested));
            if *scope == [0] {
                let Some(object) = object(&base) else {
                    return Some(reply(result(SEARCH_DONE, NO_SUCH_OBJECT)));
                };
                return Some([found(object), reply(result(SEARCH_DONE, 0))].concat());
            }
            let matching = matching(&filter, users);
            let from =
                message.next().and_then(|(_, controls)| page_offset(controls)).unwrap_or(matching.start);
            let page = from..matching.end.min(from + PAGE);
            let next = if page.end < matching.end { page.end.to_string() } else { String::new() };
            let done = reply([result(SEARCH_DONE, 0), paging(&next)].concat());
            Some(page.map(user).map(found).chain([done]).collect::<Vec<_>>().concat())
        }
        _ => None,
    }
}

/// The users whom a filter means: one by name, or all. Nobody has a profile.
fn matching(filter: &str, users: usize) -> Range<usize> {
    if !filter.contains("sAMAccountType") || ["pq1:", "pq2:"].iter().any(|word| filter.contains(word)) {
        return 0..0;
    }
    // A name comes first in its filter. The next element begins with a byte that is no ASCII digit.
    let Some((_, named)) = filter.split_once("sAMAccountName") else { return 1..users + 1 };
    let digits =
        named.split_once("crowd").and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
    digits.and_then(|digits| digits.parse().ok()).map_or(0..0, |number| number..number + 1)
}

fn texts<const N: usize>(attributes: [(&'static str, &str); N]) -> Attributes {
    attributes.into_iter().map(|(name, value)| (name, value.into())).collect()
}

fn object(base: &str) -> Option<(String, Attributes)> {
    if let Some(guid) = base.strip_prefix("<GUID=") {
        return Some(user(usize::from_str_radix(guid.rsplit('-').next()?.trim_end_matches('>'), 16).ok()?));
    }
    let attributes = match base.strip_suffix(BASE) {
        None if base.is_empty() => texts([("defaultNamingContext", BASE)]),
        Some("") => texts([("minPwdLength", "8"), ("pwdProperties", "1"), ("pwdHistoryLength", "24")]),
        Some("OU=Crowd,") => Attributes::new(),
        _ => return None,
    };
    Some((base.to_owned(), attributes))
}

fn user(number: usize) -> (String, Attributes) {
    let account = name(number);
    let mut attributes = texts([
        ("sAMAccountName", &account),
        ("mail", &format!("{account}@corp.example.test")),
        ("userAccountControl", "512"),
        ("accountExpires", "0"),
        ("whenCreated", "20200101000000.0Z"),
    ]);
    attributes.push(("objectGUID", (number as u128).to_be_bytes().into()));
    attributes.push(("tokenGroups", BUILTIN_USERS_SID.into()));
    (dn(number), attributes)
}

fn entry(dn: String, attributes: Attributes, requested: &[u8]) -> Vec<u8> {
    let selected =
        attributes.iter().filter(|(name, _)| parts(requested).any(|(_, one)| one == name.as_bytes()));
    let encoded = selected.map(|(name, value)| {
        element(SEQUENCE, &[element(OCTETS, name.as_bytes()), element(SET, &element(OCTETS, value))].concat())
    });
    let attributes = element(SEQUENCE, &encoded.collect::<Vec<_>>().concat());
    element(SEARCH_ENTRY, &[element(OCTETS, dn.as_bytes()), attributes].concat())
}

fn result(tag: u8, code: u8) -> Vec<u8> {
    element(tag, &[ENUMERATED, 1, code, OCTETS, 0, OCTETS, 0])
}

/// The first user of the next page, from the cookie of paged results (RFC 2696).
fn page_offset(controls: &[u8]) -> Option<usize> {
    let (_, value) = parts(first(controls)?.1).last()?;
    let (_, cookie) = parts(first(value)?.1).last()?;
    std::str::from_utf8(cookie).ok()?.parse().ok()
}

fn paging(cookie: &str) -> Vec<u8> {
    let value = element(SEQUENCE, &[element(INTEGER, &[0]), element(OCTETS, cookie.as_bytes())].concat());
    element(CONTROLS, &element(SEQUENCE, &[element(OCTETS, PAGED_RESULTS), element(OCTETS, &value)].concat()))
}

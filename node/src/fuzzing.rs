//! Fuzz targets for tokens, sealed values and files, certificates, settings and files of answers, and for the answers of external
//! servers. Built only for tests and under `cfg(fuzzing)`. Each function accepts any bytes, and a panic is a finding.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

pub mod documents;

use crate::background::backup::Backup;
use crate::background::email;
use crate::cli::args::PeerAddress;
use crate::cli::commands;
use crate::cli::legacy_config::ImportPlan;
use crate::config::{HostPort, SiteUrl, file};
use crate::host::data_dir::DataDir;
use crate::http::connection;
use crate::keys::ca::{
    CertificateAuthority, NewCa, ValidityPeriod, host_of, pin_of, pin_of_pem, trust_file, validity_of,
};
use crate::keys::keyring::{Keyring, WrapKey, WrapPublicKey};
use crate::keys::sealed_file::{
    Recipient, RecipientSecret, SealedFile, SealedFileHeader, SealedFileKind, SealedFileWriter,
};
use crate::keys::token::JoinTokenText;
use crate::telemetry::log::filter::LogFilter;
use crate::telemetry::otlp::{self, OtlpSignal};
use bytes::Bytes;
use http::Request;
use http_body_util::Full;
use passquorum_containment::contain_async;
use passquorum_domain::ports::{Entropy, Vault};
use passquorum_domain::state::instance::{KeyWrap, NodeRole};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_raft::PeerIdentity;
use rustls_pki_types::CertificateDer;
use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::Path;
use std::sync::{Arc, LazyLock};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::runtime::{self, Runtime};
use uuid::Uuid;

const REALM_ID: RealmId = RealmId(Uuid::from_u128(7));

/// Always returns the same bytes, so that an input always behaves the same.
struct ConstantEntropy;

impl Entropy for ConstantEntropy {
    fn fill(&self, buffer: &mut [u8]) {
        buffer.fill(5);
    }
}

/// Parses the text of a token, a mark in the directory or a backup's key, and the addresses that a joining node or `node set-peers` gives.
pub fn tokens(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop(crate::realm::epoch_mark::EpochMark::parse(text));
    drop(crate::realm::position_mark::PositionMark::parse(text));
    if let Ok(token) = JoinTokenText::parse(text) {
        assert_eq!(JoinTokenText::parse(&token.reveal()), Ok(token));
    }
    if let Ok(address) = text.parse::<HostPort>() {
        assert!(!host_of(address.as_str()).is_empty());
    }
    if let Ok(peer) = text.parse::<PeerAddress>() {
        assert!(!host_of(peer.address.as_str()).is_empty());
    }
    if let Ok(url) = text.parse::<SiteUrl>() {
        assert!(!host_of(url.as_str()).is_empty());
        url.authority().parse::<HostPort>().expect("a URL's authority is a host and a port");
    }
    if let Ok(recipient) = text.parse::<Recipient>() {
        assert_eq!(recipient.to_string().parse().ok(), Some(recipient));
    }
    drop(RecipientSecret::from_key_text(text));
    let _ = host_of(text);
}

/// Parses the bytes as a sealed value, as a wrap of the realm key and as a public key. Then seals them as clear text,
/// which must open only for its purpose and context and only unchanged.
pub fn sealed_values(data: &[u8]) {
    let ring = Keyring::create(Arc::new(ConstantEntropy), REALM_ID);
    assert!(ring.open(KeyPurpose::Session, b"x", &Sealed(Blob::from(data))).is_err());
    let wrap_key = WrapKey::generate(&ConstantEntropy);
    let wrap = KeyWrap { generation: 1, wrapped: Blob::from(data) };
    assert!(Keyring::empty(Arc::new(ConstantEntropy)).load_wrap(&wrap_key, REALM_ID, &wrap, 1).is_err());
    if let Some(public) = data.first_chunk().and_then(WrapPublicKey::from_bytes) {
        drop(ring.wrap_for(&public));
    }
    let sealed = ring.seal(KeyPurpose::Profile, data, data).expect("the ring holds a key");
    assert_eq!(ring.open(KeyPurpose::Profile, data, &sealed).expect("it opens").as_slice(), data);
    assert!(ring.open(KeyPurpose::Session, data, &sealed).is_err());
    let mut changed = sealed.0.as_bytes().to_vec();
    let index = data.first().map_or(0, |first| usize::from(*first) % changed.len());
    if let Some(byte) = changed.get_mut(index) {
        *byte ^= 1;
    }
    assert!(ring.open(KeyPurpose::Profile, data, &Sealed(Blob::from(changed))).is_err());
}

fn header(recipient: Recipient) -> SealedFileHeader {
    let program = "0.1.0".to_owned();
    let at = Timestamp(1_800_000_000_000);
    SealedFileHeader {
        contents: SealedFileKind::Backup,
        program,
        realm: REALM_ID,
        epoch: 1,
        term: 2,
        index: 30,
        at,
        recipient,
    }
}

fn sealed_file(key: &WrapKey, plaintext: &[u8]) -> Vec<u8> {
    let writer = SealedFileWriter::new(Vec::new(), &header(Recipient::from_key(key)), &ConstantEntropy);
    let mut file = writer.expect("memory takes everything");
    file.write_all(plaintext).and_then(|()| file.finish()).expect("memory takes everything")
}

/// Parses the bytes as a sealed file and as the contents of a backup. Then seals them as clear text, which must open
/// only from the unchanged file.
pub fn sealed_files(data: &[u8]) {
    let key = WrapKey::generate(&ConstantEntropy);
    let read = |bytes: &[u8]| {
        let file = SealedFile::read(bytes)?;
        file.open(&key, SealedFileKind::Backup)?.read_all(data.len())
    };
    drop(read(data));
    let mut file = sealed_file(&key, data);
    assert_eq!(read(&file).expect("it is whole").as_slice(), data);
    drop(SealedFile::read(file.as_slice()).and_then(|file| Backup::read(file, &key)).map(drop));
    let index = data.first().map_or(0, |first| usize::from(*first) % file.len());
    if let Some(byte) = file.get_mut(index) {
        *byte ^= 1;
    }
    assert!(read(&file).is_err());
}

static REALM_CA: LazyLock<CertificateAuthority> = LazyLock::new(|| {
    let new = NewCa::create(REALM_ID, Timestamp(1_800_000_000_000)).expect("an authority is made");
    CertificateAuthority::open(&new.certificate, &new.key).expect("its own parts open it")
});

/// Parses a certificate in DER or PEM, and a signing request.
pub fn certificates(data: &[u8]) {
    let der = CertificateDer::from(data);
    drop(pin_of(&der));
    let _ = validity_of(&der);
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop(pin_of_pem(text));
    drop(trust_file(text));
    let identity = PeerIdentity { realm: REALM_ID, epoch: 1, node: NodeId(4), role: NodeRole::Voter };
    let validity = ValidityPeriod::with_lifetime(Timestamp(1_800_000_000_000), Span::hours(1));
    let hosts = [text.chars().take(300).collect::<String>()];
    for hosts in [&hosts[..], &[]] {
        drop(REALM_CA.sign(text, &identity, hosts, [5; 16], validity));
    }
}

/// Parses the settings file, headers for a collector and a filter for the log. Valid settings must survive writing and reading.
pub fn node_settings(data: &[u8]) {
    if let Ok(headers) = otlp::parse_headers(data, Path::new("headers")) {
        assert!(headers.values().all(http::HeaderValue::is_sensitive));
    }
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop(LogFilter::parse(text).with_rules(&[], NodeId(1), false));
    let directory = DataDir::new(Path::new("data"));
    let Ok(settings) = file::from_toml(&directory, text) else { return };
    let reparsed =
        file::from_toml(&directory, &file::render(&settings)).expect("written settings can be read");
    assert_eq!(format!("{reparsed:?}"), format!("{settings:?}"));
}

/// Parses a file of the replaced product. Each element must be in one list, and the values of unknown elements must
/// not be kept.
pub fn former_config(data: &[u8]) {
    let Ok(plan) = ImportPlan::from_files(&[("file".to_owned(), data.to_vec())], Default::default()) else {
        return;
    };
    let inventory = &plan.inventory;
    assert!(inventory.unknown.iter().all(|item| item.value.is_none()));
    let lists = [&inventory.taken, &inventory.by_hand, &inventory.unknown];
    let paths: BTreeSet<_> = lists.into_iter().flatten().map(|item| (&item.path, &item.note)).collect();
    assert_eq!(paths.len(), inventory.count());
}

/// The rows of a table that was saved as text.
pub fn separated_values(data: &[u8]) {
    commands::fuzzing::separated_values(data);
}

/// Answers of many people, for `user import-profiles`.
pub fn answers_files(data: &[u8]) {
    commands::fuzzing::answers_files(data);
}

/// Contacts of many people.
pub fn contact_files(data: &[u8]) {
    let Ok(file) =
        passquorum_sites_engine::contact_import::file::ContactFile::parse(data, Default::default())
    else {
        return;
    };
    let mut lines: Vec<_> = file
        .rows
        .iter()
        .filter_map(|row| row.line)
        .chain(file.problems.iter().map(|problem| problem.line))
        .collect();
    lines.sort_unstable();
    lines.dedup();
    assert_eq!(lines.len(), file.rows.len() + file.problems.len(), "each row is taken or reported once");
}

/// Parses a text of workflows as if a trusted realm had sent it, and as if such a realm had signed it.
pub fn bundles(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    drop(crate::realm::bundles::read_bundle(text, |_| true));
    drop(crate::realm::bundles::parse_workflows(text));
}

static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    let built = runtime::Builder::new_current_thread().enable_all().build();
    built.expect("a runtime begins")
});

/// Plays a mail server that sends these bytes, starting with its greeting. The library is contained as in the node,
/// but a fuzzer still sees its panics.
pub fn mail_answers(data: &[u8]) {
    drop(RUNTIME.block_on(contain_async(email::fuzzing::send_with_replies(data))));
    // The same bytes as the commands of a client, to the tour's mail server.
    RUNTIME.block_on(commands::Mailbox::default().serve_connection(tokio::io::join(data, tokio::io::sink())));
}

/// Plays a webhook or a collector that answers with these bytes. A collector's client also reads the body, which says
/// what was refused.
pub fn server_answers(data: &[u8]) {
    let response = RUNTIME.block_on(async {
        let (client_stream, mut server_stream) = tokio::io::duplex(1 << 16);
        let request = Request::post("/v1/logs").body(Full::new(Bytes::from_static(b"records")));
        let client = connection::send_request(client_stream, request.expect("a request"));
        let server = async move {
            // The node may have closed the connection.
            let _ = server_stream.write_all(data).await;
            let _ = server_stream.shutdown().await;
            let _ = server_stream.read_to_end(&mut Vec::new()).await;
        };
        tokio::join!(client, server).0
    });
    let body = response.map_or_else(|_| data.to_vec(), |response| response.into_body().to_vec());
    for signal in [OtlpSignal::Logs, OtlpSignal::Traces] {
        let _ = otlp::rejected_count(signal, &body);
    }
}

#[cfg(test)]
#[path = "../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::replay::replay;
    use super::*;
    use crate::keys::sealed_file::key_text;
    use crate::keys::token::TokenSecret;
    use passquorum_domain::state::RealmState;
    use passquorum_domain::types::ids::JoinTokenId;

    #[test]
    fn every_input_of_tokens_passes() {
        let token = JoinTokenText {
            id: JoinTokenId(Uuid::from_u128(9)),
            secret: TokenSecret::generate(&ConstantEntropy),
            pin: [3; 32],
        };
        let seeds = vec![
            ("join", token.reveal().into_bytes()),
            ("address", b"[::1]:7400".to_vec()),
            ("peer", b"2=[::1]:7400".to_vec()),
            ("recipient", Recipient::from_key(&WrapKey::generate(&ConstantEntropy)).to_string().into_bytes()),
            ("key", key_text(&WrapKey::generate(&ConstantEntropy)).as_bytes().to_vec()),
            ("url", b"https://pw.example.com:8443/".to_vec()),
        ];
        replay("tokens", tokens, seeds);
    }

    #[test]
    fn every_input_of_sealed_values_passes() {
        let other = Keyring::create(Arc::new(ConstantEntropy), RealmId(Uuid::from_u128(8)));
        let sealed = other.seal(KeyPurpose::Session, b"x", b"clear").unwrap();
        let wrap = other.wrap_for(&WrapKey::generate(&ConstantEntropy).public_key()).unwrap();
        let seeds = vec![
            ("sealed", sealed.0.as_bytes().to_vec()),
            ("wrap", wrap.wrapped.as_bytes().to_vec()),
            ("zero", vec![0; 32]),
        ];
        replay("sealed_values", sealed_values, seeds);
    }

    #[test]
    fn every_input_of_sealed_files_passes() {
        let key = WrapKey::generate(&ConstantEntropy);
        let header = header(Recipient::from_key(&key));
        let sealer = SealedFileWriter::new(Vec::new(), &header, &ConstantEntropy).unwrap();
        let wrap = KeyWrap { generation: 1, wrapped: Blob::from(&b"wrapped"[..]) };
        let whole =
            crate::background::backup::write_backup(sealer, &RealmState::default(), wrap, None).unwrap();
        let opened = SealedFile::read(whole.as_slice()).unwrap().open(&key, SealedFileKind::Backup).unwrap();
        let records = opened.read_all(1 << 20).unwrap().to_vec();
        replay(
            "sealed_files",
            sealed_files,
            vec![("whole", whole), ("records", records), ("empty", Vec::new())],
        );
    }

    #[test]
    fn every_input_of_certificates_passes() {
        replay("certificates", certificates, Vec::new());
    }

    #[test]
    fn every_input_of_smtp_responses_passes() {
        let takes = "220 mail.example ESMTP\r\n250-mail.example\r\n250-8BITMIME\r\n250 AUTH PLAIN LOGIN\r\n235 in\r\n250 from\r\n\
                     250 to\r\n354 go on\r\n250 taken\r\n221 goodbye\r\n";
        let blanks = "220 mail.example\r\n250-mock\r\n250-  \r\n250 8BITMIME\r\n";
        let later = "220 mail.example\r\n250-mail.example\r\n250 AUTH LOGIN\r\n334 VXNlcg==\r\n334 UGFzcw==\r\n235 in\r\n250 from\r\n\
                     451-4.7.1 come\r\n451 4.7.1 back later\r\n";
        let sends = "EHLO n\r\nDATA\r\nSubject: s\r\n\r\n..text\r\n.\r\nQUIT\r\n";
        let seeds = [("sends", sends), ("takes", takes), ("blanks", blanks), ("later", later)];
        let taken = RUNTIME.block_on(email::fuzzing::send_with_replies(takes.as_bytes()));
        assert_eq!(taken, Ok(()), "the seed leads through a whole conversation");
        replay(
            "mail_answers",
            mail_answers,
            seeds.map(|(name, input)| (name, input.as_bytes().to_vec())).into(),
        );
    }

    #[test]
    fn every_input_of_server_answers_passes() {
        let seeds: [(&str, &[u8]); 4] = [
            ("refused", b"HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\n\x0a\x06\x08\x03\x12\x02no"),
            ("chunks", b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4;x=y\r\n\x0a\x02\x08\x03\r\n0\r\nX: y\r\n\r\n"),
            ("later", b"HTTP/1.1 103 Early\r\nLink: x\r\n\r\nHTTP/1.1 503 Busy\r\nRetry-After: 1\r\n\r\n"),
            ("http2", b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0"),
        ];
        replay("server_answers", server_answers, seeds.map(|(name, input)| (name, input.to_vec())).into());
    }

    #[test]
    fn every_input_of_separated_values_passes() {
        replay("separated_values", separated_values, Vec::new());
    }

    #[test]
    fn every_input_of_answers_files_passes() {
        replay("answers_files", answers_files, Vec::new());
    }

    #[test]
    fn every_input_of_contact_files_passes() {
        replay("contact_files", contact_files, Vec::new());
    }

    #[test]
    fn every_input_of_bundles_passes() {
        replay("bundles", bundles, Vec::new());
    }

    #[test]
    fn every_input_of_node_settings_passes() {
        let text = "name = \"one\"\n[cluster]\naddress = \"10.0.0.1:7400\"\n[site]\naddress = \"0.0.0.0:8443\"\n\
                    url = \"https://pw.example.com\"\ntrusted_proxies = [\"192.0.2.1\"]\n[log]\nformat = \"json\"\n";
        assert!(file::from_toml(&DataDir::new(Path::new("data")), text).is_ok());
        let headers = "# secret\r\nAuthorization: Bearer a:b\r\n\r\nX-Scope : 7\r\n";
        replay("node_settings", node_settings, vec![("small", text.into()), ("headers", headers.into())]);
    }

    #[test]
    fn every_input_of_former_config_passes() {
        let local =
            "<?xml version=\"1.0\"?><settings><setting name=\"role\" value=\"Secondary\" /></settings>";
        let shared = "<s><domain><domainName>corp.example</domainName><alias>CORP</alias></domain><profileAttribute>info\
                      </profileAttribute></s>";
        let seeds = vec![("local", local.as_bytes().to_vec()), ("shared", shared.as_bytes().to_vec())];
        replay("former_config", former_config, seeds);
    }
}

//! Tests that the same certificates are read from every common form of a file, and never a private key.

use super::*;
use proptest::prelude::*;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair, PublicKeyData as _};

/// A site's certificate, that of its CA, and the site's key.
struct Issued {
    site: Vec<u8>,
    ca_certificate: Vec<u8>,
    key: KeyPair,
}

impl Issued {
    fn new() -> Self {
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let issuer = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap();
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new(["site.example".to_owned()]).unwrap();
        params.distinguished_name.push(rcgen::DnType::CommonName, "site");
        let site = params.signed_by(&key, &issuer).unwrap();
        Self { site: site.der().to_vec(), ca_certificate: issuer.der().to_vec(), key }
    }

    fn both(&self) -> CertificateFile {
        CertificateFile { der: vec![self.site.clone(), self.ca_certificate.clone()], had_key: false }
    }
}

fn value(tag: u8, content: &[u8]) -> Vec<u8> {
    let length = u16::try_from(content.len()).unwrap().to_be_bytes();
    [&[tag, 0x82], length.as_slice(), content].concat()
}

/// A PKCS#7 file, the form in which Windows exports chains (.p7b).
fn signed_data(certificates: &[&[u8]]) -> Vec<u8> {
    let kind = |last: u8| value(6, &[0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x07, last]);
    let list = value(0xa0, &certificates.concat());
    let signed = [value(2, &[1]), value(0x31, &[]), value(0x30, &kind(1)), list, value(0x31, &[])].concat();
    value(0x30, &[kind(2), value(0xa0, &value(0x30, &signed))].concat())
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_servers_certificate_is_pinned_until_its_ca_is_trusted() {
    let issued = Issued::new();
    assert!(!issued.both().has_pinned_certificate());
    for (der, is_pinned) in [(issued.site, true), (issued.ca_certificate, false)] {
        assert_eq!(CertificateFile { der: vec![der], had_key: false }.has_pinned_certificate(), is_pinned);
    }
}

#[test]
fn the_same_certificates_are_read_from_every_form_of_a_file() {
    let issued = Issued::new();
    let both = issued.both();
    let pem = both.to_pem();
    let chain = signed_data(&[&issued.site, &issued.ca_certificate]);
    let armoured = |label: &str, der: &[u8]| {
        let body = LENIENT_BASE64.encode(der);
        format!("-----BEGIN {label}-----\n{body}\n-----END {label}-----\n")
    };
    let indefinite = {
        let content = &chain[4..];
        let mut long = vec![0x30, 0x80];
        long.extend(content);
        long.extend([0, 0]);
        long
    };
    for (form, bytes) in [
        ("PEM", pem.clone().into_bytes()),
        ("with a byte order mark", format!("\u{feff}{pem}").into_bytes()),
        ("in UTF-16", utf16(&pem)),
        ("with other line ends", pem.replace('\n', "\r\n").into_bytes()),
        ("on one line", pem.replace('\n', "").into_bytes()),
        ("joined without a line end", pem.replace("-----\n-----", "----------").into_bytes()),
        ("indented, with remarks", format!("Ours:\n  {}", pem.replace('\n', "\n  ")).into_bytes()),
        ("with remarks in a code page", [b"F\xfcr uns:\n", pem.as_bytes()].concat()),
        ("out of JSON", pem.replace('\n', "\\n").into_bytes()),
        ("DER, one after the other", [issued.site.clone(), issued.ca_certificate.clone()].concat()),
        ("PKCS#7", chain.clone()),
        ("PKCS#7 without lengths", indefinite),
        ("PKCS#7 in PEM", armoured("PKCS7", &chain).into_bytes()),
        ("without marks", LENIENT_BASE64.encode(&chain).into_bytes()),
    ] {
        assert_eq!(CertificateFile::parse(&bytes).as_ref(), Ok(&both), "{form}");
    }
}

#[test]
fn a_private_key_is_left_out_in_every_form() {
    let issued = Issued::new();
    let pem = issued.both().to_pem();
    let key = issued.key.serialize_pem();
    let der = [issued.site.clone(), issued.key.serialize_der(), issued.ca_certificate.clone()].concat();
    for bytes in [format!("{pem}{key}").into_bytes(), format!("{}{pem}", key.trim()).into_bytes(), der] {
        let read = CertificateFile::parse(&bytes).unwrap();
        assert!(read.had_key);
        assert_eq!(read.to_pem(), pem);
    }
    for key in [key.as_str(), &key[1..]] {
        assert_eq!(
            normalize_ca_pem(&format!("{key}{pem}")).unwrap(),
            pem,
            "with a whole mark and a damaged one"
        );
    }
    assert!(contains_private_key(&key) && !contains_private_key(&pem));
}

#[test]
fn non_certificates_in_a_chain_are_skipped() {
    let issued = Issued::new();
    let mut set = issued.ca_certificate.clone();
    set[0] = 0x31;
    let read = CertificateFile::parse(&signed_data(&[&issued.site, &set])).unwrap();
    assert_eq!(read.der, [issued.site]);
}

#[test]
fn a_file_without_an_intact_certificate_is_refused_with_the_cause() {
    let issued = Issued::new();
    let pem = issued.both().to_pem();
    let key = issued.key.serialize_pem();
    let second = pem[..pem.rfind(PEM_BEGIN).unwrap()].matches('\n').count() + 1;
    let store = value(0x30, &[value(2, &[3]), value(0x30, &[]), value(0x30, &[])].concat());
    for (bytes, error) in [
        (&pem.as_bytes()[..300], ParseCertificateError::Damaged { line: 1 }),
        (&pem.as_bytes()[..pem.len() - 100], ParseCertificateError::Damaged { line: second }),
        (pem.replacen("\nMI", "\nM", 1).as_bytes(), ParseCertificateError::Damaged { line: 1 }),
        (&issued.site[..200], ParseCertificateError::Truncated),
        (key.as_bytes(), ParseCertificateError::Other("a private key")),
        (&issued.key.serialize_der(), ParseCertificateError::Other("a private key")),
        (b"", ParseCertificateError::None),
        (b"passwords and such", ParseCertificateError::None),
        (&store, ParseCertificateError::KeyStore),
        (b"PK\x03\x04\0", ParseCertificateError::NotText(DecodeTextError::Nul { line: 1 })),
    ] {
        assert_eq!(CertificateFile::parse(bytes), Err(error));
    }
    let request = CertificateParams::default().serialize_request(&issued.key).unwrap().pem().unwrap();
    let error = CertificateFile::parse(request.as_bytes()).unwrap_err();
    assert_eq!(error, ParseCertificateError::Other("a request for a certificate"));
}

#[test]
fn plain_ca_files_keep_their_comments() {
    let pem = Issued::new().both().to_pem();
    for text in
        [pem.clone(), format!("# Ours\n   Data: 1\n{pem}"), pem.replace('\n', "\r\n"), pem.trim().to_owned()]
    {
        assert_eq!(normalize_ca_pem(&text).unwrap(), text);
    }
    for text in [
        format!("\u{feff}{pem}"),
        pem.replace('\n', ""),
        pem.replace('\n', "\r"),
        pem.replace("\nMI", "\n MI"),
    ] {
        assert_eq!(normalize_ca_pem(&text).unwrap(), pem);
    }
}

#[test]
fn a_chain_begins_with_the_certificate_of_the_key_in_whatever_order_it_was_saved() {
    let issued = Issued::new();
    let other = Issued::new();
    let own = issued.key.subject_public_key_info();
    let site = &issued.site;
    let above = &issued.ca_certificate;
    let foreign = &other.site;
    for order in [[site, above, foreign], [above, site, foreign], [foreign, above, site]] {
        let saved = CertificateFile { der: order.map(Clone::clone).to_vec(), had_key: false };
        assert_eq!(saved.clone().into_chain(&own), [site.clone(), above.clone(), foreign.clone()]);
        assert_eq!(saved.clone().into_chain(b"another"), saved.der);
    }
}

#[test]
fn each_mark_of_pem_gets_its_own_line() {
    let key = Issued::new().key.serialize_pem();
    let body = key.lines().filter(|line| !line.starts_with('-')).collect::<Vec<_>>().concat();
    let expected = format!("-----BEGIN PRIVATE KEY-----\n{body}\n-----END PRIVATE KEY-----");
    let joined = format!("\u{feff}{}", key.replace('\n', ""));
    assert_eq!(normalize_pem(joined.as_bytes()).unwrap(), expected);
    assert_eq!(normalize_pem(key.as_bytes()).unwrap(), key);
}

proptest! {
    #[test]
    fn any_bytes_are_read_without_a_panic(
        bytes in proptest::collection::vec(any::<u8>(), 0..60),
        place in 0_usize..400,
    ) {
        let _ = CertificateFile::parse(&bytes);
        let _ = CertificateFile::parse(&[&[0x30, 0x80], bytes.as_slice()].concat());
        let mut der = signed_data(&[&Issued::new().site]);
        let place = place.min(der.len());
        der.splice(place..place, bytes);
        let _ = CertificateFile::parse(&der);
    }

    #[test]
    fn any_text_is_read_without_a_panic(text in "(-----BEGIN |-----END |CERTIFICATE|-----|MII|\\PC|\n){0,20}") {
        let _ = normalize_ca_pem(&text);
        let _ = normalize_pem(text.as_bytes());
    }
}

//! A signed bundle is read unchanged, and any other text is refused.

use super::*;
use crate::config_tree::arbitrary;
use crate::keys::ca::{CertificateAuthority, NewCa};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::workflow::{Activity, CustomActivity, WorkflowKind};
use passquorum_domain::types::ids::{RealmId, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use proptest::prelude::*;
use std::assert_matches;
use std::sync::LazyLock;
use uuid::Uuid;

struct Realm {
    certificate: String,
    ca: CertificateAuthority,
}

impl Realm {
    fn new(id: u128) -> Self {
        let new = NewCa::create(RealmId(Uuid::from_u128(id)), Timestamp(1_800_000_000_000)).unwrap();
        let ca = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
        Self { certificate: new.certificate, ca }
    }

    fn fingerprint(&self) -> CaFingerprint {
        signer_of_pem(&self.certificate).unwrap().fingerprint
    }

    fn write(&self, workflows: &[Workflow]) -> String {
        self.write_all(&BundledWorkflows { workflows: workflows.to_vec(), questions: Vec::new() })
    }

    fn write_all(&self, contents: &BundledWorkflows) -> String {
        let sign = |text: &str| Ok(self.ca.sign_text(SIGNATURE_PURPOSE, text).unwrap());
        write_bundle(contents, &self.certificate, sign).unwrap()
    }

    /// Signs any text as if it contained workflows.
    fn sign(&self, contents: &str, purpose: &str) -> String {
        let value = STANDARD.encode(self.ca.sign_text(purpose, contents).unwrap());
        let signature = BundleSignature { certificate: self.certificate.clone(), value };
        [contents, &to_text("", &SignatureFile { signature }).unwrap()].concat()
    }

    fn read(&self, text: &str) -> Result<SignedBundle, BundleError> {
        read_bundle(text, |signer| signer.fingerprint == self.fingerprint())
    }
}

static TEST: LazyLock<Realm> = LazyLock::new(|| Realm::new(1));
static PRODUCTION: LazyLock<Realm> = LazyLock::new(|| Realm::new(2));

/// A standard workflow and a custom one with a script.
fn workflows() -> Vec<Workflow> {
    let mut ids = (1..).map(|number| WorkflowId(Uuid::from_u128(number)));
    let mut workflows = Workflow::defaults(|| ids.next().unwrap());
    workflows.truncate(2);
    let own = CustomActivity {
        name: "Badge".into(),
        script: "// It's a badge.\nfn post_load(run) {\n    refuse('No');\n}\n".into(),
        command: Some("new_badge".parse().unwrap()),
        ..CustomActivity::default()
    };
    workflows[1].kind = WorkflowKind::Custom;
    workflows[1].activities.push(Activity::Custom(Box::new(own)));
    workflows
}

/// All workflows of a realm, with every question of its lists.
fn all_of(config: &RealmConfig) -> BundledWorkflows {
    let questions = config.policies.iter().flat_map(|policy| &policy.qa.questions);
    let questions = questions.map(|listed| BundledQuestion { id: listed.id, text: listed.text.clone() });
    let workflows = config.policies.iter().flat_map(|policy| policy.workflows.clone());
    BundledWorkflows { workflows: workflows.collect(), questions: questions.collect() }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn what_one_realm_signs_another_reads_as_it_was(config in arbitrary::config()) {
        let contents = all_of(&config);
        let text = TEST.write_all(&contents);
        prop_assert!(text.parse::<toml::Table>().is_ok(), "the whole is TOML: {text}");
        let read = TEST.read(&text).map_err(|error| TestCaseError::fail(format!("{error}: {text}")))?;
        prop_assert_eq!(read.contents, contents);
        prop_assert!(matches!(PRODUCTION.read(&text), Err(BundleError::UntrustedSigner(_))));
    }

    #[test]
    fn a_bundle_with_a_changed_or_missing_byte_is_refused(place in any::<prop::sample::Index>(), bit in 0..7) {
        let text = TEST.write(&workflows());
        let place = place.index(text.len());
        let mut changed = text.clone().into_bytes();
        changed[place] ^= 1_u8 << bit;
        // Some bytes of the signature section have no meaning, such as line breaks in the certificate.
        let told = |text: &str| TEST.read(text).map(|read| read.contents.workflows);
        if let Ok(changed) = String::from_utf8(changed) {
            let signed = text.rfind(SIGNATURE_MARKER).unwrap();
            prop_assert!(told(&changed).is_err() || (place > signed && told(&changed) == Ok(workflows())));
        }
        if text.is_char_boundary(place) {
            let cut = &text[..place];
            prop_assert!(told(cut).is_err() || told(cut) == Ok(workflows()));
        }
    }
}

#[test]
fn people_can_read_and_compare_it() {
    let text = TEST.write(&workflows());
    for lines in [
        "\nformat = 1\n\n[[workflows]]\n",
        "\n[workflows.activities.Custom]\nname = \"Badge\"\n",
        "script = '''\n// It's a badge.\nfn post_load(run) {\n    refuse('No');\n}\n'''\n",
        "\n\n[signature]\ncertificate = '''\n-----BEGIN CERTIFICATE-----\n",
    ] {
        assert!(text.contains(lines), "{lines} is missing in {text}");
    }
}

#[test]
fn each_kind_of_tampering_is_reported() {
    let text = TEST.write(&workflows());
    let why = |text: &str| TEST.read(text).unwrap_err();
    assert_eq!(why(&text.replace("new_badge", "old_badge")), BundleError::BadSignature);
    assert_eq!(
        why(&text.replace('\n', "\r\n")),
        BundleError::BadSignature,
        "different line ends are reported as a change"
    );
    assert_eq!(why(&text[..text.len() / 2]), BundleError::Unsigned);
    assert_eq!(why(""), BundleError::Unsigned);
    let (contents, signature) = text.split_at(text.rfind(SIGNATURE_MARKER).unwrap() + 1);
    assert_eq!(why(contents), BundleError::Unsigned);
    assert_eq!(why(&format!("{text}more = 1\n")), BundleError::Unsigned);
    // Another realm's certificate with this realm's signature, and the reverse.
    let foreign = signature.replace(TEST.certificate.trim(), PRODUCTION.certificate.trim());
    assert_ne!(foreign, signature);
    assert_eq!(why(&format!("{contents}{foreign}")), BundleError::BadSignature);
    assert_eq!(why(&TEST.sign(contents, "something else")), BundleError::BadSignature);
    assert!(TEST.read(&TEST.sign(contents, SIGNATURE_PURPOSE)).is_ok());
    // A second signature below a signed text covers both.
    let stacked = PRODUCTION.sign(&format!("{text}\n"), SIGNATURE_PURPOSE);
    assert_matches!(why(&stacked), BundleError::UntrustedSigner(signer) if signer.fingerprint == PRODUCTION.fingerprint());
}

#[test]
fn signed_unparsable_bundle_reports_the_cause() {
    let text = TEST.write(&workflows());
    let contents = &text[..=text.rfind(SIGNATURE_MARKER).unwrap()];
    let why = |contents: &str| TEST.read(&TEST.sign(contents, SIGNATURE_PURPOSE)).unwrap_err().to_string();
    let unknown = why(&contents.replacen("enabled", "colour = \"blue\"\nenabled", 1));
    assert!(unknown.starts_with("its contents:") && unknown.contains("unknown field `colour`"), "{unknown}");
    let newer = why(&contents.replacen("format = 1", "format = 2", 1));
    assert_eq!(newer, "format 2 is not known here; this program reads format 1");
    let [one, other]: [Workflow; 2] = workflows().try_into().unwrap();
    let same_kind = Workflow { id: other.id, ..one.clone() };
    let same_id = Workflow { id: one.id, ..other };
    for twice in [same_kind, same_id] {
        let refused = TEST.read(&TEST.write(&[one.clone(), twice])).unwrap_err();
        assert!(refused.to_string().starts_with("two of its workflows are identical"), "{refused}");
    }
}

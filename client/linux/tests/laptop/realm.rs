//! The realm's part of the protocol: its point, a marker, and the responses.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_client::Uuid;
use passquorum_offline::keys::SecretKey;
use passquorum_offline::pairing::PairingKey;
use passquorum_offline::record::{self, ComputerEnrolment, OfflineOffer};
use passquorum_tests::rig::laptop::Laptop;
use passquorum_tests::rig::samba::{BASE, Samba};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

pub(crate) const ORIGIN: &str = "https://pw.corp.example.test";
const NAME: &str = "the-realm";

/// What the realm knows while it has one key.
pub(crate) struct Realm {
    key: SecretKey,
    pub(crate) enrolment: ComputerEnrolment,
    computer: Uuid,
    pub(crate) alice: Uuid,
    pub(crate) bob: Uuid,
}

async fn guid(samba: &Samba, account: &str) -> Uuid {
    let values = samba.attribute(account, "objectGUID").await.unwrap();
    Uuid::from_slice_le(&STANDARD.decode(&values[0]).unwrap()).unwrap()
}

impl Realm {
    /// Writes the point. `change` is the LDIF before its keywords.
    pub(crate) async fn offer(samba: &Samba, key: &SecretKey, change: &str) {
        let mut keywords =
            OfflineOffer { key: key.public_key(), origin: Some(ORIGIN.to_owned()) }.to_keywords();
        keywords.extend([
            format!("CONFIGURATION.SERVER_URLS={ORIGIN}/logon/"),
            format!("CONFIGURATION.TIME_STAMP={}", OffsetDateTime::now_utc().format(&Rfc3339).unwrap()),
            format!("passquorum.realm={NAME}"),
        ]);
        let keywords = keywords.join("\nkeywords: ");
        let dn = format!("CN=node1,CN=One Identity,CN=System,{BASE}");
        samba.modify(&format!("dn: {dn}\nchangetype: {change}\nkeywords: {keywords}\n")).await.unwrap();
    }

    /// Writes a marker whose protected access list lets only this user read it.
    pub(crate) async fn remind(samba: &Samba, user: &str) {
        const HEADER: [u8; 20] = [1, 0, 0x04, 0x90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 20, 0, 0, 0];
        const LIST_WITH_READ_ENTRY: [u8; 16] = [4, 0, 44, 0, 1, 0, 0, 0, 0, 0, 36, 0, 0x10, 0, 0, 0];
        let sid = STANDARD.decode(&samba.attribute(user, "objectSid").await.unwrap()[0]).unwrap();
        let descriptor = STANDARD.encode([&HEADER[..], &LIST_WITH_READ_ENTRY, &sid].concat());
        let marker = format!(
            "dn: CN=marker-{user},CN=One Identity,CN=System,{BASE}\nchangetype: add\nobjectClass: serviceConnectionPoint\n\
             keywords: passquorum.reminder\nkeywords: passquorum.realm={NAME}\nnTSecurityDescriptor:: {descriptor}\n"
        );
        samba.modify(&marker).await.unwrap();
    }

    pub(crate) async fn read(samba: &Samba, key: SecretKey) -> Self {
        let point = format!("CN={},{}", record::POINT_NAME, Laptop::DN);
        assert_eq!(
            samba.object_attribute(&point, "serviceClassName").await.unwrap(),
            [record::SERVICE_CLASS]
        );
        let enrolment =
            ComputerEnrolment::from_keywords(&samba.object_attribute(&point, "keywords").await.unwrap())
                .unwrap();
        assert_eq!(enrolment.keys.iter().map(|keys| keys.realm).collect::<Vec<_>>(), [key.public_key()]);
        let computer = guid(samba, &format!("{}$", Laptop::NAME)).await;
        Self { key, enrolment, computer, alice: guid(samba, "alice").await, bob: guid(samba, "bob").await }
    }

    pub(crate) async fn set_password(samba: &Samba, user: &str, password: &str) {
        let quoted: Vec<_> = format!("\"{password}\"").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let change =
            format!("changetype: modify\nreplace: unicodePwd\nunicodePwd:: {}", STANDARD.encode(quoted));
        samba.modify(&format!("dn: CN={user},OU=People,{BASE}\n{change}\n")).await.unwrap();
    }

    pub(crate) fn response(&self, challenge: &str, user: Uuid, password: &str) -> String {
        self.response_for(self.computer, challenge, user, password)
    }

    pub(crate) fn response_for(&self, computer: Uuid, challenge: &str, user: Uuid, password: &str) -> String {
        let pairing = PairingKey::for_realm(computer, &self.key, &self.enrolment.keys[0].computer).unwrap();
        pairing.derive_response(challenge.parse().unwrap(), user, password).unwrap().to_string()
    }
}

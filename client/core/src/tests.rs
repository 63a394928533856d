//! Tests of the whole client, with a directory in memory and a real folder.

mod directory;
mod files;
mod offline;
mod released;
mod reminder;
mod settings;
mod sync;

use crate::log::ClientLog;
use crate::offline::CachedLogon;
use crate::offline::{CachedLogons, ChallengePrompt, LogonError};
use crate::settings::{ClientLogLevel, ClientSettings};
use crate::store::ClientStore;
use crate::sync::{SyncError, SyncOutcome};
use crate::{Challenge, ClientContext, ClientPlatform, ClockReading};
use directory::Memory;
use passquorum_offline::keys::SecretKey;
use passquorum_offline::pairing::PairingKey;
use passquorum_offline::record::{ComputerEnrolment, OfflineOffer};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::PathBuf;
use time::format_description::well_known::Rfc3339;
use uuid::{Uuid, uuid};

const DOMAIN: &str = "DC=corp,DC=example";
const ACCOUNT: &str = "CN=LAPTOP7,CN=Computers,DC=corp,DC=example";
const ENROLMENT: &str = "CN=passquorum-offline,CN=LAPTOP7,CN=Computers,DC=corp,DC=example";
const POINTS: &str = "CN=One Identity,CN=System,DC=corp,DC=example";
const LAPTOP: Uuid = uuid!("00112233-4455-6677-8899-aabbccddeeff");
const ALICE: Uuid = Uuid::from_u128(1);
const BOB: Uuid = Uuid::from_u128(2);
const DAY: u64 = 24 * 60 * 60;

struct Hardware {
    now: ClockReading,
    draws: Cell<u64>,
}

impl ClientPlatform for Hardware {
    fn now(&self) -> std::io::Result<ClockReading> {
        Ok(self.now)
    }

    fn fill_random(&self, bytes: &mut [u8]) -> std::io::Result<()> {
        for byte in bytes {
            self.draws.set(self.draws.get().wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1));
            *byte = self.draws.get().to_be_bytes()[0];
        }
        Ok(())
    }
}

#[derive(Default)]
struct Cache {
    logons: BTreeMap<&'static str, (Uuid, String)>,
    is_read_only: bool,
}

impl CachedLogons for Cache {
    fn find(&mut self, user: &str) -> Result<CachedLogon, LogonError> {
        Ok(self.logons.get(user).map_or(CachedLogon::Unknown, |(guid, _)| CachedLogon::Usable(*guid)))
    }

    fn replace(&mut self, user: &str, password: &str) -> Result<(), LogonError> {
        if self.is_read_only {
            return Err(LogonError("the cache is read-only".to_owned()));
        }
        self.logons.get_mut(user).unwrap().1 = password.to_owned();
        Ok(())
    }
}

/// A laptop, on which Alice and Bob have logged on.
struct Laptop {
    folder: tempfile::TempDir,
    settings: ClientSettings,
    store: ClientStore,
    hardware: Hardware,
    log: ClientLog,
}

impl Laptop {
    fn client(&self) -> ClientContext<'_> {
        ClientContext {
            settings: &self.settings,
            store: &self.store,
            platform: &self.hardware,
            log: &self.log,
        }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }
}

struct World {
    laptop: Laptop,
    cache: Cache,
    directory: Memory,
}

fn realm_key(number: u8) -> SecretKey {
    SecretKey::from_bytes([number; 32])
}

impl World {
    /// The realm `r` offers its key 1.
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let settings = ClientSettings {
            offline_reset: true,
            log_level: ClientLogLevel::All,
            ..ClientSettings::default()
        };
        let now = ClockReading { boot: Uuid::from_u128(1), uptime: 100, calendar: 1_800_000_000 };
        let laptop = Laptop {
            store: ClientStore::new(folder.path().join("state"), folder.path().join("public/site.json")),
            log: ClientLog::new(&settings, &folder.path().join("log"), "client"),
            hardware: Hardware { now, draws: Cell::new(7) },
            settings,
            folder,
        };
        let logons = [("alice", (ALICE, "old".to_owned())), ("bob", (BOB, "old".to_owned()))].into();
        let mut world =
            Self { laptop, cache: Cache { logons, is_read_only: false }, directory: Memory::new() };
        world.join(LAPTOP);
        world.offer("r", 1);
        world
    }

    fn enrolled() -> Self {
        let mut world = Self::new();
        assert_eq!(world.sync().unwrap(), SyncOutcome::Enrolled);
        world
    }

    fn join(&mut self, guid: Uuid) {
        self.directory.remove(ENROLMENT);
        self.directory.set(ACCOUNT, "objectClass", &["user", "computer"]);
        self.directory.set(ACCOUNT, "sAMAccountName", &["LAPTOP7$"]);
        self.directory.set(ACCOUNT, "objectGUID", &[guid.to_bytes_le()]);
    }

    /// Writes a point with the present time.
    fn point(&mut self, dn: &str, realm: &str, offer: Option<OfflineOffer>) {
        let now = time::OffsetDateTime::from_unix_timestamp(self.laptop.hardware.now.calendar.cast_signed());
        let mut keywords = vec![
            format!("CONFIGURATION.SERVER_URLS=https://{realm}.corp.example:8443/PMUser/"),
            format!("CONFIGURATION.TIME_STAMP={}", now.unwrap().format(&Rfc3339).unwrap()),
            format!("passquorum.realm={realm}"),
        ];
        keywords.extend(offer.iter().flat_map(OfflineOffer::to_keywords));
        self.directory.set(dn, "objectClass", &["serviceConnectionPoint"]);
        self.directory.set(dn, "keywords", &keywords);
    }

    fn offer(&mut self, realm: &str, key: u8) {
        let offer =
            OfflineOffer { key: realm_key(key).public_key(), origin: Some("https://pw.example".to_owned()) };
        self.point(&format!("CN={realm},{POINTS}"), realm, Some(offer));
    }

    fn pass(&mut self, seconds: u64) {
        self.laptop.hardware.now.uptime += seconds;
        self.laptop.hardware.now.calendar += seconds;
    }

    fn sync(&mut self) -> Result<SyncOutcome, SyncError> {
        self.laptop.client().sync(&mut self.directory, "laptop7", "test 1.0").map(|report| report.outcome)
    }

    fn published(&self) -> Option<ComputerEnrolment> {
        ComputerEnrolment::from_keywords(&self.directory.texts(ENROLMENT, "keywords"))
    }

    fn begin(&mut self) -> ChallengePrompt {
        self.laptop.client().start_reset(&mut self.cache, "alice").unwrap()
    }

    /// What the realm derives from the directory alone.
    fn pairing_at_realm(&self, challenge: Challenge) -> Option<PairingKey> {
        let guid = self.directory.entry(ACCOUNT).guid()?;
        self.published()?.keys.iter().find_map(|keys| {
            let secret_key = (1..10).map(realm_key).find(|key| key.public_key() == keys.realm)?;
            PairingKey::for_realm(guid, &secret_key, &keys.computer)
                .ok()
                .filter(|pairing| pairing.verify_challenge(challenge))
        })
    }

    fn realm_can_answer(&mut self) -> bool {
        let challenge = self.begin().challenge;
        self.pairing_at_realm(challenge).is_some()
    }

    fn logged(&self) -> String {
        std::fs::read_to_string(self.laptop.path("log/client.log")).unwrap()
    }
}

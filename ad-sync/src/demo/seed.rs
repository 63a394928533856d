//! Creates a new demonstration directory with its first users and groups.

use super::domain::{DemoDomain, DemoGroup, DemoUser};
use super::password::PasswordHash;
use super::store::{DemoStore, DemoStoreError};
use crate::memory::{MemoryPolicy, MemoryPso, StoredPassword as _};
use passquorum_domain::authentication::secret::{Password, SecretError};
use passquorum_domain::directory::{DistinguishedName, NameError};
use passquorum_domain::types::time::Timestamp;
use secrecy::{ExposeSecret as _, SecretString};
use std::collections::BTreeMap;
use std::path::Path;

pub const BASE_DN: &str = "DC=demo,DC=example";
/// The OU of the users.
pub const USERS_OU: &str = "OU=People,DC=demo,DC=example";
/// The OU of the groups.
pub const GROUPS_OU: &str = "OU=Groups,DC=demo,DC=example";
/// The primary group of every user.
pub const USERS_GROUP: &str = "CN=Domain Users,OU=Groups,DC=demo,DC=example";
/// The group whose members may use the Admin site.
pub const ADMIN_GROUP: &str = "CN=SSPR-Admins,OU=Groups,DC=demo,DC=example";
/// The group whose members may use the Helpdesk site.
pub const HELPDESK_GROUP: &str = "CN=SSPR-Helpdesk,OU=Groups,DC=demo,DC=example";
/// The minimum password length under the stricter PSO.
pub const STRICT_MIN_LENGTH: u32 = 16;

const STRICT_PSO: &str = "CN=Strict,CN=Password Settings Container,CN=System,DC=demo,DC=example";
const EMAIL_DOMAIN: &str = "demo.example";

/// A user of a new directory.
#[derive(Debug, Clone)]
pub struct SeedUser {
    /// The sAMAccountName. The UPN is `<account>@demo.example`.
    pub account: String,
    pub display_name: String,
    /// The email address, if it differs from the UPN.
    pub email: Option<String>,
    pub department: Option<String>,
    pub telephone: Option<String>,
    /// The initial password. It need not obey the password rules.
    pub password: SecretString,
    pub password_set: Option<Timestamp>,
    /// The names of the user's groups in [`GROUPS_OU`]. Missing groups are created.
    pub groups: Vec<String>,
    pub disabled: bool,
    /// Whether the access account may only read this user.
    pub protected: bool,
    /// Whether the stricter PSO applies to this user.
    pub strict: bool,
}

impl SeedUser {
    #[must_use]
    pub fn new(account: &str, display_name: &str, password: &str, groups: &[&str]) -> Self {
        Self {
            account: account.to_owned(),
            display_name: display_name.to_owned(),
            email: None,
            department: None,
            telephone: None,
            password: SecretString::from(password),
            password_set: None,
            groups: groups.iter().map(|&group| group.to_owned()).collect(),
            disabled: false,
            protected: false,
            strict: false,
        }
    }

    /// The same user with a department and a telephone number.
    #[must_use]
    pub fn with_contact_details(self, department: &str, telephone: &str) -> Self {
        Self { department: Some(department.to_owned()), telephone: Some(telephone.to_owned()), ..self }
    }
}

/// The content of a new directory.
#[derive(Debug, Clone)]
pub struct DemoSeed {
    pub users: Vec<SeedUser>,
    /// Nested groups: the name of the inner group, then that of the outer.
    pub nested_groups: Vec<(String, String)>,
}

impl DemoSeed {
    /// The users of `passquorum demo`. Self-service serves alice, bob, carol (with the stricter PSO) and dave
    /// (disabled). ada is an administrator, and hugo works at the helpdesk.
    #[must_use]
    pub fn demo() -> Self {
        let staff = &["SSPR-Users"];
        let mut carol = SeedUser::new("carol", "Carol Stone", "Copper-Meadow-Kettle-3", staff);
        carol.strict = true;
        let mut dave = SeedUser::new("dave", "Dave Brook", "Silver-Window-4", staff);
        dave.disabled = true;
        let mut ada = SeedUser::new("ada", "Ada Field", "Marble-Lantern-5", &["SSPR-Admins"]);
        ada.protected = true;
        let users = vec![
            SeedUser::new("alice", "Alice Marsh", "Winter-Harbor-1", staff)
                .with_contact_details("Sales", "+44 20 7946 0101"),
            SeedUser::new("bob", "Bob Wood", "Amber-Bridge-2", staff)
                .with_contact_details("Sales", "+44 20 7946 0102"),
            carol.with_contact_details("Finance", "+44 20 7946 0203"),
            dave.with_contact_details("Warehouse", "+44 20 7946 0304"),
            ada,
            SeedUser::new("hugo", "Hugo Hill", "Velvet-Anchor-6", &["SSPR-Helpdesk"]),
        ];
        Self { users, nested_groups: Vec::new() }
    }
}

/// Why a directory could not be created.
#[derive(Debug, thiserror::Error)]
pub enum SeedError {
    /// A name in the seed makes no valid DN.
    #[error("a name in the seed cannot be used: {0}")]
    Name(#[from] NameError),
    /// A password in the seed is not valid.
    #[error("a password in the seed cannot be used: {0}")]
    Password(#[from] SecretError),
    /// A password could not be hashed.
    #[error("a password in the seed could not be hashed")]
    Hash,
    /// The file could not be written.
    #[error("the demonstration directory could not be written: {0}")]
    File(std::io::Error),
}

/// Creates a directory in `path`. Returns `false` when the file already exists.
///
/// # Errors
/// When the seed is not valid, or the file cannot be written.
pub fn seed(path: &Path, seed: &DemoSeed) -> Result<bool, SeedError> {
    let users = seed.users.iter().map(build_user).collect::<Result<Vec<_>, _>>()?;
    let mut members: BTreeMap<&str, Vec<DistinguishedName>> = BTreeMap::new();
    for fixed in ["Domain Users", "SSPR-Admins", "SSPR-Helpdesk", "SSPR-Users"] {
        members.entry(fixed).or_default();
    }
    for (seed_user, user) in seed.users.iter().zip(&users) {
        for group in &seed_user.groups {
            members.entry(group).or_default().push(user.dn.clone());
        }
    }
    for (inner, outer) in &seed.nested_groups {
        members.entry(inner).or_default();
        members.entry(outer).or_default().push(group_dn(inner)?);
    }
    let groups = members.into_iter().map(|(name, members)| Ok(DemoGroup { dn: group_dn(name)?, members }));
    let domain = DemoDomain {
        rules: MemoryPolicy::default(),
        users,
        groups: groups.collect::<Result<Vec<_>, NameError>>()?,
        containers: BTreeMap::new(),
    };
    DemoStore::new(path.to_owned()).create(&domain).map_err(|error| match error {
        DemoStoreError::NotDone(error) | DemoStoreError::Unknown(error) => SeedError::File(error),
    })
}

fn group_dn(name: &str) -> Result<DistinguishedName, NameError> {
    DistinguishedName::parse(&format!("CN={name},{GROUPS_OU}"))
}

fn build_user(seed_user: &SeedUser) -> Result<DemoUser, SeedError> {
    let upn = format!("{}@{EMAIL_DOMAIN}", seed_user.account);
    let password = Password::parse(seed_user.password.expose_secret().to_owned())?;
    let strict = || -> Result<MemoryPso, NameError> {
        Ok(MemoryPso { dn: DistinguishedName::parse(STRICT_PSO)?, min_length: STRICT_MIN_LENGTH })
    };
    Ok(DemoUser {
        guid: uuid::Uuid::new_v4(),
        dn: DistinguishedName::parse(&format!("CN={},{USERS_OU}", seed_user.account))?,
        account: seed_user.account.clone(),
        display_name: seed_user.display_name.clone(),
        mail: Some(seed_user.email.clone().unwrap_or_else(|| upn.clone())),
        department: seed_user.department.clone(),
        telephone: seed_user.telephone.clone(),
        upn,
        primary_group: DistinguishedName::parse(USERS_GROUP)?,
        password: PasswordHash::store(&password).map_err(|_| SeedError::Hash)?,
        password_set: seed_user.password_set,
        earlier: Vec::new(),
        must_change: false,
        disabled: seed_user.disabled,
        expires: None,
        wrong_passwords: 0,
        last_wrong_password: None,
        locked_at: None,
        profile: None,
        profile_digest: None,
        profile_version: 0,
        protected: seed_user.protected,
        pso: seed_user.strict.then(strict).transpose()?,
    })
}

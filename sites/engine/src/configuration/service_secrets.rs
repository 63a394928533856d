//! The secrets of factors, webhooks and connected systems: sealing those that were entered, and keeping those that are stored.
//!
//! Invariant: a stored secret stays only with the server that it was entered for.

use crate::ports::Ports;
use passquorum_domain::authentication::secret::SecretError;
use passquorum_domain::config::connected_systems::{ConnectedSystem, ScimTarget};
use passquorum_domain::config::factors::{FactorSettings, MessageProvider, OidcIssuer, RadiusServer};
use passquorum_domain::config::written::write_factors;
use passquorum_domain::config::{ConfigProblem, GeneralSettings};
use passquorum_domain::ports::{VaultError, random_uuid};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::webhook::Webhook;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use zeroize::Zeroizing;

const NOT_STORED_MESSAGE: &str = "no secret is stored for this server; enter it";
const SERVER_CHANGED_MESSAGE: &str = "the stored secret was entered for another server; enter it again";

/// A secret as it was entered. Keys of services can be longer than passwords.
pub struct PlaintextSecret(Zeroizing<String>);

impl PlaintextSecret {
    const MAX_LEN: usize = 4096;

    pub fn parse(text: String) -> Result<Self, SecretError> {
        let text = Zeroizing::new(text);
        if text.is_empty() {
            Err(SecretError::Empty)
        } else if text.chars().nth(Self::MAX_LEN).is_some() {
            Err(SecretError::TooLong { max: Self::MAX_LEN })
        } else if text.chars().any(char::is_control) {
            Err(SecretError::ControlCharacter)
        } else {
            Ok(Self(text))
        }
    }
}

/// Gives a webhook the credential that was entered, or else the stored one. Returns why it has to be entered again, if so.
pub fn fill_credential(
    ports: &Ports,
    webhook: &mut Webhook,
    stored: &[Webhook],
    entered: Option<SecretEdit>,
) -> Result<Option<&'static str>, VaultError> {
    webhook.credential = match &entered {
        Some(SecretEdit::Set(PlaintextSecret(plaintext))) => Some(ports.vault.seal(
            KeyPurpose::Webhook,
            &webhook.credential_context(),
            plaintext.trim().as_bytes(),
        )?),
        Some(SecretEdit::Remove) => None,
        None => webhook.stored_credential(stored),
    };
    let had_credential = stored.iter().any(|other| other.id == webhook.id && other.credential.is_some());
    Ok((had_credential && entered.is_none() && webhook.credential.is_none())
        .then_some(SERVER_CHANGED_MESSAGE))
}

/// Gives a SCIM service the token that was entered, or else the stored one. Returns why it has to be entered, if so.
pub fn fill_token(
    ports: &Ports,
    scim: &mut ScimTarget,
    stored: &[ConnectedSystem],
    entered: Option<&PlaintextSecret>,
) -> Result<Option<&'static str>, VaultError> {
    let seal = |PlaintextSecret(plaintext): &PlaintextSecret| {
        ports.vault.seal(KeyPurpose::ServiceSecret, &scim.context(), plaintext.trim().as_bytes())
    };
    let token = entered.map(seal).transpose()?.or_else(|| scim.stored_token(stored));
    let missing = token.is_none().then_some("no token is stored for this URL; enter it");
    scim.token = token.unwrap_or_else(placeholder);
    Ok(missing)
}

/// What an author says about a secret. If they say nothing, the stored one stays.
pub enum SecretEdit {
    Set(PlaintextSecret),
    Remove,
}

/// A server, provider or issuer, as the holder of one secret.
pub enum SecretOwner<'a> {
    Server(&'a mut RadiusServer),
    Provider(&'a mut MessageProvider),
    Issuer(&'a mut OidcIssuer),
}

/// Every holder, with the path of its secret below the settings.
pub fn owners(settings: &mut FactorSettings) -> impl Iterator<Item = (String, SecretOwner<'_>)> {
    let servers = settings.radius.iter_mut().flat_map(|radius| radius.servers.iter_mut().enumerate());
    let providers = settings.providers.iter_mut().enumerate();
    let issuers = settings.issuers.iter_mut().enumerate();
    servers
        .map(|(index, server)| (format!("radius.servers[{index}].secret"), SecretOwner::Server(server)))
        .chain(providers.map(|(index, provider)| {
            (format!("providers[{index}].password"), SecretOwner::Provider(provider))
        }))
        .chain(
            issuers.map(|(index, issuer)| (format!("issuers[{index}].secret"), SecretOwner::Issuer(issuer))),
        )
}

/// Stands for a secret until it is sealed or kept. It opens for no server.
pub fn placeholder() -> Sealed {
    Sealed(Blob::from(Vec::new()))
}

impl SecretOwner<'_> {
    /// Its name on the command line.
    pub fn name(&self) -> String {
        match self {
            Self::Server(server) => format!("radius:{}", server.address.as_str()),
            Self::Provider(provider) => format!("provider:{}", provider.name.as_str()),
            Self::Issuer(issuer) => format!("identity:{}", issuer.name.as_str()),
        }
    }

    pub fn secret(&self) -> Option<&Sealed> {
        match self {
            Self::Server(server) => Some(&server.secret),
            Self::Provider(provider) => provider.password.as_ref(),
            Self::Issuer(issuer) => issuer.secret.as_ref(),
        }
    }

    pub fn set_secret(&mut self, secret: Option<Sealed>) {
        match self {
            Self::Server(server) => server.secret = secret.unwrap_or_else(placeholder),
            Self::Provider(provider) => provider.password = secret,
            Self::Issuer(issuer) => issuer.secret = secret,
        }
    }

    /// The stored secret that was entered for the same server. A provider or issuer that has a new name gets that of
    /// the same account.
    pub fn stored_secret(&self, stored: &FactorSettings) -> Option<Sealed> {
        match self {
            Self::Server(server) => {
                let mut servers = stored.radius.iter().flat_map(|radius| &radius.servers);
                Some(servers.find(|other| other.context() == server.context())?.secret.clone())
            }
            Self::Provider(provider) => {
                let is_same = |other: &&MessageProvider| other.context() == provider.context();
                let by_account =
                    || stored.providers.iter().filter(is_same).find(|other| other.user == provider.user);
                stored.provider(&provider.name).or_else(by_account).filter(is_same)?.password.clone()
            }
            Self::Issuer(issuer) => {
                let is_same = |other: &&OidcIssuer| other.context() == issuer.context();
                let by_client = || stored.issuers.iter().find(is_same);
                stored.issuer(&issuer.name).or_else(by_client).filter(is_same)?.secret.clone()
            }
        }
    }

    fn had_secret(&self, stored: &FactorSettings) -> bool {
        match self {
            Self::Server(_) => false,
            Self::Provider(provider) => {
                stored.provider(&provider.name).is_some_and(|provider| provider.password.is_some())
            }
            Self::Issuer(issuer) => stored.issuer(&issuer.name).is_some_and(|issuer| issuer.secret.is_some()),
        }
    }

    fn seal(&self, ports: &Ports, plaintext: &str) -> Result<Sealed, VaultError> {
        let context = match self {
            Self::Server(server) => server.context(),
            Self::Provider(provider) => provider.context(),
            Self::Issuer(issuer) => issuer.context(),
        };
        ports.vault.seal(KeyPurpose::ServiceSecret, &context, plaintext.as_bytes())
    }
}

/// Gives each holder the secret that was entered under its path, or else the stored one. Returns a problem for each
/// secret that has to be entered.
pub fn fill_secrets(
    ports: &Ports,
    settings: &mut FactorSettings,
    stored: &FactorSettings,
    entered: &BTreeMap<String, SecretEdit>,
) -> Result<Vec<ConfigProblem>, VaultError> {
    let mut problems = Vec::new();
    for (field, mut owner) in owners(settings) {
        let secret = match entered.get(&field) {
            Some(SecretEdit::Set(PlaintextSecret(plaintext))) => Some(owner.seal(ports, plaintext)?),
            Some(SecretEdit::Remove) => None,
            None => owner.stored_secret(stored),
        };
        if secret.is_none() && matches!(owner, SecretOwner::Server(_)) {
            problems.push(ConfigProblem { field, message: NOT_STORED_MESSAGE.to_owned() });
        } else if secret.is_none() && !entered.contains_key(&field) && owner.had_secret(stored) {
            problems.push(ConfigProblem { field, message: SERVER_CHANGED_MESSAGE.to_owned() });
        }
        owner.set_secret(secret);
    }
    Ok(problems)
}

/// Replaces the secrets in another realm's settings by those that this realm stores for the same servers. The other
/// servers get a random one, which they refuse. They stay in the settings, since policies name them.
pub fn adopt_secrets(
    ports: &Ports,
    settings: &mut FactorSettings,
    stored: &FactorSettings,
) -> Result<(), VaultError> {
    for (_, mut owner) in owners(settings).filter(|(_, owner)| owner.secret().is_some()) {
        let random = || owner.seal(ports, &random_uuid(ports.entropy.as_ref()).to_string());
        let secret = owner.stored_secret(stored).map_or_else(random, Ok)?;
        owner.set_secret(Some(secret));
    }
    Ok(())
}

/// Like [`adopt_secrets`], for the tokens of another realm's connected systems.
pub fn adopt_tokens(
    ports: &Ports,
    systems: &mut [ConnectedSystem],
    stored: Option<&GeneralSettings>,
) -> Result<(), VaultError> {
    let stored = stored.map(|general| general.passwords.connected_systems.as_slice()).unwrap_or_default();
    for scim in systems.iter_mut().filter_map(ConnectedSystem::scim_mut) {
        let random = random_uuid(ports.entropy.as_ref());
        let sealed =
            || ports.vault.seal(KeyPurpose::ServiceSecret, &scim.context(), random.to_string().as_bytes());
        scim.token = scim.stored_token(stored).map_or_else(sealed, Ok)?;
    }
    Ok(())
}

/// Visits each holder in the JSON form of the settings, with the path and the name of its secret.
fn visit_json_owners(settings: &mut Value, mut visit: impl FnMut(String, &str, &mut Map<String, Value>)) {
    for (list, name) in [("radius.servers", "secret"), ("providers", "password"), ("issuers", "secret")] {
        let items =
            settings.pointer_mut(&format!("/{}", list.replace('.', "/"))).and_then(Value::as_array_mut);
        for (index, item) in items.into_iter().flatten().enumerate() {
            if let Some(owner) = item.as_object_mut() {
                visit(format!("{list}[{index}].{name}"), name, owner);
            }
        }
    }
}

/// The settings as JSON, without their secrets.
pub fn without_secrets(settings: &FactorSettings) -> Value {
    let mut json = write_factors(settings);
    visit_json_owners(&mut json, |_, name, owner| drop(owner.remove(name)));
    json
}

/// The settings as JSON, with only the secret at this path, in clear.
pub fn with_one_secret(settings: &FactorSettings, path: &str, plaintext: &str) -> Value {
    let mut json = without_secrets(settings);
    visit_json_owners(&mut json, |field, name, owner| {
        if field == path {
            owner.insert(name.to_owned(), plaintext.into());
        }
    });
    json
}

/// Takes the clear secrets out of settings that were sent as JSON, and leaves [`placeholder`] in their places. `null`
/// removes a secret.
pub fn take_secret_edits(json: &mut Value) -> Result<BTreeMap<String, SecretEdit>, Vec<ConfigProblem>> {
    let mut entered = BTreeMap::new();
    let mut problems = Vec::new();
    visit_json_owners(json, |field, name, owner| {
        let edit = match owner.insert(name.to_owned(), "".into()) {
            None => return,
            Some(Value::Null) => Ok(SecretEdit::Remove),
            Some(Value::String(text)) => {
                PlaintextSecret::parse(text).map(SecretEdit::Set).map_err(|error| error.to_string())
            }
            Some(_) => Err("send it as a string, unencrypted".to_owned()),
        };
        match edit {
            Ok(edit) => drop(entered.insert(field, edit)),
            Err(message) => problems.push(ConfigProblem { field, message }),
        }
    });
    if problems.is_empty() { Ok(entered) } else { Err(problems) }
}

//! Finds how a provider reaches a user: by the registered number, by a number of the directory, or by an account.

use crate::error::AppError;
use crate::methods::{FactorOwner, credentials};
use crate::ports::Ports;
use crate::users::directory_number::{self, NumberTrust};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::{MessageProvider, ProviderParameter};
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::workflow::UserAttribute;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_factors::phone::PhoneNumber;
use passquorum_factors::provider::ProviderVariables;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct ProviderRecipient {
    pub(crate) values: ProviderVariables,
    /// The number in the form to store.
    pub(crate) number: Option<String>,
    pub(crate) masked: Option<String>,
    /// The credential that the number is from.
    pub(crate) credential: Option<CredentialId>,
}

/// It owns what it needs, so that the directory can be asked in the background.
pub(super) struct RecipientLookup {
    ports: Ports,
    provider: MessageProvider,
    user: Option<UserRef>,
    subject: KeyedHash,
    /// The number that takes the place of those in the directory.
    pub(super) number_override: Option<(Option<CredentialId>, String)>,
}

impl RecipientLookup {
    pub(super) async fn new(owner: FactorOwner<'_>, provider: &MessageProvider) -> Result<Self, AppError> {
        let ports = owner.ports.clone();
        let state = ports.request_state().await?;
        let registered =
            credentials::open_secrets::<String>(&ports, owner.subject, &state, CredentialKind::Phone).pop();
        // Another provider may have confirmed a number that this one cannot contact.
        let number_override = registered
            .filter(|(_, text)| {
                provider.uses_registered_numbers() && PhoneNumber::from_canonical(text, provider).is_ok()
            })
            .map(|(credential, text)| (Some(credential.id), text));
        Ok(Self {
            ports,
            provider: provider.clone(),
            user: owner.user.cloned(),
            subject: owner.subject,
            number_override,
        })
    }

    /// The recipient, or why there is none.
    pub(super) async fn resolve(self) -> Result<Result<ProviderRecipient, String>, AppError> {
        let provider = &self.provider;
        let mut attributes = BTreeSet::<UserAttribute>::new();
        let Some(user) = &self.user else { return Ok(Err("the name is unknown".to_owned())) };
        attributes.extend(provider.uses(ProviderParameter::Account).then_some(provider.user_attribute));
        attributes.extend(provider.phone_attributes.iter().filter(|_| self.number_override.is_none()));
        let state = self.ports.consensus.local_state();
        let (mut values, mut writable) = (BTreeMap::new(), BTreeSet::new());
        if !attributes.is_empty() {
            let names = attributes
                .iter()
                .filter_map(|attribute| attribute.name().to_owned().try_into().ok())
                .collect();
            let directory = self.ports.directories.open(user.connection).await?;
            for (name, texts) in directory.read_attribute_values(user, &names).await? {
                values
                    .extend(name.as_str().parse::<UserAttribute>().ok().map(|attribute| (attribute, texts)));
            }
            let with_number =
                provider.phone_attributes.iter().filter(|attribute| values.contains_key(*attribute));
            let config = state.config().ok_or(Rejection::NoRealm)?;
            writable =
                directory_number::find_writable(config, &*directory, user, with_number.copied().collect())
                    .await?;
        }
        let trust =
            NumberTrust { ports: &self.ports, state: &state, subject: self.subject, writable: &writable };
        Ok(build_recipient(provider, self.number_override.as_ref(), &values, &trust))
    }
}

pub(crate) fn build_recipient(
    provider: &MessageProvider,
    number_override: Option<&(Option<CredentialId>, String)>,
    values: &BTreeMap<UserAttribute, Vec<String>>,
    trust: &NumberTrust<'_>,
) -> Result<ProviderRecipient, String> {
    let mut recipient = ProviderRecipient::default();
    if provider.uses(ProviderParameter::Account) {
        let account = values
            .get(&provider.user_attribute)
            .and_then(|texts| texts.first())
            .filter(|value| (1..=256).contains(&value.len()));
        let missing = || format!("the user has no usable {}", provider.user_attribute);
        recipient.values.account.clone_from(account.ok_or_else(missing)?);
    }
    if provider.uses(ProviderParameter::To) {
        let number = match number_override {
            Some((_, text)) => {
                PhoneNumber::from_canonical(text, provider).map_err(|error| error.to_string())?
            }
            None => select_number(provider, values, trust)?,
        };
        recipient.values.to = number.format(provider.number_format);
        number.extension().clone_into(&mut recipient.values.extension);
        (recipient.number, recipient.masked) = (Some(number.canonical()), Some(number.masked()));
        recipient.credential = number_override.and_then(|(credential, _)| *credential);
    }
    Ok(recipient)
}

fn select_number(
    provider: &MessageProvider,
    values: &BTreeMap<UserAttribute, Vec<String>>,
    trust: &NumberTrust<'_>,
) -> Result<PhoneNumber, String> {
    let mut cause = "the user has no phone number".to_owned();
    for attribute in &provider.phone_attributes {
        match values.get(attribute).and_then(|texts| PhoneNumber::first_usable(texts, provider)) {
            Some(Ok(number)) if trust.accepts(*attribute, &number) => return Ok(number),
            Some(Ok(_)) => {
                cause = format!(
                    "the user may be able to write their {attribute}, and has not registered a number"
                )
            }
            Some(Err(error)) => cause = format!("the user's {attribute} cannot be used: {error}"),
            None => {}
        }
    }
    Err(cause)
}

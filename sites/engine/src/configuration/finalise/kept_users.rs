//! Finds the users whom the safe defaults would stop: protected accounts that have registered, and users with a number in the directory.

use crate::error::AppError;
use crate::ports::Ports;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users::directory_number;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::workflow::{Factor, UserAttribute};
use passquorum_domain::state::allowance::{AllowanceBatch, RealmAllowance, UserAllowance};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_factors::phone::PhoneNumber;
use std::collections::BTreeSet;

const USERS_PER_BATCH: usize = 250;

#[derive(Default)]
pub(super) struct KeptUsers {
    users: Vec<(KeyedHash, UserAllowance)>,
    pub(super) protected_names: BTreeSet<String>,
}

impl KeptUsers {
    /// Fails unless every directory is listed: a user who is left out would lose their reset.
    pub(super) async fn find(
        ports: &Ports,
        config: &RealmConfig,
        allowance: &RealmAllowance,
    ) -> Result<Self, AppError> {
        let mut listings = Vec::new();
        for connection in config.user_connections() {
            let mut content = listing::configured_content(config, connection.id);
            content
                .attributes
                .extend(directory_number::attributes(config).into_iter().map(UserAttribute::name));
            listings.push(listing::get(ports, connection, content, Freshness::Fresh).await?);
        }
        let mut kept = Self::default();
        let add = |user: SurveyedUser<'_>| {
            let registered = user
                .reset
                .as_ref()
                .filter(|reset| user.standing.is_protected() && reset.ability.is_registered);
            let policy =
                registered.map(|reset| reset.rules.policy.id).filter(|id| allowance.policies.contains(id));
            kept.protected_names.extend(policy.map(|_| user.logon_name()));
            let numbers = hash_numbers(ports, config, &user);
            if policy.is_some() || !numbers.is_empty() {
                kept.users.push((user.subject, UserAllowance { policy, numbers }));
            }
        };
        UserSurvey::new(config, listings).for_each(ports, add).await?;
        Ok(kept)
    }

    pub(super) fn count_with_number(&self) -> usize {
        self.users.iter().filter(|(_, user)| !user.numbers.is_empty()).count()
    }

    pub(super) async fn commit(&self, ports: &Ports, actor: &Actor) -> Result<(), AppError> {
        let batches = self
            .users
            .chunks(USERS_PER_BATCH)
            .map(|users| AllowanceBatch { users: users.to_vec(), is_last: false });
        for batch in batches.chain([AllowanceBatch { users: Vec::new(), is_last: true }]) {
            ports.commit(actor.clone(), Action::RecordAllowances(batch)).await?;
        }
        Ok(())
    }
}

/// The numbers that prove this user today, in their policy or at their sign-in.
fn hash_numbers(ports: &Ports, config: &RealmConfig, user: &SurveyedUser<'_>) -> Vec<KeyedHash> {
    let settings = &config.general.factors;
    let of_policy = user.policy().into_iter().flat_map(|policy| policy.factors());
    let factors = of_policy.chain(settings.staff.second_factors.iter().filter(|_| user.standing.is_staff()));
    let providers =
        factors.filter_map(
            |factor| if let Factor::Provider(name) = factor { settings.provider(name) } else { None },
        );
    let numbers = providers.filter_map(|provider| {
        let mut texts = provider
            .phone_attributes
            .iter()
            .filter_map(|attribute| user.account.values.get(attribute.name()));
        texts.find_map(|text| PhoneNumber::first_usable(&[text.to_owned()], provider)?.ok())
    });
    let hashes = numbers.filter_map(|number| directory_number::hash(ports, user.subject, &number).ok());
    BTreeSet::from_iter(hashes).into_iter().collect()
}

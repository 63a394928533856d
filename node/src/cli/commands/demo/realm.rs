//! The contents of the demo realm: its configuration, its users, and one registered profile, so that Forgot My
//! Password works at once.

use crate::cli::commands::CliError;
use crate::host::env::SystemEntropy;
use crate::keys::keyring::Keyring;
use passquorum_ad_sync::demo::{self, DemoDirectory, DemoSeed};
use passquorum_domain::authentication::secret::SecurityAnswer;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, MirrorSettings, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::qa::{HashCost, NewAnswer, ProfileQuestion, QaProfile, QuestionOrigin};
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::ports::{Directory as _, Entropy as _, UserLookup, random_uuid};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites::RegisteredProfile;
use passquorum_sites_engine::configuration::default_policy;
use secrecy::ExposeSecret as _;
use serde::Serialize;
use std::collections::BTreeMap;
use std::path::Path;

/// The user whose profile is registered.
const REGISTERED_USER: &str = "alice";
/// The answers of that profile, by question of the starter policy.
const PROFILE_ANSWERS: [(&str, &str); 3] = [
    ("What was the name of your first school?", "Northside Primary"),
    ("In which town did your parents meet?", "Lakeford"),
    ("What was the name of your first pet?", "Biscuit the cat"),
];

/// A user to sign in as.
#[derive(Serialize)]
pub(super) struct DemoAccount {
    pub(super) user: String,
    pub(super) password: String,
    /// By question. Empty if the user has no profile.
    pub(super) answers: BTreeMap<&'static str, &'static str>,
    #[serde(skip)]
    pub(super) display_name: String,
    #[serde(skip)]
    pub(super) groups: Vec<String>,
}

/// The users with their first passwords.
pub(super) fn accounts() -> Vec<DemoAccount> {
    let people = DemoSeed::demo().users.into_iter().filter(|person| !person.disabled);
    people
        .map(|person| DemoAccount {
            answers: if person.account == REGISTERED_USER { PROFILE_ANSWERS.into() } else { BTreeMap::new() },
            user: person.account,
            password: person.password.expose_secret().to_owned(),
            display_name: person.display_name,
            groups: person.groups,
        })
        .collect()
}

/// Creates the embedded directory unless it exists.
pub(super) fn seed_directory(path: &Path) -> Result<(), CliError> {
    demo::seed(path, &DemoSeed::demo())?;
    Ok(())
}

/// The configuration, and its only policy.
pub(super) fn build_config() -> Result<(RealmConfig, ManagementPolicy), CliError> {
    let connection = DomainConnection {
        id: ConnectionId(random_uuid(&SystemEntropy)),
        alias: "DEMO".to_owned(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    };
    let everyone = UserScope {
        connection: connection.id,
        allowed_groups: Vec::new(),
        allowed_ous: vec![DistinguishedName::parse(demo::BASE_DN)?],
        denied_groups: Vec::new(),
        denied_ous: Vec::new(),
    };
    let mut policy = default_policy::build("Everyone", everyone, &SystemEntropy);
    // The demo's scripts reset by security questions from anywhere, and their operator helps a caller alone and at once.
    policy.add_safeguards(|path| {
        Safeguards::PROTECTIONS.iter().chain(&["max_failures"]).any(|key| path.ends_with(key))
    });
    let group = |dn: &str| {
        Ok::<_, CliError>(RoleScope { connection: connection.id, group: DistinguishedName::parse(dn)? })
    };
    let mut config = RealmConfig::empty().with_safe_defaults();
    // They sign in with the password alone.
    config.general.factors.staff.second_factor_roles.clear();
    config.general.factors.staff.second_factors.clear();
    "Demo Organisation".clone_into(&mut config.general.organisation);
    config.administrators = vec![group(demo::ADMIN_GROUP)?.into()];
    config.helpdesk = vec![group(demo::HELPDESK_GROUP)?];
    config.general.mirror = Some(MirrorSettings {
        connection: connection.id,
        container: DistinguishedName::parse(&format!("CN=_QPMStorageContainer,CN=System,{}", demo::BASE_DN))?,
    });
    config.connections.push(connection);
    config.policies.push(policy.clone());
    Ok((config, policy))
}

pub(super) async fn register_profile(
    path: &Path,
    keyring: &Keyring,
    policy: &ManagementPolicy,
) -> Result<(), CliError> {
    let connection = policy.scope.first().map(|scope| scope.connection);
    let connection = connection.ok_or_else(|| CliError::unavailable("the demo's policy has no scope"))?;
    let directory = DemoDirectory::open(path, connection);
    let UserLookup::One(user) = directory.find_user(&LoginName::parse(REGISTERED_USER)?).await? else {
        return Err(CliError::unavailable("the embedded directory lacks its first user"));
    };
    let answers = BTreeMap::from(PROFILE_ANSWERS);
    let new_answers = policy.qa.questions.iter().filter_map(|question| {
        let answer = *answers.get(question.text.as_str())?;
        let origin = QuestionOrigin::Listed(question.id);
        let question = ProfileQuestion { origin, text: question.text.clone() };
        Some(SecurityAnswer::parse(answer.to_owned()).map(|answer| NewAnswer { question, answer }))
    });
    let new_answers = new_answers.collect::<Result<Vec<_>, _>>()?;
    let salt = || {
        let mut salt = [0; 16];
        SystemEntropy.fill(&mut salt);
        salt
    };
    let profile = QaProfile::from_answers(new_answers, HashCost::STANDARD, salt)?;
    let stored = directory.read_profile(&user.user).await?;
    let registered = RegisteredProfile { profile, requirements: RequirementsDigest::from_policy(&policy.qa) };
    let guid = user.user.guid;
    let sealed = passquorum_sites::seal_profile(keyring, guid, registered, &stored)?;
    directory.write_profile(&user.user, &stored, Some(&sealed)).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_configuration_is_valid_and_its_answers_make_a_whole_profile() {
        let (config, policy) = build_config().unwrap_or_else(|failure| panic!("{}", failure.message));
        assert_eq!(config.problems(), Vec::new());
        let questions = policy.qa.questions.iter().map(|question| question.text.as_str());
        let answered =
            questions.filter(|text| PROFILE_ANSWERS.iter().any(|(question, _)| question == text)).count();
        assert_eq!(answered, policy.qa.answers_to_register());
        let registered = accounts().into_iter().filter(|account| !account.answers.is_empty()).count();
        assert_eq!(registered, 1);
    }
}

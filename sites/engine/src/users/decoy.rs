//! Invented questions and email addresses for names that have none, so that a visitor cannot tell unknown names from registered users. They
//! derive from a keyed hash, so the same name always gets the same ones.

use super::DecoyUser;
use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind};
use passquorum_domain::policy::workflow::QuestionCategory;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;

/// Examples of questions that users write themselves.
const CUSTOM_QUESTIONS: [&str; 12] = [
    "What did I call my first bicycle?",
    "Where did we spend the first holiday?",
    "What is my grandmother's favourite dish?",
    "Who sat next to me in first class?",
    "Which song did we dance to?",
    "What was the name of our neighbour's dog?",
    "What did I want to become as a child?",
    "Which street did my best friend live in?",
    "What was written on my first T-shirt?",
    "Where did I lose my first tooth?",
    "Which teacher gave me my worst mark?",
    "What stood on the shelf in the hall?",
];

/// A complete set of invented questions. It is the same in every language.
pub fn questions(
    ports: &Ports,
    qa: &QaPolicy,
    subject: KeyedHash,
    language: Option<&Language>,
) -> Result<Vec<(QuestionCategory, String)>, AppError> {
    let mandatory =
        qa.questions_of_kind(QuestionKind::Mandatory).map(|question| question.localize(language).to_owned());
    let mandatory = mandatory.collect();
    let optional = qa.questions_of_kind(QuestionKind::Optional);
    let optional = optional.map(|question| (question.text.as_str(), question.localize(language)));
    let optional = pick_questions(ports, subject, optional, qa.optional_to_register)?;
    let custom = pick_questions(
        ports,
        subject,
        CUSTOM_QUESTIONS.into_iter().map(|text| (text, text)),
        qa.user_defined_to_register,
    )?;
    let by_category = [
        (QuestionCategory::Mandatory, mandatory),
        (QuestionCategory::Optional, optional),
        (QuestionCategory::Own, custom),
    ];
    Ok(by_category
        .into_iter()
        .flat_map(|(category, texts)| texts.into_iter().map(move |text| (category, text)))
        .collect())
}

/// An invented, masked address in a domain of the realm. Most users' addresses begin with the same letter as their account, so most of
/// these do too. If the visitor typed an email address, it is that one.
pub fn masked_address(
    ports: &Ports,
    config: &RealmConfig,
    subject: KeyedHash,
    user: Option<&UserRef>,
    login_name: &str,
    sender: &EmailAddress,
) -> Result<String, AppError> {
    let name = LoginName::parse(login_name).map(|name| name.normalize().to_string()).unwrap_or_default();
    let account = name.rsplit('\\').next().unwrap_or_default();
    let identifier = config.general.logon.identifier.as_ref();
    let is_email_login =
        identifier.is_some_and(|identifier| identifier.attribute.eq_ignore_ascii_case("mail"));
    if let (true, Ok(address)) = (is_email_login, account.parse::<EmailAddress>()) {
        return Ok(address.masked());
    }
    let data = [b"passquorum decoy address: ".as_slice(), &subject.0].concat();
    let KeyedHash([chance, initial_seed, domain_seed, ..]) =
        ports.vault.keyed_hash(KeyPurpose::Subject, &data)?;
    let may_use_initial = identifier.is_none() && chance < 208;
    let account_initial =
        account.chars().next().filter(|first| first.is_ascii_alphanumeric() && may_use_initial);
    let first = account_initial.unwrap_or(char::from(b'a' + initial_seed % 26));
    let connection = match (user, config.general.logon.parse_login_name(login_name, None)) {
        (Some(user), _) => config.connection(user.connection),
        (None, Ok(name)) => DecoyUser::new(ports, config, &name)?.connection,
        (None, Err(_)) => None,
    };
    // The users of several directories may have the sender's domain or their directory's, so neither must prove that a user exists.
    let domain = connection
        .and_then(DomainConnection::dns_domain)
        .filter(|_| domain_seed < 128 && config.has_several_domains());
    Ok(EmailAddress::mask(first, domain.as_deref().unwrap_or(sender.domain())))
}

/// A complete set of questions for a preview: the first of each list.
pub fn example_questions(qa: &QaPolicy, language: Option<&Language>) -> Vec<(QuestionCategory, String)> {
    let listed = |kind, category| {
        qa.questions_of_kind(kind).map(move |question| (category, question.localize(language).to_owned()))
    };
    let optional =
        listed(QuestionKind::Optional, QuestionCategory::Optional).take(qa.optional_to_register as usize);
    let custom = CUSTOM_QUESTIONS.iter().map(|text| (QuestionCategory::Own, (*text).to_owned()));
    let custom = custom.take(qa.user_defined_to_register as usize);
    listed(QuestionKind::Mandatory, QuestionCategory::Mandatory).chain(optional).chain(custom).collect()
}

/// Picks `count` of the candidates. Each is a pair of the text that decides its rank, together with the subject, and the text to show.
fn pick_questions<'a>(
    ports: &Ports,
    subject: KeyedHash,
    candidates: impl Iterator<Item = (&'a str, &'a str)>,
    count: u32,
) -> Result<Vec<String>, AppError> {
    let rank = |text: &str| {
        let data = [b"passquorum decoy: ".as_slice(), &subject.0, text.as_bytes()].concat();
        ports.vault.keyed_hash(KeyPurpose::Subject, &data)
    };
    let mut ranked = candidates
        .map(|(text, localized)| Ok((rank(text)?, localized)))
        .collect::<Result<Vec<_>, AppError>>()?;
    ranked.sort_unstable();
    Ok(ranked.into_iter().take(count as usize).map(|(_, text)| text.to_owned()).collect())
}

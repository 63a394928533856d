//! Chooses the language of an email that its recipient did not cause on a page.

use crate::locale::Locales;
use crate::ports::Ports;
use crate::users::DirectoryMatch;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::types::language::Language;

/// The best language with texts in a user's `preferredLanguage`, which is written like `Accept-Language` (RFC 2798, 2.7).
pub async fn preferred_language(
    ports: &Ports,
    matched: &DirectoryMatch,
    policy: Option<&ManagementPolicy>,
) -> Result<Option<Language>, DirectoryError> {
    let attributes = "preferredLanguage".parse().into_iter().collect();
    let found =
        matched.directory.read_attributes(&matched.record.user, &attributes).await?.into_values().next();
    let languages = Language::parse_accept_language(&found.unwrap_or_default().replace('_', "-"));
    let available = ports.local_config().filter(|_| languages.len() > 1).and_then(|config| {
        let locales = Locales::built_in().for_realm(&config.general);
        let has_custom_text = |language: Language| {
            let realm_texts = config.general.email.iter().flat_map(|email| &email.texts);
            let policy_texts = policy.into_iter().flat_map(|policy| &policy.email.texts);
            realm_texts.chain(policy_texts).any(|text| text.language == language)
        };
        languages.iter().find(|language| {
            locales.nearest(language).is_some() || language.fallback_chain().any(has_custom_text)
        })
    });
    Ok(available.or(languages.first()).cloned())
}

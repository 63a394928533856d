//! The harmful changes of the services behind methods, and of the sign-in of staff.

use super::Comparison;
use super::LOSES_PROTECTION;
use super::rules::*;
use super::workflows::EASIER_CODES;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::*;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::address::SiteUrl;

const NEW_SERVICE: &str = "Another service can be trusted to prove who a user is";
const OTHER_SERVICE: &str = "A method relies on another service, or asks it in another way";
const OTHER_ACCOUNT: &str = "A method finds a user's account or phone number in another way";
const WEAKER_ISSUER: &str = "An identity provider has to prove less";
const ROLE_BY_CLAIM: &str = "An identity provider can give more roles";
const WEAKER_SIGN_IN: &str = "Administrators or operators can sign in with less, or in another way";

items! {
    SiteUrl: |url| url, url;
    RadiusServer: |server| &server.address, format!("server {}", server.address);
    MessageProvider: |provider| &provider.name, format!("provider {}", provider.name);
    OidcIssuer: |issuer| &issuer.name, format!("identity provider {}", issuer.name);
}

declare! {
    FactorSettings {
        sites: other_sites, stops_passkeys;
        passkey_domain: stops_passkeys;
        radius: counted_if(unset), warn(newly_set, NEW_SERVICE), parts_of("RADIUS");
        providers: counted_if(rearranged), warn_of_added(NEW_SERVICE), parts;
        issuers: counted_if(rearranged), warn_of_added(NEW_SERVICE), parts;
        staff: parts;
    }
    RadiusSettings {
        label: harmless;
        user_attribute: counted, warn(changed, OTHER_ACCOUNT);
        nas_identifier: warn(changed, OTHER_SERVICE);
        fixed_passcode: warn(changed, OTHER_SERVICE);
        servers: warn_of_added(OTHER_SERVICE), parts;
    }
    RadiusServer {
        address: harmless;
        secret: harmless;
        timeout: harmless;
        accept_unsigned: warn(turned_on, "An attacker on the network can forge a server's responses");
        pushes: harmless;
    }
    MessageProvider {
        name: harmless;
        label: harmless;
        channel: counted, warn(changed, OTHER_SERVICE);
        user: warn(changed, OTHER_SERVICE);
        password: harmless;
        basic_authentication: harmless;
        token_url: warn(changed, OTHER_SERVICE);
        token_scope: harmless;
        sender_id: harmless;
        authorities: warn(trusts_more, OTHER_CAS);
        timeout: harmless;
        user_attribute: counted, warn(changed, OTHER_ACCOUNT);
        phone_attributes: counted, warn(gains, OTHER_ACCOUNT);
        registered_numbers: counted, warn(turned_on, OTHER_ACCOUNT);
        number_format: counted;
        country_code: counted, warn(is_set, OTHER_ACCOUNT);
        allowed_prefixes: counted, warn(widened, "Messages can go to more phone numbers");
        message: harmless;
        digits: warn(lower, EASIER_CODES);
        life: warn(higher, EASIER_CODES);
        start: counted, warn(changed, OTHER_SERVICE);
        poll: counted, warn(changed, OTHER_SERVICE);
        check: counted, warn(changed, OTHER_SERVICE);
    }
    OidcIssuer {
        name: harmless;
        label: harmless;
        url: warn(changed, OTHER_SERVICE);
        client: warn(changed, OTHER_SERVICE);
        secret: harmless;
        scopes: harmless;
        claim: warn(changed, OTHER_ACCOUNT);
        attribute: counted, warn(changed, OTHER_ACCOUNT);
        authorities: warn(trusts_more, OTHER_CAS);
        groups_claim: counted, warn(is_set, ROLE_BY_CLAIM);
        groups: counted, warn(gains, ROLE_BY_CLAIM);
        assurance_claim: warn(changed, WEAKER_ISSUER);
        assurance_values: warn(widened, WEAKER_ISSUER);
        independent: warn(turned_on, WEAKER_ISSUER);
        sign_in_only: counted;
    }
    StaffSignIn {
        issuers: warn(gains, WEAKER_SIGN_IN);
        kerberos: warn(
            gains,
            "With the SPN for Kerberos, any user of the domain can request a ticket and guess the service account's password offline. Make sure that it has at least 32 random characters",
        );
        single_sign_on_only: warn(turned_off, WEAKER_SIGN_IN);
        emergency: warn_of_added(WEAKER_SIGN_IN);
        second_factor_roles: warn(loses, "A role no longer needs a second factor");
        second_factors: warn(gains_weaker_factor, WEAKER_SIGN_IN);
        first_factor_needs_passcode:
            warn(turned_off, LOSES_PROTECTION);
        passkeys: warn(turned_on, WEAKER_SIGN_IN);
        fresh_for: warn(higher, "The Admin site asks for reauthentication less often");
        bulk_approval: warn(turned_off, "Bulk tasks no longer need a second administrator");
        passcode_needs_password:
            warn(turned_off, LOSES_PROTECTION);
        max_token_days: warn(limit_raised, "New API tokens can last longer");
    }
}

/// The first URL replaces none.
fn other_sites<L: AsRef<[SiteUrl]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    let (before, after) = (before.as_ref(), after.as_ref());
    for url in unmatched(after, before).filter(|_| !before.is_empty()) {
        comparison.warn_at(format!("{url} is added"), OTHER_URL);
    }
    unmatched(before, after).for_each(|url| comparison.warn_at(format!("{url} is removed"), OTHER_URL));
}

/// A passkey works only in the domain for which it was made.
fn stops_passkeys<T>(_: &T, _: &T, comparison: &mut Comparison<'_>) {
    let [before, after] =
        [comparison.current, comparison.next].map(|config| config.general.factors.relying_party_id());
    let Some(domain) = before.filter(|domain| after.as_ref() != Some(domain)) else { return };
    let credentials = comparison.state.all_credentials();
    let count = credentials.filter(|(_, credential)| credential.kind == CredentialKind::Passkey).count();
    if count > 0 {
        comparison.warn(&format!(
            "The passkey domain is no longer {domain}, so all registered passkeys stop working. Registered: {count}"
        ));
    }
}

/// No factor is stronger than a passkey.
fn gains_weaker_factor(before: &impl AsRef<[Factor]>, after: &impl AsRef<[Factor]>) -> bool {
    let before = before.as_ref();
    !before.is_empty()
        && after.as_ref().iter().any(|factor| *factor != Factor::Passkey && !before.contains(factor))
}

//! Settings for factors, and the parts of policies that use them.

use super::{dn, text};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::*;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Span;
use proptest::collection::{btree_map, btree_set, vec};
use proptest::prelude::*;

fn sealed() -> impl Strategy<Value = Sealed> {
    any::<[u8; 4]>().prop_map(|bytes| Sealed(Blob::from(&bytes[..])))
}

fn radius() -> impl Strategy<Value = RadiusSettings> {
    let servers = btree_map("[a-z]{1,8}\\.example:1812", (sealed(), 1_000_u64..=45_000, any::<bool>()), 1..3);
    (text(), text(), servers).prop_map(|(label, nas_identifier, servers)| {
        let server = |(address, (secret, timeout, accept_unsigned)): (String, _)| RadiusServer {
            address: address.parse().unwrap(),
            secret,
            timeout: Span(timeout),
            accept_unsigned,
            pushes: timeout % 2 == 0,
        };
        let servers = servers.into_iter().map(server).collect();
        let fixed_passcode = (label.len() % 2 == 0).then(|| "push".to_owned());
        RadiusSettings {
            label,
            fixed_passcode,
            user_attribute: "mail".parse().unwrap(),
            nas_identifier,
            servers,
        }
    })
}

fn providers() -> impl Strategy<Value = Vec<MessageProvider>> {
    let template = prop::sample::select(ProviderTemplate::ALL.to_vec());
    let entry = (template, text(), sealed(), proptest::option::of(1_u16..99), 1_000_u64..=20_000);
    btree_map("[a-z][a-z0-9_]{0,6}", entry, 0..3).prop_map(|entries| {
        let provider = |(name, (template, label, password, country_code, timeout)): (
            String,
            (ProviderTemplate, _, _, _, _),
        )| MessageProvider {
            label,
            user: "account".to_owned(),
            sender_id: "Example".to_owned(),
            password: Some(password),
            country_code,
            allowed_prefixes: vec!["+49".to_owned()],
            timeout: Span(timeout),
            ..template.to_provider(name.parse().unwrap())
        };
        entries.into_iter().map(provider).collect()
    })
}

fn issuer(label: String, secret: Option<Sealed>, groups: &[RoleScope]) -> OidcIssuer {
    let claimed = |scope: &RoleScope| ClaimedGroup {
        value: label.clone(),
        connection: scope.connection,
        group: scope.group.clone(),
    };
    OidcIssuer {
        groups: groups.iter().map(claimed).collect(),
        groups_claim: groups.first().map(|_| "groups".to_owned()),
        assurance_claim: if groups.is_empty() { AssuranceClaim::Acr } else { AssuranceClaim::Acrs },
        assurance_values: groups.first().map(|_| "c1".to_owned()).into_iter().collect(),
        independent: secret.is_some(),
        sign_in_only: false,
        name: "company".parse().unwrap(),
        label,
        url: "https://id.corp.example/realm".parse().unwrap(),
        client: "client".to_owned(),
        secret,
        scopes: vec!["email".to_owned()],
        claim: "email".to_owned(),
        attribute: "mail".to_owned(),
        authorities: String::new(),
    }
}

fn use_factors(
    policy: &mut ManagementPolicy,
    settings: &FactorSettings,
    groups: &[RoleScope],
    flags: [bool; 4],
) {
    let [has_privileged, questions_fade, another_way, has_no_questions] = flags;
    policy.helpdesk.another_way = another_way;
    policy.helpdesk.offline = questions_fade;
    policy.helpdesk.caller_factors = vec![Factor::App];
    if let Some(verification) = policy.helpdesk.verification.as_mut().filter(|_| has_no_questions) {
        verification.questions = 0;
    }
    for workflow in &mut policy.workflows {
        for activity in &mut workflow.activities {
            if let Activity::ResetPassword(reset) = activity {
                reset.offline = another_way;
            }
            let Activity::AuthenticationMethods(methods) = activity else { continue };
            methods
                .offered
                .extend(settings.available_factors().into_iter().map(AuthenticationMethod::Factor));
            methods.needs = ProofRequirement { strong: 1, ..ProofRequirement::any(2) };
            let needs = ProofRequirement { strong: 2, phishing_resistant: true, ..ProofRequirement::any(3) };
            methods.privileged =
                has_privileged.then(|| PrivilegedRequirement { groups: groups.to_vec(), needs });
            methods.questions_fade = questions_fade;
        }
        let proof = Activity::AuthenticateWithFactor(FactorAuthentication { factor: Factor::Passkey });
        workflow.activities.insert(1, proof);
        workflow.activities.push(Activity::RegisterMethods(RegisterMethods::with_defaults()));
    }
}

/// These configurations, half of them with factors.
pub(super) fn with_factors(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    use StaffRole::{Auditor, Full, Helpdesk, PolicyAdministrator, ReadOnly, Responder};
    let roles = prop::sample::select(vec![Full, ReadOnly, Auditor, PolicyAdministrator, Helpdesk, Responder]);
    let staff = (btree_set(roles, 0..3), any::<[bool; 2]>(), 60_000_u64..=3_600_000);
    let services = (
        proptest::option::of(radius()),
        providers(),
        proptest::option::of((text(), proptest::option::of(sealed()))),
    );
    let sample = proptest::option::of((services, staff, vec(dn(), 0..3), any::<[bool; 4]>())).boxed();
    (config, sample).prop_map(|(mut config, sample)| {
        let Some(((radius, providers, client), staff, groups, flags)) = sample else { return config };
        let (second_factor_roles, [passkeys, is_strict], fresh_for) = staff;
        let connection = config.connections[0].id;
        let scope = |group: DistinguishedName| RoleScope { connection, group };
        let groups: Vec<_> = groups.into_iter().map(scope).collect();
        let issuers: Vec<_> =
            client.map(|(label, secret)| issuer(label, secret, &groups)).into_iter().collect();
        let staff = StaffSignIn {
            issuers: issuers.iter().map(|issuer| issuer.name.clone()).collect(),
            kerberos: vec![KerberosDomain { connection }],
            single_sign_on_only: is_strict && !groups.is_empty(),
            emergency: groups.clone(),
            second_factor_roles,
            second_factors: vec![Factor::Passkey, Factor::App],
            passkeys,
            fresh_for: Span(fresh_for),
            bulk_approval: is_strict,
            first_factor_needs_passcode: true,
            passcode_needs_password: true,
            max_token_days: is_strict.then_some(90),
        };
        let sites = vec!["https://reset.corp.example".parse().unwrap()];
        let passkey_domain = is_strict.then(|| "corp.example".to_owned());
        let settings = FactorSettings { sites, passkey_domain, radius, providers, issuers, staff };
        config.policies.iter_mut().for_each(|policy| use_factors(policy, &settings, &groups, flags));
        *config.general.factors = settings;
        config
    })
}

//! The form for the sign-in of staff, and the warnings to an administrator who may lock themselves out.

use super::{PART, PartForm, Reading, editor};
use crate::admin::edit::{Desk, Editor};
use crate::admin::inputs::Section;
use crate::admin::roles::{group_inputs, read_groups};
use crate::admin::{described, picks};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, KerberosDomain, StaffRole, StaffSignIn};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::settings::factors::{
    BULK_APPROVAL, EMERGENCY, FRESH_FOR, KERBEROS, ROLES, SECOND_FACTORS, STAFF_ISSUERS, WAYS,
};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::people::methods::{credential_of, credentials};

const AT: &str = "staff";
const EMERGENCY_AT: &str = "staff.emergency";

const NO_PASSWORD: &str = "With this only members of the emergency groups can sign in with a password. Check in another browser that you can still sign in, before you sign out here.";
const NO_FACTOR: &str = "With this you lock yourself out: you need a second factor to sign in, and you have registered none that would count. Register one on the Self-Service site first.";
const OUTSIDE_FACTOR: &str = "With this your own sign-in depends on an outside service: you need a second factor, and you have registered none here. Check in another browser that you can still sign in, before you sign out here.";

pub(super) struct SignIn;

fn kerberos(staff: &StaffSignIn) -> Vec<ConnectionId> {
    staff.kerberos.iter().map(|domain| domain.connection).collect()
}

impl PartForm for SignIn {
    fn editor(&self, config: &RealmConfig) -> Editor {
        let settings = &config.general.factors;
        let staff = &settings.staff;
        let issuers = settings.issuers.iter().map(|issuer| (issuer.name.clone(), issuer.label.clone()));
        let domains = config.connections.iter().map(|connection| (connection.id, connection.alias.clone()));
        let mut ways = picks::inputs(AT, &STAFF_ISSUERS, issuers, &staff.issuers);
        ways.extend(picks::inputs(AT, &KERBEROS, domains, &kerberos(staff)));
        ways.extend(described::inputs(AT, WAYS, staff));
        let factors = picks::factors(settings, &staff.second_factors);
        let sections = vec![
            Section::new("Ways to sign in", "They apply to the Admin site and the Helpdesk site.", ways),
            Section::new(
                EMERGENCY.label,
                EMERGENCY.hint,
                group_inputs(EMERGENCY_AT, config, &staff.emergency),
            ),
            Section::new(ROLES.label, ROLES.hint, described::inputs(AT, &[ROLES], staff)),
            Section::new(
                "Second factors",
                "",
                picks::inputs(AT, &SECOND_FACTORS, factors, &staff.second_factors),
            ),
            Section::new("Fresh proof", "", described::inputs(AT, &[FRESH_FOR], staff)),
            Section::new("Approval", "", described::inputs(AT, &[BULK_APPROVAL], staff)),
        ];
        editor("Sign-in of staff", format!("{PART}/staff"), sections)
    }

    fn read(&self, reading: &mut Reading, config: &RealmConfig, next: &mut FactorSettings) {
        let (fields, present) = (&mut reading.fields, &next.staff);
        let domains = picks::read(fields, AT, &KERBEROS, &kerberos(present));
        next.staff = StaffSignIn {
            issuers: picks::read(fields, AT, &STAFF_ISSUERS, &present.issuers),
            kerberos: domains.into_iter().map(|connection| KerberosDomain { connection }).collect(),
            emergency: read_groups(fields, EMERGENCY_AT, config),
            second_factors: picks::read(fields, AT, &SECOND_FACTORS, &present.second_factors),
            ..described::read(fields, AT, &[WAYS, &[ROLES, FRESH_FOR, BULK_APPROVAL]].concat(), present)
        };
    }
}

/// How staff sign in, in sentences for the overview.
pub(super) fn in_words(config: &RealmConfig) -> Vec<String> {
    let settings = &config.general.factors;
    let staff = &settings.staff;
    let password =
        if staff.single_sign_on_only { "A password, only in the emergency groups" } else { "A password" };
    let mut ways = vec![password.to_owned()];
    ways.extend(staff.passkeys.then(|| "a passkey".to_owned()));
    ways.extend(staff.issuers.iter().filter_map(|name| Some(settings.issuer(name)?.label.clone())));
    let domains = kerberos(staff).into_iter().filter_map(|id| config.connection(id));
    ways.extend(domains.map(|connection| format!("Kerberos in {}", connection.alias)));
    let second = match staff.second_factor_roles.len() {
        0 => "No role needs a second factor.".to_owned(),
        1 => "One role needs a second factor.".to_owned(),
        count => format!("{count} roles need a second factor."),
    };
    vec![format!("{}.", ways.join("; ")), second]
}

/// Warns if the administrator may be unable to sign in after this edit.
pub(in crate::admin) async fn lockout(
    desk: &Desk,
    present: &FactorSettings,
    next: &FactorSettings,
) -> Result<Vec<String>, Failure> {
    let mut warnings = Vec::new();
    let same_domain = present.relying_party() == next.relying_party();
    if same_domain && present.staff == next.staff {
        return Ok(warnings);
    }
    if next.staff.single_sign_on_only {
        warnings.push(NO_PASSWORD.to_owned());
    }
    if next.staff.second_factor_roles.contains(&StaffRole::Full) {
        let state = desk.app.ports.current().await?;
        let has = |factor: &Factor| {
            let is_registered = |kind| credentials::has(&state, desk.staff.subject, kind);
            (same_domain || *factor != Factor::Passkey)
                && credential_of(factor, next).is_some_and(is_registered)
        };
        let is_outside =
            |factor: &Factor| matches!(factor, Factor::Radius | Factor::Provider(_) | Factor::Identity(_));
        let factors = &next.staff.second_factors;
        if !factors.iter().any(has) {
            warnings.push(if factors.iter().any(is_outside) { OUTSIDE_FACTOR } else { NO_FACTOR }.to_owned());
        }
    }
    Ok(warnings)
}

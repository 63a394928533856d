//! The form for the sign-in of staff, and the warnings to an administrator who may lock themselves out.

use super::{PART, PartForm, Reading, editor};
use crate::admin::form::edit::Editor;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::Section;
use crate::admin::form::{checkboxes, described};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, KerberosDomain, StaffSignIn};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::configuration::settings::factors::{
    BULK_APPROVAL, EMERGENCY, FIRST_FACTOR, FRESH_FOR, KERBEROS, ROLES, SECOND_FACTORS, STAFF_ISSUERS, WAYS,
};

const AT: &str = "staff";
const EMERGENCY_AT: &str = "staff.emergency";

pub(super) struct SignIn;

fn kerberos(staff: &StaffSignIn) -> Vec<ConnectionId> {
    staff.kerberos.iter().map(|domain| domain.connection).collect()
}

impl PartForm for SignIn {
    fn editor(&self, config: &RealmConfig) -> Editor {
        let settings = &config.general.factors;
        let staff = &settings.staff;
        let issuers = settings.issuers.iter().map(|issuer| (issuer.name.clone(), issuer.label.clone()));
        let domains = config.windows_domains().map(|connection| (connection.id, connection.alias.clone()));
        let mut ways = checkboxes::inputs(AT, &STAFF_ISSUERS, issuers, &staff.issuers);
        ways.extend(checkboxes::inputs(AT, &KERBEROS, domains, &kerberos(staff)));
        ways.extend(described::inputs(AT, WAYS, staff));
        let factors = checkboxes::factors(settings, &staff.second_factors);
        let sections = vec![
            Section::new("Ways to sign in", "They apply to the Admin site and the Helpdesk site.", ways),
            Section::new(
                EMERGENCY.label,
                EMERGENCY.hint,
                group_inputs(EMERGENCY_AT, config, &staff.emergency),
            ),
            Section::new(ROLES.label, ROLES.hint, described::inputs(AT, &[ROLES, FIRST_FACTOR], staff)),
            Section::new(
                "Second factors",
                "",
                checkboxes::inputs(AT, &SECOND_FACTORS, factors, &staff.second_factors),
            ),
            Section::new("Reauthentication", "", described::inputs(AT, &[FRESH_FOR], staff)),
            Section::new("Approval", "", described::inputs(AT, &[BULK_APPROVAL], staff)),
        ];
        editor("Staff sign-in", format!("{PART}/staff"), sections)
    }

    fn read(&self, reading: &mut Reading, config: &RealmConfig, next: &mut FactorSettings) {
        let fields = &mut reading.fields;
        let present = &next.staff;
        let domains = checkboxes::read(fields, AT, &KERBEROS, &kerberos(present));
        next.staff = StaffSignIn {
            issuers: checkboxes::read(fields, AT, &STAFF_ISSUERS, &present.issuers),
            kerberos: domains.into_iter().map(|connection| KerberosDomain { connection }).collect(),
            emergency: read_groups(fields, EMERGENCY_AT, config),
            second_factors: checkboxes::read(fields, AT, &SECOND_FACTORS, &present.second_factors),
            ..described::read(
                fields,
                AT,
                &[WAYS, &[ROLES, FIRST_FACTOR, FRESH_FOR, BULK_APPROVAL]].concat(),
                present,
            )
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

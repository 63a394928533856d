//! The form for the sign-in of staff, and the warnings to an administrator who may lock themselves out.

use super::{FactorFormReader, FactorSettingsForm, STAFF_PATH, edit_form};
use crate::admin::form::edit::EditForm;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::FormSection;
use crate::admin::form::{checkboxes, setting_inputs};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, KerberosDomain, StaffSignIn};
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::settings::factors::{
    BULK_APPROVAL, EMERGENCY_GROUPS, KERBEROS_SIGN_IN, REAUTH_INTERVAL, SECOND_FACTOR_ROLES, SECOND_FACTORS,
    SIGN_IN_METHODS, STAFF_ISSUERS, STAFF_LIMITS,
};

const FIELD_PREFIX: &str = "staff";
const EMERGENCY_PREFIX: &str = "staff.emergency";

pub(super) struct StaffSignInForm;

fn kerberos_connections(staff: &StaffSignIn) -> Vec<ConnectionId> {
    staff.kerberos.iter().map(|domain| domain.connection).collect()
}

impl FactorSettingsForm for StaffSignInForm {
    fn editor(&self, config: &RealmConfig) -> EditForm {
        let settings = &config.general.factors;
        let staff = &settings.staff;
        let issuers = settings.issuers.iter().map(|issuer| (issuer.name.clone(), issuer.label.clone()));
        let domains = config.windows_domains().map(|connection| (connection.id, connection.alias.clone()));
        let mut methods = checkboxes::inputs(FIELD_PREFIX, &STAFF_ISSUERS, issuers, &staff.issuers);
        methods.extend(checkboxes::inputs(
            FIELD_PREFIX,
            &KERBEROS_SIGN_IN,
            domains,
            &kerberos_connections(staff),
        ));
        methods.extend(setting_inputs::inputs(FIELD_PREFIX, SIGN_IN_METHODS, staff));
        let factors = checkboxes::factor_options(settings, &staff.second_factors);
        let sections = vec![
            FormSection::new(
                "Sign-in methods",
                "They apply to the Admin site and the Helpdesk site.",
                methods,
            ),
            FormSection::new(
                EMERGENCY_GROUPS.label,
                EMERGENCY_GROUPS.hint,
                group_inputs(EMERGENCY_PREFIX, config, &staff.emergency),
            ),
            FormSection::new(
                SECOND_FACTOR_ROLES.label,
                SECOND_FACTOR_ROLES.hint,
                setting_inputs::inputs(FIELD_PREFIX, &[SECOND_FACTOR_ROLES], staff),
            ),
            FormSection::new(
                "Second factors",
                "",
                checkboxes::inputs(FIELD_PREFIX, &SECOND_FACTORS, factors, &staff.second_factors),
            ),
            FormSection::new(
                "Reauthentication",
                "",
                setting_inputs::inputs(FIELD_PREFIX, &[REAUTH_INTERVAL], staff),
            ),
            FormSection::new("Approval", "", setting_inputs::inputs(FIELD_PREFIX, &[BULK_APPROVAL], staff)),
            FormSection::new(
                "Temporary access codes and API tokens",
                "",
                setting_inputs::inputs(FIELD_PREFIX, STAFF_LIMITS, staff),
            ),
        ];
        EditForm {
            menu_path: STAFF_PATH,
            ..edit_form("Admin and Helpdesk sign-in", STAFF_PATH.to_owned(), sections)
        }
    }

    fn read(&self, reader: &mut FactorFormReader, config: &RealmConfig, next: &mut FactorSettings) {
        let fields = &mut reader.fields;
        let current = &next.staff;
        let domains =
            checkboxes::read(fields, FIELD_PREFIX, &KERBEROS_SIGN_IN, &kerberos_connections(current));
        next.staff = StaffSignIn {
            issuers: checkboxes::read(fields, FIELD_PREFIX, &STAFF_ISSUERS, &current.issuers),
            kerberos: domains.into_iter().map(|connection| KerberosDomain { connection }).collect(),
            emergency: read_groups(fields, EMERGENCY_PREFIX, config),
            second_factors: checkboxes::read(fields, FIELD_PREFIX, &SECOND_FACTORS, &current.second_factors),
            ..setting_inputs::read(
                fields,
                FIELD_PREFIX,
                &[SIGN_IN_METHODS, STAFF_LIMITS, &[SECOND_FACTOR_ROLES, REAUTH_INTERVAL, BULK_APPROVAL]]
                    .concat(),
                current,
            )
        };
    }
}

//! Builds and reads the inputs of *Authentication methods* and of *Authenticate with a factor*.

use super::settings::{question_inputs, read_questions};
use crate::admin::form::fields::Fields;
use crate::admin::form::groups::group_inputs;
use crate::admin::form::inputs::{Control, Input};
use crate::admin::form::{checkboxes, described};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{
    Activity, AskedQuestions, AuthenticationMethod, AuthenticationMethods, Factor, MailCodeAuthentication,
    PasswordAuthentication, Privileged, QuestionAuthentication, Requirement,
};
use passquorum_sites_engine::activity;
use passquorum_sites_engine::configuration::settings::Setting;
use passquorum_sites_engine::configuration::settings::factors::{PRIVILEGED, QUESTIONS_FADE, REQUIREMENT};

const QUESTIONS: &str = "questions";
const PASSWORD: &str = "password";
const MAIL_CODE: &str = "mail-code";

/// What the form proposes for privileged users.
const STRICTER: Requirement = Requirement { methods: 2, strong: 1, phishing_resistant: false };

pub(super) fn factor_input(at: &str, factor: &Factor, config: &RealmConfig) -> Input {
    let options = checkboxes::factors(&config.general.factors, [factor]);
    let hint = "You can set up further ones on the page Factors.";
    Input::choice(format!("{at}.factor"), "Factor", hint, &factor.to_string(), &options)
}

fn mail_code_settings() -> &'static [Setting] {
    activity::settings(&Activity::AuthenticateWithMailCode(MailCodeAuthentication::default()))
}

/// The end of the name of the input with a method's place.
fn key(method: &AuthenticationMethod) -> String {
    match method {
        AuthenticationMethod::Questions(_) => QUESTIONS.to_owned(),
        AuthenticationMethod::Password(_) => PASSWORD.to_owned(),
        AuthenticationMethod::MailCode(_) => MAIL_CODE.to_owned(),
        AuthenticationMethod::Factor(factor) => factor.to_string(),
    }
}

/// For each possible method a choice of its place.
fn order_inputs(at: &str, offered: &[AuthenticationMethod], config: &RealmConfig) -> Vec<Input> {
    let basic =
        [(QUESTIONS, "Security questions"), (PASSWORD, "The domain password"), (MAIL_CODE, "A code by mail")];
    let mut methods = basic.map(|(key, label)| (key.to_owned(), label.to_owned())).to_vec();
    let factors =
        checkboxes::factors(&config.general.factors, offered.iter().filter_map(AuthenticationMethod::factor));
    methods.extend(factors.into_iter().map(|(factor, label)| (factor.to_string(), label)));
    let numbers = (1..=methods.len().min(AuthenticationMethods::MAX_METHODS))
        .map(|n| (n.to_string(), format!("Place {n}")));
    let places: Vec<_> = std::iter::once((String::new(), "Not offered".to_owned())).chain(numbers).collect();
    let input = |(name, label): &(String, String)| {
        let place = (1_usize..).zip(offered).find(|(_, method)| key(method) == *name);
        let place = place.map(|(number, _)| number.to_string()).unwrap_or_default();
        let hint = if name == QUESTIONS {
            "Offer at least two. The first is selected when the page opens."
        } else {
            ""
        };
        Input::choice(format!("{at}.place.{name}"), label, hint, &place, &places)
    };
    methods.iter().map(input).collect()
}

fn privileged_inputs(at: &str, privileged: Option<&Privileged>, config: &RealmConfig) -> Vec<Input> {
    let (groups, needs) = privileged.map_or((&[][..], STRICTER), |one| (one.groups.as_slice(), one.needs));
    let mut details = described::inputs(&format!("{at}.privileged.needs"), REQUIREMENT, &needs);
    details.extend(group_inputs(&format!("{at}.privileged.groups"), config, groups));
    let details =
        details.into_iter().map(|input| Input { label: format!("Privileged: {}", input.label), ..input });
    std::iter::once(described::own(at, &PRIVILEGED, Control::Check(privileged.is_some())))
        .chain(details)
        .collect()
}

pub(super) fn inputs(
    at: &str,
    settings: &AuthenticationMethods,
    qa: &QaPolicy,
    config: &RealmConfig,
) -> Vec<Input> {
    let mut inputs = order_inputs(at, &settings.offered, config);
    inputs.extend(described::inputs(&format!("{at}.needs"), REQUIREMENT, &settings.needs));
    inputs.extend(privileged_inputs(at, settings.privileged.as_ref(), config));
    inputs.extend(described::inputs(at, &[QUESTIONS_FADE], settings));
    let usual = QuestionAuthentication::asking(AskedQuestions::All);
    inputs.extend(question_inputs(at, settings.asked_questions().unwrap_or(&usual), qa));
    let code = settings.offered.iter().find_map(|method| match method {
        AuthenticationMethod::MailCode(code) => Some(*code),
        _ => None,
    });
    inputs.extend(described::inputs(at, mail_code_settings(), &code.unwrap_or_default()));
    inputs
}

fn read_method(fields: &mut Fields, at: &str, key: &str) -> Option<AuthenticationMethod> {
    Some(match key {
        QUESTIONS => AuthenticationMethod::Questions(read_questions(fields, at)),
        PASSWORD => AuthenticationMethod::Password(PasswordAuthentication {}),
        MAIL_CODE => {
            let usual = MailCodeAuthentication::default();
            AuthenticationMethod::MailCode(described::read(fields, at, mail_code_settings(), &usual))
        }
        factor => AuthenticationMethod::Factor(factor.parse().ok()?),
    })
}

/// A form of the previous release has no such inputs.
fn read_requirement(fields: &mut Fields, at: &str) -> Requirement {
    let (usual, is_missing) = (Requirement::default(), fields.beginning(&format!("{at}.")).is_empty());
    if is_missing { usual } else { described::read(fields, at, REQUIREMENT, &usual) }
}

fn read_privileged(fields: &mut Fields, at: &str) -> Privileged {
    let mut groups = Vec::new();
    for (id, _) in fields.beginning(&format!("{at}.groups.")) {
        let Ok(connection) = id.parse() else { continue };
        let names = fields.distinguished_names(&format!("{at}.groups.{id}"));
        groups.extend(names.into_iter().map(|group| RoleScope { connection, group }));
    }
    Privileged { groups, needs: read_requirement(fields, &format!("{at}.needs")) }
}

pub(super) fn read(fields: &mut Fields, at: &str) -> AuthenticationMethods {
    let places = fields.beginning(&format!("{at}.place.")).into_iter();
    let mut places: Vec<(usize, String)> =
        places.filter_map(|(key, place)| Some((place.trim().parse().ok()?, key))).collect();
    places.sort_by_key(|(place, _)| *place);
    let privileged = format!("{at}.{}", PRIVILEGED.field);
    AuthenticationMethods {
        offered: places.iter().filter_map(|(_, key)| read_method(fields, at, key)).collect(),
        needs: read_requirement(fields, &format!("{at}.needs")),
        privileged: fields.is_checked(&privileged).then(|| read_privileged(fields, &privileged)),
        questions_fade: fields.is_checked(&format!("{at}.{}", QUESTIONS_FADE.field)),
    }
}

//! The texts of emails, and the choice of their language.

use passquorum_domain::config::{GeneralSettings, RealmConfig};
use passquorum_domain::email::{
    EmailParameter, EmailParameters, EmailSettings, EmailTemplate, EmailText, check_template,
};
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::configuration::exchange_online;
use passquorum_sites_engine::locale::email::{add_task_link, render_email, template_text};
use passquorum_sites_engine::locale::{Locales, realm_texts, text_review};

fn settings(texts: Vec<EmailText>) -> EmailSettings {
    let sender = "realm@corp.example".parse().unwrap();
    let sender_name = "Realm".to_owned();
    EmailSettings {
        servers: Vec::new(),
        sender,
        sender_name,
        administrators: Vec::new(),
        language: Language::english(),
        texts,
        max_per_minute: None,
        max_per_day: None,
    }
}

#[test]
fn emails_to_users_end_with_the_helpdesk_number() {
    let mut general = RealmConfig::empty().general;
    general.branding.phone = "555 0100".to_owned();
    let values = EmailParameters::default();
    let text = |template| render_email(&general, &settings(Vec::new()), template, None, &values).text;
    assert!(text(EmailTemplate::TaskFailed).ends_with("\n\nHelpdesk: 555 0100\n"));
    assert!(!text(EmailTemplate::AdministratorFailed).contains("555 0100"));
}

#[test]
fn every_email_is_complete_in_every_language() {
    let mut general = RealmConfig::empty().general;
    general.languages.offered = Locales::built_in().known_languages();
    let values = EmailParameters::examples("Org", "https://one.example");
    for language in &general.languages.offered {
        for template in EmailTemplate::ALL {
            let (subject, body) = template_text(&settings(Vec::new()), *template, language).unwrap();
            assert_eq!(
                check_template(*template, &(subject + &body)),
                Ok(()),
                "{} in {language}",
                template.name()
            );
            let mail = render_email(&general, &settings(Vec::new()), *template, Some(language), &values);
            assert!(
                mail.language == *language && !mail.text.contains('{') && !mail.subject.is_empty(),
                "{}",
                mail.text
            );
        }
    }
}

#[test]
fn the_nearest_language_is_taken_if_it_is_offered_or_has_an_own_text() {
    let own = |language: &str| EmailText {
        template: EmailTemplate::Test,
        language: language.parse().unwrap(),
        subject: "own".to_owned(),
        body: "{time}".to_owned(),
    };
    let mut general = RealmConfig::empty().general;
    let mut settings = settings(vec![own("fr"), own("de")]);
    let mail = |general: &GeneralSettings, settings: &EmailSettings, preferred: &str| {
        let language = preferred.parse().ok();
        render_email(
            general,
            settings,
            EmailTemplate::Test,
            language.as_ref(),
            &EmailParameters::examples("Org", ""),
        )
    };
    assert_eq!(mail(&general, &settings, "fr-ca").subject, "own");
    assert_eq!(mail(&general, &settings, "de-at").text, "25.11.2026, 23:00 UTC");
    assert_eq!(mail(&general, &settings, "zh-hk").subject, "Test email from Org");
    settings.language = "fr".parse().unwrap();
    assert_eq!(["zh-hk", ""].map(|preferred| mail(&general, &settings, preferred).subject), ["own"; 2]);
    general.languages.offered = Locales::built_in().known_languages();
    assert_eq!(mail(&general, &settings, "zh-hk").language.as_str(), "zh-tw");
    settings.texts = vec![own("de-ch")];
    assert_eq!(
        ["de-ch", "de", "de-at"].map(|reader| mail(&general, &settings, reader).subject == "own"),
        [true, false, false]
    );
}

#[test]
fn an_email_without_its_code_is_refused_or_replaced() {
    let template = EmailTemplate::OneTimeCode;
    let text = EmailText {
        template,
        language: Language::english(),
        subject: "own".to_owned(),
        body: "｛code｝".to_owned(),
    };
    let settings = settings(vec![text]);
    let mut config = RealmConfig::empty();
    config.general.email = Some(Box::new(settings.clone()));
    let values = EmailParameters::examples("Org", "");
    assert!(render_email(&config.general, &settings, template, None, &values).text.contains("123456"));
    assert_eq!(text_review::findings(&config.general).len(), 1);
    assert_eq!(realm_texts::validate_changes(&RealmConfig::empty(), &config).len(), 1);
    assert!(realm_texts::validate_changes(&config, &config).is_empty());
}

#[test]
fn only_a_new_mailbox_of_exchange_online_gets_warnings() {
    for (host, expected) in [("SMTP.office365.com", 2), ("mail.corp.example", 0)] {
        let settings = serde_json::json!({ "servers": [{ "host": host }], "sender": "it@corp.example", "sender_name": "IT" });
        let mut next = RealmConfig::empty();
        next.general.email = serde_json::from_value(settings).unwrap();
        assert_eq!(exchange_online::warnings(&RealmConfig::empty(), &next).len(), expected);
        assert!(exchange_online::warnings(&next, &next).is_empty());
    }
}

#[test]
fn an_email_has_a_heading_and_one_button_if_it_asks_for_something() {
    let general = RealmConfig::empty().general;
    let values = EmailParameters::examples("Org", "https://one.example")
        .with(EmailParameter::ObjectionLink, "https://one.example/object");
    for (template, label) in [
        (EmailTemplate::RegistrationInvitation, Some("Set up password recovery")),
        (EmailTemplate::FirstPassword, Some("Choose a new password")),
        (EmailTemplate::PasswordReset, Some("This was not me")),
        (EmailTemplate::PasscodeDelivery, None),
        (EmailTemplate::OneTimeCode, None),
    ] {
        let email = render_email(&general, &settings(Vec::new()), template, None, &values);
        let html = email.html;
        assert!(html.contains(&format!("{}</h1>", email.subject)), "{html}");
        assert_eq!(html.matches("<table").count(), usize::from(label.is_some()), "{html}");
        assert!(label.is_none_or(|label| html.contains(&format!(">{label}</a></td>"))), "{html}");
    }
}

#[test]
fn an_email_says_what_applies_to_its_reader() {
    let general = RealmConfig::empty().general;
    for (template, variant, expected) in [
        (EmailTemplate::RegistrationInvitation, EmailParameter::Deadline, "Register by"),
        (EmailTemplate::RegistrationInvitation, EmailParameter::InsideOnly, "only on the company network"),
        (EmailTemplate::RegistrationInvitation, EmailParameter::HasMethod, "from home"),
        (EmailTemplate::RegistrationInvitation, EmailParameter::CodesVoided, "no longer work"),
        (EmailTemplate::PasscodeAssigned, EmailParameter::NeedsPasscode, "Helpdesk or Admin site"),
    ] {
        let values =
            EmailParameters::default().with(EmailParameter::Site, "https://one.example").with(variant, "");
        let text = render_email(&general, &settings(Vec::new()), template, None, &values).text;
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn an_invitation_has_its_button_after_one_paragraph_and_its_limits_next() {
    let mut general = RealmConfig::empty().general;
    general.languages.offered = Locales::built_in().known_languages();
    let template = EmailTemplate::RegistrationInvitation;
    let values =
        EmailParameters::examples("Org", "https://one.example/").with(EmailParameter::Deadline, "LAST");
    let values = add_task_link(values, template, None);
    for language in &general.languages.offered {
        let text = render_email(&general, &settings(Vec::new()), template, Some(language), &values).text;
        let paragraphs: Vec<_> = text.split("\n\n").collect();
        assert_eq!(paragraphs[2], "https://one.example/self-service/start/register", "{text}");
        assert!(paragraphs[3].contains("LAST"), "{text}");
    }
}

#[test]
fn only_the_button_of_an_administrators_text_leads_to_the_task() {
    let template = EmailTemplate::PasswordExpiry;
    let body = "Soon.\r\n\r\n{site}\r\n\r\nHelp: {site}/help".to_owned();
    let text = EmailText { template, language: Language::english(), subject: "own".to_owned(), body };
    let values = add_task_link(EmailParameters::examples("Org", "https://one.example"), template, None);
    assert_eq!(
        render_email(&RealmConfig::empty().general, &settings(vec![text]), template, None, &values).text,
        "Soon.\n\nhttps://one.example/self-service/start/change-password\n\nHelp: https://one.example/help\n"
    );
}

#[test]
fn an_email_names_a_built_in_task_in_its_language() {
    let mut general = RealmConfig::empty().general;
    general.languages.offered = Locales::built_in().known_languages();
    let german = "de".parse().unwrap();
    let values = EmailParameters::examples("Org", "");
    let email =
        render_email(&general, &settings(Vec::new()), EmailTemplate::TaskDone, Some(&german), &values);
    assert!(
        email.subject.contains(&Locales::built_in().texts(&german).text("usual-forgot")),
        "{}",
        email.subject
    );
}

//! The first page of *Register methods*: what the user has, with a button for each thing that they can do.

use crate::activity::confirm;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods::credentials::CredentialSummary;
use crate::methods::factor_status::FactorStatus;
use crate::methods::{REGISTRATION_FORM_KIND, credentials, passkey};
use crate::profiles::profile_store;
use crate::run::RunContext;
use crate::visitor::FormData;
use crate::visitor::step_form::{
    InputKind, Legend, Paragraph, StepButton, StepField, StepFieldGroup, StepForm,
};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::workflow::{Factor, RegisterMethods, RegistrableMethod, RegistrationGoal};

pub(super) struct MethodOverview<'s> {
    settings: &'s RegisterMethods,
    credentials: Vec<CredentialSummary>,
    profile: QaProfile,
    accepted_passkeys: Option<StepField>,
    status: FactorStatus,
    may_have_lost_device: bool,
}

pub(super) enum OverviewAction<'o> {
    Add(RegistrableMethod),
    Remove(&'o CredentialSummary),
    /// A button that the page no longer has.
    AlreadyRemoved,
    Continue,
}

impl<'s> MethodOverview<'s> {
    pub(super) fn empty(settings: &'s RegisterMethods) -> Self {
        Self {
            settings,
            credentials: Vec::new(),
            profile: QaProfile::default(),
            accepted_passkeys: None,
            status: FactorStatus::NeverHad,
            may_have_lost_device: false,
        }
    }

    pub(super) async fn read(
        context: &RunContext<'_>,
        settings: &'s RegisterMethods,
    ) -> Result<Self, AppError> {
        let ports = &context.app.ports;
        let user = context.known_user()?;
        let state = ports.current().await?;
        let credentials = credentials::list(ports, &state, context.subject());
        let has_passkeys = settings.offered.contains(&RegistrableMethod::Passkey);
        let accepted_passkeys =
            has_passkeys.then(|| passkey::accepted(ports, &state, context.subject())).flatten();
        let stored = profile_store::read(ports, &*context.directory(user).await?, user).await?;
        let profile = stored.profile().unwrap_or_default();
        let status = context.factor_status(&state).await?;
        let may_have_lost_device = settings.goal == RegistrationGoal::PassListAgain
            || (context.has_passcode() && context.progress.link.is_none());
        Ok(Self { settings, credentials, profile, accepted_passkeys, status, may_have_lost_device })
    }

    /// Whether the user has as many of the offered things as the settings demand.
    pub(super) fn is_enough(&self) -> bool {
        self.settings.offered.iter().filter(|what| self.has(**what)).count() >= self.settings.least.into()
    }

    fn has(&self, what: RegistrableMethod) -> bool {
        match what {
            RegistrableMethod::Questions => !self.profile.entries.is_empty(),
            RegistrableMethod::PrivateAddress => self.profile.private_address.is_some(),
            RegistrableMethod::RecoveryCodes => self.of(what).any(|listed| listed.codes > 0),
            RegistrableMethod::Passkey | RegistrableMethod::App | RegistrableMethod::Phone => {
                self.of(what).next().is_some()
            }
        }
    }

    fn of(&self, what: RegistrableMethod) -> impl Iterator<Item = &CredentialSummary> {
        self.credentials.iter().filter(move |listed| Some(listed.kind) == what.credential())
    }

    fn has_room(&self, what: RegistrableMethod) -> bool {
        what.credential().is_none_or(|kind| kind.is_single() || self.of(what).count() < kind.most())
    }

    pub(super) fn pressed(&self, form: &FormData) -> OverviewAction<'_> {
        let is_pressed = |name: String| form.text(&name).is_some();
        let mut offered = self.settings.offered.iter().copied();
        let mut removable = offered.clone().flat_map(|what| self.of(what));
        if let Some(what) = offered.find(|what| is_pressed(add(*what)) && self.has_room(*what)) {
            OverviewAction::Add(what)
        } else if let Some(listed) = removable.find(|listed| is_pressed(remove(listed))) {
            OverviewAction::Remove(listed)
        } else if has_button(form) {
            OverviewAction::AlreadyRemoved
        } else {
            OverviewAction::Continue
        }
    }

    /// While the user has to confirm in one of some `ways`, the page offers those and no change.
    pub(super) fn form(self, ways: Option<&[Factor]>, factors: &FactorSettings, texts: &Texts) -> StepForm {
        let lead = if self.may_have_lost_device {
            texts.text("methods-check-lead")
        } else {
            texts.text("methods-own-lead")
        };
        let mut form = StepForm::new(REGISTRATION_FORM_KIND, texts.text("methods-own-title"), texts)
            .saying(Paragraph::soft([lead]))
            .ending_with([StepButton::new("", texts.text("methods-done"))]);
        if ways.is_none() && self.status == FactorStatus::Lost {
            form.text.push(texts.text("methods-none-left").into());
        }
        form.groups.extend(ways.map(|ways| confirm::choice(ways, factors, texts)));
        form.groups.extend(self.settings.offered.iter().map(|what| self.group(*what, ways.is_none(), texts)));
        match self.accepted_passkeys {
            Some(field) => form.asking([field]),
            None => form,
        }
    }

    fn group(&self, what: RegistrableMethod, may_change: bool, texts: &Texts) -> StepFieldGroup {
        let row = |listed: &CredentialSummary| {
            let called = texts.say(&listed.called());
            let history = texts.say(&listed.history());
            let row = if may_change {
                StepField::button(remove(listed), texts.text("methods-remove"), called)
            } else {
                StepField::new("", called, InputKind::Note)
            };
            let mut hints = vec![history];
            if may_change && listed.is_last_of(&self.credentials) {
                hints.push(texts.text("methods-last"));
            }
            StepField { hints, ..row }
        };
        let mut fields: Vec<_> = self.of(what).map(row).collect();
        if fields.is_empty() {
            let state = match (what, &self.profile.private_address) {
                (RegistrableMethod::PrivateAddress, Some(address)) => address.masked(),
                _ if self.has(what) => texts.text("methods-registered"),
                _ => texts.text("methods-none"),
            };
            fields.push(StepField::new("", state, InputKind::Note));
        }
        let (title, MessageKey(button)) = words(what, self.has(what));
        if may_change && self.has_room(what) {
            fields.push(StepField::button(add(what), texts.text(button), String::new()));
        }
        StepFieldGroup { legend: Some(Legend::Heading(texts.text(title.0))), fields }
    }
}

/// Whether a form was sent by any other button than *Done*.
pub(super) fn has_button(form: &FormData) -> bool {
    form.iter().any(|(name, _)| ["add-", "remove-", "confirm-"].iter().any(|one| name.starts_with(one)))
}

/// The heading of a group, and its button.
fn words(what: RegistrableMethod, has_it: bool) -> (MessageKey, MessageKey) {
    let of = credentials::title;
    match (what, has_it) {
        (RegistrableMethod::Passkey, _) => (of(CredentialKind::Passkey), MessageKey("add-passkey")),
        (RegistrableMethod::App, _) => (of(CredentialKind::App), MessageKey("add-app")),
        (RegistrableMethod::Phone, false) => (of(CredentialKind::Phone), MessageKey("add-phone")),
        (RegistrableMethod::Phone, true) => (of(CredentialKind::Phone), MessageKey("change-phone")),
        (RegistrableMethod::RecoveryCodes, _) => {
            (of(CredentialKind::RecoveryCodes), MessageKey("add-recovery-codes"))
        }
        (RegistrableMethod::PrivateAddress, false) => {
            (MessageKey("private-address"), MessageKey("add-private-address"))
        }
        (RegistrableMethod::PrivateAddress, true) => {
            (MessageKey("private-address"), MessageKey("change-private-address"))
        }
        (RegistrableMethod::Questions, _) => (MessageKey("methods-questions"), MessageKey("add-questions")),
    }
}

fn add(what: RegistrableMethod) -> String {
    let name = serde_json::to_value(what).ok();
    format!("add-{}", name.as_ref().and_then(serde_json::Value::as_str).unwrap_or_default())
}

fn remove(listed: &CredentialSummary) -> String {
    format!("remove-{}", listed.id)
}

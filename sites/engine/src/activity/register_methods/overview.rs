//! The first page of *Register methods*: what the user has, with a button for each thing that they can do.

use crate::activity::private_address::{ADDRESS_FIELD, address_field};
use crate::activity::reset_password;
use crate::error::AppError;
use crate::locale::{Message, MessageKey, Texts};
use crate::methods::credentials::CredentialSummary;
use crate::methods::factor_status::FactorStatus;
use crate::methods::{REGISTRATION_FORM_KIND, credential_kind, credentials, passkey};
use crate::profiles::profile_store;
use crate::reset_ability::ResetAbility;
use crate::run::{RunContext, UnlockOutcome, describe_ability};
use crate::users::private_address::PrivateAddress;
use crate::visitor::FormData;
use crate::visitor::step_form::{
    ButtonRole, InputKind, Legend, Paragraph, StepButton, StepField, StepFieldGroup, StepForm,
};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::workflow::{Activity, RegisterMethods, RegistrableMethod, RegistrationGoal};

pub(super) struct MethodOverview<'s> {
    settings: &'s RegisterMethods,
    credentials: Vec<CredentialSummary>,
    has_answers: bool,
    address: Option<PrivateAddress>,
    /// Whether the address is offered as the second method outside.
    is_address_supplement: bool,
    is_privileged: bool,
    /// A recorded contact does what the address would.
    has_contact: bool,
    accepted_passkeys: Option<StepField>,
    status: FactorStatus,
    may_have_lost_device: bool,
    password_follows: bool,
    password_refusal: Option<Message>,
    has_just_added: bool,
    unlock: Option<UnlockOutcome>,
    merges_pages: bool,
    pub(super) ability: Option<ResetAbility>,
}

pub(super) enum OverviewAction<'o> {
    Add(RegistrableMethod),
    SendCodeToAddress,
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
            has_answers: false,
            address: None,
            is_address_supplement: false,
            is_privileged: false,
            has_contact: false,
            accepted_passkeys: None,
            status: FactorStatus::NeverHad,
            may_have_lost_device: false,
            password_follows: false,
            password_refusal: None,
            has_just_added: false,
            unlock: None,
            merges_pages: false,
            ability: None,
        }
    }

    pub(super) async fn load(
        context: &RunContext<'_>,
        settings: &'s RegisterMethods,
    ) -> Result<Self, AppError> {
        let ports = &context.app.ports;
        let user = context.require_user()?;
        let state = ports.current_state().await?;
        let credentials = credentials::list(ports, &state, context.subject());
        let has_passkeys = settings.offered.contains(&RegistrableMethod::Passkey);
        let accepted_passkeys = has_passkeys
            .then(|| passkey::accepted_passkeys_field(ports, &state, context.subject()))
            .flatten();
        let stored = profile_store::read(ports, &*context.open_directory(user).await?, user).await?;
        let status = context.factor_status(&state).await?;
        let may_have_lost_device = settings.goal == RegistrationGoal::PassListAgain
            || (context.has_passcode() && context.progress.link.is_none());
        let password_follows = context
            .remaining_activities()
            .iter()
            .any(|step| matches!(step, Activity::ResetPassword(_) | Activity::ChangePassword(_)));
        let password_refusal =
            if context.remaining_activities().iter().any(|step| matches!(step, Activity::ResetPassword(_))) {
                reset_password::find_refusal(context).await
            } else {
                None
            };
        Ok(Self {
            settings,
            credentials,
            has_answers: stored.has_answers(),
            address: PrivateAddress::find(ports, context.subject(), &stored),
            is_address_supplement: settings.goal != RegistrationGoal::Count
                && context.config().takes_private_address(context.policy()?),
            is_privileged: context.standing().await?.is_privileged(),
            has_contact: state.serving_contact(context.subject(), ports.now()).is_some(),
            accepted_passkeys,
            status,
            may_have_lost_device,
            password_follows,
            password_refusal,
            has_just_added: context.progress.activity_state.credential_added,
            unlock: context.progress.unlock,
            merges_pages: context.is_in_browser(),
            ability: None,
        })
    }

    /// Whether the user has as many of the offered things as the settings demand.
    pub(super) fn has_enough(&self) -> bool {
        self.settings.offered.iter().filter(|method| self.is_registered(**method)).count()
            >= self.settings.min_count.into()
    }

    /// Whether a registration would end with only the work mailbox, which a forgotten password closes.
    pub(super) fn has_only_mailbox(&self) -> bool {
        let offered = &self.settings.offered;
        let takes_email_code =
            offered.contains(&RegistrableMethod::PrivateAddress) && !self.is_address_supplement;
        self.settings.goal == RegistrationGoal::PassList
            && takes_email_code
            && !self.password_follows
            && !offered.iter().any(|method| self.is_registered(*method))
    }

    fn is_registered(&self, method: RegistrableMethod) -> bool {
        match method {
            RegistrableMethod::Questions => self.has_answers,
            RegistrableMethod::PrivateAddress => {
                self.address.as_ref().is_some_and(|private| private.is_guarded || !self.is_address_supplement)
            }
            RegistrableMethod::RecoveryCodes => self
                .credentials_for(method)
                .any(|credential| credential.codes > 0 && !credential.is_suspended),
            RegistrableMethod::Passkey | RegistrableMethod::App | RegistrableMethod::Phone => {
                self.credentials_for(method).any(|credential| !credential.is_suspended && !credential.is_void)
            }
        }
    }

    fn credentials_for(&self, method: RegistrableMethod) -> impl Iterator<Item = &CredentialSummary> {
        self.credentials.iter().filter(move |credential| Some(credential.kind) == method.credential_kind())
    }

    /// An address that the password alone has confirmed would be no second method.
    fn is_offered(&self, method: RegistrableMethod) -> bool {
        method != RegistrableMethod::PrivateAddress
            || !self.is_address_supplement
            || !self.status.factors().is_empty()
    }

    fn has_room(&self, method: RegistrableMethod) -> bool {
        self.is_offered(method)
            && method.credential_kind().is_none_or(|kind| {
                kind.is_single() || self.credentials_for(method).count() < kind.max_per_user()
            })
    }

    /// Whether a user who has just added their first app or passkey gets the field for an address at once.
    fn asks_for_address(&self) -> bool {
        let devices = self
            .credentials
            .iter()
            .filter(|credential| matches!(credential.kind, CredentialKind::App | CredentialKind::Passkey));
        self.merges_pages
            && self.has_just_added
            && self.is_address_supplement
            && self.is_offered(RegistrableMethod::PrivateAddress)
            && !self.may_have_lost_device
            && devices.count() == 1
    }

    /// The offered methods that bring the user nearer to a reset, or else to the required number or a first credential.
    fn useful_methods(&self, factors: &FactorSettings) -> Vec<RegistrableMethod> {
        let mut useful: Vec<_> = self.settings.offered.iter().copied().collect();
        useful.retain(|method| !self.is_registered(*method) && self.has_room(*method));
        let missing = self.ability.as_ref().and_then(ResetAbility::missing);
        let is_missing = |method: &RegistrableMethod| {
            missing.is_some_and(|missing| {
                missing.suitable.iter().any(|listed| provides(*method, listed, factors))
            })
        };
        if useful.iter().any(is_missing) {
            useful.retain(is_missing);
        } else if self.has_enough() {
            useful.retain(|method| match method.credential_kind() {
                Some(_) => self.credentials.is_empty(),
                None => {
                    self.is_address_supplement
                        && !self.is_privileged
                        && !self.has_contact
                        && *method == RegistrableMethod::PrivateAddress
                }
            });
        }
        useful
    }

    fn add_button_role(&self, method: RegistrableMethod, useful: &[RegistrableMethod]) -> Option<ButtonRole> {
        use RegistrableMethod::{App, Passkey, Phone, PrivateAddress, Questions, RecoveryCodes};
        if self.credentials_for(method).any(|credential| credential.codes > 0) {
            return Some(ButtonRole::ReplacesCodes);
        }
        // A passkey is enough everywhere. A second method should outlast a lost phone.
        let order = if self.credentials.is_empty() {
            [Passkey, App, Phone, RecoveryCodes, PrivateAddress, Questions]
        } else {
            [RecoveryCodes, PrivateAddress, App, Passkey, Phone, Questions]
        };
        (order.into_iter().find(|next| useful.contains(next)) == Some(method))
            .then_some(ButtonRole::Recommended)
    }

    pub(super) fn parse_action(&self, form: &FormData) -> OverviewAction<'_> {
        let is_pressed = |name: String| form.text(&name).is_some();
        let mut offered = self.settings.offered.iter().copied();
        let mut removable = offered.clone().flat_map(|method| self.credentials_for(method));
        let is_address_sent = form.text(ADDRESS_FIELD).is_some_and(|address| {
            is_pressed(add_button_name(RegistrableMethod::PrivateAddress))
                || !(address.trim().is_empty() || has_button(form))
        });
        if is_address_sent && self.asks_for_address() {
            OverviewAction::SendCodeToAddress
        } else if let Some(method) =
            offered.find(|method| is_pressed(add_button_name(*method)) && self.has_room(*method))
        {
            OverviewAction::Add(method)
        } else if let Some(credential) =
            removable.find(|credential| is_pressed(remove_button_name(credential)))
        {
            OverviewAction::Remove(credential)
        } else if has_button(form) {
            OverviewAction::AlreadyRemoved
        } else {
            OverviewAction::Continue
        }
    }

    pub(super) fn into_form(self, may_change: bool, texts: &Texts, factors: &FactorSettings) -> StepForm {
        let finish_label = if self.settings.goal == RegistrationGoal::PassListAgain {
            texts.text("continue")
        } else {
            texts.text("methods-done")
        };
        let mut form = StepForm::new(REGISTRATION_FORM_KIND, texts.text("methods-own-title"), texts)
            .with_buttons([StepButton::new("", finish_label)]);
        let has_lost_one = self.may_have_lost_device && !self.credentials.is_empty();
        let success = self
            .has_just_added
            .then_some(MessageKey("methods-added"))
            .or(self.unlock.map(UnlockOutcome::title));
        if let Some(MessageKey(success)) = success {
            form = form.with_fields([StepField::new(
                StepForm::SUCCESS_NOTE,
                texts.text(success),
                InputKind::Note,
            )]);
        } else if !has_lost_one {
            form.text.push(Paragraph::muted([texts.text("methods-own-lead")]));
        }
        let mut ability = self.ability.as_ref().and_then(describe_ability);
        if has_lost_one {
            // "Enough methods" would count the lost device.
            ability = ability.filter(|key| key.0 != "ability-ready");
            form.text.push(Paragraph::with_emphasis(String::new(), texts.text("methods-replace-lost")));
        }
        let useful = self.useful_methods(factors);
        // "Enough methods" would speak against the recommendation below it.
        form.text.extend(ability.and_then(|MessageKey(key)| match key {
            "ability-ready" => useful.is_empty().then(|| texts.text(key).into()),
            _ => Some(Paragraph::with_emphasis(String::new(), texts.text(key))),
        }));
        if may_change && self.status == FactorStatus::Lost {
            form.text.push(texts.text("methods-none-left").into());
        }
        if self.password_follows {
            form.text.push(
                texts
                    .format(
                        self.password_refusal
                            .as_ref()
                            .unwrap_or(&MessageKey("methods-password-follows").into()),
                    )
                    .into(),
            );
        }
        let offered =
            self.settings.offered.iter().filter(|method| {
                self.is_offered(**method) || self.credentials_for(**method).next().is_some()
            });
        let groups = offered.map(|method| self.method_group(*method, may_change, &useful, texts));
        form.groups.extend(groups.filter(|group| may_change || !group.is_unused_method()));
        match self.accepted_passkeys {
            Some(field) => form.with_fields([field]),
            None => form,
        }
    }

    fn method_group(
        &self,
        method: RegistrableMethod,
        may_change: bool,
        useful: &[RegistrableMethod],
        texts: &Texts,
    ) -> StepFieldGroup {
        let row = |credential: &CredentialSummary| {
            let name = texts.format(&credential.display_name());
            let history = texts.format(&credential.usage_summary());
            let row = if may_change {
                StepField::button(remove_button_name(credential), texts.text("methods-remove"), name)
                    .with_role(Some(ButtonRole::RemovesCredential))
            } else {
                StepField::new("", name, InputKind::Note)
            };
            let mut hints = vec![history];
            if may_change && credential.is_last_usable(&self.credentials) {
                hints.push(texts.text("methods-last"));
            }
            StepField { hints, ..row }
        };
        let about = texts.text(explanation(method).0);
        let role = self.add_button_role(method, useful);
        let add_button = |MessageKey(label)| {
            StepField::button(add_button_name(method), texts.text(label), String::new()).with_role(role)
        };
        if method == RegistrableMethod::PrivateAddress && role.is_some() && self.asks_for_address() {
            let address = StepField { is_required: false, hints: vec![about], ..address_field(texts) };
            return StepFieldGroup {
                legend: None,
                fields: vec![address, add_button(MessageKey("send-code"))],
            };
        }
        let mut fields: Vec<_> = self.credentials_for(method).map(row).collect();
        if fields.is_empty() {
            let note = |state| StepField::new("", state, InputKind::Note);
            fields.push(match (method, &self.address) {
                (RegistrableMethod::PrivateAddress, Some(private)) => note(private.address.masked()),
                _ if self.is_registered(method) => note(texts.text("methods-registered")),
                _ => StepField::new(StepForm::UNUSED_METHOD, about, InputKind::Note),
            });
        }
        let (title, label) = group_labels(method, self.is_registered(method));
        fields.extend((may_change && self.has_room(method)).then(|| add_button(label)));
        StepFieldGroup { legend: Some(Legend::Heading(texts.text(title.0))), fields }
    }
}

fn provides(method: RegistrableMethod, listed: &ListedMethod, factors: &FactorSettings) -> bool {
    match listed {
        ListedMethod::Questions => method == RegistrableMethod::Questions,
        ListedMethod::EmailCode => method == RegistrableMethod::PrivateAddress,
        ListedMethod::Factor(factor) => {
            credential_kind(factor, factors).is_some_and(|kind| method.credential_kind() == Some(kind))
        }
    }
}

/// Whether a form was sent by any other button than *Done*.
pub(super) fn has_button(form: &FormData) -> bool {
    form.iter().any(|(name, _)| ["add-", "remove-", "confirm-"].iter().any(|prefix| name.starts_with(prefix)))
}

/// The heading of a group, and its button.
fn group_labels(method: RegistrableMethod, is_registered: bool) -> (MessageKey, MessageKey) {
    let title = credentials::title;
    match (method, is_registered) {
        (RegistrableMethod::Passkey, _) => (title(CredentialKind::Passkey), MessageKey("add-passkey")),
        (RegistrableMethod::App, _) => (title(CredentialKind::App), MessageKey("add-app")),
        (RegistrableMethod::Phone, false) => (title(CredentialKind::Phone), MessageKey("add-phone")),
        (RegistrableMethod::Phone, true) => (title(CredentialKind::Phone), MessageKey("change-phone")),
        (RegistrableMethod::RecoveryCodes, false) => {
            (title(CredentialKind::RecoveryCodes), MessageKey("add-first-codes"))
        }
        (RegistrableMethod::RecoveryCodes, true) => {
            (title(CredentialKind::RecoveryCodes), MessageKey("add-recovery-codes"))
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

fn explanation(method: RegistrableMethod) -> MessageKey {
    match method {
        RegistrableMethod::Passkey => MessageKey("methods-about-passkey"),
        RegistrableMethod::App => MessageKey("methods-about-app"),
        RegistrableMethod::Phone => MessageKey("methods-about-phone"),
        RegistrableMethod::RecoveryCodes => MessageKey("methods-about-recovery-codes"),
        RegistrableMethod::PrivateAddress => MessageKey("methods-about-private-address"),
        RegistrableMethod::Questions => MessageKey("methods-about-questions"),
    }
}

fn add_button_name(method: RegistrableMethod) -> String {
    let name = serde_json::to_value(method).ok();
    format!("add-{}", name.as_ref().and_then(serde_json::Value::as_str).unwrap_or_default())
}

fn remove_button_name(credential: &CredentialSummary) -> String {
    format!("remove-{}", credential.id)
}

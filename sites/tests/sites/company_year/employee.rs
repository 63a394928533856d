//! What an employee owns, knows and intends to do.

use passquorum_domain::email::EmailMessage;
use passquorum_domain::policy::safeguards::Location;
use passquorum_factors::passkey::SoftwareAuthenticator;

#[derive(Clone, Copy)]
pub(super) struct RegistrationPlan {
    pub(super) day: u64,
    pub(super) needs_passcode: bool,
}

/// What an employee picks when a page leaves the choice to them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Preference {
    Recommended,
    Passkey,
    AppAndCodes,
    App,
    Codes,
}

#[derive(Clone)]
pub(super) struct Employee {
    pub(super) number: usize,
    pub(super) account: String,
    pub(super) password: String,
    pub(super) workplace: Location,
    pub(super) has_phone: bool,
    pub(super) has_mailbox: bool,
    /// Whether they take an app where the page recommends a passkey.
    pub(super) avoids_passkeys: bool,
    /// How long they put off their first registration.
    delay_days: u64,
    pub(super) preference: Preference,
    pub(super) accepts_private_address: bool,
    /// A token of the company's RADIUS server.
    pub(super) has_token: bool,
    /// Whether personnel has a private address of theirs, and the realm has that.
    pub(super) has_contact: bool,
    pub(super) manager: Option<usize>,
    pub(super) is_deputy: bool,
    /// The code that they have got for a colleague, and not yet handed over.
    pub(super) vouched_code: Option<String>,
    pub(super) has_joined: bool,
    pub(super) is_in_finance: bool,
    pub(super) app_key: Option<String>,
    pub(super) passkey: Option<SoftwareAuthenticator>,
    pub(super) recovery_codes: Vec<String>,
    pub(super) finds_codes: bool,
    pub(super) has_private_address: bool,
    /// The app and the passkey are still registered, but out of reach.
    pub(super) is_phone_lost: bool,
    pub(super) known_closed_locations: usize,
    pub(super) uninvited_since: Option<u64>,
    pub(super) plan: Option<RegistrationPlan>,
}

impl Employee {
    /// Ten employees have every trait, and a large company has their combinations.
    pub(super) fn new(number: usize) -> Self {
        let has_phone = number % 5 != 2;
        Self {
            number,
            account: format!("emp{number:04}"),
            password: "First-0ld-Secret".to_owned(),
            workplace: if number % 3 == 1 { Location::Outside } else { Location::Inside },
            has_phone,
            has_mailbox: number % 7 != 3,
            avoids_passkeys: number % 4 != 1,
            delay_days: [0, 1, 0, 2, 0, 9, 40, 3, 0, 1, 5, 0, 22][number % 13],
            preference: Preference::Recommended,
            accepts_private_address: false,
            has_token: false,
            has_contact: false,
            manager: None,
            is_deputy: false,
            vouched_code: None,
            has_joined: false,
            is_in_finance: false,
            app_key: None,
            passkey: None,
            recovery_codes: Vec::new(),
            finds_codes: true,
            has_private_address: false,
            is_phone_lost: false,
            known_closed_locations: 0,
            uninvited_since: None,
            plan: None,
        }
    }

    /// The start of all their present and former names and addresses.
    pub(super) fn id(&self) -> String {
        format!("emp{:04}", self.number)
    }

    pub(super) fn receives(&self, email: &EmailMessage) -> bool {
        email.to.as_str().starts_with(&self.id())
    }

    pub(super) fn has_registered(&self) -> bool {
        self.app_key.is_some() || self.passkey.is_some() || !self.recovery_codes.is_empty()
    }

    pub(super) fn lose_phone(&mut self) {
        self.is_phone_lost = self.has_phone && (self.app_key.is_some() || self.passkey.is_some());
    }

    /// At how many of the two locations they lack a method. The realm is not asked, since its invitations are checked against this.
    pub(super) fn closed_locations(&self, offers_email_codes: bool) -> usize {
        if !self.has_joined || self.passkey.is_some() {
            return 0;
        }
        let methods = usize::from(self.app_key.is_some())
            + usize::from(!self.recovery_codes.is_empty())
            + usize::from(offers_email_codes && self.is_in_finance && self.has_mailbox);
        let needed_inside = if self.is_in_finance { 2 } else { 1 };
        // The address counts only as the method that is added outside.
        let needed_outside = if self.has_private_address { needed_inside } else { 2 };
        usize::from(methods < needed_inside) + usize::from(methods < needed_outside)
    }

    pub(super) fn update_need(&mut self, today: u64, offers_email_codes: bool) {
        let closed = self.closed_locations(offers_email_codes);
        if closed != self.known_closed_locations {
            self.uninvited_since = (closed > self.known_closed_locations).then_some(today);
            self.known_closed_locations = closed;
        }
    }

    pub(super) fn invite(&mut self, today: u64, needs_passcode: bool) {
        let delay = if self.has_registered() { 0 } else { self.delay_days };
        let day = self.plan.map_or(today + delay, |plan| plan.day);
        self.plan = Some(RegistrationPlan { day, needs_passcode });
        self.uninvited_since = None;
    }

    pub(super) fn describe(&self) -> String {
        let traits = [
            (self.workplace == Location::Outside, "works at home"),
            (!self.has_phone, "no phone"),
            (!self.has_mailbox, "no mailbox"),
            (self.is_in_finance, "finance"),
            (self.app_key.is_some(), "app"),
            (self.passkey.is_some(), "passkey"),
            (!self.recovery_codes.is_empty(), "recovery codes"),
            (self.has_private_address, "private address"),
            (self.has_token, "token"),
            (self.is_phone_lost, "phone lost"),
        ];
        let names: Vec<_> =
            traits.into_iter().filter_map(|(applies, name)| applies.then_some(name)).collect();
        format!("{} ({})", self.account, names.join(", "))
    }
}

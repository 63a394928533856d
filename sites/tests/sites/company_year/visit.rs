//! An employee at the Self-Service site, who reads each page and does what it says.

use super::company::{Company, page_text};
use super::employee::{Employee, Preference};
use crate::browser::{Browser, Page};
use crate::factors::{code, options, shown};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp::TotpKey;
use std::fmt;

const SITE: &str = "https://node-1.example.com";
const DEVICE_NAME: &str = "Pocket device";
const PRIVATE_DOMAIN: &str = "home.example";
const MAX_STEPS: usize = 20;

#[derive(Clone, Copy)]
pub(super) enum Task<'p> {
    Register,
    Reset,
    Change,
    UsePasscode(&'p str),
    /// With whether they know their password.
    UseVouchedCode(&'p str, bool),
    /// For the colleague with this account name.
    Vouch(&'p str),
}

/// The page at which an employee got no further.
pub(super) struct Refusal {
    location: Location,
    headings: Vec<String>,
    text: String,
    /// Correct input was rejected, or the pages went in circles. No advice makes up for that.
    pub(super) is_malfunction: bool,
}

impl Refusal {
    pub(super) fn names_office(&self) -> bool {
        self.advises(&["Try again on that network", "Try again from there"])
    }

    pub(super) fn names_helpdesk(&self) -> bool {
        self.advises(&[
            "contact the helpdesk",
            "the helpdesk for a temporary access code",
            "helpdesk can help you",
        ])
    }

    fn advises(&self, phrases: &[&str]) -> bool {
        !self.is_malfunction && phrases.iter().any(|phrase| self.text.contains(*phrase))
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}, after {:?}: {}", self.location, self.headings, self.text)
    }
}

#[derive(Clone, Copy)]
enum Method {
    Passkey,
    Token,
    EmailCode,
    App,
    PrivateAddress,
    Contact,
    RecoveryCode,
}

struct Visit<'v> {
    company: &'v mut Company,
    employee: &'v mut Employee,
    browser: Browser,
    page: Page,
    headings: Vec<String>,
}

pub(super) async fn run(
    company: &mut Company,
    employee: &mut Employee,
    task: Task<'_>,
    location: Location,
) -> Result<(), Refusal> {
    // An app has a new code by then, and another one may be sent by email.
    company.world.clock.forward(Span::minutes(1));
    let mut browser = company.browser(location);
    // A logon screen has no passkeys, so their users go to a browser.
    let is_at_logon_screen = matches!(task, Task::Reset | Task::UsePasscode(_) | Task::UseVouchedCode(..))
        && !matches!(employee.preference, Preference::Passkey | Preference::Recommended);
    let page = browser.get(if is_at_logon_screen { &company.published_path } else { "/self-service/" }).await;
    let slug = match task {
        Task::Register => "register",
        Task::Reset => "forgot-password",
        Task::Change => "change-password",
        Task::UsePasscode(_) | Task::UseVouchedCode(..) => "use-passcode",
        Task::Vouch(_) => "vouch",
    };
    let mut visit = Visit { company, employee, browser, page, headings: Vec::new() };
    let mut steps = 0;
    if Box::pin(visit.start(slug)).await.is_some() {
        while steps < MAX_STEPS && Box::pin(visit.take_step(task)).await.is_some() {
            steps += 1;
        }
    }
    let is_finished = visit.page.status.is_success() && visit.shows("class=\"outcome\"");
    let is_malfunction = steps == MAX_STEPS || visit.shows("There is a problem");
    let Visit { company, employee, page, headings, .. } = visit;
    let stored_password = company.world.directory.user(&employee.account).password;
    let has_password = match task {
        Task::Register | Task::Vouch(_) => true,
        Task::Reset | Task::Change | Task::UsePasscode(_) | Task::UseVouchedCode(..) => {
            stored_password != employee.password
        }
    };
    employee.password = stored_password;
    if is_finished && has_password {
        return Ok(());
    }
    Err(Refusal { location, headings, text: page_text(&page), is_malfunction })
}

/// A step returns None if the employee can do nothing more on the present page.
impl Visit<'_> {
    fn shows(&self, text: &str) -> bool {
        self.page.html.contains(text)
    }

    /// The value of the last such attribute before a text.
    fn attribute_before(&self, text: &str, attribute: &str) -> Option<String> {
        let (before, _) = self.page.html.split_once(text)?;
        let (_, rest) = before.rsplit_once(&format!(" {attribute}=\""))?;
        rest.split('"').next().map(str::to_owned)
    }

    async fn post(&mut self, fields: &[(&str, &str)]) -> Option<()> {
        self.headings.push(self.page.heading().to_owned());
        let action = self.attribute_before(" name=\"csrf\"", "action")?;
        self.page = self.browser.post(&action, fields).await;
        (self.page.status.is_success() || self.demands_method()).then_some(())
    }

    async fn enter(&mut self, field: &str, value: &str) -> Option<()> {
        self.post(&[(field, value)]).await
    }

    async fn start(&mut self, slug: &str) -> Option<()> {
        let link = self.page.html.split('"').find(|value| value.contains(&format!("/start/{slug}")))?;
        self.page = self.browser.get(link).await;
        let account = self.employee.account.clone();
        self.enter("name", &account).await
    }

    async fn take_step(&mut self, task: Task<'_>) -> Option<()> {
        let knows_password = matches!(task, Task::Register | Task::Change | Task::UseVouchedCode(_, true));
        let current = self.employee.password.clone();
        if self.shows("class=\"outcome\"") {
            None
        } else if self.shows(" name=\"new\"") {
            let new = format!("Tide lamp {} cork", self.company.world.clock.now().0);
            let mut fields = vec![("new", new.as_str()), ("confirm", new.as_str())];
            fields.extend(knows_password.then_some(("current", current.as_str())));
            self.post(&fields).await
        } else if self.shows(" name=\"password\"") && knows_password {
            self.enter("password", &current).await
        } else if self.shows(" name=\"passcode\"") && !self.has_field_for(Method::Token) {
            let (Task::UsePasscode(passcode) | Task::UseVouchedCode(passcode, _)) = task else { return None };
            self.enter("passcode", passcode).await
        } else if let Task::Vouch(colleague) = task
            && self.shows(" name=\"confirmed\"")
        {
            self.vouch(colleague).await
        } else if let Task::UseVouchedCode(_, true) = task
            && let Some(index) = self.attribute_before("Type my current password<", "value")
        {
            self.enter("method", &index).await
        } else if let Some(method) = self.choose_method(task) {
            self.prove(method).await
        } else if self.shows(" name=\"add-") {
            self.edit_methods().await
        } else if self.shows("<pre class=\"shown\"") {
            self.employee.recovery_codes = shown(&self.page).lines().map(str::to_owned).collect();
            self.post(&[]).await
        } else {
            None
        }
    }

    async fn vouch(&mut self, colleague: &str) -> Option<()> {
        let id = self.company.world.directory.user(colleague).record.user.guid.to_string();
        let who = if self.shows(&id) { ("report", id.as_str()) } else { ("colleague", colleague) };
        self.post(&[who, ("confirmed", "on")]).await?;
        self.employee.vouched_code = self.shows("<pre class=\"shown\"").then(|| shown(&self.page).to_owned());
        self.post(&[]).await
    }

    /// The first offered method that is at hand.
    fn choose_method(&self, task: Task<'_>) -> Option<Method> {
        let employee = &*self.employee;
        let has_codes =
            !employee.recovery_codes.is_empty() && employee.finds_codes && !matches!(task, Task::Change);
        [
            (Method::Passkey, employee.passkey.is_some() && !employee.is_phone_lost),
            (Method::Token, employee.has_token),
            (
                Method::EmailCode,
                employee.has_mailbox && self.company.offers_email_codes && employee.has_joined,
            ),
            (Method::App, employee.app_key.is_some() && !employee.is_phone_lost),
            (Method::PrivateAddress, employee.has_private_address),
            (Method::Contact, employee.has_contact),
            (Method::RecoveryCode, has_codes),
        ]
        .into_iter()
        .find(|(method, is_at_hand)| {
            *is_at_hand && (self.has_field_for(*method) || self.control_for(*method).is_some())
        })
        .map(|(method, _)| method)
    }

    fn has_field_for(&self, method: Method) -> bool {
        match method {
            Method::Passkey => self.page.takes("passkey"),
            Method::App => self.page.takes("app"),
            Method::RecoveryCode => self.page.takes("recovery-code"),
            Method::Token => self.page.heading() == "Token",
            Method::EmailCode | Method::PrivateAddress => self.page.has_message("mail-code-sent-title"),
            Method::Contact => self.page.has_message("contact-code-title"),
        }
    }

    /// The name and the value of the link or button that leads to a method's own page.
    fn control_for(&self, method: Method) -> Option<(String, String)> {
        let label = match method {
            Method::Token => "Token<",
            Method::EmailCode | Method::PrivateAddress => "Get a code by email<",
            Method::Contact => "that my organisation has for me<",
            Method::Passkey | Method::App | Method::RecoveryCode => return None,
        };
        let name = self
            .attribute_before(label, "name")
            .filter(|name| name == "method" || name.starts_with("confirm-"))?;
        Some((name, self.attribute_before(label, "value")?))
    }

    fn app_code(&self, key: &str) -> String {
        code(&self.company.world, &TotpKey::parse(key).unwrap(), 0)
    }

    async fn prove(&mut self, method: Method) -> Option<()> {
        if let Some((name, value)) = self.control_for(method).filter(|_| !self.has_field_for(method)) {
            self.enter(&name, &value).await?;
        }
        let (field, value) = match method {
            Method::Passkey => ("passkey", self.employee.passkey.as_ref()?.get(&options(&self.page))?),
            Method::App => ("code", self.app_code(self.employee.app_key.as_ref()?)),
            Method::RecoveryCode => ("code", self.employee.recovery_codes.pop()?),
            Method::Token => ("passcode", "at-once".to_owned()),
            Method::EmailCode | Method::PrivateAddress | Method::Contact => {
                if !self.shows(" name=\"code\"") {
                    self.enter("send", "on").await?;
                }
                ("code", self.company.mail.wait_for_code(&self.company.world, self.employee)?)
            }
        };
        self.enter(field, &value).await
    }

    fn demands_method(&self) -> bool {
        self.shows("You cannot reset your password yet") || self.shows("You do not have enough yet")
    }

    fn recommended_button(&self) -> Option<&str> {
        let (_, rest) = self.page.html.split_once(" data-recommended")?;
        let button = rest.split_once(" name=\"")?.1.split('"').next()?;
        let takes_app = self.employee.avoids_passkeys && self.employee.app_key.is_none();
        Some(if button == "add-passkey" && takes_app { "add-app" } else { button })
    }

    fn method_to_add(&self) -> Option<&str> {
        let employee = &*self.employee;
        let takes_app = matches!(employee.preference, Preference::App | Preference::AppAndCodes);
        let takes_codes = matches!(employee.preference, Preference::Codes | Preference::AppAndCodes);
        if employee.preference == Preference::Recommended {
            return self.advised_method();
        }
        [
            ("add-passkey", employee.preference == Preference::Passkey && employee.passkey.is_none()),
            ("add-app", takes_app && employee.app_key.is_none()),
            ("add-recovery-codes", takes_codes && employee.recovery_codes.is_empty()),
            ("add-private-address", employee.accepts_private_address && !employee.has_private_address),
        ]
        .into_iter()
        .find_map(|(button, is_wanted)| {
            (is_wanted && self.shows(&format!(" name=\"{button}\""))).then_some(button)
        })
    }

    /// An employee without a phone prints codes, and gets a security key only if the page says that they need more at their workplace.
    fn advised_method(&self) -> Option<&str> {
        let is_needed = self.demands_method()
            || (self.employee.workplace == Location::Outside
                && self.shows("To reset your password from home"));
        match self.recommended_button() {
            Some(button) if self.employee.has_phone => Some(button),
            None if !is_needed => None,
            _ if self.employee.recovery_codes.is_empty() => Some("add-recovery-codes"),
            _ => is_needed.then_some("add-passkey"),
        }
    }

    async fn edit_methods(&mut self) -> Option<()> {
        if self.employee.is_phone_lost {
            self.remove_lost_phone().await?;
        }
        // A temporary access code removes the address. The page shows it masked.
        self.employee.has_private_address &= self.shows(&format!("@{}", &PRIVATE_DOMAIN[..1]));
        let Some(button) = self.method_to_add().map(str::to_owned) else {
            self.note_registration();
            return self.post(&[]).await;
        };
        // Adding a method takes longer than the pause between two codes.
        self.company.world.clock.forward(Span::seconds(30));
        if button != "add-private-address" || !self.shows(" name=\"address\"") {
            self.enter(&button, "on").await?;
        }
        match button.as_str() {
            "add-app" => {
                let key = shown(&self.page).to_owned();
                let first_code = self.app_code(&key);
                self.post(&[("code", first_code.as_str()), ("name", DEVICE_NAME)]).await?;
                self.employee.app_key = Some(key);
            }
            "add-passkey" => {
                let mut seed = [0_u8; 32];
                seed[..8].copy_from_slice(&self.company.world.clock.now().0.to_be_bytes());
                let device = SoftwareAuthenticator { seed, origin: SITE.to_owned(), counter: 0 };
                let response = device.create(&options(&self.page))?;
                self.post(&[("passkey", response.as_str()), ("name", DEVICE_NAME)]).await?;
                self.employee.passkey = Some(device);
            }
            "add-private-address" => {
                self.enter("address", &format!("{}@{PRIVATE_DOMAIN}", self.employee.id())).await?;
                self.prove(Method::PrivateAddress).await?;
                self.employee.has_private_address = true;
                if !self.shows(" name=\"add-") {
                    self.note_registration();
                }
            }
            "add-recovery-codes" => {}
            _ => return None,
        }
        Some(())
    }

    /// The pages have told them all that an invitation would.
    fn note_registration(&mut self) {
        self.employee.known_closed_locations =
            self.employee.closed_locations(self.company.offers_email_codes);
        self.employee.uninvited_since = None;
        self.employee.plan = None;
    }

    async fn remove_lost_phone(&mut self) -> Option<()> {
        for _ in 0..self.page.html.matches(DEVICE_NAME).count() {
            let row = self.attribute_before(DEVICE_NAME, "id")?;
            self.enter(row.strip_suffix("-about")?, "on").await?;
        }
        self.employee.app_key = None;
        self.employee.passkey = None;
        self.employee.is_phone_lost = false;
        Some(())
    }
}

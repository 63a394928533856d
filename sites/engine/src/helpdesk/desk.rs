//! An operator at work: the search for a user, the one check before every task, and the outcome that the operator sees.

use super::by_method::Asking;
use super::passcode::Given;
use super::person_status::{PersonStatus, Search, Wanted, look_up};
use super::workflow::Run;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::text;
use crate::locale::{Key, Message, Texts};
use crate::people::guard::ChangePermit;
use crate::people::offline::spelling::Spelled;
use crate::ports::app::App;
use crate::visitor::Form;
use crate::visitor::Visitor;
use crate::visitor::session::{SealedCookie, Staff};
use passquorum_domain::directory::LoginName;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

/// An operator and their present request.
#[derive(Clone)]
pub struct Desk {
    pub app: App,
    pub visitor: Visitor,
    /// The texts in the operator's language.
    pub texts: Texts,
    pub staff: Staff,
    /// Sealed proofs about callers from earlier requests. The operator's browser or program sends them along.
    pub proofs: Vec<String>,
}

/// The user's present status and the result of the request.
pub type Outcome = Result<(PersonStatus, Said), Failure>;

/// What the operator reads about the task that just ran.
#[derive(Default)]
pub struct Said {
    pub notice: Option<Message>,
    /// The steps, if it was a workflow.
    pub run: Option<Run>,
    /// The next page, while a method verifies the caller.
    pub asking: Option<Asking>,
    pub shown: Shown,
    pub problems: Problems,
    /// Why the task failed or may have failed.
    pub code: Option<ErrorCode>,
    /// The sealed proof that the operator's browser or program has to send from now on.
    pub proof: Option<(SealedCookie, String)>,
}

/// Secrets that the operator sees once.
#[derive(Default)]
pub struct Shown {
    pub passcode: Option<Given>,
    /// A generated password that was set.
    pub password: Option<Zeroizing<String>>,
    /// What the caller types at a computer that is away from the network.
    pub response: Option<Spelled>,
}

impl Said {
    pub fn good(notice: Key) -> Self {
        Self { notice: Some(notice.into()), ..Self::default() }
    }

    pub fn wrong(code: ErrorCode, problems: Problems) -> Self {
        Self { problems, code: Some(code), ..Self::default() }
    }
}

pub const NOT_SERVED: Key = Key("not-served");
pub const NOT_THERE: Key = Key("not-there");
const SEVERAL: Key = Key("several");

impl Desk {
    /// Finds the user that the form names, or returns why the operator cannot see them.
    pub async fn search(&self, form: &Form) -> Result<Result<PersonStatus, Key>, Failure> {
        let Ok(name) = LoginName::parse(form.text("name").unwrap_or("")) else {
            return Ok(Err(text::NAME_INVALID));
        };
        Ok(match look_up(self, Wanted::Named(&name)).await? {
            Search::Served(user) => Ok(*user),
            Search::NotServed => Err(NOT_SERVED),
            Search::Several => Err(SEVERAL),
        })
    }

    /// Opens an earlier proof about a caller. A value that was sealed for one cookie does not open as another.
    pub fn brought<T: DeserializeOwned>(&self, cookie: SealedCookie) -> Option<T> {
        let mut proofs = self.proofs.iter();
        proofs.find_map(|proof| cookie.open(&self.app.ports, self.visitor.browser(), proof))
    }

    /// Finds the user whom the operator saw. Fails if the name belongs to another account by now.
    pub async fn seen(&self, form: &Form) -> Result<PersonStatus, Failure> {
        let same = |user: &PersonStatus| form.text("guid") == Some(user.guid.as_str());
        self.search(form)
            .await?
            .ok()
            .filter(same)
            .ok_or_else(|| Failure::new(ErrorCode::NotFound).saying(NOT_THERE))
    }

    /// Looks the user up again after a task. If that fails, the operator still reads the result, beside the earlier status.
    pub async fn seen_again(&self, form: &Form, before: PersonStatus) -> PersonStatus {
        self.seen(form).await.unwrap_or(before)
    }

    /// Finds the user whom the operator saw and checks that the operator may do this task now. Every task begins with this.
    pub async fn helped(
        &self,
        form: &Form,
        task: HelpdeskTask,
        within: Option<WorkflowId>,
    ) -> Result<PersonStatus, Failure> {
        let user = self.seen(form).await?;
        user.may(task, within)?;
        Ok(user)
    }

    pub(super) fn permit(&self) -> Result<ChangePermit, Failure> {
        ChangePermit::of_staff(&self.staff.actor())
    }

    /// The note for the audit: the user, the operator and, if there was one, the program. The history reads the operator's name from it.
    pub fn note(&self, user: &PersonStatus) -> String {
        let note = format!("{}, by {}", user.name, self.staff.display_name);
        match self.visitor.origin().by_way_of {
            Some(way) => format!("{note} by way of {way}"),
            None => note,
        }
    }
}

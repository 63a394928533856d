//! What administrators have asked around a built-in activity: a script before its page, a script and a command before it does
//! its work.
//!
//! Invariants: an activity that has one does nothing before every part of it answered and none refused, but for a code that it sends
//! by mail on the way, for which it asks the script before its page; one that fails ends the step. Once a command is asked, the rest
//! is done whether or not somebody waits for it. Nothing that was typed into a built-in form is told.
//!
//! A refusal is no oracle. Only activities behind a proof of who somebody is may have a script, and a page that proves it at the
//! same time has none: with one around *Change password* the current password is asked for on a page before ([`plan`]). So whoever
//! is refused is a person who exists, and passed; attempts were counted before that, as ever. The form is judged first, and what
//! is wrong with it is told whatever a script would say.
//!
//! [`plan`]: crate::run::plan

use super::script::{Entered, Script, refusal, refused};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::run::{Context, Ending, StepView, TicketEnd, Ticketed, Values, Verdict, ask_first};
use futures::future::BoxFuture;
use passquorum_domain::policy::workflow::{Activity, Around};
use passquorum_domain::ports::ExtensionError;
use passquorum_domain::types::error_code::ErrorCode;

/// What a built-in activity makes of a form.
pub(crate) enum Taken {
    /// Something is wrong with it.
    Wrong(Problems),
    /// The same activity goes on so: it does not come to what it is there for yet.
    Aside(Verdict),
    /// It is right. This does what it asks for; until then nothing is done.
    Right(Work),
}

impl From<Verdict> for Taken {
    /// The verdict of an activity around which nothing may stand.
    fn from(verdict: Verdict) -> Self {
        Self::Aside(verdict)
    }
}

type Work = BoxFuture<'static, Result<Verdict, Failure>>;

impl Taken {
    /// A form that asks for one thing under a ticket.
    pub(super) fn right(work: Ticketed, verdict: fn(TicketEnd) -> Verdict) -> Self {
        Self::Right(Box::pin(async move { work.await.map(verdict) }))
    }
}

async fn script<'a>(context: &'a Context<'_>, around: &'a Around) -> Result<Script<'a>, Failure> {
    Script::of(context, &around.script, &around.reads).await
}

/// What the page says beside its own words; nobody who is refused comes to it.
pub(super) async fn before_page(context: &Context<'_>, around: &Around) -> Result<Vec<String>, Failure> {
    script(context, around).await?.before_page().await
}

/// The page with that.
pub(super) fn saying(said: Vec<String>, view: StepView) -> StepView {
    if said.is_empty() { view } else { StepView::Said(said, Box::new(view)) }
}

/// The page of an example.
pub(super) fn example(activity: &Activity, view: StepView) -> StepView {
    let has_script = activity.around().is_some_and(|around| !around.script.trim().is_empty());
    let said = has_script.then(|| "The text that the script of this activity shows appears here.".to_owned());
    saying(said.into_iter().collect(), view)
}

/// What the run would keep; the command is not asked.
pub(super) async fn rehearse(context: &Context<'_>, around: &Around) -> Result<Values, Failure> {
    script(context, around).await?.before_deed(&Entered::new()).await?.map_err(refusal)
}

/// Does what a form asks for, once whatever stands around the activity lets it.
pub(super) async fn carry_out(
    context: &Context<'_>,
    around: Option<&Around>,
    taken: Taken,
) -> Result<Verdict, Failure> {
    let work = match taken {
        Taken::Wrong(problems) => return Ok(Verdict::Again(problems)),
        Taken::Aside(verdict) => return Ok(verdict),
        Taken::Right(work) => work,
    };
    let Some(around) = around else { return work.await };
    let script = script(context, around).await?;
    let values = match script.before_deed(&Entered::new()).await? {
        Ok(values) => values,
        Err(why) => return Ok(Verdict::Again(refused(why))),
    };
    let Some(command) = &around.command else { return Ok(keeping(values, work.await?)) };
    let command = ask_first(context, script.command(command, Entered::new(), values))?;
    // Both go on when the browser goes away: whoever sends the form again is told that the step was taken already.
    tokio::spawn(after_command(command, work)).await.unwrap_or_else(|error| {
        tracing::error!(%error, "an activity that runs a command first panicked");
        Ok(Verdict::Finished(Ending::Unknown))
    })
}

async fn after_command(
    command: Ticketed<(Option<String>, Values), ExtensionError>,
    work: Work,
) -> Result<Verdict, Failure> {
    Ok(match command.await? {
        // The command's ticket is used up, so that the run goes on however the work ends.
        TicketEnd::Done((None, values)) => keeping(values, work.await.unwrap_or_else(Verdict::Failed)),
        TicketEnd::Done((Some(why), _)) => Verdict::Refused(refused(why)),
        TicketEnd::Refused(error) => Verdict::Failed(error.into()),
        // Whatever became of the command, the activity has done nothing.
        TicketEnd::Unknown => Verdict::Failed(Failure::new(ErrorCode::CommandFailed)),
        TicketEnd::NotOpened(failure) => Verdict::Failed(failure),
    })
}

fn keeping(values: Values, verdict: Verdict) -> Verdict {
    match verdict {
        Verdict::Acted | Verdict::Needless => Verdict::Kept(values),
        other => other,
    }
}

//! Makes a run's last page say what the directory shows of the account, and what the user's methods are not enough for.

use super::outcome::EndPage;
use crate::activity::reset_password;
use crate::locale::MessageKey;
use crate::run::{RunContext, UnlockOutcome, describe_ability};
use crate::users::read_back;
use passquorum_domain::policy::workflow::{Activity, RegistrationGoal};
use passquorum_domain::ports::logon_state::ExpectedState;

/// `activities` are all of the run, also those that it skipped.
pub(super) async fn add_account_state(context: &RunContext<'_>, activities: &[Activity], page: &mut EndPage) {
    let expected = expected_state(activities, &context.progress.skipped);
    let Ok(user) = context.require_user() else { return };
    if !page.is_certain || expected == ExpectedState::default() {
        return;
    }
    let state = read_back::read_state(&context.app.ports, user, expected).await;
    let is_confirmed = state.is_some_and(|state| state.confirms(expected));
    let status = state.map(|state| state.status).unwrap_or_default();
    let obstacles = [
        (status.disabled, MessageKey("done-still-disabled")),
        (status.expired, MessageKey("done-still-expired")),
        (status.locked, MessageKey("done-still-locked")),
    ];
    let mut notes: Vec<_> = obstacles.into_iter().filter_map(|(holds, note)| holds.then_some(note)).collect();
    let is_barred = !notes.is_empty();
    if status.locked && !expected.new_password {
        notes.push(MessageKey("reset-may-unlock"));
    }
    if !is_barred && !is_confirmed {
        notes.push(MessageKey("result-unconfirmed"));
    } else if !is_barred && status.must_change_password {
        notes.push(MessageKey("done-must-change"));
    }

    let texts = context.texts();
    page.is_confirmed = Some(is_confirmed);
    page.has_warning = is_barred || !is_confirmed;
    if !expected.new_password && page.has_warning {
        let title =
            if is_barred { MessageKey("done-title-barred") } else { MessageKey("done-title-unconfirmed") };
        page.title = texts.text(title.0);
        page.text.clear();
    }
    if state.is_some_and(|state| state.obstacles.is_shadow_password_expired) {
        page.has_warning = true;
        notes.push(MessageKey("unix-password-expired"));
    }
    page.text
        .splice(..0, context.progress.unlock.and_then(UnlockOutcome::note).map(|note| texts.text(note.0)));
    page.text.extend(notes.into_iter().map(|note| texts.text(note.0)));
}

/// Says why the run has ended without the new password that it was for.
pub(super) async fn add_skipped_reset(context: &RunContext<'_>, activities: &[Activity], page: &mut EndPage) {
    let mut skipped = context.progress.skipped.iter().filter_map(|index| activities.get(*index));
    if skipped.any(|step| matches!(step, Activity::ResetPassword(_)))
        && let Some(refusal) = reset_password::find_refusal(context).await
    {
        page.has_warning = true;
        page.text = vec![context.texts().format(&refusal)];
    }
}

/// Says where a reset will not work, if the user has been at the page of their methods. A reset does not wait for it again.
pub(super) async fn add_reset_ability(context: &RunContext<'_>, activities: &[Activity], page: &mut EndPage) {
    let has_seen_methods = activities.iter().enumerate().any(|(index, activity)| {
        matches!(activity, Activity::RegisterMethods(step) if step.goal != RegistrationGoal::PassListAgain)
            && !context.progress.skipped.contains(&index)
    });
    if !page.is_certain || !has_seen_methods {
        return;
    }
    let Some(ability) = context.reset_ability().await else { return };
    if ability.obstacle.is_none() && ability.inside.is_ready() && ability.outside.is_ready() {
        return;
    }
    let texts = context.texts();
    if (ability.obstacle.is_some() || ability.missing().is_some())
        && page.text == [texts.text("done-methods")]
    {
        page.has_warning = true;
        page.text.clear();
    }
    page.text.extend(describe_ability(&ability).map(|key| texts.text(key.0)));
}

fn expected_state(activities: &[Activity], skipped: &[usize]) -> ExpectedState {
    let mut expected = ExpectedState::default();
    for (_, activity) in activities.iter().enumerate().filter(|(index, _)| !skipped.contains(index)) {
        match activity {
            Activity::ResetPassword(reset) => {
                expected.new_password = true;
                expected.unlocked |= reset.unlock;
                expected.must_change = reset.must_change;
            }
            Activity::ChangePassword(_) => {
                expected.new_password = true;
                expected.must_change = false;
            }
            Activity::UnlockAccount(_) => expected.unlocked = true,
            Activity::EnableAccount(_) => expected.enabled = true,
            _ => {}
        }
    }
    expected
}

//! Counts the registered users for the dashboard, from the present state and the last listings.

use crate::app::App;
use crate::app::registered_count::RegisteredCount;
use crate::ports::Ports;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::types::time::Span;
use std::time::Duration;
use tokio::time::timeout;

const MAX_COUNT_AGE: Span = Span::seconds(30);

/// After this an older listing is counted, and the new one serves the next visit.
const LISTING_TIMEOUT: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(2);

/// None while a directory has no listing yet. The count goes on after a timeout, so that the next visit finds it.
pub async fn count_registered(app: &App) -> Option<RegisteredCount> {
    let app = app.clone();
    let task = passquorum_spawn::spawn(async move {
        let mut last = app.registered_count.lock().await;
        let (ports, config) = (&app.ports, app.ports.local_config()?);
        if last.is_some_and(|last| {
            last.revision == config.revision && ports.now().since(last.counted_at) < MAX_COUNT_AGE
        }) {
            return *last;
        }
        drop(timeout(LISTING_TIMEOUT, UserSurvey::read(ports, &config, |_| true, Freshness::RECENT)).await);
        *last = count(ports, &config).await;
        *last
    });
    timeout(TIMEOUT, task).await.ok()?.ok()?
}

async fn count(ports: &Ports, config: &RealmConfig) -> Option<RegisteredCount> {
    let survey = UserSurvey::read(ports, config, |_| true, Freshness::YoungerThan(Span(u64::MAX)))
        .await
        .require_all()
        .ok()?;
    let listed_at = survey.listings.iter().map(|listing| listing.listed_at).min()?;
    let mut count = RegisteredCount {
        revision: config.revision,
        counted_at: ports.now(),
        listed_at,
        ..RegisteredCount::default()
    };
    let add = |user: SurveyedUser<'_>| {
        let Some(reset) = user.reset.filter(|_| !user.account.status.is_closed()) else { return };
        count.served += 1;
        count.eligible += u64::from(reset.ability.lasting_obstacle() != Some(ResetObstacle::SmartCard));
        count.registered +=
            u64::from(reset.ability.is_registered && reset.ability.can_reset(Location::Inside));
    };
    survey.for_each(ports, add).await.ok()?;
    Some(count)
}

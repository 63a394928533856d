//! Reports the users who can no longer reset. It judges each new listing, and asks for one when a real user shows a loss.

use crate::app::App;
use crate::error::AppError;
use crate::reset_ability::ResetAbility;
use crate::survey::UserSurvey;
use crate::survey::losses::{self, ANY_LISTING, Losses};
use crate::users;
use crate::users::listing::{self, Freshness};
use futures::future::BoxFuture;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::state::daily_task::AbleUsers;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use std::time::Duration;
use tokio::time::Instant;

const BOARD_SOURCE: &str = "losses";
/// Many users have finished by then, and need no second look.
const RESET_TIME: Duration = Duration::from_secs(60);
const LISTING_INTERVAL: Duration = Duration::from_secs(30);
const RESTED_LISTING: Freshness = Freshness::Resting(40);

pub struct LossWatcher {
    app: App,
    losses: Losses,
    /// The revision, and the times of the count and the listings, that were judged last.
    judged: Option<(Revision, Timestamp, Vec<Timestamp>)>,
    /// Until a later listing is judged.
    suspected_at: Option<Timestamp>,
    asked_at: Option<Instant>,
}

impl LossWatcher {
    pub(super) fn new(app: App) -> Self {
        Self { app, losses: Losses::new(), judged: None, suspected_at: None, asked_at: None }
    }

    /// After an error the last result stays.
    pub fn run_due(&mut self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let (state, board) = (self.app.ports.consensus.local_state(), self.app.ports.consensus.board());
            let able = state.statistics().and_then(|count| count.able_users.as_ref());
            let Some((config, able)) = state.config().zip(able) else {
                self.losses.clear();
                return board.set(BOARD_SOURCE, Vec::new());
            };
            let own = board.own();
            let is_usable = own.ready
                && config.user_connections().all(|connection| own.reach.get(&connection.id) == Some(&true));
            if is_usable && let Err(error) = self.judge(config, able).await {
                tracing::debug!(%error, "cannot see now who has lost their reset");
            }
        })
    }

    async fn judge(&mut self, config: &RealmConfig, able: &AbleUsers) -> Result<(), AppError> {
        let ports = &self.app.ports;
        let begun = self.app.follow_ups.begun.lock().pop_front_if(|(at, _)| at.elapsed() >= RESET_TIME);
        if let Some((_, user)) = begun
            && !self.losses.contains_key(&users::subject(ports, &user)?.into())
            && !self.can_reset(config, &user).await?
        {
            self.suspected_at.get_or_insert(ports.now());
        }
        let list_times = || {
            Vec::from_iter(
                config
                    .user_connections()
                    .filter_map(|connection| Some(listing::last(ports, connection)?.listed_at)),
            )
        };
        let is_wanted = self.suspected_at.is_some() || !self.losses.is_empty();
        if is_wanted && self.asked_at.is_none_or(|at| at.elapsed() >= LISTING_INTERVAL) {
            self.asked_at = Some(Instant::now());
            UserSurvey::read(ports, config, |_| true, RESTED_LISTING).await;
        }
        let times = list_times();
        self.suspected_at.take_if(|at| times.iter().any(|time| time >= at));
        let basis = Some((config.revision, able.listed_at, times));
        if self.judged != basis && !list_times().is_empty() {
            self.judged = basis;
            let survey = UserSurvey::read(ports, config, |_| true, ANY_LISTING).await.require_all()?;
            self.losses = losses::find(ports, &survey, able).await?;
            ports.consensus.board().set(BOARD_SOURCE, Vec::from_iter(losses::describe(&self.losses, able)));
        }
        Ok(())
    }

    async fn can_reset(&self, config: &RealmConfig, user: &UserRef) -> Result<bool, AppError> {
        let ports = &self.app.ports;
        let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(true) };
        let Some((policy, matched)) = users::find_serving_policy(config, &matches).await? else {
            return Ok(false);
        };
        let ability =
            ResetAbility::read(ports, &ports.consensus.local_state(), policy, &matched.record.user).await?;
        Ok(ability.can_reset(Location::Inside) || (ability.needs_work_mailbox && ability.obstacle.is_none()))
    }
}

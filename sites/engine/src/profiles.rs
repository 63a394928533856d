//! The profiles with users' security questions and answers: how the directory stores them, and the tasks that change many at once.

pub mod answer_damage;
mod blocked_methods;
pub mod bulk_task;
pub mod census;
pub mod disputed_profile;
pub mod explanation;
pub mod former_profiles;
pub mod live_count;
pub mod logon_names;
pub(crate) mod losses;
pub mod markers;
pub mod objectors;
pub mod profile_store;
pub mod profile_tasks;
pub(crate) mod question_pool;
pub(crate) mod removal;
pub mod reset_ability;
pub(crate) mod reset_facts;
pub mod reset_obstacle;
pub(crate) mod reset_rules;
pub mod reset_verdict;
pub mod stored_answers;
pub(crate) mod survey;
pub mod user_count;
pub mod user_methods;

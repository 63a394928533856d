//! The profiles with users' security questions and answers: how the directory stores them, and the tasks that change many at once.

pub mod bulk_task;
pub mod census;
pub mod explained;
pub mod former_profiles;
pub mod kept_answers;
pub mod logon_names;
pub mod profile_store;
pub mod profile_tasks;
pub mod reset_ability;
pub mod reset_verdict;
pub mod user_count;
pub mod user_methods;

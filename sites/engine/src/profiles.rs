//! The profiles with users' security questions and answers, and how the directory stores them.

pub mod answer_damage;
pub mod disputed_profile;
pub mod former_profiles;
pub mod profile_store;
pub(crate) mod question_pool;
pub mod stored_answers;

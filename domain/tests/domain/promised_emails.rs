//! Attached emails change neither who may propose an action nor what it is.

use crate::commands::commands;
use crate::properties::bytes;
use passquorum_domain::state::command::{Action, PromisedEmails};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::document::JsonDocument;
use proptest::prelude::*;

const ROLES: [NodeRole; 3] = [NodeRole::Voter, NodeRole::SiteLearner, NodeRole::DmzLearner];

fn with_emails(action: &Action) -> Action {
    Action::WithEmails(Box::new(JsonDocument(action.clone())), PromisedEmails::default())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(30))]

    #[test]
    fn an_action_with_emails_gains_no_right_and_is_read_back_whole(commands in commands()) {
        for bare in commands.into_iter().map(|command| command.action) {
            let action = with_emails(&bare);
            for role in ROLES {
                prop_assert!(bare.is_allowed_for(role) || !action.is_allowed_for(role), "{:?}", bare);
                prop_assert!(!with_emails(&action).is_allowed_for(role));
            }
            if action.is_allowed_for(NodeRole::Voter) {
                let traits =
                    |action: &Action| (action.relies_on_proof(), action.is_irreversible(), action.is_audited());
                prop_assert_eq!(traits(&action), traits(&bare));
                let read = bincode::serde::decode_from_slice(&bytes(&action), bincode::config::standard());
                let (read, _): (Action, usize) = read.unwrap();
                prop_assert_eq!(read, action);
            }
        }
    }
}

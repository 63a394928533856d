//! Losses of trust at feature level 10: they reach the disk, and a sweep changes no outcome.

use crate::commands::{START, command, user};
use crate::ninth_level::at_level_9;
use crate::properties::{cells, restored, stored};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::{Span, Timestamp};

#[test]
fn only_a_later_loss_of_its_sponsor_ends_a_passcode() {
    let issue = Action::IssuePasscode {
        subject: user(1),
        secret: user(9),
        life: Span::days(7),
        password: PasswordDate { set: None },
    };
    let loss = Action::RevokeProofs { subject: user(2), by: None };
    let sweep = Action::Sweep;
    let raise = Action::RaiseLevel {
        from: FeatureLevel::NINTH,
        to: FeatureLevel::TENTH,
        confirmed_nodes: vec![NodeId(1)],
    };
    let at = |hour| Timestamp(START).plus(Span::hours(hour)).0;
    for (steps, works) in [
        (vec![(0, &issue), (25, &sweep)], true),
        (vec![(0, &issue), (1, &loss)], false),
        (vec![(0, &issue), (1, &loss), (26, &sweep)], false),
        (vec![(0, &issue), (25, &sweep), (26, &loss), (51, &sweep)], false),
        (vec![(0, &loss), (1, &issue)], true),
        (vec![(0, &loss), (1, &issue), (26, &sweep)], true),
        (vec![(0, &loss), (25, &sweep), (26, &issue)], true),
        (vec![(0, &loss), (1, &issue), (26, &sweep), (27, &loss)], false),
    ] {
        let mut commands = at_level_9(vec![raise.clone()]);
        for (&(hour, action), request) in steps.iter().zip(50..) {
            let actor = if matches!(action, Action::IssuePasscode { .. }) {
                Actor::Helpdesk(user(2))
            } else {
                Actor::Realm
            };
            commands.push(Command { actor, ..command(request, at(hour), action.clone()) });
        }
        let (mut state, disk) = stored(&commands);
        assert_eq!(disk, cells(&state));
        assert_eq!(restored(&disk), state);
        let spend = Action::SpendPasscode { subject: user(1), secret: user(9) };
        assert_eq!(state.apply(command(99, at(52), spend)).outcome.is_ok(), works, "{steps:?}");
    }
}

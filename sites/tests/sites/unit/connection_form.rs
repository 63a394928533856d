//! The form of a domain connection.

use passquorum_sites::admin::directory::connection_form::input_name;

#[test]
fn a_problem_with_one_of_the_servers_belongs_to_the_servers() {
    assert_eq!(input_name("connections[3].servers[1]"), "servers");
    assert_eq!(input_name("connections[3].alias"), "alias");
    assert_eq!(input_name("base"), "base");
}

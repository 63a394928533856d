//! How the origin of a request is written.

use passquorum_domain::types::ids::{ApiTokenId, NodeId};
use passquorum_sites_engine::visitor::origin::{Intermediary, VisitorOrigin};
use std::net::IpAddr;
use uuid::Uuid;

#[test]
fn an_origin_names_who_tells_of_it() {
    let address: IpAddr = [192, 0, 2, 1].into();
    assert_eq!(VisitorOrigin::from(address).to_string(), "192.0.2.1");
    let display = |way| VisitorOrigin { address, via: Some(way) }.to_string();
    assert_eq!(display(Intermediary::Node(NodeId(4))), "192.0.2.1 by way of node 4");
    let token = ApiTokenId(Uuid::nil());
    assert_eq!(
        display(Intermediary::Program(token)),
        "192.0.2.1 by way of API token 00000000-0000-0000-0000-000000000000"
    );
}

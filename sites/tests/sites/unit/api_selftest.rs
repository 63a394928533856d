//! The self-test's results for password filters.

use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::SelfTestOutcome::{Failed, Passed, Skipped};
use passquorum_domain::state::controllers::{ControllerStatus, DomainStatus, EnforcementStatus};
use passquorum_sites::api::selftest::password_filter_results;

#[test]
fn only_a_filter_that_gave_proof_passes() {
    let controller = |enforcement| ControllerStatus {
        name: "dc".into(),
        enforcement,
        agent_runs: true,
        problems: Vec::new(),
    };
    let unknown = DomainStatus::unknown(DistinguishedName::parse("CN=rules").unwrap());
    let all = DomainStatus { controllers: EnforcementStatus::ALL.map(controller).into(), ..unknown.clone() };
    let outcomes =
        |status| password_filter_results(status).iter().map(|result| result.outcome).collect::<Vec<_>>();
    assert_eq!(outcomes(Some(&all)), [Passed, Failed, Failed, Failed, Skipped]);
    assert_eq!([outcomes(None), outcomes(Some(&unknown))], [[Skipped]; 2]);
}

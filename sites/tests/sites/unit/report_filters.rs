//! How a report's filter selects a domain or a policy.

use passquorum_sites_engine::reports::filters::find_option;

#[test]
fn the_exact_name_wins_over_one_that_differs_by_a_blank() {
    let options = || [(" CORP", "a".to_owned(), 1), ("CORP", "b".to_owned(), 2)].into_iter();
    assert_eq!(find_option("CORP", options()), Ok(Some(2)));
    assert_eq!(find_option("A", options()), Ok(Some(1)));
    assert_eq!(find_option("other", options()), Err("use one of  CORP, CORP".to_owned()));
}

//! The list of activities.

use passquorum_sites_engine::activity::{descriptor, kinds};
use std::collections::BTreeSet;

#[test]
fn every_activity_is_there_once_with_words_of_its_own() {
    let words: Vec<_> = kinds().iter().map(descriptor).collect();
    let keys: BTreeSet<_> = words.iter().map(|kind| kind.key).collect();
    let sentences: BTreeSet<_> = words.iter().map(|kind| kind.description).collect();
    assert_eq!((keys.len(), sentences.len()), (kinds().len(), kinds().len()));
    assert!(sentences.iter().all(|sentence| sentence.ends_with('.')));
}

//! Finds the smallest sets of assets that are enough for an attack, and plays only a few of the thousands of sets.

use super::AttackAsset;
use std::collections::BTreeSet;

/// The smallest first. Where a set is not enough, no part of it may be at the same location.
pub(super) fn find(
    assets: &[AttackAsset],
    is_enough: impl Fn(&BTreeSet<AttackAsset>) -> bool,
) -> Vec<BTreeSet<AttackAsset>> {
    let bits: Vec<_> =
        (0..).map(|index| 1_u32 << index).take(assets.len()).zip(assets.iter().copied()).collect();
    let to_set = |set: u32| bits.iter().filter(|(bit, _)| set & bit != 0).map(|(_, asset)| *asset).collect();
    let inside =
        bits.iter().find(|(_, asset)| *asset == AttackAsset::InsideAccess).map_or(0, |(bit, _)| *bit);
    let (mut minimal, mut failing) = (Vec::<u32>::new(), Vec::<u32>::new());
    // In this order the parts of a set come before it.
    for mut set in 1..1_u32 << assets.len() {
        let has_minimal = |set: u32| minimal.iter().any(|part| part & !set == 0);
        if has_minimal(set) || failing.iter().any(|whole| set & !whole == 0 && (set ^ whole) & inside == 0) {
            continue;
        }
        if is_enough(&to_set(set)) {
            minimal.push(set);
            continue;
        }
        // The larger the set that fails, the more sets it rules out.
        for (bit, _) in &bits {
            if (set | inside) & bit == 0 && !has_minimal(set | bit) && !is_enough(&to_set(set | bit)) {
                set |= bit;
            }
        }
        failing.push(set);
    }
    minimal.sort_by_key(|set| set.count_ones());
    minimal.into_iter().map(to_set).collect()
}

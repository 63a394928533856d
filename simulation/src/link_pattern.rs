//! Every way to cut the links among three or five voters, up to symmetry. The leader has place 0 and is not exchanged with the
//! others, so each pattern comes with the leader in each place.

use itertools::Itertools as _;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LinkPattern {
    pub voters: usize,
    /// The pairs of places that cannot exchange messages.
    pub cuts: Vec<(usize, usize)>,
}

impl LinkPattern {
    #[must_use]
    pub fn all() -> Vec<Self> {
        let mut patterns = Vec::new();
        for voters in [3, 5] {
            let links = (0..voters).array_combinations().map(|[a, b]| (a, b));
            patterns.extend(
                links.powerset().map(|cuts| Self { voters, cuts }).filter(Self::is_first_of_its_kind),
            );
        }
        patterns
    }

    /// The first seeds have one pattern each.
    #[must_use]
    pub fn for_seed(seed: u64) -> Option<Self> {
        Self::all().into_iter().nth(usize::try_from(seed).ok()?)
    }

    /// Whether no exchange of followers gives a list of cuts that sorts earlier.
    fn is_first_of_its_kind(&self) -> bool {
        (1..self.voters).permutations(self.voters - 1).all(|order| {
            let moved =
                |place: usize| order.iter().position(|other| *other == place).map_or(0, |index| index + 1);
            let cuts = self.cuts.iter().map(|&(a, b)| (moved(a).min(moved(b)), moved(a).max(moved(b))));
            cuts.sorted().ge(self.cuts.iter().copied())
        })
    }
}

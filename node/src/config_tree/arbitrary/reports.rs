//! Settings of reports.

use passquorum_domain::config::{RealmConfig, ReportKind, ReportSettings};
use proptest::prelude::*;

/// These configurations, half of them with mailed reports.
pub(super) fn added_to(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    let mailed = prop::sample::subsequence(ReportKind::ALL.to_vec(), 0..4);
    let drawn = (mailed, 1..=366_u16, proptest::option::of(0..1_000_000_u64));
    (config, proptest::option::of(drawn).boxed()).prop_map(|(mut config, drawn)| {
        if let Some((mailed, days, allowance)) = drawn {
            let recipients = vec!["security@corp.example".parse().unwrap()];
            *config.general.reports =
                ReportSettings { mailed: mailed.into_iter().collect(), recipients, days, allowance };
        }
        config
    })
}

//! Settings of reports.

use passquorum_domain::config::{RealmConfig, ReportKind, ReportSettings};
use proptest::prelude::*;

/// These configurations, half of them with emailed reports.
pub(super) fn with_reports(config: BoxedStrategy<RealmConfig>) -> impl Strategy<Value = RealmConfig> {
    let emailed = prop::sample::subsequence(ReportKind::ALL.to_vec(), 0..4);
    let sample = (emailed, 1..=366_u16, proptest::option::of(0..1_000_000_u64));
    (config, proptest::option::of(sample).boxed()).prop_map(|(mut config, sample)| {
        if let Some((emailed, days, allowance)) = sample {
            let recipients = vec!["security@corp.example".parse().unwrap()];
            *config.general.reports =
                ReportSettings { mailed: emailed.into_iter().collect(), recipients, days, allowance };
        }
        config
    })
}

//! Reports which service connection points a client uses, and what is wrong with the others.

use super::report::{DiagnosisReport, DiagnosisStage, Fault};
use passquorum_client::connection_point::DiscoveredPoint;
use passquorum_client::site_selection::{PointFilter, PointUsability, parse_timestamp};
use std::time::Duration;

fn format_age(span: Duration) -> String {
    match span.as_secs() / 60 {
        minutes @ 0..120 => format!("{minutes} minutes"),
        minutes @ 120..2_880 => format!("{} hours", minutes / 60),
        minutes => format!("{} days", minutes / 1_440),
    }
}

fn describe_point(point: &DiscoveredPoint, now: Duration) -> String {
    let owner = match (&point.realm, &point.node) {
        (Some(realm), Some(node)) => format!("realm {realm}, node {node}"),
        (Some(realm), None) => format!("realm {realm}"),
        (None, _) => "of another product".to_owned(),
    };
    let written = match point.timestamp.as_deref().map(|stamp| (stamp, parse_timestamp(stamp))) {
        Some((stamp, Some(at))) => format!("written {stamp}, {} ago", format_age(now.saturating_sub(at))),
        Some((stamp, None)) => format!("written {stamp:?}, which is not a known time format"),
        None => "without a time stamp".to_owned(),
    };
    let version = point.version.as_deref().unwrap_or("not given");
    format!("{owner}; product version {version}; {written}; {}", point.urls.join(" "))
}

/// The points that a client uses, in its order. The report names what is wrong with the others.
pub(super) fn choose_points<'p>(
    points: &'p [DiscoveredPoint],
    rule: PointFilter<'_>,
    report: &mut DiagnosisReport,
) -> Vec<&'p DiscoveredPoint> {
    if points.is_empty() {
        report.fail(DiagnosisStage::Points, None, Fault::NoPoint, "there is no service connection point");
        return Vec::new();
    }
    for point in points {
        let dn = Some(point.dn.as_str());
        let detail = describe_point(point, rule.now);
        let (fault, detail) = match rule.usability(point) {
            PointUsability::Usable => (None, detail),
            PointUsability::OtherRealm => (None, format!("ignored because of the realm affinity: {detail}")),
            PointUsability::NoUrl => {
                (Some(Fault::PointUnreadable), format!("ignored because it names no URL: {detail}"))
            }
            PointUsability::NoTimestamp => {
                (Some(Fault::PointUnreadable), format!("ignored because its age is not known: {detail}"))
            }
            PointUsability::InFuture => (
                Some(Fault::PointInFuture),
                format!("{detail}; this time is in the future by the clock of this host"),
            ),
            PointUsability::Stale => (
                Some(Fault::PointStale),
                format!("ignored because it is older than {}: {detail}", format_age(rule.max_age)),
            ),
        };
        match fault {
            None => report.pass(DiagnosisStage::Points, dn, detail),
            Some(fault) => report.warn(DiagnosisStage::Points, dn, fault, detail),
        }
    }
    let usable = rule.select_usable(points);
    match usable.first() {
        None if points.iter().all(|point| rule.usability(point) == PointUsability::OtherRealm) => {
            let realm = rule.affinity.unwrap_or_default();
            report.fail(
                DiagnosisStage::Choice,
                None,
                Fault::RealmUnknown,
                format!("no point belongs to realm {realm}"),
            );
        }
        None => report.fail(DiagnosisStage::Choice, None, Fault::AllPointsUnfit, "no point can be used"),
        Some(first) if first.realm.is_none() && points.iter().any(|point| point.realm.is_some()) => {
            let detail =
                "this point is the newest but belongs to another product, although this realm has points here".to_owned();
            report.fail(DiagnosisStage::Choice, Some(&first.dn), Fault::ForeignPointNewer, detail);
        }
        Some(first) => {
            let reason = if usable.len() > 1 {
                "a client tries the newest point first"
            } else {
                "it is the only point that can be used"
            };
            report.pass(DiagnosisStage::Choice, Some(&first.dn), reason);
        }
    }
    usable
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_client::site_selection::MAX_AGE;
    use passquorum_domain::projections::points::MAX_POINT_AGE;

    fn now() -> Duration {
        parse_timestamp("2026-11-25T23:00:00Z").unwrap()
    }

    fn point(name: &str, stamp: &str, realm: Option<&str>) -> DiscoveredPoint {
        DiscoveredPoint {
            dn: format!("CN={name}"),
            name: name.to_owned(),
            urls: vec![format!("https://{name}/PMUser/")],
            timestamp: Some(stamp.to_owned()),
            realm: realm.map(str::to_owned),
            ..DiscoveredPoint::default()
        }
    }

    fn taken(points: &[DiscoveredPoint], affinity: Option<&str>) -> (Vec<String>, Vec<Fault>) {
        let mut report = DiagnosisReport::default();
        let usable =
            choose_points(points, PointFilter { affinity, now: now(), max_age: MAX_AGE }, &mut report);
        let names = usable.iter().map(|point| point.name.clone()).collect();
        (names, report.steps.iter().filter_map(|step| step.fault).collect())
    }

    #[test]
    fn clients_and_the_realm_agree_when_a_point_is_stale() {
        assert_eq!(MAX_AGE, Duration::from_millis(MAX_POINT_AGE.0));
    }

    #[test]
    fn the_newest_fit_point_of_the_realm_comes_first() {
        let points = [
            point("a", "2026-11-25T20:00:00Z", Some("r")),
            point("b", "2026-11-25T22:00:00Z", Some("r")),
            point("old", "2026-11-20T22:00:00Z", Some("r")),
        ];
        assert_eq!(taken(&points, None), (vec!["b".to_owned(), "a".to_owned()], vec![Fault::PointStale]));
        let foreign = [points[0].clone(), point("f", "2026-11-25T22:30:00Z", None)];
        assert_eq!(taken(&foreign, None).1, [Fault::ForeignPointNewer]);
        assert_eq!(taken(&foreign, Some("R")), (vec!["a".to_owned()], vec![]));
        assert_eq!(taken(&foreign, Some("x")).1, [Fault::RealmUnknown]);
        assert_eq!(taken(&[], None).1, [Fault::NoPoint]);
        assert_eq!(taken(&points[2..], None).1, [Fault::PointStale, Fault::AllPointsUnfit]);
        let wild = [
            point("w", "2027-11-25T20:00:00Z", Some("r")),
            DiscoveredPoint { timestamp: None, ..points[0].clone() },
        ];
        assert_eq!(
            taken(&wild, None),
            (vec!["w".to_owned()], vec![Fault::PointInFuture, Fault::PointUnreadable])
        );
    }
}

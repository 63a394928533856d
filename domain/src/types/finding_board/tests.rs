//! Tests of the board.

use super::*;
use crate::types::finding::Severity;
use crate::types::health_report::MAX_REPORT_BYTES;
use crate::types::ids::KeyedHash;
use crate::types::outcome_streak::UserFailure;
use crate::types::time::Timestamp;

const NOW: Timestamp = Timestamp(1000);
const CREDENTIAL: [u8; 32] = [7; 32];

fn finding(code: FindingCode) -> Finding {
    Finding::new(code, "what", "remedy")
}

#[test]
fn failures_count_by_user_across_nodes_until_one_passes() {
    let refuse = |board: &FindingBoard, user: u8| {
        let refusal = finding(FindingCode::ResetsRefused).about("CORP").with_severity(Severity::Bad);
        board.record_failure(UserFailure::new(KeyedHash([user; 32]), refusal, NOW), NOW);
        board.list()[0].severity
    };
    let first = FindingBoard::default();
    let second = FindingBoard::default();
    assert_eq!([1, 1, 1, 2].map(|user| refuse(&first, user)), [Severity::Note; 4]);
    second.receive(NodeId(1), first.response());
    assert_eq!(refuse(&second, 3), Severity::Bad);
    assert!(second.response().redact_for_dmz().report.streaks.is_empty());
    first.receive(NodeId(2), second.response());
    first.end_streak("CORP", NOW);
    second.receive(NodeId(1), first.response());
    second.judge_streaks(NOW, |_| true);
    assert!(second.list().is_empty());
}

fn board_with(findings: Vec<Finding>) -> FindingBoard {
    let board = FindingBoard::default();
    board.set("test", findings);
    board
}

fn accepted_bind(at: Timestamp) -> BindObservation {
    BindObservation { credential: CREDENTIAL, at, paused_until: None, refusal: None }
}

fn refused_bind() -> BindObservation {
    BindObservation { paused_until: Some(NOW.plus(Span::minutes(31))), ..accepted_bind(NOW) }
}

#[test]
fn equal_findings_are_listed_once_at_their_worst() {
    let board = board_with(vec![finding(FindingCode::DiskLow).with_severity(Severity::Note)]);
    board.receive(NodeId(2), board_with(vec![finding(FindingCode::DiskLow)]).response());
    assert_eq!(board.list(), [finding(FindingCode::DiskLow)]);
}

#[test]
fn an_event_ends_unless_it_is_raised_again() {
    let board = FindingBoard::default();
    for _ in 0..2 {
        board.raise_for(finding(FindingCode::Repaired), Span(10));
        board.advance(Span(9));
        assert_eq!(board.list().len(), 1);
    }
    board.advance(Span(1));
    assert_eq!(board.list(), []);
}

#[test]
fn relaying_does_not_prolong_a_report() {
    let voter = FindingBoard::default();
    voter.receive(NodeId(2), board_with(vec![finding(FindingCode::DiskLow)]).response());
    voter.advance(Span::seconds(10));
    let learner = FindingBoard::default();
    learner.receive(NodeId(1), voter.request_for(NodeId(3)));
    assert_eq!(learner.list().len(), 1);
    learner.advance(Span::seconds(5));
    assert_eq!(learner.list(), []);
}

#[test]
fn a_relayed_report_does_not_bring_back_a_cleared_finding() {
    let voter = FindingBoard::default();
    voter.receive(NodeId(2), board_with(vec![finding(FindingCode::DiskLow)]).response());
    let board = FindingBoard::default();
    board.receive(NodeId(2), HealthMessage::default());
    board.advance(Span::seconds(1));
    board.receive(NodeId(1), voter.request_for(NodeId(3)));
    assert_eq!(board.list(), []);
}

#[test]
fn a_pause_outlasts_the_report_of_its_node() {
    let peer = FindingBoard::default();
    peer.record_bind(refused_bind());
    let board = FindingBoard::default();
    board.receive(NodeId(2), peer.response());
    assert!(board.take_changed());
    board.advance(MAX_REPORT_AGE);
    assert_eq!(board.last_bind(&CREDENTIAL), Some(refused_bind()));
}

#[test]
fn only_a_later_success_ends_a_pause() {
    for (at, is_paused) in [(999, true), (1000, true), (1001, false)] {
        let peer = FindingBoard::default();
        peer.record_bind(accepted_bind(Timestamp(at)));
        let board = FindingBoard::default();
        board.record_bind(refused_bind());
        board.receive(NodeId(2), peer.response());
        assert_eq!(board.last_bind(&CREDENTIAL).unwrap().is_refused(), is_paused, "{at}");
    }
}

#[test]
fn a_large_report_keeps_the_worst_findings() {
    let notes = (0..1000).map(|index| finding(FindingCode::IdlePolicy).about(index.to_string()));
    let report = board_with(notes.chain([finding(FindingCode::DiskFailed)]).collect()).response().report;
    assert_eq!(report.findings[0].code, FindingCode::DiskFailed);
    assert!(serde_json::to_vec(&report).unwrap().len() <= MAX_REPORT_BYTES);
}

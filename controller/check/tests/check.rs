//! Calls the real program as Samba does.

#![cfg(test)]

use passquorum_local::fixtures::install_corpus;
use passquorum_local::folder::{LocalFile, LocalFolder};
use passquorum_rules::controller::published::FailureMode;
use passquorum_rules::corpus::{Corpus, CorpusCase, CorpusGroup};
use std::io::Write as _;
use std::os::unix::net::UnixDatagram;
use std::process::{Command, Stdio};

struct Controller {
    folder: LocalFolder,
    syslog: UnixDatagram,
    _temporary: tempfile::TempDir,
}

impl Controller {
    fn with_corpus() -> (Self, Corpus) {
        let temporary = tempfile::tempdir().unwrap();
        let folder = LocalFolder::new(temporary.path());
        let syslog = UnixDatagram::bind(folder.root().join("syslog")).unwrap();
        syslog.set_nonblocking(true).unwrap();
        let corpus = install_corpus(&folder).unwrap();
        (Self { folder, syslog, _temporary: temporary }, corpus)
    }

    fn accepts(&self, account: &str, full_name: &str, input: &str) -> bool {
        let mut check = Command::new(env!("CARGO_BIN_EXE_passquorum-check"))
            .arg("--folder")
            .arg(self.folder.root())
            .envs([("SAMBA_CPS_ACCOUNT_NAME", account), ("SAMBA_CPS_FULL_NAME", full_name)])
            .env("PASSQUORUM_SYSLOG", self.folder.root().join("syslog"))
            .stdin(Stdio::piped())
            .spawn()
            .unwrap();
        let written = check.stdin.take().unwrap().write_all(input.as_bytes());
        let status = check.wait().unwrap();
        assert!(written.is_ok() && matches!(status.code(), Some(0 | 1)), "{written:?}, {status}");
        status.success()
    }

    fn logged(&self) -> Vec<String> {
        let mut line = [0; 2000];
        let next =
            || self.syslog.recv(&mut line).ok().map(|end| String::from_utf8_lossy(&line[..end]).into());
        std::iter::from_fn(next).collect()
    }
}

#[test]
fn each_case_of_the_corpus_gets_its_verdict_and_a_refusal_names_its_rules() {
    let (controller, corpus) = Controller::with_corpus();
    for CorpusGroup { owner, cases, .. } in &corpus.groups {
        for CorpusCase { password, breaks } in cases {
            let account = &owner.account;
            assert_eq!(
                controller.accepts(account, &owner.display_name, password),
                breaks.is_empty(),
                "{password}"
            );
            let rules = breaks.join(", ");
            let event = format!(
                "event 100: a password was refused: account {account:?}, policy {account:?}, rules: {rules}"
            );
            let logged = controller.logged();
            let logged: Vec<_> = logged.iter().map(|line| line.split_once("]: ").unwrap().1).collect();
            assert_eq!(logged, if breaks.is_empty() { vec![] } else { vec![event] });
        }
    }
}

#[test]
fn the_complexity_of_the_domain_holds_without_a_policy_and_while_failing_open() {
    let (controller, _) = Controller::with_corpus();
    let verdicts = || {
        let user = ["Glacier-7", "aaaaaaaaaa", "Hagen-123"]
            .map(|password| controller.accepts("eva", "Eva Hagen", password));
        (user, ["krbtgt", "PC1$"].map(|account| controller.accepts(account, "", "aaaaaaaaaa")))
    };
    assert_eq!(verdicts(), ([true, false, false], [true; 2]));
    controller.logged();
    controller.folder.remove(LocalFile::Rules).unwrap();
    assert_eq!(verdicts(), ([true, false, false], [true; 2]));
    assert!(controller.logged()[0].contains("event 110: failing open"));
    controller.folder.set_failure_mode(FailureMode::Closed).unwrap();
    assert_eq!(verdicts(), ([false; 3], [true; 2]));
    assert!(controller.logged()[0].contains("event 110: failing closed"));
}

#[test]
fn all_input_is_read_and_what_follows_a_nul_is_no_part_of_the_password() {
    let (controller, _) = Controller::with_corpus();
    let rest = "x".repeat(1 << 20);
    assert!(controller.accepts("c-length", "", &format!("Tiny-Fox-478\0{rest}")));
    assert!(!controller.accepts("c-length", "", "Tiny-Fox-47\0x"));
    assert!(!controller.accepts("c-symmetry", "", &format!("Tiny-Fox-478{rest}")));
}

#[test]
fn a_full_syslog_does_not_hold_the_check_up() {
    let (controller, _) = Controller::with_corpus();
    let is_sent = || {
        let sender = UnixDatagram::unbound().unwrap();
        sender.set_nonblocking(true).unwrap();
        sender.send_to(b"filler", controller.folder.root().join("syslog")).is_ok()
    };
    while is_sent() {}
    assert!(!controller.accepts("c-length", "", "Tiny-Fox-47"));
    assert!(controller.logged().iter().all(|line| line == "filler"));
}

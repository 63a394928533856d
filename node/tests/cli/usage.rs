//! Help, errors and exit codes without a running node.

use crate::program::run;
use passquorum_domain::types::error_code::ErrorCode;

#[test]
fn the_help_lists_the_exit_codes() {
    let ran = run(&["--help"]);
    assert!(ran.out.contains("Exit codes: 0 done, 1 failed, 2 not now (try again), 64"), "{}", ran.out);
}

#[test]
fn a_wrong_command_line_ends_with_64_and_says_what_is_wrong() {
    let wrong: [(&[&str], &str); 27] = [
        (&[], "Usage: passquorum"),
        (&["dance"], "unrecognized subcommand 'dance'"),
        (&["init", "--name", "x"], "--cluster-address <HOST:PORT>"),
        (&["token", "create"], "--role <ROLE>"),
        (&["token", "create", "--role", "king"], "use voter, site-learner or dmz-learner"),
        (&["token", "create", "--role", "voter", "--life", "5"], "90s, 15m, 24h or 30d"),
        (
            &["token", "create", "--api", "--name", "x", "--scope", "all"],
            "use read, labels, config, nodes, backup, profiles, workflows, helpdesk, first-password or reports",
        ),
        (&["node", "set-peers", "first=n1:7400"], "use a node's number"),
        (&["node", "set-url", "1", "http://pw.example.com"], "use https://HOST"),
        (&["config", "export"], "<FILE|--tree <TREE>|--portable <FILE>>"),
        (&["config", "export", "f", "--passphrase-file", "p"], "only a portable file is encrypted"),
        (&["config", "import", "f", "--key", "k"], "only a portable file is encrypted"),
        (&["backup"], "<FILE>"),
        (&["realm", "recover", "file"], "unexpected argument"),
        (&["backup", "f", "--recipient", "x"], "passquorum backup keygen"),
        (&["config", "export", "file", "--tree", "tree"], "cannot be used with"),
        (&["directory", "check", "--domain", "A", "--ou", "People"], "invalid value 'People'"),
        (
            &["directory", "delegate", "--form", "samba-tool", "--account", "a*", "--ou", "OU=a"],
            "use NAME or",
        ),
        (
            &["directory", "delegate", "--form", "dsacls", "--account", "C\\a", "--ou", "OU=a\"b,DC=c"],
            "cannot be written",
        ),
        (&["user", "unregister", "--domain", "A"], "<--user <NAME>|--group <DN>|--ou <DN>>"),
        (&["directory", "delegate", "--form", "openldap", "--account", "svc", "--ou", "ou=a"], "by its DN"),
        (
            &["directory", "delegate", "--form", "389", "--account", "uid=s", "--ou", "ou=a\\,b"],
            "or a backslash",
        ),
        (
            &[
                "directory",
                "delegate",
                "--form",
                "ad-lds",
                "--account",
                "CN=s",
                "--ou",
                "OU=a",
                "--push",
                "controllers",
            ],
            "Active Directory only",
        ),
        (&["computer", "diagnose"], "--server <SERVERS>"),
        (&["computer", "diagnose", "--server", "http://dc1", "--account", "x"], "use ldaps://host"),
        (
            &["policy", "workflow", "import", "f", "--policy", "P", "--trust", "00:11"],
            "use the 64 hexadecimal digits",
        ),
        (&["doctor", "--explain", "PQ-NONSENSE"], "there is no code PQ-NONSENSE"),
    ];
    for (arguments, message) in wrong {
        let ran = run(arguments);
        assert_eq!(ran.code, 64, "{arguments:?}: {ran:?}");
        assert!(ran.err.contains(message), "{arguments:?}: {}", ran.err);
        assert_eq!(ran.out, "", "{arguments:?}");
    }
}

#[test]
fn every_code_is_explained_with_its_remedy() {
    let all = run(&["doctor"]);
    for code in ErrorCode::ALL {
        assert!(all.out.contains(code.as_str()));
        let one = run(&["doctor", "--explain", &code.as_str().to_lowercase()]);
        assert_eq!((one.code, one.out), (0, format!("{code}\n{}\n{}\n", code.meaning(), code.remedy())));
    }
}

#[test]
fn asking_a_node_that_does_not_run_fails_and_says_how_to_start_it() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().to_str().unwrap();
    let nothing = folder.path().join("nothing");
    let nothing = nothing.to_str().unwrap();
    std::fs::write(folder.path().join("node.toml"), "").unwrap();
    for (dir, expected) in [
        (dir, format!("start it with: passquorum run --dir {dir}")),
        (nothing, format!("{nothing} contains no node; name the data directory")),
    ] {
        for arguments in [
            &["status", "--dir", dir][..],
            &["node", "list", "--dir", dir],
            &["config", "show", "--dir", dir],
            &["token", "create", "--role", "voter", "--dir", dir],
        ] {
            let ran = run(arguments);
            assert_eq!(ran.code, 1, "{arguments:?}");
            assert!(ran.err.contains(&expected), "{}", ran.err);
        }
    }
    assert_eq!(run(&["status", "--check", "--dir", dir]).code, 2, "it does not run");
    assert_eq!(run(&["status", "--check", "--dir", nothing]).code, 3, "the status is unknown");
    assert!(!folder.path().join("nothing").exists());
}

#[test]
fn status_and_doctor_name_the_error_in_the_settings_of_a_stopped_node() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().to_str().unwrap();
    std::fs::write(folder.path().join("node.toml"), "[site]\ndrian = '5s'\n").unwrap();
    for command in ["status", "doctor"] {
        let ran = run(&[command, "--check", "--dir", dir]);
        let text = format!("{}{}", ran.out, ran.err);
        assert_eq!(ran.code, 2, "{text}");
        assert!(text.contains("site.drian"), "{text}");
    }
}

#[test]
fn a_node_without_settings_or_with_wrong_ones_does_not_start() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().to_str().unwrap();
    let ran = run(&["run", "--dir", dir]);
    assert_eq!(ran.code, 1);
    assert!(ran.err.contains("create a node with `passquorum init` or `passquorum join`"), "{}", ran.err);
    std::fs::write(folder.path().join("node.toml"), "nmae = 'x'\n[cluster]\naddress = 5\n").unwrap();
    let ran = run(&["run", "--dir", dir]);
    assert_eq!(ran.code, 1);
    for line in
        ["  name: this key is required", "  nmae: this key is unknown", "  cluster.address: use a string"]
    {
        assert!(ran.err.contains(line), "{line} not in {}", ran.err);
    }
}

#[test]
fn joining_with_what_is_no_token_or_at_a_closed_port_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("node");
    let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let server = format!("https://{closed}");
    let secret = "A".repeat(43);
    let token = format!("pq1.00000000000000000000000000000001.{secret}.{secret}");
    for (token, code, message) in
        [("pq1.wrong", 64, "this is not a join token"), (token.as_str(), 2, "cannot be reached")]
    {
        let ran = run(&[
            "join",
            "--dir",
            dir.to_str().unwrap(),
            "--name",
            "x",
            "--cluster-address",
            "127.0.0.1:7400",
            "--site-address",
            "127.0.0.1:8443",
            "--token",
            token,
            "--server",
            &server,
        ]);
        assert_eq!(ran.code, code, "{ran:?}");
        assert!(ran.err.contains(message) && !ran.err.contains(&secret), "{}", ran.err);
        assert!(!dir.exists());
    }
}

#[test]
fn join_reports_each_servers_response() {
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().join("node");
    let closed =
        [0; 2].map(|port| std::net::TcpListener::bind(("127.0.0.1", port)).unwrap().local_addr().unwrap());
    let servers = closed.map(|address| format!("https://{address}"));
    let secret = "A".repeat(43);
    let token = format!("pq1.00000000000000000000000000000001.{secret}.{secret}");
    let ran = run(&[
        "join",
        "--dir",
        dir.to_str().unwrap(),
        "--name",
        "x",
        "--cluster-address",
        "127.0.0.1:7400",
        "--site-address",
        "127.0.0.1:8443",
        "--token",
        &token,
        "--server",
        &servers[0],
        "--server",
        &servers[1],
    ]);
    assert_eq!(ran.code, 2, "{ran:?}");
    for address in closed {
        assert!(ran.err.contains(&format!("{address} cannot be reached")), "{}", ran.err);
    }
}

#[test]
fn a_removed_spelling_runs_no_other_command() {
    for (line, message) in [
        ("restore realm.backup", "a similar subcommand exists: 'backup restore'"),
        ("recover", "a similar subcommand exists: 'realm recover'"),
        ("methods erase alice --yes", "unrecognized subcommand 'methods'"),
        ("history erase alice --yes", "unrecognized subcommand 'erase'"),
        ("passwords explain alice", "unrecognized subcommand 'passwords'"),
        ("directory points remove CN=Old --yes", "unrecognized subcommand 'points'"),
        ("upgrade finalize", "a similar subcommand exists: 'finalise'"),
        ("user migrate-profiles --alias CORP", "unexpected argument '--alias'"),
        ("user unregister --domain CORP --below OU=Left", "unexpected argument '--below'"),
    ] {
        let ran = run(&line.split(' ').collect::<Vec<_>>());
        assert!(ran.code == 64 && ran.err.contains(message), "{line}: {ran:?}");
        assert!(!ran.err.contains("'user erase'"), "{line} leads to a command that erases more: {ran:?}");
    }
}

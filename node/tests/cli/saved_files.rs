//! Each command reads a file as people save it, or names the file, the line and what to do. None misreads it.

use crate::program::{Ran, run};
use crate::realm::Realm;
use std::fs;
use std::path::Path;

/// The NT hash of `password`.
const HASH: &str = "8846F7EAEE8FB117AD06BDD830B7586C";

/// A command, the file that it reads, and a text for that file. The command prints the `WORD` of line 2, mostly as a mistake.
const READERS: [(&str, &str, &str); 12] = [
    ("user import-profiles FILE --dry-run --dir NODE", "a.csv", "user,question,answer\nWORD,Town?,\n"),
    ("user import-contacts FILE --dry-run --dir NODE", "c.csv", "user,contact\nWORD,a@home.example\n"),
    ("password breach build FILE --words --out HERE/built", "words.txt", "dragon\nWORD\n"),
    ("password breach check HERE/list --hashes FILE", "hashes.txt", "ann:HASH\nWORD:HASH\n"),
    ("config legacy FILE", "Local.storage", "<a>\n<WORD>1</WORD></a>\n"),
    ("config import FILE --dir NODE", "c.json", "{\"revision\": 1,\n\"general\": \"WORD\"}\n"),
    ("config diff --patch FILE --dir NODE", "p.json", "{\n\"WORD\": 1}\n"),
    ("config diff HERE/tree --dir NODE", "tree/mail.toml", "\n'WORD' = 1\n"),
    ("password what-if HERE/tree --group CN=a --dir NODE", "tree/mail.toml", "\n'WORD' = 1\n"),
    ("factor set-secret provider:a --from FILE --dir NODE", "f.toml", "\n'WORD' = 1\n"),
    ("computer diagnose --settings FILE", "s.toml", "\n'WORD' = 1\n"),
    ("run --dir HERE", "node.toml", "\n'WORD' = 1\n"),
];

/// An encoding, a word, and its bytes.
const CODE_PAGES: [(&str, &str, &[u8]); 4] = [
    ("windows-1252", "Müller", b"M\xfcller"),
    ("cp850", "Jörg", b"J\x94rg"),
    ("windows-1251", "Иван", b"\xc8\xe2\xe0\xed"),
    ("shift_jis", "東京", b"\x93\x8c\x8b\x9e"),
];

fn utf16(text: &str, pair: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(pair).collect()
}

fn check_reader(command: &str, file: &Path, template: &str) {
    let name = file.to_str().unwrap();
    let read = |bytes: &[u8], options: &[&str]| {
        fs::write(file, bytes).unwrap();
        let words = command.split('\t').map(|word| if word == "FILE" { name } else { word });
        let Ran { out, err, .. } = run(&words.chain(options.iter().copied()).collect::<Vec<_>>());
        out + err.as_str()
    };
    let assert_refused = |output: &str, problem: &str| {
        let is_clear = output.contains(&format!("{name}: {problem}")) && output.contains("as UTF-8");
        assert!(is_clear && !output.contains('\u{fffd}'), "{command}: {output}");
    };

    let text = template.replace("WORD", "Müller");
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let comment = name.ends_with(".toml").then(|| [text.as_bytes(), b"# f\xfcr alle\n"].concat());
    let unicode = [
        text.clone().into_bytes(),
        text.replace('\n', "\r").into_bytes(),
        windows.clone().into_bytes(),
        utf16(&windows, u16::to_le_bytes),
        utf16(&windows, u16::to_be_bytes),
    ];
    for bytes in unicode.into_iter().chain(comment) {
        let output = read(&bytes, &[]);
        assert!(output.contains("Müller"), "{command}: {bytes:?}: {output}");
    }
    assert_refused(&read(&utf16(&text, u16::to_be_bytes), &[]), "line 1 contains a NUL byte");

    for (encoding, word, encoded) in CODE_PAGES {
        let bytes = template.split("WORD").map(str::as_bytes).collect::<Vec<_>>().join(encoded);
        let output = read(&bytes, &[]);
        assert_refused(&output, "line 2 is not UTF-8");
        assert!(!name.ends_with(".csv") || output.contains("CSV UTF-8"), "{command}: {output}");
        // A node is started without options.
        if !name.ends_with("node.toml") {
            assert!(output.contains("--encoding"), "{command}: {output}");
            let output = read(&bytes, &["--encoding", encoding]);
            assert!(output.contains(word), "{command} --encoding {encoding}: {output}");
            let output = read(text.as_bytes(), &["--encoding", encoding]);
            assert!(output.contains(&format!("{name}: it is UTF-8, not")), "{command}: {output}");
        }
    }
}

#[tokio::test]
async fn each_reader_gives_the_right_text_or_says_what_to_do() {
    let folder = tempfile::tempdir().unwrap();
    let here = folder.path().to_str().unwrap();
    let realm = Realm::start_with(&folder.path().join("realm"), &["--nodes", "1"]).await;
    let node = realm.data_dir(1);
    let [hashes, list, tree] = ["published", "list", "tree"].map(|name| format!("{here}/{name}"));
    fs::write(&hashes, HASH).unwrap();
    assert_eq!(run(&["password", "breach", "build", &hashes, "--out", &list]).code, 0);
    assert_eq!(run(&["config", "export", "--tree", &tree, "--dir", &node]).code, 0);

    for (command, file, template) in READERS {
        let command = command.replace(' ', "\t").replace("HERE", here).replace("NODE", &node);
        check_reader(&command, &folder.path().join(file), &template.replace("HASH", HASH));
    }

    // Workflows are signed, so no word of an edited file is printed.
    let workflows = format!("{here}/workflows.toml");
    fs::write(&workflows, b"\nname = 'M\xfcller'\n").unwrap();
    let import = ["policy", "workflow", "import", &workflows, "--policy", "any", "--dir", &node];
    assert!(run(&import).err.contains("workflows.toml: line 2 is not UTF-8"));
    assert!(!run(&[&import[..], &["--encoding", "windows-1252"]].concat()).err.contains("UTF-8"));
    realm.stop().await;
}

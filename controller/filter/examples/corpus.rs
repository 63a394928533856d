//! Prepares the filter's test under wine. It writes the rules of the corpus into the given folder, and prints a line
//! for each case: the verdict, the account, the full name and the password, separated by tabs.
//!
//! It also writes the file `plain` there: other rules, which ask of all users what `ops/windows/plain.c` asks.

use passquorum_local::file::encode;
use passquorum_local::fixtures::{install_corpus, policy, published_rules};
use passquorum_local::folder::LocalFolder;
use passquorum_rules::corpus::{CorpusCase, CorpusGroup};
use passquorum_rules::rule::{ComplexityRule, LengthRule, Rule};
use std::io::{self, Write as _};

fn main() -> io::Result<()> {
    let folder =
        LocalFolder::new(std::env::args_os().nth(1).ok_or_else(|| io::Error::other("usage: corpus FOLDER"))?);
    for CorpusGroup { owner, cases, .. } in install_corpus(&folder)?.groups {
        for CorpusCase { password, breaks } in cases {
            let verdict = if breaks.is_empty() { "accepts" } else { "refuses" };
            writeln!(io::stdout(), "{verdict}\t{}\t{}\t{password}", owner.account, owner.display_name)?;
        }
    }
    let plain =
        vec![Rule::Length(LengthRule { min: 12, max: 64 }), Rule::Complexity(ComplexityRule::DOMAIN_DEFAULT)];
    std::fs::write(
        folder.root().join("plain"),
        encode(&published_rules(vec![policy("plain", &[], plain)]), &[])?,
    )
}

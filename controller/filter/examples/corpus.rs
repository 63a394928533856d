//! Prepares the filter's test under wine. It writes the rules of the corpus into the given folder, and prints a line
//! for each case, as `host.c` reads it: the verdict, the account, the full name and the password, separated by tabs.

use passquorum_local::fixtures::install_corpus;
use passquorum_local::folder::Folder;
use passquorum_rules::corpus::{Case, Group};
use std::io::{self, Write as _};

fn main() -> io::Result<()> {
    let folder = std::env::args_os().nth(1).ok_or_else(|| io::Error::other("usage: corpus FOLDER"))?;
    for Group { owner, cases, .. } in install_corpus(&Folder::at(folder))?.groups {
        for Case { password, breaks } in cases {
            let verdict = if breaks.is_empty() { "accepts" } else { "refuses" };
            writeln!(io::stdout(), "{verdict}\t{}\t{}\t{password}", owner.account, owner.display_name)?;
        }
    }
    Ok(())
}

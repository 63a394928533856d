//! The option of every command that reads a text file.

use clap::Args;
use passquorum_text::TextEncoding;

/// How a text file is read.
#[derive(Debug, Clone, Copy, Args)]
pub struct EncodingArgs {
    /// The encoding of a text file without a byte order mark, such as windows-1252, cp850 or shift_jis. Secrets are always Unicode.
    #[arg(long, value_name = "NAME", default_value = "utf-8")]
    pub encoding: TextEncoding,
}

//! Reads texts from users, whatever editor, shell or spreadsheet wrote them.
//!
//! All files and standard input go through [`decode`]. It returns plain UTF-8 without byte order marks, in which each
//! line ends with `\n`. [`LineReader`] follows the same rules for files that are too large for memory. [`CertificateFile`]
//! reads files with certificates. All comparisons of texts that may be written differently use [`folded`].
//! [`chunks`] spreads a long text over the values of an attribute.

mod certificates;
pub mod chunks;
mod decode;
mod der;
mod fold;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
mod lines;
mod lookalike;

pub use certificates::{CertificateFile, ParseCertificateError, authorities, holds_key, plain_pem};
pub use decode::{DecodeTextError, DecodedText, TextEncoding, decode, decode_as};
pub use fold::{
    folded, is_in_word, lowercased, named, same, transcribed, unaccented, unaccented_letters, visible,
};
pub use lines::{LineError, LineReader, RawLine, raw_line};
pub use lookalike::with_lookalike;

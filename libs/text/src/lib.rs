//! Reads texts from users, whatever editor, shell or spreadsheet wrote them.
//!
//! All files and standard input go through [`decode`] or a variant of it. It returns plain UTF-8 without byte order marks, in which each
//! line ends with `\n`. [`LineReader`] follows the same rules for files that are too large for memory.
//! All comparisons of texts that may be written differently use [`fold_case`].
//! [`chunks`] spreads a long text over the values of an attribute.

pub mod chunks;
mod decode;
mod fold;
#[cfg(any(test, fuzzing))]
#[doc(hidden)]
pub mod fuzzing;
mod lines;
mod lookalike;
mod pasted;

pub use decode::{
    DecodeTextError, TextEncoding, decode, decode_as, decode_commented, decode_lossy, decode_toml,
    decode_unchecked, is_misread_utf8,
};
pub use fold::{
    eq_folded, find_by_name, fold_accents, fold_case, fold_lowercase, is_word_char, lookalike_forms,
    strip_invisible, to_typed_form, transliterate, unaccented_chars,
};
pub use lines::{LineError, LineReader, RawLine, read_raw_line};
pub use lookalike::add_lookalike_hint;
pub use pasted::{
    read_pasted_link, read_pasted_name, split_pasted_list, split_pasted_values, strip_list_marker,
};

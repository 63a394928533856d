//! A response as pages show it: in groups, each with the words to read it aloud.

use crate::locale::Texts;
use passquorum_offline::code::ResponseCode;
use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
pub struct SpelledResponse {
    pub groups: Vec<SpelledGroup>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct SpelledGroup {
    pub letters: String,
    pub words: String,
}

impl SpelledResponse {
    pub fn new(response: ResponseCode, texts: &Texts) -> Self {
        let alphabet = texts.text("spelling-alphabet");
        let word = |character: char| {
            let index = character.to_digit(36).and_then(|value| value.checked_sub(10));
            let word = index.and_then(|index| alphabet.split_whitespace().nth(index as usize));
            word.map_or_else(|| character.to_string(), str::to_owned)
        };
        let group = |characters: &str| SpelledGroup {
            letters: characters.to_owned(),
            words: characters.chars().map(word).collect::<Vec<_>>().join(", "),
        };
        Self { groups: response.to_string().split('-').map(group).collect() }
    }

    /// As it is typed.
    pub fn code(&self) -> String {
        self.groups.iter().map(|group| group.letters.as_str()).collect::<Vec<_>>().join("-")
    }
}

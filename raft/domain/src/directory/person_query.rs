//! What a visitor types to find themselves among the users of a domain.

use super::NameError;

/// A search for a user by name or mail address.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PersonQuery {
    /// The user with this mail address.
    Mail(String),
    /// Users whose names start with these words.
    Names(Vec<String>),
}

impl PersonQuery {
    /// The most characters that are accepted.
    pub const MAX: usize = 100;
    /// The most words that are searched for.
    const MOST_WORDS: usize = 5;

    /// Accepts a mail address or names, with at least two letters or digits in all. Keeps the first five words.
    ///
    /// # Errors
    /// The text is too short, too long, or has a control character.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let text = text.trim();
        if text.chars().nth(Self::MAX).is_some() {
            return Err(NameError::TooLong { max: Self::MAX });
        }
        if text.chars().any(char::is_control) {
            return Err(NameError::BadCharacter);
        }
        if text.chars().filter(|c| c.is_alphanumeric()).count() < 2 {
            return Err(NameError::Empty);
        }
        if text.contains('@') {
            return Ok(Self::Mail(text.to_owned()));
        }
        Ok(Self::Names(text.split_whitespace().take(Self::MOST_WORDS).map(str::to_owned).collect()))
    }

    /// Whether it matches a user, for directories that have no search of their own.
    #[must_use]
    pub fn means(&self, display_name: &str, mail: Option<&str>) -> bool {
        match self {
            Self::Mail(wanted) => mail.is_some_and(|mail| mail.to_lowercase() == wanted.to_lowercase()),
            Self::Names(words) => words.iter().all(|word| {
                let mut names = display_name.split_whitespace();
                names.any(|name| name.to_lowercase().starts_with(&word.to_lowercase()))
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_takes_names_or_a_whole_address() {
        let query = |text| PersonQuery::parse(text).unwrap();
        let names = |words: &[&str]| PersonQuery::Names(words.iter().map(ToString::to_string).collect());
        assert_eq!(query(" Sam  Smi "), names(&["Sam", "Smi"]));
        assert_eq!(query("sam@corp.example"), PersonQuery::Mail("sam@corp.example".into()));
        assert_eq!(query("田中"), names(&["田中"]));
        for (bad, why) in
            [("", NameError::Empty), ("s *", NameError::Empty), ("sa\0m", NameError::BadCharacter)]
        {
            assert_eq!(PersonQuery::parse(bad), Err(why), "{bad:?}");
        }
        assert!(query("smi sam").means("Sam Smith", None) && !query("mith").means("Sam Smith", None));
        assert!(query("S@b.c").means("Sam", Some("s@B.c")) && !query("s@b").means("Sam", Some("s@b.c")));
    }
}

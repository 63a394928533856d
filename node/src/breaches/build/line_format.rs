//! What the lines of a list of passwords contain beside the password.

const SEPARATORS: [char; 4] = [':', ',', ';', '\t'];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LineFormat {
    Bare,
    /// `RANK,PASSWORD,COUNT`.
    BetweenNumbers,
    /// `PASSWORD:COUNT`, also with a comma, a semicolon or a tab.
    CountAfter,
    /// `COUNT PASSWORD` as `uniq -c` writes it, or `RANK,PASSWORD`.
    NumberBefore,
    /// `PASSWORD COUNT`. The whole line may be a password too.
    CountAfterSpace,
    /// `"PASSWORD"`, as PowerShell writes it.
    Quoted,
}

impl LineFormat {
    /// The form that most lines have, and what to tell the operator about it. A very short list may match by chance, so it counts as plain.
    pub(super) fn detect(lines: &[String]) -> (Self, Option<&'static str>) {
        let count =
            |format: Self| lines.iter().filter(|line| format.extract_password(line).is_some()).count();
        let is_majority = |format: &Self| lines.len() > 2 && count(*format) * 2 > lines.len();
        // The last one wins a tie.
        let formats = [Self::Quoted, Self::CountAfterSpace, Self::NumberBefore, Self::CountAfter];
        let best = formats.into_iter().max_by_key(|format| count(*format)).unwrap_or(Self::Bare);
        let format = [Self::BetweenNumbers, best].into_iter().find(is_majority).unwrap_or(Self::Bare);
        let note = match format {
            Self::Bare if count(best) * 5 > lines.len() => {
                "warning: many lines seem to have a count, but most do not, so each whole line was read as a password"
            }
            Self::Bare | Self::Quoted => return (format, None),
            Self::BetweenNumbers => "the numbers before and after the passwords were ignored",
            Self::CountAfter => "the counts after the passwords were ignored",
            Self::NumberBefore => "the numbers before the passwords were ignored",
            Self::CountAfterSpace => "each password was read both with and without the number after it",
        };
        (format, Some(note))
    }

    /// The password on a line, if the line has this form.
    pub(super) fn extract_password(self, line: &str) -> Option<&str> {
        let password = match self {
            Self::Bare => line,
            Self::BetweenNumbers => {
                Self::CountAfter.extract_password(strip_leading_number(line, &SEPARATORS)?)?
            }
            Self::CountAfter => strip_trailing_number(line, &SEPARATORS)?,
            Self::NumberBefore => strip_leading_number(line, &[' ', '\t'])
                .or_else(|| strip_leading_number(line, &SEPARATORS))?,
            Self::CountAfterSpace => strip_trailing_number(line, &[' '])?,
            Self::Quoted => {
                strip_quotes(line).filter(|inner| !inner.contains("\",\"") && !inner.contains("\";\""))?
            }
        };
        Some(password).filter(|password| !password.is_empty())
    }
}

/// Whether a password looks like a row of a table or an item of a list.
pub(super) fn has_extra_text(password: &str) -> bool {
    password.contains(SEPARATORS) || passquorum_text::strip_list_marker(password) != password
}

fn strip_trailing_number<'l>(line: &'l str, separators: &[char]) -> Option<&'l str> {
    let (password, number) = line.trim_end().rsplit_once(separators)?;
    is_number(number).then(|| strip_quotes(password).unwrap_or(password))
}

fn strip_leading_number<'l>(line: &'l str, separators: &[char]) -> Option<&'l str> {
    let (number, rest) = line.trim_start().split_once(separators)?;
    is_number(number).then(|| strip_quotes(rest).filter(|inner| !inner.contains('"')).unwrap_or(rest))
}

fn is_number(text: &str) -> bool {
    let text = strip_quotes(text.trim()).unwrap_or(text.trim());
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn strip_quotes(text: &str) -> Option<&str> {
    text.strip_circumfix('"', '"')
}

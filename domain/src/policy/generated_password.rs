//! Generated passwords: drawn from random bytes, easy to read aloud, and valid by the user's rules.

use crate::authentication::secret::Password;
use passquorum_rules::context::RuleContext;
use passquorum_rules::requirement::{CharacterKind, PasswordRequirement};
use zeroize::Zeroizing;

/// The number of random bytes for one password.
pub const RANDOM_BYTES: usize = 512;

/// How many groups of four characters a password has, unless the rules need more or allow fewer: about 71 bits.
const DEFAULT_GROUPS: usize = 4;

const UPPERCASE_CHARS: &[u8] = b"ABCDEFGHJKLMNPQRSTUVWXYZ";
const LOWERCASE_CHARS: &[u8] = b"abcdefghijkmnpqrstuvwxyz";
const DIGIT_CHARS: &[u8] = b"23456789";
const ALL_CHARS: &[u8] = b"ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnpqrstuvwxyz23456789";

/// Each group has a capital letter, a small one and a digit, and no characters that look alike. A separator stands
/// between the groups. So the password has every kind of character.
const GROUP_ALPHABETS: [&[u8]; 4] = [UPPERCASE_CHARS, LOWERCASE_CHARS, DIGIT_CHARS, ALL_CHARS];

/// The separators in order of preference. The last one is for rules that allow only letters and digits.
const SEPARATORS: [char; 4] = ['-', '.', '+', 'x'];

/// A password from these bytes. `None` if the rules refuse it, for example because it contains a name, or if
/// no password of this form can satisfy them.
#[must_use]
pub fn generate(
    random: &[u8; RANDOM_BYTES],
    requirements: &[PasswordRequirement],
    context: &RuleContext<'_>,
) -> Option<Password> {
    let mut min_len = 0;
    let mut max_len = u32::MAX;
    let mut required_char = None;
    for requirement in requirements {
        match requirement {
            PasswordRequirement::MinLength(min) => min_len = min_len.max(*min),
            PasswordRequirement::MaxLength(max) => max_len = max_len.min(*max),
            PasswordRequirement::MinOfKind { kind: CharacterKind::Listed(list), .. } => {
                required_char = list.chars().next()
            }
            _ => {}
        }
    }
    let with_separator = |characters: u32| (characters as usize).saturating_add(1);
    let groups = DEFAULT_GROUPS.max(with_separator(min_len).div_ceil(5)).min(with_separator(max_len) / 5);
    required_char.into_iter().chain(SEPARATORS).find_map(|separator| {
        let password = build_candidate(random, groups, separator)?;
        requirements
            .iter()
            .all(|requirement| requirement.is_met(password.expose(), context))
            .then_some(password)
    })
}

fn build_candidate(random: &[u8; RANDOM_BYTES], groups: usize, separator: char) -> Option<Password> {
    let mut text = Zeroizing::new(String::with_capacity(groups.saturating_mul(8)));
    let mut draws = random.as_chunks().0.iter().map(|pair| usize::from(u16::from_be_bytes(*pair)));
    for group in 0..groups {
        if group > 0 {
            text.push(separator);
        }
        for alphabet in GROUP_ALPHABETS {
            let character = alphabet.get(draws.next()?.checked_rem(alphabet.len())?)?;
            text.push(char::from(*character));
        }
    }
    Password::parse(text.as_str().to_owned()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_rules::context::AccountDetails;
    use passquorum_rules::words::WordLists;
    use proptest::prelude::*;

    fn default_rules(min: u32, max: u32) -> Vec<PasswordRequirement> {
        vec![
            PasswordRequirement::MinLength(min),
            PasswordRequirement::MaxLength(max),
            PasswordRequirement::Kinds(4),
            PasswordRequirement::NoNames,
        ]
    }

    fn made(
        bytes: &[u8; RANDOM_BYTES],
        account: &str,
        requirements: &[PasswordRequirement],
    ) -> Option<String> {
        let owner = AccountDetails { account: account.into(), ..AccountDetails::default() };
        let made = generate(bytes, requirements, &RuleContext::new(&owner, &WordLists::new()));
        made.map(|password| password.expose().to_owned())
    }

    fn bytes() -> impl Strategy<Value = [u8; RANDOM_BYTES]> {
        proptest::collection::vec(any::<u8>(), RANDOM_BYTES).prop_map(|bytes| bytes.try_into().unwrap())
    }

    #[test]
    fn a_name_in_it_and_rules_that_no_such_password_meets_give_none() {
        assert_eq!(
            made(&[0; RANDOM_BYTES], "alice", &default_rules(8, 64)).as_deref(),
            Some("Aa2A-Aa2A-Aa2A-Aa2A")
        );
        assert_eq!(made(&[0; RANDOM_BYTES], "aa2a", &default_rules(8, 64)), None);
        assert_eq!(made(&[0; RANDOM_BYTES], "alice", &default_rules(1, 3)), None);
    }

    #[test]
    fn the_separator_follows_the_characters_that_the_rules_require_or_refuse() {
        let with = |requirement| {
            made(&[0; RANDOM_BYTES], "alice", &[PasswordRequirement::MaxLength(9), requirement]).unwrap()
        };
        assert_eq!(
            with(PasswordRequirement::MinOfKind { kind: CharacterKind::Listed("!?".into()), min: 1 }),
            "Aa2A!Aa2A"
        );
        assert_eq!(
            with(PasswordRequirement::MaxOfKind { kind: CharacterKind::Listed("-".into()), max: 0 }),
            "Aa2A.Aa2A"
        );
        assert_eq!(with(PasswordRequirement::MaxOfKind { kind: CharacterKind::Other, max: 0 }), "Aa2AxAa2A");
    }

    proptest! {
        #[test]
        fn it_is_as_long_as_the_rules_ask_and_has_no_lookalikes(bytes in bytes(), min in 1_u32..=240, more in 9_u32..16) {
            let made = made(&bytes, "", &default_rules(min, min + more)).unwrap();
            prop_assert!((min..=min + more).contains(&u32::try_from(made.len()).unwrap()));
            prop_assert!(!made.contains(['0', 'O', '1', 'l', 'I', 'o']));
        }
    }
}

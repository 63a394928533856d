//! Collects warnings, so that one sentence names all places to which it applies.

const MAX_PLACES: usize = 5;

#[derive(Default)]
pub struct MergedWarnings(Vec<(String, Vec<String>)>);

impl MergedWarnings {
    /// `sentence` has no full stop. A place within one that is already named is left out.
    pub(super) fn add(&mut self, sentence: &str, place: &str) {
        let Some((_, places)) = self.0.iter_mut().find(|(known, _)| known == sentence) else {
            return self.0.push((sentence.to_owned(), vec![place.to_owned()]));
        };
        if !places.iter().any(|known| place == known || place.starts_with(&format!("{known}, "))) {
            places.push(place.to_owned());
        }
    }

    #[must_use]
    pub fn into_sentences(self) -> Vec<String> {
        let finish = |(sentence, mut places): (String, Vec<String>)| {
            places.retain(|place| !place.is_empty());
            if places.is_empty() {
                format!("{sentence}.")
            } else {
                format!("{sentence}: {}.", list_first(&places, MAX_PLACES, "; "))
            }
        };
        self.0.into_iter().map(finish).collect()
    }
}

/// The first items, and how many more there are.
pub(super) fn list_first<'i>(
    items: impl IntoIterator<Item = &'i String>,
    limit: usize,
    separator: &str,
) -> String {
    let mut items = items.into_iter();
    let shown = items.by_ref().take(limit).map(String::as_str).collect::<Vec<_>>().join(separator);
    match items.count() {
        0 => shown,
        count => format!("{shown} and {count} more"),
    }
}

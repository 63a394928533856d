//! The words in which a setting is declared. A rule gets the old and the new value of a field that has changed.

use super::Comparison;

pub(super) const OTHER_CAS: &str = "Other CAs are trusted";
pub(super) const OTHER_URL: &str = "Links and passkeys use another site URL";

/// A type whose fields all have their rules.
pub(super) trait Declared: PartialEq {
    fn compare(&self, next: &Self, comparison: &mut Comparison<'_>);
}

/// An element of a list.
pub(super) trait Item: PartialEq {
    /// Equal for the two versions of one element.
    fn key(&self) -> impl PartialEq;
    /// How a warning names it. Empty if it does not.
    fn label(&self) -> String;
}

/// Gives each field of a type its rules. A field that is left out does not compile.
macro_rules! declare {
    ($($type:ty { $($field:ident: $($rule:expr),+;)* })*) => {$(
        impl Declared for $type {
            fn compare(&self, _next: &Self, _comparison: &mut Comparison<'_>) {
                let Self { $($field: _),* } = self;
                $(if self.$field != _next.$field {
                    $($rule(&self.$field, &_next.$field, _comparison);)+
                })*
            }
        }
    )*};
}

/// The same for an enum of declared types. Its elements in a list are matched by their variant.
macro_rules! declare_variants {
    ($type:ty { $($variant:ident),* $(,)? }) => {
        impl Declared for $type {
            fn compare(&self, next: &Self, comparison: &mut Comparison<'_>) {
                match self {
                    $(Self::$variant(before) => if let Self::$variant(after) = next {
                        before.compare(after, comparison);
                    })*
                }
            }
        }
    };
}

/// Says how the elements of a list are matched and named.
macro_rules! items {
    ($($type:ty: |$item:ident| $key:expr, $label:expr;)*) => {$(
        impl Item for $type {
            fn key(&self) -> impl PartialEq {
                let $item = self;
                $key
            }

            fn label(&self) -> String {
                let $item = self;
                let _ = $item;
                $label.to_string()
            }
        }
    )*};
}

pub(super) use {declare, declare_variants, items};

impl<T: Declared> Declared for Box<T> {
    fn compare(&self, next: &Self, comparison: &mut Comparison<'_>) {
        T::compare(self, next, comparison);
    }
}

impl<T: Declared> Declared for Option<T> {
    fn compare(&self, next: &Self, comparison: &mut Comparison<'_>) {
        if let (Some(before), Some(after)) = (self, next) {
            before.compare(after, comparison);
        }
    }
}

impl<T: Declared + Item> Declared for Vec<T> {
    fn compare(&self, next: &Self, comparison: &mut Comparison<'_>) {
        for (before, after) in pair(self, next) {
            if let Some(after) = after.filter(|after| *after != before) {
                comparison.within(after.label(), |comparison| before.compare(after, comparison));
            }
        }
    }
}

/// Each element with its other version. Of several with one key, the unchanged ones are matched first.
pub(super) fn pair<'i, T: Item>(list: &'i [T], other: &'i [T]) -> Vec<(&'i T, Option<&'i T>)> {
    let mut unused: Vec<_> = other.iter().collect();
    let mut take = |is_match: &dyn Fn(&T) -> bool| {
        unused.iter().position(|candidate| is_match(candidate)).map(|index| unused.remove(index))
    };
    let mut pairs: Vec<_> = list.iter().map(|item| (item, take(&|candidate| candidate == item))).collect();
    for (item, found) in pairs.iter_mut().filter(|(_, found)| found.is_none()) {
        *found = take(&|candidate| candidate.key() == item.key());
    }
    pairs
}

/// The elements that the other list lacks.
pub(super) fn unmatched<'i, T: Item>(list: &'i [T], other: &'i [T]) -> impl Iterator<Item = &'i T> {
    pair(list, other).into_iter().filter(|(_, found)| found.is_none()).map(|(item, _)| item)
}

/// No change of it is harmful. Not for a type with fields, which are declared one by one.
pub(super) fn harmless<T>(_: &T, _: &T, _: &mut Comparison<'_>) {}

/// The comparisons of people and of ways in show what a change does.
pub(super) fn counted<T>(_: &T, _: &T, comparison: &mut Comparison<'_>) {
    comparison.affects_people = true;
}

pub(super) fn counted_if<T>(is_relevant: impl Fn(&T, &T) -> bool) -> impl Fn(&T, &T, &mut Comparison<'_>) {
    move |before, after, comparison| comparison.affects_people |= is_relevant(before, after)
}

/// Its own fields decide. An option or element that only one version has needs another rule.
pub(super) fn parts<T: Declared>(before: &T, after: &T, comparison: &mut Comparison<'_>) {
    before.compare(after, comparison);
}

pub(super) fn parts_of<T: Declared>(place: &'static str) -> impl Fn(&T, &T, &mut Comparison<'_>) {
    move |before, after, comparison| {
        comparison.within(place.to_owned(), |comparison| before.compare(after, comparison));
    }
}

pub(super) fn warn<T>(
    is_harmful: impl Fn(&T, &T) -> bool,
    sentence: &'static str,
) -> impl Fn(&T, &T, &mut Comparison<'_>) {
    move |before, after, comparison| {
        if is_harmful(before, after) {
            comparison.warn(sentence);
        }
    }
}

pub(super) fn warn_of_added<T: Item>(
    sentence: &'static str,
) -> impl Fn(&Vec<T>, &Vec<T>, &mut Comparison<'_>) {
    move |before, after, comparison| {
        unmatched(after, before).for_each(|item| comparison.warn_at(item.label(), sentence));
    }
}

/// The first elements of a list are its set-up.
pub(super) fn warn_of_further<T: Item>(
    sentence: &'static str,
) -> impl Fn(&Vec<T>, &Vec<T>, &mut Comparison<'_>) {
    move |before, after, comparison| {
        if !before.is_empty() {
            warn_of_added(sentence)(before, after, comparison);
        }
    }
}

pub(super) fn warn_of_removed<T: Item>(
    sentence: &'static str,
) -> impl Fn(&Vec<T>, &Vec<T>, &mut Comparison<'_>) {
    move |before, after, comparison| warn_of_added(sentence)(after, before, comparison)
}

pub(super) fn changed<T>(_: &T, _: &T) -> bool {
    true
}

/// True is higher than false, and a value higher than none.
pub(super) fn higher<T: PartialOrd>(before: &T, after: &T) -> bool {
    after > before
}

pub(super) fn lower<T: PartialOrd>(before: &T, after: &T) -> bool {
    after < before
}

pub(super) fn turned_on(_: &bool, after: &bool) -> bool {
    *after
}

pub(super) fn turned_off(before: &bool, _: &bool) -> bool {
    *before
}

/// For a limit whose absence allows everything.
pub(super) fn limit_raised<T: PartialOrd>(before: &Option<T>, after: &Option<T>) -> bool {
    before.is_some() && (after.is_none() || after > before)
}

pub(super) fn is_set<T>(_: &Option<T>, after: &Option<T>) -> bool {
    after.is_some()
}

pub(super) fn newly_set<T>(before: &Option<T>, _: &Option<T>) -> bool {
    before.is_none()
}

pub(super) fn unset<T>(_: &Option<T>, after: &Option<T>) -> bool {
    after.is_none()
}

pub(super) fn gains<C, T: PartialEq>(before: &C, after: &C) -> bool
where
    for<'c> &'c C: IntoIterator<Item = &'c T>,
{
    after.into_iter().any(|item| before.into_iter().all(|old| old != item))
}

pub(super) fn loses<C, T: PartialEq>(before: &C, after: &C) -> bool
where
    for<'c> &'c C: IntoIterator<Item = &'c T>,
{
    gains(after, before)
}

/// For a list that allows everything while it is empty.
pub(super) fn widened<C, T: PartialEq>(before: &C, after: &C) -> bool
where
    for<'c> &'c C: IntoIterator<Item = &'c T>,
{
    before.into_iter().next().is_some() && (after.into_iter().next().is_none() || gains(before, after))
}

pub(super) fn rearranged<L: AsRef<[T]>, T: Item>(before: &L, after: &L) -> bool {
    before.as_ref().iter().map(Item::key).ne(after.as_ref().iter().map(Item::key))
}

/// For PEM certificates. Without any, the host's are trusted.
pub(super) fn trusts_more<T: AsRef<str>>(before: &T, after: &T) -> bool {
    let [before, after] = [before, after].map(|pem| pem.as_ref().split_whitespace().collect::<String>());
    after.is_empty() || after.split_inclusive("-----ENDCERTIFICATE-----").any(|one| !before.contains(one))
}

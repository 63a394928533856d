//! Boxes to tick for a list whose possible entries depend on the configuration, such as factors.

use super::fields::FormReader;
use super::inputs::EditInput;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::settings::Setting;
use std::fmt::Display;
use std::str::FromStr;

/// A box for each option, which is a value and its label.
pub(crate) fn inputs<T: Display + PartialEq>(
    prefix: &str,
    setting: &Setting,
    options: impl IntoIterator<Item = (T, String)>,
    selected: &[T],
) -> Vec<EditInput> {
    let input = |(index, (value, label)): (usize, (T, String))| {
        let name = format!("{prefix}.{}.{value}", setting.field);
        let hint = if index == 0 { setting.hint } else { "" };
        EditInput::checkbox(name, &format!("{}: {label}", setting.label), hint, selected.contains(&value))
    };
    options.into_iter().enumerate().map(input).collect()
}

/// Reads [`inputs`] back. The present entries keep their order, and new ones follow.
pub(crate) fn read<T: FromStr + PartialEq>(
    fields: &FormReader,
    prefix: &str,
    setting: &Setting,
    current: &[T],
) -> Vec<T> {
    let checked = fields.checked_with_prefix(&format!("{prefix}.{}.", setting.field));
    let mut selected: Vec<T> = checked.iter().filter_map(|value| value.parse().ok()).collect();
    selected.sort_by_key(|value| current.iter().position(|item| item == value).unwrap_or(usize::MAX));
    selected
}

/// The factors that are set up, and those that are chosen anyway, each with its label.
pub(crate) fn factor_options<'f>(
    settings: &FactorSettings,
    selected: impl IntoIterator<Item = &'f Factor>,
) -> Vec<(Factor, String)> {
    let mut all: Vec<_> =
        settings.available_factors().into_iter().map(|item| (item.clone(), settings.label(&item))).collect();
    for factor in selected {
        if all.iter().all(|(existing, _)| existing != factor) {
            all.push((factor.clone(), format!("{factor}, which is not set up")));
        }
    }
    all
}

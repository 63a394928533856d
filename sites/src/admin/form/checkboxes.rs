//! Boxes to tick for a list whose possible entries depend on the configuration, such as factors.

use super::fields::FormReader;
use super::inputs::EditInput;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::Factor;
use passquorum_sites_engine::configuration::settings::Setting;
use std::fmt::Display;
use std::str::FromStr;

/// A box for each option, which is a value and its label.
pub(crate) fn inputs<T: Display + PartialEq>(
    at: &str,
    setting: &Setting,
    options: impl IntoIterator<Item = (T, String)>,
    chosen: &[T],
) -> Vec<EditInput> {
    let input = |(place, (value, label)): (usize, (T, String))| {
        let name = format!("{at}.{}.{value}", setting.field);
        let hint = if place == 0 { setting.hint } else { "" };
        EditInput::check(name, &format!("{}: {label}", setting.label), hint, chosen.contains(&value))
    };
    options.into_iter().enumerate().map(input).collect()
}

/// Reads [`inputs`] back. The present entries keep their order, and new ones follow.
pub(crate) fn read<T: FromStr + PartialEq>(
    fields: &FormReader,
    at: &str,
    setting: &Setting,
    present: &[T],
) -> Vec<T> {
    let ticked = fields.ticked(&format!("{at}.{}.", setting.field));
    let mut chosen: Vec<T> = ticked.iter().filter_map(|value| value.parse().ok()).collect();
    chosen.sort_by_key(|value| present.iter().position(|one| one == value).unwrap_or(usize::MAX));
    chosen
}

/// The factors that are set up, and those that are chosen anyway, each with its label.
pub(crate) fn factors<'f>(
    settings: &FactorSettings,
    chosen: impl IntoIterator<Item = &'f Factor>,
) -> Vec<(Factor, String)> {
    let mut all: Vec<_> =
        settings.available().into_iter().map(|one| (one.clone(), settings.label(&one))).collect();
    for factor in chosen {
        if all.iter().all(|(known, _)| known != factor) {
            all.push((factor.clone(), format!("{factor}, which is not set up")));
        }
    }
    all
}

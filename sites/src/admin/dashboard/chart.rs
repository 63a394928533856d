//! The geometry of the dashboard's charts. Each has one series, so no reader has to tell colours apart. Words and numbers stay outside
//! the SVG, where they keep their size on any screen.

use passquorum_reports::Day;

/// A chart's units: it is this high, and each day is a tenth of that wide.
pub(super) const CHART_HEIGHT: u64 = 100;

/// Columns, one for each day.
pub(super) struct ColumnChart {
    pub(super) title: &'static str,
    pub(super) values: Vec<(Day, u64)>,
    /// A value that a line across the chart marks.
    limit: Option<u64>,
}

pub(super) struct ChartColumn {
    pub(super) x: usize,
    pub(super) y: u64,
    pub(super) height: u64,
    pub(super) day: Day,
    pub(super) value: u64,
}

impl ColumnChart {
    pub(super) fn new(title: &'static str, values: Vec<(Day, u64)>, limit: Option<u64>) -> Self {
        Self { title, values, limit }
    }

    pub(super) fn width(&self) -> usize {
        self.values.len() * 10
    }

    pub(super) fn total(&self) -> u64 {
        self.values.iter().map(|(_, value)| value).sum()
    }

    pub(super) fn max_value(&self) -> u64 {
        self.values.iter().map(|(_, value)| *value).max().unwrap_or_default()
    }

    pub(super) fn period(&self) -> String {
        let ends = self.values.first().zip(self.values.last());
        ends.map(|((first, _), (last, _))| format!("{first} to {last}")).unwrap_or_default()
    }

    /// Rounds up, so that a single event shows beside thousands.
    fn height(&self, value: u64) -> u64 {
        let top = self.max_value().max(self.limit.unwrap_or_default()).max(1);
        u64::try_from((u128::from(value) * u128::from(CHART_HEIGHT)).div_ceil(u128::from(top)))
            .unwrap_or(CHART_HEIGHT)
    }

    pub(super) fn columns(&self) -> Vec<ChartColumn> {
        let column = |(index, (day, value)): (usize, &(Day, u64))| {
            let height = self.height(*value);
            ChartColumn { x: index * 10 + 1, y: CHART_HEIGHT - height, height, day: *day, value: *value }
        };
        self.values.iter().enumerate().map(column).filter(|column| column.value > 0).collect()
    }

    pub(super) fn limit_y(&self) -> Option<u64> {
        self.limit.map(|limit| CHART_HEIGHT - self.height(limit))
    }
}

/// A part of the served users.
pub(super) struct UserShare {
    pub(super) label: String,
    pub(super) users: u64,
    /// Rounded down, so that 100 means everybody.
    pub(super) percent: u64,
}

impl UserShare {
    pub(super) fn new(label: impl ToString, users: u64, total: u64) -> Self {
        let percent = users.saturating_mul(100).checked_div(total).unwrap_or_default().min(100);
        Self { label: label.to_string(), users, percent }
    }
}

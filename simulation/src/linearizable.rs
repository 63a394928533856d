//! Checks whether a history is linearizable: whether one order of its operations respects real time and explains all answers. This is
//! Wing and Gong's search with Lowe's cache of configurations. Each label is checked alone, since linearizability is a local property.
//!
//! Four rules keep the search small without losing a solution:
//! - An operation with an unknown outcome is placed only directly before one that is impossible without it. Anywhere else it could be moved
//!   later, or its effect is overwritten unseen and it can be left out.
//! - Of several equal unknown operations only the first is tried.
//! - An operation that is possible now and changes nothing is placed at once.
//! - Revisions only grow, so an order is given up when it has passed a revision that a remaining operation needs.

use crate::history::ClientOperation;
use crate::model::{LabelModel, ModelStep};
use std::collections::{BTreeMap, BTreeSet, HashSet};

/// After this many configurations of one label the search gives up.
const MAX_CONFIGURATIONS: usize = 4_000_000;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LinearizabilityError {
    /// No order explains the answers.
    #[error(
        "label {key:?} is not linearizable: {placed} of {total} operations can be placed, then none of {stuck:?}"
    )]
    NotLinearizable {
        key: String,
        /// The most operations that fit into one order.
        placed: usize,
        /// The number of operations with a known outcome.
        total: usize,
        /// The candidates for the next place, none of which fits. They are positions in the history.
        stuck: Vec<usize>,
    },
    /// The search gave up.
    #[error(
        "label {key:?}: no verdict after {MAX_CONFIGURATIONS} configurations; use more labels or fewer clients"
    )]
    Undecided { key: String },
}

/// Checks a history. All labels must be absent at its start.
pub fn check(history: &[ClientOperation]) -> Result<(), LinearizabilityError> {
    let mut labels: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (position, operation) in history.iter().enumerate() {
        labels.entry(operation.op.key()).or_default().push(position);
    }
    labels.into_iter().try_for_each(|(key, positions)| LinearizationSearch::new(history, &positions).run(key))
}

/// An operation in the form that the search needs.
struct TimedStep {
    position: usize,
    invoked: u64,
    /// The maximum for an unknown outcome.
    returned: u64,
    step: ModelStep,
}

struct LinearizationSearch {
    /// Operations with a known outcome, in the order of invocation.
    certain: Vec<TimedStep>,
    /// Operations with an unknown outcome, in the order of invocation.
    unknown: Vec<TimedStep>,
    /// For each certain operation, the earliest deadline from it to the end of the list.
    deadlines: Vec<u64>,
    /// The value of each revision that appears in an answer.
    values: BTreeMap<u64, u32>,
    seen: HashSet<SearchConfiguration>,
}

/// Unknown operations, by their index in the list.
type UsedOperations = BTreeSet<usize>;

/// An order that the search has built so far.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
struct SearchConfiguration {
    /// The first certain operation that is not placed yet.
    next: usize,
    /// The placed certain operations behind `next`.
    ahead: BTreeSet<usize>,
    /// The placed unknown operations.
    used: UsedOperations,
    label: LabelModel,
}

impl LinearizationSearch {
    fn new(history: &[ClientOperation], positions: &[usize]) -> Self {
        let mut numbers: BTreeMap<String, u32> = BTreeMap::new();
        let mut number = |value: &str| {
            let next = u32::try_from(numbers.len()).unwrap_or(u32::MAX);
            *numbers.entry(value.to_owned()).or_insert(next)
        };
        let operations = positions.iter().filter_map(|position| Some((*position, history.get(*position)?)));
        let mut all: Vec<TimedStep> = operations
            .filter_map(|(position, operation)| {
                let step = ModelStep::of(operation, &mut number)?;
                let invoked = operation.invoked;
                let returned = operation.returned.unwrap_or(u64::MAX);
                Some(TimedStep { position, invoked, returned, step })
            })
            .collect();
        all.sort_by_key(|placed| placed.invoked);
        let (unknown, certain): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|placed| placed.step.is_unknown());
        let mut earliest = u64::MAX;
        let from_the_end = certain.iter().rev().map(|placed| {
            earliest = earliest.min(placed.step.deadline());
            earliest
        });
        let mut deadlines: Vec<u64> = from_the_end.collect();
        deadlines.reverse();
        let values = certain.iter().filter_map(|placed| placed.step.tells()).collect();
        Self { certain, unknown, deadlines, values, seen: HashSet::new() }
    }

    fn run(mut self, key: &str) -> Result<(), LinearizabilityError> {
        let total = self.certain.len();
        let mut stack = vec![SearchConfiguration::default()];
        let mut best = (0, Vec::new());
        while let Some(now) = stack.pop() {
            let placed = now.next + now.ahead.len();
            if placed == total {
                return Ok(());
            }
            let candidates = self.candidates(&now);
            if placed >= best.0 {
                let of = |index: &usize| self.certain.get(*index).map(|candidate| candidate.position);
                best = (placed, candidates.iter().filter_map(of).collect());
            }
            let first = candidates.first().and_then(|index| self.certain.get(*index));
            let first_return = first.map_or(u64::MAX, |operation| operation.returned);
            let idle = candidates.iter().find(|index| self.is_idle(**index, now.label)).copied();
            let choices = idle.map_or(candidates, |index| vec![index]);
            // The first candidate goes onto the stack last, so that it is tried first.
            for index in choices.into_iter().rev() {
                let Some(operation) = self.certain.get(index) else { continue };
                for (label, used) in
                    self.linearize_step(operation.step, now.label, &now.used, &[], first_return)
                {
                    if self.is_too_late(&now, index, label) {
                        continue;
                    }
                    let next = now.with(index, &used, label);
                    if self.seen.insert(next.clone()) {
                        stack.push(next);
                    }
                }
            }
            if self.seen.len() > MAX_CONFIGURATIONS {
                return Err(LinearizabilityError::Undecided { key: key.to_owned() });
            }
        }
        Err(LinearizabilityError::NotLinearizable {
            key: key.to_owned(),
            placed: best.0,
            total,
            stuck: best.1,
        })
    }

    /// The certain operations that may come next, ordered by their return. These are the ones that were invoked before any other remaining
    /// operation returned.
    fn candidates(&self, now: &SearchConfiguration) -> Vec<usize> {
        let mut candidates = Vec::new();
        let mut first_return = u64::MAX;
        for (index, operation) in self.certain.iter().enumerate().skip(now.next) {
            if operation.invoked > first_return {
                break;
            }
            if !now.ahead.contains(&index) {
                first_return = first_return.min(operation.returned);
                candidates.push((operation.returned, index));
            }
        }
        candidates.sort_unstable();
        candidates.into_iter().map(|(_, index)| index).collect()
    }

    fn is_idle(&self, index: usize, label: LabelModel) -> bool {
        self.certain.get(index).is_some_and(|operation| label.after(operation.step) == Some(label))
    }

    /// Whether placing this operation raises the revision above what another remaining operation needs.
    fn is_too_late(&self, now: &SearchConfiguration, placed: usize, label: LabelModel) -> bool {
        let floor = label.floor();
        let beyond = now.ahead.last().map_or(now.next, |last| last + 1).max(placed + 1);
        if self.deadlines.get(beyond).is_some_and(|deadline| floor > *deadline) {
            return true;
        }
        let mut between = self.certain.iter().enumerate().take(beyond).skip(now.next);
        between.any(|(at, left)| at != placed && floor > left.step.deadline() && !now.ahead.contains(&at))
    }

    /// All ways to place a step next. If it is impossible alone, unused unknown operations that make it possible come before it. They
    /// must have been invoked before any remaining certain operation returned.
    fn linearize_step(
        &self,
        step: ModelStep,
        label: LabelModel,
        used: &UsedOperations,
        also_used: &[usize],
        first_return: u64,
    ) -> Vec<(LabelModel, Vec<usize>)> {
        if let Some(after) = label.after(step) {
            return vec![(after, also_used.to_vec())];
        }
        let mut ways = Vec::new();
        let mut equals: Vec<ModelStep> = Vec::new();
        for (at, unknown) in self.unknown.iter().enumerate() {
            if unknown.invoked > first_return {
                break;
            }
            let value = step.needs().and_then(|revision| self.values.get(&revision));
            let helps = value.is_none_or(|value| unknown.step.writes() == Some(*value))
                && unknown.step.makes_possible(step)
                && !used.contains(&at)
                && !also_used.contains(&at);
            if !helps || equals.contains(&unknown.step) {
                continue;
            }
            equals.push(unknown.step);
            let also_used = [also_used, &[at]].concat();
            let before = self.linearize_step(unknown.step, label, used, &also_used, first_return);
            ways.extend(before.into_iter().filter_map(|(label, used)| Some((label.after(step)?, used))));
        }
        ways
    }
}

impl SearchConfiguration {
    fn with(&self, index: usize, used: &[usize], label: LabelModel) -> Self {
        let mut next = Self { label, ..self.clone() };
        next.used.extend(used);
        next.ahead.insert(index);
        while next.ahead.remove(&next.next) {
            next.next += 1;
        }
        next
    }
}

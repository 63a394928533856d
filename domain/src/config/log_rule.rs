//! How much each part of each node logs. These rules are in the replicated configuration, so they take effect at
//! run time, for one node or for all.
//!
//! A rule is written `[NODE:][COMPONENT=]LEVEL`: `debug`, `raft=trace`, `3:sites=debug`. The last rule that matches
//! a component of a node counts. Where none matches, the node's own settings hold.

use crate::types::ids::NodeId;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// How much is written; each level includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogLevel {
    /// What failed.
    Error,
    /// What may fail next.
    Warn,
    /// What an operator wants to know.
    Info,
    /// What helps to find a fault.
    Debug,
    Trace,
}

impl LogLevel {
    pub const ALL: [Self; 5] = [Self::Error, Self::Warn, Self::Info, Self::Debug, Self::Trace];

    /// The level in its written form.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warn => "warn",
            Self::Info => "info",
            Self::Debug => "debug",
            Self::Trace => "trace",
        }
    }
}

/// A part of a node that writes a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogComponent {
    /// The node itself: start, stop, listeners, keys.
    Node,
    /// Consensus and the connections between nodes.
    Raft,
    /// The consensus library.
    Openraft,
    /// The disk.
    Storage,
    /// Domain controllers and the mirror.
    Directory,
    /// Sites, API and workflows.
    Sites,
}

impl LogComponent {
    pub const ALL: [Self; 6] =
        [Self::Node, Self::Raft, Self::Openraft, Self::Storage, Self::Directory, Self::Sites];

    /// The component in its written form.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Raft => "raft",
            Self::Openraft => "openraft",
            Self::Storage => "storage",
            Self::Directory => "directory",
            Self::Sites => "sites",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct LogRule {
    /// The node, or every node.
    pub node: Option<NodeId>,
    /// `None` matches every component except openraft, which must be named.
    pub component: Option<LogComponent>,
    pub level: LogLevel,
}

impl LogRule {
    fn matches(&self, node: NodeId, component: LogComponent) -> bool {
        let component_matches =
            self.component.map_or(component != LogComponent::Openraft, |target| target == component);
        self.node.is_none_or(|target| target == node) && component_matches
    }
}

/// The level of the last rule that matches this node and component.
#[must_use]
pub fn effective_level(rules: &[LogRule], node: NodeId, component: LogComponent) -> Option<LogLevel> {
    rules.iter().rev().find(|rule| rule.matches(node, component)).map(|rule| rule.level)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "use [NODE:][COMPONENT=]LEVEL, such as debug, raft=trace or 3:sites=debug for node number 3; components are node, raft, openraft, \
     storage, directory and sites, levels error, warn, info, debug and trace"
)]
pub struct ParseLogRuleError;

impl fmt::Display for LogRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(node) = self.node {
            write!(f, "{node}:")?;
        }
        if let Some(component) = self.component {
            write!(f, "{}=", component.as_str())?;
        }
        f.write_str(self.level.as_str())
    }
}

impl FromStr for LogRule {
    type Err = ParseLogRuleError;

    fn from_str(text: &str) -> Result<Self, ParseLogRuleError> {
        let (node, rest) = match text.split_once(':') {
            Some((node, rest)) => (Some(NodeId(node.parse().map_err(|_| ParseLogRuleError)?)), rest),
            None => (None, text),
        };
        let (component, level) = match rest.split_once('=') {
            Some((name, level)) => {
                let component = LogComponent::ALL.into_iter().find(|component| component.as_str() == name);
                (Some(component.ok_or(ParseLogRuleError)?), level)
            }
            None => (None, rest),
        };
        let level = LogLevel::ALL
            .into_iter()
            .find(|candidate| candidate.as_str() == level)
            .ok_or(ParseLogRuleError)?;
        Ok(Self { node, component, level })
    }
}

impl From<LogRule> for String {
    fn from(rule: LogRule) -> Self {
        rule.to_string()
    }
}

impl TryFrom<String> for LogRule {
    type Error = ParseLogRuleError;

    fn try_from(text: String) -> Result<Self, ParseLogRuleError> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(texts: &[&str]) -> Vec<LogRule> {
        texts.iter().map(|text| text.parse().unwrap()).collect()
    }

    #[test]
    fn a_rule_reads_back_as_it_is_written() {
        for text in ["debug", "raft=trace", "3:sites=debug", "12:error", "openraft=info"] {
            assert_eq!(text.parse::<LogRule>().unwrap().to_string(), text);
        }
        for bad in [
            "",
            "loud",
            "raft",
            "raft=",
            "=debug",
            "x:debug",
            ":debug",
            "raft=debug=info",
            "1:2:debug",
            "Debug",
        ] {
            assert_eq!(bad.parse::<LogRule>(), Err(ParseLogRuleError), "{bad}");
        }
    }

    #[test]
    fn the_last_rule_that_fits_counts() {
        let rules = rules(&["warn", "raft=debug", "2:trace", "2:raft=info"]);
        let of = |node, component| effective_level(&rules, NodeId(node), component);
        assert_eq!(of(1, LogComponent::Sites), Some(LogLevel::Warn));
        assert_eq!(of(1, LogComponent::Raft), Some(LogLevel::Debug));
        assert_eq!(of(2, LogComponent::Sites), Some(LogLevel::Trace));
        assert_eq!(of(2, LogComponent::Raft), Some(LogLevel::Info));
        assert_eq!(of(2, LogComponent::Openraft), None, "the library is as loud as it is told by name");
        assert_eq!(effective_level(&[], NodeId(1), LogComponent::Node), None);
    }
}

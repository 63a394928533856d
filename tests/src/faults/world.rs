//! What a fault works with: a realm under load, its leader, the fault's duration and notes for the report.
#![allow(clippy::indexing_slicing, reason = "indexing a JSON value by a name gives null, it does not panic")]

use std::time::{Duration, Instant};

use serde_json::Value;

use super::api::Api;
use super::nodes::{self, Nodes};
use crate::rig::RigError;
use crate::wait;

const LONG: Duration = Duration::from_secs(60);

/// A realm under load.
#[derive(Debug)]
pub struct World {
    /// Its nodes and their network.
    pub nodes: Nodes,
    /// A client of its API.
    pub api: Api,
    /// The total duration of the fault.
    pub length: Duration,
    /// Observations that do not fail the trial.
    pub notes: Vec<String>,
    /// Findings that fail the trial.
    pub problems: Vec<String>,
}

impl World {
    /// Adds a note for the report.
    pub fn note(&mut self, text: impl Into<String>) {
        self.notes.push(text.into());
    }

    /// Adds a finding for the report, which fails the trial.
    pub fn problem(&mut self, text: impl Into<String>) {
        self.problems.push(text.into());
    }

    /// The place of the node that leads with a quorum behind it; waits until there is one.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when there is none within a minute.
    pub async fn leader(&self) -> Result<u64, RigError> {
        Ok(wait::until("a leader has a quorum", LONG, || async { self.leader_now().await }).await?)
    }

    /// Waits until a node other than the one at `than` leads, and returns its place.
    ///
    /// # Errors
    /// As [`World::leader`].
    pub async fn next_leader(&self, than: u64) -> Result<u64, RigError> {
        let next = || async { self.leader_now().await.filter(|leader| *leader != than) };
        Ok(wait::until("another node leads with a quorum", LONG, next).await?)
    }

    async fn leader_now(&self) -> Option<u64> {
        let mut best: Option<(u64, u64)> = None;
        for slot in self.nodes.slots() {
            let Some(status) = self.api.status(slot).await else { continue };
            let term = status["term"].as_u64().unwrap_or(0);
            let leader = leader_slot(&status);
            if let Some(leader) =
                leader.filter(|_| status["quorum"] == true && best.is_none_or(|(known, _)| term > known))
            {
                best = Some((term, leader));
            }
        }
        best.map(|(_, slot)| slot)
    }

    /// Every other place.
    pub fn others(&self, slot: u64) -> Vec<u64> {
        self.nodes.slots().into_iter().filter(|other| *other != slot).collect()
    }

    /// The places of the leader and of a follower, from one lookup. With two lookups, the follower could have become
    /// the leader in between.
    ///
    /// # Errors
    /// As [`World::leader`].
    pub async fn leader_and_follower(&self) -> Result<(u64, u64), RigError> {
        let leader = self.leader().await?;
        let first = self.others(leader).first().copied();
        let alone = || RigError::Contract { who: "the realm", answer: "it has one node".to_owned() };
        Ok((leader, first.ok_or_else(alone)?))
    }

    /// The places of the largest minority without the leader.
    ///
    /// # Errors
    /// As [`World::leader`].
    pub async fn minority(&self) -> Result<Vec<u64>, RigError> {
        let leader = self.leader().await?;
        let max_minority = (self.nodes.slots().len() - 1) / 2;
        Ok(self.others(leader).into_iter().take(max_minority).collect())
    }

    /// Waits for the duration of the fault.
    pub async fn last(&self) {
        wait::last(self.length).await;
    }

    /// Waits until a started node is ready or has ended. Returns whether it is ready.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when it is neither within a minute.
    pub async fn serves_or_ended(&mut self, slot: u64) -> Result<bool, RigError> {
        let cluster = &mut self.nodes.cluster;
        let api = &self.api;
        let serves = wait::until("the node is ready or ends", LONG, || {
            let running = cluster.is_running(slot);
            async move { if running { api.is_ready(slot).await.then_some(true) } else { Some(false) } }
        })
        .await?;
        if !serves {
            cluster.ended(slot).await?;
        }
        Ok(serves)
    }

    /// Waits until the process of a node has ended by itself.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when it has not within this time.
    pub async fn ends(&mut self, slot: u64, within: Duration) -> Result<(), RigError> {
        let cluster = &mut self.nodes.cluster;
        wait::until(&format!("the node at place {slot} ends"), within, || {
            let ended = !cluster.is_running(slot);
            async move { ended.then_some(()) }
        })
        .await?;
        cluster.ended(slot).await
    }

    /// Waits until every node is ready. A node whose process has ended never will be.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when they are not within a minute, [`RigError::Contract`] when a process has ended.
    pub async fn all_ready(&mut self) -> Result<(), RigError> {
        let deadline = Instant::now() + LONG;
        for slot in self.nodes.slots() {
            let cluster = &mut self.nodes.cluster;
            let api = &self.api;
            let what = format!("the node at place {slot} is ready, and those before it");
            let left = deadline.saturating_duration_since(Instant::now());
            let serves = wait::until(&what, left, || {
                let running = cluster.is_running(slot);
                async move { if running { api.is_ready(slot).await.then_some(true) } else { Some(false) } }
            })
            .await?;
            if !serves {
                let answer = format!("the node at place {slot} has ended: see node-{slot}.log");
                return Err(RigError::Contract { who: "passquorum", answer });
            }
        }
        Ok(())
    }

    /// The highest term that a node knows.
    pub async fn term(&self) -> u64 {
        let mut term = 0;
        for slot in self.nodes.slots() {
            let status = self.api.status(slot).await.unwrap_or_default();
            term = term.max(status["term"].as_u64().unwrap_or(0));
        }
        term
    }

    /// Waits until all nodes are voters, know the same leader and have applied the same entries.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when they do not within a minute.
    pub async fn all_equal(&self) -> Result<(), RigError> {
        let equal = || async {
            let mut views = Vec::new();
            for slot in self.nodes.slots() {
                views.push(view(&self.api.status(slot).await?)?);
            }
            (views.iter().all(|view| Some(view) == views.first())).then_some(())
        };
        Ok(wait::until("all nodes vote and have applied the same", LONG, equal).await?)
    }

    /// Waits until every node has compared the digest of its whole applied state with the majority's, and found them
    /// equal.
    ///
    /// # Errors
    /// [`RigError::Elapsed`] when they have not within a minute.
    pub async fn all_compared(&self) -> Result<(), RigError> {
        let deadline = Instant::now() + LONG;
        for slot in self.nodes.slots() {
            let what = format!(
                "the node at place {slot} has compared its state with the others', as those before it"
            );
            let left = deadline.saturating_duration_since(Instant::now());
            wait::until(&what, left, || async {
                let status = self.api.status(slot).await?;
                let (_, _, applied) = view(&status)?;
                (status["checked"].as_u64()? >= applied).then_some(())
            })
            .await?;
        }
        Ok(())
    }
}

/// The place of the leader in a status.
fn leader_slot(status: &Value) -> Option<u64> {
    let leader = status["leader"].as_u64()?;
    let members = status["members"].as_array()?;
    let name = members.iter().find(|member| member["id"] == leader)?["name"].as_str()?;
    (1..=9).find(|slot| nodes::name(*slot) == name)
}

/// What all nodes must agree on: leader, voters, and the last entry applied by the node that answers.
fn view(status: &Value) -> Option<(u64, Vec<u64>, u64)> {
    let members = status["members"].as_array()?;
    let own = members.iter().find(|member| member["id"] == status["node"])?;
    let mut voters = Vec::new();
    for member in members {
        (member["role"] == "voter").then_some(())?;
        voters.push(member["id"].as_u64()?);
    }
    Some((status["leader"].as_u64()?, voters, own["applied"].as_u64()?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn status() -> Value {
        json!({ "node": 2, "leader": 4, "members": [
            { "id": 2, "name": "node-2", "role": "voter", "applied": 7 },
            { "id": 4, "name": "node-1", "role": "voter", "applied": 9 },
        ]})
    }

    #[test]
    fn leader_index_comes_from_name_not_id() {
        assert_eq!(leader_slot(&status()), Some(1));
    }

    #[test]
    fn a_view_counts_what_the_answering_node_has_applied_and_needs_all_to_vote() {
        assert_eq!(view(&status()), Some((4, vec![2, 4], 7)));
        let mut learner = status();
        learner["members"][1]["role"] = json!("learner");
        assert_eq!(view(&learner), None);
    }
}

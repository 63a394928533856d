//! Keeps the signed rules in their container.

use passquorum_domain::ports::{ContainerError, Fence, StorageContainer};
use passquorum_domain::types::blob::Blob;
use passquorum_rules::controller::published::{PublishedRules, RuleSet};

pub(super) trait RulesSigner: Sync {
    fn sign(&self, text: &str) -> Result<Vec<u8>, String>;

    fn verify(&self, text: &str, signature: &[u8]) -> bool;
}

/// The error with its remedy.
pub(super) fn describe_error(error: ContainerError) -> String {
    match error {
        ContainerError::Stale { .. } => format!(
            "{error}. If this lasts, as after a restore, delete the object: the leader creates it again"
        ),
        error => error.to_string(),
    }
}

/// Writes the rules unless the container has them. Once in each term it writes all the same, so that the fence keeps
/// former leaders out. A new document is issued no earlier than `earliest`, and later than the one that it replaces.
pub(super) async fn publish(
    container: &dyn StorageContainer,
    fence: Fence,
    rules: &RuleSet,
    earliest: u64,
    signer: &dyn RulesSigner,
) -> Result<PublishedRules, String> {
    let stored = container.read().await.map_err(describe_error)?;
    let stored_fence = stored.as_ref().map(|stored| stored.fence);
    let is_signed = |text: &str, signature: &[u8]| signer.verify(text, signature);
    let current = stored
        .and_then(|stored| PublishedRules::verify_and_parse(stored.document.as_bytes(), is_signed).ok());
    let issued = earliest.max(current.as_ref().map_or(0, |current| current.issued.saturating_add(1)));
    if let Some(current) = current.filter(|current| {
        current.rules == *rules && stored_fence.is_some_and(|stored_fence| stored_fence.term == fence.term)
    }) {
        return Ok(current);
    }
    let document = rules.to_signed_document(issued, |text| signer.sign(text))?;
    container
        .compare_and_swap(stored_fence, fence, &Blob::from(document.into_bytes()))
        .await
        .map_err(describe_error)?;
    let version = rules.version();
    tracing::info!(container = rules.container, %version, fence = %fence, "wrote the password rules for the domain controllers");
    Ok(PublishedRules { issued, version, rules: rules.clone() })
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use passquorum_async_methods::async_methods;
    use passquorum_domain::config::passwords::empty_rule_set;
    use passquorum_domain::directory::DistinguishedName;
    use passquorum_domain::ports::ContainerContent;
    use passquorum_domain::types::ids::RealmId;
    use passquorum_rules::controller::published::FailureMode;
    use sha2::{Digest as _, Sha256};
    use std::sync::Mutex;

    /// A container in memory, with each content that it has had.
    #[derive(Default)]
    pub(in crate::background::controllers) struct Written(
        pub(in crate::background::controllers) Mutex<Vec<ContainerContent>>,
    );

    #[async_methods]
    impl StorageContainer for Written {
        async fn read(&self) -> Result<Option<ContainerContent>, ContainerError> {
            Ok(self.0.lock().unwrap().last().cloned())
        }

        async fn remove(&self) -> Result<(), ContainerError> {
            self.0.lock().unwrap().clear();
            Ok(())
        }

        async fn compare_and_swap(
            &self,
            stored_fence: Option<Fence>,
            fence: Fence,
            document: &Blob,
        ) -> Result<(), ContainerError> {
            fence.check_not_stale(stored_fence)?;
            self.0.lock().unwrap().push(ContainerContent { fence, document: document.clone() });
            Ok(())
        }
    }

    struct Checksum;

    impl RulesSigner for Checksum {
        fn sign(&self, text: &str) -> Result<Vec<u8>, String> {
            Ok(Sha256::digest(text).to_vec())
        }

        fn verify(&self, text: &str, signature: &[u8]) -> bool {
            self.sign(text).unwrap() == signature
        }
    }

    #[tokio::test]
    async fn rules_are_written_when_they_change_or_are_damaged_and_in_a_new_term_but_not_by_a_former_leader()
    {
        let container = Written::default();
        let open =
            empty_rule_set(RealmId(uuid::Uuid::nil()), &DistinguishedName::parse("CN=rules,DC=x").unwrap());
        let closed = RuleSet { on_failure: FailureMode::Closed, ..open.clone() };
        let issued = async |term, index, rules: &RuleSet, clock| {
            publish(&container, Fence { term, index }, rules, clock, &Checksum)
                .await
                .map(|published| published.issued)
        };
        assert_eq!(issued(1, 1, &open, 100).await, Ok(100));
        assert_eq!(issued(1, 2, &open, 200).await, Ok(100), "nothing has changed");
        assert_eq!(issued(1, 3, &closed, 300).await, Ok(300));
        assert_eq!(issued(2, 4, &closed, 250).await, Ok(301), "the new leader's clock is behind");
        assert!(issued(1, 9, &open, 400).await.unwrap_err().contains("under fence 2.4"));
        container.0.lock().unwrap().last_mut().unwrap().document = Blob::from(&b"damaged"[..]);
        assert_eq!(issued(2, 5, &closed, 500).await, Ok(500));
        assert_eq!(container.0.lock().unwrap().len(), 4);
    }
}

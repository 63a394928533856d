//! Checks the rights on the realm's connection points and on its mirror.

use super::{
    ALLOWED_ATTRIBUTES_ATTR, ALLOWED_CHILDREN_ATTR, CONNECTION_POINT, CONNECTION_POINT_CLASS,
    RightsInspector, SAMPLE_SIZE, has_value, held_if,
};
use crate::connection::{LdapEntry, filter};
use crate::connection_points;
use crate::container::{DOCUMENT_ATTR, FENCE_ATTR};
use crate::error::LdapRequestError;
use crate::kinds::active_directory::security::{DELETE_CHILD, DESCRIPTOR_ATTR};
use ldap3::Scope;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::connection_point::ConnectionPoint;
use passquorum_domain::ports::{AccessRight, RightStatus};

impl RightsInspector<'_> {
    pub(super) async fn check_container(
        &mut self,
        target: &DistinguishedName,
    ) -> Result<(), LdapRequestError> {
        let found = self
            .search(target, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_CHILDREN_ATTR, DESCRIPTOR_ATTR])
            .await?;
        let Some(container) = found.first() else {
            self.warn(format!("{target} does not exist, or the account may not see it"));
            self.record_check(AccessRight::MakeConnectionPoint, target, RightStatus::Missing);
            return Ok(());
        };
        self.record_check(
            AccessRight::MakeConnectionPoint,
            target,
            held_if(has_value(container, ALLOWED_CHILDREN_ATTR, CONNECTION_POINT)),
        );
        self.check_realm_points(target).await?;
        let removes = self.right_status(container, DELETE_CHILD, &[CONNECTION_POINT_CLASS]);
        self.record_check(AccessRight::RemoveConnectionPoint, target, removes);
        self.warn_of_condition(target);
        Ok(())
    }

    async fn check_realm_points(&mut self, target: &DistinguishedName) -> Result<(), LdapRequestError> {
        let Some(realm) = self.realm else { return Ok(()) };
        let points = self
            .search(
                target,
                Scope::OneLevel,
                connection_points::SCP_FILTER,
                SAMPLE_SIZE,
                &["cn", ALLOWED_ATTRIBUTES_ATTR],
            )
            .await?;
        let is_realm_point = |point: &&LdapEntry| {
            point.text("cn").is_some_and(|name| name.starts_with(&ConnectionPoint::name_prefix(realm)))
        };
        let realm_points: Vec<_> = points.iter().filter(is_realm_point).collect();
        let written = [FENCE_ATTR, connection_points::KEYWORDS_ATTR, connection_points::BINDING_ATTR];
        let statuses: Vec<_> = realm_points
            .iter()
            .map(|point| {
                held_if(written.iter().all(|attribute| has_value(point, ALLOWED_ATTRIBUTES_ATTR, attribute)))
            })
            .collect();
        self.record_summary(AccessRight::WriteConnectionPoints, target, &realm_points, &statuses);
        Ok(())
    }

    pub(super) async fn check_mirror(&mut self, target: &DistinguishedName) -> Result<(), LdapRequestError> {
        let status = match self
            .search(target, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_ATTRIBUTES_ATTR])
            .await?
            .first()
        {
            Some(object) => held_if(
                [FENCE_ATTR, DOCUMENT_ATTR]
                    .iter()
                    .all(|attribute| has_value(object, ALLOWED_ATTRIBUTES_ATTR, attribute)),
            ),
            None => {
                self.warn(format!(
                    "{target} does not exist, or the account may not see it; if it exists, grant Read and Write on it"
                ));
                match target
                    .as_str()
                    .split_once(',')
                    .and_then(|(_, parent)| DistinguishedName::parse(parent).ok())
                {
                    Some(parent) => {
                        let found = self
                            .search(&parent, Scope::Base, filter::ANY_OBJECT, 1, &[ALLOWED_CHILDREN_ATTR])
                            .await?;
                        held_if(
                            found.first().is_some_and(|parent| {
                                has_value(parent, ALLOWED_CHILDREN_ATTR, CONNECTION_POINT)
                            }),
                        )
                    }
                    None => RightStatus::Missing,
                }
            }
        };
        self.record_check(AccessRight::WriteMirror, target, status);
        Ok(())
    }
}

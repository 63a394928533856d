//! Conformance rules for the search of groups and OUs.

use super::{ConformanceError, ConformanceResult, ConformanceSuite, expect_eq, expect_ok, passed};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::{ObjectKind, ObjectQuery};

fn rdn_value(dn: &DistinguishedName) -> &str {
    dn.as_str().split(['=', ',']).nth(1).unwrap_or_default()
}

impl ConformanceSuite<'_> {
    pub(super) async fn check_object_search(&self) -> ConformanceResult {
        let ou = self.find_user(&self.fixture.ordinary).await?.dn.parent();
        let ou = ou.ok_or(ConformanceError { rule: "a user is in an OU", observed: String::new() })?;
        let group = &self.fixture.outer_group;
        for (object, kind, other) in
            [(group, ObjectKind::Group, ObjectKind::Ou), (&ou, ObjectKind::Ou, ObjectKind::Group)]
        {
            let name = rdn_value(object);
            let part: String = name.chars().skip(1).collect();
            for (rule, kind, name, is_exact, expected) in [
                ("a group or OU is found by its name in any case", kind, name.to_uppercase(), true, true),
                ("a group or OU is found by a part of its name", kind, part.clone(), false, true),
                ("a part is not the whole name", kind, part, true, false),
                ("groups and OUs are searched apart", other, name.to_owned(), true, false),
                ("a star in a name is only text", kind, format!("{name}*"), false, false),
            ] {
                let found = expect_ok(
                    rule,
                    self.directory.search_objects(&ObjectQuery { kind, name, is_exact }, 1000).await,
                )?;
                expect_eq(rule, &found.iter().any(|dn| dn.is_same(object)), &expected)?;
            }
        }
        passed("found")
    }
}

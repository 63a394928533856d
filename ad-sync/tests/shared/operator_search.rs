//! The search of operators by department and telephone number, in both directories that have these attributes.

use passquorum_domain::directory::PersonQuery;
use passquorum_domain::ports::Directory;

/// The number of alice has the digits of bob's extension in their order, but not in a row.
pub(crate) const PEOPLE: [(&str, &str, &str); 2] =
    [("alice", "Sales (Süd)", "+49 (30) 41-72 13 19"), ("bob", "Presales", "030/555 4711")];

pub(crate) async fn finds_by_department_and_number(directory: &dyn Directory) {
    for (typed, limit, expected) in [
        ("sales", 9, &["alice", "bob"][..]),
        ("(süd)", 9, &["alice"]),
        ("sales, bo", 9, &["bob"]),
        ("030 4172-1319", 9, &["alice"]),
        ("+49 (0)30 5554711", 9, &["bob"]),
        ("47 11", 9, &["bob"]),
        ("4711", 1, &["bob"]),
        ("4712", 9, &[]),
    ] {
        let [_, slow] = PersonQuery::for_operator(typed).unwrap();
        let found = directory.search_users(&slow, &["department"], limit).await.unwrap();
        let mut found: Vec<_> =
            found.iter().map(|hit| (hit.record.account.as_str(), hit.attribute_values.concat())).collect();
        found.sort();
        let people = PEOPLE.iter().filter(|(account, ..)| expected.contains(account));
        let expected: Vec<_> =
            people.map(|(account, department, _)| (*account, (*department).to_owned())).collect();
        assert_eq!(found, expected, "{typed}");
    }
}

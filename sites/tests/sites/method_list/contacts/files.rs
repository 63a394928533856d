//! The import of contacts: files as people save them, rows that cannot be used, and large files.

use super::*;
use crate::daily_tasks::hire;
use crate::size::size;
use crate::staff::upload;
use passquorum_sites_engine::contact_import::file::ContactFile;

const PAGE: &str = "/admin/contacts";

async fn realm() -> World {
    let world = recommended();
    world.directory.edit("alice", |user| user.employee = Some("0042".into()));
    leader(&world, 1).0.tick().await;
    world
}

fn audit_position(world: &World) -> u64 {
    world.consensus.state().totals().audit_seq
}

#[tokio::test]
async fn a_file_gives_the_same_contact_however_it_was_saved() {
    let world = realm().await;
    import(&world, &[("alice", HOME)]).await;
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let texts = [
        "user,contact\nalice,ann@home.example",
        "\u{feff}User Name;Private E-Mail\r\nEXAMPLE\\ALICE ; Ann@Home.example \r\n;\r\n",
        "sep=|\nPrivate email|Work email\nann@home.example|alice@corp.example\n",
        "Staff list\n\nEmployee ID,Name,Personal Email,Mobile\n42,\"Ames, Alice\",ann@home.example,555\n",
        "Personalnummer;Contact\n=\"0042\";Ann <ann@home.example>\n",
        "Employee #,Worker,Email - Primary Home\n42,Alice Ames,ann@home.example\n",
        "Full name,Contact\rAlice  Ames,ann@home.example\r",
    ];
    for file in
        texts.map(Vec::from).into_iter().chain([utf16("\u{feff}UPN\tContact\r\nalice\tann@home.example\r\n")])
    {
        let ContactFile { rows, problems, .. } = ContactFile::parse(&file, Default::default()).unwrap();
        let report = contact_import::import(&world.ports(), &Actor::Realm, &rows, true)
            .await
            .unwrap()
            .with_problems(problems);
        assert_eq!(
            report.summary(),
            "0 added, 0 changed, 0 removed, 1 unchanged, 0 with a problem",
            "{}",
            String::from_utf8_lossy(&file)
        );
    }
}

#[tokio::test]
async fn each_row_that_cannot_be_used_is_named_and_records_nothing() {
    let world = realm().await;
    world.directory.edit("olga", |user| {
        user.record.upn = Some("olga@brand.example".into());
        user.record.email = Some("olga@home.example".into());
        user.record.status.disabled = true;
    });
    for (name, contact, why) in [
        ("nobody", HOME, "no user has"),
        ("root", HOME, "privileged"),
        ("olga", "olga@private.example", "disabled"),
        ("alice", "ann@corp.example", "own domains"),
        ("alice", "ann@brand.example", "own domains"),
        ("alice", "ann@tenant.onmicrosoft.com", "own domains"),
        ("alice", "n/a", "neither"),
    ] {
        let report = import(&world, &[(name, contact)]).await;
        assert!(
            report.changes.is_empty() && report.problems[0].why.contains(why),
            "{name}, {contact}: {}",
            report.summary()
        );
    }
    assert_eq!(import(&world, &[("alice", HOME), ("alice", "ann@other.example")]).await.problems.len(), 2);
    assert_eq!(
        import(&world, &[("alice", HOME)]).await.changes.len(),
        1,
        "another user's mail adds no domain"
    );
}

#[tokio::test]
async fn the_page_shows_the_changes_before_it_makes_them() {
    let world = realm().await;
    let mut root = administrator(&world).await;
    root.get(PAGE).await;
    let file = b"user,contact\nalice,ann@home.example\n<b>x,x@home.example\n";
    let review = upload(&mut root, PAGE, &[], ("file", "staff.csv", file)).await;
    assert!(
        review.html.contains("Nothing is imported yet: 1 added") && !review.html.contains("<b>x"),
        "{}",
        review.html
    );
    assert!(world.consensus.state().contact(subject(&world, "alice")).is_none());
    let fields =
        [("file".to_owned(), review.hidden("file").unwrap()), ("confirmed".to_owned(), "on".to_owned())];
    let done = upload(&mut root, PAGE, &fields, ("unused", "", b"")).await;
    assert!(done.html.contains("Imported: 1 added"), "{}", done.html);
    assert!(world.consensus.state().contact(subject(&world, "alice")).is_some());
}

#[tokio::test]
async fn a_large_file_takes_one_command_for_each_batch_and_none_when_it_is_unchanged() {
    let (world, count) = (realm().await, size(1_000, 20_000));
    hire(&world, (0..count).map(|number| format!("user{number}")));
    let rows: Vec<_> =
        (0..count).map(|number| (format!("user{number}"), format!("p{number}@home.example"))).collect();
    let before = audit_position(&world);
    assert_eq!(import(&world, &rows).await.changes.len(), count);
    assert_eq!(audit_position(&world) - before, count as u64 / 200);
    assert_eq!(import(&world, &rows[1..]).await.unchanged, count - 1);
    assert_eq!(audit_position(&world) - before, count as u64 / 200);
    assert!(
        world.consensus.state().contact(subject(&world, "user0")).is_some(),
        "an omitted user keeps theirs"
    );
}

//! Reports as CSV and XLSX: text that looks like a formula stays text.

use super::{SHOW, reset_at};
use crate::browser::{Browser, encode};
use crate::fakes::World;
use crate::staff::administrator;
use axum::body::Body;
use calamine::{Data, Reader as _, Xlsx};
use http::header;
use http_body_util::BodyExt as _;
use passquorum_domain::ports::Clock;
use passquorum_reports::RowRange;
use std::io::Cursor;
use tower::ServiceExt as _;

const HOSTILE: [&str; 4] = ["=1+1", " @SUM(A1)", "a;-2+3", "say \"Müller\",\n+cmd"];

async fn reader(notes: impl IntoIterator<Item = &'static str>) -> Browser {
    let world = World::new();
    let one = reset_at(&world, world.clock.now(), "");
    let entry = |note: &str| passquorum_domain::ports::history::HistoryEntry {
        note: Some(note.to_owned()),
        ..one.clone()
    };
    *world.history.older.lock().unwrap() = notes.into_iter().map(entry).collect();
    let mut root = administrator(&world).await;
    root.get("/admin/reports").await;
    root
}

/// The name and the content of a file with Alice's actions.
async fn download(root: &Browser, form: &str) -> (String, Vec<u8>) {
    let body = format!("csrf={}&report=user-actions&name=alice&as={form}", encode(&root.csrf));
    let request =
        root.request("POST", SHOW).header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    let (parts, body) =
        root.node.clone().oneshot(request.body(Body::from(body)).unwrap()).await.unwrap().into_parts();
    let name = parts.headers[header::CONTENT_DISPOSITION].to_str().unwrap().to_owned();
    (name, body.collect().await.unwrap().to_bytes().to_vec())
}

#[tokio::test]
async fn no_cell_of_a_csv_file_begins_like_a_formula_whatever_the_separator() {
    let (name, file) = download(&reader(HOSTILE).await, "csv").await;
    assert_eq!(name, "attachment; filename=\"user-actions-2026-09-21-history-begins-2026-09-21.csv\"");
    let start = r#""2026-09-21 14:13:20","EXAMPLE\alice","Password reset: Done","success","The user","#;
    let rows = ["\"say \"\"Müller\"\",\n'+cmd\"", "\"a;'-2+3\"", "\" '@SUM(A1)\"", "\"'=1+1\""];
    let head = "\u{feff}\"Time (UTC)\",\"User\",\"Action\",\"Result\",\"By\",\"Detail\",\"User (display name)\",\"By (display name)\"\r\n".to_owned();
    assert_eq!(
        String::from_utf8(file).unwrap(),
        head + &rows.map(|note| format!("{start}{note},\"Alice Ames\",\"\"\r\n")).concat()
    );
}

#[tokio::test]
async fn a_workbook_has_texts_as_they_are_and_times_as_times_and_no_formula() {
    let (_, file) = download(&reader(HOSTILE).await, "xlsx").await;
    let mut book: Xlsx<_> = calamine::open_workbook_from_rs(Cursor::new(file)).unwrap();
    assert!(book.worksheet_formula("user-actions").unwrap().is_empty());
    let sheet = book.worksheet_range("user-actions").unwrap();
    let notes: Vec<_> = sheet.rows().skip(1).rev().map(|row| row[5].clone()).collect();
    assert_eq!(notes, HOSTILE.map(|note| Data::String(note.to_owned())));
    let Data::DateTime(time) = &sheet[(1, 0)] else { panic!("{:?}", sheet[(1, 0)]) };
    assert_eq!(time.to_ymd_hms_milli(), (2026, 9, 21, 14, 13, 20, 0));
}

#[tokio::test]
async fn a_report_with_more_rows_than_a_file_may_have_is_refused_and_never_cut() {
    let mut root = reader(std::iter::repeat_n("", RowRange::FILE.limit + 1)).await;
    let page = root.submit(SHOW, &[("report", "user-actions"), ("as", "csv")]).await;
    assert!(page.html.contains("A file may have 200000 rows, and this report has more."), "{}", page.status);
    assert!(page.html.contains(" data-file>"), "the form can be sent again after a download");
}

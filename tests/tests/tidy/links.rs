//! Checks that each link in the documents leads to an existing file and heading.

use crate::documents::{Page, pages};
use crate::workspace::root;
use std::path::Path;

/// The text without its examples.
fn prose(text: &str) -> String {
    text.split("```").step_by(2).collect()
}

/// The anchor by which a link refers to a heading.
fn anchor(heading: &str) -> String {
    let kept = |letter: &char| letter.is_alphanumeric() || " -_".contains(*letter);
    let name: String = heading.trim_start_matches('#').trim().to_lowercase().chars().filter(kept).collect();
    name.replace(' ', "-")
}

/// Why a link of a page leads nowhere, if so.
fn problem(page: &Page, link: &str) -> Option<&'static str> {
    let (path, heading) = link.split_once('#').unwrap_or((link, ""));
    let own = root().join(&page.path);
    let folder = own.parent().unwrap_or(Path::new(""));
    let target = if path.is_empty() { own.clone() } else { folder.join(path) };
    if !target.exists() {
        return Some("no such file");
    }
    let text = if heading.is_empty() { return None } else { std::fs::read_to_string(&target).ok()? };
    let is_there =
        prose(&text).lines().filter(|line| line.starts_with('#')).any(|line| anchor(line) == heading);
    (!is_there).then_some("no such heading")
}

#[test]
fn every_link_of_a_document_leads_somewhere() {
    let mut wrong = Vec::new();
    for page in pages() {
        let prose = prose(&page.text);
        let links = prose.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains(':')) {
            wrong.extend(problem(&page, link).map(|why| format!("{}: {link}: {why}", page.path)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The book and the Admin site take their pages from this list.
#[test]
fn the_contents_list_every_page() {
    let contents = std::fs::read_to_string(root().join("docs/README.md")).unwrap();
    for Page { path, .. } in pages().iter().filter(|page| page.path != "docs/README.md") {
        let link = path.strip_prefix("docs/").map_or_else(|| format!("../{path}"), str::to_owned);
        assert!(contents.contains(&format!("]({link})")), "docs/README.md has no link to {link}");
    }
}

/// Their lists of pages take one link from each line.
#[test]
fn no_line_of_the_contents_has_two_links() {
    let contents = std::fs::read_to_string(root().join("docs/README.md")).unwrap();
    let crowded: Vec<_> = contents.lines().filter(|line| line.matches("](").count() > 1).collect();
    assert!(crowded.is_empty(), "{}", crowded.join("\n"));
}

/// Bookmarks and the messages of released programs name them.
#[test]
fn every_released_page_is_there() {
    let released = include_str!("released_pages.txt").lines().filter(|line| !line.starts_with('#'));
    let gone: Vec<_> = released.filter(|path| !root().join(path).exists()).collect();
    assert!(gone.is_empty(), "a released page keeps its name: {gone:?}");
}

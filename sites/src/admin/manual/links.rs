//! The URLs of the manual's pages and files on the Admin site.

use passquorum_sites_engine::ports::ManualPage;

/// The name of a page in URLs, such as `install` or `ops/runbooks/upgrade`.
pub(super) fn page_name(page: &ManualPage) -> &'static str {
    path_to_name(page.path)
}

fn path_to_name(path: &str) -> &str {
    match path {
        "docs/README.md" => "contents",
        path => path.trim_start_matches("docs/").trim_end_matches(".md"),
    }
}

pub(super) fn find_page<'m>(manual: &'m [ManualPage], name: &str) -> Option<&'m ManualPage> {
    manual.iter().find(|page| page_name(page) == name)
}

pub(super) fn section_url(page: &ManualPage, anchor: &str) -> String {
    format!("/admin/manual?on={}#{anchor}", page_name(page))
}

pub(super) fn find_file(manual: &[ManualPage], file: &str) -> Option<&'static [u8]> {
    manual.iter().flat_map(|page| page.files).find(|(name, _)| *name == file).map(|(_, bytes)| *bytes)
}

/// The URL for a link on a page, unless its target is unknown.
pub(super) fn resolve(manual: &[ManualPage], page: &ManualPage, link: &str) -> Option<String> {
    if link.starts_with('#') || link.starts_with("https://") {
        return Some(link.to_owned());
    }
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let mut parts: Vec<_> = page.path.split('/').collect();
    parts.pop();
    for part in file.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    let name = parts.last()?;
    if find_file(manual, name).is_some() {
        return Some(format!("/admin/manual/{name}"));
    }
    find_page(manual, path_to_name(&parts.join("/"))).map(|target| section_url(target, anchor))
}

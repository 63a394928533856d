//! Builds the manual into a program. It is a macro since a build script would rebuild the node's library after each edit of a page.

use proc_macro::TokenStream;
use std::error::Error;
use std::path::Path;

/// Expands to a `&[ManualPage]` with `docs/README.md` and the pages that it lists. The caller imports `ManualPage`, and is a
/// crate in a top-level folder.
#[proc_macro]
pub fn include_manual(_: TokenStream) -> TokenStream {
    let code = generate_pages().unwrap_or_else(|error| format!("compile_error!({:?})", error.to_string()));
    code.parse().unwrap_or_default()
}

fn generate_pages() -> Result<String, Box<dyn Error>> {
    let root = Path::new(&std::env::var("CARGO_MANIFEST_DIR")?).join("..").canonicalize()?;
    let contents = format!("{}/docs/README.md", root.display());
    let mut entries = vec![generate_page(&root, &contents)?];
    for page in find_linked_files(&contents)? {
        entries.push(generate_page(&root, &page)?);
    }
    Ok(format!("&[{}]", entries.join(",")))
}

/// `include_str!` and `include_bytes!` also tell cargo which files to watch.
fn generate_page(root: &Path, page: &str) -> Result<String, Box<dyn Error>> {
    let path = Path::new(page).strip_prefix(root)?.to_string_lossy();
    let mut files = Vec::new();
    for file in find_linked_files(page)?.iter().filter(|file| !file.ends_with(".md")) {
        let name = file.rsplit('/').next().unwrap_or_default();
        files.push(format!("({name:?}, include_bytes!({file:?}))"));
    }
    Ok(format!(
        "ManualPage {{ path: {path:?}, text: include_str!({page:?}), files: &[{}] }}",
        files.join(",")
    ))
}

/// The absolute paths of the files that a page shows or links to, each once.
fn find_linked_files(page: &str) -> Result<Vec<String>, String> {
    let text = std::fs::read_to_string(page).map_err(|error| format!("cannot read {page}: {error}"))?;
    let prose: String = text.split("```").step_by(2).collect();
    let links = prose.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    let mut files = Vec::new();
    for link in links.filter(|link| !link.is_empty() && !link.contains(':')) {
        let file = Path::new(page).with_file_name(link).canonicalize();
        let file = file.map_err(|error| format!("{page} links to {link}: {error}; correct the link"))?;
        let file = file.to_string_lossy().into_owned();
        if !files.contains(&file) {
            files.push(file);
        }
    }
    Ok(files)
}

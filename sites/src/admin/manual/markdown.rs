//! Turns a page of the manual into HTML, or into sections for the search. Markup in the page stays text.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

/// A heading and the text up to the next one.
#[derive(Default)]
pub(super) struct ManualSection {
    pub(super) heading: String,
    /// Empty for the page's title.
    pub(super) anchor: String,
    /// One line for each paragraph, list item and table row.
    pub(super) text: String,
}

pub(super) fn title(page: &str) -> &str {
    page.lines().next().unwrap_or_default().trim_start_matches("# ")
}

/// The contents as a page with one nested list: the chapters, and below each the links to its pages without their descriptions.
pub(super) fn outline(contents: &str) -> String {
    let items = contents.lines().filter_map(|line| match line.strip_prefix("## ") {
        Some(chapter) => Some(format!("\n- **{chapter}**")),
        None if line.trim_start().starts_with("- [") => {
            line.split_once(')').map(|(link, _)| format!("\n  {link})"))
        }
        None => None,
    });
    items.collect()
}

fn parse_body(page: &str) -> Parser<'_> {
    Parser::new_ext(page.split_once('\n').map_or("", |(_, text)| text), Options::ENABLE_TABLES)
}

pub(super) fn to_sections(page: &str) -> Vec<ManualSection> {
    let mut sections = Vec::new();
    let mut section = ManualSection { heading: title(page).to_owned(), ..ManualSection::default() };
    let mut anchors = vec![anchor(title(page))];
    for event in parse_body(page) {
        match event {
            Event::Start(Tag::Heading { .. }) => sections.push(std::mem::take(&mut section)),
            Event::End(TagEnd::Heading(_)) => {
                section.heading = std::mem::take(&mut section.text);
                let id = anchor(&section.heading);
                // GitHub and mdBook number a repeated heading in the same way.
                let repeats = anchors.iter().filter(|earlier| **earlier == id).count();
                section.anchor = if repeats == 0 { id.clone() } else { format!("{id}-{repeats}") };
                anchors.push(id);
            }
            Event::Text(text) | Event::Code(text) => section.text.push_str(&text),
            Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::TableCell) => section.text.push(' '),
            Event::Start(Tag::Paragraph | Tag::Item | Tag::CodeBlock(_) | Tag::TableHead | Tag::TableRow) => {
                section.text.push('\n')
            }
            _ => {}
        }
    }
    sections.push(section);
    sections
}

/// The page after its title. `resolve_link` turns the target of a link or a picture into a URL; one without a URL becomes text.
pub fn to_html(page: &str, resolve_link: &dyn Fn(&str) -> Option<String>) -> String {
    let mut sections = to_sections(page).into_iter().skip(1);
    let mut events = Vec::new();
    let mut has_url = Vec::new();
    for mut event in parse_body(page) {
        match &mut event {
            Event::Html(markup) if markup.starts_with("<!--") => continue,
            Event::Html(markup) | Event::InlineHtml(markup) => event = Event::Text(markup.clone()),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                let url = resolve_link(dest_url);
                has_url.push(url.is_some());
                let Some(url) = url else { continue };
                *dest_url = url.into();
            }
            Event::End(TagEnd::Link | TagEnd::Image) if has_url.pop() == Some(false) => continue,
            Event::Start(Tag::Heading { level, id, .. }) => {
                *level = HeadingLevel::H2.max(*level);
                *id = sections.next().map(|section| section.anchor.into());
            }
            Event::End(TagEnd::Heading(level)) => *level = HeadingLevel::H2.max(*level),
            Event::Code(code) if code.contains("--") => {
                events.extend(mark_options(code));
                continue;
            }
            Event::Start(Tag::Table(alignments)) => {
                // The pages allow no style attribute.
                alignments.clear();
                events.push(Event::Html(
                    r#"<div class="scroll" role="group" aria-label="Table" tabindex="0">"#.into(),
                ));
            }
            Event::End(TagEnd::Table) => {
                events.push(std::mem::replace(&mut event, Event::Html("</div>".into())))
            }
            _ => {}
        }
        events.push(event);
    }
    let mut output = String::new();
    html::push_html(&mut output, events.into_iter());
    output
}

/// Inline code in which a line does not break at the hyphens of an option.
fn mark_options<'a>(code: &str) -> Vec<Event<'a>> {
    let markup = |tag: &'static str| Event::InlineHtml(tag.into());
    let mut events = vec![markup("<code>")];
    for (index, word) in code.split(' ').enumerate() {
        if index > 0 {
            events.push(Event::Text(" ".into()));
        }
        let text = Event::Text(word.to_owned().into());
        if word.starts_with("--") {
            events.extend([markup(r#"<span class="option">"#), text, markup("</span>")]);
        } else {
            events.push(text);
        }
    }
    events.push(markup("</code>"));
    events
}

/// The id that links use for a heading.
fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && !"-_".contains(c), "")
}

//! Turns a page of the manual into HTML. Markup in the page stays text.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

/// The page after its title. `resolve_link` turns the target of a link or a picture into a URL; one without a URL becomes text.
pub fn to_html(page: &str, resolve_link: &dyn Fn(&str) -> Option<String>) -> String {
    let text = page.split_once('\n').map_or("", |(_, text)| text);
    let mut events = Vec::new();
    let mut heading = 0;
    let mut has_url = Vec::new();
    for mut event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        match &mut event {
            Event::Html(markup) | Event::InlineHtml(markup) => event = Event::Text(markup.clone()),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                let url = resolve_link(dest_url);
                has_url.push(url.is_some());
                let Some(url) = url else { continue };
                *dest_url = url.into();
            }
            Event::End(TagEnd::Link | TagEnd::Image) if has_url.pop() == Some(false) => continue,
            Event::Start(Tag::Heading { level, .. }) => {
                (*level, heading) = (HeadingLevel::H2.max(*level), events.len())
            }
            Event::End(TagEnd::Heading(level)) => {
                *level = HeadingLevel::H2.max(*level);
                if let Some([Event::Start(Tag::Heading { id, .. }), words @ ..]) = events.get_mut(heading..) {
                    *id = Some(anchor(words).into());
                }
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

/// The id that links use for a heading.
fn anchor(heading: &[Event<'_>]) -> String {
    let words = heading.iter().filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.to_lowercase()),
        _ => None,
    });
    words.collect::<String>().replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && c != '-', "")
}

//! Warnings about SVG logos that are safe, but that a browser or an email does not show.

use passquorum_domain::config::GeneralSettings;
use quick_xml::events::Event;

const EMAIL_WARNING: &str = "Emails do not show an SVG logo. Upload a PNG or JPEG instead, or give each policy a logo for its emails.";

pub(super) fn list_added(current: &GeneralSettings, next: &GeneralSettings) -> Vec<String> {
    let logos = [
        (&current.branding.logo, &next.branding.logo),
        (&current.branding.dark_logo, &next.branding.dark_logo),
    ];
    let added = logos.into_iter().filter(|(old, new)| old != new).filter_map(|(_, new)| new.as_ref());
    // PNG and JPEG files are never valid UTF-8.
    let warnings = added.filter_map(|logo| svg_warning(str::from_utf8(logo.as_bytes()).ok()?));
    let is_new_svg = current.branding.logo != next.branding.logo
        && next.branding.logo.as_ref().is_some_and(|logo| str::from_utf8(logo.as_bytes()).is_ok());
    warnings.chain(is_new_svg.then_some(EMAIL_WARNING)).map(str::to_owned).collect()
}

pub fn svg_warning(svg: &str) -> Option<&'static str> {
    let mut images = svg.split("<image").skip(1).filter_map(|rest| rest.split('>').next());
    if !has_matching_tags(svg) {
        Some("The logo is not well-formed XML, so browsers will not show it. Export it again.")
    } else if images.any(|attributes| !attributes.contains("data:")) {
        Some("The logo links to a picture, which browsers will not load. Export it with embedded pictures.")
    } else {
        None
    }
}

fn has_matching_tags(svg: &str) -> bool {
    let mut reader = quick_xml::Reader::from_str(svg);
    let mut depth = 0_i64;
    loop {
        match reader.read_event() {
            Ok(Event::Start(_)) => depth += 1,
            Ok(Event::End(_)) => depth -= 1,
            Ok(Event::Eof) => return depth == 0,
            Ok(_) => {}
            Err(_) => return false,
        }
    }
}

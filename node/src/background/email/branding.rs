//! The organisation's branding around the text of an email: its logo, its colour and its footer.
//!
//! It is added when an email is sent, so that the realm's outbox stores only the text. Email programs support neither
//! style sheets nor SVG. So styles are attributes of their elements, and an SVG logo is left out. The logo is part of
//! the email, and nothing is fetched when the email is read.

use mail_builder::headers::content_type::ContentType;
use mail_builder::mime::MimePart;
use passquorum_domain::config::{AccentColours, Branding, ImageFormat};
use passquorum_domain::email::{DEFAULT_BUTTON_COLOUR, EmailMessage, escape_html};

/// The id by which the HTML refers to the attached logo.
const LOGO_CONTENT_ID: &str = "logo";

/// The body of an email, as plain text and as HTML with the logo.
pub(super) fn render_body(email: &EmailMessage, branding: &Branding) -> MimePart<'static> {
    let logo = logo_part(branding);
    let plain = MimePart::new("text/plain", render_text(email, branding));
    let html = MimePart::new("text/html", render_html(email, branding, logo.is_some()));
    let html = match logo {
        None => html,
        Some(logo) => MimePart::new(
            ContentType::new("multipart/related").attribute("type", "text/html"),
            vec![html, logo],
        ),
    };
    MimePart::new("multipart/alternative", vec![plain, html])
}

fn logo_part(branding: &Branding) -> Option<MimePart<'static>> {
    let logo = branding.logo.as_ref()?;
    let kind = match logo.detect_format().ok()? {
        ImageFormat::Png => "image/png",
        ImageFormat::Jpeg => "image/jpeg",
        ImageFormat::Svg => return None,
    };
    Some(MimePart::new(kind, logo.as_bytes().to_vec()).inline().cid(LOGO_CONTENT_ID))
}

fn render_text(email: &EmailMessage, branding: &Branding) -> String {
    match branding.footer.as_str() {
        "" => email.text.clone(),
        footer => format!("{}\n\n{footer}\n", email.text.trim_end()),
    }
}

/// The texts are escaped, so each tag of the body occurs only once.
fn render_html(email: &EmailMessage, branding: &Branding, has_logo: bool) -> String {
    let mut header_html = String::new();
    if has_logo {
        let name = escape_html(&branding.product);
        // Classic Outlook reads only the attribute. Other programs prefer the style, which enlarges no small logo.
        let size = "height=\"48\" style=\"height:auto;max-height:48px\"";
        header_html = format!("<p><img src=\"cid:{LOGO_CONTENT_ID}\" alt=\"{name}\" {size}></p>\n");
    }
    let mut html = email.html.clone();
    if let AccentColours { light: Some(colour), .. } = branding.accent {
        html =
            html.replace(&format!("bgcolor=\"{DEFAULT_BUTTON_COLOUR}\""), &format!("bgcolor=\"{colour}\""));
        header_html.insert_str(0, &format!("<hr style=\"border:0;border-top:4px solid {colour}\">\n"));
    }
    let footer_html = match branding.footer.as_str() {
        "" => String::new(),
        footer => format!(
            "<p dir=\"auto\" style=\"font-family:Arial,sans-serif\"><small>{}</small></p>\n",
            escape_html(footer)
        ),
    };
    let with_header = html.replacen("<body>\n", &format!("<body>\n{header_html}"), 1);
    with_header.replacen("</body>", &format!("{footer_html}</body>"), 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::config::Logo;
    use passquorum_domain::config::RealmConfig;
    use passquorum_domain::email::{EmailParameters, EmailSettings, EmailTemplate};
    use passquorum_domain::types::language::Language;
    use passquorum_domain::types::time::Timestamp;
    use passquorum_sites_engine::locale::email::render_email;

    const PNG: &[u8] = b"\x89PNG\r\n\x1a\nand the rest";

    fn sent(branding: &Branding) -> (EmailMessage, String) {
        let settings = EmailSettings {
            servers: Vec::new(),
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
            max_per_minute: None,
            max_per_day: None,
        };
        let content = render_email(
            &RealmConfig::empty().general,
            &settings,
            EmailTemplate::Test,
            None,
            &EmailParameters::examples("Corp", "https://a.example"),
        );
        let email = EmailMessage {
            policy: None,
            to: "alice@corp.example".parse().unwrap(),
            message_id: "1@corp.example".to_owned(),
            written_at: Timestamp(1_800_000_000_000),
            language: content.language,
            subject: content.subject,
            text: content.text,
            html: content.html,
        };
        let mut sent = Vec::new();
        render_body(&email, branding).write_part(&mut sent);
        let body = String::from_utf8(sent).unwrap();
        (email, body.replace("=\r\n", "").replace("=3D", "="))
    }

    #[test]
    fn email_without_branding_is_unchanged() {
        let (email, body) = sent(&Branding::default());
        assert_eq!(render_html(&email, &Branding::default(), false), email.html);
        assert!(body.contains("multipart/alternative") && !body.contains("multipart/related"), "{body}");
    }

    #[test]
    fn branding_adds_only_logo_colour_and_footer() {
        let branding = Branding {
            product: "A \"good\" <place>".into(),
            logo: Some(Logo::from(PNG.to_vec())),
            accent: AccentColours { light: Some("#123456".parse().unwrap()), dark: None },
            footer: "Rules </body><script>".into(),
            ..Branding::default()
        };
        let (_, body) = sent(&branding);
        for part in [
            "<body>\r\n<hr style=\"border:0;border-top:4px solid #123456\">\r\n<p><img src=\"cid:logo\"",
            "alt=\"A &quot;good&quot; &lt;place&gt;\" height=\"48\"",
            "multipart/related; type=\"text/html\"",
            "<small>Rules &lt;/body&gt;&lt;script&gt;</small></p>\r\n</body>",
            "\r\n\r\nRules </body><script>\r\n",
            "bgcolor=\"#123456\"",
            "Content-ID: <logo>",
            "Content-Type: image/png",
        ] {
            assert!(body.contains(part), "{part} is missing in {body}");
        }
    }

    #[test]
    fn logo_unsupported_by_email_clients_is_omitted() {
        let drawn = br#"<svg xmlns="http://www.w3.org/2000/svg"><rect width="9" height="9"/></svg>"#;
        let (_, body) = sent(&Branding { logo: Some(Logo::from(drawn.to_vec())), ..Branding::default() });
        assert!(!body.contains("cid:") && !body.contains("svg"), "{body}");
    }
}

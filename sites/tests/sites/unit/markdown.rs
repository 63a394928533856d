//! The conversion of the manual to HTML.

use passquorum_sites::admin::manual::markdown::to_html;

#[test]
fn markup_stays_text_and_only_known_targets_become_urls() {
    let page = "# Title\n## A `b`\n<script>x</script>\n\n[in](a.md) [out](javascript:x) ![picture](a.svg) ![gone](b.svg)";
    let html = to_html(page, &|target| target.starts_with("a.").then(|| format!("/{target}")));
    let links = r#"<p><a href="/a.md">in</a> out <img src="/a.svg" alt="picture" /> gone</p>"#;
    assert_eq!(
        html,
        format!("<h2 id=\"a-b\">A <code>b</code></h2>\n&lt;script&gt;x&lt;/script&gt;\n<p>{}\n", &links[3..])
    );
}

//! How simulated users read the forms of a page.

use passquorum_simulation::users::form::ParsedPage;

#[test]
fn a_form_is_read_with_labels_hidden_fields_and_choices() {
    let html = "<h1>Hello</h1><form method=\"post\" action=\"/x\" autocomplete=\"off\">\
        <input type=\"hidden\" name=\"csrf\" value=\"t&#38;t\"><label for=\"answer-0\">Who&#39;s there?</label>\
        <input type=\"password\" id=\"answer-0\" name=\"answer-0\" required>\
        <select id=\"q\" name=\"q\" required><option value=\"\">Please choose</option>\
        <option value=\"one\">One</option><option value=\"two\" selected>Two</option></select></form>";
    let page = ParsedPage { status: 200, html: html.to_owned() };
    assert_eq!(page.heading(), "Hello");
    let mut form = page.form().unwrap();
    assert_eq!(form.action, "/x");
    let names: Vec<_> =
        form.fields.iter().map(|field| (&*field.name, &*field.label, &*field.value)).collect();
    assert_eq!(names, [("csrf", "", "t&t"), ("answer-0", "Who's there?", ""), ("q", "", "two")]);
    assert_eq!(form.fields.last().unwrap().options.first().unwrap(), &("one".to_owned(), "One".to_owned()));
    form.fill("answer-0", "it is me");
    form.press("q");
    assert!(form.encoded().contains("%61%6E%73%77%65%72%2D%30=%69%74%20"));
    assert!(form.encoded().ends_with("&%71=%6F%6E"));
}

#[test]
fn of_several_forms_the_one_is_found_that_goes_to_an_address() {
    let html = "<form method=\"post\" action=\"/out\"><input name=\"a\"></form>\
        <form method=\"post\" action=\"/find/it\"><input name=\"guid\" value=\"7\"></form>";
    let page = ParsedPage { status: 200, html: html.to_owned() };
    assert_eq!(page.form().unwrap().action, "/out");
    let found = page.form_to("/find").unwrap();
    assert_eq!((&*found.action, found.value("guid")), ("/find/it", Some("7")));
    assert_eq!(page.form_to("/other"), None);
}

//! Fills the structure of the English ADML file with the texts of each language.

use crate::catalogue::{Catalogue, hold, languages, project};

/// The folder in which Windows looks for a language.
fn folder(tag: &str) -> String {
    let regions =
        [("ar", "SA"), ("cs", "CZ"), ("da", "DK"), ("en", "US"), ("ja", "JP"), ("ko", "KR"), ("sv", "SE")];
    let (language, region) = tag.split_once('-').unwrap_or((tag, tag));
    let region = regions.iter().find(|(known, _)| *known == tag).map_or(region, |(_, region)| region);
    format!("{language}-{}", region.to_uppercase())
}

fn filled(structure: &str, catalogue: &Catalogue) -> String {
    let mut written = String::new();
    let mut control = "";
    for (tag, text) in structure.split('<').skip(1).map(|fragment| fragment.split_once('>').unwrap()) {
        let attribute = |name: &str| tag.split_once(&format!(" {name}=\""))?.1.split('"').next();
        control = attribute("refId").unwrap_or(control);
        let key = match tag {
            "displayName" | "description" => tag.to_owned(),
            _ => attribute("id").map_or_else(|| format!("label-{control}"), str::to_owned),
        };
        let text = match text.trim() {
            "" => text.to_owned(),
            _ => catalogue.texts[&key].words.replace('&', "&amp;").replace('<', "&lt;"),
        };
        written += &format!("<{tag}>{text}");
    }
    written
}

#[test]
fn the_administrative_template_has_the_texts_of_its_catalogues() {
    let structure = std::fs::read_to_string(project("ops/admx/en-US/prm_gina.adml")).unwrap();
    for tag in languages().into_iter().chain(["en".to_owned()]) {
        let catalogue = Catalogue::read("ops/admx/locales/TAG.ftl", &tag);
        hold(&format!("ops/admx/{}/prm_gina.adml", folder(&tag)), &filled(&structure, &catalogue));
    }
}

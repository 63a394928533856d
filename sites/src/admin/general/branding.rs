//! How the pages look: logo, colours, names and help, as one form.

use crate::admin::BRANDING_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::setting_inputs;
use crate::admin::form::upload::MultipartForm;
use crate::extract::svg;
use crate::page_error::PageError;
use crate::view::branding::LogoPreview;
use axum::response::Response;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::{Branding, ConfigChange, GeneralSettings, Logo, RealmConfig};
use passquorum_sites_engine::configuration::settings::general as settings;

const FIELD_PREFIX: &str = "general.looks";
const ACCENT_FIELD: &str = "general.looks.accent";
const IMAGE_MEDIA_TYPES: &str = "image/png,image/jpeg,image/svg+xml";

fn logo_section(looks: &Branding) -> FormSection {
    let mut inputs = Vec::new();
    let mut removals = Vec::new();
    for (setting, present, removal) in [
        (&settings::LOGO, &looks.logo, "Remove the logo"),
        (&settings::DARK_LOGO, &looks.dark_logo, "Remove the logo for dark pages"),
    ] {
        let input = setting_inputs::own(
            FIELD_PREFIX,
            setting,
            InputControl::File { value: String::new(), kinds: IMAGE_MEDIA_TYPES },
        );
        removals.extend(
            present.as_ref().map(|_| EditInput::check(format!("{}.remove", input.name), removal, "", false)),
        );
        inputs.push(input);
    }
    inputs.extend(removals);
    let mut section = FormSection::new("Logo", "Shown on every page of every site.", inputs);
    section.logos = LogoPreview::of(looks);
    section
}

fn sections(looks: &Branding) -> Vec<FormSection> {
    vec![
        logo_section(looks),
        FormSection::new(
            "Colours",
            "Colour of links, buttons and marks, such as #0f5c63. Leave empty for the colour of the product. Matching shades are chosen automatically. Colours with too little contrast are refused.",
            setting_inputs::inputs(ACCENT_FIELD, settings::ACCENT_COLOURS, &looks.accent),
        ),
        FormSection::new(
            "At the bottom of each page",
            "",
            setting_inputs::inputs(FIELD_PREFIX, settings::FOOTER_SETTINGS, looks),
        ),
    ]
}

fn read_logo(fields: &mut FormReader, key: &str, present: Option<&Logo>) -> Option<Logo> {
    let name = format!("{FIELD_PREFIX}.{key}");
    let chosen = fields.text(&name);
    if fields.is_checked(&format!("{name}.remove")) {
        if !chosen.is_empty() {
            fields.refuse(
                &name,
                "you chose a file and also selected the option to remove the logo; clear that checkbox",
            );
        }
        return None;
    }
    if chosen.is_empty() {
        return present.cloned();
    }
    let picture = STANDARD.decode(chosen);
    if picture.is_err() {
        fields.refuse(&name, "choose the file again: the upload was incomplete");
    }
    picture.ok().map(|picture| Logo::from(svg::plain(picture)))
}

fn read(fields: &mut FormReader, present: &Branding) -> Branding {
    Branding {
        logo: read_logo(fields, "logo", present.logo.as_ref()),
        dark_logo: read_logo(fields, "dark_logo", present.dark_logo.as_ref()),
        accent: setting_inputs::read(fields, ACCENT_FIELD, settings::ACCENT_COLOURS, &present.accent),
        ..setting_inputs::read(fields, FIELD_PREFIX, settings::FOOTER_SETTINGS, present)
    }
}

pub(crate) fn editor(config: &RealmConfig) -> EditForm {
    EditForm {
        title: "Appearance".to_owned(),
        part: BRANDING_PATH,
        action: BRANDING_PATH.to_owned(),
        sections: sections(&config.general.looks),
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

pub(crate) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, PageNotice::after(context.saved))
}

pub(crate) async fn save(
    context: AdminContext,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = FormReader::new(form);
    let looks = read(&mut fields, &config.general.looks);
    let change = ConfigChange::SetGeneral(GeneralSettings { looks, ..config.general.clone() });
    let edit = SubmittedEdit::new(&mut fields, change)?.merging();
    editor(&config).save(&context, &fields, edit, |problems| problems).await
}

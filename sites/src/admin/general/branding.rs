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
use passquorum_sites_engine::settings::general as settings;

const FIELD_PREFIX: &str = "general.looks";
const ACCENT_FIELD: &str = "general.looks.accent";
const IMAGE_MEDIA_TYPES: &str = "image/png,image/jpeg,image/svg+xml";

fn logo_section(branding: &Branding) -> FormSection {
    let mut inputs = Vec::new();
    let mut removals = Vec::new();
    for (setting, current, remove_label) in [
        (&settings::LOGO, &branding.logo, "Remove the logo"),
        (&settings::DARK_LOGO, &branding.dark_logo, "Remove the logo for dark pages"),
    ] {
        let input = setting_inputs::custom_input(
            FIELD_PREFIX,
            setting,
            InputControl::File { value: String::new(), accept: IMAGE_MEDIA_TYPES },
        );
        removals.extend(
            current
                .as_ref()
                .map(|_| EditInput::checkbox(format!("{}.remove", input.name), remove_label, "", false)),
        );
        inputs.push(input);
    }
    inputs.extend(removals);
    let mut section = FormSection::new("Logo", "Shown on every page of every site.", inputs);
    section.logos = LogoPreview::for_branding(branding);
    section
}

fn sections(branding: &Branding) -> Vec<FormSection> {
    vec![
        logo_section(branding),
        FormSection::new(
            "Colours",
            "Colour of links, buttons and highlights, such as #0f5c63. Leave empty for the default. Matching shades are chosen automatically. Colours with too little contrast are refused.",
            setting_inputs::inputs(ACCENT_FIELD, settings::ACCENT_COLOURS, &branding.accent),
        ),
        FormSection::new(
            "Footer",
            "",
            setting_inputs::inputs(FIELD_PREFIX, settings::FOOTER_SETTINGS, branding),
        ),
    ]
}

pub(crate) fn read_logo(
    fields: &mut FormReader,
    prefix: &str,
    key: &str,
    current: Option<&Logo>,
) -> Option<Logo> {
    let name = format!("{prefix}.{key}");
    let upload = fields.text(&name);
    if fields.is_checked(&format!("{name}.remove")) {
        if !upload.is_empty() {
            fields.add_problem(
                &name,
                "you chose a file and also selected the option to remove the logo; clear that checkbox",
            );
        }
        return None;
    }
    if upload.is_empty() {
        return current.cloned();
    }
    let image = STANDARD.decode(upload);
    if image.is_err() {
        fields.add_problem(&name, "choose the file again: the upload was incomplete");
    }
    let image = svg::normalize(image.ok()?).map_err(|error| fields.add_problem(&name, &error.to_string()));
    let Ok(image) = image else { return current.cloned() };
    if svg::has_illustrator_data(&image) {
        fields.add_problem(&name, "this SVG picture has Illustrator's own data in it; save it without the option Preserve Illustrator Editing Capabilities");
        return current.cloned();
    }
    Some(Logo::from(image))
}

fn read_branding(fields: &mut FormReader, current: &Branding) -> Branding {
    Branding {
        logo: read_logo(fields, FIELD_PREFIX, "logo", current.logo.as_ref()),
        dark_logo: read_logo(fields, FIELD_PREFIX, "dark_logo", current.dark_logo.as_ref()),
        accent: setting_inputs::read(fields, ACCENT_FIELD, settings::ACCENT_COLOURS, &current.accent),
        ..setting_inputs::read(fields, FIELD_PREFIX, settings::FOOTER_SETTINGS, current)
    }
}

pub(crate) fn edit_form(config: &RealmConfig) -> EditForm {
    EditForm {
        title: "Appearance".to_owned(),
        menu_path: BRANDING_PATH,
        action: BRANDING_PATH.to_owned(),
        sections: sections(&config.general.branding),
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

pub(crate) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::after_save(context.saved_revision))
}

pub(crate) async fn submit_form(
    context: AdminContext,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut fields = FormReader::new(form);
    let branding = read_branding(&mut fields, &config.general.branding);
    let change = ConfigChange::SetGeneral(GeneralSettings { branding, ..config.general.clone() });
    let edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    edit_form(&config).save(&context, &fields, edit, |problems| problems).await
}

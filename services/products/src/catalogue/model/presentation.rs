//! A product page's texts for search engines, alt texts, swatches and related products.

use std::collections::HashSet;

use domain::ProductGroupId;
use products_client::{ImageAlt, Swatch, UpdateGroup};
use serde::Serialize;
use service::Error;

use super::entry::{distinct, replace};

/// The fields have the names of their columns in `product_groups`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Presentation {
    /// The page title for search engines.
    pub seo_title: Option<String>,
    /// The page description for search engines.
    pub seo_description: Option<String>,
    /// At most one per image.
    pub image_alts: Vec<ImageAlt>,
    /// At most one per option value.
    pub swatches: Vec<Swatch>,
    /// The hand-picked related groups, in order.
    pub related_ids: Vec<ProductGroupId>,
}

impl Presentation {
    /// The state after an edit. Errors: 422 if a list names an image or option value twice.
    pub fn edited(mut self, change: &UpdateGroup) -> Result<Presentation, Error> {
        let text = |text: &Option<String>| text.as_deref().and_then(trimmed);
        replace(&mut self.seo_title, change.seo_title.as_ref().map(text));
        replace(&mut self.seo_description, change.seo_description.as_ref().map(text));
        if let Some(alts) = &change.image_alts {
            check_distinct("image_alts", alts.iter().map(|image| &image.url))?;
            let filled = |image: &ImageAlt| Some(ImageAlt { url: image.url.clone(), alt: trimmed(&image.alt)? });
            self.image_alts = alts.iter().filter_map(filled).collect();
        }
        if let Some(swatches) = &change.swatches {
            check_distinct("swatches", swatches.iter().map(|swatch| &swatch.value))?;
            self.swatches.clone_from(swatches);
            self.swatches.iter_mut().for_each(|swatch| swatch.color.make_ascii_lowercase());
        }
        replace(&mut self.related_ids, change.related_ids.clone().map(distinct));
        Ok(self)
    }
}

fn trimmed(text: &str) -> Option<String> {
    Some(text.trim().to_owned()).filter(|text| !text.is_empty())
}

fn check_distinct<'a>(field: &'static str, mut keys: impl Iterator<Item = &'a String>) -> Result<(), Error> {
    let mut seen = HashSet::new();
    match keys.find(|key| !seen.insert(*key)) {
        Some(key) => Err(Error::invalid(field, "invalid", format!("must not name {key} twice"))),
        None => Ok(()),
    }
}

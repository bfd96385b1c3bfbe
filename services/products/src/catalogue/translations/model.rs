//! Lays translations over products, groups and categories.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use domain::{ChoiceLabel, ProductInput};
use products_client::{Category, Product, ProductGroup, ProductOption};
use service::Error;
use translation::{Markup, Texts, TranslatableKind, wording_key};

use crate::catalogue::model::variants::{Description, variant_name};

/// Returns the id of an option's name or value, or of a tag.
pub fn option_id(text: &str) -> String {
    format!("option:{text}")
}

/// Reverses [`option_id`].
pub fn option_text(id: &str) -> Option<&str> {
    id.strip_prefix("option:")
}

/// Sanitises a translated description like an original one.
pub fn render(_kind: TranslatableKind, html: &str) -> Result<Markup, Error> {
    let Description { text, html } =
        Description { text: None, html: None }.edited(None, Some(Some(html.to_owned())))?;
    Ok(Markup { html: Some(html.unwrap_or_default()), plain: text })
}

/// Returns the option names and values, and the tags, of a variant.
pub fn variant_options(product: &Product) -> impl Iterator<Item = &str> {
    let options = product.options.iter().flat_map(|option| [option.name.as_str(), option.value.as_str()]);
    options.chain(product.tags.iter().map(String::as_str))
}

/// Returns the option names and values of a group.
pub fn group_options(group: &ProductGroup) -> impl Iterator<Item = &str> {
    group.options.iter().flat_map(|option| option.values.iter().chain([&option.name])).map(String::as_str)
}

fn translate_inputs(texts: &Texts, inputs: &mut [ProductInput]) {
    for input in inputs {
        texts.reword("input", &mut input.label);
        for value in &input.limits.choices {
            let mut label = value.clone();
            texts.reword("input", &mut label);
            input.choice_labels.extend((label != *value).then(|| ChoiceLabel { value: value.clone(), label }));
        }
    }
}

/// The texts of some objects in one language, by id.
pub struct Dictionary(pub HashMap<String, Arc<Texts>>);

impl Dictionary {
    /// Returns the translations of those option names and values that have one.
    pub fn labels<'a>(&self, texts: impl Iterator<Item = &'a str>) -> BTreeMap<String, String> {
        texts
            .filter_map(|text| Some((text.to_owned(), self.0.get(&option_id(text))?.get("name")?.text.clone())))
            .collect()
    }

    /// Translates a variant. Its name is put together again from the group's name and the option values.
    pub fn product(&self, product: &mut Product) {
        product.option_labels = self.labels(variant_options(product));
        let Some(texts) = self.0.get(&product.group_id.to_string()) else { return };
        translate_inputs(texts, &mut product.rules.inputs);
        let original = || product.name.strip_suffix(&variant_name("", &product.options));
        if let Some(title) = texts.get("name").map(|name| name.text.as_str()).or_else(original) {
            let translated = |option: &ProductOption| ProductOption {
                name: option.name.clone(),
                value: product.option_labels.get(&option.value).unwrap_or(&option.value).clone(),
            };
            product.name = variant_name(title, &product.options.iter().map(translated).collect::<Vec<_>>());
        }
        if let Some(description) = texts.get("description") {
            product.description = Some(description.plain());
        }
    }

    /// Translates a variant's field values, with the shared texts or else its product's.
    pub fn fields(&self, product: &mut Product, shared_keys: &[String]) {
        let own = self.0.get(&product.group_id.to_string());
        for item in product.metadata.items() {
            let shared =
                || self.0.get(&option_id(&item.value)).filter(|_| shared_keys.contains(&item.key))?.get("name");
            let entry = shared().or_else(|| own?.get(&wording_key("field", &item.value)));
            product.field_texts.extend(entry.map(|entry| (item.key.clone(), entry.text.clone())));
        }
    }

    /// Translates a group.
    pub fn group(&self, group: &mut ProductGroup) {
        group.option_labels = self.labels(group_options(group));
        let Some(texts) = self.0.get(&group.id.to_string()) else { return };
        // A search engine should see the translated name and description rather than an untranslated text of its own.
        if let Some(name) = texts.get("name") {
            (group.name, group.seo_title) = (name.text.clone(), None);
        }
        if let Some(description) = texts.get("description") {
            (group.description_html, group.seo_description) = (description.markup.html.clone(), None);
        }
        texts.replace("seoTitle", &mut group.seo_title);
        texts.replace("seoDescription", &mut group.seo_description);
        texts.replace("safetyInformation", &mut group.safety_information);
        translate_inputs(texts, &mut group.inputs);
        group.image_alts.iter_mut().for_each(|image| texts.reword("imageAlt", &mut image.alt));
    }

    /// Translates a category.
    pub fn category(&self, category: &mut Category) {
        let Some(texts) = self.0.get(&category.id.to_string()) else { return };
        texts.replace("name", &mut category.name);
        if let Some(description) = texts.get("description") {
            (category.description, category.description_html) =
                (Some(description.plain()), description.markup.html.clone());
        }
    }
}

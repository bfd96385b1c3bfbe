//! Field-by-field differences, as a preview shows them.

use domain::{CategoryId, Metadata, Money};
use products::catalogue::model::presentation::Presentation;
use products::catalogue::model::variants::Group;
use products_client::imports::FieldChange;
use products_client::{NetContent, Product, ProductOption};

use super::export;
use super::snapshot::Safety;

const VALUE_CHARS: usize = 80;

/// The changes of one row.
#[derive(Debug, Clone, Default)]
pub struct Changes(pub Vec<FieldChange>);

impl Changes {
    /// Adds the fields in which two states of a variant differ, except the stock.
    pub fn compare_variants(&mut self, from: &Product, to: &Product, category_path: impl Fn(CategoryId) -> String) {
        let money = |money: &Money| format!("{} {}", money.amount(), money.currency());
        let option = |option: &ProductOption| format!("{}: {}", option.name, option.value);
        let content =
            |content: &NetContent| format!("{} {}", content.amount, export::net_content(*content).unit.as_str());
        self.compare("name", &from.name, &to.name, String::clone);
        self.compare("sku", &from.sku, &to.sku, String::clone);
        self.compare("options", &from.options, &to.options, |all| list(all, option));
        self.compare("price", &from.price, &to.price, money);
        self.compare("compare_at_price", &from.compare_at_price, &to.compare_at_price, |one| list(one, money));
        self.compare("status", &from.draft, &to.draft, |draft| if *draft { "draft" } else { "active" }.to_owned());
        self.compare("stock_policy", &from.stock_policy, &to.stock_policy, |policy| {
            export::stock_policy(*policy).as_str().to_owned()
        });
        self.compare("description", &from.description, &to.description, |one| list(one, String::clone));
        let [old, new] = [from, to].map(|variant| variant.low_stock_threshold);
        self.compare("low_stock_threshold", &old, &new, |one| list(one, i32::to_string));
        self.compare("brand", &from.brand, &to.brand, |one| list(one, String::clone));
        self.compare("tags", &from.tags, &to.tags, |all| all.join(", "));
        self.compare("categories", &from.category_ids, &to.category_ids, |all| list(all, |id| category_path(*id)));
        self.compare("images", &from.images, &to.images, |all| list(all, |url| file_name(url)));
        self.compare("weight_grams", &from.weight_grams, &to.weight_grams, |one| list(one, i32::to_string));
        self.compare("tax_class", &from.tax_class, &to.tax_class, |one| list(one, String::clone));
        self.compare("shipping_class", &from.shipping_class, &to.shipping_class, |one| list(one, String::clone));
        self.compare_customs(from, to);
        self.compare("requires_shipping", &from.requires_shipping, &to.requires_shipping, bool::to_string);
        self.compare("final_sale", &from.rules.final_sale, &to.rules.final_sale, bool::to_string);
        self.compare("barcode", &from.barcode, &to.barcode, |one| list(one, String::clone));
        self.compare("net_content", &from.net_content, &to.net_content, |one| list(one, content));
        self.compare("supplier_id", &from.supplier_id, &to.supplier_id, |one| list(one, ToString::to_string));
        self.compare("unlisted", &from.unlisted, &to.unlisted, bool::to_string);
        self.compare("inputs", &from.rules.inputs, &to.rules.inputs, |all| list(all, |input| input.label.clone()));
        let [old, new] = [from, to].map(|variant| export::quantity(variant.rules.quantity));
        for (index, field) in ["min_order_quantity", "max_order_quantity", "quantity_step"].into_iter().enumerate() {
            self.compare(field, &old[index], &new[index], |one| list(one, u32::to_string));
        }
        self.compare_metadata("metadata", &from.metadata, &to.metadata);
    }

    /// Adds the tariff code and the country of origin.
    pub fn compare_customs(&mut self, from: &Product, to: &Product) {
        self.compare("tariff_code", &from.tariff_code, &to.tariff_code, |one| list(one, String::clone));
        self.compare("origin_country", &from.origin_country, &to.origin_country, |one| list(one, String::clone));
    }

    /// Adds the fields that only the group stores.
    pub fn compare_groups(&mut self, from: &Group, to: &Group) {
        self.compare("handle", &from.slug, &to.slug, String::clone);
        self.compare("description", &from.description_html, &to.description_html, |one| list(one, String::clone));
        self.compare_presentation(&from.presentation, &to.presentation);
    }

    /// Adds the texts for search engines, alt texts and swatches.
    pub fn compare_presentation(&mut self, from: &Presentation, to: &Presentation) {
        self.compare("seo_title", &from.seo_title, &to.seo_title, |one| list(one, String::clone));
        self.compare("seo_description", &from.seo_description, &to.seo_description, |one| list(one, String::clone));
        self.compare("image_alts", &from.image_alts, &to.image_alts, |all| list(all, |image| image.alt.clone()));
        self.compare("related", &from.related_ids, &to.related_ids, |all| all.len().to_string());
        self.compare("swatches", &from.swatches, &to.swatches, |all| {
            list(all, |one| format!("{}: {}", one.value, one.color))
        });
    }

    /// Adds the safety fields.
    pub fn compare_safety(&mut self, from: &Safety, to: &Safety) {
        self.compare("manufacturer", &from.manufacturer, &to.manufacturer, |one| list(one, String::clone));
        self.compare("safety_information", &from.information, &to.information, |one| list(one, String::clone));
    }

    /// Adds the entries in which two lists of metadata differ.
    pub fn compare_metadata(&mut self, field: &str, from: &Metadata, to: &Metadata) {
        self.compare(field, from, to, |all| {
            let changed = all.items().iter().filter(|item| from.get(&item.key) != to.get(&item.key));
            list(changed, |item| format!("{}: {}", item.key, item.value))
        });
    }

    /// Adds a field if its values differ and it is not listed yet.
    pub fn compare<T: PartialEq>(&mut self, field: &str, from: &T, to: &T, show: impl Fn(&T) -> String) {
        if from != to && !self.0.iter().any(|change| change.field == field) {
            let (from, to) = (shorten(show(from)), shorten(show(to)));
            self.0.push(FieldChange { field: field.to_owned(), from, to, location_name: None });
        }
    }
}

fn list<'a, T: 'a>(values: impl IntoIterator<Item = &'a T>, show: impl Fn(&T) -> String) -> String {
    values.into_iter().map(show).collect::<Vec<_>>().join(", ")
}

fn file_name(url: &str) -> String {
    url.rsplit('/').next().unwrap_or(url).to_owned()
}

fn shorten(mut text: String) -> String {
    if let Some((end, _)) = text.char_indices().nth(VALUE_CHARS) {
        text.truncate(end);
        text.push('…');
    }
    text
}

//! The values that imports gave a variant. A field that now has another value has been edited in the shop.

use std::collections::{BTreeMap, BTreeSet};

use catalogue_files as file;
use domain::{Metadata, Money};
use products::catalogue::model::variants::Group;
use products_client::Product;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::snapshot::{Safety, ShopProduct, Snapshot};

/// Fields that are kept or imported together. The names are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    Handle,
    Name,
    Description,
    Brand,
    Tags,
    Categories,
    Images,
    ImageAlts,
    Swatches,
    Seo,
    Safety,
    Sku,
    Options,
    Price,
    Status,
    StockPolicy,
    Weight,
    TaxClass,
    RequiresShipping,
    Barcode,
    NetContent,
    Supplier,
    Metadata,
    Cost,
    Unlisted,
    Quantity,
    Inputs,
    Related,
    ShippingClass,
    /// Never stored, because release 0.4.0 cannot read a baseline with an unknown part.
    LowStock,
    /// Never stored either.
    Customs,
    /// Never stored either.
    FinalSale,
}

/// A variant's row in its last product file, and the values that imports gave it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Baseline {
    /// The [`product_key`]; `None` if the row did not describe a whole product.
    pub key: Option<String>,
    pub name: Option<String>,
    pub permalink: Option<String>,
    pub sku: String,
    pub source_id: Option<String>,
    pub option_values: Vec<String>,
    pub stock: Option<u32>,
    pub values: Values,
    /// The site from whose API it was last fetched.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub site: Option<String>,
    /// Whether an import has unpublished it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_withdrawn: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing_files: Option<String>,
}

impl Baseline {
    /// Whether the variant was fetched from a site. Earlier releases recorded only the permalink.
    pub fn is_from(&self, site: &str) -> bool {
        let address = || Some(self.permalink.as_ref()?.split_once("://")?.1.trim_start_matches("www."));
        self.site
            .as_ref()
            .map_or_else(|| address().is_some_and(|it| it.starts_with(&format!("{site}/"))), |own| own == site)
    }
}

/// The fields of a variant and its product. A missing one counts as edited.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Values {
    fingerprints: BTreeMap<Part, String>,
    /// In full, because a download replaces an address and is not an edit.
    pub images: Option<Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    low_stock: Option<i32>,
    /// The tariff code and the country of origin.
    #[serde(default)]
    customs: [Option<String>; 2],
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    final_sale: bool,
}

/// Identifies a product among the files of one source.
pub fn product_key(product: &file::Product) -> Option<String> {
    let id = product.source.as_ref().map(|source| format!("id:{}", source.id));
    id.or_else(|| product.handle.clone()).or_else(|| Some(format!("sku:{}", product.variants.first()?.sku)))
}

/// Stands for the value of a [`Part`].
pub fn fingerprint(value: &serde_json::Value) -> String {
    hex::encode(&Sha256::digest(value.to_string())[..4])
}

/// A row's option values.
pub fn option_values(row: &file::Variant) -> Vec<String> {
    row.options.iter().flatten().map(|option| option.value.clone()).collect()
}

/// The fingerprint of [`Part::Description`].
pub fn description_fingerprint(group: &Group, variant: &Product) -> String {
    Values::of(group, &Safety::default(), variant, None, None)
        .fingerprints
        .remove(&Part::Description)
        .unwrap_or_default()
}

impl Values {
    /// The values of a variant in the shop.
    pub fn current(shop: &ShopProduct, variant: &Product) -> Values {
        Values::of(
            &shop.group,
            &shop.safety,
            variant,
            shop.private_metadata.get(&variant.id),
            shop.costs.get(&variant.id).copied(),
        )
    }

    /// The values of a variant with its product, private metadata and cost.
    pub fn of(
        group: &Group,
        safety: &Safety,
        variant: &Product,
        private: Option<&Metadata>,
        cost: Option<Money>,
    ) -> Values {
        let shown = &group.presentation;
        let fields = [
            (Part::Handle, json!(group.slug)),
            (Part::Name, json!(group.title(variant))),
            (Part::Description, json!([variant.description, group.description_html])),
            (Part::Brand, json!(variant.brand)),
            (Part::Tags, json!(variant.tags)),
            (Part::Categories, json!(variant.category_ids)),
            (Part::ImageAlts, json!(BTreeSet::from_iter(shown.image_alts.iter().map(|image| &image.alt)))),
            (Part::Swatches, json!(shown.swatches)),
            (Part::Seo, json!([shown.seo_title, shown.seo_description])),
            (Part::Safety, json!([safety.manufacturer, safety.information])),
            (Part::Sku, json!(variant.sku)),
            (Part::Options, json!(variant.options)),
            (Part::Price, json!([variant.price, variant.compare_at_price])),
            (Part::Status, json!(variant.draft)),
            (Part::StockPolicy, json!(variant.stock_policy)),
            (Part::Weight, json!(variant.weight_grams)),
            (Part::TaxClass, json!(variant.tax_class)),
            (Part::RequiresShipping, json!(variant.requires_shipping)),
            (Part::Barcode, json!(variant.barcode)),
            (Part::NetContent, json!(variant.net_content.map(|net| (net.amount.normalize().to_string(), net.unit)))),
            (Part::Supplier, json!(variant.supplier_id)),
            (Part::Metadata, json!([variant.metadata, private.filter(|entries| !entries.is_empty())])),
        ];
        // These are stored only if they are set, because earlier releases can neither write nor read them.
        let optional = [
            (Part::Cost, json!(cost)),
            (Part::ShippingClass, json!(variant.shipping_class)),
            (Part::Unlisted, json!(variant.unlisted.then_some(true))),
            (Part::Quantity, json!(variant.rules.quantity)),
            (Part::Inputs, json!(variant.rules.inputs)),
            (Part::Related, json!(shown.related_ids)),
        ];
        let set = optional.into_iter().filter(|(_, value)| !value.is_null() && *value != json!([]));
        let fingerprints = fields.into_iter().chain(set).map(|(part, value)| (part, fingerprint(&value)));
        Values {
            fingerprints: fingerprints.collect(),
            images: Some(variant.images.clone()),
            low_stock: variant.low_stock_threshold,
            customs: [variant.tariff_code.clone(), variant.origin_country.clone()],
            final_sale: variant.rules.final_sale,
        }
    }

    /// The values that imports gave a variant. Without a baseline, they are known only if it has never changed.
    pub fn imported(shop: &ShopProduct, variant: &Product, snapshot: &Snapshot) -> Values {
        let is_as_imported =
            variant.version == 1 && shop.group.version == 1 && snapshot.last_imports.contains_key(&variant.id);
        match snapshot.baselines.get(&variant.id) {
            Some(baseline) => baseline.values.clone(),
            None if is_as_imported => Values::current(shop, variant),
            None => Values::default(),
        }
    }

    /// Takes over the values that an import changed. An edit that it did not overwrite stays an edit.
    pub fn with_changes(mut self, before: &Values, after: Values) -> Values {
        self.fingerprints
            .retain(|part, _| after.fingerprints.contains_key(part) || !before.fingerprints.contains_key(part));
        let changed = after.fingerprints.into_iter().filter(|(part, now)| before.fingerprints.get(part) != Some(now));
        self.fingerprints.extend(changed);
        if before.images != after.images {
            self.images = after.images;
        }
        if before.low_stock != after.low_stock {
            self.low_stock = after.low_stock;
        }
        if before.customs != after.customs {
            self.customs = after.customs;
        }
        if before.final_sale != after.final_sale {
            self.final_sale = after.final_sale;
        }
        self
    }
}

/// The parts of a variant that have been edited in the shop.
pub fn edited(shop: &ShopProduct, variant: &Product, snapshot: &Snapshot) -> BTreeSet<Part> {
    let (imported, current) = (Values::imported(shop, variant, snapshot), Values::current(shop, variant));
    let shown = |values: &Values| values.images.as_deref().map(|images| snapshot.stored_images.gallery(images));
    let parts = current.fingerprints.keys().chain(imported.fingerprints.keys()).copied();
    let changed = parts.filter(|part| imported.fingerprints.get(part) != current.fingerprints.get(part));
    let changed = changed.chain((imported.low_stock != current.low_stock).then_some(Part::LowStock));
    let changed = changed.chain((imported.customs != current.customs).then_some(Part::Customs));
    let changed = changed.chain((imported.final_sale != current.final_sale).then_some(Part::FinalSale));
    changed.chain((shown(&imported) != shown(&current)).then_some(Part::Images)).collect()
}

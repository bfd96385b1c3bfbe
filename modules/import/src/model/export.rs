//! Converts the shop's products to the model of `catalogue_files`.

use std::collections::BTreeMap;

use catalogue_files as file;
use catalogue_values::number;
use domain::{Metadata, MetadataChange, ProductGroupId, QuantityRule};
use products::catalogue::model::presentation::Presentation;
use products_client::imports::DecimalSeparator;
use products_client::{ContentUnit, NetContent, Product, StockPolicy};

use super::categories::Tree;
use super::snapshot::ShopProduct;

/// A product as it is exported; `None` if it has no variants.
pub fn product(shop: &ShopProduct, categories: &Tree) -> Option<file::Product> {
    let first = shop.variants.first()?;
    let presentation = &shop.group.presentation;
    Some(file::Product {
        line: 0,
        handle: Some(shop.group.slug.clone()),
        source: None,
        permalink: None,
        name: Some(shop.title().to_owned()),
        description: first.description.clone().into(),
        description_html: shop.group.description_html.clone().into(),
        brand: first.brand.clone().into(),
        manufacturer: shop.safety.manufacturer.clone().into(),
        safety_information: shop.safety.information.clone().into(),
        seo_title: presentation.seo_title.clone().into(),
        seo_description: presentation.seo_description.clone().into(),
        image_alts: Some(image_alts(presentation)),
        swatches: Some(swatches(presentation)),
        tags: Some(first.tags.clone()),
        categories: Some(first.category_ids.iter().map(|id| categories.path(*id)).collect()),
        images: Some(shop.gallery().to_vec()),
        keeps_more_categories: false,
        unlisted: Some(first.unlisted),
        quantity: quantity(first.rules.quantity).map(file::Field::from),
        allows_several: false,
        related: Some(shop.related.clone()),
        inputs: Some(first.rules.inputs.clone()),
        variants: shop.variants.iter().map(|one| variant(shop, one)).collect(),
    })
}

fn variant(shop: &ShopProduct, variant: &Product) -> file::Variant {
    let options = variant.options.iter().cloned();
    let has_stock = variant.components.is_empty();
    file::Variant {
        sale: file::Field::Absent,
        line: 0,
        options: Some(options.map(|option| file::OptionValue { name: option.name, value: option.value }).collect()),
        sku: variant.sku.clone(),
        sku_generated: false,
        price: Some(variant.price),
        compare_at_price: variant.compare_at_price.into(),
        currency: Some(variant.price.currency()),
        stock: has_stock.then_some(variant.stock_quantity.unsigned_abs()),
        stock_counted: None,
        on_hand: None,
        low_stock_threshold: variant.low_stock_threshold.map(i32::unsigned_abs).into(),
        components: (!has_stock).then(|| components(variant)).into(),
        stock_policy: has_stock.then_some(stock_policy(variant.stock_policy)),
        in_stock: None,
        draft: Some(variant.draft),
        assumed: file::Assumed::default(),
        weight_grams: variant.weight_grams.map(i32::unsigned_abs).into(),
        tax_class: variant.tax_class.clone().into(),
        shipping_class: variant.shipping_class.clone().into(),
        tariff_code: variant.tariff_code.clone().into(),
        origin_country: variant.origin_country.clone().into(),
        marked_taxable: false,
        requires_shipping: Some(variant.requires_shipping),
        final_sale: Some(variant.rules.final_sale),
        barcode: variant.barcode.clone().into(),
        image: shop.own_image(variant).cloned().into(),
        net_content: variant.net_content.map(net_content).into(),
        supplier_id: variant.supplier_id.map(|id| id.to_string()).into(),
        cost: shop.costs.get(&variant.id).copied().filter(|cost| cost.currency() == variant.price.currency()).into(),
        fields: Vec::new(),
        private_fields: Vec::new(),
        metadata: entries(&variant.metadata),
        private_metadata: shop.private_metadata.get(&variant.id).map(entries).unwrap_or_default(),
        missing_files: None,
        source_id: None,
        id: Some(variant.id.to_string()),
        version: Some(variant.version),
    }
}

/// The contents of a bundle; empty for any other variant.
pub fn components(variant: &Product) -> Vec<file::Component> {
    variant.components.iter().map(|one| file::Component { sku: one.sku.clone(), quantity: one.quantity }).collect()
}

/// The minimum, maximum and step.
pub fn quantity(rule: Option<QuantityRule>) -> [Option<u32>; 3] {
    rule.map_or([None; 3], |rule| [Some(rule.min), rule.max, Some(rule.step)])
}

/// The alt texts by image.
pub fn image_alts(presentation: &Presentation) -> BTreeMap<String, String> {
    presentation.image_alts.iter().map(|image| (image.url.clone(), image.alt.clone())).collect()
}

/// The colours by option value.
pub fn swatches(presentation: &Presentation) -> BTreeMap<String, String> {
    presentation.swatches.iter().map(|swatch| (swatch.value.clone(), swatch.color.clone())).collect()
}

fn entries(metadata: &Metadata) -> Vec<MetadataChange> {
    metadata.items().iter().map(|item| MetadataChange::set(&item.key, &item.value)).collect()
}

/// The same policy in the file model.
pub fn stock_policy(policy: StockPolicy) -> file::StockPolicy {
    match policy {
        StockPolicy::Tracked => file::StockPolicy::Tracked,
        StockPolicy::Untracked => file::StockPolicy::Untracked,
        StockPolicy::Backorder => file::StockPolicy::Backorder,
    }
}

/// The same content in the file model.
pub fn net_content(content: NetContent) -> file::NetContent {
    let unit = match content.unit {
        ContentUnit::G => file::Unit::G,
        ContentUnit::Kg => file::Unit::Kg,
        ContentUnit::Ml => file::Unit::Ml,
        ContentUnit::L => file::Unit::L,
        ContentUnit::M => file::Unit::M,
        ContentUnit::M2 => file::Unit::M2,
        ContentUnit::Item => file::Unit::Item,
    };
    file::NetContent { amount: content.amount, unit }
}

/// The same separator in the file model.
pub fn decimal_separator(separator: DecimalSeparator) -> number::DecimalSeparator {
    match separator {
        DecimalSeparator::Point => number::DecimalSeparator::Point,
        DecimalSeparator::Comma => number::DecimalSeparator::Comma,
    }
}

/// The first groups that together reach `variants`, given each group's number of variants.
pub fn part(groups: &[(ProductGroupId, i64)], variants: i64) -> Vec<ProductGroupId> {
    let take = |left: &mut i64, (id, count): &(ProductGroupId, i64)| {
        let id = (*left > 0).then_some(*id);
        *left -= (*count).max(1);
        id
    };
    groups.iter().scan(variants, take).collect()
}

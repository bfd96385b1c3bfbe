//! Applies the values of a file to a variant. A value that the file does not mention stays as it is.

use std::cmp::Ordering;

use catalogue_files::{self as file, Field};
use domain::{CategoryId, Currency, Money, QuantityRule, ZERO_TAX_CLASS, tax_class_key};
use products::catalogue::model::entry::{distinct, normalize_gift_card};
use products::catalogue::model::presentation::Presentation;
use products_client::{ContentUnit, ImageAlt, NetContent, Product, ProductOption, StockPolicy, Swatch};
use rust_decimal::Decimal;

use super::export;
use super::snapshot::LastImport;

/// Applies the fields that all variants of a product share, except name and images.
pub fn shared_fields(variant: &mut Product, product: &file::Product, category_ids: Option<&[CategoryId]>) {
    apply(&product.description, &mut variant.description);
    apply(&product.brand, &mut variant.brand);
    variant.unlisted = product.unlisted.unwrap_or(variant.unlisted);
    if let Some(inputs) = &product.inputs {
        variant.rules.inputs.clone_from(inputs);
    }
    let mut old = export::quantity(variant.rules.quantity);
    if product.allows_several && old[1] == Some(1) {
        old = [None; 3];
    }
    let [min, max, step] = [0, 1, 2].map(|index| product.quantity[index].apply(old[index]));
    variant.rules.quantity =
        min.or(max).or(step).map(|_| QuantityRule { min: min.or(step).unwrap_or(1), max, step: step.unwrap_or(1) });
    if let Some(tags) = &product.tags {
        variant.tags.clone_from(tags);
    }
    if let Some(ids) = category_ids {
        let keeps_more = product.keeps_more_categories && !ids.is_empty();
        let more = variant.category_ids.iter().skip(1).filter(|_| keeps_more);
        variant.category_ids = distinct(ids.iter().chain(more).copied());
        variant.category_id = ids.first().copied();
    }
}

/// Applies the texts for search engines, alt texts and swatches. A list that differs only in its order stays.
pub fn presentation(mut shown: Presentation, product: &file::Product) -> Presentation {
    apply(&product.seo_title, &mut shown.seo_title);
    apply(&product.seo_description, &mut shown.seo_description);
    if let Some(alts) = product.image_alts.clone().filter(|alts| *alts != export::image_alts(&shown)) {
        shown.image_alts = alts.into_iter().map(|(url, alt)| ImageAlt { url, alt }).collect();
    }
    if let Some(swatches) = product.swatches.clone().filter(|swatches| *swatches != export::swatches(&shown)) {
        shown.swatches = swatches.into_iter().map(|(value, color)| Swatch { value, color }).collect();
    }
    shown
}

/// The row as it applies to an existing variant: the values that the file only assumes are the shop's.
pub fn for_existing(row: &file::Variant, old: &Product, last: &LastImport, notices: &mut Vec<String>) -> file::Variant {
    let mut row = row.clone();
    row.draft.take_if(|_| row.assumed.draft);
    if let Some(policy) = row.stock_policy {
        let current = export::stock_policy(old.stock_policy);
        let is_back = row.in_stock == Some(true)
            && last.marked_out_of_stock
            && old.stock_quantity == 0
            && current == file::StockPolicy::Tracked;
        let tracking = if row.assumed.tracking && !is_back { current } else { policy };
        let backorders = match row.assumed {
            file::Assumed { backorders: true, .. } => current,
            file::Assumed { untracked_despite_backorders: true, .. } => file::StockPolicy::Backorder,
            _ => policy,
        };
        row.stock_policy = Some(match (tracking, backorders) {
            (file::StockPolicy::Untracked, _) => file::StockPolicy::Untracked,
            (_, file::StockPolicy::Backorder) => file::StockPolicy::Backorder,
            _ => file::StockPolicy::Tracked,
        });
        if policy == file::StockPolicy::Untracked && tracking != policy {
            notices.push("The stock stays tracked: an empty cell does not turn tracking off.".to_owned());
        }
    }
    let codes = [("barcode", &mut row.barcode, &old.barcode), ("tariff code", &mut row.tariff_code, &old.tariff_code)];
    for (name, field, current) in codes {
        if let (Some(code), Some(current)) = (field.value(), current)
            && code != current
            && code == current.trim_start_matches('0')
        {
            notices.push(format!("The {name} stays {current}: a spreadsheet has probably removed its leading zeros."));
            *field = Field::Absent;
        }
    }
    for (option, current) in row.options.iter_mut().flatten().zip(&old.options) {
        let number = |text: &str| text.replace(',', ".").parse::<Decimal>().ok();
        let is_same_number = number(&option.value).is_some_and(|value| number(&current.value) == Some(value));
        if is_same_number && option.value.len() < current.value.len() {
            notices.push(format!(
                "The option value stays {}: a spreadsheet has probably removed its zeros.",
                current.value
            ));
            option.value.clone_from(&current.value);
        }
    }
    if let Some(sale) = row.price.filter(|_| row.assumed.regular_price) {
        let regular = old.compare_at_price.unwrap_or(old.price);
        match sale.decimal().cmp(&regular.decimal()) {
            Ordering::Less => row.compare_at_price = Field::Value(regular),
            Ordering::Equal => row.compare_at_price = Field::Empty,
            Ordering::Greater => {
                row.price = None;
                let (sale, regular) = (sale.amount(), regular.amount());
                notices.push(format!("The sale price {sale} is left out: it is above the regular price, {regular}."));
            }
        }
    }
    row
}

/// Applies a variant's own fields, except SKU, image and stock. `currency` is the one that the merchant chose.
///
/// Errors: why the row is refused.
pub fn own_fields(
    variant: &mut Product,
    row: &file::Variant,
    currency: Option<Currency>,
    notices: &mut Vec<String>,
) -> Result<(), String> {
    let currency = row.currency.or(row.price.and(currency)).unwrap_or(variant.price.currency());
    let in_currency =
        |amount: Money| Money::from_decimal(amount.decimal(), currency).map_err(|error| format!("Price: {error}."));
    let price = in_currency(row.price.unwrap_or(variant.price))?;
    let compare_at_price = row.compare_at_price.apply(variant.compare_at_price).map(in_currency).transpose()?;
    variant.price = price;
    variant.compare_at_price = compare_at_price.filter(|higher| higher.minor() > price.minor());
    if let (Some(ignored), None) = (row.compare_at_price.value(), variant.compare_at_price) {
        notices.push(format!("The compare-at price {} is left out: it is not above the price.", ignored.amount()));
    }
    if let Some(options) = row.options.as_ref().filter(|options| !options.is_empty()) {
        variant.options = options.iter().map(|option| ProductOption::new(&option.name, &option.value)).collect();
    }
    variant.stock_policy = row.stock_policy.map_or(variant.stock_policy, stock_policy);
    apply(&row.low_stock_threshold.map(u32::cast_signed), &mut variant.low_stock_threshold);
    variant.draft = row.draft.unwrap_or(variant.draft);
    apply(&row.weight_grams.map(u32::cast_signed), &mut variant.weight_grams);
    if row.marked_taxable {
        variant.tax_class.take_if(|class| tax_class_key(class) == ZERO_TAX_CLASS);
    }
    apply(&row.tax_class, &mut variant.tax_class);
    apply(&row.shipping_class, &mut variant.shipping_class);
    apply(&row.tariff_code, &mut variant.tariff_code);
    apply(&row.origin_country, &mut variant.origin_country);
    variant.requires_shipping = row.requires_shipping.unwrap_or(variant.requires_shipping);
    variant.rules.final_sale = row.final_sale.unwrap_or(variant.rules.final_sale);
    normalize_gift_card(variant);
    apply(&row.barcode, &mut variant.barcode);
    apply(&row.net_content.map(net_content), &mut variant.net_content);
    match row.supplier_id.value().map(|id| (id, id.parse())) {
        Some((_, Ok(id))) => variant.supplier_id = Some(id),
        Some((id, Err(_))) => notices.push(format!("The supplier id \"{id}\" is left out: it is not a UUID.")),
        None if row.supplier_id.is_absent() => {}
        None => variant.supplier_id = None,
    }
    Ok(())
}

/// Sets, clears or keeps a value.
pub fn apply<T: Clone>(field: &Field<T>, value: &mut Option<T>) {
    if !field.is_absent() {
        *value = field.value().cloned();
    }
}

fn stock_policy(policy: file::StockPolicy) -> StockPolicy {
    match policy {
        file::StockPolicy::Tracked => StockPolicy::Tracked,
        file::StockPolicy::Untracked => StockPolicy::Untracked,
        file::StockPolicy::Backorder => StockPolicy::Backorder,
    }
}

fn net_content(content: file::NetContent) -> NetContent {
    let unit = match content.unit {
        file::Unit::G => ContentUnit::G,
        file::Unit::Kg => ContentUnit::Kg,
        file::Unit::Ml => ContentUnit::Ml,
        file::Unit::L => ContentUnit::L,
        file::Unit::M => ContentUnit::M,
        file::Unit::M2 => ContentUnit::M2,
        file::Unit::Item => ContentUnit::Item,
    };
    NetContent { amount: content.amount, unit }
}

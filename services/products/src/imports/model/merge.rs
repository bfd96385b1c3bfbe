//! Applies the values of a file to a variant. A value that the file does not mention stays as it is.

use catalogue_files::{self as file, Field};
use events::{CategoryId, Currency, Money, ZERO_TAX_CLASS, tax_class_key};
use products_client::{ContentUnit, NetContent, Product, ProductOption, StockPolicy};

/// Applies the fields that all variants of a product share, except name and images.
pub fn shared_fields(variant: &mut Product, product: &file::Product, category_ids: Option<&[CategoryId]>) {
    apply(&product.description, &mut variant.description);
    apply(&product.brand, &mut variant.brand);
    if let Some(tags) = &product.tags {
        variant.tags.clone_from(tags);
    }
    if let Some(ids) = category_ids {
        variant.category_id = ids.first().copied();
        variant.category_ids = ids.to_vec();
    }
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
    variant.draft = row.draft.unwrap_or(variant.draft);
    apply(&row.weight_grams.map(u32::cast_signed), &mut variant.weight_grams);
    if row.marked_taxable {
        variant.tax_class.take_if(|class| tax_class_key(class) == ZERO_TAX_CLASS);
    }
    apply(&row.tax_class, &mut variant.tax_class);
    variant.requires_shipping = row.requires_shipping.unwrap_or(variant.requires_shipping);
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

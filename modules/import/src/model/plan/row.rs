//! Plans one variant row of a file.

use catalogue_files::{self as file, Field};
use catalogue_values::limits;
use domain::{Metadata, MetadataError, Money, ProductId, ProductInput};
use products::catalogue::model::entry::check_surcharges;
use products::catalogue::model::fields::inherited;
use products::catalogue::model::variants::MAX_NAME_CHARS;
use products_client::stockroom::Stock;
use products_client::{Product, StockPolicy};
use sha2::{Digest, Sha256};

use super::product::Context;
use crate::model::changes::Changes;
use crate::model::matching::{self, Origin};
use crate::model::snapshot::{LastImport, similarity_key};
use crate::model::stock::{self, Figures, StockMode};
use crate::model::{export, fields, merge};

/// An accepted row.
#[derive(Debug)]
pub struct PlannedRow {
    /// The variant after the import. The stock of an existing one is in `update`.
    pub variant: Product,
    /// `None` for a new variant.
    pub update: Option<Update>,
    /// The record to store, if it changes.
    pub last_import: Option<LastImport>,
    /// The private metadata after the import, if it or the public one changes.
    pub private_metadata: Option<Metadata>,
    /// Absent unless the cost changes.
    pub cost: Field<Money>,
    /// The contents of a bundle, if they change.
    pub components: Option<Vec<file::Component>>,
    pub notices: Vec<String>,
}

/// The effect of a row on an existing variant.
#[derive(Debug)]
pub struct Update {
    pub changes: Changes,
    pub changes_variant: bool,
    pub changes_options: bool,
    pub stock_before: i32,
    pub stock_after: i32,
    /// Whether `stock_after` is the file's figure, regardless of sales.
    pub replaces_stock: bool,
    /// A new figure in the file that leaves the stock as it is.
    pub unused_stock: Option<i32>,
    /// The units on hand at the default location, if the row counts them.
    pub on_hand: Option<i32>,
    /// The stock that the next import is compared with.
    pub recorded_stock: Option<i32>,
}

/// Errors: why the row is refused.
pub fn plan(context: &Context<'_>, row: &file::Variant, old: Option<&Product>) -> Result<PlannedRow, String> {
    let origin = matching::origin(row, old, context.snapshot)?;
    let mut notices = Vec::new();
    let without_stock = as_bundle(row, old, &mut notices);
    let row = without_stock.as_ref().unwrap_or(row);
    if row.on_hand.is_some() && row.stock_counted.is_some() {
        return Err("The row has both on_hand and stock_counted. Empty one of them.".to_owned());
    }
    let mut variant = match old {
        Some(old) => old.clone(),
        None => new_variant(context, row)?,
    };
    let last = context.snapshot.last_imports.get(&variant.id).cloned().unwrap_or_default();
    let adapted = old.map(|old| merge::for_existing(row, old, &last, &mut notices));
    let row = adapted.as_ref().unwrap_or(row);
    variant.sku = sku(context, row, old, &mut notices)?;
    merge::own_fields(&mut variant, row, context.rules.currency, &mut notices)?;
    let is_sole_variant = context.shop.is_none_or(|shop| old.is_some() && shop.variants.len() == 1);
    if let Some(value) = matching::placeholder(context.product, context.rules).filter(|_| is_sole_variant) {
        variant.options.clear();
        notices.push(format!("Shopify's placeholder option \"Title\" is left out, with its value \"{value}\"."));
    }
    let is_long = context.product.name.as_ref().is_some_and(|name| name.chars().count() > MAX_NAME_CHARS);
    if is_long && variant.options.is_empty() {
        notices.push(format!("The name is cut to {MAX_NAME_CHARS} characters."));
    }
    let mut variant = context.with_shared_fields(variant, old, &row.image);

    let invalid = |error: MetadataError| format!("{} {}.", error.field, error.message);
    let old_private = context.shop.and_then(|shop| shop.private_metadata.get(&variant.id)).cloned().unwrap_or_default();
    let settings = &context.rules.settings;
    let private = fields::apply(
        &old_private,
        "private_metadata",
        [&row.private_metadata, &row.private_fields],
        settings,
        &mut notices,
    )
    .map_err(invalid)?;
    if old.is_none_or(|old| old.rules != variant.rules) {
        ProductInput::check_all(&variant.rules.inputs, variant.price.currency()).map_err(invalid)?;
        variant
            .rules
            .quantity
            .map_or(Ok(()), |rule| rule.check())
            .map_err(|rule| format!("Order quantity: {rule}."))?;
    }
    check_surcharges(&variant).map_err(|_| "The inputs of a gift card cannot have a surcharge.")?;
    let public = fields::apply(&variant.metadata, "metadata", [&row.metadata, &row.fields], settings, &mut notices)
        .map_err(invalid)?;
    let changes_metadata = old.map_or(!public.is_empty(), |old| public != old.metadata) || private != old_private;
    variant.metadata = public;
    let mut changes = Changes::default();
    changes.compare_metadata("private_metadata", &old_private, &private);
    let cost = cost(context, row, &variant, &mut changes)?;
    let components = components(context, row, &variant, &mut changes)?;

    let update = old.map(|old| update(context, row, origin, &last, old, &variant, changes)).transpose()?;
    if let Some((update, before)) = update.as_ref().zip(context.snapshot.stock.get(&variant.id)) {
        notices.extend(stock::replaced(before.committed).filter(|_| update.replaces_stock));
        notices.extend(update.unused_stock.map(|units| stock::unused(update.stock_after, units)));
        let available = update.on_hand.map(|units| before.available + units - default_on_hand(before));
        let dropped = before.levels.iter().fold(-before.committed, |sum, level| sum.saturating_add(level.on_hand));
        if components.is_some() && old.is_some_and(|old| old.components.is_empty()) && dropped > 0 {
            notices.push(format!("The variant becomes a bundle, so its own stock of {dropped} is removed."));
        }
        notices.extend(available.filter(|units| *units < 0).map(stock::shortage));
    }
    let now = LastImport {
        stock: update.as_ref().map_or(row.stock.map(u32::cast_signed), |update| update.recorded_stock),
        shares: last.shares.clone(),
        marked_out_of_stock: match row.in_stock {
            Some(false) => last.marked_out_of_stock || old.is_none_or(|old| old.stock_policy == StockPolicy::Untracked),
            Some(true) => false,
            None => last.marked_out_of_stock && row.stock.is_none(),
        },
        handle: context.product.handle.clone().or_else(|| last.handle.clone()),
        source_id: row.id.clone().filter(|_| origin == Origin::OtherShop).or_else(|| last.source_id.clone()),
        source_product: context.product.source.clone().or_else(|| last.source_product.clone()),
        source_variant_id: row.source_id.clone().or_else(|| last.source_variant_id.clone()),
    };
    Ok(PlannedRow {
        variant,
        update,
        last_import: (now != last).then_some(now),
        private_metadata: changes_metadata.then_some(private),
        cost,
        components,
        notices,
    })
}

/// The row without its stock and stock policy, if the variant is a bundle or becomes one.
fn as_bundle(row: &file::Variant, old: Option<&Product>, notices: &mut Vec<String>) -> Option<file::Variant> {
    if row.components.value().is_none() && old.is_none_or(|old| old.components.is_empty()) {
        return None;
    }
    let has_policy = row.stock_policy.is_some() && !row.assumed.tracking;
    if has_policy || row.stock.or(row.stock_counted).or(row.on_hand).is_some() {
        notices.push(stock::BUNDLE.to_owned());
    }
    Some(file::Variant {
        stock: None,
        stock_counted: None,
        on_hand: None,
        stock_policy: None,
        in_stock: None,
        ..row.clone()
    })
}

/// The contents of a bundle, if the row changes them.
fn components(
    context: &Context<'_>,
    row: &file::Variant,
    variant: &Product,
    changes: &mut Changes,
) -> Result<Option<Vec<file::Component>>, String> {
    let old = export::components(variant);
    let new = row.components.clone().apply(Some(old.clone())).unwrap_or_default();
    if new == old {
        return Ok(None);
    }
    let is_known = |sku: &String| context.snapshot.skus.contains_key(sku) || context.rules.skus.contains(sku);
    if let Some(unknown) = new.iter().find(|one| one.sku == variant.sku || !is_known(&one.sku)) {
        return Err(format!("The component \"{}\" is not another variant of the shop or the file.", unknown.sku));
    }
    changes.compare("components", &old, &new, |all| {
        Vec::from_iter(all.iter().map(|one| format!("{} × {}", one.quantity, one.sku))).join(", ")
    });
    Ok(Some(new))
}

fn default_on_hand(stock: &Stock) -> i32 {
    stock.levels.first().map_or(0, |level| level.on_hand)
}

/// The cost in the variant's currency, if the row changes it.
fn cost(
    context: &Context<'_>,
    row: &file::Variant,
    variant: &Product,
    changes: &mut Changes,
) -> Result<Field<Money>, String> {
    let currency = variant.price.currency();
    let old =
        context.shop.and_then(|shop| shop.costs.get(&variant.id)).copied().filter(|old| old.currency() == currency);
    let new = row.cost.apply(old).map(|cost| Money::from_decimal(cost.decimal(), currency));
    let new = new.transpose().map_err(|error| format!("Cost: {error}."))?;
    changes.compare("cost", &old, &new, |cost| cost.map(|cost| cost.to_string()).unwrap_or_default());
    Ok(if new == old { Field::Absent } else { new.into() })
}

/// A new variant inherits the shared fields of its siblings.
fn new_variant(context: &Context<'_>, row: &file::Variant) -> Result<Product, String> {
    let price = row.price.ok_or("This SKU is not in the shop, and a new variant needs a price.")?;
    let mut variant = Product::new(ProductId::new(), "", "", price);
    variant.group_id = context.group.id;
    variant.stock_quantity = row.on_hand.or(row.stock_counted).or(row.stock).unwrap_or(0).cast_signed();
    if let Some(siblings @ [first, ..]) = context.shop.map(|shop| shop.variants.as_slice()) {
        variant.description.clone_from(&first.description);
        variant.brand.clone_from(&first.brand);
        variant.tags.clone_from(&first.tags);
        variant.tax_class.clone_from(&first.tax_class);
        variant.shipping_class.clone_from(&first.shipping_class);
        variant.tariff_code.clone_from(&first.tariff_code);
        variant.origin_country.clone_from(&first.origin_country);
        variant.requires_shipping = first.requires_shipping;
        variant.rules.final_sale = first.rules.final_sale;
        variant.category_ids.clone_from(&first.category_ids);
        variant.category_id = first.category_id;
        variant.metadata = inherited(&context.rules.settings, siblings);
        variant.rules.inputs.clone_from(&first.rules.inputs);
        (variant.unlisted, variant.rules.quantity) = (first.unlisted, first.rules.quantity);
        variant.draft = siblings.iter().all(|sibling| sibling.draft);
    }
    Ok(variant)
}

fn sku(
    context: &Context<'_>,
    row: &file::Variant,
    old: Option<&Product>,
    notices: &mut Vec<String>,
) -> Result<String, String> {
    if let Some(old) = old.filter(|old| row.sku_generated || old.sku == row.sku) {
        return Ok(old.sku.clone());
    }
    let wanted = &row.sku;
    if !context.snapshot.skus.contains_key(wanted) {
        if let Some(similar) = context.snapshot.similar_skus.get(&similarity_key(wanted)).filter(|_| old.is_none()) {
            notices.push(format!(
                "The SKU \"{wanted}\" resembles the existing SKU \"{similar}\", but is imported as a new one. \
                 Check its case and leading zeros."
            ));
        }
        return Ok(wanted.clone());
    }
    if !matching::has_own_key(context.product, context.rules) {
        return Err(format!("The SKU \"{wanted}\" belongs to another product in the shop."));
    }
    let key = context.product.source.as_ref().map_or(&context.group.slug, |source| &source.id);
    let sku = old.map_or_else(|| substitute_sku(key, row), |old| old.sku.clone());
    notices.push(format!("The SKU \"{wanted}\" is already used in the shop, so this variant has the SKU \"{sku}\"."));
    Ok(sku)
}

/// The same for the same product key and option values.
fn substitute_sku(key: &str, row: &file::Variant) -> String {
    let values: Vec<&str> = row.options.iter().flatten().map(|option| option.value.as_str()).collect();
    let suffix = hex::encode(&Sha256::digest(format!("{key}\n{}", values.join("\n")))[..4]);
    let stem: String = row.sku.chars().take(limits::TEXT_CHARS - suffix.len() - 1).collect();
    format!("{stem}-{suffix}")
}

fn update(
    context: &Context<'_>,
    row: &file::Variant,
    origin: Origin,
    last: &LastImport,
    old: &Product,
    new: &Product,
    mut changes: Changes,
) -> Result<Update, String> {
    changes.compare_variants(old, new, |id| context.category_path(id));
    if let Some(shop) = context.shop {
        changes.compare_groups(&shop.group, &context.group);
        changes.compare_safety(&shop.safety, &context.safety);
    }
    let is_outdated = origin == Origin::ThisShop && row.version.is_some_and(|version| version != old.version);
    if is_outdated && !changes.0.is_empty() {
        return Err(
            "This product has changed since the export. Export again, or clear the version to overwrite it.".to_owned()
        );
    }

    let stock_before = old.stock_quantity - old.backordered_quantity;
    let (file, counted) = (row.stock.map(u32::cast_signed), row.stock_counted.map(u32::cast_signed));

    let starts_counting = old.stock_policy == StockPolicy::Untracked && new.stock_policy != StockPolicy::Untracked;
    let mode = if starts_counting { StockMode::Reset } else { context.rules.stock };
    // An inventory file may have had a newer quantity since the same product file.
    let is_repeated = matches!(mode, StockMode::Difference | StockMode::BothShops)
        && context.snapshot.baselines.get(&old.id).is_some_and(|baseline| baseline.stock == row.stock);
    let figures = Figures {
        current: stock_before,
        last: last.stock,
        file: file.filter(|_| !is_repeated && row.on_hand.is_none()),
        counted,
    };
    let stock_after = stock::after_import(mode, figures)?;
    if stock_after < 0 && (old.stock_policy, new.stock_policy) == (StockPolicy::Backorder, StockPolicy::Tracked) {
        return Err(format!("{} units are backordered. Add stock before you turn backorders off.", -stock_after));
    }
    changes.compare("stock", &stock_before, &stock_after, i32::to_string);
    let on_hand = row.on_hand.map(u32::cast_signed);
    if let Some((units, before)) = on_hand.zip(context.snapshot.stock.get(&old.id)) {
        if !before.complete {
            return Err(stock::NOT_READY.to_owned());
        }
        changes.compare("on_hand", &default_on_hand(before), &units, i32::to_string);
    }

    if origin == Origin::OtherShop && row.id != last.source_id && !changes.0.is_empty() {
        return Err(
            "The product with this SKU has another id. Clear the id and the version to overwrite it.".to_owned()
        );
    }
    // An export's stock is only as old as the export.
    let is_counted = row.version.is_none() && new.stock_policy != StockPolicy::Untracked && new.components.is_empty();
    Ok(Update {
        unused_stock: figures.unused(stock_after).filter(|_| is_counted),
        changes,
        changes_variant: old != new,
        changes_options: old.options != new.options,
        stock_before,
        stock_after,
        replaces_stock: stock_after != stock_before && (counted.is_some() || mode == StockMode::Reset),
        on_hand,
        recorded_stock: stock::recorded(mode, figures, stock_after),
    })
}

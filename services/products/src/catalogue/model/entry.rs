//! Rules for creating and updating products and categories, and for manual stock changes.

use std::collections::HashSet;

use domain::{CategoryId, CorrelationId, GIFT_CARD_TAX_CLASS, Money, ProductId, PurchaseRules, tax_class_key};
use events::{Draft, ProductCreated, ProductCreatedV1, ProductUpdated, StockChanged};
use products_client::{
    CreateProduct, Precondition, Product, StockAdjustment, UpdateProduct, product_changed, tariff_digits,
};
use service::Error;

use super::variants::variant_name;
use crate::SERVICE;

/// Maximum stock that an admin may enter for one product. Far below the point where sums overflow.
pub const MAX_UNITS: i32 = 1_000_000_000;

/// A manual stock change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StockChange {
    /// Sets the available stock.
    Set(i32),
    /// Adds units, or removes them if negative.
    Adjust(i32),
}

impl StockChange {
    /// Validates an adjustment: exactly one of `set` and `adjust`, within [`MAX_UNITS`].
    pub fn parse(adjustment: &StockAdjustment) -> Result<StockChange, Error> {
        let (field, units, change) = match (adjustment.set, adjustment.adjust) {
            (Some(units), None) => ("set", units, StockChange::Set(units)),
            (None, Some(units)) => ("adjust", units, StockChange::Adjust(units)),
            (Some(_), Some(_)) | (None, None) => {
                return Err(Error::invalid("", "one_of", "give either `set` or `adjust`"));
            }
        };
        if units.unsigned_abs() > MAX_UNITS.unsigned_abs() {
            return Err(Error::invalid(field, "out_of_range", format!("must be at most {MAX_UNITS} units")));
        }
        Ok(change)
    }
}

/// Checks that a stock quantity is between 0 and [`MAX_UNITS`].
pub fn check_units(stock_quantity: i32) -> Result<(), Error> {
    if (0..=MAX_UNITS).contains(&stock_quantity) {
        return Ok(());
    }
    Err(Error::invalid("stock_quantity", "out_of_range", format!("must be between 0 and {MAX_UNITS} units")))
}

/// Errors: 409 `product_is_bundle`.
pub fn check_own_stock(product: &Product) -> Result<(), Error> {
    if product.components.is_empty() { Ok(()) } else { Err(has_no_own_stock(&product.name)) }
}

/// 409, for an attempt to set the stock of a bundle.
pub fn has_no_own_stock(name: &str) -> Error {
    Error::conflict("product_is_bundle", format!("{name} is a bundle; change the stock of its components instead"))
}

/// Checks that the stock is still what the caller read.
pub fn check_stock(product: &Product, expected: i32) -> Result<(), Error> {
    let units = product.stock_quantity;
    if units == expected {
        return Ok(());
    }
    let message = format!("the stock has changed from {expected} to {units}; reload it and try again");
    Err(Error::conflict("stock_changed", message))
}

/// Checks an update's preconditions. The stock in an entity tag is compared only if the update replaces the stock.
pub fn check_unchanged(product: &Product, seen: &Precondition, change: &UpdateProduct) -> Result<(), Error> {
    if !holds(seen, product.version, change.stock_quantity.and(Some(product.stock_quantity))) {
        return Err(product_changed());
    }
    change.expected_stock.map_or(Ok(()), |expected| check_stock(product, expected))
}

/// Checks both parts of an entity tag: the version and the stock.
pub fn check_tag(product: &Product, seen: &Precondition) -> Result<(), Error> {
    if holds(seen, product.version, Some(product.stock_quantity)) { Ok(()) } else { Err(product_changed()) }
}

fn holds(seen: &Precondition, current_version: i64, current_stock: Option<i32>) -> bool {
    match seen {
        Precondition::Exists => true,
        Precondition::Version(version) => *version == current_version,
        Precondition::Representation(version, stock) => {
            *version == current_version && current_stock.is_none_or(|current| current == *stock)
        }
        Precondition::AnyOf(seen) => seen.iter().any(|seen| holds(seen, current_version, current_stock)),
    }
}

/// The product with the fields that `change` names replaced. Stock is moved separately, and the slug and the formatted
/// description belong to the group. `title` is the product's name without options.
///
/// Errors: 422 for invalid customs data, and for fields that contradict each other.
pub fn changed(product: &Product, title: &str, change: UpdateProduct) -> Result<Product, Error> {
    let mut changed = product.clone();
    let options = change.options.filter(|options| *options != product.options);
    let name = change.name.map(|name| name.trim().to_owned()).filter(|name| *name != product.name);
    match options {
        Some(options) => {
            changed.name = variant_name(name.as_deref().unwrap_or(title), &options);
            changed.options = options;
        }
        None => replace(&mut changed.name, name),
    }
    replace(&mut changed.sku, change.sku);
    if let Some(price) = change.price {
        set_price(&mut changed, price);
    }
    if let Some(compare_at) = change.compare_at_price {
        if compare_at.is_some_and(|compare_at| !is_reduction(compare_at, changed.price)) {
            let message = "must be higher than the price, and in the same currency";
            return Err(Error::invalid("compare_at_price", "invalid", message));
        }
        changed.compare_at_price = compare_at;
    }
    let categories = match (change.category_id, change.category_ids) {
        (Some(_), Some(_)) => {
            return Err(Error::invalid("category_ids", "one_of", "give one category or a list, not both"));
        }
        (Some(Some(first)), None) => {
            Some([first].into_iter().chain(product.category_ids.iter().skip(1).copied()).collect())
        }
        (Some(None), None) => Some(Vec::new()),
        (None, all) => all,
    };
    if let Some(categories) = categories {
        set_categories(&mut changed, categories);
    }
    replace(&mut changed.image_url, change.image_url);
    let further = change.images.unwrap_or_else(|| {
        further_images(product.image_url.as_deref(), &product.images).into_iter().map(str::to_owned).collect()
    });
    changed.images = gallery(changed.image_url.as_deref(), further);
    replace(&mut changed.description, change.description);
    replace(&mut changed.supplier_id, change.supplier_id);
    replace(&mut changed.draft, change.draft);
    replace(&mut changed.stock_policy, change.stock_policy);
    if changed.stock_policy != product.stock_policy {
        check_own_stock(product)?;
    }
    replace(&mut changed.low_stock_threshold, change.low_stock_threshold);
    replace(&mut changed.weight_grams, change.weight_grams);
    let trimmed = |class: String| Some(class.trim().to_owned()).filter(|class| !class.is_empty());
    replace(&mut changed.tax_class, change.tax_class.map(|class| class.and_then(trimmed)));
    replace(&mut changed.shipping_class, change.shipping_class.map(|class| class.and_then(trimmed)));
    if let Some(code) = change.tariff_code {
        let invalid = || Error::invalid("tariff_code", "invalid", "must have 6 to 12 digits, such as 6109.10");
        changed.tariff_code = code.and_then(trimmed).map(|it| tariff_digits(&it).ok_or_else(invalid)).transpose()?;
    }
    if let Some(code) = change.origin_country {
        let invalid = || Error::invalid("origin_country", "invalid", "must be a country's two-letter code, such as DE");
        let standard = |code: String| addresses::country(&code).map(|it| it.code.to_owned()).ok_or_else(invalid);
        changed.origin_country = code.and_then(trimmed).map(standard).transpose()?;
    }
    replace(&mut changed.requires_shipping, change.requires_shipping);
    replace(&mut changed.rules.final_sale, change.final_sale);
    normalize_gift_card(&mut changed);
    replace(&mut changed.barcode, change.barcode);
    replace(&mut changed.net_content, change.net_content);
    replace(&mut changed.brand, change.brand);
    replace(&mut changed.tags, change.tags.map(distinct));
    Ok(changed)
}

/// Gives a gift card the exact name of its tax class, and no shipping.
pub fn normalize_gift_card(product: &mut Product) {
    if product.tax_class.as_deref().is_some_and(|class| tax_class_key(class) == GIFT_CARD_TAX_CLASS) {
        product.tax_class = Some(GIFT_CARD_TAX_CLASS.to_owned());
        product.requires_shipping = false;
    }
}

/// Errors: 422 for a gift card with a surcharge, which would raise its value and escape tax, and for a surcharge in
/// another currency than the price.
pub fn check_surcharges(product: &Product) -> Result<(), Error> {
    let mut surcharges = product.rules.inputs.iter().filter_map(|input| input.surcharge);
    if let Some(other) = surcharges.clone().find(|amount| amount.currency() != product.price.currency()) {
        let message =
            format!("{} cannot have a price in {} and a surcharge of {other}", product.name, product.price.currency());
        return Err(Error::invalid("inputs", "invalid", message));
    }
    if product.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS) && surcharges.any(|amount| !amount.is_zero()) {
        let message =
            format!("{} is a gift card and worth its price, so its inputs cannot have a surcharge", product.name);
        return Err(Error::invalid("inputs", "invalid", message));
    }
    Ok(())
}

/// A new product. A further variant of a group inherits from `sibling` the shared fields that it does not give.
///
/// Errors: as [`changed`].
pub fn created(id: ProductId, new: CreateProduct, sibling: Option<&Product>) -> Result<Product, Error> {
    let title = new.name.trim();
    let mut base = Product { stock_quantity: new.stock_quantity, ..Product::new(id, title, new.sku, new.price) };
    if let Some(sibling) = sibling {
        base.group_id = sibling.group_id;
        base.unlisted = sibling.unlisted;
        base.description.clone_from(&sibling.description);
        base.brand.clone_from(&sibling.brand);
        base.tags.clone_from(&sibling.tags);
        base.tax_class.clone_from(&sibling.tax_class);
        base.shipping_class.clone_from(&sibling.shipping_class);
        base.tariff_code.clone_from(&sibling.tariff_code);
        base.origin_country.clone_from(&sibling.origin_country);
        base.requires_shipping = sibling.requires_shipping;
        base.rules = PurchaseRules { download: false, ..sibling.rules.clone() };
        base.image_url.clone_from(&sibling.image_url);
        base.images.clone_from(&sibling.images);
        set_categories(&mut base, sibling.category_ids.clone());
    }
    let inherited_images = new.image_url.is_some().then(|| base.images.clone());
    let change = UpdateProduct {
        description: new.description.map(Some),
        category_id: new.category_id.map(Some),
        image_url: new.image_url.map(Some),
        images: if new.images.is_empty() { inherited_images } else { Some(new.images) },
        supplier_id: new.supplier_id.map(Some),
        options: new.options,
        draft: new.draft,
        compare_at_price: new.compare_at_price.map(Some),
        stock_policy: new.stock_policy,
        weight_grams: new.weight_grams.map(Some),
        tax_class: new.tax_class.map(Some),
        shipping_class: new.shipping_class.map(Some),
        tariff_code: new.tariff_code.map(Some),
        origin_country: new.origin_country.map(Some),
        requires_shipping: new.requires_shipping,
        final_sale: new.final_sale,
        barcode: new.barcode.map(Some),
        net_content: new.net_content.map(Some),
        brand: new.brand.map(Some),
        tags: new.tags,
        category_ids: new.category_ids,
        ..UpdateProduct::default()
    };
    changed(&base, title, change)
}

/// Overwrites a field if a new value is given.
pub fn replace<T>(field: &mut T, value: Option<T>) {
    if let Some(value) = value {
        *field = value;
    }
}

/// Sets the price. A compare-at price that is no longer above it is removed.
pub fn set_price(product: &mut Product, price: Money) {
    product.price = price;
    product.compare_at_price = product.compare_at_price.filter(|compare_at| is_reduction(*compare_at, price));
}

fn is_reduction(compare_at: Money, price: Money) -> bool {
    compare_at.currency() == price.currency() && compare_at.minor() > price.minor()
}

/// Sets all categories; the first is the main one.
pub fn set_categories(product: &mut Product, categories: Vec<CategoryId>) {
    product.category_ids = distinct(categories);
    product.category_id = product.category_ids.first().copied();
}

/// Returns a product's categories except the main one.
pub fn other_categories(product: &Product) -> Vec<CategoryId> {
    product.category_ids.iter().copied().filter(|id| Some(*id) != product.category_id).collect()
}

/// The first occurrence of each item.
pub fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}

/// Builds a product's image list: the main image first, without duplicates.
pub fn gallery(image_url: Option<&str>, further: Vec<String>) -> Vec<String> {
    distinct(image_url.map(str::to_owned).into_iter().chain(further))
}

/// Returns a product's images except the main one.
pub fn further_images<'a>(image_url: Option<&str>, images: &'a [String]) -> Vec<&'a str> {
    images.iter().map(String::as_str).filter(|image| Some(*image) != image_url).collect()
}

/// The version of `ProductCreated` to publish.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventVersion {
    /// Version 1, which every release can read.
    V1,
    /// Version 2, with the supplier.
    V2,
}

/// Builds the event for a created product, in the given version.
pub fn created_event(product: &Product, version: EventVersion, correlation_id: CorrelationId) -> Draft {
    let event = ProductCreated {
        product_id: product.id,
        sku: product.sku.clone(),
        name: product.name.clone(),
        price: product.price,
        category_id: product.category_id,
        image_url: product.image_url.clone(),
        draft: product.draft,
        supplier_id: product.supplier_id,
        group_id: Some(product.group_id),
        other_category_ids: other_categories(product),
        tax_class: product.tax_class.clone(),
        shipping_class: product.shipping_class.clone(),
        weight_grams: product.shipping_grams(),
        needs_no_shipping: !product.requires_shipping,
        rules: product.rules.clone(),
    };
    match version {
        EventVersion::V1 => Draft::new(&ProductCreatedV1::from(event), product.version, correlation_id, SERVICE),
        EventVersion::V2 => Draft::new(&event, product.version, correlation_id, SERVICE),
    }
}

/// Builds the event for an updated product.
pub fn updated_event(product: &Product) -> ProductUpdated {
    ProductUpdated {
        product_id: product.id,
        sku: product.sku.clone(),
        name: product.name.clone(),
        price: product.price,
        category_id: product.category_id,
        image_url: product.image_url.clone(),
        deleted: false,
        draft: product.draft,
        group_id: Some(product.group_id),
        other_category_ids: other_categories(product),
        tax_class: product.tax_class.clone(),
        shipping_class: product.shipping_class.clone(),
        weight_grams: product.shipping_grams(),
        needs_no_shipping: !product.requires_shipping,
        rules: product.rules.clone(),
        stock_change: None,
    }
}

/// Builds one event for each product that was `edited` or `restocked`. A product in both lists is taken from `edited`.
pub fn updated_events(edited: &[Product], restocked: &[Product], correlation_id: CorrelationId) -> Vec<Draft> {
    let ids = |products: &[Product]| products.iter().map(|product| product.id).collect::<HashSet<_>>();
    let (edited_ids, restocked_ids) = (ids(edited), ids(restocked));
    let draft = |product: &Product, stock_change: Option<StockChanged>| {
        let event = ProductUpdated { stock_change, ..updated_event(product) };
        Draft::new(&event, product.version, correlation_id, SERVICE)
    };
    let edits = edited.iter().map(|one| draft(one, restocked_ids.contains(&one.id).then_some(StockChanged::Also)));
    let stock_only = restocked.iter().filter(|one| !edited_ids.contains(&one.id));
    edits.chain(stock_only.map(|one| draft(one, Some(StockChanged::Only)))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn customs_data_is_normalised_inherited_and_cleared() {
        let price = Money::from_minor(500, "EUR".parse().unwrap()).unwrap();
        let create = |customs: Option<[&str; 2]>, sibling: Option<&Product>| {
            let [tariff_code, origin_country] = [0, 1].map(|at| customs.map(|texts| texts[at].to_owned()));
            let new = CreateProduct { tariff_code, origin_country, ..CreateProduct::new("Coffee", "COFFEE", price) };
            created(ProductId::new(), new, sibling)
        };
        let customs =
            |product: Product| product.tariff_code.into_iter().chain(product.origin_country).collect::<Vec<_>>();
        let first = create(Some([" 0901.21 00", "uk"]), None).unwrap();
        assert_eq!(customs(create(None, Some(&first)).unwrap()), ["09012100", "GB"]);
        assert!(customs(create(Some(["", ""]), Some(&first)).unwrap()).is_empty());
        let without_code = UpdateProduct { tariff_code: Some(None), ..UpdateProduct::default() };
        assert_eq!(customs(changed(&first, "Coffee", without_code).unwrap()), ["GB"]);
        for wrong in [["90121", "DE"], ["1234567890123", "DE"], ["0901-21", "DE"], ["...", "DE"], ["090121", "XX"]] {
            assert_eq!(create(Some(wrong), None).unwrap_err().code, "validation_failed", "{wrong:?}");
        }
    }

    #[test]
    fn a_stock_change_is_either_a_set_or_an_adjustment_within_limits() {
        assert_eq!(StockChange::parse(&StockAdjustment::set(5, "count")).unwrap(), StockChange::Set(5));
        assert_eq!(StockChange::parse(&StockAdjustment::adjust(-5, "broken")).unwrap(), StockChange::Adjust(-5));
        let both = StockAdjustment { adjust: Some(1), ..StockAdjustment::set(1, "?") };
        let none = StockAdjustment { set: None, ..StockAdjustment::set(1, "?") };
        let much = StockAdjustment::adjust(i32::MIN, "?");
        for wrong in [both, none, much] {
            assert_eq!(StockChange::parse(&wrong).unwrap_err().code, "validation_failed", "{wrong:?}");
        }
    }
}

//! Keeps the shop's edits and deletions: finds the variants that rows became, and takes edited fields out of the rows.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::mem;

use catalogue_files as file;
use products_client::Product;

use super::baseline::{self, Baseline, Part};
use super::snapshot::{FormerVariant, ShopProduct, Snapshot};

/// The fate of a product or row since it was imported.
#[derive(Debug, Clone, Copy)]
pub enum Fate<T> {
    NotImported,
    Deleted,
    Exists(T),
}

impl<T> Fate<T> {
    /// The product or variant, if the shop has it.
    pub fn existing(self) -> Option<T> {
        match self {
            Fate::Exists(existing) => Some(existing),
            Fate::NotImported | Fate::Deleted => None,
        }
    }
}

/// The variants that were imported under a product's key, deleted ones first.
pub fn former<'a>(product: &file::Product, snapshot: &'a Snapshot) -> Vec<(&'a FormerVariant, &'a Baseline)> {
    let all = baseline::product_key(product).and_then(|key| snapshot.former_variants.get(&key));
    all.into_iter().flatten().filter_map(|one| Some((one, snapshot.baselines.get(&one.id)?))).collect()
}

/// Finds a product whatever its slug, name and SKUs now are.
pub fn find_product<'a>(product: &file::Product, site: Option<&str>, snapshot: &'a Snapshot) -> Fate<&'a ShopProduct> {
    // Two shops can use the same id.
    let is_same = |last: &Baseline| {
        product.source.is_none()
            || site.is_some_and(|site| last.is_from(site))
            || last.name == product.name
            || (last.permalink.is_some() && last.permalink == product.permalink)
            || product.variants.iter().any(|row| row.sku == last.sku)
    };
    let Some((found, _)) = former(product, snapshot).into_iter().rfind(|(_, last)| is_same(last)) else {
        return Fate::NotImported;
    };
    snapshot.products.get(&found.group_id).filter(|shop| !shop.variants.is_empty()).map_or(Fate::Deleted, Fate::Exists)
}

/// Finds each row's variant by the id, SKU or option values that the row had in the last file.
pub fn find_variants<'a>(
    product: &file::Product,
    shop: &'a ShopProduct,
    snapshot: &Snapshot,
) -> Vec<Fate<&'a Product>> {
    let mut known = HashMap::new();
    for (one, last) in former(product, snapshot).into_iter().filter(|(one, _)| one.group_id == shop.group.id) {
        let keys = [last.source_id.clone(), Some(last.sku.clone()), Some(last.option_values.join("\n"))];
        known.extend(keys.into_iter().enumerate().filter_map(|(pass, key)| Some(((pass, key?), one.id))));
    }
    let living: HashMap<_, _> = shop.variants.iter().map(|variant| (variant.id, variant)).collect();
    // Which of several rows keeps a repeated SKU depends on their order.
    let has_skus = product.variants.iter().all(|row| !row.sku_generated);
    let (mut fates, mut used) = (vec![Fate::NotImported; product.variants.len()], HashSet::new());
    for pass in 0..3 {
        for (row, fate) in product.variants.iter().zip(&mut fates) {
            let values = row.options.as_ref().map(|_| baseline::option_values(row).join("\n"));
            let key =
                [row.source_id.clone(), has_skus.then(|| row.sku.clone()), values].into_iter().nth(pass).flatten();
            if matches!(fate, Fate::NotImported)
                && let Some(id) = key.and_then(|key| known.get(&(pass, key)))
                && used.insert(*id)
            {
                *fate = living.get(id).copied().map_or(Fate::Deleted, Fate::Exists);
            }
        }
    }
    fates
}

/// Takes the edited fields out of a product, given each row's variant. Returns their names for each row.
pub fn keep(
    product: &mut file::Product,
    matches: &[Option<&Product>],
    shop: &ShopProduct,
    snapshot: &Snapshot,
) -> Vec<Vec<&'static str>> {
    let edits_of = |old: &Product| baseline::edited(shop, old, snapshot);
    let edits: Vec<_> = matches.iter().map(|old| old.map(edits_of).unwrap_or_default()).collect();
    let mut all: BTreeSet<Part> = edits.iter().flatten().copied().collect();
    if matches.iter().all(Option::is_none) {
        all.extend(shop.variants.iter().flat_map(edits_of));
    }
    let mut rows = mem::take(&mut product.variants);
    let mut kept = vec![Vec::new(); rows.len()];
    for (((row, old), parts), names) in rows.iter_mut().zip(matches).zip(&edits).zip(&mut kept) {
        let Some(old) = old else {
            let renamed = shop.variants.first().filter(|_| all.contains(&Part::Options));
            for (option, current) in row.options.iter_mut().flatten().zip(renamed.iter().flat_map(|one| &one.options)) {
                option.name.clone_from(&current.name);
            }
            continue;
        };
        names.extend(parts.iter().filter_map(|part| take_out(*part, product, row, old)));
        // The shop has a substitute for a SKU that was taken.
        if snapshot.baselines.get(&old.id).is_some_and(|last| last.sku == row.sku) {
            row.sku.clone_from(&old.sku);
        }
    }
    if let Some(first) = shop.variants.first() {
        for part in all {
            take_out(part, product, &mut file::Variant::default(), first);
        }
    }
    product.variants = rows;
    kept
}

/// Returns the part's name if the file has a value for it.
fn take_out(part: Part, product: &mut file::Product, row: &mut file::Variant, old: &Product) -> Option<&'static str> {
    let (name, is_stated) = match part {
        Part::Handle => ("handle", clear(&mut product.handle)),
        Part::Name => ("name", clear(&mut product.name)),
        Part::Description => ("description", clear(&mut product.description) | clear(&mut product.description_html)),
        Part::Brand => ("brand", clear(&mut product.brand)),
        Part::Tags => ("tags", clear(&mut product.tags)),
        Part::Categories => ("categories", clear(&mut product.categories)),
        Part::Images => ("images", clear(&mut product.images) | clear(&mut product.image_alts) | clear(&mut row.image)),
        Part::ImageAlts => ("alt texts", clear(&mut product.image_alts)),
        Part::Swatches => ("swatches", clear(&mut product.swatches)),
        Part::Seo => ("search engine listing", clear(&mut product.seo_title) | clear(&mut product.seo_description)),
        Part::Safety => {
            ("safety information", clear(&mut product.manufacturer) | clear(&mut product.safety_information))
        }
        Part::Sku => ("SKU", mem::replace(&mut row.sku, old.sku.clone()) != old.sku),
        Part::Options => {
            let options = old.options.iter().cloned().map(|one| file::OptionValue { name: one.name, value: one.value });
            let stated = row.options.replace(options.collect());
            ("options", stated.is_some() && stated != row.options)
        }
        Part::Price => ("price", clear(&mut row.price) | clear(&mut row.compare_at_price) | clear(&mut row.currency)),
        Part::Status => ("status", clear(&mut row.draft)),
        Part::StockPolicy => ("stock policy", clear(&mut row.stock_policy) | clear(&mut row.in_stock)),
        Part::LowStock => ("low-stock level", clear(&mut row.low_stock_threshold)),
        Part::Weight => ("weight", clear(&mut row.weight_grams)),
        Part::TaxClass => ("tax class", clear(&mut row.tax_class) | clear(&mut row.marked_taxable)),
        Part::ShippingClass => ("shipping class", clear(&mut row.shipping_class)),
        Part::Customs => ("customs data", clear(&mut row.tariff_code) | clear(&mut row.origin_country)),
        Part::RequiresShipping => ("requires shipping", clear(&mut row.requires_shipping)),
        Part::FinalSale => ("final sale", clear(&mut row.final_sale)),
        Part::Barcode => ("barcode", clear(&mut row.barcode)),
        Part::NetContent => ("net content", clear(&mut row.net_content)),
        Part::Supplier => ("supplier", clear(&mut row.supplier_id)),
        Part::Metadata => (
            "metadata",
            clear(&mut row.metadata)
                | clear(&mut row.private_metadata)
                | clear(&mut row.fields)
                | clear(&mut row.private_fields),
        ),
        Part::Cost => ("cost", clear(&mut row.cost)),
        Part::Unlisted => ("listing", clear(&mut product.unlisted)),
        Part::Quantity => ("order quantity", clear(&mut product.quantity) | clear(&mut product.allows_several)),
        Part::Inputs => ("inputs", clear(&mut product.inputs)),
        Part::Related => ("related products", clear(&mut product.related)),
    };
    is_stated.then_some(name)
}

/// Makes a field absent, and returns whether it was present.
fn clear<T: Default + PartialEq>(field: &mut T) -> bool {
    mem::take(field) != T::default()
}
